//! Draws the parts of the page, as its layout has decided.

use std::rc::Rc;

use dynamo_analysis::overview::Tab;
use dynamo_session::overlays::Layer;
use dynamo_session::overlays::Panel;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use dynamo_session::tool::Tool;
use yew::prelude::*;

use super::layout::Layout;
use crate::inspector::selected::selection_bar;
use crate::kit::pane::pane;
use crate::lesson::feedback::feedback;
use crate::lesson::{problem, slide};
use crate::page::desk::{desk, totals};
use crate::page::header::Header;
use crate::page::interruption;
use crate::page::notices::Notices;
use crate::page::regions::{Part, Room};
use crate::page::ring::RingArea;
use crate::page::traffic::FiguresPlace;
use crate::state::store::Dispatch;
use crate::state::surface::Surface;
use crate::status::{Place, StatusPanel};
use crate::totals::Totals;
use crate::views::Views;
use dynamo_session::overlays::DialogKind;

/// What the parts are drawn from.
pub(crate) struct Drawing<'a> {
    pub session: &'a Rc<Session>,
    pub shown: &'a Shown,
    /// What the views show. It lags behind while the run changes too quickly to be read.
    pub readable: Option<Shown>,
    pub surface: Surface,
    pub layout: Layout,
    pub dispatch: &'a Dispatch,
}

impl Drawing<'_> {
    pub(crate) fn header(&self, on_open: Callback<DialogKind>) -> Html {
        let Drawing { session, surface, layout, dispatch, .. } = *self;
        // A compact window has no column for the switch of modes.
        let has_menu = surface.modes && !layout.is_wide() && layout.regions.is_timed();
        let mode_menu = has_menu.then(|| session.selection.topic());
        let editing = dispatch.workspace().editing(session.handle()).map(String::from);
        let is_explaining = session.is_open(Layer::Why) || session.is_open(Layer::Replay);
        let has_finding = is_explaining && session.offers().controls
            || session.overlays.tool() == Some(Tool::Advice);
        let title = if self.is_presented_run() { session.document.title() } else { None };
        html! {
            <>
                <Header skips={layout.skips()} can_undo={session.can_undo()} can_redo={session.can_redo()} has_controls={session.offers().controls}
                    is_tour={session.chapter().is_some()} is_own={session.is_own()} {editing} {has_finding} tool={layout.visible_tool()} {mode_menu} {on_open} />
                { interruption::bar(session, dispatch) }
                if let Some(title) = title { <h1 class="present-title">{ title }</h1> }
            </>
        }
    }

    /// Where a presented run is. A slide says that by itself.
    pub(crate) fn footer(&self) -> Html {
        html! {
            if self.is_presented_run() { <footer class="present-place">{ slide::position(self.session) }</footer> }
        }
    }

    fn is_presented_run(&self) -> bool {
        self.surface.is_presenting && self.session.offers().controls
    }

    pub(crate) fn desk(&self) -> Html {
        let views = if self.layout.has_views_in_desk { self.views() } else { None };
        let is_wide = self.layout.is_wide();
        desk(self.session, self.shown, self.dispatch, is_wide, views.unwrap_or_default())
    }

    pub(crate) fn ring(&self) -> Html {
        let Drawing { session, shown, surface, layout, .. } = *self;
        if layout.wanted.is_text_only {
            return problem::figure::asked(session);
        }
        // The Load view has the same counts as the middle of the ring.
        let is_counted = layout.room == Room::Wide && layout.wanted.view == Some(Tab::Load);
        let notes = if self.are_notes_below_ring() { self.notes() } else { Html::default() };
        let figures = if layout.is_wide() { FiguresPlace::Beside } else { FiguresPlace::Below };
        html! { <RingArea session={session.clone()} shown={shown.clone()} {surface} {is_counted} {notes} {figures} /> }
    }

    /// The status, and the notes if they have no room below the ring.
    pub(crate) fn notice(&self) -> Html {
        let notes = if self.are_notes_below_ring() { Html::default() } else { self.notes() };
        let status = if self.layout.has_status() { self.shown.status.clone() } else { None };
        html! { <>{ notes }<StatusPanel {status} place={Place::Stage} /></> }
    }

    fn are_notes_below_ring(&self) -> bool {
        self.layout.regions.stage == Part::Ring
    }

    /// The verdict on an exercise, and the last notice.
    fn notes(&self) -> Html {
        let has_feedback = self.session.document.is_lesson() && self.layout.regions.is_timed();
        html! {
            <>
                if has_feedback { { feedback(self.session, self.dispatch) } }
                <Notices notice={self.session.notice().cloned()} tool={self.session.overlays.tool()} />
            </>
        }
    }

    /// The region of the views. Without a view, it has the totals of the traffic.
    pub(crate) fn side(&self) -> Html {
        let Layout { wanted, has_views_in_desk, .. } = self.layout;
        let side = match wanted.view {
            Some(_) if !has_views_in_desk => self.views(),
            None if wanted.has_totals => {
                totals(self.shown).map(|totals| pane("", totals, Html::default()))
            }
            _ => None,
        };
        side.unwrap_or_default()
    }

    fn views(&self) -> Option<Html> {
        let Layout { wanted, regions, .. } = self.layout;
        let view = wanted.view?;
        let shown = self.readable.clone()?;
        let has_modes = self.surface.free_views;
        // In a compact window, the desk has the totals, unless the view covers it.
        let has_totals = self.layout.is_wide() || wanted.fills_window;
        let report = if has_totals { shown.report.clone() } else { None };
        let totals = report.map(|report| html! { <Totals {report} /> });
        let has_bar = self.surface.tools && wanted.panel != Panel::Inspector;
        let bar = if has_bar { selection_bar(&shown, true) } else { Html::default() };
        let can_close = regions.stage == Part::Views && wanted.fills_window;
        Some(
            html! { <Views {totals} {shown} {view} is_staged={wanted.is_staged} {has_modes} {bar} {can_close} /> },
        )
    }
}

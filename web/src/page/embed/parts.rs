//! Draws the parts of an embed, as its layout has decided.

use std::rc::Rc;

use dynamo_session::overlays::Panel;
use dynamo_session::session::{Action, Session, Transport};
use yew::prelude::*;

use super::actions::{quiet_button, reset};
use super::figure;
use super::fit::Fit;
use super::head::{self, Authored};
use super::layout::{Layout, Situation, Subject};
use super::open_link::OpenLink;
use super::remote::Remote;
use crate::inspector::selected::selection_bar;
use crate::kit::anchored::Anchored;
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::lesson::feedback::feedback;
use crate::lesson::problem;
use crate::lesson::score::Credit;
use crate::lesson::slide::presented;
use crate::lesson::step::StepPanel;
use crate::page::notices::Notices;
use crate::page::regions::Part;
use crate::page::ring::RingArea;
use crate::page::traffic::FiguresPlace;
use crate::risks::quorums;
use crate::state::store::Dispatch;
use crate::timeline::health::HealthPanel;
use crate::totals::Totals;
use crate::tour::Tour;
use crate::views::Views;

/// What the parts are drawn from.
pub(crate) struct Drawing<'a> {
    pub situation: Situation<'a>,
    pub layout: &'a Layout,
    /// The session that the ring shows: the situation's, or else its poster.
    pub pictured: &'a Rc<Session>,
    pub dispatch: &'a Dispatch,
    pub remote: &'a Rc<Remote>,
    pub credit: Credit,
}

impl Drawing<'_> {
    pub(crate) fn header(
        &self,
        authored: &Authored,
        switch: UseStateSetter<Option<Subject>>,
    ) -> Html {
        let Situation { session, surface, .. } = self.situation;
        let buttons = surface.time_bar.then(|| {
            html! {
                <>
                    { self.stage_switch(switch) }
                    if surface.commands && session.can_undo() {
                        { for_command(quiet_button("Undo", self.dispatch.callback(Action::Undo))) }
                    }
                    if surface.chosen.is_some() { { quiet_button("Reset", reset(self.dispatch)) } }
                    if !head::has_points_at_stake(session, self.credit) {
                        <OpenLink is_graded={self.credit != Credit::Private} has_score={head::has_private_score(session, self.credit)} />
                    }
                </>
            }
        });
        let title = head::title(session, surface, authored);
        head::head(title, authored.description.as_deref(), buttons)
    }

    /// The button that exchanges the ring and the view, unless both have room.
    fn stage_switch(&self, switch: UseStateSetter<Option<Subject>>) -> Html {
        let Layout { view: Some(view), fit, .. } = *self.layout else { return Html::default() };
        if fit.is_wide() && self.situation.choices.switched.is_none() {
            return Html::default();
        }
        let (subject, other) =
            if fit.is_staged() { (Subject::Ring, "Ring") } else { (Subject::View, view.label()) };
        let onclick = move |_| switch.set(Some(subject));
        html! { <button type="button" class="button is-small stage-switch" aria-label={format!("Show {other}")} {onclick}>{ other }</button> }
    }

    /// The text of a slide, a lesson or the tour.
    pub(crate) fn desk(&self) -> Html {
        let Situation { session, shown, surface, choices, .. } = self.situation;
        let is_playing = session.player.is_playing();
        let credit = if choices.has_clicker { Credit::Hidden } else { self.credit };
        let chapter = if surface.time_bar { session.chapter() } else { None };
        html! {
            <>
                if let Some(slide) = presented(session, self.dispatch) {
                    { slide }
                } else if let Some(study) = session.document.study().cloned() {
                    <StepPanel results={session.results(&study)} is_over={session.reading().is_step_over()} {is_playing} {credit} {study} is_aside={!session.document.is_lesson()} />
                }
                if let Some(chapter) = chapter { <Tour shown={shown.clone()} {chapter} {is_playing} /> }
            </>
        }
    }

    /// The ring, and the view or the drawing that shares its region.
    pub(crate) fn stage(&self, node: NodeRef) -> Html {
        let Situation { session, shown, surface, .. } = self.situation;
        html! {
            <div class={classes!("embed-stage", self.layout.fit.class())} ref={node}>
                if session.is_text_only() {
                    { problem::figure::asked(session) }
                } else {
                    <div class="embed-ring">{ self.ring() }</div>
                }
                { self.views() }
                if surface.quorums && self.layout.view.is_none() { { quorums::drawing(shown, true) } }
            </div>
        }
    }

    fn ring(&self) -> Html {
        let Situation { shown, surface, .. } = self.situation;
        let corner = figure::corner(self.remote, shown, self.dispatch, surface);
        // With commands of their own, the power buttons need not wait for the host's.
        let power = if surface.commands { None } else { self.remote.power() };
        let notes = html! {
            <>
                if self.are_notes_below_ring() { { self.notes() } }
                <Anchored>
                    if self.layout.is_inviting {
                        { tag::button("button is-main invitation", "Watch this run", self.dispatch.callback::<MouseEvent>(Transport::Toggle)) }
                    }
                </Anchored>
            </>
        };
        html! { <RingArea session={self.pictured.clone()} shown={shown.clone()} {surface} {corner} {power} {notes} figures={FiguresPlace::OnStage} /> }
    }

    fn views(&self) -> Html {
        let Situation { session, shown, surface, .. } = self.situation;
        let Layout { view: Some(view), fit, wanted, .. } = *self.layout else {
            return Html::default();
        };
        if fit == Fit::Ring {
            return Html::default();
        }
        let has_bar = surface.tools && wanted.panel != Panel::Inspector;
        let bar = if has_bar { selection_bar(shown, true) } else { Html::default() };
        let totals = if self.layout.has_totals_in_view { self.totals() } else { None };
        html! {
            <Views shown={shown.clone()} {view} is_staged={fit.is_staged()} has_modes={surface.free_views} {bar}
                can_close={session.overlays.has_whole_view()} {totals} />
        }
    }

    fn totals(&self) -> Option<Html> {
        self.situation.shown.chart().map(|report| html! { <Totals {report} /> })
    }

    pub(crate) fn chart(&self) -> Option<Html> {
        if !self.layout.has_chart {
            return None;
        }
        let report = self.situation.shown.chart()?;
        let totals = if self.layout.has_totals_in_view { None } else { self.totals() };
        let now = self.pictured.playhead().time;
        Some(html! { <div class="embed-health">{ totals }<HealthPanel {report} {now} /></div> })
    }

    /// The notes, if they have no room below the ring.
    pub(crate) fn notice(&self) -> Html {
        if self.are_notes_below_ring() { Html::default() } else { self.notes() }
    }

    fn are_notes_below_ring(&self) -> bool {
        self.layout.regions.stage == Part::Ring && !self.layout.fit.is_staged()
    }

    /// The verdict on an exercise, and the last notice.
    fn notes(&self) -> Html {
        let session = self.situation.session;
        html! {
            <>
                if !session.player.is_playing() || session.is_live() { { feedback(session, self.dispatch) } }
                <Notices notice={session.notice().cloned()} />
            </>
        }
    }
}

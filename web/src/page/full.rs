//! The page in a window of its own.

use std::rc::Rc;

use dynamo_session::selection::panel::Panel;
use dynamo_session::selection::tab::Tab;
use dynamo_session::selection::tool::Tool;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use dynamo_words as say;

use super::card::{card, use_crash_key};
use super::desk::{desk, totals};
use super::dialogs::{self, Open, dialog};
use super::header::Header;
use super::interruption;
use super::merge::merge_table;
use super::notices::{Notices, use_unstored_progress};
use super::regions::{Desk, Part, Regions, Room, Wanted};
use super::ring::RingArea;
use super::shell::{Parts, shell};
use super::tools::{self, Tools};
use crate::adapters::back::use_back_button;
use crate::adapters::files;
use crate::kit::hooks::{WIDE, find, use_media, use_readable, use_window_event};
use crate::kit::pane::pane;
use crate::kit::prelude::*;
use crate::lesson::feedback::feedback;
use crate::lesson::score::use_stored_results;
use crate::lesson::slide;
use crate::panels::selected::selection_bar;
use crate::panels::status::{ClusterStatus, Place};
use crate::panels::totals::Totals;
use crate::parts::enlarge::Size;
use crate::platform::presentation::use_presenting;
use crate::platform::{skip, theme};
use crate::stage::replay;
use crate::state::store::use_dispatch;
use crate::timeline::bar::TimeBar;
use crate::timeline::health::HealthPanel;
use crate::views::Views;

#[derive(Clone, PartialEq, Properties)]
pub struct PageProps {
    pub session: Rc<Session>,
    pub shown: Shown,
    pub open: UseStateHandle<Option<Open>>,
}

/// The header, the text or the controls, the ring, the time bar, and whatever was opened.
#[component]
pub fn Page(props: &PageProps) -> Html {
    let PageProps { session, shown, open } = props;
    let theme = theme::use_theme();
    use_stored_results(session);
    use_unstored_progress(session);
    let is_held_over = files::use_dropped_files();
    // A new callback would render its receivers again in every frame.
    let dispatch = use_dispatch();
    let on_open = use_callback((open.setter(), dispatch.clone()), |what, (open, dispatch)| {
        dialogs::show(what, open, dispatch);
    });
    use_crash_key(&dispatch, shown, true);
    let is_section = |panel: &Panel| matches!(panel, Panel::Tool(tool) if tool.is_full_width());
    let closable = session.selection.panels().filter(|panel| !is_section(panel)).count();
    use_window_event("popstate", {
        let open = open.setter();
        move |_| open.set(None)
    });
    let covers = [session.selection.has_whole_view(), session.replay().is_some()];
    let panels = closable + covers.into_iter().filter(|is_open| *is_open).count();
    use_back_button(panels, shown.merging.is_some(), &dispatch);

    let room = match (use_presenting(), use_media(WIDE)) {
        (true, _) => Room::Presenting,
        (false, true) => Room::Wide,
        (false, false) => Room::Compact,
    };
    let wanted = wanted(session, shown, room);
    let (Wanted { view, tool, is_staged, fills_window, .. }, is_wide) =
        (wanted, room != Room::Compact);
    let regions = Regions::of(wanted, shown, room);
    // On a phone the user has scrolled down to the views, which then leave the panel.
    // A new mode begins with its own controls.
    use_effect_with((is_staged, session.selection.topic()), move |_| {
        if is_staged || wanted.desk == Some(Desk::Controls) {
            find(".desk .pane-body").inspect(|it| it.set_scroll_top(0));
        }
    });
    let is_free = wanted.desk == Some(Desk::Controls);
    let has_modes = is_free && room != Room::Presenting;
    let menu = (has_modes && !is_wide && regions.is_timed()).then(|| session.selection.topic());
    let readable = use_readable_state(session, shown);
    let mut views = view.zip(readable).map(|(view, shown)| {
        let report = shown.report.clone().filter(|_| is_wide || fills_window);
        let totals = report.map(|report| html! { <Totals {report} has_latency={!has_modes} /> });
        let can_act = room != Room::Presenting && wanted.panel != Panel::Inspector;
        let bar = if can_act { selection_bar(&shown, true) } else { Html::default() };
        html! { <Views {totals} {shown} {view} {is_staged} {has_modes} {bar} can_close={regions.stage == Part::Views && fills_window} /> }
    });
    let is_in_desk = !is_wide && !is_staged && !session.selection.has_whole_view();
    let views_in_desk = if is_in_desk { views.take().unwrap_or_default() } else { Html::default() };
    let totals = totals(shown).filter(|_| wanted.has_totals && view.is_none());

    let is_presented_run = is_free && room == Room::Presenting;
    let title = session.document.title().filter(|_| is_presented_run);
    let has_feedback = session.document.is_lesson() && regions.is_timed();
    let feedback = has_feedback.then(|| feedback(session, &dispatch));
    let mut notes = Some(html! { <>{ feedback }<Notices notice={session.notice.clone()} /></> });
    let below_ring = notes.take_if(|_| regions.stage == Part::Ring).unwrap_or_default();
    // The Load view has the same counts as the middle of the ring.
    let is_counted = room == Room::Wide && view == Some(Tab::Load);
    let editing = dispatch.workspace().editing(session.handle()).map(String::from);
    // The ring keeps its size while an explanation covers the controls.
    let has_controls = regions.panel == Some(Part::Desk(Desk::Controls))
        || is_wide && regions.panel == Some(Part::Card);
    let is_visible = regions.find(|part| matches!(part, Part::Tool(_))).is_some();
    let size = if is_wide { Size::Stage(is_staged) } else { Size::Window(fills_window) };
    let status = shown.status.clone().filter(|_| has_controls && !wanted.has_replay);
    let parts = Parts {
        header: html! {
            <>
                <Header skips={skips(&regions, wanted)} can_undo={session.can_undo()} can_redo={session.can_redo()} {is_free}
                    is_tour={session.chapter().is_some()} is_own={session.is_own()} {editing} tool={tool.filter(|_| is_visible)} {menu} on_open={on_open.clone()} />
                { interruption::bar(session, &dispatch) }
                if let Some(title) = title { <h1 class="present-title">{ title }</h1> }
            </>
        },
        desk: desk(session, shown, &dispatch, is_wide, views_in_desk),
        ring: html! {
            if !wanted.is_text_only { <RingArea session={session.clone()} shown={shown.clone()} {is_counted} notes={below_ring} /> }
        },
        merge: merge_table(session, shown, &regions),
        replay: replay::comparison(session),
        notice: html! { <>{ notes.unwrap_or_default() }<ClusterStatus {status} place={Place::Stage} /></> },
        views: views.or(totals.map(|it| pane("", it, Html::default()))).unwrap_or_default(),
        chart: shown
            .open_chart()
            .map(|report| html! { <HealthPanel {report} now={session.playhead().time} /> }),
        tools: html! { <Tools {tool} {size} shown={shown.clone()} now={tools::now(session)} {theme} {on_open} /> },
        card: card(session, shown, &regions, wanted, (!is_wide).then_some(size)),
        time: html! {
            if regions.is_timed() { <TimeBar session={session.clone()} chart_end={shown.chart().map(|it| it.end)} /> }
        },
        overlays: html! {
            <>
                if is_presented_run { <footer class="present-place">{ slide::position(session) }</footer> }
                if is_held_over { <p class="drop-here">{ say::file::DROP_HERE }</p> }
                { dialog(session, open, &dispatch) }
            </>
        },
        ..Parts::default()
    };
    shell(&regions, parts, Classes::new(), NodeRef::default())
}

fn wanted(session: &Session, shown: &Shown, room: Room) -> Wanted {
    let (selection, desk) = (&session.selection, Desk::of(session));
    let (tool, is_chosen) = (selection.tool, selection.view.is_some());
    let is_merkle =
        desk == Desk::Controls && room != Room::Presenting && selection.view == Some(Tab::Merkle);
    let is_enlarged = is_merkle || selection.enlarged.unwrap_or(shown.step_view.takes_stage);
    // These keep to the essentials, unless they select a view.
    let is_minimal = desk != Desk::Controls || room == Room::Presenting && !is_enlarged;
    // A tool takes the place of the views, but the list of steps shows a step's own view.
    let has_place = tool.is_none() || tool == Some(Tool::Steps) && room == Room::Wide && is_chosen;
    let is_text_only = session.is_text_only();
    // Traffic is the only view about both runs of a comparison.
    let is_known =
        shown.comparison.is_none() || !is_minimal && selection.view == Some(Tab::Traffic);
    let has_view = (is_chosen || !is_minimal) && has_place && is_known && !is_text_only;
    Wanted {
        desk: Some(desk),
        is_text_only,
        view: has_view.then(|| shown.tab(selection.view)),
        has_totals: shown.report.is_some() && tool.is_none() && room == Room::Wide,
        is_staged: match has_view {
            true => is_enlarged && shown.comparison.is_none(),
            false => {
                room == Room::Wide
                    && tool.is_some_and(Tool::can_take_stage)
                    && !selection.is_tool_shrunk
            }
        },
        tool,
        panel: selection.panel(),
        has_replay: session.replay().is_some(),
        fills_window: room == Room::Compact && selection.fills_window(),
        more: None,
    }
}

/// With hundreds of messages in flight, a view would change faster than anyone can read it.
#[hook]
fn use_readable_state(session: &Session, shown: &Shown) -> Option<Shown> {
    let is_busy =
        session.is_fast() || session.player.is_playing() && dynamo_scene::is_crowd(&shown.view);
    let readable = use_readable(vec![shown.clone()], is_busy).pop();
    readable.map(|it| match it.mode == shown.mode {
        // The totals must agree with the chart, which changes seldom enough.
        true => Shown { report: shown.report.clone(), ..it },
        false => shown.clone(),
    })
}

fn skips(regions: &Regions, wanted: Wanted) -> Vec<skip::Target> {
    let mut skips = vec![skip::CONTENT];
    if regions.is_timed() {
        skips.extend((regions.panel == Some(Part::Desk(Desk::Controls))).then_some(skip::FAULTS));
        skips.push(skip::RING);
        skips.extend(wanted.view.filter(|_| !wanted.has_card()).map(|_| skip::VIEWS));
        skips.push(skip::TIME);
    }
    skips
}

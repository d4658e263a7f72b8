//! The page as part of another one: a title, a text, the stage, one row of actions and the time bar.
//!
//! It rests while it cannot be seen, and takes nothing from whoever only scrolls past: no key, no
//! swipe, no file.

mod figure;
mod fit;
mod host;
mod open_link;
mod remote;
mod replies;

use std::rc::Rc;

use dynamo_session::address::options;
use dynamo_session::host::figure::is_unplayed;
use dynamo_session::selection::panel::Panel;
use dynamo_session::selection::tab::Tab;
use dynamo_session::selection::tool::Tool;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Navigate, Playback, Select, Session};
use dynamo_session::shown::Shown;
use dynamo_words as say;
use fit::{Fit, is_exercise};
pub use host::let_go;
use open_link::OpenLink;

use super::card::{card, use_crash_key};
use super::clicker;
use super::dialogs::{Open, dialog};
use super::merge::merge_table;
use super::notices::Notices;
use super::regions::{self, Desk, More, Regions, Room, Wanted};
use super::ring::RingArea;
use super::shell::{Parts, region, shell};
use super::tools::{self, Tools};
use crate::adapters::address;
use crate::adapters::files::use_no_drops;
use crate::kit::hooks::{find, use_media, use_size};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::lesson::feedback::feedback;
use crate::lesson::grading::use_grading;
use crate::lesson::score::Credit;
use crate::lesson::slide::presented;
use crate::lesson::step::LessonStep;
use crate::panels::bar::{Bar, use_width};
use crate::panels::cluster::{ClusterControls, Part};
use crate::panels::exercise;
use crate::panels::modes::{ModeControls, Modes, Place};
use crate::panels::selected::selection_bar;
use crate::panels::totals::Totals;
use crate::panels::tour::Tour;
use crate::panels::write::{Row, Write};
use crate::parts::enlarge::Size;
use crate::platform::frame::{Controls, text_option};
use crate::platform::location::hash;
use crate::platform::presentation::use_presenting;
use crate::platform::theme::use_theme;
use crate::stage::replay;
use crate::state::store::{Dispatch, use_dispatch};
use crate::timeline::bar::TimeBar;
use crate::timeline::health::HealthPanel;
use crate::views::Views;

/// Matches if the row has room for its fields, and More for a place beside the ring.
const ROOMY: &str = "(min-width: 36rem)";
/// Matches if a card or a tool has room beside both a text and the ring.
const WIDE: &str = "(min-width: 56rem)";
/// Matches if the totals fit beside the health chart. Otherwise they are in the Traffic view.
const HAS_TOTALS: &str = "(min-width: 42rem) and (min-height: 30rem)";
const NARROW: &str = "(width < 30rem)";
const LOW: &str = "(height < 30rem)";

/// What the frame shows.
#[derive(Clone, PartialEq, Properties)]
pub struct EmbedProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// The state that is drawn: the same, or else its poster.
    pub pictured: Rc<Session>,
    /// The run in that state.
    pub shown: Shown,
    /// The open dialog.
    pub open: UseStateHandle<Option<Open>>,
}

/// Title, text of a lesson, stage, controls.
#[component]
pub fn Embed(props: &EmbedProps) -> Html {
    let EmbedProps { session, pictured, shown, open } = props;
    let (node, stage) = (use_node_ref(), use_node_ref());
    let (dispatch, theme) = (use_dispatch(), use_theme());
    let (study, is_playing) = (session.document.study(), session.player.is_playing());
    // A lesson rewrites the URL at each step, so it is read once. It does not apply to the next lesson.
    let opened = study.map(|it| it.id.clone()).ok_or(session.document.opened);
    let [heading, description, asked_view] =
        &*use_memo(opened, |_| ["heading", "description", "view"].map(text_option));
    // Free play has nothing to watch.
    let controls = use_memo((), |()| Controls::of_the_address()).unwrap_or(if session.is_own() {
        Controls::All
    } else {
        Controls::Time
    });
    // The goals of a lesson are reached by what a reader does.
    let (is_all, is_timed) =
        (controls == Controls::All || study.is_some(), controls != Controls::None);
    let has_row = is_all && study.is_none();
    let is_text_only = session.is_text_only();
    let is_merging = shown.merging.is_some() && !is_text_only;
    let is_unplayed = is_unplayed(session);

    use_no_drops();
    use_crash_key(&dispatch, shown, is_all);
    clicker::use_clicker(&dispatch);
    host::use_commands(&dispatch, &theme);
    let is_printing = host::use_printing(&dispatch, is_unplayed);
    let remote = remote::use_remote(&dispatch, is_printing);
    let centre = figure::use_autoplay(&remote);
    host::use_height(
        &node,
        (shown.chart().is_some(), study.filter(|_| is_text_only).map(|it| it.step)),
    );
    // After a problem is submitted, its verdict comes first.
    use_stage_in_view(is_playing && study.is_none_or(|it| it.practice.is_none()));
    let credit = use_grading(session);
    // From any step, the full page would show the solutions at no cost.
    let has_points_at_stake = credit == Credit::Reported
        && study.is_some_and(|study| {
            !study.tasks.is_empty() && !session.results(study).is_complete(study)
        });
    let (has_fields, is_open) = use_more(session, shown);
    let width = use_width(has_fields);
    let on_open = use_callback(open.setter(), |what: Open, open| open.set(Some(what)));

    let report = shown.chart().filter(|_| is_timed && !is_text_only);
    let totals = report.clone().map(|report| html! { <Totals {report} /> });
    let (totals, totals_in_view) =
        if use_media(HAS_TOTALS) { (totals, None) } else { (None, totals) };
    let view = session.selection.view.or(totals_in_view.as_ref().map(|_| Tab::Traffic));
    let view = view.filter(|_| !is_text_only && !is_merging);
    let room = match (use_presenting(), use_media(WIDE)) {
        (true, _) => Room::Presenting,
        (false, true) => Room::Wide,
        (false, false) => Room::Compact,
    };
    let size = use_size(&stage);
    // Present has a layout of its own.
    let size = if room == Room::Presenting { (f64::MAX, 0.0) } else { size };
    // The switch holds until the next step of a lesson, or the next action.
    let (switched, place) =
        (use_state_eq(|| None), (Rc::as_ptr(&shown.tree), study.map(|it| it.step)));
    use_effect_with(place, {
        let switched = switched.setter();
        move |_| switched.set(None)
    });
    let topic = session.selection.topic();
    let has_modes = has_row && room != Room::Presenting && session.chapter().is_none();
    let is_pinned =
        !is_all && (asked_view.is_some() || !is_timed) || has_modes && view == Some(Tab::Merkle);
    let fit = Fit::of(session, shown, view, size, *switched, is_pinned);
    let is_staged = fit.is_staged();

    let chapter = session.chapter().filter(|_| is_timed);
    let lesson = study.filter(|_| session.document.is_lesson()).map(|it| it.lesson.title.clone());
    let title = heading
        .clone()
        .or(lesson)
        .or(session.chapter().map(|it| it.row().heading.into()))
        .or_else(|| session.document.tree.trunk().title().map(String::from))
        .or_else(|| (has_row && session.is_own()).then(|| say::lesson::FREE.into()))
        .filter(|title| !title.is_empty() && (is_timed || heading.is_some()));
    let quiet = |text: &str, onclick: Callback<MouseEvent>| {
        tag::button("button is-small is-quiet", text, onclick)
    };
    let switch = view.filter(|_| !fit.is_wide() || switched.is_some()).map(|view| {
        let other = if is_staged { "Ring".into() } else { view.label().to_string() };
        let onclick = move |_| switched.set(Some(!is_staged));
        html! { <button type="button" class="button is-small stage-switch" aria-label={format!("Show {other}")} {onclick}>{ other }</button> }
    });
    let is_narrow = use_media(NARROW);
    let fills_window = is_narrow && session.selection.fills_window();
    let panel_size = is_narrow.then_some(Size::Window(fills_window));
    let wanted = Wanted {
        desk: (study.is_some() || chapter.is_some()).then(|| Desk::of(session)),
        is_text_only,
        view: None,
        has_totals: false,
        is_staged: false,
        tool: session.selection.tool.filter(|_| is_all),
        panel: if is_all || shown.why.is_some() { session.selection.panel() } else { Panel::View },
        has_replay: session.replay().is_some(),
        fills_window,
        more: Some(match (*is_open && has_row, has_fields) {
            (false, _) => More::Closed,
            (true, true) => More::BesideRing,
            (true, false) => More::InPlaceOfRing,
        }),
    };
    let mut regions = Regions::of(wanted, shown, room);
    regions.corner = regions.corner.filter(|_| is_all);
    let has_bar = is_all && room != Room::Presenting && wanted.panel != Panel::Inspector;
    let bar = if has_bar { selection_bar(shown, true) } else { Html::default() };
    let has_controls = room != Room::Presenting || session.is_solvable_slide();
    let can_act =
        regions.is_timed() && regions.stage != regions::Part::Card && !is_merging && has_controls;
    let places = (can_act.then_some("actions"), regions.find(|it| it == regions::Part::More));
    let place = use_callback(places, |(row, more), places| {
        html! { <>{ region(places.0, row) }{ region(places.1, more) }</> }
    });
    let mut notes = Some(
        html! { <>if !is_playing || session.is_live() { { feedback(session, &dispatch) } }<Notices notice={session.notice.clone()} /></> },
    );
    let below_ring = notes.take_if(|_| regions.stage == regions::Part::Ring && !is_staged);
    let is_inviting = is_unplayed && is_timed && room != Room::Presenting && !clicker::is_on();
    let below_ring = html! {
        <>
            { below_ring }
            if is_inviting {
                { tag::button("button is-main invitation", "Watch this run", dispatch.callback::<MouseEvent>(Playback::Toggle)) }
            }
        </>
    };
    // In a small frame, the chart gives way to the controls, or to a text with its view.
    let is_crowded = match (is_narrow, use_media(LOW)) {
        (_, true) => has_row || is_exercise(session) || shown.step_view.takes_stage,
        (true, _) => wanted.desk.is_some() && (has_row || is_exercise(session) || is_staged),
        _ => false,
    };
    let report = report.filter(|_| !is_crowded);
    if let Some(error) = &remote.script_error {
        return figure::script_error(error, node);
    }
    let corner = html! { if controls != Controls::All { { figure::corner(&remote, shown, &dispatch, is_timed) } } };
    // `is_all` includes lessons, which decide for themselves what a student may break.
    let power = remote.power().filter(|_| !is_all);
    let quorums = figure::quorums(session, shown).filter(|_| view.is_none());
    // The tour changes the mode by itself, and keeps the buttons of One key.
    let action_bar = Bar { topic: if has_modes { topic } else { Topic::OneKey }, width };
    let mode = |place| {
        let topic = if place == Place::Bar { action_bar.topic } else { topic };
        html! { <ModeControls shown={shown.in_turn()} {topic} {place} /> }
    };
    let cluster = |part| html! { <ClusterControls shown={shown.clone()} can_reset=false bar={action_bar} {part} {topic} /> };
    let parts = Parts {
        header: html! {
            if is_timed || heading.is_some() || description.is_some() {
                <header class={classes!("embed-head", (title.is_none() && description.is_none()).then_some("is-untitled"))}>
                    <h1 class={if title.is_some() { "title" } else { "hidden" }}>{ title.as_deref().unwrap_or(say::page::NAME) }</h1>
                    if is_timed {
                        { switch }
                        if is_all && session.can_undo() { { quiet(say::top::UNDO, dispatch.callback(Action::Undo)) } }
                        if !has_points_at_stake { <OpenLink is_graded={credit != Credit::Private} /> }
                    }
                    if let Some(description) = description { <p class="embed-description" tabindex="0">{ description }</p> }
                </header>
            }
        },
        desk: html! {
            <>
                if let Some(slide) = presented(session) {
                    { slide }
                } else if let Some(study) = study.cloned() {
                    <LessonStep results={session.results(&study)} is_over={session.is_step_over()} {is_playing} credit={if clicker::is_on() { Credit::Hidden } else { credit }} {study} is_aside={!session.document.is_lesson()} />
                }
                if let Some(chapter) = chapter { <Tour shown={shown.clone()} {chapter} {is_playing} /> }
            </>
        },
        ring: html! {
            <div class={classes!("embed-stage", fit.class())} ref={stage}>
                if !is_text_only {
                    <div class="embed-ring"><RingArea session={pictured.clone()} {corner} {power} shown={shown.clone()} is_drawn_on={false} is_editable={is_all} notes={below_ring} /></div>
                }
                if let Some(view) = view.filter(|_| fit != Fit::Ring) { <Views shown={shown.clone()} {view} {is_staged} {has_modes} {bar} can_close={session.selection.has_whole_view()} totals={totals_in_view} /> }
                { quorums }
            </div>
        },
        merge: merge_table(session, shown, &regions),
        replay: replay::comparison(session),
        notice: notes.unwrap_or_default(),
        actions: html! {
            if has_row {
                <Write shown={shown.clone()} row={Row { bar: action_bar, is_open, place }} faults={html! { <>{ mode(Place::Bar) }{ cluster(Part::Faults) }</> }}>
                    <Modes {topic} />
                    { mode(if has_modes { Place::More } else { Place::Column }) }
                    { cluster(Part::Rest) }
                    <div class="actions">
                        { quiet(Tool::All.name(), dispatch.callback(Select::Tool(Some(Tool::All)))) }
                        { quiet(say::controls::RESET, reset(&dispatch)) }
                    </div>
                </Write>
            } else if is_exercise(session) {
                { region(places.0, html! { <div class="action-row">{ exercise::controls(session, shown) }</div> }) }
            }
        },
        chart: report.map(|report| html! { <div class="embed-health">{ totals }<HealthPanel {report} now={pictured.playhead().time} /></div> }),
        tools: html! { if is_all { <Tools tool={wanted.tool} size={panel_size} shown={shown.clone()} now={tools::now(session)} {theme} {on_open} /> } },
        card: card(session, shown, &regions, wanted, panel_size),
        time: html! {
            if is_timed && !is_text_only { <TimeBar session={session.clone()} chart_end={shown.chart().map(|it| it.end)} /> }
        },
        overlays: html! { <>{ dialog(session, open, &dispatch) }{ centre }</> },
        ..Parts::default()
    };
    let is_figure = !is_all && !is_timed;
    let class = classes!(
        "is-embed",
        (!is_all).then_some("is-read-only"),
        is_figure.then_some("is-figure"),
        is_inviting.then_some("is-inviting")
    );
    shell(&regions, parts, class, node)
}

/// Returns to what the address opens.
fn reset(dispatch: &Dispatch) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        let opened = dispatch
            .session()
            .reduce(address::asked(&hash()).unwrap_or(Action::Navigate(Navigate::Reset)));
        dispatch.replace(options::with_options(opened, &hash()));
    })
}

/// Whether the row has its fields, and whether More is open.
///
/// More makes way for a card or a tool. Where it covers the ring, it also closes at any action.
#[hook]
fn use_more(session: &Session, shown: &Shown) -> (bool, UseStateHandle<bool>) {
    let (has_fields, is_open) = (use_media(ROOMY), use_state_eq(|| false));
    let covered = (!has_fields).then_some((Rc::as_ptr(&shown.tree), session.selection.topic()));
    let panels = (shown.pick.clone(), session.selection.panel());
    let (close, close_to_play) = (is_open.setter(), is_open.setter());
    use_effect_with((covered, panels), move |_| close.set(false));
    use_effect_with(!has_fields && session.player.is_playing(), move |is_hidden| {
        if *is_hidden {
            close_to_play.set(false);
        }
    });
    (has_fields, is_open)
}

/// A frame below the minimum size scrolls, and does so to the stage when time begins to pass.
#[hook]
fn use_stage_in_view(is_playing: bool) {
    use_effect_with(is_playing, |is_playing| {
        if let Some((embed, stage)) =
            find(".is-embed").zip(find(".embed-stage")).filter(|_| *is_playing)
        {
            embed
                .set_scroll_top(embed.scroll_top() + stage.get_bounding_client_rect().top() as i32);
        }
    });
}

//! The middle of the page: the ring and its caption.

pub(crate) mod ring_data;

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_session::course::study::Study;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Branching, Replaying, Select, Session};
use dynamo_session::shown::{Shown, trees};
use dynamo_sim::{Command, Time};
use yew::prelude::*;

use super::traffic::{self, FiguresPlace};
use crate::cluster::breaking::Traffic;
use crate::kit::anchored::Anchored;
use crate::kit::hooks::{REDUCED_MOTION, use_media};
use crate::kit::tag;
use crate::lesson::problem::figure::use_answered;
use crate::platform::skip;
use crate::stage::captions::{Captions, is_withheld, traffic_caption};
use crate::stage::notes::note;
use crate::stage::pair::Rings;
use crate::stage::strip::ClusterStrip;
use crate::stage::summary::summary;
use crate::stage::{Stage, merge_button};
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

/// What the ring is drawn from.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RingProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// The run at its place.
    pub shown: Shown,
    /// What the user may do here.
    pub surface: Surface,
    /// Whether a view beside the ring has the counts of an outage.
    #[prop_or_default]
    pub is_counted: bool,
    /// A notice or feedback. They take the place of the caption, where they cover no control.
    pub notes: Html,
    /// Controls in a corner of the picture.
    #[prop_or_default]
    pub corner: Html,
    /// The power buttons of a ring without other commands.
    #[prop_or_default]
    pub power: Option<Power>,
    /// Where Traffic has its figures.
    #[prop_or_default]
    pub figures: FiguresPlace,
}

/// Power buttons whose commands take turns with those of an embed's host.
#[derive(Clone, PartialEq)]
pub(crate) struct Power {
    /// Called with a crash or a restart.
    pub on_switch: Callback<Command>,
    /// The nodes whose commands have yet to play.
    pub waiting: Vec<NodeId>,
}

/// The ring and its caption.
#[component]
pub(crate) fn RingArea(props: &RingProps) -> Html {
    let RingProps { session, shown, surface, is_counted, notes, corner, .. } = props;
    let dispatch = use_dispatch();
    let is_still = use_media(REDUCED_MOTION);
    let entrance = use_entrance(session, shown, is_still);
    let answered = use_answered(session);
    let has_merge = use_has_merge();
    let class = classes!(
        "stage-room",
        session.selection.cutting.then_some("is-cutting"),
        is_counted.then_some("is-counted"),
        has_merge.then_some("has-merge"),
        (shown.open_chart().is_some() || shown.is_traffic()).then_some("is-brief"),
        shown.is_traffic().then_some("is-traffic"),
    );
    html! {
        <section {class} aria-label="Cluster">
            { entrance }
            { ring(props, is_still, dispatch.clone()) }
            { answered }
            { captions(session, shown, is_still) }
            { corner.clone() }
            <div class="stage-notes">
                { note(shown, &dispatch) }
                { notes.clone() }
                <Anchored>{ aside(session, *surface, &dispatch) }</Anchored>
            </div>
        </section>
    }
}

/// Whether the page has the button Merge, as of the last render.
#[hook]
fn use_has_merge() -> bool {
    let has_merge = use_state_eq(|| false);
    let found = has_merge.setter();
    use_effect(move || found.set(merge_button().is_some()));
    *has_merge
}

/// When the summary is written again. During playback it follows the steps and the totals of
/// traffic, not the frames.
#[derive(PartialEq)]
struct Summarized {
    at_rest: Option<Shown>,
    topic: Topic,
    steps_over: usize,
    counted_until: Option<Time>,
    is_exercise: bool,
}

/// What the keyboard and a screen reader meet before the ring: a way around it, and its summary.
#[hook]
fn use_entrance(session: &Session, shown: &Shown, is_still: bool) -> Html {
    let summarized = Summarized {
        at_rest: (is_still || !session.player.is_playing()).then(|| shown.clone()),
        topic: shown.topic,
        steps_over: shown.run.index().steps.over(session.playhead()),
        counted_until: shown.report.as_ref().map(|report| report.shown_timeline().total.end),
        is_exercise: session.document.followed_lesson().is_some_and(Study::is_at_exercise),
    };
    let entrance = use_memo(summarized, |summarized| {
        html! {
            <>
                if summarized.is_exercise && !session.reading().is_step_over() { { skip::links(&[skip::REQUEST]) } }
                <div class="ring-summary" role="img" tabindex="-1" aria-label={summary(shown)} />
            </>
        }
    });
    Html::clone(&entrance)
}

fn captions(session: &Session, shown: &Shown, is_still: bool) -> Html {
    let is_paced = !is_still && session.is_fast() && shown.mode == Mode::Keys;
    let fixed = session.player.fixed_caption().map(String::from);
    let fixed = fixed.or_else(|| trees::caption(session, shown));
    let fixed = fixed.or_else(|| traffic_caption(shown, session.caption()));
    // An empty caption keeps its room.
    let fixed = if is_withheld(session) { Some(String::new()) } else { fixed };
    html! {
        <Captions shown={shown.clone()} held={session.caption()} playing={session.player.is_playing()} {is_paced} {fixed} advice={session.advice()} />
    }
}

/// The exits of a comparison, or else the offer to give an early crash in its turn.
fn aside(session: &Session, surface: Surface, dispatch: &Dispatch) -> Html {
    // An explanation has its own exit, and needs the room for its ring.
    if surface.tools && session.document.comparison.is_some() && session.overlays.why().is_none() {
        let stop = dispatch.callback::<MouseEvent>(Branching::Part);
        let adopt = dispatch.callback::<MouseEvent>(Replaying::Adopt);
        // An example is about both of its runs.
        let can_adopt = session.document.variant().is_some()
            && session.offers().shortcuts
            && session.document.activity.staging().is_none();
        return html! {
            <p class="aside twin-exit">
                if can_adopt { { tag::command_button("link", "Continue from the replay", adopt) } }
                { tag::command_button("link", "Stop comparing", stop) }
            </p>
        };
    }
    if surface.commands
        && session.notice().is_none()
        && let Some(label) = session.race_offer()
    {
        let avoid = dispatch.callback::<MouseEvent>(Action::AvoidRace);
        return html! { <p class="aside" data-say="text">{ tag::command_button("link", label, avoid) }</p> };
    }
    Html::default()
}

/// The ring, two of them, or the picture of Traffic; a press on it selects and acts.
fn ring(props: &RingProps, is_still: bool, dispatch: Dispatch) -> Html {
    let RingProps { session, shown, surface, power, .. } = props;
    // With reduced motion, playback is a series of stills, and each must be complete.
    let is_animated = !is_still && session.player.is_playing();
    let send = {
        let dispatch = dispatch.clone();
        Callback::from(move |action: Action| dispatch.dispatch(action))
    };
    let on_pick = send.reform(|pick: Pick| Select::Pick(Some(pick)).into());
    let edit = if surface.commands { send.clone() } else { Callback::noop() };
    let mut on_command = edit.reform(Action::on_ring);
    let on_cutting = edit.reform(|is_on| Select::Cutting(is_on).into());
    let cutting = session.selection.cutting;
    // An explanation is about one of the runs, and gives it the whole stage.
    if shown.why.is_none()
        && !shown.is_traffic()
        && let Some(beside) = shown.comparison.clone()
    {
        return html! { <Rings shown={shown.clone()} {beside} {cutting} {on_cutting} {on_pick} {on_command} /> };
    }
    let has_only_power = power.is_some() || surface.power && !surface.commands;
    if has_only_power {
        on_command =
            power.as_ref().map_or_else(|| only_power(send), |power| power.on_switch.clone());
    }
    if shown.is_traffic() {
        let strip = html! { <ClusterStrip shown={shown.clone()} {is_animated} has_power={surface.power} {on_pick} {on_command} /> };
        // On a phone, the switch is far below the picture.
        let start = if surface.modes {
            Traffic::of(shown).start_button(&dispatch)
        } else {
            Html::default()
        };
        return traffic::picture(shown, session.playhead().time, props.figures, strip, start);
    }
    let mut sight = ring_data::sight(session, shown, *surface, is_animated);
    if has_only_power {
        sight.has_only_power = true;
    }
    if let Some(power) = power {
        sight.marked.clone_from(&power.waiting);
    }
    let is_event = session.selection.lit.is_none() && shown.pick.is_none();
    let has_chart = shown.open_chart().is_some();
    html! {
        <Stage {sight} has_power={surface.power} {has_chart} {is_event} {cutting} is_drawn_on={!surface.is_embed} {on_cutting} {on_pick} {on_command} />
    }
}

/// Passes on the commands of the power buttons, and no other.
fn only_power(send: Callback<Action>) -> Callback<Command> {
    Callback::from(move |command| {
        if matches!(command, Command::Crash(_) | Command::Restart(_)) {
            send.emit(Action::on_ring(command));
        }
    })
}

//! The middle of the page: the ring and its caption.

use std::rc::Rc;

use dynamo_core::NodeId;
use dynamo_lessons::Act;
use dynamo_scene::Pick;
use dynamo_session::document::activity::Activity;
use dynamo_session::selection::Mode;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Branching, Select, Session};
use dynamo_session::shown::{Shown, trees};
use dynamo_session::trace::cluster::is_changing;
use dynamo_sim::Command;
use dynamo_words as say;

use crate::kit::hooks::{REDUCED_MOTION, use_media};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::platform::location::is_embedded;
use crate::platform::{presentation, skip};
use crate::stage::captions::Captions;
use crate::stage::notes::Notes;
use crate::stage::pair::Rings;
use crate::stage::summary::summary;
use crate::stage::{Sight, Stage};
use crate::state::store::use_dispatch;

/// What the ring is drawn from.
#[derive(Clone, PartialEq, Properties)]
pub struct RingProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// The run at its place.
    pub shown: Shown,
    /// Whether a line across the ring cuts it at once.
    #[prop_or(true)]
    pub is_drawn_on: bool,
    /// Whether the user may change the run on the ring.
    #[prop_or(true)]
    pub is_editable: bool,
    /// Whether a view beside the ring has the counts of an outage.
    #[prop_or_default]
    pub is_counted: bool,
    /// A notice or feedback. They take the place of the caption, where they cover no control.
    pub notes: Html,
    /// Controls in a corner of the picture.
    #[prop_or_default]
    pub corner: Html,
    /// The power buttons of a ring that is not editable.
    #[prop_or_default]
    pub power: Option<Power>,
}

/// Power buttons whose commands take turns with those of an embed's host.
#[derive(Clone, PartialEq)]
pub struct Power {
    /// Called with a crash or a restart.
    pub on_switch: Callback<Command>,
    /// The nodes whose commands have yet to play.
    pub waiting: Vec<NodeId>,
}

/// The ring and its caption.
#[component]
pub fn RingArea(props: &RingProps) -> Html {
    let RingProps { session, shown, .. } = props;
    let is_still = use_media(REDUCED_MOTION);
    let is_paced = !is_still && session.is_fast() && shown.mode == Mode::Keys;
    // During playback it follows the steps and the totals of traffic, not the frames.
    let (player, steps) = (&session.player, &shown.run.index().steps);
    let state = (is_still || !player.is_playing()).then(|| shown.clone());
    let study = session.document.study().filter(|_| session.document.is_lesson());
    let step = study.and_then(|it| it.lesson.steps.get(it.step));
    let is_exercise = step.is_some_and(|it| matches!(it.act, Act::Goal(_)));
    let counted_until = shown.report.as_ref().map(|report| report.until());
    let state = (state, shown.mode, steps.over(player.playhead()), counted_until, is_exercise);
    let entrance = use_memo(state, |_| {
        html! {
            <>
                if is_exercise && !session.is_step_over() { { skip::links(&[skip::REQUEST]) } }
                <div class="ring-summary" role="img" tabindex="-1" aria-label={summary(shown)} />
            </>
        }
    });
    let dispatch = use_dispatch();
    let race = session.race_offer().filter(|_| props.is_editable && session.notice.is_none()).map(
        |label| {
            let button =
                tag::button("link", label, dispatch.callback::<MouseEvent>(Action::AvoidRace));
            html! { <p class="aside" data-say="text">{ button }</p> }
        },
    );
    // A small window compares in the chart alone, so the exit does not belong to the second ring.
    let can_stop =
        session.document.comparison.is_some() && props.is_editable && !presentation::is_on();
    let exit = can_stop.then(|| {
        let stop = dispatch.callback::<MouseEvent>(Branching::Part);
        html! { <p class="aside twin-exit">{ tag::button("link", say::compare::PART, stop) }</p> }
    });
    let class = classes!(
        "stage-room",
        session.selection.cutting.then_some("is-cutting"),
        props.is_counted.then_some("is-counted"),
        shown.open_chart().is_some().then_some("is-brief"),
    );
    html! {
        <section {class} aria-label={say::room::STAGE}>
            { Html::clone(&entrance) }
            <Ring ..props.clone() />
            <Captions shown={shown.clone()} held={session.caption()} playing={session.player.is_playing()} {is_paced}
                fixed={player.fixed_caption().map(String::from).or_else(|| trees::caption(session, shown))} advice={session.advice()} />
            { props.corner.clone() }
            <div class="stage-notes"><Notes shown={shown.clone()} />{ props.notes.clone() }{ exit.or(race) }</div>
        </section>
    }
}

/// The ring, or two of them; a press on it selects and acts.
#[component]
fn Ring(props: &RingProps) -> Html {
    let RingProps { session, shown, is_drawn_on, .. } = props;
    let dispatch = use_dispatch();
    // With reduced motion, playback is a series of stills, and each must be complete.
    let is_animated = !use_media(REDUCED_MOTION) && session.player.is_playing();
    let on_pick = {
        let dispatch = dispatch.clone();
        Callback::from(move |pick: Pick| dispatch.dispatch(Select::Pick(Some(pick))))
    };
    let edit = match props.is_editable {
        true => Callback::from(move |action| dispatch.dispatch(action)),
        false => Callback::noop(),
    };
    let (mut on_command, on_cutting) =
        (edit.reform(Action::on_ring), edit.reform(|is_on| Select::Cutting(is_on).into()));
    let cutting = session.selection.cutting;
    if let Some(beside) = shown.comparison.clone() {
        return html! { <Rings shown={shown.clone()} {beside} {cutting} {on_cutting} {on_pick} {on_command} /> };
    }
    let is_free_play = props.is_editable && session.offers().remedies && !presentation::is_on();
    let mut sight = Sight {
        // Merkle has this offer as its first step.
        offers_one_token: is_free_play
            && session.selection.topic() == Topic::OneKey
            && !is_changing(&shown.view),
        is_brief: is_free_play && shown.open_chart().is_some() && !is_embedded(),
        is_animated,
        is_fast: is_animated && session.is_fast(),
        has_shortcuts: session.offers().shortcuts,
        pick: lit(session, shown),
        marked: session.marked_nodes(),
        hidden: if props.is_editable { shown.hidden_nodes() } else { Vec::new() },
        quorums: shown.quorums(),
        focus: shown.why.as_ref().and_then(|it| it.key.clone()).or_else(|| shown.focus.clone()),
        ..Sight::new(&shown.run, shown.view.clone(), shown.events, &session.selection)
    };
    if sight.pick.is_none() && !session.player.is_playing() && shown.why.is_none() {
        sight.pick = sight.overlapped().map(Pick::Request);
    }
    if let Some(power) = props.power.clone() {
        on_command = power.on_switch;
        sight =
            Sight { has_only_power: true, has_shortcuts: false, marked: power.waiting, ..sight };
    }
    let is_event = session.selection.lit.is_none() && shown.pick.is_none();
    // A lesson offers faults only in its exercises.
    let has_power = match &session.document.activity {
        Activity::Lesson(study) => {
            study.lesson.steps.get(study.step).is_some_and(|step| matches!(step.act, Act::Goal(_)))
        }
        _ => props.is_editable || props.power.is_some(),
    };
    html! { <Stage {sight} {has_power} {is_event} {cutting} {is_drawn_on} {on_cutting} {on_pick} {on_command} /> }
}

/// What is marked on the ring: what a text speaks of, what its step has led to, or what is picked.
fn lit(session: &Session, shown: &Shown) -> Option<Pick> {
    // In the other modes a selected node changes the subject of the picture.
    if shown.mode != Mode::Key {
        let lit = session.selection.lit.clone().filter(|_| shown.mode == Mode::Keys);
        return lit.or_else(|| shown.pick.clone());
    }
    let event = session.document.lesson().and_then(|study| study.event(session.playhead()));
    let event = || event.and_then(|event| session.document.run.row_of(event)?.pick);
    if let Some(reason) = shown.reason() {
        return reason.request.map(Pick::Request);
    }
    let picked = session.selection.lit.clone().or_else(|| shown.pick.clone());
    picked.or_else(event)
}

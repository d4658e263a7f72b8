//! The feedback on an attempt at an exercise: what is still missing, or that it is a dead end.

use std::rc::Rc;

use dynamo_lessons::{Block, Lesson};
use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Session};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::Moment;
use dynamo_sim::history::{BranchTree, Place};
use yew::prelude::*;

use super::text::Text;
use crate::kit::tag;
use crate::state::store::Dispatch;

/// Why the attempt so far falls short, once the result of the last action is visible.
pub(crate) fn feedback(session: &Session, dispatch: &Dispatch) -> Html {
    let document = &session.document;
    let player = &session.player;
    let Some(study) = document.study() else { return html! {} };
    let is_due = player.stop().is_none() && (!player.is_playing() || session.is_live());
    let has_moved = session.reading().has_attempt() || is_due && document.place != Place::Trunk;
    if !study.is_at_exercise()
        || !has_moved
        || session.reading().is_revealing()
        || session.reading().is_step_over()
    {
        return html! {};
    }
    html! {
        <Feedback lesson={study.lesson.clone()} step={study.step} tree={document.tree.clone()} run={document.run.clone()}
            now={is_due.then(|| player.playhead())} is_playing={player.is_playing()} on_restart={dispatch.callback::<MouseEvent>(Action::Read(Reader::StartsOver))} />
    }
}

#[derive(PartialEq, Properties)]
struct FeedbackProps {
    lesson: Rc<Lesson>,
    step: usize,
    tree: Rc<BranchTree>,
    run: SharedRun,
    /// `None` while a move plays.
    now: Option<Moment>,
    is_playing: bool,
    on_restart: Callback<MouseEvent>,
}

#[component]
fn Feedback(props: &FeedbackProps) -> Html {
    let FeedbackProps { lesson, step, tree, run, now, is_playing, on_restart } = props;
    // Trying the solution takes several runs, which is too slow for each frame of endless traffic.
    let dead_end = *use_memo((run.clone(), *step, *now, *is_playing), |_| {
        let (step, now) = (&lesson.steps[*step], now.as_ref()?);
        if step.is_forfeited(&run.get(), *now, Some(&run.audit())) {
            Some("This attempt cannot reach the goal.")
        } else {
            let is_spoiled =
                !is_playing && step.is_solution_spoiled(tree.trunk(), &run.get(), *now);
            is_spoiled.then_some("After these steps, the intended solution no longer works.")
        }
    });
    // While a move plays, the last text keeps its room, so that the ring keeps its size.
    let text = use_mut_ref(Vec::<Block>::new);
    if let Some(now) = now {
        text.replace(lesson.steps[*step].feedback_with(&run.get(), *now, Some(&run.audit())));
    }
    let (blocks, moves) = (text.borrow().clone(), run.get().script().lines.len());
    let (class, button) = match (dead_end, now) {
        (Some(_), _) => ("lesson-feedback is-dead-end", "button is-main"),
        (None, Some(_)) => ("lesson-feedback", "button is-quiet"),
        (None, None) => ("lesson-feedback is-waiting", "button is-quiet"),
    };
    html! {
        <div {class} data-say={now.map(|_| "text")} data-say-id={moves.to_string()}>
            <div>if let Some(verdict) = dead_end { <b>{ verdict }</b> }<Text {blocks} /></div>
            { tag::button(button, "Start over", on_restart.clone()) }
        </div>
    }
}

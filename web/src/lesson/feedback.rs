//! The feedback on a wrong attempt at an exercise.

use std::rc::Rc;

use dynamo_lessons::{Act, Lesson};
use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Session};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::{Moment, Place, Tree};
use dynamo_words as say;

use super::text::Text;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::state::store::Dispatch;

/// Why the attempt so far falls short, once the result of the last action is visible.
pub fn feedback(session: &Session, dispatch: &Dispatch) -> Html {
    let Session { document, player, .. } = session;
    let Some(study) = document.study() else { return html! {} };
    let is_exercise =
        study.lesson.steps.get(study.step).is_some_and(|it| matches!(it.act, Act::Goal(_)));
    if !is_exercise
        || session.is_revealing()
        || document.place == Place::Trunk
        || player.stop().is_some()
        || session.is_step_over()
    {
        return html! {};
    }
    html! {
        <Feedback lesson={study.lesson.clone()} step={study.step} tree={document.tree.clone()} run={document.run.clone()}
            now={player.playhead()} is_playing={player.is_playing()} on_restart={dispatch.callback::<MouseEvent>(Action::Read(Reader::StartsOver))} />
    }
}

#[derive(PartialEq, Properties)]
struct FeedbackProps {
    lesson: Rc<Lesson>,
    step: usize,
    tree: Rc<Tree>,
    run: SharedRun,
    now: Moment,
    is_playing: bool,
    on_restart: Callback<MouseEvent>,
}

#[component]
fn Feedback(props: &FeedbackProps) -> Html {
    let FeedbackProps { lesson, step, tree, run, now, is_playing, on_restart } = props;
    // Trying the solution takes several runs, which is too slow for each frame of endless traffic.
    let dead_end = *use_memo((run.clone(), *step, *now, *is_playing), |_| {
        let step = &lesson.steps[*step];
        if step.is_forfeited(&run.get(), *now, Some(&run.audit())) {
            Some("This attempt cannot reach the goal.")
        } else {
            let is_spoiled =
                !is_playing && step.is_solution_spoiled(tree.trunk(), &run.get(), *now);
            is_spoiled.then_some("After these steps, the intended solution no longer works.")
        }
    });
    let class = if dead_end.is_some() { "button is-main" } else { "button" };
    html! {
        <div class="lesson-feedback" data-say="text">
            <b>{ dead_end.unwrap_or(say::exercise::NOT_REACHED) }</b>
            <Text blocks={lesson.steps[*step].feedback_with(&run.get(), *now, Some(&run.audit()))} />
            { tag::button(class, say::exercise::START_OVER, on_restart.clone()) }
        </div>
    }
}

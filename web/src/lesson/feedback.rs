//! The feedback on a wrong attempt at an exercise.

use dynamo_lessons::Act;
use dynamo_sim::Place;
use dynamo_words as say;
use yew::prelude::*;

use super::text::Text;
use crate::kit::tag;
use crate::run::session::{Action, Reader, Session};
use crate::run::storage::store::Dispatch;

/// Why the attempt so far falls short, once the result of the last action is visible.
pub fn feedback(session: &Session, dispatch: &Dispatch) -> Html {
    let Session { document, player, .. } = session;
    let step = document.study().and_then(|it| it.lesson.steps.get(it.step));
    let Some(step) = step.filter(|it| matches!(it.act, Act::Goal(_))) else { return html! {} };
    if document.place == Place::Trunk || player.stop().is_some() || session.is_step_over() {
        return html! {};
    }
    html! {
        <div class="lesson-feedback" data-say="text">
            <b>{ say::exercise::NOT_REACHED }</b>
            <Text blocks={step.feedback_with(&document.run.get(), player.playhead(), Some(&document.run.audit()))} />
            { tag::button("button", say::exercise::START_OVER, dispatch.callback::<MouseEvent>(Action::Read(Reader::StartsOver))) }
        </div>
    }
}

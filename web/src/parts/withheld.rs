//! "Show answers" with its cost, wherever the answers of an assignment are withheld.

use dynamo_session::session::{Presenting, Session};
use yew::prelude::*;

use crate::kit::tag;
use crate::platform::presentation::presenter;
use crate::state::store::Dispatch;

/// Whether the open lesson's source, files and handout are withheld.
pub(crate) fn is_withheld(session: &Session) -> bool {
    !session.withheld_tasks(presenter()).is_empty()
}

/// The button and its cost, if it is offered. `then` follows the click.
pub(crate) fn show_answers(
    session: &Session,
    dispatch: &Dispatch,
    then: fn(&Dispatch),
) -> Option<Html> {
    let tasks = session.withheld_tasks(presenter());
    // Until the student has chosen an attempt, there is no score to charge.
    let is_choosing_attempt = dispatch.workspace().homework.question(session).is_some();
    if tasks.is_empty() || is_choosing_attempt || !session.can_show_answers(presenter()) {
        return None;
    }
    let results = session.results(session.document.study()?);
    let points: f64 = tasks.iter().map(|task| results.worth(task.number)).sum();
    let cost = format!("−{points} {}", if points == 1.0 { "point" } else { "points" });
    let loss = match tasks.len() {
        1 => "the open task gets".into(),
        count => format!("the {count} open tasks get"),
    };
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatch.dispatch(Presenting::ShowAnswers);
        then(&dispatch);
    });
    Some(html! {
        <>
            <button type="button" class="button lesson-help" data-cost={cost} data-once="" aria-describedby="answers-cost" {onclick}>{ "Show answers" }</button>
            <p id="answers-cost">{ format!("“Show answers” counts as “Show me”: {loss} 0 points in this browser. If you teach, your students’ scores do not change.") }</p>
        </>
    })
}

/// What a dialog has in place of the parts that contain the answers.
pub(crate) fn section(session: &Session, dispatch: &Dispatch, then: fn(&Dispatch)) -> Html {
    html! {
        <section>
            { tag::hint("The source and the printout contain the answers of graded tasks, so they are hidden while a task is open.") }
            { show_answers(session, dispatch, then).unwrap_or_default() }
        </section>
    }
}

//! What an author must not overlook in the list: that it shows a branch, and an answer to check.

use std::rc::Rc;

use dynamo_session::course::predicted::Predicted;
use dynamo_session::session::{Branching, Session};
use dynamo_sim::history::Place;
use yew::prelude::*;

use super::fields::Fields;

/// Both buttons remove themselves.
const FOCUS: &str = ".is-open > .step-row,.steps-add";

/// The name of the shown branch, and the way back.
pub(crate) fn branch(fields: &Fields, session: &Session) -> Html {
    let Some(branch) = session.document.tree.branch(session.document.place) else {
        return html! {};
    };
    let back = Rc::new(|session: &Session| session.reduce(Branching::Switch(Place::Trunk)));
    html! {
        <p class="steps-branch">
            <span>{ "Branch " }<b>{ &branch.name }</b></span>
            { fields.focusing(FOCUS).button("Back to the original", "button is-small", back) }
        </p>
    }
}

/// The new result of a predicted step. `on_checked` renders the list, whose script stays the same.
pub(crate) fn answer(fields: &Fields, predicted: &Predicted, on_checked: Callback<()>) -> Html {
    let checked = predicted.clone();
    let confirm = Rc::new(move |session: &Session| {
        on_checked.emit(());
        session.with_answer_checked(&checked)
    });
    html! {
        <div class="work-warning">
            <p><b>{ "Check the answer." }</b>{ " After an edit, this step ends differently. " }{ &predicted.caption }</p>
            { fields.focusing(FOCUS).button("I have checked it", "link", confirm) }
        </div>
    }
}

//! What an author must not overlook in the list: that it shows a branch, and an answer to check.

use dynamo_session::course::predicted::Predicted;
use dynamo_session::session::{Author, Branching, Session};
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
    let back = Branching::Switch(Place::Trunk).into();
    html! {
        <p class="steps-branch">
            <span>{ "Branch " }<b>{ &branch.name }</b></span>
            { fields.focusing(FOCUS).button("Back to the original", "button is-small", back) }
        </p>
    }
}

/// The new result of a predicted step. `on_checked` renders the list, whose script stays the same.
pub(crate) fn answer(fields: &Fields, predicted: &Predicted, on_checked: Callback<()>) -> Html {
    let confirm = Author::ConfirmAnswer(Box::new(predicted.clone()));
    let fields = fields.focusing(FOCUS);
    let onclick = move |_| {
        on_checked.emit(());
        fields.apply(confirm.clone());
    };
    html! {
        <div class="work-warning">
            <p><b>{ "Check the answer." }</b>{ " After an edit, this step ends differently. " }{ &predicted.caption }</p>
            <button type="button" class="link" {onclick}>{ "I have checked it" }</button>
        </div>
    }
}

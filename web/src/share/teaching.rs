//! A teacher's controls, which lead the dialog.

use dynamo_session::session::Session;
use dynamo_session::teaching::{Interruption, Origin};
use dynamo_session::tool::Tool;
use yew::prelude::*;

use crate::kit::tag;

/// How a teacher without a learning platform gets results, and the code that those must have. A
/// practice set needs a `further` mark, because its code stands only for its kinds of problems.
pub(crate) fn results(code: &str, further: Option<String>) -> Html {
    html! {
        <section>
            { tag::heading("Results") }
            <p class="hint">
                { "Without a learning platform, students choose Hand in on the last page, and send you a text. It has the code " }
                <b class="hand-in-code mono">{ code }</b>
                if let Some(further) = further { { " and " }<b class="mono">{ further }</b> }
                { " if it is for this assignment." }
            </p>
        </section>
    }
}

/// On the copy of a slide: that it is only a copy, and the way to the whole document.
pub(crate) fn slide_copy(session: &Session, on_share_document: Callback<MouseEvent>) -> Html {
    let interruption = session.presentation().interruption().filter(|_| session.is_slide_copy());
    let Some(Interruption { slide, origin }) = interruption else { return Html::default() };
    let (whole, missing) = match origin {
        Origin::Lesson => ("lesson", "text, questions and later steps"),
        Origin::YourWork | Origin::Editor => ("document", "text, questions and later steps"),
        Origin::Run => ("run", "later steps and branches"),
    };
    html! {
        <div class="work-warning is-copy">
            <p>
                <b>{ format!("This shares only your copy of slide {slide}.") }</b>
                { format!(" It lacks the {whole}’s {missing}.") }
            </p>
            { tag::button("button is-main", format!("Exit and share the {whole}"), on_share_document) }
        </div>
    }
}

/// Present, and the way to the editor if there is one.
pub(crate) fn section(
    session: &Session,
    on_present: Callback<MouseEvent>,
    on_edit: Option<Callback<MouseEvent>>,
) -> Html {
    let is_lesson = session.document.study().is_some();
    // A lesson may have more than the list of steps can show, and then opens as Markdown.
    let editor = if is_lesson { "Edit lesson" } else { Tool::Steps.name() };
    html! {
        <section class="share-teaching">
            { tag::heading("Teach") }
            <div class="actions">
                { tag::button("button", "Present", on_present) }
                if let Some(on_edit) = on_edit { { tag::button("button", editor, on_edit) } }
            </div>
            if !is_lesson && !session.is_slide_copy() {
                { tag::hint("Show this run in full screen from the selected step, or add captions, predictions and graded exercises to its steps.") }
            }
        </section>
    }
}

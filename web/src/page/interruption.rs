//! The bar of a presentation that waits while the lecturer tries something.

use dynamo_session::session::{Presenting, Session};
use dynamo_session::teaching::{Interruption, Origin};
use yew::prelude::*;

use crate::kit::icons::Icon;
use crate::platform::presentation;
use crate::state::store::Dispatch;

/// What is open, the way back to the slide, and the way out.
pub(crate) fn bar(session: &Session, dispatch: &Dispatch) -> Html {
    let Some(Interruption { slide, origin }) = session.presentation().interruption() else {
        return html! {};
    };
    let end = match origin {
        Origin::YourWork => "Back to your work",
        Origin::Lesson => "Back to the lesson",
        Origin::Editor => "Back to editing",
        Origin::Run => "Back to the run",
    };
    let onclick = {
        let dispatch = dispatch.clone();
        move |_| {
            dispatch.dispatch(Presenting::Resume);
            presentation::set(true);
        }
    };
    let is_copy = session.is_slide_copy();
    html! {
        <aside class="interruption" aria-label="Presentation">
            <p data-say="text"><b>{ "Presentation paused." }</b>if is_copy { { " Try anything: this is a copy." } }</p>
            <button type="button" class="button is-small is-quiet" title={is_copy.then_some("Esc")} onclick={dispatch.callback::<MouseEvent>(Presenting::End)}>{ end }</button>
            <button type="button" class="button is-small is-main" title={is_copy.then_some("P or PageDown")} {onclick}>
                { Icon::Present.html() }{ format!("Resume slide {slide}") }
            </button>
        </aside>
    }
}

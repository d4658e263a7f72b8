//! Elements that look the same wherever the page uses them.

use yew::html::IntoEventCallback;
use yew::prelude::*;

use super::lock::for_command;

/// A button that submits no form.
pub(crate) fn button(
    class: &'static str,
    name: impl Into<Html>,
    onclick: impl IntoEventCallback<MouseEvent>,
) -> Html {
    html! { <button type="button" {class} {onclick}>{ name.into() }</button> }
}

/// A button that gives a command, and so is disabled while another one waits.
pub(crate) fn command_button(
    class: &'static str,
    name: impl Into<Html>,
    onclick: impl IntoEventCallback<MouseEvent>,
) -> Html {
    for_command(button(class, name, onclick))
}

/// A paragraph of secondary text.
pub(crate) fn hint(text: impl Into<Html>) -> Html {
    html! { <p class="hint">{ text.into() }</p> }
}

/// Details that stay folded until they are asked for.
pub(crate) fn fold(name: &'static str, details: Html) -> Html {
    html! { <details class="fold"><summary>{ name }</summary>{ details }</details> }
}

/// The heading of a section.
pub(crate) fn heading(text: impl Into<Html>) -> Html {
    html! { <h3>{ text.into() }</h3> }
}

/// What an author should look at before sharing.
pub(crate) fn warnings(texts: &[String]) -> Html {
    html! {
        if !texts.is_empty() {
            <ul class="plain work-warning is-list" aria-label="Warnings">{ for texts.iter().map(|text| html! { <li>{ text }</li> }) }</ul>
        }
    }
}

/// A text, with its parts in backquotes as code.
pub(crate) fn with_code(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => Html::from(part),
        _ => html! { <code>{ part }</code> },
    };
    text.split('`').enumerate().map(part).collect()
}

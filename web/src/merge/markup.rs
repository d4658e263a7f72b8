//! The elements that the parts of a merge share.

use yew::prelude::*;

use crate::parts::Abridged;

/// A value with more characters may not fit into its line.
const LONGEST_PLAIN: usize = 24;
/// Each break after a comma is an element, so a text with more commas wraps at any character.
const MOST_BREAKS: usize = 64;

pub(crate) fn span(class: &'static str, content: Html) -> Html {
    html! { <span {class}>{ content }</span> }
}

pub(crate) fn div(class: &'static str, hue: Option<&'static str>, content: Vec<Html>) -> Html {
    html! { <div class={classes!(class, hue)}>{ all(content) }</div> }
}

pub(crate) fn all(content: Vec<Html>) -> Html {
    content.into_iter().collect()
}

/// The user's text.
pub(crate) fn wrapped(text: &str) -> Html {
    html! { <bdi class="merge-text">{ breakable(text) }</bdi> }
}

/// Compact JSON has no spaces, so a line may also end after a comma.
fn breakable(text: &str) -> Html {
    if text.matches(',').count() > MOST_BREAKS {
        return text.into();
    }
    text.split_inclusive(',').map(|part| html! { <>{ part }<wbr /></> }).collect()
}

/// A value in one line of about `most` characters, which opens to all of it. `None` is a tombstone.
pub(crate) fn one_line(value: Option<&str>, siblings: &[&str], most: usize) -> Html {
    match value {
        None => span("is-description", "key deleted".into()),
        Some("") => span("is-description", "(nothing)".into()),
        Some(text) if text.chars().count() <= LONGEST_PLAIN && !text.contains('\n') => {
            wrapped(text)
        }
        Some(text) => {
            let Abridged { same, rest, .. } = Abridged::of(text, siblings, most);
            html! { <details class="merge-whole"><summary><bdi>{ breakable(&(same + &rest)) }</bdi></summary>{ wrapped(text) }</details> }
        }
    }
}

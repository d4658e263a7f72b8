//! The text of the Value field: what the user has typed, or else what the page proposes.

use dynamo_core::{ClientId, Key};
use dynamo_session::commands::forms::Verb;
use dynamo_session::commands::proposal;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use crate::kit::hooks::find;

/// The state of the field.
#[derive(Clone, PartialEq)]
pub(crate) struct ValueField {
    pub text: String,
    /// The number of characters that it has room for. None keeps it to one line.
    pub length: Option<usize>,
    /// Once the user has typed a value, none is proposed.
    pub typed: Option<String>,
    /// Whether a small screen shows all lines, as it does from an edit until the next request. If
    /// the focus decided this, a button would move between its press and its release.
    pub is_open: bool,
    pub on_open: Callback<()>,
    pub on_input: Callback<String>,
    pub on_request: Callback<Verb>,
}

/// Where a typed text comes from.
#[derive(Clone, Copy, PartialEq)]
enum Origin {
    /// The keyboard. It stays until it is put.
    Edited,
    /// A reload, or "Copy to form".
    Restored,
    /// A version of the key.
    Stored,
}

#[hook]
pub(crate) fn use_value(shown: &Shown, key: Option<Key>, client: ClientId) -> ValueField {
    let typed = use_state_eq(|| None::<String>);
    let origin = use_state_eq(|| Origin::Stored);
    let is_open = use_state_eq(|| false);
    let view = &shown.view;
    let proposed = |key: &Key| {
        proposal::retry(view, key, client).unwrap_or_else(|| proposal::value(view, key, client))
    };
    let text = (*typed).clone().or_else(|| key.as_ref().map(proposed)).unwrap_or_default();
    let is_withheld = *origin == Origin::Stored
        && key.as_ref().is_some_and(|key| proposal::picks_sibling(view, key, client, &text));
    // A typed value follows later versions once it has been put, and until it is edited again.
    let newest = key.as_ref().and_then(|key| view.minted.get(key)?.last().copied());
    use_effect_with(newest, {
        let (typed, origin, view) = (typed.clone(), origin.clone(), view.clone());
        move |_| {
            let old = key.as_ref().zip(typed.as_ref()).filter(|_| *origin != Origin::Edited);
            if let Some(new) = old.and_then(|(key, old)| proposal::successor(&view, key, old)) {
                typed.set(Some(new).filter(|new| !new.is_empty()));
                origin.set(Origin::Stored);
            }
        }
    });
    let setters = (typed.setter(), origin.setter(), is_open.setter());
    let on_open = use_callback(is_open.setter(), |(), is_open| is_open.set(true));
    let on_input = use_callback(setters.clone(), |text, (typed, origin, is_open)| {
        // A reload restores the field without the focus.
        let has_focus = find("#put-value:focus").is_some();
        typed.set(Some(text));
        origin.set(if has_focus { Origin::Edited } else { Origin::Restored });
        is_open.set(has_focus);
    });
    let on_request = use_callback(setters, |verb, (_, origin, is_open)| {
        is_open.set(false);
        if verb == Verb::Put {
            origin.set(Origin::Stored);
        }
    });
    // Buttons must not move as the proposed list gets longer, or when a sibling is withheld.
    let grows = typed.is_some() || !proposal::is_shopping_list(&text);
    let length = grows.then(|| text.chars().count());
    let text = if is_withheld { String::new() } else { text };
    ValueField {
        text,
        length,
        typed: (*typed).clone(),
        is_open: *is_open,
        on_open,
        on_input,
        on_request,
    }
}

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
    /// The length of the text that the field grows to fit. `None` keeps it to one line.
    pub length: Option<usize>,
    /// The text that replaces the proposal: typed, restored, or a later version of either.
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
    /// It has been put, or is a later version of the key.
    Put,
}

/// The field's text if the page did not propose it.
#[derive(Clone, PartialEq)]
struct Typed {
    text: String,
    origin: Origin,
    /// The key that this text is a version of. Put must not write it to any other key.
    version_of: Option<Key>,
}

#[hook]
pub(crate) fn use_value(shown: &Shown, key: Option<Key>, client: ClientId) -> ValueField {
    let entered = use_state_eq(|| None::<Typed>);
    let is_open = use_state_eq(|| false);
    let view = &shown.view;
    let typed = (*entered).clone().filter(|it| it.version_of.is_none() || it.version_of == key);
    let proposed = |key: &Key| {
        proposal::retry(view, key, client).unwrap_or_else(|| proposal::value(view, key, client))
    };
    let text = match &typed {
        Some(typed) => typed.text.clone(),
        None => key.as_ref().map(proposed).unwrap_or_default(),
    };
    // Offering one sibling would resolve the conflict for the user.
    let is_withheld = typed.as_ref().is_none_or(|typed| typed.origin == Origin::Put)
        && key.as_ref().is_some_and(|key| proposal::picks_sibling(view, key, client, &text));
    use_later_versions(shown, key.clone(), typed.clone(), entered.setter());
    use_key_of_restored_text(shown, key.clone(), typed.clone(), entered.setter());
    let on_open = use_callback(is_open.setter(), |(), is_open| is_open.set(true));
    let setters = (entered.setter(), is_open.setter());
    let on_input = use_callback(setters.clone(), |text, (entered, is_open)| {
        // A reload restores the field without the focus.
        let has_focus = find("#put-value:focus").is_some();
        let origin = if has_focus { Origin::Edited } else { Origin::Restored };
        entered.set(Some(Typed { text, origin, version_of: None }));
        is_open.set(has_focus);
    });
    let inputs = (setters, typed.clone(), key);
    let on_request = use_callback(inputs, |verb, ((entered, is_open), typed, key)| {
        is_open.set(false);
        if verb == Verb::Put {
            let sent = |typed| Typed { origin: Origin::Put, version_of: key.clone(), ..typed };
            entered.set(typed.clone().map(sent));
        }
    });
    // Buttons must not move as the proposed list gets longer, or when a sibling is withheld.
    let grows = typed.is_some() || !proposal::is_shopping_list(&text);
    let length = grows.then(|| text.chars().count());
    let text = if is_withheld { String::new() } else { text };
    ValueField {
        text,
        length,
        typed: typed.map(|typed| typed.text),
        is_open: *is_open,
        on_open,
        on_input,
        on_request,
    }
}

/// Lets a text that has been put follow the key's later versions, until it is edited again.
#[hook]
fn use_later_versions(
    shown: &Shown,
    key: Option<Key>,
    typed: Option<Typed>,
    entered: UseStateSetter<Option<Typed>>,
) {
    let view = shown.view.clone();
    let newest = key.as_ref().and_then(|key| view.minted.get(key)?.last().copied());
    use_effect_with(newest, move |_| {
        let unedited = typed.filter(|typed| typed.origin != Origin::Edited);
        if let (Some(key), Some(old)) = (key, unedited)
            && let Some(text) = proposal::successor(&view, &key, &old.text)
        {
            let new = Typed { text, origin: Origin::Put, version_of: Some(key) };
            entered.set(Some(new).filter(|new| !new.text.is_empty()));
        }
    });
}

/// Ties a restored text to the key if it is one of its versions. A reload and "Copy to form" do not
/// say whether their text has been put.
#[hook]
fn use_key_of_restored_text(
    shown: &Shown,
    key: Option<Key>,
    typed: Option<Typed>,
    entered: UseStateSetter<Option<Typed>>,
) {
    let view = shown.view.clone();
    let restored = typed.filter(|it| it.origin == Origin::Restored && it.version_of.is_none());
    use_effect_with(restored, move |restored| {
        if let (Some(key), Some(typed)) = (key, restored)
            && proposal::is_version(&view, &key, &typed.text)
        {
            entered.set(Some(Typed { version_of: Some(key), ..typed.clone() }));
        }
    });
}

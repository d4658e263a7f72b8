//! The text of the Value field: what the user has typed, or else what the page proposes.

use dynamo_core::{ClientId, Key};
use dynamo_session::commands::forms::Verb;
use dynamo_session::commands::proposal;
use dynamo_session::request_form::{EnteredValue, FormChange, RequestForm, ValueOrigin};
use dynamo_session::shown::Shown;
use yew::prelude::*;

use crate::kit::hooks::find;
use crate::state::store::use_dispatch;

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

#[hook]
pub(crate) fn use_value(
    shown: &Shown,
    form: &RequestForm,
    key: Option<Key>,
    client: ClientId,
) -> ValueField {
    let dispatch = use_dispatch();
    let is_open = use_state_eq(|| false);
    let view = &shown.view;
    let typed = form.value_for(key.as_ref()).cloned();
    let proposed = |key: &Key| {
        proposal::retry(view, key, client).unwrap_or_else(|| proposal::value(view, key, client))
    };
    let text = match &typed {
        Some(typed) => typed.text.clone(),
        None => key.as_ref().map(proposed).unwrap_or_default(),
    };
    // Offering one sibling would resolve the conflict for the user.
    let is_withheld = typed.as_ref().is_none_or(|typed| typed.origin == ValueOrigin::Put)
        && key.as_ref().is_some_and(|key| proposal::picks_sibling(view, key, client, &text));
    use_later_versions(shown, key.clone(), typed.clone());
    use_key_of_restored_text(shown, key.clone(), typed.clone());
    let on_open = use_callback(is_open.setter(), |(), is_open| is_open.set(true));
    let setters = (dispatch, is_open.setter());
    let on_input = use_callback(setters.clone(), |text, (dispatch, is_open)| {
        // A reload restores the field without the focus.
        let has_focus = find("#put-value:focus").is_some();
        let origin = if has_focus { ValueOrigin::Edited } else { ValueOrigin::Restored };
        dispatch.dispatch(FormChange::Value(Some(EnteredValue { text, origin, version_of: None })));
        is_open.set(has_focus);
    });
    let inputs = (setters, typed.clone(), key);
    let on_request = use_callback(inputs, |verb, ((dispatch, is_open), typed, key)| {
        is_open.set(false);
        if verb == Verb::Put {
            let sent =
                |typed| EnteredValue { origin: ValueOrigin::Put, version_of: key.clone(), ..typed };
            dispatch.dispatch(FormChange::Value(typed.clone().map(sent)));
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
fn use_later_versions(shown: &Shown, key: Option<Key>, typed: Option<EnteredValue>) {
    let dispatch = use_dispatch();
    let view = shown.view.clone();
    let newest = key.as_ref().and_then(|key| view.minted.get(key)?.last().copied());
    use_effect_with(newest, move |_| {
        let unedited = typed.filter(|typed| typed.origin != ValueOrigin::Edited);
        if let (Some(key), Some(old)) = (key, unedited)
            && let Some(text) = proposal::successor(&view, &key, &old.text)
        {
            let new = EnteredValue { text, origin: ValueOrigin::Put, version_of: Some(key) };
            dispatch.dispatch(FormChange::Value(Some(new).filter(|new| !new.text.is_empty())));
        }
    });
}

/// Ties a restored text to the key if it is one of its versions. A reload and "Copy to form" do not
/// say whether their text has been put.
#[hook]
fn use_key_of_restored_text(shown: &Shown, key: Option<Key>, typed: Option<EnteredValue>) {
    let dispatch = use_dispatch();
    let view = shown.view.clone();
    let restored = typed.filter(|it| it.origin == ValueOrigin::Restored && it.version_of.is_none());
    use_effect_with(restored, move |restored| {
        if let (Some(key), Some(typed)) = (key, restored)
            && proposal::is_version(&view, &key, &typed.text)
        {
            dispatch.dispatch(FormChange::Value(Some(EnteredValue {
                version_of: Some(key),
                ..typed.clone()
            })));
        }
    });
}

//! The form in which a client reconciles the siblings that it has read.

use dynamo_core::{ClientId, Key, RequestId, Sibling, Value};
use dynamo_sim::Command;
use dynamo_sim::script::{ContextChoice, OperationCommand, OperationKind};
use dynamo_sim::trace::Access;
use dynamo_words as say;
use yew::prelude::*;

use super::json::{Conflict, FieldMerge, Resolution, syntax_error};
use super::lists::{Branch, Lists};
use crate::kit::dialog::focus;
use crate::kit::fields::{Field, on_submit, on_type};
use crate::kit::text::text;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;
use crate::run::things::{stored_value, version};

#[derive(PartialEq, Properties)]
pub struct MergeFormProps {
    pub shown: Shown,
    pub client: ClientId,
    pub of: Key,
    pub siblings: Vec<Sibling>,
    pub on_close: Callback<()>,
}

/// How the siblings are merged.
#[derive(Clone, Debug, PartialEq)]
enum Method {
    /// Only the user knows what a value means, so no lossy method is preselected.
    Undecided,
    Keep(usize),
    Union,
    /// With the chosen option for each conflicting field.
    ByField(Vec<Option<usize>>),
    Edit(String),
}

#[component]
pub fn MergeForm(
    MergeFormProps { shown, client, of: key, siblings, on_close }: &MergeFormProps,
) -> Html {
    let dispatch = use_dispatch();
    let values: Vec<&str> = siblings.iter().filter_map(Sibling::text).collect();
    let lists = Lists::of(&values);
    let fields = FieldMerge::of(&values).filter(|_| values.len() > 1);
    let by_field = fields
        .as_ref()
        .map(|it| Method::ByField(it.conflicts.iter().map(Conflict::preselected).collect()));
    let method = use_state_eq(|| by_field.clone().unwrap_or(Method::Undecided));
    let error = use_state_eq(|| None::<String>);
    use_effect_with((), |()| focus("merge-form"));
    // `None` is a tombstone.
    let merged: Result<Option<String>, String> = match (&*method, &fields, lists) {
        (Method::Keep(index), ..) => Ok(siblings[*index].text().map(String::from)),
        (Method::Edit(text), ..) => Ok(Some(text.clone())),
        (Method::Union, _, Some(lists)) => Ok(lists.union(&values)),
        (Method::ByField(chosen), Some(fields), _) => {
            fields.text(chosen).map(Some).map_err(|open| say::merge::choose_field(&open.path))
        }
        _ => Err(say::merge::CHOOSE.into()),
    };
    let result = merged.clone().ok().flatten();
    let hint = match &merged {
        Ok(None) => Some(say::merge::DELETES.into()),
        Ok(Some(text)) if fields.is_some() || lists == Some(Lists::Json) => {
            syntax_error(text).map(say::merge::not_json)
        }
        _ => None,
    };
    let submit = {
        let command = merged.and_then(|value| put(*client, key, value));
        let (error, on_close) = (error.setter(), on_close.clone());
        on_submit(move || match command.clone() {
            Ok(command) => {
                on_close.emit(());
                dispatch.dispatch(Action::Do(command));
            }
            Err(why) => error.set(Some(why)),
        })
    };
    let choose = {
        let (method, error) = (method.setter(), error.setter());
        Callback::from(move |next| {
            error.set(None);
            method.set(next);
        })
    };
    let option = |label: Html, is_chosen: bool, next: Method| {
        radio("merge", label, is_chosen, next, &choose)
    };
    let draft =
        result.clone().or_else(|| values.first().map(|it| it.to_string())).unwrap_or_default();
    let field = Field {
        id: "merge-text",
        label: say::siblings::THE_MERGED_VALUE,
        error: error.as_deref(),
        hint: hint.as_deref().unwrap_or_default(),
        ..Field::default()
    };
    let edit = choose.reform(Method::Edit);
    html! {
        <form id="merge-form" class="form merge" tabindex="-1" aria-label={say::merge::NAME} onsubmit={submit}>
            <p class="hint">{ say::siblings::holds(client, siblings.len(), text(key.as_str())) }</p>
            <fieldset class="cards">
                <legend>{ say::merge::HOW }</legend>
                { for siblings.iter().enumerate().map(|(index, it)| {
                    let label = html! { <>{ version(shown, key, it.request) }{ " " }{ stored_value(it.text()) }</> };
                    option(label, *method == Method::Keep(index), Method::Keep(index))
                }) }
                if lists.is_some() { { option(say::merge::UNION.into(), *method == Method::Union, Method::Union) } }
                if let Some(next) = by_field { { option(say::merge::BY_FIELD.into(), matches!(*method, Method::ByField(_)), next) } }
                { option(say::merge::EDIT.into(), matches!(*method, Method::Edit(_)), Method::Edit(draft)) }
            </fieldset>
            if let (Method::ByField(chosen), Some(fields)) = (&*method, &fields) {
                { for fields.conflicts.iter().enumerate().map(|(index, it)| conflict(it, index, chosen, &choose)) }
            }
            { field.around(html! {
                <textarea id="merge-text" class="input" rows="2" spellcheck="false" aria-describedby="merge-text-more"
                    value={result.clone().unwrap_or_default()} oninput={on_type(move |text| edit.emit(text))} />
            }) }
            if let (Some(lists), Some(result)) = (lists, &result) { { consequences(shown, siblings, lists, result) } }
            <div class="actions">
                <button type="submit" class="button is-main">{ say::siblings::PUT_BACK }</button>
                <button type="button" class="button" onclick={on_close.reform(|_: MouseEvent| ())}>{ say::merge::CANCEL }</button>
            </div>
        </form>
    }
}

fn radio(group: &str, label: Html, checked: bool, next: Method, choose: &Callback<Method>) -> Html {
    html! {
        <label class={classes!("card", checked.then_some("is-chosen"))}>
            <input type="radio" name={group.to_string()} {checked} onchange={choose.reform(move |_: Event| next.clone())} />
            <span>{ label }</span>
        </label>
    }
}

fn conflict(
    it: &Conflict,
    index: usize,
    chosen: &[Option<usize>],
    choose: &Callback<Method>,
) -> Html {
    let options = it.options.iter().enumerate().map(|(at, option)| {
        let label = match option {
            Resolution::Value(text) => stored_value(Some(text)),
            Resolution::Union(text) => {
                html! { <>{ stored_value(Some(text)) }{ say::merge::AS_UNION }</> }
            }
            Resolution::Omit => say::merge::OMIT.into(),
        };
        let mut next = chosen.to_vec();
        next[index] = Some(at);
        radio(
            &format!("field-{index}"),
            label,
            chosen[index] == Some(at),
            Method::ByField(next),
            choose,
        )
    });
    html! { <fieldset class="cards"><legend>{ say::merge::field(text(&it.path)) }</legend>{ for options }</fieldset> }
}

/// A put with the context of the client's read, which covers all siblings.
fn put(client: ClientId, key: &Key, value: Option<String>) -> Result<Command, String> {
    let value = value.map(Value::new).transpose().map_err(say::siblings::too_long)?;
    Ok(Command::Operation(OperationCommand {
        request: RequestId { client, operation: 0 },
        kind: OperationKind::Put { value, context: ContextChoice::Held },
        key: key.clone(),
        via: None,
        needed: None,
        strictness: None,
    }))
}

/// Which items a merge of lists loses, and which removed ones it brings back.
fn consequences(shown: &Shown, siblings: &[Sibling], lists: Lists, merged: &str) -> Html {
    let branch = |sibling: &Sibling| {
        let replaced = match shown.view.requests.get(&sibling.request).map(|it| &it.started.access)
        {
            Some(Access::Put { replaces, .. }) => {
                replaces.iter().filter_map(|old| shown.value(*old)).collect()
            }
            _ => Vec::new(),
        };
        Branch { value: sibling.text().unwrap_or_default().to_string(), replaced }
    };
    let effects = lists.effects(merged, &siblings.iter().map(branch).collect::<Vec<_>>());
    html! {
        <>
            if !effects.loses.is_empty() { <p class="cost is-loss">{ say::merge::loses(effects.loses.join(", ")) }</p> }
            if !effects.revives.is_empty() { <p class="cost is-revived">{ say::merge::revives(effects.revives.join(", ")) }</p> }
        </>
    }
}

//! The form in which a client reconciles the siblings that it has read.

use dynamo_core::{ClientId, Key, Sibling, Value};
use dynamo_scene::letters::hue;
use dynamo_sim::Command;
use dynamo_sim::script::{OperationCommand, OperationKind};
use dynamo_sim::trace::Access;
use dynamo_words as say;
use yew::prelude::*;

use super::json::{Conflict, FieldMerge, Resolution, syntax_error};
use super::lists::{Branch, Lists};
use super::outlook::{Outlook, put};
use crate::kit::dialog::focus;
use crate::kit::fields::{Field, on_submit, on_type};
use crate::kit::text::text;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;
use crate::run::things::{Chip, full_chip, stored_value};

#[derive(PartialEq, Properties)]
pub struct MergeFormProps {
    pub shown: Shown,
    pub client: ClientId,
    pub of: Key,
    pub siblings: Vec<Sibling>,
    /// The put that the guided path proposes.
    pub proposal: Option<Command>,
    pub on_close: Callback<()>,
}

/// How the siblings are merged.
#[derive(Clone, Debug, PartialEq)]
enum Method {
    /// Only the user knows what a value means, so no method that drops one is preselected.
    Undecided,
    Keep(usize),
    Union,
    /// With the chosen option for each conflicting field.
    ByField(Vec<Option<usize>>),
    Edit(String),
}

#[component]
pub fn MergeForm(
    MergeFormProps { shown, client, of: key, siblings, proposal, on_close }: &MergeFormProps,
) -> Html {
    let dispatch = use_dispatch();
    let values: Vec<&str> = siblings.iter().filter_map(Sibling::text).collect();
    let lists = Lists::of(&values);
    let fields = FieldMerge::of(&values).filter(|_| values.len() > 1);
    let by_field = fields
        .as_ref()
        .map(|it| Method::ByField(it.conflicts.iter().map(Conflict::preselected).collect()));
    let union = lists.filter(|_| values.len() > 1);
    let method = use_state_eq(|| {
        let obvious = union.filter(|it| it.overlap(&values)).map(|_| Method::Union);
        let chosen = by_field.clone().or(obvious).unwrap_or(Method::Undecided);
        let Some(Command::Operation(OperationCommand {
            kind: OperationKind::Put { value, .. },
            ..
        })) = proposal
        else {
            return chosen;
        };
        // One more press must be enough, so a choice that leaves a question open does not do.
        let kept = siblings.iter().rposition(|it| it.value == *value).map(Method::Keep);
        match (&chosen, kept) {
            (Method::Union, _) => chosen,
            (Method::ByField(fields), _) if !fields.contains(&None) => chosen,
            (_, Some(kept)) => kept,
            _ => Method::Edit(value.as_ref().map_or("", Value::as_str).into()),
        }
    });
    let session = dispatch.session();
    // While time passes, nobody knows when the put will be sent.
    let paused_at = (!session.playback.playing).then_some(session.playback.playhead);
    let outlook = use_memo((shown.run.clone(), paused_at, *client), |_| {
        let puts: Vec<_> = siblings.iter().map(|it| it.request).collect();
        paused_at.and_then(|_| Outlook::of(&session, *client, key, &puts))
    });
    let outlook = (*outlook).as_ref();
    let error = use_state_eq(|| None::<String>);
    // The Next button keeps the focus, because it accepts what it has proposed.
    use_effect_with(proposal.is_none(), |is_own| _ = is_own.then(|| focus("merge-form")));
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
    let number =
        outlook.map_or_else(|| shown.view.minted.get(key).map_or(0, |it| it.len()), |it| it.number);
    let new =
        Chip { name: shown.names().version(number), hue: Some(hue(number)), is_hollow: false };
    let new = match &merged {
        Ok(value) => {
            new.with_value(value.as_deref(), &dynamo_scene::excerpt::values(&shown.view, key))
        }
        Err(_) => new.with(html! {}),
    };
    let promise = match (outlook.is_none_or(|it| it.replaces_all), siblings.len()) {
        (false, _) => "The new clock will not cover all siblings, so some will remain.",
        (true, 2) => "Whatever you keep, the new version will replace both.",
        (true, _) => "Whatever you keep, the new version will replace them all.",
    };
    let submit = {
        let value =
            merged.and_then(|it| it.map(Value::new).transpose().map_err(say::siblings::too_long));
        let command = value.map(|value| put(*client, key, value));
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
    let option = |label: String, is_chosen: bool, next: Method| {
        html! {
            <label class={classes!("button", is_chosen.then_some("is-main"))}>
                <input type="radio" name="merge" checked={is_chosen} onchange={choose.reform(move |_: Event| next.clone())} />
                { label }
            </label>
        }
    };
    let clocks = clocks(shown, key, siblings, outlook);
    let name = |it: &Sibling| shown.version(key, it.request).map(|it| shown.names().version(it));
    let field = Field {
        id: "merge-text",
        label: say::siblings::THE_MERGED_VALUE,
        error: error.as_deref(),
        hint: hint.as_deref().unwrap_or_default(),
        ..Field::default()
    };
    let edit = choose.reform(Method::Edit);
    html! {
        <form id="merge-form" class={classes!("form", "merge", proposal.is_some().then_some("is-proposed"))} tabindex="-1" aria-label={say::merge::NAME} onsubmit={submit}>
            <div class="merge-head">
                <h2>{ format!("Merge {} siblings", siblings.len()) }</h2>
                <button type="button" class="link" onclick={on_close.reform(|_: MouseEvent| ())}>{ say::merge::CANCEL }</button>
            </div>
            <ul class="versions">
                { for siblings.iter().zip(clocks).map(|(it, clock)| html! {
                    <li>{ full_chip(shown, key, it.request) }{ " " }<code class="dot">{ clock }</code></li>
                }) }
            </ul>
            <div class="merge-methods" role="radiogroup" aria-label={say::merge::HOW}>
                { for siblings.iter().enumerate().map(|(index, it)| {
                    let label = format!("Keep {}", name(it).unwrap_or_default());
                    option(label, *method == Method::Keep(index), Method::Keep(index))
                }) }
                if union.is_some() { { option("Union".into(), *method == Method::Union, Method::Union) } }
                if let Some(next) = by_field { { option("By field".into(), matches!(*method, Method::ByField(_)), next) } }
            </div>
            if let (Method::ByField(chosen), Some(fields)) = (&*method, &fields) {
                { for fields.conflicts.iter().enumerate().map(|(index, it)| conflict(it, index, chosen, &choose)) }
            }
            { field.around(html! {
                <textarea id="merge-text" class="input" rows="1" placeholder="Or type a value" spellcheck="false" aria-describedby="merge-text-more"
                    value={result.clone().unwrap_or_default()} oninput={on_type(move |text| edit.emit(text))} />
            }) }
            if let (Some(lists), Some(result)) = (lists, &result) { { consequences(shown, siblings, lists, result) } }
            <div class="merge-result">
                <p class="hint">{ promise }</p>
                <p>{ new }if let Some(it) = outlook { { " " }<code class="dot">{ &it.clock }</code> }</p>
            </div>
            <button type="submit" id="merge-put" class="button is-main">{ say::siblings::PUT_BACK }</button>
        </form>
    }
}

/// The clocks of the siblings, in the notation of the version that will replace them.
fn clocks(
    shown: &Shown,
    key: &Key,
    siblings: &[Sibling],
    outlook: Option<&Outlook>,
) -> Vec<String> {
    let puts: Vec<_> = siblings.iter().map(|it| it.request).collect();
    let now = || Outlook::clocks(shown.run.get().trace(), &shown.view, key, &puts);
    outlook.map_or_else(now, |it| it.siblings.clone())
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
            Resolution::Value(text) => stored_value(Some(text), &[]),
            Resolution::Union(text) => {
                html! { <>{ stored_value(Some(text), &[]) }{ say::merge::AS_UNION }</> }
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

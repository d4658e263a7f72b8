//! The line of one setting: its label, its control and, once it is changed, the way back.

use dynamo_session::commands::settings::help;
use dynamo_sim::script::SettingSpec;
use yew::prelude::*;

use super::draft::Draft;
use crate::kit::fields::{Field, on_type, use_select};
use crate::kit::icons::Icon;
use crate::words::labels;

/// The most characters that fit a narrow control, such as `500ms`.
const SHORT: usize = 5;

/// The line of a setting. One that the search hides stays in the document, where a reload finds
/// its text.
pub(crate) fn row(
    draft: &Draft,
    spec: &'static SettingSpec,
    is_found: bool,
    on_focus: &Callback<Option<&'static str>>,
) -> Html {
    let (id, name) = (format!("set-{}", spec.name), spec.name);
    let (value, initial) = (draft.value(name), draft.initial.text(name));
    let on_change = {
        let draft = draft.clone();
        Callback::from(move |text| draft.edit(&[(name, text)]))
    };
    let choices = choices(spec);
    // A control keeps its width while it is edited.
    let is_short = match choices.first() {
        Some(choice) => labels::choice(choice).len() <= SHORT,
        None => spec.example.len() <= SHORT && (1..=SHORT).contains(&initial.len()),
    };
    let class = classes!(
        "settings-row",
        is_short.then_some("is-short"),
        draft.is_changed(name).then_some("is-changed"),
        (value != draft.current.text(name)).then_some("is-pending"),
    );
    let hint = help(spec, &initial);
    let field =
        Field { id: &id, label: spec.label(), error: draft.error(name), hint: &hint, class: "" };
    let restore = (value != initial).then(|| {
        let title = format!("Restore {} to {}", spec.label(), in_words(spec, &initial));
        let (on_change, on_focus) = (on_change.clone(), on_focus.clone());
        let onclick = move |_| {
            on_change.emit(initial.clone());
            // Safari gives no focus to a clicked button.
            on_focus.emit(Some(name));
        };
        html! { <button type="button" class="button is-quiet is-icon" {title} {onclick}>{ Icon::Undo.html() }</button> }
    });
    let is_number = spec.example.parse::<u64>().is_ok() && value.parse::<u64>().is_ok();
    let control = html! {
        <>
            { restore.unwrap_or_default() }
            if choices.is_empty() {
                <input id={id.clone()} class="input" autocomplete="off" spellcheck="false" autocapitalize="none" autocorrect="off"
                    inputmode={if is_number { "numeric" } else { "text" }} aria-describedby={format!("{id}-more")}
                    {value} oninput={on_type(move |text| on_change.emit(text))} />
            } else {
                <Choices id={id.clone()} {choices} {value} {on_change} />
            }
        </>
    };
    html! {
        <div {class} hidden={!is_found} onfocusin={on_focus.reform(move |_| Some(name))}>{ field.around(control) }</div>
    }
}

/// A value as its control shows it.
pub(crate) fn in_words(spec: &SettingSpec, value: &str) -> String {
    match value {
        "" => "empty".into(),
        _ if choices(spec).is_empty() => value.into(),
        _ => format!("“{}”", labels::choice(value)),
    }
}

fn choices(spec: &SettingSpec) -> Vec<String> {
    match spec.name {
        "strategy" => vec!["1".into(), "2".into(), "3".into()],
        _ => spec.choices(),
    }
}

#[derive(PartialEq, Properties)]
struct ChoicesProps {
    id: String,
    choices: Vec<String>,
    value: String,
    on_change: Callback<String>,
}

#[component]
fn Choices(ChoicesProps { id, choices, value, on_change }: &ChoicesProps) -> Html {
    let (node, onchange) = use_select(value.clone(), on_change.clone());
    // A script may have a value that the list lacks, such as `primaries-3`.
    let other = Some(value).filter(|value| !choices.contains(value));
    html! {
        <select ref={node} id={id.clone()} class="input" aria-describedby={format!("{id}-more")} {onchange}>
            { for choices.iter().chain(other).map(|choice| html! {
                <option value={choice.clone()} selected={choice == value}>{ labels::choice(choice) }</option>
            }) }
        </select>
    }
}

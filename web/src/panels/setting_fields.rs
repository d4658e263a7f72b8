//! Form fields generated from the table of settings.

use dynamo_sim::Setup;
use dynamo_sim::script::{SETTINGS, SettingGroup, SettingSpec};
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::fields::{Field, on_type, use_select};
use crate::run::forms::{self, SetupError};
use crate::words::{STRATEGIES, labels};

/// The label, help and error of a setting around its control.
pub fn labelled(id: &str, spec: &SettingSpec, error: Option<&str>, control: Html) -> Html {
    Field { id, label: spec.label(), error, hint: &spec.help(), ..Field::default() }.around(control)
}

/// A list of a setting's choices, or a text field if it has none.
pub fn control(id: &str, spec: &SettingSpec, value: &str, on_change: Callback<String>) -> Html {
    let (id, value) = (id.to_string(), value.to_string());
    let choices = match spec.name {
        "strategy" => STRATEGIES.map(|it| it.0.to_string()).to_vec(),
        _ => spec.choices(),
    };
    if !choices.is_empty() {
        return html! { <Choices {id} {choices} {value} {on_change} /> };
    }
    let is_number = spec.example.parse::<u64>().is_ok() && value.parse::<u64>().is_ok();
    html! {
        <input id={id.clone()} class="input" autocomplete="off" spellcheck="false" autocapitalize="none"
            inputmode={if is_number { "numeric" } else { "text" }} aria-describedby={format!("{id}-more")}
            {value} oninput={on_type(move |text| on_change.emit(text))} />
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

/// The selected settings by group, with the title of each group that has any.
pub fn grouped(
    is_selected: fn(&SettingSpec) -> bool,
) -> impl Iterator<Item = (&'static str, Vec<&'static SettingSpec>)> {
    let groups = SettingGroup::ALL.iter().map(move |(group, title)| {
        let specs = SETTINGS.iter().filter(|spec| spec.group == *group && is_selected(spec));
        (*title, specs.collect::<Vec<_>>())
    });
    groups.filter(|(_, specs)| !specs.is_empty())
}

/// A setup that is being edited in a form.
#[derive(Clone)]
pub struct Draft {
    /// The prefix of the fields' element IDs.
    prefix: &'static str,
    base: Setup,
    edits: UseStateHandle<Vec<(&'static str, String)>>,
    errors: UseStateHandle<Vec<SetupError>>,
}

/// A form whose fields show `base` until they are edited.
#[hook]
pub fn use_draft(prefix: &'static str, base: Setup) -> Draft {
    Draft { prefix, base, edits: use_state_eq(Vec::new), errors: use_state_eq(Vec::new) }
}

impl Draft {
    /// The text of a field.
    pub fn value(&self, name: &str) -> String {
        let edit = self.edits.iter().find(|(edited, _)| *edited == name);
        edit.map_or_else(|| forms::value(&self.base, name), |(_, text)| text.clone())
    }

    /// Replaces the text of some fields.
    pub fn edit(&self, fields: &[(&'static str, String)]) {
        let kept = self.edits.iter().filter(|(name, _)| fields.iter().all(|it| it.0 != *name));
        self.edits.set(kept.chain(fields).cloned().collect());
    }

    /// Discards the edits.
    pub fn clear(&self) {
        self.edits.set(Vec::new());
    }

    /// The field of a setting.
    pub fn field(&self, spec: &'static SettingSpec) -> Html {
        let (id, draft) = (format!("{}-{}", self.prefix, spec.name), self.clone());
        let on_change = Callback::from(move |text| draft.edit(&[(spec.name, text)]));
        let error = self.errors.iter().find(|(name, _)| *name == spec.name);
        let control = control(&id, spec, &self.value(spec.name), on_change);
        labelled(&id, spec, error.map(|(_, error)| error.as_str()), control)
    }

    /// The errors of the selected settings, each with its label.
    pub fn errors(&self, is_selected: fn(&SettingSpec) -> bool) -> Vec<String> {
        let labelled = self.errors.iter().filter_map(|(name, error)| {
            let spec = SettingSpec::find(name).filter(|spec| is_selected(spec))?;
            Some(say::form::labelled(spec.label(), error))
        });
        labelled.collect()
    }

    /// Applies the edits to a setup, or shows what is wrong with them.
    pub fn apply(&self, setup: Setup) -> Option<Setup> {
        // An unchanged `strategy` must not override the one that `positions` implies.
        let mut fields = (*self.edits).clone();
        fields.retain(|(name, text)| *text != forms::value(&self.base, name));
        // A lower N must not lower R and W without notice.
        if fields.iter().any(|(name, _)| *name == "n") {
            fields.extend(["r", "w"].map(|name| (name, self.value(name))));
        }
        let result = forms::setup(setup, &fields);
        self.errors.set(result.as_ref().err().cloned().unwrap_or_default());
        result.ok()
    }
}

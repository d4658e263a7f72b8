//! Form fields generated from the table of settings.

use dynamo_session::commands::forms::{self, SetupError};
use dynamo_sim::script::{SETTINGS, SettingGroup, SettingSpec};
use dynamo_sim::{Command, Setup};
use dynamo_words as say;

use crate::kit::fields::{Field, on_type, use_select};
use crate::kit::prelude::*;
use crate::words::{STRATEGIES, labels};

/// Whether a command changes a setting: `set`, or `replicas` for N.
pub fn is_live(spec: &SettingSpec) -> bool {
    spec.is_live() || spec.name == "n"
}

/// The label, help and error of a setting around its control.
fn labelled(id: &str, spec: &SettingSpec, error: Option<&str>, control: Html) -> Html {
    Field { id, label: spec.label(), error, hint: &spec.help(), ..Field::default() }.around(control)
}

/// A list of a setting's choices, or a text field if it has none.
fn control(id: &str, spec: &SettingSpec, value: &str, on_change: Callback<String>) -> Html {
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
    /// What the fields show until they are edited.
    pub base: Setup,
    /// The same for the settings that are no part of a setup.
    live: Vec<(&'static str, String)>,
    edits: UseStateHandle<Vec<(&'static str, String)>>,
    errors: UseStateHandle<Vec<SetupError>>,
}

/// A form whose fields show `base` until they are edited.
#[hook]
pub fn use_draft(prefix: &'static str, base: Setup) -> Draft {
    Draft {
        prefix,
        base,
        live: Vec::new(),
        edits: use_state_eq(Vec::new),
        errors: use_state_eq(Vec::new),
    }
}

impl Draft {
    /// Adds the values of settings that only `set` changes.
    pub fn with_live(self, live: Vec<(&'static str, String)>) -> Self {
        Draft { live, ..self }
    }

    fn unedited(&self, name: &str) -> String {
        let live = self.live.iter().find(|it| it.0 == name);
        live.map_or_else(|| forms::value(&self.base, name), |(_, text)| text.clone())
    }

    /// The settings whose fields have been changed.
    pub fn changed(&self) -> impl Iterator<Item = &'static SettingSpec> {
        let changed = self.edits.iter().filter(|(name, text)| *text != self.unedited(name));
        changed.filter_map(|(name, _)| SettingSpec::find(name))
    }

    /// Whether a field shows an error.
    pub fn is_wrong(&self, spec: &SettingSpec) -> bool {
        self.errors.iter().any(|(name, _)| *name == spec.name)
    }

    /// The commands that apply the selected changes to a running cluster, or shows what is wrong.
    pub fn commands(
        &self,
        members: usize,
        is_selected: impl Fn(&SettingSpec) -> bool,
    ) -> Option<Vec<Command>> {
        let now = self.base.quorum.n();
        let n = self.value("n").trim().parse().unwrap_or(now);
        let (mut commands, mut errors) = (Vec::new(), Vec::new());
        for spec in self.changed().filter(|it| is_selected(it)) {
            match forms::setting(spec.name, &self.value(spec.name), n, members) {
                Ok(command) => commands.push(command),
                Err(wrong) => errors.push((spec.name, wrong)),
            }
        }
        // R and W never exceed N, so a higher N comes first and a lower one last.
        let change = commands.iter().position(|it| matches!(it, Command::Membership { .. }));
        if let Some(change) = change.map(|index| commands.remove(index)) {
            commands.insert(if n > now { 0 } else { commands.len() }, change);
        }
        let is_valid = errors.is_empty();
        self.errors.set(errors);
        is_valid.then_some(commands)
    }

    /// The text of a field.
    pub fn value(&self, name: &str) -> String {
        let edit = self.edits.iter().find(|(edited, _)| *edited == name);
        edit.map_or_else(|| self.unedited(name), |(_, text)| text.clone())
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
        let result = self.applied(setup);
        self.errors.set(result.as_ref().err().cloned().unwrap_or_default());
        result.ok()
    }

    /// A setup with the edits, or what is wrong with them.
    pub fn applied(&self, setup: Setup) -> Result<Setup, Vec<SetupError>> {
        // An unchanged `strategy` must not override the one that `positions` implies.
        let mut fields = (*self.edits).clone();
        fields.retain(|(name, text)| *text != forms::value(&self.base, name));
        // A lower N must not lower R and W without notice.
        if fields.iter().any(|(name, _)| *name == "n") {
            fields.extend(["r", "w"].map(|name| (name, self.value(name))));
        }
        forms::setup(setup, &fields)
    }
}

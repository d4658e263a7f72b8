//! What has been typed into the settings form, and what is wrong with it.

use std::rc::Rc;

use dynamo_session::commands::forms::{self, SetupError};
use dynamo_session::commands::settings::{PARTITIONING, Values, repartition};
use dynamo_session::commands::what_if::WhatIf;
use dynamo_sim::script::{SETTINGS, SettingSpec, half_width};
use dynamo_sim::{Command, Setup};
use yew::prelude::*;

/// The settings that are being edited.
#[derive(Clone)]
pub(crate) struct Draft {
    /// The values with which the cluster began.
    pub initial: Rc<Values>,
    /// What the fields show until they are edited.
    pub current: Rc<Values>,
    edits: UseStateHandle<Vec<(&'static str, String)>>,
    /// What the last button has refused.
    pub errors: UseStateHandle<Vec<SetupError>>,
}

/// A form without edits.
#[hook]
pub(crate) fn use_draft(initial: Rc<Values>, current: Rc<Values>) -> Draft {
    let edits = use_state_eq(Vec::new);
    // Once the run has adopted a replay, the fields follow its values.
    use_effect_with(initial.clone(), {
        let edits = edits.setter();
        move |_| edits.set(Vec::new())
    });
    Draft { initial, current, edits, errors: use_state_eq(Vec::new) }
}

impl Draft {
    /// The text of a field.
    pub(crate) fn value(&self, name: &str) -> String {
        let edit = self.edits.iter().find(|(edited, _)| *edited == name);
        edit.map_or_else(|| self.current.text(name), |(_, text)| text.clone())
    }

    /// What is wrong with a field.
    pub(crate) fn error(&self, name: &str) -> Option<&str> {
        self.errors.iter().find(|(wrong, _)| *wrong == name).map(|(_, error)| error.as_str())
    }

    /// Whether the field or the cluster has left the value with which the cluster began.
    pub(crate) fn is_changed(&self, name: &str) -> bool {
        let initial = self.initial.text(name);
        self.value(name) != initial || self.current.text(name) != initial
    }

    /// The settings whose edits have not been applied.
    pub(crate) fn pending(&self) -> Vec<&'static SettingSpec> {
        let pending = self.edits.iter().filter(|(name, text)| *text != self.current.text(name));
        pending.filter_map(|(name, _)| SettingSpec::find(name)).collect()
    }

    /// Every value that differs from the start of the run, or that the run has changed.
    pub(crate) fn what_if(&self) -> WhatIf {
        let changed = SETTINGS.iter().filter(|spec| self.is_changed(spec.name));
        WhatIf::new(changed.map(|spec| (spec.name, self.value(spec.name))).collect())
    }

    /// The edits that put every field back to the value with which the cluster began.
    pub(crate) fn restoration(&self) -> Vec<(&'static str, String)> {
        let initial = SETTINGS.iter().map(|spec| (spec.name, self.initial.text(spec.name)));
        initial.filter(|(name, text)| self.value(name) != *text).collect()
    }

    /// Replaces the text of some fields. One that gets the cluster's value follows the cluster again.
    pub(crate) fn edit(&self, fields: &[(&'static str, String)]) {
        let others = |list: &[(&'static str, String)]| {
            let mut list = list.to_vec();
            list.retain(|(name, _)| fields.iter().all(|(edited, _)| edited != name));
            list
        };
        let mut edits = others(&self.edits);
        edits
            .extend(fields.iter().filter(|(name, text)| *text != self.current.text(name)).cloned());
        self.edits.set(edits);
        self.errors.set(others(&self.errors));
    }

    /// Discards the edits.
    pub(crate) fn clear(&self) {
        self.edits.set(Vec::new());
    }

    /// The commands for the edits, or shows what is wrong. A new run needs only those for settings
    /// that its setup lacks.
    pub(crate) fn commands(&self, members: usize, is_new_run: bool) -> Option<Vec<Command>> {
        let now = self.current.setup.quorum.n();
        let n = half_width(&self.value("n")).trim().parse().unwrap_or(now);
        let (mut commands, mut errors) = (Vec::new(), Vec::new());
        for spec in self.pending() {
            if is_new_run && spec.field.is_some() || PARTITIONING.contains(&spec.name) {
                continue;
            }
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
        if !is_new_run {
            match repartition(&self.current.setup, &self.edits) {
                Ok(command) => commands.extend(command),
                Err(wrong) => errors.push(wrong),
            }
        }
        let is_valid = errors.is_empty();
        self.errors.set(errors);
        is_valid.then_some(commands)
    }

    /// Applies the edits to a setup, or shows what is wrong with them.
    pub(crate) fn apply(&self, setup: Setup) -> Option<Setup> {
        let result = self.applied(setup);
        self.errors.set(result.as_ref().err().cloned().unwrap_or_default());
        result.ok()
    }

    /// A setup with the edits, or what is wrong with them.
    pub(crate) fn applied(&self, setup: Setup) -> Result<Setup, Vec<SetupError>> {
        // An unchanged `strategy` must not override the one that `positions` implies.
        let mut fields = (*self.edits).clone();
        fields.retain(|(name, text)| *text != self.current.text(name));
        // A lower N must not lower R and W without notice.
        if fields.iter().any(|(name, _)| *name == "n") {
            fields.extend(["r", "w"].map(|name| (name, self.value(name))));
        }
        forms::setup(setup, &fields)
    }
}

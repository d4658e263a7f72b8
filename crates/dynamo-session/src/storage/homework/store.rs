//! Where attempts are kept. One with graded work is on the device. Before that it is only in its tab,
//! so that a mere visit is no attempt. What the device refuses stays in the tab, and what the tab
//! refuses stays in memory.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::attempt::{ATTEMPT, HomeworkAttempt, key_prefix};
use crate::course::study::Study;
use crate::storage::library::{Scope, Storage};

/// In the tab's storage, before a lesson's ID or an assignment: the key of this tab's attempt at it.
const CHOSEN: &str = "homework.of-tab.";
/// On the device, before the key of a deleted attempt: its number, without any of its work.
const DELETED: &str = "deleted-";

/// How long a student's work lasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keeping {
    /// Until they erase it.
    Device,
    /// Until the tab closes.
    Tab,
    /// Until the page is left or reloaded.
    Nowhere,
}

/// The browser's storage, as homework uses it. Without one, everything stays in memory.
#[derive(Default)]
pub(in crate::storage) struct Store {
    storage: Option<Box<dyn Storage>>,
    /// The texts that the tab's storage has refused.
    memory: BTreeMap<String, String>,
    is_device_refused: bool,
    is_tab_refused: bool,
}

impl Store {
    pub(crate) fn new(storage: Box<dyn Storage>) -> Store {
        Store { storage: Some(storage), ..Store::default() }
    }

    pub(crate) fn keeping(&self) -> Keeping {
        if self.storage.is_none() || self.is_device_refused && self.is_tab_refused {
            Keeping::Nowhere
        } else if self.is_device_refused {
            Keeping::Tab
        } else {
            Keeping::Device
        }
    }

    /// Finds out what the browser refuses, before the student has anything to lose.
    pub(crate) fn probe(&mut self) {
        let name = format!("{ATTEMPT}probe");
        self.is_device_refused = !self.write(Scope::Browser, &name, "probe");
        self.is_tab_refused = !self.write(Scope::Tab, &name, "probe");
        self.remove(Scope::Browser, &name);
        self.remove(Scope::Tab, &name);
    }

    pub(crate) fn now(&self) -> u64 {
        self.storage.as_ref().map_or(0, |storage| storage.now())
    }

    pub(crate) fn read(&self, scope: Scope, name: &str) -> Option<String> {
        if scope == Scope::Tab
            && let Some(text) = self.memory.get(name)
        {
            return Some(text.clone());
        }
        self.storage.as_ref()?.read(scope, name)
    }

    pub(crate) fn write(&self, scope: Scope, name: &str, text: &str) -> bool {
        self.storage.as_ref().is_some_and(|storage| storage.write(scope, name, text))
    }

    pub(crate) fn keep_in_tab(&mut self, name: &str, text: &str) {
        self.memory.remove(name);
        self.is_tab_refused = !self.write(Scope::Tab, name, text);
        if self.is_tab_refused {
            self.memory.insert(name.into(), text.into());
        }
    }

    pub(crate) fn remove(&mut self, scope: Scope, name: &str) {
        if scope == Scope::Tab {
            self.memory.remove(name);
        }
        if let Some(storage) = &self.storage {
            storage.remove(scope, name);
        }
    }

    /// The names that start with `prefix`.
    pub(crate) fn names(&self, scope: Scope, prefix: &str) -> Vec<String> {
        let mut names = self.storage.as_ref().map_or(Vec::new(), |storage| storage.names(scope));
        if scope == Scope::Tab {
            names.extend(self.memory.keys().cloned());
        }
        names.retain(|name| name.starts_with(prefix));
        names
    }

    /// Removes all texts whose names start with `prefix`.
    pub(crate) fn remove_all(&mut self, scope: Scope, prefix: &str) {
        for name in self.names(scope, prefix) {
            self.remove(scope, &name);
        }
    }

    fn parse(&self, scope: Scope, key: &str) -> Option<HomeworkAttempt> {
        serde_json::from_str(&self.read(scope, key)?).ok()
    }

    pub(crate) fn load(&self, key: &str) -> Option<HomeworkAttempt> {
        match (self.parse(Scope::Tab, key), self.parse(Scope::Browser, key)) {
            // A duplicate of this tab has begun the graded work since.
            (Some(in_tab), Some(shared)) if in_tab.number.is_none() && shared.number.is_some() => {
                Some(shared)
            }
            // Otherwise the tab has a copy only while the device lacks the latest state.
            (in_tab, shared) => in_tab.or(shared),
        }
    }

    /// The stored state of an attempt. It is empty if nothing is stored yet, or any more.
    pub(crate) fn latest(&self, attempt: &HomeworkAttempt) -> HomeworkAttempt {
        self.load(&attempt.key()).unwrap_or_else(|| attempt.emptied())
    }

    /// Stores an attempt, and gives it its number once it has graded work.
    pub(crate) fn save(&mut self, mut attempt: HomeworkAttempt, study: &Study) {
        if attempt.number.is_none() && !attempt.begun_tasks(study).is_empty() {
            attempt.number = Some(self.last_number(&attempt, study) + 1);
        }
        if attempt.belongs_on_device() {
            self.is_device_refused = !self.save_on_device(&attempt);
            if !self.is_device_refused {
                return;
            }
        }
        self.save_in_tab(&attempt);
    }

    /// Moves an attempt from the tab to the device. False if the device refuses it.
    fn save_on_device(&mut self, attempt: &HomeworkAttempt) -> bool {
        let json = serde_json::to_string(attempt).unwrap_or_default();
        let is_stored = self.write(Scope::Browser, &attempt.key(), &json);
        if is_stored {
            self.remove(Scope::Tab, &attempt.key());
        }
        is_stored
    }

    /// Writes the attempts again that the device has refused.
    pub(crate) fn retry(&mut self) {
        let mut is_refused = false;
        for key in self.names(Scope::Tab, ATTEMPT) {
            let Some(attempt) = self.parse(Scope::Tab, &key) else { continue };
            // Another tab may have found room first, and gone on with this attempt.
            let is_outdated =
                self.parse(Scope::Browser, &key).is_some_and(|it| it.changed > attempt.changed);
            if attempt.belongs_on_device() && !is_outdated {
                is_refused |= !self.save_on_device(&attempt);
            }
        }
        if is_refused {
            self.is_device_refused = true;
        } else if self.is_device_refused {
            self.probe();
        }
    }

    /// Deletes an attempt with its name and answers. Its number stays taken, so that a later attempt
    /// is not handed in as the first.
    pub(crate) fn delete(&mut self, attempt: &HomeworkAttempt) {
        self.remove(Scope::Browser, &attempt.key());
        self.remove(Scope::Tab, &attempt.key());
        if attempt.number.is_some() {
            let mut count = attempt.emptied();
            count.number = attempt.number;
            let json = serde_json::to_string(&count).unwrap_or_default();
            self.write(Scope::Browser, &format!("{DELETED}{}", attempt.key()), &json);
        }
    }

    pub(crate) fn save_in_tab(&mut self, attempt: &HomeworkAttempt) {
        self.keep_in_tab(&attempt.key(), &serde_json::to_string(attempt).unwrap_or_default());
    }

    fn last_number(&self, attempt: &HomeworkAttempt, study: &Study) -> usize {
        let prefix = key_prefix(study);
        let mut others = self.on_device(&prefix);
        others.extend(self.on_device(&format!("{DELETED}{prefix}")));
        let rivals = others.iter().filter(|other| other.is_at_same_assignment(attempt));
        rivals.filter_map(|other| other.number).max().unwrap_or(0)
    }

    /// The attempts on the device whose keys start with `prefix`, the last changed first.
    pub(crate) fn on_device(&self, prefix: &str) -> Vec<HomeworkAttempt> {
        let keys = self.names(Scope::Browser, prefix);
        let mut attempts: Vec<_> = keys.iter().filter_map(|key| self.load(key)).collect();
        attempts.sort_by_cached_key(|attempt| Reverse(attempt.changed));
        attempts
    }

    /// Makes it this tab's attempt, so that a reload and Back ask nothing.
    pub(crate) fn choose(&mut self, attempt: &HomeworkAttempt) {
        // The page's address gains the seed of a practice set, and an embed's does not.
        self.keep_in_tab(&format!("{CHOSEN}{}", attempt.lesson), &attempt.key());
        if !attempt.is_own() {
            self.keep_in_tab(&format!("{CHOSEN}{}", attempt.assignment), &attempt.key());
        }
    }

    /// The key of this tab's attempt at a lesson or an assignment.
    pub(crate) fn chosen(&self, name: &str) -> Option<String> {
        self.read(Scope::Tab, &format!("{CHOSEN}{name}"))
    }
}

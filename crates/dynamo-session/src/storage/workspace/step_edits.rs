//! Stores the unapplied edits of a document's steps beside that document, each with the location of
//! its step. Locations hold for one revision, so they are written again whenever the document is.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::{FORKED, Workspace, without_warning};
use crate::document::Handle;
use crate::document::step_ids::{StepIds, StepLocation};
use crate::document::unapplied::{StepEdit, StepEdits};
use crate::notices::Unstored;
use crate::session::{Action, Jump, Session, Stored};
use crate::storage::library::{Revision, Scope, StoredDocument, Version, unsaved};

/// Before a document's ID. The tab has this key only while the browser refuses it.
const EDITS: &str = "edits.";

/// The stored form.
#[derive(Serialize, Deserialize)]
struct StoredForm {
    revision: Revision,
    steps: Vec<StoredStep>,
}

#[derive(Serialize, Deserialize)]
struct StoredStep {
    locations: Vec<StepLocation>,
    edit: StepEdit,
}

/// The steps and edits of a document's version, as this tab last read or wrote them.
struct Synced {
    version: Version,
    ids: Rc<StepIds>,
    edits: Rc<StepEdits>,
    is_refused: bool,
}

/// What a tab knows of stored edits.
#[derive(Default)]
pub(super) struct StoredEdits {
    synced: BTreeMap<Handle, Synced>,
}

impl StoredEdits {
    /// Whether the browser has refused the edits of any document.
    pub(super) fn has_unsaved(&self) -> bool {
        self.synced.values().any(|synced| synced.is_refused)
    }
}

impl Synced {
    /// The text to store, which is empty if no step has an edit.
    fn print(&self) -> String {
        let mut steps = Vec::new();
        for (id, edit) in self.edits.iter() {
            let locations = self.ids.locations(*id);
            if !locations.is_empty() {
                steps.push(StoredStep { locations, edit: edit.clone() });
            }
        }
        if steps.is_empty() {
            return String::new();
        }
        let stored = StoredForm { revision: self.version.revision, steps };
        serde_json::to_string(&stored).unwrap_or_default()
    }

    /// The edits in a stored text, unless it is about another revision.
    fn parse(&self, text: &str) -> Option<StepEdits> {
        let mut edits = StepEdits::new();
        if text.is_empty() {
            return Some(edits);
        }
        let stored: StoredForm = serde_json::from_str(text).ok()?;
        for StoredStep { locations, edit } in stored.steps {
            let ids = locations.iter().filter_map(|location| self.ids.at(location));
            edits.extend(ids.map(|id| (id, edit.clone())));
        }
        (stored.revision == self.version.revision).then_some(edits)
    }
}

/// The IDs of the steps as they are stored, which includes all stages of the playing action.
fn stored_ids(session: &Session) -> Rc<StepIds> {
    match session.next_turn() {
        Some(rest) => rest.document.step_ids().clone(),
        None if session.player.has_stages() && !session.document.step_edits().is_empty() => {
            session.reduce(Jump::ToResult).document.step_ids().clone()
        }
        None => session.document.step_ids().clone(),
    }
}

impl Workspace {
    /// Gives the open document the edits that are stored for it, and stores those that are new.
    pub(super) fn follow_step_edits(&mut self, mut session: Session) -> Session {
        let handle = session.handle();
        let Some(version) = self.bound_version(handle) else { return session };
        let known = self.step_edits.synced.get(&handle);
        if let Some(known) = known.filter(|known| known.version == version) {
            // Any action may have made room for refused edits, but no frame of playback has.
            let may_fit_now = known.is_refused && !session.player.is_playing();
            if known.edits != *session.document.step_edits() {
                session = self.fork_if_outdated(session, &version);
            } else if !may_fit_now {
                return session;
            }
        }
        // A fork has bound another version.
        let Some(version) = self.bound_version(handle) else { return session };

        let ids = stored_ids(&session);
        let known = self.step_edits.synced.remove(&handle);
        let known = known.filter(|known| known.version.id == version.id).unwrap_or(Synced {
            version: version.clone(),
            ids: ids.clone(),
            edits: Rc::default(),
            is_refused: false,
        });
        // While the browser refuses the edits, it has older ones than this tab.
        if !known.is_refused {
            session = self.merge_stored_edits(session, &known);
        }

        let edits = session.document.step_edits().clone();
        let mut synced = Synced { version, ids, edits, is_refused: false };
        synced.is_refused = !self.write_edits(&synced);
        // A document that is not stored has a warning of its own.
        let is_news = !known.is_refused && !self.library.is_unstored(&synced.version.id);
        if !synced.is_refused {
            session = without_warning(session, Unstored::Edit);
        } else if is_news {
            session = session.reduce(Action::Warn(Unstored::Edit));
        }
        self.step_edits.synced.insert(handle, synced);
        session
    }

    /// Writes the refused edits again, also those of documents that are not open.
    pub(super) fn retry_step_edits(&mut self) {
        let mut all = std::mem::take(&mut self.step_edits.synced);
        for synced in all.values_mut().filter(|synced| synced.is_refused) {
            if self.is_stored_at(&synced.version.id, synced.version.revision) {
                synced.is_refused = !self.write_edits(synced);
            }
        }
        self.step_edits.synced = all;

        // After a reload, only the tab's storage has those of a document that is not open.
        let storage = &self.library.storage;
        for key in storage.names(Scope::Tab) {
            if let Some(id) = key.strip_prefix(EDITS)
                && let Some(text) = storage.read(Scope::Tab, &key)
                && let Ok(StoredForm { revision, .. }) = serde_json::from_str(&text)
                && self.is_stored_at(id, revision)
                && storage.write(Scope::Browser, &key, &text)
            {
                storage.remove(Scope::Tab, &key);
            }
        }
    }

    /// Whether all tabs have this revision of a document, for which the locations of edits hold.
    fn is_stored_at(&self, id: &str, revision: Revision) -> bool {
        let is_latest = self.library.get(id).is_some_and(|entry| entry.revision == revision);
        is_latest && !self.library.is_unstored(id)
    }

    /// Whether another tab has stored edits of a document that this one has yet to see.
    pub(super) fn has_unseen_edits(&self, handle: Handle, id: &str) -> bool {
        let stored = self.read(Scope::Browser, &format!("{EDITS}{id}"));
        let seen = self.step_edits.synced.get(&handle).map(Synced::print);
        stored.is_some() && stored != seen
    }

    /// Whether a stored document has an edit that is not applied.
    pub(super) fn has_step_edits(&self, id: &str) -> bool {
        self.read(Scope::Browser, &format!("{EDITS}{id}")).is_some()
    }

    /// Removes the unapplied edits of a stored document.
    pub(super) fn remove_step_edits(&self, id: &str) {
        let key = format!("{EDITS}{id}");
        self.library.storage.remove(Scope::Browser, &key);
        self.library.storage.remove(Scope::Tab, &key);
    }

    fn bound_version(&self, handle: Handle) -> Option<Version> {
        let binding = self.bindings.iter().find(|binding| binding.handle == handle)?;
        Some(binding.version.clone())
    }

    /// Another tab may have moved or deleted the step, so an edit of an outdated version is stored
    /// with a copy of that version, like any other change.
    fn fork_if_outdated(&mut self, session: Session, version: &Version) -> Session {
        let latest = self.library.get(&version.id);
        if latest.as_ref().is_some_and(|entry| entry.revision == version.revision) {
            return session;
        }
        let mut entry = StoredDocument::of(&session);
        if latest.is_none() {
            return self.store(session, None, entry);
        }
        entry.remark = "second version".into();
        let mut session = self.store(session, None, entry);
        if self.id(session.handle()).is_some_and(|id| !self.library.is_unstored(id)) {
            session = session.reduce(Action::Fail(FORKED.into()));
        }
        self.note(&session);
        session
    }

    /// Takes over what was stored since `known`, by another tab or before this page was loaded.
    /// If this tab has changed the same edit, its own text stays, because the user is looking at it.
    fn merge_stored_edits(&self, mut session: Session, known: &Synced) -> Session {
        let key = format!("{EDITS}{}", known.version.id);
        let parse = |text: String| known.parse(&text);
        let kept_in_tab = self.read(Scope::Tab, &key).and_then(parse);
        let shared = || parse(self.read(Scope::Browser, &key).unwrap_or_default());
        let Some(stored) = kept_in_tab.or_else(shared) else { return session };
        let all: BTreeSet<_> = stored.keys().chain(known.edits.keys()).collect();
        for id in all {
            let base = known.edits.get(id);
            // The edit of a deleted step is not stored, and has to stay for Undo.
            let is_changed_there = stored.get(id) != base && known.ids.contains(*id);
            if is_changed_there && session.document.step_edits().get(id) == base {
                session = session.reduce(Stored::StepEdit(*id, stored.get(id).cloned()));
            }
        }
        session
    }

    /// Stores the edits for all tabs. If that fails, it returns false, and only this tab has them.
    fn write_edits(&self, synced: &Synced) -> bool {
        let storage = &self.library.storage;
        let key = format!("{EDITS}{}", synced.version.id);
        let text = synced.print();
        // Undo of a deletion may have left an older text waiting for room.
        unsaved::take(&**storage, &key);
        // The edits in the browser's storage must stay those of the revision there.
        let is_written = if self.library.is_unstored(&synced.version.id) {
            false
        } else if text.is_empty() {
            storage.remove(Scope::Browser, &key);
            true
        } else {
            storage.write(Scope::Browser, &key, &text)
        };
        let needs_tab = !is_written && !text.is_empty();
        let is_kept_in_tab = needs_tab && storage.write(Scope::Tab, &key, &text);
        if !is_kept_in_tab {
            storage.remove(Scope::Tab, &key);
        }
        is_written
    }
}

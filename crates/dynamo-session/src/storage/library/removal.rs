//! Removes documents with all that is stored about them, and brings both back.
//!
//! Every key of the form `KIND.ID` belongs to the document with that ID, so no list of kinds has to
//! be kept complete.

use super::{
    DocumentStatus, Library, Listed, Scope, Version, belongs_to, holder_key, name, old_id, unsaved,
};

/// A key that was removed, with its text.
struct Removed {
    key: String,
    text: String,
}

/// The keys of a document, apart from its entry.
#[derive(Default)]
struct Belongings {
    attachments: Vec<Removed>,
    /// Its keys in versions 0.2.x, if it had not been copied from there.
    originals: Vec<Removed>,
}

/// What Undo needs to restore a document.
pub(super) struct Deleted {
    pub row: Listed,
    belongings: Belongings,
}

impl Library {
    fn take(&self, key: &str) -> Option<Removed> {
        let text = self.storage.read(Scope::Browser, key)?;
        self.storage.remove(Scope::Browser, key);
        Some(Removed { key: key.into(), text })
    }

    fn take_keys_of(&self, id: &str, names: &[String]) -> Vec<Removed> {
        let keys = names.iter().filter(|key| belongs_to(key, id));
        keys.filter_map(|key| self.take(key)).collect()
    }

    /// Removes the texts about a document that wait for room, or they would outlive it.
    fn take_unsaved_keys_of(&self, id: &str) -> Vec<Removed> {
        let storage = &*self.storage;
        let keys = unsaved::names(storage).into_iter().filter(|key| belongs_to(key, id));
        keys.filter_map(|key| Some(Removed { text: unsaved::take(storage, &key)?, key })).collect()
    }

    /// The only remover of stored entries. `names` are those of the browser's storage.
    fn remove_keys(&self, id: &str, names: &[String]) -> Belongings {
        let held_name = self.stored(id).map(|entry| holder_key(&entry));
        let held_name =
            held_name.filter(|key| self.storage.read(Scope::Browser, key).as_deref() == Some(id));
        // It is not copied yet, as when there was no room, so only its old keys can be removed.
        let is_only_original = !self.has_entry(id) && self.original(id).is_some();
        self.storage.remove(Scope::Browser, &name(id));
        // A waiting text is the newer one, so it comes first when both are restored.
        let mut attachments = self.take_unsaved_keys_of(id);
        attachments.extend(self.take_keys_of(id, names));
        attachments.extend(held_name.and_then(|key| self.take(&key)));
        match old_id(id) {
            Some(old_id) if is_only_original => {
                Belongings { attachments, originals: self.take_keys_of(old_id, names) }
            }
            _ => {
                self.mark_imported(id);
                Belongings { attachments, originals: Vec::new() }
            }
        }
    }

    /// Removes a document, unless it has changed since this version.
    pub(crate) fn withdraw(&mut self, version: &Version) {
        if self.get(&version.id).is_some_and(|it| it.revision == version.revision) {
            self.remove_known_version(version, &self.storage.names(Scope::Browser));
        }
    }

    /// Removes the latest version that this tab knows. What another tab has stored meanwhile stays.
    fn remove_known_version(&mut self, version: &Version, names: &[String]) -> Belongings {
        let base = self.take_unstored(&version.id).unwrap_or_else(|| version.clone());
        if self.stored(&base.id).is_some_and(|it| it.revision != base.revision) {
            return Belongings::default();
        }
        self.remove_keys(&base.id, names)
    }

    /// Deletes documents in one step of Undo.
    pub(crate) fn delete(&mut self, ids: &[String], status: DocumentStatus) {
        let names = self.storage.names(Scope::Browser);
        for id in ids {
            let Some(entry) = self.get(id) else { continue };
            let version = Version { id: id.clone(), revision: entry.revision };
            let belongings = self.remove_known_version(&version, &names);
            self.deleted.retain(|it| it.row.id != *id);
            self.deleted
                .push(Deleted { row: Listed { id: version.id, entry, status }, belongings });
        }
    }

    /// Undoes the last deletion. False if there is none.
    pub(crate) fn restore_last(&mut self) -> bool {
        let Some(Listed { id, status, .. }) = self.deleted.last().map(|it| it.row.clone()) else {
            return false;
        };
        if status == DocumentStatus::Cleared {
            self.restore_cleared();
        } else {
            self.restore(&id);
        }
        true
    }

    /// Restores the runs that were deleted together.
    pub(crate) fn restore_cleared(&mut self) {
        let rows = self.deleted.iter().map(|it| &it.row);
        let cleared = rows.filter(|row| row.status == DocumentStatus::Cleared);
        for id in cleared.map(|row| row.id.clone()).collect::<Vec<_>>() {
            self.restore(&id);
        }
    }

    /// Undoes the deletion of one document.
    pub(crate) fn restore(&mut self, id: &str) {
        let Some(index) = self.deleted.iter().position(|it| it.row.id == id) else { return };
        for Removed { key, text } in &self.deleted[index].belongings.originals {
            self.write_if_absent(key, text);
        }
        let entry = self.deleted[index].row.entry.clone();
        let mut new_id = if self.is_unstored(id) { self.new_id() } else { id.into() };
        if self.get(&new_id).as_ref() != Some(&entry) {
            new_id = self.put(Version { id: new_id, revision: entry.revision }, entry).id;
        }
        self.reattach(id, &new_id);
        self.deleted.remove(index);
    }

    /// Returns its attachments to a deleted document that is stored again, possibly under a new ID.
    pub(super) fn reattach(&self, deleted_id: &str, new_id: &str) {
        let Some(deleted) = self.deleted.iter().find(|it| it.row.id == deleted_id) else { return };
        for Removed { key, text } in &deleted.belongings.attachments {
            self.write_if_absent(&key.replace(deleted_id, new_id), text);
        }
    }

    fn write_if_absent(&self, key: &str, text: &str) {
        if unsaved::read(&*self.storage, key).is_none() {
            unsaved::write(&*self.storage, key, text);
        }
    }
}

//! Removes a document with all that is stored about it, and brings both back.
//!
//! Every key of the form `KIND.ID` belongs to the document with that ID, so no list of kinds has to
//! be kept complete.

use super::{IMPORTED, Library, Listed, Scope, Status, Version, holder_key, name, recent};

/// A text that is stored beside a document's entry.
struct Attachment {
    key: String,
    text: String,
}

/// What Undo needs to restore a document.
pub(super) struct Deleted {
    pub row: Listed,
    attachments: Vec<Attachment>,
}

impl Library {
    fn attachments(&self, id: &str) -> Vec<Attachment> {
        let (suffix, mut attachments) = (format!(".{id}"), Vec::new());
        let held_name = self.stored(id).map(|entry| holder_key(&entry));
        for key in self.storage.names(Scope::Browser) {
            // The mark of an import has to outlive its document.
            let has_id = key.ends_with(&suffix) && key != name(id) && !key.starts_with(IMPORTED);
            if (has_id || held_name.as_ref() == Some(&key))
                && let Some(text) = self.storage.read(Scope::Browser, &key)
                && (has_id || text == id)
            {
                attachments.push(Attachment { key, text });
            }
        }
        attachments
    }

    /// The only remover of stored entries.
    pub(super) fn remove(&self, id: &str) {
        for Attachment { key, .. } in self.attachments(id) {
            self.storage.remove(Scope::Browser, &key);
        }
        self.storage.remove(Scope::Browser, &name(id));
    }

    /// Removes a document, unless it has changed since this version.
    pub fn withdraw(&mut self, version: &Version) {
        if self.get(&version.id).is_some_and(|it| it.revision == version.revision) {
            let base = self.take_unstored(&version.id).unwrap_or_else(|| version.clone());
            if self.stored(&base.id).is_none_or(|it| it.revision == base.revision) {
                self.remove(&base.id);
            }
        }
    }

    /// Deletes a document, which may make room for those that are not stored.
    pub(crate) fn delete(&mut self, id: &str) {
        let Some(entry) = self.get(id) else { return };
        let attachments = self.attachments(id);
        self.withdraw(&Version { id: id.into(), revision: entry.revision });
        self.deleted.retain(|it| it.row.id != id);
        let row = Listed { id: id.into(), entry, status: Status::Deleted };
        self.deleted.push(Deleted { row, attachments });
        self.retry();
    }

    /// The document that was deleted last.
    pub(crate) fn last_deleted(&self) -> Option<String> {
        self.deleted.last().map(|it| it.row.id.clone())
    }

    /// Undoes a deletion.
    pub(crate) fn restore(&mut self, id: &str) {
        let Some(index) = self.deleted.iter().position(|it| it.row.id == id) else { return };
        let entry = self.deleted[index].row.entry.clone();
        let free_id = if self.is_unstored(id) { self.new_id() } else { id.into() };
        let restored = self.put(Version { id: free_id, revision: entry.revision }, entry);
        self.reattach(id, &restored.id);
        self.deleted.remove(index);
        self.storage.remove(Scope::Browser, recent::EVICTABLE);
    }

    /// Returns its attachments to a deleted document that is stored again, possibly under a new ID.
    pub(super) fn reattach(&self, old_id: &str, new_id: &str) {
        let Some(deleted) = self.deleted.iter().find(|it| it.row.id == old_id) else { return };
        for Attachment { key, text } in &deleted.attachments {
            let key = key.replace(old_id, new_id);
            if self.storage.read(Scope::Browser, &key).is_none() {
                self.storage.write(Scope::Browser, &key, text);
            }
        }
    }
}

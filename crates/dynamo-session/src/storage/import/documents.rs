//! Takes over the documents of versions 0.2.x, which share this storage from their own directories.
//!
//! Those versions evict their entries, and with each one every key that ends in its ID. So each
//! revision of an old document is copied to an ID of its own, `OLD@REVISION`, and the original stays
//! for its release. Until it is copied, which takes room, it is read from its old keys.

use std::collections::BTreeSet;

use crate::storage::library::{
    IMPORTED, Library, Revision, SECOND_VERSION, Scope, StoredDocument, Version, belongs_to, ids,
    name, old_id,
};

/// Before an old ID: its entry.
const OLD_ENTRY: &str = "document.";
/// Takes up room while documents are copied, so that the copies leave some for the user's edits.
const RESERVE: &str = "reserve";
const RESERVED_BYTES: usize = 32 * 1024;

fn imported_id(old_id: &str, revision: Revision) -> String {
    format!("{old_id}@{revision}")
}

fn mark(id: &str) -> String {
    format!("{IMPORTED}{id}")
}

/// The old IDs of the entries among these names.
fn old_ids(names: &[String]) -> impl Iterator<Item = &str> {
    names.iter().filter_map(|name| name.strip_prefix(OLD_ENTRY))
}

impl Library {
    /// The ID of the document that versions 0.2.x have under this ID, as this tab sees it.
    pub(crate) fn id_from_old(&self, old_id: &str) -> Option<String> {
        let entry = self.old_unstored(old_id).or_else(|| self.old_stored(old_id))?;
        Some(imported_id(old_id, entry.revision))
    }

    fn old_stored(&self, old_id: &str) -> Option<StoredDocument> {
        let text = self.storage.read(Scope::Browser, &format!("{OLD_ENTRY}{old_id}"))?;
        Some(StoredDocument::parse(&text))
    }

    /// An old entry that the browser had refused. Its first line is the revision that it follows.
    fn old_unstored(&self, old_id: &str) -> Option<StoredDocument> {
        let text = self.storage.read(Scope::Tab, &format!("{OLD_ENTRY}{old_id}"))?;
        Some(StoredDocument::parse(text.split_once('\n')?.1))
    }

    fn is_imported(&self, id: &str) -> bool {
        self.storage.read(Scope::Browser, &mark(id)).is_some()
    }

    /// Keeps the original of a document from being read or copied again.
    pub(in crate::storage) fn mark_imported(&self, id: &str) {
        if old_id(id).is_some() {
            self.storage.write(Scope::Browser, &mark(id), "");
        }
    }

    /// The old entry that stands in for a document until that is copied.
    pub(in crate::storage) fn original(&self, id: &str) -> Option<StoredDocument> {
        let old_id = old_id(id).filter(|_| !self.is_imported(id))?;
        let entry = self.old_stored(old_id)?;
        (imported_id(old_id, entry.revision) == id).then_some(entry)
    }

    /// A text that is stored about such a document under its old ID, whatever its revision.
    pub(in crate::storage) fn original_attachment(&self, key: &str) -> Option<String> {
        let (kind, id) = key.rsplit_once('.')?;
        let old_id = old_id(id).filter(|_| !self.is_imported(id))?;
        self.storage.read(Scope::Browser, &format!("{kind}.{old_id}"))
    }

    /// The old documents that have yet to be copied, by their new IDs.
    pub(in crate::storage) fn originals(&self, names: &[String]) -> Vec<(String, StoredDocument)> {
        let mut originals = Vec::new();
        for old_id in old_ids(names) {
            let Some(entry) = self.old_stored(old_id) else { continue };
            let id = imported_id(old_id, entry.revision);
            if !self.is_imported(&id) && !entry.is_untouched() {
                originals.push((id, entry));
            }
        }
        originals
    }

    /// Copies the old documents that are new or have changed, as far as there is room. It reads all
    /// of them, so it is no part of the start.
    pub(crate) fn copy_originals(&self) {
        let names = self.storage.names(Scope::Browser);
        let originals = self.originals(&names);
        if originals.is_empty()
            || !self.storage.write(Scope::Browser, RESERVE, &" ".repeat(RESERVED_BYTES))
        {
            return;
        }
        let copied_before: BTreeSet<&str> = ids(&names).filter_map(old_id).collect();
        for (id, mut entry) in originals {
            if !self.has_entry(&id) {
                if old_id(&id).is_some_and(|old_id| copied_before.contains(old_id)) {
                    entry.remark = SECOND_VERSION.into();
                }
                if !entry.remark.is_empty() {
                    self.number(&id, &mut entry);
                }
                if !self.storage.write(Scope::Browser, &name(&id), &entry.print()) {
                    continue;
                }
            }
            self.finish_import(&id, &names);
        }
        self.storage.remove(Scope::Browser, RESERVE);
    }

    /// Copies the attachments of a stored document, and marks it once all of them have fitted.
    fn finish_import(&self, id: &str, names: &[String]) {
        let Some(old_id) = old_id(id) else { return };
        for old_key in names.iter().filter(|key| belongs_to(key, old_id)) {
            if old_key.strip_prefix(OLD_ENTRY) == Some(old_id) {
                continue;
            }
            let key = old_key.replace(old_id, id);
            if self.storage.read(Scope::Browser, &key).is_none()
                && let Some(text) = self.storage.read(Scope::Browser, old_key)
                && !self.storage.write(Scope::Browser, &key, &text)
            {
                return;
            }
        }
        self.mark_imported(id);
    }

    /// Adds the edits that an old version in this tab could not store.
    pub(crate) fn import_unstored(&mut self) {
        for old_id in old_ids(&self.storage.names(Scope::Tab)) {
            if let Some(entry) = self.old_unstored(old_id) {
                self.import(old_id, entry);
            }
        }
    }

    /// Adds a run of the versions that had no library, and returns its ID.
    pub(crate) fn import_run(&mut self, entry: StoredDocument) -> String {
        // Versions 0.2.x import it under its revision. If they have, the user may since have edited
        // or deleted it there. So this mark is one of theirs.
        let old_id = entry.revision.to_string();
        if self.is_imported(&old_id) {
            return self.id_from_old(&old_id).unwrap_or_default();
        }
        self.import(&old_id, entry)
    }

    /// Adds an entry unless it was added before, and returns its ID.
    fn import(&mut self, old_id: &str, entry: StoredDocument) -> String {
        let id = imported_id(old_id, entry.revision);
        if !self.is_imported(&id) && self.get(&id).is_none() {
            self.write(Some(&Version { id: id.clone(), revision: entry.revision }), entry);
            if !self.is_unstored(&id) {
                self.finish_import(&id, &self.storage.names(Scope::Browser));
            }
        }
        id
    }
}

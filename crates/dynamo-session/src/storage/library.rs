//! The user's documents by ID. They stay until the user deletes them. Each has one entry in storage,
//! and the list is derived from the entries, because two tabs would race on a shared index.

mod entry;
mod removal;
mod summary;
pub mod unsaved;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use itertools::Itertools;

pub(crate) use entry::{Content, Revision, revision};
pub use entry::{DocumentKind, StoredDocument};
pub(crate) use summary::is_untouched;

/// The start of the names of entries.
const ENTRY: &str = "work.";
/// Before an ID: the mark that it was imported. It outlives the document, which must not return.
pub(super) const IMPORTED: &str = "imported.";
/// The remark of a document that was changed in two places.
pub(super) const SECOND_VERSION: &str = "second version";

/// Who can read a stored text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// All tabs, until the browser clears it.
    Browser,
    /// This tab, until it closes.
    Tab,
}

/// Texts by name, and the clock that dates them.
pub trait Storage {
    /// The names of all texts.
    fn names(&self, scope: Scope) -> Vec<String>;
    /// One text.
    fn read(&self, scope: Scope, name: &str) -> Option<String>;
    /// Stores a text. If that fails, it returns false and the old text stays.
    fn write(&self, scope: Scope, name: &str, text: &str) -> bool;
    /// Removes a text.
    fn remove(&self, scope: Scope, name: &str);
    /// Milliseconds since 1970.
    fn now(&self) -> u64;
}

/// The state of a document that a change starts from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// The document.
    pub id: String,
    /// Its revision.
    pub revision: Revision,
}

/// Where a listed document is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DocumentStatus {
    /// In the browser's storage.
    Stored,
    /// Only in this tab, because that storage has refused it.
    Unstored,
    /// Deleted, which can be undone until the page closes.
    Deleted,
    /// Deleted together with all untitled runs, which is undone for all of them.
    Cleared,
}

impl DocumentStatus {
    /// Whether the document is listed only so that its deletion can be undone.
    pub(crate) fn is_deleted(self) -> bool {
        matches!(self, DocumentStatus::Deleted | DocumentStatus::Cleared)
    }
}

/// A row of the list.
#[derive(Clone, Debug, PartialEq)]
pub struct Listed {
    /// The ID of the document.
    pub id: String,
    /// Its entry.
    pub entry: StoredDocument,
    /// Where it is.
    pub status: DocumentStatus,
}

/// All documents, as one tab sees them.
pub struct Library {
    pub(crate) storage: Box<dyn Storage>,
    /// Entries that the browser has refused, each with the stored version that it follows.
    unstored: Vec<(Version, StoredDocument)>,
    deleted: Vec<removal::Deleted>,
    /// Keeps the IDs of two tabs apart.
    nonce: u32,
    clock: u64,
}

pub(super) fn name(id: &str) -> String {
    format!("{ENTRY}{id}")
}

/// The ID that an imported document had in versions 0.2.x. Today's is `OLD@REVISION`.
pub(crate) fn old_id(id: &str) -> Option<&str> {
    Some(id.split_once('@')?.0)
}

/// The IDs of the entries among these names.
pub(super) fn ids(names: &[String]) -> impl Iterator<Item = &str> {
    names.iter().filter_map(|name| name.strip_prefix(ENTRY))
}

/// Whether a key has the form `KIND.ID` with this ID, and so goes with that document.
pub(super) fn belongs_to(key: &str, id: &str) -> bool {
    let has_id = key.strip_suffix(id).is_some_and(|kind| kind.ends_with('.'));
    has_id && !key.starts_with(IMPORTED)
}

/// The key whose value is the ID of the last document that was given this entry's name.
fn holder_key(entry: &StoredDocument) -> String {
    format!("named.{}", revision(&entry.name()))
}

impl Library {
    /// Opens the library. `nonce` is a random number.
    pub fn new(storage: Box<dyn Storage>, nonce: u32) -> Self {
        let mut library =
            Library { storage, unstored: Vec::new(), deleted: Vec::new(), nonce, clock: 0 };
        for id in ids(&library.storage.names(Scope::Tab)) {
            let text = library.storage.read(Scope::Tab, &name(id)).unwrap_or_default();
            let (base, entry) = text.split_once('\n').unwrap_or(("", &text));
            let base = Version { id: id.into(), revision: base.parse().unwrap_or(0) };
            library.unstored.push((base, StoredDocument::parse(entry)));
        }
        library.retry();
        library
    }

    /// Whether a document has an entry under today's key.
    pub(super) fn has_entry(&self, id: &str) -> bool {
        self.storage.read(Scope::Browser, &name(id)).is_some()
    }

    fn stored(&self, id: &str) -> Option<StoredDocument> {
        let text = self.storage.read(Scope::Browser, &name(id));
        text.map(|text| StoredDocument::parse(&text)).or_else(|| self.original(id))
    }

    /// A stored text. One about a document that has yet to be imported comes from its old key.
    pub(crate) fn read(&self, scope: Scope, key: &str) -> Option<String> {
        match scope {
            Scope::Tab => self.storage.read(scope, key),
            Scope::Browser => {
                unsaved::read(&*self.storage, key).or_else(|| self.original_attachment(key))
            }
        }
    }

    /// The latest entry of a document.
    pub fn get(&self, id: &str) -> Option<StoredDocument> {
        let unstored = self.unstored.iter().find(|it| it.0.id == id);
        unstored.map(|it| it.1.clone()).or_else(|| self.stored(id))
    }

    /// Whether that entry exists only in this tab.
    pub fn is_unstored(&self, id: &str) -> bool {
        self.unstored.iter().any(|it| it.0.id == id)
    }

    /// All documents, the one that was changed last first.
    pub fn list(&self) -> Vec<Listed> {
        let names = self.storage.names(Scope::Browser);
        let mut rows = BTreeMap::new();
        // Of two rows with one ID, the one that is added later is the more recent.
        let mut add = |row: Listed| rows.insert(row.id.clone(), row);
        for deleted in &self.deleted {
            add(deleted.row.clone());
        }
        for (id, entry) in self.originals(&names) {
            add(Listed { id, entry, status: DocumentStatus::Stored });
        }
        for id in ids(&names) {
            if let Some(entry) = self.stored(id) {
                add(Listed { id: id.into(), entry, status: DocumentStatus::Stored });
            }
        }
        for (base, entry) in &self.unstored {
            add(Listed {
                id: base.id.clone(),
                entry: entry.clone(),
                status: DocumentStatus::Unstored,
            });
        }
        rows.into_values().sorted_by_cached_key(|it| Reverse(it.entry.changed)).collect()
    }

    fn tick(&mut self) -> u64 {
        self.clock = self.storage.now().max(self.clock + 1);
        self.clock
    }

    fn new_id(&mut self) -> String {
        format!("{}-{}", self.tick(), self.nonce)
    }

    /// Stores a change, or a new document. If the document is no longer at the version that the
    /// change started from, both are kept, and the result has a new ID.
    pub fn write(&mut self, base: Option<&Version>, mut entry: StoredDocument) -> Version {
        let mut base = base.cloned().unwrap_or_else(|| Version { id: self.new_id(), revision: 0 });
        let old = self.get(&base.id);
        if let Some(old) = old.as_ref().filter(|it| it.title == entry.title) {
            entry.remark.clone_from(&old.remark);
        } else if !entry.remark.is_empty() {
            self.number(&base.id, &mut entry);
        }
        let is_stale = old.as_ref().is_some_and(|it| it.revision != base.revision);
        if is_stale && entry.revision == base.revision {
            // Only the view has changed, which is not worth a second document.
            return base;
        } else if is_stale && self.is_unstored(&base.id) {
            base.id = self.new_id();
        }
        entry.changed = self.tick();
        let base = self.take_unstored(&base.id).unwrap_or(base);
        let id = base.id.clone();
        let version = self.put(base, entry);
        if old.is_none() {
            // Undo may have led to an earlier state of a deleted document.
            self.reattach(&id, &version.id);
        }
        version
    }

    /// Numbers a remark if another document has that name: "your copy 2". Each such name is stored
    /// with its last holder, so that a click need not read all documents.
    pub(super) fn number(&self, id: &str, entry: &mut StoredDocument) {
        let remark = entry.remark.clone();
        for number in 2_u32.. {
            let key = holder_key(entry);
            let holder = self.storage.read(Scope::Browser, &key).and_then(|it| self.get(&it));
            if holder.is_none_or(|it| it.name() != entry.name()) {
                self.storage.write(Scope::Browser, &key, id);
                return;
            }
            entry.remark = format!("{remark} {number}");
        }
    }

    /// The only writer of entries. It replaces no revision but that of `base`.
    fn put(&mut self, mut base: Version, mut entry: StoredDocument) -> Version {
        if self
            .stored(&base.id)
            .is_some_and(|it| ![base.revision, entry.revision].contains(&it.revision))
        {
            (base.id, entry.remark) = (self.new_id(), SECOND_VERSION.into());
            self.number(&base.id, &mut entry);
        }
        let version = Version { id: base.id.clone(), revision: entry.revision };
        let (name, text) = (name(&base.id), entry.print());
        if !self.storage.write(Scope::Browser, &name, &text) {
            // The tab has a quota of its own, so the entry may still survive a reload.
            self.storage.write(Scope::Tab, &name, &format!("{}\n{text}", base.revision));
            self.unstored.push((base, entry));
        }
        version
    }

    fn take_unstored(&mut self, id: &str) -> Option<Version> {
        let index = self.unstored.iter().position(|it| it.0.id == id)?;
        self.storage.remove(Scope::Tab, &name(id));
        Some(self.unstored.remove(index).0)
    }

    /// Whether the browser has refused a document or another text, which only this tab has.
    pub(crate) fn has_unsaved(&self) -> bool {
        !self.unstored.is_empty() || !unsaved::names(&*self.storage).is_empty()
    }

    /// Writes those documents and texts again.
    pub(crate) fn retry(&mut self) {
        for (base, entry) in self.unstored.clone() {
            self.take_unstored(&base.id);
            self.put(base, entry);
        }
        unsaved::retry(&*self.storage);
    }
}

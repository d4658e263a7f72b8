//! A script or a lesson that was typed and not applied. It is a document of its own, because a text
//! with an error cannot be applied and would otherwise go with the tab.

use super::Workspace;
use crate::storage::library::{Entry, Revision, Scope, Version, revision};

/// In the tab's storage: the revision that the draft began from, and its ID.
const DRAFT: &str = "open-draft";

/// The draft that the editor shows.
#[derive(Clone, Debug, PartialEq)]
pub struct Draft {
    /// The text.
    pub text: String,
    /// Its entry.
    pub version: Version,
    base: Revision,
}

impl Draft {
    /// Whether it began from this text. Otherwise applying it would overwrite something else.
    pub fn is_of(&self, source: &str) -> bool {
        self.base == revision(source)
    }
}

impl Workspace {
    /// The draft that the editor shows.
    pub fn draft(&self) -> Option<&Draft> {
        self.draft.as_ref()
    }

    /// Stores what was typed in an editor that was opened on `source`.
    pub fn type_draft(&mut self, source: &str, text: String) {
        if text == source {
            return self.discard_draft();
        }
        let old = self.draft.take();
        let version =
            self.library.write(old.as_ref().map(|it| &it.version), Entry::of_draft(&text));
        self.show_draft(Some(Draft {
            text,
            version,
            base: old.map_or(revision(source), |it| it.base),
        }));
    }

    /// Removes the draft, because it was applied or is not wanted.
    pub fn discard_draft(&mut self) {
        self.draft.iter().for_each(|it| self.library.withdraw(&it.version));
        self.close_draft();
    }

    /// Leaves the draft in the library.
    pub fn close_draft(&mut self) {
        self.show_draft(None);
    }

    /// Continues a draft of the library.
    pub fn open_draft(&mut self, id: &str) {
        let same = self.draft.as_ref().filter(|it| it.version.id == id);
        self.load_draft(id, same.map_or(0, |it| it.base));
    }

    pub(super) fn resume_draft(&mut self) {
        let noted = self.library.storage.read(Scope::Tab, DRAFT).unwrap_or_default();
        if let Some((base, id)) = noted.split_once(' ') {
            self.load_draft(id, base.parse().unwrap_or(0));
        }
    }

    fn load_draft(&mut self, id: &str, base: Revision) {
        let draft = |Entry { text, revision, .. }| Draft {
            text,
            version: Version { id: id.into(), revision },
            base,
        };
        self.show_draft(self.library.get(id).map(draft));
    }

    fn show_draft(&mut self, draft: Option<Draft>) {
        let noted = draft.as_ref().map(|it| format!("{} {}", it.base, it.version.id));
        self.library.storage.write(Scope::Tab, DRAFT, &noted.unwrap_or_default());
        self.draft = draft;
    }
}

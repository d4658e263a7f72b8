//! Takes over a tab in which an earlier release was open, and the runs of releases without a library.

use dynamo_sim::history::{BranchTree, Saved};

use crate::document::activity::Activity;
use crate::document::route::Route;
use crate::session::Session;
use crate::storage::library::{Scope, StoredDocument, revision};
use crate::storage::workspace::draft::DRAFT;
use crate::storage::workspace::labels::OF_SHOWN;
use crate::storage::workspace::start::SHOWN;
use crate::storage::workspace::{EDITING, FREE_PLAY, OPEN, Workspace};

/// What versions 0.2.x call [`FREE_PLAY`].
const OLD_FREE_PLAY: &str = "free-play";
/// The 0.2.x names and the current names of a tab's lists of words, some of which are IDs.
const OLD_LISTS: [(&str, &str); 4] =
    [(OLD_FREE_PLAY, FREE_PLAY), ("open", OPEN), ("editing", EDITING), ("open-draft", DRAFT)];
/// The 0.2.x names and the current names of a tab's texts without IDs.
const OLD_TEXTS: [(&str, &str); 2] = [("shown", SHOWN), ("labels", OF_SHOWN)];

/// What the versions without a library call [`SHOWN`].
const OLD_SHOWN: &str = "run";
/// In the tab's storage: the revision of that text when it was imported.
const OLD_SEEN: &str = "run-imported";

/// Whether what a tab of an earlier release showed is more than its address opens.
fn is_work(hash: &str, text: &str) -> bool {
    let Ok(saved) = text.parse::<Saved>() else { return true };
    let given = match (Route::parse(hash), Activity::of(&saved)) {
        (Some(Ok(Route::Run(link))), _) => Some(link.script),
        (_, Activity::Chapter(..)) => return false,
        (_, Activity::Example(example)) => example.script().parse().ok(),
        (Some(Ok(Route::Free | Route::Page(_) | Route::Advice(_) | Route::Example(..))), _) => None,
        _ => return false,
    };
    given.map(BranchTree::new) != Some(saved.tree)
}

/// Whether it is an untouched cluster. Those of earlier releases have fewer settings than today's,
/// and seed 1.
fn is_blank(saved: Saved) -> bool {
    let (text, blank) = (saved.tree.trunk().to_string(), Session::blank().to_string());
    let is_default = |word| word == "seed=1" || blank.split_whitespace().any(|it| it == word);
    saved.tree.branches().is_empty() && text.split_whitespace().all(is_default)
}

impl Workspace {
    /// Imports what the first state of a page depends on.
    pub(in crate::storage) fn import_at_start(&mut self) {
        if self.read(Scope::Tab, FREE_PLAY).is_none() {
            self.import_tab();
        }
        self.import_runs();
    }

    /// Copies the documents of versions 0.2.x to where those cannot evict them. They can be listed
    /// and opened before that, so the start need not wait for it.
    pub fn import_documents(&self) {
        if self.is_started() {
            self.library.copy_originals();
        }
    }

    /// Takes over a tab in which a version 0.2.x was open.
    fn import_tab(&mut self) {
        self.library.import_unstored();
        for (old_name, name) in OLD_LISTS {
            self.import_ids(old_name, name);
        }
        for (old_name, name) in OLD_TEXTS {
            if let Some(text) = self.read(Scope::Tab, old_name) {
                self.library.storage.write(Scope::Tab, name, &text);
            }
        }
    }

    /// Copies one of the tab's lists of words, and replaces each old ID in it with today's.
    fn import_ids(&self, old_name: &str, name: &str) {
        let Some(text) = self.read(Scope::Tab, old_name) else { return };
        let renamed = |word: &str| self.library.id_from_old(word).unwrap_or(word.into());
        let words: Vec<String> = text.split(' ').map(renamed).collect();
        self.library.storage.write(Scope::Tab, name, &words.join(" "));
    }

    /// The document that free play resumes in a new tab. Until this release has noted one, it is
    /// that of versions 0.2.x.
    pub(in crate::storage) fn shared_free_play(&self) -> Option<String> {
        self.read(Scope::Browser, FREE_PLAY).or_else(|| {
            let old_id = self.read(Scope::Browser, OLD_FREE_PLAY)?;
            Some(self.library.id_from_old(&old_id).unwrap_or_default())
        })
    }

    /// The ID of an imported run, which is empty for a cluster that nobody has touched.
    fn import_run(&mut self, text: &str) -> String {
        if text.is_empty() || text.parse().is_ok_and(is_blank) {
            return String::new();
        }
        self.library.import_run(StoredDocument::of_file(text))
    }

    /// Imports the keys of the versions without a library.
    fn import_runs(&mut self) {
        if let Some(text) = self.read(Scope::Browser, "last-run") {
            self.import_run(&text);
        }
        let [_, own] = [Scope::Browser, Scope::Tab].map(|scope| {
            let id = self.import_run(&self.read(scope, "own-run")?);
            if self.read(scope, FREE_PLAY).or(self.read(scope, OLD_FREE_PLAY)).is_none() {
                self.library.storage.write(scope, FREE_PLAY, &id);
            }
            Some(id)
        });
        let Some(shown) = self.read(Scope::Tab, OLD_SHOWN) else { return };
        let draft = self.read(Scope::Tab, "draft").unwrap_or_default();
        let seen = (revision(&shown) ^ revision(&draft)).to_string();
        if self.read(Scope::Tab, OLD_SEEN).as_ref() == Some(&seen) {
            return;
        }
        let (hash, text) = shown.split_once('\n').unwrap_or_default();
        let id = if is_work(hash, text) { self.import_run(text) } else { String::new() };
        let open = format!("{} {id}", own.is_none_or(|own| own == id));
        for (name, text) in [(OLD_SEEN, &seen), (SHOWN, &shown), (OPEN, &open)] {
            self.library.storage.write(Scope::Tab, name, text);
        }
        self.library.storage.remove(Scope::Tab, EDITING);
        if !draft.is_empty() {
            self.import_draft(draft);
        }
    }
}

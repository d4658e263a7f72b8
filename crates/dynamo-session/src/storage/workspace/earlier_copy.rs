//! Gives a link or an example one copy, however often it is opened and changed.
//!
//! Commands never change an opened run, but branch from it. So the link opens with the branches of
//! its stored copy beside it, and the next command adds a branch to that copy.

use std::collections::BTreeMap;
use std::rc::Rc;

use dynamo_sim::history::BranchTree;

use super::Workspace;
use crate::document::Handle;
use crate::document::activity::Activity;
use crate::session::{Session, Stored};
use crate::storage::library::{Content, DocumentKind, Scope, StoredDocument, Version, revision};

/// A copy with this many branches is full, so that the user is far from the limit of a run.
const MOST_BRANCHES: usize = 32;

/// The stored copy that an open document has joined, as it was then.
struct EarlierCopy {
    id: String,
    entry: StoredDocument,
    tree: Rc<BranchTree>,
}

/// The copies that this tab's documents have joined.
#[derive(Default)]
pub(super) struct EarlierCopies {
    joined: BTreeMap<Handle, EarlierCopy>,
    /// The last document for which a copy was looked up.
    searched: Option<Handle>,
}

impl EarlierCopies {
    /// Opens a document without the branches of its copy, which may be what has stopped the program.
    pub(super) fn skip(&mut self, handle: Handle) {
        self.searched = Some(handle);
    }
}

/// The start of the key that marks a copy of this tree's trunk. The copy's ID follows.
fn mark_prefix(tree: &BranchTree) -> String {
    format!("copy-of-{}.", revision(&tree.trunk().to_string()))
}

/// Whether `later` has the trunk and all branches of `earlier`.
fn extends(later: &BranchTree, earlier: &BranchTree) -> bool {
    later.trunk() == earlier.trunk() && later.branches().starts_with(earlier.branches())
}

impl Workspace {
    /// The state in which a link or an example that has just opened has the branches of its copy.
    pub(super) fn join_earlier_copy(&mut self, session: Session) -> Session {
        let document = &session.document;
        let handle = session.handle();
        if self.earlier_copies.searched == Some(handle) {
            return session;
        }
        self.earlier_copies.searched = Some(handle);
        let is_given = matches!(document.activity, Activity::Opened | Activity::Example(_));
        let is_unchanged = !document.identity.is_work && !document.tree.is_begun();
        if !is_given || !is_unchanged || session.is_lecture() {
            return session;
        }
        let Some(copy) = self.find_copy(&document.tree) else { return session };
        let session = session.reduce(Stored::Branches(copy.tree.clone()));
        self.earlier_copies.joined.insert(handle, copy);
        session
    }

    fn find_copy(&self, opened: &BranchTree) -> Option<EarlierCopy> {
        let prefix = mark_prefix(opened);
        let names = self.library.storage.names(Scope::Browser);
        let mut ids = names.iter().filter_map(|name| name.strip_prefix(&prefix));
        ids.find_map(|id| {
            let entry = self.library.get(id).filter(|entry| entry.kind == DocumentKind::Copy)?;
            let Ok(Content::Run(saved)) = entry.content() else { return None };
            let tree = saved.tree;
            let has_fixed_trunk = !tree.is_begun();
            let is_full = tree.branches().len() >= MOST_BRANCHES;
            let can_join = has_fixed_trunk && !is_full && extends(&tree, opened);
            can_join.then(|| EarlierCopy { id: id.into(), entry, tree: Rc::new(tree) })
        })
    }

    /// The version that the first change of the open document replaces, if that loses nothing.
    pub(super) fn replaceable_version(&self, session: &Session) -> Option<Version> {
        let copy = self.earlier_copies.joined.get(&session.handle())?;
        let is_current = self.library.get(&copy.id)?.revision == copy.entry.revision;
        // Unapplied edits belong to one revision, so a further branch would lose them.
        let loses_nothing = is_current
            && !self.has_step_edits(&copy.id)
            && extends(&session.document.tree, &copy.tree);
        loses_nothing.then(|| Version { id: copy.id.clone(), revision: copy.entry.revision })
    }

    /// Marks the open document as a copy of its trunk, if it has only added branches to that.
    pub(super) fn note_copy(&self, session: &Session) {
        let tree = &session.document.tree;
        if let Some(id) = self.id(session.handle())
            && !tree.is_begun()
            && !tree.branches().is_empty()
        {
            self.library.storage.write(Scope::Browser, &format!("{}{id}", mark_prefix(tree)), "");
        }
    }

    /// Takes back all that a document has stored. A copy that it has joined is again as it was.
    pub(super) fn withdraw(&mut self, handle: Handle, version: &Version) {
        let joined = self.earlier_copies.joined.get(&handle).filter(|copy| copy.id == version.id);
        let Some(copy) = joined else { return self.library.withdraw(version) };
        if self.library.get(&copy.id).is_some_and(|entry| entry.revision == version.revision) {
            self.library.write(Some(version), copy.entry.clone());
            self.remove_step_edits(&version.id);
        }
    }
}

//! The commands that a reader gives in an embed. They stay in the tab's storage, so that the embed
//! has them again after Back or a reload. A lesson's work is homework, and is not kept here.

use std::rc::Rc;

use dynamo_sim::history::{BranchTree, Saved};
use serde::{Deserialize, Serialize};

use super::library::{Scope, Storage, revision};
use crate::document::Handle;
use crate::selection::topic::Topic;
use crate::session::{Select, Session, Stored};

/// The stored form.
#[derive(Serialize, Deserialize)]
struct StoredRun {
    /// The hash of the embed's address. With another address, the embed starts afresh.
    address: u64,
    is_own: bool,
    /// Whether a further command extends the trunk, which a file does not say.
    is_begun: bool,
    mode: String,
    file: String,
}

/// Keeps the run of one embed.
pub struct EmbeddedRun {
    storage: Box<dyn Storage>,
    /// The name of its [`StoredRun`] in the tab's storage.
    name: String,
    address: u64,
    /// The run that the address opens.
    given: Rc<BranchTree>,
    /// The document with which the embed has started.
    first: Handle,
    /// The run at the last commit.
    last: Option<Rc<BranchTree>>,
}

impl EmbeddedRun {
    /// `identity` tells the embed from all others in the tab, and `given` is what its address opens.
    pub fn new(storage: Box<dyn Storage>, identity: &str, address: &str, given: &Session) -> Self {
        EmbeddedRun {
            storage,
            name: format!("run.{}", revision(identity)),
            address: revision(address),
            given: given.document.tree.clone(),
            first: given.handle(),
            last: None,
        }
    }

    /// The state with the commands that the reader has given before, if there are any.
    pub fn resume(&mut self, given: Session) -> Session {
        let session = self.stored_session(&given).unwrap_or(given);
        self.first = session.handle();
        session
    }

    fn stored_session(&self, given: &Session) -> Option<Session> {
        let json = self.storage.read(Scope::Tab, &self.name)?;
        let stored: StoredRun = serde_json::from_str(&json).ok()?;
        if stored.address != self.address {
            return None;
        }
        let mut saved: Box<Saved> = Box::new(stored.file.parse().ok()?);
        if stored.is_begun {
            // `titled` also lets the next command extend the trunk, instead of making a branch.
            saved.tree = saved.tree.titled(saved.tree.trunk().about.clone());
        }
        let session = given.reduce(Stored::Resume { saved, is_own: stored.is_own });
        Some(match Topic::named(&stored.mode) {
            Some(topic) if topic != session.selection.topic() => {
                session.reduce(Select::Topic(topic))
            }
            _ => session,
        })
    }

    /// Stores the run if it has changed since the last commit.
    pub(super) fn follow(&mut self, session: &Session) {
        let tree = &session.document.tree;
        let previous = self.last.replace(tree.clone());
        let is_unchanged = previous.is_some_and(|previous| Rc::ptr_eq(&previous, tree));
        if !is_unchanged {
            self.store(session);
        }
    }

    /// Stores the run, with the moment and the mode that are on screen.
    pub(super) fn store(&self, session: &Session) {
        let document = &session.document;
        let is_new_cluster = session.is_own() && document.tree.trunk().lines.is_empty();
        if is_new_cluster || document.tree == self.given {
            return self.forget();
        }
        // Looking at a lesson or another example does not give up the earlier commands.
        let is_only_opened = !document.is_edited && session.handle() != self.first;
        if is_only_opened || document.study().is_some() {
            return;
        }
        let stored = StoredRun {
            address: self.address,
            is_own: session.is_own(),
            is_begun: document.tree.is_begun(),
            mode: session.selection.topic().name().into(),
            file: session.autosave().to_string(),
        };
        let json = serde_json::to_string(&stored).unwrap_or_default();
        // An outdated run would pass for the latest one.
        if !self.storage.write(Scope::Tab, &self.name, &json) {
            self.forget();
        }
    }

    /// Removes the stored run.
    pub fn forget(&self) {
        self.storage.remove(Scope::Tab, &self.name);
    }
}

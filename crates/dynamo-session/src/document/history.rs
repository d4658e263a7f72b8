//! The earlier states of this tab: those that Undo and Redo lead to, and the latest one of each
//! document that has been open.

use std::rc::Rc;

use dynamo_sim::history::{Bookmark, Saved};

use super::player::Position;
use super::{Handle, Shelved};
use crate::selection::Selection;
use crate::selection::opening::plain_mode;
use crate::trace::index::key_or_first;
use crate::trace::order::Way;

/// The maximum number of changes that can be undone.
const UNDO_STEPS: usize = 100;

/// Browsers keep about half as many history entries.
const MOST_SHELVED: usize = 100;

/// A state that can be returned to. It has no run, so it is small.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Snapshot {
    pub document: Shelved,
    pub position: Position,
    pub selection: Rc<Selection>,
    /// The document of free play.
    pub own: Handle,
    /// The button between this state and the current one, if its commands do not name it.
    pub action: Option<&'static str>,
}

impl Snapshot {
    pub(crate) fn handle(&self) -> Handle {
        self.document.identity.handle
    }

    /// A stored run, which is not simulated until it is restored.
    pub(crate) fn of(saved: Saved, opened: u32) -> Self {
        let Bookmark { moment, key, .. } = saved.bookmark.unwrap_or_default();
        let script = saved.tree.script(saved.shown);
        let mode = plain_mode(&script, key.is_some());
        let focus = key_or_first(key.as_ref());
        Snapshot {
            document: Shelved::own(saved.tree, saved.shown, moment.time, opened),
            position: moment.into(),
            selection: Rc::new(Selection { mode, focus, ..Selection::default() }),
            own: opened,
            action: None,
        }
    }
}

// With `Eq`, `Rc` compares pointers first.
impl Eq for Snapshot {}

/// The stacks of Undo and Redo.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct History {
    undo: Vec<Rc<Snapshot>>,
    redo: Vec<Rc<Snapshot>>,
}

impl History {
    /// The state that Undo or Redo leads to.
    pub(crate) fn nearest(&self, way: Way) -> Option<&Snapshot> {
        let stack = if way == Way::Back { &self.undo } else { &self.redo };
        stack.last().map(Rc::as_ref)
    }

    /// Records the state before a change.
    pub(crate) fn record(&mut self, mut snapshot: Snapshot) {
        // Otherwise undo would continue a compound action that was interrupted.
        snapshot.position.take_stages();
        self.redo.clear();
        self.undo.push(Rc::new(snapshot));
        if self.undo.len() > UNDO_STEPS {
            self.undo.remove(0);
        }
    }

    /// Names the change that was recorded last.
    pub(crate) fn name_last(&mut self, action: &'static str) {
        if let Some(snapshot) = self.undo.last_mut() {
            Rc::make_mut(snapshot).action = Some(action);
        }
    }

    /// The name of the nearest change in this direction, if it has one.
    pub(crate) fn action(&self, way: Way) -> Option<String> {
        self.nearest(way)?.action.map(String::from)
    }

    /// Trades the current state for the nearest one in this direction.
    pub(crate) fn travel(&mut self, way: Way, current: Snapshot) -> Option<Rc<Snapshot>> {
        let History { undo, redo } = self;
        let (from, to) = if way == Way::Back { (undo, redo) } else { (redo, undo) };
        let snapshot = from.pop()?;
        to.push(Rc::new(Snapshot { action: snapshot.action, ..current }));
        Some(snapshot)
    }
}

/// The ways back to earlier states. It survives everything, except that a lecture leaves no trace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Trail {
    pub history: Rc<History>,
    /// The documents that were open, each as it was left. Free play, the tour, a trial and the
    /// browser's history hold only a handle, so none of them can bring back an older state.
    shelf: Rc<Vec<Rc<Snapshot>>>,
    /// The document of free play.
    pub own: Handle,
    /// The chapter of the tour that was left last.
    pub tour: Option<Handle>,
}

impl Trail {
    pub(crate) fn shelved(&self, handle: Handle) -> Option<Rc<Snapshot>> {
        self.shelf.iter().find(|snapshot| snapshot.handle() == handle).cloned()
    }

    /// Replaces the state of a document, and forgets the oldest ones except free play and the tour.
    pub(crate) fn shelve(&mut self, snapshot: Snapshot) {
        let shelf = Rc::make_mut(&mut self.shelf);
        let mut ages = (0..shelf.len()).rev();
        shelf.retain(|old| {
            let is_recent = ages.next() < Some(MOST_SHELVED);
            let is_pinned = old.handle() == self.own || Some(old.handle()) == self.tour;
            old.handle() != snapshot.handle() && (is_recent || is_pinned)
        });
        shelf.push(Rc::new(snapshot));
    }

    pub(crate) fn forget(&mut self, handle: Handle) {
        Rc::make_mut(&mut self.shelf).retain(|snapshot| snapshot.handle() != handle);
        self.tour.take_if(|tour| *tour == handle);
    }
}

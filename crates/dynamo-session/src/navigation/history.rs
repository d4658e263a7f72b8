//! The earlier states of this tab: those that Undo and Redo lead to, and the latest one of each
//! document that has been open.

use std::rc::Rc;

use crate::document::Handle;
use crate::playback::Snapshot;
use crate::trace::order::Way;

/// The maximum number of changes that can be undone.
const UNDO_STEPS: usize = 100;

/// Browsers keep about half as many history entries.
const MOST_SHELVED: usize = 100;

/// A state that Undo or Redo leads to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct UndoStep {
    pub snapshot: Snapshot,
    /// The document of free play in that state.
    pub own: Handle,
    /// The button between that state and the current one, if its commands do not name it.
    pub button: Option<&'static str>,
}

/// The stacks of Undo and Redo.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct UndoHistory {
    undo: Vec<Rc<UndoStep>>,
    redo: Vec<Rc<UndoStep>>,
}

impl UndoHistory {
    /// The state that Undo or Redo leads to.
    pub(super) fn nearest(&self, way: Way) -> Option<&UndoStep> {
        let stack = if way == Way::Back { &self.undo } else { &self.redo };
        stack.last().map(Rc::as_ref)
    }

    /// Records the state before a change.
    pub(super) fn record(&mut self, snapshot: Snapshot, own: Handle) {
        // Otherwise Undo would continue a compound action that was interrupted.
        let snapshot = snapshot.without_later_stages();
        self.redo.clear();
        self.undo.push(Rc::new(UndoStep { snapshot, own, button: None }));
        if self.undo.len() > UNDO_STEPS {
            self.undo.remove(0);
        }
    }

    /// Names the change that was recorded last.
    pub(super) fn name_last(&mut self, button: &'static str) {
        if let Some(step) = self.undo.last_mut() {
            Rc::make_mut(step).button = Some(button);
        }
    }

    /// Trades the current state for the nearest one in this direction.
    pub(super) fn travel(
        &mut self,
        way: Way,
        snapshot: Snapshot,
        own: Handle,
    ) -> Option<Rc<UndoStep>> {
        let UndoHistory { undo, redo } = self;
        let (from, to) = if way == Way::Back { (undo, redo) } else { (redo, undo) };
        let step = from.pop()?;
        to.push(Rc::new(UndoStep { snapshot, own, button: step.button }));
        Some(step)
    }
}

/// All states that can be returned to. A lecture restores them at its end, and so leaves no trace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct EarlierStates {
    pub(super) history: Rc<UndoHistory>,
    /// The documents that were open, each as it was left. Free play, the tour, a trial and the
    /// browser's history hold only a handle, so none of them can bring back an older state.
    shelf: Rc<Vec<Rc<Snapshot>>>,
    /// The document of free play.
    pub(super) own: Handle,
    /// The chapter of the tour that was left last.
    pub(super) tour: Option<Handle>,
}

impl EarlierStates {
    pub(crate) fn undo_history(&self) -> Rc<UndoHistory> {
        self.history.clone()
    }

    pub(super) fn shelved(&self, handle: Handle) -> Option<Rc<Snapshot>> {
        self.shelf.iter().find(|snapshot| snapshot.handle() == handle).cloned()
    }

    /// Replaces the state of a document, and forgets the oldest ones except free play and the tour.
    pub(super) fn shelve(&mut self, snapshot: Snapshot) {
        let shelf = Rc::make_mut(&mut self.shelf);
        let mut ages = (0..shelf.len()).rev();
        shelf.retain(|old| {
            let is_recent = ages.next() < Some(MOST_SHELVED);
            let is_pinned = old.handle() == self.own || Some(old.handle()) == self.tour;
            old.handle() != snapshot.handle() && (is_recent || is_pinned)
        });
        shelf.push(Rc::new(snapshot));
    }

    pub(super) fn forget(&mut self, handle: Handle) {
        Rc::make_mut(&mut self.shelf).retain(|snapshot| snapshot.handle() != handle);
        self.tour.take_if(|tour| *tour == handle);
    }
}

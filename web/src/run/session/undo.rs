//! Undo and redo.

use std::rc::Rc;

use dynamo_core::Key;
use dynamo_lab::health::variant::Variant;
use dynamo_sim::{Bookmark, Place, Saved, Time, Tree};
use dynamo_words as say;

use super::Session;
use super::open::plain_mode;
use crate::run::activity::Activity;
use crate::run::document::{Comparison, Document};
use crate::run::index::FIRST_WORKLOAD_KEY;
use crate::run::playback::Playback;
use crate::run::selection::Selection;
use crate::run::shared::SharedRun;

/// The maximum number of changes that can be undone.
const UNDO_STEPS: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct History {
    undo: Vec<Rc<Snapshot>>,
    redo: Vec<Rc<Snapshot>>,
}

/// A state without its runs: traces are large, and the scripts reproduce them.
#[derive(Debug, PartialEq)]
pub struct Snapshot {
    tree: Rc<Tree>,
    place: Place,
    known_until: Time,
    comparison: Option<(Place, bool, Option<Variant>)>,
    pub(super) activity: Activity,
    opened: u32,
    playback: Playback,
    pub(super) selection: Rc<Selection>,
    pub(super) own: Option<Rc<Snapshot>>,
    is_edited: bool,
}

impl Snapshot {
    /// A stored run, which is not simulated until it is restored.
    pub(super) fn of(saved: Saved, opened: u32) -> Self {
        let Bookmark { moment, key, .. } = saved.bookmark.unwrap_or_default();
        let script = saved.tree.script(saved.shown);
        let mode = plain_mode(&script, key.is_some());
        let focus = key.or_else(|| Key::new(FIRST_WORKLOAD_KEY).ok());
        Snapshot {
            tree: Rc::new(saved.tree),
            place: saved.shown,
            known_until: moment.time,
            comparison: None,
            activity: Activity::Own,
            opened,
            playback: Playback { playhead: moment, ..Playback::default() },
            selection: Rc::new(Selection { mode, focus, ..Selection::default() }),
            own: None,
            is_edited: false,
        }
    }

    pub(super) fn has_commands(&self) -> bool {
        !self.tree.script(self.place).lines.is_empty()
    }
}

// With `Eq`, `Rc` compares pointers first.
impl Eq for Snapshot {}

impl Session {
    /// Whether there is something to undo.
    pub fn can_undo(&self) -> bool {
        !self.history.undo.is_empty()
    }

    /// Whether there is something to redo.
    pub fn can_redo(&self) -> bool {
        !self.history.redo.is_empty()
    }

    /// Records the state before a change of the document.
    pub(super) fn checkpoint(&mut self) {
        self.leave_variant();
        let mut snapshot = self.snapshot();
        // Otherwise undo would continue a compound action that was interrupted.
        snapshot.playback.queue.clear();
        let History { undo, redo } = Rc::make_mut(&mut self.history);
        redo.clear();
        undo.push(Rc::new(snapshot));
        if undo.len() > UNDO_STEPS {
            undo.remove(0);
        }
        self.notice = None;
    }

    pub(super) fn undo(&mut self) {
        let is_done = self.travel(|it| [&mut it.undo, &mut it.redo]);
        self.say(if is_done { say::act::UNDONE } else { say::act::NOTHING_TO_UNDO }.into(), false);
    }

    pub(super) fn redo(&mut self) {
        let is_done = self.travel(|it| [&mut it.redo, &mut it.undo]);
        let text = if is_done { say::controls::REDONE } else { say::controls::NOTHING_TO_REDO };
        self.say(text.into(), false);
    }

    /// Restores the top of one stack, and pushes the current state onto the other.
    fn travel(&mut self, stacks: fn(&mut History) -> [&mut Vec<Rc<Snapshot>>; 2]) -> bool {
        let current = self.snapshot();
        let [from, to] = stacks(Rc::make_mut(&mut self.history));
        let Some(snapshot) = from.pop() else { return false };
        to.push(Rc::new(current));
        self.restore(&snapshot);
        true
    }

    /// The open run and what is shown of it.
    pub fn snapshot(&self) -> Snapshot {
        let Document { tree, place, run, comparison, activity, opened } =
            Document::clone(&self.document);
        let (playback, selection) = (self.playback.clone(), self.selection.clone());
        let (own, is_edited) = (self.own.clone(), self.is_edited);
        let comparison = comparison.map(|it| (it.place, it.is_first, it.variant));
        let known_until = run.known_until();
        Snapshot {
            tree,
            place,
            known_until,
            comparison,
            activity,
            opened,
            playback,
            selection,
            own,
            is_edited,
        }
    }

    pub(super) fn restore(&mut self, snapshot: &Snapshot) {
        let (tree, place) = (snapshot.tree.clone(), snapshot.place);
        let run = SharedRun::play_beyond(tree.script(place), snapshot.known_until);
        let comparison = snapshot.comparison.map(|(other, is_first, variant)| {
            if let Some(variant) = variant {
                return Comparison::with_variant(&tree, place, variant);
            }
            let run =
                if other == place { run.clone() } else { SharedRun::play(tree.script(other)) };
            Comparison { place: other, run, is_first, variant }
        });
        let (activity, opened) = (snapshot.activity.clone(), snapshot.opened);
        // The mode belongs to a document, and is not a change of it.
        if opened != self.document.opened {
            self.selection_mut().show_mode(snapshot.selection.mode);
        }
        self.document = Rc::new(Document { tree, place, run, comparison, activity, opened });
        // An action that was still playing runs on to its result.
        let playing = snapshot.playback.playing && snapshot.playback.outcome.is_some();
        self.playback =
            Playback { playing, speed: self.playback.speed, ..snapshot.playback.clone() };
        (self.own, self.is_edited) = (snapshot.own.clone(), snapshot.is_edited);
        let selection = self.selection_mut();
        selection.focus = snapshot.selection.focus.clone();
        (selection.pick, selection.why) = (None, None);
    }
}

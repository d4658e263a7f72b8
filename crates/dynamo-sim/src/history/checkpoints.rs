//! Checkpoints of a run, so that neither seeking nor a changed script begins at the first event.

use dynamo_core::Shared;

use crate::script::{Revision, Script};
use crate::time::Moment;
use crate::view::View;
use crate::world::World;

/// Records between two checkpoints, at first.
pub(super) const CHECKPOINT_EVERY: usize = 1_000;
/// Records between two checkpoints after a change before the first checkpoint: another change is
/// likely to follow.
pub(super) const CHECKPOINT_EVERY_AFTER_COMMAND: usize = 100;
/// The most checkpoints of a run. Beyond it, every second one is dropped.
const MOST_CHECKPOINTS: usize = 64;
/// About how many bytes they may take. Beyond it, every second one is dropped, too.
const CHECKPOINT_BYTES: usize = 32 << 20;

/// Copies of the world and the view along a run, in order. Seeking, and playing a changed
/// script, begin at the last one before the place.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    kept: Vec<Checkpoint>,
    /// Records between two checkpoints.
    every: usize,
    bytes: usize,
}

#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    /// Records before it.
    pub records: usize,
    /// Shared between a run and those that branch from it later.
    pub state: Shared<(World, View)>,
    /// The script that this world follows. That of the run may have been revised since.
    script: Shared<Script>,
    bytes: usize,
}

impl Checkpoint {
    /// The world there, for a script whose run is the same up to there.
    pub(crate) fn world(&self, script: &Script) -> Option<World> {
        let revision = Revision::between(&self.script, script)?;
        let mut world = self.state.0.clone();
        world.revise(&revision);
        Some(world)
    }
}

impl Checkpoints {
    pub(crate) fn new(every: usize) -> Self {
        Checkpoints { kept: Vec::new(), every, bytes: 0 }
    }

    /// Whether a run with this many records should get the next one.
    pub(crate) fn is_due(&self, records: usize) -> bool {
        records >= self.kept.last().map_or(0, |last| last.records) + self.every
    }

    /// Whether a change after this many records should get one. That replaces the one of the
    /// previous change, unless that was due anyway.
    pub(crate) fn make_room_at_change(&mut self, records: usize) -> bool {
        let mut earlier = self.kept.iter().rev().map(|checkpoint| checkpoint.records);
        let last = earlier.next().unwrap_or(0);
        if records < last + CHECKPOINT_EVERY_AFTER_COMMAND {
            return false;
        }
        let was_due = last >= earlier.next().unwrap_or(0) + self.every;
        if let Some(replaced) = self.kept.pop_if(|_| !was_due) {
            self.bytes -= replaced.bytes;
        }
        true
    }

    /// The last one that has at most this many records before it.
    pub(crate) fn before(&self, records: usize) -> Option<&Checkpoint> {
        let count = self.kept.partition_point(|checkpoint| checkpoint.records <= records);
        self.kept[..count].last()
    }

    /// Adds a copy behind the others.
    pub(crate) fn add(&mut self, records: usize, script: Shared<Script>, world: World, view: View) {
        let bytes = world.weight() + view.weight(self.kept.last().map(|last| &last.state.1));
        self.bytes += bytes;
        let state = Shared::new((world, view));
        self.kept.push(Checkpoint { records, state, script, bytes });
        while self.kept.len() > MOST_CHECKPOINTS
            || (self.bytes > CHECKPOINT_BYTES && self.kept.len() > 1)
        {
            self.every *= 2;
            let mut second = false;
            self.kept.retain(|_| {
                second = !second;
                !second
            });
            self.bytes = self.kept.iter().map(|checkpoint| checkpoint.bytes).sum();
        }
    }

    /// The last one whose world has not reached a moment.
    pub(crate) fn earlier_than(&self, moment: Moment) -> Option<&Checkpoint> {
        self.kept.iter().rfind(|checkpoint| checkpoint.state.0.moment() < moment)
    }

    /// The checkpoints with at most this many records before them.
    pub(crate) fn up_to(&self, records: usize) -> Checkpoints {
        let kept = self.kept.iter().take_while(|checkpoint| checkpoint.records <= records);
        let kept: Vec<Checkpoint> = kept.cloned().collect();
        let bytes = kept.iter().map(|checkpoint| checkpoint.bytes).sum();
        Checkpoints { kept, every: self.every, bytes }
    }
}

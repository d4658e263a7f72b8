//! The second run of a comparison: another branch, or the same one under another setting.

use dynamo_lab::health::variant::Variant;
use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::{Command, Moment};

use crate::trace::shared::SharedRun;

/// The second run of a comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// Its branch.
    pub place: Place,
    /// The run of that branch.
    pub run: SharedRun,
    /// Whether it is drawn before the shown run.
    pub is_first: bool,
    /// The changed setting, if the two are the same branch with different settings. Commands then
    /// go to both, and the changed run always stays the second one.
    pub variant: Option<Variant>,
}

impl Comparison {
    /// Simulates a branch, under the variant if there is one.
    pub(super) fn of(
        tree: &BranchTree,
        place: Place,
        is_first: bool,
        variant: Option<Variant>,
    ) -> Self {
        let script = tree.script(place);
        let run = SharedRun::play(variant.map(|it| it.apply(&script)).unwrap_or(script));
        Comparison { place, run, is_first, variant }
    }

    /// Gives a variant the command that has been added to the branch at `place`.
    pub(super) fn follow(&mut self, place: Place, at: Moment, command: &Command) {
        let Some(variant) = self.variant else { return };
        self.place = place;
        if !variant.overrides(command) {
            self.run = self.run.with_command(at, command.clone());
        }
    }
}

//! A document without its runs: traces are large, and the scripts reproduce them.

use std::rc::Rc;

use dynamo_sim::Time;
use dynamo_sim::history::{BranchTree, Place};

use super::comparison::Comparison;
use super::labels::Labelling;
use super::step_ids::StepIds;
use super::unapplied::Unapplied;
use super::{Contents, Document, Identity, simulate};
use crate::commands::what_if::WhatIf;
use crate::document::activity::Activity;

/// A document that is put aside. Of its run, it keeps the time up to which that was simulated.
pub(crate) type Shelved = Contents<Time, (Place, bool, Option<WhatIf>)>;

impl Shelved {
    /// The user's own run as it was stored, which is not simulated until it is restored.
    pub(crate) fn own(tree: BranchTree, place: Place, known_until: Time, opened: u32) -> Self {
        let (tree, activity) = (Rc::new(tree), Activity::Own);
        let identity = Identity { is_work: true, ..Identity::new(opened) };
        let labelling = Rc::new(Labelling::of(&tree, place, &activity));
        let step_ids = Rc::new(StepIds::new(&tree));
        let unapplied = Unapplied::default();
        Shelved {
            tree,
            place,
            run: known_until,
            comparison: None,
            activity,
            opened,
            is_edited: false,
            identity,
            labelling,
            step_ids,
            unapplied,
        }
    }

    /// Simulates its runs again.
    pub(crate) fn restore(&self) -> Document {
        let Shelved {
            tree,
            place,
            run,
            comparison,
            activity,
            opened,
            is_edited,
            identity,
            labelling,
            step_ids,
            unapplied,
        } = self.clone();
        let run = simulate(tree.script(place), run, &activity);
        let comparison = comparison.and_then(|(other, is_first, variant)| match variant {
            None => Some(Comparison::of_branch(&tree, other, is_first)),
            Some(premise) => Comparison::of_premise(&tree, place, &premise).ok(),
        });
        let document = Document(Contents {
            tree,
            place,
            run,
            comparison,
            activity,
            opened,
            is_edited,
            identity,
            labelling,
            step_ids,
            unapplied,
        });
        document.label_versions();
        document
    }
}

impl Document {
    /// Puts it aside.
    pub(crate) fn shelve(&self) -> Shelved {
        let Contents {
            tree,
            place,
            run,
            comparison,
            activity,
            opened,
            is_edited,
            identity,
            labelling,
            step_ids,
            unapplied,
        } = self.0.clone();
        let comparison = comparison.map(|it| (it.place, it.is_first, it.variant));
        let run = run.known_until();
        Shelved {
            tree,
            place,
            run,
            comparison,
            activity,
            opened,
            is_edited,
            identity,
            labelling,
            step_ids,
            unapplied,
        }
    }
}

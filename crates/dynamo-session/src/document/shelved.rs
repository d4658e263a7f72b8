//! A document without its runs: traces are large, and the scripts reproduce them.

use std::rc::Rc;

use dynamo_sim::Time;
use dynamo_sim::history::{BranchTree, Place};

use super::labels::Labelling;
use super::step_ids::StepIds;
use super::unapplied::Unapplied;
use super::{Contents, Document, Identity, work_at_once};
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

    /// Simulates its runs again, from where they part from those of the open document.
    pub(crate) fn restore(&self, open: &Document) -> Document {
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
        let run = open.run.revised(tree.script(place), run, work_at_once(&activity));
        let mut document = Document(Contents {
            tree,
            place,
            run,
            // The second run resumes from this one, and then replaces it.
            comparison: open.comparison.clone(),
            activity,
            opened,
            is_edited,
            identity,
            labelling,
            step_ids,
            unapplied,
        });
        document.0.comparison = comparison.and_then(|(other, is_first, variant)| match variant {
            None => Some(document.other_branch(other, is_first)),
            Some(what_if) => document.varied(&what_if).ok(),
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

//! A document as a file or a link, and the script of a new one.

use dynamo_analysis::overview::Mode;
use dynamo_sim::history::link::Link;
use dynamo_sim::history::recorded::Recorded;
use dynamo_sim::history::{Bookmark, BranchTree, Saved};
use dynamo_sim::{Script, Setup, Time};

use super::Document;
use crate::selection::opening::plain_mode;
use crate::tour::examples;
use crate::trace::shared::SharedRun;

/// The horizon of a new run.
const FRESH_RUN: Time = Time(10_000_000);

/// A run without commands.
pub(crate) fn fresh(setup: Setup) -> Saved {
    extensible(Script { until: Some(FRESH_RUN), ..Script::new(setup) })
}

/// A run to which later commands are added, instead of making branches.
pub(crate) fn extensible(script: Script) -> Saved {
    Saved { tree: BranchTree::begin(script.clone()), ..script.into() }
}

/// The mode in which a script opens.
pub(crate) fn default_mode(script: &Script, has_key: bool) -> Mode {
    examples::of(script)
        .and_then(|it| it.staging)
        .map_or(plain_mode(script, has_key), |it| it.arrangement.mode)
}

impl Document {
    /// The script with its branches. It does not hash the trace, so it is cheap.
    pub(crate) fn unrecorded(&self, bookmark: Bookmark) -> Saved {
        let tree = BranchTree::clone(&self.tree);
        Saved { tree, shown: self.place, bookmark: Some(bookmark), recorded: None }
    }

    /// What a saved file contains.
    pub fn saved(&self, bookmark: Bookmark) -> Saved {
        Saved { recorded: recording(&self.run), ..self.unrecorded(bookmark) }
    }

    /// A link to one of its runs, without the other branches.
    pub(crate) fn link(&self, run: &SharedRun, bookmark: Bookmark) -> Link {
        Link { script: self.linked_script(run), bookmark: Some(bookmark), recorded: recording(run) }
    }

    /// The script of a link to one of its runs.
    pub(crate) fn linked_script(&self, run: &SharedRun) -> Script {
        let mut script = run.get().script().clone();
        if let Some(title) = self.title().filter(|_| !self.is_as_described()) {
            script.about = vec![format!("# {title}")];
        }
        script
    }
}

/// The recording of a partial run would differ from its replay.
fn recording(run: &SharedRun) -> Option<Recorded> {
    (!run.is_partial()).then(|| Recorded::of(&run.get()))
}

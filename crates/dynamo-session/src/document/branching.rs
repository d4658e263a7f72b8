//! Keeps an inserted step inside its branch. Students' results are stored under a hash of the
//! original's text, so not even its times may move.

use std::rc::Rc;

use dynamo_sim::history::{BranchError, BranchTree, Place, Saved};
use dynamo_sim::script::Line;
use dynamo_sim::{Command, Moment, Script};

use super::{Document, Edit};
use crate::trace::order;
use crate::trace::refusal::Refusal;
use crate::words;

/// The tree in which one run has the lines of a script. All runs share the end, so that stays.
fn with_lines(
    tree: &BranchTree,
    place: Place,
    script: Script,
) -> Result<(BranchTree, Place), Refusal> {
    let script = Script { lines: script.lines, ..tree.script(place) };
    // Delayed lines are stored twice, which can exceed the limits of a file.
    let fits = |(tree, shown): &(BranchTree, Place)| {
        let saved = Saved { tree: tree.clone(), shown: *shown, bookmark: None, recorded: None };
        saved.to_string().parse::<Saved>().is_ok()
    };
    tree.rewritten(place, script)
        .filter(fits)
        .ok_or_else(|| words::unfit(BranchError::TooManyActs).into())
}

/// Like [`BranchTree::act`], but a branch also grows ahead of its parent's lines that it has only delayed.
pub(super) fn act(
    tree: &mut BranchTree,
    place: Place,
    at: Moment,
    command: Command,
) -> Result<Place, BranchError> {
    let is_leaf = tree.branches().iter().all(|branch| branch.parent != place);
    if let Some(branch) = tree.branch(place).filter(|branch| is_leaf && at < branch.last()) {
        let commands = |lines: &[Line]| -> Vec<Command> {
            lines.iter().filter_map(order::timed).map(|(_, command)| command).collect()
        };
        let mut script = tree.script(place);
        let index = script.insert(at, command.clone());
        let inherited = commands(&tree.script(branch.parent).lines);
        if inherited.ends_with(&commands(&script.lines[index + 1..]))
            && let Ok((grown, shown)) = with_lines(tree, place, script)
            && shown == place
        {
            *tree = grown;
            return Ok(place);
        }
    }
    tree.act(place, at, command)
}

impl Document {
    /// Takes over a tree that only has further branches. That is no edit, and the shown run stays.
    pub(crate) fn take_branches(&mut self, tree: Rc<BranchTree>) {
        let old = self.clone();
        self.0.tree = tree;
        self.inherit_ids_in_all_runs(&old);
    }

    /// After commands were inserted into `old`, gives all runs but the shown one their times back.
    pub(crate) fn confine(&mut self, old: &Document) -> Result<(), Refusal> {
        let mut others = old.tree.places().into_iter().filter(|(place, _)| *place != self.place);
        if others.all(|(place, _)| self.tree.script(place) == old.tree.script(place)) {
            return Ok(());
        }
        let (mut tree, mut place) = (BranchTree::clone(&old.tree), old.place);
        let added = self.tree.branches().get(tree.branches().len());
        if let Some((at, command)) = added.and_then(|branch| order::timed(branch.lines.first()?)) {
            place = tree.fork(place, at, command).map_err(words::unfit)?;
        }
        let (tree, place) = with_lines(&tree, place, self.tree.script(self.place))?;
        let delayed = self.clone();
        self.apply(Edit::Replace(tree, place))?;
        self.inherit_ids_in_all_runs(old);
        self.inherit_ids_in_shown_run(&delayed);
        Ok(())
    }

    /// Gives the shown branch the lines that another document shows.
    pub(crate) fn take_lines(&mut self, other: &Document) -> Result<(), Refusal> {
        let (tree, place) = with_lines(&self.tree, self.place, other.tree.script(other.place))?;
        self.apply(Edit::Replace(tree, place))?;
        self.inherit_ids_in_shown_run(other);
        Ok(())
    }
}

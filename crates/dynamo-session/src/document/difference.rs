//! Names the change between two states of a document, for Undo and Redo.

use dynamo_explain::steps;
use dynamo_sim::script::Line;
use itertools::Itertools;

use super::Document;
use super::activity::Activity;

/// Further steps are only counted, so that the name fits one line.
const MOST_NAMED: usize = 2;

impl Document {
    /// The change that has led here from an earlier state: `crash n3`.
    pub(crate) fn change_since(&self, earlier: &Document) -> Option<String> {
        let (run, old_run) = (self.run.get(), earlier.run.get());
        let (new, old) = (run.script(), old_run.script());
        let is_same_document = self.identity.handle == earlier.identity.handle;
        let name = if !is_same_document
            && matches!(self.activity, Activity::Own)
            && new.lines.is_empty()
        {
            "new cluster"
        } else if !is_same_document && self.opened != earlier.opened {
            "opening another run"
        } else if new.setup != old.setup {
            "changing the setup"
        } else if self.tree.branches().len() < earlier.tree.branches().len() {
            "deleting a branch"
        } else if new.lines.len() != old.lines.len() && !differ_by_a_block(&old.lines, &new.lines) {
            "editing the script"
        } else if new.lines.len() > old.lines.len() {
            return self.steps_missing_from(&old.lines);
        } else if new.lines.len() < old.lines.len() {
            return Some(format!("deleting {}", earlier.steps_missing_from(&new.lines)?));
        } else if new.lines != old.lines {
            "editing a step"
        } else if new.about != old.about {
            "editing the title or description"
        } else if new.closing != old.closing {
            "editing a question"
        } else {
            return None;
        };
        Some(name.into())
    }

    /// The labels of the steps in the one block of commands that a shorter script lacks.
    fn steps_missing_from(&self, fewer: &[Line]) -> Option<String> {
        let run = self.run.get();
        let lines = &run.script().lines;
        let common = common_commands(lines.iter().zip(fewer));
        let added = common..common + lines.len() - fewer.len();
        let steps = self.run.index().steps.all().iter();
        let mut own =
            steps.filter(|step| steps::lines(run.trace(), step).any(|line| added.contains(&line)));
        let name = |step| {
            let (new, old): (Vec<usize>, Vec<usize>) =
                steps::lines(run.trace(), step).partition(|line| added.contains(line));
            // Commands of one instant share a step, whose name would include the earlier ones.
            match (&new[..], old.is_empty()) {
                ([line], false) => run.script().setup.quote_command(&lines[*line].command),
                _ => step.name(&run),
            }
        };
        let named = own.by_ref().take(MOST_NAMED).map(name).join(", ");
        match own.count() {
            0 => Some(named).filter(|named| !named.is_empty()),
            more => Some(format!("{named} and {more} more")),
        }
    }
}

/// Whether one script is the other with consecutive commands added.
fn differ_by_a_block(one: &[Line], other: &[Line]) -> bool {
    let before = common_commands(one.iter().zip(other));
    let after = common_commands(one.iter().rev().zip(other.iter().rev()));
    before + after >= one.len().min(other.len())
}

/// How many pairs, from the first one on, have the same command.
fn common_commands<'a>(pairs: impl Iterator<Item = (&'a Line, &'a Line)>) -> usize {
    pairs.take_while(|(one, other)| one.command == other.command).count()
}

//! Changes, deletes and moves steps. The later steps keep their order, notes and branches.

use dynamo_explain::steps::{RunStep, lines};
use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::script::Line;
use dynamo_sim::{Command, Moment, Script};
use itertools::Itertools;

use super::revision::BRANCHES_STAY;
use super::{Document, Edit};
use crate::commands::forms::numbered;
use crate::course::loose_notes::Lifted;
use crate::trace::order::{self, Turn, next_millisecond, start, turns};
use crate::trace::problems::{no_longer_apply, refusals, refused};
use crate::trace::refusal::Refusal;
use crate::trace::shared::SharedRun;

/// A document after a change of its steps.
#[derive(Debug)]
pub(crate) struct Rearranged {
    /// The result.
    pub document: Document,
    /// Whether it has lost its other branches, and so must not replace the old document.
    pub is_new: bool,
    /// What the change has broken or deleted.
    pub notices: Vec<String>,
    /// The step to show.
    pub step: Option<usize>,
}

impl Document {
    /// Gives other commands to a step of the `listed` run. Those missing at the end are deleted,
    /// and further ones get the time of its last line, as the nodes of `crash n1 n2` do.
    pub(crate) fn with_commands(
        &self,
        listed: &SharedRun,
        index: usize,
        commands: &[Command],
    ) -> Result<Rearranged, Refusal> {
        let step = &listed.index().steps.all()[index];
        let own: Vec<usize> = lines(listed.get().trace(), step).collect();
        let (changed_lines, deleted_lines) = own.split_at(commands.len().min(own.len()));
        let (replacements, additions) = commands.split_at(changed_lines.len());
        // A request takes time, so whatever is added to it has to wait in a step of its own.
        let has_request = commands.iter().any(|command| command.request().is_some());
        if !additions.is_empty() && (own.is_empty() || has_request) {
            return Err("Remove the added line. To insert a step, select the step before it and choose Add steps.".into());
        }
        let after_last_line = own.iter().max().map_or(0, |last| last + 1);
        let added_lines = after_last_line..after_last_line + additions.len();
        let mut result = self.rearranged(&|next| {
            let mut script = next.tree.trunk().clone();
            for (line, command) in changed_lines.iter().zip(replacements) {
                let old = &mut script.lines[*line].command;
                *old = numbered(&self.tree, command, old);
            }
            for (line, command) in added_lines.clone().zip(additions.iter().cloned()) {
                let trigger = script.lines[line - 1].trigger.clone();
                script.lines.insert(line, Line { comments: Vec::new(), trigger, command });
            }
            let mut indices = 0..;
            script.lines.retain(|_| indices.next().is_some_and(|it| !deleted_lines.contains(&it)));
            next.isolate(script)?;
            next.reflow(turns(listed), step.start)
        })?;
        let is_edited = |line| changed_lines.contains(&line) || added_lines.contains(&line);
        if let Some(it) = refusals(&result.document.run).iter().find(|it| is_edited(it.line)) {
            return Err(refused(it).into());
        }
        if commands.is_empty() && result.notices.is_empty() {
            let name = step.name(&self.run.get());
            result.notices.push(format!("Deleted “{name}”. Undo restores it."));
        }
        Ok(Rearranged { step: index.checked_sub(usize::from(commands.is_empty())), ..result })
    }

    /// Lets a step of the `listed` run trade places with its neighbour.
    pub(crate) fn with_move(
        &self,
        listed: &SharedRun,
        index: usize,
        other: usize,
    ) -> Option<Rearranged> {
        let (run, steps) = (listed.get(), listed.index().steps.all());
        let (to, moved) = (start(listed, &steps[index.min(other)])?, &steps[index.max(other)]);
        let commands: Vec<_> = lines(run.trace(), moved)
            .filter_map(|it| order::timed(&run.script().lines[it]))
            .collect();
        // `turns` may simulate further.
        drop(run);
        let (first, last) = (commands.first()?.0, commands.last()?.0);
        let offset = |at: Moment| at.time.since(first.time);
        let by = next_millisecond(to.time + offset(last)).since(to.time);
        let later = |at: Moment| Moment { time: at.time + by, ..at };
        let result = self.rearranged(&|next| {
            next.apply(Edit::Postpone(vec![(to, by)]))?;
            for (at, command) in &commands {
                if let Some(line) = next.line_of(later(*at), command) {
                    next.apply(Edit::Advance(line, Moment { time: to.time + offset(*at), ..to }))?;
                }
            }
            let mut kept = turns(listed);
            kept.retain(|it| it.at != first && it.at != to);
            kept.iter_mut().filter(|it| it.at > to).for_each(|it| it.at = later(it.at));
            let index = kept.partition_point(|it| it.at < to);
            kept.splice(index..index, [to, later(to)].map(Turn::patient));
            next.reflow(kept, to)
        });
        let (result, is_given) = (result.ok()?, |step: &RunStep| !step.commands.is_empty());
        let rank = steps[..other].iter().filter(|it| is_given(it)).count();
        let step = result.document.run.index().steps.all().iter().positions(is_given).nth(rank);
        Some(Rearranged { step, ..result })
    }

    /// Replaces the tree with a single run.
    pub(super) fn isolate(&mut self, script: Script) -> Result<(), Refusal> {
        let tree = if self.tree.is_begun() { BranchTree::begin } else { BranchTree::new };
        let whole = self.clone();
        self.apply(Edit::Replace(tree(script), Place::Trunk))?;
        self.inherit_ids_in_shown_run(&whole);
        Ok(())
    }

    /// `change` gets the shown run without the other branches, and so cannot affect them.
    pub(super) fn rearranged(
        &self,
        change: &dyn Fn(&mut Document) -> Result<(), Refusal>,
    ) -> Result<Rearranged, Refusal> {
        let (mut document, (script, notes)) = (self.clone(), Lifted::off(&self.run));
        document.isolate(script)?;
        change(&mut document)?;
        let new = document.run.clone();
        let (script, missing) = notes.put_back(&new);
        document.apply(Edit::Annotate(Box::new(script)))?;
        document.keep_solutions(self)?;
        let mut is_new = false;
        if !self.tree.branches().is_empty() {
            let script = document.run.get().script().clone();
            let until = self.run.get().script().until;
            let end = new.index().steps.all().last().map(|it| it.end.time);
            // All branches share the end, so it moves only if it must.
            let whole =
                self.with_branches(if until > end { Script { until, ..script } } else { script });
            is_new = whole.is_none();
            let (tree, place) =
                whole.unwrap_or_else(|| (BranchTree::clone(&document.tree), Place::Trunk));
            let isolated = std::mem::replace(&mut document, self.clone());
            document.apply(Edit::Replace(tree, place))?;
            document.inherit_ids_in_shown_run(&isolated);
        }

        let (mut rejected, known) = (refusals(&new), refusals(&self.run));
        rejected.retain(|it| known.iter().all(|other| other.act != it.act));
        let mut notices = Vec::new();
        notices.extend(is_new.then(|| BRANCHES_STAY.into()));
        notices.extend((!rejected.is_empty()).then(|| no_longer_apply(&rejected)));
        notices.extend(missing);
        Ok(Rearranged { document, is_new, notices, step: None })
    }
}

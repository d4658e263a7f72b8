//! Changes, deletes and moves steps.

use dynamo_core::Duration;
use dynamo_scene::steps::lines;
use dynamo_sim::script::Trigger;
use dynamo_sim::{Command, Moment, Place, Script, Tree};

use super::Session;
use crate::run::commands::forms::numbered;
use crate::run::course::loose_notes::{Lifted, LooseNote};
use crate::run::document::Edit;
use crate::run::document::revision::BRANCHES_STAY;
use crate::run::trace::order::{self, Way, boundaries, next_millisecond, start};
use crate::run::trace::problems::{no_longer_apply, refusals, refused};

impl Session {
    /// The commands of the step with this index.
    pub fn step_commands(&self, index: usize) -> Vec<Command> {
        order::commands(&self.document.run, index)
    }

    /// The state after a step has got other commands. Those that are missing at the end are deleted.
    ///
    /// # Errors
    ///
    /// The reason why one of them is rejected.
    pub fn with_commands(&self, index: usize, commands: &[Command]) -> Result<Session, String> {
        let (old, before) = (&self.document.run, self.step_commands(index));
        let Some(step) = old.index().steps.all().get(index).filter(|_| commands != before) else {
            return Ok(self.clone());
        };
        if commands.len() > before.len() {
            return Err("Remove the added line. To insert a step, select the step before it and choose Add steps.".into());
        }
        let own: Vec<usize> = lines(old.get().trace(), step).collect();
        let mut next = self.rearranged(&mut |next| {
            let mut script = next.document.tree.trunk().clone();
            for (line, command) in own.iter().zip(commands) {
                let old = &mut script.lines[*line].command;
                *old = numbered(&self.document.tree, command, old);
            }
            let mut indices = 0..;
            script
                .lines
                .retain(|_| indices.next().is_some_and(|it| !own[commands.len()..].contains(&it)));
            next.isolate(script);
            next.reflow(boundaries(old), step.start);
        });
        let is_own = |line| own[..commands.len()].contains(line);
        if let Some(it) = refusals(&next.document.run).iter().find(|it| is_own(&it.line)) {
            return Err(refused(it));
        }
        if commands.is_empty() && next.notice.is_none() {
            next.say(format!("Deleted “{}”. Undo restores it.", step.label), false);
        }
        next.show_step(index.checked_sub(usize::from(commands.is_empty())), self);
        Ok(next)
    }

    /// The step that one would trade places with.
    pub fn neighbour(&self, index: usize, way: Way) -> Option<usize> {
        order::neighbour(&self.document.run, index, way)
    }

    /// The state after a step has traded places with its neighbour.
    pub fn with_move(&self, index: usize, way: Way) -> Option<Session> {
        let (old, other) = (&self.document.run, self.neighbour(index, way)?);
        let steps = old.index().steps.all();
        let (to, moved) = (start(old, &steps[index.min(other)])?, &steps[index.max(other)]);
        let timed = |line: usize| match old.get().script().lines[line].trigger {
            Trigger::At(at) => Some((at, old.get().script().lines[line].command.clone())),
            Trigger::When(_) => None,
        };
        let commands: Vec<_> = lines(old.get().trace(), moved).filter_map(timed).collect();
        let (first, last) = (commands.first()?.0, commands.last()?.0);
        let offset = |at: Moment| at.time.since(first.time);
        let by: Duration = next_millisecond(to.time + offset(last)).since(to.time);
        let later = |at: Moment| Moment { time: at.time + by, ..at };
        let mut next = self.rearranged(&mut |next| {
            next.change(Edit::Postpone(to, by));
            for (at, command) in &commands {
                if let Some(line) = next.document.line_of(later(*at), command) {
                    let new = Moment { time: to.time + offset(*at), ..to };
                    next.change(Edit::Advance(line, new));
                }
            }
            let mut kept = boundaries(old);
            kept.retain(|it| *it != first && *it != to);
            kept.iter_mut().filter(|it| **it > to).for_each(|it| *it = later(*it));
            let index = kept.partition_point(|it| *it < to);
            kept.splice(index..index, [to, later(to)]);
            next.reflow(kept, to);
        });
        let rank = steps[..other].iter().filter(|it| !it.commands.is_empty()).count();
        let run = next.document.run.clone();
        let all = run.index().steps.all().iter().enumerate();
        let shown = all.filter(|it| !it.1.commands.is_empty()).nth(rank);
        next.show_step(shown.map(|it| it.0), self);
        Some(next)
    }

    /// The state after the user has deleted a note whose step is missing.
    pub fn without_note(&self, note: &LooseNote) -> Session {
        let (mut next, mut script) = (self.clone(), self.document.own_run().get().script().clone());
        note.remove(&mut script);
        next.checkpoint();
        next.change(Edit::Annotate(Box::new(script)));
        next
    }

    fn show_step(&mut self, index: Option<usize>, before: &Session) {
        self.pause_at(Moment::default());
        index.into_iter().for_each(|it| self.go_to(it));
        self.follow_look(before.step_look());
        self.sync_comparison();
    }

    /// Replaces the tree with a single run.
    fn isolate(&mut self, script: Script) {
        let tree = if self.document.tree.is_begun() { Tree::begin } else { Tree::new };
        self.change(Edit::Replace(tree(script), Place::Trunk));
    }

    /// The state after a change of the lines, with a notice about what it has broken. `change` gets
    /// the shown run without the other branches, and so cannot affect them.
    fn rearranged(&self, change: &mut dyn FnMut(&mut Session)) -> Session {
        let mut next = self.clone();
        next.checkpoint();
        next.leave_text();
        let (whole, old) = (next.document.clone(), next.document.run.clone());
        let (script, notes) = Lifted::off(&old);
        next.isolate(script);
        change(&mut next);
        let new = next.document.run.clone();
        let (script, missing) = notes.put_back(&new);
        next.change(Edit::Annotate(Box::new(script.clone())));
        let mut told = Vec::new();
        if !whole.tree.branches().is_empty() {
            let (alone, until) = (next.document.tree.clone(), old.get().script().until);
            let end = new.index().steps.all().last().map(|it| it.end.time);
            // All branches share the end, so it moves only if it must.
            let script = if until > end { Script { until, ..script } } else { script };
            next.document = whole;
            let (tree, place) = next.document.with_branches(script).unwrap_or_else(|| {
                next.detach();
                told.push(BRANCHES_STAY.into());
                (Tree::clone(&alone), Place::Trunk)
            });
            next.change(Edit::Replace(tree, place));
            next.note_own();
        }

        let (mut rejected, known) = (refusals(&new), refusals(&old));
        rejected.retain(|it| known.iter().all(|other| other.act != it.act));
        told.extend((!rejected.is_empty()).then(|| no_longer_apply(&rejected)));
        told.extend(missing);
        if !told.is_empty() {
            next.say(told.join(" "), false);
        }
        next.into_work()
    }
}

//! The changes of a document.

use std::mem::swap;
use std::rc::Rc;

use dynamo_core::{Change, Duration, Ring, Strategy};
use dynamo_explain::steps::notes::Note;
use dynamo_sim::history::{BranchError, BranchTree, Place};
use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::{Command, Moment, Script, Time};

use super::comparison::Comparison;
use super::{Contents, Document, branching, work_at_once};
use crate::commands::what_if::WhatIf;
use crate::document::activity::Activity;
use crate::selection::arrangement::Arrangement;
use crate::trace::preparation;
use crate::trace::problems::{refusals, refused};
use crate::trace::refusal::Refusal;
use crate::words;

/// More commands than this are simulated in one replay instead of one after the other.
const FEW: usize = 2;

/// A change of the script, of the run that is shown, or of the comparison.
#[derive(Clone, Debug)]
pub enum Edit {
    /// Adds commands. In the past, that starts a branch. Fails if the simulator rejects one.
    Add(Vec<(Moment, Command)>),
    /// Adds them to the shown run itself, also in its past. The other branches stay as they are.
    Insert(Vec<(Moment, Command)>),
    /// Adds comments to the line with this index, which has just been added.
    Comment(usize, Vec<String>),
    /// Takes over the title and the comments of a copy of the shown script.
    Annotate(Box<Script>),
    /// Moves the line with this index to an earlier moment.
    Advance(usize, Moment),
    /// Delays the commands from each of these moments on, in turn and in all branches; see
    /// `Document::confine`.
    Postpone(Vec<(Moment, Duration)>),
    /// Replaces the tree, and shows this run of it.
    Replace(BranchTree, Place),
    /// Gives an edited run this activity, and a new number so that forms reset.
    Adopt(Activity, u32),
    /// Shows another branch.
    Show(Place),
    /// Renames a branch.
    Rename(usize, String),
    /// Drops a branch and all that branch from it.
    Drop(usize),
    /// Compares the shown run with another branch.
    Compare(Place),
    /// Compares the shown run with itself under other settings.
    Vary(WhatIf),
    /// Swaps two compared branches. A variant is no branch, and stays the second run.
    Swap,
    /// Ends the comparison.
    Part,
}

impl Document {
    /// Applies a change.
    ///
    /// # Errors
    ///
    /// Why it is impossible. The document is then unchanged.
    pub fn apply(&mut self, edit: Edit) -> Result<(), Refusal> {
        let mut next = self.clone();
        next.0.is_edited |= matches!(
            edit,
            Edit::Add(_)
                | Edit::Insert(_)
                | Edit::Annotate(_)
                | Edit::Advance(..)
                | Edit::Postpone(..)
                | Edit::Replace(..)
                | Edit::Adopt(..)
        );
        let is_annotation = matches!(edit, Edit::Annotate(_));
        match edit {
            Edit::Add(commands) => {
                next.add(&commands)?;
                next.follow_added_steps(self);
            }
            Edit::Insert(commands) => {
                next.insert(&commands)?;
                next.inherit_ids_in_all_runs(self);
            }
            Edit::Comment(line, comments) => {
                let mut script = self.run.get().script().clone();
                script.lines[line].comments.extend(comments);
                next.annotate(&script);
            }
            Edit::Annotate(mut script) => {
                self.activity.mark_title(&mut script);
                next.0.run = self.run.copy();
                next.annotate(&script);
            }
            Edit::Advance(line, to) => {
                next.advance(line, to)?;
                next.inherit_ids_in_all_runs(self);
            }
            Edit::Postpone(delays) => {
                let mut tree = BranchTree::clone(&self.tree);
                for (from, by) in delays {
                    tree.postpone(from, by);
                }
                next.replace(tree, self.place);
            }
            Edit::Replace(tree, place) => {
                next.replace(tree, place);
                next.inherit_ids_in_all_runs(self);
            }
            Edit::Adopt(activity, opened) => (next.0.activity, next.0.opened) = (activity, opened),
            Edit::Show(place) => next.show(place),
            // The trunk has this name in every list.
            Edit::Rename(_, name) if name.trim() == "Original run" => {
                return Err(words::unfit(BranchError::Name).into());
            }
            Edit::Rename(index, name) => {
                Rc::make_mut(&mut next.0.tree).rename(index, &name).map_err(words::unfit)?;
                next.follow_renamed_run(Place::Branch(index), self);
            }
            Edit::Drop(index) => {
                next.drop_branch(index);
                next.forget_dropped_runs();
            }
            Edit::Compare(place) => next.compare(place),
            Edit::Vary(what_if) => {
                next.0.comparison = Some(self.varied(&what_if)?);
                if let Some(why) = next.why_variant_cannot_follow() {
                    return Err(why.into());
                }
            }
            Edit::Swap => next.swap(),
            Edit::Part => next.0.comparison = None,
        }
        preparation::check_uninterrupted()?;
        // Commands in the tour or in a lesson are part of taking it.
        let is_guided = next.is_lesson() || next.activity.chapter().is_some() && !is_annotation;
        if !is_guided && !self.identity.is_presented && next.tree != self.tree {
            next.0.identity.is_work = true;
            next.0.unapplied.is_only_work = false;
        }
        next.label_versions();
        *self = next;
        Ok(())
    }

    /// The index of a branch in the list of all.
    pub fn row(&self, place: Place) -> Option<usize> {
        self.tree.places().iter().position(|(other, _)| *other == place)
    }

    /// Whether the run can be replayed with hashed tokens. No membership change turns an evenly spaced
    /// token into a hashed one.
    pub fn can_rehash(&self, ring: &Ring) -> bool {
        let script = self.tree.trunk();
        // The replay drops changes of tokens, and would drop their captions with them.
        let loses_text = self.has_own_text() && script.lines.iter().any(changes_tokens);
        ring.layout().even
            && matches!(ring.strategy(), Strategy::RandomRanges { .. })
            && !loses_text
            && self.tree.branches().is_empty()
            && self.study().is_none()
            && self.comparison.is_none()
    }

    /// The change that notes a mode and a view on the step that has just begun, if it needs one.
    pub(crate) fn noting(&self, arrangement: Arrangement, now: Moment) -> Option<Edit> {
        if self.is_lesson()
            || (arrangement.mode, arrangement.view) == (self.activity.base_arrangement().mode, None)
        {
            return None;
        }
        let mut note = Note::default();
        arrangement.note(&mut note);
        let has_begun = |line: &Line| matches!(line.trigger, Trigger::At(at) if at <= now);
        let line = self.run.get().script().lines.iter().rposition(has_begun)?;
        Some(Edit::Comment(line, note.comments(None)))
    }

    fn add(&mut self, commands: &[(Moment, Command)]) -> Result<(), Refusal> {
        for (at, command) in commands {
            let Contents { tree, place, run, comparison, .. } = &mut self.0;
            *place = branching::act(Rc::make_mut(tree), *place, *at, command.clone())
                .map_err(words::unfit)?;
            comparison.iter_mut().for_each(|other| other.follow(*place, *at, command));
            if commands.len() <= FEW {
                *run = run.with_command(*at, command.clone());
            }
        }
        if let Some((last, _)) = commands.last().filter(|_| commands.len() > FEW) {
            let known = self.run.known_until().max(last.time);
            self.0.run = self.run.revised(self.tree.script(self.place), known, u64::MAX);
        }
        self.check_accepted(commands)
    }

    fn insert(&mut self, commands: &[(Moment, Command)]) -> Result<(), Refusal> {
        let mut script = self.tree.script(self.place);
        for (at, command) in commands {
            script.insert(*at, command.clone());
        }
        let Some((tree, place)) = self.with_branches(script) else {
            // If a command is at fault, the simulator says why.
            return self.add(commands).and(Err(words::unfit(BranchError::TooManyActs).into()));
        };
        self.replace(tree, place);
        self.check_accepted(commands)
    }

    /// Fails if the simulator has rejected one of the commands that were just added.
    fn check_accepted(&self, commands: &[(Moment, Command)]) -> Result<(), Refusal> {
        let refusals = refusals(&self.run);
        let mut lines = commands.iter().filter_map(|(at, command)| self.line_of(*at, command));
        let own = lines.find_map(|line| refusals.iter().find(|it| it.line == line));
        own.map_or(Ok(()), |it| Err(refused(it).into()))
    }

    /// The index of the last line that gives a command at a moment.
    pub(crate) fn line_of(&self, at: Moment, command: &Command) -> Option<usize> {
        let is_it = |line: &Line| line.trigger == Trigger::At(at) && line.command == *command;
        self.run.get().script().lines.iter().rposition(is_it)
    }

    fn advance(&mut self, index: usize, to: Moment) -> Result<(), Refusal> {
        let mut script = self.tree.script(self.place);
        let line = script.lines.remove(index);
        let index = script.insert(to, line.command);
        script.lines[index].comments = line.comments;
        let (tree, place) = match self.tree.branches() {
            [] => (BranchTree::begin(script), Place::Trunk),
            _ => self.tree.rewritten(self.place, script).ok_or("A “when” line cannot be moved.")?,
        };
        self.replace(tree, place);
        Ok(())
    }

    fn annotate(&mut self, script: &Script) {
        let tree = Rc::make_mut(&mut self.0.tree);
        for (old, new) in self.0.run.get().script().lines.iter().zip(&script.lines) {
            if old.comments != new.comments {
                tree.comment(self.0.place, old, new.comments.clone());
            }
        }
        if script.about != tree.trunk().about {
            *tree = tree.titled(script.about.clone());
        }
        if script.closing != tree.trunk().closing {
            tree.set_closing(script.closing.clone());
        }
        self.run.annotate(script);
    }

    /// Replays the shown run and its comparison from a changed tree.
    fn replace(&mut self, new: BranchTree, shown: Place) {
        let has_same_places = new.branches().len() == self.tree.branches().len();
        self.0.run = self.run.revised(new.script(shown), self.run.known_until(), u64::MAX);
        self.0.tree = Rc::new(new);
        self.0.place = shown;
        self.0.comparison = self.comparison.as_ref().and_then(|other| match &other.variant {
            Some(what_if) => self.varied(what_if).ok(),
            None => has_same_places.then(|| self.other_branch(other.place, other.is_first)),
        });
    }

    fn show(&mut self, shown: Place) {
        let work = work_at_once(&self.activity);
        self.0.run = self.run.revised(self.tree.script(shown), Time::ZERO, work);
        self.0.place = shown;
        if let Some(what_if) = self.variant() {
            self.0.comparison = self.varied(what_if).ok();
        }
    }

    fn drop_branch(&mut self, index: usize) {
        let old = self.0.clone();
        // The new tree, the new place of a branch, and whether that branch survives.
        let dropped = |place: Place| {
            let mut tree = BranchTree::clone(&old.tree);
            let moved = tree.drop_branch(index, place);
            let survives = tree.script(moved) == old.tree.script(place);
            (tree, moved, survives)
        };
        let (tree, place, survives) = dropped(old.place);
        (self.0.tree, self.0.place) = (Rc::new(tree), place);
        self.0.comparison = self.0.comparison.take().and_then(|comparison| {
            let (_, other, survives) = dropped(comparison.place);
            let are_two = other != place || comparison.variant.is_some();
            (survives && are_two).then_some(Comparison { place: other, ..comparison })
        });
        if !survives {
            self.show(place);
        }
    }

    fn compare(&mut self, place: Place) {
        let is_first = self.row(place) < self.row(self.place);
        self.0.comparison = Some(self.other_branch(place, is_first));
    }

    fn swap(&mut self) {
        let Contents { place, run, comparison: Some(other), .. } = &mut self.0 else { return };
        if other.variant.is_some() {
            return;
        }
        swap(place, &mut other.place);
        swap(run, &mut other.run);
        other.is_first = !other.is_first;
    }
}

fn changes_tokens(line: &Line) -> bool {
    matches!(line.command, Command::Membership { change: Change::Strategy(_), .. })
}

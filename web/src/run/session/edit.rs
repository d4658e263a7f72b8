//! Edits and deletes steps, and shows each in the mode and view that it remembers.

use dynamo_scene::steps::lines;
use dynamo_scene::steps::notes::{Note, anchors};
use dynamo_sim::script::Line;
use dynamo_sim::{Command, Tree};

use super::Session;
use super::order::boundaries;
use crate::run::document::Edit;
use crate::run::look::Look;
use crate::run::problems::{no_longer_apply, refusals, refused};
use crate::run::tab::Tab;

/// What can be changed about a step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepEdit {
    /// Its commands. Those that are missing at the end are deleted.
    pub commands: Vec<Command>,
    /// Its caption, mode and view.
    pub note: Note,
}

impl Session {
    /// The step with this index, as it is now.
    pub fn step_edit(&self, index: usize) -> Option<StepEdit> {
        let (run, steps) = (self.document.run.get(), self.document.run.index().steps.all());
        let step = steps.get(index)?;
        let commands = lines(run.trace(), step).map(|it| run.script().lines[it].command.clone());
        Some(StepEdit { commands: commands.collect(), note: Note::of(&run, steps, step) })
    }

    /// The state after an edit of a step.
    ///
    /// # Errors
    ///
    /// The reason why one of its commands is rejected.
    pub fn with_edit(&self, index: usize, edit: StepEdit) -> Result<Session, String> {
        let mut next = self.clone();
        next.checkpoint();
        let (old, StepEdit { commands, mut note }) = (next.document.clone(), edit);
        let steps = old.run.index().steps.all();
        let (Some(step), Some(before)) = (steps.get(index), next.step_edit(index)) else {
            return Ok(self.clone());
        };
        if commands.len() > before.commands.len() {
            return Err("Remove the added line. To insert a step, close this form and act at the end of the step before it.".into());
        }
        note.text = note.text.replace(char::is_control, " ").trim().into();
        let (mut tree, mut place) = (Tree::clone(&old.tree), old.place);
        let own: Vec<usize> = lines(old.run.get().trace(), step).collect();
        if note != before.note {
            let run = old.run.get();
            for (line, target) in anchors(&run, steps, step) {
                let line = &run.script().lines[line];
                let mut comments = line.comments.clone();
                comments.retain(|it| Note::parse(it).is_none_or(|it| it.0 != target));
                comments.extend(std::mem::take(&mut note).comment(target));
                tree.comment(place, line, comments);
            }
        }
        let script = tree.script(place);
        for (position, line) in own.iter().map(|it| &script.lines[*it]).enumerate() {
            let command = commands.get(position).map(|it| numbered(&tree, it, &line.command));
            place =
                tree.replace(place, line, command.map(|command| Line { command, ..line.clone() }));
        }
        if tree == *old.tree {
            return Ok(self.clone());
        }
        next.change(Edit::Replace(tree, place));
        let mut shown = Some(index);
        if commands != before.commands {
            next.reflow(boundaries(&old.run), step.start);
            let (mut new, known) = (refusals(&next.document.run), refusals(&old.run));
            if let Some(it) = new.iter().find(|it| own[..commands.len()].contains(&it.line)) {
                return Err(refused(it));
            }
            new.retain(|it| known.iter().all(|other| other.act != it.act));
            if !new.is_empty() {
                next.say(no_longer_apply(&new), false);
            } else if commands.is_empty() {
                next.say(format!("Deleted “{}”. Undo restores it.", step.label), false);
            }
            shown = index.checked_sub(usize::from(commands.is_empty()));
        }
        next.pause_at(if shown.is_some() { step.start } else { Default::default() });
        shown.into_iter().for_each(|it| next.go_to(it));
        next.follow_look(self.step_look());
        next.sync_comparison();
        Ok(next)
    }

    /// The look of the steps that remember none.
    pub fn base_look(&self) -> Look {
        let activity = &self.document.activity;
        let chapter = activity.chapter().map(|it| it.row().mode);
        Look::of(activity.staging().map(|it| it.look.mode).or(chapter).unwrap_or_default())
    }

    pub(super) fn current_step(&self) -> Option<usize> {
        self.document.run.index().steps.current(self.playhead())
    }

    /// What the current step remembers. An automatic step otherwise looks like the one before it.
    pub fn step_look(&self) -> Option<Look> {
        let (run, steps) = (self.document.run.get(), self.document.run.index().steps.all());
        for step in steps[..=self.current_step()?].iter().rev() {
            let note = Note::of(&run, steps, step);
            let view = Tab::named(&note.view);
            if note.mode.is_some() || view.is_some() {
                let mode = note.mode.unwrap_or(self.base_look().mode);
                return Some(Look { view, ..Look::of(view.map_or(mode, |it| it.mode(mode))) });
            } else if !step.commands.is_empty() {
                break;
            }
        }
        None
    }

    /// Between steps that look alike, the user's own choice stays.
    pub(super) fn follow_look(&mut self, before: Option<Look>) {
        let look = self.step_look();
        if look != before && !self.document.is_lesson() && self.selection.why.is_none() {
            let look =
                Look { enlarged: self.selection.enlarged, ..look.unwrap_or(self.base_look()) };
            self.selection_mut().show(look);
        }
    }

    /// Notes the mode and the view on the step that the user has just begun.
    pub(super) fn remember_look(&mut self) {
        let (mode, view, now) = (self.mode(), self.selection.view, self.playhead());
        if self.document.is_lesson() || (mode, view) == (self.base_look().mode, None) {
            return;
        }
        let note = Note {
            mode: Some(mode),
            view: view.map(Tab::name).unwrap_or_default(),
            ..Note::default()
        };
        let is_new =
            |it: &Line| matches!(it.trigger, dynamo_sim::script::Trigger::At(at) if at <= now);
        let index = self.document.run.get().script().lines.iter().rposition(is_new);
        if let Some((index, comment)) = index.zip(note.comment(None)) {
            self.change(Edit::Comment(index, comment));
        }
    }
}

/// A request keeps its number while it keeps its client, or else gets one that no branch uses.
fn numbered(tree: &Tree, command: &Command, old: &Command) -> Command {
    let mut command = command.clone();
    if let Command::Operation(it) = &mut command {
        let client = it.request.client;
        let free = || tree.places().iter().map(|it| tree.script(it.0).next_operation(client)).max();
        let kept = old.request().filter(|it| it.client == client).map(|it| it.operation);
        it.request.operation = kept.or_else(free).unwrap_or(1);
    }
    command
}

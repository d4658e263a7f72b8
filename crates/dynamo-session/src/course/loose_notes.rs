//! Keeps the notes of automatic steps through edits. Such a note only says which command its step
//! follows, so it could pass to a similar step, or be left without one.

use dynamo_explain::steps::RunStep;
use dynamo_explain::steps::notes::{Note, Target, anchors};
use dynamo_sim::Script;

use crate::trace::shared::SharedRun;

/// A caption or a question whose step does not happen. It stays in the script until the step returns.
#[derive(Clone, Debug, PartialEq)]
pub struct LooseNote {
    line: usize,
    target: Target,
    note: Note,
}

fn automatic(run: &SharedRun) -> impl Iterator<Item = &RunStep> {
    run.index().steps.all().iter().filter(|it| it.commands.is_empty())
}

fn has_step(run: &SharedRun, line: usize, target: Target) -> bool {
    let mut steps = automatic(run).filter(|step| Some(step.kind) == target.map(|it| it.0));
    steps.any(|step| {
        anchors(&run.get(), run.index().steps.all(), step).any(|it| it == (line, target))
    })
}

fn has_text(note: &Note) -> bool {
    !note.text.is_empty() || !note.question.is_empty()
}

impl LooseNote {
    /// The notes of a run whose step no longer happens.
    pub fn all(run: &SharedRun) -> Vec<LooseNote> {
        let mut all = Vec::<LooseNote>::new();
        for (line, source) in run.get().script().lines.iter().enumerate() {
            for (target, note) in source.comments.iter().filter_map(|it| Note::parse(it)) {
                if let Some(known) =
                    all.iter_mut().find(|it| (it.line, it.target) == (line, target))
                {
                    known.note.text = format!("{} {}", known.note.text, note.text).trim().into();
                    known.note.question.extend(note.question);
                } else if target.is_some() && !has_step(run, line, target) {
                    all.push(LooseNote { line, target, note });
                }
            }
        }
        all.retain(|it| has_text(&it.note));
        all
    }

    /// The question, or else the caption.
    pub fn text(&self) -> &str {
        self.note
            .question
            .first()
            .map(|it| &it.1)
            .filter(|it| !it.is_empty())
            .unwrap_or(&self.note.text)
    }

    /// Removes it from a copy of its run's script.
    pub fn remove(&self, script: &mut Script) {
        if let Some(line) = script.lines.get_mut(self.line) {
            line.comments.retain(|it| Note::parse(it).is_none_or(|it| it.0 != self.target));
        }
    }
}

/// The notes of a run's automatic steps, while its lines are being rearranged.
pub(crate) struct Lifted<'a> {
    old: &'a SharedRun,
    notes: Vec<(Option<&'a RunStep>, LooseNote)>,
}

/// The comment that travels with a line in place of the note with this index.
fn mark(index: usize) -> String {
    format!("#{}", "@".repeat(index + 1))
}

/// The automatic steps of a run that do what this one does.
fn similar<'a>(run: &'a SharedRun, step: &RunStep) -> Vec<&'a RunStep> {
    automatic(run).filter(|it| (it.kind, &it.nodes) == (step.kind, &step.nodes)).collect()
}

impl<'a> Lifted<'a> {
    /// The script with marks in place of the notes, and the notes.
    pub(crate) fn off(old: &'a SharedRun) -> (Script, Self) {
        let (run, steps) = (old.get(), old.index().steps.all());
        let (mut script, mut notes) = (run.script().clone(), Vec::new());
        for step in automatic(old) {
            let note = Note::of(&run, steps, step);
            if let Some((line, target)) =
                anchors(&run, steps, step).next().filter(|_| note != Note::default())
            {
                Note::default().write(&mut script, &run, steps, step);
                notes.push((Some(step), LooseNote { line, target, note }));
            }
        }
        notes.extend(LooseNote::all(old).into_iter().map(|it| (None, it)));
        for (index, (_, note)) in notes.iter().enumerate() {
            note.remove(&mut script);
            script.lines[note.line].comments.push(mark(index));
        }
        (script, Lifted { old, notes })
    }

    /// The script of the changed run with the notes, and a notice if any has lost its step.
    pub(crate) fn put_back(self, new: &SharedRun) -> (Script, Option<String>) {
        let (run, all) = (new.get(), new.index().steps.all());
        let mut script = run.script().clone();
        let mut taken = Vec::new();
        let mut missing_steps = Vec::new();
        let mut is_text_lost = false;
        for (index, (step, LooseNote { target, note, .. })) in self.notes.into_iter().enumerate() {
            let mark = mark(index);
            let line = script.lines.iter().position(|it| it.comments.contains(&mark));
            line.into_iter().for_each(|it| script.lines[it].comments.retain(|it| *it != mark));
            let is_free =
                |it: &&RunStep| !taken.contains(&it.id) && anchors(&run, all, it).next().is_some();
            let is_marked = |it: &&RunStep| anchors(&run, all, it).next() == line.zip(Some(target));
            let is_new = |step: &&RunStep| {
                Some(step.kind) == target.map(|it| it.0)
                    && similar(new, step).len() > similar(self.old, step).len()
            };
            let same = match step.map(|it| (it, similar(self.old, it), similar(new, it))) {
                Some((step, before, after)) if before.len() == after.len() => {
                    before.iter().position(|it| *it == step).map(|it| after[it])
                }
                Some((_, _, after)) => after.into_iter().find(is_marked),
                None => automatic(new)
                    .find(is_marked)
                    .or_else(|| automatic(new).filter(is_free).find(is_new)),
            };
            if let Some(same) = same.filter(is_free) {
                taken.push(same.id);
                note.write(&mut script, &run, all, same);
            } else if has_text(&note) {
                let is_kept =
                    set_aside(&mut script, new, line.unwrap_or(0), target, &note).is_some();
                if !is_kept {
                    is_text_lost = true;
                } else if let Some(step) = step {
                    missing_steps.push(step);
                }
            }
        }
        if is_text_lost {
            return (script, Some("The texts went with the last step. Undo restores them.".into()));
        }
        (script, missing_notice(&missing_steps))
    }
}

/// The notice about steps that had a text and no longer happen, if there are any.
fn missing_notice(steps: &[&RunStep]) -> Option<String> {
    match steps {
        [] => None,
        [step] => Some(format!("“{}” no longer happens. Its text is kept.", step.label)),
        _ => Some(format!(
            "{} steps with a text no longer happen. Their texts are kept.",
            steps.len()
        )),
    }
}

/// Writes a note above a line, with a target that no step and no other note has.
fn set_aside(
    script: &mut Script,
    run: &SharedRun,
    line: usize,
    old: Target,
    note: &Note,
) -> Option<()> {
    let (comments, (kind, count)) = (&mut script.lines.get_mut(line)?.comments, old?);
    let is_noted =
        |target| comments.iter().filter_map(|it| Note::parse(it)).any(|it| it.0 == target);
    let mut targets = (count..=usize::MAX).map(|count| Some((kind, count)));
    let target = targets.find(|it| !is_noted(*it) && !has_step(run, line, *it))?;
    comments.extend(note.comments(target));
    Some(())
}

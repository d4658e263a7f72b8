//! An author's edits of the steps, their notes and the title, and trying the lesson that they make.

use dynamo_sim::history::Saved;
use dynamo_sim::{Command, Moment, Script};

use super::Teaching;
use crate::course::loose_notes::LooseNote;
use crate::course::outdated;
use crate::course::outline::{self, Outline};
use crate::course::study::Study;
use crate::document::activity::Activity;
use crate::document::rearrange::Rearranged;
use crate::document::unapplied::StepEdit;
use crate::document::{Document, Edit};
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::selection::arrangement::Arrangement;
use crate::tool::Tool;
use crate::trace::order::{self, Way};
use crate::trace::refusal::Refusal;
use crate::words;

/// A notice has room for so many warnings.
const MOST_WARNINGS: usize = 2;

/// Whether the list of steps is open, and edits the document itself.
pub(crate) fn has_list(playback: &Playback) -> bool {
    playback.overlays.tool() == Some(Tool::Steps) && !playback.document.is_lesson()
}

/// Opens a run as a list of steps. A list that is open is edited.
pub(crate) fn open_list(playback: &mut Playback, navigation: &mut Navigation, saved: Saved) {
    if has_list(playback) {
        let old = playback.document.outline();
        navigation.open_edited(playback, saved);
        change_outline(playback, navigation, &|new| new.keep_unused(&old), true);
    } else {
        navigation.open(playback, saved, Activity::Opened);
    }
    if playback.notice().is_some_and(|notice| notice.is_error) {
        playback.notices_mut().clear();
    }
    playback.overlays_mut().open_tool(Tool::Steps);
}

/// Gives the step with this index other commands, unless one of them is rejected.
pub(crate) fn replace_commands(
    playback: &mut Playback,
    navigation: &mut Navigation,
    index: usize,
    commands: &[Command],
) -> Result<(), Refusal> {
    let listed = playback.document.run.clone();
    if index >= listed.index().steps.all().len()
        || commands == playback.document.step_commands(index)
    {
        return Ok(());
    }
    let arrangement = playback.step_arrangement();
    begin_rearranging(playback, navigation);
    // A deleted step keeps its edit, for Undo to restore both.
    if !commands.is_empty() {
        playback.document_mut().set_step_edit(index, None);
    }
    let result = playback.document.with_commands(&listed, index, commands)?;
    adopt_rearranged(playback, navigation, result, arrangement);
    Ok(())
}

/// Keeps what is typed into a step and not applied yet.
pub(crate) fn type_in_step(
    playback: &mut Playback,
    navigation: &mut Navigation,
    index: usize,
    edit: Option<StepEdit>,
) {
    if playback.document.step_edit(index) != edit.as_ref() {
        playback.set_search(None);
        playback.interrupt();
        navigation.put_lesson_aside(playback);
        playback.document_mut().set_step_edit(index, edit);
    }
}

/// Lets a step trade places with its neighbour, if it can.
pub(crate) fn move_step(
    playback: &mut Playback,
    navigation: &mut Navigation,
    index: usize,
    way: Way,
) {
    let listed = playback.document.run.clone();
    let Some(neighbour) = order::neighbour(&listed, index, way) else { return };
    let arrangement = playback.step_arrangement();
    let before = (playback.clone(), navigation.clone());
    begin_rearranging(playback, navigation);
    match playback.document.with_move(&listed, index, neighbour) {
        Some(result) => adopt_rearranged(playback, navigation, result, arrangement),
        None => (*playback, *navigation) = before,
    }
}

fn begin_rearranging(playback: &mut Playback, navigation: &mut Navigation) {
    playback.set_search(None);
    playback.interrupt();
    navigation.checkpoint(playback);
    navigation.put_lesson_aside(playback);
}

/// Shows a document whose steps have changed. `arrangement` is that of the step that was shown.
fn adopt_rearranged(
    playback: &mut Playback,
    navigation: &mut Navigation,
    result: Rearranged,
    arrangement: Option<Arrangement>,
) {
    let Rearranged { mut document, is_new, notices, step } = result;
    if is_new {
        navigation.detach(playback);
        navigation.note_own(playback);
    }
    *document.identity_mut() = playback.document.identity;
    document.identity_mut().is_work = true;
    playback.rewrite(|old| *old = document);
    if !notices.is_empty() {
        playback.notices_mut().say(notices.join(" "));
    }
    playback.pause_at(Moment::default());
    if let Some(step) = step {
        playback.go_to_step(step);
    }
    playback.show_step_arrangement(arrangement);
}

/// Changes the texts, questions and arrangements of the steps. An edit that `continues` the last one
/// is reverted by the same Undo.
pub(crate) fn change_outline(
    playback: &mut Playback,
    navigation: &mut Navigation,
    change: &dyn Fn(&mut Outline),
    continues: bool,
) {
    let old = playback.document.outline();
    let arrangement = playback.step_arrangement();
    let mut new = old.clone();
    change(&mut new);
    let script = new.annotated(&old, &playback.document.run);
    if script != *playback.document.run.get().script() {
        annotate(playback, navigation, script, continues);
        playback.pause();
        playback.show_step_arrangement(arrangement);
    }
}

pub(crate) fn set_title(
    playback: &mut Playback,
    navigation: &mut Navigation,
    title: &str,
    description: &str,
    continues: bool,
) {
    let about = outline::about(title, description);
    let script = Script { about, ..playback.document.run.get().script().clone() };
    annotate(playback, navigation, script, continues);
}

pub(crate) fn delete_note(playback: &mut Playback, navigation: &mut Navigation, note: &LooseNote) {
    let mut script = playback.document.run.get().script().clone();
    note.remove(&mut script);
    annotate(playback, navigation, script, false);
}

/// Takes over the title and the comments of a copy of the shown script.
fn annotate(playback: &mut Playback, navigation: &mut Navigation, script: Script, continues: bool) {
    if !continues {
        navigation.checkpoint(playback);
    }
    navigation.put_lesson_aside(playback);
    playback.edit(Edit::Annotate(Box::new(script)));
}

/// The warnings about the open lesson file. Students get none.
pub(crate) fn unused_lines(document: &Document) -> Vec<String> {
    let is_author = document.identity.is_work || document.identity.has_source;
    let text = document.study().and_then(|study| study.text.as_deref());
    text.filter(|_| is_author).map(words::unused_lines).unwrap_or_default()
}

/// Names the outdated steps and the unused lines of a lesson file that was just opened.
pub(crate) fn show_warnings(playback: &mut Playback) {
    let Some(text) = playback.document.custom_lesson().and_then(Study::source) else { return };
    let mut parts = Vec::from_iter(outdated::of_markdown(text));
    playback.document_mut().identity_mut().has_source = true;
    let unused = unused_lines(&playback.document);
    parts.extend(unused.iter().take(MOST_WARNINGS).cloned());
    if unused.len() > MOST_WARNINGS {
        parts.push(format!("Share lists all {} warnings.", unused.len()));
    }
    if !unused.is_empty() {
        playback.notices_mut().say_error(parts.join(" "));
    } else if !parts.is_empty() {
        playback.notices_mut().say(parts.join(" "));
    }
}

/// The lesson that the shown run makes, as a student begins it. The error says why it is not ready
/// for students, and which step that is about.
pub(crate) fn study_to_try(document: &Document) -> Result<Study, (Option<usize>, String)> {
    if let Some(obstacle) = document.outline().obstacle(&document.run) {
        return Err(obstacle);
    }
    let text = document.markdown();
    let lesson = text.parse().map_err(|error| (None, format!("{error}")))?;
    Ok(Study::custom(&text, lesson))
}

/// Returns from trying a lesson to its list of steps.
pub(crate) fn end_trial(playback: &mut Playback, navigation: &mut Navigation) {
    if let Some(list) = playback.document.identity.trial_of {
        navigation.revisit(playback, list);
        playback.overlays_mut().open_tool(Tool::Steps);
    }
}

impl Teaching {
    /// Opens the lesson that the open list of steps makes, without the results of an earlier trial.
    pub(crate) fn begin_trial(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        study: Study,
    ) {
        let list = playback.handle();
        self.grades.forget(&study);
        self.open_lesson(playback, navigation, study, 0);
        playback.document_mut().identity_mut().trial_of = Some(list);
    }
}

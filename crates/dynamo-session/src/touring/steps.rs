//! Takes the step that the tour suggests, and judges the reader's prediction about it.

use std::rc::Rc;

use dynamo_core::{RequestId, Versioning};
use dynamo_explain::steps::StepSubject;
use dynamo_sim::{Command, Script, View};

use super::rehearsal::{self, give};
use super::{Tour, suggestion};
use crate::commands::forms::PutOptions;
use crate::document::activity::Activity;
use crate::document::file::{extensible, fresh};
use crate::input::{UserInput, merging};
use crate::merge::Merging;
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::tool::Tool;
use crate::tour::chapter::Chapter;
use crate::tour::examples::Example;
use crate::tour::prediction::{Guess, Prediction};
use crate::tour::staged;
use crate::tour::suggestion::TourStep;
use crate::trace::order::{self, Way};
use crate::trace::refusal::Refusal;
use crate::trace::stops::Stop;
use crate::viewing::merge_table::open_merge;

/// Starts a chapter on a cluster of its own.
pub(super) fn begin_chapter(
    playback: &mut Playback,
    navigation: &mut Navigation,
    chapter: Chapter,
) {
    let about = vec![format!("# {}", chapter.title())];
    let script = Script { about, ..fresh((chapter.row().setup)()).script() };
    navigation.open(playback, extensible(script), Activity::Chapter(chapter, None));
    playback.overlays_mut().close_tool();
    playback.change_selection(|selection| selection.view = None);
    // The opening step is part of the chapter, and not something to undo.
    let opening = navigation.without_undo(|navigation| {
        navigation.all_or_nothing(playback, |playback, navigation| {
            Tour::default().take_next_step(playback, navigation, None)
        })
    });
    if let Err(refusal) = opening {
        playback.notices_mut().report(&refusal);
    }
}

/// Continues the open run as a chapter.
pub(super) fn continue_as_chapter(
    playback: &mut Playback,
    navigation: &mut Navigation,
    chapter: Chapter,
) {
    if playback.is_own() {
        navigation.detach(playback);
    }
    let example = playback.document.activity.example();
    playback.document_mut().set_activity(Activity::Chapter(chapter, example));
}

impl Tour {
    /// Takes the suggested step. Without an answer, its prediction is skipped.
    pub(super) fn take_next_step(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        answer: Option<usize>,
    ) -> Result<(), Refusal> {
        playback.skip_to_result();
        let Some(next) = suggestion(playback) else { return Ok(()) };
        // Time may have been running freely, but a step ends at its result.
        playback.pause();
        playback.show(next.arrangement(playback.selection.arrangement()));
        let predicted = next.prediction.zip(answer).map(|answered| (answered, playback.view()));
        // These two only complete a step that was paused or rewound.
        if !matches!(next.step, TourStep::Resume | TourStep::Advance) {
            self.forget_guess();
        }
        take(playback, navigation, next.step, next.chapter)?;
        playback.set_question(next.question);
        if let Some(((prediction, answer), before)) = predicted {
            self.forget_guess();
            if let Some(guess) = judge(playback, prediction, answer, &before) {
                self.set_guess(guess, navigation);
            }
        }
        Ok(())
    }
}

/// Compares an answer with the result of the step that has just begun in the cluster `before`.
fn judge(
    playback: &Playback,
    prediction: Prediction,
    answer: usize,
    before: &View,
) -> Option<Guess> {
    let result = playback.at_result();
    let key = playback.selection.focus.as_ref()?;
    let verdict = prediction.verdict(answer, before, &result.view(), key);
    Some(Guess { verdict, run: result.document.run.clone(), end: result.playhead() })
}

fn take(
    playback: &mut Playback,
    navigation: &mut Navigation,
    step: TourStep,
    chapter: Chapter,
) -> Result<(), Refusal> {
    match step {
        TourStep::Do(stages) => give(playback, navigation, UserInput::Stages(stages))?,
        TourStep::Preset(preset) => give(playback, navigation, preset.into())?,
        TourStep::AddKeys(count) => give(playback, navigation, UserInput::AddKeys(count))?,
        TourStep::Race => rehearsal::race(playback, navigation, 1, false)?,
        TourStep::RaceAgain => in_new_run(playback, navigation, |playback, navigation| {
            rehearsal::race(playback, navigation, 1, false)
        })?,
        TourStep::Repeat => in_new_run(playback, navigation, |playback, navigation| {
            rehearsal::race(playback, navigation, 2, true)
        })?,
        // In a new run, the coordinator suspects nobody and tries the put.
        TourStep::TimeOut => in_new_run(playback, navigation, time_out)?,
        TourStep::Timestamps => replay_with_timestamps(playback, navigation)?,
        TourStep::Merge(read) if playback.is_merging(read) => {
            if let Some(put) = merging::take_put(playback, &PutOptions::default())? {
                give(playback, navigation, put.into())?;
            }
        }
        TourStep::Merge(read) => open_union(playback, read),
        TourStep::Resume => resume(playback),
        TourStep::Advance => playback.advance(Way::Forward),
        TourStep::Enter(next) => begin_chapter(playback, navigation, next),
        TourStep::Open(example) => open_example(playback, navigation, example, chapter)?,
        TourStep::End => playback.overlays_mut().open_tool(Tool::Lessons),
    }
    Ok(())
}

/// Begins the chapter on quorums again with one more step, and makes that a single change to undo.
fn in_new_run(
    playback: &mut Playback,
    navigation: &mut Navigation,
    step: fn(&mut Playback, &mut Navigation) -> Result<(), Refusal>,
) -> Result<(), Refusal> {
    begin_chapter(playback, navigation, Chapter::Quorums);
    playback.skip_to_result();
    navigation.without_undo(|navigation| step(playback, navigation))
}

fn time_out(playback: &mut Playback, navigation: &mut Navigation) -> Result<(), Refusal> {
    let Some(key) = playback.preset_key() else { return Ok(()) };
    let commands = staged::timeout(&playback.view(), &key);
    give(playback, navigation, UserInput::Stages(vec![commands]))
}

/// Opens the merge table as the paper's cart would fill it, unless the user has begun to.
fn open_union(playback: &mut Playback, read: RequestId) {
    open_merge(playback, read);
    if let Some(draft) = playback.overlays.merging().and_then(Merging::union) {
        playback.overlays_mut().choose_in_merge(Rc::new(draft));
    }
}

/// Plays from the last command to its result.
fn resume(playback: &mut Playback) {
    playback.seek(playback.playhead().max(order::last_command(&playback.document.run)));
    let now = playback.playhead();
    let stop = playback.look_ahead(|run| Stop::resumed(run, now));
    playback.play_to_stop(stop);
}

fn open_example(
    playback: &mut Playback,
    navigation: &mut Navigation,
    example: Example,
    chapter: Chapter,
) -> Result<(), Refusal> {
    navigation.play_example(playback, example)?;
    continue_as_chapter(playback, navigation, chapter);
    // The tour has shown how a replica misses a write, so the example begins where that is over.
    let steps = playback.document.run.index().steps.all();
    if let Some(index) = steps.iter().position(|step| step.subject == StepSubject::Restart) {
        let arrangement = playback.selection.arrangement();
        playback.go_to_step(index);
        playback.show(arrangement);
        playback.play();
    }
    Ok(())
}

/// Repeats the chapter on conflicts under last write wins, and plays from the partition's end. It is
/// rehearsed on a copy without the reader's detours, because they may have no conflict.
fn replay_with_timestamps(
    playback: &mut Playback,
    navigation: &mut Navigation,
) -> Result<(), Refusal> {
    let mut copy = playback.clone();
    let mut unused = navigation.clone();
    begin_chapter(&mut copy, &mut unused, Chapter::Conflicts);
    let mut healed_at = copy.playhead();
    let mut last = Vec::new();
    while let Some(TourStep::Do(stages)) = suggestion(&copy).map(|next| next.step) {
        copy.skip_to_result();
        last.clone_from(&stages);
        give(&mut copy, &mut unused, UserInput::Stages(stages))?;
        if last == [[Command::Heal]] {
            healed_at = copy.playhead();
        }
    }
    copy.skip_to_result();
    // The last get also repairs a replica. Its repetition shows only what is left.
    give(&mut copy, &mut unused, UserInput::Stages(last))?;
    copy.skip_to_result();

    let mut script = copy.document.run.get().script().clone();
    script.setup.config.versions = Versioning::Newest;
    navigation.open(playback, extensible(script), Activity::Chapter(Chapter::Conflicts, None));
    playback.simulate_to(copy.playhead().time);
    playback.pause_at(healed_at);
    playback.play_to(copy.playhead());
    playback.begin_showing_steps_as_one();
    Ok(())
}

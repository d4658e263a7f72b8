//! Where Play, PageDown and PageUp lead the reader of a lesson.

use std::cmp::Ordering;

use dynamo_lessons::Act;
use dynamo_sim::Moment;

use super::study::Study;
use crate::trace::order::Way;

/// What a press does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Turn {
    /// The step to open, unless the open one stays.
    pub step: Option<usize>,
    /// What is then shown of it.
    pub phase: Phase,
}

/// How much of a step or a slide is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Its text or question.
    Start,
    /// Its run plays.
    Playing,
    /// Its result.
    End,
}

impl Phase {
    /// How a step opens on the way forward: a run to watch plays at once.
    pub(super) fn entering(study: &Study, step: usize) -> Phase {
        if study.is_watched(step) { Phase::Playing } else { Phase::Start }
    }
}

/// Where Play and PageDown lead at the end of a step.
fn play_next(study: &Study) -> Turn {
    let step = study.pages.step_after(study.step);
    Turn { step: Some(step), phase: Phase::entering(study, step) }
}

/// The button Next opens a step at its text. An interlude has none, and so plays at once.
pub(crate) fn next_button(study: &Study) -> Turn {
    let step = study.pages.step_after(study.step);
    let is_interlude = study.pages.interlude(step).is_some();
    Turn { step: Some(step), phase: if is_interlude { Phase::Playing } else { Phase::Start } }
}

/// In an interlude, the step to switch to, if any: the one under the playhead, or the next written
/// one once playback has reached the end.
pub(crate) fn follow(study: &Study, now: Moment, was_playing: bool) -> Option<usize> {
    let interlude = study.pages.interlude(study.step)?;
    let last = interlude.end - 1;
    let step = if was_playing && now >= study.ends(last) {
        // The end of the lesson has no picture, so a closing interlude stays on its last one.
        let is_closing = interlude.end == study.lesson.steps.len();
        if is_closing { last } else { interlude.end }
    } else if (study.begins(study.step)..=study.ends(study.step)).contains(&now) {
        study.step
    } else {
        (interlude.start..last).find(|step| now < study.ends(*step)).unwrap_or(last)
    };
    (step != study.step).then_some(step)
}

/// Play goes to the end of the step, and then on to the next one. It is an ordinary Play in an
/// exercise, or if the playhead is past the step.
pub(crate) fn play(study: &Study, now: Moment) -> Option<Turn> {
    match (&study.lesson.steps.get(study.step)?.act, now.cmp(&study.rest())) {
        (Act::Until(_), Ordering::Less) => Some(Turn { step: None, phase: Phase::Playing }),
        (Act::Until(_) | Act::Read, Ordering::Equal) => Some(play_next(study)),
        _ => None,
    }
}

/// PageDown plays the step, and then turns to the next. It leaves an exercise unsolved, because showing a
/// solution would cost their points.
pub(crate) fn page(study: &Study, way: Way, now: Moment, is_playing: bool) -> Turn {
    match way {
        Way::Back => {
            let before = study.pages.previous(study.step).unwrap_or(0);
            let is_written = study.pages.interlude(before).is_none();
            let has_played = study.plays(before) && before < study.step && is_written;
            Turn { step: Some(before), phase: if has_played { Phase::End } else { Phase::Start } }
        }
        Way::Forward if study.plays(study.step) && now < study.rest() => {
            Turn { step: None, phase: if is_playing { Phase::End } else { Phase::Playing } }
        }
        Way::Forward => play_next(study),
    }
}

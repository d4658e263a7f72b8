//! Where Play, PageDown and PageUp lead the reader of a lesson.

use std::cmp::Ordering;

use dynamo_lessons::Act;
use dynamo_sim::Moment;

use super::study::Study;
use crate::trace::order::Way;

/// What a press does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Turn {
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
    /// How a step opens on the way forward: it plays at once, unless it asks something.
    pub(super) fn entering(study: &Study, step: usize) -> Phase {
        if study.is_watched(step) { Phase::Playing } else { Phase::Start }
    }
}

fn next(study: &Study) -> Turn {
    Turn { step: Some(study.step + 1), phase: Phase::entering(study, study.step + 1) }
}

/// Play goes to the end of the step, and then on to the next one. It is an ordinary Play in an
/// exercise, or if the reader has left the step.
pub fn play(study: &Study, now: Moment) -> Option<Turn> {
    match (&study.lesson.steps.get(study.step)?.act, now.cmp(&study.ends(study.step))) {
        (Act::Until(_), Ordering::Less) => Some(Turn { step: None, phase: Phase::Playing }),
        (Act::Until(_) | Act::Read, Ordering::Equal) => Some(next(study)),
        _ => None,
    }
}

/// PageDown plays the step, and then turns to the next. It passes over exercises, because showing a
/// solution would cost their points.
pub fn page(study: &Study, way: Way, now: Moment, is_playing: bool) -> Turn {
    match way {
        Way::Back => {
            let before = study.step.saturating_sub(1);
            let has_played = study.plays(before) && before < study.step;
            Turn { step: Some(before), phase: if has_played { Phase::End } else { Phase::Start } }
        }
        Way::Forward if study.plays(study.step) && now < study.ends(study.step) => {
            Turn { step: None, phase: if is_playing { Phase::End } else { Phase::Playing } }
        }
        Way::Forward => next(study),
    }
}

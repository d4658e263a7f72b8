//! Turns and reveals the slides of a presented lesson. The deck decides what a click does.

use dynamo_lessons::Act;
use dynamo_sim::Moment;
use dynamo_sim::history::Place;

use super::Teaching;
use crate::course::lecture::{self, Click, Deck, Position, Presenter};
use crate::course::paging::Phase;
use crate::course::study::Study;
use crate::document::Document;
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::selection::step_view::StepView;
use crate::trace::order::Way;

impl Teaching {
    /// The slides of the lesson that is being presented.
    pub(crate) fn deck<'a>(&'a self, playback: &'a Playback) -> Option<Deck<'a>> {
        let lecture = self.presentation.lecture()?;
        let document = &playback.document;
        let reading = playback.reading();
        let has_acted = document.place != Place::Trunk;
        Some(Deck {
            presenter: lecture.presenter,
            study: document.followed_lesson()?,
            grades: &self.grades,
            now: playback.playhead(),
            is_playing: playback.player.is_playing(),
            solution: if reading.is_revealing() { &lecture.solution } else { &[] },
            is_solved: has_acted && self.is_solvable_slide(document) && reading.is_step_over(),
        })
    }

    /// Whether the slide is an exercise that can be solved on it, for its point.
    pub(crate) fn is_solvable_slide(&self, document: &Document) -> bool {
        let is_open = |study: &Study| study.is_at_exercise() && !study.is_revealed;
        self.presentation.lecture().is_some_and(|lecture| lecture.presenter == Presenter::Speaker)
            && document.followed_lesson().is_some_and(is_open)
    }

    pub(super) fn turn_slide(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        way: Way,
    ) {
        match self.deck(playback).and_then(|deck| deck.click(way)) {
            None => {}
            Some(Click::Reveal) => self.reveal(playback, navigation),
            Some(Click::Finish) => pause_at_stop(playback),
            Some(Click::Rewind(moment)) => playback.pause_at(moment),
            Some(Click::Open(position, phase)) => {
                self.open_slide(playback, navigation, position, phase)
            }
        }
    }

    pub(crate) fn open_slide(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        position: Position,
        phase: Phase,
    ) {
        self.show_slide(playback, navigation, position);
        if phase != Phase::Start {
            self.reveal(playback, navigation);
        }
        if phase == Phase::End {
            match self.deck(playback).and_then(|deck| deck.solution.last().copied()) {
                Some(end) => playback.pause_at(end),
                None => pause_at_stop(playback),
            }
        }
    }

    fn show_slide(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        (step, question): Position,
    ) {
        let Some(lecture) = self.presentation.lecture().cloned() else { return };
        let Some(study) = lecture.document.study() else { return };
        // Each slide starts from the lesson as it was opened, whatever the last slide has done.
        playback.document_mut().clone_from(&lecture.document);
        self.presentation.set_solution(Vec::new());
        let Some(step) = self.deck(playback).map(|deck| deck.permitted(step)) else { return };
        playback.forget_events();
        if study.practice.is_none() {
            self.turn_to(playback, navigation, step);
        }
        playback.document_mut().change_study(&|open| {
            open.step = step;
            open.question = question;
        });
        navigation.forget_undo();
        playback.notices_mut().clear();
        playback.change_screen(|overlays, selection| {
            selection.view = StepView::of(&study.lesson, step).tab_on_slide();
            selection.enlarged = None;
            overlays.close_tool();
            overlays.close_merge();
        });
    }

    /// Plays the slide's run, or the next step of its solution.
    pub(super) fn reveal(&mut self, playback: &mut Playback, navigation: &mut Navigation) {
        let document = playback.document.clone();
        let Some(study) = document.study() else { return };
        if !self.deck(playback).is_some_and(|deck| deck.can_reveal()) {
            return;
        }
        playback.document_mut().change_study(&|open| open.is_revealed = true);
        match study.lesson.steps.get(study.step).map(|step| &step.act) {
            Some(Act::Until(_)) if !playback.reading().is_step_over() => {
                self.play_step(playback, navigation)
            }
            Some(Act::Goal(_)) if study.is_revealed => {
                let next = self.deck(playback).and_then(|deck| deck.next_stop());
                play_solution_to(playback, next);
            }
            Some(Act::Goal(goal)) => {
                playback.overlays_mut().close_merge();
                self.show_solution(playback, navigation, study);
                let end = playback.player.stop().map_or(playback.playhead(), |stop| stop.end);
                let stops = lecture::solution_stops(&playback.document.run, goal, end);
                play_solution_to(playback, stops.first().copied());
                self.presentation.set_solution(stops);
            }
            _ => {}
        }
        navigation.forget_undo();
        playback.notices_mut().clear();
    }
}

fn play_solution_to(playback: &mut Playback, stop: Option<Moment>) {
    playback.pause_at(playback.playhead());
    if let Some(stop) = stop.filter(|stop| *stop > playback.playhead()) {
        playback.play_to(stop);
        playback.restart_caption();
    }
}

/// Pauses where playback is heading, or else where it is.
fn pause_at_stop(playback: &mut Playback) {
    let stop = playback.player.stop().filter(|_| playback.player.is_playing());
    playback.pause_at(stop.map_or(playback.playhead(), |stop| stop.end));
}

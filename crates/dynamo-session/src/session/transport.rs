//! The controls of the time bar, to which a lesson, a slide or the tour may give its own meaning.

use dynamo_analysis::pick::Pick;
use dynamo_sim::Moment;
use dynamo_sim::trace::{Condition, EventId};

use super::Session;
use crate::course::paging::Phase;
use crate::document::activity::Activity;
use crate::playback::Speed;
use crate::trace::order::Way;
use crate::trace::refusal::Refusal;
use crate::viewing::{explain, search};

/// A control of the time bar.
#[derive(Clone, Debug)]
pub enum Transport {
    /// Goes to a moment.
    Seek(Moment),
    /// Like `Seek`, but does not wait for a large run to be simulated that far.
    Aim(Moment),
    /// Goes to a record, and selects something if given.
    Show(EventId, Option<Pick>),
    /// Goes to the next event in this direction.
    Step(Way),
    /// Finishes the playing step, else plays the next one; or returns to the end of the previous one.
    Advance(Way),
    /// A presenter's press, which is always a whole step, also of a lesson or an explanation.
    Page(Way),
    /// Goes to the end of the step with this index.
    GoTo(usize),
    /// Goes to the start.
    Rewind,
    /// Starts or pauses playback.
    Toggle,
    /// Pauses playback.
    Pause,
    /// Sets the speed of playback.
    Speed(Speed),
    /// Runs on to the first event that fulfils a condition, slice by slice.
    RunUntil(Condition),
}

/// What continues by itself as real time passes.
#[derive(Clone, Debug)]
pub enum Clock {
    /// Plays on for so many milliseconds of real time.
    Tick(f64),
    /// Jumps to the next caption, for people who prefer reduced motion.
    Still,
    /// Continues the search for an event by one slice.
    SearchOn,
    /// Simulates one more slice of a large run.
    LoadOn,
}

impl Session {
    pub(super) fn control_transport(&mut self, action: Transport) -> Result<(), Refusal> {
        let Session { playback, navigation, teaching, .. } = self;
        let was_playing = playback.player.is_playing();
        playback.interrupt();
        match action {
            Transport::Seek(moment) => playback.pause_at(moment),
            Transport::Aim(moment) => playback.aim_at(moment),
            Transport::Show(id, pick) => playback.show_event(id, pick),
            Transport::Step(way) => playback.step_to_event(way),
            Transport::Advance(Way::Forward) if was_playing => playback.finish_motion(),
            Transport::Advance(way) if playback.chapter().is_none() => playback.advance(way),
            Transport::Advance(way) | Transport::Page(way) => self.page(way)?,
            Transport::GoTo(step) => playback.go_to_step(step),
            Transport::Rewind if teaching.deck(playback).is_some() => {
                teaching.open_slide(playback, navigation, (0, 0), Phase::Start);
            }
            Transport::Rewind => playback.pause_at(Moment::default()),
            Transport::Toggle if !was_playing => teaching.play(playback, navigation),
            Transport::Toggle | Transport::Pause => playback.pause(),
            Transport::Speed(speed) => playback.set_speed(speed),
            Transport::RunUntil(condition) => search::begin(playback, condition),
        }
        Ok(())
    }

    pub(super) fn follow_clock(&mut self, action: Clock) {
        match action {
            Clock::Tick(millis) => self.playback.play_on(Some(millis)),
            Clock::Still => self.playback.play_on(None),
            Clock::SearchOn => search::go_on(&mut self.playback),
            Clock::LoadOn => {
                let due = self.playback.load_on();
                self.reopen_loaded(due);
            }
        }
    }

    /// Applies Next or Back, as a presenter's clicker sends them.
    fn page(&mut self, way: Way) -> Result<(), Refusal> {
        let Session { playback, navigation, teaching, tour, .. } = self;
        if playback.overlays.why().is_some() {
            // After its last step, the explanation closes.
            if !explain::turn_why(playback, way) && way == Way::Forward {
                explain::leave_why(playback);
            }
            return Ok(());
        }
        match &playback.document.clone().activity {
            Activity::Lesson(study) => teaching.page(playback, navigation, study, way),
            Activity::Chapter(..) => tour.page(playback, navigation, way)?,
            _ => playback.advance(way),
        }
        Ok(())
    }

    /// Whether there is a further step. A slide deck moves on when there is none.
    pub fn has_step(&self, way: Way) -> bool {
        match (&self.document.activity, way) {
            _ if self.overlays.why().is_some() => true,
            (Activity::Lesson(_), _) if let Some(deck) = self.deck() => deck.click(way).is_some(),
            (Activity::Lesson(study), Way::Forward) => study.step < study.lesson.steps.len(),
            (Activity::Lesson(study), Way::Back) => study.step > 0,
            (Activity::Chapter(_, None), Way::Forward) => {
                self.suggestion().is_some_and(|next| !next.step.ends_chapter())
            }
            _ => self.has_step_of_run(way),
        }
    }
}

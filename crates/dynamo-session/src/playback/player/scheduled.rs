//! Follows the schedule, and makes a new one whenever the run, the stop, the playhead or the mode
//! has changed.

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_core::Duration;
use dynamo_sim::Moment;
use dynamo_sim::trace::EventId;

use super::authored::Authored;
use super::schedule::{Click, Schedule, Showing};
use super::speed::{Rate, STILL_FRAME};
use super::{Player, Preferences, Watched};
use crate::trace::shared::SharedRun;

/// A script is scheduled in parts of about so many cues and records, so that no frame stalls.
const MOST_CUES: usize = 32;
const MOST_RECORDS: usize = 10_000;
/// A part ends before a pause of this length, so that it splits no request.
const PAUSE: Duration = Duration::millis(50);

/// A schedule, and how much of it has been played.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Progress {
    schedule: Rc<Schedule>,
    end: Moment,
    /// The beat on screen, and its real time so far in milliseconds.
    beat: usize,
    elapsed: f64,
    /// What it is valid for.
    run: SharedRun,
    stop: Option<Moment>,
    playhead: Moment,
    watched: Watched,
}

impl Player {
    /// Makes what is playing an action of free play, which is quick once the user knows it.
    pub(crate) fn begin_click(&mut self, preferences: &Preferences) {
        self.click = self.stop().map(|_| Click { spent: 0.0, known: preferences.seen.len() });
        self.progress = None;
    }

    /// The moment after so much more real time, or else of the next still. There is none under a
    /// workload, or if nothing more happens.
    pub(super) fn follow_schedule(
        &mut self,
        runs: &[SharedRun],
        preferences: &mut Preferences,
        watched: &Watched,
        millis: Option<f64>,
    ) -> Option<Moment> {
        self.drop_outdated_schedule(&runs[0], watched);
        let mut progress =
            self.progress.take().or_else(|| self.plan(runs, preferences, watched))?;
        let first = progress.beat;
        let moment = match millis {
            Some(millis) => progress.play(millis, &mut self.rate),
            None => progress.next_still(),
        };
        for topic in
            progress.schedule.beats[first..progress.beat].iter().flat_map(|beat| &beat.topics)
        {
            if !preferences.seen.contains(topic) {
                Rc::make_mut(&mut preferences.seen).push(*topic);
            }
        }
        if let (Some(click), None) = (&mut self.click, moment) {
            click.spent += progress.schedule.share;
        }
        self.reading.show(progress.caption());
        if let (None, Some(last)) = (moment, progress.schedule.beats.last()) {
            self.reading.last_text = last.fixed_caption().map(String::from);
        }
        let playhead = moment.unwrap_or(progress.end).max(self.playhead());
        self.progress = moment.map(|_| Progress { playhead, ..progress });
        Some(playhead)
    }

    pub(super) fn drop_outdated_schedule(&mut self, run: &SharedRun, watched: &Watched) {
        self.progress = self.progress.take().filter(|progress| {
            progress.run.is_same_run(run)
                && progress.stop == self.stop().map(|stop| stop.end)
                && progress.playhead == self.playhead()
                && progress.watched == *watched
        });
    }

    pub(super) fn plan(
        &self,
        runs: &[SharedRun],
        preferences: &Preferences,
        watched: &Watched,
    ) -> Option<Progress> {
        let (run, start) = (&runs[0], self.playhead());
        if run.index().loads.at(start).is_some_and(|workload| !watched.is_batch(workload))
            || self.is_live(run)
        {
            return None;
        }
        let stop = self.stop().map(|stop| stop.end);
        let is_action = self.stop().is_some_and(|stop| !stop.awaited.is_empty());
        let goal = stop.or_else(|| runs.iter().filter_map(|run| last_event(run, start)).max())?;
        let part = if is_action { None } else { end_of_part(run, start) };
        // A step of a script can choose a mode that draws what this one would skip.
        let may_skip = !is_action && self.click.is_none() && !watched.shows_every_step();
        let command = if may_skip { next_command(run, start) } else { None };
        let end = [part, command, run.index().loads.next_start(start)]
            .into_iter()
            .flatten()
            .fold(goal, Ord::min);
        if end <= start {
            return None;
        }
        let showing = Showing {
            runs,
            watched,
            start,
            end,
            authored: &Authored::due(run, self.reading.shown_until(start), end, stop),
            rests: Some(end) == stop && !self.has_stages(),
            read: self.reading.read(run, start),
            last_text: self.reading.last_text.as_deref(),
            // The tour and lessons are watched once, so every caption is read.
            seen: self
                .click
                .and_then(|click| preferences.seen.get(..click.known))
                .unwrap_or_default(),
            pace: self.stop().filter(|_| watched.mode == Mode::Key).map_or(1.0, |stop| stop.pace),
            is_action,
            is_request: self.stop().is_some_and(|stop| stop.awaited.is_only_requests()),
            later_stages: self.course().map_or(0, |course| course.queue.len()),
            click: self.click,
        };
        let schedule = showing.schedule().into();
        Some(Progress {
            schedule,
            end,
            beat: 0,
            elapsed: 0.0,
            run: run.clone(),
            stop,
            playhead: start,
            watched: watched.clone(),
        })
    }
}

/// The last event that playback without a stop will reach, as far as the run is known.
fn last_event(run: &SharedRun, now: Moment) -> Option<Moment> {
    let (told, horizon) = (&run.index().told, run.horizon());
    let reached = told.partition_point(|moment| moment.time < horizon || horizon <= now.time);
    told[..reached].last().copied()
}

fn next_command(run: &SharedRun, now: Moment) -> Option<Moment> {
    let commands = run.index().steps.all().iter().filter(|step| !step.commands.is_empty());
    commands.map(|step| step.start).filter(|start| start.time > now.time).min()
}

fn end_of_part(run: &SharedRun, start: Moment) -> Option<Moment> {
    let cues = run.index().steps.cues();
    let mut later =
        cues.windows(2).skip(cues.partition_point(|cue| cue.moment <= start) + MOST_CUES);
    let before_pause = later.find(|pair| pair[0].moment.time + PAUSE < pair[1].moment.time);
    let record = EventId((run.events_at(start) + MOST_RECORDS) as u32);
    let record = run.get().trace().get(record).map(|record| record.moment);
    before_pause.map(|pair| pair[0].moment).into_iter().chain(record).min()
}

impl Progress {
    pub(super) fn fixed_caption(&self) -> Option<&str> {
        self.schedule.beats.get(self.beat)?.fixed_caption()
    }

    fn caption(&self) -> Option<EventId> {
        self.schedule.beats.get(self.beat).or(self.schedule.beats.last())?.record
    }

    fn play(&mut self, millis: f64, rate: &mut Rate) -> Option<Moment> {
        self.elapsed += millis;
        loop {
            let beat = self.schedule.beats.get(self.beat)?;
            if let Some((moment, slope)) = beat.at(self.elapsed) {
                if slope > 0.0 {
                    *rate = Rate(slope);
                }
                return Some(moment);
            }
            self.elapsed -= beat.motion();
            self.beat += 1;
        }
    }

    /// Each caption has one still, which stays until it has been read.
    fn next_still(&mut self) -> Option<Moment> {
        self.elapsed += f64::from(STILL_FRAME);
        if self.elapsed >= self.schedule.beats[self.beat].reading {
            self.elapsed = 0.0;
            self.beat += 1;
        }
        // The still of the result is the picture at which playback rests.
        if matches!(&self.schedule.beats[self.beat..], [last] if last.is_result) {
            self.beat += 1;
        }
        Some(self.schedule.beats.get(self.beat)?.still)
    }
}

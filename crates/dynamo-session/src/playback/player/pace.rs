//! Advances playback, which follows its schedule. Workloads play at a rate instead: slow near
//! events, fast where nothing happens.

use dynamo_core::Duration;
use dynamo_sim::{Moment, Time};
use itertools::Itertools;

use super::speed::{Rate, SLOWEST, STILL_FRAME, Speed};
use super::{Player, Preferences, Watched};
use crate::document::Document;
use crate::document::activity::{Activity, is_captioned};
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// At this distance from an event, time passes twice as fast as next to it; in milliseconds.
const DOUBLES_AT: f64 = 2.5;
/// Next to an event of a workload, one second of the run takes this many real seconds.
const SLOWEST_LOADED: f64 = 50.0;
/// The highest rate while no further event is known.
const IDLE: f64 = 2.0;
/// About how long the idle time at the end of a run takes to play, in milliseconds.
const IDLE_TAIL: f64 = 500.0;
/// After this many events without a new line of the script, automatic speed rises: a workload
/// repeats itself. No example has as many.
const SPEED_UP_AFTER: f64 = 250.0;
/// Automatic speed plays at most this many workload requests per real second. Frames stall with more.
const MOST_REQUESTS: f64 = 100.0;
/// A workload that is no longer than this is a burst of requests, and not traffic to be watched.
const LONGEST_BURST: Duration = Duration::seconds(1);
/// The most requests per second that play in real time, which is the most that one workload sends.
const MOST_TRAFFIC: f64 = 1_000.0;
/// If events at more instants than this fall into one frame, they are shown together.
const MOST_IN_A_FRAME: usize = 3;
/// The longest step of one frame, so that time does not jump after the tab was suspended; in
/// milliseconds.
const LONGEST_FRAME: f64 = 100.0;

/// The automatic rate at this distance from the nearest event, in milliseconds. A hop takes long
/// enough to be followed, and any idle time less than a second. A workload's hops are not followed.
fn automatic_rate(distance: f64, is_loaded: bool) -> f64 {
    let distance = distance / DOUBLES_AT;
    if is_loaded {
        (1.0 + distance) / SLOWEST_LOADED
    } else {
        (1.0 + distance * distance) / SLOWEST
    }
}

/// The shown run and, when two runs are compared, the second run.
fn runs(document: &Document, run: &SharedRun) -> Vec<SharedRun> {
    let known = run.known_until();
    let comparison = document
        .comparison
        .as_ref()
        .filter(|comparison| comparison.variant.is_none())
        .map(|comparison| comparison.run.clone().known_to(known));
    [Some(run.clone()), comparison].into_iter().flatten().collect()
}

/// The last event at or before a time, and the next one after it.
fn around(runs: &[SharedRun], time: Time) -> (Option<Moment>, Option<Moment>) {
    let (mut before, mut next) = (None, None);
    for run in runs {
        let told = &run.index().told;
        let index = told.partition_point(|moment| moment.time <= time);
        before = before.max(index.checked_sub(1).map(|index| told[index]));
        next = [next, told.get(index).copied()].into_iter().flatten().min();
    }
    (before, next)
}

/// How many times faster than usual automatic speed is, because nothing new has begun for long.
fn hurry(run: &SharedRun, now: Moment) -> f64 {
    (run.index().told_since_act(now) as f64 / SPEED_UP_AFTER).max(1.0)
}

/// The number of instants at which something happens in this stretch of time.
fn instants(run: &SharedRun, from: Time, until: Time) -> usize {
    let told = &run.index().told;
    let count = |time| told.partition_point(|moment| moment.time <= time);
    told[count(from)..count(until)].iter().dedup_by(|one, other| one.time == other.time).count()
}

impl Player {
    /// Schedules what is about to play, so that its first picture has its caption. One key takes
    /// that from a record, and responds sooner if it plans with the next frame.
    pub(crate) fn prepare(
        &mut self,
        document: &Document,
        preferences: &Preferences,
        watched: &Watched,
    ) {
        let run = document.run_of(watched.side);
        self.drop_outdated_schedule(run, watched);
        let is_due =
            self.is_playing() && !self.is_lagging() && preferences.speed == Speed::Automatic;
        if is_due
            && self.progress.is_none()
            && !self.waits_for_reader(&document.run)
            && !watched.shows_every_step()
        {
            self.progress = self.plan(&runs(document, run), preferences, watched);
        }
    }

    /// Plays on for so many milliseconds of real time, and returns the run as far as it is simulated.
    pub(crate) fn tick(
        &mut self,
        document: &Document,
        preferences: &mut Preferences,
        watched: &Watched,
        millis: f64,
    ) -> SharedRun {
        self.is_in_stills = false;
        let millis = millis.clamp(0.0, LONGEST_FRAME);
        let now = self.playhead();
        let soon = now.time + Duration::millis(500);
        let run = document.run_of(watched.side).clone().known_to(soon);
        run.work_ahead(soon);
        if self.waits_for_reader(&run) {
            self.read_on(&run, now, millis, preferences.speed);
            return run;
        }
        let runs = runs(document, &run);
        if preferences.speed == Speed::Automatic
            && let Some(moment) = self.follow_schedule(&runs, preferences, watched, Some(millis))
        {
            self.advance(moment, moment.time >= run.limit());
            return run;
        }
        let run = self.play_at_rate(document, &runs, preferences.speed, millis);
        self.read_on(&run, now, millis, preferences.speed);
        run
    }

    /// Whether this frame only gives time to read an author's caption that began under a workload.
    fn waits_for_reader(&self, run: &SharedRun) -> bool {
        let is_loaded = || self.is_live(run) || run.index().loads.at(self.playhead()).is_some();
        self.reading.holds_time(is_loaded())
    }

    /// At automatic speed a frame shows one event, unless many fall into it.
    fn play_at_rate(
        &mut self,
        document: &Document,
        runs: &[SharedRun],
        speed: Speed,
        millis: f64,
    ) -> SharedRun {
        let (run, now) = (runs[0].clone(), self.playhead());
        let speed = match speed {
            Speed::Automatic if self.is_real_time(document) => Speed::Fixed(1, 1),
            chosen => chosen,
        };
        let is_automatic = speed == Speed::Automatic;
        let (before, next) = around(runs, now.time);
        let far = |other: Option<Moment>| {
            other.map_or(f64::INFINITY, |other| now.time.0.abs_diff(other.time.0) as f64 / 1_000.0)
        };
        let mut rate = match speed {
            Speed::Fixed(run, real) => f64::from(run) / f64::from(real),
            _ => automatic_rate(far(before).min(far(next)), run.index().loads.at(now).is_some()),
        };
        let pace = self.stop().filter(|_| is_automatic).map_or(1.0, |stop| stop.pace);
        let hurry = if is_automatic { hurry(&run, now).max(pace) } else { 1.0 };
        // A workload speeds up to real time at most.
        let fastest = pace * MOST_REQUESTS / run.index().loads.rate(now).max(MOST_REQUESTS);
        rate = (rate * hurry.min(1.0)).max((rate * hurry).min(fastest));
        if is_automatic && next.is_none() {
            // Nothing more happens until the run ends. Behind its end there is no reason to speed up.
            let left =
                run.horizon().min(run.known_until()).since(now.time).as_micros() as f64 / 1_000.0;
            rate = rate.min(IDLE.max(left / IDLE_TAIL));
        }
        if is_automatic && run.index().loads.at(now).is_none() {
            // A frame must not jump from idle time past the next events.
            rate = rate.min(hurry / SLOWEST + far(next) / millis.max(1.0) / 2.0);
        }
        let length = Duration::micros((rate * millis * 1_000.0).round() as u64);
        let mut time = now.time + length.max(Duration::micros(u64::from(rate > 0.0)));
        if let (true, Some(next)) = (is_automatic && pace == 1.0, next)
            && instants(&run, now.time, time) <= MOST_IN_A_FRAME
        {
            time = time.min(next.time);
        }
        // At the highest speeds, a frame reaches beyond what has been played.
        let run = run.known_to(time);
        let end = self.end_of_run(document, &run, time);
        let time = end.unwrap_or(time);
        // Shows the events of an instant as soon as time reaches it.
        let last = around(&self::runs(document, &run), time).0.filter(|moment| moment.time == time);
        let playhead = last.unwrap_or(Moment::at(time)).max(now);
        self.rate = Rate(rate);
        self.advance(playhead, end.is_some());
        run
    }

    /// Jumps to the next caption, without motion in between.
    pub(crate) fn still(
        &mut self,
        document: &Document,
        preferences: &mut Preferences,
        watched: &Watched,
    ) -> SharedRun {
        self.is_in_stills = true;
        let now = self.playhead();
        let run = document.run_of(watched.side).clone().known_to(now.time + Duration::millis(500));
        if self.waits_for_reader(&run) {
            self.read_on(&run, now, STILL_FRAME.into(), preferences.speed);
            return run;
        }
        if let Some(moment) =
            self.follow_schedule(&runs(document, &run), preferences, watched, None)
        {
            self.advance(moment, moment.time >= run.limit());
            return run;
        }
        let run = self.unscheduled_still(document, run, preferences.speed);
        self.read_on(&run, now, STILL_FRAME.into(), preferences.speed);
        run
    }

    /// Under traffic, stills keep the chosen speed. Otherwise each shows the next caption.
    fn unscheduled_still(
        &mut self,
        document: &Document,
        run: SharedRun,
        speed: Speed,
    ) -> SharedRun {
        let is_real_time = self.is_real_time(document);
        let is_loaded = is_real_time || run.index().loads.at(self.playhead()).is_some();
        let rate = match speed {
            Speed::Fixed(simulated, real) if is_loaded => {
                Some(f64::from(simulated) / f64::from(real))
            }
            _ => is_real_time.then_some(1.0),
        };
        if let Some(rate) = rate {
            self.rate = Rate(rate);
            let micros = rate * f64::from(STILL_FRAME) * 1_000.0;
            let time = self.playhead().time + Duration::micros(micros.round() as u64);
            let run = run.known_to(time);
            let end = self.end_of_run(document, &run, time);
            self.advance(Moment::at(end.unwrap_or(time)), end.is_some());
            return run;
        }
        let behind = |run: &SharedRun| {
            let mut moments = run.index().steps.cues().iter().map(|it| it.moment);
            let now = self.playhead();
            moments.find(|moment| *moment > now)
        };
        let next = runs(document, &run).iter().filter_map(behind).min();
        let next = next.unwrap_or(Moment::at(run.known_until()));
        let end = self.end_of_run(document, &run, next.time);
        self.advance(end.filter(|end| *end != next.time).map_or(next, Moment::at), end.is_some());
        run
    }

    /// Whether traffic without a set end is running.
    pub fn is_live(&self, run: &SharedRun) -> bool {
        run.index().loads.is_live(self.playhead())
    }

    /// Whether automatic speed is real time. Traffic with a duration plays like endless traffic,
    /// unless a text tells its story.
    fn is_real_time(&self, document: &Document) -> bool {
        if self.is_live(&document.run) {
            return true;
        }
        let loads = &document.run.index().loads;
        let now = self.playhead();
        loads.at(now).is_some_and(|workload| workload.length > LONGEST_BURST)
            && loads.rate(now) <= MOST_TRAFFIC
            && matches!(document.activity, Activity::Own | Activity::Opened)
            && !is_captioned(document.run.get().script())
    }

    fn end_of_run(&self, document: &Document, run: &SharedRun, to: Time) -> Option<Time> {
        let is_endless = self.is_live(&document.run) && !document.has_planned_end();
        stops::end_of_run(run, self.playhead().time, to, is_endless || self.stop().is_some())
    }

    /// Moves the playhead, but not past the stop.
    fn advance(&mut self, to: Moment, pauses: bool) {
        self.skip_to(self.stop().map_or(to, |stop| to.min(stop.end)));
        if pauses {
            self.set_playing(false);
        }
    }
}

//! Advances playback: slow near events, fast where nothing happens.

use dynamo_core::Duration;
use dynamo_sim::{EventId, Moment, Time};
use itertools::Itertools;

use super::Session;
use crate::run::playback::{Rate, SLOWEST, STILL_FRAME, Speed};
use crate::run::shared::SharedRun;

/// At this distance from an event, time passes twice as fast as next to it; in milliseconds.
const DOUBLES_EVERY: f64 = 2.5;
/// The highest rate while no further event is known.
const IDLE: f64 = 2.0;
/// About how long the idle time at the end of a run takes to play, in milliseconds.
const IDLE_TAIL: f64 = 500.0;
/// The time to read a caption before the next one appears, in milliseconds. The last three stay
/// visible, so each can be read for three times as long.
const READING: f64 = 900.0;
/// Up to this many captions within 50 ms of the run get their full reading time.
const READABLE: f64 = 8.0;
/// After this many events without a new line of the script, automatic speed rises: a workload
/// repeats itself. No example has as many.
const SPEED_UP_AFTER: f64 = 250.0;
/// Automatic speed plays at most this many workload requests per real second. Frames stall with more.
const MOST_REQUESTS: f64 = 100.0;
/// If events at more instants than this fall into one frame, they are shown together.
const MOST_IN_A_FRAME: usize = 3;
/// No more captions than this are counted.
const MOST_COUNTED: usize = 400;
/// The longest step of one frame, so that time does not jump after the tab was suspended; in
/// milliseconds.
const LONGEST_FRAME: f64 = 100.0;

/// The rate at this distance from the nearest event, in milliseconds.
fn rate(speed: Speed, distance: f64) -> f64 {
    match speed {
        Speed::Fixed(run, real) => f64::from(run) / f64::from(real),
        Speed::Automatic => (1.0 + distance / DOUBLES_EVERY) / SLOWEST,
    }
}

/// The shown run and, when two runs are compared, the second run.
fn runs(session: &Session, run: &SharedRun) -> Vec<SharedRun> {
    let known = run.known_until();
    let comparison = session
        .document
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

/// The previous microsecond.
fn just_before(time: Time) -> Time {
    Time(time.as_micros().saturating_sub(1))
}

/// Plays on for so many milliseconds of real time. At automatic speed a frame shows one event, unless
/// many fall into it, and each caption stays long enough to be read.
pub(super) fn tick(session: &mut Session, millis: f64) {
    if !session.playback.playing {
        return;
    }
    let millis = millis.clamp(0.0, LONGEST_FRAME);
    let now = session.playback.playhead;
    let run = session.document.run.clone().known_to(now.time + Duration::millis(500));
    let runs = runs(session, &run);
    let speed = match session.playback.speed {
        Speed::Automatic if session.is_live() => Speed::Fixed(1, 1),
        chosen => chosen,
    };
    let is_automatic = speed == Speed::Automatic;
    let (before, next) = around(&runs, now.time);
    let far = |other: Option<Moment>| {
        other.map_or(f64::INFINITY, |other| now.time.0.abs_diff(other.time.0) as f64 / 1_000.0)
    };
    let mut rate = rate(speed, far(before).min(far(next)));
    let pace = if is_automatic { pace(session) } else { 1.0 };
    let hurry = if is_automatic { hurry(&run, now).max(pace) } else { 1.0 };
    // A workload speeds up to real time at most.
    let fastest = pace * MOST_REQUESTS / run.index().loads.rate(now).max(MOST_REQUESTS);
    rate = rate.max((rate * hurry).min(fastest));
    if is_automatic && next.is_none() {
        // Nothing more happens until the run ends. Behind its end there is no reason to speed up.
        let left =
            run.horizon().min(run.known_until()).since(now.time).as_micros() as f64 / 1_000.0;
        rate = rate.min(IDLE.max(left / IDLE_TAIL));
    }
    let story = &run.index().story;
    let story = &story[story.partition_point(|(moment, _)| *moment <= now)..];
    let caption = story.first().map(|(moment, _)| *moment).filter(|_| is_automatic);
    let length_of_reading = reading_time(story) / hurry;
    let reading = (session.playback.reading - millis).max(0.0);
    if let Some(caption) = caption
        && reading > 0.0
    {
        rate = rate.min(caption.time.since(now.time).as_micros() as f64 / 1_000.0 / reading);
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
    let (time, playing) = stop(session, &run, time);
    // Shows the events of an instant as soon as time reaches it, but captions one by one.
    let last = around(&self::runs(session, &run), time).0.filter(|moment| moment.time == time);
    let mut playhead = last.unwrap_or(Moment::at(time)).max(now);
    let mut reading = reading;
    // Captions that would stay for less than a frame are not waited for.
    let is_readable = pace == 1.0 || length_of_reading > millis;
    if let Some(caption) = caption.filter(|caption| is_readable && playhead >= *caption) {
        (playhead, reading) = match reading > 0.0 {
            true => (Moment::at(just_before(caption.time)).max(now), reading),
            false => (caption, length_of_reading),
        };
    }
    (session.playback.rate, session.playback.reading) = (Rate(rate), reading);
    advance(session, run, playhead, playing);
}

/// How many times faster than usual the awaited result plays.
fn pace(session: &Session) -> f64 {
    session.playback.outcome.as_ref().map_or(1.0, |outcome| outcome.pace)
}

/// Moves the playhead, but not past the awaited result.
fn advance(session: &mut Session, run: SharedRun, to: Moment, playing: bool) {
    session.extend(run);
    let playback = &mut session.playback;
    playback.playhead = to.min(playback.next_stop().unwrap_or(to)).max(playback.playhead);
    playback.playing = playing;
    session.settle();
}

/// The time to read the next caption, in milliseconds. In a dense series, each caption gets less.
fn reading_time(story: &[(Moment, EventId)]) -> f64 {
    let Some((first, _)) = story.first() else { return READING };
    let soon = first.time + Duration::millis(50);
    let crowd = story.iter().take(MOST_COUNTED).take_while(|(moment, _)| moment.time <= soon);
    READING * (READABLE / crowd.count() as f64).min(1.0)
}

/// Stops playback at the run's horizon and at the limit of its length.
fn stop(session: &Session, run: &SharedRun, time: Time) -> (Time, bool) {
    let (horizon, limit) = (run.horizon(), run.limit());
    let is_endless = session.is_live() && !session.document.has_planned_end();
    let goes_on = is_endless || session.playback.outcome.is_some();
    if !goes_on && session.playback.playhead.time < horizon && time >= horizon {
        (horizon, false)
    } else if time >= limit {
        (limit, false)
    } else {
        (time, true)
    }
}

/// Jumps to the next caption, without motion in between.
pub(super) fn still(session: &mut Session) {
    if session.is_live() {
        let time = session.playback.playhead.time + Duration::millis(STILL_FRAME.into());
        let run = session.document.run.clone().known_to(time);
        let (time, playing) = stop(session, &run, time);
        return advance(session, run, Moment::at(time), playing);
    }
    let run = session
        .document
        .run
        .clone()
        .known_to(session.playback.playhead.time + Duration::millis(500));
    let behind = |run: &SharedRun| {
        let moments = run.index().story.iter().map(|(moment, _)| *moment);
        moments
            .filter(|moment| *moment > session.playback.playhead)
            .nth(pace(session).ceil() as usize - 1)
    };
    let next = runs(session, &run).iter().filter_map(behind).min();
    let next = next.unwrap_or(Moment::at(run.known_until()));
    let (time, playing) = stop(session, &run, next.time);
    let playhead = if time == next.time { next } else { Moment::at(time) };
    advance(session, run, playhead, playing);
}

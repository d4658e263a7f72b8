//! Every export ends at the playhead, or later, and is made in slices.

use std::cell::Cell;
use std::fmt::{self, Write};

use dynamo_session::session::{Session, Transport};
use dynamo_session::shown::export;
use dynamo_session::shown::health::Report;
use dynamo_sim::sliced::{Task, at_once};
use dynamo_sim::{Moment, Run, Time};

use super::driver::{clicked, opened, script, waited};

const TRAFFIC: &str = "setup textbook\nworkload clients=1 rate=2 length=unlimited";

fn paused(script: &str, seconds: u64) -> Session {
    opened(script).reduce(Transport::Seek(Moment::at(Time(seconds * 1_000_000))))
}

/// The times of the first and the last scene, in a file that holds so many.
fn span(session: &Session, most_scenes: usize) -> [Time; 2] {
    let record = async |scenes: &mut export::Scenes| {
        let times = Vec::from_iter(scenes.take(most_scenes).map(|scene| scene.playhead().time));
        [times[0], times[times.len() - 1]]
    };
    at_once(async |_| export::animation(session, record).await)
}

fn exported_run(session: &Session) -> Run {
    at_once(async |slicer| export::run(session, slicer).await)
}

/// Counts the lines that are written to it.
struct Lines<'a>(&'a Cell<usize>);

impl Write for Lines<'_> {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.0.set(self.0.get() + text.matches('\n').count());
        Ok(())
    }
}

#[test]
fn no_step_writes_more_than_a_few_lines_of_a_transcript_or_a_log() {
    let run = exported_run(&paused(TRAFFIC, 40));
    let lines = Cell::new(0);
    let transcript = Task::new(async |slicer| {
        dynamo_explain::review::check_and_write_report(&run, &mut Lines(&lines), slicer).await
    });
    let log = Task::new(async |slicer| {
        let until = run.script().horizon();
        dynamo_sim::shiviz::write_log(run.trace(), until, &mut Lines(&lines), slicer).await
    });
    for mut task in [transcript, log] {
        let mut written = Vec::new();
        while task.step().is_pending() {
            written.push(lines.take());
        }
        written.push(lines.take());
        assert!(written.iter().sum::<usize>() > 500, "{written:?}");
        assert!(written.iter().all(|lines| *lines <= 100), "{written:?}");
    }
}

#[test]
fn a_transcript_reaches_the_playhead_and_its_script_gives_it_again() {
    let session = paused(TRAFFIC, 40);
    let before = script(&session);
    let transcript = dynamo_explain::review::report(&exported_run(&session));
    assert!(transcript.contains("\nuntil 40s\n"));
    assert!(transcript.lines().any(|row| row.starts_with(" 39") && row.contains("c1")));
    assert_eq!(
        dynamo_explain::review::report(&Run::new(transcript.parse().expect("a script"))),
        transcript
    );
    assert_eq!(script(&session), before);
}

#[test]
fn a_transcript_before_the_end_of_the_script_is_that_of_the_script() {
    let session = paused(TRAFFIC, 1);
    assert_eq!(exported_run(&session).script().to_string(), script(&session));
}

#[test]
fn an_animation_that_cannot_hold_the_whole_run_has_its_end() {
    let clicks = clicked(&["c1 put basket a", "crash n3", "c1 put basket b", "restart n3"]);
    let finite = paused("setup textbook\nworkload clients=1 rate=5 length=20s", 21);
    for session in [paused(TRAFFIC, 40), finite, clicks] {
        let steps = session.document.run.index().steps.all();
        let last_motion = steps.last().expect("a step").end.min(session.playhead()).time;
        let end = if session.is_live() { session.playhead().time } else { last_motion };
        let [first, last] = span(&session, 30);
        assert!(first <= session.playhead().time && last >= end, "{first} to {last}, of {end}");
    }
}

#[test]
fn an_animation_goes_on_to_what_the_user_has_seen_after_the_end_of_the_script() {
    let session = paused("setup textbook\nput basket a\ndelete basket\nuntil 4s", 40);
    let collection = session.document.run.index().steps.all().last().expect("a step").end.time;
    assert!(collection > session.document.run.horizon());
    let [first, last] = span(&session, 600);
    assert!(first < Time(1_000) && last >= collection, "{first} to {last}, of {collection}");
}

#[test]
fn the_chart_of_a_playing_run_is_saved_up_to_the_playhead() {
    let session = waited(&paused(TRAFFIC, 12).reduce(Transport::Toggle), 300);
    let shown = Report::of(&session, None).expect("a report");
    assert!(shown.until() < session.playhead().time);
    assert_eq!(shown.exported(&session).until(), session.playhead().time);
}

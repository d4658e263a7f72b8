//! The figures of traffic belong to one named period.

use std::rc::Rc;

use dynamo_analysis::causality::Question;
use dynamo_check::audit::health::ClientOutcome;
use dynamo_lab::health::period::Period;
use dynamo_session::address::options::{Screen, with_options, with_options_and_layers};
use dynamo_session::address::{embedded_fragment, fragment};
use dynamo_session::session::{Action, Clock, Explain, Select, Session, Transport};
use dynamo_session::shown::health::{Report, counts};
use dynamo_sim::{Moment, Time};

use crate::integration::driver::why_of;
use crate::integration::driver::{asked, opened};

const FAILED: usize = ClientOutcome::Failed as usize;
const OUTAGE: &str = "setup nodes=5 mode=strict seed=7
at 0s workload clients=2 rate=20 keys=10 length=8s
at 1s crash n2
at 2s restart n2
at 4s cut n1 n2 c1 from n3 n4 n5 c2
at 6s heal
until 9s";

fn seconds(count: u64) -> Time {
    Time(count * 1_000_000)
}

fn at(count: u64) -> Session {
    opened(OUTAGE).reduce(Transport::Seek(Moment::at(seconds(count))))
}

fn report(session: &Session) -> Rc<Report> {
    Report::of(session, None).expect("traffic")
}

/// The name and the times of the counted period.
fn counted(session: &Session) -> String {
    let report = report(session);
    let timeline = report.shown_timeline();
    let name = timeline.period_name.as_deref().unwrap_or("unnamed");
    format!("{name}: {} to {}", timeline.total.start, timeline.total.end)
}

fn begun(hash: &str) -> Session {
    Session::default().reduce(asked(hash).expect(hash))
}

#[test]
fn free_play_counts_from_the_latest_fault_to_the_playhead() {
    assert_eq!(counted(&at(3)), "since the crash of n2: 1s to 3s");
    assert_eq!(counted(&at(5)), "since the partition: 4s to 5s");
    let session = at(5);
    let (report, run) = (report(&session), &session.document.run);
    let total = &report.shown_timeline().total;
    assert!(total.requests() < 40, "the workload's planned requests do not count");
    assert_eq!(counts(Some(&report), run, session.playhead().time), total.counts);
}

#[test]
fn a_press_on_a_band_counts_its_duration_and_another_the_whole_run() {
    let press = |session: &Session| {
        let report = report(session);
        session.reduce(report.press_band(&report.shown_timeline().bands[0]).expect("a fault"))
    };
    let once = press(&at(5));
    assert_eq!(counted(&once), "during the crash of n2: 1s to 2s");
    assert_eq!(counted(&press(&once)), "in the whole run: 0s to 9s");
    let menu: Vec<String> = report(&once).periods().into_iter().map(|(_, name)| name).collect();
    let expected = [
        "Since the partition",
        "In the whole run",
        "During the crash of n2 at 1 s",
        "During the partition at 4 s",
    ];
    assert_eq!(menu, expected);
}

#[test]
fn a_count_explains_a_request_of_its_period_and_stays_while_it_does() {
    let session = at(8).reduce(Select::Period(Period::Fault(0)));
    let failure = why_of(&report(&session), "Failed requests");
    let asking = failure.map(|why| session.reduce(why).playhead().time);
    assert!(asking.is_none_or(|time| time < seconds(3)), "not one of the partition");

    let session = at(8);
    let before = report(&session);
    assert!(before.shown_timeline().total.counts[FAILED] > 0);
    let asking = session.reduce(why_of(&before, "Failed requests").expect("a failure"));
    assert!((seconds(4)..seconds(8)).contains(&asking.playhead().time));
    assert_eq!(report(&asking).shown_timeline().total, before.shown_timeline().total);

    let (_, early) = before.shown_timeline().intervals[2].slowest.expect("a request");
    let asking = session.reduce(Action::Explain(Explain::Why(Question::Event(early))));
    assert_eq!(counted(&asking), "since the partition: 4s to 8s");
}

#[test]
fn figures_that_follow_the_playhead_equal_those_that_are_counted_anew() {
    let mut last = None;
    for second in [1, 3, 5, 8, 5, 2, 9] {
        let session = match &last {
            None => at(second),
            Some((session, _)) => {
                Session::reduce(session, Transport::Seek(Moment::at(seconds(second))))
            }
        };
        let followed = Report::of(&session, last.map(|(_, report)| report)).expect("traffic");
        assert_eq!(followed.runs, report(&session).runs, "at {second} s");
        last = Some((session, followed));
    }
}

#[test]
fn with_reduced_motion_each_still_counts_up_to_its_playhead() {
    let start = Transport::Seek(Moment::at(Time(2_345_678)));
    let still = opened(OUTAGE).reduce(start).reduce(Transport::Toggle).reduce(Clock::Still);
    assert!(still.player.is_playing());
    assert_eq!(counted(&still), counted(&still.reduce(Transport::Pause)));
}

#[test]
fn links_reloads_and_embed_code_keep_the_period() {
    for period in [None, Some(Period::Fault(0)), Some(Period::WholeRun)] {
        let session = period.map_or_else(|| at(5), |it| at(5).reduce(Select::Period(it)));
        let link = format!("#{}", fragment(&session).expect("a link"));
        assert_eq!(counted(&with_options_and_layers(begun(&link), &link)), counted(&session));

        let code = format!("#{}", embedded_fragment(&session).expect("a fragment"));
        assert_eq!(with_options(begun(&code), &code).period(), session.period());

        let stored = Screen::parse(&Screen::of(&session).to_string());
        assert_eq!(counted(&stored.restore_arrangement(at(5))), counted(&session));
    }
}

#[test]
fn an_embed_without_the_option_and_a_lesson_count_the_whole_run() {
    let link = format!("#{}", fragment(&at(5)).expect("a link"));
    assert_eq!(counted(&with_options(begun(&link), &link)), "unnamed: 0s to 9s");
    assert_eq!(begun("#lesson=a-busy-friday").period(), Period::WholeRun);
    assert_eq!(begun("#open=sloppy-against-strict").period(), Period::WholeRun);
}

#[test]
fn an_unknown_period_in_a_link_lists_the_known_ones() {
    let notice = with_options(at(5), "#free&period=fault-0").notice().cloned().expect("a notice");
    assert!(notice.text.contains("latest, all, fault-1"), "{}", notice.text);
}

#[test]
fn the_axis_of_unlimited_traffic_covers_the_whole_script() {
    for (lines, end) in [("at 5s crash n1", 30), ("at 45s crash n1", 60), ("until 120s", 120)] {
        let session = opened(&format!("at 0s workload rate=1 length=unlimited\n{lines}"));
        assert_eq!(report(&session).end, seconds(end), "{lines}");
    }
}

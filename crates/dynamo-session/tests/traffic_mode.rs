//! Traffic as a mode: what opens it, what it is stored as, and where its figures lead.

use dynamo_analysis::causality::Question;
use dynamo_analysis::overview::{Mode, Tab};
use dynamo_check::audit::health::ClientOutcome;
use dynamo_lab::health::period::Period;
use dynamo_session::address::options;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Branching, Select, Session, Transport};
use dynamo_session::shown::health::Report;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::shown::slide;
use dynamo_sim::{Moment, Time, TraceEvent};

use crate::integration::driver::{command, compared_with, opened, script, why_of};

const TRAFFIC: &str = "workload clients=2 rate=20 reads=0.5 keys=5 skew=0 length=unlimited";

fn at_seconds(text: &str, seconds: u64) -> Session {
    opened(text).reduce(Transport::Seek(Moment::at(Time(seconds * 1_000_000))))
}

#[test]
fn the_switch_opens_the_mode_and_its_step_remembers_that() {
    let session = Session::default().reduce(command(TRAFFIC));
    assert_eq!(session.selection.topic(), Topic::Traffic);
    assert!(script(&session).contains("# [step mode=keys view=traffic]"), "{}", script(&session));
    for topic in [Topic::OneKey, Topic::AllKeys, Topic::Merkle, Topic::Gossip] {
        let left = session.reduce(Select::Topic(topic));
        assert_eq!((left.selection.topic(), left.selection.view), (topic, topic.view()));
    }
    let with_figures = Session::default().reduce(Select::View(Tab::Traffic));
    assert_eq!(with_figures.selection.topic(), Topic::OneKey);
    assert_eq!(
        with_figures.reduce(Select::Topic(Topic::AllKeys)).selection.topic(),
        Topic::AllKeys
    );

    let by_name = Session::default().reduce(options::mode("traffic"));
    assert_eq!((by_name.mode(), by_name.selection.view), (Mode::Keys, Some(Tab::Traffic)));
}

#[test]
fn each_run_is_named_by_what_it_has_in_the_counted_period() {
    let text = format!(
        "setup nodes=3 r=1 w=1 mode=local-quorum zones=\"a: n1, b: n2, c: n3\"\nat 0s {TRAFFIC}\n\
         at 1s set mode=strict r=2 w=2\nat 2s crash n3"
    );
    let compared = at_seconds(&text, 3).reduce(Branching::Vary(compared_with("r1-w1")));
    assert_eq!(compared.selection.topic(), Topic::Traffic);
    let local = [("mode", "local-quorum"), ("r", "1"), ("w", "1")]
        .map(|(name, value)| (name, value.into()));
    let compared = compared
        .reduce(Branching::Vary(dynamo_session::commands::what_if::WhatIf::new(local.into())));
    let names = |period| {
        let report = Report::of(&compared.reduce(Select::Period(period)), None).expect("a report");
        report.figures().columns
    };
    assert_eq!(
        names(Period::Latest),
        ["strict quorum, R = 2, W = 2", "local quorum, R = 1, W = 1"]
    );
    assert!(names(Period::WholeRun)[0].starts_with("local quorum (later strict)"));
}

#[test]
fn a_lost_write_leads_to_its_explanation() {
    let text = "setup nodes=3\nat 0s workload clients=1 rate=20 reads=0 keys=3 length=1s\n\
                at 2s wipe n1 n2 n3\nuntil 3s";
    let session = at_seconds(text, 3);
    let report = Report::of(&session, None).expect("a report");
    let asking = session.reduce(why_of(&report, "Lost writes").expect("a lost write"));
    let why = asking.explanation().expect("an explanation");
    let answer = format!("{:?}", why.answer);
    assert!(answer.contains("lost") && answer.contains("wiped"), "{answer}");
}

#[test]
fn the_events_of_a_stale_read_are_about_its_key_or_a_fault() {
    let text = "setup textbook\nat 0s workload clients=2 rate=50 reads=0.9 keys=20 length=12s\n\
                at 5s cut n1 n2 n5 c1 from n3 n4 c2\nuntil 12s";
    let session = at_seconds(text, 12);
    let (run, health) = (session.document.run.get(), session.document.run.health());
    let stale =
        health.responses(Time(u64::MAX)).iter().filter(|it| it.outcome == ClientOutcome::Stale);
    let index = session.document.run.index();
    let mut count = 0;
    for response in stale.rev().take(10) {
        count += 1;
        let told = session.document.run.story(None, &Question::Event(response.event)).told;
        let lines: Vec<&str> = told.iter().map(|event| event.text.as_str()).collect();
        assert!(lines.iter().any(|line| line.starts_with("A network partition")), "{lines:#?}");
        for event in &told {
            let record = run.trace().get(event.id).expect("a record");
            if let TraceEvent::OperationStarted(started) = &record.event {
                assert_eq!(Some(&started.key), index.key_of(response.request), "{lines:#?}");
            }
        }
    }
    assert_eq!(count, 10);
}

#[test]
fn a_slide_has_the_title_the_period_the_caption_and_both_runs() {
    let text =
        format!("# Week <3>\nsetup textbook\nat 0s {TRAFFIC}\nat 1s cut n1 n2 n5 c1 from n3 n4 c2");
    let compared = at_seconds(&text, 4)
        .reduce(Branching::Vary(compared_with("strict")))
        .reduce(Select::Period(Period::Latest));
    let drawn =
        |session: &Session| slide::of(session, RingData::of(session, session.playhead()), None);
    let svg = drawn(&compared).svg();
    assert!(svg.contains("viewBox=\"0 0 1280 720\""));
    for text in [
        "Week &lt;3&gt;",
        "Since the partition, from 1",
        "Sloppy quorum",
        "Strict quorum",
        "Strict: ",
        "Failed requests",
        ">n5<",
    ] {
        assert!(svg.contains(text), "{text}");
    }
    for topic in [Topic::OneKey, Topic::AllKeys, Topic::Gossip] {
        let slide = drawn(&compared.reduce(Select::Topic(topic)));
        assert!(
            slide.columns.len() == 2 && !slide.caption.is_empty(),
            "{topic:?}: a ring and the figures"
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_run_at_its_limit_says_so_in_round_figures_and_takes_no_further_fault() {
    let full = at_seconds("setup textbook\nat 0s workload rate=1000 length=unlimited", 600);
    assert!(full.is_at_limit());
    let refused = full.reduce(command("crash n1"));
    assert_eq!(script(&refused), script(&full));
    let notice = &refused.notice().expect("a notice").text;
    assert!(notice.contains(" MB after about ") && notice.contains(" seconds. "), "{notice}");
}

//! Under traffic, every way to another setting opens it beside the user's run.

use dynamo_lab::health::period::Period;
use dynamo_session::address::options::{Screen, with_options};
use dynamo_session::address::{embedded_fragment, fragment};
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::course::lecture::Presenter;
use dynamo_session::session::{
    Action, Branching, Presenting, Replaying, Select, Session, Transport,
};
use dynamo_session::shown::health::Report;
use dynamo_sim::history::Place;
use dynamo_sim::{Moment, Time};

use super::answers::assert_says;
use super::driver::{after, after_all, asked, command, compared_with, opened, script, view};

const FIVE: &str = "nodes=5 n=3 r=2 w=2";
const ZONES: &str = "nodes=9 n=9 zones=\"us: n1-n3, eu: n4-n6, ap: n7-n9\"";

/// A run at the end of two seconds of traffic.
fn busy(setup: &str, lines: &str) -> Session {
    let text = format!("setup {setup}\nat 0s workload rate=10 keys=2 length=2s\n{lines}\nuntil 3s");
    opened(&text).reduce(Transport::Seek(Moment::at(Time(2_500_000))))
}

fn local() -> Session {
    busy(&format!("{ZONES} r=2 w=2 mode=local-quorum"), "")
}

fn replayed(session: &Session, fields: &[(&'static str, &str)]) -> Session {
    let fields = fields.iter().map(|(name, value)| (*name, value.to_string()));
    session.reduce(Replaying::Open(WhatIf::new(fields.collect())))
}

fn offered(session: &Session) -> Vec<String> {
    WhatIf::offered_for(session.document.run.get().script()).iter().map(WhatIf::name).collect()
}

fn names(session: &Session) -> [String; 2] {
    session.document.variant_names().expect("two runs")
}

fn notice(session: &Session) -> String {
    session.notice().cloned().expect("a notice").text
}

#[test]
fn replay_in_settings_compares_and_only_continuing_replaces_the_run() {
    let own = local();
    let compared = replayed(&own, &[("r", "5"), ("w", "5"), ("mode", "strict")]);
    assert_eq!(names(&compared), ["local quorum, R = 2, W = 2", "strict quorum, R = 5, W = 5"]);
    assert!(compared.document.run.is_same_run(&own.document.run));
    assert_eq!(compared.text(), own.text());

    let adopted = compared.reduce(Replaying::Adopt);
    assert!(adopted.document.comparison.is_none());
    assert_says(&script(&adopted), "mode=strict");
    assert_eq!(adopted.playhead(), own.playhead());
    assert_eq!(script(&adopted.reduce(Action::Undo)), script(&own));
}

#[test]
fn continuing_keeps_a_document_with_branches() {
    let rewound = busy(FIVE, "at 2s crash n1").reduce(Transport::Seek(Moment::at(Time(1_000_000))));
    let own = after(&rewound, command("crash n2"));
    assert!(!own.document.tree.branches().is_empty());
    let copy = replayed(&own, &[("w", "3")]).reduce(Replaying::Adopt);
    assert!(copy.handle() != own.handle() && copy.has(own.handle()));
}

#[test]
fn last_write_wins_opens_beside_the_run() {
    let own = busy(FIVE, "");
    let compared = own.reduce(Replaying::LastWriteWins(true));
    assert_eq!(names(&compared), ["siblings", "last write wins"]);
    assert_eq!(script(&compared), script(&own));
}

#[test]
fn only_possible_settings_that_differ_are_offered() {
    let has = |session: &Session, name: &str| offered(session).iter().any(|it| it == name);
    let local = local();
    assert!(has(&local, "strict quorum, R = 5, W = 5") && has(&local, "R = 3, W = 1"));
    for name in ["R = 5, W = 5", "R = 2, W = 2", "local quorum"] {
        assert!(!has(&local, name), "{name}");
    }
    let strict = busy(&format!("{ZONES} r=5 w=5 mode=strict"), "");
    assert!(has(&strict, "local quorum, R = 2, W = 2") && !has(&strict, "local quorum"));
    let windowed = busy(&format!("{FIVE} max-hint-window=1h"), "");
    assert!(has(&windowed, "no hinted handoff") && !has(&windowed, "local quorum"));
    assert_says(&notice(&replayed(&windowed, &[("r", "2")])), "has these settings already");
}

#[test]
fn a_run_whose_commands_change_the_setting_is_named_by_its_values() {
    let own = busy(FIVE, "at 1s set mode=strict");
    let compared = own.reduce(Branching::Vary(compared_with("strict")));
    assert_eq!(names(&compared), ["sloppy quorum (later strict)", "strict quorum"]);
}

#[test]
fn a_value_that_is_set_after_the_traffic_is_no_part_of_the_name() {
    for lines in ["at 2200ms set mode=strict", "at 1s workload off\nat 1500ms set mode=strict"] {
        let compared = busy(FIVE, lines).reduce(Branching::Vary(compared_with("strict")));
        assert_eq!(names(&compared), ["sloppy quorum", "strict quorum"], "{lines}");
    }
}

#[test]
fn several_changes_of_the_quorum_are_offered_together() {
    let own = busy(FIVE, "at 1s set r=1\nat 1s set mode=strict");
    let offer = own.replay_offer(&view(&own)).expect("an offer");
    assert_eq!(offer.what_if.name(), "R = 1, strict quorum");
}

#[test]
fn a_second_run_with_a_lower_n_gets_later_commands_within_it() {
    let compared = after_all(&replayed(&busy(FIVE, ""), &[("n", "2")]), &["set w=3"]);
    assert_eq!(names(&compared), ["N = 3", "N = 2"]);
    let second = &compared.document.comparison.as_ref().expect("two runs").run;
    assert_says(&second.get().script().to_string(), "set w=2");
}

#[test]
fn a_setting_that_only_the_second_run_refuses_ends_the_comparison() {
    let compared = replayed(&busy(FIVE, ""), &[("hinted-handoff", "off")]);
    let ended = compared.reduce(command("set coordinator=asked"));
    assert!(ended.document.comparison.is_none());
    assert_says(&notice(&ended), "The comparison has ended. The run with no hinted handoff cannot");
}

#[test]
fn continuing_keeps_the_chosen_period() {
    let own = busy(FIVE, "at 500ms crash n1\nat 1s restart n1\nat 1500ms crash n2");
    let compared = replayed(&own, &[("r", "3")]).reduce(Select::Period(Period::Fault(0)));
    assert_eq!(compared.reduce(Replaying::Adopt).period(), Period::Fault(0));
}

#[test]
fn a_replay_of_one_request_shows_its_key() {
    let own = busy(FIVE, "");
    for request in view(&own).requests.values() {
        let mut what_if = compared_with("strict");
        what_if.request = Some(request.started.request);
        let compared = own.reduce(Replaying::Open(what_if));
        assert_eq!(compared.selection.focus.as_ref(), Some(&request.started.key));
    }
}

#[test]
fn the_chart_follows_the_name_of_a_branch() {
    let rewound = busy(FIVE, "at 2s crash n1").reduce(Transport::Seek(Moment::at(Time(1_000_000))));
    let compared = rewound.reduce(command("crash n2")).reduce(Branching::Compare(Place::Trunk));
    let before = Report::of(&compared, None);
    let renamed = compared.reduce(Branching::Rename(0, "outage".into()));
    let after = Report::of(&renamed, before).expect("traffic");
    assert!(after.runs.iter().any(|(name, _)| name == "outage"), "{}", after.summary());
}

#[test]
fn a_comparison_that_lacks_a_node_or_a_zone_is_refused_or_ended() {
    let refused = replayed(&busy(FIVE, "at 1s crash n5"), &[("nodes", "4")]);
    assert!(refused.document.comparison.is_none());
    assert_eq!(notice(&refused), "The run with nodes=4 cannot follow “crash n5”: there is no n5.");

    let zoned = busy(&format!("{ZONES} r=2 w=2"), "at 1s crash zone ap");
    let refused = replayed(&zoned, &[("zones", "us: n1-n4, eu: n5-n9")]);
    assert_says(&notice(&refused), "there is no zone ap");

    let ended = replayed(&busy(FIVE, ""), &[("nodes", "4")]).reduce(command("crash n5"));
    assert!(ended.document.comparison.is_none());
    assert_says(&script(&ended), "crash n5");
    assert_says(&notice(&ended), "The comparison has ended. The run with nodes=4 cannot follow");

    let faulty = replayed(&busy(FIVE, "at 1s crash n9"), &[("nodes", "4")]);
    assert!(faulty.document.comparison.is_some(), "the user's run lacks n9 too");
}

#[test]
fn links_embed_code_and_reloads_keep_any_comparison() {
    let own = busy(FIVE, "");
    let compared = replayed(&own, &[("n", "5"), ("r", "3"), ("loss", "0.1"), ("late", "1s")]);
    let what_if = Some(compared.document.variant().expect("a comparison"));
    for link in [fragment(&compared), embedded_fragment(&compared)] {
        let hash = format!("#{}", link.expect("a link"));
        let opened = with_options(Session::default().reduce(asked(&hash).expect("a run")), &hash);
        assert_eq!(opened.document.variant(), what_if);
    }
    let stored = Screen::of(&compared).to_string();
    assert_eq!(Screen::parse(&stored).restore_arrangement(own.clone()).document.variant(), what_if);
    assert_says(&notice(&with_options(own, "#compare=r1")), "There is no comparison “r1”");
}

#[test]
fn a_presentation_and_the_copy_of_its_slide_keep_the_comparison() {
    let captioned = busy(FIVE, "at 1s crash n1")
        .with_outline(&|outline| outline.items[0].caption = "My words".into(), false);
    let slide = replayed(&captioned, &[("n", "5")]).reduce(Presenting::Begin(Presenter::Teacher));
    assert!(slide.is_lecture());
    for session in [slide.reduce(Presenting::LeaveSlide), slide.reduce(Presenting::End), slide] {
        assert_eq!(names(&session), ["N = 3", "N = 5"]);
    }
}

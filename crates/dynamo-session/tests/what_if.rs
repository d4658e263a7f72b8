//! "What if…" of one request: the suggestion, the menu, and the replay that opens at the request.

use dynamo_core::{RequestId, Strictness, Versioning};
use dynamo_session::commands::forms::RequestOptions;
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::commands::what_if::choices::{Choice, SettingChoices, menu};
use dynamo_session::request_form::FormChange;
use dynamo_session::session::{Action, Explain, Merge, Replaying, Select, Session, Transport};
use dynamo_session::shown::replay::Comparison;
use dynamo_session::trace::asked;
use dynamo_session::trace::order::Way;
use dynamo_sim::trace::Access;
use dynamo_sim::{Command, Moment};

use super::answers::{assert_says, question};
use super::driver::{
    Case, Dice, after, after_all, clicked, cluster, command, opened, script, view,
};
use super::why::stories::{CRASHES, RESURRECTION};

const OWN_R: &str = "setup textbook nodes=3\nput account first\npartition n3 from n1 n2
    put account second via n1\nheal\nc2 get account via n3 r=one";

fn played(text: &str) -> Session {
    let session = opened(text);
    session.reduce(Transport::Seek(Moment::end_of(session.document.run.horizon())))
}

fn id(session: &Session, request: &str) -> RequestId {
    asked::request(&session.document.run, &question(session, request)).expect("a request")
}

fn replayed(session: &Session, what_if: &WhatIf) -> Session {
    session.reduce(Replaying::Open(what_if.clone())).reduce(Replaying::Simulate)
}

fn choice(session: &Session, request: &str, clause: &str) -> Choice {
    let rows = menu(&session.document.run, id(session, request));
    rows.into_iter().flat_map(|row| row.choices).find(|it| it.clause == clause).expect(clause)
}

fn shown(session: &Session) -> String {
    let Comparison { heading, label, sentence, note, .. } =
        Comparison::of(session).expect("a replay");
    format!("{heading}: {label}. {sentence} {}", note.unwrap_or_default())
}

/// The suggestion for a request, and what its replay shows.
fn suggested(session: &Session, request: &str) -> (String, String) {
    let choice = session.document.suggestion(&question(session, request)).expect("a suggestion");
    (choice.clause, shown(&replayed(session, &choice.what_if)))
}

fn listed(session: &Session, request: &str) -> String {
    let row = |row: SettingChoices| {
        let values: Vec<String> = row.choices.into_iter().map(|choice| choice.value).collect();
        format!("{} {}: {}", row.name, row.own, values.join(" "))
    };
    let rows = menu(&session.document.run, id(session, request));
    rows.into_iter().map(row).collect::<Vec<_>>().join(", ")
}

#[test]
fn the_menu_has_the_values_that_the_request_did_not_have() {
    let session = clicked(&["set w=3", "c1 put basket a", "set w=1", "c1 get basket r=1"]);
    let rest = "N 3: 1 2 4 5, Quorum sloppy: strict, Last write wins off: on, \
                Read repair on: off, Hinted handoff on: off";
    assert_eq!(listed(&session, "c1.1"), format!("R 2: 1 3, W 3: 1 2, {rest}"));
    assert_eq!(listed(&session, "c1.2"), format!("R 1: 2 3, W 1: 2 3, {rest}"));
    let required = after_all(&cluster("mode=primaries-2"), &["c1 put basket a"]);
    assert_says(&listed(&required, "c1.1"), "N 3: 2 4 5, Quorum primaries-2: sloppy strict");
}

#[test]
fn under_traffic_it_has_the_same_menu_and_compares_on_one_clock() {
    let session =
        played("setup textbook\nat 0s workload rate=20 length=1s\nat 500ms c9 put basket a");
    let all = listed(&session, "c9.1");
    assert!(
        all.contains("W 2: 1 3") && all.contains("N 3") && all.contains("Read repair"),
        "{all}"
    );
    let what_if = choice(&session, "c9.1", "W had been 3").what_if;
    let compared = session.reduce(Replaying::Open(what_if));
    assert!(compared.overlays.replay().is_none() && compared.document.comparison.is_some());
    assert_eq!(script(&compared), script(&session));
    assert_says(
        &compared.notice().cloned().expect("a notice").text,
        "c9’s request has the same result",
    );
}

#[test]
fn the_users_run_is_named_by_the_setting_of_the_request() {
    let session = clicked(&["c1 put basket a", "set mode=strict", "c1 put basket b"]);
    let titles = |clause| {
        let replay = replayed(&session, &choice(&session, "c1.2", clause).what_if);
        Comparison::of(&replay).expect("a replay").sides.map(|side| side.title)
    };
    assert_eq!(titles("the quorum had been sloppy"), ["Your run: strict", "Replay: sloppy"]);
    assert_eq!(titles("read repair had been off")[1], "Replay: read repair off");
}

#[test]
fn the_heading_of_a_replay_does_not_state_the_result_of_the_own_run() {
    let session = clicked(&["set mode=strict", "crash n3", "crash n2", "c1 put basket milk"]);
    let sloppy = choice(&session, "c1.1", "the quorum had been sloppy").what_if;
    assert_says(&shown(&replayed(&session, &sloppy)), "Your result changes: put A. In the replay");
}

#[test]
fn the_replay_opens_at_the_request_and_says_whether_it_differs() {
    let put = "c1 put basket milk";
    let session = clicked(&[put, "crash n3", "crash n2", put, "c1 get basket"]);
    let strict = |request| {
        shown(&replayed(&session, &choice(&session, request, "the quorum had been strict").what_if))
    };
    assert_says(
        &strict("c1.1"),
        "Same result: put A. The result is the same. Enough replicas respond, so no fallback is \
         needed. The runs differ at step 4, put B.",
    );
    assert_says(&strict("c1.2"), "Your result changes: put B. In the replay, the put timed out");
    assert_says(&strict("c1.3"), "Your result changes: c1 get. In the replay, the get failed");
    assert_eq!(suggested(&session, "c1.2").0, "the quorum had been strict");
    assert_eq!(session.document.suggestion(&question(&session, "c1.1")), None);
}

#[test]
fn back_finds_the_explanation_and_the_run_as_they_were() {
    let session = played(CRASHES);
    let asked = session.reduce(Explain::Why(question(&session, "c1.3"))).reduce(Explain::Step(1));
    let open = replayed(&asked, &choice(&session, "c1.3", "R had been 3").what_if);
    let other = replayed(
        &open.reduce(Explain::Turn(Way::Back)),
        &choice(&session, "c1.3", "N had been 5").what_if,
    );
    assert_says(&shown(&other), "get.");
    let back = other.reduce(Select::Close);
    assert_eq!((&back.selection, &back.document), (&asked.selection, &asked.document));
    assert_eq!(back.playhead(), asked.playhead());
}

#[test]
fn a_read_is_no_longer_stale_if_its_write_was_never_acknowledged() {
    let (clause, text) = suggested(&played(CRASHES), "c1.3");
    assert_eq!(clause, "the quorum had been strict");
    assert_says(
        &text,
        "the same value, but is not stale, because version 2 was never acknowledged",
    );
}

#[test]
fn a_request_with_its_own_r_has_that_changed_or_is_said_to_keep_it() {
    let session = played(OWN_R);
    let (clause, text) = suggested(&session, "c2.1");
    assert_eq!(clause, "R had been 2");
    assert_says(&text, "c2’s get returns B instead of A. Only this request changes");

    let raised = after(&session, command("set r=3"));
    let offer = raised.replay_offer(&view(&raised)).expect("an offer");
    assert_says(
        &shown(&replayed(&raised, &offer.what_if)),
        "c2’s get keeps its own setting, R = 1.",
    );
}

#[test]
fn a_delete_that_keeps_its_own_w_is_called_a_delete() {
    let lines = ["c1 put basket a", "c1 get basket", "c1 delete basket w=1", "set w=3"];
    let raised = clicked(&lines);
    let offer = raised.replay_offer(&view(&raised)).expect("an offer");
    assert_says(
        &shown(&replayed(&raised, &offer.what_if)),
        "c1’s delete keeps its own setting, W = 1.",
    );
}

#[test]
fn other_results_get_the_setting_that_changes_them() {
    assert_eq!(suggested(&played(RESURRECTION), "c1.3").0, "gc-grace had been off");
    let conflict = ["c1 put basket a", "c2 put basket b", "c1 get basket"];
    assert_eq!(suggested(&clicked(&conflict), "c1.2").0, "last write wins had been on");
    let discarded = after_all(&cluster("versions=lww"), &conflict);
    assert_eq!(suggested(&discarded, "c1.2").0, "last write wins had been off");
}

#[test]
fn a_merge_reports_a_wrong_w() {
    let session = clicked(&["c1 put basket a", "c2 put basket b", "c1 get basket"]);
    let merge = |w: &str| {
        let options = RequestOptions { w: w.into(), ..Default::default() };
        let typed = session.reduce(FormChange::Options(options));
        typed.reduce(Action::Merge(Merge::Open(id(&session, "c1.2"))))
    };
    assert!(merge("3").overlays.merging().is_some());
    let refused = merge("9");
    assert!(refused.overlays.merging().is_none());
    assert_says(
        &refused.notice().cloned().expect("an error").text,
        "W must be a whole number from 1 to N = 3.",
    );
}

/// A few clicks, which also change the settings and give requests options of their own.
fn random_run(seed: u64) -> Session {
    let dice = &mut Dice(seed);
    let mut session =
        cluster(dice.pick(&["", "r=3 w=3", "nodes=3", "versions=lww", "mode=primaries-2"]));
    for _ in 0..7 {
        let line = dice.pick(&[
            "c1 put basket a",
            "c2 put basket b w=3",
            "c1 put basket c mode=strict",
            "c2 get basket",
            "c1 get basket r=1",
            "c1 get basket r=3",
            "crash n2",
            "restart n2",
            "set r=3",
            "set w=1",
            "set mode=strict",
            "replicas 2",
            "replicas 4",
            "join n6",
            "leave n3",
        ]);
        session = after_all(&session, &[line]);
    }
    after_all(&session, &["c1 get basket"])
}

/// The value that a request has for a row of the menu, by the trace.
fn value(session: &Session, request: RequestId, row: &str) -> String {
    let run = session.document.run.get();
    let end = run.view_at(Moment::end_of(session.document.run.known_until()));
    let state = end.requests.get(&request).expect("the request");
    let view = run.view_at(run.trace().get(state.event).expect("its start").moment);
    let config = &view.settings.config;
    let switch = |is_on| if is_on { "on".into() } else { "off".into() };
    match (row, &state.started.access) {
        ("R", Access::Get { .. }) | ("W", Access::Put { .. }) => state.started.needed.to_string(),
        ("R", _) => view.quorum().r().to_string(),
        ("W", _) => view.quorum().w().to_string(),
        ("N", _) => view.quorum().n().to_string(),
        ("Quorum", _) if state.started.strictness == Strictness::Strict => "strict".into(),
        ("Quorum", _) if state.started.strictness == Strictness::Sloppy => "sloppy".into(),
        ("Quorum", _) => "primaries-2".into(),
        ("Last write wins", _) => switch(config.versions == Versioning::Newest),
        ("Read repair", _) => switch(config.read_repair),
        _ => switch(config.hinted_handoff),
    }
}

#[test]
fn every_listed_choice_gives_a_replay_in_which_the_request_has_that_value() {
    let mut count = 0;
    for seed in dynamo_seeds::seeds(12) {
        let session = &random_run(seed);
        let requests: Vec<RequestId> = view(session).requests.keys().collect();
        let request = Dice(seed).pick(&requests);
        for row in menu(&session.document.run, request) {
            assert_eq!(value(session, request, row.name), row.own);
            for choice in &row.choices {
                let _case =
                    Case(format!("seed {seed}, {request}, {}\n{}", choice.clause, script(session)));
                let open = replayed(session, &choice.what_if);
                assert_eq!(Comparison::of(&open).expect("a replay").request, Some(request));
                assert_eq!(open.document, session.document);
                let adopted = &open.reduce(Replaying::Adopt);
                assert_eq!(value(adopted, request, row.name), choice.value);
                let sent = |session: &Session| {
                    let run = session.document.run.get();
                    let lines = run.script().lines.iter();
                    lines.filter(|line| matches!(line.command, Command::Operation(_))).count()
                };
                assert_eq!(sent(adopted), sent(session));
                count += 1;
            }
        }
    }
    assert!(count > 100, "{count}");
}

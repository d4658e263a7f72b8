//! The one state of the page and how it changes; runs without a browser.
#![cfg(not(target_arch = "wasm32"))]

#[path = "session/traffic.rs"]
mod traffic;

use dynamo_analysis::pick::Pick;
use dynamo_core::{Duration, NodeId};
use dynamo_session::course::study::Study;
use dynamo_session::session::{
    Action, Branching, Clock, Navigate, Select, Session, Stored, Transport, UserInput,
};
use dynamo_session::tour::examples;
use dynamo_session::trace::order::Way;
use dynamo_sim::history::link::Link;
use dynamo_sim::history::{Place, Saved};
use dynamo_sim::{Command, Moment, Time};

use crate::integration::driver::{FRAME, play};

/// The page as a link to the first famous run opens it.
fn page() -> Session {
    let saved: Saved = examples::RUNS[1].script().parse().expect("a script");
    Session::default().begun_by(Navigate::Open(Box::new(saved)))
}

fn at(micros: u64) -> Action {
    Action::Transport(Transport::Seek(Moment::at(Time(micros))))
}

fn text(session: &Session) -> String {
    session.document.run.get().script().to_string()
}

fn is_up(session: &Session, node: u16) -> bool {
    session.document.run.get().view_at(session.playhead()).nodes[&NodeId(node)].is_up()
}

#[test]
fn a_famous_run_opens_word_for_word() {
    let page = page();
    assert_eq!(text(&page), examples::RUNS[1].script());
    assert!(is_up(&page, 1) && !is_up(&page, 3), "processes run, the dead primary is dead");
    assert!(!page.player.is_playing());
}

#[test]
fn what_an_act_does_at_once_is_seen_while_time_stands_still() {
    let page = page()
        .reduce(at(500_000))
        .reduce(Action::Now(UserInput::Verbatim(Command::Restart(NodeId(3)))));
    assert!(is_up(&page, 3));
    assert_eq!(page.playhead().time, Time(500_000));
    let page = page.reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(3)))));
    assert!(!is_up(&page, 3), "and the next act comes after what the last one did");
}

#[test]
fn a_refused_act_says_why_and_changes_nothing() {
    let before = page();
    let after = before.clone().reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(9)))));
    assert_eq!(text(&after), text(&before));
    let notice = after.notice().cloned().expect("a sentence");
    assert!(notice.is_error && notice.text.contains("there is no n9"), "{}", notice.text);
    assert!(!after.can_undo());
}

#[test]
fn undo_leads_back_to_just_before_the_act_and_no_further() {
    let page = page()
        .reduce(at(3_000_000))
        .reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(2)))));
    let page = page.reduce(at(7_000_000)).reduce(Action::Undo);
    assert_eq!(text(&page), examples::RUNS[1].script());
    assert_eq!(page.playhead(), Moment::at(Time(3_000_000)));
    let page = page.reduce(Action::Undo);
    assert_eq!(text(&page), examples::RUNS[1].script());
    assert!(page.notice().is_some());
}

#[test]
fn an_act_in_the_past_makes_a_branch_and_the_opened_run_survives_it() {
    let opened = page();
    let hash = opened.document.run.get().trace().hash();
    let branch = opened
        .reduce(at(500_000))
        .reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(2)))));
    assert_eq!(branch.document.place, Place::Branch(0));
    assert_ne!(branch.document.run.get().trace().hash(), hash);
    assert!(text(&branch).contains("at 1s restart n3"), "later acts stay");
    let back = branch.clone().reduce(Branching::Switch(Place::Trunk));
    assert_eq!(text(&back), examples::RUNS[1].script());
    assert_eq!(back.document.run.get().trace().hash(), hash);
    assert_eq!(back.playhead().time, branch.playhead().time, "time stays where it was");
    let again = back.reduce(Branching::SwitchBy(1));
    assert_eq!(text(&again), text(&branch));
    assert_eq!(
        again.clone().reduce(Branching::SwitchBy(1)).document.place,
        again.document.place,
        "there is no more"
    );
}

#[test]
fn the_run_that_is_shown_is_always_the_script_of_its_place() {
    let mut page = page();
    let acts = [(3_000_000, 1), (500_000, 2), (4_000_000, 5), (200_000, 4), (5_000_000, 3)];
    for (micros, node) in acts {
        page = page
            .reduce(at(micros))
            .reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(node)))));
        assert_eq!(
            *page.document.run.get().script(),
            page.document.tree.script(page.document.place)
        );
    }
    assert!(page.document.tree.branches().len() > 2);
    while page.can_undo() {
        page = page.reduce(Action::Undo);
        assert_eq!(
            *page.document.run.get().script(),
            page.document.tree.script(page.document.place)
        );
    }
    assert_eq!(text(&page), examples::RUNS[1].script());
}

#[test]
fn what_no_longer_applies_behind_an_act_is_told_with_its_reason() {
    let page = page()
        .reduce(at(500_000))
        .reduce(Action::Now(UserInput::Verbatim(Command::Restart(NodeId(3)))));
    let notice = page.notice().cloned().expect("a sentence");
    assert_eq!(
        notice.text,
        "1 later action in this branch no longer applies: “restart n3”: n3 is up."
    );
    assert_eq!(dynamo_session::trace::problems::refusals(&page.document.run).len(), 1);
}

#[test]
#[ignore = "slow"]
fn a_run_that_is_full_says_so_where_it_stops() {
    let busy = "dynamo 1\nsetup nodes=64 n=3 r=2 w=2 hint-scan-every=1ms\nuntil 1s\n";
    let saved: Saved = busy.parse().expect("a script");
    let mut page = page().reduce(Navigate::Open(Box::new(saved)));
    assert!(page.notice().is_some_and(|it| it.percent.is_some()));
    while page.is_loading() {
        page = page.reduce(Clock::LoadOn);
    }
    assert!(page.notice().is_none());
    let page = page.reduce(at(60_000_000));
    assert!(page.document.run.index().full && page.playhead().time < Time(60_000_000));
    let notice = page.notice().cloned().expect("a sentence");
    assert!(notice.text.starts_with("The run reached the limit of 1,000,000 events"), "{notice:?}");
    let page = page.reduce(Transport::Toggle);
    assert!(!page.player.is_playing(), "there is nothing to play");
    assert!(page.reduce(at(1_000_000)).playhead() == Moment::at(Time(1_000_000)));
}

#[test]
fn a_new_run_grows_with_its_acts() {
    let page = page().reduce(Navigate::NewRun(Box::default())).reduce(at(1_000_000));
    let page = page.reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(1)))));
    assert_eq!(page.document.place, Place::Trunk);
    assert!(page.document.tree.branches().is_empty());
    assert!(page.reduce(Action::Undo).reduce(Action::Undo).document.tree.trunk().title().is_some());
}

#[test]
fn a_branch_is_named_and_dropped_and_undo_brings_it_back() {
    let page = page()
        .reduce(at(500_000))
        .reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(2)))));
    let page = page.reduce(Branching::Rename(0, "two dead".into()));
    assert_eq!(page.document.tree.branches()[0].name, "two dead");
    let refused = page.clone().reduce(Branching::Rename(0, " ".into()));
    assert!(refused.notice().is_some_and(|notice| notice.is_error));
    let dropped = page.clone().reduce(Branching::Drop(0));
    assert_eq!(dropped.document.place, Place::Trunk);
    assert_eq!(text(&dropped), examples::RUNS[1].script());
    let back = dropped.reduce(Action::Undo);
    assert_eq!(back.document.tree, page.document.tree);
    assert_eq!(text(&back), text(&page));
}

#[test]
fn a_file_holds_the_branches_and_where_somebody_looked() {
    let page = page()
        .reduce(at(500_000))
        .reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(2)))));
    let page = page.reduce(Select::Pick(Some(Pick::Node(NodeId(4)))));
    let saved: Saved = page.saved().to_string().parse().expect("a file");
    let opened = self::page().reduce(Navigate::Open(Box::new(saved)));
    assert_eq!(opened.document.tree, page.document.tree);
    assert_eq!(opened.playhead(), page.playhead());
    assert_eq!(
        (&opened.selection.focus, &opened.selection.pick),
        (&page.selection.focus, &page.selection.pick)
    );
    assert_eq!(text(&opened), text(&page));
}

#[test]
fn a_link_opens_the_same_trace_at_the_same_place() {
    let page = page()
        .reduce(at(500_000))
        .reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(2)))));
    let fragment = page.link().fragment().expect("a short run");
    let link = Link::read(&fragment).expect("a run").expect("a sound link");
    let opened = self::page().reduce(Navigate::OpenLink(Box::new(link.clone())));
    assert_eq!(opened.document.run.get().trace().hash(), page.document.run.get().trace().hash());
    assert_eq!(
        (opened.playhead(), &opened.selection.focus),
        (page.playhead(), &page.selection.focus)
    );
    assert!(opened.notice().is_none());
    // As if an older version had played it otherwise.
    let mut other = link;
    other.recorded.as_mut().expect("marks").marks[3] ^= 1;
    let told = self::page().reduce(Navigate::OpenLink(Box::new(other)));
    let notice = told.notice().cloned().expect("a sentence");
    assert!(notice.text.contains("it diverges after"), "{}", notice.text);
}

#[test]
fn a_step_forward_and_a_step_back_meet() {
    let mut page = page();
    let mut places = vec![page.playhead()];
    for _ in 0..30 {
        page = page.reduce(Transport::Step(Way::Forward));
        assert!(page.playhead() > places[places.len() - 1]);
        places.push(page.playhead());
    }
    for place in places.iter().rev().skip(1) {
        page = page.reduce(Transport::Step(Way::Back));
        assert_eq!(page.playhead(), *place);
    }
}

#[test]
fn automatic_time_shows_every_event_and_wastes_little_on_silence() {
    let mut page = page().reduce(Transport::Toggle);
    let told = page.document.run.index().told.clone();
    let (mut frames, mut shown) = (0, 0);
    while page.player.is_playing() {
        page = page.reduce(Clock::Tick(1000.0 / 60.0));
        frames += 1;
        if told.iter().any(|moment| moment.time == page.playhead().time) {
            shown += 1;
        }
        assert!(frames < 60 * 60, "the run takes more than a minute");
    }
    assert_eq!(page.playhead(), Moment::at(Time(8_000_000)), "it pauses where the script does");
    let mut instants: Vec<Time> = told.iter().map(|moment| moment.time).collect();
    instants.dedup();
    instants.retain(|time| *time > Time::ZERO && *time < Time(8_000_000));
    assert!(shown >= instants.len(), "{shown} of {} instants had a frame", instants.len());
    assert!(frames > 5 * 60, "the run takes less than five seconds");
}

#[test]
#[ignore = "slow"]
fn a_long_load_with_a_caption_plays_ever_faster_until_something_else_happens() {
    let text = "dynamo 1
setup nodes=5 n=3 r=2 w=2 seed=5
# Four clients shop.
at 0s workload clients=4 rate=20 reads=0.5 keys=10 length=60s
at 30s crash n3
until 60s
";
    let saved: Saved = text.parse().expect("a script");
    let mut page = Session::default().begun_by(Navigate::Open(Box::new(saved)));
    page = page.reduce(Transport::Toggle);
    let (mut frames, mut at_crash) = (0, None);
    while page.player.is_playing() {
        page = page.reduce(Clock::Tick(1000.0 / 60.0));
        frames += 1;
        assert!(frames < 60 * 240, "a minute of clients takes more than four");
        if !is_up(&page, 3) {
            at_crash.get_or_insert((page.playhead().time, frames));
        }
        if at_crash.is_some_and(|(_, at)| frames == at + 60) {
            let since = page.playhead().time.since(Time(30_000_000));
            assert!(since < Duration::millis(100), "after the crash {since} pass in a second");
        }
    }
    assert!(at_crash.is_some());
}

#[test]
fn behind_the_end_of_the_script_the_world_goes_on() {
    let mut page = page().reduce(at(8_000_000)).reduce(Transport::Toggle);
    for _ in 0..2_000 {
        page = page.reduce(Clock::Tick(100.0));
    }
    assert!(
        page.player.is_playing() && page.playhead().time > Time(12_000_000),
        "{:?}",
        page.playhead()
    );
    assert!(page.document.run.known_until() > page.playhead().time);
}

#[test]
fn a_run_that_is_taken_up_again_stands_where_it_was_left() {
    let left = page()
        .reduce(at(500_000))
        .reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(2)))));
    let left = left.reduce(at(700_000));
    let again = page().reduce(Stored::Resume { saved: Box::new(left.saved()), is_own: true });
    assert_eq!(again.saved(), left.saved());
    let undone = again.reduce(Action::Undo);
    assert_eq!(text(&undone), examples::RUNS[1].script(), "undo leads to what the address says");

    let looked = page().reduce(at(900_000));
    let again = page().reduce(Stored::Resume { saved: Box::new(looked.saved()), is_own: true });
    assert_eq!(again.playhead(), looked.playhead());
    assert!(!again.can_undo() && again.notice().is_none(), "nothing was done to it");
}

fn put(value: &str) -> Action {
    Action::in_turn(
        format!("c1 put basket \"{value}\"").parse::<dynamo_sim::Command>().expect("a command"),
    )
}

/// Lets time pass until it stops.
fn played(page: Session) -> Session {
    play(page, &FRAME, 60 * 60)
}

fn ended(page: &Session) -> usize {
    let view = page.document.run.get().view_at(page.playhead());
    view.requests.values().filter(|request| request.ended.is_some()).count()
}

#[test]
fn the_page_begins_with_a_healthy_cluster_that_holds_nothing() {
    let page = Session::default();
    assert!((1..=5).all(|node| is_up(&page, node)) && page.document.title().is_none());
    assert_eq!(
        page.selection.focus.as_ref().map(|key| key.as_str().to_string()).as_deref(),
        Some("basket")
    );
}

#[test]
fn time_runs_on_until_an_act_has_its_answer_and_everything_rests() {
    let page = played(Session::default().reduce(put("milk")));
    assert_eq!(ended(&page), 1);
    let holders = |page: &Session| {
        let view = page.document.run.get().view_at(page.playhead());
        view.nodes.values().filter(|node| !node.disk.is_empty()).count()
    };
    assert_eq!(holders(&page), 3, "the last copy is stored after the answer");
    assert!(page.playhead().time < Time(1_000_000), "no time is wasted");
    // A node dies, its copy goes to another one, and comes home when it is back.
    let page = played(page.reduce(Action::in_turn(Command::Crash(NodeId(3)))).reduce(put("eggs")));
    let hints = |page: &Session| {
        let view = page.document.run.get().view_at(page.playhead());
        view.nodes.values().flat_map(|node| node.hints()).count()
    };
    assert_eq!(hints(&page), 1);
    let page = played(page.reduce(Action::in_turn(Command::Restart(NodeId(3)))));
    assert_eq!(hints(&page), 0);
}

#[test]
fn a_request_interrupts_the_last_one_and_the_client_never_conflicts_with_itself() {
    let put = |value| crate::integration::driver::aimed(&format!("c1 put basket {value}"));
    let page = Session::default().reduce(put("a")).reduce(put("b")).reduce(put("c"));
    assert_eq!(ended(&page), 2, "before any time has passed");
    let page = played(page);
    assert_eq!(ended(&page), 3);
    let view = page.document.run.get().view_at(page.playhead());
    let node = view.nodes.values().find(|node| !node.disk.is_empty()).expect("a replica");
    assert!(node.disk.values().all(|versions| versions.siblings().count() == 1));
}

#[test]
fn play_leads_through_a_lesson_step_by_step_and_waits_at_its_questions() {
    let lesson = dynamo_lessons::named("a-write-while-a-node-is-dead").expect("a lesson");
    let study = Study::new(None, lesson.expect("no problem"));
    let mut page = Session::default().reduce(Navigate::Study(Box::new(study.clone()), 0));
    // The third step asks for a prediction, and in the fifth the reader acts.
    for (step, plays) in [(0, true), (1, true), (2, false), (2, true), (3, true), (4, false)] {
        page = page.reduce(Transport::Toggle);
        assert_eq!(
            (page.document.study().map(|it| it.step), page.player.is_playing()),
            (Some(step), plays)
        );
        page = played(page);
        if plays {
            assert_eq!(page.playhead(), study.ends(step), "time stops where the step is over");
        }
    }
    let page = page.reduce(Transport::Toggle);
    assert!(
        page.player.is_playing() && page.player.stop().is_none(),
        "here time is the reader's own"
    );
}

#[test]
fn undo_brings_back_a_lesson_with_its_run() {
    let lesson = |name: &str| {
        let lesson = dynamo_lessons::named(name).expect("a lesson").expect("no problem");
        Study::new(Some(name.into()), lesson)
    };
    let first = Session::default()
        .reduce(Navigate::Study(Box::new(lesson("a-write-while-a-node-is-dead")), 3));
    let second = first.reduce(Navigate::Study(Box::new(lesson("two-writers-two-values")), 0));
    let back = second.reduce(Action::Undo);
    assert_eq!((text(&back), back.document.study()), (text(&first), first.document.study()));
    assert_eq!(back.playhead(), first.playhead());
}

#[test]
fn a_load_plays_at_once_and_is_undone_to_the_same_run() {
    let page = Session::default().reduce(put("milk"));
    let load = "workload clients=3 rate=10 reads=0.5 keys=5 skew=0 length=2s";
    let loaded =
        page.reduce(Action::in_turn(load.parse::<dynamo_sim::Command>().expect("a command")));
    assert!(
        loaded.player.is_playing()
            && loaded.reduce(Action::Undo).document.opened == loaded.document.opened
    );
}

#[test]
fn what_was_done_in_an_empty_cluster_is_not_undone_by_a_reload() {
    let left = played(Session::default().reduce(put("milk")));
    let again =
        Session::default().reduce(Stored::Resume { saved: Box::new(left.saved()), is_own: true });
    assert_eq!(text(&again), text(&left));
    assert!(!again.can_undo(), "there is nothing before it");
}

#[test]
fn forms_hear_that_undo_leads_to_another_run() {
    let own = played(Session::default().reduce(put("milk")));
    let other =
        own.reduce(Navigate::Open(Box::new(examples::RUNS[2].script().parse().expect("a run"))));
    let back = other.reduce(Action::Undo);
    assert!(text(&back) == text(&own) && back.document.opened != other.document.opened);
}

#[test]
fn a_run_that_was_changed_has_a_title_of_its_own() {
    let page = page();
    assert_eq!(page.document.title().as_deref(), Some("The write that survives"));
    let page = page
        .reduce(at(500_000))
        .reduce(Action::Now(UserInput::Verbatim(Command::Crash(NodeId(2)))));
    assert_eq!(page.document.title().as_deref(), Some("The write that survives (modified)"));
    assert_eq!(page.link().script.title(), Some("The write that survives (modified)"));
}

//! An action that waits for its long work ends in the same state as one that is applied at once.

use dynamo_analysis::causality::Question;
use dynamo_analysis::overview::Mode;
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::overlays::why::Answer;
use dynamo_session::session::{
    Action, Author, Branching, Clock, Explain, Jump, Navigate, Replaying, Select, Session,
    Transport,
};
use dynamo_session::shown::offer_search::OfferSearch;
use dynamo_session::storage::library::Library;
use dynamo_session::storage::workspace::Workspace;
use dynamo_session::store::{Due, Message, Reply, Store};
use dynamo_session::trace::findings::{Confirmation, Findings};
use dynamo_session::trace::order::Way;
use dynamo_session::trace::shared::without_waiting;
use dynamo_sim::trace::EVENT_WORK;
use dynamo_sim::{Moment, Time};

use crate::integration::driver::{Dice, FRAME, command, compared_with, opened, script, submitted};
use crate::integration::work::browser::Fake;

/// A store that keeps no documents.
pub fn store_of(session: &Session) -> Store {
    Store::new(session.clone(), Workspace::new(Library::new(Box::new(Fake::default()), 0)))
}

pub fn press(store: &mut Store, action: impl Into<Action>) -> Reply {
    store.send(Message::Press(vec![action.into()]))
}

/// The state once no press waits, and the number of steps that this has taken.
fn drained(store: &mut Store) -> (Session, usize) {
    let mut steps = 0;
    while store.is_waiting() {
        store.work();
        steps += 1;
    }
    (Session::clone(store.session()), steps)
}

fn in_slices(session: &Session, action: Action) -> (Session, usize) {
    let mut store = store_of(session);
    press(&mut store, action);
    drained(&mut store)
}

fn summary(session: &Session) -> String {
    let replay = session.overlays.replay().and_then(|open| open.result.as_ref());
    let replay =
        replay.map(|(replayed, verdict)| (replayed.runs[1].get().script().to_string(), verdict));
    let notice = session.notice().map(|notice| &notice.text);
    let steps = session.document.run.index().steps.over(session.playhead());
    let now = session.playhead();
    let stop = session.player.stop();
    format!(
        "{}\n{now} {stop:?} {steps} {notice:?} {replay:?}",
        session.document.saved(Default::default())
    )
}

/// Applies each action in both ways, and returns how many have had to wait.
fn compare(session: &Session, actions: Vec<Action>) -> usize {
    let mut waited = 0;
    let mut sliced = session.clone();
    let mut whole = session.clone();
    for action in actions {
        let name = format!("{action:?}");
        // This one comes first, because the two share what either has simulated of the first run.
        let (next, steps) = in_slices(&sliced, action.clone());
        sliced = next;
        whole = whole.reduce(action);
        assert_eq!(summary(&sliced), summary(&whole), "{name}");
        waited += usize::from(steps > 0);
    }
    waited
}

fn clicked(count: usize, dice: &mut Dice) -> Session {
    (0..count).fold(Session::default(), |session, number| {
        let put = format!("c{} put k{} v{number}", 1 + dice.below(2), dice.below(5));
        let line = if dice.below(3) == 0 { "c1 get k0" } else { &put };
        session.reduce(submitted(line)).reduce(Jump::ToResult)
    })
}

#[test]
fn edits_of_many_steps_end_as_they_do_at_once() {
    for seed in dynamo_seeds::seeds(1) {
        let mut dice = Dice(seed);
        let session = clicked(110, &mut dice);
        let actions = vec![
            Author::Move(1 + dice.below(9), Way::Back).into(),
            Author::Commands(dice.below(9), Vec::new()).into(),
            Replaying::Open(WhatIf::new(vec![("r", "3".into())])).into(),
            Replaying::Simulate.into(),
            Replaying::Adopt.into(),
            Transport::GoTo(dice.below(9)).into(),
            command("crash n2"),
            Action::Undo,
        ];
        assert!(compare(&session, actions) >= 4, "seed {seed}");
    }
}

#[test]
fn edits_of_a_small_run_do_not_wait() {
    let session =
        opened("setup nodes=5\nat 1s c1 put basket milk\nat 2s crash n3\nat 3s restart n3");
    let change = |line: &str| Author::Commands(1, vec![line.parse().expect("a command")]).into();
    let actions = vec![
        change("crash n9"),
        change("crash n2"),
        Author::Move(1, Way::Back).into(),
        Action::Undo,
    ];
    assert_eq!(compare(&session, actions), 0);
}

pub fn seconds(count: u64) -> Moment {
    Moment::at(Time(count * 1_000_000))
}

const TRAFFIC: &str = "setup nodes=5\nat 0s workload rate=50 keys=20 length=unlimited";

#[test]
fn actions_under_traffic_end_as_they_do_at_once() {
    let actions = vec![
        Transport::Aim(seconds(25)).into(),
        Branching::Vary(compared_with("strict")).into(),
        command("crash n2"),
        Action::Undo,
        Transport::Aim(seconds(12)).into(),
        command("slow n3 10"),
    ];
    assert!(compare(&opened(TRAFFIC), actions) >= 4);
}

/// A session after many stale reads, and the question about the last one.
fn stale_reads(count: u32) -> (Session, Question) {
    let pair = |number: u32| {
        let start = 100 * number + 10;
        format!("at {start}ms c1 put k v{number} via n2\nwait 50ms\nc2 get k via n1\n")
    };
    let pairs: String = (0..count).map(pair).collect();
    let text = format!("setup textbook r=1 w=1\nat 0s partition n1 from n2 n3 n4 n5\n{pairs}");
    let session = opened(&text).reduce(Transport::Aim(seconds(u64::from(count) / 10 + 1)));
    let last = session.document.run.audit().flags().last().expect("a stale read").event;
    (session, Question::Event(last))
}

#[test]
fn why_waits_for_its_replays_and_gives_the_same_answer() {
    let opening = |session: &Session| {
        let why = session.explanation().expect("an explanation");
        let Answer::Story(story) = &why.answer else { panic!("no story") };
        story.opening.clone()
    };
    let (session, question) = stale_reads(400);
    let (sliced, steps) = in_slices(&session, Explain::Why(question).into());
    assert!(steps > 10, "{steps}");
    assert!(opening(&sliced).starts_with("The network was partitioned."), "{}", opening(&sliced));

    let (session, question) = stale_reads(400);
    assert_eq!(opening(&sliced), opening(&session.reduce(Explain::Why(question))));
}

#[test]
fn the_offers_of_why_are_the_same_in_slices() {
    let (session, question) = stale_reads(100);
    let mut search = OfferSearch::new(session.document.clone(), question.clone(), Vec::new());
    let mut steps = 0;
    let offers = loop {
        if let Some(offers) = search.step() {
            break offers;
        }
        steps += 1;
    };
    assert!(steps > 10, "{steps}");
    assert!(offers == Vec::from_iter(session.document.suggestion(&question)));
}

#[test]
fn the_run_plays_on_while_the_checks_replay_it() {
    let (session, _) = stale_reads(400);
    let mut run = session.document.run.clone();
    let mut findings = Findings::default();
    let view = run.get().view_at(session.playhead());
    let mut pauses = 0;
    loop {
        while findings.at(&run, &view).is_none() {}
        match findings.confirm(false) {
            Confirmation::Idle => break,
            Confirmation::Replaying => pauses += 1,
            Confirmation::Found => {}
        }
        if pauses == 5 {
            run = run.known_to(seconds(60).time);
        }
    }
    assert!(pauses > 10, "{pauses}");
    assert!(run.known_until() >= seconds(60).time);
}

#[test]
fn a_command_does_not_follow_into_the_document_that_opens_before_it() {
    let mut store = store_of(&Session::default());
    let long: dynamo_sim::Script = format!("{TRAFFIC}\nuntil 20s").parse().expect("a script");
    let open = Navigate::Open(Box::new(long.into()));
    let together = vec![open.into(), Select::Mode(Mode::Gossip).into()];
    assert_eq!(store.send(Message::Press(together)), Reply::Waits);
    assert_eq!(press(&mut store, command("crash n2")), Reply::Busy);

    let (session, _) = drained(&mut store);
    assert!(script(&session).contains("workload") && !script(&session).contains("crash"));
    assert_eq!(session.mode(), Mode::Gossip);
}

/// A store whose open replay is being simulated.
fn replaying() -> Store {
    let replay = Replaying::Open(WhatIf::new(vec![("r", "3".into())]));
    let mut store = store_of(&stale_reads(400).0.reduce(replay));
    assert_eq!(store.due(), Some(Due::AfterPaint));
    store.work();
    assert!(store.progress().is_some() && store.waiting_command().is_none());
    store
}

#[test]
fn stop_and_close_both_end_a_replay_that_is_being_simulated() {
    let stop = Action::DismissNotice(replaying().progress().expect("the progress").number);
    for end in [stop, Replaying::Close.into()] {
        let mut store = replaying();
        assert_eq!(press(&mut store, end), Reply::Applied);
        assert!(store.session().overlays.replay().is_none());
        assert_eq!((store.due(), store.progress()), (None, None));
    }
}

#[test]
fn the_pages_own_work_gives_way_to_a_command_and_begins_again_if_its_view_is_open() {
    let mut store = replaying();
    assert_ne!(press(&mut store, command("crash n2")), Reply::Busy);
    assert!(script(&drained(&mut store).0).contains("crash n2"));
    assert!(store.session().overlays.replay().is_none());

    // While a replay is open, a step turns to another of its commands.
    let mut store = replaying();
    assert_eq!(press(&mut store, Transport::Step(Way::Forward)), Reply::Applied);
    assert_eq!(store.due(), Some(Due::AfterPaint));
    while store.due().is_some() {
        store.work();
    }
    assert!(store.session().overlays.replay().is_some_and(|open| open.result.is_some()));
}

#[test]
fn no_step_simulates_much() {
    let session = opened(TRAFFIC);
    let mut store = store_of(&session);
    let work = || session.document.run.get().work();
    let mut before = work();
    assert_eq!(press(&mut store, Transport::Aim(seconds(40))), Reply::Waits);
    while store.is_waiting() {
        assert!(work() - before < 15_000 * EVENT_WORK);
        before = work();
        store.work();
    }
}

#[test]
fn a_command_follows_the_last_seek_while_the_view_changes_and_time_stands_still() {
    let mut store = store_of(&opened(TRAFFIC).reduce(Transport::Toggle));
    for (action, reply) in [
        (Transport::Aim(seconds(60)).into(), Reply::Waits),
        (Transport::Aim(seconds(30)).into(), Reply::Waits),
        (command("crash n2"), Reply::Waits),
        (command("crash n3"), Reply::Busy),
        (FRAME, Reply::Busy),
        (Transport::Aim(seconds(50)).into(), Reply::Waits),
        (Transport::Aim(seconds(31)).into(), Reply::Waits),
        (Select::Mode(Mode::Gossip).into(), Reply::Applied),
    ] {
        assert_eq!(press(&mut store, action), reply);
    }
    assert_eq!(store.session().mode(), Mode::Gossip);

    let (session, _) = drained(&mut store);
    assert_eq!((session.mode(), session.playhead()), (Mode::Gossip, seconds(31)));
    assert!(script(&session).contains("at 30s crash n2"), "{}", script(&session));
    assert!(!script(&session).contains("crash n3"));
    assert!(session.document.run.known_until() < seconds(50).time, "two drags were dropped");
}

#[test]
fn stop_discards_the_waiting_command_and_keeps_the_view() {
    let mut store = store_of(&opened(TRAFFIC));
    press(&mut store, Transport::Aim(seconds(60)));
    press(&mut store, command("crash n2"));
    press(&mut store, Select::Mode(Mode::Gossip));
    let notice = store.progress().expect("the progress");
    assert!(notice.percent.is_some_and(|percent| percent < 100));
    press(&mut store, Action::DismissNotice(notice.number));
    assert!(!store.is_waiting() && !script(store.session()).contains("crash"));
    assert_eq!(store.session().mode(), Mode::Gossip);
}

#[test]
fn a_reload_arrives_at_its_moment_in_slices() {
    let saved = opened(TRAFFIC).reduce(Jump::PauseAt(seconds(30))).autosave();
    let mut page = without_waiting(|| Session::default().reduce(Navigate::Open(Box::new(saved))));
    assert!(page.document.run.known_until() < seconds(20).time);
    // Whoever leaves the document meanwhile finds it at that moment again.
    assert_eq!(page.reduce(Navigate::Reset).reduce(Action::Undo).playhead(), seconds(30));
    while page.is_loading() {
        page = page.reduce(Clock::LoadOn);
    }
    assert_eq!(page.playhead(), seconds(30));
}

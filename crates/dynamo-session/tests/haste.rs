//! Hasty presses store the script of the same presses made patiently, less those that were refused.

pub mod page;

use dynamo_analysis::causality::Question;
use dynamo_analysis::overview::Mode;
use dynamo_core::Key;
use dynamo_session::commands::presets::Preset;
use dynamo_session::overlays::Layer;
use dynamo_session::session::{
    Action, Author, Branching, Explain, Jump, Navigate, Replaying, Select, Session, Transport,
};
use dynamo_session::store::{Message, Reply, WorkChange};
use dynamo_session::tool::Tool;
use dynamo_sim::history::Place;
use dynamo_sim::{Command, TraceEvent};
use page::Page;

use crate::integration::driver::{Dice, FRAME, command, compared_with, script, view};
use crate::integration::slices::seconds;

const EXAMPLE: &str = "#open=figure-2";

/// Free play under traffic that goes on for long enough to make each command wait.
fn large_run() -> Page {
    let mut page = Page::new(|session: &Session| {
        let traffic = command("workload rate=100 keys=20 length=12s");
        session.begun_by(traffic).reduce(Jump::PauseAt(seconds(2)))
    });
    page.press(typing("basket"));
    page.rest();
    page
}

fn typing(key: &str) -> Select {
    Select::Type(Key::new(key).expect("a key"))
}

fn stores(page: &Page, text: &str) -> bool {
    page.stored().iter().any(|stored| stored.contains(text))
}

#[test]
fn a_crash_that_waits_hits_a_replica_of_the_key_that_was_on_screen() {
    let last_replica = |page: &Page, key| {
        *view(page.session()).primaries(&Key::new(key).expect("a key")).last().expect("a replica")
    };
    let mut page = large_run();
    let meant = last_replica(&page, "basket");
    assert_ne!(meant, last_replica(&page, "zebra"));

    assert_eq!(page.press(Action::in_turn(Preset::CrashReplica)), Reply::Waits);
    assert_eq!(page.press(typing("zebra")), Reply::Applied);
    page.rest();
    assert!(stores(&page, &format!("crash {meant}")), "{:?}", page.stored());
    assert_eq!(page.session().selection.focus.as_ref().map(Key::as_str), Some("zebra"));
}

#[test]
fn a_second_press_is_refused_while_the_first_one_waits() {
    let mut page = large_run();
    for action in [Action::in_turn(Preset::Partition), command("set mode=strict"), command("heal")]
    {
        let count = |page: &Page| page.session().document.run.get().script().lines.len();
        let before = count(&page);
        assert_eq!(page.press(action.clone()), Reply::Waits);
        assert_eq!(page.press(action), Reply::Busy);
        page.rest();
        assert_eq!(count(&page), before + 1, "{}", script(page.session()));
    }
}

#[test]
fn every_way_of_leaving_keeps_the_command_in_its_run() {
    let ways: [fn(&mut Page); 7] = [
        Page::back,
        Page::reload,
        |page| page.follow(EXAMPLE),
        |page| _ = page.press(Navigate::Reset),
        |page| _ = page.press(Navigate::NewLesson),
        |page| _ = page.store.send(WorkChange::PageHidden("#free".into())),
        |page| {
            let text = Some("setup nodes=3".into());
            page.store.send(WorkChange::OpenFile { name: "run.txt".into(), text, size: 13 });
        },
    ];
    for (index, leave) in ways.into_iter().enumerate() {
        let mut page = large_run();
        page.follow(EXAMPLE);
        page.follow("#free");
        assert_eq!(page.press(command("c1 put basket jam")), Reply::Waits);
        leave(&mut page);
        assert!(!page.store.is_waiting());
        let kept =
            page.stored().into_iter().filter(|text| text.contains("jam")).collect::<Vec<_>>();
        assert!(matches!(&kept[..], [text] if text.contains("workload")), "{index}: {kept:?}");
    }
}

fn ask_why(page: &mut Page) {
    let run = page.session().document.run.clone();
    let is_result = |event: &TraceEvent| matches!(event, TraceEvent::OperationEnded { .. });
    let result = run.get().trace().iter().find(|(_, it)| is_result(&it.event)).map(|it| it.0);
    page.press(Explain::Why(Question::Event(result.expect("a result"))));
    page.rest();
}

#[test]
fn back_drops_a_comparison_that_has_not_opened() {
    let mut page = large_run();
    ask_why(&mut page);
    assert_eq!(page.press(Replaying::Open(compared_with("strict"))), Reply::Waits);
    page.back();
    page.rest();
    assert!(page.session().overlays.why().is_none());
    assert!(
        page.session().document.comparison.is_none() && page.session().overlays.replay().is_none()
    );
}

#[test]
fn back_and_escape_close_one_layer_and_let_a_press_go_on_waiting() {
    let closings: [fn(&mut Page); 2] = [Page::back, |page| _ = page.press(Select::Close)];
    for close in closings {
        for action in [command("crash n2"), Branching::Vary(compared_with("strict")).into()] {
            let mut page = large_run();
            page.press(Select::Tool(Some(Tool::Faults)));
            ask_why(&mut page);
            assert_eq!(page.press(action), Reply::Waits);
            close(&mut page);
            assert!(page.store.is_waiting());
            page.rest();
            assert_eq!(page.session().layers(), [Layer::Tool]);
            assert!(stores(&page, "crash n2") || page.session().document.comparison.is_some());
        }
    }
}

#[test]
fn a_seek_does_not_replace_a_change_of_branch() {
    let mut page = Page::new(|session| {
        let text = "setup nodes=5\nat 0s workload rate=100 keys=20 length=12s\n\
                    branch other at 1s\nat 1s crash n1";
        session.reduce(Navigate::Open(Box::new(text.parse().expect("a run"))))
    });
    page.rest();
    assert_eq!(page.press(Branching::Visit(Place::Branch(0), seconds(9))), Reply::Waits);
    page.press(Transport::Aim(seconds(8)));
    page.press(command("crash n2"));
    page.rest();
    let shown = script(page.session());
    assert!(shown.contains("crash n1") && shown.contains("at 8s crash n2"), "{shown}");
}

#[test]
fn the_press_that_leaves_an_edited_step_gives_its_command_too() {
    let mut page = large_run();
    let slower: Command = "workload rate=90 keys=20 length=12s".parse().expect("a command");
    let edit = Author::Commands(0, vec![slower]);
    assert_eq!(page.store.send(Message::Submit(edit.into())), Reply::Waits);
    assert_eq!(page.press(command("crash n2")), Reply::Waits);
    assert_eq!(page.press(command("crash n3")), Reply::Busy);
    page.rest();
    assert!(stores(&page, "rate=90") && stores(&page, "crash n2"), "{:?}", page.stored());
}

fn random_press(dice: &mut Dice, number: usize) -> Action {
    let node = 1 + dice.below(5);
    match dice.below(16) {
        0 | 1 => Action::in_turn(Preset::CrashReplica),
        2 => Action::in_turn(Preset::Partition),
        3 => command("heal"),
        4 => command(&format!("restart n{node}")),
        5 | 6 => command(&format!("c1 put basket v{number}")),
        7 => command(&format!("set w={}", 1 + dice.below(3))),
        8 => dice.pick(&[|| Action::Undo, || Action::Redo] as &[fn() -> Action])(),
        9..=11 => typing(dice.pick(&["basket", "zebra", "shelf"])).into(),
        12 => Select::Mode(dice.pick(&[Mode::Keys, Mode::Gossip])).into(),
        13 | 14 => Transport::Aim(seconds(1 + dice.below(8) as u64)).into(),
        _ => FRAME,
    }
}

/// Leaves the run, and returns to it.
fn detour(page: &mut Page, way: usize, is_patient: bool) {
    match way {
        0 => page.reload(),
        1 => {
            page.follow(EXAMPLE);
            page.back();
        }
        _ => {
            page.press(Select::Tool(Some(Tool::Lessons)));
            page.back();
        }
    }
    if is_patient {
        page.rest();
    }
}

/// Makes the same random moves on two pages.
fn walk(seed: u64) {
    let mut dice = Dice(seed);
    let (mut hasty, mut patient) = (large_run(), large_run());
    let mut log = Vec::new();
    for page in [&mut hasty, &mut patient] {
        assert_eq!(page.press(command("crash n5")), Reply::Waits);
    }
    patient.rest();
    for number in 0..40 {
        let mut presses = Vec::new();
        match dice.below(12) {
            0..=2 => hasty.work(dice.pick(&[1, 5, 200])),
            3 => {
                let way = dice.below(3);
                log.push(format!("detour {way}"));
                detour(&mut hasty, way, false);
                detour(&mut patient, way, true);
                // A seek that still waited has been dropped, so both choose their moment and key anew.
                presses = vec![Transport::Aim(seconds(3)).into(), typing("basket").into()];
            }
            _ => presses.push(random_press(&mut dice, number)),
        }
        for action in presses {
            let reply = hasty.press(action.clone());
            log.push(format!("{action:?}: {reply:?}"));
            if reply != Reply::Busy {
                patient.press(action);
                patient.rest();
            }
        }
    }
    hasty.rest();
    assert_eq!(hasty.stored(), patient.stored(), "seed {seed}: {log:#?}");
}

#[test]
fn hasty_presses_store_what_the_accepted_ones_store_when_they_are_made_patiently() {
    dynamo_seeds::seeds(6).for_each(walk);
}

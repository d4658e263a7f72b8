//! Steps keep their order when they are inserted, edited, moved and deleted.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{
    Action, Branching, Clock, Jump, Navigate, Select, Session, Transport, UserInput,
};
use dynamo_session::trace::order::Way;
use dynamo_sim::Command;
use dynamo_sim::history::Place;
use dynamo_sim::history::link::Link;
use dynamo_sim::randomness::Seed;

use crate::integration::driver::{after, caption, clicked, command, labels, opened};

#[test]
fn an_inserted_put_causes_no_conflict_and_the_original_remains() {
    let old = clicked(&["c1 put basket a", "c1 put basket b", "c1 get basket"]);
    let new = after(&old.reduce(Transport::GoTo(0)), command("c1 put basket x"));
    assert_eq!(labels(&new), ["put", "put", "put", "c1 get"]);
    assert_eq!(caption(&new.reduce(Transport::GoTo(3))), "c1 gets C, “b”.");
    assert_eq!(labels(&new.reduce(Branching::Switch(Place::Trunk))), labels(&old));
    assert_eq!(new.reduce(Action::Undo).document.tree, old.document.tree);
}

#[test]
fn a_put_before_a_crash_finds_the_node_up() {
    let start = clicked(&["crash n3"]).reduce(Transport::Rewind);
    assert_eq!(labels(&after(&start, command("c1 put basket a"))), ["put", "crash n3"]);
}

#[test]
fn a_join_during_a_partition_is_one_step() {
    let session = [Preset::Partition, Preset::AddNode]
        .into_iter()
        .fold(clicked(&["c1 put basket a"]), |it, preset| after(&it, Action::in_turn(preset)));
    assert_eq!(labels(&session)[..4], ["put", "partition", "add n6", "gossip"]);
}

#[test]
fn steps_return_after_traffic() {
    let session = Session::default();
    let traffic = session.document.run.next_traffic(session.playhead());
    let on = session.reduce(Action::in_turn(Command::Workload(traffic))).reduce(Clock::Still);
    let put = on.reduce(command("workload off")).reduce(command("c1 put basket a"));
    assert!(put.document.run.index().steps.is_after_traffic());
}

#[test]
fn links_and_files_keep_the_caption_mode_and_view_of_any_step() {
    let session = clicked(&["crash n3", "c1 put basket a", "restart n3"]);
    let session =
        after(&session.reduce(Select::Mode(Mode::Keys)), Action::InTurn(UserInput::AddKeys(4)));
    assert_eq!(labels(&session)[4..], ["handoff", "4 puts"]);
    let edited = captioned(&session.reduce(Transport::GoTo(4)), 4, "[hint] Home.")
        .with_outline(&|it| it.items[4].arrangement.view = Some(Tab::Replicas), false);
    let link = Link::read(&edited.link().fragment().unwrap()).unwrap().unwrap();
    for mut it in
        [Session::default().reduce(Navigate::OpenLink(Box::new(link))), opened(&edited.text())]
    {
        assert_eq!(
            (caption(&it).as_str(), it.selection.view),
            ("[hint] Home.", Some(Tab::Replicas))
        );
        for (step, mode) in [(5, Mode::Keys), (3, Mode::Key)] {
            it = it.reduce(Transport::GoTo(step));
            assert_eq!((it.mode(), it.selection.view), (mode, None));
        }
        assert_eq!(caption(&it), "n3 starts.");
    }
}

pub fn captioned(session: &Session, step: usize, text: &str) -> Session {
    session.with_outline(&|it| it.items[step].caption = text.into(), false)
}

/// Each step that has a caption, as "label: caption".
fn captions(session: &Session) -> Vec<String> {
    let all = labels(session).into_iter().zip(session.document.outline().items);
    all.filter(|it| !it.1.caption.is_empty())
        .map(|(label, it)| format!("{label}: {}", it.caption))
        .collect()
}

#[test]
fn the_caption_of_an_automatic_step_goes_with_that_step() {
    let outage = ["crash n3", "c1 put basket a", "restart n3"];
    let session = clicked(&[outage, outage].concat());
    assert_eq!((&*labels(&session)[4], &*labels(&session)[9]), ("handoff", "handoff"));
    let first = captioned(&session, 4, "First.");
    let both = captioned(&first, 9, "Second.");

    let deleted = first.with_commands(0, &[]).unwrap();
    assert_eq!(labels(&deleted).iter().filter(|it| *it == "handoff").count(), 1);
    assert_eq!(captions(&deleted), [""; 0]);
    let notice = deleted.notice().cloned().unwrap().text;
    assert!(
        notice.contains("n3 is up") && notice.contains("“handoff” no longer happens"),
        "{notice}"
    );
    assert_eq!(deleted.reduce(Action::Undo).document.tree, first.document.tree);
    assert_eq!(captions(&both.with_commands(0, &[]).unwrap()), ["handoff: Second."]);
    assert_eq!(captions(&both.with_commands(5, &[]).unwrap()), ["handoff: First."]);
}

#[test]
fn the_notice_counts_every_caption_that_an_edit_leaves_without_its_step() {
    let session = clicked(&["crash n3", "c1 put basket a", "restart n3"]);
    assert_eq!(labels(&session), ["crash n3", "put", "hint", "restart n3", "handoff"]);
    let session = captioned(&captioned(&session, 2, "Kept."), 4, "Home.");
    let notice = session.with_commands(0, &[]).unwrap().notice().cloned().unwrap().text;
    assert!(notice.contains("2 steps with a text no longer happen"), "{notice}");
}

#[test]
fn a_moved_step_keeps_its_caption_and_stays_selected() {
    let session = clicked(&["c1 put basket a", "crash n3", "c1 put basket b", "c1 get basket"]);
    let session = captioned(&captioned(&captioned(&session, 1, "Down."), 3, "Kept."), 4, "Read.");
    let moved = session.with_move(4, Way::Back).unwrap();
    assert_eq!(captions(&moved), ["crash n3: Down.", "c1 get: Read.", "hint: Kept."]);
    assert_eq!(caption(&moved), "Read.");
    let back = moved.with_move(2, Way::Forward).unwrap();
    assert_eq!((labels(&back), captions(&back)), (labels(&session), captions(&session)));
    assert_eq!(caption(&back), "Read.");
    assert_eq!(moved.reduce(Action::Undo).document.tree, session.document.tree);
    assert!(session.with_move(0, Way::Back).is_none() && session.with_move(3, Way::Back).is_none());
}

#[test]
fn a_title_reaches_links_and_files_also_from_a_branch() {
    let session = clicked(&["c1 put basket a", "c1 get basket"]).with_title("Week", "", false);
    let session = session.with_title("Week 7 ", "Why?\nBecause.", true);
    let branch = after(&session.reduce(Transport::GoTo(0)), command("crash n3"));
    assert_eq!(branch.link().script.about, ["# Week 7", "# Why? Because."]);
    assert_eq!(opened(&session.text()).document.title().unwrap(), "Week 7");
    assert_eq!(session.reduce(Action::Undo).document.title(), None);
}

#[test]
fn swapped_lines_of_a_script_get_a_notice() {
    let session = opened("dynamo 1\nsetup nodes=5\nat 1s crash n1\nat 2s crash n2");
    let edit = |text: &str| {
        session.reduce(Navigate::Edit(Box::new(text.parse().unwrap()))).notice().cloned()
    };
    assert!(
        edit("dynamo 1\nsetup nodes=5\nat 2s crash n2\nat 1s crash n1")
            .unwrap()
            .text
            .contains("order of their times")
    );
    assert_eq!(edit("dynamo 1\nsetup nodes=5\nat 1s crash n2\nat 2s crash n1"), None);
}

#[test]
fn a_fault_that_followed_a_response_still_does_when_the_request_gets_slower() {
    let cut = "cut n1 n2 from n3 n4 n5";
    // The cut does not wait for the put's hint.
    let put = clicked(&["crash n3", "c1 put basket a"]).reduce(Transport::GoTo(1));
    let session = after(&put, command(cut));
    assert_eq!(labels(&session)[..3], ["crash n3", "put", "partition"]);

    let inserted = after(&session.reduce(Transport::GoTo(0)), command("crash n2"));
    let edited = session.with_commands(0, &["slow n1 10".parse().unwrap()]).unwrap();
    for session in [inserted, edited] {
        let labels = labels(&session);
        assert!(labels.iter().any(|label| label == "partition"), "{labels:?}");
    }
}

#[test]
fn a_step_takes_a_line_that_names_more_nodes() {
    let commands = |lines: &[&str]| -> Vec<Command> {
        lines.iter().map(|line| line.parse().unwrap()).collect()
    };
    let old = captioned(&clicked(&["crash n3", "c1 put basket a", "c1 get basket"]), 0, "Down.");
    let new = old.with_commands(0, &commands(&["crash n2", "crash n3"])).unwrap();
    assert_eq!(captions(&new), ["crash n2, n3: Down."]);
    assert_eq!(caption(&new.reduce(Transport::GoTo(labels(&new).len() - 1))), "c1 gets A, “a”.");
    assert_eq!(new.reduce(Action::Undo).document.tree, old.document.tree);

    let error = |step, lines: &[&str]| old.with_commands(step, &commands(lines)).err().unwrap();
    assert!(error(0, &["crash n3", "crash n9"]).contains("n9"));
    assert!(error(0, &["crash n3", "c1 get basket"]).contains("Add steps"));
    assert!(error(1, &["c1 put basket a", "crash n2"]).contains("Add steps"));
    assert!(error(2, &["crash n2"]).contains("Add steps"), "a hint has no commands");

    let wiped = opened("setup nodes=5\nat 1s wipe n1\nat 1s restart n1");
    let both = commands(&["wipe n1", "wipe n2", "restart n1"]);
    let script = wiped.with_commands(0, &both).unwrap().document.tree.trunk().clone();
    assert_eq!(script.lines.into_iter().map(|line| line.command).collect::<Vec<_>>(), both);
}

/// The steps that have a command, each with that command without its request number.
fn actions(session: &Session) -> Vec<(usize, Command)> {
    let action = |index| {
        let mut command = session.document.step_commands(index).pop()?;
        if let Command::Operation(it) = &mut command {
            it.request.operation = 0;
        }
        Some((index, command))
    };
    (0..labels(session).len()).filter_map(action).collect()
}

#[test]
fn random_clicks_rewinds_moves_and_edits_keep_steps_in_order() {
    const LINES: [&str; 9] = [
        "c1 put basket a",
        "c2 put basket b",
        "c1 get basket",
        "c2 get basket",
        "crash n3",
        "restart n3",
        "crash n2",
        "cut n1 n2 from n3 n4 n5",
        "heal",
    ];
    for seed in dynamo_seeds::seeds(24) {
        let (mut session, mut expected) = (Session::default(), Vec::new());
        let (mut draw, mut position) = (Seed(seed).draw("edits", &0), 0);
        let mut below = |most: usize| {
            draw = draw.next();
            draw.below(most as u64) as usize
        };
        for _ in 0..16 {
            let new: Command = LINES[below(LINES.len())].parse().unwrap();
            let chosen = below(expected.len().max(1));
            match (below(9), actions(&session).get(chosen)) {
                (0, Some((step, _))) => {
                    (session, position) = (session.reduce(Transport::GoTo(*step)), chosen + 1)
                }
                (kind @ (1 | 2), Some((step, _))) => {
                    let commands = vec![new; kind - 1];
                    let Ok(next) =
                        session.reduce(Transport::GoTo(*step)).with_commands(*step, &commands)
                    else {
                        continue;
                    };
                    (session, position) = (next, chosen + commands.len());
                    expected.splice(chosen..=chosen, commands);
                }
                (7 | 8, Some((step, _))) => {
                    let Some(next) = session.with_move(*step, Way::Back) else { continue };
                    (session, position) = (next, chosen);
                    expected.swap(chosen - 1, chosen);
                }
                (kind, _) => {
                    let next = match kind % 2 {
                        0 => after(&session, Action::in_turn(new.clone())),
                        _ => session.reduce(Action::in_turn(new.clone())).reduce(Jump::ToResult),
                    };
                    if next.document.tree != session.document.tree {
                        // A crash or restart takes the place of a later one that it makes pointless.
                        if actions(&next).len() == expected.len() {
                            let later = expected[position..].iter().position(|it| *it == new);
                            expected.remove(position + later.expect("the same command"));
                        }
                        expected.insert(position, new);
                        (session, position) = (next, position + 1);
                    }
                }
            }
            let (all, run) = (actions(&session), &session.document.run);
            let context = format!("seed {seed}: {:?}\n{}", labels(&session), run.get().script());
            assert!(all.iter().map(|it| &it.1).eq(&expected), "{context}");
            for (count, (step, _)) in all.iter().enumerate() {
                let events = run.events_at(session.reduce(Transport::GoTo(*step)).playhead());
                let shown = run.index().acts.iter().filter(|it| (it.0 as usize) < events);
                assert_eq!(shown.count(), count + 1, "{context}");
            }
        }
    }
}

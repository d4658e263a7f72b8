//! Every action of free play runs to its result.
#![cfg(not(target_arch = "wasm32"))]

use std::rc::Rc;

use dynamo_analysis::condition::settling;
use dynamo_analysis::overview::Tab;
use dynamo_analysis::replicas::{ReplicaStatus, rows};
use dynamo_analysis::requests::latest_request;
use dynamo_core::NodeId;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Clock, Jump, Select, Session, Transport};
use dynamo_sim::reach;
use dynamo_sim::trace::Ended;
use dynamo_testkit::basket;

use crate::integration::driver::{FRAME, aimed, animated, cluster, command, play, shown, view};

fn statuses(session: &Session) -> Vec<ReplicaStatus> {
    rows(&view(session), &basket()).iter().map(|row| row.status).collect()
}

fn result(session: &Session) -> Ended {
    let view = view(session);
    latest_request(&view, &basket()).and_then(|it| it.ended.clone()).expect("a response").1
}

fn error(session: &Session) -> &str {
    &session.notice().filter(|it| it.is_error).expect("an error").text
}

#[test]
fn a_put_pauses_only_after_every_replica_is_written() {
    for seed in dynamo_seeds::seeds(30) {
        let put =
            cluster(&format!("nodes=5 w=1 seed={seed}")).reduce(command("c1 put basket milk"));
        for step in [FRAME, Action::Clock(Clock::Still)] {
            assert_eq!(
                statuses(&play(put.clone(), &step, 900))[..3],
                [ReplicaStatus::Current; 3],
                "{seed}"
            );
        }
    }
}

#[test]
fn a_get_pauses_only_after_read_repair() {
    let lines = ["crash n3", "c1 put basket milk", "restart n3"];
    let start = cluster("nodes=3 exchange-every=never");
    let stale = lines.iter().fold(start, |it, line| animated(&it, command(line)));
    assert_eq!(statuses(&stale)[2], ReplicaStatus::Empty);
    assert_eq!(statuses(&animated(&stale, command("c1 get basket"))), [ReplicaStatus::Current; 3]);
}

#[test]
fn a_crash_in_a_put_moves_its_result() {
    let put = Session::default().reduce(command("c1 put basket milk via n1"));
    for state in [put.reduce(Transport::Pause), put] {
        assert!(
            statuses(&state.reduce(aimed("crash n3")).reduce(Jump::ToResult))
                .contains(&ReplicaStatus::Hint)
        );
    }
}

#[test]
fn raising_n_r_and_w_in_quick_succession_leaves_puts_working() {
    for n in [command("replicas 5"), Action::in_turn(Preset::Replicas(5))] {
        let set =
            Session::default().reduce(n).reduce(command("set r=4")).reduce(command("set w=4"));
        let put = animated(&set, command("c1 put basket milk"));
        assert_eq!(<(u8, u8, u8)>::from(view(&put).settings.quorum), (5, 4, 4));
        assert_eq!(
            (result(&put), statuses(&put)),
            (Ended::Stored, vec![ReplicaStatus::Current; 5])
        );
    }
}

#[test]
fn lowering_n_lowers_r_and_w_and_is_undone_as_a_whole() {
    let lowered = animated(&Session::default(), Action::in_turn(Preset::Replicas(1)));
    assert_eq!(<(u8, u8, u8)>::from(view(&lowered).settings.quorum), (1, 1, 1));
    assert!(lowered.reduce(Action::Undo).document.tree.trunk().lines.is_empty());
}

#[test]
fn a_change_of_n_that_a_wipe_destroyed_is_not_shown_and_can_be_made_again() {
    for n in [2, 4] {
        let alone = animated(&Session::default(), command("cut n1 from n2 n3 n4 n5"));
        let ordered = animated(&alone, command(&format!("replicas {n} via n1")));
        assert_eq!(view(&ordered).quorum().n(), n);
        let lines = ["wipe n1", "heal", "restart n1"];
        let lost = lines.iter().fold(ordered, |it, line| animated(&it, command(line)));
        assert_eq!(view(&lost).quorum().n(), 3);
        let again = animated(&lost, Action::in_turn(Preset::Replicas(n)));
        let put = animated(&again, command("c1 put basket milk"));
        assert_eq!(statuses(&put), vec![ReplicaStatus::Current; n.into()]);
    }
}

#[test]
fn a_setting_can_be_changed_back_and_forth_while_paused() {
    let lines = ["set r=1", "set r=2", "set r=1"];
    let session = lines.iter().fold(Session::default(), |it, line| it.reduce(command(line)));
    assert_eq!(view(&session).settings.quorum.r(), 1);
}

#[test]
fn a_blocked_change_names_the_node_and_completes_after_its_restart() {
    let blocked =
        animated(&animated(&Session::default(), command("crash n4")), command("replicas 5"));
    assert_eq!(reach::unreachable(&view(&blocked)), [NodeId(4)]);
    assert!(error(&blocked.reduce(command("set w=4"))).contains("at most 3"));
    let complete = animated(&blocked, command("restart n4"));
    assert!(!settling::is_changing(&view(&complete)));
    assert_eq!(view(&complete.reduce(command("set w=4"))).settings.quorum.w(), 4);
}

#[test]
fn a_membership_change_plays_until_the_keys_have_moved() {
    for nodes in [4, 5, 12, 63] {
        let written = animated(&cluster(&format!("nodes={nodes}")), command("c1 put basket milk"));
        let presets = [Preset::AddNode, Preset::Tokens(8)].map(Action::in_turn);
        for action in presets.into_iter().chain([command("leave n2")]) {
            let changed = animated(&written, action.clone());
            let view = view(&changed);
            assert!(view.ring.members().iter().all(|it| view.membership(it.node).age() == 1));
            assert_eq!(statuses(&changed), [ReplicaStatus::Current; 3], "{nodes} {action:?}");
        }
    }
}

#[test]
fn two_clicks_add_two_nodes() {
    let add = Action::in_turn(Preset::AddNode);
    let added = animated(&Session::default().reduce(add.clone()), add.clone());
    assert_eq!(view(&added).ring.members().len(), 7);
    assert!(error(&cluster("nodes=64").reduce(add)).contains("at most 64"));
}

#[test]
fn after_healing_a_strict_put_reaches_all_replicas() {
    let put = command("c1 put basket milk via n1");
    let split = animated(&cluster("nodes=5 w=3 mode=strict"), Action::in_turn(Preset::Partition));
    let failed = animated(&split, put.clone());
    assert_ne!(result(&failed), Ended::Stored);
    assert_eq!(result(&animated(&animated(&failed, command("heal")), put)), Ended::Stored);
}

#[test]
fn one_click_creates_two_siblings_in_any_state() {
    for fields in ["nodes=5", "nodes=3 r=1 w=1", "nodes=12 versions=clocks"] {
        let written = animated(&cluster(fields), command("c1 put basket milk"));
        let presets = [Preset::CrashReplica, Preset::Partition, Preset::Conflict];
        let states = presets.map(|it| animated(&written, Action::in_turn(it)));
        for (index, state) in states.iter().chain([&written, &cluster(fields)]).enumerate() {
            let found = result(&animated(state, Action::in_turn(Preset::Conflict)));
            let are_two = matches!(&found, Ended::Found { siblings } if siblings.len() == 2);
            assert!(are_two, "{fields}, state {index}: {found:?}");
        }
    }
    let lww = animated(&cluster("nodes=5 versions=lww"), Action::in_turn(Preset::Conflict));
    assert!(matches!(result(&lww), Ended::Found { siblings } if siblings.len() == 1));
    assert_eq!(lww.document.run.audit().discards(usize::MAX).len(), 1);
}

#[test]
fn redo_restores_an_action_with_its_result_until_something_else_is_done() {
    let started = Session::default().reduce(Action::in_turn(Preset::Conflict));
    let finished = play(started.clone(), &FRAME, 900);
    for state in [&started, &finished] {
        let undone = state.reduce(Action::Undo);
        assert!(undone.document.tree.trunk().lines.is_empty() && !undone.can_undo());
        assert_eq!(view(&animated(&undone, Action::Redo)), view(&finished));
        assert!(!undone.reduce(command("crash n1")).can_redo());
    }
}

#[test]
fn a_frame_copies_neither_the_document_nor_the_selection() {
    let before = Session::default().reduce(command("c1 put basket milk"));
    let next = before.reduce(FRAME);
    assert!(next.playhead() > before.playhead());
    assert!(Rc::ptr_eq(&before.document, &next.document));
    assert!(Rc::ptr_eq(&before.selection, &next.selection));
}

#[test]
fn the_chosen_view_stays_throughout_a_conflict() {
    let put = animated(&Session::default(), command("c1 put basket milk"));
    let mut session =
        put.reduce(Select::View(Tab::Replicas)).reduce(Action::in_turn(Preset::Conflict));
    assert!(session.player.is_playing());
    while session.player.is_playing() {
        session = session.reduce(FRAME);
        assert_eq!(session.selection.view, Some(Tab::Replicas), "at {}", session.playhead());
    }
}

#[test]
fn undo_keeps_no_run_of_an_action_that_was_playing() {
    let playing = Session::default().reduce(command("c1 get basket")).reduce(FRAME);
    let run = Rc::downgrade(playing.document.run.index());
    let next = playing.reduce(aimed("c2 get basket"));
    drop(playing);
    assert!(next.can_undo() && run.upgrade().is_none());
}

#[test]
fn a_click_on_put_leaves_the_data_as_it_is_until_a_node_stores_it() {
    let now = |session: &Session| shown(session, session.playhead());
    let [milk, jam] = ["put basket milk", "put basket jam"]
        .map(|line| animated(&Session::default(), command(line)));
    let put = milk.reduce(command("put basket tea"));
    assert!(now(&put).has_data_of(&now(&milk)));
    for other in [put.reduce(Jump::ToResult), milk.reduce(command("wipe n1")), jam] {
        assert!(!now(&other).has_data_of(&now(&milk)));
    }
}

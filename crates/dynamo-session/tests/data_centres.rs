//! Free play in several data centres.

use dynamo_analysis::network::is_in_zone_of;
use dynamo_analysis::overview::shares::stored_shares;
use dynamo_analysis::timeouts::misfit;
use dynamo_core::Strictness::{Local, Sloppy, Strict};
use dynamo_core::{ClientId, Fact, Strictness};
use dynamo_lab::data_centres::new_cluster::{ClusterField, ClusterForm};
use dynamo_session::commands::offers::quorum_limits;
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::proposal::siblings;
use dynamo_session::commands::quorum::fewest_replicas;
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::commands::what_if::choices::menu;
use dynamo_session::session::{Action, Navigate, Session};
use dynamo_session::tour::chapter::free_play;
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Run, Script, Time, TraceEvent};
use itertools::iproduct;

use crate::integration::driver::{after, cluster, command, key, script, submitted, view};

fn new_cluster(count: u8, nodes: u8, replicas: u8) -> Session {
    started(count, &ClusterForm { nodes, replicas, ..ClusterForm::default() })
}

fn started(count: u8, form: &ClusterForm) -> Session {
    let setup = form.setup(count, free_play()).expect("a valid form");
    Session::default().begun_by(Navigate::NewDataCentres(Box::new(setup)))
}

fn press(session: &Session, preset: Preset) -> Session {
    after(session, Action::in_turn(preset))
}

fn quorum(session: &Session) -> (u8, u8, u8) {
    view(session).quorum().into()
}

#[test]
fn a_new_cluster_has_zones_with_a_client_each_and_timeouts_that_fit() {
    let setup = |text: &str| text.parse::<Script>().expect(text).setup;
    let expected = setup(
        "dynamo 1\nsetup textbook nodes=8 n=6 r=2 w=2 mode=local-quorum \
         zones=\"us-east: n1 n3 n5 n7, us-west: n2 n4 n6 n8\" \
         client-zones=\"us-east: c1, us-west: c2\" zone-delays=\"us-east us-west: 30ms\" \
         answer-within=98ms deadline=245ms client-timeout=490ms\n",
    );
    assert_eq!(new_cluster(2, 4, 3).document.run.get().script().setup, expected);
    for (count, nodes, replicas) in [(2, 1, 1), (3, 3, 2), (3, 6, 5)] {
        assert_eq!(misfit(&setup(&script(&new_cluster(count, nodes, replicas)))), None);
    }
}

#[test]
fn a_healthy_cluster_suspects_nobody_and_fails_no_request_in_any_mode() {
    let usual = ClusterForm { nodes: 4, ..ClusterForm::default() };
    let far = ClusterForm { delays: ["0", "1000", "3"].map(String::from), ..usual.clone() };
    for (form, mode) in iproduct!([&usual, &far], [Local, Strict, Sloppy]) {
        let text = script(&press(&started(3, form), Preset::Mode(mode)));
        let mut busy: Script = text.parse().expect(&text);
        let traffic = "workload clients=3 rate=30 length=2s".parse().expect("a command");
        busy.insert(Moment::at(Time(100_000)), traffic);
        busy.until = Some(Time(8_000_000));
        let run = Run::new(busy);
        let has_trouble = run.trace().iter().any(|(_, record)| match &record.event {
            TraceEvent::Noted { fact, .. } => matches!(fact, Fact::Suspected { .. }),
            TraceEvent::OperationEnded { ended, .. } => {
                matches!(ended, Ended::Failed(_) | Ended::Unknown(_))
            }
            _ => false,
        });
        assert!(!has_trouble, "{mode}");
    }
}

#[test]
fn a_majority_stays_a_majority_when_the_mode_changes() {
    let strict = press(&new_cluster(3, 3, 3), Preset::Mode(Strictness::Strict));
    assert_eq!(quorum(&strict), (9, 5, 5));
    let notice = &strict.notice().expect("a notice").text;
    assert_eq!(notice, "This quorum counts all 9 replicas, so now R = 5 and W = 5.");
    assert_eq!(quorum(&strict.reduce(Action::Undo)), (9, 2, 2));
    let sloppy = press(&strict, Preset::Mode(Strictness::Sloppy));
    assert_eq!(quorum(&sloppy), (9, 5, 5));
    assert_eq!(quorum(&press(&sloppy, Preset::Mode(Strictness::Local))), (9, 2, 2));
    let uneven = after(&after(&strict, command("set r=1")), command("set w=9"));
    assert_eq!(quorum(&press(&uneven, Preset::Mode(Strictness::Local))), (9, 1, 3));
}

#[test]
fn a_local_quorum_is_offered_only_sizes_that_every_zone_has() {
    let local = new_cluster(3, 3, 3);
    assert_eq!(quorum_limits(&view(&local)), [9, 3]);
    assert_eq!(fewest_replicas(&view(&local)), 3);
    let stages = Preset::Replicas(5).stages(&view(&local), &key()).expect("stages");
    let lines: Vec<String> = stages.concat().iter().map(ToString::to_string).collect();
    assert_eq!(lines, ["set r=1", "set w=1", "replicas 5"]);
    assert!(Preset::Replicas(2).stages(&view(&local), &key()).is_err());

    let uneven = cluster("nodes=6 n=6 r=1 w=1 mode=local-quorum zones=\"a: n1-n5, b: n6\"");
    assert_eq!(quorum_limits(&view(&uneven)), [6, 1]);
    let too_few = cluster("nodes=3 n=2 zones=\"a: n1, b: n2, c: n3\"");
    assert!(Preset::Mode(Strictness::Local).stages(&view(&too_few), &key()).is_err());
}

/// c1 and c2 share a zone.
fn written_by_hand() -> Session {
    cluster("nodes=4 n=4 zones=\"a: n1 n2, b: n3 n4\" client-zones=\"a: c1 c2, b: c4 c5\"")
}

#[test]
fn a_partition_cuts_off_a_zone_with_its_own_clients() {
    let cut = |session: &Session| {
        Preset::Partition.stages(&view(session), &key()).expect("stages").concat().remove(0)
    };
    let parsed = |line: &str| line.parse::<dynamo_sim::Command>().expect(line);
    assert_eq!(cut(&new_cluster(3, 2, 2)), parsed("partition n1 n3 n4 n6 c1 c3 from n2 n5 c2"));
    assert_eq!(cut(&written_by_hand()), parsed("partition n1 n2 c1 c2 from n3 n4 c4 c5"));

    let strict = press(&new_cluster(3, 3, 3), Preset::Mode(Strictness::Strict));
    let parted = strict.reduce(Action::in_turn(Preset::Partition));
    let warning = &parted.notice().expect("a warning").text;
    assert!(warning.starts_with("c2 cannot write: W = 5 needs replicas in another"), "{warning}");
}

#[test]
fn traffic_has_a_client_in_each_zone() {
    let clients = |session: Session| session.document.run.next_traffic(session.playhead()).clients;
    assert_eq!(clients(Session::default()), 2);
    assert_eq!(clients(new_cluster(3, 1, 1)), 3);
    assert_eq!(clients(written_by_hand()), 4);
}

#[test]
fn a_conflict_under_a_local_quorum_ends_with_a_read_of_both_siblings() {
    for (count, nodes, replicas) in [(3, 3, 3), (3, 2, 1), (2, 3, 2)] {
        let session = press(&new_cluster(count, nodes, replicas), Preset::Conflict);
        let read = siblings(&view(&session), &key(), ClientId(1));
        assert_eq!(read.len(), 2, "{}", script(&session));
    }
}

#[test]
fn a_conflicting_put_stays_in_the_zone_of_its_client() {
    let mut session = new_cluster(3, 3, 3);
    for client in ["c1", "c2", "c3"] {
        session = after(&session, submitted(&format!("{client} put basket {client}")));
    }
    let view = view(&session);
    for put in view.minted.get(&key()).expect("versions").iter() {
        let coordinator = view.requests.get(put).and_then(|it| it.coordinator).expect("a node");
        assert!(is_in_zone_of(&view, put.client, coordinator), "{put}");
    }
}

#[test]
fn a_wrong_name_or_delay_is_refused_at_its_field() {
    let error = |field, text: &str| {
        let mut form = ClusterForm::default();
        *form.text_mut(field) = text.into();
        form.setup(3, free_play()).err().map(|(wrong, error)| (wrong == field, error))
    };
    let (name, delay) = (ClusterField::Name(2), ClusterField::Delay(1));
    for (field, text, start) in [
        (name, "", "Enter a name such as eu-west"),
        (name, "São Paulo", "Enter a name such as eu-west"),
        (name, "US-East", "Two data centres are called US-East."),
        (delay, "", "Enter a time from 0 to 1000 ms."),
        (delay, "-3", "Enter a time from 0 to 1000 ms."),
        (delay, "2s", "Enter a time from 0 to 1000 ms."),
    ] {
        let (is_at_field, error) = error(field, text).expect(text);
        assert!(is_at_field && error.starts_with(start), "{text}: {error}");
    }
    for (field, text) in [(name, " Tokyo "), (delay, "12,5"), (delay, "７０ ms"), (delay, "0.1s")]
    {
        assert_eq!(error(field, text), None, "{text}");
    }
    // The fields of a third data centre do not count while there are two.
    let mut form = ClusterForm::default();
    form.text_mut(name).clear();
    assert!(form.setup(2, free_play()).is_ok());
}

#[test]
fn all_nodes_store_equal_shares_and_their_disks_agree() {
    for (count, nodes, replicas, share) in [(3, 3, 1, 33), (2, 4, 3, 75), (3, 5, 2, 40)] {
        let session = new_cluster(count, nodes, replicas);
        let cluster = view(&session);
        let shares = stored_shares(&cluster.ring, cluster.founding.n());
        assert_eq!(Vec::from_iter(shares.values().copied()), vec![share; (count * nodes).into()]);
    }
    // A stored cluster keeps its neighbours, and the shares show what that does to the disks.
    let stored = "setup nodes=9 n=3 r=1 w=1 positions=even zones=\"a: n1-n3, b: n4-n6, c: n7-n9\"";
    let puts = (0..900).map(|key| format!("at {}ms c1 put key{key} v\n", 5 * key));
    let text = format!("dynamo 1\n{stored}\n{}until 6s\n", String::from_iter(puts));
    let end = Run::new(text.parse().expect("a script")).view_at(Moment::end_of(Time(6_000_000)));
    let shares = stored_shares(&end.ring, 3);
    assert_eq!(Vec::from_iter(shares.values().copied()), [78, 11, 11].repeat(3));
    for (node, share) in shares.iter() {
        let percent = end.nodes[node].disk.len() as u32 / 9;
        assert!(percent.abs_diff(*share) <= 4, "{node} stores {percent}%, not {share}%");
    }
}

fn same_run_with(session: &Session) -> Vec<String> {
    let offered = WhatIf::offered_for(session.document.run.get().script());
    offered.iter().map(WhatIf::name).filter(|name| name.contains("quorum")).collect()
}

#[test]
fn r_and_w_follow_the_mode_in_every_menu() {
    let traffic = |session: &Session| after(session, command("workload clients=3 length=1s"));
    assert_eq!(
        same_run_with(&traffic(&new_cluster(3, 3, 3))),
        ["sloppy quorum, R = 5, W = 5", "strict quorum, R = 5, W = 5"]
    );
    let strict = press(&new_cluster(3, 3, 1), Preset::Mode(Strict));
    assert_eq!(quorum(&strict), (3, 2, 2));
    assert_eq!(same_run_with(&traffic(&strict)), ["sloppy quorum", "local quorum, R = 1, W = 1"]);

    let put = after(&new_cluster(3, 3, 3), submitted("c1 put basket milk"));
    let request = *view(&put).minted.get(&key()).and_then(|puts| puts.first()).expect("a put");
    let rows = menu(&put.document.run, request);
    let modes = rows.iter().find(|row| row.name == "Quorum").expect("a row");
    let choice = modes.choices.iter().find(|choice| choice.value == "strict").expect("a choice");
    assert_eq!(choice.clause, "the quorum had been strict, with R = 5 and W = 5");
    assert_eq!(choice.what_if.name(), "strict quorum, R = 5, W = 5");

    // The words of released links change only the mode.
    assert_eq!(WhatIf::named("strict").expect("a word").name(), "strict quorum");
}

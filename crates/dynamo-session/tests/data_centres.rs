//! Free play in several data centres.

use dynamo_analysis::network::is_in_zone_of;
use dynamo_analysis::timeouts::misfit;
use dynamo_core::{ClientId, Fact, Strictness};
use dynamo_lab::data_centres::DataCentres;
use dynamo_session::commands::offers::quorum_limits;
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::proposal::siblings;
use dynamo_session::commands::quorum::fewest_replicas;
use dynamo_session::session::{Action, Navigate, Session};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Run, Script, Time, TraceEvent};

use crate::integration::driver::{after, cluster, command, key, script, submitted, view};

fn new_cluster(count: u8, nodes: u8, replicas: u8) -> Session {
    Session::default().begun_by(Navigate::NewDataCentres(DataCentres { count, nodes, replicas }))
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
         zones=\"dc1: n1-n4, dc2: n5-n8\" client-zones=\"dc1: c1, dc2: c2\" zone-delay=40ms \
         answer-within=118ms deadline=295ms client-timeout=590ms\n",
    );
    assert_eq!(new_cluster(2, 4, 3).document.run.get().script().setup, expected);
    for (count, nodes, replicas) in [(2, 1, 1), (3, 3, 2), (3, 6, 5)] {
        assert_eq!(misfit(&setup(&script(&new_cluster(count, nodes, replicas)))), None);
    }
}

#[test]
fn a_healthy_cluster_suspects_nobody_and_fails_no_request_in_any_mode() {
    for mode in [Strictness::Local, Strictness::Strict, Strictness::Sloppy] {
        let text = script(&press(&new_cluster(3, 4, 3), Preset::Mode(mode)));
        let mut busy: Script = text.parse().expect(&text);
        let traffic = "workload clients=3 rate=30 length=2s".parse().expect("a command");
        busy.insert(Moment::at(Time(100_000)), traffic);
        busy.until = Some(Time(3_000_000));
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
    assert_eq!(cut(&new_cluster(3, 2, 2)), parsed("partition n1 n2 n5 n6 c1 c3 from n3 n4 c2"));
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

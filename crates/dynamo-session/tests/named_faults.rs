//! A fault of exactly one data centre's nodes names that data centre.

use dynamo_check::audit::health::with_whole_centres;
use dynamo_lab::health::period::Period;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Session};
use dynamo_sim::Time;

use crate::integration::driver::{after, after_all, caption, cluster, key, view};
use crate::integration::status::status;

const THREE: &str = "nodes=6 n=3 zones=\"east: n1 n4, west: n2 n5, south: n3 n6\" \
                     client-zones=\"east: c1, west: c2, south: c3\"";

fn given(setup: &str, lines: &[&str]) -> Session {
    after_all(&cluster(setup), lines)
}

fn headline(session: &Session) -> String {
    status(session).problems[0].headline.clone()
}

fn remedies(session: &Session) -> Vec<String> {
    status(session).problems[0].remedies.iter().map(|remedy| remedy.name.clone()).collect()
}

fn bands(session: &Session) -> Vec<String> {
    let bands = with_whole_centres(session.document.run.health().bands());
    bands.into_iter().map(|band| band.label).collect()
}

#[test]
fn a_partition_names_the_data_centres_between_which_it_runs() {
    for (lines, expected, band) in [
        (&["cut zone west from zone east zone south"][..], "west is cut off.", "west cut off"),
        (&["cut n2 n5 from n1 n3 n4 n6"], "west is cut off.", "west cut off"),
        (&["cut zone east from zone west"], "west is cut off from east.", "west cut off from east"),
        (
            &["cut zone east from zone west from zone south"],
            "east, west and south are cut off from each other.",
            "east, west and south cut off from each other",
        ),
        (&["cut n2 from n1 n3 n4 n5 n6"], "The network is partitioned.", "partition"),
        (&["cut zone west from n1 n4 n3"], "The network is partitioned.", "partition"),
        (&["cut zone west to zone east zone south"], "Some links work only one way.", "partition"),
    ] {
        let session = given(THREE, lines);
        assert_eq!(headline(&session), expected);
        assert_eq!(bands(&session), [band]);
    }
    let session = given(THREE, &["cut n2 n5 c2 from n1 n3 n4 n6 c1 c3"]);
    assert_eq!(caption(&session), "A network partition separates west from east and south.");
    assert_eq!(period(&session), "since the isolation of west");
}

#[test]
fn a_fault_of_all_its_nodes_names_a_data_centre_however_it_came_about() {
    let whole = given(THREE, &["crash zone west"]);
    assert_eq!(headline(&whole), "west is down.");
    assert_eq!(bands(&whole), ["west down"]);
    assert_eq!(period(&whole), "since the crash of west");
    assert!(caption(&whole).ends_with("All of west is down."), "{}", caption(&whole));

    let one_by_one = given(THREE, &["crash n5", "crash n1", "crash n2"]);
    assert_eq!(headline(&one_by_one), "west and n1 are down.");
    assert_eq!(caption(&one_by_one), "n2 crashes. All of west is down.");
    assert_eq!(bands(&one_by_one), ["n5 down", "n1 down", "west down"]);
    assert_eq!(period(&one_by_one), "since the crash of n1 and west");
    assert_eq!(remedies(&one_by_one), ["Restart west", "Restart n1"]);

    let slow = given(THREE, &["slow n3 5", "slow n6 5"]);
    assert_eq!(headline(&slow), "south is slow.");
    assert!(caption(&slow).ends_with("All of south is slow."), "{}", caption(&slow));
}

#[test]
fn nodes_that_were_never_down_together_and_racks_keep_their_own_names() {
    let in_turn = given(THREE, &["crash n2", "restart n2", "crash n5"]);
    assert_eq!(headline(&in_turn), "n5 is down.");
    assert_eq!(bands(&in_turn), ["n2 down", "n5 down"]);
    let replaced = given(THREE, &["crash n2", "replace n2 with n7", "crash n5"]);
    assert!(!bands(&replaced).contains(&"west down".into()), "n7 is up");
    let racks = given("nodes=4 zones=\"a: n1 n3, b: n2 n4\"", &["crash zone b"]);
    assert_eq!(headline(&racks), "n2 and n4 are down.");
}

#[test]
fn a_partition_leaves_out_a_node_that_has_left() {
    for setup in ["nodes=5", THREE] {
        let session = given(setup, &["leave n5"]);
        let stages = Preset::Partition.stages(&view(&session), &key()).expect("stages");
        let cut = stages.concat()[0].to_string();
        assert!(!cut.contains("n5"), "{cut}");
        let parted = after(&session, Action::in_turn(Preset::Partition));
        assert!(!caption(&parted).contains("n5"), "{}", caption(&parted));
    }
}

fn period(session: &Session) -> String {
    let (health, now) = (session.document.run.health(), Time(u64::MAX));
    Period::Latest.span(health.bands(), now, now).name.expect("a name")
}

//! The strip of Traffic keeps its tiles apart and in place, for any cluster and width.

use dynamo_core::ClientId;
use dynamo_core::collections::Map;
use dynamo_scene::shape::{Item, Shape};
use dynamo_scene::strip::{ClientResult, StripData};
use dynamo_scene::svg::Picture;
use dynamo_sim::{Moment, Time};
use dynamo_testkit::run;

/// A cluster whose nodes and first clients are dealt out to so many data centres.
fn setup(nodes: u16, centres: u16) -> String {
    let dealt = |letter: char, count: u16| {
        let members = |centre: u16| {
            (centre..=count).step_by(centres.into()).map(move |number| format!(" {letter}{number}"))
        };
        let zones = (1..=centres)
            .map(|centre| format!("a-long-region-{centre}:{}", String::from_iter(members(centre))));
        zones.collect::<Vec<_>>().join(", ")
    };
    match centres {
        1 => format!("nodes={nodes}"),
        _ => format!(
            "nodes={nodes} zones=\"{}\" client-zones=\"{}\" zone-delay=30ms",
            dealt('n', nodes),
            dealt('c', centres)
        ),
    }
}

fn strip(setup: &str, faults: &str, clients: u16, width: f64) -> Picture {
    let view = &run(&format!("dynamo 1\nsetup {setup}\n{faults}\nuntil 1ms\n"))
        .view_at(Moment::end_of(Time(1_000)));
    let clients: Vec<ClientId> = (1..=clients).map(ClientId).collect();
    let result_of =
        |_: &[ClientId]| ClientResult { brief: "100% failed".into(), ..ClientResult::default() };
    StripData {
        view,
        clients: &clients,
        result_of: &result_of,
        loads: &Map::new(),
        has_power: true,
    }
    .strip(width)
    .picture
}

/// The left, top, right and bottom edge of each tile.
fn tiles(picture: &Picture) -> Vec<[f64; 4]> {
    let edges = |item: &Item| match item.shape {
        Shape::Rectangle { at, width, height, .. } if item.class.starts_with("strip-tile") => {
            Some([at.x - width / 2.0, at.y - height / 2.0, at.x + width / 2.0, at.y + height / 2.0])
        }
        _ => None,
    };
    picture.items.iter().filter_map(edges).collect()
}

#[test]
fn tiles_stay_inside_and_apart_and_no_fault_moves_one() {
    for nodes in [3, 5, 9, 16, 30, 64] {
        for (centres, clients) in [(1, 2), (1, 64), (2, 2), (3, 5), (nodes.min(5), 5)] {
            for width in [300.0, 374.0, 590.0, 760.0] {
                let (setup, case) =
                    (setup(nodes, centres), format!("{nodes} nodes in {centres}, {width} wide"));
                let picture = strip(&setup, "", clients, width);
                let all = tiles(&picture);
                let node_tiles = picture
                    .items
                    .iter()
                    .filter(|item| item.id.starts_with("node.") && item.is_stop);
                assert_eq!(node_tiles.count(), usize::from(nodes), "{case}");
                for (index, [left, top, right, bottom]) in all.iter().enumerate() {
                    assert!(
                        *left >= -0.01
                            && *top >= 0.0
                            && *right <= width + 0.01
                            && *bottom <= picture.height,
                        "{case}"
                    );
                    assert!(
                        right - left >= 23.9 && bottom - top >= 23.9,
                        "{case}: too small to press"
                    );
                    let overlaps = |other: &[f64; 4]| {
                        other[0] < *right
                            && *left < other[2]
                            && other[1] < *bottom
                            && *top < other[3]
                    };
                    assert!(!all[..index].iter().any(overlaps), "{case}");
                }
                let broken = strip(
                    &setup,
                    "at 0s crash n1\nat 0s slow n2 9\nat 0s isolate n3",
                    clients,
                    width,
                );
                assert_eq!((tiles(&broken), broken.height), (all, picture.height), "{case}");
            }
        }
    }
}

#[test]
fn a_partition_marks_a_whole_data_centre_or_else_its_nodes() {
    let marked = |setup: &str, faults| {
        let items = strip(setup, faults, 3, 700.0).items.into_iter();
        items.filter(|item| item.class.contains("cut-off")).map(|item| item.id).collect::<Vec<_>>()
    };
    assert_eq!(
        marked(&setup(6, 3), "isolate zone a-long-region-2"),
        ["link.0.1", "box.1", "link.1.2"]
    );
    assert_eq!(marked(&setup(6, 3), "isolate n2"), ["node.n2"]);
    assert_eq!(
        marked(&setup(5, 1), "cut n1 n2 c2 from n3 n4 n5 c1"),
        ["client.c2", "node.n1", "node.n2"]
    );
}

#[test]
fn the_last_node_of_a_data_centre_keeps_its_tile_while_it_leaves() {
    let setup = setup(4, 4).replace("zone-delay", "n=2 zone-delay");
    let items = strip(&setup, "at 0s leave n4", 4, 700.0).items;
    assert!(items.iter().any(|item| item.id == "node.n4"));
}

#[test]
fn a_shared_tile_is_named_as_a_range_only_if_it_is_one() {
    let names = |setup: &str| {
        let items = strip(setup, "", 4, 300.0).items.into_iter();
        let name = |item: Item| match item.shape {
            Shape::Text { text, .. } if item.id == "client.c1.name" => Some(text),
            _ => None,
        };
        items.filter_map(name).collect::<Vec<_>>()
    };
    assert_eq!(names("nodes=3"), ["c1–c2"]);
    assert_eq!(names(&setup(3, 3).replace("1: c1", "1: c1 c4")), ["c1 +1"]);
}

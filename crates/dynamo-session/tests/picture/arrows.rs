//! Lines that meet at one node can be told apart.

use dynamo_scene::layout::Size;
use dynamo_scene::shape::{Item, Point, Shape};
use dynamo_session::shown::ring_data::{Frame, RingData};

use crate::integration::driver::shapes::has;
use crate::integration::driver::{after_all, opened};

const FIGURE_2: &str = r#"setup nodes=7 n=3 r=2 w=2 coordinator=first seed=7 names="A B C D E F G" positions="A: 5, B: 19, C: 33, D: 48, E: 62, F: 76, G: 90" key-positions="K: 12""#;

fn picture(lines: &[&str], size: Size) -> Vec<Item> {
    let session = after_all(&opened(FIGURE_2), lines);
    RingData::of(&session, session.playhead()).items(Frame { size, has_power: true })
}

/// The middle one of a head's three corners.
fn tip(head: &Item) -> Point {
    let Shape::Path { d } = &head.shape else { panic!("{}", head.id) };
    let corner = d.split('L').nth(1).unwrap().split([' ', ',']);
    let numbers: Vec<f64> = corner.map(|number| number.parse().unwrap()).collect();
    Point::new(numbers[0], numbers[1])
}

#[test]
fn a_put_that_returns_to_its_forwarder_has_three_different_arrows() {
    for lines in [&["crash n4", "put K milk via n5"][..], &["put K milk via n4"]] {
        for (width, height) in [(604.0, 420.0), (390.0, 290.0), (900.0, 640.0)] {
            let items = picture(lines, Size::new(width, height));
            let heads = |is_detour: bool| -> Vec<Point> {
                let all = items.iter().filter(|item| has(item, "way") && has(item, "head"));
                all.filter(|head| has(head, "detour") == is_detour).map(tip).collect()
            };
            assert_eq!(heads(true).len(), 2, "{lines:?} at {width}");
            for detour in heads(true) {
                let is_apart = heads(false).iter().all(|other| other.distance(detour) > 9.0);
                assert!(is_apart, "{lines:?} at {width}");
            }
            let has_name = |name: &str| {
                items.iter().any(|item| matches!(&item.shape, Shape::Text { text, .. } if text == name && has(item, "message-name")))
            };
            assert!(
                width < 900.0 || ["request", "forwarded"].into_iter().all(has_name),
                "{lines:?}"
            );
        }
    }
}

#[test]
fn other_puts_keep_their_lines() {
    for node in ["n2", "n6"].map(|name| format!("put K milk via {name}")) {
        let items = picture(&["crash n4", &node], Size::default());
        assert!(
            items.iter().any(|item| has(item, "done"))
                && !items.iter().any(|item| has(item, "detour"))
        );
    }
}

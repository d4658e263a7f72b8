//! A version has one text in a picture, and small pictures keep values, keys and hints.

use std::collections::BTreeMap;

use dynamo_core::Key;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::Item;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::Action;
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::{Moment, Time};
use itertools::Itertools;

use super::shapes::{Bounds, Picture, has};
use super::{SIZES, check_room};
use crate::integration::driver::{after, after_all, clicked, cluster, opened};

/// Each is an ancestor and two siblings.
const FORKS: [[&str; 3]; 3] = [
    [
        r#"{"items":[{"sku":"pen","qty":1},{"sku":"ink","qty":2}]}"#,
        r#"{"items":[{"sku":"pen","qty":3},{"sku":"ink","qty":2}]}"#,
        r#"{"items":[{"sku":"pen","qty":1},{"sku":"pad","qty":1}]}"#,
    ],
    ["oats, figs", "oats, figs, nuts, rice", "oats, figs, honey"],
    // These siblings have the same items.
    [
        "tea",
        "pears, plums, apricots, cherries, mangoes, lemons, oranges, bananas, melons, dates",
        "plums, pears, apricots, cherries, mangoes, lemons, oranges, bananas, melons, dates",
    ],
];

/// The texts whose IDs begin alike, without the spaces at which lines may break.
fn text(items: &[Item], id: &str) -> String {
    let own = items.iter().filter(|item| item.id.starts_with(id));
    own.filter_map(|item| item.shape.text()).join("").replace(' ', "")
}

/// Returns how many versions have a text.
fn check_texts(items: &[Item], case: &str) -> usize {
    let (mut texts, mut levels) = (BTreeMap::new(), Vec::new());
    for chip in items.iter().filter_map(|item| item.id.strip_suffix(".letter")) {
        let [letter, value] =
            ["letter", "value"].map(|part| text(items, &format!("{chip}.{part}")));
        levels.extend(chip.starts_with("node.").then_some(value.is_empty()));
        if !value.is_empty() {
            assert_eq!(*texts.entry(letter).or_insert(value.clone()), value, "{chip}, {case}");
        }
    }
    assert!(levels.iter().all_equal(), "only some replicas have values, {case}");
    assert!(texts.values().all_unique(), "{texts:?}, {case}");
    texts.len()
}

#[test]
#[ignore = "slow"]
fn a_version_has_one_text_and_no_other_version_has_it() {
    for [first, one, other] in FORKS {
        let session = opened(&format!(
            "dynamo 1\nsetup nodes=5 positions=even\nat 0s c1 put basket {first:?}\n\
             at 30ms c2 get basket\nat 60ms c1 put basket {one:?} via n1\n\
             at 60ms c2 put basket {other:?} via n2\nat 90ms c1 get basket\nuntil 1s\n"
        ));
        let mut conflicts = 0;
        for millis in (0..125).step_by(6) {
            let sight = RingData::of(&session, Moment::at(Time(millis * 1_000)));
            for size in SIZES.into_iter().chain([Size::new(730.0, 540.0), Size::new(390.0, 287.0)])
            {
                let items = sight.items(Frame { size, has_power: true });
                let count = check_texts(&items, &format!("{one} at {millis} ms in {size:?}"));
                conflicts += usize::from(count > 1);
            }
        }
        assert!(conflicts > 50, "{conflicts} pictures of {one}");
    }
}

#[test]
fn a_stale_replica_says_so_however_long_its_value_is() {
    for [_, old, new] in FORKS {
        let [old, new] = [old, new].map(|value| format!("c1 put basket {value:?}"));
        let session = clicked(&[&old, "crash n3", &new]);
        for size in &SIZES[..5] {
            let items = Picture::of(&session, *size).items;
            assert_eq!(text(&items, "node.n3.value0.old"), "old", "{old} in {size:?}");
        }
    }
}

#[test]
fn a_key_is_named_even_if_a_tile_covers_its_position() {
    let keys = ["oslo", "lima", "pune", "kobe"];
    let puts = keys.map(|key| format!("c1 put {key} milk"));
    let session = clicked(&puts.each_ref().map(String::as_str));
    for (focus, size) in
        keys.into_iter().cartesian_product([Size::new(838.0, 730.0), SIZES[1], SIZES[2]])
    {
        let sight =
            RingData { focus: Key::new(focus).ok(), ..RingData::of(&session, session.playhead()) };
        let picture = Picture { items: sight.items(Frame { size, has_power: true }), size };
        for key in keys.into_iter().filter(|key| *key != focus) {
            assert_eq!(text(&picture.items, &format!("key.label.{key}")), key, "{focus} {size:?}");
            let dot = picture.bounds(&format!("key.dot.{key}"));
            let mut tiles = picture.items.iter().filter(|item| has(item, "node"));
            assert!(tiles.all(|tile| !Bounds::of(tile).overlaps(dot)), "{key} in {size:?}");
        }
    }
}

#[test]
fn six_nodes_keep_their_values_and_power_buttons_in_a_small_embed() {
    let session = after(&clicked(&["c1 put basket milk"]), Action::in_turn(Preset::AddNode));
    for height in [360.0, 366.0, 375.0, 400.0] {
        let picture = Picture::of(&session, Size::new(360.0, height));
        check_room(&picture);
        assert_eq!(text(&picture.items, "node.n1.value"), "Amilk", "{height}");
        let buttons =
            picture.items.iter().filter(|item| has(item, "power") && !has(item, "corner"));
        assert_eq!(buttons.count(), 6, "{height}");
    }
}

#[test]
fn a_tile_with_hints_for_two_nodes_names_both_or_their_number() {
    let start = cluster("nodes=12");
    // Once both are suspected, n4 stands in for the first of them.
    let put = "c1 put basket milk via n1";
    let session = after_all(&start, &["crash n3", put, "crash n2", put, put]);
    for size in [SIZES[0], SIZES[1], Size::new(600.0, 500.0)] {
        let tile = text(&Picture::of(&session, size).items, "node.n4.");
        let has_both = tile.contains("n2") && tile.contains("n3");
        assert!(has_both || tile.contains("2hints"), "{tile} in {size:?}");
    }
}

//! How the ancestor decides between items, fields and numbers.

use super::places::{choosing, pressed};
use super::*;
use crate::plain::{FIELDS, ITEMS, WORDS};

const LINES: &str = "milk\neggs | milk\neggs\ntea | milk\neggs\njam";
const MOVED: &str = "milk,eggs,tea | eggs,tea,jam | milk,eggs,ham";
const DIGITS: &str = "1,2,3 | 1,2,3,4 | 2,3";

/// What the open rows offer under Three-way.
fn readings(values: &str) -> Vec<String> {
    let lines = fork(values, &by(ThreeWay)).lines(&by(ThreeWay));
    let offered = lines.iter().flat_map(|line| &line.readings);
    offered.map(|reading| format!("{}: {}", reading.name, reading.value)).collect()
}

#[test]
fn values_are_items_if_a_field_has_moved_or_their_number_has_changed() {
    for (values, expected) in [
        (LINES, "milk\neggs\njam\ntea"),
        (MOVED, "eggs,ham,jam"),
        (DIGITS, "2,3,4"),
        ("milk | milk\ntea | milk\njam", "milk\njam\ntea"),
        ("milk\r\neggs | eggs | milk\r\neggs\r\nmilk 0,5 l", "eggs\r\nmilk 0,5 l"),
        ("milk\neggs\ntea | eggs\ntea\njam | milk\neggs\nham", "eggs\nham\njam"),
        ("Call Al. | Call Al.\nPay Bo. | Call Al.\nSee Cy.", "Call Al.\nPay Bo.\nSee Cy."),
        ("a@x.org,b@x.org | b@x.org,c@x.org | a@x.org,d@x.org", "d@x.org,c@x.org"),
        ("1,2,3 | 2,3,4 | 1,2,5", "2,5,4"),
        ("Ada,36,40 | Ada,40,45 | Ada,36,50,x", "Ada,50,x,45"),
        ("1,2 | 1,2,3 | 1,2,4", "1,2,3,4"),
        ("10,20,30 | 10,20,30,40 | 20,30 | 10,20", "20,40"),
        ("1,2,3 | 1, 2, 3, 4 | 2,3", "2, 3, 4"),
        ("1,5, 2,5 | 1,5 | 1,5, 2,5, 3,5", "1,5, 3,5"),
    ] {
        assert_eq!(pressed(values, ThreeWay), expected);
        assert_eq!(fork(values, &by(Union)).offered_rules(&by(Union)).last(), Some(&ThreeWay));
        assert!(fork(values, &by(Union)).offered_rules(&by(Union)).contains(&Union), "{values}");
    }
    assert_eq!(pressed(LINES, Union), "milk\neggs\njam\ntea");
    assert!(pressed(MOVED, Union).contains("tea comes back, although c2 removed it."));
    assert_eq!(dropped_by(&ancestry(DIGITS), "1,2,3,4"), ["1 comes back, although c2 removed it."]);
}

#[test]
fn rows_amounts_and_edited_sentences_are_no_items() {
    for (values, expected) in [
        ("Ada,London,admin | Ada,Paris,admin | Ada,London,guest", "Ada,Paris,guest"),
        ("Al,1,1,2 | Al,1,2,3 | Bo,1,1,2", "Bo,1,2,3"),
        ("Ada,yes,no | Ada,no,no | Eve,yes,no", "Eve,no,no"),
        ("milk 0,5 l | milk 1,5 l | milk 0,5 l cold", "milk 1,5 l cold"),
        ("a:\n x\nb:\n y | a:\n x\n z\nb:\n y | a:\n x\nb:\n y\n z", "a:\n x\n z\nb:\n y\n z"),
        ("Hi, call me. | Hi, call me, Al. | Hi, text me.", "Hi, text me, Al."),
        ("At 9 in Ely now. | At 8 in Ely now.\nBye. | At 9 in Rye now.", "At 8 in Rye now.\nBye."),
    ] {
        assert_eq!(pressed(values, ThreeWay), expected);
        assert_eq!(readings(values), [""; 0]);
    }
}

#[test]
fn without_a_visible_ancestor_only_the_siblings_count() {
    let hidden = Draft { hides_ancestor: true, ..Draft::default() };
    for (values, matching, rows) in [(LINES, WORDS, 2), (MOVED, ITEMS, 5), (DIGITS, ITEMS, 5)] {
        let exercise = Comparison::of(&ancestry(values), &Draft::default(), true);
        for table in [fork(values, &hidden), exercise] {
            assert_eq!((&table.lists()[0].matching, table.rows().len()), (&matching, rows));
        }
    }
    let exercise = Comparison::of(&ancestry("1,5 | 2,5 | 1,6"), &Draft::default(), true);
    assert!(exercise.lines(&Draft::default()).iter().all(|line| line.readings.is_empty()));
}

#[test]
fn a_row_stays_open_and_offers_the_readings_if_nothing_decides() {
    for (values, expected) in [
        ("milk,eggs | tea,eggs | milk,tea", &["items: tea", "fields: tea,tea"][..]),
        ("Al, Ely | Rye, Ely | Al, Rye", &["items: Rye", "fields: Rye, Rye"]),
        // Here the sides of the row are the other reading.
        ("milk,eggs | milk,tea | milk,jam", &["items: milk,jam,tea"]),
        ("milk\neggs | milk\ntea | milk\njam", &["items: milk\njam\ntea"]),
        ("1,5 | 2,5 | 1,6", &["items: 2,6"]),
        ("1 | 1,2 | 1,3", &["items: 1,2,3"]),
    ] {
        assert!(pressed(values, ThreeWay).starts_with("open"), "{values}");
        assert_eq!(readings(values), expected);
    }
    let values = "milk,eggs | tea,eggs | milk,tea";
    assert_eq!(
        fork(values, &by(ThreeWay)).open_rows(&by(ThreeWay)).expect("open rows"),
        "2 rows are open: field 1, field 2 (the values may be fields or items)."
    );
    assert_eq!(outcome(values, &by(ThreeWay).matching("", FIELDS)), "tea,tea");
    assert_eq!(outcome("1 | 1,2 | 1,3", &typed("1,2,3")), "1,2,3");
}

#[test]
fn a_stored_draft_keeps_the_rows_in_which_its_choices_were_made() {
    let released = Draft { keeps_released_rows: true, ..by(ThreeWay) };
    for (values, choices, expected) in [
        (LINES, &[("after “milk\neggs”", 1)][..], "milk\neggs\njam |"),
        (MOVED, &[("field 3", 0)], "eggs,tea,jam |"),
        (DIGITS, &[("2", 1), ("3", 1), ("4", 1), ("2,3", 1)], "2,3"),
    ] {
        let stored = choosing(values, released.clone(), choices).print();
        let draft = migrated(&Draft::parse(&stored).expect("a draft"), &ancestry(values), false);
        assert!(outcome(values, &draft).starts_with(expected), "{}", outcome(values, &draft));
        // Version 0.3.0 can still read it.
        assert_eq!(draft.print(), stored);
        // A rule replaces those choices, so nothing needs their rows any more.
        let anew = fork(values, &draft).applying(&draft, ThreeWay);
        assert_eq!(outcome(values, &anew), pressed(values, ThreeWay));
    }
    let current = choosing(MOVED, by(ThreeWay), &[("tea", 0)]);
    assert_eq!(migrated(&current, &ancestry(MOVED), false), current);
}

#[test]
fn a_choice_made_without_the_ancestor_stays_in_that_view_after_reopening() {
    let hidden = by(ThreeWay).toggling_ancestor();
    let open_row = fork(LINES, &hidden).rows().last().expect("a row").id;
    let shown = hidden.with(open_row, Choice::Sibling(1)).toggling_ancestor();
    assert!(outcome(LINES, &shown).starts_with("milk\neggs\njam\ntea"));

    let stored = Draft::parse(&shown.print()).expect("a draft");
    let reopened = migrated(&stored, &ancestry(LINES), false);
    assert_eq!(outcome(LINES, &reopened), outcome(LINES, &shown));
    assert!(outcome(LINES, &reopened.toggling_ancestor()).starts_with("milk\neggs\njam"));
}

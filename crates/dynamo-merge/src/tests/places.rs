//! Examples of separators, and of the places of items and fields.

use super::super::plain::{FIELDS, ITEMS, WORDS};
use super::super::separators::grid;
use super::*;

pub(super) fn pressed(values: &str, rule: Rule) -> String {
    outcome(values, &fork(values, &Draft::default()).applying(&Draft::default(), rule))
}

/// The draft that takes a sibling in each of the rows with these labels.
pub(super) fn choosing(values: &str, start: Draft, choices: &[(&str, usize)]) -> Draft {
    let table = fork(values, &start);
    choices.iter().fold(start, |draft, (label, column)| {
        let row = table.rows().iter().find(|row| row.label() == *label).expect(label);
        draft.with(row.id, Choice::Sibling(*column))
    })
}

#[test]
fn a_comma_between_digits_is_read_by_the_other_commas() {
    // A question mark follows each field that has an unclear comma.
    for (text, expected) in [
        ("tea, milk 0,5 l", "tea|milk 0,5 l"),
        ("tea, milk 0.5 l", "tea|milk 0.5 l"),
        ("1,5, 2,5, $1,000.50, 1.000,5", "1,5|2,5|$1,000.50|1.000,5"),
        ("茶、牛奶0,5升", "茶|牛奶0,5升"),
        ("milk 0,5 l", "milk 0,5 l"),
        ("Ada,36,180", "Ada|36|180"),
        ("Ada,,2027-01-03,1.5,2.5,", "Ada||2027-01-03|1.5|2.5|"),
        ("1,2,3", "1|2|3"),
        ("0.5,1.5", "0.5|1.5"),
        ("name,age,street\nAda,36,12 Oak St", "name|age|street / Ada|36|12 Oak St"),
        (r#""Kim, ""Z"", Jr",12" pizza,x"#, r#""Kim, ""Z"", Jr"|12" pizza|x"#),
        ("tea,milk 0,5 l", "tea|milk 0,5 l?"),
        ("tea,2,50€", "tea|2,50€?"),
        ("tea, jam,0,5", "tea|jam|0,5?"),
        ("tea, 1,2,3", "tea|1,2,3?"),
        ("0,5", "0,5?"),
        ("1,000,000", "1,000,000?"),
    ] {
        let lines = grid(text).into_iter().map(|line| {
            line.iter()
                .map(|it| format!("{}{}", it.text, if it.is_unclear { "?" } else { "" }))
                .join("|")
        });
        assert_eq!(lines.format(" / ").to_string(), expected);
    }
}

#[test]
fn a_replacement_stands_where_the_replaced_item_stood() {
    for (values, expected) in [
        ("Ada,London,admin | Ada,Paris,admin | Ada,London,guest", "Ada,Paris,guest"),
        ("Ada, London, admin | Ada, Paris, admin | Ada, London, guest", "Ada, Paris, guest"),
        ("plum,2,red | plum,3,red | plum,2,green", "plum,3,green"),
        ("Ada,36,180 | Ada,37,180 | Ada,36,181", "Ada,37,181"),
        ("Ada,36,180 | Ada,37,180 | Ada,36,180,admin", "Ada,37,180,admin"),
        ("a, b | a, x | a, b, c", "a, x, c"),
        ("milk 2,tea | milk 2 | milk 2,tea,3 eggs", "milk 2, 3 eggs"),
        ("tea\njam | tea | tea, jam, oil", "tea, oil"),
        ("a, b | a, x | a, c, b", "a, c, x"),
        ("a, b, c | a, y, z, c | a, b, d", "a, y, z, d"),
        ("a, b, c, d | a, x, b, d | a, c, y, d", "a, x, y, d"),
        ("a, b, c | c, b, a | a, x, c", "c, x, a"),
        ("['a','b','c'] | ['a','y','c'] | ['a','b','d','e']", "['a','y','d','e']"),
        (
            "[{'id':1},{'id':2}] | [{'id':9},{'id':2}] | [{'id':1},{'id':3},{'id':4}]",
            "[{'id':9},{'id':3},{'id':4}]",
        ),
        (
            "name,city,role\nAda,London,admin\nBob,Rome,guest \
             | name,city,role\nAda,Paris,admin\nBob,Rome,guest \
             | name,city,role\nAda,London,guest\nBob,Rome,guest",
            "name,city,role\nAda,Paris,guest\nBob,Rome,guest",
        ),
        ("a,1\r\nb,2 | a,5\r\nb,2 | c,3\r\na,1", "c,3\r\na,5"),
        ("a,1\nb,2 | a,1 | c,2", "c,2"),
        ("Ada,1,1 | Ada,2,1 | Ada,1,2", "Ada,2,2"),
        ("Ada, , 1, 1 | Ada, , 2, 1 | Eve, , 1, 1", "Eve, , 2, 1"),
        ("Ada,,x@y.org | Ada,Rome,x@y.org | Ada,,", "Ada,Rome,"),
        ("'Kim, Z',a,b | 'Kim, Z',c,b | 'Kim, Z',a,d", "'Kim, Z',c,d"),
    ] {
        assert_eq!(pressed(values, ThreeWay), expected);
    }
    let row = "Ada,London,admin | Ada,Paris,admin | Ada,London,guest";
    assert_eq!(outcome(row, &by(ThreeWay).matching("", ITEMS)), "Ada,Paris,guest");
    let table = "a,b\nc,d | a,x\nc,d | a,b\ny,d";
    assert_eq!(outcome(table, &by(ThreeWay).matching("", ITEMS)), "a,x\ny,d");
}

#[test]
fn choices_keep_their_places_without_an_ancestor() {
    let values = "| Ada,Paris,admin | Ada,London,guest";
    let choices = [("Paris", 0), ("London", 0), ("admin", 1), ("guest", 1)];
    let draft = choosing(values, Draft::default(), &choices);
    assert!(outcome(values, &draft).starts_with("Ada,Paris,guest |"));
    assert_eq!(pressed("| a, b | c, d", Union), "a, b, c, d");
}

#[test]
fn an_amount_is_one_item_under_both_rules() {
    for (values, expected) in [
        (
            "bread, eggs | bread, eggs, milk 0.5 l | bread, eggs, tea",
            "bread, eggs, milk 0.5 l, tea",
        ),
        ("bread | bread, milk 0,5 l | bread, juice 0,5 l", "bread, juice 0,5 l, milk 0,5 l"),
        ("bread | bread, milk 0,5 l | bread,jam,tea", "bread, milk 0,5 l, jam, tea"),
    ] {
        assert_eq!(fork(values, &by(Union)).offered_rules(&by(Union))[2..], [Union, ThreeWay]);
        assert_eq!([pressed(values, Union), pressed(values, ThreeWay)], [expected; 2]);
    }
    assert_eq!(pressed("| milk 0,5 l | tea", Union), "milk 0,5 l, tea");
}

#[test]
fn a_row_with_an_unclear_comma_stays_open() {
    let values = "tea | tea,milk 0,5 l | tea,jam";
    for rule in [Union, ThreeWay] {
        assert_eq!(pressed(values, rule), "open: milk 0,5 l");
        assert_eq!(
            fork(values, &by(rule)).open_rows(&by(rule)).expect("an open row"),
            "One row is open: milk 0,5 l (a comma may separate items or be part of a number)."
        );
    }
    let chosen = choosing(values, by(ThreeWay), &[("milk 0,5 l", 0)]);
    assert_eq!(outcome(values, &chosen), "tea,milk 0,5 l,jam");
    for matching in [WORDS, ITEMS, FIELDS] {
        let draft = by(ThreeWay).matching("", matching);
        assert!(outcome("1,5 | 2,5 | 1,6", &draft).starts_with("open"));
    }
}

#[test]
fn three_way_leaves_open_what_it_cannot_place() {
    for (values, expected) in [
        ("4 Elm Road, Ely | 9 Oak Lane, Ely | 2 Mill Way, Ely", "open: 2 Mill Way; 9 Oak Lane"),
        ("Ada,London,admin | Ada,Paris,guest | Ada,Rome,admin", "open: field 2"),
        ("Ada, London, admin | Ada, Paris, guest | Ada, Rome, admin", "open: Paris; Rome"),
        ("Ada, Ely, Rome | Ada, Oslo, Rome | Ada, Ely, Oslo", "open: Oslo"),
        ("{'t':['a','b']} | {'t':['a','c']} | {'t':['a','d']}", "open: t: c; t: d"),
        ("a,1\nb,2 | a,1 | a,1\nb,3", "open: b"),
        // Here the sides do not compete for a place.
        ("a, b | a, c | a, c, d", "a, c, d"),
        ("a, b | b, c | b, d", "b, c, d"),
        ("a, b | a | a, c", "a, c"),
    ] {
        assert_eq!(pressed(values, ThreeWay), expected);
    }
    assert_eq!(pressed("a, b | a, c | a, d", Union), "a, c, d");
}

#[test]
fn union_adds_no_fields_to_a_row() {
    for values in [
        "Ada,36,180 | Ada,37,180 | Ada,36,181",
        "Ada,London,admin | Ada,Paris,guest | Ada,Rome,admin",
        "| Ada,36,180 | Ada,37,180",
    ] {
        let blank = Draft::default();
        assert!(!fork(values, &blank).offered_rules(&blank).contains(&Union), "{values}");
    }
    assert_eq!(pressed("tea | tea,jam | tea,oil", Union), "tea,jam,oil");
    assert_eq!(pressed("| 1, 2 | 1, 3", Union), "1, 2, 3");
}

#[test]
fn the_text_starts_from_what_is_settled() {
    for (values, draft, expected) in [
        ("a, b | a, b, c | a, b, d", Draft::default(), "a, b"),
        ("a, b | a, x, c | a, y", by(ThreeWay), "a"),
        ("Ada,London,admin | Ada,Paris,guest | Ada,Rome,admin", by(ThreeWay), "Ada,,guest"),
        ("{'a':1,'b':1} | {'a':2,'b':2} | {'a':3,'b':1}", by(ThreeWay), "{'a':,'b':2}"),
        ("At 9 in Rome. | At 10 in Oslo. | At 11 in Rome.", by(ThreeWay), "At  in Oslo."),
        ("tea | | tea, jam", by(ThreeWay), "tea, jam"),
        ("| red | blue", Draft::default(), ""),
    ] {
        assert_eq!(fork(values, &draft).settled_text(&draft).replace('"', "'"), expected);
    }
    let table = fork("| {'a':1} | {'a':2}", &Draft::default());
    let unfinished = Draft::default().with(table.rows()[0].id, Choice::Typed("[1,".into()));
    assert_eq!(table.settled_text(&unfinished), r#"{"a":[1,}"#);
}

#[test]
fn stored_choices_keep_the_comparison_in_which_they_were_made() {
    let cart = "tea | tea, milk 0.5 l | tea, jam";
    let row = "Ada,London,admin | Ada,Paris,admin | Ada,London,guest";
    for (values, released, label, expected) in
        [(cart, WORDS, "after “tea”", "tea, milk 0.5 l |"), (row, ITEMS, "guest", "Ada,Paris |")]
    {
        let mut stored = choosing(values, by(ThreeWay).matching("", released), &[(label, 0)]);
        stored.matchings.clear();
        let draft = migrated(&stored, &ancestry(values), false);
        assert!(outcome(values, &draft).starts_with(expected), "{}", outcome(values, &draft));
        assert_eq!(migrated(&draft, &ancestry(values), false), draft);
    }
    let numbered = Draft::default().with(1, Choice::Typed(", oil".into()));
    assert!(outcome(cart, &migrated(&numbered, &ancestry(cart), false)).starts_with("tea, oil |"));
}

#[test]
fn a_stored_choice_for_half_of_an_amount_applies_to_its_item() {
    let values = "tea | tea, milk 0,5 l | tea, juice 0,5 l";
    let half = fingerprint::of_row("milk 0", &[Some(String::new()), None], &Default::default());
    let stored = by(Union).matching("", ITEMS).with(half, Choice::Sibling(1));
    let draft = migrated(&stored, &ancestry(values), false);
    assert!(outcome(values, &draft).starts_with("tea, juice 0,5 l |"));
}

#[test]
fn a_removed_and_edited_line_stays_open_although_other_lines_begin_alike() {
    let values = "Ada,1\nBob,1\nBob,2 | Bob,1\nBob,2 | Ada,5\nBob,1\nBob,2";
    let with_one_bob = "Ada,1\nBob,1 | Bob,1 | Ada,5\nBob,1";
    assert_eq!(pressed(values, Rule::ThreeWay), pressed(with_one_bob, Rule::ThreeWay));
}

#[test]
fn a_typed_field_with_a_comma_stays_one_field() {
    let values = "17,bolt,5,5 | 17,bolt,6,5 | 17,bolt,5,9";
    let merge = fork(values, &Draft::default());
    let draft = merge.applying(&Draft::default(), Rule::ThreeWay);
    let row = merge.rows().iter().find(|row| row.label() == "field 3").expect("a row");
    let draft = draft.with(row.id, Choice::Typed("1,200".into()));
    assert_eq!(outcome(values, &draft), "17,bolt,'1,200',9 | own: “'1,200'”");
}

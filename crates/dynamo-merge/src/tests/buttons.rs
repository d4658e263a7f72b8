//! The buttons of the rules, on values that a newcomer types.

use super::*;
use crate::json::syntax_error;

const PLAIN: [&[&str]; 4] = [
    &["milk", "eggs", "dog", "v2", "茶", "2027-01-03", "Milk"],
    &["Alice", "Bob", "Zoë Kim", "Ann Kim", "Jean-Luc"],
    &["see you at noon", "see you later", "out of office", "room 4"],
    &["ant", "ant, bee", "bee, cow", "ant,cow,elk", "elk"],
];
const JSON: [&[&str]; 4] = [
    &["1", "2", "41", "-7", "0.5"],
    &["{'a':1}", "{'a':2}", "{'a':1,'b':'x'}", "{'b':'y'}", "{}"],
    &["[1,2]", "[1,3]", "['a']", "['a','b']", "[8.5,47.3]"],
    &["true", "false", "null", "'yes'", "3"],
];
const OTHER: [&[&str]; 2] = [
    &["Call me.", "Call me now.", "Text me.", "Hello, world!", "a@b.org"],
    &["1,000", "2,500", "(1, 2)", "(1, 3)", "9:30"],
];

fn press(values: &str, draft: &Draft, rule: Rule) -> Draft {
    fork(values, draft).applying(draft, rule)
}

fn offered(values: &str, draft: &Draft) -> Vec<Rule> {
    fork(values, draft).offered_rules(draft)
}

fn open_rows(values: &str, draft: &Draft) -> usize {
    fork(values, draft).results(draft).iter().filter(|result| result.is_none()).count()
}

fn items(text: &str) -> Vec<&str> {
    text.split(',').map(str::trim).sorted().dedup().collect()
}

#[test]
fn every_offered_rule_does_what_its_label_says() {
    let blank = &Draft::default();
    for (seed, kind) in
        dynamo_seeds::seeds(20).cartesian_product([&PLAIN[..], &JSON, &OTHER].concat())
    {
        let shuffled = kind.iter().copied().sorted_by_key(|it| random(seed, "value", it, 999));
        let shuffled = shuffled.collect_vec();
        let siblings = &shuffled[1..3 + seed as usize % 2];
        for ancestor in ["", shuffled[0]] {
            let values = &format!("{ancestor}|{}", siblings.join("|"));
            let rules = offered(values, blank);
            assert!(rules.contains(&Union) || !PLAIN.contains(&kind), "{values}");
            for &rule in &rules {
                let draft = press(values, blank, rule);
                let without_rule = Draft { start: None, ..draft.clone() };
                assert!(open_rows(values, &draft) < open_rows(values, &without_rule), "{values}");
                assert_eq!(offered(values, &draft), rules, "{values}");
                for &earlier in &rules {
                    assert_eq!(press(values, &press(values, blank, earlier), rule), draft);
                }
                let result = fork(values, &draft).text(&draft).ok().flatten();
                match rule {
                    Keep(column) => assert_eq!(result, Some(siblings[column].replace('\'', "\""))),
                    Union if PLAIN.contains(&kind) => {
                        assert_eq!(items(&result.expect(values)), items(&siblings.join(",")));
                    }
                    _ if JSON.contains(&kind) => {
                        assert!(result.is_none_or(|it| syntax_error(&it).is_none()), "{values}");
                    }
                    _ => assert_eq!(draft, by(rule), "{values}"),
                }
            }
        }
    }
}

#[test]
fn union_keeps_both_words_and_no_rule_decides_between_numbers_or_fields() {
    for draft in [Draft::default(), typed("{}"), by(Union).matching("", Position)] {
        assert_eq!(outcome("| milk | eggs", &press("| milk | eggs", &draft, Union)), "eggs, milk");
    }
    for (values, rules) in [
        ("| 1 | 2", &[][..]),
        ("1,000 | 2,000 | 3,000", &[]),
        ("{'a':1} | {'a':2} | {'a':3}", &[]),
        ("| same | same", &[]),
        ("Ann | Bob | Eve", &[Union]),
        ("Call me. | Call me now. | Text me.", &[ThreeWay]),
    ] {
        assert_eq!(&offered(values, &Draft::default())[2..], rules, "{values}");
    }
}

#[test]
fn a_stored_union_of_words_keeps_what_was_typed() {
    let row = fork("| milk | eggs", &Draft::default()).rows()[0].id;
    let stored = format!("0\nfalse\nfalse\nall union\n{row} \"both\"");
    assert!(outcome("| milk | eggs", &Draft::parse(&stored).expect("a draft")).starts_with("both"));
}

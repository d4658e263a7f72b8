//! Examples that fix the wording and the edge cases. `laws.rs` has what holds for every document.

use std::rc::Rc;

use dynamo_core::{ClientId, RequestId};
use itertools::Itertools;

use super::Rule::{Keep, ThreeWay, Union};
use super::ancestry::Version;
use super::dropped::dropped_by;
use super::effects::RowVerdict;
use super::numbers::sum;
use super::*;
use crate::json::Matching;
use crate::json::Matching::{Field, Position, Whole};

mod ancestors;
mod buttons;
mod cards;
mod places;
mod seeded;

/// A number below `end` that depends only on the arguments.
pub(super) fn random(seed: u64, purpose: &str, at: &impl serde::Serialize, end: u64) -> u64 {
    dynamo_core::wire::hash(&(seed, purpose, at)).0 % end
}

pub(super) fn version(client: usize, value: Option<&str>, parents: &[usize]) -> Version {
    let put = RequestId { client: ClientId(client as u16), operation: 1 };
    Version { put, value: value.map(String::from), parents: parents.into() }
}

pub(super) fn compare(versions: &[Version], siblings: &[usize], draft: &Draft) -> Comparison {
    Comparison::of(&Rc::new(Ancestry::new(versions.into(), siblings.into())), draft, false)
}

/// An ancestor and siblings by c1, c2 and so on, between bars, with apostrophes for quotation marks.
/// An empty text is a tombstone, or no ancestor.
fn ancestry(values: &str) -> Rc<Ancestry> {
    let values = values.replace('\'', "\"");
    let parents: &[usize] = if values.starts_with('|') { &[] } else { &[0] };
    let all = values.split('|').map(str::trim).enumerate().map(|(at, it)| {
        version(at, Some(it).filter(|it| !it.is_empty()), if at == 0 { &[] } else { parents })
    });
    let all = all.collect_vec();
    Rc::new(Ancestry::new(all.clone(), (1..all.len()).collect()))
}

fn fork(values: &str, draft: &Draft) -> Comparison {
    Comparison::of(&ancestry(values), draft, false)
}

pub(super) fn by(rule: Rule) -> Draft {
    Draft::default().starting(Start::Rule(rule))
}

fn typed(text: &str) -> Draft {
    Draft::default().starting(Start::Typed(text.replace('\'', "\"")))
}

pub(super) fn warnings(it: &Comparison, draft: &Draft) -> Vec<String> {
    let rows = it.rows().iter().zip(it.results(draft));
    let verdicts = rows.filter_map(|(row, result)| Some(it.verdict(row, &result?)));
    let own = |it: &RowVerdict| it.own.as_ref().map(|it| format!("own: {it}"));
    verdicts
        .flat_map(|it| {
            own(&it)
                .into_iter()
                .chain(it.miscount)
                .chain(it.losses.into_iter().map(|it| it.sentence))
        })
        .collect()
}

/// The result or the open rows, then the warnings.
fn outcome(values: &str, draft: &Draft) -> String {
    let it = fork(values, draft);
    let mut open = it.rows().iter().zip(it.results(draft)).filter(|it| it.1.is_none());
    let result = match it.text(draft) {
        Ok(text) => text.unwrap_or("deleted".into()),
        Err(_) => format!("open: {}", open.by_ref().map(|it| it.0.label()).join("; ")),
    };
    [result].into_iter().chain(warnings(&it, draft)).join(" | ").replace('"', "'")
}

const TEAM: &str = "[{'email':'a','role':'owner'},{'email':'b','role':'editor'}] \
    | [{'email':'a','role':'owner'},{'email':'b','role':'viewer'}] \
    | [{'email':'a','role':'owner'},{'email':'b','role':'admin'}]";
const LEDGER: &str = "[{'is':'in','sum':99}] | [{'is':'in','sum':99},{'is':'out','sum':20}] \
    | [{'is':'in','sum':99},{'is':'out','sum':30}]";
const ADDRESS: &str = "12 Oak St, Salem, IL | 48 Elm St, Salem, IL | 7 Pine Rd, Chicago, IL";

#[test]
fn each_rule_does_what_it_says() {
    for (values, union, three_way) in [
        (
            "tea, jam | tea | tea, jam, oil",
            "tea, jam, oil | jam comes back, although c1 removed it.",
            "tea, oil",
        ),
        ("茶 | 茶、卵 | 茶、米", "茶、卵、米", "茶、卵、米"),
        (
            "{'a':1,'b':1} | {'a':2,'b':1} | {'a':1,'c':3}",
            "open: a | b comes back, although c2 removed it.",
            "{'a':2,'c':3}",
        ),
        ("['a','b'] | ['b','a'] | ['a','b','c']", "open: order", "['b','a','c']"),
        (
            "['a','b','c'] | ['b','a','c'] | ['c','b'] | ['a','b','c']",
            "open: order | a comes back, although c2 removed it.",
            "open: order",
        ),
        (
            "[1,2,3] | [2,3] | [1,2]",
            "[1,2,3] | 1 comes back, although c1 removed it. | 3 comes back, although c2 removed it.",
            "[2]",
        ),
        ("[8.54,47.37] | [8.55,47.37] | [8.54,47.38]", "open: [0]; [1]", "[8.55,47.38]"),
        ("[[0,0],[0,0]] | [[1,0],[0,0]] | [[0,0],[0,2]]", "open: [0][0]; [1][1]", "[[1,0],[0,2]]"),
        ("Call me. | Call me now. | Text me.", "open: the start; after “me”", "Text me now."),
        (TEAM, "open: b.role", "open: b.role"),
        ("tea | | tea", "tea | The key comes back, although c1 deleted it.", "deleted"),
        // A removal contradicts a change inside what it removes.
        (
            "tea | | tea, jam",
            "tea, jam | The key comes back, although c1 deleted it.",
            "open: the key",
        ),
        (
            "{'a':{'n':1}} | {} | {'a':{'n':2}} | {'a':{'n':1}}",
            "open: a.n | a comes back, although c1 removed it.",
            "open: a",
        ),
        // A number that both sides changed alike may still be two changes.
        (
            "{'n':1,'s':'a'} | {'n':2,'s':'b'} | {'n':2,'s':'b'}",
            "{'n':2,'s':'b'} | If n is a counter, an increment is lost: it should be 3.",
            "open: n",
        ),
    ] {
        assert!(outcome(values, &Draft::default()).starts_with("open"), "{values}");
        assert_eq!([by(Union), by(ThreeWay)].map(|it| outcome(values, &it)), [union, three_way]);
    }
}

#[test]
fn the_matching_is_a_choice_that_fills_nothing() {
    let field = |name: &str| Field(name.into());
    let cart = "[{'p':'a','qty':1,'addedAt':5},{'p':'b','qty':1,'addedAt':6}] \
        | [{'p':'a','qty':1,'addedAt':5},{'p':'b','qty':2,'addedAt':6}] \
        | [{'p':'a','qty':1,'addedAt':5},{'p':'b','qty':1,'addedAt':6}]";
    for (values, offered) in [
        (TEAM, vec![field("email"), field("role"), Position, Whole]),
        (cart, vec![field("p"), field("addedAt"), Position, Whole]),
        (
            "| [{'q':1,'productId':7}] | [{'q':1,'productId':8}]",
            vec![field("productId"), field("q"), Position, Whole],
        ),
        ("| [{'x':2,'y':1}] | [{'x':1,'y':2}]", vec![Position, Whole, field("x"), field("y")]),
        ("| ['tea','jam'] | ['tea','oil']", vec![Whole, Position]),
        ("| ['Bob','Rome'] | ['Ann','Oslo']", vec![Position, Whole]),
        (ADDRESS, vec![Whole, Position, plain::FIELDS]),
        ("| Hi, call me. | Hi, text me.", vec![Position, Whole, plain::FIELDS]),
    ] {
        assert_eq!(fork(values, &Draft::default()).lists()[0].offered, offered, "{values}");
        for matching in offered {
            let draft = Draft::default().matching("", matching);
            assert!(outcome(values, &draft).starts_with("open"), "{values}");
        }
    }
    assert_eq!(outcome(cart, &by(ThreeWay)).matches("'b'").count(), 1);
    assert_eq!(outcome(LEDGER, &by(Union)), "open: out.sum");
    for rule in [Union, ThreeWay] {
        let merged = outcome(LEDGER, &by(rule).matching("", Whole));
        assert_eq!(merged, "[{'is':'in','sum':99},{'is':'out','sum':20},{'is':'out','sum':30}]");
    }
    assert!(outcome(ADDRESS, &by(Keep(0))).starts_with("48 Elm St, Salem, IL |"));
    assert_eq!(outcome("| tea | coffee", &by(Union).matching("", Whole)), "coffee, tea");
}

#[test]
fn a_result_says_what_it_loses_or_that_it_is_the_users_own() {
    for (values, draft, expected) in [
        (
            "1000 | 800 | 700",
            by(Keep(0)),
            "800 | If the value is a counter, c2’s −300 is lost: it should be 500.",
        ),
        (
            "41 | 42 | 42",
            by(Keep(1)),
            "42 | If the value is a counter, an increment is lost: it should be 43.",
        ),
        ("1 | 2 | 1", by(Keep(1)), "1 | c1’s change of the value to “2” is lost."),
        ("1000 | 800 | 700", typed("500"), "500"),
        ("1000 | 800 | 700", typed("5.00e2"), "5.00e2"),
        (
            "1000 | 800 | 700",
            typed("650"),
            "650 | own: “650” | If the value is a counter, 650 is wrong: it should be 500.",
        ),
        ("5 | 6 | 7 | 'n/a'", typed("8"), "8 | c3’s change of the value to “'n/a'” is lost."),
        ("tea | | tea, jam", by(Keep(0)), "deleted | jam is lost, although c2 added it."),
        ("| red | blue", by(Keep(0)), "red | c2’s “blue” is dropped."),
        (
            "Call me. | Call me now. | Call me back.",
            typed("Call me back now."),
            "Call me back now. | own: “back now”",
        ),
        ("a, b | a, b, c | a", typed("a, c, d"), "a, c, d | own: d"),
    ] {
        assert_eq!(outcome(values, &draft), expected);
    }
}

#[test]
fn every_number_that_several_sides_changed_has_an_exact_sum() {
    for (values, total) in [
        ("30 | 31 | 31", Some("32")),
        ("20 | 8 | 9", Some("-3")),
        ("10 | 15 | 5", Some("10")),
        ("0 | 0.1 | 0.2", Some("0.3")),
        ("1.00 | 1.10 | -1.2 | 1.00", Some("-1.10")),
        ("1e3 | 2E+3 | 25e-1", Some("1002.5")),
        (
            "{'at':9007199254740992} | {'at':9007199254740993} | {'at':9007199254740993}",
            Some("9007199254740994"),
        ),
        ("1 | 1e9999 | 2", None),
        ("1 | 2 | 1", None),
        ("| 2 | 3", None),
        ("'1' | '2' | '3'", None),
    ] {
        let table = fork(values, &Draft::default());
        assert_eq!(table.total(&table.rows()[0]).as_deref(), total, "{values}");
    }
    for seed in dynamo_seeds::seeds(200) {
        let draw = |at: u8| random(seed, "sum", &at, 1 << (seed % 60)) as i64;
        let [a, b, c] = [draw(0), -draw(1), draw(2)];
        let texts = [a, b, c].map(|it| it.to_string());
        assert_eq!(
            sum(&[(1, &texts[0]), (1, &texts[1]), (-1, &texts[2])]),
            Some((a + b - c).to_string())
        );
    }
}

#[test]
fn a_change_is_traced_to_its_author_and_counts_once() {
    let history = |values: [(&str, Option<usize>); 6]| {
        let all =
            values.iter().enumerate().map(|(at, it)| version(at, Some(it.0), it.1.as_slice()));
        compare(&all.collect_vec(), &[3, 4, 5], &Draft::default())
    };
    let lists = history([
        ("tea", None),
        ("tea, jam", Some(0)),
        ("tea", Some(1)),
        ("tea, rice", Some(2)),
        ("tea, jam, oil", Some(1)),
        ("ham", None),
    ]);
    assert_eq!(warnings(&lists, &by(Union)), ["jam comes back, although c2 removed it."]);
    for (last, total) in [("10", None), ("20", Some("21"))] {
        let numbers = history([
            ("10", None),
            ("11", Some(0)),
            ("11", Some(1)),
            ("11", Some(2)),
            ("11", Some(1)),
            (last, Some(0)),
        ]);
        assert_eq!(numbers.total(&numbers.rows()[0]).as_deref(), total);
    }
}

#[test]
fn an_exercise_shows_nothing_that_depends_on_the_ancestor() {
    for siblings in ["{'n':2,'l':[1,2]} | {'n':2,'l':[2,3]}", "Call me now. | Text me.", "3 | 4"] {
        let seen = ["", "{'n':1,'l':[2],'x':0}", "Call me.", "1"].map(|ancestor| {
            let table =
                Comparison::of(&ancestry(&format!("{ancestor}| {siblings}")), &by(Union), true);
            assert_eq!(table.rules(), [Keep(0), Keep(1)]);
            assert!(table.text(&by(Union)).is_err() && table.text(&by(ThreeWay)).is_err());
            assert!(warnings(&table, &by(Keep(0))).iter().all(|text| !text.contains("counter")));
            let rows = table.rows().iter().map(|it| (it, table.total(it), table.changes(it)));
            format!("{:?} {:?}", rows.collect_vec(), table.lists())
        });
        assert!(seen.iter().all_equal(), "{seen:#?}");
    }
}

#[test]
fn spelling_is_no_change_and_deep_nesting_is_chosen_as_a_whole() {
    let values =
        r"{'c':'Zü','t':['é']} | {'t':['\u00e9'],'c':'Z\u00fc'} | {'c':'Zü','t':['é','jam']}";
    assert_eq!(outcome(values, &by(ThreeWay)), "{'c':'Zü','t':['é','jam']}");
    let deep = |leaf| format!("{}{leaf}{}", "{'':".repeat(800), "}".repeat(800));
    let values = format!("{} | {} | {}", deep(1), deep(1), deep(2));
    assert_eq!(outcome(&values, &by(ThreeWay)), deep(2));
}

#[test]
fn a_choice_stays_with_its_row_when_the_matching_changes() {
    let values = "| {'at':[1,2,3],'z':1} | {'at':[1,2,4],'z':2}";
    let table = fork(values, &Draft::default());
    let id = |label| table.rows().iter().find(|it| it.label() == label).expect(label).id;
    let draft = Draft::default().with(id("z"), Choice::Sibling(1));
    let draft = draft.with(id("at[2]"), Choice::Typed("9".into()));
    assert!(outcome(values, &draft).starts_with("{'at':[1,2,9],'z':2}"));
    let other = draft.matching("at", Whole);
    assert!(outcome(values, &other).starts_with("open: at: 3; at: 4 |"));
    assert_eq!(fork(values, &other).strays(&other), ["9"]);
}

#[test]
fn a_draft_can_be_stored_and_old_row_numbers_count_only_where_the_rows_are_the_same() {
    for start in [by(Keep(2)), by(Union), by(ThreeWay), typed("union"), typed("1\n '")] {
        let draft =
            start.with(u64::MAX, Choice::Typed("7".into())).with(1 << 40, Choice::Sibling(1));
        let matchings: [Matching; 3] = [Field("\" ]".into()), Whole, Position];
        let draft = matchings
            .into_iter()
            .zip(["", "a \n", "[0]"])
            .fold(draft, |all, it| all.matching(it.1, it.0));
        assert_eq!(Draft::parse(&draft.print()), Some(draft));
    }
    let values =
        TEAM.split('|').zip(1..).map(|(team, at)| format!("{{'a':{at},'team':{team}}}")).join("|");
    // Rows 2 and 3 were the two versions of b, and are now its email and its role.
    let old = Draft::parse("0\nfalse\nfalse\n0 1\n2 \"x\"\n3 0\nfield \"team\"").expect("a draft");
    let draft = migrated(&old, &ancestry(&values), false);
    assert_eq!(
        outcome(&values, &draft),
        "open: team: b.role | If a is a counter, c1’s +1 is lost: it should be 4."
    );
    assert_eq!(fork(&values, &draft).strays(&draft), ["x"]);
    assert_eq!(migrated(&draft, &ancestry(&values), false), draft);
}

#[test]
fn a_time_is_one_word_and_stored_choices_beside_it_still_apply() {
    let times = "Standup at 9:30 | Standup at 10:30 | Standup at 9:45";
    assert_eq!(outcome(times, &by(ThreeWay)), "open: after “Standup at”");
    // Row 1 was the hour.
    let numbered = Draft::default().with(1, Choice::Typed("11".into()));
    let draft = migrated(&numbered, &ancestry(times), false);
    assert_eq!(fork(times, &draft).strays(&draft), ["11"]);

    let places = "At 9:30 in Rome | At 9:30 in Oslo | At 9:30 in Lima";
    let cells = [" Oslo", " Lima"].map(|text| Some(text.into()));
    for id in [fingerprint::of_row("after “:30 in”", &cells, &Default::default()), 1] {
        let draft =
            migrated(&Draft::default().with(id, Choice::Sibling(1)), &ancestry(places), false);
        assert!(outcome(places, &draft).starts_with("At 9:30 in Lima |"));
    }
}

#[test]
fn two_edits_with_no_space_between_them_stay_open() {
    for (values, expected) in [
        ("due 3/14 | due 4/14 | due 3/20", "open: after “due”"),
        ("see a/b/c now | see x/b/c now | see a/b/y now", "open: after “see”"),
        ("pay $5+tax | pay €5+tax | pay $5+tip", "open: after “pay”"),
        ("due 3/14 in Rome | due 4/15 in Rome | due 3/14 in Oslo", "due 4/15 in Oslo"),
        ("Call me. | Call us. | Call me. Bye", "Call us. Bye"),
        ("我们3点在北京见 | 我们4点在北京见 | 我们3点在上海见", "我们4点在上海见"),
    ] {
        assert_eq!(outcome(values, &by(ThreeWay)), expected);
    }
    // Row 3 was the day, and is now the place.
    let values = "due 3/14 in Rome | due 4/14 in Oslo | due 3/20 in Lima";
    let draft =
        migrated(&Draft::default().with(3, Choice::Typed("21".into())), &ancestry(values), false);
    assert_eq!(fork(values, &draft).strays(&draft), ["21"]);
}

#[test]
fn a_put_names_what_it_dropped_from_the_siblings() {
    let cart = "oats, figs | oats, figs, nuts | oats, figs, honey";
    for (values, put, expected) in [
        (cart, "oats, figs, nuts", "honey is lost, although c2 added it."),
        (cart, "oats, figs, honey, nuts, tea", ""),
        (cart, "oats, nuts, honey", "figs is dropped."),
        ("a, b | a | a, b, c", "a, b, c", "b comes back, although c1 removed it."),
        ("41 | 42 | 42", "43", ""),
        ("41 | 42 | 42", "42", "If the value is a counter, an increment is lost: it should be 43."),
        ("| red | blue", "dark red", "c2’s “blue” is dropped."),
        (
            "{'a':1,'b':1} | {'a':2,'b':1} | {'a':1,'b':2}",
            "{'a':2,'b':1}",
            "c2’s change of b to “2” is lost.",
        ),
        // These are complete under another matching than the first.
        (LEDGER, "[{'is':'in','sum':99},{'is':'out','sum':20},{'is':'out','sum':30}]", ""),
        ("4 Elm Road, Ely | 5 Elm Road, Ely | 4 Elm Lane, Ely", "5 Elm Lane, Ely", ""),
    ] {
        let said = dropped_by(&ancestry(values), &put.replace('\'', "\""));
        assert_eq!(said.join(" "), expected, "{values}: {put}");
        assert!(!dropped_by(&ancestry(values), "").is_empty(), "{values}");
    }
}

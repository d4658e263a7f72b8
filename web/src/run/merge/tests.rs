use std::collections::BTreeSet;

use dynamo_scene::json::syntax_error;
use dynamo_sim::Seed;
use itertools::Itertools;

use super::*;

pub(super) fn version(client: usize, value: Option<&str>, parents: &[usize]) -> Version {
    let put = RequestId { client: ClientId(client as u16), operation: 1 };
    Version { put, value: value.map(String::from), parents: parents.into() }
}

fn compare(versions: &[Version], siblings: &[usize], draft: &Draft) -> Comparison {
    Comparison::of(Rc::new(Ancestry::new(versions.into(), siblings.into())), draft, true)
}

/// Siblings by c1, c2 and so on. An empty text is a tombstone, or no ancestor.
pub(super) fn fork(ancestor: &str, sides: &[&str], draft: &Draft) -> Comparison {
    let parents: &[usize] = if ancestor.is_empty() { &[] } else { &[0] };
    let mut all = vec![version(9, Some(ancestor), &[])];
    for side in sides {
        all.push(version(all.len(), Some(*side).filter(|it| !it.is_empty()), parents));
    }
    compare(&all, &(1..all.len()).collect_vec(), draft)
}

pub(super) fn warnings(it: &Comparison, draft: &Draft) -> Vec<String> {
    let rows = it.rows().iter().zip(it.results(draft));
    let effects = rows.filter_map(|(row, result)| Some(it.effects(row, &result?, true)));
    effects.flatten().map(|it| it.sentence).collect()
}

/// The result or the undecided row, then the warnings.
pub(super) fn outcome(ancestor: &str, sides: &[&str], whole: Option<Choice>) -> String {
    let draft = Draft { whole, ..Draft::default() };
    let it = fork(ancestor, sides, &draft);
    let open = |row: usize| format!("open: {}", it.rows()[row].label());
    let result = it.text(&draft).map_or_else(open, |it| it.unwrap_or("deleted".into()));
    [result].into_iter().chain(warnings(&it, &draft)).join(" | ")
}

#[test]
fn only_lists_have_a_proposal() {
    for (ancestor, sides, expected) in [
        (
            "tea, jam",
            ["tea", "tea, jam, oil"],
            "tea, jam, oil | jam comes back, although c1 removed it.",
        ),
        (
            r#"{"c":["p","q"]}"#,
            [r#"{"c":["p"]}"#, r#"{"c":["p","q","r"]}"#],
            r#"{"c":["p","q","r"]} | q comes back, although c1 removed it."#,
        ),
        ("茶", ["茶、卵", "茶、米"], "茶、卵、米"),
        ("", ["[1, 2, 50]", "[1, 12345678901234567890123]"], "[1, 12345678901234567890123, 2, 50]"),
        (r#"{"a":1}"#, [r#"{"a":1}"#, r#"{"a":2}"#], "open: a"),
        ("{}", ["{}", r#"{"a":2}"#], "open: a"),
        ("", [r#"[{"id":7,"n":1}]"#, r#"[{"id":7,"n":2}]"#], "open: 7.n"),
        ("", [r#"["a","b"]"#, r#"["b","a"]"#], "open: order"),
        ("100", ["105", "103"], "open: the value"),
        ("", ["Smith, Anna", "Jones, Ben"], "open: Jones"),
        ("tea", ["", "tea, jam"], "open: the key"),
        ("", [r#"{"a":1,"b":2"#, r#"{"a":1,"b":3}"#], "open: after “b\":”"),
    ] {
        assert_eq!(outcome(ancestor, &sides, None), expected);
    }
    let union = |sides: [&str; 2]| fork("", &sides, &Draft::default()).union().map(String::from);
    assert_eq!(union(["tea", "coffee"]).as_deref(), Some("coffee, tea"));
    assert_eq!([["105", "103"], ["1,000", "2,000"], ["$5", "$6"]].map(union), [None, None, None]);
}

#[test]
fn a_choice_says_what_it_loses() {
    let (keep, typed) = (Choice::Sibling, |it: &str| Choice::Typed(it.into()));
    for (ancestor, sides, choice, expected) in [
        (
            "10",
            ["11", "11"],
            keep(0),
            "11 | Both sides raised the value. If it is a counter, keeping one side loses an increment.",
        ),
        ("1.00", ["1.10", "1.20"], typed("1.30"), "1.30"),
        ("tea", ["", "tea, jam"], keep(0), "deleted | jam is lost, although c2 added it."),
        (
            "tea",
            ["", "tea, jam"],
            keep(1),
            "tea, jam | The key comes back, although c1 deleted it.",
        ),
        ("", ["red", "blue"], keep(0), "red | c2’s “blue” for the value is dropped."),
        (
            "Call me.",
            ["Call me now.", "Call me back."],
            typed("Call me back now."),
            "Call me back now.",
        ),
        (
            "Call me.",
            ["Call me now.", "Text me."],
            keep(0),
            "Call me now. | c2’s change of the start to “Text” is lost.",
        ),
    ] {
        assert_eq!(outcome(ancestor, &sides, Some(choice)), expected);
    }
}

#[test]
fn a_removal_is_traced_to_its_author_and_to_the_ancestor_of_each_pair() {
    let history = [("tea", None), ("tea, jam", Some(0)), ("tea", Some(1))];
    let siblings = [("tea, rice", Some(2)), ("tea, jam, oil", Some(1)), ("ham", None)];
    let all = history.iter().chain(&siblings).enumerate();
    let all = all.map(|(at, it)| version(at, Some(it.0), it.1.as_slice())).collect_vec();
    let found = warnings(&compare(&all, &[3, 4, 5], &Draft::default()), &Draft::default());
    assert_eq!(found, ["jam comes back, although c2 removed it."]);
}

#[test]
fn deep_nesting_is_chosen_as_a_whole_and_a_draft_can_be_stored() {
    let deep = |leaf| format!("{}{leaf}{}", r#"{"":"#.repeat(800), "}".repeat(800));
    let draft = Draft::default().with(Some(0), Choice::Sibling(1));
    assert_eq!(fork("", &[&deep(1), &deep(2)], &draft).text(&draft), Ok(Some(deep(2))));
    let draft =
        draft.with(None, Choice::Typed("1\n \"".into())).with(Some(3), Choice::Typed("7".into()));
    let draft = Draft { readings: vec![("a \n".into(), Reading::Position)], ..draft };
    assert_eq!(Draft::parse(&draft.print()), Some(draft));
}

/// A document as a few slots, where 0 is empty. The tests reason about slots, not about texts.
type Slots = [u64; 5];

fn render(slots: &Slots, format: u64) -> String {
    let filled = || slots.iter().enumerate().filter(|it| *it.1 > 0);
    match format {
        0 => format!(
            "{{\"in\": {{{}}}}}",
            filled().map(|(at, it)| format!("\"s{at}\": \"v{it}\"")).join(", ")
        ),
        1 => format!("{{\"list\":[{}]}}", filled().map(|it| format!("\"s{}\"", it.0)).join(",")),
        2 => format!("tea, jam{}", filled().map(|it| format!(", s{}", it.0)).join("")),
        _ => (0..5).map(|at| format!("Part{at} is{at} s{at}v{}.", slots[at])).join(" "),
    }
}

#[test]
fn properties_hold_on_random_histories() {
    for seed in dynamo_seeds::seeds(400) {
        let mut chance = Seed(seed).draw("merge", &0);
        let mut draw = |below: usize| {
            chance = chance.next();
            chance.below(below as u64) as usize
        };
        let (format, states) = (seed % 4, [4, 2, 2, 4][seed as usize % 4]);
        let base: Slots = [0; 5].map(|_| draw(states) as u64);
        let mut all = vec![version(0, Some(&render(&base, format)), &[])];
        let (mut siblings, mut sides) = (Vec::new(), Vec::new());
        for client in 1..=2 + draw(5) {
            let (mut slots, mut parent) = (base, 0);
            for _ in 0..=draw(3) {
                slots[draw(5)] = draw(states) as u64;
                all.push(version(client, Some(&render(&slots, format)), &[parent]));
                parent = all.len() - 1;
            }
            siblings.push(parent);
            sides.push(slots);
        }

        // A loss is reported exactly when a change is missing from the result.
        let result: Slots = [0, 1, 2, 3, 4].map(|at| sides[draw(sides.len())][at]);
        let by_item = Draft { readings: vec![("list".into(), Reading::Item)], ..Draft::default() };
        let typed = by_item.with(None, Choice::Typed(render(&result, format)));
        let found = warnings(&compare(&all, &siblings, &typed), &typed);
        let mut missing = 0;
        for ((side, slots), at) in sides.iter().enumerate().cartesian_product(0..5) {
            let is_missing = slots[at] != base[at] && slots[at] != result[at];
            let names = [format!("c{}", side + 1), format!("s{at}")];
            let is_reported = found.iter().any(|it| names.iter().all(|name| it.contains(name)));
            assert_eq!(is_reported, is_missing, "seed {seed}, {names:?}: {found:?}");
            missing += usize::from(is_missing);
        }
        assert_eq!(found.len(), missing, "seed {seed}: {found:?}");

        let odd = [None, Some("{\"in\": 1"), Some("{}"), Some("s1, jam, tea"), Some("")];
        if let Some(value) = odd.get(draw(10)) {
            siblings.push(all.len());
            all.push(version(8, *value, &[0][..draw(2)]));
        }
        let it = compare(&all, &siblings, &by_item);
        let choose = |it: &Comparison, picks: &[usize]| {
            let rows = it.rows().iter().enumerate().filter_map(|(at, row)| {
                let mut columns =
                    picks.iter().cycle().skip(at).take(picks.len()).map(|pick| it.column(*pick));
                let column =
                    columns.find(|column| it.options(row).contains(&column.unwrap()))??;
                Some((at, Choice::Sibling(column)))
            });
            Draft { rows: rows.collect(), ..Draft::default() }
        };
        // Choosing every cell of one sibling gives that sibling.
        for sibling in &siblings {
            assert_eq!(
                it.text(&choose(&it, &[*sibling])),
                Ok(all[*sibling].value.clone()),
                "seed {seed}"
            );
        }
        // The order of the siblings does not matter, and a mixture of documents is a document.
        let mixed = |it: &Comparison| {
            [Draft::default(), choose(it, &siblings)]
                .map(|draft| (it.text(&draft), BTreeSet::from_iter(warnings(it, &draft))))
        };
        let mut shuffled = siblings.clone();
        shuffled.swap(0, 1 + draw(siblings.len() - 1));
        assert_eq!(mixed(&it), mixed(&compare(&all, &shuffled, &by_item)), "seed {seed}");
        if format < 2 && siblings.len() == sides.len() {
            let text = it.text(&choose(&it, &siblings)).unwrap().unwrap();
            assert_eq!(syntax_error(&text), None, "{text}");
        }
    }
}

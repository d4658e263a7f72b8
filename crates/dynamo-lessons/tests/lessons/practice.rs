//! Each problem is solved from its printed statement alone, with textbook rules and without the
//! engine, and no fixed guess beats chance.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_lessons::practice::{PracticeProblem, PracticeSet, ProblemKind};
use strum::VariantArray;

const SEEDS: u32 = 1_000;

fn words(text: &str) -> Vec<&str> {
    text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).collect()
}

/// The words from a phrase to the end of its sentence.
fn after<'a>(text: &'a str, phrase: &str) -> Vec<&'a str> {
    words(text.split_once(phrase).expect(phrase).1.split('.').next().expect(phrase))
}

fn number(word: &str) -> usize {
    word.parse().expect(word)
}

/// The cells of the statement's table, the header first.
fn cells(text: &str) -> Vec<Vec<&str>> {
    let rows = text.lines().filter(|it| it.starts_with("| "));
    rows.map(|row| row.trim_matches('|').split('|').map(str::trim).collect()).collect()
}

/// The distinct nodes clockwise from a position.
fn walk(text: &str, from: usize) -> Vec<&str> {
    let (table, mut tokens) = (cells(text), BTreeMap::new());
    for (node, positions) in table[0].iter().zip(&table[1]).skip(1) {
        for at in words(positions).into_iter().map(number) {
            assert!(
                at != from && tokens.insert((at + 100 - from) % 100, *node).is_none(),
                "{text}"
            );
        }
    }
    let mut seen = BTreeSet::new();
    tokens.into_values().filter(|node| seen.insert(*node)).collect()
}

fn sorted<'a>(items: impl IntoIterator<Item = &'a str>) -> String {
    Vec::from_iter(BTreeSet::from_iter(items)).join(", ")
}

fn preference_list(text: &str, _: &[&str]) -> Vec<String> {
    let (n, down) = (number(after(text, "N = ")[0]), after(text, ". Node ")[0]);
    let walk = walk(text, number(after(text, "at position ")[0]));
    vec![walk[..n].join(", "), sorted(walk.into_iter().filter(|it| *it != down).take(n))]
}

fn membership(text: &str, _: &[&str]) -> Vec<String> {
    let (n, node) = (number(after(text, "N = ")[0]), after(text, ". Node ")[0]);
    let moved = |key: &[&str]| {
        // The node takes a slot from, or leaves it to, the first one beyond the replicas.
        let walk = walk(text, number(key[2]));
        if walk[..n].contains(&node) { walk[n] } else { "none" }.to_string()
    };
    after(text, "The keys are ").chunks(3).map(moved).collect()
}

fn clocks(text: &str, _: &[&str]) -> Vec<String> {
    let mut entries = BTreeMap::<&str, [usize; 2]>::new();
    for (version, row) in cells(text)[1..].iter().enumerate() {
        for pair in words(row[1]).chunks(2) {
            entries.entry(pair[0]).or_default()[version] = number(pair[1]);
        }
    }
    let relation = match [0, 1].map(|it| entries.values().any(|pair| pair[it] > pair[1 - it])) {
        [true, false] => "X descends from Y",
        [false, true] => "Y descends from X",
        [true, true] => "they are concurrent",
        [false, false] => panic!("equal clocks have two right answers: {text}"),
    };
    let merged: Vec<_> =
        entries.iter().map(|(node, [x, y])| format!("{node}:{}", x.max(y))).collect();
    vec![relation.into(), format!("[{}]", merged.join(", "))]
}

fn quorum(text: &str, labels: &[&str]) -> Vec<String> {
    let primaries = after(text, "of a key are ");
    assert_eq!(primaries.len(), number(after(text, "N = ")[0]));
    let sides: Vec<_> = cells(text)[1].iter().map(|it| words(it)).collect();
    let outcome = |label: &&str| {
        let ["A", mode, kind, "through", via] = words(label)[..] else { panic!("{label}") };
        let side = sides.iter().find(|it| it.contains(&via)).expect(via);
        let reached = side.iter().filter(|it| mode == "sloppy" || primaries.contains(it)).count();
        let needed = number(after(text, if kind == "put" { "W = " } else { "R = " })[0]);
        if reached >= needed { "succeeds" } else { "fails" }.to_string()
    };
    labels.iter().map(outcome).collect()
}

fn history(text: &str, _: &[&str]) -> Vec<String> {
    let (mut stored, mut contexts) = (BTreeSet::new(), BTreeMap::<&str, BTreeSet<&str>>::new());
    for row in &cells(text)[1..] {
        let context = contexts.entry(row[1]).or_default();
        if let Some(value) = row[2].strip_prefix("put ") {
            stored.retain(|it| !context.contains(it));
            stored.insert(value);
            context.insert(value);
        } else {
            context.clone_from(&stored);
        }
    }
    vec![sorted(stored)]
}

fn answers(problem: &PracticeProblem) -> Vec<String> {
    problem.parts.iter().map(|it| it.answer.clone()).collect()
}

/// Checks all answers, and returns the problems.
fn solved(kind: ProblemKind, solve: fn(&str, &[&str]) -> Vec<String>) -> Vec<PracticeProblem> {
    let problems: Vec<_> = (0..SEEDS).map(|seed| kind.problem(seed, 0)).collect();
    for problem in &problems {
        let labels: Vec<_> = problem.parts.iter().map(|it| it.label.as_str()).collect();
        let expected = solve(&problem.statement, &labels);
        assert_eq!(answers(problem), expected, "{}\n{}", problem.statement, problem.script);
        assert!(problem.is_right(&expected));
        // No other response to a part is accepted.
        for (index, part) in problem.parts.iter().enumerate() {
            for other in part.options.iter().filter(|it| **it != part.answer) {
                let mut responses = expected.clone();
                responses[index] = part.read(other).unwrap_or_default();
                assert!(!problem.is_right(&responses));
            }
        }
    }
    let distinct: BTreeSet<_> = problems.iter().map(|it| &it.statement).collect();
    assert!(distinct.len() >= 850, "{} distinct problems", distinct.len());
    problems
}

/// The best fixed guess is right no more often than a random one of `choices`, within four
/// standard deviations.
fn assert_chance<T: Ord>(
    problems: &[PracticeProblem],
    choices: u32,
    answer: impl Fn(&PracticeProblem) -> T,
) {
    let mut counts = BTreeMap::<T, u32>::new();
    for problem in problems {
        *counts.entry(answer(problem)).or_default() += 1;
    }
    let (best, mean) = (counts.into_values().max().expect("answers"), SEEDS.div_ceil(choices));
    assert!(best <= mean + 4 * mean.isqrt(), "the best guess is right {best} times, chance {mean}");
}

#[test]
fn preference_lists() {
    let problems = solved(ProblemKind::PreferenceList, preference_list);
    // The ordered triples of six nodes, and the unordered ones.
    assert_chance(&problems, 120, answers);
    assert_chance(&problems, 20, |it| it.parts[1].answer.clone());
    let hints = problems.iter().filter(|it| it.explanation.contains("stores a hint")).count();
    assert!((500..950).contains(&hints), "{hints}");
}

#[test]
fn keys_that_move() {
    let problems = solved(ProblemKind::Membership, membership);
    // At least one of five keys moves, to or from one of four nodes.
    assert_chance(&problems, 31 * 4, answers);
    assert_chance(&problems, 2, |it| it.statement.contains("joins"));
}

#[test]
fn vector_clocks() {
    let problems = solved(ProblemKind::Clocks, clocks);
    assert_chance(&problems, 3, |it| it.parts[0].answer.clone());
    // The relations, times three counters from 1 to 4.
    assert_chance(&problems, 3 * 64, answers);
}

#[test]
fn quorums() {
    assert_chance(&solved(ProblemKind::Quorum, quorum), 16, answers);
}

#[test]
fn histories() {
    let problems = solved(ProblemKind::History, history);
    // The last put always survives, and each of the other four may.
    assert_chance(&problems, 16, answers);
    assert_chance(&problems, 16, |problem| {
        let rows = cells(&problem.statement);
        let values = rows.iter().filter_map(|row| row[2].strip_prefix("put "));
        values.map(|it| problem.parts[0].answer.contains(it)).collect::<Vec<_>>()
    });
}

#[test]
fn a_clock_is_read_in_any_common_notation() {
    let mut problems = (0..).map(|seed| ProblemKind::Clocks.problem(seed, 0).parts.remove(1));
    let part = problems.find(|it| it.options.len() == 3).expect("three nodes");
    for text in ["[n1:2, n3:1]", "N3=1;n1 = 2", "[(n1,2),(n2,0),(n3,1)]", "<2, 0, 1>", " 2 0 1 "] {
        assert_eq!(part.read(text).as_deref(), Ok("[n1:2, n3:1]"), "{text}");
    }
    for (text, error) in [
        ("", "one counter for each of n1, n2, n3"),
        ("2 1", "one counter for each of n1, n2, n3"),
        ("n7:1", "“n7” is not a node"),
        ("n1:-2", "“-2” is not a counter"),
        ("n1:2 n2", "“n2” has no counter"),
        ("n1:2 n1:3", "n1 occurs twice"),
    ] {
        assert!(part.read(text).expect_err(text).contains(error), "{text}");
    }
}

#[test]
fn a_set_is_read_from_a_link() {
    let read = |text: &str| text.parse::<PracticeSet>().map(|it| it.to_string());
    assert_eq!(read("Quorum, preference_list = 2;").as_deref(), Ok("preference-list:2,quorum:1"));
    assert_eq!(read(""), Ok(PracticeSet::default().to_string()));
    for (text, error) in
        [("ring:1", "use preference-list, "), ("clocks:9", "0 to 8"), ("clocks:0", "at least one")]
    {
        assert!(read(text).expect_err(text).contains(error), "{text}");
    }
}

/// Links, printed keys and stored responses refer to a problem only by its seed.
#[test]
fn a_seed_keeps_its_problems() {
    let answers = ProblemKind::VARIANTS.iter().map(|kind| answers(&kind.problem(7, 1)).join("; "));
    assert_eq!(
        answers.collect::<Vec<_>>(),
        [
            "n6, n4, n1; n3, n4, n6",
            "none; none; none; n3; n2",
            "they are concurrent; [n1:1, n2:2, n3:2, n4:1]",
            "fails; fails; fails; succeeds",
            "bread, eggs, jam"
        ]
    );
}

//! Practice sets and lesson files of earlier commits. Gradebooks and printed keys refer to them.

use dynamo_core::wire;
use dynamo_lessons::Lesson;
use dynamo_lessons::practice::{Problem, Set};
use dynamo_sim::Script;

const SAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/released/c7d3a3f");

fn sample(name: &str) -> String {
    std::fs::read_to_string(format!("{SAMPLES}/{name}")).expect(name)
}

fn key(problem: &Problem) -> String {
    let parts = problem.parts.iter();
    parts.map(|it| format!("{} => {}\n", it.options.join(" | "), it.answer)).collect()
}

/// The words of a text that contain a digit. They are a problem's data; the rest may be reworded.
fn data(text: &str) -> std::collections::BTreeSet<&str> {
    let words = text.split(|c: char| !c.is_alphanumeric());
    words.filter(|word| word.contains(|c: char| c.is_ascii_digit())).collect()
}

/// A sample has the set, then each problem's statement, script and key.
#[test]
fn a_seed_keeps_its_problems_and_their_keys() {
    for seed in [7, u32::MAX] {
        let sample = sample(&format!("practice/seed-{seed}.txt"));
        let mut sections = sample.split("========\n");
        let set: Set = sections.next().expect("a set").parse().expect("a set");
        assert_eq!(set.entries().count(), sections.clone().count());
        for ((kind, index), section) in set.entries().zip(sections) {
            let parts: Vec<&str> = section.split("\n--------\n").collect();
            let problem = kind.problem(seed, index);
            let name = format!("seed {seed}, {} {index}", kind.name());
            assert_eq!(data(&problem.statement), data(parts[0]), "{name}");
            assert_eq!(problem.script, parts[1].parse::<Script>().expect("a script"), "{name}");
            assert_eq!(key(&problem), parts[2], "{name}");
        }
    }
}

/// A hash of all that may not be reworded: a problem's data, script, options and answers.
fn fingerprint(problem: &Problem) -> String {
    let data = Vec::from_iter(data(&problem.statement)).join(" ");
    wire::hash(&format!("{data}\n{}\n{}", problem.script, key(problem))).to_string()
}

/// Problems are selected by the outcomes of their runs, so a change to the protocol can replace one.
/// The sample has the set, then a line for each seed with the fingerprints of its problems.
#[test]
#[ignore = "slow"]
fn two_hundred_seeds_of_42d8ea8_keep_their_problems_and_answers() {
    let sample = sample("../42d8ea8/practice-hashes.txt");
    let (set, seeds) = sample.split_once('\n').expect("a set and its seeds");
    let set: Set = set.parse().expect("a set");
    assert_eq!(seeds.lines().count(), 200);
    for line in seeds.lines() {
        let mut words = line.split(' ');
        let seed = words.next().and_then(|word| word.parse().ok()).expect("a seed");
        for (kind, index) in set.entries() {
            let now = fingerprint(&kind.problem(seed, index));
            assert_eq!(Some(now.as_str()), words.next(), "seed {seed}, {}", kind.name());
        }
    }
}

#[test]
fn lesson_files_keep_their_view_options_and_questions() {
    for (name, option, value) in [
        ("one-coordinator-two-clients", "compare", "versions=dotted"),
        ("one-difference-among-many-keys", "health", "off"),
        ("one-difference-among-many-keys", "trees", "before-repair"),
        ("one-request-in-a-thousand", "chart", "latency"),
        ("r-plus-w-and-still-stale", "compare", "mode=strict"),
        (
            "r-plus-w-and-still-stale",
            "traffic",
            "clients=2 rate=60 reads=0.5 keys=10 skew=0 length=12s",
        ),
        ("the-ring-and-its-walk", "chart", "hashing"),
        ("what-a-vector-clock-knows", "clocks", "[Sx:2, Sy:1] vs [Sx:2, Sz:1]"),
        ("what-a-vector-clock-knows", "compare", "clock-pairs=1"),
    ] {
        let lesson: Lesson = sample(&format!("lessons/{name}.md")).parse().expect(name);
        let mut options = (0..lesson.steps.len()).flat_map(|step| lesson.view_options_at(step));
        assert!(options.any(|it| it.0 == option && it.1 == value), "{name}: {option} {value}");
        assert!(lesson.questions[0].options().iter().any(|it| it.is_right), "{name}");
    }
}

#[test]
fn lesson_files_play_to_their_end() {
    for name in ["one-coordinator-two-clients", "what-a-vector-clock-knows"] {
        let lesson: Lesson = sample(&format!("lessons/{name}.md")).parse().expect(name);
        assert_eq!(dynamo_lessons::obstacles(&lesson), [], "{name}");
    }
}

/// Teachers' lessons began as copies of these, with their views and goal requirements.
#[test]
fn lesson_files_since_43bc9ec_keep_their_views_and_solutions() {
    let folder = |it| std::fs::read_dir(format!("{SAMPLES}/../{it}/lessons")).expect("a folder");
    let files = ["43bc9ec", "045fec5", "fc42db3"].into_iter().flat_map(folder);
    let files: Vec<_> = files.flatten().map(|file| file.path()).collect();
    assert_eq!(files.len(), 11 + 3 + 2);
    for file in files {
        let (name, text) = (file.display(), std::fs::read_to_string(&file).expect("a lesson"));
        let lesson: Lesson = text.parse().unwrap_or_else(|error| panic!("{name}: {error:?}"));
        assert_eq!(dynamo_lessons::unsolved(&text), None, "{name}");
        let view = |step| {
            let options = lesson.view_options_at(step).into_iter();
            let options: String =
                options.map(|it| format!("{} {}", it.0, it.1).trim().to_owned() + "\n").collect();
            // A block may have only options, such as `mode keys`.
            lesson.view_at(step).map(|it| format!("{}\n", it.name())).unwrap_or_default() + &options
        };
        let views: Vec<_> = (0..lesson.steps.len()).map(view).collect();
        for rest in text.split("```dynamo-view\n").skip(1) {
            let (block, _) = rest.split_once("```").expect("a block");
            assert!(views.iter().any(|it| it == block), "{name}: {block}");
        }
    }
}

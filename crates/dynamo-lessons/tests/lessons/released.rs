//! Practice sets and lesson files of earlier commits. Gradebooks and printed keys refer to them.

use dynamo_analysis::overview::Tab;
use dynamo_core::{Versioning, wire};
use dynamo_lessons::practice::{PracticeProblem, PracticeSet};
use dynamo_lessons::{Act, Lesson, LessonStep, ViewOption};
use dynamo_sim::{Moment, Run, Script, Setup};
use dynamo_testkit::released::{sample, samples};

fn key(problem: &PracticeProblem) -> String {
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
    for sample in samples("practice/*.txt") {
        let seed = sample.name().trim_start_matches("seed-").parse().expect("a seed");
        let mut sections = sample.text.split("========\n");
        let set: PracticeSet = sections.next().expect("a set").parse().expect("a set");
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
fn fingerprint(problem: &PracticeProblem) -> String {
    let data = Vec::from_iter(data(&problem.statement)).join(" ");
    wire::hash(&format!("{data}\n{}\n{}", problem.script, key(problem))).to_string()
}

/// Problems are selected by the outcomes of their runs, so a change to the protocol can replace one.
/// The sample has the set, then a line for each seed with the fingerprints of its problems.
#[test]
#[ignore = "slow"]
fn two_hundred_seeds_keep_their_problems_and_answers() {
    for sample in samples("practice-hashes.txt") {
        let (set, seeds) = sample.text.split_once('\n').expect("a set and its seeds");
        let set: PracticeSet = set.parse().expect("a set");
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
}

#[test]
fn lesson_files_keep_their_view_options_and_questions() {
    let compared = |versions, entries| ViewOption::CompareVersions { versions, entries };
    let usual_entries = Setup::default().config.clock_pairs;
    let workload = "workload clients=2 rate=60 reads=0.5 keys=10 skew=0 length=12s";
    let traffic = ViewOption::Traffic(vec![workload.parse().expect("a command")]);
    let clocks = ViewOption::Clocks(["[Sx:2, Sy:1]".into(), "[Sx:2, Sz:1]".into()]);
    for (name, option) in [
        ("one-coordinator-two-clients", compared(Versioning::Dotted, usual_entries)),
        ("one-difference-among-many-keys", ViewOption::HealthOff),
        ("one-difference-among-many-keys", ViewOption::TreesBeforeRepair),
        ("one-request-in-a-thousand", ViewOption::Tab(Tab::Traffic)),
        ("r-plus-w-and-still-stale", ViewOption::CompareQuorum { is_sloppy: false }),
        ("r-plus-w-and-still-stale", traffic),
        ("the-ring-and-its-walk", ViewOption::Tab(Tab::Load)),
        ("what-a-vector-clock-knows", clocks),
        ("what-a-vector-clock-knows", compared(Versioning::Clocks, 1)),
    ] {
        let lesson: Lesson = sample(&format!("c7d3a3f/lessons/{name}.md")).parse();
        let mut views = lesson.steps.iter().flat_map(|step| &step.view);
        assert!(views.any(|view| view.options.contains(&option)), "{name}: {option:?}");
        assert!(lesson.questions[0].options.iter().any(|it| it.is_right), "{name}");
    }
}

/// Teachers' lessons began as copies of these, with their views and goal requirements.
#[test]
fn lesson_files_keep_their_views_and_solutions_and_play_to_their_end() {
    for sample in samples("lessons/*.md") {
        let (text, lesson) = (&sample.text, sample.parse::<Lesson>());
        assert!(dynamo_lessons::is_lesson(text));
        // Their runs have changed. `outdated.rs` in `dynamo-session` tests how they open.
        if !sample.path.starts_with("42d8ea8/lessons/forwarded") {
            assert_eq!(dynamo_lessons::obstacles(&lesson), []);
            // An exercise without requirements never had a solution.
            let is_unsolvable = text.contains("```dynamo-require\n\n```");
            assert_eq!(dynamo_lessons::unsolved(text).filter(|_| !is_unsolvable), None);
        }
        let views: Vec<_> = lesson.steps.iter().flat_map(|step| &step.view).collect();
        let blocks: Vec<_> = text.split("```dynamo-view\n").skip(1).collect();
        assert_eq!(views.len(), blocks.len(), "{}", sample.path);
        for (view, rest) in views.into_iter().zip(blocks) {
            let (block, _) = rest.split_once("```").expect("a block");
            // A block may have only options, such as `mode keys`.
            assert!(view.tab.is_none_or(|tab| block.starts_with(&tab.name())), "{block}");
            let lines = usize::from(view.tab.is_some()) + view.options.len();
            assert_eq!(lines, block.lines().count(), "{block}");
        }
    }
}

#[test]
fn lesson_files_keep_their_title_and_the_view_of_each_step() {
    let lesson = |name| sample(&format!("678c2f7/lessons/{name}.md")).parse::<Lesson>();
    assert_eq!(lesson("markdown").title, "Übung 3: Quoren");
    let friday = lesson("a-busy-friday");
    let views = [2, 3, 4, 5, 6, 7].map(|step| {
        friday.view_at(step).and_then(|view| view.tab).map(Tab::name).unwrap_or_default()
    });
    assert_eq!(views, ["", "versions", "merkle", "gossip", "replicas", "replicas"]);
}

/// `attempts.txt` lists actions under a lesson and step: `+` reaches the goal and `-` does not.
#[test]
fn requirements_accept_and_reject_the_same_attempts() {
    for sample in samples("lessons/attempts.txt") {
        for section in sample.text.split("\n\n") {
            let (heading, attempts) = section.split_once('\n').expect("a heading and attempts");
            let (name, step) = heading.split_once(' ').expect("a lesson and a step");
            let lesson: Lesson = sample.related(&format!("lessons/{name}.md")).parse();
            let step = &lesson.steps[step.parse::<usize>().expect("a number") - 1];
            for attempt in attempts.lines() {
                let lines: String =
                    attempt[2..].split_terminator(';').map(|it| format!("\nat {it}")).collect();
                let text = lesson.script.to_string().replace("\nuntil", &format!("{lines}\nuntil"));
                let run = Run::new(text.parse().expect(attempt));
                let reached = step.goal_reached(&run, Moment::end_of(run.script().horizon()));
                assert_eq!(reached.is_some(), attempt.starts_with('+'), "{heading}: {attempt}");
            }
        }
    }
}

/// The kind of each step, as in `lesson-steps.txt`.
fn outline(lesson: &Lesson) -> String {
    let kind = |step: &LessonStep| match step.act {
        Act::Goal(_) => "goal",
        _ if !step.prediction.is_empty() => "prediction",
        _ => "text",
    };
    lesson.steps.iter().map(kind).collect::<Vec<_>>().join(" ")
}

/// Links, stored progress and grades refer to a step by its number.
#[test]
fn lessons_keep_their_names_and_step_numbers() {
    for sample in samples("lesson-steps.txt") {
        for (name, steps) in sample.rows() {
            let now = outline(&dynamo_lessons::named(name).expect(name).expect(name));
            assert!(now.starts_with(steps), "{name} had the steps `{steps}` and now has `{now}`");
            let path = format!("lessons/{name}.md");
            if sample.has_related(&path) {
                let file = sample.related(&path);
                let lesson: Lesson = file.parse();
                assert_eq!(outline(&lesson), steps);
                assert_eq!(lesson.questions.len(), file.text.matches("<details>").count());
            }
        }
    }
}

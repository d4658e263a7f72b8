//! A result belongs to its task, also after a teacher has replaced the lesson or the set.

use dynamo_session::course::results::Results;
use dynamo_session::course::study::Study;
use dynamo_session::course::task::Practice;
use dynamo_testkit::released::sample;

const SCRIPT: &str =
    "# Hints\n\n```dynamo\ndynamo 1\nsetup nodes=5 seed=7\nat 1ms c1.1 put basket milk\n```\n\n";
const TEXT: &str = "## Read this\n\nA node can crash.\n\n";

fn exercise(node: &str) -> String {
    format!(
        "## Exercise\n\nCrash the node.\n\n> Click it.\n\n```dynamo\ngoal crashed node={node}\n\
         from 1s\nsolution at 1s crash {node}\n```\n\n```dynamo-require\nnot down 2\nelse One!\n```\n\n"
    )
}

fn question(prompt: &str) -> String {
    format!("- {prompt}\n  - [x] Yes\n    - It is.\n  - [ ] No\n")
}

fn parsed(text: &str) -> Study {
    Study::custom(text, text.parse().expect(text))
}

fn lesson(steps: &[&str], prompts: &[&str]) -> Study {
    let questions: String = prompts.iter().map(|prompt| question(prompt)).collect();
    parsed(&format!("{SCRIPT}{}## Questions\n\n{questions}", steps.concat()))
}

fn quiz(prompts: &[&str]) -> Study {
    lesson(&[TEXT], prompts)
}

fn set(kinds: &str, seed: u32, salt: Option<u32>) -> Study {
    Study::of_practice(Practice::new(kinds.parse().expect(kinds), seed, salt))
}

fn answered(right: &[usize], wrong: &[usize]) -> Results {
    Results { step: 1, right: right.to_vec(), wrong: wrong.to_vec(), ..Results::default() }
}

/// What a student finds in the `new` version, after leaving these results in the `old` one.
fn carried(results: &Results, old: &Study, new: &Study) -> Results {
    Results::read(&results.written(old), new).expect("results")
}

fn interaction_ids(results: &Results, study: &Study) -> Vec<String> {
    study.tasks.iter().map(|task| results.interaction_id(task)).collect()
}

#[test]
fn unchanged_tasks_keep_their_points_tips_and_responses_at_other_numbers() {
    let (first, second) = (exercise("n1"), exercise("n2"));
    let old = lesson(&[&first, &second], &["A?", "B?"]);
    let mut results = answered(&[], &[]);
    results.note_hints(1, 1);
    results.note(1, true, None);
    results.note_hints(2, 1);
    results.note(101, false, Some("b".into()));
    results.note(102, true, Some("a".into()));

    let new = lesson(&[TEXT, &second, &first], &["New?", "B?", "A?"]);
    let results = carried(&results, &old, &new);
    assert_eq!((&results.right[..], &results.wrong[..]), (&[3, 102][..], &[103][..]));
    assert_eq!([results.worth(2), results.worth(3)], [0.75, 0.75]);
    let responses = [101, 102, 103].map(|task| results.responses.get(&task).map(String::as_str));
    assert_eq!(responses, [None, Some("a"), Some("b")]);
}

#[test]
fn a_task_is_open_again_only_if_what_is_graded_has_changed() {
    let text = format!("{SCRIPT}{}## Questions\n\n{}", exercise("n1"), question("Is it?"));
    for (before, after, kept) in [
        ("Crash the node.", "Stop the node.", &[101][..]),
        ("goal crashed node=n1", "goal crashed", &[101]),
        ("from 1s", "from 900ms", &[101]),
        ("not down 2", "not down 3", &[101]),
        ("seed=7", "seed=8", &[101]),
        ("basket milk", "basket tea", &[101]),
        ("Is it?", "Is it not?", &[1]),
        ("[ ] No", "[x] No", &[1]),
        ("[ ] No", "[ ] Never", &[1]),
        ("  - [x] Yes\n    - It is.\n  - [ ] No", "  - [ ] No\n  - [x] Yes", &[1]),
        ("# Hints", "# Week 2", &[1, 101]),
        ("## Exercise", "## Exercise 2", &[1, 101]),
        ("Crash the node.", "Crash the\n*node*.", &[1, 101]),
        ("Click it.", "Press it.", &[1, 101]),
        ("else One!", "else Only one.", &[1, 101]),
        ("solution at 1s", "solution at 2s", &[1, 101]),
        ("at 1ms", "# A caption\nat 1ms", &[1, 101]),
        ("It is.", "Of course.", &[1, 101]),
    ] {
        assert!(text.contains(before), "{before}");
        let new = parsed(&text.replace(before, after));
        assert_eq!(carried(&answered(&[1, 101], &[]), &parsed(&text), &new).right, kept, "{after}");
    }
}

#[test]
fn neither_the_score_nor_a_completion_falls() {
    let versions = [quiz(&["A?", "B?"]), quiz(&["B?", "C?", "D?"]), quiz(&["E?"])];
    let mut results = answered(&[101], &[102]);
    for pair in versions.windows(2) {
        results = carried(&results, &pair[0], &pair[1]);
        assert_eq!(results.score(&pair[1]), 0.5);
        assert!(results.has_completed(&pair[1]) && !results.is_complete(&pair[1]));
    }
    results.note(101, true, None);
    assert_eq!(results.score(&versions[2]), 1.0);

    let unfinished = carried(&answered(&[101], &[]), &versions[0], &versions[1]);
    assert!(!unfinished.has_completed(&versions[1]));
}

#[test]
fn a_task_that_comes_back_has_its_result_again() {
    let (first, second) = (quiz(&["A?", "B?"]), quiz(&["B?"]));
    let mut results = answered(&[], &[]);
    results.note(101, false, Some("b".into()));
    let stored = carried(&results, &first, &second);
    assert!(!stored.has_work());

    // The page merges what it has read into what it has.
    let results = answered(&[], &[]).after(stored).after(answered(&[], &[]));
    let results = carried(&results, &second, &quiz(&["B?", "A?"]));
    assert_eq!((&results.wrong[..], results.responses[&102].as_str()), (&[102][..], "b"));
}

#[test]
fn equal_tasks_do_not_share_a_result() {
    let results = carried(&answered(&[101], &[]), &quiz(&["A?"]), &quiz(&["A?", "A?"]));
    assert_eq!(results.right, [101]);
    let (old, new) = (quiz(&["A?", "A?"]), quiz(&["B?", "A?", "A?"]));
    let results = carried(&answered(&[102], &[101]), &old, &new);
    assert_eq!((results.right, results.wrong), (vec![103], vec![102]));
}

#[test]
fn the_step_moves_with_its_task_but_never_past_an_open_exercise() {
    let (solved, added) = (exercise("n1"), exercise("n2"));
    let old = lesson(&[&solved, TEXT, TEXT], &["A?"]);
    for (step, is_done, steps, expected) in [
        (1, false, &[TEXT, &solved, TEXT][..], 2),
        (2, false, &[TEXT, &solved, TEXT, TEXT], 3),
        (3, false, &[TEXT, &solved], 2),
        (3, false, &[&solved, &added, TEXT, TEXT], 2),
        (2, false, &[&solved, TEXT, &added], 2),
        (4, true, &[TEXT, &solved, TEXT, TEXT, TEXT], 6),
        (4, true, &[&solved, TEXT, &added], 3),
    ] {
        let results = Results { step, is_done, ..answered(&[1], &[]) };
        assert_eq!(carried(&results, &old, &lesson(steps, &["A?"])).step, expected, "{steps:?}");
    }
}

#[test]
fn a_students_record_never_has_one_id_for_two_tasks() {
    let versions = [quiz(&["A?", "B?"]), quiz(&["C?", "D?", "A?"]), quiz(&["E?"])];
    let first = answered(&[101], &[]);
    let same = carried(&first, &versions[0], &versions[0]);
    assert_eq!(interaction_ids(&same, &versions[0]), ["question-1", "question-2"]);

    let mut second = carried(&first, &versions[0], &versions[1]);
    assert_eq!(interaction_ids(&second, &versions[1])[..2], ["question-1-v2", "question-2"]);
    second.note(101, true, None);
    let third = carried(&second, &versions[1], &versions[2]);
    assert_eq!(interaction_ids(&third, &versions[2]), ["question-1-v3"]);
}

#[test]
fn results_without_hashes_count_by_their_numbers() {
    let json = r#"{"step":2,"right":[102],"wrong":[101],"responses":{"101":"b"},"best":0.5}"#;
    let results = Results::read(json, &quiz(&["A?", "B?"])).expect("results");
    assert_eq!(results, serde_json::from_str(json).expect("results"));
}

#[test]
fn a_built_in_lesson_keeps_its_results_when_it_is_reworded_or_copied() {
    const NAME: &str = "the-hint-that-comes-home";
    let source = dynamo_lessons::source(NAME).expect(NAME);
    let built_in = |text: &str| Study::new(Some(NAME.into()), text.parse().expect(NAME));
    let reworded = source.replace("Which statements are true?", "What is true?");
    let results = answered(&[5, 101], &[]);
    assert_eq!(carried(&results, &built_in(source), &built_in(&reworded)).right, [5, 101]);
    assert_eq!(carried(&results, &built_in(source), &parsed(&reworded)).right, [5]);
}

#[test]
fn a_problem_keeps_its_result_and_its_seed_in_another_set() {
    let old = set("clocks:2", 7, Some(1));
    let between = set("quorum:1", 8, Some(2));
    let new = set("membership:1,clocks:3", 9, Some(3));
    let first = answered(&[1], &[2]);
    let directly = carried(&first, &old, &new);
    let indirectly = carried(&carried(&first, &old, &between), &between, &new);
    for results in [directly, indirectly] {
        assert_eq!((&results.right[..], &results.wrong[..]), (&[2][..], &[3][..]));
        let drawn = new.practice.as_ref().expect("a set");
        let resumed = results.problems(drawn, results.seed.expect("a seed")).expect("problems");
        assert_eq!(resumed.problems[1..3], old.practice.as_ref().expect("a set").problems);
    }
}

#[test]
fn a_set_with_another_fixed_seed_has_other_problems() {
    let (old, new) = (set("clocks:2", 7, None), set("clocks:2", 8, None));
    let results = carried(&answered(&[1], &[]), &old, &new);
    assert_eq!((results.has_work(), results.seed, results.score(&new)), (false, Some(8), 0.5));
    assert_eq!(carried(&results, &new, &old).right, [1]);
}

/// Every task is wrong, with three tips or with a response.
fn all_wrong(study: &Study, response: &str) -> Results {
    let mut results = Results { is_done: true, best: Some(1.0 / 3.0), ..answered(&[], &[]) };
    for task in study.tasks.iter() {
        let is_exercise = task.solution.is_empty();
        if is_exercise {
            results.note_hints(task.number, 3);
        }
        results.note(task.number, false, (!is_exercise).then(|| response.into()));
    }
    results
}

#[test]
fn the_largest_lesson_and_set_fit_into_a_scorm_record_through_any_replacements() {
    // The list of steps allows 20 questions with 8 options.
    let largest_lesson = |version: usize| {
        let step = exercise("n1").replace("the node.", &format!("node {version}."));
        let prompts: Vec<_> = (0..20).map(|index| format!("{version}.{index}?")).collect();
        let prompts: Vec<_> = prompts.iter().map(String::as_str).collect();
        lesson(&[step.as_str(); dynamo_lessons::MAX_STEPS], &prompts)
    };
    let kinds = "preference-list:8,membership:8,clocks:8,quorum:8,history:8";
    let longest = "they are concurrent; [n1:255, n2:255, n3:255, n4:255]";
    for (old, new, response) in [
        (largest_lesson(1), largest_lesson(2), "a,b,c,d,e,f,g,h"),
        (set(kinds, u32::MAX, None), set(kinds, u32::MAX - 1, None), longest),
    ] {
        let results =
            all_wrong(&new, response).after(carried(&all_wrong(&old, response), &old, &new));
        let json = results.written(&new);
        assert!(json.len() <= 4_096, "{}", json.len());
        assert_eq!(Results::read(&json, &new).expect("results").wrong.len(), new.tasks.len());
        assert!(!Results::read(&json, &quiz(&["A?"])).expect("results").has_work());
    }
}

#[test]
fn a_lesson_whose_hashes_do_not_fit_is_stored_without_them() {
    let study = quiz(&["A?"; 250]);
    let results = all_wrong(&study, "b");
    assert!(results.written(&study).len() <= 4_096);
    assert_eq!(carried(&results, &study, &study).wrong, results.wrong);
}

/// Platforms store them, so another hash would take every student's result from that task.
#[test]
fn the_hashes_of_tasks_never_change() {
    let hashes = |study: Study| study.tasks.iter().map(|task| task.hash).collect::<Vec<_>>();
    let released = |path| hashes(parsed(&sample(path).text));
    assert_eq!(
        [
            released("42d8ea8/lessons/stale-read.md"),
            released("c7d3a3f/lessons/r-plus-w-and-still-stale.md"),
            hashes(lesson(&[&exercise("n1")], &["A?", "A?"])),
            hashes(set("clocks:2,quorum:1", 7, None)),
        ],
        [
            vec![78193464],
            vec![48203863, 93824141],
            vec![91375593, 24125797, 24125798],
            vec![25014882, 26848010, 18584045]
        ]
    );
}

#[test]
fn full_marks_stay_but_leave_a_new_exercise_open() {
    let (old, new) = (lesson(&[&exercise("n1")], &["A?"]), lesson(&[&exercise("n2")], &["A?"]));
    let results = carried(&Results { is_done: true, ..answered(&[1, 101], &[]) }, &old, &new);
    assert_eq!((results.score(&new), results.open_step(&new)), (1.0, Some(0)));
    assert!(results.has_completed(&new));
}

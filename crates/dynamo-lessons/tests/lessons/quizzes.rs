//! Guessing by position, length or wording does no better than chance, and every option is explained.

use std::collections::BTreeMap;

use dynamo_lessons::practice::{ProblemKind, ResponseKind};
use dynamo_lessons::{Act, Answer, Lesson, plain};
use strum::VariantArray;

fn quizzes() -> Vec<(String, Vec<Answer>)> {
    let steps = crate::all_lessons().flat_map(|(name, lesson)| {
        lesson.steps.into_iter().map(move |it| (format!("{name}.md:{}", it.line), it.prediction))
    });
    steps.filter(|(_, options)| !options.is_empty()).collect()
}

fn length(option: &Answer) -> usize {
    plain(&option.text).chars().count()
}

/// Checks the expected score of a student who guesses among the options that `picks` selects.
fn assert_near_chance(strategy: &str, picks: impl Fn(&[Answer], usize) -> bool) {
    let quizzes = quizzes();
    let scores = quizzes.iter().map(|(_, options)| {
        let picked = (0..options.len()).filter(|index| picks(options, *index));
        picked.clone().filter(|index| options[*index].is_right).count() as f64
            / picked.count() as f64
    });
    let score = scores.sum::<f64>() / quizzes.len() as f64;
    assert!((0.25..=0.42).contains(&score), "guessing by {strategy} scores {score:.2}");
}

#[test]
fn every_quiz_has_three_explained_options_of_similar_length() {
    for (place, options) in quizzes() {
        assert_eq!(options.len(), 3, "{place}");
        assert_eq!(options.iter().filter(|it| it.is_right).count(), 1, "{place}");
        for option in &options {
            assert!(!option.why.is_empty(), "{place}: explain {:?}", plain(&option.text));
            let is_similar = options.iter().all(|other| length(option) < 2 * length(other));
            assert!(is_similar, "{place}: one option is twice as long as another");
        }
    }
}

#[test]
fn position_does_not_reveal_the_answer() {
    for position in 0..3 {
        assert_near_chance(&format!("position {position}"), |_, index| index == position);
    }
}

#[test]
fn length_does_not_reveal_the_answer() {
    for (rank, name) in ["shortest", "middle length", "longest"].into_iter().enumerate() {
        assert_near_chance(name, |options, index| {
            let mut lengths: Vec<_> = options.iter().map(length).collect();
            lengths.sort_unstable();
            length(&options[index]) == lengths[rank]
        });
    }
}

#[test]
fn every_lesson_grades_an_exercise_and_a_question_that_no_fixed_guess_solves() {
    let mut patterns = BTreeMap::<Vec<bool>, usize>::new();
    for (name, lesson) in crate::all_lessons() {
        assert!(lesson.steps.iter().any(|it| matches!(it.act, Act::Goal(_))), "{name}");
        let options = &lesson.questions[0].options;
        assert_eq!(options.len(), 4, "{name}");
        assert!(options.iter().all(|it| !it.why.is_empty()), "{name}: explain each option");
        *patterns.entry(options.iter().map(|it| it.is_right).collect()).or_default() += 1;
    }
    assert!(patterns.values().all(|count| *count <= 3), "{patterns:?}");
}

/// Options as their text, and whether each is right.
type Options = Vec<(String, bool)>;
/// Whether a student who has not understood the question selects the option with this index.
type Cue = fn(&Options, usize) -> bool;

const HEDGES: &str = "can may might could some sometimes tend usually often";
const ABSOLUTES: &str = "all always any each every must never no none only";

fn has_any(text: &str, words: &str) -> bool {
    let text = text.to_lowercase();
    text.split(|it: char| !it.is_alphabetic()).any(|it| words.split(' ').any(|word| word == it))
}

/// The number of options that are longer.
fn longer(options: &Options, index: usize) -> usize {
    let length = |option: &(String, bool)| option.0.chars().count();
    options.iter().filter(|it| length(it) > length(&options[index])).count()
}

const CUES: [(&str, Cue); 7] = [
    ("a hedging word", |options, index| has_any(&options[index].0, HEDGES)),
    ("can, may or might", |options, index| has_any(&options[index].0, "can may might")),
    ("an absolute word", |options, index| has_any(&options[index].0, ABSOLUTES)),
    ("no absolute word", |options, index| !has_any(&options[index].0, ABSOLUTES)),
    ("the longest", |options, index| longer(options, index) == 0),
    ("the two longest", |options, index| longer(options, index) < 2),
    ("the two shortest", |options, index| longer(options, index) + 2 >= options.len()),
];

fn texts(options: &[Answer]) -> Options {
    options.iter().map(|it| (plain(&it.text), it.is_right)).collect()
}

fn review_questions() -> Vec<Options> {
    let questions = crate::all_lessons().flat_map(|(_, lesson)| lesson.questions);
    questions.map(|it| texts(&it.options)).filter(|it| !it.is_empty()).collect()
}

/// The share of right options among those that a cue selects, and how many it selects.
fn right_share(questions: &[Options], cue: Cue) -> (f64, usize) {
    let selected = questions.iter().flat_map(|options| {
        (0..options.len()).filter(move |it| cue(options, *it)).map(move |it| options[it].1)
    });
    let (right, count) = (selected.clone().filter(|it| *it).count(), selected.count());
    (right as f64 / count as f64, count)
}

fn is_solved_by(options: &Options, cue: Cue) -> bool {
    (0..options.len()).all(|index| cue(options, index) == options[index].1)
}

#[test]
fn wording_and_length_do_not_reveal_the_right_options() {
    let predictions = quizzes().iter().map(|(_, options)| texts(options)).collect();
    let mut failures = Vec::new();
    for (kind, questions) in [("questions", review_questions()), ("predictions", predictions)] {
        let (chance, _) = right_share(&questions, |_, _| true);
        for (name, cue) in CUES {
            let (share, count) = right_share(&questions, cue);
            // One option more or less is not a pattern.
            if (share - chance).abs() > (1.0 / count as f64).max(0.12) {
                failures.push(format!("{kind}, {name}: {share:.2} of {count}, not {chance:.2}"));
            }
        }
    }
    assert!(failures.is_empty(), "\n{}\n", failures.join("\n"));
}

#[test]
fn no_cue_earns_more_points_than_a_fixed_guess() {
    let questions = review_questions();
    for (name, cue) in CUES {
        let solved = questions.iter().filter(|it| is_solved_by(it, cue)).count();
        assert!(solved <= 3, "selecting {name} solves {solved} review questions");
    }
}

#[test]
fn no_cue_solves_practice_problems() {
    const PROBLEMS: u32 = 100;
    for kind in ProblemKind::VARIANTS {
        // An order or a clock cannot be guessed from the options, so only the rest is tried.
        let parts = |seed| -> Vec<Options> {
            let parts = kind.problem(seed, 0).parts.into_iter();
            let parts =
                parts.filter(|it| matches!(it.input, ResponseKind::One | ResponseKind::Subset));
            let options = parts.map(|part| {
                let is_right = |option: &String| part.answer.split(", ").any(|it| it == option);
                part.options.iter().map(|it| (it.clone(), is_right(it))).collect()
            });
            options.collect()
        };
        let problems: Vec<_> = (0..PROBLEMS).map(parts).collect();
        // The order of two clocks is one of three.
        let most = if *kind == ProblemKind::Clocks { 45 } else { 15 };
        for (name, cue) in CUES {
            let solved = problems.iter().filter(|it| it.iter().all(|it| is_solved_by(it, cue)));
            let solved = solved.count();
            assert!(solved <= most, "{}: {name} solves {solved} of {PROBLEMS}", kind.name());
        }
    }
}

#[test]
fn the_options_of_a_question_may_be_nested_or_follow_a_paragraph() {
    for question in
        ["- Which?\n  - [x] A\n  - [ ] B\n  - [x] C\n", "Which?\n\n* [X] A\n* [ ] B\n* [X] C\n"]
    {
        let text = format!("# T\n```dynamo\ndynamo 1\n```\n## Step\n## Questions\n{question}");
        let lesson: Lesson = text.parse().expect("a lesson");
        let [question] = &lesson.questions[..] else { panic!("{:?}", lesson.questions) };
        assert_eq!(
            question.options.iter().map(|it| it.is_right).collect::<Vec<_>>(),
            [true, false, true]
        );
        assert_eq!(question.prompt.len(), 1);
    }
}

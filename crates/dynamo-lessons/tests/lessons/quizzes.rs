//! Guessing by position or length does no better than chance, and every option is explained.

use std::collections::BTreeMap;

use dynamo_lessons::{Act, Answer, Lesson, plain};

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
        let options = lesson.questions[0].options();
        assert_eq!(options.len(), 4, "{name}");
        assert!(options.iter().all(|it| !it.why.is_empty()), "{name}: explain each option");
        *patterns.entry(options.iter().map(|it| it.is_right).collect()).or_default() += 1;
    }
    assert!(patterns.values().all(|count| *count <= 3), "{patterns:?}");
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
            question.options().iter().map(|it| it.is_right).collect::<Vec<_>>(),
            [true, false, true]
        );
        assert_eq!(question.prompt().len(), 1);
    }
}

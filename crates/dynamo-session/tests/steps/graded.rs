//! Graded questions that are added in the list of steps.

use dynamo_lessons::{Lesson, plain};
use dynamo_session::course::outline::Choice;
use dynamo_session::course::outline::graded::GradedQuestion;
use dynamo_session::course::study::Reader;
use dynamo_session::course::task::GradedTask;
use dynamo_session::files::opening;
use dynamo_session::session::{Action, Navigate, Session, Transport};
use dynamo_session::trace::order::Way;
use dynamo_sim::history::Saved;

use super::editing::captioned;
use crate::integration::driver::{after, clicked, command, opened};

fn question(prompt: &str, is_single_choice: bool, options: &[(bool, &str)]) -> GradedQuestion {
    GradedQuestion {
        prompt: prompt.into(),
        options: options.iter().map(|(is_right, text)| Choice::new(*is_right, *text)).collect(),
        is_single_choice,
        explanation: String::new(),
    }
}

fn questions() -> Vec<GradedQuestion> {
    let single = question("1. Which *R* is \"safe\"?", true, &[(false, "1"), (true, "- [x] 2.")]);
    vec![
        GradedQuestion { explanation: "> R + W > N <b>".into(), ..single },
        question("[question one] Who has it?", false, &[(true, "n1"), (true, "n2"), (false, "#")]),
        question("Who is down?", false, &[(false, "n1"), (true, "n3")]),
    ]
}

fn steps() -> Session {
    clicked(&["c1 put basket milk", "crash n3", "c1 get basket"])
}

fn asking(session: &Session, questions: &[GradedQuestion]) -> Session {
    session.with_outline(&|outline| outline.graded = questions.to_vec(), false)
}

fn student(text: &str) -> Session {
    Session::default().reduce(opening(text).expect(text))
}

#[test]
fn they_earn_points_and_reopen_as_steps() {
    let list = asking(&steps(), &questions());
    let text = list.document.markdown();
    assert!(list.trial().is_ok());
    assert_eq!(dynamo_lessons::warnings(&text), []);
    let lesson: Lesson = text.parse().unwrap();
    assert_eq!(lesson.script.closing, [""; 0], "Script would show students the answers");
    assert_eq!(plain(&lesson.questions[0].options[1].text), "- [x] 2.");
    // The third has one right option too, but does not say so.
    let kinds: Vec<bool> = lesson.questions.iter().map(|it| it.is_single_choice()).collect();
    assert_eq!(kinds, [true, false, false]);

    let mut reader = after(&student(&text), Action::Read(Reader::Turns(lesson.steps.len())));
    for (index, answer) in ["b", "a,b", "a"].into_iter().enumerate() {
        let answer = Reader::Answers(GradedTask::of_question(index), answer.into());
        reader = reader.reduce(Action::Read(answer));
    }
    let study = reader.document.study().unwrap();
    assert_eq!((reader.results(study).score(study) * 3.0).round(), 2.0);

    let again = student(&text).with_list(&text).expect(&text);
    assert_eq!(again.document.outline().graded, questions());
    assert_eq!(again.document.markdown(), text);
}

/// Students' results are stored under a hash of the text.
#[test]
fn the_markdown_is_a_stored_format() {
    let plain = opened("dynamo 1\nat 0s c1 put basket milk\n# The end.\n");
    let single = question("Pick R", true, &[(false, "1"), (true, "2"), (false, "")]);
    let list = asking(&plain, &[GradedQuestion { explanation: "Overlap.".into(), ..single }]);
    let section = "\n## Questions\n\n- Pick R. Choose one.\n  - [ ] 1\n  - [x] 2\n  > Overlap.\n";
    assert_eq!(list.document.markdown(), plain.document.markdown() + section);
    assert!(plain.document.markdown().contains("# The end."));
    assert_eq!(asking(&list, &[]).document.markdown(), plain.document.markdown());
}

#[test]
fn questions_that_were_written_in_another_layout_keep_their_text() {
    let list = asking(&steps(), &questions());
    let text = list.document.markdown().replace("\n\n- Who", "\n- Who");
    assert_ne!(text, list.document.markdown());
    assert!(student(&text).with_list(&text).is_none());
}

#[test]
fn they_survive_every_edit_of_the_steps_and_a_saved_file() {
    let list = asking(&steps(), &questions());
    let branched = after(&list.reduce(Transport::GoTo(0)), command("crash n1"));
    assert!(!branched.document.tree.branches().is_empty());
    let typed = format!("{}at 9s restart n3\n", {
        let mut script = list.document.run.get().script().clone();
        script.until = None;
        script
    });
    let typed = list.reduce(Navigate::Edit(Box::new(typed.parse::<Saved>().unwrap())));
    assert!(typed.document.outline().items.iter().all(|item| item.caption.is_empty()));
    for edited in [
        captioned(&list, 2, "Read."),
        list.with_title("Week 7", "", false),
        list.with_commands(2, &[]).unwrap(),
        list.with_move(2, Way::Back).unwrap(),
        after(&list, command("restart n3")),
        asking(&asking(&branched, &[]), &questions()),
        branched,
        typed,
    ] {
        assert_eq!(edited.document.outline().graded, questions());
        let file = edited.document.unrecorded(Default::default()).to_string();
        assert_eq!(student(&file).document.outline().graded, questions(), "{file}");
    }
    assert_eq!(list.reduce(Action::Undo).document.outline().graded, []);
}

#[test]
fn an_unfinished_question_is_not_shared_and_returns_from_markdown() {
    let both = [(true, "a"), (true, "b")];
    for (unfinished, omission) in [
        (GradedQuestion::blank(), "Enter the question."),
        (question("", false, &both), "Enter the question."),
        (question("", false, &[]), "Enter the question."),
        (question("Why?", true, &[(true, "a"), (false, "")]), "Enter at least two options."),
        (question("Why?", true, &[(false, "a"), (false, "b"), (true, "")]), "Mark an option"),
        (question("Why? Choose one.", false, &[(true, "a"), (false, "b")]), "The question says"),
        (question("Why?", true, &both), "Mark only one"),
    ] {
        let list = asking(&steps(), &[questions().remove(0), unfinished]);
        let why = list.trial().expect_err(omission).1;
        assert!(why.starts_with(&format!("Question 2: {omission}")), "{why}");
        let text = list.document.markdown();
        assert_eq!(student(&text).with_list(&text).expect(&text).document.markdown(), text);
    }
}

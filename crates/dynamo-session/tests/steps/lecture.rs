//! A lesson on a projector and on paper.

use dynamo_lessons::practice::PracticeSet;
use dynamo_lessons::{Act, Block, plain};
use dynamo_session::course::handout::{Handout, Picture, Section};
use dynamo_session::course::lecture::Presenter;
use dynamo_session::course::outline::{Choice, Outline, StepRole};
use dynamo_session::course::slide::{Slide, kind};
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::course::task::Practice;
use dynamo_session::files::opening;
use dynamo_session::session::{
    Action, Author, Branching, Navigate, Presenting, Session, Transport,
};
use dynamo_session::shown::cover;
use dynamo_session::trace::order::Way;
use dynamo_sim::history::Place;

use super::editing::captioned;
use super::lessons;
use crate::integration::driver::{after, clicked, command, labels};

/// A list of steps with a caption, a prediction, a crash that sets up an exercise, and its sequel.
fn list() -> Session {
    let list = clicked(&[
        "c1 put basket milk",
        "set w=3",
        "c1 put basket tea",
        "crash n3",
        "c2 put basket jam via n1 w=2",
        "restart n3",
    ]);
    assert_eq!(
        labels(&list),
        ["put", "set W", "put", "crash n3", "put", "hint", "restart n3", "handoff"]
    );
    let list = captioned(&captioned(&list, 0, "Three replicas."), 5, "n4 keeps it.");
    let ask = |it: &mut Outline| {
        it.assign(2, StepRole::Predict, &list.document.run);
        it.items[2].question.prompt = "Does it wait for n3?".into();
        it.items[2].question.options = vec![Choice::new(false, "No"), Choice::new(true, "Yes")];
        it.assign(5, StepRole::Exercise, &list.document.run);
        it.items[5].question.prompt = "Store a hint.".into();
    };
    list.with_outline(&ask, false).with_title("Week 7", "", false)
}

fn own() -> Study {
    let Ok(Action::Navigate(Navigate::Study(study, _))) = opening(&list().document.markdown())
    else {
        panic!("no lesson")
    };
    *study
}

fn all() -> impl Iterator<Item = Study> {
    lessons().chain([own(), Study::of_practice(Practice::new(PracticeSet::default(), 7, None))])
}

/// The lesson as its author reads it.
fn reading(study: &Study, step: usize) -> Session {
    Session::default()
        .reduce(Navigate::Study(Box::new(study.clone()), step))
        .reduce(Author::ShowWarnings)
}

/// The state before the first press and after each one.
fn walk(start: &Session, presenter: Presenter) -> Vec<Session> {
    let first = start.reduce(Presenting::Begin(presenter));
    let next =
        |it: &Session| it.has_step(Way::Forward).then(|| after(it, Transport::Page(Way::Forward)));
    let all: Vec<_> = std::iter::successors(Some(first), next).take(100).collect();
    assert!(all.len() < 100, "no end");
    all
}

fn slide(session: &Session) -> Slide {
    session.slide().expect("a slide")
}

fn step(session: &Session) -> usize {
    session.document.study().expect("a lesson").step
}

/// All that a slide says, in one line.
fn words(slide: &Slide) -> String {
    let text = |it: &Block| if let Block::Paragraph(it) = it { plain(it) } else { String::new() };
    let options =
        slide.options.iter().map(|it| plain(&it.text) + if it.is_right { " ✓" } else { "" });
    let mut all = vec![slide.label.clone(), plain(&slide.heading)];
    all.extend(slide.text.iter().map(text).chain(options).chain(slide.solution.clone()));
    all.extend(slide.after.iter().chain(&slide.caption).map(text));
    all.retain(|it| !it.is_empty());
    all.join(" | ")
}

fn has_answer(slide: &Slide) -> bool {
    slide.options.iter().any(|it| it.is_right || !it.why.is_empty())
        || !slide.solution.is_empty()
        || !slide.after.is_empty()
}

#[test]
fn a_lesson_made_by_clicking_is_presented_from_its_file_and_from_its_list() {
    let expected = [
        "Put | Three replicas.",
        "Put | Three replicas.",
        "Set W | Setting changed: W = 3.",
        "Question 1 | Does it wait for n3? | No | Yes",
        "Question 1 | Does it wait for n3? | No | Yes ✓",
        "Crash n3 | n3 crashes.",
        "Exercise 1 | Your turn: Store a hint.",
        "Exercise 1 | Your turn: Store a hint. | c2 puts “jam” in basket through n1 with W = 2.",
        "Exercise 1 | Your turn: Store a hint. | c2 puts “jam” in basket through n1 with W = 2. | n4 keeps it.",
        "Restart n3 | n3 starts.",
        "Handoff | Handoff complete: n3 has B and C, and n4 deletes its hint.",
    ];
    let list = list();
    for start in [reading(&own(), 0), list.clone()] {
        let all = walk(&start, Presenter::Teacher);
        assert_eq!(all.iter().map(|it| words(&slide(it))).collect::<Vec<_>>(), expected);
        assert!(all.iter().all(|it| it.notice().is_none()));
    }
    let end = walk(&list, Presenter::Teacher)[7].reduce(Presenting::End);
    assert!(end.document.shelve() == list.document.shelve() && end.playhead() == list.playhead());
    assert!(
        list.document.markdown().contains("## Watch: put\n")
            && list.document.markdown().contains("## Prediction 1\n")
    );
    assert_eq!(own().tasks[0].title, "Exercise 1");
}

#[test]
#[ignore = "slow"]
fn every_lesson_asks_before_it_answers_in_both_directions_and_changes_no_result() {
    for study in all() {
        let (name, lesson) = (&study.id, &study.lesson);
        // Only a practice set withholds anything here.
        let start = reading(&study, 0)
            .reduce(Presenting::Begin(Presenter::Teacher))
            .reduce(Presenting::ShowAnswers)
            .reduce(Presenting::End);
        let all = walk(&start, Presenter::Teacher);
        let mut answers = 0;
        for pair in all.windows(2) {
            let (before, now) = (slide(&pair[0]), slide(&pair[1]));
            let at = format!("{name}: {}", words(&now));
            let is_solving = pair[1].reading().is_revealing() && now.label.starts_with("Exercise");
            assert!(now.is_answered || is_solving || !has_answer(&now), "{at}");
            assert!(!is_solving || before.heading == now.heading, "{at}");
            if now.is_answered && (!now.label.is_empty() || study.practice.is_some()) {
                assert!(!before.is_answered && before.heading == now.heading, "{at}");
                assert!(has_answer(&now) && pair[1].reading().is_step_over(), "{at}");
                let is_run = lesson.steps.get(step(&pair[1])).is_some_and(|it| it.act != Act::Read);
                assert_eq!(is_run, pair[1].playhead() > pair[0].playhead(), "{at}");
                answers += 1;
            }
            let back = pair[1].reduce(Transport::Page(Way::Back));
            assert_eq!((slide(&back), back.playhead()), (before, pair[0].playhead()), "{at}");
            for it in [pair[1].clone(), pair[1].reduce(Presenting::End)] {
                assert_eq!(it.results(&study), start.results(&study), "{at}");
            }
        }
        let asked = lesson.steps.iter().filter(|it| kind(it).is_some() || study.practice.is_some());
        assert_eq!(answers, asked.count() + lesson.questions.len(), "{name}");
        assert!(!all[0].has_step(Way::Back));
    }
}

#[test]
fn a_student_is_shown_no_answer_of_an_open_task() {
    for study in all() {
        let is_graded = |it: &Slide| {
            study.practice.is_some()
                || it.label.starts_with("Exercise")
                || it.label.starts_with("Review") && !it.options.is_empty()
        };
        let exercise = study.lesson.steps.iter().position(|it| matches!(it.act, Act::Goal(_)));
        let forward = walk(&reading(&study, 0), Presenter::Student);
        assert!(exercise.is_none() || forward.last().map(step) == exercise, "{}", study.id);
        // A link can name any step, and from there the clicker goes back, too.
        let mut all = walk(&reading(&study, study.lesson.steps.len()), Presenter::Student);
        while let Some(last) = all.last().filter(|it| it.has_step(Way::Back)) {
            all.push(last.reduce(Transport::Page(Way::Back)));
        }
        let open: Vec<_> = forward.iter().chain(&all).filter(|it| is_graded(&slide(it))).collect();
        assert!(open.len() > usize::from(exercise.is_some()), "{}", study.id);
        for it in open {
            assert!(
                it.deck().is_some_and(|deck| deck.is_withheld()) && !has_answer(&slide(it)),
                "{}",
                words(&slide(it))
            );
        }
        for it in forward
            .iter()
            .chain(&all)
            .filter(|it| !it.deck().is_some_and(|deck| deck.is_text_only()))
        {
            assert!(
                Some(step(it)) <= exercise && it.document.place == Place::Trunk,
                "{}",
                study.id
            );
        }
    }
}

#[test]
fn a_presented_solution_earns_nothing_and_a_students_own_attempt_survives() {
    let study = own();
    let attempt = after(&reading(&study, 4), command("c1 get basket"));
    let shown = walk(&attempt, Presenter::Teacher).swap_remove(2);
    assert!(shown.reading().is_step_over());
    let left = shown.reduce(Presenting::End);
    assert!(left.document.shelve() == attempt.document.shelve());
    let elsewhere = shown.reduce(Navigate::FreePlay).reduce(Navigate::Revisit(attempt.handle()));
    for it in [left.reduce(Action::Undo), left.reduce(Branching::SwitchBy(1)), elsewhere] {
        assert!(!it.is_lecture() && !it.results(&study).is_graded(5));
    }

    let solved = after(&left, command("c1 put basket own"));
    let all = walk(&solved, Presenter::Student);
    assert!(has_answer(&slide(&all[1])) && step(&all[all.len() - 1]) == 6);
    let read_on = all[3].reduce(Presenting::End).reduce(Action::Read(Reader::Turns(7)));
    assert!(read_on.results(&study).is_complete(&study));
}

#[test]
fn a_handout_has_each_caption_once_and_what_follows_the_last_question_in_its_key() {
    let line = |section: &Section| {
        words(&section.slide)
            + match section.figure {
                Some(Picture::Start) => " (start)",
                Some(Picture::End) => " (figure)",
                None => "",
            }
    };
    let lines = |sections: &Vec<Section>| sections.iter().map(line).collect::<Vec<_>>();
    let Handout { parts, key } = Handout::of(&own());
    let expected: [&[&str]; 3] = [
        &[
            "Put | Three replicas. (figure)",
            "Set W | Setting changed: W = 3.",
            "Question 1 | Does it wait for n3? | No | Yes (start)",
        ],
        &["Crash n3 | n3 crashes.", "Exercise 1 | Your turn: Store a hint. (start)"],
        &[],
    ];
    assert_eq!(parts.iter().map(lines).collect::<Vec<_>>(), expected);
    let expected = [
        "Question 1 | Does it wait for n3? | No | Yes ✓ (figure)",
        "Exercise 1 | Your turn: Store a hint. | c2 puts “jam” in basket through n1 with W = 2. | n4 keeps it. (figure)",
        "Restart n3 (figure)",
        "Handoff (figure)",
    ];
    assert_eq!(lines(&key), expected);
    let solved = cover::of_step(&reading(&own(), 0), 4);
    assert_eq!(Some(solved.playhead()), own().lesson.steps[4].stop());
}

#[test]
fn every_key_solves_its_exercises_and_every_question_has_its_picture_and_ends_its_page() {
    for study in lessons() {
        let (Handout { parts, key }, steps) = (Handout::of(&study), &study.lesson.steps);
        assert_eq!(parts.concat().len(), steps.len());
        for (index, part) in parts.iter().enumerate() {
            for question in part.iter().filter(|section| kind(&steps[section.step]).is_some()) {
                assert!(question.figure == Some(Picture::Start) && !has_answer(&question.slide));
                assert!(part.last() == Some(question) && index + 1 < parts.len(), "{}", study.id);
            }
        }
        for (index, step) in steps.iter().enumerate() {
            let Act::Goal(goal) = &step.act else { continue };
            let section = key.iter().find(|it| it.step == index).expect("a solution");
            assert!(
                section.figure == Some(Picture::End)
                    && section.slide.solution.len() == goal.solution.len()
            );
            assert!(
                cover::of_step(&reading(&study, 0), index).reading().is_step_over(),
                "{}",
                study.id
            );
        }
    }
}

#[test]
fn home_returns_to_the_first_slide() {
    let slides = walk(&reading(&own(), 0), Presenter::Teacher);
    for slide in &slides {
        let home = slide.reduce(Transport::Rewind);
        assert_eq!((home.slide(), home.playhead()), (slides[0].slide(), slides[0].playhead()));
    }
}

//! A learning platform's preview takes no answer, and nothing leads past its first graded task.

use dynamo_lessons::{Act, Block, plain};
use dynamo_session::course::lecture::Presenter;
use dynamo_session::course::progress::lessons;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::course::task::GradedTask;
use dynamo_session::files::opening;
use dynamo_session::session::{Action, Jump, Navigate, Presenting, Session, Transport};
use dynamo_session::trace::order::Way;
use dynamo_sim::{Moment, Time};
use dynamo_testkit::released::sample;

use crate::integration::driver::{after, asked, command, script};

fn followed(hash: &str) -> Session {
    Session::default().begun_by(asked(hash).expect(hash))
}

fn from_file(text: &str) -> Session {
    Session::default().begun_by(opening(text).expect(text))
}

fn study(session: &Session) -> &Study {
    session.document.study().expect("a lesson")
}

fn turned_to_end(session: &Session) -> Session {
    session.reduce(Action::Read(Reader::Turns(usize::MAX)))
}

/// The first paragraph of the open step, if it is quoted.
fn quoted(session: &Session) -> String {
    let study = study(session);
    let Block::Quote(blocks) = &study.lesson.steps[study.step].text[0] else { panic!("no quote") };
    let Block::Paragraph(text) = &blocks[0] else { panic!("no paragraph") };
    plain(text)
}

#[test]
fn every_lesson_plays_as_usual_up_to_its_first_exercise() {
    for entry in lessons() {
        let whole = followed(&format!("#lesson={}", entry.name));
        let preview = whole.reduce(Navigate::Preview);
        let first = study(&whole).tasks[0].step_index();
        for step in 0..first {
            let [whole, preview] = [&whole, &preview].map(|session| {
                let session = session.reduce(Action::Read(Reader::Turns(step)));
                session.reduce(Action::Read(Reader::PlaysStep)).reduce(Jump::ToResult)
            });
            assert_eq!(preview.playhead(), whole.playhead(), "{} {step}", entry.name);
            assert_eq!(preview.caption(), whole.caption(), "{} {step}", entry.name);
        }
        let end = turned_to_end(&preview);
        assert_eq!(study(&end).step, first, "{}", entry.name);
        assert!(quoted(&end).starts_with("The preview ends here. This exercise is graded"));
    }
}

#[test]
fn nothing_leads_past_the_exercise_or_to_its_solution() {
    let whole = from_file(&sample("b9b7628e/lessons/stale-read.md").text);
    let exercise = study(&whole).tasks[0].step_index();
    // The address names the last step, which has the solution in its script.
    let preview = turned_to_end(&whole).reduce(Navigate::Preview);
    let ways = [
        Action::Undo,
        Action::Read(Reader::PressesNext),
        Action::Read(Reader::PlaysStep),
        Action::Read(Reader::GivesUp),
        Action::Read(Reader::Turns(exercise + 1)),
        Transport::Page(Way::Forward).into(),
        Transport::Advance(Way::Forward).into(),
        Transport::Seek(Moment::at(Time(5_000_000))).into(),
    ];
    let presented = [Presenter::Student, Presenter::Speaker, Presenter::Teacher]
        .map(|presenter| preview.reduce(Presenting::Begin(presenter)));
    for start in presented.iter().chain([&preview]) {
        for way in &ways {
            let session = after(&after(start, way.clone()), way.clone());
            assert!(study(&session).is_at_preview_end(), "{way:?}");
            assert_eq!(study(&session).step, exercise, "{way:?}");
            assert!(!script(&session).contains("set r=1"), "{way:?}");
            assert!(session.slide().is_none_or(|slide| slide.solution.is_empty()), "{way:?}");
        }
    }
    assert!(script(&turned_to_end(&whole)).contains("set r=1"));
}

#[test]
fn the_exercise_has_no_goal_tip_or_verdict() {
    let preview = followed("#lesson=the-hint-that-comes-home&step=5").reduce(Navigate::Preview);
    let step = &study(&preview).lesson.steps[4];
    assert!(step.act == Act::Read && step.hints.is_empty() && step.after.is_empty());
    let solution = ["crash n3", "crash n4", "c1 put basket tea via n1"];
    let tried = solution.iter().fold(preview, |session, line| after(&session, command(line)));
    assert!(!tried.results(study(&tried)).has_work());
}

#[test]
fn questions_and_problems_take_no_answer() {
    let quiz = "# Quiz\n\n```dynamo\ndynamo 1\nsetup nodes=5\n```\n\n## Read\n\nText.\n\n\
        ## Questions\n\n- Is it?\n  - [x] Yes\n    - Because.\n  - [ ] No\n";
    for (whole, task) in
        [(from_file(quiz), GradedTask::of_question(0)), (followed("#practice=clocks:2&seed=7"), 1)]
    {
        let end = turned_to_end(&whole.reduce(Navigate::Preview));
        assert!(quoted(&end).contains("It takes no answers, because") && end.is_text_only());
        let answered = end.reduce(Action::Read(Reader::Answers(task, "a".into())));
        assert!(!answered.results(study(&answered)).has_work());
        assert!(answered.document.run.get().script().lines.is_empty());
        let lesson = format!("{:?}", study(&answered).lesson);
        assert!(!lesson.contains("Because") && !lesson.contains("Some(true)"), "{lesson}");
    }
}

#[test]
fn a_lesson_that_is_opened_later_is_a_preview_too_unless_nothing_is_graded() {
    let preview = followed("#lesson=gossip").reduce(Navigate::Preview);
    let again = preview.reduce(asked("#lesson=gossip&step=40").expect("a lesson"));
    assert!(study(&again).is_at_preview_end());
    let term = turned_to_end(&preview.reduce(asked("#term=hint").expect("a term")));
    assert!(study(&term).is_at_review());
}

//! What is graded, what help costs, and that a stored grade never falls.

use dynamo_lessons::practice::PracticeSet;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::course::task::{GradedTask, Practice};
use dynamo_session::session::{Action, Jump, Navigate, Session, Transport, UserInput};
use dynamo_sim::{Moment, Time};

const LESSON: &str = "the-hint-that-comes-home";
/// The lesson's exercise, from 0.
const EXERCISE: usize = 4;

fn named(name: &str) -> Study {
    let lesson = dynamo_lessons::named(name).expect(name).expect(name);
    Study::new(Some(name.into()), lesson)
}

fn opened(study: &Study, step: usize) -> Session {
    Session::default().reduce(Navigate::Study(Box::new(study.clone()), step))
}

fn read(session: &Session, readers: impl IntoIterator<Item = Reader>) -> Session {
    readers.into_iter().fold(session.clone(), |session, it| session.reduce(Action::Read(it)))
}

fn percent(session: &Session, study: &Study) -> u32 {
    (session.results(study).score(study) * 100.0).round() as u32
}

fn solved(session: &Session) -> Session {
    let commands = ["crash n3", "crash n4", "c1 put basket tea via n1"];
    let act = |session: Session, it: &&str| {
        session.reduce(Action::Now(UserInput::Verbatim(it.parse().expect(it))))
    };
    let session = commands.iter().fold(session.clone(), act);
    let session = session.reduce(Jump::PauseAt(Moment::at(Time(20_000_000))));
    assert!(session.reading().is_step_over());
    session
}

#[test]
fn a_prediction_neither_earns_nor_costs() {
    let study = named(LESSON);
    for option in 0..3 {
        let session = read(&opened(&study, 2), [Reader::Predicts(vec![option])]);
        assert_eq!(percent(&session, &study), 0);
        let session = solved(&read(&session, [Reader::Turns(EXERCISE)]));
        let answer = Reader::Answers(GradedTask::of_question(0), "b,d".into());
        assert_eq!(percent(&read(&session, [answer]), &study), 100);
    }
}

#[test]
fn hints_and_a_shown_solution_count_after_undo_and_after_leaving_the_step() {
    let study = named(LESSON);
    let start = opened(&study, EXERCISE);
    assert_eq!(percent(&solved(&start), &study), 50);
    for (help, expected) in [
        (vec![Reader::AsksForHint], 38),
        (vec![Reader::AsksForHint; 2], 25),
        (vec![Reader::GivesUp], 0),
    ] {
        let crashed =
            start.reduce(Action::Now(UserInput::Verbatim("crash n1".parse().expect("a command"))));
        let session = read(&crashed, help).reduce(Action::Undo);
        let session = read(&session, [Reader::Turns(0), Reader::Turns(EXERCISE)]);
        assert_eq!(percent(&solved(&session), &study), expected);
    }
    let late = read(&solved(&start), [Reader::StartsOver, Reader::AsksForHint, Reader::GivesUp]);
    assert_eq!(percent(&late, &study), 50);
}

#[test]
fn a_question_needs_all_right_options_at_the_first_attempt() {
    let study = named(LESSON);
    for (first, expected) in [("b,d", 50), ("b", 0), ("d", 0), ("a,b,d", 0), ("a,b,c,d", 0)] {
        let answers =
            [first, "b,d"].map(|it| Reader::Answers(GradedTask::of_question(0), it.into()));
        assert_eq!(percent(&read(&opened(&study, 5), answers), &study), expected, "{first}");
    }
}

#[test]
fn a_grade_that_counted_predictions_is_kept_and_can_be_improved() {
    for (name, right, expected) in [
        (LESSON, "3", 50),
        (LESSON, "3,5", 100),
        ("what-a-vector-clock-knows", "2,4", 67),
        ("a-busy-friday", "1", 14),
    ] {
        let study = named(name);
        let json = format!(r#"{{"step":5,"is_done":false,"right":[{right}],"wrong":[]}}"#);
        let stored = Results::read(&json, &study).expect("results");
        let session = opened(&study, 0).reduce(Action::Restore(study.id.clone(), Box::new(stored)));
        assert_eq!(percent(&session, &study), expected, "{name}");
        let again = Results::read(&session.results(&study).written(&study), &study);
        assert_eq!((again.expect("results").score(&study) * 100.0).round() as u32, expected);
        if right == "3" {
            let session = read(&session, [Reader::Turns(EXERCISE)]);
            assert_eq!(percent(&read(&session, [Reader::GivesUp]), &study), 50);
            let answer = Reader::Answers(GradedTask::of_question(0), "b,d".into());
            assert_eq!(percent(&read(&solved(&session), [answer]), &study), 100);
        }
    }
}

#[test]
fn a_problem_has_no_run_until_it_is_answered() {
    let study = Study::of_practice(Practice::new(PracticeSet::default(), 7, None));
    let is_empty = |it: &Session| it.document.run.get().script().lines.is_empty();
    let mut session = opened(&study, 0);
    for (step, task) in study.tasks.iter().enumerate() {
        session =
            read(&session, [Reader::Turns(step), Reader::PlaysStep]).reduce(Transport::Toggle);
        assert!(session.is_asking() && is_empty(&session) && !session.player.is_playing());
        assert_eq!(session.document.study().map(|it| it.step), Some(step));
        let response = if step == 0 { "n1; n1".into() } else { task.solution.clone() };
        session = read(&session, [Reader::Answers(task.number, response)]);
        assert!(!session.is_asking() && !is_empty(&session) && session.player.is_playing());
    }
    let retry = Reader::Answers(1, study.tasks[0].solution.clone());
    assert_eq!(percent(&read(&session, [Reader::Turns(0), retry]), &study), 80);
}

#[test]
fn a_lesson_is_complete_only_when_its_question_is_answered() {
    let study = named(LESSON);
    let read_through = read(&solved(&opened(&study, EXERCISE)), [Reader::Turns(EXERCISE + 1)]);
    assert!(!read_through.results(&study).is_complete(&study));
    let answered = read(&read_through, [Reader::Answers(GradedTask::of_question(0), "a".into())]);
    assert!(answered.results(&study).is_complete(&study));
}

#[test]
fn other_problems_replace_only_the_unanswered_ones() {
    let drawn = |seed| Practice::new("clocks:3".parse().expect("a set"), seed, Some(1));
    let answer = |practice: &Practice, mut results: Results, task| {
        let study = Study::of_practice(practice.clone());
        results.step = 1;
        results.note(task, true, None);
        Results::read(&results.written(&study), &study).expect("results")
    };
    let first = answer(&drawn(1), Results::default(), 1);
    assert_eq!(first.problems(&drawn(1), 1), None);
    let second_tab = first.problems(&drawn(2), 2).expect("other problems");
    let both = answer(&second_tab, first, 2);
    let first_tab = both.problems(&drawn(1), 1).expect("other problems");
    let resumed = both.problems(&drawn(3), both.seed.expect("a seed")).expect("other problems");
    for (practice, seeds) in [(second_tab, [1, 2, 2]), (first_tab, [1, 2, 1]), (resumed, [1, 2, 2])]
    {
        for (index, seed) in seeds.into_iter().enumerate() {
            assert_eq!(practice.problems[index], drawn(seed).problems[index]);
        }
    }
}

#[test]
fn the_results_of_the_largest_set_fit_in_a_scorm_record() {
    let set = "preference-list:8,membership:8,clocks:8,quorum:8,history:8";
    let mut practice = Practice::new(set.parse().expect("a set"), u32::MAX, None);
    practice.seeds = (1..=40).map(|task| (task, u32::MAX)).collect();
    let study = Study::of_practice(practice);
    let mut results = Results::default();
    // No response is longer than that of a clock with four counters of three digits.
    let longest = "they are concurrent; [n1:255, n2:255, n3:255, n4:255]";
    for task in study.tasks.iter() {
        results.note(task.number, false, Some(longest.into()));
    }
    assert!(results.written(&study).len() <= 4_096);
}

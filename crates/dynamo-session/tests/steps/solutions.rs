//! An edit takes no other step out of an exercise, and no exercise out of a lesson unnoticed.

use dynamo_session::course::outline::StepRole;
use dynamo_session::session::{Action, Session};
use dynamo_session::trace::order::Way;

use crate::integration::driver::{clicked, labels};

/// A run whose step `last` is an exercise that students take over at `first`.
fn with_exercise(lines: &[&str], first: usize, last: usize) -> Session {
    let session = clicked(lines);
    let run = &session.document.run;
    session.with_outline(
        &|outline| {
            outline.assign(last, StepRole::Exercise, run);
            outline.take_over(last, first, run);
            outline.items[last].question.prompt = "Do it.".into();
        },
        false,
    )
}

/// The steps that students do themselves.
fn solution(session: &Session) -> Vec<String> {
    let outline = session.document.outline();
    let steps = labels(session).into_iter().enumerate();
    steps.filter(|(step, _)| outline.exercise_of(*step).is_some()).map(|(_, label)| label).collect()
}

#[test]
fn the_other_steps_stay_when_the_first_one_is_moved_or_deleted() {
    let lines = ["c1 get basket", "set w=3", "set mode=strict", "crash n3", "c1 put basket milk"];
    let session = with_exercise(&lines, 1, 4);
    let all = solution(&session);
    assert_eq!(all.len(), 4, "{:?}", labels(&session));

    let deleted = session.with_commands(1, &[]).unwrap();
    assert_eq!(solution(&deleted), ["strict", "crash n3", "put"]);
    assert_eq!(solution(&deleted.reduce(Action::Undo)), all);
    for moved in [session.with_move(1, Way::Forward), session.with_move(2, Way::Back)] {
        assert_eq!(solution(&moved.unwrap()), [1, 0, 2, 3].map(|step| all[step].clone()));
    }
}

#[test]
fn the_cause_of_an_automatic_step_stays_when_another_step_comes_between() {
    let lines = ["crash n3", "c1 put basket milk", "crash n1", "restart n3"];
    let session = with_exercise(&lines, 4, 5);
    assert_eq!(solution(&session), ["restart n3", "handoff"]);
    let moved = session.with_move(3, Way::Forward).unwrap();
    assert_eq!(solution(&moved)[0], "restart n3", "{:?}", labels(&moved));
}

#[test]
fn an_exercise_whose_step_no_longer_happens_is_found() {
    let session = with_exercise(&["crash n3", "c1 put basket milk", "restart n3"], 3, 4);
    let dropped = |session: &Session| -> Vec<String> {
        let questions = session.document.outline().dropped_questions(&session.document.run);
        questions.into_iter().map(|question| question.prompt).collect()
    };
    assert!(dropped(&session).is_empty());
    assert_eq!(dropped(&session.with_commands(3, &[]).unwrap()), ["Do it."]);
}

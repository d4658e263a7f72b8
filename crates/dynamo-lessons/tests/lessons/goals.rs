//! A goal accepts what its text asks for and rejects other attempts.

use dynamo_lessons::{Act, Lesson};
use dynamo_sim::{Moment, Run};

use crate::{all_lessons, folder, run_with};

#[test]
fn every_goal_rejects_wrong_attempts_and_accepts_other_solutions() {
    let file =
        std::fs::read_to_string(folder().join("../tests/lessons/attempts.txt")).expect("attempts");
    let (mut failures, mut tried) = (Vec::new(), 0);
    for (name, lesson) in all_lessons() {
        let steps = lesson.steps.iter().zip(1..);
        for (step, number) in steps.filter(|(step, _)| matches!(step.act, Act::Goal(_))) {
            let heading = format!("{name} {number}");
            let section = file.lines().skip_while(|line| *line != heading).skip(1);
            let attempts = section.take_while(|line| !line.is_empty());
            assert!(
                attempts.clone().any(|it| it.starts_with('-')),
                "attempts.txt needs a wrong attempt for `{heading}`"
            );
            for attempt in attempts {
                let run = run_with(&lesson.script, &attempt[2..]);
                let reached = step.goal_reached(&run, Moment::end_of(run.script().horizon()));
                if reached.is_some() != attempt.starts_with('+') {
                    failures.push(format!("{heading}: {attempt}"));
                }
                tried += 1;
            }
        }
    }
    assert!(failures.is_empty(), "\n{}\n", failures.join("\n"));
    assert_eq!(tried, file.lines().filter(|line| line.starts_with(['+', '-'])).count());
}

fn exercise(action: &str, requirement: &str) -> String {
    format!(
        "# Title\n```dynamo\ndynamo 1\nat 1s crash n1\nat 2s crash n2\n```\n## Step\n\
         ```dynamo\n{action}\n```\n```dynamo-require\n{requirement}\n```\n"
    )
}

#[test]
fn a_goal_is_reached_at_the_first_event_that_meets_the_requirements() {
    let text = exercise("goal crashed", " Down  N2\n\nNOT down 3").replace('\n', "\r\n");
    let lesson: Lesson = text.parse().expect("a lesson");
    let (run, step) = (Run::new(lesson.script.clone()), &lesson.steps[0]);
    let Act::Goal(goal) = &step.act else { panic!("expected a goal") };
    let end = Moment::end_of(run.script().horizon());
    let first_crash = goal.reached(&run, end).expect("a crash");
    assert_eq!(step.goal_reached(&run, first_crash), None);
    assert!(step.goal_reached(&run, end) > Some(first_crash));
}

#[test]
fn solutions_and_requirements_accept_the_standard_terms() {
    let solution = "goal ended-ok\nsolution at 3s set anti-entropy=off\n\
                    solution at 3s kill n3\nsolution at 4s c1 get k via n4 r=quorum";
    let text = exercise(solution, "action kill n3\naction set anti-entropy=off\nrequest get r=3");
    let lesson: Lesson =
        text.replace("dynamo 1", "dynamo 1\nsetup nodes=8 rf=5 deadline=200ms").parse().unwrap();
    let Act::Goal(goal) = &lesson.steps[0].act else { panic!("expected a goal") };
    let run = Run::new(goal.solved(&lesson.script));
    assert!(lesson.steps[0].goal_reached(&run, Moment::end_of(run.script().horizon())).is_some());
}

#[test]
fn an_invalid_requirement_is_rejected_with_its_line() {
    let error = |text: String| text.parse::<Lesson>().expect_err(&text).to_string();
    for line in [
        "alive n3",
        "not",
        "down x",
        "not down n0",
        "within soon",
        "stores n1",
        "action",
        "failed n1",
    ] {
        let error = error(exercise("goal crashed", line));
        assert!(error.starts_with("line 12: expected a requirement"), "{error}");
    }
    let error = error(exercise("until crashed", "failed"));
    assert!(error.starts_with("line 11: requirements need a goal"), "{error}");
}

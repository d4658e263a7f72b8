//! A goal accepts what its text asks for and rejects other attempts.

use dynamo_core::Duration;
use dynamo_lessons::trials::Trials;
use dynamo_lessons::{Act, Block, Lesson, obstacles, plain, unsolved};
use dynamo_sim::{Moment, Run, Script, Time};

use crate::{all_lessons, folder, lesson, run_with};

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

#[test]
fn no_step_of_an_accepted_attempt_is_called_a_dead_end() {
    let file =
        std::fs::read_to_string(folder().join("../tests/lessons/attempts.txt")).expect("attempts");
    let mut wrong = Vec::new();
    for section in file.split("\n\n").skip(1) {
        let (heading, attempts) = section.split_once('\n').expect(section);
        let (name, number) = heading.split_once(' ').expect(heading);
        let lesson = lesson(name);
        let step = &lesson.steps[number.parse::<usize>().expect(heading) - 1];
        for attempt in attempts.lines().filter_map(|it| it.strip_prefix("+ ")) {
            for (end, _) in attempt.match_indices(';') {
                let run = run_with(&lesson.script, &attempt[..end]);
                let time = attempt[end + 1..].split_whitespace().next().expect(attempt);
                let next =
                    format!("dynamo 1\nuntil {time}").parse::<Script>().expect(time).horizon();
                // The next command could begin at this time.
                let now = Moment::end_of(Time(next.0 - 1));
                if step.is_forfeited(&run, now, None)
                    || step.is_solution_spoiled(&lesson.script, &run, now)
                {
                    wrong.push(format!("{heading}: {}", &attempt[..end]));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}\n", wrong.join("\n"));
}

#[test]
fn a_built_in_goal_needs_its_whole_solution_and_only_a_client_that_its_task_names() {
    let mut exceptions = Vec::new();
    for (name, lesson) in all_lessons() {
        for index in 0..lesson.steps.len() {
            let Some(mut trials) = Trials::of(&lesson, index) else { continue };
            while trials.advance(usize::MAX) {}
            for (number, trial) in trials.all().iter().enumerate() {
                if trial.solves != Some(number == 0 || trial.label.starts_with("By ")) {
                    exceptions.push(format!("{name} {}: {}", index + 1, trial.label));
                }
            }
        }
    }
    let expected = [
        "what-a-vector-clock-knows 5: By c1 instead of c3",
        // This put fails. It is there so that the controls do not start with the right client.
        "r-plus-w-and-still-stale 5: Without “c1 put”",
        "a-client-that-coordinates 5: By c2 instead of c1",
        "a-busy-friday 4: By c1 instead of c3",
    ];
    assert_eq!(exceptions, expected);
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
        "slow n1",
        "lists two words",
        "else",
    ] {
        let error = error(exercise("goal crashed", line));
        assert!(error.starts_with("line 12: expected a requirement"), "{error}");
    }
    let error = error(exercise("until crashed", "failed"));
    assert!(error.starts_with("line 11: requirements need a goal"), "{error}");
}

const MISSING_ACTION: &str = "An action that the task asks for is missing, or has been undone.";

fn feedback(lesson: &Lesson, step: usize, actions: &str) -> String {
    let run = run_with(&lesson.script, actions);
    match &lesson.steps[step - 1].feedback(&run, Moment::end_of(run.script().horizon()))[..] {
        [Block::Paragraph(text)] => plain(text),
        other => panic!("expected a paragraph, found {other:?}"),
    }
}

#[test]
fn feedback_names_the_requirement_that_the_last_attempt_missed() {
    let lesson = lesson("one-request-in-a-thousand");
    for (actions, expected) in [
        ("", "No request has succeeded."),
        ("4s c1 put basket x", "Finish with a get of basket."),
        ("4s c1 put basket x; 5s c1 get basket r=1", "The get used only one replica."),
        ("4s c1 get basket via n5", "The get took longer than 5 ms."),
        (
            "4s c1 get basket r=2 via n3",
            "The slow n3 coordinated the get. Choose another coordinator with “Send to”.",
        ),
    ] {
        assert_eq!(feedback(&lesson, 5, actions), expected);
    }
}

#[test]
fn feedback_reports_a_forbidden_action_or_a_missing_event() {
    let lesson = lesson("a-node-leaves");
    assert!(feedback(&lesson, 5, "9s crash n4").starts_with("n6 has not handed over its keys."));
    assert_eq!(feedback(&lesson, 5, "9s restart n3"), "n3 must stay down. Start over.");
}

#[test]
fn the_default_feedback_says_what_is_not_so_and_only_an_author_learns_what_to_do() {
    for (requirement, expected) in [
        ("not down n1", "Node n1 must not be down."),
        ("down 3", "The nodes are not in the state that the task asks for."),
        ("down n4", "The nodes are not in the state that the task asks for."),
        ("stores n4 cart", "The nodes do not store what the task asks for."),
        ("request via n3 r=1", "The last request is not the one that the task asks for."),
        ("contains eggs", "The value is not the one that the task asks for."),
        ("action wipe n2", MISSING_ACTION),
        ("result command set w=1", MISSING_ACTION),
        ("result partition", MISSING_ACTION),
    ] {
        let lesson = exercise("goal crashed", requirement).parse().expect(requirement);
        assert_eq!(feedback(&lesson, 1, ""), expected);
    }
    let unsolvable = exercise("goal crashed\nsolution at 5s crash n3", "action wipe n2");
    let problem = dynamo_lessons::unsolved(&unsolvable).expect("a problem").to_string();
    assert!(problem.ends_with("Your actions must include wipe n2."), "{problem}");
}

#[test]
fn some_exercises_can_be_solved_only_near_their_start() {
    let at = |millis| Time::ZERO + Duration::millis(millis);
    for (name, step, late, is_solvable) in [
        ("n-r-and-w", 5, 3_040, false),
        ("a-busy-friday", 2, 5_000, false),
        ("the-hint-that-comes-home", 5, 20_000, true),
    ] {
        let Lesson { script, steps, .. } = lesson(name);
        assert_eq!(steps[step - 1].is_solvable_at(&script, at(late)), is_solvable, "{name}");
    }
}

#[test]
fn an_unsolved_goal_is_reported_with_its_line_but_is_no_obstacle() {
    let text = include_str!("../cases/unsolved.md");
    assert_eq!(obstacles(&text.parse().expect("a lesson")), []);
    let error = |text: &str| unsolved(text).map(|it| it.to_string()).unwrap_or_default();
    assert!(error(text).starts_with("line 17: the solution does not reach the goal"));
    let without = text.replace("solution at 1s c1 put basket tea\n", "");
    assert!(error(&without).starts_with("line 17: expected a solution"));
    assert_eq!(error(&text.replace("from 1s", "from 1s\nsolution at 1s crash n3")), "");
}

#[test]
fn node_names_work_in_steps_goals_and_requirements() {
    let text = include_str!("../cases/named-nodes.md");
    assert_eq!(obstacles(&text.parse().expect("a lesson")), []);
    for (requirement, holds) in [
        ("not down B", true),
        ("down b", false),
        ("action restart B", true),
        ("action restart C", false),
        ("stores A cart", true),
    ] {
        let text = text.replace("not down B", requirement);
        assert!(text.parse::<Lesson>().is_ok(), "{requirement}");
        assert_eq!(unsolved(&text).is_none(), holds, "{requirement}");
    }
    let crash = text.replace("until hint-kept by=D", "until crashed node=B");
    assert_eq!(obstacles(&crash.parse().expect("a lesson")), []);
}

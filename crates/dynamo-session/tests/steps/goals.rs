//! The default goal of an exercise accepts right attempts and rejects wrong ones.

use dynamo_lessons::{Block, LessonStep, plain};
use dynamo_scene::layout::Size;
use dynamo_scene::stage::{GET_THROUGH, POWER, RELEASE};
use dynamo_session::commands::presets::Preset;
use dynamo_session::course::outline::StepRole;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::{Action, Navigate, Session, Transport, UserInput};
use dynamo_session::shown::exercise::lazy::LazyStudent;
use dynamo_session::shown::exercise::{Control, Entries, controls};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::{Command, Moment, Time};

use super::{asked, student};
use crate::integration::driver::{after, command, labels};

/// A teacher's click: a command, a button, or a fault of the last put's write to a node.
fn click(session: &Session, text: &str) -> Session {
    let write = |to: &str| {
        let run = session.document.run.get();
        let mut writes = run.trace().iter_from(0).map(|it| it.0).filter(|id| {
            run.trace()
                .message(*id)
                .is_some_and(|it| it.1.as_write().is_some() && it.0.to.to_string() == to)
        });
        writes.next_back().expect("a write")
    };
    let action = match text.split_once(' ').unwrap_or((text, "")) {
        ("Hold", to) => Action::Now(UserInput::Hold(write(to))),
        ("Drop", to) => Action::Now(UserInput::WhatIf(write(to), None)),
        ("Add", _) => Action::in_turn(Preset::AddNode),
        ("Partition", _) => Action::in_turn(Preset::Partition),
        _ if let Ok(Command::Operation(request)) = text.parse() => {
            Action::InTurn(UserInput::Request(request))
        }
        _ => command(text),
    };
    after(session, action)
}

/// The list of steps with an exercise, and its step. Steps are given by number or by label.
fn teach(clicks: &str, steps: &str, task: &str) -> (Session, usize) {
    let list = clicks.split("; ").fold(Session::default(), |it, text| click(&it, text));
    let labels = labels(&list);
    let [first, last] = <[&str; 2]>::from(steps.split_once(" .. ").expect(steps)).map(|name| {
        let index = name.parse().ok().map(|it: usize| it - 1);
        index
            .or(labels.iter().rposition(|it| it.contains(name)))
            .unwrap_or_else(|| panic!("no {name} in {labels:?}"))
    });
    let list = asked(&list, last, StepRole::Exercise, task);
    (list.with_outline(&|it| it.take_over(last, first, &list.document.run), false), last)
}

fn begin(list: &Session) -> Session {
    assert_eq!(
        list.document.outline().obstacle(&list.document.run),
        None,
        "{}",
        list.document.markdown()
    );
    let lesson = student(&list.document.markdown());
    lesson.reduce(Action::Read(Reader::Turns(lesson.document.study().unwrap().tasks[0].number - 1)))
}

fn step(session: &Session) -> &LessonStep {
    session.document.study().map(|it| &it.lesson.steps[it.step]).expect("a lesson")
}

fn offered(session: &Session, entries: &Entries) -> Vec<(String, Control)> {
    let run = &session.document.run;
    controls(step(session), run, &run.get().view_at(session.playhead()), entries)
}

/// Uses the controls, as in `Send to=n3; Get`, and the ring's power buttons, as in `Power n2`.
fn attempt(start: &Session, presses: &str) -> Session {
    let (mut session, mut entries) = (start.clone(), Entries::new());
    for press in presses.split("; ") {
        if let Some(node) = press.strip_prefix("Power ").and_then(dynamo_sim::script::node) {
            let is_up = session.document.run.get().view_at(session.playhead()).nodes[&node].is_up();
            session = after(
                &session,
                Action::in_turn(if is_up { Command::Crash(node) } else { Command::Restart(node) }),
            );
            continue;
        }
        let (label, value) = press.split_once('=').unwrap_or((press, ""));
        let control = offered(&session, &entries).into_iter().find(|it| it.0 == label);
        let action = match control.unwrap_or_else(|| panic!("no {label} in {presses}")).1 {
            Control::Button(action) => Some(action.unwrap_or_else(Action::Say)),
            Control::List(options, _) => {
                options.into_iter().find(|it| it.0 == value).expect(presses).1
            }
            Control::Switch(_, action) => action,
            Control::Text(_) | Control::Merge(_) => None,
        };
        match action {
            Some(action) => session = after(&session, action),
            None => entries.insert(0, (label.into(), value.into())),
        }
    }
    session
}

fn text(blocks: &[Block]) -> String {
    blocks
        .iter()
        .map(|it| if let Block::Paragraph(text) = it { plain(text) } else { String::new() })
        .collect()
}

/// Whether the feedback leads to Start over.
fn is_dead_end(session: &Session) -> bool {
    let (step, run, now) = (step(session), session.document.run.get(), session.playhead());
    !session.reading().is_step_over()
        && (step.is_forfeited(&run, now, None)
            || step.is_solution_spoiled(session.document.tree.trunk(), &run, now))
}

#[test]
fn default_goals_judge_attempts_as_their_tasks_do() {
    let mut wrong = Vec::new();
    for exercise in
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/steps/goals.txt"))
            .unwrap()
            .split("\n\n")
            .skip(1)
    {
        let lines: Vec<_> = exercise.lines().filter(|it| !it.starts_with('#')).collect();
        let (list, index) = teach(lines[0], lines[1], lines[2]);
        let start = begin(&list);
        for line in &lines[3..] {
            let (presses, expected) = line[2..].split_once(" => ").unwrap_or((&line[2..], ""));
            let end = attempt(&start, presses);
            let study = end.document.study().unwrap();
            let said = text(&step(&end).feedback(&end.document.run.get(), end.playhead()));
            let mut earlier =
                presses.match_indices("; ").map(|it| attempt(&start, &presses[..it.0]));
            if (end.results(study).score(study) == 1.0) != line.starts_with('+')
                || is_dead_end(&end) != line.starts_with('!')
                || line.starts_with('+') && earlier.any(|it| is_dead_end(&it))
                || !said.contains(expected)
            {
                let goal = &list.document.outline().items[index].question.goal;
                wrong.push(format!("{}\n{line}\n{goal}\n{said}\n", lines[2]));
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

const GUIDE: &str = "c1 put basket milk; set r=1; c1 put basket tea; Hold n3; c2 get basket via n3";

#[test]
fn an_open_exercise_has_power_buttons_but_no_shortcut() {
    let buttons = |session: &Session| {
        let frame = Frame { size: Size::new(775.0, 600.0), has_power: true };
        let items = RingData::of(session, session.playhead()).items(frame);
        [POWER, RELEASE, GET_THROUGH].map(|id| items.iter().any(|it| it.id.starts_with(id)))
    };
    let list = teach(GUIDE, "get .. get", "Read milk.").0;
    let aside = |it: &Session| it.reduce(Action::Read(Reader::PlaysFreely(true)));
    let start = begin(&list);
    assert_eq!(buttons(&list), [true; 3]);
    assert_eq!([buttons(&start), buttons(&aside(&start))], [[true, true, false]; 2]);
    assert!(!start.reduce(Action::Read(Reader::Turns(3))).offers().shortcuts);
    let miss = dynamo_session::session::UserInput::Merkle(
        dynamo_session::commands::merkle::MerkleStep::MissWrite,
    );
    assert!(
        aside(&start).reduce(Action::InTurn(miss)).document.run.is_same_run(&start.document.run)
    );
    assert!(aside(&attempt(&start, "Send to=n3; Get")).offers().shortcuts);
}

/// The buttons that solve the first exercise of a lesson, each with its number of presses.
fn loopholes(text: &str) -> Vec<(String, usize)> {
    let study = Study::custom(text, text.parse().expect(text));
    let mut student = LazyStudent::at(&study, study.tasks[0].number - 1);
    while student.advance() {}
    student.loopholes.into_iter().map(|found| (found.button, found.presses)).collect()
}

#[test]
fn an_author_learns_of_a_button_that_passes_unless_it_is_the_solution() {
    let homework = include_str!("homework.md");
    assert_eq!(loopholes(homework), [("Get".to_string(), 1)]);
    assert_eq!(dynamo_lessons::unsolved(homework), None, "it can still be shared");
    for (clicks, steps, expected) in [
        ("c1 put basket milk; c1 get basket", "get .. get", None),
        ("c1 put basket milk; c1 get basket via n2", "get .. get", Some("Get")),
        ("c1 put basket milk; crash n3; c1 put basket jam", "3 .. hint", Some("Put")),
        ("c1 put basket milk; crash n3; c1 put basket jam", "crash .. hint", None),
        ("c1 put basket milk; crash n3", "crash .. crash", Some("Crash")),
    ] {
        let list = teach(clicks, steps, "Do it.").0;
        let found = loopholes(&list.document.markdown());
        let buttons: Vec<&str> = found.iter().map(|(button, _)| button.as_str()).collect();
        assert_eq!(buttons, Vec::from_iter(expected), "{}", list.document.markdown());
        assert!(list.trial().is_ok(), "{clicks}");
    }
}

#[test]
fn the_presses_that_a_warning_names_earn_the_point_and_fewer_do_not() {
    // The Value field proposes `milk` first, and then adds to it.
    let text = "# Tea\n```dynamo\nsetup nodes=5\n```\n## Add tea\n```dynamo\ngoal ended-ok\n\
        from 1s\nsolution at 1s c1 put basket tea\n```\n```dynamo-require\ncontains tea\n```\n";
    assert_eq!(loopholes(text), [("Put".to_string(), 2)]);
    let is_solved = |presses| attempt(&student(text), presses).reading().is_step_over();
    assert_eq!(["Put", "Put; Put"].map(is_solved), [false, true]);
}

#[test]
fn after_a_merge_that_fails_the_form_has_that_value_and_no_further_item() {
    let clicks =
        "c1 put basket milk; c2 put basket eggs; c1 get basket; c1 put basket \"milk, eggs\"";
    let (list, _) = teach(clicks, "4 .. 4", "Merge them.");
    let failed = attempt(&begin(&list), "Value=eggs; Put");
    assert!(!failed.reading().is_step_over());
    let value = offered(&failed, &Entries::new()).into_iter().find(|(label, _)| label == "Value");
    assert!(matches!(&value, Some((_, Control::Text(text))) if text == "eggs"));
}

#[test]
fn starting_over_leaves_a_dead_end() {
    let start = begin(&teach(GUIDE, "get .. get", "Read milk.").0);
    // Time alone spoils it too: a fallback node hands the write off.
    let waited = attempt(&start, "Power n5").reduce(Transport::Seek(Moment::at(Time(5_000_000))));
    for stuck in [attempt(&start, "Send to=n1; Get; Get; Send to=n2; Get; Send to=n3; Get"), waited]
    {
        assert!(is_dead_end(&stuck));
        let again = stuck.reduce(Action::Read(Reader::StartsOver));
        assert!(attempt(&again, "Send to=n3; Get").reading().is_step_over());
    }
}

#[test]
fn an_author_can_require_the_action_at_which_students_take_over() {
    const STRICT: &str = "set mode=strict; c1 put basket milk; crash n2; crash n3; \
        c1 get basket; set r=1; c1 get basket";
    const SPLIT: &str = "c1 put k milk; Partition; c1 put k tea; c2 put k jam; heal; c1 get k";
    let unrequired = |list: &Session, index| {
        let (outline, run) = (list.document.outline(), &list.document.run);
        let (checklist, mut trials) = (outline.checklist(index, run), outline.trials(index, run)?);
        while trials.advance(usize::MAX) {}
        let entry = checklist.unrequired(&trials)?;
        Some((checklist.entries[entry].phrase.to_string(), checklist.goal_with(entry, Some(0))))
    };
    for (clicks, steps, default, phrase, without, with) in [
        (
            STRICT,
            "set R .. get",
            "result then fresh-read",
            "R is set to 1",
            "Power n2; Get",
            "R=1; Get",
        ),
        (
            "c1 put basket milk; c1 get basket; crash n3; c1 put basket tea",
            "2 .. hint",
            "result hint-stored",
            "a client gets the latest version",
            "Power n3; Put",
            "Get; Power n3; Put",
        ),
        (
            SPLIT,
            "partition .. siblings",
            "result siblings",
            "the network is partitioned in any way",
            "Client=c2; Put; Get",
            "Partition; Put; Client=c2; Put; Heal; Get",
        ),
    ] {
        let (list, index) = teach(clicks, steps, "Do it.");
        assert_eq!(list.document.outline().items[index].question.goal, default);
        assert!(attempt(&begin(&list), without).reading().is_step_over(), "{phrase}");
        let (said, goal) = unrequired(&list, index).expect(phrase);
        assert_eq!(said, phrase);
        let list = list.with_outline(&|it| it.items[index].question.goal.clone_from(&goal), false);
        assert_eq!(unrequired(&list, index), None);
        assert_eq!(
            list.with_list(&list.document.markdown()).expect(phrase).document.outline(),
            list.document.outline()
        );
        let start = begin(&list);
        assert_eq!(
            [without, with].map(|it| attempt(&start, it).reading().is_step_over()),
            [false, true],
            "{goal}"
        );
    }
    for (clicks, steps) in [
        (GUIDE, "get .. get"),
        (MERGE, "3 .. 4"),
        ("c1 put basket milk; Add node", "add n6 .. add n6"),
        ("c1 put basket milk; crash n3; c1 put basket tea", "crash n3 .. put"),
    ] {
        let (list, index) = teach(clicks, steps, "Do it.");
        assert_eq!(unrequired(&list, index), None, "{clicks}");
    }
}

const MERGE: &str = "c1 put k tea; c2 put k jam; c3 get k; c3 put k \"tea, jam\"";

#[test]
fn trial_attempts_follow_the_checklist() {
    let (list, index) = teach(MERGE, "3 .. 4", "Merge.");
    let (run, mut outline) = (&list.document.run, list.document.outline());
    let checklist = outline.checklist(index, run);
    let entry = |word| {
        checklist.entries.iter().position(|it| it.phrase.to_string().contains(word)).unwrap()
    };
    for (goal, expected) in [
        (checklist.goal_with(entry("merges"), Some(0)), "Your clicks, By c1 instead of c3"),
        (checklist.goal_with(entry("merges"), Some(1)), "Your clicks"),
        (
            checklist.goal_with(entry("keeps"), None),
            "Your clicks, By c1 instead of c3, Keeping only sibling A, Keeping only sibling B",
        ),
    ] {
        outline.items[index].question.goal = goal;
        let mut trials = outline.trials(index, run).unwrap();
        while trials.advance(500) {}
        let solving = trials.all().iter().filter(|it| it.solves == Some(true)).map(|it| &*it.label);
        assert_eq!((trials.all().len(), &*solving.collect::<Vec<_>>().join(", ")), (7, expected));
    }
}

#[test]
fn a_teacher_can_rule_out_the_power_buttons() {
    let (list, index) = teach("cut n1 to n3; c1 put basket tea via n1", "1 .. hint", "Block.");
    let checklist = list.document.outline().checklist(index, &list.document.run);
    let entry =
        checklist.entries.iter().position(|it| it.phrase.to_string() == "no node crashes").unwrap();
    let list = list.with_outline(
        &|it| it.items[index].question.goal = checklist.goal_with(entry, Some(0)),
        false,
    );
    assert_eq!(
        list.with_list(&list.document.markdown()).unwrap().document.outline(),
        list.document.outline()
    );
    assert!(!attempt(&begin(&list), "Power n3; Put").reading().is_step_over());
}

#[test]
fn a_question_survives_a_change_of_its_kind() {
    let (list, index) = teach(MERGE, "3 .. 4", "Merge.");
    let own = list
        .with_outline(&|it| it.items[index].question.goal = "result merge client=c3".into(), false);
    for (list, role) in [
        (asked(&list, index, StepRole::Predict, "Will it?"), StepRole::Predict),
        (list, StepRole::Exercise),
        (own, StepRole::Exercise),
    ] {
        let again = [StepRole::Watch, StepRole::Predict, StepRole::Exercise, StepRole::Watch, role]
            .into_iter()
            .fold(list.clone(), |list, role| {
                list.with_outline(&|it| it.assign(index, role, &list.document.run), false)
            });
        assert_eq!(again.document.outline(), list.document.outline());
    }
}

#[test]
fn a_step_without_a_caption_has_that_of_the_run() {
    let lesson = student(&teach(MERGE, "4 .. 4", "Merge.").0.document.markdown());
    assert!(text(&step(&lesson).text).starts_with("Put succeeded"), "{:?}", step(&lesson));
}

#[test]
fn the_run_plays_on_to_a_verdict_and_the_controls_do_not_merge() {
    for (name, number, presses, is_solved) in [
        (
            "when-the-keeper-dies-too",
            5,
            "Node=n1; Wipe; Restart; Repair; Node=n2; Wipe; Restart; Repair; Node=n3; Wipe; Restart; Repair",
            true,
        ),
        ("the-item-that-comes-back", 5, "Get; Value=jam, eggs; Put", true),
        ("a-node-joins", 6, "Power n6; Power n1; Put; Get", true),
        ("a-node-leaves", 5, "Node=n6; Leave; Node=n3; Remove", true),
        ("a-client-that-coordinates", 5, "Node=n5; Leave; Node=n1; Leave; Get", true),
        ("a-busy-friday", 5, "Anti-entropy interval=1s", true),
        ("a-busy-friday", 4, "Get; Put; Get", false),
        ("a-busy-friday", 4, "Get; Value=eggs, milk; Put; Get", true),
        ("r-plus-w-and-still-stale", 5, "Sloppy quorum; Put", false),
    ] {
        let study = Study::new(Some(name.into()), dynamo_lessons::named(name).unwrap().unwrap());
        let start = Session::default().reduce(Navigate::Study(Box::new(study), number - 1));
        let end = attempt(&start, presses);
        assert_eq!(
            end.reading().is_step_over(),
            is_solved,
            "{presses}, at {} of\n{}",
            end.playhead(),
            end.document.run.get().script()
        );
    }
}

#[test]
fn a_plausible_wrong_attempt_at_a_built_in_exercise_is_told_its_reason() {
    let mut unexplained = Vec::new();
    for (name, number, presses, reason) in [
        ("a-write-while-a-node-is-dead", 5, "Power n2; Put", "Fallbacks count toward W"),
        (
            "when-the-keeper-dies-too",
            5,
            "Node=n1; Wipe; Node=n2; Wipe; Node=n3; Wipe",
            "the last copy",
        ),
        ("two-writers-two-values", 5, "Value=honey; Put; Get", "A put with a context replaces"),
        ("the-item-that-comes-back", 5, "Value=eggs, jam; Put", "Only a put after a get"),
        ("the-item-that-comes-back", 5, "Get; Value=milk, eggs, jam, bread; Put", "removed"),
        ("values-that-rise-again", 6, "Node=n3; Restore; Get", "A running replica"),
        ("a-node-joins", 6, "Power n6; Power n2; Put", "each have two running replicas"),
        ("a-node-joins", 6, "Power n5; Power n1; Put; Get", "two of the old replicas"),
        ("a-node-leaves", 5, "Node=n3; Remove; Node=n6; Remove", "abandoned the replicas"),
        ("a-node-leaves", 5, "Node=n6; Leave", "while no member is down"),
        ("a-client-that-coordinates", 5, "Node=n1; Leave; Get", "were still right"),
        ("three-ways-to-cut-a-ring", 4, "Strategy=1 (T = 3); Change the strategy", "luck"),
    ] {
        let start = Session::default().reduce(dynamo_session::address::lesson(name, number - 1));
        let end = attempt(&start, presses);
        let feedback = text(&step(&end).feedback(&end.document.run.get(), end.playhead()));
        if end.reading().is_step_over() || !feedback.contains(reason) {
            unexplained.push(format!("{name}, {presses}: {feedback}"));
        }
    }
    assert!(unexplained.is_empty(), "{unexplained:#?}");
}

//! A list of steps becomes a lesson file that students can solve, and that file a list again.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_session::commands::presets::Preset;
use dynamo_session::course::outline::{Choice, Outline, StepRole};
use dynamo_session::course::study::Reader;
use dynamo_session::files::opening;
use dynamo_session::selection::arrangement::Arrangement;
use dynamo_session::session::{Action, Navigate, Session, Transport};
use dynamo_sim::randomness::Seed;

use crate::integration::driver::{after, clicked, command, labels};

#[path = "goals.rs"]
mod goals;

use super::editing::captioned;

fn asked(session: &Session, step: usize, role: StepRole, prompt: &str) -> Session {
    let ask = |it: &mut Outline| {
        it.assign(step, role, &session.document.run);
        let question = &mut it.items[step].question;
        question.prompt = prompt.into();
        if role == StepRole::Exercise {
            question.hint = "Try `n3`.".into();
        } else {
            question.options = vec![Choice::new(false, "1. No"), Choice::new(true, "<b>Yes</b>")];
        }
    };
    session.with_outline(&ask, false)
}

/// A setting, a prediction, an exercise of two clicks, a partition and an exercise of one click.
fn week() -> Session {
    let session = clicked(&[
        r#"c1 put basket "{\"milk\": 1}""#,
        "set r=1",
        "c1 put basket tea",
        "crash n3",
        "c1 put basket jam",
        "restart n3",
        "cut n1 c1 from n2 n3 n4 n5",
        "c1 put basket rice",
    ]);
    let steps =
        ["put", "set R", "put", "crash n3", "put", "hint", "restart n3", "handoff", "partition"];
    assert_eq!(labels(&session)[..9], steps);
    let session = captioned(
        &session.with_title("Week 7: *stale*?", "It's -- \"short\".", false),
        0,
        "# Three _replicas_...",
    );
    let session = asked(&session, 2, StepRole::Predict, "Does it wait?");
    let session = asked(&captioned(&session, 3, "Down."), 5, StepRole::Exercise, "Store a hint.");
    let session = captioned(&session.with_outline(&|it| it.begin(5, 3), false), 5, "n4 has it.");
    let arrangement = Arrangement::of(Mode::Key).with(Tab::Replicas);
    let session = session.with_outline(&|it| it.items[7].arrangement = arrangement, false);
    asked(&session, 9, StepRole::Exercise, "Make a put fail.")
}

fn student(text: &str) -> Session {
    Session::default().reduce(opening(text).unwrap_or_else(|it| panic!("{it}\n{text}")))
}

#[test]
fn a_list_with_two_exercises_becomes_a_file_and_the_same_list_again() {
    let (list, text) = (week(), week().document.markdown());
    assert_eq!(list.document.outline().obstacle(&list.document.run), None);
    assert_eq!(dynamo_lessons::unsolved(&text), None);
    for text in [text.clone(), format!("\u{feff}{}", text.replace('\n', "\r\n"))] {
        let again = student(&text).with_list(&text).expect(&text);
        assert_eq!(again.document.outline(), list.document.outline());
        assert_eq!(again.document.title(), list.document.title());
        assert_eq!(again.document.run.get().trace().hash(), list.document.run.get().trace().hash());
    }
    let reworded = text.replace("Store a hint.", "Don't lose \"jam\".");
    let again = list.with_list(&reworded).expect(&reworded).document.outline();
    assert_eq!(again.items[5].question.prompt, "Don’t lose “jam”.");
}

#[test]
fn a_file_that_the_list_cannot_show_stays_markdown() {
    let text = week().document.markdown();
    for (old, new) in [
        ("Store a hint.", "Store a **hint**."),
        ("Store a hint.", "Store a hint.\n\nA second paragraph."),
        ("## Exercise 1", "## Hints"),
        ("- [x] ", "- [x] Maybe\n  - Why\n- [x] "),
        ("```dynamo-require\n", "```dynamo-require\nnot down n1\n"),
    ] {
        let changed = text.replacen(old, new, 1);
        assert!(changed != text && student(&changed).with_list(&changed).is_none(), "{new}");
    }
    assert!(week().with_list(dynamo_lessons::source("gossip").unwrap()).is_none());
}

#[test]
fn a_student_solves_it_their_own_way_and_continues_from_the_solution() {
    let (list, read) = (week(), |it: &Session, reader| after(it, Action::Read(reader)));
    let mut it = student(&list.document.markdown());
    for (step, label) in ["put", "set R", "put"].into_iter().enumerate() {
        assert!(!it.reading().is_step_over(), "{label}");
        it = read(&it, Reader::PlaysStep);
        assert_eq!(it.playhead(), list.reduce(Transport::GoTo(step)).playhead());
        // It has no text, and so leads on to the prediction.
        assert_eq!(it.reading().awaits_prediction(), label == "set R");
        assert_eq!(it.reading().is_step_over(), label != "set R", "{label}");
        it = read(&it, Reader::Turns(step + 1));
    }
    assert_eq!(labels(&it), ["put", "set R", "put"], "the solution is not in the student's run");
    assert!(!after(&it, Transport::Toggle).reading().is_step_over());
    it = after(&after(&it, command("crash n2")), command("c1 put basket own"));
    assert!(it.reading().is_step_over());

    it = read(&it, Reader::Turns(4));
    assert!(it.notice().cloned().unwrap().text.contains("author's solution"));
    assert_eq!(it.playhead(), list.reduce(Transport::GoTo(5)).playhead());
    assert_eq!(labels(&it), labels(&list)[..9]);
    assert_eq!(read(&it, Reader::Turns(5)).selection.view, Some(Tab::Replicas));
    it = after(&read(&it, Reader::Turns(7)), command("c1 put basket own"));
    let study = it.document.study().unwrap();
    assert_eq!(it.results(study).score(study), 1.0);
    assert_eq!(labels(&read(&it, Reader::Turns(3))), ["put", "set R", "put"]);
}

#[test]
fn the_editor_refuses_an_exercise_that_waiting_solves_or_the_clicks_do_not() {
    let why = |it: &Session| it.trial().expect_err("not ready").1;
    let session = clicked(&["crash n3", "c1 put basket a", "restart n3", "c1 get basket"]);
    assert!(why(&asked(&session, 1, StepRole::Exercise, "")).starts_with("Step 2: Enter the task"));
    let hint = asked(&session, 2, StepRole::Exercise, "Store a hint.");
    assert!(why(&asked(&hint, 1, StepRole::Predict, "Will it?")).contains("nothing to click"));
    let goal = hint.document.outline().items[2].question.goal.clone();
    let get = asked(&session, 5, StepRole::Exercise, "Read.");
    assert!(
        why(&get.with_outline(&|it| it.items[5].question.goal = goal.clone(), false))
            .contains("do not reach")
    );

    // The handoff is due after the restart, whatever the student does.
    let text = "dynamo 1\nsetup nodes=5 positions=even\nat 1s crash n3\nat 2s c1 put basket a\nat 3s restart n3\nat 3001ms c1 get other";
    let session = super::opened(text);
    let handoff = labels(&session).iter().position(|it| it == "handoff").unwrap();
    let idle = asked(&session, handoff, StepRole::Exercise, "Deliver the hint.");
    assert!(why(&idle).contains("Waiting solves it"), "{}", why(&idle));
    assert!(idle.with_outline(&|it| it.begin(handoff, 3), false).trial().is_ok());
}

#[test]
fn a_trial_leads_back_to_the_list_and_starts_without_results() {
    let list = week();
    let shown = after(
        &list.trial().unwrap().reduce(Action::Read(Reader::Turns(3))),
        Action::Read(Reader::GivesUp),
    );
    assert!(shown.document.is_trial() && shown.reading().is_step_over());
    let back = shown.reduce(Navigate::EndTrial);
    assert!(back.is_own() && back.document.tree == list.document.tree);
    let again = back.trial().unwrap();
    assert!(!again.results(again.document.study().unwrap()).is_graded(4));
}

#[test]
#[ignore = "slow"]
fn any_step_of_random_clicks_can_be_a_question() {
    const LINES: [&str; 9] = [
        "c1 put basket a",
        "c2 put basket b",
        "c1 get basket",
        "c2 get cart",
        "crash n3",
        "restart n3",
        "heal",
        "set w=1",
        "c1 delete basket",
    ];
    const PRESETS: [Preset; 4] =
        [Preset::Partition, Preset::Conflict, Preset::AddNode, Preset::CrashReplica];
    let (mut ready, mut refused) = (0, 0);
    // In run 28, two steps end together.
    for seed in dynamo_seeds::seeds(6).chain([28]) {
        let (mut list, mut draw) = (Session::default(), Seed(seed).draw("questions", &0));
        for _ in 0..7 {
            draw = draw.next();
            let index = draw.below(13) as usize;
            let action = LINES
                .get(index)
                .map_or_else(|| Action::in_turn(PRESETS[index - LINES.len()]), |it| command(it));
            list = after(&list, action);
        }
        for step in 0..labels(&list).len() {
            let list = asked(&list, step, StepRole::Exercise, "Do it.");
            // In every other run, the solution has several steps.
            let first = list
                .document
                .outline()
                .beginnings(step)
                .into_iter()
                .rev()
                .nth(seed as usize % 2 * 2);
            let list = list.with_outline(
                &|it| it.take_over(step, first.unwrap_or(step), &list.document.run),
                false,
            );
            let text = list.document.markdown();
            let context = format!("seed {seed}, step {step} of {:?}\n{text}", labels(&list));
            if let Err((_, why)) = list.trial() {
                assert!(
                    why.contains("Waiting") || list.document.step_commands(step).is_empty(),
                    "{why} {context}"
                );
                refused += 1;
                continue;
            }
            ready += 1;
            let it = student(&text);
            assert_eq!(
                it.with_list(&text).expect(&context).document.outline(),
                list.document.outline(),
                "{context}"
            );
            let number = it.document.study().unwrap().tasks[0].number;
            let it = it.reduce(Action::Read(Reader::Turns(number - 1)));
            assert!(!it.reading().is_step_over(), "{context}");
            assert!(
                after(&it, Action::Read(Reader::GivesUp)).reading().is_step_over(),
                "{context}"
            );
        }
    }
    assert!(refused * 5 < ready, "{refused} refused, {ready} ready");
}

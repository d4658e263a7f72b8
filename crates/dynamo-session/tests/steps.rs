//! A run, a lesson and an explanation can be presented step by step, and an author can narrate.
#![cfg(not(target_arch = "wasm32"))]

mod authoring;
mod editing;
mod graded;
mod lecture;
mod pages;
mod released;
mod solutions;
mod students;

use dynamo_analysis::causality::Question;
use dynamo_analysis::overview::Mode;
use dynamo_explain::walkthrough::{Highlight, WhyStep};
use dynamo_lessons::Act;
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::what_if::choices::Choice;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::{
    Action, Clock, Explain, Navigate, Replaying, Select, Session, Transport,
};
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::tour::examples;
use dynamo_session::tour::examples::RUNS;
use dynamo_session::trace::order::Way;
use dynamo_sim::history::Saved;
use dynamo_sim::history::link::Link;
use dynamo_sim::randomness::Seed;
use dynamo_sim::{Run, TraceEvent};
use itertools::Itertools;

use crate::integration::driver::{after, caption, labels, opened};

fn example(name: &str) -> Session {
    opened(examples::named(name).expect(name).script())
}

/// The captions at the start and after each press, until one changes nothing.
fn presented(mut session: Session) -> Vec<String> {
    let mut captions = vec![caption(&session)];
    let last = session.document.run.index().steps.all().last().expect("a step").end;
    while session.playhead() < last {
        // A timer can fire once more after the pause.
        session = after(&session, Transport::Page(Way::Forward)).reduce(Clock::Still);
        let (steps, now) = (&session.document.run.index().steps, session.playhead());
        assert!(steps.resting(now).is_some(), "{captions:?}");
        assert_eq!(steps.current(now), Some(steps.over(now) - 1));
        captions.push(caption(&session));
    }
    captions
}

#[test]
fn the_write_that_survives_takes_five_presses() {
    let session = example("the-write-that-survives");
    assert_eq!(labels(&session), ["crash n3", "put", "hint", "restart n3", "handoff", "c2 get"]);
    let expected = [
        "n3 crashes.",
        "Put succeeded: write quorum reached.",
        "Sloppy quorum: n4 stores A as a hint for n3.",
        "n3 starts.",
        "Handoff complete: n3 has A, and n4 deletes its hint.",
        "c2 gets A, “milk”.",
    ];
    assert_eq!(presented(session.clone()), expected);
    let mut back = session.reduce(Transport::GoTo(5));
    for expected in expected.iter().rev().skip(1) {
        back = back.reduce(Transport::Page(Way::Back));
        assert_eq!(caption(&back), *expected);
    }
}

#[test]
fn a_press_during_a_step_finishes_it_and_begins_the_next() {
    let quick = (0..2)
        .fold(example("the-write-that-survives"), |it, _| it.reduce(Transport::Page(Way::Forward)));
    assert!(caption(&after(&quick, Clock::Tick(0.0))).contains("stores A as a hint"));
}

#[test]
fn every_example_is_a_few_steps() {
    for it in RUNS {
        let session = example(it.name);
        let steps = labels(&session);
        assert!((1..=30).contains(&steps.len()), "{}: {steps:?}", it.name);
        assert!(presented(session).len() <= steps.len() + 1, "{}", it.name);
    }
}

#[test]
fn commands_that_belong_together_are_one_step() {
    let puts: String =
        (0..40).map(|it| format!("at {}ms c1 put k{it} v\n", 1_000 + 3 * it)).collect();
    let session = opened(&format!(
        "dynamo 1\n{puts}at 2s crash n1\nat 2s crash n2\nat 2s crash n3\nuntil 2100ms\n"
    ));
    assert_eq!(labels(&session), ["40 puts", "crash n1, n2, n3"]);
    assert_eq!(presented(session)[1..], ["40 puts succeeded.", "n1, n2 and n3 crash."]);
}

#[test]
fn a_command_in_a_pause_is_not_part_of_the_step_before_it() {
    let lines = ["c1 put basket milk", "crash n3", "c1 get basket"];
    let session = lines.iter().fold(Session::default(), |it, line| {
        after(&it, Action::in_turn(line.parse::<dynamo_sim::Command>().unwrap()))
    });
    let put = session.reduce(Transport::GoTo(0));
    assert!(RingData::of(&put, put.playhead()).view.nodes.values().all(|it| it.is_up()));
    assert_eq!(caption(&put), "Put succeeded: write quorum reached.");
}

#[test]
fn a_timeout_names_the_coordinator_and_not_the_forwarder() {
    let script = "dynamo 1\nsetup positions=even latency=constant-4ms\nat 0s c1 put basket milk via n5\nat 8500us crash n1\n";
    let captions = presented(opened(script));
    assert!(captions.iter().any(|it| it == "c1’s put times out: n1 crashed."), "{captions:?}");
}

#[test]
fn a_caption_claims_no_more_than_has_happened() {
    for (name, expected) in [
        (
            "a-network-that-cannot-be-trusted",
            "c1’s put times out: n3 reached its quorum, but no response arrives.",
        ),
        (
            "two-halves-of-a-cluster",
            "n3, n4 and n5 were beyond the partition: no fallback stored a hint for n3.",
        ),
    ] {
        let captions = presented(example(name));
        assert!(captions.iter().any(|it| it == expected), "{captions:?}");
    }
}

#[test]
fn opposite_commands_have_different_labels() {
    let script = "dynamo 1\nat 1s slow n3 9\nat 2s slow n3 1\nat 3s set mode=strict\n\
        at 4s set mode=sloppy\nat 5s leave n2\n";
    let expected = ["slow n3", "recover n3", "strict", "sloppy", "leave n2"];
    assert_eq!(labels(&opened(script))[..5], expected);
}

#[test]
fn all_keys_follows_the_key_of_a_step_and_waits_for_keys_to_travel() {
    let session = example("a-newcomer-moves-in").reduce(Select::Mode(Mode::Keys));
    let focus = session.reduce(Transport::GoTo(1)).selection.focus.clone();
    assert_eq!(focus.expect("a key").as_str(), "milk");
    assert_eq!(caption(&session.reduce(Transport::GoTo(4))), "X is joining. Keys can now move.");
}

#[test]
fn a_tombstone_is_dropped_because_its_grace_period_expired() {
    let captions = presented(example("gc-grace"));
    assert!(captions.iter().any(|it| it.starts_with("The grace period of")), "{captions:?}");
    assert!(captions.iter().all(|it| !it.contains("older version")), "{captions:?}");
}

fn lessons() -> impl Iterator<Item = Study> {
    let entries = dynamo_lessons::syllabus().into_iter().flat_map(|it| it.lessons);
    entries.map(|it| {
        Study::new(
            Some(it.name.clone()),
            dynamo_lessons::source(&it.name).unwrap().parse().unwrap(),
        )
    })
}

#[test]
fn every_lesson_can_be_paged_through_without_losing_points() {
    for study in lessons() {
        let (name, count) = (study.id.clone(), study.lesson.steps.len());
        let mut session = Session::default().reduce(Navigate::Study(Box::new(study.clone()), 0));
        for _ in 0..4 * count {
            session = session.reduce(Transport::Page(Way::Forward));
        }
        assert_eq!(session.document.study().unwrap().step, count, "{name}");
        assert!((1..=count).all(|it| !session.results(&study).is_graded(it)), "{name}");
        for _ in 0..count {
            session = session.reduce(Transport::Page(Way::Back));
        }
        assert_eq!(session.document.study().unwrap().step, 0, "{name}");
    }
}

#[test]
fn a_shown_solution_does_not_stop_in_the_middle_of_a_request() {
    for study in lessons() {
        let steps = study.lesson.steps.iter().enumerate();
        for (step, _) in steps.filter(|it| matches!(it.1.act, Act::Goal(_))) {
            let start = Session::default().reduce(Navigate::Study(Box::new(study.clone()), step));
            let shown = start.reduce(Action::Read(Reader::GivesUp));
            let (run, end) = (&shown.document.run, shown.player.stop().unwrap().end);
            let open = run.get().view_at(end).under_way;
            assert!(
                open.iter().all(|it| !run.index().is_scripted(*it)),
                "{} {}",
                study.id,
                step + 1
            );
        }
    }
}

/// Opens the explanation of the last response.
fn explained(script: &str) -> (Session, Vec<WhyStep>, Option<Choice>) {
    let session = opened(&format!(
        "dynamo 1\nsetup positions=even latency=constant-4ms anti-entropy=off {script}\n"
    ));
    let run = &session.document.run;
    let last = run
        .get()
        .trace()
        .iter()
        .rfind(|it| matches!(it.1.event, TraceEvent::OperationEnded { .. }))
        .map(|it| it.0);
    let question = Question::Event(last.expect("a response"));
    let steps = run.story(None, &question).steps;
    (session.reduce(Explain::Why(question.clone())), steps, session.document.suggestion(&question))
}

fn outlined(picture: &Highlight) -> [Vec<u16>; 2] {
    [&picture.quorums.write, &picture.quorums.read].map(|it| {
        let nodes = it.iter().flat_map(|it| &it.nodes);
        nodes.map(|it| it.0).sorted().collect()
    })
}

const SPLIT: &str = "\nat 10ms c1 put basket milk via n1\nat 100ms c2 get basket via n3\n\
    at 200ms cut n3 n4 c2 from n1 n2 n5 c1\nat 300ms c2 put basket eggs via n3\nat 1s c1 get basket via n1";

#[test]
fn a_stale_read_is_explained_by_quorums_that_do_not_overlap() {
    let (session, steps, replay) = explained(SPLIT);
    let titles: Vec<_> = steps.iter().map(|it| it.title.as_str()).collect();
    assert_eq!(titles, ["The network splits", "c2 puts B", "c1’s get uses n1 and n2"]);
    assert_eq!(outlined(&steps[2].picture), [[3, 4], [1, 2]]);
    assert_eq!(
        Some(session.reduce(Transport::Page(Way::Back)).playhead()),
        steps[1].picture.moment
    );
    let choice = replay.expect("a strict quorum rejects the put");
    assert_eq!(choice.clause, "the quorum had been strict");
    assert!(session.reduce(Replaying::Open(choice.what_if)).overlays.replay().is_some());
}

#[test]
fn a_correct_read_shows_the_overlap_and_offers_no_replay() {
    let (session, _, replay) =
        explained("\nat 10ms c1 put basket milk via n1\nat 1s c2 get basket via n3");
    let why = session.explanation().expect("an explanation");
    let [write, read] = outlined(&why.picture(session.playhead()).expect("a picture"));
    assert!(write.iter().any(|it| read.contains(it)) && (write.len(), read.len()) == (2, 2));
    assert_eq!(replay, None);
}

#[test]
fn a_replay_is_offered_only_if_it_changes_the_result() {
    let down =
        |nodes: &[u8]| nodes.iter().map(|it| format!("\nat 0s crash n{it}")).collect::<String>();
    let put = "\nat 1s c1 put basket milk via n1";
    let (.., replay) = explained(&format!("mode=strict{}{put}", down(&[2, 3])));
    assert_eq!(replay.expect("a replay").clause, "the quorum had been sloppy");
    assert_eq!(explained(&format!("mode=strict{}{put}", down(&[1, 2, 3, 4, 5]))).2, None);
}

#[test]
fn the_explanation_of_a_put_includes_its_hint() {
    let (session, ..) = explained("\nat 5ms crash n3\nat 10ms c1 put basket milk via n1");
    assert!(super::answers::explanation(&session, "c1.1").contains("n4 for n3 after the success"));
    let view = RingData::of(&session, session.playhead()).view;
    assert_eq!(view.nodes.values().flat_map(|it| it.hints()).count(), 1);
}

#[test]
fn a_cluster_that_is_down_is_explained_once_and_blames_no_single_node() {
    let crashes: String = (1..=5).map(|it| format!("\nat 5ms crash n{it}")).collect();
    let (session, ..) = explained(&format!("{crashes}\nat 1s c1 put basket milk"));
    let text = super::answers::explanation(&session, "c1.1");
    let (answer, steps) = text.split_once('\n').expect("steps");
    assert!(
        answer.starts_with("Every node was down.") && steps.matches("down").count() == 1,
        "{text}"
    );
    assert_eq!(caption(&session), "c1’s put times out: every node was down.");
}

const NARRATED: &str = "dynamo 1\nsetup nodes=5\n# <b>n3</b> dies,\n#   of all nodes.\n# ------\n# at 1s crash n2\nat 1s crash n3\n\
    at 2s c1 put basket milk via n1 # Does it work?\nat 3s heal\n";

#[test]
fn a_comment_above_a_command_is_its_caption_and_changes_no_trace() {
    let captions = presented(opened(NARRATED));
    assert_eq!(captions[1..3], ["<b>n3</b> dies, of all nodes.", "Does it work?"]);
    assert_eq!(captions.last().unwrap(), "The network is healed.");
    let script: dynamo_sim::Script = NARRATED.parse().unwrap();
    assert_eq!(Run::new(script.without_comments()).trace().hash(), Run::new(script).trace().hash());
}

#[test]
fn an_edited_caption_survives_links_files_and_branches_and_can_be_undone() {
    let branch = after(
        &opened(NARRATED).reduce(Transport::GoTo(0)),
        Action::in_turn("c2 get k via n1".parse::<dynamo_sim::Command>().unwrap()),
    );
    let narrate = |session: &Session, step: usize, text: &str| {
        session
            .with_outline(&|it| it.items[step].caption = text.into(), false)
            .reduce(Transport::GoTo(step))
    };
    let edited = narrate(&narrate(&branch, 0, " "), 1, "# 1: “größer”\nuntil 1s");
    assert_eq!(caption(&edited), "# 1: “größer” until 1s");
    assert_eq!(caption(&edited.reduce(Transport::GoTo(0))), "n3 crashes.");
    assert!(edited.text().contains("# at 1s crash n2"));
    let link = Link::read(&edited.link().fragment().unwrap()).unwrap().unwrap();
    let file: Saved = edited.text().parse().unwrap();
    for action in [
        Action::Navigate(Navigate::OpenLink(Box::new(link))),
        Action::Navigate(Navigate::Open(Box::new(file))),
    ] {
        assert_eq!(caption(&Session::default().reduce(action)), caption(&edited));
    }
    assert_eq!(
        edited.reduce(Action::Undo).reduce(Action::Undo).document.tree,
        branch.document.tree
    );
}

#[test]
fn a_lesson_shows_the_comments_of_its_script() {
    let text =
        format!("# Title\n```dynamo\n{NARRATED}```\n## One\n```dynamo\nuntil crashed\n```\n");
    let session = Session::default()
        .reduce(Navigate::Study(Box::new(Study::custom(&text, text.parse().unwrap())), 0));
    assert_eq!(
        caption(&after(&session, Transport::Page(Way::Forward))),
        "<b>n3</b> dies, of all nodes."
    );
}

#[test]
fn the_frame_rate_changes_neither_a_run_nor_its_pauses() {
    let play = |seed: u64| {
        let (mut session, mut chance) = (Session::default(), Seed(seed).draw("frames", &0));
        let command =
            |line: &str| Action::in_turn(line.parse::<dynamo_sim::Command>().expect("a command"));
        let actions = [
            command("c1 put basket milk"),
            Action::in_turn(Preset::CrashReplica),
            command("c1 put basket tea"),
            command("restart n3"),
            Action::in_turn(Preset::Conflict),
            command("c1 put basket merged"),
        ];
        actions.map(|action| {
            session = session.reduce(action);
            while session.player.is_playing() {
                chance = chance.next();
                session = session.reduce(Clock::Tick(chance.below(40 << (seed % 4)) as f64));
            }
            (session.playhead(), caption(&session))
        })
    };
    let expected = play(0);
    assert!(expected[5].1.contains("E replaces C and D"), "{expected:?}");
    dynamo_seeds::seeds(12).for_each(|seed| assert_eq!(play(seed), expected, "seed {seed}"));
}

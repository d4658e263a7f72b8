//! The tour's predictions and their verdicts, and what its ring marks and withholds.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_analysis::overview::Mode;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::Item;
use dynamo_session::session::{Action, Navigate, Session, Touring, Transport};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::tour::prediction::Prediction;
use dynamo_session::trace::order::Way;
use dynamo_sim::{Moment, Time};

use super::insights::assert_true;
use crate::integration::driver::{after, after_all};

/// Every stop of a chapter.
fn stops(chapter: Chapter) -> Vec<Session> {
    let first = after(&Session::default(), Touring::Chapter(chapter));
    let next = |it: &Session| {
        (!it.suggestion().expect("a step").step.ends_chapter()).then(|| after(it, Touring::Next))
    };
    std::iter::successors(Some(first), next).collect()
}

fn prediction(session: &Session) -> Option<Prediction> {
    session.suggestion()?.prediction
}

/// The only stop of a chapter that asks.
fn asking(chapter: Chapter) -> Session {
    let mut all = stops(chapter);
    assert_eq!(prediction(&all[0]).filter(|_| chapter == Chapter::Handoff), None);
    all.retain(|it| prediction(it).is_some());
    assert_eq!(all.len(), 1, "{chapter:?}");
    all.remove(0)
}

fn verdict(session: &Session) -> Option<String> {
    assert_true(session).verdict.map(|it| it.text)
}

/// Gives each answer, and returns the one that is right.
fn right_answer(session: &Session) -> Option<&'static str> {
    let answers = prediction(session).expect("a prediction").answers();
    let skipped = after(session, Transport::Page(Way::Forward));
    assert_eq!(verdict(&skipped), None);
    let verdicts = (0..answers.len()).map(|answer| {
        let result = after(session, Touring::Predict(answer));
        assert_eq!(result.saved().tree, skipped.saved().tree);
        assert_eq!(result.playhead(), skipped.playhead());
        assert_true(&result).verdict.expect("a verdict")
    });
    let verdicts: Vec<_> = verdicts.collect();
    let right = verdicts.iter().position(|it| it.is_right).map(|it| answers[it]);
    for (answer, verdict) in answers.iter().zip(verdicts) {
        let expected = match right {
            Some(right) if right == *answer => format!("As you predicted: {right}."),
            Some(right) => format!("The run says otherwise: {right}."),
            None => "None of the options came true.".into(),
        };
        assert_eq!(verdict.text, expected);
    }
    right
}

#[test]
fn each_chapter_asks_once_and_every_answer_plays_the_same_step() {
    let right = Chapter::all().map(|it| right_answer(&asking(it)).expect("an answer"));
    let expected = ["it succeeds", "the old one", "both", "the coordinator", "a few", "one node"];
    assert_eq!(right.collect::<Vec<_>>(), expected);
}

#[test]
fn the_run_decides_after_a_detour() {
    for (chapter, lines, right) in [
        (Chapter::Handoff, &["slow n4 100", "slow n5 100"][..], Some("it fails")),
        (Chapter::Handoff, &["crash n4"], Some("it succeeds")),
        (Chapter::Handoff, &["crash n4", "crash n5"], Some("it fails")),
        (Chapter::Quorums, &["set r=3"], Some("the new one")),
        (Chapter::Repair, &["slow n3 1000"], Some("nobody")),
    ] {
        assert_eq!(right_answer(&after_all(&asking(chapter), lines)), right, "{chapter:?}");
    }
    let mut setup = (Chapter::Conflicts.row().setup)();
    setup.config.versions = dynamo_core::Versioning::Newest;
    let run = Session::default().begun_by(Navigate::NewRun(Box::new(setup)));
    let mut session = run.reduce(Touring::Guide(Chapter::Conflicts));
    for _ in 0..5 {
        session = after(&session, Touring::Next);
    }
    assert_eq!(right_answer(&session), Some("later"));
}

#[test]
fn a_verdict_belongs_to_its_result_only() {
    let asking = asking(Chapter::Handoff);
    let playing = asking.reduce(Touring::Predict(1));
    assert_eq!(playing.insight().expect("an insight").verdict, None);
    let result = after(&asking, Touring::Predict(1));
    let expected = verdict(&result);
    assert!(expected.is_some());

    let paused = playing.reduce(Transport::Seek(Moment::at(Time(30_000))));
    assert_eq!(
        (verdict(&paused), verdict(&after(&paused, Touring::Next))),
        (None, expected.clone())
    );
    let back = after(&result, Transport::Page(Way::Back));
    assert_eq!((verdict(&back), verdict(&after(&back, Touring::Next))), (None, expected));

    let undone = after(&result, Action::Undo);
    for later in [
        after(&result, Touring::Next),
        after(&result, Touring::Predict(0)),
        after_all(&result, &["crash n5"]),
        after(&undone, Transport::Page(Way::Forward)),
        after_all(&undone, &["c1 put basket \"milk, tea\" via n1"]),
        undone,
    ] {
        assert_eq!(verdict(&later), None);
    }
}

fn items(session: &Session, size: Size) -> Vec<Item> {
    let sight =
        RingData { marked: session.marked_nodes(), ..RingData::of(session, session.playhead()) };
    sight.items(Frame { size, has_power: true })
}

fn marked(session: &Session) -> Vec<String> {
    let all = items(session, Size::default()).into_iter();
    all.filter(|it| it.class.ends_with(" marked")).filter_map(|it| it.title).collect()
}

#[test]
fn the_marked_power_buttons_take_the_next_step() {
    let all = |chapter| stops(chapter).iter().map(|it| marked(it).join(", ")).collect::<Vec<_>>();
    assert_eq!(all(Chapter::Handoff), ["Crash n2, Crash n3", "", "", "Restart n2, Restart n3", ""]);
    assert_eq!(all(Chapter::Gossip), ["Crash n2", "", "Restart n2", "", ""]);
    assert_eq!(all(Chapter::Repair).concat(), "");

    let half = after_all(&stops(Chapter::Handoff)[0], &["crash n3"]);
    assert_eq!(marked(&half), ["Crash n2"]);
    assert_eq!(right_answer(&after_all(&half, &["crash n2"])), Some("it succeeds"));
}

#[test]
fn the_ring_names_fallbacks_from_the_put_on_and_uses_plain_words() {
    let says = |session: &Session, is_it: fn(&str) -> bool| {
        let all = [Size::default(), Size::new(390.0, 340.0)].map(|size| items(session, size));
        all.iter().flatten().filter_map(|it| it.shape.text()).any(is_it)
    };
    let named = stops(Chapter::Handoff).into_iter().map(|it| says(&it, |it| it.contains("for n2")));
    assert_eq!(named.collect::<Vec<_>>(), [false, false, true, true, false]);
    for stop in [Chapter::Quorums, Chapter::Scaling].into_iter().flat_map(stops) {
        assert!(!says(&stop, |it| it == "?" || it.starts_with("dot")));
    }
}

#[test]
fn the_ring_keeps_the_stage_for_read_repair_and_for_the_summary() {
    assert_eq!(
        stops(Chapter::Repair)[2].selection.arrangement(),
        stops(Chapter::Repair)[1].selection.arrangement()
    );
    let last = stops(Chapter::Gossip).pop().expect("a stop");
    assert_eq!(last.mode(), Mode::Key);
    assert_eq!(after(&last, Transport::Page(Way::Back)).mode(), Mode::Gossip);
}

#[test]
fn no_question_comes_with_the_drawing_of_its_worst_case() {
    assert!(!assert_true(&asking(Chapter::Quorums)).has_quorums);
}

#[test]
fn the_get_after_a_merge_says_what_that_merge_did() {
    let siblings = &stops(Chapter::Conflicts)[6];
    for (value, heading) in [
        ("milk, tea, jam", "The tea is back, although c2 removed it"),
        ("milk, jam", "Your merge kept the tea out"),
        ("milk", "The merge dropped the jam"),
        ("{}", "The get returns the merged value"),
    ] {
        let merged = after_all(siblings, &[&format!("c1 put basket \"{value}\" via n1")]);
        assert_eq!(assert_true(&after(&merged, Touring::Next)).heading, heading);
    }
}

//! The tour, the lessons and the drills as one course: what comes next, and what a step shows.

use dynamo_core::NodeId;
use dynamo_lessons::practice::ProblemKind;
use dynamo_scene::layout::Size;
use dynamo_session::address::practice_link;
use dynamo_session::course::drill;
use dynamo_session::course::progress::{Next, Progress, lessons};
use dynamo_session::course::results::Results;
use dynamo_session::course::standing::Standing;
use dynamo_session::course::study::Reader;
use dynamo_session::course::task::Practice;
use dynamo_session::selection::step_view::StepView;
use dynamo_session::session::{Action, Session, Touring};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::shown::{Shown, cover};
use dynamo_session::tour::chapter::Chapter;
use strum::VariantArray;

use crate::integration::driver::{after, after_all, asked, caption, script, shown, view};

fn at(name: &str, step: usize) -> Session {
    Session::default().reduce(asked(&format!("#lesson={name}&step={step}")).expect(name))
}

fn played(name: &str, step: usize) -> Session {
    after(&at(name, step), Action::Read(Reader::PlaysStep))
}

fn next(progress: &Progress) -> String {
    match progress.next().expect("something unfinished") {
        Next::Chapter(chapter) => chapter.name().into(),
        Next::Lesson(entry, step) => format!("{} {step}", entry.name),
    }
}

#[test]
fn the_course_continues_where_the_student_stopped() {
    let mut progress = Progress::default();
    assert_eq!(next(&progress), "handoff");
    progress.note_chapter(Chapter::Handoff, false);
    assert_eq!(progress.chapters, "open handoff\n", "start.js looks for this");
    progress.note_chapter(Chapter::Handoff, true);
    assert_eq!((&*next(&progress), &*progress.lessons), ("quorums", ""));
    progress.note_lesson("gossip", 2, false);
    progress.leave();
    assert_eq!((&*next(&progress), &*progress.lessons), ("gossip 2", "gossip 2\nfree -\n"));
    progress.note_chapter(Chapter::Repair, false);
    assert_eq!((&*next(&progress), progress.is_free()), ("repair", false));
    progress.note_lesson("gossip", 5, true);
    progress.note_lesson("gossip", 0, false);
    assert_eq!(next(&progress), "who-seems-down-and-to-whom 0");
}

#[test]
fn the_lessons_that_retell_the_first_chapter_come_last_after_the_tour() {
    let mut progress = Progress::default();
    Chapter::all().for_each(|chapter| progress.note_chapter(chapter, true));
    let mut offered = Vec::new();
    while let Some(Next::Lesson(entry, _)) = progress.next() {
        progress.note_lesson(&entry.name, 0, true);
        offered.push(entry);
    }
    offered.rotate_right(2);
    assert_eq!((offered, progress.next()), (lessons(), None));
}

#[test]
fn every_chapter_and_every_kind_of_problem_has_a_topic() {
    let lessons = lessons();
    let names: Vec<&str> = lessons.iter().map(|entry| entry.name.as_str()).collect();
    assert!(Chapter::all().all(|chapter| names.contains(&chapter.first_lesson())));
    let set = drill::of(&names).expect("problems");
    assert!(ProblemKind::VARIANTS.iter().all(|kind| set.count(*kind) > 0));
    assert_eq!(drill::of(&["gossip"]), None);
}

#[test]
fn a_practice_set_leads_to_the_lesson_on_the_kind_with_the_most_mistakes() {
    let set = "preference-list:1,clocks:2,quorum:1".parse().expect("a set");
    let practice = Practice::new(set, 7, None);
    let lesson = |wrong: &[usize]| {
        let results = Results { wrong: wrong.to_vec(), ..Results::default() };
        drill::lesson_to_review(&practice, &results).map(|entry| entry.title)
    };
    assert_eq!(lesson(&[]), None);
    assert_eq!(lesson(&[4]).as_deref(), Some("Sloppy quorums and stale reads"));
    assert_eq!(lesson(&[4, 1]).as_deref(), Some("Virtual nodes"));
    assert_eq!(lesson(&[1, 2, 3, 4]).as_deref(), Some("Vector clocks"));
}

#[test]
fn a_rewritten_exercise_keeps_its_result_and_the_score_so_far_is_not_stored() {
    for (name, step) in [
        ("when-the-keeper-dies-too", 5),
        ("the-item-that-comes-back", 5),
        ("a-node-joins", 6),
        ("a-node-leaves", 5),
        ("a-client-that-coordinates", 5),
    ] {
        let session = at(name, step);
        let study = session.document.study().expect(name);
        let json = format!(r#"{{"step":{step},"right":[{step}],"best":0.5}}"#);
        let mut results = Results::read(&json, study).expect(name);
        let text = |results: &Results| Standing::of(&study.tasks, results).text();
        assert_eq!(text(&Results::default()), None);
        assert_eq!(text(&results).as_deref(), Some("100% so far"), "{name}");
        assert!(results.written(study).contains(r#""best":0.5"#));
        results.note(101, false, None);
        assert_eq!(text(&results).as_deref(), Some("50%"));
    }
}

#[test]
fn a_prediction_plays_its_step() {
    let asking = at("the-hint-that-comes-home", 3);
    let choice = Action::Read(Reader::Predicts(vec![0]));
    let playing = asking.reduce(choice.clone());
    assert!(asking.reading().awaits_prediction() && !playing.reading().awaits_prediction());
    assert!(playing.player.is_playing() && !playing.reading().is_step_over());
    assert!(after(&asking, choice).reading().is_step_over());
}

#[test]
fn a_view_stays_with_its_step_and_the_review_has_no_picture() {
    let diagram = at("a-read-that-repairs", 4);
    let turned = |step| diagram.reduce(Action::Read(Reader::Turns(step)));
    assert!(diagram.selection.view.is_some() && !diagram.is_text_only());
    assert_eq!([2, 4].map(|step| turned(step).selection.view), [None, None]);
    assert!(turned(5).is_text_only());
}

#[test]
fn what_a_step_points_at_is_drawn() {
    for (name, step, id) in [
        ("strong-and-weak-machines", 5, "skip.2.sign"),
        ("who-seems-down-and-to-whom", 1, "stop.c1"),
        ("who-seems-down-and-to-whom", 3, "stop.c2"),
        ("a-node-joins", 1, "key.label.basket"),
        ("a-node-joins", 3, "key.label.basket"),
    ] {
        let session = played(name, step);
        for size in [Size::new(970.0, 480.0), Size::new(390.0, 310.0)] {
            let items =
                RingData::of(&session, session.playhead()).items(Frame { size, has_power: false });
            let item = items.iter().find(|item| item.id == id);
            // The page hides its skip links by that class.
            assert!(
                item.is_some_and(|item| !item.class.ends_with(" skip")),
                "{name} {step}, {size:?}"
            );
        }
    }
}

#[test]
fn the_outlined_quorums_are_those_of_the_text() {
    for (name, expected) in
        [("n-r-and-w", [[1, 2], [2, 3]]), ("r-plus-w-and-still-stale", [[3, 5], [1, 2]])]
    {
        let session = played(name, 4);
        let step_view = StepView::of(&session.document.study().expect(name).lesson, 3).into();
        let quorums =
            Shown { step_view, ..shown(&session, session.playhead()) }.quorums().expect(name);
        for (counted, nodes) in [quorums.write, quorums.read].into_iter().zip(expected) {
            let mut counted = counted.expect(name).nodes;
            counted.sort_unstable();
            assert_eq!(counted, nodes.map(NodeId));
        }
    }
}

#[test]
fn a_larger_node_is_told_by_its_share_and_takes_what_it_stores() {
    let solved = after(&at("a-busy-friday", 6), Action::Read(Reader::GivesUp));
    let stored = view(&solved).nodes[&NodeId(6)].disk.len();
    assert_eq!(caption(&solved), "With weight 2, n6 owns 29% of the ring. Its fair share is 29%.");
    let placement = solved.document.run.placement(&view(&solved), None);
    let change = placement.rebalance.as_ref().expect("a join");
    assert_eq!(change.gain(NodeId(6)), stored as i64);
    assert!(change.modulo > Some(change.moved()));
}

#[test]
fn a_chapter_continues_at_the_question_where_it_was_left() {
    for chapter in Chapter::all() {
        let start = after(&Session::default(), Touring::Chapter(chapter));
        let resumed = |question: &str| {
            after(&Session::default(), Touring::Continue(chapter, question.into()))
        };
        assert_eq!(script(&resumed("A detour?")), script(&start));
        let mut session = start;
        while let Some(next) = session.suggestion().filter(|next| !next.step.ends_chapter()) {
            let mut progress = Progress::default();
            progress.note_stop(chapter, Some(next.question));
            progress.note_lesson("gossip", 1, false);
            let question = progress.stop(chapter).expect("a stop");
            assert_eq!(script(&resumed(question)), script(&session), "{question}");
            session = after(&session, Touring::Next);
        }
    }
}

#[test]
fn each_topic_has_a_picture_from_before_a_prediction() {
    for topic in dynamo_session::course::topics::topics() {
        let entry = topic.lessons.iter().find(|entry| entry.name == topic.cover);
        let sight = cover::before_prediction(&entry.expect(&topic.title).name).expect(&topic.title);
        assert!(sight.view.nodes.values().any(|node| node.is_up()), "{}", topic.title);
    }
}

#[test]
fn the_hash_of_a_key_yields_to_an_arrow_through_the_centre() {
    let has_hash = |session: Session| {
        let frame = Frame { size: Size::new(910.0, 420.0), has_power: false };
        RingData::of(&session, session.playhead())
            .items(frame)
            .iter()
            .any(|item| item.id == "centre")
    };
    assert!(!has_hash(at("a-node-leaves", 3)) && has_hash(played("a-node-leaves", 3)));
}

#[test]
fn a_cached_ring_that_can_no_longer_be_outdated_is_a_dead_end() {
    let is_spoiled = |moves: &[&str]| {
        let session = after_all(&at("a-client-that-coordinates", 5), moves);
        let document = &session.document;
        let step = &document.study().expect("a lesson").lesson.steps[4];
        step.is_solution_spoiled(document.tree.trunk(), &document.run.get(), session.playhead())
    };
    assert!(is_spoiled(&["leave n1", "c1 get basket", "leave n2", "c1 get basket"]));
    assert!(!is_spoiled(&["leave n1", "leave n2"]));
}

#[test]
fn undo_takes_back_a_move_but_turns_no_page() {
    let moved = after_all(&at("a-busy-friday", 6), &["crash n1"]);
    assert_ne!(script(&moved.reduce(Action::Undo)), script(&moved));
    let next_page = moved.reduce(Action::Read(Reader::Turns(6)));
    assert!(!next_page.can_undo());
}

#[test]
fn a_practice_set_continues_at_its_first_open_problem_until_it_is_complete() {
    let set = "clocks:2".parse().expect("a set");
    let mut results = Results { step: 1, ..Results::default() };
    let resumed = |results: &Results| {
        let study = practice_link::fresh(set, 7, 0);
        assert_eq!(drill::UnfinishedSet::read("gossip", "{}"), None);
        let unfinished = drill::UnfinishedSet::read(&study.id, &results.written(&study))?;
        assert_eq!(unfinished.study().id, study.id);
        Some(unfinished.step)
    };
    results.note(1, true, None);
    assert_eq!(resumed(&results), Some(1));
    results.note(2, false, None);
    assert_eq!(resumed(&results), None);
}

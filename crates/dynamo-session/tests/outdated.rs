//! Lessons of 42d8ea8 whose runs have changed, because a put is now forwarded to a primary.

use dynamo_core::wire;
use dynamo_lessons::Lesson;
use dynamo_session::course::outdated;
use dynamo_session::course::study::Reader;
use dynamo_session::files::opening;
use dynamo_session::session::{Action, Author, Session};

use super::driver::{after, asked, caption, submitted};

const MARKDOWN: &str = include_str!("../../../tests/released/42d8ea8/lessons/forwarded.md");
const EVENT: &str = include_str!("../../../tests/released/42d8ea8/lessons/forwarded-event.md");
const LINK: &str = include_str!("../../../tests/released/42d8ea8/lessons/forwarded-link.txt");
const STEPS: &str = include_str!("../../../tests/released/42d8ea8/lessons/forwarded.txt");

fn open(text: &str) -> Session {
    Session::default().reduce(opening(text).expect("it opens"))
}

/// Takes every step as a student. Each exercise asks for a get.
fn finish(mut session: Session) -> Session {
    for step in 0..session.document.study().expect("a lesson").lesson.steps.len() {
        session = session.reduce(Action::Read(Reader::Turns(step)));
        session = match session.document.study().expect("a lesson").is_at_exercise() {
            true => after(&session, submitted("c1 get basket")),
            false => after(&session, Action::Read(Reader::PlaysStep)),
        };
        // Generated steps play on to the next written one.
        let open = session.document.study().expect("a lesson").step;
        assert!(session.reading().is_step_over() || open > step, "step {step}");
    }
    session
}

#[track_caller]
fn assert_tells_author(session: Session, steps: &str) {
    let notice = session.reduce(Author::ShowWarnings).notice().cloned().expect("a notice");
    assert!(
        notice.text.starts_with(steps) && notice.text.contains("a new link"),
        "{}",
        notice.text
    );
}

#[test]
fn the_old_link_keeps_its_text_and_results_and_can_be_solved() {
    let session = Session::default().reduce(asked(LINK.trim()).expect("a link"));
    let study = session.document.study().expect("a lesson");
    assert_eq!(study.source(), Some(MARKDOWN));
    assert_eq!(*study.id, format!("md={}", wire::hash(MARKDOWN).0));
    assert!(session.notice().is_none(), "a student has nothing to revise");
    finish(session);
    assert_tells_author(open(MARKDOWN), "Steps 2, 3 and 5 no longer match");
}

#[test]
fn a_step_whose_event_is_gone_shows_the_new_forward() {
    assert_eq!(caption(&finish(open(EVENT))), "n1 is down, so n5 forwards to n2.");
    assert_tells_author(open(EVENT), "Step 1 no longer matches");
    assert_eq!(outdated::of_markdown(&EVENT.replace("to=n4", "to=n2")), None);
}

#[test]
fn other_mistakes_are_still_refused() {
    for (right, wrong) in [("crash n1", "crash n3"), ("Text.", "- [ ] Yes\n- [ ] No")] {
        let lesson: Lesson = EVENT.replace(right, wrong).parse().expect("a lesson");
        assert!(outdated::obstacle(&lesson).is_some(), "{wrong}");
    }
}

#[test]
fn the_list_of_steps_keeps_its_text_and_can_be_shared_again() {
    let list = open(STEPS);
    let markdown = list.document.markdown();
    for comment in STEPS.lines().filter_map(|line| line.strip_prefix("# ")) {
        let text = comment.rsplit("] ").next().expect("a text");
        assert!(markdown.contains(text), "“{text}” is not in\n{markdown}");
    }
    assert_eq!(outdated::of_markdown(&markdown), None);
    finish(list.trial().expect("a lesson"));
    assert_tells_author(list, "From step 2 on");
}

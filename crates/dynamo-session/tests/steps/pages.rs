//! A student gets one page for each thing that the author has written.

use dynamo_lessons::{Block, plain};
use dynamo_session::course::handout::Handout;
use dynamo_session::course::lecture::Presenter;
use dynamo_session::course::predicted::Predicted;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::{Action, Clock, Navigate, Presenting, Session, Transport};
use dynamo_session::shown::cover;
use dynamo_session::storage::import::reminders::caption_hash;
use dynamo_session::trace::order::Way;
use dynamo_sim::{Moment, Time};

use crate::integration::driver::after;

/// Three generated steps, a prediction, an exercise, four generated steps and a review question.
const HOMEWORK: &str = include_str!("homework.md");

fn study(text: &str) -> Study {
    Study::custom(text, text.parse().expect(text))
}

fn at(text: &str, step: usize) -> Session {
    Session::default().reduce(Navigate::Study(Box::new(study(text)), step))
}

fn read(session: &Session, reader: Reader) -> Session {
    after(session, Action::Read(reader))
}

fn step(session: &Session) -> usize {
    session.document.study().expect("a lesson").step
}

/// The page of each step, and then that of the end.
fn numbers(text: &str) -> Vec<usize> {
    let study = study(text);
    (0..=study.lesson.steps.len()).map(|step| study.pages.number(step)).collect()
}

/// The homework without its review question, and with only the first three steps.
fn without_text() -> &'static str {
    HOMEWORK.split("## Prediction").next().expect("a beginning")
}

#[test]
fn only_what_the_author_has_written_has_a_page() {
    assert_eq!(numbers(HOMEWORK), [1, 1, 1, 1, 2, 2, 2, 2, 2, 3]);
    assert_eq!(study(HOMEWORK).pages.count(), 3);
    for written in [
        "## Watch: set R\n\nOne reply is enough now.",
        "## Watch: set R\n\n```json\n{}\n```",
        "## Watch: what a smaller R does",
        "## A smaller R",
    ] {
        let text = HOMEWORK.replace("## Watch: set R", written);
        assert_eq!(numbers(&text), [1, 1, 2, 2, 3, 3, 3, 3, 3, 4], "{written}");
    }
    let introduced = without_text().replacen("\n\n", "\n\nWatch n3.\n\n", 1);
    assert_eq!(numbers(&introduced), [1, 1, 1, 1]);
}

#[test]
fn built_in_lessons_and_those_without_any_text_keep_their_pages() {
    assert_eq!(numbers(without_text()), [1, 2, 3, 3]);
    for entry in dynamo_session::course::progress::lessons() {
        let text = dynamo_lessons::source(&entry.name).expect("a lesson");
        let study = Study::new(Some(entry.name), text.parse().expect("a lesson"));
        assert_eq!(study.pages.count(), study.lesson.steps.len() + 1);
    }
}

#[test]
fn generated_steps_play_in_one_go_and_stop_before_the_prediction() {
    let start = at(HOMEWORK, 0);
    assert!(!start.player.is_playing());
    let mut session = start.reduce(Action::Read(Reader::PlaysStep));
    let mut steps = vec![step(&session)];
    while session.player.is_playing() {
        session = session.reduce(Clock::Tick(20.0));
        steps.push(step(&session));
    }
    steps.dedup();
    assert_eq!(steps, [0, 1, 2, 3]);
    let playing = start.reduce(Transport::Toggle);
    for asked in [
        session,
        read(&start, Reader::PlaysStep),
        after(&start, Transport::Toggle),
        playing.reduce(Transport::Page(Way::Forward)),
        playing.reduce(Transport::Advance(Way::Forward)),
        playing.reduce(Transport::Seek(Moment::at(Time(5_000_000)))),
    ] {
        assert_eq!((step(&asked), asked.playhead()), (3, study(HOMEWORK).begins(3)));
        assert!(asked.reading().awaits_prediction() && !asked.player.is_playing());
    }
}

#[test]
fn the_last_generated_steps_play_after_the_exercise_and_results_keep_their_numbers() {
    let homework = study(HOMEWORK);
    let exercise = read(&read(&at(HOMEWORK, 3), Reader::Predicts(vec![0])), Reader::PressesNext);
    assert_eq!(step(&exercise), 4);
    let end = read(&read(&exercise, Reader::GivesUp), Reader::PressesNext);
    assert_eq!((step(&end), end.playhead()), (8, homework.ends(8)));
    assert_eq!((end.results(&homework).step, &end.results(&homework).wrong[..]), (9, &[5][..]));
    assert_eq!(homework.tasks[0].id, "exercise-5");
    let review = read(&end, Reader::PressesNext);
    assert!(review.is_text_only());
    let mut session = review;
    for expected in [4, 3, 0] {
        session = after(&session, Transport::Page(Way::Back));
        assert_eq!(step(&session), expected);
    }
    assert_eq!(session.playhead(), at(HOMEWORK, 0).playhead());
}

#[test]
fn a_link_opens_its_own_step_at_rest_and_the_time_bar_moves_among_generated_ones() {
    let homework = study(HOMEWORK);
    for index in 1..9 {
        let session = at(HOMEWORK, index);
        assert_eq!((step(&session), session.playhead()), (index, homework.begins(index)));
        assert!(!session.player.is_playing());
    }
    let late = at(HOMEWORK, 0).reduce(Transport::Seek(homework.ends(2)));
    assert_eq!(step(&late), 2);
    assert_eq!(step(&late.reduce(Transport::Rewind)), 0);
    assert_eq!(step(&read(&late, Reader::PressesNext)), 3);
}

#[test]
fn the_clicker_and_a_handout_have_every_step() {
    let (homework, start) = (study(HOMEWORK), at(HOMEWORK, 0));
    let mut slide =
        start.reduce(Presenting::Begin(Presenter::Teacher)).reduce(Presenting::ShowAnswers);
    let mut steps = Vec::new();
    while slide.has_step(Way::Forward) {
        slide = after(&slide, Transport::Page(Way::Forward));
        steps.push(step(&slide));
    }
    steps.dedup();
    assert_eq!(steps, Vec::from_iter(0..=9));
    let Handout { parts, key } = Handout::of(&homework);
    for index in 0..9 {
        assert!(parts.iter().flatten().chain(&key).any(|section| section.step == index));
        assert_eq!(step(&cover::of_step(&start, index)), index);
    }
}

#[test]
fn a_fallback_is_blamed_on_the_held_write_however_shortly_before_it_was_released() {
    for release in ["49ms", "50ms", "51ms"] {
        let homework =
            study(&HOMEWORK.replace("at 51ms deliver", &format!("at {release} deliver")));
        let caption = homework.lesson.steps[6].text.iter().find_map(|block| match block {
            Block::Paragraph(text) => Some(plain(text)),
            _ => None,
        });
        assert_eq!(
            caption.unwrap(),
            "The write to n3 was held, so n4 is its fallback.",
            "{release}"
        );
    }
}

#[test]
fn an_old_reminder_is_not_compared_with_a_caption_that_may_name_a_released_write() {
    let text = HOMEWORK.split("## Questions").next().expect("the steps");
    let list = Session::default().with_list(text).expect("a list");
    assert_eq!(caption_hash(&list.document.run, &Predicted::all(&list.document.run)[0]), None);
}

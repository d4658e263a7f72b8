//! The fragment of an address: what it opens, and which one stands for a session.

pub mod entries;
pub mod history;
pub mod location;
pub mod options;
pub mod practice_link;
pub mod repair;

use dynamo_lab::health::period::Period;
use dynamo_sim::english;
use dynamo_sim::history::link::MAX_CHARACTERS;
use dynamo_sim::script::nearest;
use options::Screen;

use crate::course::study::Study;
use crate::document::route::{Route, part};
use crate::overlays::{Layer, Layers};
use crate::selection::step_view::StepView;
use crate::session::{Action, Navigate, Select, Session, Touring};
use crate::words::link_not_opened;
use crate::{files, words};

/// What the link of a search hit ends with, so that it is no progress in a new tab either.
pub const FROM_SEARCH: &str = "&from=search";

/// The action for a hash. `None` stands for free play. A practice set without a seed gets a new one.
pub fn asked(hash: &str, new_seed: fn() -> u32) -> Option<Action> {
    match Route::parse(hash)? {
        Ok(route) if part(hash, "from") == Some("search") => looking_up(route, new_seed),
        Ok(route) => opening(route, new_seed),
        Err(wrong) => Some(Action::Fail(wrong)),
    }
}

/// The action that opens a parsed address. `None` stands for free play.
pub fn opening(route: Route, new_seed: fn() -> u32) -> Option<Action> {
    Some(match route {
        Route::Free => return None,
        Route::Page(tool) => Action::Select(Select::Tool(Some(tool))),
        Route::Advice(page) => Action::Select(Select::Advice(page)),
        Route::Chapter(chapter) => Action::Touring(Touring::Chapter(chapter)),
        Route::Example(_, link) => Action::Navigate(Navigate::OpenLink(link?)),
        Route::Run(link) => Action::Navigate(Navigate::OpenLink(link)),
        Route::Lesson(name, step) => lesson(&name, step),
        Route::Markdown(text, step) => match files::opening(&text) {
            Ok(Action::Navigate(Navigate::Study(study, _))) => {
                Action::Navigate(Navigate::Study(study, step))
            }
            other => other.unwrap_or_else(|wrong| Action::Fail(link_not_opened(wrong))),
        },
        Route::Practice(set, step) => match practice_link::decode(&set, new_seed) {
            Ok(study) => Action::Navigate(Navigate::Study(Box::new(study), step)),
            Err(wrong) => Action::Fail(link_not_opened(wrong)),
        },
        Route::Term(name) => {
            let mut terms = dynamo_lessons::glossary().ok()?.into_iter();
            let term = terms.find(|term| words::slug(&term.name) == name)?;
            Action::Navigate(Navigate::Study(Box::new(Study::new(None, term.lesson())), 0))
        }
    })
}

/// The action that opens a built-in lesson at a step.
pub fn lesson(name: &str, step: usize) -> Action {
    let Some(Ok(lesson)) = dynamo_lessons::named(name) else {
        let chapters = dynamo_lessons::syllabus();
        let names = chapters.iter().flat_map(|chapter| &chapter.lessons).map(|it| it.name.as_str());
        return Action::Fail(match nearest(name, names) {
            Some(near) => format!("There is no lesson “{name}”. Did you mean {near}?"),
            None => format!(
                "There is no lesson “{name}”. The page for teachers (?print) lists all lessons."
            ),
        });
    };
    Action::Navigate(Navigate::Study(Box::new(Study::new(Some(name.to_string()), lesson)), step))
}

/// The action for a hit of the search, which leaves the reader's progress as it is.
pub fn looking_up(route: Route, new_seed: fn() -> u32) -> Option<Action> {
    Some(match opening(route, new_seed)? {
        Action::Navigate(Navigate::Study(study, step)) => Navigate::LookUp(study, step).into(),
        Action::Touring(Touring::Chapter(chapter)) => Touring::LookUp(chapter).into(),
        other => other,
    })
}

/// The address of the open lesson at its step, or of the shown run: the part after the `#`.
pub fn fragment(session: &Session) -> Result<String, String> {
    // In a lesson, an explanation or a replay would answer its questions.
    fragment_with(
        session,
        session.document.shared_lesson().is_none(),
        session.document.activity.default_period(),
    )
}

/// The part after the `#` of an embed's address, which opens neither an explanation nor a replay.
pub fn embedded_fragment(session: &Session) -> Result<String, String> {
    fragment_with(session, false, Period::WholeRun)
}

fn fragment_with(
    session: &Session,
    has_layers: bool,
    implied_period: Period,
) -> Result<String, String> {
    let (document, lesson) = (&session.document, session.document.shared_lesson());
    // Without the seed, the link cannot be used to look up the answers.
    if let Some(practice) = lesson.and_then(|it| it.practice.as_ref()) {
        return Ok(format!("practice={}", practice.set));
    }
    // A term of the glossary is shared as its run, at the moment on screen.
    let route = lesson.and_then(|_| document.activity.route());
    let route = route.filter(|route| !matches!(route, Route::Term(_)));
    let fragment = route.unwrap_or_else(|| Route::Run(Box::new(session.link()))).fragment()?;
    let implied = lesson.map(|it| StepView::of(&it.lesson, it.step));
    let (mode, view) =
        implied.map_or_else(|| (session.default_mode(), None), |it| (it.mode, it.tab));
    let mut screen = Screen::of_link(session, mode, view);
    screen.name_period(session, implied_period);
    if !has_layers {
        screen.layers = Layers::default();
    }
    let whole = format!("{fragment}{screen}");
    Ok(if whole.len() <= MAX_CHARACTERS { whole } else { fragment })
}

/// Says what is open in a session, and what a link to it does not open.
pub fn left_out(session: &Session, link: &str) -> Option<String> {
    let linked = Screen::parse(link).layers;
    let mut missing = Vec::new();
    for layer in session.layers() {
        match layer {
            Layer::Merge => missing.push("the merge"),
            Layer::Why if linked.why.is_none() => missing.push("the explanation"),
            Layer::Replay if linked.replay.is_none() => missing.push("the replay"),
            _ => {}
        }
    }
    let comparison = session.document.comparison.as_ref();
    if comparison.is_some_and(|other| other.variant.is_none()) {
        missing.push("the second branch");
    } else if comparison.is_some() && part(link, "compare").is_none() {
        missing.push("the comparison");
    }
    if missing.is_empty() {
        return None;
    }
    Some(format!("This link opens without {}.", english::listed(&missing)))
}

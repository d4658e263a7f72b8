//! The address of the page: which run or lesson it opens, and in which form.

use dynamo_sim::link::MAX_CHARACTERS;
use dynamo_sim::script::nearest;
use dynamo_words as say;

use crate::adapters::options::{options, with_options};
use crate::adapters::{files, library, package, practice_link, reload};
use crate::platform::location::{base, hash, is_embedded, parameter};
use crate::platform::progress;
use crate::run::course::study::Study;
use crate::run::document::route::Route;
use crate::run::selection::step_view::StepView;
use crate::run::session::{Action, Session};
use crate::run::storage::workspace::Workspace;
use crate::words;

/// The action for a hash, or for what is packaged with the page. `None` stands for free play.
pub fn asked(hash: &str) -> Option<Action> {
    let route = match hash.is_empty().then(package::packaged_lesson).flatten() {
        Some(set) if set.starts_with("#practice=") => Route::parse(&set)?,
        Some(text) => Ok(Route::Markdown(text.into(), 0)),
        None => Route::parse(hash)?,
    };
    route.map_or_else(|wrong| Some(Action::Fail(wrong)), opening)
}

fn opening(route: Route) -> Option<Action> {
    Some(match route {
        Route::Free => return None,
        Route::Page(tool) => Action::Tool(Some(tool)),
        Route::Chapter(chapter) => Action::Chapter(chapter),
        Route::Example(_, link) => Action::OpenLink(link?),
        Route::Run(link) => Action::OpenLink(link),
        Route::Lesson(name, step) => lesson(&name, step),
        Route::Markdown(text, step) => match files::opening(&text) {
            Ok(Action::Study(study, _)) => Action::Study(study, step),
            other => other.unwrap_or_else(|wrong| Action::Fail(say::link::not_opened(wrong))),
        },
        Route::Practice(set, step) => match practice_link::decode(&set) {
            Ok(study) => Action::Study(Box::new(study), step),
            Err(wrong) => Action::Fail(say::link::not_opened(wrong)),
        },
        Route::Term(name) => {
            let mut terms = dynamo_lessons::glossary().ok()?.into_iter();
            let term = terms.find(|term| words::slug(&term.name) == name)?;
            Action::Study(Box::new(Study::new(None, term.lesson())), 0)
        }
    })
}

fn lesson(name: &str, step: usize) -> Action {
    let Some(Ok(lesson)) = dynamo_lessons::named(name) else {
        let chapters = dynamo_lessons::syllabus();
        let names = chapters.iter().flat_map(|chapter| &chapter.lessons).map(|it| it.name.as_str());
        return Action::Fail(match nearest(name, names) {
            Some(near) => say::lesson::similar(name, near),
            None => say::lesson::unknown(name),
        });
    };
    Action::Study(Box::new(Study::new(Some(name.to_string()), lesson)), step)
}

/// The lesson to go on with. A first visit opens the tour.
fn home() -> Option<Action> {
    let is_plain = Form::of_the_address() == Form::Page && hash().is_empty();
    let (name, step) = is_plain.then(progress::current).flatten()?;
    Some(if progress::is_new() { Action::Tour } else { lesson(&name, step) })
}

/// The session that the page begins with, and the workspace that stores it.
pub fn session() -> (Session, Workspace) {
    let asked = asked(&hash()).or_else(home).into_iter();
    let begun = asked.fold(Session::default(), |session, action| session.begun_by(action));
    let (mut session, mut workspace) = (caught_up(begun), Workspace::new(library::open()));
    if Form::of_the_address() == Form::Page {
        session = reload::resumed(session, &mut workspace);
    }
    (workspace.commit(with_options(session, &hash())), workspace)
}

/// The tour at the step that the static page has reached; see `start.js`.
fn caught_up(mut session: Session) -> Session {
    let root = gloo_utils::document_element();
    let number = |name| root.get_attribute(name).and_then(|it| it.parse::<u32>().ok());
    let presses = number("data-presses").unwrap_or(0);
    // The first chapter has one prediction, and its other steps ignore the answer.
    let press = number("data-answer").map_or(Action::Next, |it| Action::Predict(it as usize));
    for _ in 0..presses {
        session = session.begun_by(press.clone());
    }
    let mut frames =
        0..if presses > 0 { u32::MAX } else { number("data-played").unwrap_or(0) / 20 };
    while session.player.is_playing() && frames.next().is_some() {
        session = session.reduce(if presses > 0 { Action::Still } else { Action::Tick(20.0) });
    }
    session
}

/// The form in which the page is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The whole playground.
    Page,
    /// The stage and its controls, for a frame in another page.
    Embed,
    /// Lessons for printing: `?print`.
    Paper,
}

impl Form {
    /// The form that the address asks for.
    pub fn of_the_address() -> Self {
        match () {
            () if is_embedded() => Form::Embed,
            () if parameter("print").is_some() => Form::Paper,
            () => Form::Page,
        }
    }
}

/// The address of the open lesson at its step, or that of the shown run.
pub fn of(session: &Session, form: Form) -> Result<String, String> {
    Ok(with_fragment(form, &fragment(session)?))
}

/// The part of that address after the `#`.
pub fn fragment(session: &Session) -> Result<String, String> {
    let (document, lesson) = (&session.document, session.document.shared_lesson());
    // Without the seed, the link cannot be used to look up the answers.
    if let Some(practice) = lesson.and_then(|it| it.practice.as_ref()) {
        return Ok(format!("practice={}", practice.set));
    }
    let route = lesson.and_then(|_| document.activity.route());
    let fragment = route.unwrap_or_else(|| Route::Run(Box::new(session.link()))).fragment()?;
    let implied = lesson.map(|it| StepView::of(&it.lesson, it.step));
    let (mode, view) =
        implied.map_or_else(|| (session.default_mode(), None), |it| (it.mode, it.tab));
    let whole = fragment.clone() + &options(session, mode, view);
    Ok(if whole.len() <= MAX_CHARACTERS { whole } else { fragment })
}

/// The URL of this page in a form, with a fragment.
pub fn with_fragment(form: Form, fragment: &str) -> String {
    let query = match form {
        Form::Page => "",
        Form::Embed => "?embed",
        Form::Paper => "?print",
    };
    format!("{}{query}#{fragment}", base())
}

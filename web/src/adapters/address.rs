//! The address of the page: which run or lesson it opens, and in which form.

use dynamo_lab::tune::Inputs;
use dynamo_sim::link::{BadLink, Link, MAX_CHARACTERS};
use dynamo_sim::script::nearest;
use dynamo_words as say;

use crate::adapters::{files, lesson_link, package, practice_link, reload};
use crate::kit::text::text;
use crate::platform::location::{base, hash, is_embedded, parameter};
use crate::platform::progress;
use crate::run::chapter::Chapter;
use crate::run::famous;
use crate::run::selection::Mode;
use crate::run::session::{Action, Session, Study};
use crate::run::step_view::StepView;
use crate::run::tab::Tab;
use crate::run::tool::Tool;
use crate::words;

/// A run of the gallery, optionally at a moment: `#open=the-write-that-survives&t=2s`.
fn of_the_gallery(hash: &str) -> Option<Action> {
    let fragment = hash.trim_start_matches('#');
    let name = fragment.split('&').find_map(|part| part.strip_prefix("open="))?;
    Some(match famous::named(name).and_then(|run| run.script().parse().ok()) {
        Some(script) => opened(Link::of(script, fragment)),
        None => {
            let names: Vec<_> = famous::RUNS.iter().map(|run| run.name).collect();
            Action::Fail(say::link::no_such_run(name, names.join(", ")))
        }
    })
}

fn opened(link: Result<Link, BadLink>) -> Action {
    match link {
        Ok(link) => Action::OpenLink(Box::new(link)),
        Err(wrong) => {
            let wrong = wrong.to_string();
            Action::Fail(say::link::not_opened(wrong))
        }
    }
}

/// A chapter of the guided path: `#chapter=scaling`.
fn of_the_guide(hash: &str) -> Option<Action> {
    let name = hash.split(['#', '&']).find_map(|part| part.strip_prefix("chapter="))?;
    let names = Chapter::ALL.map(Chapter::name).join(", ");
    let unknown =
        || Action::Fail(format!("There is no chapter “{}”. Choose one of: {names}.", text(name)));
    Some(Chapter::named(name).map_or_else(unknown, Action::Chapter))
}

/// The run of a term in the glossary: `#term=hint`.
fn of_the_glossary(hash: &str) -> Option<Action> {
    let name = hash.trim_start_matches('#').strip_prefix("term=")?;
    let terms = dynamo_lessons::glossary().unwrap_or_default();
    let term = terms.into_iter().find(|term| words::slug(&term.name) == name)?;
    Some(Action::Study(Box::new(Study::new(None, term.lesson())), 0))
}

/// A lesson by its name (`#lesson=gossip&step=3`) or in the URL (`#md=...`), a practice set, or what
/// is packaged with the page.
fn of_the_syllabus(hash: &str) -> Option<Action> {
    let part = |prefix: &str| hash.split(['#', '&']).find_map(|part| part.strip_prefix(prefix));
    let step = part("step=").and_then(|it| it.parse().ok()).unwrap_or(1_usize).saturating_sub(1);
    if let Some(study) = practice_link::decode(hash) {
        let open = |study| Action::Study(Box::new(study), step);
        return Some(study.map_or_else(|wrong| Action::Fail(say::link::not_opened(wrong)), open));
    }
    let text = match (part("lesson="), part("md=")) {
        (Some(name), _) => return Some(lesson(name, step)),
        (_, Some(packed)) => lesson_link::decode(packed).map_err(|wrong| wrong.to_string()),
        _ if hash.is_empty() => match package::packaged_lesson()? {
            set if set.starts_with("#practice=") => return of_the_syllabus(&set),
            text => Ok(text),
        },
        _ => return None,
    };
    Some(match text.and_then(|text| files::opening(&text).map_err(|wrong| wrong.to_string())) {
        Ok(Action::Study(study, _)) => Action::Study(study, step),
        Ok(script) => script,
        Err(wrong) => Action::Fail(say::link::not_opened(wrong)),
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

/// The lesson to go on with. On a first visit, that is the first one.
fn current_lesson() -> Option<Action> {
    let is_plain = Form::of_the_address() == Form::Page && hash().is_empty();
    let (name, step) = is_plain.then(progress::current).flatten()?;
    Some(lesson(&name, step))
}

/// The sections of the page, by their name in `#page=examples`.
const SECTIONS: [(&str, Tool); 5] = [
    ("lessons", Tool::Lessons),
    ("practice", Tool::Practice),
    ("glossary", Tool::Glossary),
    ("examples", Tool::Runs),
    ("laboratory", Tool::Laboratory),
];

/// The hash that opens a gallery or the laboratory.
pub(super) fn of_section(tool: Tool) -> Option<String> {
    SECTIONS.iter().find(|it| it.1 == tool).map(|(name, _)| format!("#page={name}"))
}

fn section(hash: &str) -> Option<Action> {
    let name = hash.strip_prefix("#page=")?;
    Some(match SECTIONS.iter().find(|it| it.0 == name) {
        Some((_, tool)) => Action::Tool(Some(*tool)),
        None => {
            let names = SECTIONS.map(|it| it.0).join(", ");
            Action::Fail(format!("There is no page “{}”. The pages are: {names}.", text(name)))
        }
    })
}

/// The hash that leads to a lesson at its step. That of a practice set leads to the same problems.
pub(super) fn of_step(study: &Study) -> Option<String> {
    match study.practice {
        Some(_) => Some(format!("#{}&step={}", study.id, study.step + 1)),
        None => Some(format!("#{}", of_lesson(study)?.ok()?)),
    }
}

/// "Choose N, R and W": `#tune&nodes=7&p99=80`. Its panel reads the inputs itself.
fn of_the_laboratory(hash: &str) -> Option<Action> {
    Some(match Inputs::from_fragment(hash)? {
        Ok(_) => Action::Tool(Some(Tool::Laboratory)),
        Err(wrong) => Action::Fail(say::link::not_opened(wrong)),
    })
}

/// The action for a hash; `None` if it names no run, lesson or table.
pub fn asked(hash: &str) -> Option<Action> {
    let lesson = || of_the_syllabus(hash).or_else(|| of_the_glossary(hash));
    let run = || of_the_gallery(hash).or_else(|| Link::read(hash).map(opened));
    section(hash)
        .or_else(|| of_the_laboratory(hash))
        .or_else(lesson)
        .or_else(|| of_the_guide(hash))
        .or_else(run)
}

/// The action that selects a live view by its name.
pub fn view(name: &str) -> Action {
    let names = || Tab::ALL.map(Tab::name).join(", ");
    let unknown = || Action::Fail(say::views::unknown(text(name), names()));
    Tab::named(name).map_or_else(unknown, Action::View)
}

/// The action that selects a mode of the stage by its name.
pub fn mode(name: &str) -> Action {
    let names = Mode::ALL.map(Mode::name).join(", ");
    let unknown =
        || Action::Fail(format!("There is no mode “{}”. Choose one of: {names}.", text(name)));
    Mode::named(name).map_or_else(unknown, Action::Mode)
}

/// The mode and the view that the URL selects: `#free&mode=keys&view=merkle`.
pub fn asked_view() -> impl Iterator<Item = Action> {
    let hash = hash();
    let part = |prefix: &str| hash.split(['#', '&']).find_map(|part| part.strip_prefix(prefix));
    [part("mode=").map(mode), part("view=").map(view)].into_iter().flatten()
}

/// The session that the page begins with.
pub fn session() -> Session {
    let asked = asked(&hash()).or_else(current_lesson).into_iter();
    let begun = asked.fold(Session::default(), |session, action| session.begun_by(action));
    asked_view().fold(reload::resumed(begun), |session, action| session.reduce(action))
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
    let fragment = match session.document.shared_lesson().and_then(of_lesson) {
        Some(lesson) => lesson?,
        None => session.link().fragment().map_err(say::link::too_long)?,
    };
    let implied = session.document.shared_lesson().map(|it| StepView::of(&it.lesson, it.step));
    let (mode, view) = (session.mode(), session.selection.view);
    let mut with_view = fragment.clone();
    if !fragment.starts_with("practice=") {
        if mode != implied.as_ref().map_or_else(|| session.default_mode(), |it| it.mode) {
            with_view += &format!("&mode={}", mode.name());
        }
        if let Some(view) = view.filter(|_| view != implied.and_then(|it| it.tab)) {
            with_view += &format!("&view={}", view.name());
        }
    }
    Ok(with_fragment(form, if with_view.len() <= MAX_CHARACTERS { &with_view } else { &fragment }))
}

/// The fragment that opens a lesson at its current step. A term of the glossary has none. That of a
/// practice set leads to other problems, so that it cannot be used to look up the answers.
fn of_lesson(study: &Study) -> Option<Result<String, String>> {
    if let Some(practice) = &study.practice {
        return Some(Ok(format!("practice={}", practice.set)));
    }
    let lesson = match &study.name {
        Some(name) => Ok(format!("lesson={name}")),
        None => lesson_link::encode(study.text.as_ref()?).map(|it| format!("md={it}")),
    };
    Some(lesson.map(|lesson| format!("{lesson}&step={}", study.step + 1)))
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

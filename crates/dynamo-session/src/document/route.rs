//! Parses and prints the part of an address after the `#`. `docs/formats.md` lists its forms.

use std::rc::Rc;

use dynamo_sim::history::link::{BadLink, Link, MAX_CHARACTERS, pack, unpack};

use crate::document::activity::Activity;
use crate::document::advice_page::AdvicePage;
use crate::tool::Tool;
use crate::tour::chapter::Chapter;
use crate::tour::examples::{Example, RUNS};
use crate::words::{link_not_opened, slug, unknown};

const PAGES: [(&str, Tool); 6] = [
    ("lessons", Tool::Lessons),
    ("practice", Tool::Practice),
    ("glossary", Tool::Glossary),
    // Lessons unfolds its examples at this address.
    ("examples", Tool::Lessons),
    ("work", Tool::Work),
    ("laboratory", Tool::Laboratory),
];

/// What an address opens. Steps count from 0.
#[derive(Clone, Debug, PartialEq)]
pub enum Route {
    /// The user's own run.
    Free,
    /// A gallery or the laboratory.
    Page(Tool),
    /// "Choose N, R and W" with its inputs.
    Advice(Rc<AdvicePage>),
    /// The start of a chapter.
    Chapter(Chapter),
    /// An example, and the link with its bookmark if the address was parsed.
    Example(Example, Option<Box<Link>>),
    /// A script.
    Run(Box<Link>),
    /// A built-in lesson by its name, at a step.
    Lesson(String, usize),
    /// A custom lesson by its text, at a step.
    Markdown(Rc<str>, usize),
    /// A practice set by its parameters, at a step.
    Practice(Rc<str>, usize),
    /// A term of the glossary.
    Term(String),
}

/// The value of a parameter.
pub fn part<'a>(hash: &'a str, name: &str) -> Option<&'a str> {
    hash.split(['#', '&']).find_map(|it| it.strip_prefix(name)?.strip_prefix('='))
}

impl Route {
    /// The route of a hash, or `None` if it names nothing.
    pub fn parse(hash: &str) -> Option<Result<Route, String>> {
        // A link's bookmark has a time, and the end is known only once the run is open.
        let parts = hash.trim_start_matches('#').split('&');
        let parts: Vec<&str> = parts.filter(|part| !part.eq_ignore_ascii_case("t=end")).collect();
        let fragment = &*parts.join("&");
        let part = |name| part(fragment, name);
        let step = part("step").and_then(|it| it.parse().ok()).unwrap_or(1_usize).saturating_sub(1);
        let boxed = |link: Result<Link, BadLink>| link.map(Box::new).map_err(link_not_opened);
        Some(if let Some(name) = part("page") {
            let page = PAGES.iter().find(|it| it.0 == name).map(|it| Route::Page(it.1));
            page.ok_or_else(|| unknown("page", name, &PAGES.map(|it| it.0)))
        } else if let Some(page) = AdvicePage::parse(fragment) {
            page.map(|page| Route::Advice(Rc::new(page))).map_err(link_not_opened)
        } else if part("practice").is_some() || fragment.split('&').any(|it| it == "practice") {
            Ok(Route::Practice(fragment.into(), step))
        } else if let Some(name) = part("lesson") {
            Ok(Route::Lesson(name.into(), step))
        } else if let Some(packed) = part("md") {
            markdown(packed).map(|it| Route::Markdown(it.into(), step)).map_err(link_not_opened)
        } else if let Some(name) = part("term") {
            Ok(Route::Term(name.into()))
        } else if let Some(name) = part("chapter").filter(|_| part("run").is_none()) {
            let chapter = Chapter::named(name).map(Route::Chapter);
            chapter.ok_or_else(|| {
                unknown("chapter", name, &Chapter::all().map(Chapter::name).collect::<Vec<_>>())
            })
        } else if let Some(name) = part("open") {
            match RUNS.into_iter().find(|it| it.name == name) {
                Some(it) => boxed(Link::of(it.script().parse().ok()?, fragment))
                    .map(|link| Route::Example(it, Some(link))),
                None => Err(format!(
                    "There is no example “{name}”. Available examples: {}.",
                    RUNS.map(|it| it.name).join(", ")
                )),
            }
        } else if let Some(link) = Link::read(fragment) {
            boxed(link).map(Route::Run)
        } else {
            return ["", "free"].contains(&fragment.split('&').next()?).then_some(Ok(Route::Free));
        })
    }

    /// The text after the `#`. Fails if it is too long.
    pub fn fragment(&self) -> Result<String, String> {
        Ok(match self {
            Route::Free => "free".into(),
            Route::Page(tool) => {
                format!("page={}", PAGES.iter().find(|it| it.1 == *tool).map_or("", |it| it.0))
            }
            Route::Advice(page) => page.fragment(),
            Route::Chapter(chapter) => format!("chapter={}", chapter.name()),
            Route::Example(example, _) => format!("open={}", example.name),
            Route::Run(link) => {
                link.fragment().map_err(|long| format!("Cannot create a link: {long}."))?
            }
            Route::Lesson(name, step) => format!("lesson={name}&step={}", step + 1),
            Route::Markdown(text, step) => match format!("1.{}", pack(text)) {
                it if it.len() <= MAX_CHARACTERS => format!("md={it}&step={}", step + 1),
                it => {
                    return Err(format!(
                        "This lesson is too long for a link: it needs {} characters, and the \
                         limit is {MAX_CHARACTERS}. Use Share to download it as an HTML file.",
                        it.len()
                    ));
                }
            },
            Route::Practice(set, step) => format!("{set}&step={}", step + 1),
            Route::Term(name) => format!("term={name}"),
        })
    }
}

impl Activity {
    /// The route that opens it, without what the user has done there.
    pub fn route(&self) -> Option<Route> {
        Some(match self {
            // A reload of a sandbox restores what the reader has done, and not the step.
            Activity::Own | Activity::Sandbox(_) => Route::Free,
            Activity::Chapter(chapter, _) => Route::Chapter(*chapter),
            Activity::Example(it) if RUNS.contains(it) => Route::Example(*it, None),
            Activity::Lesson(it) if it.practice.is_some() => {
                Route::Practice(it.id.clone(), it.step)
            }
            Activity::Lesson(study) => match (&study.name, &study.text) {
                (Some(name), _) => Route::Lesson(name.clone(), study.step),
                (None, Some(text)) => Route::Markdown(text.clone(), study.step),
                (None, None) => Route::Term(slug(&study.lesson.title)),
            },
            Activity::Example(_) | Activity::Opened => return None,
        })
    }
}

fn markdown(value: &str) -> Result<String, BadLink> {
    if value.len() > MAX_CHARACTERS {
        return Err(BadLink::TooLong(value.len()));
    }
    let packed = value.strip_prefix("1.").ok_or(BadLink::Damaged)?;
    // `TooLarge` would describe a script, and the page never links to an oversized lesson.
    unpack(packed, dynamo_lessons::MAX_BYTES).or(Err(BadLink::Damaged))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_fits_in_a_link_and_a_truncated_link_is_rejected() {
        for entry in dynamo_lessons::syllabus().iter().flat_map(|it| &it.lessons) {
            let route = Route::Markdown(dynamo_lessons::source(&entry.name).unwrap().into(), 2);
            let link = route.fragment().unwrap();
            assert_eq!(Route::parse(&link), Some(Ok(route)));
            assert!(Route::parse(&link[..link.len() - 15]).unwrap().is_err());
        }
        let oversized = Route::Markdown("a".repeat(1_000_000).into(), 0).fragment().unwrap();
        assert!(Route::parse(&oversized).unwrap().is_err());
    }
}

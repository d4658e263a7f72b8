//! Every lesson plays to its end and says what the engine does.

mod claims;
mod goals;
mod markdown;
mod practice;
mod quizzes;
mod released;
mod results;
mod slips;

use std::fs;
use std::path::{Path, PathBuf};

use dynamo_lessons::{Lesson, Problem, glossary, problems, read_glossary, syllabus, term, terms};
use dynamo_sim::{Run, Script};

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")
}

fn source(name: &str) -> String {
    fs::read_to_string(folder().join(format!("{name}.md"))).expect(name)
}

fn lesson(name: &str) -> Lesson {
    source(name).parse().expect(name)
}

fn all_lessons() -> impl Iterator<Item = (String, Lesson)> {
    let entries = syllabus().into_iter().flat_map(|chapter| chapter.lessons);
    entries.map(|entry| (entry.name.clone(), lesson(&entry.name)))
}

/// Runs a script with further actions, written as `2s crash n1; 3s restart n1`.
fn run_with(script: &Script, actions: &str) -> Run {
    let lines: String = actions.split_terminator(';').map(|it| format!("\nat {it}")).collect();
    let text = script.to_string().replace("\nuntil", &format!("{lines}\nuntil"));
    Run::new(text.parse().expect(actions))
}

/// Files are read here, so that a writer needs no new build: `LESSON=name` tries one alone.
#[test]
fn every_lesson_is_borne_out_by_its_run() {
    let only = std::env::var("LESSON").ok();
    let exists = |name: &String| folder().join(format!("{name}.md")).is_file();
    assert!(only.iter().all(exists), "Set LESSON to a lesson's file name, without `.md`.");
    let mut wrong = Vec::new();
    let glossary = fs::read_to_string(folder().join("glossary.md")).expect("a glossary");
    let known = read_glossary(&glossary).unwrap_or_else(|wrong| panic!("glossary.md:{wrong}"));
    for term in &known {
        let run = Run::new(term.script.clone());
        if term.event.first(run.trace(), 0).is_none() {
            wrong.push(format!("glossary.md: the run of {} never shows it", term.name));
        }
    }
    for entry in fs::read_dir(folder()).expect("lessons") {
        let path = entry.expect("a file").path();
        let name = path.file_stem().and_then(|name| name.to_str()).unwrap_or_default().to_string();
        if ["README", "glossary"].contains(&&*name) || only.as_ref().is_some_and(|it| *it != name) {
            continue;
        }
        let text = fs::read_to_string(&path).expect("a text");
        let found = match text.parse::<Lesson>() {
            Ok(lesson) => {
                let is_unknown = |term: &String| known.iter().all(|it| !it.is(term));
                let unknown = terms(&lesson).into_iter().filter(|(_, term)| is_unknown(term));
                let unknown = unknown.map(|(line, term)| Problem {
                    line,
                    text: format!("**{term}** is not in the glossary; use *italics* for emphasis"),
                });
                problems(&lesson).into_iter().chain(unknown).collect()
            }
            Err(problem) => vec![problem],
        };
        wrong.extend(found.into_iter().map(|it| format!("{name}.md:{}: {}", it.line, it.text)));
    }
    assert!(wrong.is_empty(), "\n{}\n", wrong.join("\n"));
}

#[test]
fn the_manuals_lesson_is_complete_and_can_be_solved() {
    let page = include_str!("../../../../docs/lessons.md");
    let block = page.split("````").nth(1).and_then(|block| block.strip_prefix("markdown"));
    let text = block.expect("an example").trim_start();
    let lesson: Lesson = text.parse().expect("a lesson");
    assert_eq!(problems(&lesson), []);
    assert_eq!(dynamo_lessons::warnings(text), []);
    assert_eq!(lesson.steps.len(), 2);
}

#[test]
fn the_syllabus_has_every_lesson_once_under_its_title() {
    let entries: Vec<_> = syllabus().into_iter().flat_map(|chapter| chapter.lessons).collect();
    for entry in &entries {
        let lesson = dynamo_lessons::named(&entry.name).unwrap_or_else(|| panic!("{}", entry.name));
        assert_eq!(lesson.expect("a lesson").title, entry.title);
        assert!(!entry.aim.is_empty(), "{}: an aim", entry.name);
    }
    let files = fs::read_dir(folder()).expect("lessons").count();
    let others = fs::read_dir(folder()).expect("lessons").flatten();
    let others = others.filter(|file| {
        ["README.md", "glossary.md"].contains(&&*file.file_name().to_string_lossy())
    });
    assert_eq!(entries.len(), files - others.count());
}

#[test]
fn a_word_of_a_text_leads_to_its_term() {
    for known in glossary().expect("a glossary") {
        for word in [known.name.clone(), known.name.to_uppercase(), format!("{}s", known.name)] {
            assert_eq!(term(&word).as_ref(), Some(&known), "{word}");
            assert!(syllabus::is_term(&word), "{word}");
        }
    }
    assert_eq!(term("customer"), None);
    assert!(!syllabus::is_term("customer"));
}

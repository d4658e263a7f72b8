//! Makes the entry of a document: what the list says about it, and whether it is kept for good.

use dynamo_lessons::{Act, Lesson};
use dynamo_scene::steps::notes::Note;
use dynamo_sim::{Place, Saved, Tree};

use super::{Content, Entry, Kind, revision};
use crate::run::course::outline::Role;
use crate::run::document::activity::Activity;
use crate::run::session::Session;

/// A run without a title is named after so many steps.
const NAMING_STEPS: usize = 5;

/// The counts that are not 0, as in "Lesson · 5 steps, 1 exercise".
fn details(kind: &str, counts: &[(usize, &str)]) -> String {
    let mut text = kind.to_string();
    for (index, (count, noun)) in counts.iter().filter(|it| it.0 > 0).enumerate() {
        let plural = if noun.ends_with("ch") { "es" } else { "s" };
        text += if index == 0 { " · " } else { ", " };
        text += &format!("{count} {noun}{}", if *count == 1 { "" } else { plural });
    }
    text
}

/// Whether a run has a title, caption or question that does not come from the playground.
fn has_own_text(tree: &Tree, activity: &Activity) -> bool {
    let chapter = activity.chapter().map(|it| format!("# {}", it.title()));
    let lesson = if let Activity::Sandbox(it) = activity {
        Some(it.lesson.script.to_string())
    } else {
        None
    };
    let given =
        activity.example().map(|it| it.script().into()).or(chapter).or(lesson).unwrap_or_default();
    let is_look = |(_, note): (_, Note)| note.text.is_empty() && note.question.is_empty();
    let trunk = tree.trunk();
    let lines = tree.branches().iter().flat_map(|it| &it.lines).chain(&trunk.lines);
    let notes =
        lines.flat_map(|it| &it.comments).filter(|it| !Note::parse(it).is_some_and(is_look));
    notes.chain(&trunk.about).chain(&trunk.closing).any(|text| given.lines().all(|it| it != text))
}

impl Entry {
    /// The entry of the open document.
    pub fn of(session: &Session) -> Entry {
        let document = &session.document;
        if let Some(study) = document.custom_lesson() {
            return Entry::of_lesson(study.source().unwrap_or_default(), &study.lesson);
        }
        let steps = document.own_run().index().steps.all();
        let mut labels = steps.iter().map(|it| it.label.to_string());
        let entry = Entry::of_run(session.autosave(), &document.activity, &mut labels);
        let items =
            if entry.text.contains(" part=") { session.outline().items } else { Vec::new() };
        let count = |role| items.iter().filter(|it| it.question.role == role).count();
        let (predictions, exercises) = (count(Role::Predict), count(Role::Exercise));
        let branches = document.tree.branches().len();
        let counts = [
            (steps.len(), "step"),
            (predictions, "prediction"),
            (exercises, "exercise"),
            (branches, "branch"),
        ];
        Entry {
            details: details(if predictions + exercises > 0 { "Lesson" } else { "Run" }, &counts),
            ..entry
        }
    }

    /// The entry of a file, which is not simulated for it.
    pub fn of_file(text: &str) -> Entry {
        let unreadable = Entry::unreadable(text);
        match unreadable.content() {
            Ok(Content::Lesson(lesson)) => Entry::of_lesson(text, &lesson),
            Ok(Content::Run(saved)) => {
                let activity = Some(Activity::of(&saved)).filter(|it| *it != Activity::Opened);
                let (lines, branches) = (saved.script().lines, saved.tree.branches().len());
                let kind = if text.contains(" part=") { "Lesson" } else { "Run" };
                let details = details(kind, &[(lines.len(), "command"), (branches, "branch")]);
                let mut labels =
                    lines.iter().map(|it| it.command.to_string().chars().take(30).collect());
                let entry = Entry::of_run(*saved, &activity.unwrap_or(Activity::Own), &mut labels);
                Entry { details, text: text.into(), ..entry }
            }
            Err(_) => unreadable,
        }
    }

    /// The entry of a text that was typed and not applied.
    pub fn of_draft(text: &str) -> Entry {
        let title =
            text.lines().take(2).find_map(|it| it.strip_prefix("# ")).unwrap_or("Untitled").into();
        Entry {
            kind: Kind::Draft,
            title,
            details: "Draft, not applied".into(),
            ..Entry::unreadable(text)
        }
    }

    fn of_lesson(text: &str, lesson: &Lesson) -> Entry {
        let exercises = lesson.steps.iter().filter(|it| matches!(it.act, Act::Goal(_))).count();
        let details =
            details("Lesson in Markdown", &[(lesson.steps.len(), "step"), (exercises, "exercise")]);
        Entry { title: lesson.title.clone(), details, ..Entry::unreadable(text) }
    }

    fn of_run(
        saved: Saved,
        activity: &Activity,
        labels: &mut dyn Iterator<Item = String>,
    ) -> Entry {
        let mut first: Vec<_> = (&mut *labels).take(NAMING_STEPS).collect();
        first.extend(labels.next().map(|_| "…".into()));
        let title = match saved.tree.trunk().title().filter(|it| !it.is_empty()) {
            Some(title) => title.into(),
            None if first.is_empty() => "Empty cluster".into(),
            None => first.join(", "),
        };
        let is_own = *activity == Activity::Own;
        Entry {
            title,
            changed: 0,
            kind: if is_own { Kind::Own } else { Kind::Copy },
            is_kept: has_own_text(&saved.tree, activity),
            is_begun: is_own || saved.tree.is_begun(),
            remark: String::new(),
            details: String::new(),
            text: saved.to_string(),
            revision: revision(
                &Saved { shown: Place::Trunk, bookmark: None, recorded: None, ..saved }.to_string(),
            ),
        }
    }
}

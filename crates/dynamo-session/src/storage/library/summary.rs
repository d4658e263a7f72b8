//! Makes the entry of a document: what the list says about it, and whether it has a text of the user's.

use dynamo_explain::steps::{RunStep, lines};
use dynamo_lessons::{Act, Lesson};
use dynamo_scene::stage::fitted;
use dynamo_sim::history::{BranchTree, Place, Saved};
use dynamo_sim::script::OperationKind;
use dynamo_sim::{Command, Script, Setup, english};

use super::{Content, DocumentKind, StoredDocument, revision};
use crate::course::outline::{StepRole, graded};
use crate::document::activity::Activity;
use crate::session::Session;
use crate::tour::chapter::free_play;
use crate::trace::shared::SharedRun;

/// A run without a title is named after so many steps.
const NAMING_STEPS: usize = 5;
/// The width of a key or a value in such a name, in ems.
const NAMING_WIDTH: f64 = 14.0;

/// The title of a run without steps.
const EMPTY: &str = "Empty cluster";

/// Whether a run is as New cluster makes it in one data centre, with any number of nodes.
pub(crate) fn is_untouched(tree: &BranchTree) -> bool {
    let script = tree.trunk();
    let has_content = !script.lines.is_empty() || !tree.branches().is_empty();
    let has_text = !script.about.is_empty() || !script.closing.is_empty();
    !has_content && !has_text && script.setup == Setup { nodes: script.setup.nodes, ..free_play() }
}

/// The title of a run that has nothing but its settings: "Empty cluster with nodes=7 seed=3".
fn empty_title(script: &Script) -> String {
    let default = Script::new(free_play()).to_string();
    let own = Script::new(script.setup.clone()).to_string();
    let is_changed = |word: &&str| default.split_whitespace().all(|known| known != *word);
    let changed: Vec<&str> = own.split_whitespace().filter(is_changed).take(NAMING_STEPS).collect();
    if changed.is_empty() { EMPTY.into() } else { format!("{EMPTY} with {}", changed.join(" ")) }
}

/// A count with its noun in the singular and the plural.
type Count = (usize, &'static str, &'static str);

/// The counts that are not 0, as in "Lesson · 5 steps, 1 exercise".
fn details(kind: &str, counts: &[Count]) -> String {
    let mut text = kind.to_string();
    for (index, (count, one, several)) in counts.iter().filter(|it| it.0 > 0).enumerate() {
        text += if index == 0 { " · " } else { ", " };
        text += &english::counted_as(*count, one, several);
    }
    text
}

/// The names of the steps, with their values and each new key: `put cart “milk”`.
fn labels(shared: &SharedRun) -> Vec<String> {
    let (run, mut key) = (shared.get(), None);
    let short = |text: &str| fitted(text, 1.0, NAMING_WIDTH);
    let label = |step: &RunStep| {
        let mut label = step.label.clone();
        let first = lines(run.trace(), step).next().map(|it| &run.script().lines[it].command);
        if let Some(Command::Operation(it)) = first {
            if key.replace(it.key.clone()).as_ref() != Some(&it.key) {
                label += &format!(" {}", short(it.key.as_str()));
            }
            if let OperationKind::Put { value: Some(value), .. } = &it.kind {
                label += &format!(" “{}”", short(value.as_str()));
            }
        }
        label
    };
    shared.index().steps.all().iter().take(NAMING_STEPS + 1).map(label).collect()
}

impl StoredDocument {
    /// The entry of the open document.
    pub fn of(session: &Session) -> StoredDocument {
        let document = &session.document;
        if let Some(study) = document.custom_lesson() {
            return StoredDocument::of_lesson(study.source().unwrap_or_default(), &study.lesson);
        }
        let steps = document.run.index().steps.all();
        let mut labels = labels(&document.run).into_iter();
        let entry = StoredDocument::of_run(session.autosave(), &document.activity, &mut labels);
        let items = if entry.text.contains(" part=") {
            session.document.outline().items
        } else {
            Vec::new()
        };
        let count = |role| items.iter().filter(|it| it.question.role == role).count();
        let (predictions, exercises) = (count(StepRole::Predict), count(StepRole::Exercise));
        let questions = graded::read(document.tree.trunk()).len();
        let branches = document.tree.branches().len();
        let counts = [
            (steps.len(), "step", "steps"),
            (predictions, "prediction", "predictions"),
            (exercises, "exercise", "exercises"),
            (questions, "graded question", "graded questions"),
            (branches, "branch", "branches"),
        ];
        let kind = if predictions + exercises + questions > 0 { "Lesson" } else { "Run" };
        StoredDocument { details: details(kind, &counts), ..entry }
    }

    /// The entry of a file, which is not simulated for it.
    pub(crate) fn of_file(text: &str) -> StoredDocument {
        let unreadable = StoredDocument::unreadable(text);
        match unreadable.content() {
            Ok(Content::Lesson(lesson)) => StoredDocument::of_lesson(text, &lesson),
            Ok(Content::Run(saved)) => {
                let activity = Some(Activity::of(&saved)).filter(|it| *it != Activity::Opened);
                let (lines, branches) = (saved.script().lines, saved.tree.branches().len());
                let kind = if text.contains(" part=") { "Lesson" } else { "Run" };
                let details = details(
                    kind,
                    &[(lines.len(), "command", "commands"), (branches, "branch", "branches")],
                );
                let mut labels =
                    lines.iter().map(|it| it.command.to_string().chars().take(30).collect());
                let entry =
                    StoredDocument::of_run(*saved, &activity.unwrap_or(Activity::Own), &mut labels);
                StoredDocument { details, text: text.into(), ..entry }
            }
            Err(_) => unreadable,
        }
    }

    /// Whether it holds an untouched cluster, which versions 0.2.x could store.
    pub(in crate::storage) fn is_untouched(&self) -> bool {
        self.title == EMPTY
            && matches!(self.content(), Ok(Content::Run(saved)) if is_untouched(&saved.tree))
    }

    /// The entry of a text that was typed and not applied.
    pub fn of_draft(text: &str) -> StoredDocument {
        let title =
            text.lines().take(2).find_map(|it| it.strip_prefix("# ")).unwrap_or("Untitled").into();
        StoredDocument {
            kind: DocumentKind::Draft,
            title,
            details: "Draft, not applied".into(),
            ..StoredDocument::unreadable(text)
        }
    }

    fn of_lesson(text: &str, lesson: &Lesson) -> StoredDocument {
        let exercises = lesson.steps.iter().filter(|it| matches!(it.act, Act::Goal(_))).count();
        let details = details(
            "Lesson in Markdown",
            &[(lesson.steps.len(), "step", "steps"), (exercises, "exercise", "exercises")],
        );
        StoredDocument { title: lesson.title.clone(), details, ..StoredDocument::unreadable(text) }
    }

    fn of_run(
        saved: Saved,
        activity: &Activity,
        labels: &mut dyn Iterator<Item = String>,
    ) -> StoredDocument {
        let mut first: Vec<_> = (&mut *labels).take(NAMING_STEPS).collect();
        first.extend(labels.next().map(|_| "…".into()));
        let title = match saved.tree.trunk().title().filter(|it| !it.is_empty()) {
            Some(title) => title.into(),
            None if first.is_empty() => empty_title(saved.tree.trunk()),
            None => first.join(", "),
        };
        let is_own = *activity == Activity::Own;
        StoredDocument {
            title,
            changed: 0,
            kind: if is_own { DocumentKind::Own } else { DocumentKind::Copy },
            is_kept: activity.has_own_text(&saved.tree),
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

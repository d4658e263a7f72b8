//! What is open. `route.rs` gives it an address.

use dynamo_explain::steps::notes::Note;
use dynamo_lab::health::period::Period;
use dynamo_sim::Script;
use dynamo_sim::history::{BranchTree, Saved};

use crate::course::study::Study;
use crate::selection::arrangement::Arrangement;
use crate::tour::chapter::Chapter;
use crate::tour::examples;
use crate::tour::examples::{Example, Staging, has_own_title};

/// What the open run is part of.
#[derive(Clone, Debug, PartialEq)]
pub enum Activity {
    /// Free play with the user's own run.
    Own,
    /// A chapter of the tour, and the example that it has opened.
    Chapter(Chapter, Option<Example>),
    /// An example.
    Example(Example),
    /// A lesson, a practice set or a term of the glossary.
    Lesson(Study),
    /// A lesson's run with all controls. The reader can return to the text.
    Sandbox(Study),
    /// Any other run, such as that of a link or a file.
    Opened,
}

impl Activity {
    /// The activity of a run that comes from outside.
    pub fn of(saved: &Saved) -> Activity {
        let script = saved.tree.trunk();
        match Chapter::of(script).filter(|_| saved.bookmark.is_some() && !has_own_title(script)) {
            Some(chapter) => Activity::Chapter(chapter, None),
            None => examples::of(script).map_or(Activity::Opened, Activity::Example),
        }
    }

    /// Released files name their chapter or example only by its title. If the user gives such a
    /// title to another run, it is written with `##`, and then decides nothing.
    pub(crate) fn mark_title(&self, script: &mut Script) {
        let is_other =
            |it: Example| script.title() == Some(it.title()) && self.example() != Some(it);
        let is_taken = examples::of(script).is_some_and(is_other)
            || Chapter::of(script).is_some_and(|it| self.chapter() != Some(it));
        if is_taken && !has_own_title(script) {
            script.about[0].insert(0, '#');
        }
    }

    /// Whether a run has a title, caption or question that does not come from the playground.
    pub fn has_own_text(&self, tree: &BranchTree) -> bool {
        let given = match (self, self.example()) {
            (_, Some(example)) => example.script().into(),
            (Activity::Chapter(chapter, _), _) => format!("# {}", chapter.title()),
            (Activity::Sandbox(study), _) => study.lesson.script.to_string(),
            _ => String::new(),
        };
        let is_arrangement =
            |(_, note): (_, Note)| note.text.is_empty() && note.question.is_empty();
        let trunk = tree.trunk();
        let lines = tree.branches().iter().flat_map(|it| &it.lines).chain(&trunk.lines);
        let notes = lines
            .flat_map(|it| &it.comments)
            .filter(|it| !Note::parse(it).is_some_and(is_arrangement));
        notes
            .chain(&trunk.about)
            .chain(&trunk.closing)
            .any(|text| given.lines().all(|it| it != text) && !examples::is_former_comment(text))
    }

    /// The open chapter.
    pub fn chapter(&self) -> Option<Chapter> {
        if let Activity::Chapter(chapter, _) = self { Some(*chapter) } else { None }
    }

    /// The open example.
    pub fn example(&self) -> Option<Example> {
        match self {
            Activity::Example(example) | Activity::Chapter(_, Some(example)) => Some(*example),
            _ => None,
        }
    }

    /// How that example is presented.
    pub fn staging(&self) -> Option<Staging> {
        self.example()?.staging
    }

    /// The period that the page counts until one is chosen. Built-in texts quote the figures of the
    /// whole run.
    pub(crate) fn default_period(&self) -> Period {
        match self {
            Activity::Own | Activity::Opened | Activity::Sandbox(_) => Period::Latest,
            Activity::Chapter(..) | Activity::Example(_) | Activity::Lesson(_) => Period::WholeRun,
        }
    }

    /// The mode and the view of the steps that remember none.
    pub fn base_arrangement(&self) -> Arrangement {
        let chapter = self.chapter().map(|it| it.row().mode);
        Arrangement::of(
            self.staging().map(|it| it.arrangement.mode).or(chapter).unwrap_or_default(),
        )
    }
}

/// Whether an author has written a caption for some line.
pub fn is_captioned(script: &Script) -> bool {
    let comments = script.lines.iter().flat_map(|line| &line.comments);
    comments.filter_map(|comment| Note::parse(comment)).any(|(_, note)| !note.text.is_empty())
}

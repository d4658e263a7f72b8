//! The document: the open script with its branches, and the lesson that it belongs to.

use std::rc::Rc;

use dynamo_lab::health::variant::Variant;
use dynamo_sim::{Place, Tree};
use dynamo_words as say;

use crate::run::activity::Activity;
use crate::run::shared::SharedRun;
use crate::run::study::Study;

/// What the user has opened and changed. Undo restores it.
#[derive(Clone, Debug, PartialEq)]
pub struct Document {
    /// The script with its branches.
    pub tree: Rc<Tree>,
    /// The branch that is shown.
    pub place: Place,
    /// The run of that branch.
    pub run: SharedRun,
    /// The second run, if two runs are compared.
    pub comparison: Option<Comparison>,
    /// What the run is part of.
    pub activity: Activity,
    /// Identifies the opened script, so that forms know when to reset.
    pub opened: u32,
}

/// The second run of a comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// Its branch. That is the shown one until the next command starts a new branch.
    pub place: Place,
    /// The run of that branch.
    pub run: SharedRun,
    /// Whether it is drawn before the shown run.
    pub is_first: bool,
    /// The changed setting, if the two are the same branch with different settings. Commands then
    /// go to both, and the changed run is shown only while one of its requests is explained.
    pub variant: Option<Variant>,
}

impl Document {
    /// The title of the run. The title of a branch says that the run was changed.
    pub fn title(&self) -> Option<String> {
        let own = self.tree.trunk().title()?;
        Some(match self.place {
            Place::Trunk => own.to_string(),
            Place::Branch(_) => say::page::changed(own),
        })
    }

    /// The open lesson, even if its text is put aside.
    pub fn study(&self) -> Option<&Study> {
        let (Activity::Lesson(study) | Activity::Sandbox(study)) = &self.activity else {
            return None;
        };
        Some(study)
    }

    /// Whether the reader follows the text of a lesson.
    pub fn is_lesson(&self) -> bool {
        matches!(self.activity, Activity::Lesson(_))
    }

    /// The open lesson, unless the reader is in free play or on a branch.
    pub fn lesson(&self) -> Option<&Study> {
        self.study().filter(|_| self.is_lesson() && self.place == Place::Trunk)
    }

    /// The open lesson if it exists only as text, which must not be lost on a branch either.
    pub fn custom_lesson(&self) -> Option<&Study> {
        self.study().filter(|study| self.is_lesson() && study.text.is_some())
    }

    /// The lesson that a link opens in place of the run.
    pub fn shared_lesson(&self) -> Option<&Study> {
        self.custom_lesson().or(self.lesson())
    }

    /// Whether the next command starts a branch, so that the two compared runs differ.
    pub fn is_about_to_fork(&self) -> bool {
        self.comparison.as_ref().is_some_and(|it| it.place == self.place && it.variant.is_none())
    }

    /// The variant, if its run is shown in place of the script's.
    pub fn shown_variant(&self) -> Option<Variant> {
        self.comparison.as_ref().filter(|it| it.is_first)?.variant
    }

    /// The names of the script's run and of its variant, if the two are compared.
    pub fn variant_names(&self) -> Option<[String; 2]> {
        let variant = self.comparison.as_ref()?.variant?;
        let own = variant.in_script(self.own_run().get().script());
        Some([own.map_or(say::health::THIS_RUN.into(), Variant::name), variant.name()])
    }

    /// The run of the script, even while a variant is shown.
    pub fn own_run(&self) -> &SharedRun {
        let other = self.comparison.as_ref().filter(|_| self.shown_variant().is_some());
        other.map_or(&self.run, |it| &it.run)
    }

    /// Whether the end is part of a prepared script, so that playback pauses there under traffic.
    pub fn has_planned_end(&self) -> bool {
        let script = self.tree.trunk();
        self.place == Place::Trunk && script.until.is_some() && script.title().is_some()
    }
}

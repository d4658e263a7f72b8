//! The document: the open script with its branches, and the lesson that it belongs to.
//! [`Document::apply`] is the only way to change its script, so the runs always match the tree.

pub mod activity;
pub mod advice_page;
mod branching;
mod comparison;
mod difference;
mod edit;
pub(crate) mod file;
pub(crate) mod labels;
mod order;
mod postponing;
pub(crate) mod reading;
pub(crate) mod rearrange;
pub mod replay;
pub(crate) mod revision;
pub mod route;
mod shelved;
mod solutions;
pub mod step_ids;
pub mod unapplied;

use std::ops::Deref;
use std::rc::Rc;

use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::{Command, Time};

use crate::commands::what_if::WhatIf;
use crate::course::exercise::Exercise;
use crate::course::outline::Outline;
use crate::course::study::Study;
use crate::document::activity::Activity;
use crate::trace::shared::{SharedRun, WORK_BEFORE_SHOWING};
pub(crate) use comparison::Comparison;
pub use comparison::Side;
pub(crate) use edit::Edit;
use labels::Labelling;
pub(crate) use shelved::Shelved;
use step_ids::StepIds;
use unapplied::Unapplied;

/// What the user has opened and changed. Undo restores it.
#[derive(Clone, Debug, PartialEq)]
pub struct Document(Contents);

/// The parts of a document, which it lends for reading only.
#[derive(Clone, Debug, PartialEq)]
pub struct Contents<Run = SharedRun, Other = Comparison> {
    /// The script with its branches.
    pub tree: Rc<BranchTree>,
    /// The branch that is shown.
    pub place: Place,
    /// The run of the shown branch, and never a variant of it: this is what is stored and graded.
    pub run: Run,
    /// The second run, if two runs are compared.
    pub comparison: Option<Other>,
    /// What the run is part of.
    pub activity: Activity,
    /// Identifies the opened script, so that forms know when to reset.
    pub opened: u32,
    /// Whether the user has changed the script.
    pub is_edited: bool,
    /// Which document this is a state of.
    pub identity: Identity,
    /// The labels that named its versions when it was opened.
    labelling: Rc<Labelling>,
    /// The identity of its steps.
    step_ids: Rc<StepIds>,
    /// The changes of its steps that are typed, but not applied.
    unapplied: Unapplied,
}

/// Names a document for as long as the page is loaded. The workspace knows its stored ID and revision.
pub type Handle = u32;

/// Which document is open, and whose it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// It stays the same through every edit.
    pub handle: Handle,
    /// Whether it is the user's work, which is stored.
    pub is_work: bool,
    /// The list of steps that this lesson was made from, if its author is trying it.
    pub trial_of: Option<Handle>,
    /// Whether the user has the source of this lesson, and not only the students' link.
    pub has_source: bool,
    /// Whether it is a copy for presenting, which no change makes the user's work.
    pub is_presented: bool,
    /// The copy of a slide that it is, or that it has replaced as a new cluster.
    pub slide: Option<Handle>,
}

impl Identity {
    /// A document that the user has only opened.
    pub(super) fn new(handle: Handle) -> Self {
        Identity { handle, ..Identity::default() }
    }
}

impl Deref for Document {
    type Target = Contents;

    fn deref(&self) -> &Contents {
        &self.0
    }
}

/// The work that is simulated at once. A larger run stays partial, for the session to load in
/// slices, unless a lesson or an example needs all of it.
fn work_at_once(activity: &Activity) -> u64 {
    if matches!(activity, Activity::Opened | Activity::Own) {
        WORK_BEFORE_SHOWING
    } else {
        u64::MAX
    }
}

impl Document {
    /// Opens a run of a tree, to be shown at a time. A large one is simulated only in part.
    pub(super) fn open(
        tree: BranchTree,
        place: Place,
        time: Time,
        activity: Activity,
        opened: u32,
    ) -> Self {
        let run = SharedRun::begin(tree.script(place), time, work_at_once(&activity));
        let tree = Rc::new(tree);
        let labelling = Rc::new(Labelling::of(&tree, place, &activity));
        let step_ids = Rc::new(StepIds::new(&tree));
        let document = Document(Contents {
            tree,
            place,
            run,
            comparison: None,
            activity,
            opened,
            is_edited: false,
            identity: Identity::new(opened),
            labelling,
            step_ids,
            unapplied: Unapplied::default(),
        });
        document.label_versions();
        document
    }

    /// Adopts a handle of one of its runs that has been simulated further.
    pub(super) fn extend(&mut self, run: SharedRun) {
        if run.is_same_run(&self.run) {
            self.0.run = run;
        } else if let Some(other) = &mut self.0.comparison
            && run.is_same_run(&other.run)
        {
            other.run = run;
        }
    }

    /// The runs that load in slices if they are large: its own, and its variant.
    pub(crate) fn loaded_runs(&self) -> [&SharedRun; 2] {
        [&self.run, self.run_of(Side::Variant)]
    }

    /// Of those that are simulated only in part, the one that is furthest behind.
    pub(crate) fn partial_run(&self) -> Option<&SharedRun> {
        let partial = self.loaded_runs().into_iter().filter(|run| run.is_partial());
        partial.min_by_key(|run| run.known_until())
    }

    /// The document with its second run simulated up to a time, unless it is that already.
    pub(super) fn synced(&self, time: Time) -> Option<Document> {
        let other = self.comparison.as_ref()?;
        let run = other.run.clone().known_to(time);
        let comparison = (run != other.run).then(|| Comparison { run, ..other.clone() })?;
        Some(Document(Contents { comparison: Some(comparison), ..self.0.clone() }))
    }

    /// Makes the run part of something else.
    pub(super) fn set_activity(&mut self, activity: Activity) {
        self.0.activity = activity;
    }

    /// Records the progress in the open lesson.
    pub(super) fn change_study(&mut self, change: &dyn Fn(&mut Study)) {
        if let Activity::Lesson(study) | Activity::Sandbox(study) = &mut self.0.activity {
            change(study);
        }
    }

    pub(super) fn identity_mut(&mut self) -> &mut Identity {
        &mut self.0.identity
    }

    /// The commands of the step with this index.
    pub fn step_commands(&self, index: usize) -> Vec<Command> {
        crate::trace::order::commands(&self.run, index)
    }

    /// The steps of the shown run with their notes.
    pub fn outline(&self) -> Outline {
        Outline::of(&self.run, self.activity.base_arrangement())
    }

    /// The lesson that the shown run makes, as Markdown.
    pub fn markdown(&self) -> String {
        self.outline().markdown(&self.run)
    }

    /// The title of the run. On a branch of somebody else's run, it says that the run was changed.
    pub fn title(&self) -> Option<String> {
        let title = self.tree.trunk().title().filter(|it| !it.is_empty())?;
        Some(if self.is_as_described() { title.into() } else { format!("{title} (modified)") })
    }

    /// Whether the title and the description are about the shown run.
    pub fn is_as_described(&self) -> bool {
        self.place == Place::Trunk || self.is_authored()
    }

    /// Whether the user has made the run, or given it its title.
    fn is_authored(&self) -> bool {
        match self.activity {
            Activity::Own => true,
            Activity::Opened => self.tree.is_begun(),
            _ => false,
        }
    }

    /// Whether its script has a title, caption or question of the user's.
    pub fn has_own_text(&self) -> bool {
        !self.is_lesson() && self.activity.has_own_text(&self.tree)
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

    /// The lesson whose text the reader follows, also while an attempt or a solution is shown.
    pub fn followed_lesson(&self) -> Option<&Study> {
        self.study().filter(|_| self.is_lesson())
    }

    /// Its open step, if that is an exercise.
    pub(super) fn exercise(&self) -> Option<Exercise<'_>> {
        self.followed_lesson().and_then(|study| Exercise::at(study, study.step))
    }

    /// The open lesson, unless the reader is in free play or on a branch.
    pub fn lesson(&self) -> Option<&Study> {
        self.followed_lesson().filter(|_| self.place == Place::Trunk)
    }

    /// The open lesson if it exists only as text, which must not be lost on a branch either.
    pub fn custom_lesson(&self) -> Option<&Study> {
        self.followed_lesson().filter(|study| study.text.is_some())
    }

    /// Whether an author is trying their lesson. The results are then not stored.
    pub fn is_trial(&self) -> bool {
        self.identity.trial_of.is_some() && self.study().is_some()
    }

    /// Whether the open lesson is the user's own.
    pub(crate) fn has_lesson_source(&self) -> bool {
        self.identity.is_work || self.identity.has_source || self.is_trial()
    }

    /// Whether the open lesson is somebody else's, from a link or an HTML file. Every practice set
    /// counts, because one that a student starts is handed in with the code of an assigned one.
    pub(crate) fn is_assignment(&self) -> bool {
        let Some(study) = self.study() else { return false };
        study.practice.is_some() || (study.text.is_some() && !self.has_lesson_source())
    }

    /// The lesson that a link opens in place of the run.
    pub fn shared_lesson(&self) -> Option<&Study> {
        self.custom_lesson().or(self.lesson())
    }

    /// The settings under which the run is compared with itself.
    pub fn variant(&self) -> Option<&WhatIf> {
        self.comparison.as_ref()?.variant.as_ref()
    }

    /// The run of one side of the comparison with a variant. Without one, there is only the user's
    /// run.
    pub(super) fn run_of(&self, side: Side) -> &SharedRun {
        match &self.comparison {
            Some(other) if side == Side::Variant && other.variant.is_some() => &other.run,
            _ => &self.run,
        }
    }

    /// The names of the script's run and of its variant, if the two are compared.
    pub fn variant_names(&self) -> Option<[String; 2]> {
        Some(self.variant()?.run_names(self.run.get().script(), Time::ZERO..=Time(u64::MAX)))
    }

    /// Whether the end is part of a prepared script, so that playback pauses there under traffic.
    pub(crate) fn has_planned_end(&self) -> bool {
        let script = self.tree.trunk();
        let is_prepared = script.until.is_some() && script.title().is_some() && !self.is_authored();
        self.place == Place::Trunk && is_prepared
    }
}

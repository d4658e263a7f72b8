//! The states of presenting. `lecture.rs` and `interruption.rs` open the documents that go with them.

use std::rc::Rc;

use dynamo_sim::Moment;

use crate::course::lecture::{Position, Presenter};
use crate::course::paging::Phase;
use crate::document::activity::Activity;
use crate::document::{Document, Handle};
use crate::navigation::{EarlierStates, UndoHistory};
use crate::playback::Snapshot;
use crate::tool::Tool;

/// A transition between the states of a presentation.
#[derive(Clone, Debug)]
pub enum Presenting {
    /// Begins to present the open document.
    Begin(Presenter),
    /// Ends the presentation, on a slide or on its copy, and returns to where it was started. A lesson stays at
    /// the step that was presented last.
    End,
    /// Stops presenting. On the full page, a copy of the slide stays open, except in a practice set.
    LeaveSlide,
    /// Returns to the slide that was left.
    Resume,
    /// Turns to a slide of the presented lesson.
    OpenSlide(Position, Phase),
    /// Gives up every open task of an assignment, so that its answers are no longer withheld.
    ShowAnswers,
}

/// Whether something is presented, and what to return to.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Presentation(State);

#[derive(Clone, Debug, Default, PartialEq)]
enum State {
    #[default]
    Off,
    Showing(Rc<Lecture>),
    Interrupted(Rc<LeftSlide>),
}

/// A presentation that waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interruption {
    /// The slide that was left, from 1.
    pub slide: usize,
    /// Where ending it leads.
    pub origin: Origin,
}

/// Where a presentation was started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// In the list of the user's documents.
    YourWork,
    /// In a lesson that was being read.
    Lesson,
    /// In a run with a text of the user's, or in a list of steps.
    Editor,
    /// In any other run.
    Run,
}

impl Presentation {
    /// The name of the branch that is presented in place of the original.
    pub fn branch(&self) -> Option<&str> {
        self.lecture()?.branch.as_deref()
    }

    /// The presentation that can be resumed.
    pub fn interruption(&self) -> Option<Interruption> {
        let left = self.left_slide()?;
        let origin = match &left.lecture.before.document.activity {
            _ if left.lecture.stored_id.is_some() => Origin::YourWork,
            Activity::Lesson(_) => Origin::Lesson,
            _ if left.lecture.is_authored => Origin::Editor,
            _ => Origin::Run,
        };
        Some(Interruption { slide: left.index + 1, origin })
    }

    /// The ID of the presented document, if it was presented from Your work without being opened.
    pub(crate) fn stored_id(&self) -> Option<&str> {
        self.open_lecture()?.stored_id.as_deref()
    }

    /// The lecture that is running or interrupted.
    fn open_lecture(&self) -> Option<&Rc<Lecture>> {
        self.lecture().or_else(|| Some(&self.left_slide()?.lecture))
    }

    /// The document that was open when the interrupted presentation was started.
    pub(crate) fn source(&self) -> Option<Handle> {
        Some(self.left_slide()?.lecture.before.handle())
    }

    /// Whether a document is the copy of the slide that was left, or a new cluster in place of that.
    pub(crate) fn is_slide_copy(&self, document: &Document) -> bool {
        self.left_slide().is_some_and(|left| document.identity.slide == Some(left.copy))
    }

    /// Whether a shortcut in this document could show the solution that the slide withholds.
    pub(super) fn is_copy_of_open_exercise(&self, document: &Document) -> bool {
        let is_withheld = self.left_slide().is_some_and(|left| left.is_at_withheld_exercise);
        is_withheld && self.is_slide_copy(document)
    }

    pub(super) fn lecture(&self) -> Option<&Rc<Lecture>> {
        if let State::Showing(lecture) = &self.0 { Some(lecture) } else { None }
    }

    pub(super) fn left_slide(&self) -> Option<&Rc<LeftSlide>> {
        if let State::Interrupted(left) = &self.0 { Some(left) } else { None }
    }

    pub(super) fn show(&mut self, lecture: Lecture) {
        self.0 = State::Showing(Rc::new(lecture));
    }

    pub(super) fn interrupt(&mut self, left: LeftSlide) {
        self.0 = State::Interrupted(Rc::new(left));
    }

    /// Ends the presentation. One that was interrupted for it can be resumed again.
    pub(super) fn end(&mut self) {
        let outer = self.open_lecture().and_then(|lecture| lecture.interrupted.clone());
        self.0 = outer.map_or(State::Off, State::Interrupted);
    }

    /// Notes where each step of the revealed solution ends.
    pub(super) fn set_solution(&mut self, stops: Vec<Moment>) {
        if let State::Showing(lecture) = &mut self.0 {
            Rc::make_mut(lecture).solution = stops;
        }
    }

    /// Lets the lecture end in Your work, and not in the document that was opened only to present it.
    pub(super) fn set_return_to_work(
        &mut self,
        id: &str,
        before: Snapshot,
        earlier: EarlierStates,
    ) {
        if let State::Showing(lecture) = &mut self.0 {
            let lecture = Rc::make_mut(lecture);
            lecture.before = before;
            lecture.earlier = earlier;
            lecture.from_tool = Some(Tool::Work);
            lecture.stored_id = Some(id.into());
        }
    }

    /// Another document ends a lecture. One that is interrupted waits through examples and free
    /// play, but not while a lesson is read or edited.
    pub(super) fn follow(&mut self, new: &Document) {
        // An edited script is opened anew under the same handle.
        let name = |document: &Document| (document.identity.handle, document.opened);
        let is_other = |lecture: &Rc<Lecture>| name(&lecture.document) != name(new);
        if self.lecture().is_some_and(is_other) {
            self.end();
        }
        if self.left_slide().is_some() && (new.is_lesson() || new.has_own_text()) {
            self.0 = State::Off;
        }
    }
}

/// What is being presented.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Lecture {
    pub presenter: Presenter,
    /// The state to return to.
    pub before: Snapshot,
    pub earlier: EarlierStates,
    /// The list from which it was started: that of its steps, or Your work.
    pub from_tool: Option<Tool>,
    /// Whether the document has a text of the user's, or was being given one.
    pub is_authored: bool,
    /// The slide of another presentation, which waits while this run is shown.
    pub interrupted: Option<Rc<LeftSlide>>,
    /// The ID of the document, if it was started from Your work.
    pub stored_id: Option<String>,
    /// The name of the branch that is presented in place of the original.
    pub branch: Option<String>,
    /// Where each step of the revealed solution ends.
    pub solution: Vec<Moment>,
    /// The lesson or the run, from which each slide starts.
    pub document: Rc<Document>,
}

/// The slide that the lecturer has left, and can return to.
#[derive(Debug, PartialEq)]
pub(super) struct LeftSlide {
    pub lecture: Rc<Lecture>,
    pub slide: Snapshot,
    pub history: Rc<UndoHistory>,
    pub index: usize,
    pub copy: Handle,
    /// `Navigation::visit` when the copy was opened.
    pub visit: u32,
    /// Whether the copy starts where an exercise does whose solution is withheld.
    pub is_at_withheld_exercise: bool,
}

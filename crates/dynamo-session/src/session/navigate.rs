//! The actions that lead to another document, or to another state of the open one.

use dynamo_sim::Setup;
use dynamo_sim::history::Saved;
use dynamo_sim::history::link::Link;

use super::{Select, Session};
use crate::course::study::Study;
use crate::document::Handle;
use crate::teaching::authoring;
use crate::tool::Tool;
use crate::tour::chapter::free_play;
use crate::tour::examples::Example;
use crate::trace::order::Way;
use crate::trace::refusal::Refusal;
use crate::viewing::select::select;

/// A way to another document.
#[derive(Clone, Debug)]
pub enum Navigate {
    /// Opens a run at its bookmark or at its start. The user's own run is put aside.
    Open(Box<Saved>),
    /// Opens the run of a link.
    OpenLink(Box<Link>),
    /// Replaces the open run with an edited version of it.
    Edit(Box<Saved>),
    /// Opens an example and plays it.
    PlayExample(Example),
    /// Opens a lesson at a step.
    Study(Box<Study>, usize),
    /// Opens a lesson at a step for a hit of the search, which is not yet the reader's progress.
    LookUp(Box<Study>, usize),
    /// Starts a new document with this setup.
    NewRun(Box<Setup>),
    /// Starts a new document with the default cluster.
    Reset,
    /// Starts a new document with so many nodes.
    NewCluster(u16),
    /// Starts a new document with a cluster in several data centres.
    NewDataCentres(Box<Setup>),
    /// Turns to free play. A run that the user is playing with comes along.
    FreePlay,
    /// Returns to the run that waits in free play, as Back does.
    OwnRun,
    /// Returns to a run that was open earlier.
    Revisit(Handle),
    /// Returns from trying a lesson to its list of steps.
    EndTrial,
    /// Opens the lesson that the open list of steps makes, as its author tries it.
    Trial(Box<Study>),
    /// Starts a new document as a list of steps.
    NewLesson,
    /// Ends the open lesson, and each later one, at its first graded task.
    Preview,
}

impl Session {
    pub(super) fn navigate(&mut self, action: Navigate) -> Result<(), Refusal> {
        let slide = self.document.identity.slide.filter(|_| self.is_slide_copy());
        let Session { playback, navigation, teaching, .. } = self;
        match action {
            Navigate::Open(saved) => navigation.open_run(playback, *saved),
            Navigate::OpenLink(link) => {
                let Link { script, bookmark, recorded } = *link;
                navigation.open_run(playback, Saved { bookmark, recorded, ..script.into() });
            }
            Navigate::Edit(saved) => navigation.open_edited(playback, *saved),
            Navigate::PlayExample(example) => navigation.play_example(playback, example)?,
            Navigate::Study(study, step) => {
                teaching.open_lesson(playback, navigation, *study, step)
            }
            Navigate::LookUp(study, step) => {
                teaching.open_lesson(playback, navigation, *study, step);
                playback.document_mut().change_study(&|study| study.is_skipped_to = true);
            }
            Navigate::NewRun(setup) => navigation.open_setup(playback, *setup, slide),
            Navigate::Reset => navigation.new_cluster(playback, free_play(), slide),
            Navigate::NewCluster(nodes) => {
                navigation.new_cluster(playback, Setup { nodes, ..free_play() }, slide);
            }
            Navigate::NewDataCentres(setup) => navigation.new_cluster(playback, *setup, slide),
            Navigate::FreePlay => navigation.turn_to_free_play(playback),
            Navigate::OwnRun => navigation.return_to_own(playback),
            Navigate::Revisit(handle) => navigation.revisit(playback, handle),
            Navigate::EndTrial => authoring::end_trial(playback, navigation),
            Navigate::Trial(study) => teaching.begin_trial(playback, navigation, *study),
            Navigate::NewLesson => {
                navigation.open_new_own(playback);
                select(playback, Select::Tool(Some(Tool::Steps)));
            }
            Navigate::Preview => teaching.begin_preview(playback, navigation),
        }
        Ok(())
    }

    /// Whether there is something to undo.
    pub fn can_undo(&self) -> bool {
        // One press too many would show the hall where the author last was, such as a solution.
        let leads_to_source = self.is_slide_copy()
            && self.navigation.document_before_change() == self.presentation().source();
        !leads_to_source && self.navigation.can_undo_or_redo(&self.playback, Way::Back)
    }

    /// Whether there is something to redo.
    pub fn can_redo(&self) -> bool {
        self.navigation.can_undo_or_redo(&self.playback, Way::Forward)
    }

    /// Applies Undo (`Way::Back`) or Redo.
    pub(super) fn undo_or_redo(&mut self, way: Way) {
        let (is_possible, refusal) = match way {
            Way::Back => (self.can_undo(), "Nothing to undo."),
            Way::Forward => (self.can_redo(), "There is nothing to redo."),
        };
        if is_possible {
            self.navigation.undo_or_redo(&mut self.playback, way);
        } else {
            self.playback.notices_mut().say_briefly(refusal);
        }
    }
}

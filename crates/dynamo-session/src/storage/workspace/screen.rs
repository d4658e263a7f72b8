//! What a reload returns to beyond the document: the slide that was being presented, and the verdict
//! on a prediction of the tour.

use dynamo_sim::Moment;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::Workspace;
use crate::course::lecture::{Position, Presenter};
use crate::course::paging::Phase;
use crate::session::{Presenting, Session, Stored, Transport};
use crate::storage::library::Scope;

/// In the tab's storage: a [`PresentedSlide`].
const SLIDE: &str = "presented-slide";
/// In the tab's storage: the tour's last prediction with its verdict.
const GUESS: &str = "tour-guess";

/// The names of the notes about the screen, which the tab's next page overwrites.
pub const SCREEN_NOTES: [&str; 2] = [SLIDE, GUESS];

#[derive(Serialize, Deserialize)]
struct PresentedSlide {
    /// The ID of its document, if that was presented from Your work without being opened.
    stored_id: Option<String>,
    place: SlidePlace,
}

#[derive(Serialize, Deserialize)]
enum SlidePlace {
    InRun(Moment),
    InLesson { position: Position, is_revealed: bool },
}

impl PresentedSlide {
    fn of(session: &Session) -> Option<PresentedSlide> {
        // A reload drops the unchanged copy of a slide. A document from Your work was never opened, so
        // there is only the slide to return to.
        let is_unchanged_copy = session.is_slide_copy() && !session.document.identity.is_work;
        if is_unchanged_copy && session.presentation().stored_id().is_some() {
            return PresentedSlide::of(&session.reduce(Presenting::Resume));
        }
        if !session.is_lecture() {
            return None;
        }
        let place = match session.document.followed_lesson() {
            Some(study) => SlidePlace::InLesson {
                position: (study.step, study.question),
                is_revealed: study.is_revealed,
            },
            None => SlidePlace::InRun(session.autosave().bookmark?.moment),
        };
        let stored_id = session.presentation().stored_id().map(String::from);
        Some(PresentedSlide { stored_id, place })
    }
}

impl Workspace {
    pub(super) fn keep_screen(&self, session: &Session) {
        self.keep_note(SLIDE, PresentedSlide::of(session));
        self.keep_note(GUESS, session.stored_guess());
    }

    /// The state after a reload, with the slide and the verdict that were on screen before it.
    pub fn resume_screen(&self, mut session: Session) -> Session {
        if let Some(guess) = self.take_note(GUESS) {
            session = session.reduce(Stored::Guess(guess));
        }
        match self.take_note(SLIDE) {
            Some(slide) => self.resume_slide(&session, slide),
            None => session,
        }
    }

    fn resume_slide(&self, session: &Session, slide: PresentedSlide) -> Session {
        let presented = match slide.stored_id {
            Some(id) => self.present(session, &id),
            None => session.reduce(Presenting::Begin(Presenter::Teacher)),
        };
        // Another tab may have deleted the document.
        if !presented.is_lecture() {
            return presented;
        }
        match slide.place {
            SlidePlace::InRun(moment) => presented.reduce(Transport::Seek(moment)),
            SlidePlace::InLesson { position, is_revealed } => {
                let phase = if is_revealed { Phase::End } else { Phase::Start };
                presented.reduce(Presenting::OpenSlide(position, phase))
            }
        }
    }

    fn keep_note(&self, name: &str, note: Option<impl Serialize>) {
        self.library.storage.remove(Scope::Tab, name);
        if let Some(json) = note.and_then(|note| serde_json::to_string(&note).ok()) {
            self.library.storage.write(Scope::Tab, name, &json);
        }
    }

    fn take_note<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        serde_json::from_str(&self.take(name)).ok()
    }
}

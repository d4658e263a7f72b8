//! What each activity offers. `web/src/state/surface.rs` has the same for the page and its embeds,
//! and a control appears only if both agree.
//!
//! | activity | spoilers | shortcuts | controls | status | remedies | extras |
//! |---|---|---|---|---|---|---|
//! | own run, example, link, copy of a slide | yes | yes | yes | yes | yes | yes |
//! | any of those, while it is presented | yes | yes | yes | no | no | yes |
//! | copy of an assigned exercise that has no result yet | yes | no | yes | yes | no | yes |
//! | tour | yes | yes | no | no | no | yes |
//! | lesson put aside (`Sandbox`) | yes | yes | yes | unless presented | unless presented | no |
//! | the same at an exercise that has no result yet | yes | no | yes | unless presented | no | no |
//! | lesson, practice set, term, their slides | no | no | no | no | no | no |

use super::Teaching;
use crate::document::Document;
use crate::document::activity::Activity;
use crate::trace::refusal::Refusal;

/// What the open activity offers. It changes when a point is earned, so ask the session each time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offers {
    /// Texts that say what will happen, which would answer a lesson's prediction.
    pub spoilers: bool,
    /// Ready-made requests, settings and replays, which could solve an exercise.
    pub shortcuts: bool,
    /// The form, the faults and the modes of free play.
    pub controls: bool,
    /// The status of the cluster. Lessons, slides and the tour have their own texts.
    pub status: bool,
    /// The shortcuts that answer a problem of the run, such as "Recover all".
    pub remedies: bool,
    /// Forms that add to a view or change the setup.
    pub extras: bool,
}

impl Offers {
    const EVERYTHING: Offers = Offers {
        spoilers: true,
        shortcuts: true,
        controls: true,
        status: true,
        remedies: true,
        extras: true,
    };

    pub(crate) const IN_TOUR: Offers =
        Offers { controls: false, status: false, remedies: false, ..Offers::EVERYTHING };

    const NOTHING: Offers = Offers {
        spoilers: false,
        shortcuts: false,
        controls: false,
        status: false,
        remedies: false,
        extras: false,
    };

    /// Refuses a shortcut while it could be the solution of an exercise.
    pub(crate) fn require_shortcuts(self) -> Result<(), Refusal> {
        if self.shortcuts { Ok(()) } else { Err("Finish the lesson’s exercise first.".into()) }
    }

    fn without_status(self) -> Offers {
        Offers { status: false, remedies: false, ..self }
    }

    fn without_shortcuts(self) -> Offers {
        Offers { shortcuts: false, remedies: false, ..self }
    }
}

impl Teaching {
    /// What a document's activity offers now.
    pub(crate) fn offers(&self, document: &Document) -> Offers {
        let offers = match &document.activity {
            _ if self.presentation.is_copy_of_open_exercise(document) => {
                Offers::EVERYTHING.without_shortcuts()
            }
            Activity::Own | Activity::Example(_) | Activity::Opened => Offers::EVERYTHING,
            Activity::Chapter(..) => Offers::IN_TOUR,
            Activity::Sandbox(study) => {
                let aside = Offers { extras: false, ..Offers::EVERYTHING };
                // An exercise also earns its point while its text is put aside.
                if self.grades.is_exercise_open(study) { aside.without_shortcuts() } else { aside }
            }
            Activity::Lesson(_) => Offers::NOTHING,
        };
        if self.is_lecture() { offers.without_status() } else { offers }
    }
}

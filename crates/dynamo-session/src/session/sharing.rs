//! What a file or a link has of the open run.

use dynamo_analysis::overview::Mode;
use dynamo_sim::history::Saved;
use dynamo_sim::history::link::Link;

use super::Session;
use crate::document::file::default_mode;
use crate::playback::Playback;
use crate::selection::Selection;

impl Session {
    /// What a saved file contains.
    pub fn saved(&self) -> Saved {
        let mut shared = self.with_all_clicks();
        // A file has the user's run, in which a message of the variant does not exist.
        if shared.pictured_variant().is_some() {
            shared.change_selection(Selection::forget_messages);
        }
        shared.document.saved(shared.bookmark())
    }

    /// The text to save: a custom lesson, or else the script with its branches.
    pub fn text(&self) -> String {
        let lesson = self.document.custom_lesson().and_then(|study| study.text.as_deref());
        lesson.map_or_else(|| self.saved().to_string(), String::from)
    }

    /// What a link contains: only the pictured run.
    pub fn link(&self) -> Link {
        let shared = self.with_all_clicks();
        shared.document.link(shared.pictured_run(), shared.bookmark())
    }

    /// The mode in which a link to the run opens, unless it names one.
    pub(crate) fn default_mode(&self) -> Mode {
        let shared = self.with_all_clicks();
        let script = shared.document.linked_script(shared.pictured_run());
        default_mode(&script, self.bookmark().key.is_some())
    }

    /// A file or a link must not reopen before the clicks that the picture has yet to reach.
    fn with_all_clicks(&self) -> Playback {
        if self.player.is_lagging() { self.at_result() } else { self.playback.clone() }
    }
}

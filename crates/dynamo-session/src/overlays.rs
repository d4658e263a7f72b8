//! What is open over the run: the merge table, an enlarged view, a tool, an inspector, "Why?", the
//! replay of "What if…" and a dialog. [`Overlays`] is the only place that stores this.
//!
//! | File | Has |
//! |---|---|
//! | `panel.rs` | Which of them the side column shows, and how much room that takes |
//! | `merge_table.rs` | The merge table, and the get that will open it |
//! | `explaining.rs` | Opening, stepping through and closing "Why?", whose answer is in `why.rs` |
//! | `dialog.rs` | The kinds of dialog |
//! | `layers.rs` | The order in which Back closes them, and the form in which an address has them |

mod dialog;
mod explaining;
mod layers;
mod merge_table;
mod panel;
pub(crate) mod question;
pub(crate) mod stored_why;
pub mod why;

use std::rc::Rc;

use dialog::Dialogs;
pub use dialog::{DialogChange, DialogKind, Proposal};
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
pub(crate) use explaining::BeforeWhy;
use explaining::OpenWhy;
pub(crate) use layers::Enlarged;
pub use layers::{Layer, Layers};
pub(crate) use merge_table::GetToMerge;
use merge_table::MergeTable;
use panel::Inspection;
pub use panel::Panel;

use crate::document::advice_page::AdvicePage;
use crate::document::replay::OpenReplay;
use crate::selection::Selection;
use crate::tool::Tool;

/// What is open over the run. At most one of each kind is open, and one that is covered stays as it
/// was.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Overlays {
    merge: MergeTable,
    /// Whether the user has enlarged the view with its button, and not a step or an example.
    is_enlarged_by_user: bool,
    tool: Option<Tool>,
    /// What "Choose N, R and W" was last asked. It outlasts that tool and every run.
    advice: Option<Rc<AdvicePage>>,
    /// Whether the user has moved a wide tool from the stage to the side.
    is_tool_shrunk: bool,
    inspection: Inspection,
    why: Option<OpenWhy>,
    replay: Option<Rc<OpenReplay>>,
    dialogs: Dialogs,
    /// The panels that take the whole of a small window while they are visible.
    filling: Vec<Panel>,
}

impl Overlays {
    /// The open replay of "What if…".
    pub fn replay(&self) -> Option<&OpenReplay> {
        self.replay.as_deref()
    }

    pub(crate) fn open_replay(&mut self, replay: OpenReplay) {
        self.replay = Some(Rc::new(replay));
    }

    pub(crate) fn close_replay(&mut self) {
        self.replay = None;
    }

    /// What "Choose N, R and W" shows, or has shown last.
    pub fn advice(&self) -> Option<&Rc<AdvicePage>> {
        self.advice.as_ref()
    }

    pub(crate) fn set_advice(&mut self, page: Rc<AdvicePage>) {
        self.advice = Some(page);
    }

    /// Closes what a changed selection cannot show.
    pub(crate) fn follow(&mut self, selection: &Selection) {
        // Only One key draws the messages of a request.
        if selection.mode != Mode::Key {
            self.why = None;
        }
        if selection.enlarged != Some(true) {
            self.is_enlarged_by_user = false;
        }
    }

    /// Closes what a new command outdates.
    pub(crate) fn follow_command(&mut self, selection: &mut Selection) {
        self.why = None;
        selection.is_typed = false;
        // The ring has to show the result, and not an earlier request.
        self.filling.clear();
        if self.inspection == Inspection::Marked {
            selection.pick.take_if(|pick| matches!(pick, Pick::Request(_)));
        }
    }

    /// What stays open when another document opens.
    pub(crate) fn kept_for_other_document(&self) -> Overlays {
        Overlays {
            tool: self.tool,
            advice: self.advice.clone(),
            dialogs: self.dialogs.clone(),
            ..Overlays::default()
        }
    }

    /// What a snapshot keeps of these overlays.
    pub(crate) fn for_snapshot(&self) -> Overlays {
        Overlays { advice: None, dialogs: Dialogs::default(), ..self.without_runs() }
    }

    /// Returns to the overlays of a snapshot. An open dialog and the inputs of the advice stay.
    pub(crate) fn restore(&mut self, of_snapshot: &Overlays) {
        *self = Overlays {
            advice: self.advice.take(),
            dialogs: self.dialogs.clone(),
            ..of_snapshot.clone()
        };
    }

    /// These overlays without the parts that hold a run, which end when the document is replaced.
    pub(crate) fn without_runs(&self) -> Overlays {
        Overlays { merge: self.merge.without_get(), replay: None, ..self.clone() }
    }
}

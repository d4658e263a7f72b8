//! Which dialog is open.
//!
//! A new dialog needs a variant of [`DialogKind`], an arm in `web/src/page/dialogs.rs` that draws it,
//! and a control that opens it: a line in `web/src/page/tool_list.rs`, or any call of
//! `Dispatch::open_dialog`. Back, Forward and Escape then work. What is typed there
//! outlasts it only if it is in `store/dialog_drafts.rs`.

use std::rc::Rc;

use dynamo_core::Key;

use super::Overlays;

/// A dialog, with what it is about. `web/src/page/dialogs.rs` draws each.
#[derive(Clone, Debug, PartialEq)]
pub enum DialogKind {
    /// Links, files and exports.
    Share,
    /// The script.
    Text,
    /// The open lesson in Markdown, or else the first one as a template.
    Lesson,
    /// The list of steps as a lesson in Markdown.
    Markdown,
    /// A student's work on the open lesson, as a text for their teacher.
    HandIn,
    /// The help.
    Help,
    /// The two values of a conflict.
    Conflict(Proposal),
    /// The size of a new cluster.
    NewCluster,
    /// The question whether to erase the progress in the lessons.
    ResetProgress,
    /// The whole of a value that is shortened on the page.
    FullValue(Rc<str>),
    /// The list of the nodes that a magnified ring draws as dots.
    OtherNodes,
}

/// The values that the dialog of Conflict begins with.
#[derive(Clone, Debug, PartialEq)]
pub struct Proposal {
    /// The key that both clients write.
    pub key: Key,
    /// What each of them puts.
    pub values: [String; 2],
}

/// Opens or closes a dialog.
#[derive(Clone, Debug)]
pub enum DialogChange {
    /// Opens a dialog, in place of any other.
    Open(DialogKind),
    /// Opens the dialog that was closed last, as the browser's Forward does.
    Reopen,
    /// Closes the open dialog.
    Close,
}

/// The open dialog and the last one. They belong to the page, so no change of document affects them.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Dialogs {
    open: Option<DialogKind>,
    last_closed: Option<DialogKind>,
}

impl Overlays {
    /// The open dialog.
    pub fn dialog(&self) -> Option<&DialogKind> {
        self.dialogs.open.as_ref()
    }

    pub(crate) fn change_dialog(&mut self, change: DialogChange) {
        let Dialogs { open, last_closed } = &mut self.dialogs;
        match change {
            DialogChange::Open(dialog) => *open = Some(dialog),
            DialogChange::Reopen if open.is_some() => {}
            // The buttons of "Other nodes" belong to the ring as it was drawn then.
            DialogChange::Reopen => {
                *open = last_closed.clone().filter(|dialog| *dialog != DialogKind::OtherNodes);
            }
            DialogChange::Close => {
                if let Some(closed) = open.take() {
                    *last_closed = Some(closed);
                }
            }
        }
    }
}

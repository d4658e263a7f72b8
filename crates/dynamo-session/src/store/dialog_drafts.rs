//! Which dialog is open, and what was typed into those that are closed.

use std::rc::Rc;

use dynamo_core::Key;

/// A dialog.
#[derive(Clone, Debug, PartialEq)]
pub enum Open {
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

impl Proposal {
    /// Tells a draft of this proposal from that of another.
    fn prefix(&self) -> String {
        let [one, other] = &self.values;
        format!("{}\0{one}\0{other}\0", self.key.as_str())
    }
}

/// The title and the description of an embed.
pub type EmbedTexts = [String; 2];

/// A change of the dialogs.
#[derive(Clone, Debug)]
pub enum DialogChange {
    /// Opens a dialog, in place of any other.
    Open(Open),
    /// Opens the last one again, as the browser's Forward does.
    Reopen,
    /// Closes the open dialog.
    Close,
    /// Keeps the values that the user has made of a proposal.
    EditConflict(Proposal, [String; 2]),
    /// Replaces the text that has those values: after a reload, or with none once they are put.
    ConflictDraft(String),
    /// Keeps what the user has made of the texts that Share proposes for an embed.
    EditEmbedTexts {
        /// The proposed texts.
        proposed: EmbedTexts,
        /// The user's.
        texts: EmbedTexts,
    },
}

/// The open dialog, and what a closed one has left.
#[derive(Default)]
pub struct Dialogs {
    open: Option<Open>,
    last_closed: Option<Open>,
    /// What the user has made of a proposal, and has not put yet. It is one text, so that a reload
    /// can keep it: the proposal's key and values, then the two values with a NUL between them.
    pub conflict_draft: String,
    /// What they have made of the texts that Share proposes for the embed of a lesson.
    retitled: Option<(EmbedTexts, EmbedTexts)>,
}

impl Dialogs {
    /// The open dialog.
    pub fn current(&self) -> Option<Open> {
        self.open.clone()
    }

    pub(super) fn apply(&mut self, change: DialogChange) {
        match change {
            DialogChange::Open(dialog) => self.open = Some(dialog),
            DialogChange::Reopen => match self.last_closed() {
                Some(dialog) => self.open = Some(dialog),
                None => self.close(),
            },
            DialogChange::Close => self.close(),
            DialogChange::EditConflict(proposal, values) => self.edit_conflict(&proposal, values),
            DialogChange::ConflictDraft(text) => self.conflict_draft = text,
            DialogChange::EditEmbedTexts { proposed, texts } => {
                self.retitled = Some((proposed, texts));
            }
        }
    }

    fn close(&mut self) {
        if let Some(closed) = self.open.take() {
            self.last_closed = Some(closed);
        }
    }

    /// The dialog that the browser's Forward opens again.
    fn last_closed(&self) -> Option<Open> {
        match self.last_closed {
            // Its buttons belong to the ring as it was drawn then.
            Some(Open::OtherNodes) => None,
            _ => self.last_closed.clone(),
        }
    }

    /// The values of a proposal, with the user's edits.
    pub fn conflict_values(&self, proposal: &Proposal) -> [String; 2] {
        let edited = self.conflict_draft.strip_prefix(&proposal.prefix());
        match edited.and_then(|values| values.split_once('\0')) {
            Some((one, other)) => [one.into(), other.into()],
            None => proposal.values.clone(),
        }
    }

    /// Keeps the user's edits, because Back or Escape may close the dialog by accident.
    fn edit_conflict(&mut self, proposal: &Proposal, [one, other]: [String; 2]) {
        self.conflict_draft = format!("{}{one}\0{other}", proposal.prefix());
    }

    /// The texts of an embed, with the user's edits of the proposed ones.
    pub fn embed_texts(&self, proposed: EmbedTexts) -> EmbedTexts {
        match &self.retitled {
            Some((edited, texts)) if *edited == proposed => texts.clone(),
            _ => proposed,
        }
    }
}

//! Opens, changes and annotates the stored documents.

use super::Store;
use crate::files;
use crate::overlays::{DialogChange, DialogKind};
use crate::session::{Action, Author, Navigate, Select, Session, Stored};
use crate::storage::homework::Note;
use crate::trace::shared::without_waiting;

/// A change of Your work, or of the document that is open. A text stands for a document's ID.
pub enum WorkChange {
    /// Opens a document for editing.
    Open(String),
    /// Opens a draft in its editor.
    OpenDraft(String),
    /// Presents a document.
    Present(String),
    /// Opens the document that is being presented.
    OpenPresented,
    /// Opens a file, or says why it cannot be opened.
    OpenFile {
        /// Its name.
        name: String,
        /// Its first [`files::MOST_BYTES`] as text, unless the browser could not read it.
        text: Option<String>,
        /// Its whole size in bytes.
        size: usize,
    },
    /// Edits the open lesson: in the list of steps if that can show it, or else as Markdown.
    EditLesson,
    /// Applies the editor's draft.
    ApplyDraft {
        /// The action that opens its text.
        opening: Action,
        /// Whether it was typed for another revision, which must not overwrite the open one.
        is_stale: bool,
    },
    /// Deletes a document.
    Delete(String),
    /// Undoes that.
    Restore(String),
    /// Deletes all untitled runs.
    ClearUntitled,
    /// Undoes that.
    RestoreUntitled,
    /// Follows a change that another tab has made to the storage, which may have made room.
    FollowOtherTab,
    /// Stores what a reload returns to, because the page with this hash may be about to close.
    PageHidden(String),
}

/// Something that is stored beside the session.
pub enum Remark {
    /// What has been typed in the editor.
    TypeDraft {
        /// The text that the editor began with.
        source: String,
        /// Its text now.
        text: String,
    },
    /// Deletes that draft.
    DiscardDraft,
    /// Leaves that draft in Your work.
    CloseDraft,
    /// Share's choices for the embed of the open document.
    EmbedChoices(String),
    /// The link of the open document has been shared.
    Shared,
    /// What a student has entered for the task with this number, and not yet submitted.
    Entered(Note, usize, String),
    /// The name that a student has typed.
    Name(String),
    /// The work is handed in with this name.
    HandedIn(String),
    /// The page around an embed directs it, so the reader's commands are no longer kept.
    Directed,
}

impl Store {
    pub(super) fn change_work(&mut self, change: WorkChange) {
        match change {
            WorkChange::Open(id) => {
                self.leave();
                let (workspace, session) = (&mut self.workspace, &self.session);
                let next =
                    without_waiting(|| workspace.open(session, &id).reduce(Author::ShowQuestions));
                self.show(next);
            }
            WorkChange::OpenDraft(id) => self.open_draft(&id),
            WorkChange::Present(id) => {
                self.leave();
                self.show(self.workspace.present(&self.session, &id));
            }
            WorkChange::OpenPresented => {
                self.leave();
                let next = self.workspace.open_presented(&self.session);
                self.show(next);
            }
            WorkChange::OpenFile { name, text, size } => self.open_file(&name, text, size),
            WorkChange::EditLesson => self.edit_lesson(),
            WorkChange::ApplyDraft { opening, is_stale } => {
                self.finish();
                self.show(applied(&self.session, opening, is_stale));
                self.workspace.discard_draft();
            }
            WorkChange::Delete(id) => {
                self.finish();
                let next = self.workspace.delete(&self.session, &id);
                self.show(next);
            }
            WorkChange::Restore(id) => {
                self.finish();
                self.workspace.restore(&id);
                self.store_again();
            }
            WorkChange::ClearUntitled => {
                self.finish();
                let next = self.workspace.clear_untitled(&self.session);
                self.show(next);
            }
            WorkChange::RestoreUntitled => {
                self.finish();
                self.workspace.restore_untitled();
                self.store_again();
            }
            WorkChange::FollowOtherTab => {
                self.finish();
                let next = self.workspace.store_unsaved(&self.session);
                self.show(next);
            }
            WorkChange::PageHidden(hash) => {
                self.finish_edit();
                self.open_loading_layers();
                self.workspace.close(&self.session, &hash);
            }
        }
    }

    fn open_draft(&mut self, id: &str) {
        self.leave();
        let next = self.workspace.open_draft(&self.session, id);
        self.show(next);
        let is_of_steps = self.workspace.is_draft_of_steps(&self.session);
        let editor = if is_of_steps { DialogKind::Markdown } else { DialogKind::Text };
        self.show(self.session.reduce(DialogChange::Open(editor)));
    }

    fn open_file(&mut self, name: &str, text: Option<String>, size: usize) {
        self.leave();
        let (workspace, session) = (&mut self.workspace, &self.session);
        let opened = match text {
            Some(text) => without_waiting(|| files::opened(workspace, session, &text, size)),
            None => Err("the browser could not read it".into()),
        };
        self.show(opened.unwrap_or_else(|why| {
            let notice = format!("{name} cannot be opened: {why}. The current run is unchanged.");
            self.session.reduce(Action::Fail(notice))
        }));
    }

    fn edit_lesson(&mut self) {
        self.finish();
        let text = self.session.document.study().and_then(|study| study.text.as_deref());
        match text.and_then(|text| self.session.with_list(text)) {
            Some(with_list) => self.show(with_list),
            None => self.show(self.session.reduce(DialogChange::Open(DialogKind::Lesson))),
        }
    }

    pub(super) fn keep(&mut self, remark: Remark) {
        let (workspace, session) = (&mut self.workspace, &self.session);
        match remark {
            Remark::TypeDraft { source, text } => workspace.type_draft(session, &source, text),
            Remark::DiscardDraft => workspace.discard_draft(),
            Remark::CloseDraft => workspace.close_draft(),
            Remark::EmbedChoices(choices) => workspace.keep_embed_choices(session, choices),
            Remark::Shared => workspace.share(session),
            Remark::Entered(note, task, text) => workspace.homework.keep_note(note, task, &text),
            Remark::Name(name) => workspace.homework.keep_name(&name),
            Remark::HandedIn(name) => workspace.homework.hand_in(&name),
            Remark::Directed => {
                if let Some(run) = workspace.embedded.take() {
                    run.forget();
                }
            }
        }
    }
}

/// The session in which the text of a draft is open.
fn applied(session: &Session, opening: Action, is_stale: bool) -> Session {
    match opening {
        Action::Navigate(Navigate::Open(saved)) if !is_stale => {
            session.reduce(Navigate::Edit(saved))
        }
        Action::Navigate(Navigate::Study(study, _)) if !is_stale => session.with_markdown(*study),
        Action::Navigate(Navigate::Study(study, _))
            if let Some(list) =
                study.source().and_then(|it| session.reduce(Select::Tool(None)).with_list(it)) =>
        {
            list.reduce(Stored::MarkAsWork)
        }
        open => session.reduce(open).reduce(Stored::MarkAsWork),
    }
}

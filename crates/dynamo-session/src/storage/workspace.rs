//! Connects one tab's session to the library. Every new state passes through [`Workspace::commit`]
//! before it is shown, so no action has to save anything, and a panic finds nothing left to save.
//!
//! A stored document can be written only through its `Binding`. One with a text of the user's gets a
//! binding only when the user opens it, writes that text, or reloads a tab that had the binding.

mod authorship;
pub(super) mod draft;
mod earlier_copy;
mod embed_choices;
pub mod file;
pub(super) mod labels;
mod presented;
mod reminders;
mod room;
mod screen;
pub(super) mod start;
mod step_edits;
mod trial;

use std::collections::BTreeMap;
use std::rc::Rc;

use dynamo_sim::history::{BranchTree, Place};

use crate::course::study::Study;
use crate::document::{Document, Handle};
use crate::notices::Unstored;
use crate::session::{Action, Author, Navigate, Select, Session, Stored};
use crate::storage::embedded::EmbeddedRun;
use crate::storage::homework::Homework;
use crate::storage::library::{
    Content, DocumentKind, DocumentStatus, Library, Scope, StoredDocument, Version, is_untouched,
};
use crate::tool::Tool;
use draft::Draft;
use earlier_copy::EarlierCopies;
use room::{RunWarning, without_warning};
pub use screen::SCREEN_NOTES;
pub use start::{Arrival, PAGE_NOTES};

/// The ID of the document that free play resumes: in this tab, and in a new one.
pub(super) const FREE_PLAY: &str = "resumed";
/// In the tab's storage: whether free play is open, and the ID of the open document.
pub(super) const OPEN: &str = "opened";
/// In the tab's storage: whether the document of free play and the open document were opened for
/// editing.
pub(super) const EDITING: &str = "edited";

const DELETED: &str = "Another tab has deleted this document.";
const FORKED: &str =
    "Another tab has changed this document too. Both versions are under Tools, Your work.";

/// What is stored of a document, in a form that is cheap to compare.
#[derive(Clone, PartialEq)]
enum Work {
    Run(Rc<BranchTree>, Place),
    Lesson(Rc<str>),
}

impl Work {
    fn of(document: &Document) -> Option<Work> {
        let text = document.custom_lesson().and_then(|it| it.text.clone());
        let run = || Work::Run(document.tree.clone(), document.place);
        // A lesson is a text of the user's, whatever its script.
        let is_worth_storing = || text.is_some() || !is_untouched(&document.tree);
        let is_stored = document.identity.is_work && is_worth_storing();
        is_stored.then(|| text.map_or_else(run, Work::Lesson))
    }
}

/// The version that a document of the session was last read from or written to. A version of another
/// tab gets a new handle, so that Undo cannot overwrite it.
#[derive(Clone)]
struct Binding {
    handle: Handle,
    version: Version,
    /// The content of `version`, unless it was deleted.
    work: Option<Work>,
    /// Its name, if it has a text of the user's.
    name: Option<String>,
}

/// The library, and what one tab has open of it.
pub struct Workspace {
    pub(super) library: Library,
    bindings: Vec<Binding>,
    /// The open document and that of free play at the last commit. `None` in an embed, which is never
    /// started and stores no document.
    last: Option<(Rc<Document>, Handle)>,
    /// Whether steps were being added at the last commit.
    was_adding: bool,
    warning: Option<RunWarning>,
    draft: Option<Draft>,
    /// A student's work on lessons.
    pub homework: Homework,
    /// The commands of an embed's reader, while they are kept.
    pub embedded: Option<EmbeddedRun>,
    earlier_copies: EarlierCopies,
    reminders: reminders::StoredReminders,
    step_edits: step_edits::StoredEdits,
    /// The last document that was searched for step edits of an earlier release.
    pub(super) searched_for_edits: Option<Handle>,
    /// The last document that was given the stored names of its versions.
    labelled: Option<Handle>,
    /// Share's choices for documents that have no ID.
    unstored_choices: BTreeMap<Handle, String>,
}

impl Workspace {
    /// A workspace that stores no document until it is started.
    pub fn new(library: Library) -> Self {
        Workspace {
            library,
            bindings: Vec::new(),
            last: None,
            was_adding: false,
            warning: None,
            draft: None,
            homework: Homework::default(),
            embedded: None,
            earlier_copies: EarlierCopies::default(),
            reminders: Default::default(),
            step_edits: Default::default(),
            searched_for_edits: None,
            labelled: None,
            unstored_choices: BTreeMap::new(),
        }
    }

    /// The documents.
    pub fn library(&self) -> &Library {
        &self.library
    }

    /// The ID under which a document of the session is stored.
    pub fn id(&self, handle: Handle) -> Option<&str> {
        self.bindings.iter().find(|it| it.handle == handle).map(|it| it.version.id.as_str())
    }

    /// The name of a document with a text of the user's, if changes to it are stored.
    pub fn editing(&self, handle: Handle) -> Option<&str> {
        self.bindings.iter().find(|it| it.handle == handle)?.name.as_deref()
    }

    fn bind(&mut self, handle: Handle, version: Version, work: Option<Work>, is_kept: bool) {
        let name = is_kept.then(|| self.library.get(&version.id)).flatten().map(|it| it.name());
        self.bindings.retain(|it| it.handle != handle);
        self.bindings.push(Binding { handle, version, work, name });
    }

    /// Handles the part of an action that concerns the library. True if nothing is left for the session.
    pub fn intercept(&mut self, session: &Session, action: &Action) -> bool {
        match (action, &mut self.warning) {
            (Action::DismissNotice(number), Some(warning)) => {
                warning.notice.take_if(|notice| notice.number == *number);
            }
            (Action::ForgetResults, _) => {
                self.homework.erase();
                self.retry_writes();
            }
            (Action::Undo, _) if session.overlays.tool() == Some(Tool::Work) => {
                return self.library.restore_last();
            }
            _ => {}
        }
        false
    }

    /// Stores what has changed, and returns the state to show.
    pub fn commit(&mut self, session: Session) -> Session {
        let session = self.follow_printout(session);
        let session = self.homework.follow(session);
        if let Some(embedded) = &mut self.embedded {
            embedded.follow(&session);
        }
        if !self.is_started() {
            return session;
        }
        let session = self.import_step_edits(session);
        let session = self.point_to_left_lesson(session);
        let session = self.join_earlier_copy(session);
        let session = self.follow_document(session);
        let session = self.follow_step_edits(session);
        let session = self.follow_labels(session);
        self.follow_reminders(session)
    }

    pub(super) fn is_started(&self) -> bool {
        self.last.is_some()
    }

    /// Says where a lesson is, if a new cluster has just taken its place.
    fn point_to_left_lesson(&mut self, session: Session) -> Session {
        let was_adding = std::mem::replace(&mut self.was_adding, session.adding_after().is_some());
        let Some((before, own)) = &self.last else { return session };
        let left = before.identity.handle;
        let was_lesson = was_adding || self.editing(left).is_some();
        if was_lesson
            && *own != session.own()
            && is_new_cluster(&session)
            && let Some(entry) = self.id(left).and_then(|id| self.library.get(id))
        {
            return session.reduce(pointing_to(&entry));
        }
        session
    }

    fn follow_document(&mut self, mut session: Session) -> Session {
        let Some((before, own)) = self.last.clone() else { return session };
        let (handle, work) = (session.handle(), Work::of(&session.document));
        let has_moved = handle != before.identity.handle || own != session.own();
        if !has_moved && work == Work::of(&before) {
            self.last = Some((session.document.clone(), own));
            return session;
        }
        match (self.bindings.iter().find(|it| it.handle == handle).cloned(), work) {
            (None, None) => {}
            // Its first edit was undone, or its last step deleted.
            (Some(binding), None) => {
                if !self.has_unseen_edits(handle, &binding.version.id) {
                    self.withdraw(handle, &binding.version);
                }
                self.bindings.retain(|it| it.handle != handle);
            }
            (Some(Binding { version, work: stored, name, .. }), work) if stored == work => {
                // A plain run that another tab has made a lesson of was not opened for editing here.
                let latest =
                    self.library.get(&version.id).filter(|it| name.is_some() || !it.is_kept);
                if latest.is_some_and(|it| it.revision != version.revision) {
                    let newer = self.open(&session, &version.id);
                    session = newer.reduce(Stored::InPlaceOf(Box::new(session)));
                }
            }
            (binding, _) => {
                let mut entry = StoredDocument::of(&session);
                let is_copy = binding.is_none() && entry.kind == DocumentKind::Copy;
                let titles =
                    [before.tree.trunk().title(), before.study().map(|it| &*it.lesson.title)];
                if is_copy && titles.contains(&Some(&entry.title)) {
                    entry.remark = "your copy".into();
                }
                let base =
                    binding.map(|it| it.version).or_else(|| self.replaceable_version(&session));
                session = self.store(session, base, entry);
                if is_copy {
                    self.note_copy(&session);
                }
            }
        }
        // Merely returning to free play must not displace the newer work of another tab.
        if own != session.own() || session.is_own() && !has_moved {
            let id = self.id(session.own()).unwrap_or_default();
            self.library.storage.write(Scope::Browser, FREE_PLAY, id);
        }
        self.note(&session);
        session
    }

    /// Notes what a reload returns to.
    fn note(&mut self, session: &Session) {
        self.last = Some((session.document.clone(), session.own()));
        self.note_documents(&session.behind_copy());
    }

    fn note_documents(&self, session: &Session) {
        let handles = [session.own(), session.handle()];
        let [own, open] = handles.map(|it| self.id(it).unwrap_or_default());
        let editing = handles.map(|it| self.editing(it).and(self.id(it)).unwrap_or_default());
        self.library.storage.write(Scope::Tab, EDITING, &editing.join(" "));
        self.library.storage.write(Scope::Tab, FREE_PLAY, own);
        self.library.storage.write(Scope::Tab, OPEN, &format!("{} {open}", session.is_own()));
    }

    fn store(
        &mut self,
        mut session: Session,
        base: Option<Version>,
        entry: StoredDocument,
    ) -> Session {
        let is_kept = entry.is_kept;
        let version = self.library.write(base.as_ref(), entry);
        if self.library.is_unstored(&version.id) {
            session = self.warn(session);
        } else {
            self.warning = None;
            session = without_warning(session, Unstored::Run);
            if base.is_some_and(|it| it.id != version.id) {
                session = session.reduce(Action::Fail(FORKED.into()));
            }
        }
        self.keep_labels(&session, &version.id);
        self.bind(session.handle(), version, Work::of(&session.document), is_kept);
        self.store_embed_choices(&session);
        session
    }

    /// The state in which the latest version of a document is open.
    pub fn open(&mut self, session: &Session, id: &str) -> Session {
        let Some(entry) = self.library.get(id) else {
            return session.reduce(Action::Fail(DELETED.into()));
        };
        let version = Version { id: id.into(), revision: entry.revision };
        if let Some(known) =
            self.bindings.iter().find(|it| it.version == version && session.has(it.handle))
        {
            return session.reduce(Navigate::Revisit(known.handle));
        }
        let next = match entry.content() {
            Ok(Content::Run(saved)) => session
                .reduce(Select::Tool(None))
                .reduce(Stored::Open { saved, is_own: entry.kind == DocumentKind::Own }),
            Ok(Content::Lesson(lesson)) => session
                .reduce(Navigate::Study(Box::new(Study::custom(&entry.text, *lesson)), 0))
                .reduce(Stored::MarkAsWork)
                .reduce(Author::ShowWarnings),
            Err(why) => return session.reduce(unreadable(&why)),
        };
        self.bind(next.handle(), version, Work::of(&next.document), entry.is_kept);
        next
    }

    /// The state in which a document is presented. It gets no binding, and so cannot be written.
    pub fn present(&self, session: &Session, id: &str) -> Session {
        let Some(entry) = self.library.get(id) else {
            return session.reduce(Action::Fail(DELETED.into()));
        };
        match showing(&entry) {
            Ok(show) => {
                let present = Stored::Present { id: id.into(), show: Box::new(show) };
                self.with_stored_labels(session.reduce(present), id)
            }
            Err(why) => session.reduce(unreadable(&why)),
        }
    }

    /// Deletes a document, and returns the state in which it is no longer open.
    pub fn delete(&mut self, session: &Session, id: &str) -> Session {
        self.delete_all(session, &[id.into()], DocumentStatus::Deleted)
    }

    /// Deletes all untitled runs, and returns the state in which none is open. Those that wait for
    /// room stay, because it is made for them.
    pub fn clear_untitled(&mut self, session: &Session) -> Session {
        let mut rows = self.library.list();
        rows.retain(|row| row.status == DocumentStatus::Stored && !row.entry.is_kept);
        let ids: Vec<String> = rows.into_iter().map(|row| row.id).collect();
        self.delete_all(session, &ids, DocumentStatus::Cleared)
    }

    fn delete_all(&mut self, session: &Session, ids: &[String], status: DocumentStatus) -> Session {
        self.library.delete(ids, status);
        self.draft.take_if(|it| ids.contains(&it.version.id));
        let mut handles = Vec::new();
        for binding in self.bindings.iter_mut().filter(|it| ids.contains(&it.version.id)) {
            // Undo can still lead to an earlier state of it, which must not replace a restored one.
            (binding.work, binding.name, binding.version.revision) = (None, None, 0);
            handles.push(binding.handle);
        }
        let next =
            handles.into_iter().fold(session.clone(), |next, it| next.reduce(Stored::Deleted(it)));
        self.store_unsaved(&next)
    }

    /// Undoes a deletion.
    pub fn restore(&mut self, id: &str) {
        self.library.restore(id);
    }

    /// Undoes the deletion of all untitled runs.
    pub fn restore_untitled(&mut self) {
        self.library.restore_cleared();
    }
}

/// The action that shows an entry's file, without opening it for editing.
fn showing(entry: &StoredDocument) -> Result<Action, String> {
    Ok(Action::Navigate(match entry.content()? {
        Content::Run(saved) => Navigate::Open(saved),
        Content::Lesson(lesson) => {
            Navigate::Study(Box::new(Study::custom(&entry.text, *lesson)), 0)
        }
    }))
}

/// Whether free play is open and empty, and nothing on the page says why.
fn is_new_cluster(session: &Session) -> bool {
    let is_empty = session.is_own() && session.document.tree.trunk().lines.is_empty();
    let is_lesson = session.overlays.tool() == Some(Tool::Steps) || session.document.has_own_text();
    is_empty && !is_lesson && session.notice().is_none()
}

/// The notice for a new cluster, where the user may have expected this document.
fn pointing_to(entry: &StoredDocument) -> Action {
    Action::Say(format!("This is a new cluster. “{}” is under Tools, Your work.", entry.name()))
}

fn unreadable(why: &str) -> Action {
    Action::Fail(format!(
        "Your document cannot be read: {why}. In Your work, save it as a file to correct it."
    ))
}

//! What a tab begins with: free play resumes a run without a text of the user's, and a reload
//! returns to what was open.

use std::rc::Rc;

use super::authorship::AUTHORED;
use super::draft::DRAFT;
use super::labels::OF_SHOWN;
use super::trial::TRIAL;
use super::{EDITING, FREE_PLAY, OPEN, Work, Workspace, is_new_cluster, pointing_to, unreadable};
use crate::course::study::Study;
use crate::session::{Action, Navigate, Session, Stored};
use crate::storage::library::{Content, Scope, StoredDocument, Version};

/// In the tab's storage: the hash of the address when the page closed, then the file of what it
/// showed. Of a stored document, only the bookmark is taken from there.
pub(in crate::storage) const SHOWN: &str = "on-screen";

/// The names in the tab's storage that describe one page, and which the tab's next page overwrites.
pub const PAGE_NOTES: [&str; 8] =
    [SHOWN, OF_SHOWN, OPEN, FREE_PLAY, EDITING, AUTHORED, TRIAL, DRAFT];

const NOT_REOPENED: &str =
    "The playground stopped twice, so your run was not reopened. It is under Tools, Your work.";

/// How the page was loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    /// By a link, a bookmark or a typed address.
    Visit,
    /// By a reload, Back or Forward.
    Reload,
    /// After a panic.
    Panic,
    /// After a panic of the page that followed a panic.
    SecondPanic,
}

/// Whether free play is all that the page shows, and has nothing in it.
fn is_new_play(session: &Session) -> bool {
    is_new_cluster(session) && session.overlays.tool().is_none()
}

impl Workspace {
    /// Notes what the page shows when it closes.
    pub fn close(&mut self, session: &Session, hash: &str) {
        self.retry_writes();
        if let Some(embedded) = &self.embedded {
            embedded.store(session);
        }
        self.keep_screen(session);
        let session = self.close_trial(session, hash).behind_copy();
        // While this page was in the back/forward cache, another one may have noted its documents.
        self.note_documents(&session);
        // Without its lesson, a lesson's script is of no use behind a gallery.
        let is_lesson = session.document.followed_lesson().is_some_and(|it| it.text.is_none());
        let is_covered = session.overlays.tool().is_some_and(|it| it.is_full_width());
        // The opening plays again, because nobody has paused it.
        let is_opening = session.is_first_screen() && session.player.is_playing();
        let starts_again = is_opening || (is_lesson && is_covered);
        let text = if starts_again { String::new() } else { session.text() };
        let write =
            |text: &str| self.library.storage.write(Scope::Tab, SHOWN, &format!("{hash}\n{text}"));
        _ = write(&text) || write("");
        self.keep_shown_labels(&session);
        self.keep_authorship(&session);
    }

    pub(in crate::storage) fn read(&self, scope: Scope, name: &str) -> Option<String> {
        self.library.read(scope, name)
    }

    pub(super) fn take(&self, name: &str) -> String {
        let text = self.read(Scope::Tab, name);
        self.library.storage.remove(Scope::Tab, name);
        text.unwrap_or_default()
    }

    /// The first state of a page whose address asks for `begun`, and whether that is the state in
    /// which the page closed.
    pub fn start(&mut self, begun: Session, hash: &str, arrival: Arrival) -> (Session, bool) {
        self.import_at_start();
        // The library and the homework have retried their own writes when they were opened.
        self.retry_step_edits();
        match self.take_trial(hash, arrival) {
            Some(step) => (self.resume_trial(step, hash), true),
            None => self.resume(begun, hash, arrival),
        }
    }

    /// The first state of a page that was not a trial when it closed, and whether that is the state
    /// in which it closed.
    pub(super) fn resume(
        &mut self,
        begun: Session,
        hash: &str,
        arrival: Arrival,
    ) -> (Session, bool) {
        let (shown, open) = (self.take(SHOWN), self.take(OPEN));
        let is_known_tab = !open.is_empty() && arrival != Arrival::Visit;
        let (was_own, open) = open.split_once(' ').map_or((true, ""), |it| (it.0 == "true", it.1));
        let shown = shown.split_once('\n').filter(|it| it.0 == hash && arrival == Arrival::Reload);
        let returns = shown.is_some() || arrival == Arrival::Panic;
        let shared = self.shared_free_play();
        let mut own = self.read(Scope::Tab, FREE_PLAY).or(shared.clone()).unwrap_or_default();
        // In earlier releases, whatever a tab had open was being edited.
        let editing = self.read(Scope::Tab, EDITING).unwrap_or(format!("{own} {open}"));
        // An unreadable document goes on to its error message, and is never written.
        let is_closed = |id: &str, entry: &StoredDocument| {
            let is_editing = is_known_tab && editing.split(' ').any(|it| it == id);
            entry.is_kept && !is_editing && entry.content().is_ok()
        };
        let closed = self.library.get(&own).filter(|it| is_closed(&own, it));
        if closed.is_some() {
            own.clear();
        }
        let is_withheld =
            arrival == Arrival::SecondPanic && !(if was_own { &own } else { open }).is_empty();
        if is_withheld && was_own && Some(std::mem::take(&mut own)) == shared {
            self.library.storage.write(Scope::Browser, FREE_PLAY, "");
        }
        if returns {
            self.resume_draft();
        }

        let stored = |id: &str| {
            Some((Some(id.to_string()), self.library.get(id).filter(|it| !is_closed(id, it))?))
        };
        let mut first = stored(open).filter(|_| returns);
        if let Some(left) =
            shown.filter(|it| !it.1.is_empty()).map(|it| StoredDocument::of_file(it.1))
        {
            match &mut first {
                Some((_, entry)) if entry.revision == left.revision => entry.text = left.text,
                Some(_) => {}
                None => {
                    first =
                        Some((None, StoredDocument { is_begun: was_own && left.is_begun, ..left }))
                }
            }
        }
        let is_own = match &first {
            Some((Some(id), _)) if *id == own => true,
            Some(_) => begun.is_own() && was_own,
            None => begun.is_own(),
        };
        let first = first.or_else(|| stored(&own).filter(|_| is_own));
        // A lesson in the address starts again at its step.
        let is_lesson = begun.document.study().is_some() && !hash.is_empty();
        let mut session = if is_own && !is_lesson { begun } else { self.shelve_own(begun, own) };
        if let Some((id, entry)) = first {
            let is_open;
            (is_open, session) = match entry.content() {
                _ if is_lesson => (session.text() == entry.text, session),
                Ok(Content::Run(saved)) => (true, session.reduce(Stored::Resume { saved, is_own })),
                Ok(Content::Lesson(lesson)) => {
                    let study = Box::new(Study::custom(&entry.text, *lesson));
                    (true, session.begun_by(Navigate::Study(study, 0)))
                }
                Err(why) if session.is_own() => {
                    (false, session.begun_by(Navigate::FreePlay).reduce(unreadable(&why)))
                }
                Err(why) => (false, session.reduce(unreadable(&why))),
            };
            if let Some(id) = id.filter(|_| is_open) {
                session = session.reduce(Stored::MarkAsWork);
                if self.library.is_unstored(&id) {
                    session = self.warn(session);
                }
                self.bind(
                    session.handle(),
                    Version { id, revision: entry.revision },
                    Work::of(&session.document),
                    entry.is_kept,
                );
            }
        }
        if shown.is_some() {
            session = self.with_shown_labels(session);
            session = self.with_authorship(session);
        }
        if is_withheld {
            self.earlier_copies.skip(session.handle());
            session = session.reduce(Action::Fail(NOT_REOPENED.into()));
        } else if let Some(entry) = closed.filter(|_| is_new_play(&session)) {
            session = session.reduce(pointing_to(&entry));
        }
        self.note(&session);
        (self.commit(session), shown.is_some())
    }

    /// Lets the document of free play wait behind something else, without simulating it.
    fn shelve_own(&mut self, session: Session, id: String) -> Session {
        let Some(entry) = self.library.get(&id) else { return session };
        let Ok(Content::Run(saved)) = entry.content() else { return session };
        let work = Work::Run(Rc::new(saved.tree.clone()), saved.shown);
        let session = session.reduce(Stored::OwnRun(saved));
        self.bind(
            session.own(),
            Version { id, revision: entry.revision },
            Some(work),
            entry.is_kept,
        );
        session
    }
}

//! A document as a file. One with a text of the user's ends in a mark, and opens for editing. Files
//! without it, such as exports and those of earlier releases, are copied by their first edit.

use dynamo_sim::transcript::RULE;

use super::Workspace;
use crate::document::activity::Activity;
use crate::session::{Action, Author, Navigate, Select, Session, Stored};
use crate::storage::library::{DocumentKind, StoredDocument};

/// Every release ignores it: as a comment in Markdown, and below the rule in a script.
const MARK: &str = "\n<!-- editable -->";

fn marked(text: &str) -> String {
    let is_ready = dynamo_lessons::is_lesson(text) || text.contains(&format!("\n{RULE}\n"));
    format!("{text}{}{MARK}\n", if is_ready { "" } else { RULE })
}

/// The text of a file that opens for editing. Results are stored under its hash, so it is exact.
pub(crate) fn unmarked(text: &str) -> Option<&str> {
    text.trim_end().strip_suffix(MARK)
}

/// The file of the open document.
pub fn of_session(session: &Session) -> String {
    let (document, text) = (&session.document, session.text());
    if document.has_own_text() || document.custom_lesson().is_some() { marked(&text) } else { text }
}

/// The file of a stored document, even if it cannot be read.
pub fn of_entry(entry: &StoredDocument) -> String {
    let is_authored = entry.is_kept && entry.kind != DocumentKind::Draft && entry.content().is_ok();
    if is_authored { marked(&entry.text) } else { entry.text.clone() }
}

impl Workspace {
    /// The state in which a file is open for editing, given the action that shows it. It joins the
    /// library unless it is there already, and never replaces another version.
    pub(crate) fn open_file(&mut self, session: &Session, text: &str, show: Action) -> Session {
        if self.last.is_none() {
            return session.reduce(show);
        }
        let (revision, mut all) = (StoredDocument::of_file(text).revision, self.library.list());
        all.retain(|it| !it.status.is_deleted() && it.entry.kind != DocumentKind::Draft);
        if let Some(same) = all.iter().find(|it| it.entry.revision == revision) {
            return self.open(session, &same.id).reduce(Author::ShowQuestions);
        }
        let next = if let Action::Navigate(Navigate::Open(mut saved)) = show {
            let is_own = Activity::of(&saved) == Activity::Opened;
            if is_own {
                // Further commands extend it, as they did before it was saved.
                saved.tree = saved.tree.titled(saved.tree.trunk().about.clone());
            }
            session.reduce(Select::Tool(None)).reduce(Stored::Open { saved, is_own })
        } else {
            session.reduce(show).reduce(Stored::MarkAsWork)
        };
        let mut entry = StoredDocument::of(&next);
        if all.iter().any(|it| it.entry.title == entry.title) {
            entry.remark = "from a file".into();
        }
        let stored = self.store(next, None, entry);
        // Its link may have been shared from the computer that saved the file.
        self.share(&stored);
        stored.reduce(Author::ShowQuestions)
    }
}

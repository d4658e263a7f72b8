//! A script or a lesson that was typed and not applied. It is a document of its own, because a text
//! with an error cannot be applied and would otherwise go with the tab.

use super::{Workspace, showing};
use crate::session::{Select, Session};
use crate::storage::library::{Revision, Scope, StoredDocument, Version, revision};
use crate::tool::Tool;

/// In the tab's storage: the revision that the draft began from, and its ID.
pub(in crate::storage) const DRAFT: &str = "opened-draft";
/// Before a draft's ID: its [`Origin`].
const ORIGIN: &str = "origin.";

/// What a draft was typed for.
#[derive(Clone, Debug, Default, PartialEq)]
struct Origin {
    /// The revision of the text that the editor began with.
    base: Revision,
    /// The ID of the document, or nothing if that is not stored, like an example.
    id: String,
    /// The file of a document without an ID.
    file: String,
}

impl Origin {
    fn parse(text: &str) -> Option<Origin> {
        let (head, file) = text.split_once('\n')?;
        let (base, id) = head.split_once(' ')?;
        Some(Origin { base: base.parse().ok()?, id: id.into(), file: file.into() })
    }

    fn print(&self) -> String {
        format!("{} {}\n{}", self.base, self.id, self.file)
    }
}

/// The draft that the editor shows.
#[derive(Clone, Debug, PartialEq)]
pub struct Draft {
    /// The text.
    pub text: String,
    /// Its entry.
    pub version: Version,
    origin: Origin,
}

impl Draft {
    /// Whether it began from this text. Otherwise applying it would overwrite something else.
    pub fn is_of(&self, source: &str) -> bool {
        self.origin.base == revision(source)
    }
}

impl Workspace {
    /// The draft that the editor shows.
    pub fn draft(&self) -> Option<&Draft> {
        self.draft.as_ref()
    }

    /// Stores what was typed in an editor that was opened on `source`, a text of the open document.
    pub fn type_draft(&mut self, session: &Session, source: &str, text: String) {
        if text == source {
            return self.discard_draft();
        }
        let (old_version, origin) = match self.draft.take() {
            Some(old) => (Some(old.version), old.origin),
            None => (None, self.origin(session, source)),
        };
        let version = self.library.write(old_version.as_ref(), StoredDocument::of_draft(&text));
        self.keep(&format!("{ORIGIN}{}", version.id), &origin.print());
        self.show_draft(Some(Draft { text, version, origin }));
    }

    fn origin(&self, session: &Session, source: &str) -> Origin {
        let document = &session.document;
        let base = revision(source);
        // The editor can show the text of a lesson whose run the reader is playing with.
        let is_lesson_text = document.study().is_some_and(|study| study.source() == Some(source));
        match self.id(session.handle()) {
            Some(id) if document.is_lesson() || !is_lesson_text => {
                Origin { base, id: id.into(), file: String::new() }
            }
            _ if is_lesson_text => Origin { base, id: String::new(), file: source.into() },
            _ => Origin { base, id: String::new(), file: session.text() },
        }
    }

    /// Adds the draft of a version without a library, which did not say what it was typed for.
    pub(in crate::storage) fn import_draft(&mut self, text: String) {
        let version = self.library.write(None, StoredDocument::of_draft(&text));
        self.show_draft(Some(Draft { text, version, origin: Origin::default() }));
    }

    /// Removes the draft, because it was applied or is not wanted.
    pub fn discard_draft(&mut self) {
        self.draft.iter().for_each(|it| self.library.withdraw(&it.version));
        self.close_draft();
    }

    /// Leaves the draft in the library.
    pub fn close_draft(&mut self) {
        self.show_draft(None);
    }

    /// Continues a draft of the library, and returns the state in which its document is open.
    pub fn open_draft(&mut self, session: &Session, id: &str) -> Session {
        let same = self.draft.as_ref().filter(|draft| draft.version.id == id);
        self.load_draft(id, same.map_or(0, |draft| draft.origin.base));
        let Some(origin) = self.draft.as_ref().map(|draft| draft.origin.clone()) else {
            return session.clone();
        };
        let opened = if self.library.get(&origin.id).is_some() {
            self.open(session, &origin.id)
        } else if !origin.file.is_empty()
            && let Ok(show) = showing(&StoredDocument::of_file(&origin.file))
        {
            session.reduce(Select::Tool(None)).reduce(show)
        } else {
            return session.clone();
        };
        // Markdown edits a run only while its list of steps is open.
        if self.is_draft_of_steps(&opened) {
            opened.reduce(Select::Tool(Some(Tool::Steps)))
        } else {
            opened
        }
    }

    /// Whether the library has a draft that was typed for the open document.
    pub fn has_draft_for(&self, session: &Session) -> bool {
        let source = session.document.identity.trial_of.unwrap_or(session.handle());
        let Some(id) = self.id(source) else { return false };
        let names = self.library.storage.names(Scope::Browser);
        let texts = names.iter().filter(|name| name.starts_with(ORIGIN));
        let mut origins = texts.filter_map(|name| Origin::parse(&self.read(Scope::Browser, name)?));
        origins.any(|origin| origin.id == id)
    }

    /// Whether the draft began from the Markdown that the steps of the open run make.
    pub fn is_draft_of_steps(&self, session: &Session) -> bool {
        let is_of_steps = |draft: &Draft| draft.is_of(&session.document.markdown());
        !session.document.is_lesson() && self.draft.as_ref().is_some_and(is_of_steps)
    }

    pub(super) fn resume_draft(&mut self) {
        let noted = self.library.storage.read(Scope::Tab, DRAFT).unwrap_or_default();
        if let Some((base, id)) = noted.split_once(' ') {
            self.load_draft(id, base.parse().unwrap_or(0));
        }
    }

    /// `base` stands in for an origin that is not stored, for lack of room or by an earlier release.
    fn load_draft(&mut self, id: &str, base: Revision) {
        let stored = self.read(Scope::Browser, &format!("{ORIGIN}{id}"));
        let origin = stored.and_then(|text| Origin::parse(&text));
        let origin = origin.unwrap_or(Origin { base, ..Origin::default() });
        let draft = self.library.get(id).map(|entry| Draft {
            text: entry.text,
            version: Version { id: id.into(), revision: entry.revision },
            origin,
        });
        self.show_draft(draft);
    }

    fn show_draft(&mut self, draft: Option<Draft>) {
        let noted = draft.as_ref().map(|it| format!("{} {}", it.origin.base, it.version.id));
        self.library.storage.write(Scope::Tab, DRAFT, &noted.unwrap_or_default());
        self.draft = draft;
    }
}

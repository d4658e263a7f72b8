//! A stored document: one line that describes it, and then its file. The list needs only that line,
//! so a file that cannot be read or simulated does not affect it.

use dynamo_core::wire;
use dynamo_lessons::Lesson;
use dynamo_sim::history::Saved;

/// A hash of a document's content. Unlike a counter, it cannot be equal for different edits in two tabs.
pub(crate) type Revision = u64;

/// The revision of a text.
pub(crate) fn revision(text: &str) -> Revision {
    wire::hash(text).0
}

/// How a document opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DocumentKind {
    /// In free play.
    Own,
    /// Like the example, link or file that it is a copy of.
    Copy,
    /// In the editor, because it was typed and not applied.
    Draft,
}

const KINDS: [(DocumentKind, &str); 3] =
    [(DocumentKind::Own, "own"), (DocumentKind::Copy, "copy"), (DocumentKind::Draft, "draft")];

/// A stored document.
#[derive(Clone, Debug, PartialEq)]
pub struct StoredDocument {
    /// The revision of its runs or its text. The bookmark does not count.
    pub revision: Revision,
    /// When it was changed, in milliseconds since 1970, or 0 if that is unknown.
    pub changed: u64,
    /// How it opens.
    pub kind: DocumentKind,
    /// Whether it has a text of the user's. Without one, it is an untitled run.
    pub is_kept: bool,
    /// Whether a further command extends its trunk, which a file does not say.
    pub is_begun: bool,
    /// Its title, or else its first steps.
    pub title: String,
    /// What tells it from another document with that title.
    pub remark: String,
    /// What it is, and how large.
    pub details: String,
    /// Its file.
    pub text: String,
}

/// What a file contains.
pub enum Content {
    /// A run with its branches.
    Run(Box<Saved>),
    /// A lesson in Markdown.
    Lesson(Box<Lesson>),
}

impl StoredDocument {
    /// A text of which nothing is known.
    pub(super) fn unreadable(text: &str) -> StoredDocument {
        StoredDocument {
            revision: revision(text),
            changed: 0,
            kind: DocumentKind::Copy,
            is_kept: true,
            is_begun: false,
            title: "Unreadable document".into(),
            remark: String::new(),
            details: "Save it as a file to recover its text".into(),
            text: text.into(),
        }
    }

    pub(in crate::storage) fn parse(stored: &str) -> StoredDocument {
        let read = || {
            let (head, text) = stored.split_once('\n')?;
            let mut fields = head.split('\t');
            Some(StoredDocument {
                revision: fields.next()?.parse().ok()?,
                changed: fields.next()?.parse().ok()?,
                kind: fields.next().and_then(|name| KINDS.iter().find(|it| it.1 == name))?.0,
                is_kept: fields.next()?.parse().ok()?,
                is_begun: fields.next()?.parse().ok()?,
                title: fields.next()?.into(),
                remark: fields.next()?.into(),
                details: fields.next()?.into(),
                text: text.into(),
            })
        };
        read().unwrap_or_else(|| StoredDocument::unreadable(stored))
    }

    pub(in crate::storage) fn print(&self) -> String {
        let StoredDocument { revision, changed, is_kept, is_begun, remark, details, text, .. } =
            self;
        let (kind, title) = (KINDS[self.kind as usize].1, self.title.replace(['\t', '\n'], " "));
        format!(
            "{revision}\t{changed}\t{kind}\t{is_kept}\t{is_begun}\t{title}\t{remark}\t{details}\n{text}"
        )
    }

    /// What the user knows it by.
    pub fn name(&self) -> String {
        match self.remark.as_str() {
            "" => self.title.clone(),
            remark => format!("{} ({remark})", self.title),
        }
    }

    /// The name of the branch that it opens at.
    pub fn shown_branch(&self) -> Option<String> {
        if self.kind == DocumentKind::Draft || !self.text.contains("\nbranch ") {
            return None;
        }
        let Ok(Content::Run(saved)) = self.content() else { return None };
        Some(saved.tree.branch(saved.shown)?.name.clone())
    }

    /// Reads its file.
    ///
    /// # Errors
    ///
    /// What is wrong with it, and where.
    pub fn content(&self) -> Result<Content, String> {
        if dynamo_lessons::is_lesson(&self.text) {
            let lesson = self.text.parse::<Lesson>().map_err(|it| it.to_string())?;
            return Ok(Content::Lesson(Box::new(lesson)));
        }
        let mut saved = self.text.parse::<Saved>().map_err(|it| it.to_string())?;
        if self.is_begun {
            saved.tree = saved.tree.titled(saved.tree.trunk().about.clone());
        }
        Ok(Content::Run(Box::new(saved)))
    }
}

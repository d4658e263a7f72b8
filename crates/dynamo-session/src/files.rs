//! Reads the text of a file as a run or a lesson.

use std::fmt;

use dynamo_lessons::{Lesson, Problem};
use dynamo_sim::ParseError;
use dynamo_sim::script::{MAX_TEXT_BYTES, check_encoding, misreading};

use crate::course::outdated;
use crate::course::study::Study;
use crate::session::{Action, Author, Navigate, Session};
use crate::storage::workspace::{Workspace, file};
use crate::trace::problems;

/// Why a text cannot be opened.
#[derive(Clone, Debug, PartialEq)]
pub enum Unreadable {
    /// It is not a valid run.
    Run(ParseError),
    /// It is not a valid lesson.
    Lesson(Problem),
}

impl fmt::Display for Unreadable {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Unreadable::Run(wrong) => wrong.fmt(to),
            Unreadable::Lesson(wrong) => wrong.fmt(to),
        }
    }
}

/// The action that opens a text, which is a run or a lesson.
pub fn opening(text: &str) -> Result<Action, Unreadable> {
    if dynamo_lessons::is_lesson(text) {
        let lesson = text.parse::<Lesson>().map_err(Unreadable::Lesson)?;
        if let Some(obstacle) = outdated::obstacle(&lesson) {
            return Err(Unreadable::Lesson(obstacle));
        }
        return Ok(Action::Navigate(Navigate::Study(Box::new(Study::custom(text, lesson)), 0)));
    }
    Ok(Action::Navigate(Navigate::Open(Box::new(text.parse().map_err(Unreadable::Run)?))))
}

/// The action for the editor's Apply. Like [`opening`], but it also refuses a script that would not
/// do what it says.
pub fn applying(text: &str) -> Result<Action, Unreadable> {
    let action = opening(text)?;
    misreading_in(text).map_or(Ok(action), |error| Err(Unreadable::Run(error)))
}

fn misreading_in(text: &str) -> Option<ParseError> {
    if !dynamo_lessons::is_lesson(text) {
        return misreading(text);
    }
    // A lesson's script is its first `dynamo` block, and ends at the first line that is no command.
    let is_fence = |line: &str| {
        line.trim_start().starts_with(['`', '~'])
            && line.trim_matches(['`', '~', ' ', '\t']) == "dynamo"
    };
    let above = text.lines().position(is_fence)? + 1;
    let error = misreading(&text.lines().skip(above).collect::<Vec<_>>().join("\n"))?;
    Some(ParseError { line: error.line + above, ..error })
}

/// In UTF-16, a text takes up to twice as many bytes.
pub const MOST_BYTES: usize = 2 * MAX_TEXT_BYTES;

/// What an export for students is, and how to open it. `package.js` writes these beginnings.
fn export_kind(text: &str) -> Option<&'static str> {
    let head = &text[..text.floor_char_boundary(1_000)];
    if head.starts_with("<!doctype html>") && head.contains("<meta name=\"lesson\"") {
        Some(
            "it is a web page for students. Double-click it to open it in a browser, where Share can save its lesson",
        )
    } else if head.starts_with("PK") && head.contains("imsmanifest.xml") {
        Some("it is a SCORM package for students. Upload it to your learning platform")
    } else {
        None
    }
}

/// The state in which a file of `size` bytes is open, of which `text` may be only the beginning.
///
/// # Errors
///
/// Why it cannot be opened.
pub fn opened(
    workspace: &mut Workspace,
    session: &Session,
    text: &str,
    size: usize,
) -> Result<Session, String> {
    if let Some(kind) = export_kind(text) {
        return Err(kind.into());
    } else if size > MOST_BYTES {
        return Err(format!("it has {size} bytes and the limit is {MAX_TEXT_BYTES}"));
    }
    check_encoding(text, size).map_err(|wrong| wrong.to_string())?;
    // Decoding drops a byte order mark, but a lesson's results are stored under a hash that includes it.
    let text = &if text.len() == size { text.to_string() } else { format!("\u{feff}{text}") };
    let editable = file::unmarked(text);
    let show = opening(editable.unwrap_or(text)).map_err(|wrong| wrong.to_string())?;
    let next = match editable {
        Some(text) => workspace.open_file(session, text, show),
        None => session.reduce(show),
    };
    let next = next.reduce(Author::ShowWarnings);
    // Only the text has words such as `quorum`. The open run has their numbers.
    Ok(match misreading_in(editable.unwrap_or(text)) {
        Some(error) => next.reduce(Action::Fail(problems::misread(&error))),
        None => next,
    })
}

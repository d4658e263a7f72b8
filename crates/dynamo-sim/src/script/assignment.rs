//! Finds a put whose equals sign became part of its key or value. Stored scripts depend on
//! that reading, so the parser accepts it.

use super::command::{Command, OperationCommand, OperationKind};
use super::print::{Quoted, Word};
use super::words::Words;

/// What to write instead of this line, if its command is such a put.
pub(super) fn doubt(command: &Command, source: &str) -> Option<String> {
    let Command::Operation(OperationCommand { key, kind, .. }) = command else { return None };
    let OperationKind::Put { value: Some(value), .. } = kind else { return None };
    let (key, value) = (key.as_str(), value.as_str());
    let meant = meant(key, value, source)?;
    let mut tokens = Words::read(1, source).ok()?.tokens;
    tokens.find(|token| token.text == "put")?;
    let (first, second) = (tokens.next()?, tokens.next()?);
    let is_quoted = first.quoted_from == Some(0) || second.quoted_from == Some(0);
    if is_quoted || first.written != key || second.written != value {
        return None;
    }
    Some(format!(
        "{meant}, or a value in quotes (as written, the key is {} and the value is {})",
        Quoted(key),
        Quoted(value)
    ))
}

/// What the author of a key and a value with an equals sign has probably meant.
fn meant(key: &str, value: &str, source: &str) -> Option<String> {
    let put = |key: &str, value: &str| format!("put {} {}", Word(key), Word(value));
    let is_option = |name: &str| matches!(name, "w" | "W" | "via" | "mode" | "sloppy");
    Some(match (key.split_once('='), value.split_once('=')) {
        (None, Some(("", value))) if !value.is_empty() => format!("`{}`", put(key, value)),
        (None, Some((name, _))) if is_option(name) => format!("`{} {value}`", put(key, "VALUE")),
        (None, _) => return None,
        (Some((key, "")), _) => format!("`{}`", put(key, value)),
        (Some((key, first)), Some((name, _))) if is_option(name) => {
            format!("`{} {value}`", put(key, first))
        }
        (Some((key, first)), Some((other, second))) => {
            format!("two lines, `{}` and `{}`", put(key, first), put(other, second))
        }
        (Some((key, first)), None) => {
            let comma = if source.contains(&format!("{first},")) { "," } else { "" };
            format!("`{}`", put(key, &format!("{first}{comma} {value}")))
        }
    })
}

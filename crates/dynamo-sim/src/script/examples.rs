//! Chooses the valid line that an error shows. It reads the raw text, because a wrong line may not
//! even split into tokens.

use super::aliases::{self, setting_name, standard_term};
use super::command_table::CommandSpec;
use super::error::ParseError;
use super::parse_setup::TEXTBOOK;
use super::print::Word;
use super::setting_spec::SettingSpec;
use super::suggest::closest;
use super::values::count;
use super::verbs;

/// For a line that resembles nothing.
pub(super) const ANY: &str = "put basket milk";
pub(super) const WAIT: &str = "wait 20ms";
const TEXTBOOK_SETUP: &str = "setup textbook";
const SETUP: &str = "setup nodes=5 n=3 r=2 w=2";

/// An example of a put, a get and a delete.
pub const REQUEST_EXAMPLES: [&str; 3] =
    ["c1 put basket \"milk and eggs\" via n1 w=2", "c1 get basket via n1 r=2", "c1 delete basket"];

/// Adds a valid line of the kind that `source` was meant to be.
pub(super) fn add(error: ParseError, source: &str) -> ParseError {
    if let Some(marker) = list_marker(source) {
        let column = source.chars().take_while(|letter| letter.is_whitespace()).count() + 1;
        let expected = "a command (remove the list’s number or bullet)".into();
        let found = format!("`{marker}`");
        let example = Some(ANY.into());
        return ParseError { column, found, expected, meant: None, example, ..error };
    }
    let attempt = Attempt::new(&error, source);
    if attempt.word(usize::from(attempt.word(0) == "set")) == TEXTBOOK {
        let expected = "a `setup` line above all commands".into();
        let example = Some(TEXTBOOK_SETUP.into());
        return ParseError { expected, meant: None, example, ..error };
    }
    error.with_example(&attempt.line())
}

/// The `1.` or `-` before a line that was copied from a list.
fn list_marker(source: &str) -> Option<&str> {
    let first = source.split_whitespace().next()?;
    let number = first.trim_start_matches('(').strip_suffix(['.', ')']).and_then(count);
    (number.is_some() || matches!(first, "-" | "*" | "+" | "•" | "–")).then_some(first)
}

/// Adds an example to an error in a place where only a command is valid.
pub(super) fn add_command(error: ParseError, source: &str) -> ParseError {
    let command = Attempt::new(&error, source).command();
    let is_setup = command.starts_with("setup");
    error.with_example(if is_setup { "set r=1" } else { &command })
}

/// A wrong line in lower case, with the suggested word in place of a misspelled one.
struct Attempt {
    words: Vec<String>,
    /// The index of the word that the error is about.
    wrong: usize,
}

impl Attempt {
    fn new(error: &ParseError, source: &str) -> Self {
        let before: String = source.chars().take(error.column.saturating_sub(1)).collect();
        let (mut words, wrong) = (split(source), split(&before).len());
        let suggested = error.meant.as_deref().and_then(first_suggestion);
        if let (Some(word), Some(suggested)) = (words.get_mut(wrong), suggested)
            && !suggested.contains('=')
        {
            *word = suggested.into();
        }
        Attempt { words, wrong }
    }

    fn word(&self, index: usize) -> &str {
        self.words.get(index).map_or("", String::as_str)
    }

    fn line(&self) -> String {
        let first = self.word(0);
        let is_about_time = first.starts_with(|digit: char| digit.is_ascii_digit())
            || first == "at" && self.wrong <= 1
            || self.word(self.wrong) == "at";
        match first {
            "dynamo" => "dynamo 1".into(),
            "setup" if self.word(self.wrong) == TEXTBOOK => TEXTBOOK_SETUP.into(),
            "setup" => self.setting(true).unwrap_or_else(|| SETUP.into()),
            "wait" | "sleep" => WAIT.into(),
            "until" => "until 30s".into(),
            "expect" => "expect durability".into(),
            "when" => "when hint-stored restart n3".into(),
            _ if first.starts_with(['/', '-']) => "# A comment".into(),
            _ => match self.command() {
                command if is_about_time && !command.starts_with("setup") => {
                    format!("at 2s {command}")
                }
                command => command,
            },
        }
    }

    fn command(&self) -> String {
        let named = self.words.iter().find_map(|word| self.of_verb(word));
        let similar = || {
            let names = closest(self.word(self.wrong), &verbs::names(), aliases::COMMANDS)?;
            self.of_verb(first_suggestion(&names)?)
        };
        named.or_else(|| self.setting(false)).or_else(similar).unwrap_or_else(|| ANY.into())
    }

    fn of_verb(&self, verb: &str) -> Option<String> {
        if verb == "set"
            && let Some(example) = self.setting(false)
        {
            return Some(example);
        }
        let verb = if verb == "isolate" { "partition" } else { verb };
        let request = REQUEST_EXAMPLES.into_iter().find(|it| it.split(' ').nth(1) == Some(verb));
        request.or_else(|| CommandSpec::named(verb).map(CommandSpec::example)).map(String::from)
    }

    /// An example of the last setting that is named up to the error.
    fn setting(&self, prefers_setup: bool) -> Option<String> {
        let name = |word: &String| setting_name(if word == "sloppy" { "mode" } else { word });
        let name = self.words.iter().take(self.wrong + 1).rev().find_map(name)?;
        let spec = SettingSpec::find(name)?;
        let field = format!("{}={}", standard_term(name), Word(spec.example));
        Some(match name {
            _ if spec.field.is_none() || spec.is_live() && !prefers_setup => format!("set {field}"),
            // These are only valid in relation to others.
            "nodes" | "n" | "r" | "w" => SETUP.into(),
            "client-zones" | "zone-delays" => {
                format!("setup zones=\"east: n1-n3, west: n4 n5\" {field}")
            }
            _ => format!("setup {field}"),
        })
    }
}

fn split(text: &str) -> Vec<String> {
    let code = text.split('#').next().unwrap_or_default();
    let words = code.split(|letter: char| !letter.is_alphanumeric() && !"-_./".contains(letter));
    words.filter(|word| !word.is_empty()).map(str::to_ascii_lowercase).collect()
}

fn first_suggestion(suggestions: &str) -> Option<&str> {
    suggestions.split('`').nth(1)
}

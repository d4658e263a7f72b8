//! The words of one line, read as nodes, times, keys and other values.

use std::fmt::Display;
use std::iter::Peekable;

use dynamo_core::message::MessageKind;
use dynamo_core::{Duration, Endpoint, Key, NodeId, RequestId, Value, Zone};

use super::aliases::{self, Aliases};
use super::command::MessageRef;
use super::error::{END_OF_LINE, ParseError, nearest};
use super::levels::Levels;
use super::limits::{MAX_CLIENTS, MAX_LISTED, MAX_TIME, MAX_WORDS};
use super::setting::{self, Setting};
use super::setup::Setup;
use super::suggest::closest;
use super::token::{Token, is_gap, is_list_comma, read_bare_value, read_token};
use super::values::{any_moment, count, endpoint, named_node, request, zone};
use crate::machine::{Drift, MAX_DRIFT, MAX_SKEW, MAX_SLOWNESS};
use crate::time::{Moment, duration, unit};

pub(crate) const A_ZONE: &str = "the name of a zone, such as east";
pub(crate) const A_NODE: &str = "a node, such as n3";

/// The words of one line, read from left to right.
#[derive(Clone)]
pub(crate) struct Words {
    line: usize,
    pub(crate) tokens: Peekable<std::vec::IntoIter<Token>>,
    /// The comment at the end of the line, with its #.
    pub(crate) comment: Option<String>,
    /// The column behind the last word.
    pub(super) end: usize,
    /// The display names that may be used for nodes.
    pub(super) names: Vec<String>,
    /// What `r=quorum` refers to, if the setup is known.
    pub(super) levels: Option<Levels>,
}

impl Words {
    /// Splits a line into words.
    pub(crate) fn read(line: usize, source: &str) -> Result<Self, ParseError> {
        let characters: Vec<char> = source.chars().collect();
        let mut tokens: Vec<Token> = Vec::new();
        let mut at = 0;
        while at < characters.len() && characters[at] != '#' {
            if is_gap(&characters, at) || is_list_comma(&characters, at) {
                at += 1;
                continue;
            }
            let is_value =
                matches!(&tokens[..], [.., verb, key] if verb.text == "put" && !key.is_field());
            let (token, next) = match is_value.then(|| read_bare_value(&characters, at)).flatten() {
                Some(value) => value,
                None => read_token(line, &characters, at)?,
            };
            if tokens.len() == MAX_WORDS {
                let (column, found) = (token.column, token.written.chars().take(40).collect());
                let expected = format!("a line of at most {MAX_WORDS} words");
                return Err(ParseError {
                    line,
                    column,
                    found,
                    expected,
                    meant: None,
                    example: None,
                });
            }
            if let Some(last) = tokens.last_mut() {
                last.is_before_sign = token.text.starts_with('=') && token.quoted_from != Some(0);
            }
            tokens.push(token);
            at = next;
        }
        let comment: String = characters[at..].iter().collect();
        let comment = (!comment.is_empty()).then(|| comment.trim_end().to_string());
        let end = if comment.is_some() { at } else { characters.len() } + 1;
        let tokens = tokens.into_iter().peekable();
        Ok(Words { line, tokens, comment, end, names: Vec::new(), levels: None })
    }

    /// Splits a line that may refer to the display names and the N of a setup. Single commands and
    /// the lines of a branch use that N even after a `replicas` line, which they cannot see.
    pub(super) fn in_setup(setup: &Setup, line: usize, source: &str) -> Result<Self, ParseError> {
        let (names, levels) = (setup.layout.names.clone(), Some(Levels::of(setup)));
        Ok(Words { names, levels, ..Words::read(line, source)? })
    }

    /// The next word. A field is one word however it is spaced: `n = 3`, `loss=10 %`.
    pub(crate) fn next(&mut self) -> Option<Token> {
        let mut token = self.tokens.next()?;
        if token.is_before_sign && !token.text.contains('=') {
            self.tokens.next().into_iter().for_each(|sign| token.join(sign));
        }
        // In `request==` the second sign is the value.
        let is_open = token.text.find('=').is_some_and(|sign| sign + 1 == token.text.len());
        if is_open && token.quoted_from.is_none() {
            let value = self.tokens.next_if(|next| !next.is_field());
            value.into_iter().for_each(|value| token.join(value));
        }
        Some(self.with_unit(token))
    }

    /// The next word among settings, where `sloppy=off` stands for `mode=strict`.
    pub(super) fn option(&mut self) -> Option<Token> {
        let mut token = self.next()?;
        match token.text.as_str() {
            "sloppy=on" | "sloppy=true" => token.text = "mode=sloppy".into(),
            "sloppy=off" | "sloppy=false" => token.text = "mode=strict".into(),
            _ => {}
        }
        Some(token)
    }

    /// The next word if it is a field.
    pub(super) fn field(&mut self) -> Option<Token> {
        self.tokens.peek().is_some_and(Token::is_field).then(|| self.next()).flatten()
    }

    /// Joins a number with the unit behind it.
    fn with_unit(&mut self, mut token: Token) -> Token {
        let is_unit = |next: &Token| next.text == "%" || unit(&next.text).is_some();
        if token.quoted_from.is_none() && token.text.ends_with(|c: char| c.is_ascii_digit()) {
            self.tokens.next_if(is_unit).into_iter().for_each(|unit| token.join(unit));
        }
        token
    }

    /// Splits the `cart=milk` or `cart = milk` behind `put` into key and value, if that follows.
    pub(super) fn split_assignment(&mut self) -> bool {
        let mut tokens: Vec<Token> = self.tokens.clone().collect();
        match tokens.get(1..).filter(|_| tokens[0].text == "put") {
            Some([_, sign, _, ..]) if sign.text == "=" && sign.quoted_from.is_none() => {
                tokens.remove(2);
            }
            // A word before a quoted text is a key, even with an equals sign.
            Some([key, rest @ ..]) if rest.first().is_none_or(|it| it.quoted_from.is_none()) => {
                let Some(sides) = key.sides() else { return false };
                tokens.splice(1..2, sides);
            }
            _ => return false,
        }
        self.tokens = tokens.into_iter().peekable();
        true
    }

    /// An error about a word that should be one of these names.
    pub(super) fn unknown<'n>(
        &self,
        token: &Token,
        names: impl IntoIterator<Item = &'n str>,
        expected: impl Into<String>,
    ) -> ParseError {
        let names: Vec<&str> = names.into_iter().collect();
        let (name, error) = (token.name(), self.error(token, expected));
        // A right name here is a field without its equals sign.
        let is_field = names.contains(&name) && !token.text.contains('=');
        let meant = if is_field { Some(format!("`{name}=`")) } else { nearest(name, names) };
        match meant {
            None => error,
            meant => ParseError { found: name.to_string(), meant, ..error },
        }
    }

    /// An error about a word that should be one of these keywords, which are too many to list.
    pub(super) fn unknown_keyword(
        &self,
        token: &Token,
        keywords: &[&'static str],
        aliases: Aliases,
        expected: impl Into<String>,
    ) -> ParseError {
        let name = token.name();
        let error = self.error_at(token.column, name, expected);
        match aliases::keyword(name, keywords, aliases) {
            // Only a field can be a right name in the wrong form.
            Some(keyword) if !token.text.contains('=') => {
                let name = aliases::standard(keyword, aliases);
                ParseError { meant: Some(format!("`{name}=`")), ..error }
            }
            None if !name.is_empty() => {
                ParseError { meant: closest(name, keywords, aliases), ..error }
            }
            _ => self.error(token, error.expected),
        }
    }

    /// An error at a column.
    pub(super) fn error_at(
        &self,
        column: usize,
        found: &str,
        expected: impl Into<String>,
    ) -> ParseError {
        let mut shown: String = found.chars().take(40).collect();
        if shown.len() < found.len() {
            shown.push_str("...");
        }
        let expected = expected.into();
        ParseError { line: self.line, column, found: shown, expected, meant: None, example: None }
    }

    /// An error about a word.
    pub(crate) fn error(&self, token: &Token, expected: impl Into<String>) -> ParseError {
        self.error_at(token.column, &token.written, expected)
    }

    /// The next word as it is, or an error that says what was expected.
    pub(crate) fn take(&mut self, expected: &str) -> Result<Token, ParseError> {
        match self.tokens.next() {
            Some(token) => Ok(token),
            None => Err(self.error_at(self.end, "", expected)),
        }
    }

    /// The next word if it is not in quotes.
    pub(crate) fn peek(&mut self) -> Option<&str> {
        self.tokens.peek().filter(|token| token.quoted_from.is_none()).map(|it| it.text.as_str())
    }

    /// Fails at the next word if a list that has this many entries is full.
    pub(super) fn check_room(&mut self, listed: usize) -> Result<(), ParseError> {
        match self.tokens.next_if(|_| listed >= MAX_LISTED) {
            None => Ok(()),
            Some(token) => Err(self.error(&token, list_of_at_most(MAX_LISTED))),
        }
    }

    /// Fails if words are left.
    pub(crate) fn finish(&mut self) -> Result<(), ParseError> {
        match self.tokens.next() {
            None => Ok(()),
            Some(token) if token.text == "for" => {
                let note = " (to end a fault, add lines such as `wait 10s` and `restart n1`)";
                Err(self.error(&token, format!("{END_OF_LINE}{note}")))
            }
            Some(token) => Err(self.error(&token, END_OF_LINE)),
        }
    }

    /// The next word as this function reads it.
    pub(super) fn read_as<T>(
        &mut self,
        expected: &str,
        read: impl FnOnce(&str) -> Option<T>,
    ) -> Result<T, ParseError> {
        let token = self.take(expected)?;
        read(&token.text).ok_or_else(|| self.error(&token, expected))
    }

    /// The next word, which may be a node's display name, as `read` parses it.
    fn read_named<T>(
        &mut self,
        expected: &str,
        read: impl FnOnce(&str, &[String]) -> Option<T>,
    ) -> Result<T, ParseError> {
        let token = self.take(expected)?;
        read(&token.text, &self.names).ok_or_else(|| match self.names.is_empty() {
            true => self.error(&token, expected),
            false => self.error(&token, format!("{expected}, or one of {}", self.names.join(", "))),
        })
    }

    /// Fails if the next word is another one.
    pub(crate) fn exactly(&mut self, word: &str) -> Result<(), ParseError> {
        self.read_as(word, |text| (text == word).then_some(()))
    }

    pub(super) fn node(&mut self) -> Result<NodeId, ParseError> {
        self.read_named(A_NODE, named_node)
    }

    pub(super) fn other_node(&mut self, than: NodeId) -> Result<NodeId, ParseError> {
        self.read_named("another node, such as n3", |text, names| {
            named_node(text, names).filter(|it| *it != than)
        })
    }

    /// The node that replaces a dead one.
    pub(super) fn replacement(&mut self, dead: NodeId) -> Result<NodeId, ParseError> {
        match self.tokens.peek().cloned() {
            Some(token) if named_node(&token.text, &self.names) == Some(dead) => Err(self.error(
                &token,
                format!(
                    "a new name for the replacement (to rebuild {node} \
                    under its own name, use `wipe {node}`, `restart {node}` and `repair {node}`)",
                    node = token.written
                ),
            )),
            _ => self.node(),
        }
    }

    /// A zone behind the word `zone`, if that follows.
    pub(super) fn optional_zone(&mut self) -> Result<Option<Zone>, ParseError> {
        if self.peek() != Some("zone") {
            return Ok(None);
        }
        self.exactly("zone")?;
        let token = self.take(A_ZONE)?;
        let zone = zone(&token.written);
        zone.map(Some).ok_or_else(|| self.error(&token, A_ZONE))
    }

    /// A node behind the word `via`, if that follows.
    pub(super) fn via(&mut self) -> Result<Option<NodeId>, ParseError> {
        if self.peek() != Some("via") {
            return Ok(None);
        }
        self.exactly("via")?;
        self.node().map(Some)
    }

    pub(super) fn endpoint(&mut self) -> Result<Endpoint, ParseError> {
        let number = self.peek().and_then(|it| it.strip_prefix('c')).and_then(count);
        match number {
            Some(_) => self.read_named(&a_client(MAX_CLIENTS), endpoint),
            None => self.read_named("a node or a client, such as n3 or c1", endpoint),
        }
    }

    pub(super) fn request(&mut self) -> Result<RequestId, ParseError> {
        self.read_as("a request, such as c1.2", request)
    }

    pub(super) fn bytes(&mut self) -> Result<u32, ParseError> {
        self.read_as("a number of bytes, such as 12", count)
    }

    pub(super) fn length(&mut self) -> Result<Duration, ParseError> {
        let token = self.take_with_unit("a time, such as 25ms")?;
        let length = duration(&token.text).map_err(|expected| self.error(&token, expected))?;
        if length.as_micros() > MAX_TIME.as_micros() {
            return Err(self.error(&token, at_most(MAX_TIME)));
        }
        Ok(length)
    }

    /// The next word, with the unit behind it if it is a number.
    fn take_with_unit(&mut self, expected: &str) -> Result<Token, ParseError> {
        let token = self.take(expected)?;
        Ok(self.with_unit(token))
    }

    pub(super) fn slowness(&mut self) -> Result<u16, ParseError> {
        if self.tokens.next_if(|token| token.text == "off").is_some() {
            return Ok(1);
        }
        let expected = format!("a slowdown factor from 1 to {MAX_SLOWNESS}");
        let fits = |times: &u16| (1..=MAX_SLOWNESS).contains(times);
        self.read_as(&expected, |text| {
            u16::try_from(count(text.strip_suffix('x').unwrap_or(text))?).ok().filter(fits)
        })
    }

    /// A signed time, and a drift if that follows.
    pub(super) fn drift(&mut self) -> Result<Drift, ParseError> {
        let expected = "a clock offset of at most a day, such as +2s or -25ms";
        let read = |text: &str| {
            let (sign, length) = match text.strip_prefix('-') {
                Some(length) => (-1, length),
                None => (1, text.strip_prefix('+').unwrap_or(text)),
            };
            let micros = i64::try_from(duration(length).ok()?.as_micros()).ok()?;
            (micros <= MAX_SKEW).then_some(sign * micros)
        };
        let token = self.take_with_unit(expected)?;
        let ahead = read(&token.text).ok_or_else(|| self.error(&token, expected))?;
        let Some(token) = self.field() else { return Ok(Drift { ahead, gains: 0 }) };
        let fits = |gains: &i32| gains.unsigned_abs() <= MAX_DRIFT.unsigned_abs();
        let gains = token.text.strip_prefix("drift=").and_then(|text| text.parse().ok());
        let expected =
            || self.error(&token, format!("drift=PPM, from -{MAX_DRIFT} to {MAX_DRIFT}"));
        Ok(Drift { ahead, gains: gains.filter(fits).ok_or_else(expected)? })
    }

    pub(crate) fn moment(&mut self) -> Result<Moment, ParseError> {
        let expected = "a simulation time, such as 2s or 2.0004s+3";
        let token = self.take_with_unit(expected)?;
        let moment = any_moment(&token.text).ok_or_else(|| self.error(&token, expected))?;
        if moment.time > MAX_TIME {
            return Err(self.error(&token, at_most(MAX_TIME)));
        }
        Ok(moment)
    }

    pub(super) fn key(&mut self) -> Result<Key, ParseError> {
        let token = self.take("a key, such as cart or \"shopping list\"")?;
        Key::new(token.written.as_str()).map_err(|long| self.error(&token, key_within(long.most)))
    }

    pub(super) fn value(&mut self) -> Result<Value, ParseError> {
        let token = self.take("a value in quotes, such as \"milk\"")?;
        Value::new(token.written.as_str())
            .map_err(|long| self.error(&token, format!("a value of at most {} bytes", long.most)))
    }

    /// A message by its kind, request, sender and receiver.
    pub(super) fn message(&mut self) -> Result<MessageRef, ParseError> {
        let kinds = MessageKind::ALL.map(|kind| kind.name());
        let expected = "a message type: write, write-ack, read, read-reply and so on";
        let token = self.take(expected)?;
        let kind = MessageKind::ALL.into_iter().find(|kind| kind.name() == token.text);
        let kind = kind.ok_or_else(|| self.unknown_keyword(&token, &kinds, &[], expected))?;
        let request = self.request()?;
        Ok(MessageRef { kind, request, from: self.endpoint()?, to: self.endpoint()? })
    }

    pub(super) fn setting(&mut self) -> Result<Setting, ParseError> {
        let token =
            self.option().ok_or_else(|| self.error_at(self.end, "", setting::expected()))?;
        setting::read(&token.text, self.levels).map_err(|expected| match expected {
            Some(expected) => self.error(&token, expected),
            None => {
                let names = setting::names(true);
                self.unknown_keyword(&token, &names, aliases::SETTINGS, setting::expected())
            }
        })
    }
}

pub(crate) fn list_of_at_most(most: impl Display) -> String {
    format!("a list of at most {most} entries")
}

pub(crate) fn key_within(most: impl Display) -> String {
    format!("a key of at most {most} bytes")
}

pub(crate) fn a_client(most: impl Display) -> String {
    format!("a client (clients are called c1, c2 and so on, up to c{most})")
}

fn at_most(most: impl Display) -> String {
    format!("at most {most}")
}

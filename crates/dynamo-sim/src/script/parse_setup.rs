//! Reads the fields of the `setup` line.

use std::fmt::Display;

use super::aliases;
use super::error::{ParseError, nearest};
use super::setting_spec::{FIELDS, Field};
use super::setting_table::read_n;
use super::setup::Setup;
use super::token::Token;
use super::words::Words;
use crate::script::setting::name_and_value;

/// Selects [`Setup::textbook`] in place of the defaults.
pub(super) const TEXTBOOK: &str = "textbook";

pub(super) fn read_setup(words: &mut Words) -> Result<Setup, ParseError> {
    let names: Vec<&str> = FIELDS.iter().map(|field| field.name).collect();
    let mut is_textbook = false;
    let mut given: Vec<(Token, &'static Field)> = Vec::new();
    while let Some(token) = words.option() {
        if token.text == TEXTBOOK {
            is_textbook = true;
            continue;
        }
        let name = token.text.split_once('=').map_or("", |(name, _)| name);
        let keyword = aliases::keyword(name, &names, aliases::SETTINGS);
        let Some(field) = FIELDS.iter().find(|field| Some(field.name) == keyword) else {
            let expected = name_and_value("nodes=5, n=3 or mode=strict");
            return Err(match aliases::setting_name(name) {
                Some(_) => words.error(
                    &token,
                    format!(
                        "a field of the setup (write this one as `at 0s set {}`)",
                        token.written
                    ),
                ),
                None if name == TEXTBOOK => words.error(&token, "`textbook` without a value"),
                None if let Some(meant) = nearest(&token.text, [TEXTBOOK]) => {
                    ParseError { meant: Some(meant), ..words.error(&token, expected) }
                }
                None => words.unknown_keyword(&token, &names, aliases::SETTINGS, expected),
            });
        };
        if given.iter().any(|(_, other)| other.name == field.name) {
            return Err(words.error(&token, format!("{name} only once")));
        }
        given.push((token, field));
    }
    let mut setup = if is_textbook { Setup::textbook() } else { Setup::default() };
    let is_given = |name: &str| given.iter().any(|(_, field)| field.name == name);
    // In the order of the table, so that R and W are checked against the given N.
    let named = |field: &Field| given.iter().find(|(_, it)| it.name == field.name);
    let in_order = || FIELDS.iter().filter_map(named);
    // `r=quorum` also depends on the mode and the zones, so R and W are read once more.
    let quorums = in_order().filter(|(_, field)| matches!(field.name, "r" | "w"));
    for (token, field) in in_order().chain(quorums) {
        let value = match field.keeps_case() {
            true => token.value().to_string(),
            false => token.text.split_once('=').unwrap_or_default().1.to_ascii_lowercase(),
        };
        (field.read)(&mut setup, &value)
            .map_err(|expected| words.error(token, expected_of_field(token.name(), expected)))?;
        // A small cluster lowers the default N, as a small N lowers R and W.
        if field.name == "nodes" && setup.nodes < setup.quorum.n().into() && !is_given("n") {
            read_n(&mut setup, &value).map_err(|expected| words.error(token, expected))?;
        }
    }
    if is_textbook {
        fit_textbook_ring(&mut setup, &is_given);
    }
    // The list may include nodes that join later, so it does not tell the size of the cluster.
    if !setup.layout.tokens.is_empty() && !is_given("nodes") {
        return Err(words.error_at(
            words.end,
            "",
            "nodes=NUMBER with these positions, to say how \
            many of the nodes are members at the start",
        ));
    }
    if let Some((name, expected)) = setup.contradiction() {
        let blamed = given.iter().find(|(_, field)| field.name == name);
        return Err(match blamed {
            Some((token, _)) => words.error(token, expected_of_field(token.name(), expected)),
            None => {
                let field = FIELDS.iter().find(|field| field.name == name);
                let default = field.map(|it| format!("the default {name}={}", (it.show)(&setup)));
                let expected = expected_of_field(name, expected);
                words.error_at(words.end, &default.unwrap_or_default(), expected)
            }
        });
    }
    Ok(setup)
}

/// The textbook's strategy and its single token must not defeat a ring that the author asks for.
fn fit_textbook_ring(setup: &mut Setup, is_given: &dyn Fn(&str) -> bool) {
    if is_given("partitions") && !is_given("strategy") {
        setup.strategy = if is_given("tokens") || is_given("positions") { 2 } else { 3 };
    }
    if setup.strategy == 3 {
        setup.layout.even &= is_given("positions");
        if !is_given("tokens") && !setup.layout.places_tokens() {
            setup.tokens = Setup::default().tokens;
        }
    }
}

fn expected_of_field(field: impl Display, expected: impl Display) -> String {
    format!("{field} to be {expected}")
}

//! Selects a command by its first word, and expands lines that stand for several commands.

use dynamo_core::ClientId;

use super::aliases::{self, setting_name, standard_term};
use super::command::Command;
use super::command_table::{COMMANDS, CommandSpec};
use super::error::ParseError;
use super::limits::MAX_CLIENTS;
use super::parse_command::{OPERATIONS, operation};
use super::setting;
use super::token::Token;
use super::values::{client, named_node, request};
use super::words::Words;
use crate::script::words::a_client;

const A_COMMAND: &str = "a command, such as put, get, crash, restart, partition, heal or set";

/// The first words of all commands.
pub(super) fn names() -> Vec<&'static str> {
    COMMANDS.iter().map(|spec| spec.name).chain(OPERATIONS).collect()
}

/// Reads one command, or one for each node or setting: `crash n1 n2`, `set r=1 w=3`.
pub(super) fn commands(
    words: &mut Words,
    others: &[&'static str],
) -> Result<Vec<Command>, ParseError> {
    let spec = words.peek().and_then(CommandSpec::named);
    let mut all = Vec::from([command(words, others)?]);
    let Some(spec) = spec else { return Ok(all) };
    while let (Some(next), Some(last)) = (words.tokens.peek(), all.last()) {
        let continues = match last {
            Command::Set(_) => next.is_field(),
            Command::CrashZone(_) | Command::RestartZone(_) => false,
            _ => spec.takes_only_a_node() && named_node(&next.text, &words.names).is_some(),
        };
        if !continues {
            break;
        }
        if let Some(levels) = &mut words.levels {
            levels.follow(last);
        }
        all.push((spec.parse)(words)?);
    }
    Ok(all)
}

/// Reads one command. `others` are the keywords that could replace its first word.
pub(super) fn command(words: &mut Words, others: &[&'static str]) -> Result<Command, ParseError> {
    if words.peek().is_some_and(|word| OPERATIONS.contains(&word)) {
        return operation(words, ClientId(1), 0);
    }
    let token = words.take(A_COMMAND)?;
    if let Some(request) = request(&token.text) {
        return operation(words, request.client, request.operation);
    }
    if let Some(client) = client(&token.text) {
        return operation(words, client, 0);
    }
    match CommandSpec::named(&token.text) {
        Some(spec) if let Some(error) = node_for_message(spec, words) => Err(error),
        Some(spec) => (spec.parse)(words),
        None => Err(unknown(words, &token, others)),
    }
}

/// `drop n3` and `delay n3` name a node, but these commands apply to one message.
fn node_for_message(spec: &CommandSpec, words: &mut Words) -> Option<ParseError> {
    let (effect, verb, rest) = match spec.name {
        "lose" => ("stop", "crash", ""),
        "delay" => ("delay", "slow", " 10"),
        _ => return None,
    };
    let node = words.tokens.peek()?.clone();
    named_node(&node.text, &words.names)?;
    // A node may be named like a message type.
    words.clone().message().err()?;
    let expected = format!("a message type (to {effect} a node, use `{verb}`)");
    Some(words.error(&node, expected).with_example(&format!("{verb} {}{rest}", node.written)))
}

fn unknown(words: &mut Words, token: &Token, others: &[&'static str]) -> ParseError {
    let live = aliases::keyword(token.name(), &setting::names(true), aliases::SETTINGS);
    if others.contains(&"at") && token.text.starts_with(|first: char| first.is_ascii_digit()) {
        words.error(token, "`at` before a time")
    } else if words.peek().is_some_and(|next| OPERATIONS.contains(&next)) {
        match token.text.split_once('.').and_then(|(name, _)| client(name)) {
            Some(_) => words.error(token, "a request number of at least 1, as in c1.1"),
            None => words.error(token, a_client(MAX_CLIENTS)),
        }
    } else if let Some(setting) = live.filter(|_| !token.value().is_empty()) {
        let meant = Some(format!("`set {}={}`", standard_term(setting), token.value()));
        ParseError { meant, ..words.error(token, A_COMMAND) }
    } else if named_node(&token.text, &words.names).is_some() {
        words.error(token, format!("the command before its node, as in `crash {}`", token.written))
    } else if setting_name(token.name()).is_some() {
        words.error(token, "`setup` or `set` before a setting")
    } else {
        let keywords = [&names(), others].concat();
        words.unknown_keyword(token, &keywords, aliases::COMMANDS, A_COMMAND)
    }
}

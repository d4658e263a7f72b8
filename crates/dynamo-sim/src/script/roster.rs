//! Expands `crash all`, `restart all` and `isolate n3`, which depend on the lines above them.

use alloc::string::ToString;
use alloc::vec::Vec;

use dynamo_core::{Change, NodeId};

use super::command::Command;
use super::command_table::CommandSpec;
use super::limits::MAX_LISTED;
use super::setup::Setup;
use super::token::Token;
use super::values::named_node;
use super::words::Words;
use crate::machine::MachineFault;

/// The nodes that a script has so far.
pub(super) struct Roster(Vec<Entry>);

struct Entry {
    node: NodeId,
    is_up: bool,
}

impl Roster {
    pub(super) fn of(setup: &Setup) -> Self {
        Roster((1..=setup.nodes).map(|id| Entry { node: NodeId(id), is_up: true }).collect())
    }

    /// Takes a line into account for the lines below it.
    pub(super) fn follow(&mut self, command: &Command, setup: &Setup) {
        for entry in &mut self.0 {
            let is_affected = match command {
                Command::Crash(node)
                | Command::Restart(node)
                | Command::Wipe(node)
                | Command::Tear(node, _)
                | Command::Misplace(node, ..)
                | Command::Machine(node, MachineFault::Restore) => *node == entry.node,
                Command::CrashZone(zone) | Command::RestartZone(zone) => {
                    setup.zone(entry.node) == Some(zone)
                }
                _ => false,
            };
            if is_affected {
                entry.is_up = matches!(command, Command::Restart(_) | Command::RestartZone(_));
            }
        }
        let Command::Membership { change, .. } = command else { return };
        if let Change::Remove(dead) | Change::Replace { dead, .. } = change {
            self.0.retain(|entry| entry.node != *dead);
        }
        if let (Change::Join(_) | Change::Replace { .. }, Some(node)) = (change, change.node())
            && self.0.len() < MAX_LISTED
            && self.0.iter().all(|entry| entry.node != node)
        {
            self.0.push(Entry { node, is_up: true });
        }
    }

    /// Writes out the nodes that the rest of a line implies.
    pub(super) fn expand(&self, words: &mut Words) {
        let mut tokens: Vec<Token> = words.tokens.by_ref().collect();
        let named = |token: &Token| named_node(&token.text, &words.names);
        let word = |text: &str| Token::verbatim(text.into(), words.end - 1);
        let name = |entry: &Entry| word(&entry.node.to_string());
        match &tokens[..] {
            [verb, rest @ ..] if verb.text == "isolate" && !rest.is_empty() => {
                let isolated: Vec<NodeId> = rest.iter().filter_map(named).collect();
                tokens[0] = word("cut");
                if tokens.iter().all(|token| token.text != "from") {
                    let others = self.0.iter().filter(|entry| !isolated.contains(&entry.node));
                    tokens.push(word("from"));
                    tokens.extend(others.map(name));
                }
            }
            [verb, all] if all.text == "all" && named(all).is_none() => {
                let verb = CommandSpec::named(&verb.text).map(|spec| spec.name);
                let fits =
                    |entry: &&Entry| verb == Some(if entry.is_up { "crash" } else { "restart" });
                let nodes: Vec<Token> = self.0.iter().filter(fits).map(name).collect();
                if !nodes.is_empty() {
                    tokens.pop();
                    tokens.extend(nodes);
                }
            }
            _ => {}
        }
        words.tokens = tokens.into_iter().peekable();
    }
}

//! Expands `crash all`, `restart all` and `isolate n3`, which depend on the lines above them.

use dynamo_core::{Change, Endpoint, NodeId, Zone};

use super::Trigger;
use super::command::Command;
use super::command_table::CommandSpec;
use super::error::ParseError;
use super::limits::MAX_LISTED;
use super::setup::Setup;
use super::token::Token;
use super::values::{endpoint, named_node};
use super::words::Words;
use super::zone_cut::SideMember;
use crate::machine::MachineFault;
use crate::time::Moment;

/// The nodes that a script has so far.
pub(super) struct Roster(Vec<Entry>);

struct Entry {
    node: NodeId,
    zone: Zone,
    is_up: bool,
    /// When it went up or down. Unknown if that line waits for an event.
    since: Option<Moment>,
}

impl Entry {
    fn new(node: NodeId, zone: Zone) -> Self {
        Entry { node, zone, is_up: true, since: Some(Moment::default()) }
    }

    /// Whether the line that changed it may run after one with this trigger, or never.
    fn is_uncertain(&self, trigger: &Trigger) -> bool {
        self.since.is_none_or(|since| matches!(trigger, Trigger::At(now) if *now < since))
    }
}

impl Roster {
    pub(super) fn of(setup: &Setup) -> Self {
        Roster(
            setup
                .members()
                .into_iter()
                .map(|member| Entry::new(member.node, member.zone))
                .collect(),
        )
    }

    /// Takes a line into account for the lines below it.
    pub(super) fn follow(&mut self, command: &Command, trigger: &Trigger, setup: &Setup) {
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
                entry.since = if let Trigger::At(moment) = trigger { Some(*moment) } else { None };
            }
        }
        let Command::Membership { change, .. } = command else { return };
        let zone = match change {
            Change::Join(member) => Some(member.zone.clone()),
            _ => self
                .0
                .iter()
                .find(|entry| Some(entry.node) == change.dead_node())
                .map(|entry| entry.zone.clone()),
        };
        if let Change::Remove(dead) | Change::Replace { dead, .. } = change {
            self.0.retain(|entry| entry.node != *dead);
        }
        if let (Change::Join(_) | Change::Replace { .. }, Some(node)) = (change, change.node())
            && self.0.len() < MAX_LISTED
            && self.0.iter().all(|entry| entry.node != node)
        {
            self.0.push(Entry::new(node, zone.unwrap_or_default()));
        }
    }

    /// Writes out the nodes that the rest of a line implies. If one may be missing, returns what to
    /// write instead.
    pub(super) fn expand(
        &self,
        words: &mut Words,
        trigger: &Trigger,
        setup: &Setup,
    ) -> Result<Option<String>, ParseError> {
        let mut tokens: Vec<Token> = words.tokens.by_ref().collect();
        let mut warning = None;
        match &tokens[..] {
            [verb, _, ..] if verb.text == "isolate" => self.isolate(&mut tokens, words, setup)?,
            [verb, all]
                if all.text == "all"
                    && named_node("all", &words.names).is_none()
                    && let Some(verb @ ("crash" | "restart")) =
                        CommandSpec::named(&verb.text).map(|spec| spec.name) =>
            {
                let fits = |entry: &&Entry| entry.is_up == (verb == "crash");
                if !self.0.iter().any(|entry| fits(&entry)) {
                    let state = if verb == "crash" { "up" } else { "down" };
                    let expected =
                        format!("a node to {verb} (after the lines above, none is {state})");
                    return Err(words.error(all, expected));
                }
                let missing =
                    self.0.iter().filter(|entry| !fits(entry) && entry.is_uncertain(trigger));
                let missing: Vec<String> = missing.map(|entry| setup.name(entry.node)).collect();
                if !missing.is_empty() {
                    warning = Some(format!(
                        "the nodes by name (`{verb} all` leaves out {}, because of a line above \
                         that may not have run by then)",
                        missing.join(", ")
                    ));
                }
                tokens.pop();
                tokens.extend(
                    self.0.iter().filter(fits).map(|entry| implied(entry.node.to_string(), words)),
                );
            }
            _ => {}
        }
        words.tokens = tokens.into_iter().peekable();
        Ok(warning)
    }

    /// Rewrites `isolate n3` or `isolate zone west` as a partition. It rejects what would fail at a
    /// word that it adds.
    fn isolate(
        &self,
        tokens: &mut Vec<Token>,
        words: &Words,
        setup: &Setup,
    ) -> Result<(), ParseError> {
        tokens[0] = implied("cut".into(), words);
        let (mut zones, mut unzoned) = (Vec::new(), Vec::new());
        let mut named = tokens[1..].iter();
        while let Some(token) = named.next() {
            // The name of a zone may look like a keyword.
            match (token.text == "zone").then(|| named.next()).flatten() {
                Some(name) => zones.push(name.written.as_str()),
                None => unzoned.push(token),
            }
        }
        if unzoned.iter().any(|token| token.text == "from") {
            return Ok(());
        }
        let last = &tokens[tokens.len() - 1];
        let keyword = unzoned.iter().copied().find(|token| matches!(&*token.text, "to" | "zone"));
        if let Some(wrong) = keyword.or((last.text == "|").then_some(last)) {
            return Err(words.error(wrong, "nodes, clients or `zone NAME` after `isolate`"));
        }
        let endpoints = unzoned.iter().filter_map(|token| endpoint(&token.text, &words.names));
        let endpoints: Vec<Endpoint> = endpoints.collect();
        let others = self.other_side(&zones, &endpoints, setup);
        if others.is_empty() {
            return Err(words.error(last, "fewer nodes, so that one is left on the other side"));
        }
        tokens.push(implied("from".into(), words));
        for member in others {
            tokens.extend(member.to_string().split(' ').map(|word| implied(word.into(), words)));
        }
        Ok(())
    }

    /// What isolated zones and endpoints are cut off from: all other nodes. An isolated zone is also
    /// cut off from the clients of the other zones, so each of those zones is named as a whole
    /// unless it has an isolated endpoint.
    fn other_side(&self, zones: &[&str], endpoints: &[Endpoint], setup: &Setup) -> Vec<SideMember> {
        let zone_of = |endpoint: &Endpoint| match endpoint {
            Endpoint::Node(node) => {
                self.0.iter().find(|entry| entry.node == *node).map(|entry| &entry.zone)
            }
            Endpoint::Client(client) => setup.client_zones.get(client),
        };
        let mut others = Vec::new();
        for Entry { node, zone, .. } in &self.0 {
            if zones.contains(&zone.as_str()) || endpoints.contains(&(*node).into()) {
                continue;
            }
            let has_no_isolated_endpoint =
                endpoints.iter().all(|endpoint| zone_of(endpoint) != Some(zone));
            let member = match !zones.is_empty() && has_no_isolated_endpoint {
                true => SideMember::Zone(zone.clone()),
                false => SideMember::Endpoint((*node).into()),
            };
            if !others.contains(&member) {
                others.push(member);
            }
        }
        others
    }
}

/// A word that the author did not type.
fn implied(text: String, words: &Words) -> Token {
    Token::verbatim(text, words.end - 1)
}

//! Commands in words: what each does, and why one cannot be carried out.

use dynamo_core::MessageKind;
use dynamo_sim::script::{Command, Cut, MessageFault, Rate, Workload};
use dynamo_sim::trace::Refused;
use dynamo_words as say;

use super::Names;
use super::faults::machine_fault;
use super::text::listed;
use super::{members, settings};

/// Why a command could not be carried out.
pub fn refused(why: &Refused, names: Names<'_>) -> String {
    match why {
        Refused::NoSuchNode(node) => say::refused::no_such_node(names.node(*node)),
        Refused::AlreadyDown(node) => say::refused::already_down(names.node(*node)),
        Refused::AlreadyUp(node) => say::refused::already_up(names.node(*node)),
        Refused::AboveN { quorum, given, n } => say::refused::above_n(quorum.name(), given, n),
        Refused::OutsideN { given, n } => say::refused::outside_n(given, n),
        Refused::InTwoGroups(endpoint) => say::refused::in_two_groups(names.endpoint(*endpoint)),
        Refused::NoContext(request) => say::refused::no_context(request),
        Refused::NothingSeen => say::refused::NOTHING_SEEN.into(),
        Refused::NumberTaken(request) => say::refused::number_taken(request),
        Refused::TooManyPuts => say::refused::TOO_MANY_PUTS.into(),
        Refused::OnlyEngine(engine) => say::refused::only_engine(engine),
        Refused::NothingStored(node) => say::refused::nothing_stored(names.node(*node)),
        Refused::NothingUnderWay(node) => say::refused::nothing_under_way(names.node(*node)),
        Refused::Membership(why) => members::bad_change(*why, names),
        Refused::NoSuchZone(zone) => say::refused::no_such_zone(zone),
        Refused::AlreadySo(node) => say::refused::already_so(names.node(*node)),
        Refused::NotDead(node) => say::refused::not_dead(names.node(*node)),
        Refused::NoZones => say::refused::NO_ZONES.into(),
        Refused::NeedsHints => say::refused::NEEDS_HINTS.into(),
        Refused::NoMemberUp => say::refused::NO_MEMBER_UP.into(),
        Refused::NoBackup(node) => say::refused::no_backup(names.node(*node)),
    }
}

/// The caption of a command; none if the events that follow describe it.
pub(crate) fn command_words(command: &Command, names: Names<'_>) -> Option<String> {
    let groups = |cut: &Cut| match cut {
        Cut::Groups(groups) => {
            let groups: Vec<String> = groups.iter().map(|group| names.list(group)).collect();
            say::caption::cut_into_groups(groups.join(say::caption::CUT_FROM))
        }
        Cut::OneWay(from, to) => say::caption::cut_one_way(names.list(from), names.list(to)),
        Cut::Zones(zones) => say::caption::cut_between_zones(listed(zones)),
    };
    match command {
        // What it does is told by what follows.
        Command::Operation(_)
        | Command::Crash(_)
        | Command::Restart(_)
        | Command::Wipe(_)
        | Command::Rot(..)
        | Command::Misplace(..) => None,
        Command::Tear(node, _) => {
            Some(format!("{} will crash during its next disk write.", names.node(*node)))
        }
        Command::Machine(node, fault) => machine_fault(*node, *fault, names),
        Command::CrashZone(zone) => Some(say::caption::zone_lost(zone)),
        Command::RestartZone(zone) => Some(say::caption::zone_back(zone)),
        Command::Cut(cut) => Some(groups(cut)),
        Command::Clog(links) => Some(say::caption::links_clogged(link_list(links, names))),
        Command::HealLinks(links) => Some(say::caption::links_cleared(link_list(links, names))),
        Command::Workload(it) => Some(workload(it)),
        Command::Link(link) => Some(say::caption::link_changed(settings::link(link, names))),
        Command::Membership { change, via } => {
            let change = members::change(change, names);
            Some(match via {
                Some(via) => say::caption::change_requested_at(change, names.node(*via)),
                None => say::caption::change_requested(change),
            })
        }
        Command::Gossip(node, peer) => {
            Some(say::caption::told_to_gossip(names.node(*node), names.node(*peer)))
        }
        Command::Repair(node) => Some(say::caption::told_to_repair(names.node(*node))),
        Command::Heal => Some("The network is healed.".into()),
        Command::Set(setting) => Some(say::caption::setting_changed(settings::setting(setting))),
        Command::Message(message, fault) => {
            let fate = match fault {
                MessageFault::Lose => "dropped",
                MessageFault::Delay(_) => "delayed",
                MessageFault::Copy(_) => "duplicated",
                MessageFault::Deliver => "delivered at once",
            };
            let way = say::cut::from_to(names.endpoint(message.from), names.endpoint(message.to));
            let noun = if message.kind == MessageKind::Write { "write" } else { "message" };
            Some(format!("{}’s next {noun} {way} will be {fate}.", message.request.client))
        }
    }
}

/// The affected links: `from n1 to n2`, `connecting n1 with n2 and n3`.
fn link_list(links: &Cut, names: Names<'_>) -> String {
    match links {
        Cut::Groups(groups) => {
            let groups: Vec<String> = groups.iter().map(|group| names.list(group)).collect();
            say::caption::links_connecting(groups.join(say::caption::LINKED_WITH))
        }
        Cut::OneWay(from, to) => say::cut::from_to(names.list(from), names.list(to)),
        Cut::Zones(zones) => say::caption::links_between_zones(listed(zones)),
    }
}

/// What a workload is.
pub fn workload(workload: &Workload) -> String {
    let Workload { clients, rate, reads, keys, length, .. } = workload;
    if workload.is_off() {
        return say::traffic::STOPS.into();
    }
    if workload.is_unlimited() {
        return say::traffic::starts(
            say::number::clients(*clients),
            rate,
            say::number::keys(*keys),
        );
    }
    let what = match *reads {
        Rate::NEVER => say::command::WRITE,
        _ => say::command::READ_AND_WRITE,
    };
    say::command::workload_begins(
        say::number::clients(*clients),
        what,
        rate,
        length,
        say::number::keys(*keys),
    )
}

/// What a command does, by the key that the command table names.
pub fn command_help(help: &str) -> &'static str {
    match help {
        "command-crash" => say::command::CRASH,
        "command-restart" => say::command::RESTART,
        "command-cut" => say::command::CUT,
        "command-heal" => say::command::HEAL,
        "command-set" => say::command::SET,
        "command-lose" => say::command::LOSE,
        "command-delay" => say::command::DELAY,
        "command-copy" => say::command::COPY,
        "command-deliver" => say::command::DELIVER,
        "command-strategy" => say::command::STRATEGY,
        "command-replicas" => say::command::REPLICAS,
        "command-wipe" => say::command::WIPE,
        "command-misplace" => say::command::MISPLACE,
        "command-rot" => say::command::ROT,
        "command-clog" => say::command::CLOG,
        "command-link" => say::command::LINK,
        "command-workload" => say::command::WORKLOAD,
        "command-pause" => say::command::PAUSE,
        "command-resume" => say::command::RESUME,
        "command-slow" => say::command::SLOW,
        "command-clock" => say::command::CLOCK,
        "command-fill" => say::command::FILL,
        "command-free" => say::command::FREE,
        "command-snapshot" => say::command::SNAPSHOT,
        "command-restore" => say::command::RESTORE,
        "command-reuse" => say::command::REUSE,
        "command-join" => say::command::JOIN,
        "command-gossip" => say::command::GOSSIP,
        "command-leave" => say::command::LEAVE,
        "command-remove" => say::command::REMOVE,
        "command-repair" => say::command::REPAIR,
        "command-replace" => say::command::REPLACE,
        "command-tear" => say::command::TEAR,
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use dynamo_sim::script::COMMANDS;

    #[test]
    fn every_command_has_a_sentence() {
        for spec in &COMMANDS {
            assert!(!command_help(spec.help).is_empty(), "{}", spec.help);
        }
    }
}

//! Commands in words: what each does, and why one cannot be carried out.

use dynamo_core::message::MessageKind;
use dynamo_core::{Endpoint, Zone};
use dynamo_sim::data_centres::DataCentres;
use dynamo_sim::rate::Rate;
use dynamo_sim::script::{Cut, MAX_NODES, MessageFault, Workload};
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, english};

use super::faults::machine_fault;
use super::text::listed;
use super::{Names, members, settings};

/// Why a command could not be carried out.
pub(crate) fn refused(why: &Refused, names: Names<'_>) -> String {
    match why {
        Refused::NoSuchNode(node) if node.0 > MAX_NODES => {
            format!("A cluster can have at most {MAX_NODES} nodes, with IDs up to n{MAX_NODES}.")
        }
        Refused::NoSuchNode(node) => format!("There is no {} in this cluster.", names.node(*node)),
        Refused::AlreadyDown(node) => format!("{} is already down.", names.node(*node)),
        Refused::AlreadyUp(node) => format!("{} is already up.", names.node(*node)),
        Refused::AboveN { quorum, given, n } => {
            format!("With N = {n}, {} can be at most {n}, but it is {given}.", quorum.name())
        }
        Refused::OutsideN { given, n } => {
            format!("R and W must be between 1 and N = {n}; got {given}.")
        }
        Refused::InTwoGroups(endpoint) => {
            format!("{} is on more than one side of the partition.", names.endpoint(*endpoint))
        }
        Refused::NoContext(request) => {
            format!("{request} has not returned a context for this key.")
        }
        Refused::NothingSeen => {
            "A delete needs the context of an earlier request: get the key first.".into()
        }
        Refused::NumberTaken(request) => format!("The request ID {request} is already in use."),
        Refused::TooManyPuts => "This key has reached the maximum number of puts per run.".into(),
        Refused::OnlyEngine(engine) => format!("This command requires engine={engine}."),
        Refused::NothingStored(node) => {
            format!("{} has no intact replica of this key.", names.node(*node))
        }
        Refused::NothingUnderWay(node) => {
            format!("{} has no log append in progress.", names.node(*node))
        }
        Refused::Membership(why) => members::bad_change(*why, names),
        Refused::NoSuchZone(zone) => format!("There is no zone {zone} in this cluster."),
        Refused::AlreadySo(node) => format!("{} is already in that state.", names.node(*node)),
        Refused::NotDead(node) => format!(
            "{} is up. Only a dead node can be replaced: crash it first.",
            names.node(*node)
        ),
        Refused::NoZones => "A local quorum needs zones: name them in the setup.".into(),
        Refused::NeedsHints => {
            "coordinator=asked stores hints, so it needs hinted-handoff=on.".into()
        }
        Refused::NoMemberUp => "No member is up to accept the change.".into(),
        Refused::NoBackup(node) => {
            format!("There is no backup of {}'s disk: take a snapshot first.", names.node(*node))
        }
    }
}

/// The caption of a command; none if the events that follow describe it.
pub(crate) fn command_words(
    command: &Command,
    names: Names<'_>,
    centres: &DataCentres,
) -> Option<String> {
    let side = |group: &[Endpoint]| listed(&names.group(group, centres));
    let place = |zone: &Zone| match centres.all() {
        [] => format!("zone {zone}"),
        _ => zone.to_string(),
    };
    let groups = |cut: &Cut| match cut {
        Cut::Groups(groups) => {
            let groups: Vec<String> = groups.iter().map(|group| side(group)).collect();
            format!("A network partition separates {}.", groups.join(" from "))
        }
        Cut::OneWay(from, to) => {
            format!("One-way link: messages from {} to {} are dropped.", side(from), side(to))
        }
        Cut::Zones(cut) => format!("A network partition separates {cut}."),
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
        Command::CrashZone(zone) => Some(format!("All nodes in {} crash.", place(zone))),
        Command::RestartZone(zone) => Some(format!("The nodes in {} restart.", place(zone))),
        Command::Cut(cut) => Some(groups(cut)),
        Command::Clog(links) => Some(format!(
            "The links {} queue messages until they are healed.",
            link_list(links, &side)
        )),
        Command::HealLinks(links) => {
            Some(format!("The links {} are healed.", link_list(links, &side)))
        }
        Command::Workload(it) => Some(workload(it)),
        Command::Link(link) => {
            Some(format!("Link settings changed: {}.", settings::link(link, names)))
        }
        Command::Membership { change, via } => {
            let change = members::change(change, names);
            Some(match via {
                Some(via) => {
                    format!("An administrator requests {change} through {}.", names.node(*via))
                }
                None => format!("An administrator requests {change}."),
            })
        }
        Command::Gossip(node, peer) => {
            Some(format!("{} will gossip with {} next.", names.node(*node), names.node(*peer)))
        }
        Command::Repair(node) => {
            Some(format!("An operator runs a repair on {}.", names.node(*node)))
        }
        Command::Heal => Some("The network is healed.".into()),
        Command::Set(setting) => Some(format!("Setting changed: {}.", settings::setting(setting))),
        Command::Message(message, fault) => {
            let fate = match fault {
                MessageFault::Lose => "dropped",
                MessageFault::Delay(_) => "delayed",
                MessageFault::Copy(_) => "duplicated",
                MessageFault::Deliver => "delivered at once",
            };
            let way =
                format!("from {} to {}", names.endpoint(message.from), names.endpoint(message.to));
            let noun = if message.kind == MessageKind::Write { "write" } else { "message" };
            Some(format!("{}’s next {noun} {way} will be {fate}.", message.request.client))
        }
    }
}

/// The affected links: `from n1 to n2`, `connecting n1 with n2 and n3`.
fn link_list(links: &Cut, side: &dyn Fn(&[Endpoint]) -> String) -> String {
    match links {
        Cut::Groups(groups) => {
            let groups: Vec<String> = groups.iter().map(|group| side(group)).collect();
            format!("connecting {}", groups.join(" with "))
        }
        Cut::OneWay(from, to) => format!("from {} to {}", side(from), side(to)),
        Cut::Zones(cut) => format!("that separate {cut}"),
    }
}

/// What a workload is.
fn workload(workload: &Workload) -> String {
    let Workload { clients, rate, reads, keys, length, .. } = workload;
    if workload.is_off() {
        return "Traffic stops.".into();
    }
    if workload.is_unlimited() {
        return format!(
            "Traffic starts: {}, about {rate} requests per second on {}.",
            english::counted(*clients, "client"),
            english::counted(*keys, "key")
        );
    }
    let what = match *reads {
        Rate::NEVER => "write-only",
        _ => "read/write",
    };
    format!(
        "A {what} workload starts: {}, {}, {rate} requests/s for {length}.",
        english::counted(*clients, "client"),
        english::counted(*keys, "key")
    )
}

/// What a command does, by the key that the command table names.
pub fn command_help(help: &str) -> &'static str {
    match help {
        "command-crash" => {
            "Crashes a node or a whole zone. Data on disk survives; other nodes are not notified."
        }
        "command-restart" => "Restarts crashed nodes from the data on their disks.",
        "command-cut" => {
            "Partitions the network between groups or zones, or in one direction. All nodes stay \
             up."
        }
        "command-heal" => "Heals network partitions and clogged links.",
        "command-set" => "Changes a setting from the current time on.",
        "command-lose" => "Drops one message. The sender is not notified.",
        "command-delay" => "Delays one message.",
        "command-copy" => "Duplicates one message.",
        "command-deliver" => "Delivers one message immediately.",
        "command-strategy" => {
            "Changes the partitioning strategy and transfers keys to their new replicas."
        }
        "command-replicas" => {
            "Changes the replication factor N and transfers keys to any new replicas."
        }
        "command-wipe" => "Crashes a node and wipes its disk. The node keeps its ID.",
        "command-misplace" => "Crashes a node and loses or misdirects its last write of a key.",
        "command-rot" => {
            "Corrupts a node's replica of a key. The node detects this when it reads the key."
        }
        "command-clog" => "Makes links queue their messages until they are healed.",
        "command-link" => {
            "Overrides the network settings of one link in one direction. Omit them to reset it."
        }
        "command-workload" => "Generates random gets, puts and deletes for a given duration.",
        "command-pause" => "Pauses a process, like a long garbage collection pause.",
        "command-resume" => "Resumes a paused process. Its overdue timers fire late.",
        "command-slow" => "Slows down a node's data operations by this factor; 1 is normal speed.",
        "command-clock" => "Skews a node's clock by this offset; +0s removes the skew.",
        "command-fill" => "Fills a node's disk, so that its writes fail.",
        "command-free" => "Frees space on a full disk.",
        "command-snapshot" => "Backs up a node's disk.",
        "command-restore" => "Crashes a node and restores its disk from the backup.",
        "command-reuse" => {
            "Makes a node reuse its process identity after the next restart, like a cloned machine."
        }
        "command-join" => {
            "Adds a new node or a former member to the ring. The change spreads by gossip."
        }
        "command-gossip" => {
            "Chooses a node's next gossip peer. Nodes start gossiping when membership changes."
        }
        "command-leave" => {
            "Decommissions a member after transferring its data. The change spreads by gossip."
        }
        "command-remove" => "Removes a permanently failed member without waiting for it.",
        "command-repair" => {
            "Synchronizes all ranges of a node with their other replicas, like Cassandra's \
             nodetool repair. If a replica is down, the others are still repaired; Cassandra \
             fails the repair."
        }
        "command-replace" => {
            "A new node takes over the tokens of a dead one, so only that node's keys move."
        }
        "command-tear" => "Crashes a node in the middle of a log append (a torn write).",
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

//! Every command of a script: one table that the parser, the menus and the help follow.

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::Change;
use dynamo_words as say;

use super::aliases::standard_term;
use super::command::{Command, MessageFault};
use super::error::ParseError;
use super::parse_command as parse;
use super::setting;
use super::words::Words;
use crate::machine::MachineFault;

/// One command: its name, its arguments and its help.
pub struct CommandSpec {
    /// The word in a script.
    pub name: &'static str,
    /// What follows, as in a manual.
    pub args: &'static str,
    /// The entries of a node's menu: what may follow the node's name. Empty if the command is not
    /// about one node, needs more arguments, or has a button of its own.
    pub menu: &'static [&'static str],
    /// Names the sentence that explains it.
    pub help: &'static str,
    /// The section of the paper; empty if it is ours.
    pub section: &'static str,
    pub(super) parse: fn(&mut Words) -> Result<Command, ParseError>,
}

/// Every command but the operations of clients, which begin with the client's name.
pub static COMMANDS: [CommandSpec; 33] = [
    CommandSpec {
        name: "crash",
        args: "NODE | zone ZONE",
        menu: &[],
        help: "command-crash",
        section: "4.6",
        parse: |words| match words.optional_zone()? {
            Some(zone) => Ok(Command::CrashZone(zone)),
            None => Ok(Command::Crash(words.node()?)),
        },
    },
    CommandSpec {
        name: "restart",
        args: "NODE | zone ZONE",
        menu: &[],
        help: "command-restart",
        section: "4.6",
        parse: |words| match words.optional_zone()? {
            Some(zone) => Ok(Command::RestartZone(zone)),
            None => Ok(Command::Restart(words.node()?)),
        },
    },
    CommandSpec {
        name: "cut",
        args: "ENDPOINT... from ENDPOINT... | ENDPOINT... to ENDPOINT... | zone ZONE from zone ZONE",
        menu: &[],
        help: "command-cut",
        section: "4.8",
        parse: |words| Ok(Command::Cut(parse::links(words)?)),
    },
    CommandSpec {
        name: "heal",
        args: "| ENDPOINT... from ENDPOINT... | ENDPOINT... to ENDPOINT...",
        menu: &[],
        help: "command-heal",
        section: "4.8",
        parse: parse::heal,
    },
    CommandSpec {
        name: "set",
        args: setting::EXPECTED,
        menu: &[],
        help: "command-set",
        section: "4.5",
        parse: |words| Ok(Command::Set(words.setting()?)),
    },
    CommandSpec {
        name: "lose",
        args: "KIND REQUEST FROM TO",
        menu: &[],
        help: "command-lose",
        section: "",
        parse: |words| Ok(Command::Message(words.message()?, MessageFault::Lose)),
    },
    CommandSpec {
        name: "delay",
        args: "KIND REQUEST FROM TO by TIME",
        menu: &[],
        help: "command-delay",
        section: "",
        parse: |words| {
            let message = words.message()?;
            words.exactly("by")?;
            Ok(Command::Message(message, MessageFault::Delay(words.length()?)))
        },
    },
    CommandSpec {
        name: "copy",
        args: "KIND REQUEST FROM TO after TIME",
        menu: &[],
        help: "command-copy",
        section: "",
        parse: |words| {
            let message = words.message()?;
            words.exactly("after")?;
            Ok(Command::Message(message, MessageFault::Copy(words.length()?)))
        },
    },
    CommandSpec {
        name: "deliver",
        args: "KIND REQUEST FROM TO",
        menu: &[],
        help: "command-deliver",
        section: "",
        parse: |words| Ok(Command::Message(words.message()?, MessageFault::Deliver)),
    },
    CommandSpec {
        name: "wipe",
        args: "NODE",
        menu: &[""],
        help: "command-wipe",
        section: "4.7",
        parse: |words| Ok(Command::Wipe(words.node()?)),
    },
    CommandSpec {
        name: "rot",
        args: "NODE KEY",
        menu: &[],
        help: "command-rot",
        section: "5",
        parse: |words| Ok(Command::Rot(words.node()?, words.key()?)),
    },
    CommandSpec {
        name: "misplace",
        args: "NODE KEY | NODE KEY over KEY",
        menu: &[],
        help: "command-misplace",
        section: "5",
        parse: parse::misplace,
    },
    CommandSpec {
        name: "tear",
        args: "NODE BYTES",
        menu: &[],
        help: "command-tear",
        section: "5",
        parse: |words| Ok(Command::Tear(words.node()?, words.bytes()?)),
    },
    CommandSpec {
        name: "join",
        args: "NODE weight=2 zone=east via NODE",
        menu: &[""],
        help: "command-join",
        section: "4.8.1",
        parse: parse::join,
    },
    CommandSpec {
        name: "leave",
        args: "NODE via NODE",
        menu: &[""],
        help: "command-leave",
        section: "4.8.1",
        parse: |words| {
            let change = Change::Leave(words.node()?);
            Ok(Command::Membership { change, via: words.via()? })
        },
    },
    CommandSpec {
        name: "remove",
        args: "NODE via NODE",
        menu: &[""],
        help: "command-remove",
        section: "4.8.1",
        parse: |words| {
            let change = Change::Remove(words.node()?);
            Ok(Command::Membership { change, via: words.via()? })
        },
    },
    CommandSpec {
        name: "replace",
        args: "NODE with NODE via NODE",
        menu: &[],
        help: "command-replace",
        section: "",
        parse: |words| {
            let dead = words.node()?;
            words.exactly("with")?;
            let change = Change::Replace { dead, new: words.replacement(dead)? };
            Ok(Command::Membership { change, via: words.via()? })
        },
    },
    CommandSpec {
        name: "repair",
        args: "NODE",
        menu: &[""],
        help: "command-repair",
        section: "4.7",
        parse: |words| Ok(Command::Repair(words.node()?)),
    },
    CommandSpec {
        name: "strategy",
        args: "1 tokens=16 | 2 tokens=16 partitions=64 | 3 partitions=64 via NODE",
        menu: &[],
        help: "command-strategy",
        section: "6.2",
        parse: parse::strategy,
    },
    CommandSpec {
        name: "replicas",
        args: "N via NODE",
        menu: &[],
        help: "command-replicas",
        section: "4.3",
        parse: parse::replicas,
    },
    CommandSpec {
        name: "gossip",
        args: "NODE with NODE",
        menu: &[],
        help: "command-gossip",
        section: "4.8.1",
        parse: |words| {
            let node = words.node()?;
            words.exactly("with")?;
            Ok(Command::Gossip(node, words.other_node(node)?))
        },
    },
    CommandSpec {
        name: "clog",
        args: "ENDPOINT... from ENDPOINT... | ENDPOINT... to ENDPOINT...",
        menu: &[],
        help: "command-clog",
        section: "",
        parse: |words| Ok(Command::Clog(parse::links(words)?)),
    },
    CommandSpec {
        name: "link",
        args: "ENDPOINT to ENDPOINT latency=... loss=0.05 copies=0.05",
        menu: &[],
        help: "command-link",
        section: "",
        parse: parse::link,
    },
    CommandSpec {
        name: "workload",
        args: "clients=3 rate=20 reads=0.5 keys=5 skew=1 length=10s deletes=0",
        menu: &[],
        help: "command-workload",
        section: "6",
        parse: parse::workload,
    },
    CommandSpec {
        name: "pause",
        args: "NODE",
        menu: &[""],
        help: "command-pause",
        section: "",
        parse: |words| machine(words, MachineFault::Pause),
    },
    CommandSpec {
        name: "resume",
        args: "NODE",
        menu: &[""],
        help: "command-resume",
        section: "",
        parse: |words| machine(words, MachineFault::Resume),
    },
    CommandSpec {
        name: "slow",
        args: "NODE TIMES",
        menu: &["10", "100", "1"],
        help: "command-slow",
        section: "",
        parse: |words| Ok(Command::Machine(words.node()?, MachineFault::Slow(words.slowness()?))),
    },
    CommandSpec {
        name: "clock",
        args: "NODE +TIME | -TIME drift=200",
        menu: &["+5s", "-5s", "+0s"],
        help: "command-clock",
        section: "",
        parse: |words| Ok(Command::Machine(words.node()?, MachineFault::Clock(words.drift()?))),
    },
    CommandSpec {
        name: "fill",
        args: "NODE",
        menu: &[""],
        help: "command-fill",
        section: "",
        parse: |words| machine(words, MachineFault::Fill),
    },
    CommandSpec {
        name: "free",
        args: "NODE",
        menu: &[""],
        help: "command-free",
        section: "",
        parse: |words| machine(words, MachineFault::Free),
    },
    CommandSpec {
        name: "snapshot",
        args: "NODE",
        menu: &[""],
        help: "command-snapshot",
        section: "",
        parse: |words| machine(words, MachineFault::Snapshot),
    },
    CommandSpec {
        name: "restore",
        args: "NODE",
        menu: &[""],
        help: "command-restore",
        section: "",
        parse: |words| machine(words, MachineFault::Restore),
    },
    CommandSpec {
        name: "reuse",
        args: "NODE",
        menu: &[""],
        help: "command-reuse",
        section: "",
        parse: |words| machine(words, MachineFault::Reuse),
    },
];

fn machine(words: &mut Words, fault: MachineFault) -> Result<Command, ParseError> {
    Ok(Command::Machine(words.node()?, fault))
}

/// The names of all commands, for error messages.
pub(super) fn names() -> String {
    let mut names: Vec<&str> = COMMANDS.iter().map(|spec| standard_term(spec.name)).collect();
    names.insert(0, say::script::CLIENT_COMMAND);
    names.join(", ")
}

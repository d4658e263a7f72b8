//! Every command of a script: one table that the parser, the menus and the help follow.
//!
//! # Adding a command
//!
//! Follow a similar command, and review each of its uses, as with `git grep Command::Repair`. The
//! compiler does not find them all. For a fault, read `faults.rs` too.
//!
//! 1. **Syntax.** Add the variant at the end of `Command` and its printed form to `command.rs`, a
//!    row here, and one to `docs/formats.md`. Give it a unique label of at least two words in
//!    `dynamo-session/src/words/labels.rs`. A `menu` in its row gives it a button under a node's
//!    More, which `tests/browser/free-play/faults.test.mjs` lists. An alias is a row in
//!    `aliases.rs`.
//! 2. **Behaviour.** Check and apply it in `world/commands.rs`, and generate it in `swarm/`. Say in
//!    `faults.rs` which fault it starts or ends. Decide in `dynamo-check/src/causes/replay.rs`
//!    whether it counts as a fault. If it starts a repair or destroys data, record that in the same
//!    crate's `activity.rs` or `clients/faults.rs`.
//! 3. **Phrase and step.** Add its caption and its `command_help` sentence to
//!    `dynamo-explain/src/phrases/commands.rs` (a machine's caption is in `phrases/faults.rs`), and
//!    give it a step in `steps/faults.rs`. Name its node in `dynamo-session/src/trace/index.rs`. If
//!    playback should wait for its effect, add that to `trace/stops/awaited.rs`.
//! 4. **Grading.** In `dynamo-lessons/src/results/`, `command_key.rs` decides which commands count
//!    as the same, and `commands.rs` phrases the condition. If its outcome appears in later steps,
//!    add it to `end` in `checklist.rs`.
//! 5. **Tests.** Update the snapshots, because the random scripts have changed. Then run
//!    `cargo test the_scripts_have_every_command -- --ignored`.

use dynamo_core::Change;

use super::command::{Command, MessageFault};
use super::error::ParseError;
use super::words::Words;
use super::{aliases, parse_command as parse, setting};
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
    example: &'static str,
}

impl CommandSpec {
    /// A valid line with this command, for help and errors.
    pub fn example(&self) -> &'static str {
        self.example
    }

    /// The command with this name or alias.
    pub(super) fn named(word: &str) -> Option<&'static CommandSpec> {
        let name = aliases::aliased_command(word).unwrap_or(word);
        COMMANDS.iter().find(|spec| spec.name == name)
    }

    /// Only then is a list of nodes unambiguous: in `join n6 n7 zone=east`, it is not.
    pub(super) fn takes_only_a_node(&self) -> bool {
        self.args.split(" | ").next() == Some("NODE")
    }
}

/// Every command but the operations of clients, which begin with the client's name.
pub static COMMANDS: [CommandSpec; 33] = [
    CommandSpec {
        name: "crash",
        args: "NODE | zone ZONE",
        example: "crash n1 n2",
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
        example: "restart n1 n2",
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
        args: "ENDPOINT... from ENDPOINT... | ENDPOINT... to ENDPOINT... | zone ZONE... from zone ZONE...",
        example: "partition n1 n2 from n3 n4 n5",
        menu: &[],
        help: "command-cut",
        section: "4.8",
        parse: |words| Ok(Command::Cut(parse::links(words)?)),
    },
    CommandSpec {
        name: "heal",
        args: "| ENDPOINT... from ENDPOINT... | ENDPOINT... to ENDPOINT...",
        example: "heal",
        menu: &[],
        help: "command-heal",
        section: "4.8",
        parse: parse::heal,
    },
    CommandSpec {
        name: "set",
        args: setting::EXPECTED,
        example: "set r=1 w=3",
        menu: &[],
        help: "command-set",
        section: "4.5",
        parse: |words| Ok(Command::Set(words.setting()?)),
    },
    CommandSpec {
        name: "lose",
        args: "KIND REQUEST FROM TO",
        example: "drop write c1.1 n1 n3",
        menu: &[],
        help: "command-lose",
        section: "",
        parse: |words| Ok(Command::Message(words.message()?, MessageFault::Lose)),
    },
    CommandSpec {
        name: "delay",
        args: "KIND REQUEST FROM TO by TIME",
        example: "delay write c1.1 n1 n3 by 50ms",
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
        example: "duplicate write c1.1 n1 n3 after 50ms",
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
        example: "deliver write c1.1 n1 n3",
        menu: &[],
        help: "command-deliver",
        section: "",
        parse: |words| Ok(Command::Message(words.message()?, MessageFault::Deliver)),
    },
    CommandSpec {
        name: "wipe",
        args: "NODE",
        example: "wipe n3",
        menu: &[""],
        help: "command-wipe",
        section: "4.7",
        parse: |words| Ok(Command::Wipe(words.node()?)),
    },
    CommandSpec {
        name: "rot",
        args: "NODE KEY",
        example: "corrupt n3 basket",
        menu: &[],
        help: "command-rot",
        section: "5",
        parse: |words| Ok(Command::Rot(words.node()?, words.key()?)),
    },
    CommandSpec {
        name: "misplace",
        args: "NODE KEY | NODE KEY over KEY",
        example: "misplace n3 basket",
        menu: &[],
        help: "command-misplace",
        section: "5",
        parse: parse::misplace,
    },
    CommandSpec {
        name: "tear",
        args: "NODE BYTES",
        example: "tear n3 12",
        menu: &[],
        help: "command-tear",
        section: "5",
        parse: |words| Ok(Command::Tear(words.node()?, words.bytes()?)),
    },
    CommandSpec {
        name: "join",
        args: "NODE weight=2 zone=east via NODE",
        example: "join n6",
        menu: &[""],
        help: "command-join",
        section: "4.8.1",
        parse: parse::join,
    },
    CommandSpec {
        name: "leave",
        args: "NODE via NODE",
        example: "decommission n3",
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
        example: "remove n3",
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
        example: "replace n3 with n6",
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
        example: "repair n3",
        menu: &[""],
        help: "command-repair",
        section: "4.7",
        parse: |words| Ok(Command::Repair(words.node()?)),
    },
    CommandSpec {
        name: "strategy",
        args: "1 tokens=16 | 2 tokens=16 partitions=64 | 3 partitions=64 via NODE",
        example: "strategy 1 tokens=16",
        menu: &[],
        help: "command-strategy",
        section: "6.2",
        parse: parse::strategy,
    },
    CommandSpec {
        name: "replicas",
        args: "N via NODE",
        example: "replicas 4",
        menu: &[],
        help: "command-replicas",
        section: "4.3",
        parse: parse::replicas,
    },
    CommandSpec {
        name: "gossip",
        args: "NODE with NODE",
        example: "gossip n1 with n2",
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
        example: "hold n1 n2 from n3 n4 n5",
        menu: &[],
        help: "command-clog",
        section: "",
        parse: |words| Ok(Command::Clog(parse::links(words)?)),
    },
    CommandSpec {
        name: "link",
        args: "ENDPOINT to ENDPOINT latency=... loss=0.05 copies=0.05",
        example: "link n1 to n3 latency=constant-40ms loss=5%",
        menu: &[],
        help: "command-link",
        section: "",
        parse: parse::link,
    },
    CommandSpec {
        name: "workload",
        args: "clients=3 rate=20 reads=0.5 keys=5 skew=1 length=10s deletes=0",
        example: "workload rate=100 reads=50% keys=5 length=5s",
        menu: &[],
        help: "command-workload",
        section: "6",
        parse: parse::workload,
    },
    CommandSpec {
        name: "pause",
        args: "NODE",
        example: "pause n3",
        menu: &[""],
        help: "command-pause",
        section: "",
        parse: |words| machine(words, MachineFault::Pause),
    },
    CommandSpec {
        name: "resume",
        args: "NODE",
        example: "resume n3",
        menu: &[""],
        help: "command-resume",
        section: "",
        parse: |words| machine(words, MachineFault::Resume),
    },
    CommandSpec {
        name: "slow",
        args: "NODE TIMES",
        example: "slow n3 10",
        menu: &["10", "100", "1"],
        help: "command-slow",
        section: "",
        parse: |words| Ok(Command::Machine(words.node()?, MachineFault::Slow(words.slowness()?))),
    },
    CommandSpec {
        name: "clock",
        args: "NODE +TIME | -TIME drift=200",
        example: "clock n3 +2s",
        menu: &["+5s", "-5s", "+0s"],
        help: "command-clock",
        section: "",
        parse: |words| Ok(Command::Machine(words.node()?, MachineFault::Clock(words.drift()?))),
    },
    CommandSpec {
        name: "fill",
        args: "NODE",
        example: "fill n3",
        menu: &[""],
        help: "command-fill",
        section: "",
        parse: |words| machine(words, MachineFault::Fill),
    },
    CommandSpec {
        name: "free",
        args: "NODE",
        example: "free n3",
        menu: &[""],
        help: "command-free",
        section: "",
        parse: |words| machine(words, MachineFault::Free),
    },
    CommandSpec {
        name: "snapshot",
        args: "NODE",
        example: "snapshot n3",
        menu: &[""],
        help: "command-snapshot",
        section: "",
        parse: |words| machine(words, MachineFault::Snapshot),
    },
    CommandSpec {
        name: "restore",
        args: "NODE",
        example: "restore n3",
        menu: &[""],
        help: "command-restore",
        section: "",
        parse: |words| machine(words, MachineFault::Restore),
    },
    CommandSpec {
        name: "reuse",
        args: "NODE",
        example: "reuse n3",
        menu: &[""],
        help: "command-reuse",
        section: "",
        parse: |words| machine(words, MachineFault::Reuse),
    },
];

fn machine(words: &mut Words, fault: MachineFault) -> Result<Command, ParseError> {
    Ok(Command::Machine(words.node()?, fault))
}

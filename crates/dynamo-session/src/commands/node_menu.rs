//! The commands in a node's inspector, apart from Crash and Restart.

use dynamo_core::{Change, NodeId};
use dynamo_explain::phrases::command_help;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{COMMANDS, MAX_NODES};
use dynamo_sim::{Command, View};

use super::offers::{SLOWDOWN, is_offered};
use crate::trace::shared::SharedRun;
use crate::words::labels;

/// A command for one node.
pub struct Item {
    /// Its label.
    pub label: String,
    /// One word for it, if it is common enough for a button outside the menu.
    pub short: Option<&'static str>,
    /// What it does.
    pub help: &'static str,
    /// The command.
    pub command: Command,
}

/// The commands that would have an effect on a node now. A closed menu needs only the common ones.
pub fn items(run: &SharedRun, view: &View, id: NodeId, is_open: bool) -> Vec<Item> {
    let is_slow = view.nodes.get(&id).is_some_and(|node| node.machine.slow > 1);
    let new = NodeId(view.nodes.keys().map(|node| node.0).max().unwrap_or(0) + 1);
    let mut all = Vec::new();
    for spec in &COMMANDS {
        let mut offer = |mut label, command| {
            let short = match command {
                Command::Machine(_, MachineFault::Slow(SLOWDOWN)) if !is_slow => {
                    // Voice control needs the visible word in the label.
                    label = format!("Slow it down {SLOWDOWN}×");
                    Some("Slow")
                }
                Command::Machine(_, MachineFault::Slow(1)) => Some("Normal"),
                Command::Wipe(_) => Some("Wipe"),
                _ => None,
            };
            if (is_open || short.is_some()) && is_offered(run, view, &command) {
                all.push(Item { label, short, help: command_help(spec.help), command });
            }
        };
        for argument in spec.menu {
            if let Ok(command) = format!("{} {id} {argument}", spec.name).parse() {
                offer(labels::menu_item(spec.name, argument), in_former_zone(command, view));
            }
        }
        if spec.name == "replace" && new.0 <= MAX_NODES {
            let change = Change::Replace { dead: id, new };
            offer(
                format!("Replace with {}", view.name(new)),
                Command::Membership { change, via: None },
            );
        }
    }
    all
}

/// Sends a node that rejoins to the zone that it left. The default zone could be a new one.
fn in_former_zone(mut command: Command, view: &View) -> Command {
    if let Command::Membership { change: Change::Join(member), .. } = &mut command
        && let Some(zone) = view.newest().last_zone_of(member.node)
    {
        member.zone = zone.clone();
    }
    command
}

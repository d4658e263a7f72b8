//! The nodes that are down or slow, with the buttons that mend them.

use dynamo_core::NodeId;
use dynamo_sim::Command;
use dynamo_sim::machine::MachineFault;
use dynamo_words as say;
use yew::prelude::*;

use crate::parts::act_button;
use crate::run::storage::store::Dispatch;

/// Nodes with their names.
pub type Nodes = [(NodeId, String)];

/// One row for each kind of fault, however many nodes have it, so that the controls keep their place.
pub fn ailing(dispatch: &Dispatch, down: &Nodes, slow: &Nodes) -> Html {
    let row = |nodes: &Nodes, state: &str, verb: &str, command: fn(NodeId) -> Command| {
        let button = |(id, name): &(NodeId, String)| {
            let text = if nodes.len() == 1 { verb } else { name };
            act_button(dispatch, text, format!("{verb} {name}"), command(*id))
        };
        let text = match nodes {
            [] => return Html::default(),
            [(_, name)] => format!("{name} is {state}."),
            _ => format!("{verb}:"),
        };
        html! { <li><span>{ text }</span>{ for nodes.iter().map(button) }</li> }
    };
    html! {
        <ul class="plain cluster-down">
            { row(down, "down", say::faults::RESTART, Command::Restart) }
            { row(slow, "slow", "Speed up", |id| Command::Machine(id, MachineFault::Slow(1))) }
        </ul>
    }
}

//! In free play, what is over gives its room back: the chart of stopped traffic, and the tiles of
//! nodes that have left. Both depend only on the moment, so going back shows them again.

use std::rc::Rc;

use dynamo_analysis::condition::has_departed;
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;
use dynamo_explain::phrases::machines;
use dynamo_sim::{Command, Moment, TraceEvent};

use super::Shown;
use super::health::Report;

impl Shown {
    /// The health chart, until a command has stopped the traffic or followed its end.
    pub fn open_chart(&self) -> Option<Rc<Report>> {
        // One request is too short for the chart's scale, and its ring needs the room.
        // Traffic has the chart on its stage.
        if self.why.is_some() || self.is_traffic() {
            return None;
        }
        let (report, loads) = (self.chart()?, &self.run.index().loads);
        let is_over = self.status.is_some()
            && report.runs.len() == 1
            && loads.next_start(self.view.moment).is_none()
            && self.last_command().is_some_and(|(moment, _)| loads.at(moment).is_none());
        (!is_over).then_some(report)
    }

    /// The nodes that have left, unless the picture is about them.
    pub fn hidden_nodes(&self) -> Vec<NodeId> {
        let view = &self.view;
        if self.status.is_none() || view.nodes.len() == view.ring.members().len() {
            return Vec::new();
        }
        let subject = match self.last_command() {
            Some((_, Command::Operation(request))) => request.via,
            // All keys shows where its keys went, and Gossip whom it told.
            Some((_, Command::Membership { change, .. })) if self.mode != Mode::Key => {
                change.dead_node().or(change.node())
            }
            _ => None,
        };
        let rumour = (self.mode == Mode::Gossip)
            .then(|| self.run.rumour(view, self.pick.as_ref(), self.entered));
        let is_hidden = |&node: &NodeId| {
            let state = &view.nodes[&node];
            // The status names the faults of every node that is up.
            view.ring.member(node).is_none()
                && (!state.is_up() || machines::signs(state).is_empty())
                && has_departed(view, node)
                && !rumour.as_ref().is_some_and(|rumour| rumour.includes(node))
                && ![subject, self.viewed_node].contains(&Some(node))
                && self.pick != Some(Pick::Node(node))
                && !self.why.as_ref().is_some_and(|why| why.answer.may_name(node))
        };
        view.nodes.keys().copied().filter(is_hidden).collect()
    }

    fn last_command(&self) -> Option<(Moment, Command)> {
        let run = self.run.get();
        let mut past =
            self.run.index().acts.iter().rev().filter(|id| (id.0 as usize) < self.events);
        past.find_map(|id| {
            let record = run.trace().get(*id)?;
            let TraceEvent::CommandApplied { command, .. } = &record.event else { return None };
            Some((record.moment, command.clone()))
        })
    }
}

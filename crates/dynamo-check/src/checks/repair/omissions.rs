//! Read repair writes to every primary whose response lacked something that another primary
//! returned, unless the read timed out. Responses count until half of `stragglers` after its end.
//!
//! A read is left out if its ring or its settings change, or if its own coordinator is interrupted.

use std::collections::VecDeque;

use dynamo_core::collections::Set;
use dynamo_core::{Endpoint, Fact, NodeId, Versions};
use dynamo_sim::{Finding, Time};

use super::Reading;
use crate::check::property::Step;
use crate::model::noted;

#[derive(Clone, Debug, Default)]
pub(super) struct Omissions {
    /// The reads that their coordinators may still repair, oldest first.
    open: VecDeque<Open>,
}

#[derive(Clone, Debug)]
struct Open {
    reading: Reading,
    ended: Time,
    /// How many responses came in time.
    responses: usize,
    repaired: Set<NodeId>,
}

impl Omissions {
    pub(super) fn see(&mut self, step: &mut Step) {
        let (ended, known) = (step.record.moment.time, step.known);
        let config = &known.cluster.setup().config;
        while let Some(open) = self.open.pop_front_if(|it| ended > it.ended + config.stragglers) {
            open.judge(step);
        }
        let count =
            |(get, by): Reading| known.requests.round(get, by).map_or(0, |it| it.responses.len());
        if let Some((by, fact)) = noted(&step.record.event)
            && let Fact::QuorumMet { request, .. }
            | Fact::NotFound { request, .. }
            | Fact::QuorumUnreachable { request, .. } = fact
            && config.read_repair
            && known.oracle.key_of_get(*request).is_some()
        {
            let reading = (*request, by);
            let (responses, repaired) = (count(reading), Set::new());
            self.open.push_back(Open { reading, ended, responses, repaired });
        } else if let Some(open) = known.requests.responded.and_then(|it| self.find(it))
            && ended.since(open.ended).as_micros() < config.stragglers.as_micros() / 2
        {
            open.responses = count(open.reading);
        }
    }

    fn find(&mut self, reading: Reading) -> Option<&mut Open> {
        self.open.iter_mut().rfind(|it| it.reading == reading)
    }

    pub(super) fn repaired(&mut self, reading: Reading, node: NodeId) {
        self.find(reading).into_iter().for_each(|it| it.repaired.extend([node]));
    }
}

impl Open {
    fn judge(&self, step: &mut Step) {
        let (known, (get, by)) = (step.known, self.reading);
        let Some(round) = known.requests.round(get, by) else { return };
        let is_primary = |node| round.replicas().any(|it| it.node == node && it.hint().is_none());
        let in_time = round.responses.iter().take(self.responses).filter(|it| is_primary(it.0));
        let heard: Vec<_> = in_time.filter_map(|it| Some((it.0, round.read(it.0)?))).collect();
        let is_stale = |own: &Versions| heard.iter().any(|(_, other)| !own.includes(other));
        let mut unrepaired = heard.iter().filter(|(node, _)| !self.repaired.contains(node));
        let Some((stale, _)) = unrepaired.find(|(_, it)| is_stale(it)) else { return };
        // A coordinator does not repair itself once it has lost the key.
        let is_own = by == Endpoint::Node(*stale) && known.transitions.changed_since(round.began);
        if !round.is_simple || is_own || known.faults.interrupts(by, round.began) {
            return step.skip(1);
        }
        let (guilty, request, node) = (Vec::from_iter(round.decided), Some(get), Some(*stale));
        step.violate(Finding {
            guilty,
            request,
            node,
            ..step.broken("a replica returned a stale version and got no read repair")
        });
    }
}

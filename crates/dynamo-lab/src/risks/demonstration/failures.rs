//! The demonstrations in which a request fails.

use dynamo_sim::Command;
use dynamo_sim::script::{MessageFault, MessageRef};
use dynamo_sim::trace::Ended;

use super::{AT_ONCE, PAUSE, Scene, UNDISTURBED, WRITER, endpoints, is_write, returned};
use crate::risks::mending::suspects_a_member;
use crate::risks::{Cause, Outage, Quorums};

impl Scene<'_> {
    /// Crashes the nodes that a put tries, in its order.
    pub(super) fn failed_put(&mut self, Outage { nodes, cause }: Outage) -> Option<bool> {
        self.catch_up(&[WRITER])?;
        let Quorums { w, fallbacks, .. } = self.quorums;
        let replicas = match cause {
            Cause::TooFewNodes | Cause::Deadline => &self.replicas[usize::from(w) - 1..],
            Cause::Forwarding if fallbacks > 0 => &self.replicas[..1],
            Cause::Forwarding => self.replicas,
        };
        for node in replicas.iter().chain(self.others).take(nodes.into()) {
            self.rehearsal.give(Command::Crash(*node));
        }
        self.rehearsal.wait(PAUSE);
        let outsider = self.others.last().filter(|_| w == 1 || cause == Cause::Forwarding);
        let put = self.put(WRITER, 0, *outsider.unwrap_or(&self.replicas[0]));
        Some(self.rehearsal.result(put, UNDISTURBED)? != Ended::Stored)
    }

    /// Crashes the nodes that a get tries, in its order, and returns whether the get fails.
    pub(super) fn failed_get(&mut self, outage: Outage) -> Option<bool> {
        self.prepare()?;
        let all = [self.replicas, self.others].concat();
        for node in all.iter().skip(usize::from(self.quorums.r) - 1).take(outage.nodes.into()) {
            self.rehearsal.give(Command::Crash(*node));
        }
        self.rehearsal.wait(PAUSE);
        let get = self.get(WRITER, if self.quorums.r > 1 { all[0] } else { *all.last()? });
        Some(returned(&self.rehearsal.result(get, UNDISTURBED)?).is_none())
    }

    /// Leaves the client one node short of W, with every node running.
    pub(super) fn small_side(&mut self) -> Option<bool> {
        self.catch_up(&[WRITER])?;
        let (near, far) = self.replicas.split_at(usize::from(self.quorums.w) - 1);
        let (counting, spare) = self.others.split_at(self.quorums.fallbacks.into());
        let (near, far) = ([near, spare].concat(), [far, counting].concat());
        self.partition([endpoints(&near), Vec::from([WRITER.into()])].concat(), endpoints(&far));
        let put = self.put(WRITER, 0, *near.first().unwrap_or(&far[0]));
        Some(self.rehearsal.result(put, UNDISTURBED)? != Ended::Stored)
    }

    /// A put reaches only its coordinator. One get finds it there, and the next comes after that node
    /// has crashed.
    pub(super) fn read_goes_back(&mut self) -> Option<bool> {
        let (value, holder) = (self.prepare()?, self.replicas[0]);
        let put = self.put(WRITER, value, holder);
        // This includes read repair, for which a get does not wait.
        let lose = &|it: &MessageRef| is_write(it, it.request).then_some(MessageFault::Lose);
        self.rehearsal.result(put, lose)?;
        self.rehearsal.until(lose, &|view| !suspects_a_member(view, holder))?;
        self.rehearsal.wait(AT_ONCE);
        let first = self.get(WRITER, holder);
        let before = returned(&self.rehearsal.result(first, lose)?)?;
        self.rehearsal.wait(AT_ONCE);
        self.rehearsal.give(Command::Crash(holder));
        self.rehearsal.wait(PAUSE);
        let second = self.get(WRITER, *self.replicas.last()?);
        let after = returned(&self.rehearsal.result(second, UNDISTURBED)?)?;
        Some(before.contains(&put) && !after.contains(&put))
    }
}

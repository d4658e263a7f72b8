//! **repair**: read repair writes only to nodes that were behind, and only what an answer held.
//!
//! Always: a node that the coordinator of a get writes to has answered this get, its answer lacked
//! something of what is written, and all that is written was in some answer. Judged when the write
//! is sent, or when the coordinator writes to its own disk. A fallback gets a hint, and none if a
//! hint window is set.
//!
//! With `read-repair=off` nothing is written. Otherwise, every stale primary that answered in time
//! is written to (`repair/omissions.rs`).
//!
//! A manual repair that reports success has done its work (`repair/manual.rs`).

mod manual;
mod omissions;

use dynamo_core::id::Subject;
use dynamo_core::{Endpoint, Message, NodeId, Operation, RequestId, Slot, Store, Versions};
use dynamo_sim::{Finding, Status, Time, TraceEvent};

use crate::causes::Known;
use crate::check::property::{Property, Step, Verdict};
use crate::model::Reply;

/// The name in run texts and links.
pub(crate) const NAME: &str = "repair";

/// A get and its coordinator.
type Reading = (RequestId, Endpoint);

const WRONG_STORE: &str =
    "read repair gave a fallback a replica, or a hint despite the hint window";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Repair {
    manual: manual::ManualRepairs,
    omissions: omissions::Omissions,
}

impl Repair {
    fn judge(
        &mut self,
        reading: Reading,
        to: NodeId,
        (slot, written): (&Slot, &Versions),
        step: &mut Step,
    ) {
        let (known, config) = (step.known, &step.known.cluster.setup().config);
        let Some(key) = known.oracle.key_of_get(reading.0) else { return };
        self.omissions.repaired(reading, to);
        let (mut all, mut was_behind) = (Versions::default(), false);
        let round = known.requests.round(reading.0, reading.1);
        for (node, reply, _) in round.into_iter().flat_map(|it| &it.responses) {
            let Reply::Read(versions) = reply else { continue };
            was_behind |= *node == to && !versions.includes(written);
            all.merge(versions);
        }
        let is_allowed = |store| match store {
            Store::Main => round.is_some_and(|it| it.replicas().any(|it| it.place() == to)),
            Store::Hints(_) => config.max_hint_window.is_none(),
        };
        let statement = match () {
            _ if !config.read_repair => {
                Some("read repair wrote to a replica although read-repair is off".into())
            }
            _ if !was_behind || !all.includes(written) => None,
            _ if !is_allowed(slot.store) => Some(WRONG_STORE.into()),
            _ => return,
        };
        let (request, key, node) = (Some(reading.0), Some(key.clone()), Some(to));
        step.violate(Finding { request, key, node, statement, ..step.breach() });
    }
}

impl Property for Repair {
    fn name(&self) -> &'static str {
        NAME
    }

    fn eventually(&self, _: Time, known: &Known) -> Option<Verdict> {
        let detail = self.manual.left_out(known)?;
        Some(detail.describe(Finding::plain(NAME, Status::Holds)).into())
    }

    fn see(&mut self, step: &mut Step) {
        self.manual.see(step);
        self.omissions.see(step);
        match &step.record.event {
            TraceEvent::MessageSent { name, message, .. }
                if let (Message::Write(it), Subject::Request(get), Endpoint::Node(to)) =
                    (&**message, &name.subject, name.to) =>
            {
                self.judge((*get, name.from), to, (&it.slot, &it.versions), step);
            }
            TraceEvent::DiskAsked {
                node, operation: Operation::Merge { slot, versions }, ..
            } if let Some(get) = step.known.io.disks.get(&step.id).and_then(|it| it.request) => {
                self.judge((get, (*node).into()), *node, (slot, versions), step);
            }
            _ => {}
        }
    }
}

//! What clients experienced in a run, by the definitions of the audit.

use std::fmt;

use dynamo_core::RequestId;
use dynamo_core::collections::Set;
use dynamo_sim::trace::{Ended, EventId, Record};
use dynamo_sim::{Moment, Run, TraceEvent, english};

use crate::audit::{Anomaly, Audit, Discard};
use crate::cluster::Cluster;

/// What clients experienced up to the horizon of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// The requests that have ended.
    pub requests: usize,
    /// The requests that failed or have an unknown outcome.
    pub failed_requests: usize,
    /// The reads that missed the last write acknowledged before they began, or the last of their
    /// own client.
    pub stale_reads: usize,
    /// The acknowledged writes that are lost, or only on former members, at the end.
    pub lost_writes: usize,
    /// The deleted values that reads returned again.
    pub resurrected_values: usize,
    /// The acknowledged writes that last write wins discarded. Only some of them count as lost.
    pub discarded_writes: usize,
}

impl Summary {
    /// The summary of a run.
    pub fn of(run: &Run) -> Self {
        Tally::of(run).summary()
    }
}

/// A summary in the making.
pub struct Tally {
    audit: Audit,
    cluster: Cluster,
    summary: Summary,
    resurrected: Set<RequestId>,
}

impl Tally {
    /// The tally of a run up to its horizon.
    pub fn of(run: &Run) -> Self {
        let (mut tally, trace) = (Tally::new(run), run.trace());
        let end = trace.count_until(Moment::end_of(run.script().horizon()));
        trace.show(0, end, |id, record| tally.see(id, record));
        tally
    }

    /// The acknowledged writes that last write wins has discarded.
    pub fn discards(&self) -> &[Discard] {
        self.audit.discards(usize::MAX)
    }

    /// The tally of a run before its first record.
    pub fn new(run: &Run) -> Self {
        let setup = &run.script().setup;
        let (audit, cluster) = (Audit::new(setup), Cluster::new(setup));
        Tally { audit, cluster, summary: Summary::default(), resurrected: Set::new() }
    }

    /// Takes the next record.
    pub fn see(&mut self, id: EventId, record: &Record) {
        self.audit.see(id, record);
        self.cluster.see(id, record, &[]);
        let TraceEvent::OperationEnded { ended, .. } = &record.event else { return };
        self.summary.requests += 1;
        self.summary.failed_requests +=
            usize::from(matches!(ended, Ended::Failed(_) | Ended::Unknown(_)));
        if let Ended::Found { siblings } = ended
            && let Some(read) = self.audit.oracle().read(siblings)
        {
            self.resurrected.extend(read.resurrected().into_iter().map(|(value, _)| value));
        }
    }

    /// The summary of the records so far.
    pub fn summary(self) -> Summary {
        let Tally { audit, cluster, mut summary, resurrected } = self;
        let (oracle, members) = (audit.oracle(), cluster.members());
        let mut lost: Set<RequestId> =
            oracle.keys().flat_map(|key| oracle.stranded(key, &members)).collect();
        for flag in audit.flags() {
            summary.stale_reads += usize::from(flag.is_stale);
            if flag.anomaly == Anomaly::LostWrite && flag.recovered.is_none() {
                lost.insert(flag.write);
            }
        }
        summary.discarded_writes = audit.discards(usize::MAX).len();
        Summary { lost_writes: lost.len(), resurrected_values: resurrected.len(), ..summary }
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.requests == 0 {
            return f.write_str("No client request has ended.");
        }
        f.write_str(&format!(
            "In {requests}, clients experienced {failed}, {stale}, {lost} and {resurrected}.",
            requests = english::counted_or_no(self.requests, "request"),
            failed = english::counted_or_no(self.failed_requests, "failed request"),
            stale = english::counted_or_no(self.stale_reads, "stale read"),
            lost = english::counted_or_no(self.lost_writes, "lost write"),
            resurrected = english::counted_or_no(self.resurrected_values, "resurrected value")
        ))?;
        match self.discarded_writes {
            0 => Ok(()),
            count => write!(
                f,
                " Last write wins discarded {}.",
                english::counted(count, "acknowledged write")
            ),
        }
    }
}

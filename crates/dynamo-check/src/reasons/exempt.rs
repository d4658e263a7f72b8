//! The sentence of an exempt breach: what happened, the cause with its place in the script, and
//! the remedy.

use std::fmt::Display;

use dynamo_core::{RequestId, Versioning};
use dynamo_sim::english;

use super::{Wording, disk_fault, name};
use crate::causes::{Causes, Evidence, Gap, Known, Reason, Repeat, Revival, Source};
use crate::detail::{Detail, REMOVAL, STRANDED};
use crate::oracle::Overruled;

pub(crate) const MEMBER_FORGOTTEN: Detail = Detail::fixed(
    "a wipe destroyed the record of a node that still had the value, so its tombstone was \
     collected without that node",
    "wipe a removed node before it restarts",
);
pub(crate) const BACKUP: Detail = Detail::fixed(
    "a backup or an outdated disk record brought the deleted value back",
    "wipe such a disk instead of starting from it",
);
pub(crate) const OLD_WRITE: Detail = Detail::fixed(
    "a message was in flight for longer than tombstones live",
    "raise tombstone-life or gc-grace",
);
pub(crate) const FORGED: Detail = Detail::fixed(
    "a forged context claimed this write",
    "send only contexts that the cluster returned",
);
pub(crate) const RESTARTED: Detail = Detail::fixed(
    "a restarted node took a late duplicate for a new request",
    "treat a failure during a restart as an unknown outcome",
);
pub(crate) const SHORT_LIFE: Detail = Detail::fixed(
    "tombstone-life or gc-grace is shorter than messages can be in flight",
    "raise it",
);
pub(crate) const FORMER_MEMBER: Detail = Detail::fixed(
    "a former member served the deleted value before it learned that it was fenced",
    "keep clients away from removed nodes",
);
pub(crate) const GRACE_AFTER_FAULT: Detail = Detail::fixed(
    "the tombstone was collected after gc-grace, although a fault had delayed the value or the \
     delete",
    "raise gc-grace",
);
const DISK_FAULT: Detail = Detail::fixed(
    "a disk fault destroyed a replica of the write",
    "run `repair` after a disk fault, or raise W",
);

/// The commands and settings that caused a result, as an addition to its statement.
pub(crate) fn cite(source: Source, causes: &Causes, known: &Known) -> String {
    let describe = |index: &usize| {
        let fault = &known.faults.all[*index];
        let command = known.cluster.setup().print_command(&fault.command);
        match fault.time {
            Some(time) => format!("`{command}` at {time}"),
            None => format!("`{}`", command.trim_start_matches("set ")),
        }
    };
    let described = |faults: &[usize]| faults.iter().map(describe).collect::<Vec<_>>();
    match source {
        _ if !causes.confirmed.is_empty() => {
            format!(" (see {})", english::listed(&described(&causes.confirmed)))
        }
        _ if !causes.possible.is_empty() => {
            format!(" (possible cause: {})", english::alternatives(&described(&causes.possible)))
        }
        Source::Delay(delay) => format!(" (after a delay of {delay})"),
        _ => String::new(),
    }
}

impl Wording<'_> {
    pub(super) fn exempt(&mut self, evidence: Evidence) -> Detail {
        let (breach, known) = (&self.breach.found, self.known);
        let setup = known.cluster.setup();
        let key = breach.key.as_ref().map_or("", |it| it.as_str());
        let cause = match evidence.reason() {
            Reason::Unrecovered(loss) if breach.missed_by.is_some() => match loss.is_fence {
                true => Detail::new(
                    format!(
                        "the former member {} discarded it when it learned that it was fenced",
                        self.node(loss.node)
                    ),
                    "stop a node before you remove it",
                ),
                false => DISK_FAULT,
            },
            Reason::Destroyed(loss) | Reason::Unrecovered(loss) => match loss.is_fence {
                true => Detail::new(
                    format!(
                        "{} was removed and fenced, and discarded its data when it learned of the \
                         fence",
                        self.node(loss.node)
                    ),
                    "keep clients away from removed nodes",
                ),
                false => disk_fault(loss.fault, &self.node(loss.node)),
            },
            Reason::Forged => FORGED,
            Reason::Overruled(Overruled::Skew { by, ahead, behind, .. }) => Detail::new(
                format!(
                    "clock skew gave the earlier {winner} on {ahead} a higher timestamp than it \
                     got on {behind}",
                    winner = name(by, known),
                    ahead = self.node(ahead),
                    behind = self.node(behind)
                ),
                "synchronize the clocks or use versions=dotted",
            ),
            Reason::Overruled(Overruled::Partition(by, ..)) => Detail::new(
                format!(
                    "last write wins kept {}, which was written on the other side of a partition",
                    name(by, known)
                ),
                "use versions=dotted to keep both",
            ),
            Reason::Overruled(Overruled::Duplicate(by)) => Detail::new(
                format!(
                    "the earlier {} was coordinated again with a new timestamp",
                    name(by, known)
                ),
                "raise replica-timeout or use versions=dotted",
            ),
            Reason::Replaced(by) => Detail::new(
                format!(
                    "plain vector clocks gave {} a clock that covers a write its client had not \
                     seen",
                    name(by, known)
                ),
                "use versions=dotted",
            ),
            Reason::Truncated(put) => Detail::new(
                format!(
                    "the vector clock of {} was truncated to clock-pairs={}",
                    name(put, known),
                    setup.config.clock_pairs
                ),
                "raise clock-pairs or use versions=dotted",
            ),
            Reason::Reused(earlier) if setup.config.versions == Versioning::Clocks => Detail::new(
                format!(
                    "plain vector clocks count on from what the coordinator stores, and it no \
                     longer had the counter of {}",
                    name(earlier, known)
                ),
                "use versions=dotted",
            ),
            Reason::Reused(_) => Detail::new(
                "its coordinator's clock stood still or went back",
                "synchronize the clocks or use versions=dotted",
            ),
            Reason::Repeated(put, why) if breach.check == "concurrency" => {
                return self.twice(put, why);
            }
            Reason::Repeated(put, why) => self.twice(put, why),
            Reason::ForgottenRejection => RESTARTED,
            Reason::Revived(revival) => match revival {
                Revival::OldCopy => BACKUP,
                Revival::OldWrite => OLD_WRITE,
                Revival::ShortLife => SHORT_LIFE,
                Revival::Grace(Some(node)) => grace_expired(self.node(node)),
                Revival::Grace(None) => GRACE_AFTER_FAULT,
                Revival::Forgotten => MEMBER_FORGOTTEN,
                Revival::FormerMember => FORMER_MEMBER,
            },
            Reason::Consequence(cause) => cause.clone(),
            Reason::Missed { put, get, gap } => {
                no_overlap((put, get), gap, breach.missed_by.is_some(), known)
            }
            Reason::WrongDetector => Detail::new(
                "the failure detector suspected healthy primaries on purpose",
                "use detector=timeouts",
            ),
            Reason::Collected => Detail::new(
                "its tombstone was collected before a concurrent write arrived",
                "raise tombstone-life or gc-grace",
            ),
            Reason::Concurrent => Detail::new(
                "replicas apply concurrent or unacknowledged writes at different times",
                "use a consensus protocol if you need one order",
            ),
            Reason::Stranded => return STRANDED,
            Reason::LeftBehind => {
                let node = breach.node.map(|node| self.node(node)).unwrap_or_default();
                self.unnamed.key = None;
                return match setup.config.exchange_every {
                    Some(_) => Detail::new(
                        format!(
                            "key {key} differs between {node} and its other replicas, because \
                             responses take longer than anti-entropy waits"
                        ),
                        "raise the anti-entropy interval",
                    ),
                    None => Detail::new(
                        format!(
                            "key {key} differs between {node} and its other replicas, because a \
                             write was missed and anti-entropy is off"
                        ),
                        format!("add `repair {node}` or set anti-entropy=on"),
                    ),
                };
            }
            Reason::LostChange(node) => {
                return Detail::new(
                    format!(
                        "{} accepted the change, but it was lost in a crash or wipe before it \
                         spread",
                        self.node(node)
                    ),
                    "issue it again",
                );
            }
            Reason::ImpossibleChange(why) => {
                return Detail::new(
                    format!(
                        "the change was accepted, but another change made it impossible: {why}"
                    ),
                    "issue changes one at a time",
                );
            }
            Reason::Slow => {
                return Detail::new(
                    "the request failed in a healthy cluster, because messages or disks were too \
                     slow",
                    "raise the timeouts",
                );
            }
            Reason::Suspected => {
                return Detail::new(
                    "the request failed in a healthy cluster, because healthy nodes were suspected",
                    "raise replica-timeout or shorten probe-every",
                );
            }
            Reason::OutdatedRing => {
                return Detail::new(
                    "the request failed in a healthy cluster, because the client had an outdated \
                     ring",
                    "shorten ring-poll-every",
                );
            }
            Reason::SmallZone { request, replicas } => {
                let started = known.oracle.operation(request);
                let via = started.and_then(|it| it.via).map_or(request.client.into(), Into::into);
                let zone = known.cluster.zone_of(via).map_or("", |it| it.as_str());
                let needed = started.map_or(0, |it| it.needed);
                (self.unnamed.request, self.unnamed.key) = (None, None);
                return Detail::new(
                    format!(
                        "{request} failed because its local quorum needs {needed} replicas of \
                         {key}, but {zone} has {replicas}"
                    ),
                    format!("add nodes to {zone}, raise N, lower R and W, or use another mode"),
                );
            }
        };
        self.because(cause)
    }

    fn twice(&mut self, put: RequestId, why: Repeat) -> Detail {
        let Some((first, second)) = self.known.oracle.puts.coordinators(put) else {
            return String::from(
                "the put was coordinated twice, and its second version outlived \
                the write that replaced it",
            )
            .into();
        };
        let why = match why {
            Repeat::Retry => "its client retried".into(),
            Repeat::Copy => "the network duplicated it".into(),
            Repeat::Unconfirmed(node) => format!("{} forwarded it and timed out", self.node(node)),
            Repeat::Failed(node) => format!("{} reported a failure", self.node(node)),
            Repeat::Restarted(node) => format!("{} restarted", self.node(node)),
        };
        Detail::new(
            format!(
                "the put was coordinated twice, by {} and by {} after {why}, and one version \
                 outlived the write that replaced it",
                self.node(first),
                self.node(second)
            ),
            "read the key, then overwrite or delete it again",
        )
    }
}

/// Why two quorums need not overlap. A result about a guarantee (`is_detailed`) names the zones.
fn no_overlap(
    (put, get): (RequestId, RequestId),
    gap: Gap,
    is_detailed: bool,
    known: &Known,
) -> Detail {
    let [r, w] = [get, put].map(|it| known.oracle.operation(it).map_or(0, |it| it.needed));
    let zones = known.requests.zone(get).zip(known.requests.zone(put));
    match (gap, is_detailed, zones) {
        (Gap::FormerMember, ..) => Detail::new(
            "a former member or a node with an outdated ring took part in the read",
            "stop nodes that have left or were removed",
        ),
        (Gap::DiskFault, ..) => DISK_FAULT,
        (Gap::Removal, ..) => REMOVAL,
        (Gap::Sloppy, true, _) => {
            Detail::new("sloppy quorums count fallbacks and need not overlap", "use mode=strict")
        }
        (Gap::Sloppy, false, _) => Detail::new(
            "a sloppy quorum used fallback nodes in place of primaries",
            "use mode=strict",
        ),
        (Gap::Unacknowledged, true, _) => Detail::new(
            "that write had not reached a quorum and reads do not wait for read repair",
            "use mode=strict with R = N",
        ),
        (Gap::Unacknowledged, false, _) => Detail::new(
            "an earlier read returned that write before it had reached a quorum",
            "read with R = N, since no smaller quorum prevents this",
        ),
        (Gap::Small(n), true, None) => {
            Detail::new(format!("R + W = {r} + {w} does not exceed N = {n}"), "raise R or W")
        }
        (Gap::Small(n), false, None) => Detail::new(
            format!("R = {r} and W = {w} need not overlap with N = {n}"),
            "choose R + W > N",
        ),
        (Gap::Small(n), true, Some((zone, _))) => Detail::new(
            format!("R + W = {r} + {w} does not exceed the {n} replicas in {zone}"),
            "raise R or W, or lower N",
        ),
        (Gap::Zones, true, Some((read, written))) => Detail::new(
            format!("it used a local quorum in {read} and the write one in {written}"),
            "stay in one zone, or use mode=strict with R + W > N",
        ),
        (Gap::Zones, true, None) => Detail::new(
            "a local quorum overlaps only local quorums of the same zone",
            "stay in one zone, or use mode=strict with R + W > N",
        ),
        (Gap::Small(_) | Gap::Zones, false, _) => Detail::new(
            "local quorums overlap only within one zone whose replicas are fewer than R + W",
            "read in the zone of the write, raise R or W, or use mode=strict",
        ),
    }
}

pub(crate) fn grace_expired(node: impl Display) -> Detail {
    Detail::new(
        format!("the tombstone was collected after gc-grace while {node} still stored the value"),
        format!("repair {node} within gc-grace, or raise gc-grace"),
    )
}

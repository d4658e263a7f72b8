//! The sentence of an exempt breach: what happened, the cause with its place in the script, and
//! after a semicolon the remedy.

use alloc::format;
use alloc::string::String;

use dynamo_core::{RequestId, Versioning};
use dynamo_sim::Finding;
use dynamo_words::{cause, local_quorum, missed, operation, reason};

use super::{because, disk_fault, name};
use crate::causes::{Causes, Evidence, Gap, Known, Reason, Repeat, Revival, Source};
use crate::model::Loss;
use crate::oracle::Overruled;

/// The commands and settings that caused a result, as an addition to its statement.
pub(crate) fn cite(source: Source, causes: &Causes, known: &Known) -> String {
    let list = |faults: &[usize], word: &str| {
        let mut text = String::new();
        for (place, fault) in faults.iter().map(|it| &known.faults.all[*it]).enumerate() {
            if place > 0 {
                text += if place + 1 < faults.len() { ", " } else { word };
            }
            let command = known.cluster.setup().print_command(&fault.command);
            text += &match fault.time {
                Some(time) => format!("`{command}` at {time}"),
                None => format!("`{}`", command.trim_start_matches("set ")),
            };
        }
        text
    };
    match source {
        _ if !causes.confirmed.is_empty() => format!(" (see {})", list(&causes.confirmed, " and ")),
        _ if !causes.possible.is_empty() => {
            format!(" (possible cause: {})", list(&causes.possible, " or "))
        }
        Source::Delay(delay) => format!(" (after a delay of {delay})"),
        _ => String::new(),
    }
}

impl Evidence {
    /// The detail of the breach, if it has one, says what happened.
    pub(super) fn sentence(&self, breach: &Finding, known: &Known) -> String {
        let setup = known.cluster.setup();
        let node = || breach.node.map(|it| setup.name(it)).unwrap_or_default();
        let key = breach.key.as_ref().map_or("", |it| it.as_str());
        let cause: String = match self.reason() {
            Reason::Unrecovered(loss) if breach.missed_by.is_some() => match loss.is_fence {
                true => missed::fence(setup.name(loss.node)),
                false => missed::DISK_FAULT.into(),
            },
            Reason::Destroyed(loss) | Reason::Unrecovered(loss) => lost(loss, known),
            Reason::Forged => reason::FORGED.into(),
            Reason::Overruled(why) => overruled(why, known),
            Reason::Replaced(by) => format!(
                "plain vector clocks gave {} a clock that covers a write its client had not seen; \
                 use versions=dotted",
                name(by, known)
            ),
            Reason::Truncated(put) => format!(
                "the vector clock of {} was truncated to clock-pairs={}; raise clock-pairs or use \
                 versions=dotted",
                name(put, known),
                setup.config.clock_pairs
            ),
            Reason::Reused(earlier) if setup.config.versions == Versioning::Clocks => format!(
                "plain vector clocks count on from what the coordinator stores, and it no longer \
                 had the counter of {}; use versions=dotted",
                name(earlier, known)
            ),
            Reason::Reused(_) => cause::SAME_TIMESTAMP.into(),
            Reason::Repeated(put, why) if breach.check == "concurrency" => {
                return twice(put, why, known);
            }
            Reason::Repeated(put, why) => twice(put, why, known),
            Reason::ForgottenRejection => cause::RESTARTED.into(),
            Reason::Revived(revival) => match revival {
                Revival::OldCopy => reason::BACKUP.into(),
                Revival::OldWrite => reason::OLD_WRITE.into(),
                Revival::ShortLife => reason::SHORT_LIFE.into(),
                Revival::Grace(Some(node)) => reason::grace_expired(setup.name(node)),
                Revival::Grace(None) => reason::GRACE_AFTER_FAULT.into(),
                Revival::Forgotten => cause::MEMBER_FORGOTTEN.into(),
                Revival::FormerMember => reason::FORMER_MEMBER.into(),
            },
            Reason::Consequence(text) => text.into(),
            Reason::Missed { put, get, gap } => {
                no_overlap((put, get), gap, breach.missed_by.is_some(), known)
            }
            Reason::WrongDetector => missed::DETECTOR.into(),
            Reason::Collected => COLLECTED.into(),
            Reason::Concurrent => cause::NO_ORDER.into(),
            Reason::Stranded => return reason::STRANDED.into(),
            Reason::LeftBehind => {
                return match setup.config.exchange_every {
                    Some(_) => cause::too_slow(key, node()),
                    None => cause::unrepaired(key, node()),
                };
            }
            Reason::LostChange(node) => return operation::lost(setup.name(node)),
            Reason::ImpossibleChange(why) => return reason::rejected(why),
            Reason::Slow => return reason::TOO_SLOW.into(),
            Reason::Suspected => return reason::FALSE_SUSPICION.into(),
            Reason::OutdatedRing => return reason::STALE_RING.into(),
            Reason::SmallZone { request, replicas } => {
                let started = known.oracle.operation(request);
                let via = started.and_then(|it| it.via).map_or(request.client.into(), Into::into);
                let zone = known.cluster.zone_of(via).map_or("", |it| it.as_str());
                let needed = started.map_or(0, |it| it.needed);
                return local_quorum::failed(request, key, needed, zone, replicas);
            }
        };
        match &breach.detail {
            // The texts for missed writes end where their cause belongs.
            Some(what) if matches!(breach.check, "overlap" | "sessions") => {
                format!("{what}because {cause}")
            }
            Some(what) => format!("{what}, because {cause}"),
            None => because(breach, &cause, known),
        }
    }
}

const COLLECTED: &str = "its tombstone was collected before a concurrent write arrived; raise \
                         tombstone-life or gc-grace";

fn lost(loss: Loss, known: &Known) -> String {
    match loss.is_fence {
        true => cause::fence(known.cluster.setup().name(loss.node)),
        false => disk_fault(loss.fault, Some(loss.node), known),
    }
}

fn overruled(why: Overruled, known: &Known) -> String {
    let node = |node| known.cluster.setup().name(node);
    match why {
        Overruled::Skew { by, ahead, behind, .. } => {
            cause::skew(name(by, known), node(ahead), node(behind))
        }
        Overruled::Partition(by, ..) => cause::partition(name(by, known)),
        Overruled::Duplicate(by) => cause::duplicate(name(by, known)),
    }
}

fn twice(put: RequestId, why: Repeat, known: &Known) -> String {
    let setup = known.cluster.setup();
    let Some((first, second)) = known.oracle.puts.coordinators(put) else {
        return reason::COORDINATED_TWICE.into();
    };
    let why = match why {
        Repeat::Retry => "its client retried".into(),
        Repeat::Copy => "the network duplicated it".into(),
        Repeat::Unconfirmed(node) => format!("{} forwarded it and timed out", setup.name(node)),
        Repeat::Failed(node) => format!("{} reported a failure", setup.name(node)),
        Repeat::Restarted(node) => format!("{} restarted", setup.name(node)),
    };
    cause::twice(setup.name(first), format!("{} after {why}", setup.name(second)))
}

/// Why two quorums need not overlap. A result about a guarantee (`is_detailed`) names the zones.
fn no_overlap(
    (put, get): (RequestId, RequestId),
    gap: Gap,
    is_detailed: bool,
    known: &Known,
) -> String {
    let [r, w] = [get, put].map(|it| known.oracle.operation(it).map_or(0, |it| it.needed));
    let zones = known.requests.zone(get).zip(known.requests.zone(put));
    let text = match (gap, is_detailed, zones) {
        (Gap::FormerMember, ..) => missed::FORMER_MEMBER,
        (Gap::DiskFault, ..) => missed::DISK_FAULT,
        (Gap::Removal, ..) => missed::REMOVAL,
        (Gap::Sloppy, true, _) => missed::SLOPPY,
        (Gap::Sloppy, false, _) => cause::FALLBACKS,
        (Gap::Unacknowledged, true, _) => missed::UNACKNOWLEDGED,
        (Gap::Unacknowledged, false, _) => cause::STILL_SPREADING,
        (Gap::Small(n), true, None) => return missed::small_quorums(r, w, n),
        (Gap::Small(n), false, None) => return cause::small_quorums(r, w, n),
        (Gap::Small(n), true, Some((zone, _))) => {
            return missed::small_local_quorums(r, w, n, zone);
        }
        (Gap::Zones, true, Some((read, written))) => return missed::other_zones(read, written),
        (Gap::Zones, true, None) => missed::ONE_LOCAL,
        (Gap::Small(_) | Gap::Zones, false, _) => cause::LOCAL_QUORUMS,
    };
    text.into()
}

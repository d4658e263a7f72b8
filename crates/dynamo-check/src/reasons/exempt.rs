//! The sentence of an exempt breach: what happened, the cause with its place in the script, and
//! after a semicolon the remedy.

use dynamo_core::{RequestId, Versioning};
use dynamo_words::{Detail, cause, local_quorum, missed, operation, reason};

use super::{Wording, disk_fault, name};
use crate::causes::{Causes, Evidence, Gap, Known, Reason, Repeat, Revival, Source};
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

impl Wording<'_> {
    pub(super) fn exempt(&mut self, evidence: Evidence) -> Detail {
        let (breach, known) = (&self.breach.found, self.known);
        let setup = known.cluster.setup();
        let key = breach.key.as_ref().map_or("", |it| it.as_str());
        let cause = match evidence.reason() {
            Reason::Unrecovered(loss) if breach.missed_by.is_some() => match loss.is_fence {
                true => missed::fence(self.node(loss.node)),
                false => missed::DISK_FAULT,
            },
            Reason::Destroyed(loss) | Reason::Unrecovered(loss) => match loss.is_fence {
                true => cause::fence(self.node(loss.node)),
                false => disk_fault(loss.fault, &self.node(loss.node)),
            },
            Reason::Forged => cause::FORGED,
            Reason::Overruled(Overruled::Skew { by, ahead, behind, .. }) => {
                cause::skew(name(by, known), self.node(ahead), self.node(behind))
            }
            Reason::Overruled(Overruled::Partition(by, ..)) => cause::partition(name(by, known)),
            Reason::Overruled(Overruled::Duplicate(by)) => cause::duplicate(name(by, known)),
            Reason::Replaced(by) => cause::replaced(name(by, known)),
            Reason::Truncated(put) => cause::truncated(name(put, known), setup.config.clock_pairs),
            Reason::Reused(earlier) if setup.config.versions == Versioning::Clocks => {
                cause::reused(name(earlier, known))
            }
            Reason::Reused(_) => cause::SAME_TIMESTAMP,
            Reason::Repeated(put, why) if breach.check == "concurrency" => {
                return self.twice(put, why);
            }
            Reason::Repeated(put, why) => self.twice(put, why),
            Reason::ForgottenRejection => cause::RESTARTED,
            Reason::Revived(revival) => match revival {
                Revival::OldCopy => cause::BACKUP,
                Revival::OldWrite => cause::OLD_WRITE,
                Revival::ShortLife => cause::SHORT_LIFE,
                Revival::Grace(Some(node)) => cause::grace_expired(self.node(node)),
                Revival::Grace(None) => cause::GRACE_AFTER_FAULT,
                Revival::Forgotten => cause::MEMBER_FORGOTTEN,
                Revival::FormerMember => cause::FORMER_MEMBER,
            },
            Reason::Consequence(cause) => cause.clone(),
            Reason::Missed { put, get, gap } => {
                no_overlap((put, get), gap, breach.missed_by.is_some(), known)
            }
            Reason::WrongDetector => missed::DETECTOR,
            Reason::Collected => cause::COLLECTED_EARLY,
            Reason::Concurrent => cause::NO_ORDER,
            Reason::Stranded => return cause::STRANDED,
            Reason::LeftBehind => {
                let node = breach.node.map(|node| self.node(node)).unwrap_or_default();
                self.unnamed.key = None;
                return match setup.config.exchange_every {
                    Some(_) => cause::too_slow(key, node),
                    None => cause::unrepaired(key, node),
                };
            }
            Reason::LostChange(node) => return operation::lost(self.node(node)),
            Reason::ImpossibleChange(why) => return cause::rejected(why),
            Reason::Slow => return cause::TOO_SLOW,
            Reason::Suspected => return cause::FALSE_SUSPICION,
            Reason::OutdatedRing => return cause::STALE_RING,
            Reason::SmallZone { request, replicas } => {
                let started = known.oracle.operation(request);
                let via = started.and_then(|it| it.via).map_or(request.client.into(), Into::into);
                let zone = known.cluster.zone_of(via).map_or("", |it| it.as_str());
                let needed = started.map_or(0, |it| it.needed);
                (self.unnamed.request, self.unnamed.key) = (None, None);
                return local_quorum::failed(request, key, needed, zone, replicas);
            }
        };
        self.because(cause)
    }

    fn twice(&mut self, put: RequestId, why: Repeat) -> Detail {
        let Some((first, second)) = self.known.oracle.puts.coordinators(put) else {
            return String::from(reason::COORDINATED_TWICE).into();
        };
        let why = match why {
            Repeat::Retry => "its client retried".into(),
            Repeat::Copy => "the network duplicated it".into(),
            Repeat::Unconfirmed(node) => format!("{} forwarded it and timed out", self.node(node)),
            Repeat::Failed(node) => format!("{} reported a failure", self.node(node)),
            Repeat::Restarted(node) => format!("{} restarted", self.node(node)),
        };
        cause::twice(self.node(first), format!("{} after {why}", self.node(second)))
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
        (Gap::FormerMember, ..) => missed::FORMER_MEMBER,
        (Gap::DiskFault, ..) => missed::DISK_FAULT,
        (Gap::Removal, ..) => missed::REMOVAL,
        (Gap::Sloppy, true, _) => missed::SLOPPY,
        (Gap::Sloppy, false, _) => cause::FALLBACKS,
        (Gap::Unacknowledged, true, _) => missed::UNACKNOWLEDGED,
        (Gap::Unacknowledged, false, _) => cause::STILL_SPREADING,
        (Gap::Small(n), true, None) => missed::small_quorums(r, w, n),
        (Gap::Small(n), false, None) => cause::small_quorums(r, w, n),
        (Gap::Small(n), true, Some((zone, _))) => missed::small_local_quorums(r, w, n, zone),
        (Gap::Zones, true, Some((read, written))) => missed::other_zones(read, written),
        (Gap::Zones, true, None) => missed::ONE_LOCAL,
        (Gap::Small(_) | Gap::Zones, false, _) => cause::LOCAL_QUORUMS,
    }
}

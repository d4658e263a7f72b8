//! The settings that may prevent a result. One is recommended only if replays with it confirm that.

use dynamo_core::{RequestId, Strictness, Versioning};
use dynamo_sim::script::{OperationKind, setting_name};
use dynamo_sim::trace::DiskFault;
use dynamo_sim::{Command, Finding, Script, Setup};

use crate::causes::{Evidence, Gap, Known, Reason, Revival, Source};
use crate::oracle::Overruled;

/// What replays have shown about the settings that may prevent a result.
#[derive(Clone, Debug, Default)]
pub(crate) enum Remedy {
    /// Nothing was replayed, or the budget ran out.
    #[default]
    Untested,
    /// The result goes away with these settings.
    Confirmed(String),
    /// It stays with every candidate that the setup allows.
    Refuted,
}

/// What may prevent a result.
pub(crate) struct Candidates {
    /// Each as in a setup line. Smaller changes come first.
    pub(crate) settings: Vec<String>,
    /// What an operator can do without changing a setting.
    advice: Option<String>,
}

impl Candidates {
    /// `None` if the remedy for this cause is not a setting.
    pub(crate) fn of(evidence: Evidence, breach: &Finding, known: &Known) -> Option<Self> {
        let (setup, n) = (known.cluster.setup(), known.most_replicas);
        let config = &setup.config;
        let dotted = || vec!["versions=dotted".into()];
        let synchronize = || Some("synchronize the clocks".into());
        let keep_tombstones = || {
            vec![
                if config.gc_grace.is_some() { "gc-grace=off" } else { "tombstone-life=1h" }.into(),
            ]
        };
        let (settings, advice) = match evidence.reason() {
            Reason::Destroyed(loss) | Reason::Unrecovered(loss) if !loss.is_fence => {
                // A further replica keeps a write alive, but only a larger R makes a read find it.
                let is_read = breach.missed_by.is_some() || breach.check == "register";
                let last_resort =
                    if is_read { format!("r={n}") } else { one_more_replica(setup, n) };
                let mut settings = vec![format!("w={n}"), last_resort];
                let is_buffer = matches!(loss.fault, DiskFault::BufferLost | DiskFault::Finished);
                if is_buffer {
                    settings.insert(0, "engine=log".into());
                }
                let advice = match is_read {
                    true => "run `repair` after a disk fault",
                    false => "let repair finish between disk faults",
                };
                (settings, (!is_buffer).then(|| advice.into()))
            }
            Reason::Overruled(Overruled::Skew { .. }) => (dotted(), synchronize()),
            Reason::Reused(_) if config.versions == Versioning::Newest => (dotted(), synchronize()),
            Reason::Overruled(_)
            | Reason::Replaced(_)
            | Reason::Truncated(_)
            | Reason::Reused(_) => (dotted(), None),
            Reason::Revived(Revival::Grace(Some(node))) => {
                (keep_tombstones(), Some(format!("repair {} within gc-grace", setup.name(node))))
            }
            Reason::Revived(Revival::OldWrite | Revival::ShortLife | Revival::Grace(None))
            | Reason::Collected => (keep_tombstones(), None),
            Reason::Missed { put, get, gap } => return Candidates::overlap(put, get, gap, known),
            Reason::WrongDetector => (vec!["detector=timeouts".into()], None),
            Reason::LeftBehind if config.exchange_every.is_some() => {
                (vec!["anti-entropy=1s".into(), "anti-entropy=5s".into()], None)
            }
            Reason::LeftBehind => {
                let repair = breach.node.map(|node| format!("add `repair {}`", setup.name(node)));
                (vec!["anti-entropy=1s".into()], repair)
            }
            Reason::Slow => (vec![longer_timeouts(evidence.source, known)], None),
            Reason::Suspected => {
                (vec!["probe-every=50ms".into(), longer_timeouts(evidence.source, known)], None)
            }
            Reason::OutdatedRing => (vec!["ring-poll-every=100ms".into()], None),
            Reason::SmallZone { .. } => {
                (vec!["mode=sloppy".into()], Some("add nodes to that zone".into()))
            }
            _ => return None,
        };
        Some(Candidates { settings, advice })
    }

    /// The settings under which the quorums of a put and a get overlap.
    fn overlap(put: RequestId, get: RequestId, gap: Gap, known: &Known) -> Option<Self> {
        let (put, get) = (known.oracle.operation(put)?, known.oracle.operation(get)?);
        let overlapping = |replicas: u8| (replicas + 1).saturating_sub(put.needed).max(get.needed);
        let n = known.most_replicas;
        let (alone, strict) = match gap {
            Gap::Small(replicas) => (Some(overlapping(replicas)), overlapping(n)),
            Gap::Sloppy | Gap::Zones => (None, overlapping(n)),
            Gap::Unacknowledged => (Some(n), n),
            Gap::FormerMember | Gap::DiskFault | Gap::Removal => return None,
        };
        let mut settings: Vec<String> = alone.into_iter().map(|r| format!("r={r}")).collect();
        if [put, get].iter().any(|request| request.strictness != Strictness::Strict) {
            settings.push(match strict == get.needed {
                true => "mode=strict".into(),
                false => format!("mode=strict r={strict}"),
            });
        }
        let advice = matches!(gap, Gap::Zones).then(|| "stay in one zone".into());
        Some(Candidates { settings, advice })
    }

    /// What to recommend after the replays, in place of the `general` remedy for the cause.
    pub(crate) fn recommend(self, remedy: &Remedy, general: &str) -> String {
        match (remedy, self.advice) {
            (Remedy::Untested, _) => format!("possible remedy: {general}"),
            (Remedy::Confirmed(settings), None) => format!("use {settings}"),
            (Remedy::Confirmed(settings), Some(advice)) => format!("{advice}, or use {settings}"),
            (Remedy::Refuted, Some(advice)) => advice,
            (Remedy::Refuted, None) => "replays found no setting that prevents it".into(),
        }
    }
}

/// A larger N, with the R that keeps the setup's quorums overlapping.
fn one_more_replica(setup: &Setup, n: u8) -> String {
    let quorum = setup.quorum;
    match quorum.r() + quorum.w() == n + 1 {
        true => format!("n={} r={}", n + 1, quorum.r() + 1),
        false => format!("n={}", n + 1),
    }
}

/// All three timeouts in their present proportions, long enough for four such delays.
pub(crate) fn longer_timeouts(source: Source, known: &Known) -> String {
    let setup = known.cluster.setup();
    let timeouts = [setup.config.answer_within, setup.config.deadline, setup.client_timeout];
    let delay = if let Source::Delay(delay) = source { delay.as_micros() } else { 0 };
    let factor = (4 * delay).div_ceil(timeouts[0].min(timeouts[1]).as_micros().max(1)).max(4);
    let [replica, deadline, client] =
        timeouts.map(|it| dynamo_core::Duration::micros(it.as_micros().saturating_mul(factor)));
    format!("replica-timeout={replica} deadline={deadline} client-timeout={client}")
}

/// The script with these settings from start to end, unless its setup does not allow them.
pub(crate) fn with_settings(script: &Script, settings: &str) -> Option<Script> {
    let sets = |name: &str| settings.split(' ').any(|field| field_name(field) == Some(name));
    // Through the parser, so that the text that is recommended is the text that was tested.
    let mut text = format!("dynamo 1\nsetup {settings}");
    for word in format!("{}", script.setup).split(' ') {
        if !field_name(word).is_some_and(sets) {
            text = text + " " + word;
        }
    }
    let mut changed = Script { setup: text.parse::<Script>().ok()?.setup, ..script.clone() };
    changed.lines.retain_mut(|line| match &mut line.command {
        Command::Set(setting) => !sets(setting.describe().0.name),
        Command::Operation(request) => {
            let is_get = matches!(request.kind, OperationKind::Get { .. });
            request.needed.take_if(|_| sets(if is_get { "r" } else { "w" }));
            request.strictness.take_if(|_| sets("mode"));
            true
        }
        _ => true,
    });
    Some(changed)
}

fn field_name(field: &str) -> Option<&str> {
    setting_name(field.split_once('=')?.0)
}

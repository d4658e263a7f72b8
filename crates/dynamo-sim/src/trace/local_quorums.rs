//! Warns when local quorums are impossible or need not overlap. N is fixed for the cluster and not
//! for each zone, so every membership change can alter the number of replicas in a zone.

use std::fmt::Display;

use dynamo_core::membership::Membership;
use dynamo_core::{Operation, Ring, Shared, Strictness, Zone};

use super::{Access, Record, Trace, TraceEvent};
use crate::script::settings::Settings;
use crate::script::{Command, Driven, Setting, Setup};
use crate::sliced::Slicer;
use crate::time::Time;

/// The number of replicas that some key has in a zone.
type Replicas = (u8, Zone);

/// The fewest and the most replicas of a key in one zone, in any ring that is in use.
/// `known` has the counts of the rings that were in use at the last call.
fn extremes(
    membership: &Membership,
    setup: &Setup,
    known: &mut Vec<(Shared<Ring>, Replicas)>,
) -> Option<[Replicas; 2]> {
    // Unlike a load balancer, a library stays in its zone when the last node there has left.
    let libraries = setup.client_zones.values().filter(|_| setup.driven == Driven::Client);
    let before = std::mem::take(known);
    for ring in membership.rings() {
        let is_listed = known.iter().any(|it| it.0 == *ring);
        known.extend(before.iter().filter(|it| it.0 == *ring && !is_listed).cloned());
        if known.iter().any(|it| it.0 == *ring) {
            continue;
        }
        let mut zones = Vec::new();
        for zone in ring.members().iter().map(|it| &it.zone).chain(libraries.clone()) {
            if !zones.contains(&zone) {
                zones.push(zone);
                let counts = replicas_in(zone, ring, membership.n());
                known.extend(counts.map(|count| (ring.clone(), (count, zone.clone()))));
            }
        }
    }
    let fewest = known.iter().min_by_key(|(_, (count, _))| count)?;
    let most = known.iter().rev().max_by_key(|(_, (count, _))| count)?;
    Some([fewest, most].map(|(_, replicas)| replicas.clone()))
}

fn replicas_in<'a>(zone: &'a Zone, ring: &'a Ring, n: u8) -> impl Iterator<Item = u8> + 'a {
    let mut primaries = ring.primaries(n);
    // Only the last, incomplete round of the walk varies, so a zone has one of two counts.
    let mut counts = ring.partitions().map(move |(partition, _)| {
        let members = primaries.of(partition).iter().filter_map(|node| ring.member(*node));
        members.filter(|it| it.zone == *zone).count() as u8
    });
    let first = counts.next();
    first.into_iter().chain(counts.find(|it| Some(*it) != first))
}

#[derive(Default)]
struct Warnings {
    sentences: Vec<String>,
    /// The sentences without their cause, so that a lasting problem is reported once.
    reported: Vec<String>,
}

impl Warnings {
    fn check(&mut self, extremes: &Option<[Replicas; 2]>, r: u8, w: u8, cause: &str) {
        let Some([(fewest, small), (most, large)]) = extremes else { return };
        if *fewest < r.max(w) {
            self.add(cause, &|when| {
                format!(
                    "{when}, a local quorum needs {} replicas, but some \
                keys have {fewest} in {small}, so their requests fail there although all nodes \
                are up. Add nodes to {small}, raise N, lower R and W, or use another mode.",
                    r.max(w)
                )
            });
        }
        if r + w <= *most {
            self.add(cause, &|when| {
                format!(
                    "{when}, some keys have {most} replicas in {large}, \
                so local quorums of R = {r} and W = {w} need not overlap and a read can miss a \
                write from the same zone. Raise R or W, or lower N."
                )
            });
        }
    }

    fn add(&mut self, cause: &str, sentence: &dyn Fn(&str) -> String) {
        let problem = sentence("");
        if !self.reported.contains(&problem) {
            self.reported.push(problem);
            self.sentences.push(sentence(cause));
        }
    }

    fn check_settings(
        &mut self,
        extremes: &Option<[Replicas; 2]>,
        settings: &Settings,
        cause: &str,
    ) {
        if settings.strictness == Strictness::Local {
            self.check(extremes, settings.quorum.r(), settings.quorum.w(), cause);
        }
    }
}

/// One sentence for each problem with local quorums up to a time, with the command that caused it.
pub(super) async fn warnings(
    setup: &Setup,
    trace: &Trace,
    until: Time,
    slicer: &Slicer,
) -> Vec<String> {
    if setup.zones.is_empty() {
        return Vec::new();
    }
    let mut settings = Settings::of(setup);
    let mut membership = Membership::founding(setup.ring().into(), setup.quorum.n());
    let mut known = Vec::new();
    let mut replicas = extremes(&membership, setup, &mut known);
    let (mut found, mut cause) = (Warnings::default(), String::from("In this setup"));
    let (mut last_change, mut last_command) = (String::new(), None);
    // Commands of one instant are judged together, since R, W and the mode are set one by one.
    let mut unchecked: Option<Time> = None;
    found.check_settings(&replicas, &settings, &cause);
    let mut see = |_, record: &Record| {
        let now = record.moment.time;
        if unchecked.take_if(|since| *since < now).is_some() {
            found.check_settings(&replicas, &settings, &cause);
        }
        match &record.event {
            TraceEvent::CommandApplied { command, .. } => {
                settings.apply(command);
                match command {
                    Command::Membership { change, .. } => last_change = after_command(change, now),
                    Command::Set(Setting::R(_) | Setting::W(_) | Setting::Mode(_)) => {
                        (cause, unchecked) = (after_command(command, now), Some(now));
                    }
                    Command::Operation(operation) => {
                        let has_options =
                            operation.needed.is_some() || operation.strictness.is_some();
                        last_command =
                            has_options.then(|| (operation.request, after_command(command, now)));
                    }
                    _ => {}
                }
            }
            TraceEvent::DiskAsked { operation: Operation::Keep { history }, .. } => {
                let mut all = (*membership.history).clone();
                all.merge(history);
                if all == *membership.history {
                    return;
                }
                let next = membership.with(all);
                if !next.has_rings_of(&membership) {
                    replicas = extremes(&next, setup, &mut known);
                    (cause, unchecked) = (last_change.clone(), Some(now));
                }
                membership = next;
            }
            TraceEvent::OperationStarted(started) if started.strictness == Strictness::Local => {
                let (r, w) = match started.access {
                    Access::Get { .. } => (started.needed, settings.quorum.w()),
                    Access::Put { .. } => (settings.quorum.r(), started.needed),
                };
                if let Some((_, cause)) = last_command.take_if(|(it, _)| *it == started.request) {
                    found.check(&replicas, r, w, &cause);
                }
            }
            _ => {}
        }
    };
    trace.show_in_slices(until, slicer, "Checking local quorums", &mut see).await;
    found.check_settings(&replicas, &settings, &cause);
    found.sentences
}

fn after_command(command: impl Display, time: impl Display) -> String {
    format!("After `{command}` at {time}")
}

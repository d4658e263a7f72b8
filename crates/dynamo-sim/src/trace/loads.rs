//! When workloads run.

use crate::rate::Rate;
use crate::script::Workload;
use crate::trace::{Record, TraceEvent};
use crate::{Command, Moment, Script, Setup};

/// A key that every workload uses.
pub const FIRST_WORKLOAD_KEY: &str = "k1";

/// The workloads of a script.
pub fn workloads(script: &Script) -> impl Iterator<Item = &Workload> {
    script.lines.iter().filter_map(|line| match &line.command {
        Command::Workload(workload) => Some(workload),
        _ => None,
    })
}

/// Whether a script has a workload.
pub fn has_workload(script: &Script) -> bool {
    workloads(script).any(|it| !it.is_off())
}

/// The fewest clients, from c1 on, that include one of every zone that has any.
fn clients_for_all_zones(setup: &Setup) -> u16 {
    let first_of = |zone| setup.client_zones.iter().find(|(_, own)| *own == zone);
    setup.client_zones.values().filter_map(first_of).map(|(client, _)| client.0).max().unwrap_or(0)
}

/// The workloads that have started, each with its first moment and the moment at which it ends.
#[derive(Clone, Debug, Default)]
pub struct Loads(Vec<(Moment, Moment, Workload)>);

impl Loads {
    /// Takes the next record.
    pub fn see(&mut self, record: &Record) {
        let TraceEvent::CommandApplied { command: Command::Workload(new), .. } = &record.event
        else {
            return;
        };
        let now = record.moment;
        for (_, end, old) in &mut self.0 {
            if new.is_off() || new.is_unlimited() && old.is_unlimited() {
                *end = now.min(*end);
            }
        }
        if !new.is_off() {
            self.0.push((now, Moment::at(now.time + new.length), *new));
        }
    }

    fn running(&self, now: Moment) -> impl DoubleEndedIterator<Item = Workload> {
        self.0.iter().filter(move |(start, end, _)| (*start..*end).contains(&now)).map(|it| it.2)
    }

    /// The workload that started last among those that run at a moment.
    pub fn at(&self, now: Moment) -> Option<Workload> {
        self.running(now).next_back()
    }

    /// When the next workload starts.
    pub fn next_start(&self, now: Moment) -> Option<Moment> {
        self.0.iter().map(|(start, ..)| *start).find(|start| *start > now)
    }

    /// The requests per second of all workloads that run at a moment.
    pub fn rate(&self, now: Moment) -> f64 {
        self.running(now).map(|it| f64::from(it.rate)).sum()
    }

    /// Whether a workload without a set end runs at a moment.
    pub fn is_live(&self, now: Moment) -> bool {
        self.running(now).any(|it| it.is_unlimited())
    }

    /// The traffic that the switch starts: the last one, or else a load that a run can keep up for
    /// more than five minutes. It mostly reads, so that a healthy cluster has few siblings.
    pub fn next_traffic(&self, now: Moment, setup: &Setup) -> Workload {
        let last = self.0.iter().rfind(|(start, _, it)| *start <= now && it.is_unlimited());
        let (length, reads) = (Workload::UNLIMITED, Rate::share("0.9").unwrap_or_default());
        let usual = Workload {
            clients: clients_for_all_zones(setup).max(2),
            rate: 50,
            reads,
            keys: 20,
            skew: 0,
            length,
            ..Workload::default()
        };
        last.map_or(usual, |it| it.2)
    }
}

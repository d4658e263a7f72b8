//! All checks, one property a file, and a set of them that follows a run.

mod answers;
mod concurrency;
mod convergence;
mod determinism;
mod domination;
mod durability;
mod hints;
mod identity;
mod liveness;
mod membership;
mod merkle;
mod metadata;
mod overlap;
mod provenance;
mod quorum;
mod register;
mod repair;
mod resurrection;
mod ring;
mod sessions;
mod storage;

use dynamo_core::Node;
use dynamo_sim::trace::{EventId, Record};
use dynamo_sim::world::Actor;
use dynamo_sim::{Finding, Script, Setup, Time};

use crate::causes::Known;
use crate::check::Check;
use crate::check::property::Property;
use crate::clients::ClientHistory;
use crate::running::Running;

/// Makes a check for runs of a script.
type Make = fn(&Script) -> Box<dyn Property>;

/// All checks, in the order in which they are shown.
const fn all<A: Actor + Clone + 'static>() -> [(&'static str, Make); 21] {
    [
        (durability::NAME, |_| Box::new(durability::Durability::default())),
        (overlap::NAME, |_| Box::new(overlap::Overlap::default())),
        (answers::NAME, |_| Box::new(answers::Answers::default())),
        (convergence::NAME, |script| Box::new(convergence::Convergence::new(&script.setup))),
        (domination::NAME, |script| Box::new(domination::Domination::new(&script.setup))),
        (resurrection::NAME, |_| Box::new(resurrection::Resurrection::default())),
        (concurrency::NAME, |_| Box::new(concurrency::Concurrency)),
        (provenance::NAME, |_| Box::new(provenance::Provenance::default())),
        (identity::NAME, |_| Box::new(identity::Identity::default())),
        (quorum::NAME, |_| Box::new(quorum::Quorum::default())),
        (repair::NAME, |_| Box::new(repair::Repair::default())),
        (hints::NAME, |_| Box::new(hints::Hints::default())),
        (ring::NAME, |script| Box::new(ring::RingCheck::new(&script.setup))),
        (membership::NAME, |_| Box::new(membership::MembershipCheck::default())),
        (sessions::NAME, |_| Box::new(sessions::Sessions::default())),
        (register::NAME, |_| Box::new(register::Register::default())),
        (liveness::NAME, |_| Box::new(liveness::Liveness::default())),
        (merkle::NAME, |script| Box::new(merkle::Merkle::new(&script.setup))),
        (storage::NAME, |_| Box::new(storage::Storage::default())),
        (metadata::NAME, |script| Box::new(metadata::Metadata::new(&script.setup))),
        (determinism::NAME, |script| Box::new(determinism::Determinism::<A>::new(script))),
    ]
}

/// The names of all checks, in the order in which they are shown.
pub const NAMES: [&str; 21] = {
    let all = all::<Node>();
    let mut names = [""; 21];
    let mut index = 0;
    while index < names.len() {
        names[index] = all[index].0;
        index += 1;
    }
    names
};

/// Checks that follow one run, and what they know of it together.
#[derive(Clone)]
pub struct Checks {
    pub(crate) known: Known,
    pub(crate) clients: ClientHistory,
    pub(crate) checks: Vec<Running>,
}

impl Checks {
    /// All checks, for runs of this script with `A` as its nodes.
    pub fn all<A: Actor + Clone + 'static>(script: &Script) -> Self {
        let checks = all::<A>().iter().map(|(_, make)| make(script)).collect();
        Checks::of_properties(&script.setup, checks)
    }

    /// Only the check of this name. `None` if there is no such check.
    pub fn one<A: Actor + Clone + 'static>(script: &Script, name: &str) -> Option<Self> {
        let all = all::<A>();
        let (_, make) = all.iter().find(|(known, _)| *known == name)?;
        Some(Checks::of_properties(&script.setup, vec![make(script)]))
    }

    /// These checks, for runs with this setup.
    pub fn of(setup: &Setup, checks: Vec<Box<dyn Check>>) -> Self {
        let properties = checks.into_iter().map(|check| Box::new(check) as Box<dyn Property>);
        Checks::of_properties(setup, properties.collect())
    }

    fn of_properties(setup: &Setup, checks: Vec<Box<dyn Property>>) -> Self {
        let checks = checks.into_iter().map(Running::new).collect();
        Checks { known: Known::new(setup), clients: ClientHistory::new(setup), checks }
    }

    /// Takes the next event.
    pub fn see(&mut self, id: EventId, record: &Record) {
        self.known.see(id, record);
        self.clients.see(record);
        for check in &mut self.checks {
            check.see(id, record, &self.known, &self.clients);
        }
    }

    /// What each check finds at this time, which is not before the last event.
    pub fn findings(&self, now: Time) -> Vec<Finding> {
        self.checks.iter().map(|check| check.finding(now, &self.known, &[])).collect()
    }

    /// Whether an event has violated a property. No later event can change that.
    pub fn is_violated(&self) -> bool {
        self.checks.iter().any(|it| it.breaches.is_violated())
    }
}

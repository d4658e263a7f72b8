//! Runs that reach a limit of the simulator before their script ends.

use std::fmt;

use super::clients::MAX_PUTS_PER_KEY;
use super::{Actor, World};
use crate::script::MAX_TIME;
use crate::time::Time;
use crate::trace::{Finding, Status, Wait};

/// A limit of the simulator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// This many events.
    Events(u32),
    /// A stored trace of this many bytes.
    Bytes(usize),
    /// [`MAX_TIME`].
    Time,
    /// `MAX_PUTS_PER_KEY`. The run continues without the further puts.
    Puts,
    /// The limit on work, whose [name](Limit::name) is `work`.
    Work,
}

/// Where and why a run stopped following its script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Truncation {
    /// When the limit was reached.
    pub at: Time,
    /// Where the script ends.
    pub horizon: Time,
    /// The limit.
    pub limit: Limit,
}

impl Limit {
    /// Its name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Limit::Events(_) => "events",
            Limit::Bytes(_) => "bytes",
            Limit::Time => "time",
            Limit::Puts => "puts",
            Limit::Work => "work",
        }
    }
}

impl Truncation {
    /// Withdraws every `ok`, which would claim that the whole run was checked.
    pub fn qualify(&self, findings: &mut [Finding]) {
        for finding in findings.iter_mut().filter(|it| it.status == Status::Holds) {
            *finding = Finding::plain(finding.check, Status::NotYetDue(Wait::Mending));
            finding.statement = Some(format!(
                "there was no violation up to {}, where the run reached a limit",
                self.at
            ));
            finding.remedy = Some("shorten the run to check all of it".into());
        }
    }
}

impl fmt::Display for Truncation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Truncation { at, horizon, limit } = *self;
        f.write_str(&match limit {
            Limit::Events(most) => format!("The run stopped at {at} of {horizon}: it reached the \
                limit of {most} events. Use fewer nodes, longer intervals or an earlier `until`."),
            Limit::Bytes(most) => format!("The run stopped at {at} of {horizon}: its trace \
                reached the limit of {} MB. Use fewer nodes, smaller values or an earlier \
                `until`.", most >> 20),
            Limit::Time => format!("The run stopped at {at} of {horizon}: simulated time is \
                limited to one hour. Set `until` or give the commands earlier."),
            Limit::Puts => format!("The run is incomplete from {at} on: a key reached the limit \
                of {MAX_PUTS_PER_KEY} puts, and further puts were dropped. Use more keys or fewer \
                puts."),
            Limit::Work => format!(
                "The run stopped at {at} of {horizon}: it reached the limit on work. Use fewer tokens, \
                 membership changes, siblings or requests, or smaller values."
            ),
        })
    }
}

impl<A: Actor> World<A> {
    pub(crate) fn is_overworked(&self) -> bool {
        self.work >= self.most_work
    }

    /// The first limit that this world has reached on its way to `horizon`.
    pub fn truncation(&self, horizon: Time) -> Option<Truncation> {
        let now = self.moment.time;
        let (at, limit) = match self.first_dropped_put {
            Some(at) => (at, Limit::Puts),
            None if self.records >= self.most_records => (now, Limit::Events(self.most_records)),
            None if self.is_overworked() => (now, Limit::Work),
            None if now >= MAX_TIME && horizon > MAX_TIME => (now, Limit::Time),
            None => return None,
        };
        (at <= horizon).then_some(Truncation { at, horizon, limit })
    }
}

//! The counters that compare two runs, with the audit's verdict on stale reads.

use dynamo_sim::Run;
use dynamo_sim::trace::tally::Tallies;

use super::Audit;

/// [`Tallies`] whose stale reads are those that the audit flags.
#[derive(Clone, Debug)]
pub struct AuditedTallies {
    audit: Audit,
    tallies: Tallies,
}

impl AuditedTallies {
    /// Before the first record of a run.
    pub fn new(run: &Run) -> Self {
        AuditedTallies { audit: Audit::new(&run.script().setup), tallies: Tallies::default() }
    }

    /// Consumes the records that were added to the run since the last call.
    pub fn follow(&mut self, run: &Run) {
        let known = self.audit.flags().len();
        self.audit.follow(run.trace());
        let stale = self.audit.flags()[known..].iter().filter(|it| it.is_stale);
        self.tallies.read_on(run.trace(), stale.map(|it| it.event));
    }

    /// The counters.
    pub fn tallies(&self) -> &Tallies {
        &self.tallies
    }
}

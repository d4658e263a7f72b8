//! Confirms the cause and the remedy of a check's result: replays run the same check and look for the
//! same breach.

use dynamo_core::Node;
use dynamo_sim::sliced::Slicer;
use dynamo_sim::trace::{EventId, Record};
use dynamo_sim::{Finding, Moment, Run, Script, Status, Time, TraceEvent};

use crate::causes::{BUDGET, Causes, Evidence, Known, Observer, PATIENCE, START, Source, occurs};
use crate::check::Breach;
use crate::checks::Checks;
use crate::reasons::{Candidates, Remedy, longer_timeouts, with_settings};
use crate::running::Citation;

/// A remedy is tested with this many further seeds, or with as many as fit into so many events.
const OTHER_SEEDS: usize = 19;
const OTHER_SEEDS_BUDGET: usize = BUDGET / 10;

/// The results of one run whose causes have been tested.
#[derive(Clone, Default)]
pub(crate) struct Citations(Vec<Citation>);

impl Citations {
    /// What each check finds. A cause that has not been tested is called possible.
    pub(crate) fn findings(&self, checks: &Checks, now: Time) -> Vec<Finding> {
        checks.checks.iter().map(|it| it.finding(now, &checks.known, &self.0)).collect()
    }

    /// The longer timeouts that a replay has confirmed as the remedy for one of the results.
    pub(crate) fn timeouts(&self, checks: &Checks, now: Time) -> Option<String> {
        let known = &checks.known;
        self.0.iter().rev().find_map(|citation| {
            let Remedy::Confirmed(settings) = &citation.remedy else { return None };
            let mut breaches = checks.checks.iter().filter_map(|check| check.breach(now, known));
            let applies = *settings == longer_timeouts(citation.evidence.source, known)
                && breaches.any(|breach| citation.is_for(&breach, known));
            applies.then(|| settings.clone())
        })
    }

    /// The test of one more result. `None` if none is left.
    pub(crate) fn next_test(&self, run: &Run, checks: &Checks, now: Time) -> Option<CauseTest> {
        let known = &checks.known;
        let (breach, proposed) = checks.checks.iter().find_map(|check| {
            let breach = check.breach(now, known)?;
            let evidence = breach.evidence.filter(|evidence| {
                evidence.source != Source::Named
                    || Candidates::of(*evidence, &breach.found, known).is_some()
            })?;
            (!self.0.iter().any(|it| it.is_for(&breach, known))).then_some((breach, evidence))
        })?;
        let until = Moment::end_of(breach.at.map_or(now, |it| it.time + PATIENCE));
        let length = run.trace().count_until(breach.at.unwrap_or(until));
        let script = run.script().clone();
        let known = known.clone();
        Some(CauseTest { script, known, breach, proposed, length, now, until })
    }

    pub(crate) fn add(&mut self, Tested(citation): Tested) {
        self.0.push(citation);
    }
}

/// The replays for one result. They borrow nothing, so the run can go on while they pause.
pub struct CauseTest {
    script: Script,
    known: Known,
    breach: Breach,
    proposed: Evidence,
    /// The number of records up to the breach.
    length: usize,
    now: Time,
    until: Moment,
}

/// What a [`CauseTest`] has shown.
pub struct Tested(Citation);

impl CauseTest {
    /// Tests the cause and the remedy.
    pub async fn replay(self, slicer: &Slicer) -> Tested {
        let CauseTest { ref script, ref known, breach, proposed, length, now, until } = self;
        let mut observer = Recurrence {
            breach: &breach,
            now,
            original: Some(known),
            checks: None,
            evidence: None,
        };
        let causes = match proposed.source {
            Source::Named => Causes::default(),
            source => {
                Causes::find(script, known, &[source], (length, until), &mut observer, slicer).await
            }
        };
        // If the trace blamed a harmless fault, its explanation is wrong too.
        let is_refuted =
            known.faults.origin(proposed.source).is_some_and(|it| !causes.contains(it));
        let evidence = observer.evidence.filter(|_| is_refuted).unwrap_or(proposed);
        // A remedy must prevent the breach, whatever would cause it then.
        observer.original = None;
        let remedy = match Candidates::of(evidence, &breach.found, known) {
            Some(candidates) if length < BUDGET => {
                test_remedies(candidates, script, until, &mut observer, slicer).await
            }
            _ => None,
        };
        let remedy = remedy.unwrap_or_default();
        Tested(Citation { breach, faults: known.faults.all.len(), evidence, causes, remedy })
    }
}

/// Replays the script with each candidate until one prevents the breach. `None` if the budget runs
/// out.
async fn test_remedies(
    candidates: Candidates,
    script: &Script,
    until: Moment,
    observer: &mut dyn Observer,
    slicer: &Slicer,
) -> Option<Remedy> {
    let mut budget = BUDGET;
    for settings in candidates.settings {
        let Some(changed) = with_settings(script, &settings) else { continue };
        if !occurs(&changed, until, observer, &mut budget, slicer).await?
            && !is_luck(changed, until, observer, slicer).await
        {
            return Some(Remedy::Confirmed(settings));
        }
    }
    Some(Remedy::Refuted)
}

/// Whether the breach returns under another seed. A setting also changes which nodes respond first,
/// and can prevent a breach by that alone.
async fn is_luck(
    mut script: Script,
    until: Moment,
    observer: &mut dyn Observer,
    slicer: &Slicer,
) -> bool {
    let mut budget = OTHER_SEEDS_BUDGET;
    for _ in 0..OTHER_SEEDS {
        script.setup.seed.0 = script.setup.seed.0.wrapping_add(1);
        budget = budget.saturating_sub(START + script.lines.len());
        match occurs(&script, until, observer, &mut budget, slicer).await {
            Some(true) => return true,
            Some(false) => {}
            None => break,
        }
    }
    false
}

struct Recurrence<'a> {
    breach: &'a Breach,
    now: Time,
    /// If given, a breach counts only if its explanation is also true of this run.
    original: Option<&'a Known>,
    checks: Option<Checks>,
    /// From the last replay with the breach, which has none of the harmless faults.
    evidence: Option<Evidence>,
}

impl Observer for Recurrence<'_> {
    fn begin(&mut self, script: &Script) {
        self.checks = Checks::one::<Node>(script, self.breach.found.check);
        if let Some(it) = &mut self.checks {
            it.checks[0].breaches.only = Some(self.breach.clone());
        }
    }

    fn see(&mut self, id: EventId, record: &Record, known: &Known) -> Option<bool> {
        let Checks { checks, clients, .. } = self.checks.as_mut()?;
        checks[0].see(id, record, known, clients);
        if let Some(again) = checks[0].breaches.first() {
            let evidence = again.evidence;
            let is_same = evidence.zip(self.original).is_none_or(|(it, run)| it.is_true_of(run));
            if is_same {
                self.evidence = evidence;
            }
            return Some(is_same);
        }
        let TraceEvent::OperationEnded { request, .. } = record.event else { return None };
        (self.breach.response == Some(request)).then_some(false)
    }

    fn end(&mut self, known: &Known) -> bool {
        let checks = self.checks.as_ref().filter(|_| self.breach.at.is_none());
        let again = checks.and_then(|it| it.checks[0].verdict(self.now, known));
        let again =
            again.filter(|it| it.found.status != Status::Holds && self.breach.concerns(&it.found));
        again.inspect(|it| self.evidence = it.evidence).is_some()
    }
}

//! One of the runs of a cell, to be watched in the Traffic mode.

use dynamo_sim::script::Workload;
use dynamo_sim::{Command, Moment, Script, Time};

use super::Aspect;
use crate::health::period::Period;
use crate::measure::Measure;
use crate::tune::figures::{self, KINDS, LOST};
use crate::tune::trial_script::workload_command;
use crate::tune::{Inputs, NamedFault, System, Tuning};

const CASSANDRA_HINTS: &str = "# Any node coordinates, as in Cassandra. One that is no replica keeps a hint, so a healthy cluster has hints too.";

/// A run, and the period of it that its cell counts.
#[derive(Clone, Debug)]
pub struct Sample {
    /// The script with its seed. All of its requests end before it does.
    pub script: Script,
    /// The period.
    pub period: Period,
    /// The time at which Traffic shows what the cell says.
    pub opens_at: Time,
}

impl Tuning {
    /// A run of the trial with this index. If the aspect has a harm, this run has it too.
    pub fn sample(&self, trial: usize, aspect: Aspect) -> Option<Sample> {
        let trial = &self.trials[trial];
        let result = &trial.result;
        let typical = |measure| Some(result.of(measure).percentile(500)?.example);
        let example = match aspect {
            Aspect::Failures => trial.example,
            Aspect::Stale => typical(Measure::StaleRead),
            Aspect::Latency => {
                figures::tail(result, self.inputs.short_percentile()).map(|(_, example)| example)
            }
        };
        let seed = example.map_or(self.inputs.first_seed.into(), |example| example.seed);
        let mut script = result.script(seed).ok()?;

        // The trial plays on until its last request has ended, and a histogram rounds by up to 1%.
        let requests = KINDS.into_iter().chain([Measure::GetFailed, Measure::PutFailed]);
        let slowest = requests.filter_map(|kind| result.of(kind).percentile(1_000)?.value).max();
        let last_begins = self.schedule.counted_from + self.inputs.period();
        let last_ends = last_begins.as_micros() + slowest.unwrap_or(0) * 102 / 100;
        script.until = script.until.max(Some(Time(last_ends.next_multiple_of(1_000))));

        offer_workload(&mut script, &self.inputs)?;

        let name = self.rows[trial.row].name_with_copies(&self.inputs);
        let fault = trial.fault.heading(&self.inputs).name.to_lowercase();
        script.about = vec![
            format!("# {name}, {fault}: a sample run"),
            format!(
                "# The advice counts the requests from {} on. Earlier ones write some keys, and let \
                 the nodes detect a fault.",
                self.schedule.counted_from
            ),
        ];
        if self.inputs.system == System::Cassandra {
            script.about.push(CASSANDRA_HINTS.into());
        }
        // Traffic stops counting a lost write once its client has overwritten it, and the writes of a
        // lost data centre are to keys of the workload.
        let shows_loss = aspect == Aspect::Failures
            && trial.fault == NamedFault::CentreLost
            && trial.figures.has_observed(LOST);
        let counted_from = self.schedule.counted_from;
        let opens_at = if shows_loss { counted_from } else { script.horizon() };
        Some(Sample { script, period: Period::From(counted_from), opens_at })
    }
}

/// Makes the sliders of Traffic show the counted workload, and its switch continue that. They follow
/// the last unlimited workload, so one starts and stops at the end of the run.
fn offer_workload(script: &mut Script, inputs: &Inputs) -> Option<()> {
    let end = script.until?;
    script.insert(Moment::at(end), workload_command(inputs, "unlimited").parse().ok()?);
    script.insert(Moment::at(end), Command::Workload(Workload::off()));
    script.until = Some(end);
    Some(())
}

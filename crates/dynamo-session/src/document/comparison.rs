//! The second run of a comparison: another branch, or the same one under other settings.

use dynamo_sim::history::Place;
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, Moment, Time, TraceEvent, transcript};

use super::{Document, work_at_once};
use crate::commands::what_if::WhatIf;
use crate::trace::refusal::Refusal;
use crate::trace::shared::SharedRun;
use crate::words::text;

/// The run that a question is about, while a run is compared with itself under another setting.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    /// The user's run.
    #[default]
    Own,
    /// The run under the other setting.
    Variant,
}

/// The second run of a comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// Its branch.
    pub place: Place,
    /// The run of the branch at `place`.
    pub run: SharedRun,
    /// Whether it is drawn before the shown run.
    pub is_first: bool,
    /// The changed settings, if the two are the same branch with different settings. Commands then
    /// go to both, and the changed run always stays the second one.
    pub variant: Option<WhatIf>,
}

impl Comparison {
    /// Gives a variant the command that has been added to the branch at `place`.
    pub(super) fn follow(&mut self, place: Place, at: Moment, command: &Command) {
        let Some(what_if) = &self.variant else { return };
        self.place = place;
        let adapted = what_if.adapt(command, &self.run.get().script().setup);
        if let Some(command) = adapted {
            self.run = self.run.with_command(at, command);
        }
    }
}

impl Document {
    /// Simulates a branch to compare with.
    pub(super) fn other_branch(&self, place: Place, is_first: bool) -> Comparison {
        let run = self.second_run().revised(self.tree.script(place), Time::ZERO, u64::MAX);
        Comparison { place, run, is_first, variant: None }
    }

    /// Simulates the shown branch under other settings. Its commands keep their times.
    pub(super) fn varied(&self, what_if: &WhatIf) -> Result<Comparison, Refusal> {
        let what_if =
            what_if.only_settings().ok_or("Under traffic, a replay can only change settings.")?;
        let mut script = what_if.apply(&self.tree.script(self.place))?;
        // The checks that the user's run passes may fail here.
        script.expect.clear();
        let work = work_at_once(&self.activity);
        let run = self.second_run().revised(script, self.run.known_until(), work);
        Ok(Comparison { place: self.place, run, is_first: false, variant: Some(what_if) })
    }

    /// The run from which a new second run most likely resumes.
    fn second_run(&self) -> &SharedRun {
        self.comparison.as_ref().map_or(&self.run, |other| &other.run)
    }

    /// Says which command of the user's the variant cannot have.
    pub(crate) fn why_variant_cannot_follow(&self) -> Option<String> {
        why_replay_cannot_follow(&self.comparison.as_ref()?.run, &self.run, self.variant()?)
    }
}

/// Says that a replay lacks a node or a zone which a command names, or refuses a setting. It then
/// differs from the user's own run in more than the `WhatIf`, so the two cannot be compared.
pub(super) fn why_replay_cannot_follow(
    replay: &SharedRun,
    own: &SharedRun,
    what_if: &WhatIf,
) -> Option<String> {
    let omitted_in_own = omitted_commands(own);
    let omitted = omitted_commands(replay).into_iter().find(|omitted| {
        // A faulty line of the script is refused in both runs.
        let is_own_known = omitted.at.time <= own.known_until();
        is_own_known && omitted_in_own.iter().all(|other| other.why != omitted.why)
    })?;
    Some(format!(
        "The run with {} cannot follow “{}”: {}.",
        what_if.name(),
        text(&omitted.command),
        omitted.why
    ))
}

/// A command that was refused, because the run lacks its node or its zone, or excludes its setting.
struct OmittedCommand {
    at: Moment,
    command: String,
    why: String,
}

fn lacks_target(why: &Refused) -> bool {
    matches!(why, Refused::NoSuchNode(_) | Refused::NoSuchZone(_) | Refused::NoZones)
}

fn omitted_commands(run: &SharedRun) -> Vec<OmittedCommand> {
    let commands = &run.index().acts;
    let run = run.get();
    let mut all = Vec::new();
    for record in commands.iter().filter_map(|id| run.trace().get(*id)) {
        if let TraceEvent::CommandRefused { command, why, .. } = &record.event
            && (lacks_target(why) || matches!(command, Command::Set(_)))
        {
            all.push(OmittedCommand {
                at: record.moment,
                command: run.script().setup.print_command(command),
                why: transcript::refused(why),
            });
        }
    }
    all
}

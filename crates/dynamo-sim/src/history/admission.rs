//! Asks the simulator whether it would accept a command at any point of a run, without giving it.

use dynamo_core::{Fact, Operation, Outcome};

use super::Run;
use crate::script::{Command, MAX_TIME};
use crate::trace::{EventId, Record, Recorder, Refused, TraceEvent};
use crate::world::{Progress, World};

const MOST_VERDICTS: usize = 256;

/// Judges commands for nodes, links, settings and the membership of one run.
///
/// Few events can change such a verdict, so a caller asks about the point just after the last one.
/// Playing and seeking between two of them then simulates nothing.
#[derive(Debug, Default)]
pub struct Admission {
    /// The point that was last judged, and the world there.
    world: Option<(usize, World)>,
    verdicts: Vec<Verdict>,
}

#[derive(Clone, Debug)]
struct Verdict {
    records: usize,
    commands: Vec<Command>,
    refusal: Option<Refused>,
}

struct Discard;

impl Recorder for Discard {
    fn record(&mut self, _: EventId, _: Record) {}
}

impl Admission {
    /// Whether verdicts can be different after this event.
    pub fn depends_on(event: &TraceEvent) -> bool {
        match event {
            TraceEvent::CommandApplied { command, .. } => command.request().is_none(),
            TraceEvent::NodeStarted { .. }
            | TraceEvent::NodeCrashed { .. }
            | TraceEvent::DiskAsked { operation: Operation::Keep { .. }, .. }
            | TraceEvent::DiskCompleted { outcome: Outcome::Kept, .. } => true,
            TraceEvent::Noted { fact, .. } => matches!(
                fact,
                Fact::ChangeHeard { .. } | Fact::ChangeRefused { .. } | Fact::RingFetched { .. }
            ),
            _ => false,
        }
    }

    /// Why one of these commands would be refused after this many records. Each command is judged
    /// with the settings that those before it make.
    pub fn refusal(&mut self, run: &Run, records: usize, commands: &[Command]) -> Option<Refused> {
        let is_same = |it: &&Verdict| it.records == records && it.commands == commands;
        if let Some(known) = self.verdicts.iter().rfind(is_same) {
            return known.refusal.clone();
        }
        let refusal = self.world_at(run, records).check_all(commands).err();
        if self.verdicts.len() == MOST_VERDICTS {
            self.verdicts.clear();
        }
        let commands = commands.to_vec();
        self.verdicts.push(Verdict { records, commands, refusal: refusal.clone() });
        refusal
    }

    /// What still holds for a run that has only this many records in common.
    pub fn up_to(&self, records: usize) -> Admission {
        let common = self.verdicts.iter().filter(|it| it.records <= records);
        Admission { world: None, verdicts: common.cloned().collect() }
    }

    fn world_at(&mut self, run: &Run, records: usize) -> &mut World {
        let checkpoint = run.checkpoints.before(records);
        let useful = checkpoint.map_or(0, |it| it.records)..=records;
        self.world.take_if(|(point, _)| !useful.contains(point));
        let (point, world) = self.world.get_or_insert_with(|| {
            let resumed = checkpoint.and_then(|checkpoint| checkpoint.world(run.script()));
            (0, resumed.unwrap_or_else(|| World::new(run.script(), &mut Discard)))
        });
        *point = records;
        while world.records() < records && world.step(MAX_TIME, &mut Discard) == Progress::Stepped {
        }
        world
    }
}

//! Short names for dots and for what holds them.

use std::fmt::Display;

use dynamo_core::clock::{Actor, CausalContext, Dot, VectorClock};
use dynamo_core::collections::Map;
use dynamo_core::versions::Mark;
use dynamo_core::{Key, NodeId, Operation, Outcome, Shared, Sibling, Versions};

use super::unfinished::Unfinished;
use crate::script::{Command, Setup};
use crate::time::{Time, millis};
use crate::trace::{DiskFault, Record, Trace, TraceEvent};

/// Short names for dots: `n1:2` is the second write of the key that n1 coordinated. A node that has
/// written the key as another actor before (an earlier process, an earlier creation) gets a number:
/// `n1'2:1`.
#[derive(Clone, Debug, Default)]
pub struct DotNames {
    known: Map<(Key, NodeId), Vec<Actor>>,
    named: Option<Shared<Setup>>,
    /// Kept here because this is all that [`row`](super::row) knows of earlier records.
    pub(super) unfinished: Unfinished,
}

impl DotNames {
    /// Adds the dot that a disk has made for a key.
    pub fn learn(&mut self, key: &Key, dot: &Dot) {
        let actors = self.known.entry((key.clone(), dot.actor.node())).or_default();
        if !actors.contains(&dot.actor) {
            actors.push(dot.actor);
        }
    }

    /// Reads the next record of a trace: it may make a dot.
    pub fn see(&mut self, trace: &Trace, record: &Record) {
        self.named.clone_from(&trace.named);
        self.unfinished.see(record);
        if let TraceEvent::DiskCompleted { asked, outcome: Outcome::Updated { dot, .. }, .. } =
            &record.event
            && let Some(Operation::Update { slot, .. }) = trace.operation(*asked)
        {
            self.learn(&slot.key, dot);
        } else if let TraceEvent::DiskChanged { fault: DiskFault::Finished, slots, .. } =
            &record.event
            && let [(slot, Some(versions))] = &slots[..]
        {
            versions.siblings().for_each(|(dot, _)| self.learn(&slot.key, dot));
        }
    }

    /// Prints something that mentions nodes, but no keys or values, with display names.
    pub(super) fn nodes(&self, it: &dyn Display) -> String {
        match &self.named {
            Some(setup) => setup.with_names(&it.to_string()),
            None => it.to_string(),
        }
    }

    pub(super) fn command(&self, command: &Command) -> String {
        self.named.as_ref().map_or_else(|| command.to_string(), |it| it.print_command(command))
    }

    /// The name of an actor of a key.
    pub fn actor(&self, key: &Key, actor: &Actor) -> String {
        let actors = self.known.get(&(key.clone(), actor.node()));
        match actors.and_then(|actors| actors.iter().position(|known| known == actor)) {
            None | Some(0) => self.nodes(&actor.node()),
            Some(index) => format!("{}'{}", self.nodes(&actor.node()), index + 1),
        }
    }

    /// The name of a dot of a key.
    pub fn dot(&self, key: &Key, dot: &Dot) -> String {
        format!("{}:{}", self.actor(key, &dot.actor), dot.counter)
    }

    /// The name of a version as its mode writes it: `n1:2`, `[n1:2 n2:1]`, `n1@106.851`.
    pub fn mark(&self, key: &Key, mark: Mark<'_>) -> String {
        match mark {
            Mark::Dot(dot) => self.dot(key, dot),
            Mark::Clock(clock) => format!("[{}]", self.pairs(key, clock).join(" ")),
            Mark::Stamp(dot) => {
                format!("{}@{}", self.actor(key, &dot.actor), millis(Time(dot.counter)))
            }
        }
    }

    fn pairs(&self, key: &Key, clock: &VectorClock) -> Vec<String> {
        let pair =
            |(actor, counter): (&Actor, u64)| format!("{}:{counter}", self.actor(key, actor));
        clock.iter().map(pair).collect()
    }

    /// The versions of a set, tombstones with a dagger.
    pub fn versions(&self, key: &Key, versions: &Versions) -> String {
        let mark = |(dot, sibling): (&Dot, &Sibling)| {
            let dagger = if sibling.value.is_some() { "" } else { "\u{2020}" };
            format!("{}{dagger}", self.mark(key, versions.mark(dot)))
        };
        let marks: Vec<String> = versions.siblings().map(mark).collect();
        format!("{{{}}}", marks.join(" "))
    }

    /// A causal context: the vector, then the loose dots.
    pub fn context(&self, key: &Key, context: &CausalContext) -> String {
        let mut all = self.pairs(key, context.vector());
        all.extend(context.loose().map(|dot| format!("+{}", self.dot(key, dot))));
        format!("[{}]", all.join(" "))
    }
}

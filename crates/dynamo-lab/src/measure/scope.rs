//! Which requests of a run are counted, and for which group of clients.

use dynamo_core::ClientId;
use dynamo_sim::trace::EventId;
use dynamo_sim::view::requests::Completed;
use dynamo_sim::world::{Progress, World};
use dynamo_sim::{Script, Time};
use serde::{Deserialize, Serialize};

use super::{Measure, Meter, Sample};

/// The default counts every request and has no groups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Scope {
    /// Requests that end earlier are not counted, as in the figures of Traffic.
    pub from: Time,
    /// The groups of clients that are also counted on their own.
    pub groups: Vec<Vec<ClientId>>,
}

/// The samples of each group of a scope.
pub(crate) type GroupSamples = Vec<Vec<Sample>>;

impl Meter {
    pub(crate) fn within(script: &Script, scope: Scope) -> Self {
        Meter { by_group: vec![Vec::new(); scope.groups.len()], scope, ..Meter::new(script) }
    }

    pub(super) fn note_request(&mut self, request: &Completed, measure: Measure, value: u64) {
        if request.began + request.waited >= self.scope.from {
            self.note_client(request.request.client, measure, Some(value), request.event);
        }
    }

    pub(super) fn note_client(
        &mut self,
        client: ClientId,
        measure: Measure,
        value: Option<u64>,
        event: EventId,
    ) {
        self.note(measure, value, event);
        if let Some(group) = self.scope.groups.iter().position(|group| group.contains(&client)) {
            self.by_group[group].push(Sample { measure, value, event });
        }
    }

    pub(crate) fn finish_groups(mut self, world: &World) -> (Vec<Sample>, GroupSamples) {
        let by_group = std::mem::take(&mut self.by_group);
        (self.finish_in(world), by_group)
    }
}

pub(crate) fn measure_within(script: &Script, scope: Scope) -> (Vec<Sample>, GroupSamples) {
    let mut meter = Meter::within(script, scope);
    let mut world = World::new(script, &mut meter);
    while world.step(meter.limit(), &mut meter) == Progress::Stepped {}
    meter.finish_groups(&world)
}

//! Which requests of a run are counted, and for which side of a failure.

use dynamo_core::ClientId;
use dynamo_sim::trace::EventId;
use dynamo_sim::view::requests::Completed;
use dynamo_sim::world::{Progress, World};
use dynamo_sim::{Script, Time};
use serde::{Deserialize, Serialize};

use super::{Measure, Meter, Sample};

/// The default counts every request and has no sides.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Scope {
    /// Requests that begin earlier are not counted, but the loss of such a write is.
    pub from: Time,
    /// The clients on the isolated side: bit 0 is c1.
    pub isolated: u64,
}

/// The samples of the isolated clients, and those of the others.
pub(crate) type Sides = [Vec<Sample>; 2];

impl Meter {
    pub(crate) fn within(script: &Script, scope: Scope) -> Self {
        Meter { scope, ..Meter::new(script) }
    }

    pub(super) fn note_request(&mut self, it: &Completed, measure: Measure, value: u64) {
        if it.began >= self.scope.from {
            self.note_client(it.request.client, measure, Some(value), it.event);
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
        if self.scope.isolated != 0 {
            let is_other = self.scope.isolated >> (client.0 - 1) & 1 == 0;
            self.sides[usize::from(is_other)].push(Sample { measure, value, event });
        }
    }

    pub(crate) fn finish_sides(mut self, world: &World) -> (Vec<Sample>, Sides) {
        let sides = std::mem::take(&mut self.sides);
        (self.finish_in(world), sides)
    }
}

pub(crate) fn measure_within(script: &Script, scope: Scope) -> (Vec<Sample>, Sides) {
    let mut meter = Meter::within(script, scope);
    let mut world = World::new(script, &mut meter);
    while world.step(meter.limit(), &mut meter) == Progress::Stepped {}
    meter.finish_sides(&world)
}

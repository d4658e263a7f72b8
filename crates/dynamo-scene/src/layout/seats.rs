//! The places that clients keep from one state of the network to the next.

use dynamo_core::ClientId;
use dynamo_core::collections::Map;

use super::plan::Place;

/// With more clients than this, they show no values, and have no lanes and no seats.
pub(super) const FEW: usize = 4;

/// The places of a few clients in a picture of one size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seats([Option<(ClientId, Place)>; FEW]);

impl Seats {
    /// No client has a seat.
    pub const NONE: Seats = Seats([None; FEW]);

    pub(super) fn taken(clients: &Map<ClientId, Place>) -> Seats {
        let mut seats = Seats::NONE;
        if clients.len() <= FEW {
            for (seat, (client, place)) in seats.0.iter_mut().zip(clients) {
                *seat = Some((*client, *place));
            }
        }
        seats
    }

    /// Whether every seat has room for more than a name.
    pub fn have_room(&self) -> bool {
        self.0.iter().flatten().all(|(_, place)| place.detail.has_body())
    }

    pub(super) fn get(&self, client: ClientId) -> Option<Place> {
        self.0.iter().flatten().find(|(owner, _)| *owner == client).map(|(_, place)| *place)
    }
}

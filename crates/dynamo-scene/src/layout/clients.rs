//! The places of the clients: at the edge of the picture, in a region that they can reach.

use alloc::vec::Vec;

use dynamo_core::ClientId;
use dynamo_core::collections::Map;

use super::area::Area;

/// The places for a client's card, as for [`Area::at_edge`]. Those that are free are used in this
/// order, which puts `c1` on the right and `c2` on the left.
pub(super) const PLACES: [(f64, f64); 18] = [
    (1.0, 0.28),
    (-1.0, 0.28),
    (1.0, 1.0),
    (-1.0, 1.0),
    (1.0, 0.0),
    (-1.0, 0.0),
    (1.0, -0.88),
    (-1.0, -0.88),
    (1.0, 0.88),
    (-1.0, 0.88),
    (1.0, 0.6),
    (-1.0, 0.6),
    (1.0, -0.28),
    (-1.0, -0.28),
    (1.0, -0.55),
    (-1.0, -0.55),
    (0.0, 1.0),
    (0.0, -1.0),
];
/// The least height of a client that shares its place.
const ROW: f64 = 22.0;

/// Gives each client the emptiest place that suits it best; clients in one place divide it.
/// `unfit` ranks a place for a client, where less is better.
pub(super) fn assign(
    clients: &[ClientId],
    places: &[Area],
    unfit: &dyn Fn(ClientId, usize) -> u8,
) -> Map<ClientId, Area> {
    let mut guests: Vec<Vec<ClientId>> = alloc::vec![Vec::new(); places.len()];
    for client in clients {
        // Counting from the client's number keeps its place when others appear.
        let start = usize::from(client.0.saturating_sub(1));
        let order = (0..places.len()).map(|step| (start + step) % places.len());
        // Three clients share a card's place before one of them takes a dock.
        let load = |place: usize| match places[place].height < 2.0 * ROW {
            true => 3 + guests[place].len() * 3,
            false => guests[place].len(),
        };
        if let Some(best) = order.min_by_key(|place| (unfit(*client, *place), load(*place))) {
            guests[best].push(*client);
        }
    }
    let mut areas = Map::new();
    for (place, guests) in places.iter().zip(guests) {
        let rows = ((place.height / ROW) as usize).min(guests.len()).max(1);
        for (index, client) in guests.iter().enumerate() {
            let cell = place.cell(index, (guests.len().div_ceil(rows), rows));
            areas.insert(*client, if guests.len() > 1 { cell.grown(-1.0) } else { cell });
        }
    }
    areas
}

//! Makes a [`Plan`]: places the nodes, then the clients, then the regions of a partition.

use dynamo_analysis::overview::Mode;
use dynamo_core::collections::Map;
use dynamo_sim::View;
use dynamo_sim::reach::Sides;

use super::plan::{Plan, is_routed};
use super::{Detail, Seats, Size, Spot, around, boxes, clients, lens, nodes, regions};

impl Seats {
    /// Where the clients are in the picture of a view. Those that have seats in `size` are still
    /// there, unless the view has a partition whose boundaries cannot bend around them.
    pub fn of(view: &View, size: Size) -> Seats {
        Seats::taken(&Plan::of(view, size).clients)
    }
}

impl Plan {
    pub(crate) fn of(view: &View, size: Size) -> Self {
        boxes::place(view, size).unwrap_or_else(|| Plan::on_ring(view, size))
    }

    pub(super) fn on_ring(view: &View, size: Size) -> Self {
        let (nodes, emphasis) = lens::place(view, size);
        let nodes::Nodes { form, detail, centre, band, half, rim, orbit, seats, line } = nodes;
        let obstacles = seats.iter().filter(|seat| !emphasis.is_dot(seat.node)).count();
        let spot =
            |it: &nodes::Seat| Spot { at: around(centre, it.angle, it.orbit), angle: it.token };
        let mut plan = Plan {
            size,
            form,
            detail,
            emphasis,
            centre,
            band,
            half,
            rim,
            orbit,
            nodes: seats.iter().map(|seat| (seat.node, spot(seat))).collect(),
            order: seats.iter().map(|seat| (seat.angle, seat.node)).collect(),
            clients: Map::new(),
            sides: Sides::of(view),
            regions: Vec::new(),
            line,
            boxes: None,
            // The arrows of the other modes must not bend with the number of messages.
            is_routed: match size.mode {
                Mode::Key => is_routed(view, obstacles),
                Mode::Keys | Mode::Gossip => detail.has_body(),
            },
            drawn: Default::default(),
            ways: Default::default(),
        };
        if size.mode == Mode::Key && plan.keep_seats(view) {
            return plan;
        }
        // Clients show only their names rather than stand on a wrong side.
        for most in [Detail::Large, Detail::Name] {
            if size.mode == Mode::Key {
                plan.clients = Map::new();
                clients::place(view, &mut plan, most);
            }
            if plan.divide(view) {
                break;
            }
        }
        plan
    }

    /// Places the clients that have seats, then the others and the regions. Tells whether each
    /// client is on its own side, without one of the former having moved.
    fn keep_seats(&mut self, view: &View) -> bool {
        if !clients::take_seats(view, self) {
            return false;
        }
        clients::place(view, self, Detail::Large);
        let seats = self.size.seats;
        self.divide(view)
            && self
                .clients
                .iter()
                .all(|(id, place)| seats.get(*id).is_none_or(|seat| seat == *place))
    }

    /// Places the regions, and tells whether each client has room on its own side.
    fn divide(&mut self, view: &View) -> bool {
        self.regions = regions::place(view, self, None);
        let Some(narrow) = clients::move_to_own_sides(view, self) else { return true };
        self.regions = regions::place(view, self, Some(narrow));
        clients::move_to_own_sides(view, self).is_none()
    }
}

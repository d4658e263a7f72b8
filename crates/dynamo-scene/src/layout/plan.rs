//! The whole layout of one view, in the order in which its parts are given room.

use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::collections::{Map, map};
use dynamo_core::{ClientId, NodeId};
use dynamo_sim::View;

use super::area::Area;
use super::regions::{self, Group, Region};
use super::seats::{Seat, Size};
use super::{CENTRE, FEW, Layout, clients, nodes, spread_around};
use crate::network::{self, Sides};
use crate::shape::Point;

/// The places for a region's name, as for [`Area::at_edge`].
const TITLES: [(f64, f64); 4] = [(-1.0, -1.0), (1.0, -1.0), (-1.0, 1.0), (1.0, 1.0)];
/// The size of a name: of a side alone, and with a zone.
const TITLE: [(f64, f64); 2] = [(76.0, 24.0), (140.0, 24.0)];
/// The least distance between the parts.
const CLEAR: f64 = 3.0;

pub(crate) struct Plan {
    pub layout: Layout,
    pub size: &'static Size,
    pub sides: Sides,
    pub regions: Vec<Region>,
    /// The names of regions, by their index.
    pub titles: Vec<(usize, Area)>,
    pub clients: Map<ClientId, Area>,
    order: Vec<(f64, NodeId)>,
    seats: Vec<Seat>,
}

impl Plan {
    pub fn of(view: &View) -> Self {
        let (nodes, size, sides) =
            (nodes::place(view), Size::of(view.nodes.len()), Sides::of(view));
        let has_zones = network::has_zones(view);
        let zone = |node| network::zone(view, node).filter(|_| has_zones).cloned();
        let regions =
            regions::place(&nodes, size, &|it| Group { side: sides.side(it), zone: zone(it) });
        let layout = Layout {
            nodes: nodes.spots,
            clients: Map::new(),
            orbit: nodes.orbit,
            radius: nodes.radius,
            scale: (FEW as f64 / view.nodes.len() as f64).min(1.0),
            client_step: size.client.0,
            client_scale: 1.0,
        };
        let (titles, clients, order, seats) = (Vec::new(), Map::new(), nodes.order, nodes.seats);
        let mut plan = Plan { layout, size, sides, regions, titles, clients, order, seats };
        let mut docks = plan.seats.iter().map(Seat::dock).collect();
        plan.place_titles(TITLE[usize::from(has_zones)], &mut docks);
        plan.place_clients(view, docks);
        plan
    }

    /// The index of the region at a point.
    pub fn region_at(&self, at: Point) -> Option<usize> {
        self.regions.iter().position(|region| region.contains(at))
    }

    /// The side of the partition at a point.
    pub fn side_at(&self, at: Point) -> usize {
        self.region_at(at).map_or(0, |index| self.regions[index].group.side)
    }

    /// Whether an area covers no card, name, client or boundary.
    pub fn is_free(&self, area: &Area) -> bool {
        let area = area.grown(CLEAR - 0.1);
        let titles = self.titles.iter().map(|(_, title)| *title);
        let mut taken =
            self.seats.iter().map(Seat::card).chain(titles).chain(self.clients.values().copied());
        !taken.any(|it| it.overlaps(&area))
            && !self.regions.iter().any(|region| area.is_crossed_by(&region.boundary))
    }

    /// Whether the nodes are too many for a seat each.
    pub fn shares_seats(&self) -> bool {
        self.order.len() > FEW
    }

    /// The cards of some nodes. In a large cluster the first of them take the nearest seats, on
    /// their own sides if possible.
    pub fn cards(&self, wanted: &[NodeId]) -> Vec<(NodeId, Area)> {
        let wanted = &wanted[..wanted.len().min(FEW)];
        let is_wanted = |(_, node): &&(f64, NodeId)| wanted.contains(node);
        if !self.shares_seats() {
            let all = self.order.iter().zip(&self.seats).filter(|(it, _)| is_wanted(it));
            return all.map(|((_, node), seat)| (*node, seat.card())).collect();
        }
        let step = TAU / FEW as f64;
        let (angles, nodes): (Vec<f64>, Vec<NodeId>) =
            self.order.iter().filter(is_wanted).copied().unzip();
        let angles = spread_around(&angles, step);
        let cards = |shift: f64| {
            // The offset keeps angles that are exactly one step apart off the same seat.
            let seat = move |angle: &f64| libm::round(angle / step + shift + 24.001) as usize % FEW;
            nodes
                .iter()
                .zip(&angles)
                .map(move |(node, angle)| (*node, self.seats[seat(angle)].card()))
        };
        let is_astray =
            |(node, card): &(NodeId, Area)| self.side_at(card.at) != self.sides.side(*node);
        let best =
            [0.0, 1.0, -1.0].into_iter().min_by_key(|it| cards(*it).filter(is_astray).count());
        cards(best.unwrap_or(0.0)).collect()
    }

    /// Names each region in a corner of the picture, or else in one of its docks.
    fn place_titles(&mut self, size: (f64, f64), docks: &mut Vec<Area>) {
        for index in 0..self.regions.len() {
            let is_inside = |area: &Area| self.regions[index].contains(area.at);
            let mut corners = TITLES.into_iter().map(|corner| Area::at_edge(corner, size));
            let corner = corners.find(|area| is_inside(area) && self.is_free(area));
            let own = || docks.iter().enumerate().filter(|(_, dock)| is_inside(dock));
            let title = match (corner, own().next().map(|it| it.0), own().count()) {
                (Some(corner), _, 2..) => corner,
                // The only dock of a region must keep room for its clients.
                (Some(corner), Some(dock), _) if !corner.grown(CLEAR).overlaps(&docks[dock]) => {
                    corner
                }
                (_, Some(dock), 2..) => docks.remove(dock),
                (_, Some(dock), _) => {
                    let whole = docks[dock];
                    docks[dock] = whole.cell(1, (2, 1));
                    Area { width: whole.width / 2.0 - 2.0 * CLEAR, ..whole.cell(0, (2, 1)) }
                }
                (Some(corner), None, _) => corner,
                (None, None, _) => continue,
            };
            self.titles.push((index, title));
        }
    }

    fn place_clients(&mut self, view: &View, docks: Vec<Area>) {
        let cards = clients::PLACES.map(|place| Area::at_edge(place, self.size.client));
        let mut places: Vec<Area> = Vec::new();
        for area in cards.into_iter().chain(docks) {
            let is_taken = places.iter().any(|it| it.overlaps(&area.grown(CLEAR - 0.1)));
            if !is_taken && self.is_free(&area) {
                places.push(area);
            }
        }
        let group = |area: &Area| self.region_at(area.at).map(|index| &self.regions[index].group);
        let groups: Vec<Option<&Group>> = places.iter().map(group).collect();
        let all = network::clients(view);
        let is_split = self.sides.is_split();
        let reached = |client: ClientId| is_split.then(|| self.sides.reached_by(view, client));
        let reached = map(all.iter().map(|client| (*client, reached(*client))));
        let unfit = |client: ClientId, place: usize| {
            let Some(Group { side, zone }) = groups[place] else { return 0 };
            let is_apart = reached[&client].as_ref().is_some_and(|it| !it.contains(side));
            let own = view.links.client_zones().get(&client).map(|it| it.as_str());
            2 * u8::from(is_apart)
                + u8::from(own.is_some() && own != zone.as_ref().map(|it| it.as_str()))
        };
        self.clients = clients::assign(&all, &places, &unfit);
        let port = |area: &Area| area.upper(self.client_height()).nearest(CENTRE);
        self.layout.clients = map(self.clients.iter().map(|(client, area)| (*client, port(area))));
        let narrowest = self.clients.values().map(|it| it.width).fold(self.size.client.0, f64::min);
        (self.layout.client_step, self.layout.client_scale) =
            (narrowest, narrowest / self.size.client.0);
    }

    /// The height of one line of a card.
    pub fn row(&self) -> f64 {
        (self.size.card.1 - 8.0) / self.size.rows as f64
    }

    /// The height of a client's card without notes.
    pub fn client_height(&self) -> f64 {
        2.0 * self.row() + 8.0
    }
}

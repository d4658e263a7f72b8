//! Where the boxes and tiles of the strip go. Only the width and the members decide that, so no fault
//! moves anything.

use dynamo_core::{ClientId, NodeId, Zone};
use dynamo_sim::View;
use dynamo_sim::data_centres::DataCentres;

use super::{FONT, Frame};
use crate::text::text_width;

/// Between a box's edge and its tiles, and between tiles.
pub(super) const PADDING: f64 = 6.0;
const GAP: f64 = 4.0;
/// Between two boxes, with room for their delay.
const LINK: f64 = 46.0;
/// Below three boxes, for the link between the first and the last.
const BRACKET: f64 = 16.0;
const NARROWEST_BOX: f64 = 150.0;
/// The most boxes between which links are drawn.
const MOST_LINKED: usize = 3;

const CLIENT_HEIGHT: f64 = 24.0;
const CLIENT_WIDTHS: (f64, f64) = (92.0, 140.0);
/// Between the clients and the nodes, where the dots move.
const LANE: f64 = 18.0;
/// The narrowest tile with a power button, and the widest tile.
pub(super) const NODE_WIDTHS: (f64, f64) = (46.0, 170.0);
const NODE_HEIGHT: f64 = 44.0;
/// The least size of a tile in a large cluster, which a finger can still hit.
const SMALL_NODE: (f64, f64) = (24.0, 24.0);

/// The places of everything.
pub(super) struct Plan {
    /// One for each data centre, or a single one without a name.
    pub boxes: Vec<PlacedBox>,
    /// Whether the boxes stand side by side with room for their links.
    pub has_links: bool,
    pub nodes: Vec<(NodeId, Frame)>,
    /// Clients share a tile if there is no room for each.
    pub clients: Vec<(Vec<ClientId>, Frame)>,
    pub height: f64,
}

pub(super) struct PlacedBox {
    pub zone: Option<Zone>,
    /// Whether it is a data centre that is cut off as a whole.
    pub is_cut_off: bool,
    pub frame: Frame,
    /// The width that its name may take.
    pub name_width: f64,
}

impl Plan {
    pub(super) fn of(view: &View, clients: &[ClientId], width: f64) -> Plan {
        let mut plan = Plan {
            boxes: Vec::new(),
            has_links: false,
            nodes: Vec::new(),
            clients: Vec::new(),
            height: 0.0,
        };
        let centres = DataCentres::with_changes(view);
        let members = members(view);
        if centres.all().is_empty() {
            plan.add_box(None, members, clients, (0.0, 0.0, width));
            return plan;
        }
        let is_placed = |client: &ClientId| centres.of_endpoint((*client).into()).is_some();
        let unplaced: Vec<ClientId> =
            clients.iter().copied().filter(|client| !is_placed(client)).collect();
        if !unplaced.is_empty() {
            plan.add_clients(&unplaced, (0.0, 0.0, width), false);
            plan.height = CLIENT_HEIGHT + GAP;
        }

        let count = centres.all().len();
        let box_width = |gap: f64| (width - gap * (count - 1) as f64) / count as f64;
        plan.has_links = count <= MOST_LINKED && box_width(LINK) >= NARROWEST_BOX;
        let gap = if plan.has_links { LINK } else { PADDING };
        let is_row = box_width(gap) >= NARROWEST_BOX;
        let top = plan.height;
        for (index, centre) in centres.all().iter().enumerate() {
            let room = match is_row {
                true => (index as f64 * (box_width(gap) + gap), top, box_width(gap)),
                false => (0.0, plan.height + if index > 0 { GAP } else { 0.0 }, width),
            };
            let is_here =
                |node: &NodeId| dynamo_analysis::network::zone(view, *node) == Some(&centre.zone);
            let nodes = members.iter().copied().filter(is_here).collect();
            plan.add_box(Some(centre.zone.clone()), nodes, &centre.clients, room);
        }
        for (placed, centre) in plan.boxes.iter_mut().zip(centres.all()) {
            placed.is_cut_off = centres.is_cut_off(&centre.zone, &view.links.cuts);
        }
        if is_row {
            let height = plan.height - top;
            plan.boxes.iter_mut().for_each(|placed| placed.frame.height = height);
        }
        if plan.has_links && count == MOST_LINKED {
            plan.height += BRACKET;
        }
        plan
    }

    fn add_box(
        &mut self,
        zone: Option<Zone>,
        nodes: Vec<NodeId>,
        clients: &[ClientId],
        (left, top, width): (f64, f64, f64),
    ) {
        let inner = width - 2.0 * PADDING;
        let room_for_name = if clients.is_empty() { inner } else { inner - CLIENT_WIDTHS.0 };
        let name_width = zone
            .as_ref()
            .map_or(0.0, |zone| (text_width(zone.as_str(), FONT) + PADDING).min(room_for_name));
        let row = (left + PADDING + name_width, top + PADDING, inner - name_width);
        self.add_clients(clients, row, zone.is_some());
        let nodes_top = top + PADDING + CLIENT_HEIGHT + LANE;
        let bottom = self.add_nodes(&nodes, (left + PADDING, nodes_top, inner)) + PADDING;
        let frame = Frame { left, top, width, height: bottom - top };
        self.boxes.push(PlacedBox { zone, is_cut_off: false, frame, name_width });
        self.height = self.height.max(bottom);
    }

    /// One row of tiles, which ends at the right or else is centred.
    fn add_clients(
        &mut self,
        clients: &[ClientId],
        (left, top, width): (f64, f64, f64),
        ends_right: bool,
    ) {
        if clients.is_empty() {
            return;
        }
        let most = fitting(width, CLIENT_WIDTHS.0);
        // A shared tile needs the widest size for its name.
        let per_tile = if clients.len() <= most {
            1
        } else {
            clients.len().div_ceil(fitting(width, CLIENT_WIDTHS.1))
        };
        let count = clients.len().div_ceil(per_tile);
        let tile = shared_width(width, count).min(CLIENT_WIDTHS.1);
        let spare = width - (tile + GAP) * count as f64 + GAP;
        let start = left + if ends_right { spare } else { spare / 2.0 };
        for (index, sharing) in clients.chunks(per_tile).enumerate() {
            let frame = Frame {
                left: start + index as f64 * (tile + GAP),
                top,
                width: tile,
                height: CLIENT_HEIGHT,
            };
            self.clients.push((sharing.to_vec(), frame));
        }
    }

    /// Rows of equal tiles. Returns where they end.
    fn add_nodes(&mut self, nodes: &[NodeId], (left, top, width): (f64, f64, f64)) -> f64 {
        let fits_full_tiles = nodes.len() <= fitting(width, NODE_WIDTHS.0);
        let rows =
            if fits_full_tiles { 1 } else { nodes.len().div_ceil(fitting(width, SMALL_NODE.0)) };
        let columns = nodes.len().div_ceil(rows).max(1);
        let tile = shared_width(width, columns).min(NODE_WIDTHS.1);
        let height = if fits_full_tiles { NODE_HEIGHT } else { SMALL_NODE.1 };
        let start = left + (width - (tile + GAP) * columns as f64 + GAP) / 2.0;
        for (index, node) in nodes.iter().enumerate() {
            let (row, column) = ((index / columns) as f64, (index % columns) as f64);
            let frame = Frame {
                left: start + column * (tile + GAP),
                top: top + row * (height + GAP),
                width: tile,
                height,
            };
            self.nodes.push((*node, frame));
        }
        top + rows as f64 * (height + GAP) - GAP
    }
}

/// The members, with those that are still joining or leaving.
fn members(view: &View) -> Vec<NodeId> {
    let is_member = |node: &NodeId| {
        view.ring.member(*node).or(view.newest().final_ring().member(*node)).is_some()
    };
    view.nodes.keys().copied().filter(is_member).collect()
}

/// How many tiles of a width fit into a row. It is at least one.
fn fitting(row: f64, tile: f64) -> usize {
    (((row + GAP) / (tile + GAP)) as usize).max(1)
}

/// The width of each of so many tiles that fill a row.
fn shared_width(row: f64, count: usize) -> f64 {
    (row + GAP) / count as f64 - GAP
}

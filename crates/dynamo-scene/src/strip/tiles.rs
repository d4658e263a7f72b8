//! The tiles of the strip's nodes and clients.

use dynamo_analysis::pick::Pick;
use dynamo_check::audit::health::ClientOutcome;
use dynamo_core::{ClientId, Endpoint, NodeId};
use dynamo_explain::phrases::machines::worst_fault;
use dynamo_sim::english;

use super::plan::{NODE_WIDTHS, Plan};
use super::{FONT, Frame, MEASURE, StripData, label};
use crate::shape::{Anchor, Item, Point, Shape, place};
use crate::stage::{POWER, fitted, text_width};

const INSET: f64 = 6.0;
const POWER_RADIUS: f64 = 12.0;
const BAR_HEIGHT: f64 = 4.0;

/// What a node's tile says.
struct NodeState {
    node: NodeId,
    name: String,
    is_up: bool,
    /// Its worst fault in a word, if it has one.
    fault: Option<&'static str>,
    hints: usize,
    /// Its disk operations in the last second, and their share of the busiest node's.
    load: (u32, f64),
}

pub(super) fn paint(
    data: &StripData<'_>,
    plan: &Plan,
    cut_off: &[Endpoint],
    items: &mut Vec<Item>,
) {
    // A box that is cut off says so for all that is in it.
    let shows_own_cut_off = |endpoint: Endpoint, frame: Frame| {
        let around = |outer: Frame| {
            (outer.left..outer.right()).contains(&frame.left)
                && (outer.top..outer.bottom()).contains(&frame.top)
        };
        cut_off.contains(&endpoint)
            && !plan.boxes.iter().any(|placed| around(placed.frame) && placed.is_cut_off)
    };
    for (clients, frame) in &plan.clients {
        let is_cut_off = clients.iter().all(|client| shows_own_cut_off((*client).into(), *frame));
        paint_clients(data, clients, *frame, is_cut_off, items);
    }
    let busiest = data.loads.values().copied().max().unwrap_or(0).max(1);
    for &(node, frame) in &plan.nodes {
        let view = &data.view.nodes[&node];
        let operations = data.loads.get(&node).copied().unwrap_or(0);
        let partition = shows_own_cut_off(node.into(), frame).then_some("cut off");
        let state = NodeState {
            node,
            name: data.view.name(node),
            is_up: view.is_up(),
            fault: if view.is_up() { worst_fault(view).or(partition) } else { Some("down") },
            hints: view.hints().count(),
            load: (operations, f64::from(operations) / f64::from(busiest)),
        };
        paint_node(&state, frame, data.has_power, items);
    }
}

fn paint_clients(
    data: &StripData<'_>,
    clients: &[ClientId],
    frame: Frame,
    is_cut_off: bool,
    items: &mut Vec<Item>,
) {
    let (first, result) = (clients[0], (data.result_of)(clients));
    let name = shared_name(clients);
    let class = if is_cut_off { "strip-tile cut-off" } else { "strip-tile" };
    let tile = Item::new(format!("client.{first}"), class, frame.shape(frame.height / 2.0));
    items.push(
        tile.titled(format!("{name}: {}", result.full)).picking(Pick::Client(first)).stopping(),
    );
    let y = frame.centre().y;
    let room = frame.width - 2.0 * INSET - text_width(&name, MEASURE) - 2.0;
    items.push(label(
        format!("client.{first}.name"),
        "strip-name",
        Point::new(frame.left + INSET + 1.0, y),
        name,
        Anchor::Start,
    ));
    let class = match result.harm {
        Some(ClientOutcome::Failed) => "strip-note failed",
        Some(_) => "strip-note stale",
        None => "strip-note",
    };
    let brief = fitted(&result.brief, MEASURE * 0.9, room);
    items.push(label(
        format!("client.{first}.result"),
        class,
        Point::new(frame.right() - INSET, y),
        brief,
        Anchor::End,
    ));
}

/// The name of a tile of clients: `c1`, `c1–c4`, or `c1 +2` if their numbers have gaps.
fn shared_name(clients: &[ClientId]) -> String {
    let is_range = clients.array_windows().all(|[one, next]| one.0 + 1 == next.0);
    match clients {
        [first, .., last] if is_range => format!("{first}–{last}"),
        [first, .., _] => format!("{first} +{}", clients.len() - 1),
        _ => clients[0].to_string(),
    }
}

fn paint_node(state: &NodeState, frame: Frame, has_power: bool, items: &mut Vec<Item>) {
    let id = format!("node.{}", state.node);
    let class = match state.fault {
        Some("down") => "strip-tile down",
        Some("cut off") => "strip-tile cut-off",
        Some(_) => "strip-tile faulty",
        None => "strip-tile",
    };
    let tile = Item::new(id.clone(), class, frame.shape(6.0));
    items.push(tile.titled(state.sentence()).picking(Pick::Node(state.node)).stopping());
    let is_small = frame.width < NODE_WIDTHS.0 || frame.height < 2.0 * POWER_RADIUS + FONT;
    let inset = if is_small { 3.0 } else { INSET };
    let bar = Frame {
        left: frame.left + inset,
        top: frame.bottom() - inset - BAR_HEIGHT * 0.75,
        width: frame.width - 2.0 * inset,
        height: BAR_HEIGHT,
    };
    if state.is_up {
        items.push(Item::new(format!("{id}.track"), "strip-track", bar.shape(2.0)));
        let load = Frame { width: bar.width * state.load.1, ..bar };
        items.push(Item::new(format!("{id}.load"), "strip-load", load.shape(2.0)));
    }
    if is_small {
        let name = if text_width(&state.name, MEASURE) <= frame.width {
            state.name.clone()
        } else {
            state.node.0.to_string()
        };
        let at = Point::new(frame.centre().x, frame.top + FONT * 0.8);
        return items.push(label(format!("{id}.name"), "strip-name", at, name, Anchor::Middle));
    }
    let first_line = Point::new(frame.left + INSET, frame.top + FONT);
    let name =
        fitted(&state.name, MEASURE, frame.width - INSET - if has_power { 18.0 } else { INSET });
    items.push(label(format!("{id}.name"), "strip-name", first_line, name, Anchor::Start));
    if let Some((class, note)) = state.note(frame.width - INSET) {
        items.push(label(
            format!("{id}.note"),
            class,
            first_line.shifted(0.0, FONT + 2.0),
            note,
            Anchor::Start,
        ));
    }
    if has_power {
        paint_power(state, Point::new(frame.right() - 11.0, frame.top + FONT), items);
    }
}

fn paint_power(state: &NodeState, at: Point, items: &mut Vec<Item>) {
    let verb = if state.is_up { "Crash" } else { "Restart" };
    let button = Item::new(
        format!("{POWER}{}", state.node),
        "strip-power",
        Shape::Circle { at, radius: POWER_RADIUS },
    );
    items.push(
        button.titled(format!("{verb} {}", state.name)).picking(Pick::Node(state.node)).stopping(),
    );
    let d = format!(
        "M{}a5 5 0 1 0 6 0M{}v5",
        place(at.shifted(-3.0, -3.5)),
        place(at.shifted(0.0, -5.5))
    );
    let class = if state.is_up { "strip-power-sign" } else { "strip-power-sign down" };
    items.push(Item::new(format!("sign.{}", state.node), class, Shape::Path { d }));
}

impl NodeState {
    fn sentence(&self) -> String {
        let state = self.fault.unwrap_or("up");
        let operations = english::counted(self.load.0, "disk operation");
        let hints = english::counted_or_no(self.hints, "hint");
        format!("{}: {state}, {hints}, {operations} in the last second", self.name)
    }

    /// The class and the text of its second line: as much of its fault and its hints as fits.
    fn note(&self, width: f64) -> Option<(&'static str, String)> {
        let hints = (self.hints > 0).then(|| english::counted(self.hints, "hint"));
        let fits = |text: &String| text_width(text, MEASURE) <= width;
        let Some(fault) = self.fault else {
            // The ring marks hints with a square, too.
            let hints = hints?;
            return Some((
                "strip-note",
                if fits(&hints) { hints } else { format!("■{}", self.hints) },
            ));
        };
        let both = hints.map(|hints| format!("{fault}, {hints}")).filter(fits);
        let class = if matches!(fault, "down" | "cut off") {
            "strip-note failed"
        } else {
            "strip-note stale"
        };
        Some((class, both.unwrap_or_else(|| fitted(fault, MEASURE * 0.9, width))))
    }
}

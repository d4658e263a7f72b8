//! The cluster under traffic: clients with their results, above nodes with their state. Each data
//! centre is a box.

mod boxes;
mod plan;
mod tiles;

use dynamo_check::audit::health::ClientOutcome;
use dynamo_core::collections::Map;
use dynamo_core::{ClientId, Endpoint, NodeId};
use dynamo_sim::View;
use dynamo_sim::reach::are_linked;
use plan::Plan;

use crate::shape::{Anchor, Item, Point, Shape, place};
use crate::svg::Picture;

const FONT: f64 = 12.0;
/// The font size at which [`crate::stage::text_width`] is right for text that is not bold.
const MEASURE: f64 = FONT * 0.9;

/// What some clients have experienced.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientResult {
    /// In two words, such as `33% failed`.
    pub brief: String,
    /// As the end of a sentence, with its counts.
    pub full: String,
    /// The outcome that `brief` names, unless all went well.
    pub harm: Option<ClientOutcome>,
}

/// What the strip is drawn from.
pub struct StripData<'a> {
    /// The state of the cluster.
    pub view: &'a View,
    /// All clients, in order.
    pub clients: &'a [ClientId],
    /// The result of one client, or of several that share a tile.
    pub result_of: &'a dyn Fn(&[ClientId]) -> ClientResult,
    /// The disk operations of each node in the last second.
    pub loads: &'a Map<NodeId, u32>,
    /// Whether tiles have power buttons.
    pub has_power: bool,
}

/// A response on its way to its client.
#[derive(Clone, Copy, Debug)]
pub struct Response {
    /// The coordinator.
    pub from: NodeId,
    /// The client.
    pub to: ClientId,
    /// How far it has come, from 0 to 1.
    pub progress: f64,
    /// What the client gets.
    pub outcome: ClientOutcome,
}

/// The strip at one width.
pub struct Strip {
    /// Its shapes.
    pub picture: Picture,
    plan: Plan,
}

/// An upright rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Frame {
    left: f64,
    top: f64,
    width: f64,
    height: f64,
}

impl Frame {
    fn right(self) -> f64 {
        self.left + self.width
    }

    fn bottom(self) -> f64 {
        self.top + self.height
    }

    fn centre(self) -> Point {
        Point::new(self.left + self.width / 2.0, self.top + self.height / 2.0)
    }

    fn shape(self, corner: f64) -> Shape {
        Shape::Rectangle { at: self.centre(), width: self.width, height: self.height, corner }
    }
}

fn label(id: String, class: &str, at: Point, text: String, anchor: Anchor) -> Item {
    Item::new(id, class, Shape::Text { at, text, size: FONT, anchor })
}

impl StripData<'_> {
    /// Lays out and draws the strip.
    pub fn strip(&self, width: f64) -> Strip {
        let plan = Plan::of(self.view, self.clients, width);
        let cut_off = self.cut_off(&plan);
        let mut items = Vec::new();
        boxes::paint(self.view, &plan, &mut items);
        tiles::paint(self, &plan, &cut_off, &mut items);
        Strip { picture: Picture { items, width, height: plan.height }, plan }
    }

    /// The nodes and clients that cannot reach the node which reaches the most others.
    fn cut_off(&self, plan: &Plan) -> Vec<Endpoint> {
        let links = &self.view.links;
        if links.cuts.is_empty() {
            return Vec::new();
        }
        let nodes: Vec<Endpoint> = plan.nodes.iter().map(|(node, _)| (*node).into()).collect();
        let reached =
            |from: &&Endpoint| nodes.iter().filter(|to| are_linked(links, **from, **to)).count();
        let Some(&hub) = nodes.iter().rev().max_by_key(reached) else { return Vec::new() };
        let all = nodes.iter().copied().chain(self.clients.iter().map(|client| (*client).into()));
        all.filter(|endpoint| !are_linked(links, hub, *endpoint)).collect()
    }
}

impl Strip {
    /// The responses as dots, with one shape for each outcome.
    pub fn dots(&self, responses: &[Response]) -> Vec<Item> {
        let mut paths = [String::new(), String::new(), String::new()];
        for response in responses {
            let node = self.plan.nodes.iter().find(|(node, _)| *node == response.from);
            let client =
                self.plan.clients.iter().find(|(clients, _)| clients.contains(&response.to));
            let (Some((_, node)), Some((_, client))) = (node, client) else { continue };
            let between = |from: f64, to: f64| from + (to - from) * response.progress;
            let at = Point::new(
                between(node.centre().x, client.centre().x),
                between(node.top, client.bottom()),
            );
            paths[response.outcome as usize] += &format!("M{}h0", place(at));
        }
        let shape = |(class, d)| {
            Item::new(
                format!("dots.{class}"),
                format!("strip-dots {class}"),
                Shape::Dots { d, size: 6.0 },
            )
        };
        ["ok", "stale", "failed"].into_iter().zip(paths).map(shape).collect()
    }
}

//! Marks the nodes and clients in which two runs differ.

use dynamo_analysis::compare::Aspect;
use dynamo_sim::View;

use crate::layout::Size;
use crate::layout::plan::Plan;
use crate::shape::{Anchor, Item, Point, Shape};

/// Marks whatever differs on a ring: the nodes and the clients that have to do with it.
pub fn marks(view: &View, size: Size, differences: &[Aspect]) -> Vec<Item> {
    let plan = Plan::of(view, size);
    let mut items = Vec::new();
    let mut marked = Vec::new();
    for endpoint in differences.iter().filter_map(Aspect::at) {
        if marked.contains(&endpoint) {
            continue;
        }
        marked.push(endpoint);
        let Some(port) = plan.port(endpoint) else { continue };
        let (badge, size) = (Point::new(port.left().max(10.0), port.at.y), 14.0);
        let shape = Shape::Circle { at: badge.shifted(-3.0, 0.0), radius: 9.0 };
        items.push(Item::new(format!("twin.{endpoint}.badge"), "differs-badge", shape));
        let shape = Shape::Text {
            at: badge.shifted(-3.0, 0.0),
            text: "≠".into(),
            size,
            anchor: Anchor::Middle,
        };
        items.push(Item::new(format!("twin.{endpoint}.sign"), "differs-sign", shape));
    }
    items
}

#[cfg(test)]
mod tests {
    use dynamo_core::NodeId;
    use dynamo_sim::{Moment, Run, Time};

    use super::*;

    #[test]
    fn a_node_is_marked_once_for_all_its_differences() {
        let run = Run::new("setup nodes=5\nat 500ms crash n5".parse().expect("a script"));
        let differences = [Aspect::Links, Aspect::Process(NodeId(5)), Aspect::Machine(NodeId(5))];
        for micros in [400_000, 600_000] {
            let view = run.view_at(Moment::at(Time(micros)));
            let items = marks(&view, Size::default(), &differences);
            let ids: Vec<&str> = items.iter().map(|item| item.id.as_str()).collect();
            assert_eq!(ids, ["twin.n5.badge", "twin.n5.sign"]);
        }
    }
}

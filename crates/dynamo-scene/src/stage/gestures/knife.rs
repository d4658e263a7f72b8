//! A line drawn across the ring by hand: it parts the nodes into the two groups on its sides.

use dynamo_core::{ClientId, Endpoint, NodeId};
use dynamo_sim::script::Cut;
use dynamo_sim::{Command, View};

use super::lasso::marks;
use crate::layout::Size;
use crate::layout::plan::Plan;
use crate::shape::{Item, Point, Shape};

/// The shortest stroke that counts as a cut, so that a shaky click is none.
const SHORTEST: f64 = 60.0;

/// A stroke that parts the nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Knife {
    size: Size,
    from: Point,
    to: Point,
    /// The nodes on either side; the side of the first node comes first, whichever way the
    /// stroke ran.
    pub sides: [Vec<NodeId>; 2],
    /// The clients that are drawn on those sides.
    clients: [Vec<ClientId>; 2],
}

/// The cut that a stroke between two places means, if it means one: the line through both crosses
/// the ring and leaves nodes on both sides.
pub fn knife(view: &View, size: Size, from: Point, to: Point) -> Option<Knife> {
    let length = from.distance(to);
    if length < SHORTEST {
        return None;
    }
    let along = Point::new((to.x - from.x) / length, (to.y - from.y) / length);
    let side = |at: Point| (at.x - from.x) * along.y - (at.y - from.y) * along.x;
    let plan = Some(Plan::of(view, size)).filter(|plan| plan.boxes.is_none())?;
    let (left, right): (Vec<_>, Vec<_>) =
        plan.nodes.iter().partition(|(_, spot)| side(spot.at) > 0.0);
    if left.is_empty() || right.is_empty() {
        return None;
    }
    let off = side(plan.centre);
    let reach = size.width.max(size.height);
    let foot = plan.centre.shifted(-along.y * off, along.x * off);
    let names = |side: Vec<(&NodeId, _)>| side.into_iter().map(|(node, _)| *node).collect();
    let mut sides: [Vec<NodeId>; 2] = [names(left), names(right)];
    let mut clients = [Vec::new(), Vec::new()];
    for (client, place) in &plan.clients {
        clients[usize::from(side(place.usual().at) <= 0.0)].push(*client);
    }
    if sides[0] > sides[1] {
        sides.reverse();
        clients.reverse();
    }
    Some(Knife {
        size,
        from: foot.shifted(-along.x * reach, -along.y * reach),
        to: foot.shifted(along.x * reach, along.y * reach),
        sides,
        clients,
    })
}

impl Knife {
    /// The command that cuts. Each client keeps the nodes on its side of the line.
    pub fn command(&self) -> Command {
        let group = |side: usize| {
            let nodes = self.sides[side].iter().map(|node| Endpoint::Node(*node));
            nodes.chain(self.clients[side].iter().map(|it| Endpoint::Client(*it))).collect()
        };
        Command::Cut(Cut::Groups(Vec::from([group(0), group(1)])))
    }

    /// The side with fewer nodes.
    pub fn smaller(&self) -> &[NodeId] {
        let [first, second] = &self.sides;
        if first.len() <= second.len() { first } else { second }
    }

    /// The line, and marks at the nodes of the smaller side.
    pub fn preview(&self, view: &View) -> Vec<Item> {
        let smaller: Vec<Endpoint> = self.smaller().iter().copied().map(Endpoint::Node).collect();
        let mut items = marks(view, self.size, &smaller);
        let line = Shape::Line { from: self.from, to: self.to };
        items.push(Item::new("knife", "knife", line));
        items
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::CENTRE;
    use dynamo_sim::{Moment, Run, Script};

    fn view() -> View {
        let script: Script =
            "dynamo 1\nsetup nodes=5 positions=even n=3 r=2 w=2 seed=1\nuntil 1s\n"
                .parse()
                .expect("the script is well formed");
        Run::new(script).view_at(Moment::default())
    }

    #[test]
    fn a_stroke_across_the_ring_parts_the_nodes_on_both_sides() {
        let (from, to) = (CENTRE.shifted(-400.0, -150.0), CENTRE.shifted(400.0, -150.0));
        let cut = knife(&view(), Size::default(), from, to).expect("the stroke crosses the ring");
        assert_eq!(cut.sides, [[1, 2, 3, 4].map(NodeId).to_vec(), vec![NodeId(5)]]);
        let back = knife(&view(), Size::default(), to, from).expect("the stroke crosses the ring");
        assert_eq!(format!("{}", back.command()), "cut n1 n2 n3 n4 from n5 c1");
    }

    #[test]
    fn a_stroke_parts_nodes_inside_the_ring_and_takes_the_client_along() {
        let view = Run::new("dynamo 1\nsetup nodes=5\n".parse().expect("a valid script"))
            .view_at(Moment::default());
        let cut = knife(&view, Size::default(), CENTRE, CENTRE.shifted(200.0, 0.0))
            .expect("the stroke crosses the ring");
        assert_eq!(format!("{}", cut.command()), "cut n1 n4 n5 c1 from n2 n3");
    }

    #[test]
    fn a_stroke_beside_the_ring_or_a_short_one_cuts_nothing() {
        let above = CENTRE.shifted(0.0, -380.0);
        assert_eq!(knife(&view(), Size::default(), above, above.shifted(200.0, 0.0)), None);
        assert_eq!(knife(&view(), Size::default(), CENTRE, CENTRE.shifted(20.0, 0.0)), None);
    }
}

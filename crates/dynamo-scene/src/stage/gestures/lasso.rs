//! A line drawn around some of those on the stage by hand: it cuts them off from the other nodes.

use dynamo_core::Endpoint;
use dynamo_sim::script::Cut;
use dynamo_sim::{Command, View};

use crate::layout::Size;
use crate::layout::area::contains;
use crate::layout::plan::Plan;
use crate::shape::{Item, Point, Shape, place};

/// The shortest stroke that can go around anybody.
const SHORTEST: f64 = 150.0;
/// A stroke goes around if its ends are closer together than this part of its length. Those of half
/// a circle are 0.64 of it apart.
const CLOSED: f64 = 0.42;
/// How far a mark stands off.
const OFF: f64 = 5.0;

/// Which messages of those who are cut off stop.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stops {
    /// All.
    #[default]
    Both,
    /// The messages that they send.
    Sent,
    /// The messages that are sent to them.
    Received,
}

/// Why nothing is cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoCut {
    /// There is nobody to be cut off.
    #[error("no node or client is selected; select at least one")]
    Nobody,
    /// There is no node to be cut off from.
    #[error("every node is selected; leave at least one on the other side")]
    Everybody,
}

/// Cuts some off from all other nodes. A client that is not named reaches everybody.
pub fn cut_off(view: &View, these: &[Endpoint], stops: Stops) -> Result<Command, NoCut> {
    let nodes = view.nodes.keys().map(|node| Endpoint::Node(*node));
    let others: Vec<Endpoint> = nodes.filter(|node| !these.contains(node)).collect();
    let these = these.to_vec();
    if these.is_empty() {
        return Err(NoCut::Nobody);
    }
    if others.is_empty() {
        return Err(NoCut::Everybody);
    }
    Ok(Command::Cut(match stops {
        Stops::Both => Cut::Groups(Vec::from([others, these])),
        Stops::Sent => Cut::OneWay(these, others),
        Stops::Received => Cut::OneWay(others, these),
    }))
}

/// A stroke that goes around.
#[derive(Clone, Debug, PartialEq)]
pub struct Lasso {
    size: Size,
    line: Vec<Point>,
    /// Who is inside: nodes, then clients, in the order of their names.
    pub inside: Vec<Endpoint>,
}

/// What a stroke goes around, if it comes back to where it began.
pub fn lasso(view: &View, size: Size, line: &[Point]) -> Option<Lasso> {
    let (first, last) = (line.first()?, line.last()?);
    let length: f64 = line.windows(2).map(|two| two[0].distance(two[1])).sum();
    if length < SHORTEST || first.distance(*last) > length * CLOSED {
        return None;
    }
    let plan = Some(Plan::of(view, size)).filter(|plan| plan.boxes.is_none())?;
    let nodes = plan.nodes.iter().map(|(node, spot)| (Endpoint::Node(*node), spot.at));
    let clients =
        plan.clients.iter().map(|(client, it)| (Endpoint::Client(*client), it.usual().at));
    let is_inside = |(_, at): &(Endpoint, Point)| contains(line, *at);
    let inside = nodes.chain(clients).filter(is_inside).map(|(endpoint, _)| endpoint).collect();
    Some(Lasso { size, line: line.to_vec(), inside })
}

impl Lasso {
    /// The line, and marks at whoever is inside.
    pub fn preview(&self, view: &View) -> Vec<Item> {
        let is_cut = cut_off(view, &self.inside, Stops::Both).is_ok();
        let class = if is_cut { "lasso" } else { "lasso idle" };
        let places: Vec<String> = self.line.iter().map(|point| place(*point)).collect();
        let line = Shape::Path { d: format!("M{}Z", places.join("L")) };
        let mut items = marks(view, self.size, &self.inside);
        items.push(Item::new("lasso", class, line));
        items
    }
}

/// A mark at each of some.
pub fn marks(view: &View, size: Size, these: &[Endpoint]) -> Vec<Item> {
    if these.is_empty() {
        return Vec::new();
    }
    let plan = Plan::of(view, size);
    let mark = |endpoint: &Endpoint| {
        let shape = plan.port(*endpoint)?.grown(OFF).shape(16.0);
        Some(Item::new(format!("mark.{endpoint}"), "knife-side", shape))
    };
    these.iter().filter_map(mark).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use dynamo_core::{ClientId, NodeId};
    use dynamo_sim::{Moment, Run, Script, Time};

    use crate::layout::{CENTRE, Layout};

    fn view() -> View {
        let text = "dynamo 1\nsetup nodes=5 positions=even n=3 r=2 w=2 seed=1\nat 0s c1 get cart\nuntil 1s\n";
        let script: Script = text.parse().expect("the script is well formed");
        Run::new(script).view_at(Moment::end_of(Time(500_000)))
    }

    /// A circle by hand, or the part of one.
    fn round(centre: Point, radius: f64, turns: f64) -> Vec<Point> {
        let at = |step: i32| f64::from(step) / 40.0 * turns * std::f64::consts::TAU;
        let on = |angle: f64| centre.shifted(radius * libm::cos(angle), radius * libm::sin(angle));
        (0..=40).map(|step| on(at(step))).collect()
    }

    fn place_of(node: u16) -> Point {
        Layout::of(&view()).nodes[&NodeId(node)].at
    }

    fn command(line: &[Point], stops: Stops) -> Result<String, NoCut> {
        let around = lasso(&view(), Size::default(), line).expect("it goes around");
        cut_off(&view(), &around.inside, stops).map(|command| command.to_string())
    }

    #[test]
    fn a_line_around_nodes_cuts_them_off_both_ways_or_one_way() {
        let (third, fourth) = (place_of(3), place_of(4));
        let middle = Point::new((third.x + fourth.x) / 2.0, (third.y + fourth.y) / 2.0);
        let line = round(middle, third.distance(fourth) / 2.0 + 40.0, 1.0);
        assert_eq!(command(&line, Stops::Both).as_deref(), Ok("cut n1 n2 n5 from n3 n4"));
        assert_eq!(command(&line, Stops::Sent).as_deref(), Ok("cut n3 n4 to n1 n2 n5"));
        assert_eq!(command(&line, Stops::Received).as_deref(), Ok("cut n1 n2 n5 to n3 n4"));
        // Whoever draws does not meet the beginning to the point, nor always clockwise.
        let mut open = round(middle, third.distance(fourth) / 2.0 + 40.0, 0.9);
        open.reverse();
        assert_eq!(command(&open, Stops::Both).as_deref(), Ok("cut n1 n2 n5 from n3 n4"));
    }

    #[test]
    fn a_client_can_be_cut_off_too() {
        let client = Layout::of(&view()).clients[&ClientId(1)];
        let line = round(client, 60.0, 1.0);
        assert_eq!(command(&line, Stops::Both).as_deref(), Ok("cut n1 n2 n3 n4 n5 from c1"));
    }

    #[test]
    fn a_line_around_nobody_or_around_all_nodes_cuts_nothing() {
        assert_eq!(command(&round(CENTRE, 60.0, 1.0), Stops::Both), Err(NoCut::Nobody));
        assert_eq!(command(&round(CENTRE, 330.0, 1.0), Stops::Both), Err(NoCut::Everybody));
        let around =
            lasso(&view(), Size::default(), &round(CENTRE, 60.0, 1.0)).expect("it goes around");
        assert_eq!(around.preview(&view()).len(), 1);
    }

    #[test]
    fn a_line_that_does_not_come_back_or_is_short_goes_around_nobody() {
        assert_eq!(lasso(&view(), Size::default(), &round(CENTRE, 200.0, 0.5)), None);
        assert_eq!(lasso(&view(), Size::default(), &round(CENTRE, 20.0, 1.0)), None);
        assert_eq!(
            lasso(
                &view(),
                Size::default(),
                &[
                    crate::layout::around(CENTRE, 0.0, 300.0),
                    crate::layout::around(CENTRE, 3.0, 300.0)
                ]
            ),
            None
        );
        assert_eq!(lasso(&view(), Size::default(), &[]), None);
    }

    #[test]
    fn whoever_is_inside_is_marked() {
        let line = round(place_of(1), 60.0, 1.0);
        let items =
            lasso(&view(), Size::default(), &line).expect("it goes around").preview(&view());
        let ids: Vec<String> = items.iter().map(|item| item.id.to_string()).collect();
        assert_eq!(ids, ["mark.n1", "lasso"]);
        assert_eq!(items[1].class, "lasso");
    }
}

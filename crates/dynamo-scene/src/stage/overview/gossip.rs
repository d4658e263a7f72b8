//! What Gossip draws: who told whom of a membership change, or what each node believes about one
//! of them and why (4.8).

use dynamo_analysis::condition::members::Standing;
use dynamo_analysis::overview::{Belief, GossipHop, Reason, Rumour, Telling};
use dynamo_core::{Endpoint, Message, NodeId};
use dynamo_explain::phrases::members::standing;
use dynamo_explain::phrases::overview::{hops_caption, news};
use dynamo_explain::phrases::{length, tooltips};
use dynamo_sim::view::NodeView;

use super::arrows::Arrow;
use crate::layout::area::Area;
use crate::shape::{Item, Point, Shape};
use crate::stage::messages::flight::part;
use crate::stage::parts::room::{Room, edges};
use crate::stage::parts::scene::Scene;
use crate::stage::ring::partition::barrier;
use crate::stage::tiles::content::{Content, Note, State, Style};
use crate::stage::tiles::nodes;
use crate::text::{SMALLEST, centred, text_width};

/// With more informed nodes than this, times would hide the arrows.
const MOST_TIMED: usize = 8;
/// The part of its way at which a lost message ends, unless a partition stops it.
const LOST: f64 = 0.8;

/// The tile of a node: what it knows or believes.
pub(in crate::stage) fn content(
    scene: &Scene<'_>,
    rumour: &Rumour,
    node: NodeId,
    state: &NodeView,
) -> Content {
    let mut tile = nodes::card(scene, node, state);
    let note = |text: &str| Note::new("state", Style::Remark, text);
    let (class, note) = match rumour {
        Rumour::Nothing => ("", note("running")),
        _ if !rumour.includes(node)
            && let Some(standing) = standing(scene.view, node) =>
        {
            let has_left = Standing::of(scene.view, node) == Standing::Left;
            (" unaware", note(standing).or(if has_left { "left" } else { standing }).or("–"))
        }
        Rumour::Change(_, tellings, _) => match tellings.iter().find(|it| it.node == node) {
            Some(Telling { from: None, .. }) => (" knows", note("started it").or("first")),
            // A node that has left has no tile from which an arrow could start.
            Some(Telling { from: Some(from), .. }) if !scene.view.nodes.contains_key(from) => {
                let source = scene.view.name(*from);
                (
                    " knows",
                    note(&format!("via {source} (left)")).or(format!("via {source}")).or("knows"),
                )
            }
            Some(_) => (" knows", note("knows")),
            None => (" unaware", note("not yet")),
        },
        Rumour::Health(about, _) if *about == node => (" subject", note("is running").or("up")),
        Rumour::Health(about, _) => {
            let is_down = is_informed(rumour, node);
            let word = if is_down { "down" } else { "up" };
            let name = scene.view.name(*about);
            tile.roles.extend(state.is_up().then(|| Note::new("role", Style::Role, "thinks")));
            let note = note(&format!("{name} is {word}")).or(format!("{name} {word}")).or(word);
            (if is_down { " suspects" } else { "" }, note)
        }
    };
    if state.is_up() {
        if is_informed(rumour, node) {
            tile.state = State::Highlighted;
        }
        let verb = if tile.roles.is_empty() { "" } else { "thinks " };
        tile.summary = format!("{verb}{}", note.texts[0]);
    }
    tile.class += class;
    tile.notes.push(note);
    tile
}

/// Whether a node knows of the change, or suspects the node that a rumour is about.
fn is_informed(rumour: &Rumour, node: NodeId) -> bool {
    match rumour {
        Rumour::Nothing => false,
        Rumour::Change(_, tellings, _) => tellings.iter().any(|it| it.node == node),
        Rumour::Health(about, beliefs) => {
            *about != node && beliefs.iter().any(|it| it.by == node && it.is_down)
        }
    }
}

/// The messages that have changed what a node knows or believes.
pub(in crate::stage) fn arrows(scene: &Scene<'_>, rumour: &Rumour) -> Vec<Arrow> {
    let arrow = |from, to, kind, texts: Vec<String>, title, message| Arrow {
        from,
        to,
        kind,
        tint: None,
        texts,
        title,
        lost_at: None,
        message,
    };
    match rumour {
        Rumour::Nothing => Vec::new(),
        Rumour::Change(_, tellings, hops) => {
            let told = |it: &Telling| {
                let (from, after) = (it.from?, length(it.after));
                let title = tooltips::told(scene.view, from, it.node, it.after);
                let texts =
                    (scene.plan.detail.has_body() && tellings.len() <= MOST_TIMED).then_some(after);
                Some(arrow(from, it.node, "told", texts.into_iter().collect(), title, it.message))
            };
            let blocked =
                hops.iter().filter(|hop| !hop.is_in_flight(scene.view.moment)).map(|hop| {
                    let title = hops_caption(scene.view, &[*hop]);
                    let arrow =
                        arrow(hop.from, hop.to, "blocked", Vec::new(), title, Some(hop.message));
                    Arrow { lost_at: Some(lost_at(scene, hop)), ..arrow }
                });
            tellings.iter().filter_map(told).chain(blocked).collect()
        }
        Rumour::Health(about, beliefs) => {
            let evidence = |&Belief { by, reason, message, .. }: &Belief| match reason {
                Reason::None => None,
                Reason::Reply => {
                    let title = tooltips::replied(scene.view, *about, by);
                    Some(arrow(*about, by, "reply", ["replied".into()].into(), title, message))
                }
                Reason::Timeout(waited) => {
                    let long = waited.map(|it| format!("no reply in {}", length(it)));
                    let texts: Vec<String> = long.into_iter().chain(["no reply".into()]).collect();
                    let title = tooltips::no_reply(scene.view, by, *about, waited);
                    let arrow = arrow(by, *about, "timeout", texts, title, message);
                    Some(Arrow { lost_at: Some(LOST), ..arrow })
                }
            };
            beliefs.iter().filter_map(evidence).collect()
        }
    }
}

/// The part of its way that a lost hop travels.
fn lost_at(scene: &Scene<'_>, hop: &GossipHop) -> f64 {
    let (from, to) = (hop.from.into(), hop.to.into());
    scene.plan.way(from, to).and_then(|way| barrier(scene, from, to, &way)).unwrap_or(LOST)
}

/// Draws the change and how many know it, outside the ring if there is room. It never covers an arrow.
pub(in crate::stage) fn paint_count(
    scene: &Scene<'_>,
    rumour: &Rumour,
    arrows: &[Arrow],
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let Rumour::Change(spread, ..) = rumour else { return };
    let plan = scene.plan;
    let known = spread.informed.len();
    let count = format!("{known} of {} know", known + spread.uninformed.len());
    let news = format!("“{}”", news(scene.view, &spread.change));
    let is_crossed = |area: &Area| {
        let mut ways = arrows.iter().filter_map(|it| plan.way(it.from.into(), it.to.into()));
        ways.any(|way| (0..=16).any(|step| area.distance(way.at(f64::from(step) / 16.0)) < 8.0))
    };
    let mut place = |headline: Headline<'_>| {
        let size = headline.size();
        // A corner stays free as arrows appear, so the count does not jump.
        let margin = headline.small - 8.0;
        let outside =
            [Area::from_corner(margin, margin, size)].into_iter().chain(edges(plan, size));
        let middle =
            [0.0, -1.0, 1.0].map(|it| Area::new(plan.centre.shifted(0.0, it * size.1), size));
        let area = room.take_clear(outside.chain(middle).filter(|it| !is_crossed(it)));
        area.inspect(|area| headline.paint(*area, items)).is_some()
    };
    let (start, end) = halves(&news);
    let large = Headline { news: &[&news], count: Some(&count), small: 14.0, large: 24.0 };
    let small = Headline { small: SMALLEST, large: 15.0, ..large };
    let wrapped = Headline { news: &[start, end], ..small };
    if ![large, small, wrapped].into_iter().any(&mut place) {
        // No corner has room for both, so each takes one of its own.
        place(Headline { news: &[], ..small });
        place(Headline { count: None, ..wrapped });
    }
}

/// A text before and after the space that is nearest to its middle.
fn halves(text: &str) -> (&str, &str) {
    let spaces = text.match_indices(' ').map(|(at, _)| at);
    match spaces.min_by_key(|at| at.abs_diff(text.len() / 2)) {
        Some(at) => (&text[..at], &text[at + 1..]),
        None => (text, ""),
    }
}

/// The lines of the news in `small` type, above the count in `large` type.
#[derive(Clone, Copy)]
struct Headline<'a> {
    news: &'a [&'a str],
    count: Option<&'a str>,
    small: f64,
    large: f64,
}

impl Headline<'_> {
    /// The space around each line.
    const LEADING: f64 = 4.0;

    fn size(&self) -> (f64, f64) {
        let mut width = 0.0_f64;
        let mut height = 0.0;
        for line in self.news {
            width = width.max(text_width(line, self.small * 0.9));
            height += self.small + Self::LEADING;
        }
        if let Some(count) = self.count {
            width = width.max(text_width(count, self.large));
            height += self.large + Self::LEADING;
        }
        (width, height)
    }

    fn paint(&self, area: Area, items: &mut Vec<Item>) {
        let mut top = area.top();
        let mut next_line = |text: &str, font: f64| {
            let height = font + Self::LEADING;
            top += height;
            centred(Point::new(area.at.x, top - height / 2.0), text.into(), font)
        };
        for (id, text) in ["gossip.news", "gossip.news.end"].into_iter().zip(self.news) {
            items.push(Item::new(id, "note plain message-name", next_line(text, self.small)));
        }
        if let Some(count) = self.count {
            let shape = next_line(count, self.large);
            items.push(Item::new("gossip.count", "headline message-name", shape));
        }
    }
}

/// Draws the messages that bear on the subject: gossip, or those to and from the node.
pub(in crate::stage) fn paint_messages(scene: &Scene<'_>, rumour: &Rumour, items: &mut Vec<Item>) {
    // Gossip goes on for ever, and says nothing once all nodes know.
    if matches!(rumour, Rumour::Change(spread, ..) if spread.uninformed.is_empty()) {
        return;
    }
    let (hops, radius) = match rumour {
        // Gossip without news must not distract from a hop.
        Rumour::Change(.., hops) => (&hops[..], 3.5),
        _ => (&[][..], 7.0),
    };
    for hop in hops.iter().filter(|hop| hop.is_in_flight(scene.view.moment)) {
        paint_hop(scene, hop, items);
    }
    let mut d = String::new();
    // What waits at a paused node is no longer on its way.
    let is_paused = |to| matches!(to, Endpoint::Node(it) if scene.view.nodes.get(&it).is_some_and(|it| it.machine.paused));
    for (sent, flight) in scene.view.flights.iter().filter(|(_, flight)| !is_paused(flight.name.to))
    {
        let (from, to) = (flight.name.from, flight.name.to);
        let is_relevant = match rumour {
            Rumour::Health(about, _) => [from, to].contains(&(*about).into()),
            _ if hops.iter().any(|hop| hop.message == *sent) => false,
            _ => matches!(*flight.message, Message::Gossip(_) | Message::History(_)),
        };
        let Some(way) = is_relevant.then(|| scene.plan.way(from, to)).flatten() else { continue };
        let end = barrier(scene, from, to, &way).unwrap_or(1.0);
        d += &Shape::Circle { at: way.at(part(flight, scene.view.moment.time) * end), radius }
            .path();
    }
    items.push(Item::new("gossip.messages", "bead flying current strong", Shape::Path { d }));
}

/// Draws the news on its way, and behind it the line that becomes its arrow.
fn paint_hop(scene: &Scene<'_>, hop: &GossipHop, items: &mut Vec<Item>) {
    let Some(way) = scene.plan.way(hop.from.into(), hop.to.into()) else { return };
    let [elapsed, whole] = [scene.view.moment, hop.end]
        .map(|until| until.time.since(hop.start.time).as_micros().max(1) as f64);
    let reached = elapsed / whole * if hop.is_lost { lost_at(scene, hop) } else { 1.0 };
    let id = format!("hop.{}", hop.message.0);
    let radius = if scene.plan.detail.has_body() { 9.0 } else { 6.0 };
    items.push(Item::new(&id, "arrow hop", Shape::Path { d: way.line(reached) }));
    items.push(Item::new(
        id + ".news",
        "bead flying current strong",
        Shape::Circle { at: way.at(reached), radius },
    ));
}

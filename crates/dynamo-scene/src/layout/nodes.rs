//! The ring and its nodes, in the most detail that fits.
//!
//! With one token each, nodes sit on the ring at their tokens (4.2). If tokens are too close for
//! that, all nodes move inside, keep their order and point to their tokens: shifted along the ring,
//! a node could appear on the wrong side of a key. With virtual nodes they are always inside.
//!
//! All keys keeps the outside of the ring for its spokes, so its nodes are always inside. Gossip does
//! not depend on tokens, so its nodes are evenly spaced on the ring.
//!
//! Each node gets a sector of its own, so a straight line from the centre separates any two.

use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::collections::map;
use dynamo_core::{NodeId, Ring, Strategy};
use dynamo_sim::View;

use super::detail::Detail;
use super::{BAND, CENTRE, MARGIN, Size, angle_of, spread_around};
use crate::network;
use crate::overview::Mode;
use crate::shape::Point;

/// The least distance between two nodes that show more than a name.
const GAP: f64 = 6.0;
/// How far a node on the ring may be from its token, which it then still covers.
const SHIFT: f64 = 12.0;
/// The room outside a ring of single tokens, for the key's marker.
const RIM: f64 = 12.0;

/// From this width on, tiles on the ring may grow wider without making the ring smaller.
const WIDE_STAGE: f64 = 890.0;

/// How far the round corner of a client may reach into that room.
pub(super) const OVERLAP: f64 = 10.0;

/// How the ring is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Form {
    /// Nodes cover their tokens.
    OnRing,
    /// Nodes are inside and point to their tokens.
    Pointing,
    /// Nodes are inside, and ranges have their owners' colours.
    Virtual,
}

pub(super) struct Nodes {
    pub form: Form,
    pub detail: Detail,
    pub centre: Point,
    /// The radius of the ring, half its width, and the room that is kept free outside it.
    pub band: f64,
    pub half: f64,
    pub rim: f64,
    pub orbit: f64,
    /// The nodes clockwise.
    pub seats: Vec<Seat>,
}

#[derive(Clone, Copy)]
pub(super) struct Seat {
    pub node: NodeId,
    /// The angle of its token, if it has only one.
    pub token: f64,
    /// It ascends from seat to seat, and may be outside the first turn.
    pub angle: f64,
    pub orbit: f64,
}

pub(super) fn place(view: &View, size: Size) -> Nodes {
    use Detail::{Compact, Large, Letters, Mini, Name, Number, Small};
    let has_tokens = has_single_tokens(&view.ring);
    let mut wanted = if has_tokens { by_token(view) } else { evenly(view) };
    let inside = if has_tokens { Form::Pointing } else { Form::Virtual };
    let forms = match size.mode {
        Mode::Key if has_tokens => &[Form::OnRing, inside][..],
        Mode::Key | Mode::Keys => &[inside],
        Mode::Gossip => &[Form::OnRing],
    };
    let inside = forms[forms.len() - 1];
    if size.mode == Mode::Gossip {
        let (count, skipped) = (wanted.len() as f64, f64::from(wanted[0].0 > 0.0));
        for (index, seat) in wanted.iter_mut().enumerate() {
            seat.0 = TAU * (index as f64 + skipped) / count;
        }
    }
    // Values matter more than a seat on the ring, and that matters more than large type.
    let levels = [&[Large, Small, Compact][..], &[Letters], &[Mini], &[Name], &[Number]];
    for details in levels.into_iter().skip(usize::from(size.mode != Mode::Key)) {
        for &form in forms {
            let mut attempts = details.iter().map(|detail| attempt(&wanted, size, *detail, form));
            if let Some((nodes, _)) = attempts.find(|(_, fits)| *fits) {
                return widened(nodes, &wanted, size);
            }
        }
    }
    let (mut nodes, _) = attempt(&wanted, size, Number, inside);
    let step = 2.0 * Number.reach();
    // Alternating between two circles nearly doubles the room.
    if TAU * (nodes.orbit - step) >= step * wanted.len() as f64 / 2.0 {
        nodes.seats.iter_mut().skip(1).step_by(2).for_each(|seat| seat.orbit -= step);
        return nodes;
    }
    attempt(&wanted, size, Detail::Dot, inside).0
}

/// The same layout with tiles that can grow, if a large stage has room for them.
fn widened(nodes: Nodes, wanted: &[(f64, NodeId)], size: Size) -> Nodes {
    if size.width < WIDE_STAGE || nodes.form != Form::OnRing || size == Size::default() {
        return nodes;
    }
    let detail = match nodes.detail {
        Detail::Large => Detail::WideLarge,
        Detail::Small => Detail::WideSmall,
        _ => return nodes,
    };
    let (wide, fits) = attempt(wanted, size, detail, nodes.form);
    if fits { wide } else { nodes }
}

/// The layout in one level of detail, and whether it fits.
fn attempt(wanted: &[(f64, NodeId)], size: Size, detail: Detail, form: Form) -> (Nodes, bool) {
    let is_small = size.width.min(size.height) < 460.0;
    let (half, rim) = match (form, is_small) {
        _ if size.mode == Mode::Keys => {
            (if is_small { 4.5 } else { 7.0 }, (size.width.min(size.height) * 0.135).min(72.0))
        }
        (Form::Virtual, true) => (9.0, 29.0),
        (Form::Virtual, false) => (12.0, 36.0),
        (_, true) => (3.0, RIM),
        (_, false) => (4.0, RIM),
    };
    let tokens: Vec<f64> = wanted.iter().map(|it| it.0).collect();
    let on_ring = if form == Form::OnRing { &tokens[..] } else { &[] };
    let (centre, band) = ring(size, detail, on_ring, rim);
    let orbit = match form {
        Form::OnRing => band,
        _ if size.mode == Mode::Keys => {
            band - half - if is_small { 1.0 } else { 10.0 } - detail.reach()
        }
        Form::Pointing => band - 16.0 - detail.reach(),
        Form::Virtual => band - half - 3.0 - detail.reach(),
    }
    .max(1.0);
    let reach = detail.reach() + if detail.has_body() { GAP / 2.0 } else { 0.5 };
    let sector = 2.0 * libm::asin((reach / orbit).min(1.0));
    // An arrow between two neighbours needs room, too.
    let roomy = (1.35 * sector).min(TAU / tokens.len() as f64).max(sector);
    let angles = spread_around(&tokens, if size.mode == Mode::Keys { roomy } else { sector });
    let is_near = |(angle, token): (&f64, &f64)| {
        (angle - token).abs() * band <= SHIFT.min(detail.reach() / 3.0)
    };
    let seat = |(&(token, node), angle): (_, &f64)| Seat { node, token, angle: *angle, orbit };
    let seats: Vec<Seat> = wanted.iter().zip(&angles).map(seat).collect();
    // The inside of the ring has to stay free for messages.
    let least = match size.mode {
        Mode::Key if detail <= Detail::Large && form == Form::OnRing => 2.25,
        Mode::Key => 1.7,
        Mode::Keys | Mode::Gossip => 2.2,
    };
    let is_shown = |angle: &f64| {
        let at = super::around(centre, *angle, orbit);
        size.area().holds(&super::Area::new(at, detail.size()))
    };
    // Gossip prefers smaller cards to arrows that are too short to be seen.
    let spacing = if size.mode == Mode::Gossip && detail == Detail::Letters { 1.2 } else { 1.0 };
    let fits = orbit >= least * detail.reach()
        && sector * spacing * seats.len() as f64 <= TAU
        && (form != Form::OnRing
            || angles.iter().zip(&tokens).all(is_near) && angles.iter().all(is_shown));
    (Nodes { form, detail, centre, band, half, rim, orbit, seats }, fits)
}

/// The largest ring that has room for nodes at these angles, and for a client in each upper corner.
fn ring(size: Size, detail: Detail, angles: &[f64], rim: f64) -> (Point, f64) {
    if size == Size::default() {
        return (CENTRE, BAND);
    }
    let (width, height) = detail.size();
    let most = |of: &dyn Fn(f64) -> f64| angles.iter().map(|it| of(*it)).fold(0.0, f64::max);
    let (side, up, down) =
        (most(&|it| libm::sin(it).abs()), most(&libm::cos), most(&|it| -libm::cos(it)));
    let extent =
        |radius: f64, share: f64, tile: f64| (radius + rim).max(radius * share + tile / 2.0);
    // Clients show values even where the nodes cannot.
    let has_room = size.width.min(size.height) >= 340.0 && size.width.max(size.height) >= 400.0;
    let client =
        if has_room && !detail.has_values() { Detail::Small.size() } else { (width, height) };
    let client = if size.mode == Mode::Key { client } else { (0.0, 0.0) };
    let mut radius = (size.width.min(size.height) / 2.0 - rim).max(16.0);
    loop {
        let (above, below) = (extent(radius, up, height), extent(radius, down, height));
        let spare = size.height - 2.0 * MARGIN - above - below;
        let is_inside =
            spare >= 0.0 && extent(radius, side, width) <= size.width / 2.0 - MARGIN + 1.0;
        // The ring moves down where the clients need the room.
        for share in [0.5, 0.75, 1.0] {
            let centre = Point::new(size.width / 2.0, MARGIN + above + spare.max(0.0) * share);
            let corner =
                Point::new((MARGIN + client.0).min(centre.x), (MARGIN + client.1).min(centre.y));
            if is_inside && corner.distance(centre) >= radius + rim - OVERLAP || radius <= 16.0 {
                return (centre, radius);
            }
        }
        radius -= 2.0;
    }
}

/// Whether every member has one token and the ranges end at the tokens.
fn has_single_tokens(ring: &Ring) -> bool {
    ring.strategy() == Strategy::RandomRanges { tokens: 1 }
        && ring.members().iter().all(|member| member.weight == 1)
}

fn ascending(nodes: impl Iterator<Item = (f64, NodeId)>) -> Vec<(f64, NodeId)> {
    let all = map(nodes.map(|(angle, node)| ((angle.to_bits(), node), ())));
    all.keys().map(|(angle, node)| (f64::from_bits(*angle), *node)).collect()
}

/// The nodes at the tokens that they have, will have or had.
fn by_token(view: &View) -> Vec<(f64, NodeId)> {
    let token = |node: NodeId| {
        let on = |ring: &Ring| ring.marks_of(node).next();
        let joining = || on(&view.newest().pending.as_ref()?.next);
        // Not by what the node knows, or it would move when it restarts and hears of later changes.
        let founding = || on(Some(&view.founding.ring).filter(|it| has_single_tokens(it))?);
        let former = || on(view.newest().previous_ring()).or_else(founding);
        let expected = || on(&view.ring.with_member(node.into()).ok()?);
        on(&view.ring).or_else(joining).or_else(former).or_else(expected).map_or(0.0, angle_of)
    };
    ascending(view.nodes.keys().map(|node| (token(*node), *node)))
}

/// The nodes zone by zone at equal distances, with the last at the top as with `positions=even`.
fn evenly(view: &View) -> Vec<(f64, NodeId)> {
    // Until the members have recorded a new node, it counts as part of the last zone.
    let last = view.ring.members().iter().map(|member| &member.zone).max();
    let by_zone =
        map(view.nodes.keys().map(|node| ((network::zone(view, *node).or(last), *node), ())));
    let angle = |index: usize| TAU * (index + 1) as f64 / by_zone.len() as f64;
    by_zone.keys().enumerate().map(|(index, (_, node))| (angle(index), *node)).collect()
}

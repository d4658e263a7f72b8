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

use std::f64::consts::TAU;

use dynamo_analysis::network;
use dynamo_analysis::overview::Mode;
use dynamo_core::{NodeId, Ring, Strategy};
use dynamo_sim::View;

use super::area::Area;
use super::detail::Detail;
use super::{BAND, CENTRE, MARGIN, Size, angle_of, around, spread_around};
use crate::shape::Point;

/// The least distance between two cards that show more than a name.
const GAP: f64 = 6.0;
/// How far a node on the ring may be from its token, which it then still covers.
const SHIFT: f64 = 12.0;
/// How far a narrow tile on the ring may be from its token. Any key between the two is drawn on the
/// token's side.
const NARROW_SHIFT: f64 = 18.0;
/// The distance along the ring that two narrow tiles need.
const NARROW_PITCH: f64 = 102.0;
/// A larger cluster needs the room of a narrow tile for its roles.
const MOST_NARROW: usize = 6;
/// The room outside a ring of single tokens, for the key's marker.
const RIM: f64 = 12.0;

/// The width that is kept for the line with the key, and the most that it takes.
const LINE: (f64, f64) = (290.0, 560.0);

/// How near to a ring the round corner of a client may come. A wide rim is for the ranks of a walk.
pub(super) fn margin(rim: f64) -> f64 {
    if rim > RIM { rim } else { 2.0 }
}

/// How the ring is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Form {
    /// Nodes cover their tokens.
    OnRing,
    /// Nodes are inside and point to their tokens.
    Pointing,
    /// Nodes are inside, and ranges have their owners' colours.
    Virtual,
    /// Not at all: nodes stand in the boxes of their data centres.
    Boxes,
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
    pub line: Option<Area>,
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

/// The nodes clockwise, each at the angle where it belongs.
pub(super) fn wanted(view: &View) -> Vec<(f64, NodeId)> {
    if has_single_tokens(&view.ring) { by_token(view) } else { evenly(view) }
}

pub(super) fn place(view: &View, size: Size) -> Nodes {
    use Detail::{Compact, Large, Letters, Mini, Name, Narrow, Number, Small, Tiny};
    let has_tokens = has_single_tokens(&view.ring);
    let mut wanted = wanted(view);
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
    let levels =
        [&[Large, Small, Compact][..], &[Narrow], &[Letters], &[Mini], &[Tiny], &[Name], &[Number]];
    let is_offered = |details: &&[Detail]| match details[0] {
        Large | Tiny => size.mode == Mode::Key,
        Narrow => size.mode == Mode::Key && has_tokens && wanted.len() <= MOST_NARROW,
        _ => true,
    };
    for details in levels.into_iter().filter(is_offered) {
        for &form in forms {
            let mut attempts = details.iter().map(|detail| attempt(&wanted, size, *detail, form));
            if let Some((nodes, _)) = attempts.find(|(_, fits)| *fits) {
                return nodes;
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

/// The layout in one level of detail, and whether it fits.
pub(super) fn attempt(
    wanted: &[(f64, NodeId)],
    size: Size,
    detail: Detail,
    form: Form,
) -> (Nodes, bool) {
    let is_small = size.width.min(size.height) < 460.0;
    let (half, rim) = match (form, is_small) {
        _ if size.mode == Mode::Keys => {
            (if is_small { 4.5 } else { 7.0 }, (size.width.min(size.height) * 0.135).min(72.0))
        }
        (Form::Virtual, true) => (9.0, 29.0),
        (Form::Virtual, false) => (12.0, 36.0),
        (_, true) => (3.0, RIM - 2.0),
        (_, false) => (4.0, RIM),
    };
    let exact: Vec<f64> = wanted.iter().map(|it| it.0).collect();
    let (tokens, shift) = match (detail, form) {
        (Detail::Narrow, Form::OnRing) => (moved_apart(&exact, size, rim), NARROW_SHIFT),
        _ => (exact.clone(), SHIFT.min(detail.reach() / 3.0)),
    };
    let on_ring = if form == Form::OnRing { &tokens[..] } else { &[] };
    let (centre, band, line) = ring(size, detail, on_ring, rim);
    let overhang = ((detail.with_footer().1 - detail.size().1) / 2.0).max(2.0);
    let orbit = match form {
        Form::OnRing | Form::Boxes => band,
        _ if size.mode == Mode::Keys => {
            band - half - if is_small { 1.0 } else { 10.0 } - detail.reach()
        }
        Form::Pointing if !detail.has_body() => band - 10.0 - detail.reach(),
        Form::Pointing => band - 12.0 - overhang - detail.reach(),
        Form::Virtual => band - half - 1.0 - overhang - detail.reach(),
    }
    .max(1.0);
    let has_gates = size.mode == Mode::Key && detail.has_body();
    let gap = match detail.has_body() {
        _ if has_gates => detail.gate() + overhang,
        true => GAP,
        false => 1.0,
    };
    let reach = detail.reach() + gap / 2.0;
    let sector = 2.0 * libm::asin((reach / orbit).min(1.0));
    // An arrow between two neighbours needs room, too.
    let roomy = (1.35 * sector).min(TAU / tokens.len() as f64).max(sector);
    let angles = match size.mode {
        Mode::Key if has_gates && leave_gates(&tokens, orbit, detail) => tokens.clone(),
        Mode::Keys => spread_around(&tokens, roomy),
        _ => spread_around(&tokens, sector),
    };
    let is_near = |(angle, token): (&f64, &f64)| (angle - token).abs() * band <= shift;
    let seat = |(&(token, node), angle): (_, &f64)| Seat { node, token, angle: *angle, orbit };
    let seats: Vec<Seat> = wanted.iter().zip(&angles).map(seat).collect();
    // The inside of the ring has to stay free for messages.
    let least = match size.mode {
        Mode::Key => 1.7,
        Mode::Keys | Mode::Gossip => 2.2,
    };
    let is_shown = |angle: &f64| {
        let seat = Area::new(around(centre, *angle, orbit), tile(size, detail));
        size.area().holds(&seat) && line.is_none_or(|line| !line.overlaps(&seat))
    };
    // Gossip prefers smaller cards to arrows that are too short to be seen.
    let spacing = if size.mode == Mode::Gossip && detail == Detail::Letters { 1.2 } else { 1.0 };
    let fits = orbit >= least * detail.reach()
        && (sector * spacing * seats.len() as f64 <= TAU
            || has_gates && leave_gates(&angles, orbit, detail))
        && (form != Form::OnRing
            || angles.iter().zip(&exact).all(is_near) && angles.iter().all(is_shown));
    (Nodes { form, detail, centre, band, half, rim, orbit, seats, line }, fits)
}

/// The angles of narrow tiles on the ring. Moving them changes its radius, so this takes two rounds.
fn moved_apart(tokens: &[f64], size: Size, rim: f64) -> Vec<f64> {
    let round = |angles: &[f64]| {
        let (_, band, _) = ring(size, Detail::Narrow, angles, rim);
        spread_around(tokens, NARROW_PITCH / band)
    };
    round(&round(tokens))
}

/// Whether tiles at these ascending angles leave a gate on the line from the centre between each two,
/// even if one of them has a footer.
fn leave_gates(angles: &[f64], orbit: f64, detail: Detail) -> bool {
    let (corner, (width, height)) = (detail.corner(), detail.size());
    let height = (height + detail.with_footer().1) / 2.0;
    angles.iter().enumerate().all(|(index, angle)| {
        let next = angles.get(index + 1).map_or(angles[0] + TAU, |it| *it);
        let (half, middle) = (((next - angle) / 2.0).min(TAU / 4.0), (next + angle) / 2.0);
        let across = (width - 2.0 * corner) * libm::cos(middle).abs()
            + (height - 2.0 * corner) * libm::sin(middle).abs();
        2.0 * (orbit * libm::sin(half) - corner) - across >= detail.gate()
    })
}

fn tile(size: Size, detail: Detail) -> (f64, f64) {
    if size.mode == Mode::Key { detail.with_footer() } else { detail.size() }
}

/// The additional distance that clients and the line of the key keep from the edge of a wide picture.
pub(super) fn inset(size: Size) -> f64 {
    if size.width < 460.0 || size.height < 340.0 { 0.0 } else { 6.0 }
}

/// The largest ring that has room for nodes at these angles. In One key it also leaves room for the
/// line of the key, a client below that and a client in the upper right corner.
fn ring(size: Size, detail: Detail, angles: &[f64], rim: f64) -> (Point, f64, Option<Area>) {
    let ((width, height), edge) = (tile(size, detail), MARGIN + inset(size));
    let directions: Vec<Point> =
        angles.iter().map(|it| around(Point::default(), *it, 1.0)).collect();
    let most = |of: &dyn Fn(&Point) -> f64| directions.iter().map(of).fold(0.0, f64::max);
    let (side, up, down) = (most(&|it| it.x.abs()), most(&|it| -it.y), most(&|it| it.y));
    let extent =
        |radius: f64, share: f64, tile: f64| (radius + rim).max(radius * share + tile / 2.0);
    // Clients show values even where the nodes cannot.
    let client = match size.width.min(size.height) {
        _ if detail <= Detail::Compact => (width, height),
        ..460.0 if detail >= Detail::Number => (width, height),
        460.0.. => Detail::Small.size(),
        // Nodes inside a ring of ranges have little room as it is.
        _ if size.width >= 340.0 && rim <= RIM => Detail::Compact.size(),
        _ => Detail::Mini.size(),
    };
    let right = Area::from_corner(size.width - edge - client.0, edge, client);
    let line = |width: f64| {
        let (top, height) = if inset(size) > 0.0 { (3.0, 26.0) } else { (1.0, 22.0) };
        // Where it can, it leaves the client room to grow.
        let room = right.left() - edge - 4.0;
        let room = if room > 440.0 { room - 56.0 } else { room };
        Area::from_corner(edge, top, (width.min(room).max(1.0), height))
    };
    let second = if size.width < 380.0 { Detail::Mini.size() } else { client };
    let left = Area::from_corner(edge, line(0.0).bottom() + 2.0, second);
    let is_clear = |line: &Area, centre: Point, radius: f64| {
        let seat =
            |it: &Point| Area::new(centre.shifted(it.x * radius, it.y * radius), (width, height));
        line.distance(centre) >= radius + rim
            && directions.iter().all(|it| !seat(it).overlaps(line))
    };
    let found = |centre: Point, radius: f64| {
        let mut lines = (0..12).map(|step| line(LINE.1 - 22.5 * f64::from(step)));
        let longest = || lines.find(|it| is_clear(it, centre, radius)).unwrap_or(line(LINE.0));
        (centre, radius, (size.mode == Mode::Key).then(longest))
    };
    if size == Size::default() {
        return found(CENTRE, BAND);
    }
    let mut radius = (size.width.min(size.height) / 2.0 - rim).max(16.0);
    loop {
        let (above, below) = (extent(radius, up, height), extent(radius, down, height));
        let spare = size.height - 2.0 * MARGIN - above - below;
        let is_inside =
            spare >= 0.0 && extent(radius, side, width) <= size.width / 2.0 - MARGIN + 1.0;
        // The ring moves down where the clients need the room.
        for share in [0.5, 0.75, 1.0] {
            let centre = Point::new(size.width / 2.0, MARGIN + above + spare.max(0.0) * share);
            let has_room = || {
                [left, right].iter().all(|it| it.distance(centre) >= radius + margin(rim))
                    && is_clear(&line(LINE.0), centre, radius)
            };
            if is_inside && (size.mode != Mode::Key || has_room()) || radius <= 16.0 {
                return found(centre, radius);
            }
        }
        radius -= 2.0;
    }
}

/// Whether every member has one token and the ranges end at the tokens.
pub(super) fn has_single_tokens(ring: &Ring) -> bool {
    ring.strategy() == Strategy::RandomRanges { tokens: 1 }
        && ring.members().iter().all(|member| member.weight == 1)
}

fn ascending(nodes: impl Iterator<Item = (f64, NodeId)>) -> Vec<(f64, NodeId)> {
    let mut all: Vec<_> = nodes.collect();
    all.sort_by(|(one, a), (other, b)| one.total_cmp(other).then(a.cmp(b)));
    all.dedup();
    all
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
    let mut by_zone: Vec<NodeId> = view.nodes.keys().copied().collect();
    by_zone.sort_by_key(|node| network::zone(view, *node).or(last));
    let angle = |index: usize| TAU * (index + 1) as f64 / by_zone.len() as f64;
    by_zone.iter().enumerate().map(|(index, node)| (angle(index), *node)).collect()
}

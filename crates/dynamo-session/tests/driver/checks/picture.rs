//! The shapes of a picture are readable, and true of the cluster.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_analysis::replicas::rows;
use dynamo_analysis::requests::latest_request;
use dynamo_core::{ClientId, Endpoint, Fact, Key, NodeId};
use dynamo_explain::phrases::Names;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::Item;
use dynamo_session::session::Session;
use dynamo_sim::{TraceEvent, View};

use crate::integration::driver::shapes::{Bounds, Picture, has};
use crate::integration::driver::{Case, script};

/// The stage on a laptop, beside a lesson and a view, on two phones, in the documented iframe and
/// as an inset.
pub const SIZES: [Size; 6] = [
    Size::new(794.0, 594.0),
    Size::new(640.0, 590.0),
    Size::new(390.0, 436.0),
    Size::new(360.0, 350.0),
    Size::new(800.0, 420.0),
    Size::new(208.0, 184.0),
];

/// Each tile shows what its node stores: which versions, whether superseded, and whether as hints.
fn check_tiles(view: &View, picture: &Picture) {
    let rows = rows(view, &Key::new("basket").expect("a key"));
    for (node, state) in &view.nodes {
        let (tile, prefix) = (picture.bounds(&format!("node.{node}")), format!("node.{node}."));
        let is_part = |it: &&Item| it.id.starts_with(&prefix) && !it.id.contains(".sign");
        let parts: Vec<&Item> = picture.items.iter().filter(is_part).collect();
        for part in parts.iter().filter(|it| it.shape.tag() != "path") {
            assert!(tile.contains(Bounds::of(part)), "{} is outside its tile", part.id);
        }
        assert_eq!(has(picture.find(&format!("node.{node}")).unwrap(), "down"), !state.is_up());
        assert!(picture.find(&format!("power.{node}")).is_some(), "{node} cannot be crashed");
        let is_filled = picture.find(&format!("node.{node}")).is_some_and(|it| has(it, "filled"));
        let stored = rows.iter().filter(|it| it.node == *node).flat_map(|it| &it.versions);
        let stored: BTreeSet<_> = stored
            .map(|it| {
                (
                    Names::of(view).version(it.put, it.number),
                    it.is_superseded,
                    it.hint_for.is_some(),
                )
            })
            .collect();
        let holder = parts.iter().find(|it| has(it, "hint-chip")).map(|it| Bounds::of(it));
        let chip = |it: &&Item| {
            let is_hint = holder.is_some_and(|holder| holder.contains(Bounds::of(it)));
            (it.shape.text().unwrap().to_string(), has(it, "old"), is_hint)
        };
        let shown: BTreeSet<_> =
            parts.iter().filter(|it| has(it, "chip-letter")).map(chip).collect();
        let (more, shown): (BTreeSet<_>, BTreeSet<_>) =
            shown.into_iter().partition(|it| it.0.starts_with('+'));
        assert!(shown.is_subset(&stored), "{node} shows {shown:?} for {stored:?}");
        // A tile without room for a chip takes its colour.
        assert!(
            shown == stored || !more.is_empty() || is_filled && tile.width() < 40.0,
            "{node} hides {stored:?}"
        );
    }
}

/// The quorum is in the tile of the latest request's coordinator, and names only nodes that have responded to it.
fn check_quorum(session: &Session, view: &View, picture: &Picture) {
    let Some(bar) = picture.find("quorum.plate") else { return };
    let request = latest_request(view, &Key::new("basket").expect("a key")).expect("a request");
    let node = request.coordinator.or(request.started.via).expect("a node counts");
    assert!(picture.bounds(&format!("node.{node}")).shrunk(-0.1).contains(Bounds::of(bar)));
    // A small tile shows less than the title says.
    let (label, names) = bar.title.as_deref().and_then(|it| it.split_once(": ")).expect("a title");
    let names: Vec<&str> = names.split([' ', ',']).collect();
    let voters: Vec<_> =
        view.nodes.keys().filter(|it| names.contains(&&*view.name(**it))).collect();
    let shown = picture.find("quorum.count").and_then(|it| it.shape.text()).unwrap_or_default();
    let mut shown =
        shown.split_whitespace().filter(|it| view.nodes.keys().any(|node| view.name(*node) == *it));
    assert!(shown.all(|it| names.contains(&it)), "{names:?}");
    assert!(voters.iter().all(|it| request.answered.contains(it) || **it == node), "{names:?}");
    let is_stored = matches!(request.ended, Some((_, dynamo_sim::trace::Ended::Stored, _)));
    // A forwarder that hears nothing tries further coordinators, and the bar is that of the last.
    let (id, run) = (request.started.request, session.document.run.get());
    let mut past = run.trace().iter().take(run.trace().count_until(view.moment));
    let is_met_here = past.any(|(_, it)| {
        matches!(it.event, TraceEvent::Noted { node: by, fact: Fact::QuorumMet { request, .. } } if (by, request) == (node, id))
    });
    if is_stored && !is_met_here {
        return assert!(!has(bar, "met"), "{node} has no quorum");
    }
    // During a membership change, a put waits for W of the old replicas and W of the new ones.
    let needed = usize::from(request.started.needed);
    assert!(label.ends_with(&format!("= {needed}")), "{label}");
    let written = picture.find("quorum").and_then(|it| it.shape.text()).unwrap_or_default();
    let lists = || {
        let decisions = run.trace().iter().filter(|(_, it)| {
            matches!(it.event, TraceEvent::Noted { node: by, fact: Fact::Coordinates { request, .. } | Fact::QuorumMet { request, .. } } if (by, request) == (node, id))
        });
        let known = |at| run.view_at(at).membership(node).write_lists(&request.started.key);
        let lists = decisions.flat_map(|(_, it)| known(it.moment));
        lists.map(|list| list.primaries().to_vec()).collect::<BTreeSet<_>>().len()
    };
    let is_joint = (written.ends_with("old+new") || Bounds::of(bar).width() < 150.0)
        && voters.len() > needed
        && lists() > 1;
    let counts = if is_joint { needed + 1..=view.nodes.len() } else { needed..=needed };
    assert!(!is_stored || has(bar, "met") && counts.contains(&voters.len()), "{names:?}");
}

/// No text is small, and nothing covers another part, a boundary or the edge.
pub fn check_room(picture: &Picture) {
    for item in &picture.items {
        let size = if let dynamo_scene::shape::Shape::Text { size, .. } = item.shape {
            size
        } else {
            12.0
        };
        assert!(size >= 12.0, "{} has {size} px", item.id);
    }
    let classes = ["node", "client", "region-name", "key-name", "heal", "arrow-plate", "headline"];
    let is_solid = |it: &&Item| it.id == "conflict" || classes.iter().any(|class| has(it, class));
    let (solid, boundary): (Vec<&Item>, _) =
        (picture.items.iter().filter(is_solid).collect(), picture.boundary());
    for (index, item) in solid.iter().enumerate() {
        let bounds = Bounds::of(item);
        let whole = Bounds([0.0, 0.0, picture.size.width, picture.size.height]);
        assert!(whole.contains(bounds), "{} is cut off", item.id);
        // The corners of a tile are round.
        let inside = |it: &Item| Bounds::of(it).shrunk(if has(it, "node") { 3.5 } else { 0.0 });
        let inner = inside(item);
        let is_clear = boundary.iter().all(|at| inner.distance(*at) > 0.0);
        let is_in_line = matches!(&*item.id, "key.name" | "conflict");
        let may_cover = has(item, "heal") || is_in_line || has(item, "client");
        assert!(is_clear || may_cover, "{} covers a boundary", item.id);
        for other in &solid[..index] {
            let is_forced = has(item, "heal") && picture.size.width < 300.0;
            assert!(is_forced || !inner.overlaps(inside(other)), "{} covers {}", item.id, other.id);
        }
    }
}

/// The number of groups of nodes between which nothing passes.
fn sides_of(view: &View) -> usize {
    let cut = |a: NodeId, b: NodeId| view.links.cuts.holds_back(a.into(), b.into());
    let is_first = |a: &&NodeId| view.nodes.keys().all(|b| b >= *a || cut(**a, *b) && cut(*b, **a));
    view.nodes.keys().filter(is_first).count()
}

/// A reader concludes that a link works unless a boundary or a blocked link says otherwise.
pub fn check_node_reach<'a>(
    view: &View,
    picture: &'a Picture,
) -> Option<BTreeMap<NodeId, &'a str>> {
    // Beyond four sides the colours repeat.
    if sides_of(view) > 4 {
        return None;
    }
    let side = |node: NodeId| match picture.find(&format!("side.node.{node}")) {
        Some(halo) => halo.class.as_str(),
        None => picture.side(picture.node(node)),
    };
    let sides: BTreeMap<NodeId, &str> =
        view.nodes.keys().map(|node| (*node, side(*node))).collect();
    for (a, b) in sides.keys().flat_map(|a| sides.keys().map(move |b| (*a, *b))) {
        let looks_cut = sides[&a] != sides[&b] || looks_blocked(picture, a.into(), b.into());
        assert_eq!(looks_cut, view.links.cuts.holds_back(a.into(), b.into()), "from {a} to {b}");
    }
    Some(sides)
}

fn looks_blocked(picture: &Picture, a: Endpoint, b: Endpoint) -> bool {
    let both = |id: String| picture.find(&id).is_some() && picture.find(&(id + ".head")).is_none();
    picture.find(&format!("cut.link.{a}.{b}")).is_some()
        || both(format!("cut.link.{b}.{a}"))
        || are_boxes_cut(picture, a, b)
}

/// The name of the box in which a node or client stands.
fn box_of(picture: &Picture, end: Endpoint) -> Option<&str> {
    let kind = if matches!(end, Endpoint::Node(_)) { "node" } else { "client" };
    let tile = picture.bounds(&format!("{kind}.{end}"));
    let site = picture.items.iter().find(|it| has(it, "site") && Bounds::of(it).contains(tile))?;
    site.id.strip_prefix("site.")
}

fn are_boxes_cut(picture: &Picture, a: Endpoint, b: Endpoint) -> bool {
    let (Some(one), Some(other)) = (box_of(picture, a), box_of(picture, b)) else { return false };
    let ids = [format!("site-link.{one}.{other}"), format!("site-link.{other}.{one}")];
    ids.iter().filter_map(|id| picture.find(id)).any(|link| has(link, "cut-off"))
}

/// Checks that the picture shows which links work, both among nodes and between clients and nodes.
fn check_reach(view: &View, picture: &Picture) {
    let Some(sides) = check_node_reach(view, picture) else { return };
    let is_cut = |a: Endpoint, b: Endpoint| view.links.cuts.holds_back(a, b);
    for client in (1..=3).map(ClientId) {
        let Some(tile) = picture.find(&format!("client.{client}")).map(Bounds::of) else {
            assert!(!view.clients.contains_key(&client), "{client} is not drawn");
            continue;
        };
        let reaches = |node: NodeId| {
            !is_cut(client.into(), node.into()) && !is_cut(node.into(), client.into())
        };
        if picture.items.iter().any(|item| has(item, "site")) {
            check_client_in_boxes(view, picture, client, &reaches);
            continue;
        }
        let reached: BTreeSet<&str> =
            sides.iter().filter(|it| reaches(*it.0)).map(|it| *it.1).collect();
        let side = picture.side(tile.centre());
        assert!(reached.is_empty() || reached.contains(side), "{client} is on side {side}");
        let is_noted = picture.find(&format!("client.{client}.reach")).is_some();
        assert!(!is_noted || reached.len() != 1, "{client} reaches {reached:?}");
        let has_room = tile.width() > 150.0;
        assert!(is_noted || reached.len() == 1 || !has_room, "{client} reaches {reached:?}");
        for (node, _) in sides.iter().filter(|it| *it.1 == side && !reached.is_empty()) {
            assert_eq!(
                looks_blocked(picture, client.into(), (*node).into()),
                is_cut(client.into(), (*node).into())
            );
        }
    }
}

/// Without a note, a client reaches the nodes that the picture does not separate from its box.
fn check_client_in_boxes(
    view: &View,
    picture: &Picture,
    client: ClientId,
    reaches: &dyn Fn(NodeId) -> bool,
) {
    let has_room = picture.bounds(&format!("client.{client}")).width() > 120.0;
    if !has_room || picture.find(&format!("client.{client}.reach")).is_some() {
        return;
    }
    for node in view.nodes.keys().copied() {
        let ends = [client.into(), node.into()];
        let looks_cut =
            looks_blocked(picture, ends[0], ends[1]) || looks_blocked(picture, ends[1], ends[0]);
        assert_eq!(looks_cut, !reaches(node), "from {client} to {node}");
    }
}

pub fn check_at(session: &Session, view: &View, size: Size) -> Picture {
    let _case =
        Case(format!("{}# at {} in {size:?}", script(session), view.moment.time.as_micros()));
    let picture = Picture::of(session, size);
    check_tiles(view, &picture);
    check_quorum(session, view, &picture);
    check_room(&picture);
    check_reach(view, &picture);
    picture
}

//! Two or three data centres as boxes, in place of the ring of One key.
//!
//! ```text
//! | name        clients |      | name        clients |   header
//! |                     |      |                     |   outer lane: between a client and its nodes
//! | [n1]   [n4]   [n7]  | 35ms | [n2]   [n5]   [n8]  |   row
//! |                     |      |                     |   inner lane: between the nodes of one box
//!                                                        corridor: between boxes
//!               | [n3]   [n6]   [n9]  |                  a box below the corridor is mirrored
//! ```
//!
//! The places depend only on the size, the membership and the key, so no request or fault moves a
//! node. `members.rs` says what each box holds, `fit.rs` in how much detail, `frames.rs` where the
//! boxes and their links go, `seats.rs` where their nodes and clients go, and `ways.rs` how messages
//! travel.

mod fit;
mod frames;
mod members;
mod seats;
mod ways;

use dynamo_analysis::overview::Mode;
use dynamo_core::NodeId;
use dynamo_sim::View;
use dynamo_sim::reach::Sides;

use super::Size;
use super::detail::Detail;
use super::lens::Emphasis;
use super::nodes::Form;
use super::plan::{Plan, is_routed};

/// The plan of a view with two or three data centres, unless the picture is too small for boxes.
pub(super) fn place(view: &View, size: Size) -> Option<Plan> {
    if size.mode != Mode::Key {
        return None;
    }
    let members = members::of(view, size.lens.map(|lens| lens.key))?;
    let fit = fit::choose(&members, size)?;
    let mut boxes = frames::place(&members, &fit, size);
    let nodes = seats::place_nodes(&members, &fit, &boxes);
    let clients = seats::place_clients_and_names(view, size, &mut boxes);
    let small: Vec<NodeId> = members.iter().flat_map(|group| group.untiled(fit.budget)).collect();
    let dots = if fit.untiled_look == Detail::Dot { small.len() } else { 0 };
    Some(Plan {
        size,
        form: Form::Boxes,
        detail: fit.detail,
        emphasis: Emphasis::of_small(small, fit.untiled_look),
        centre: boxes.corridor.at,
        band: 0.0,
        half: 0.0,
        rim: 0.0,
        orbit: 0.0,
        order: nodes.keys().map(|node| (0.0, *node)).collect(),
        is_routed: is_routed(view, nodes.len() - dots),
        nodes,
        clients,
        sides: Sides::of(view),
        regions: Vec::new(),
        line: Some(frames::key_line(size)),
        boxes: Some(boxes),
        drawn: Default::default(),
        ways: Default::default(),
    })
}

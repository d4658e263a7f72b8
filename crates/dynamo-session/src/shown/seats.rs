//! Where clients sit. That depends on the key, the membership and earlier partitions.
//!
//! ```text
//! a healthy network -> the key's usual partition -> each partition that has ended -> (the present)
//! ```
//!
//! Each of these moves the clients only if its boundaries cannot bend around them. So they sit from
//! the start where Partition needs them, and Heal leaves them where they are.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_analysis::network;
use dynamo_core::{ClientId, Key, NodeId, Ring, Shared};
use dynamo_scene::layout::{Seats, Size};
use dynamo_sim::links::Cuts;
use dynamo_sim::view::NodeView;
use dynamo_sim::{Setup, View};

use crate::commands::presets::partition;
use crate::trace::shared::SharedRun;

/// Two rings may be on screen while an export draws a third.
const MOST_KEPT: usize = 4;

/// All that the seats depend on.
#[derive(PartialEq)]
struct Circumstances {
    size: Size,
    key: Key,
    setup: Setup,
    ring: Shared<Ring>,
    /// The length of the membership's history, which includes a change that is under way.
    history: usize,
    nodes: Vec<NodeId>,
    clients: Vec<ClientId>,
    partitions: Vec<Rc<Cuts>>,
}

thread_local! {
    /// Finding seats takes several layouts, and every frame asks for them.
    static KEPT: RefCell<Vec<(Circumstances, Seats)>> = const { RefCell::new(Vec::new()) };
}

/// The seats in the picture of a view that includes so many records of a run.
pub(super) fn of(run: &SharedRun, view: &View, events: usize, key: &Key, size: Size) -> Seats {
    let now = Circumstances {
        size,
        key: key.clone(),
        setup: run.get().script().setup.clone(),
        ring: view.ring.clone(),
        history: view.newest().history.len(),
        nodes: view.nodes.keys().copied().collect(),
        clients: network::clients(view),
        partitions: run.index().partitions.ended(events, key),
    };
    KEPT.with_borrow_mut(|kept| {
        if let Some((_, seats)) = kept.iter().find(|(then, _)| *then == now) {
            return *seats;
        }
        let seats = compute(without_faults(run, view), &now);
        kept.truncate(MOST_KEPT - 1);
        kept.insert(0, (now, seats));
        seats
    })
}

fn compute(mut view: View, circumstances: &Circumstances) -> Seats {
    let Circumstances { size, key, clients, partitions, .. } = circumstances;
    let mut size = *size;
    // Further clients come second, so that their first request does not move the usual two.
    // Each pass starts from the seats of the one before, which `size` carries.
    for group in [&partition::CLIENTS[..], clients] {
        let count = view.clients.len();
        for client in group {
            view.clients.insert(*client, Shared::default());
        }
        if view.clients.len() > count {
            size.seats = ready_for_partition(view.clone(), key, size);
        }
    }
    for cuts in partitions {
        view.links.cuts = Cuts::clone(cuts);
        size.seats = Seats::of(&view, size);
    }
    size.seats
}

/// The seats in which the clients can stay when Partition is pressed.
fn ready_for_partition(mut view: View, key: &Key, mut size: Size) -> Seats {
    let healthy = Seats::of(&view, size);
    size.seats = healthy;
    let Ok(cut) = partition::cut(&view, key) else { return healthy };
    view.links.apply(&cut);
    let divided = Seats::of(&view, size);
    // The healthy seats stay if the others have room only for the clients' names.
    if divided.have_room() { divided } else { healthy }
}

/// The nodes of a view, all running, with the settings of the start and without clients.
fn without_faults(run: &SharedRun, view: &View) -> View {
    let start = run.get().view_at(run.start());
    let process = start.nodes.values().find_map(|node| node.process);
    let mut healthy = View { ring: view.ring.clone(), age: view.age, ..start };
    healthy.links = healthy.links.without_faults();
    healthy.clients.clear();
    healthy.nodes.clear();
    for (id, node) in &view.nodes {
        let running =
            NodeView { process, membership: node.membership.clone(), ..NodeView::default() };
        healthy.nodes.insert(*id, Shared::new(running));
    }
    healthy
}

//! What the viewer is looking at. Only what is drawn there takes time.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::pick::Pick;
use dynamo_core::{ClientId, Duration, Key};
use dynamo_sim::Moment;
use dynamo_sim::rate::Rate;
use dynamo_sim::script::Workload;

use crate::document::Side;
use crate::selection::Selection;
use crate::trace::shared::Viewer;

/// The part of the selection on which a schedule depends.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Watched {
    /// The run that is pictured, and so the one that plays.
    pub(super) side: Side,
    pub(super) mode: Mode,
    /// Whether the Merkle view is open.
    pub(super) has_trees: bool,
    /// The key whose search that view prefers to the first one.
    pub(super) key: Option<Key>,
    /// The subject of Gossip.
    pub(super) pick: Option<Pick>,
    /// The client whose reach All keys shows.
    pub(super) client: Option<ClientId>,
    /// When Gossip was chosen.
    pub(super) entered: Moment,
}

impl Watched {
    pub(crate) fn of(selection: &Selection, side: Side) -> Watched {
        let (mode, has_trees) = (selection.mode, selection.view == Some(Tab::Merkle));
        Watched {
            side,
            mode,
            has_trees,
            key: selection.focus.clone().filter(|_| has_trees),
            pick: selection.pick.clone().filter(|_| mode == Mode::Gossip),
            client: selection.client.filter(|_| mode == Mode::Keys),
            entered: if mode == Mode::Gossip { selection.entered } else { Moment::default() },
        }
    }

    pub(super) fn viewer(&self) -> Viewer {
        Viewer { client: self.client, entered: self.entered }
    }

    /// Whether it is One key, where every step has its messages and captions.
    pub(super) fn shows_every_step(&self) -> bool {
        self.mode == Mode::Key && !self.has_trees
    }

    /// Whether a workload plays as a batch of keys: a short one of writes only fills the cluster.
    pub(super) fn is_batch(&self, workload: Workload) -> bool {
        !self.shows_every_step()
            && workload.reads == Rate::NEVER
            && workload.length <= Duration::seconds(1)
    }
}

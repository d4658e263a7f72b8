//! The overlays as layers. Back closes them one by one, and Forward, a reload or a link opens them
//! again.

use dynamo_core::RequestId;
use dynamo_sim::Moment;
use dynamo_sim::history::PickName;
use strum::{EnumString, IntoStaticStr, VariantArray};

use super::stored_why::StoredWhy;
use super::{Overlays, Panel};
use crate::commands::what_if::WhatIf;
use crate::document::Document;
use crate::selection::Selection;
use crate::tool::Tool;

/// A kind of overlay, the lowest first. Entries of the browser's history store the names.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumString, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "lowercase")]
pub enum Layer {
    /// The merge table.
    Merge,
    /// A view that the user has enlarged.
    Enlarged,
    /// The list of tools.
    Menu,
    /// One of those tools. Those that take the full width are places of their own.
    Tool,
    /// The details of the selection.
    Inspector,
    /// The answer to "Why?".
    Why,
    /// The replay of "What if…".
    Replay,
    /// A dialog.
    Dialog,
}

/// The room that an enlarged view has taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Enlarged {
    /// The place of the ring.
    Stage,
    /// The whole of a small window.
    Window,
}

/// The overlays as an address stores them: by names that also hold in another simulation of the
/// script.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layers {
    /// The get whose siblings are merged.
    pub merge: Option<RequestId>,
    pub(crate) enlarged: Option<Enlarged>,
    /// The tool beside the ring, or Menu.
    pub tool: Option<Tool>,
    pub(crate) inspector: Option<PickName>,
    pub(crate) why: Option<StoredWhy>,
    pub(crate) replay: Option<WhatIf>,
    /// The turn of that replay. Without one, it opens at the turn that its answer is about.
    pub(crate) turn: Option<usize>,
}

impl Layers {
    /// Only the layers of these kinds.
    pub(crate) fn only(self, kinds: &[Layer]) -> Layers {
        let has = |kind| kinds.contains(&kind);
        Layers {
            merge: self.merge.filter(|_| has(Layer::Merge)),
            enlarged: self.enlarged.filter(|_| has(Layer::Enlarged)),
            tool: self.tool.filter(|_| has(Layer::Menu) || has(Layer::Tool)),
            inspector: self.inspector.filter(|_| has(Layer::Inspector)),
            why: self.why.filter(|_| has(Layer::Why)),
            replay: self.replay.filter(|_| has(Layer::Replay)),
            turn: self.turn.filter(|_| has(Layer::Replay)),
        }
    }
}

impl Overlays {
    /// Whether a layer is open at the moment `now`, even if something covers it.
    pub(crate) fn is_open(
        &self,
        layer: Layer,
        selection: &Selection,
        document: &Document,
        now: Moment,
    ) -> bool {
        match layer {
            Layer::Merge => self.has_merge(document, now),
            Layer::Enlarged => self.enlarged().is_some(),
            Layer::Menu => self.tool == Some(Tool::All),
            Layer::Tool => self.tool.is_some_and(|tool| tool != Tool::All && !tool.is_full_width()),
            Layer::Inspector => self.has_inspector(selection),
            Layer::Why => self.why.is_some(),
            Layer::Replay => self.replay.is_some(),
            Layer::Dialog => self.dialog().is_some(),
        }
    }

    /// The open layers of the current place, the lowest first.
    pub(crate) fn layers(
        &self,
        selection: &Selection,
        document: &Document,
        now: Moment,
    ) -> Vec<Layer> {
        // A gallery is a place of its own, which hides the layers of the run.
        if self.tool.is_some_and(Tool::is_full_width) {
            return Vec::from_iter(self.dialog().map(|_| Layer::Dialog));
        }
        let is_open = |layer: &Layer| self.is_open(*layer, selection, document, now);
        Layer::VARIANTS.iter().copied().filter(is_open).collect()
    }

    /// Whether a merge is open and its siblings exist at the playhead. "Why?" moves the playhead, so
    /// while that is open, the moment at which it was asked counts instead.
    fn has_merge(&self, document: &Document, now: Moment) -> bool {
        let Some(merging) = self.merging() else { return false };
        let moment = self.why.as_ref().map_or(now, |open| open.before.moment);
        merging.is_due(&document.run.get().view_at(moment))
    }

    fn enlarged(&self) -> Option<Enlarged> {
        if self.has_whole_view() {
            Some(Enlarged::Window)
        } else {
            self.is_enlarged_by_user.then_some(Enlarged::Stage)
        }
    }

    /// Gives the view the room that it had, whatever covers it.
    pub(crate) fn reopen_enlarged(&mut self, selection: &mut Selection, room: Enlarged) {
        match room {
            Enlarged::Window => self.set_fills_window(Panel::View, true),
            Enlarged::Stage => {
                selection.enlarged = Some(true);
                self.is_enlarged_by_user = true;
            }
        }
    }

    /// The overlays as an address stores them.
    pub(crate) fn stored(&self, selection: &Selection, document: &Document) -> Layers {
        let inspected = selection.pick.as_ref().filter(|_| self.has_inspector(selection));
        let simulated = self.replay().filter(|replay| replay.result.is_some());
        Layers {
            // A merge that the playhead has yet to reach is not open, but has to be kept.
            merge: self.merging().map(|merging| merging.read),
            enlarged: self.enlarged(),
            tool: self.tool.filter(|tool| !tool.is_full_width()),
            inspector: inspected.and_then(|pick| pick.name(selection.focus.as_ref())),
            why: StoredWhy::of(self, document),
            replay: self.replay().map(|replay| replay.what_if().clone()),
            turn: simulated.map(|replay| replay.turn),
        }
    }
}

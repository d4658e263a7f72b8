//! The layers that the user opens over a run. Back closes them one by one, and Forward, a reload or
//! a link opens them again.

pub(crate) mod explanation;
pub(crate) mod question;

use dynamo_analysis::pick::Pick;
use dynamo_core::RequestId;
use dynamo_sim::Moment;
use dynamo_sim::history::PickName;
use dynamo_sim::trace::loads::has_workload;
use explanation::Explanation;

use super::{Action, Merge, Replaying, Select, Session};
use crate::commands::what_if::WhatIf;
use crate::selection::panel::Panel;
use crate::tool::Tool;
use crate::words::ignored_parts;

/// A kind of layer, the lowest first. At most one of each is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Layer {
    /// The merge table.
    Merge,
    /// A view that the user has enlarged.
    Enlarged,
    /// The list of tools.
    Menu,
    /// One of those tools. Lessons and the Laboratory are places of their own.
    Tool,
    /// The details of the selection.
    Inspector,
    /// The answer to "Why?".
    Why,
    /// The replay of "What if…".
    Replay,
    /// A dialog, which belongs to the page and not to the session.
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

/// What each open layer shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layers {
    /// The get whose siblings are merged.
    pub merge: Option<RequestId>,
    pub(crate) enlarged: Option<Enlarged>,
    /// The tool beside the ring, or Menu.
    pub tool: Option<Tool>,
    pub(crate) inspector: Option<PickName>,
    pub(crate) why: Option<Explanation>,
    pub(crate) replay: Option<WhatIf>,
    /// The turn of that replay. Without one, it opens at the turn that its answer is about.
    pub(crate) turn: Option<usize>,
}

impl Layers {
    /// Those of a session.
    pub fn of(session: &Session) -> Layers {
        let selection = &session.selection;
        let inspected = selection.pick.as_ref().filter(|_| session.is_open(Layer::Inspector));
        let simulated = session.replay().filter(|replay| replay.result.is_some());
        let has_tool = session.is_open(Layer::Menu) || session.is_open(Layer::Tool);
        Layers {
            // A merge that the playhead has yet to reach is not open, but has to be kept.
            merge: selection.merging.as_ref().map(|merging| merging.read),
            enlarged: session.enlarged(),
            tool: selection.tool.filter(|_| has_tool),
            inspector: inspected.and_then(|pick| pick.name(selection.focus.as_ref())),
            why: Explanation::of(session),
            replay: session.replay().map(|replay| replay.what_if().clone()),
            turn: simulated.map(|replay| replay.turn),
        }
    }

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

impl Session {
    /// Whether a layer is open, even if something covers it.
    pub fn is_open(&self, layer: Layer) -> bool {
        let has_panel = |panel| self.selection.panels().any(|open| open == panel);
        match layer {
            Layer::Merge => self.has_merge(),
            Layer::Enlarged => self.enlarged().is_some(),
            Layer::Menu => has_panel(Panel::Tool(Tool::All)),
            Layer::Tool => {
                self.selection.tool.is_some_and(|tool| tool != Tool::All && !tool.is_full_width())
            }
            Layer::Inspector => has_panel(Panel::Inspector),
            Layer::Why => has_panel(Panel::Why),
            Layer::Replay => self.replay().is_some(),
            Layer::Dialog => false,
        }
    }

    /// The open layers of the current place, the lowest first. A gallery is a place without any.
    pub fn layers(&self) -> Vec<Layer> {
        use Layer::*;
        if self.selection.tool.is_some_and(|tool| tool.is_full_width()) {
            return Vec::new();
        }
        let all = [Merge, Enlarged, Menu, Tool, Inspector, Why, Replay];
        all.into_iter().filter(|layer| self.is_open(*layer)).collect()
    }

    /// Whether a merge is open and its siblings exist at the playhead. "Why?" moves the playhead, so
    /// while that is open, the moment at which it was asked counts instead.
    fn has_merge(&self) -> bool {
        let Some(merging) = &self.selection.merging else { return false };
        let is_explaining = self.is_open(Layer::Why);
        let moment = if is_explaining { self.selection.before_why.moment } else { self.playhead() };
        merging.is_due(&self.document.run.get().view_at(moment))
    }

    fn enlarged(&self) -> Option<Enlarged> {
        if self.selection.has_whole_view() {
            Some(Enlarged::Window)
        } else if self.selection.has_user_enlarged() {
            Some(Enlarged::Stage)
        } else {
            None
        }
    }

    /// The action that closes a layer of the session. What was typed into the merge stays.
    pub(crate) fn closing(&self, layer: Layer) -> Option<Action> {
        Some(match layer {
            Layer::Merge => Action::Merge(Merge::Close),
            Layer::Enlarged => Select::ShrinkView.into(),
            Layer::Menu | Layer::Tool => Select::Tool(None).into(),
            Layer::Inspector if self.selection.panel() == Panel::Inspector => Select::Close.into(),
            Layer::Inspector => Select::Pick(None).into(),
            Layer::Why => Select::CloseWhy.into(),
            Layer::Replay => Replaying::Close.into(),
            Layer::Dialog => return None,
        })
    }

    /// The Laboratory waits beneath the explanation of a sample run. A replay, a command or a step
    /// closes that explanation, so the Laboratory must close too, or it would cover their result.
    pub(super) fn stay_in_sample_run(&mut self, before: &Session) {
        let laboratory = Panel::Tool(Tool::Laboratory);
        let was_covered = before.selection.tool == Some(Tool::Laboratory)
            && before.selection.panel() != laboratory;
        if was_covered && self.selection.panel() == laboratory {
            self.selection_mut().tool = None;
        }
    }

    /// The state in which the layers that have closed since `before` are open again.
    pub(super) fn with_layers_of(self, before: &Session) -> Session {
        let open = self.layers();
        let mut closed = before.layers();
        closed.retain(|layer| !open.contains(layer));
        if closed.is_empty() {
            return self;
        }
        let layers = Layers::of(before).only(&closed);
        self.reduce(Action::Reopen(Box::new(layers), Some(before.playhead())))
    }

    /// Opens layers again, and leaves the playhead at `end_at`, or else where it is or is heading.
    /// A notice names an explanation or a replay that this run cannot have.
    pub(super) fn reopen(&mut self, layers: Box<Layers>, end_at: Option<Moment>) {
        let end_at = end_at.or(self.awaited()).unwrap_or(self.playhead());
        let explained = layers.why.as_ref().map(|why| why.latest_moment(&self.document.run));
        let latest = explained.unwrap_or(end_at).max(end_at);
        if self.document.run.is_unloaded(latest) {
            self.aim_at(latest);
            return self.pending.loading.reopen_later(layers, end_at);
        }
        if explained.is_some() {
            self.simulate_both_to(latest);
        }

        self.reopen_panels(&layers);
        let mut ignored = Vec::new();
        if let Some(explanation) = &layers.why {
            let is_in_run = latest.time <= self.document.run.limit();
            if !is_in_run || self.reopen_why(explanation, end_at).is_none() {
                ignored.push("why".into());
            }
        }
        // The replay comes last, because any other change closes it.
        if let Some(what_if) = layers.replay
            && self.reopen_replay(what_if, layers.turn).is_none()
        {
            ignored.push("replay".into());
        }
        if !ignored.is_empty() {
            self.say(ignored_parts(&ignored), true);
        }
    }

    /// Simulates the user's run and its variant, of which an explanation may be about either.
    fn simulate_both_to(&mut self, moment: Moment) {
        self.simulate_to(moment.time);
        if let Some(document) = self.document.synced(moment.time) {
            self.parts.document = document.into();
        }
    }

    /// Opens what lies beneath an explanation. The order matters: opening an earlier one closes the
    /// later ones.
    fn reopen_panels(&mut self, layers: &Layers) {
        if let Some(read) = layers.merge {
            self.reopen_merge(read, layers.why.as_ref());
        }
        if let Some(tool) = layers.tool {
            self.select(Select::Tool(Some(tool)));
        }
        if let Some(room) = layers.enlarged {
            self.selection_mut().enlarge_view(room == Enlarged::Window);
        }
        let focus = self.selection.focus.as_ref();
        let pick = layers.inspector.as_ref().and_then(|name| Pick::named(name, focus));
        if pick.is_some() && !self.is_open(Layer::Inspector) {
            self.select(Select::Pick(pick));
        }
    }

    fn reopen_merge(&mut self, read: RequestId, above: Option<&Explanation>) {
        // The siblings exist at the moment that the explanation returns to.
        if let Some(explanation) = above {
            self.parts.player.move_to(explanation.return_moment(&self.parts.document.run));
        }
        self.attempt(|session| session.merge(Merge::Open(read)));
    }

    fn reopen_replay(&mut self, what_if: WhatIf, turn: Option<usize>) -> Option<()> {
        // Under traffic, a comparison is no layer, and a link has `compare=` for it.
        if has_workload(self.document.run.get().script()) {
            return None;
        }
        self.open_replay(what_if).ok()?;
        let mut replay = self.pending.replay.take()?.simulated(&self.document).ok()?;
        let turns = replay.replayed()?.turns.len();
        replay.turn = turn.filter(|turn| *turn < turns).unwrap_or(replay.turn);
        self.pending.replay = Some(replay.into());
        Some(())
    }
}

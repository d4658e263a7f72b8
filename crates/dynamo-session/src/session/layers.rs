//! Says which overlays are open, and closes and reopens them for Back, Forward, Esc, a reload or a link.

use std::rc::Rc;

use dynamo_analysis::pick::Pick;
use dynamo_sim::Moment;

use super::{Action, Explain, Merge, Presenting, Replaying, Select, Session, Transport};
use crate::input::replaying;
use crate::overlays::why::Why;
use crate::overlays::{DialogChange, Layer, Layers, Panel};
use crate::playback::Reopening;
use crate::tool::Tool;
use crate::viewing::explain;
use crate::viewing::select::select;
use crate::words::ignored_parts;

impl Session {
    /// Whether the visible panel takes the whole of a small window.
    pub fn fills_window(&self) -> bool {
        self.overlays.fills_window(self.panel())
    }

    /// Whether a layer is open, even if something covers it.
    pub fn is_open(&self, layer: Layer) -> bool {
        self.overlays.is_open(layer, &self.selection, &self.document, self.playhead())
    }

    /// The open layers of the current place, the lowest first.
    pub fn layers(&self) -> Vec<Layer> {
        self.overlays.layers(&self.selection, &self.document, self.playhead())
    }

    /// The overlays as an address stores them.
    pub(crate) fn stored_layers(&self) -> Layers {
        self.overlays.stored(&self.selection, &self.document)
    }

    /// The open explanation, with its answer.
    pub fn explanation(&self) -> Option<Rc<Why>> {
        self.overlays.explanation(self.pictured_run(), &self.selection)
    }

    /// The action that closes a layer. What was typed into the merge stays.
    pub(crate) fn closing(&self, layer: Layer) -> Action {
        match layer {
            Layer::Merge => Action::Merge(Merge::Close),
            Layer::Enlarged => Select::ShrinkView.into(),
            Layer::Menu | Layer::Tool => Select::Tool(None).into(),
            Layer::Inspector if self.panel() == Panel::Inspector => Select::Close.into(),
            Layer::Inspector => Select::Pick(None).into(),
            Layer::Why => Select::CloseWhy.into(),
            Layer::Replay => Replaying::Close.into(),
            Layer::Dialog => DialogChange::Close.into(),
        }
    }

    /// What Esc does on the copy of a slide: it closes the topmost thing that is open, and at last
    /// ends the presentation.
    pub fn escape_on_copy(&self) -> Action {
        let has_panel = self.panel() != Panel::View || self.fills_window();
        let has_selection = self.selection.pick.is_some() || self.selection.cutting;
        if has_panel || has_selection || self.is_open(Layer::Replay) {
            return Select::Close.into();
        }
        let topmost = self.layers().pop();
        topmost.map_or(Presenting::End.into(), |layer| self.closing(layer))
    }

    /// What an action means while a replay is open. Most actions close it, and then apply.
    pub(super) fn redirect_or_close_replay(&mut self, action: Action) -> Action {
        if self.overlays.replay().is_none() {
            return action;
        }
        match action {
            Action::Select(Select::Close) => return Replaying::Close.into(),
            Action::Transport(
                Transport::Step(way) | Transport::Advance(way) | Transport::Page(way),
            )
            | Action::Explain(Explain::Turn(way)) => return Replaying::Turn(way).into(),
            Action::Select(Select::Type(_) | Select::Client(_) | Select::Light(_))
            | Action::Explain(Explain::Confirm)
            | Action::Replaying(_)
            | Action::Clock(_)
            | Action::Say(_)
            | Action::Fail(_)
            | Action::Warn(_)
            | Action::DismissNotice(_) => {}
            _ => self.playback.overlays_mut().close_replay(),
        }
        action
    }

    /// The Laboratory waits beneath the explanation of a sample run. A replay, a command or a step
    /// closes that explanation, so the Laboratory must close too, or it would cover their result.
    pub(super) fn stay_in_sample_run(&mut self, before: &Session) {
        let laboratory = Panel::Tool(Tool::Laboratory);
        let was_covered =
            before.overlays.tool() == Some(Tool::Laboratory) && before.panel() != laboratory;
        if was_covered && self.panel() == laboratory {
            self.playback.overlays_mut().close_tool();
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
        let layers = before.stored_layers().only(&closed);
        self.reduce(Action::Reopen(Box::new(layers), Some(before.playhead())))
    }

    /// Opens the layers, if any, that have waited for a large run to be simulated.
    pub(super) fn reopen_loaded(&mut self, due: Option<Reopening>) {
        if let Some(Reopening { layers, end_at }) = due {
            *self = self.reduce(Action::Reopen(layers, Some(end_at)));
        }
    }

    /// Opens layers again, and leaves the playhead at `end_at`, or else where it is or is heading.
    /// A notice names an explanation or a replay that this run cannot have.
    pub(super) fn reopen(&mut self, layers: Box<Layers>, end_at: Option<Moment>) {
        let end_at = end_at.or(self.awaited_moment()).unwrap_or(self.playhead());
        let explained = layers.why.as_ref().map(|why| why.latest_moment(&self.document.run));
        let latest = explained.unwrap_or(end_at).max(end_at);
        if self.document.run.is_unloaded(latest) {
            return self.playback.reopen_once_loaded(latest, Reopening { layers, end_at });
        }
        // An explanation may be about the user's run or about its variant.
        if explained.is_some() {
            self.playback.simulate_to(latest.time);
            self.playback.simulate_second_run_to(latest.time);
        }

        self.reopen_panels(&layers);
        let mut ignored = Vec::new();
        if let Some(why) = &layers.why {
            let is_in_run = latest.time <= self.document.run.limit();
            if !is_in_run || !explain::reopen_why(&mut self.playback, why, end_at) {
                ignored.push("why".into());
            }
        }
        // The replay comes last, because any other change closes it.
        let offers = self.offers();
        if let Some(what_if) = layers.replay
            && replaying::reopen(&mut self.playback, what_if, layers.turn, offers).is_none()
        {
            ignored.push("replay".into());
        }
        if !ignored.is_empty() {
            self.playback.notices_mut().say_error(ignored_parts(&ignored));
        }
    }

    /// Opens what lies beneath an explanation. The order matters: opening an earlier one closes the
    /// later ones.
    fn reopen_panels(&mut self, layers: &Layers) {
        if let Some(read) = layers.merge {
            // The siblings exist at the moment that the explanation returns to.
            if let Some(why) = &layers.why {
                self.playback.move_to(why.return_moment(&self.playback.document.run));
            }
            _ = self.apply_or_roll_back(Action::Merge(Merge::Open(read)));
        }
        let playback = &mut self.playback;
        if let Some(tool) = layers.tool {
            select(playback, Select::Tool(Some(tool)));
        }
        if let Some(room) = layers.enlarged {
            playback.change_screen(|overlays, selection| overlays.reopen_enlarged(selection, room));
        }
        let focus = playback.selection.focus.as_ref();
        let pick = layers.inspector.as_ref().and_then(|name| Pick::named(name, focus));
        if pick.is_some() && !self.is_open(Layer::Inspector) {
            select(&mut self.playback, Select::Pick(pick));
        }
    }
}

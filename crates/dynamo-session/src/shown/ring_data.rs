//! The ring of a run at one time, as shapes for the stage and for exported pictures.

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::quorums::Quorums;
use dynamo_analysis::requests::trail::Trail;
use dynamo_core::message::MessageName;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_explain::steps::StepKind;
use dynamo_scene::layout::{Lens, Seats, Size};
use dynamo_scene::shape::{Item, Touch};
use dynamo_scene::stage::{Drawing, Geometry, LAYERS, Layer, POWER, REACH_SUFFIX};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, View};

use super::{explained, seats};
use crate::selection::Selection;
use crate::session::Session;
use crate::tour::chapter::Chapter;
use crate::trace::flags;
use crate::trace::index::key_or_first;
use crate::trace::shared::{SharedRun, Viewer};

/// A view of the run, and how it is drawn.
#[derive(Clone, Debug)]
pub struct RingData {
    /// The run.
    pub run: SharedRun,
    /// The view.
    pub view: Rc<View>,
    /// How many records the view includes.
    pub events: usize,
    /// Whether it is one frame of an animation.
    pub is_animated: bool,
    /// Whether it is the still picture of a result, although no step may end there.
    pub is_result: bool,
    /// Whether a workload passes too quickly for single messages to be followed.
    pub is_fast: bool,
    /// The mode.
    pub mode: Mode,
    /// The key in focus: its versions have letters.
    pub focus: Option<Key>,
    /// Whether it has been typed since the last command.
    pub is_typed: bool,
    /// The selection.
    pub pick: Option<Pick>,
    /// For whom All keys and Gossip are drawn.
    pub viewer: Viewer,
    /// The node whose view is shown. Without one, the actual state is shown.
    pub viewed_node: Option<NodeId>,
    /// The quorums that an explanation outlines.
    pub quorums: Option<Quorums>,
    /// The request that an explanation draws, without other requests, keys and clients.
    pub explained: Option<RequestId>,
    /// Whether it may offer a request, such as "Get through n3".
    pub has_shortcuts: bool,
    /// Whether the power buttons are the only way to act.
    pub has_only_power: bool,
    /// Whether a held message has a button that releases it.
    pub can_release: bool,
    /// The nodes whose power buttons are marked.
    pub marked: Vec<NodeId>,
    /// The nodes that have no tile, because they have left.
    pub hidden: Vec<NodeId>,
    /// How the ring may be magnified. Without this, all nodes are alike, and clients have no seats.
    pub magnifier: Option<Magnifier>,
    /// Whether its words can be pressed, as on the page.
    pub has_links: bool,
    /// Whether it offers one token for each node, if it has no room for values.
    pub offers_one_token: bool,
    /// Whether an outage has only its headline, because a chart and a view say the rest.
    pub is_brief: bool,
    /// Whether students have yet to predict what happens, which a label such as "Conflict" could tell.
    pub is_asking: bool,
}

/// What decides whether a ring is magnified, and where.
#[derive(Clone, Debug, PartialEq)]
pub struct Magnifier {
    /// The key that decides the seats, while the focused one is still being typed.
    pub key: Option<Key>,
    /// The size of the stage that decides the seats, unless it is that of the picture.
    pub room: Option<(f64, f64)>,
    /// Whether the user prefers the true ring.
    pub is_to_scale: bool,
}

impl Magnifier {
    /// The magnifier of a session, unless a built-in text may refer to positions on the ring.
    pub fn of(session: &Session, room: Option<(f64, f64)>) -> Option<Magnifier> {
        let lesson = session.document.study().filter(|_| session.document.is_lesson());
        let has_positions = lesson
            .is_some_and(|study| study.text.is_none() || study.practice.is_some())
            || session.chapter() == Some(Chapter::Scaling);
        (!has_positions).then_some(Magnifier {
            key: None,
            room,
            is_to_scale: session.selection.is_to_scale,
        })
    }
}

/// The room that a stage has, and whether its nodes can be crashed on it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Frame {
    /// Its size.
    pub size: Size,
    /// Whether nodes have a power button.
    pub has_power: bool,
}

impl PartialEq for RingData {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.view, &other.view)
            && self.is_animated == other.is_animated
            && self.is_fast == other.is_fast
            && self.has_selection_of(other)
    }
}

impl RingData {
    /// A session's pictured run at a moment, with its selection.
    pub fn of(session: &Session, moment: Moment) -> Self {
        let has_shortcuts = session.offers().shortcuts;
        let ring = RingData {
            has_shortcuts,
            is_asking: session.reading().awaits_prediction(),
            magnifier: Magnifier::of(session, None),
            ..RingData::at(session.pictured_run(), moment, &session.selection)
        };
        ring.with_explanation(session)
    }

    /// This ring as the open explanation shows it, if there is one.
    pub fn with_explanation(mut self, session: &Session) -> Self {
        let Some(why) = session.explanation() else { return self };
        let selection = &session.selection;
        self.focus = why.key.clone().or(self.focus);
        if let Some(picture) = why.picture(self.view.moment) {
            self.pick = picture.request.map(Pick::Request);
            self.quorums = Some(picture.quorums).filter(|quorums| *quorums != Quorums::default());
        }
        // Every client can be marked for a partition.
        if !selection.cutting {
            self.explained = why.drawn_request(&self.view, selection.pick.as_ref());
        }
        self
    }

    /// A run at a moment, with a selection.
    pub fn at(run: &SharedRun, moment: Moment, selection: &Selection) -> Self {
        let view = Rc::new(run.get().view_at(moment));
        RingData::new(run, view, run.events_at(moment), selection)
    }

    /// A view of a run that includes this many records, with a selection.
    pub fn new(run: &SharedRun, view: Rc<View>, events: usize, selection: &Selection) -> Self {
        RingData {
            run: run.clone(),
            view,
            events,
            is_animated: false,
            is_result: false,
            is_fast: false,
            mode: selection.mode,
            focus: selection.focus.clone(),
            is_typed: selection.is_typed,
            pick: selection.pick.clone(),
            viewer: selection.viewer(),
            viewed_node: selection.viewed_node,
            quorums: None,
            explained: None,
            has_shortcuts: true,
            has_only_power: false,
            can_release: true,
            marked: Vec::new(),
            hidden: Vec::new(),
            magnifier: None,
            has_links: false,
            offers_one_token: false,
            is_brief: false,
            is_asking: false,
        }
    }

    /// The size of a picture, with all else that its layout depends on.
    pub fn layout(&self, size: Size) -> Size {
        let mut size = Size {
            mode: self.mode,
            lens: None,
            seats: Seats::NONE,
            explained: self.explained,
            ..size
        };
        let Some(magnifier) = &self.magnifier else { return size };
        let key = magnifier.key.as_ref().or(self.focus.as_ref());
        size.lens = key.map(|key| Lens {
            key: self.view.ring.position(key),
            room: magnifier.room.unwrap_or((size.width, size.height)),
            is_to_scale: magnifier.is_to_scale,
        });
        // Without a key in focus, the buttons apply to the one that the form starts with.
        let key = key_or_first(key);
        if let (Mode::Key, Some(key)) = (self.mode, key) {
            // The client of an explained request keeps the seat that it has among the others.
            let with_all_clients = Size { explained: None, ..size };
            size.seats = seats::of(&self.run, &self.drawn(), self.events, &key, with_all_clients);
        }
        size
    }

    /// The view that is laid out: without the hidden nodes and their messages, and without what an
    /// explained request has no part in.
    pub fn drawn(&self) -> Rc<View> {
        let mut drawn = self.view.clone();
        for &node in &self.hidden {
            let view = Rc::make_mut(&mut drawn);
            let is_of_others = |name: &MessageName| ![name.from, name.to].contains(&node.into());
            view.nodes.remove(&node);
            view.flights.retain(|_, flight| is_of_others(&flight.name));
            view.losses.retain(|lost| is_of_others(&lost.flight.name));
        }
        if let Some(request) = self.explained {
            explained::keep_only(Rc::make_mut(&mut drawn), request, self.focus.as_ref());
        }
        drawn
    }

    /// The caption below it.
    pub fn caption(&self, held: Option<EventId>) -> Option<String> {
        self.run.caption_in(
            self.mode,
            &self.view,
            self.pick.as_ref(),
            self.viewer,
            held,
            self.focus.as_ref(),
        )
    }

    /// The request of the step that has just ended, if One key would draw something later instead.
    pub fn overlapped(&self) -> Option<RequestId> {
        if self.explained.is_some() {
            return None;
        }
        let (steps, view) = (&self.run.index().steps, &self.view);
        let step = steps.resting(view.moment).filter(|_| self.mode == Mode::Key)?;
        let request = *step.requests.first().filter(|_| step.requests.len() == 1)?;
        let began = view.requests.get(&request)?.event;
        let mut others = view.clients.keys().filter_map(|it| view.requests.last_of(*it));
        // The caption of a read repair names its messages, which a fault or a handoff would erase.
        let is_erased = || {
            let mut trail = Trail::default();
            trail.follow(self.run.get().trace(), view, step.key.as_ref(), None);
            !trail.shows(view, request)
        };
        (others.any(|it| it.1.event > began) || step.kind == StepKind::ReadRepair && is_erased())
            .then_some(request)
    }

    /// Whether both have the same mode, key in focus, selection and local view.
    pub fn has_selection_of(&self, other: &RingData) -> bool {
        (self.mode, self.is_typed) == (other.mode, other.is_typed)
            && self.focus == other.focus
            && self.pick == other.pick
            && self.viewer == other.viewer
            && self.viewed_node == other.viewed_node
            && self.quorums == other.quorums
            && self.explained == other.explained
            && self.has_shortcuts == other.has_shortcuts
            && self.has_only_power == other.has_only_power
            && self.can_release == other.can_release
            && self.marked == other.marked
            && self.hidden == other.hidden
            && self.magnifier == other.magnifier
            && self.offers_one_token == other.offers_one_token
            && self.is_brief == other.is_brief
            && self.is_asking == other.is_asking
    }

    /// Some layers. The trail is brought up to date if they need it.
    pub fn layers<const N: usize>(
        &self,
        frame: Frame,
        trail: &mut Trail,
        wanted: [Layer; N],
    ) -> [Vec<Item>; N] {
        self.next_layers(frame, trail, &mut Geometry::default(), wanted)
    }

    /// The wanted layers for a frame of an animation, given the geometry of the frame before.
    pub fn next_layers<const N: usize>(
        &self,
        frame: Frame,
        trail: &mut Trail,
        last: &mut Geometry,
        wanted: [Layer; N],
    ) -> [Vec<Item>; N] {
        let (view, focus, pick) = (&*self.view, self.focus.as_ref(), self.pick.as_ref());
        let has_tiles = self.mode == Mode::Key
            && wanted.iter().any(|it| matches!(it, Layer::Nodes | Layer::Holds | Layer::Stops));
        let flags = if has_tiles {
            flags::of_clients(&self.run, view, self.events, self.explained)
        } else {
            Vec::new()
        };
        if has_tiles {
            // Under traffic, the explained request need not be the latest one.
            let in_flight =
                self.explained.filter(|id| view.under_way.contains(id)).map(Pick::Request);
            trail.follow(self.run.get().trace(), view, focus, in_flight.as_ref().or(pick));
        }
        let audit = has_tiles.then(|| self.run.audit());
        let steps = &self.run.index().steps;
        // The still picture of a step shows its result, and does not give away the next one.
        let is_between_steps =
            self.is_animated || !self.is_result && steps.resting(view.moment).is_none();
        let drawing = Drawing {
            wait: steps.wait(view.moment).filter(|_| is_between_steps),
            view: &self.drawn(),
            size: self.layout(frame.size),
            has_links: self.has_links,
            offers_one_token: self.offers_one_token,
            is_brief: self.is_brief,
            are_requests_failing: self.are_requests_failing(),
            is_asking: self.is_asking,
            viewed_node: self.viewed_node,
            focus,
            pick,
            trail: Some(trail),
            puts: self.run.index().puts(focus),
            flags: &flags,
            discards: audit.as_ref().map_or(&[], |it| it.discards(self.events)),
            overview: None,
            quorums: self.quorums.as_ref(),
            is_fast: self.is_fast,
            is_animated: self.is_animated,
            is_typed: self.is_typed,
            has_power: frame.has_power,
            has_only_power: self.has_only_power,
            can_release: self.can_release,
            has_shortcuts: self.has_shortcuts,
            has_contexts: Chapter::of(self.run.get().script()).is_none_or(Chapter::has_contexts),
        };
        let mut layers = wanted.map(|_| Vec::new());
        self.run.with_overview(self.mode, view, pick, self.viewer, &mut |overview| {
            layers = Drawing { overview, ..drawing }.next_layers(wanted, last);
        });
        for node in &self.marked {
            // A small tile hides its button and a finger's target for it, unless they are marked.
            let ids = [format!("{POWER}{node}"), format!("{POWER}{node}{REACH_SUFFIX}")];
            for item in layers.iter_mut().flatten().filter(|item| ids.contains(&item.id)) {
                item.class = format!("{} marked", item.class);
            }
        }
        layers
    }

    /// Whether All keys shows traffic of which every request fails.
    fn are_requests_failing(&self) -> bool {
        let now = self.view.moment;
        self.mode == Mode::Keys
            && self.run.index().loads.at(now).is_some()
            && self.run.health().are_all_failing(now.time)
    }

    /// All shapes, from the back to the front.
    pub fn items(&self, frame: Frame) -> Vec<Item> {
        self.layers(frame, &mut Trail::default(), LAYERS).into_iter().flatten().collect()
    }

    /// The shapes of an exported picture, which has no controls.
    pub fn exported(&self) -> Vec<Item> {
        let mut items = self.items(Frame::default());
        items.retain(|item| {
            item.touch != Some(Touch::Heal) && !matches!(&*item.class, "heal" | "heal-word")
        });
        items
    }

    /// What a press on the item with this id does.
    pub fn touch(&self, frame: Frame, id: &str) -> Option<Touch> {
        self.items(frame).into_iter().find(|item| item.id == id)?.touch
    }
}

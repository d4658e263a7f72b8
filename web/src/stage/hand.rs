//! Cutting the network by hand: with a line across the ring, with a line around some nodes, or by
//! marking nodes and clients one by one.

use std::rc::Rc;

use dynamo_analysis::pick::Pick;
use dynamo_core::Endpoint;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::{Item, Point, Shape, Touch};
use dynamo_scene::stage::{Knife, Lasso, NoCut, Stops, cut_off, knife, lasso, marks};
use dynamo_session::shown::ring_data::RingData;
use dynamo_sim::script::Cut;
use dynamo_sim::{Command, View};
use yew::prelude::*;

use crate::kit::fields::Choice;
use crate::kit::shapes::element;
use crate::kit::tag;
use crate::state::store::{Dispatch, use_dispatch};
use crate::words::hand as words;

/// The state of cutting by hand, and its callbacks.
#[derive(Clone, PartialEq)]
pub(crate) struct Hand {
    /// The line that is being drawn; empty if there is none.
    pub stroke: UseStateHandle<Vec<Point>>,
    /// Whether marking is on: a press marks a node or client, and a finger draws instead of
    /// scrolling.
    pub is_out: bool,
    size: Size,
    marked: UseStateHandle<Vec<Endpoint>>,
    stops: UseStateHandle<Stops>,
    said: UseStateHandle<String>,
    on_cutting: Callback<bool>,
    on_command: Callback<Command>,
    dispatch: Dispatch,
}

/// Cutting by hand on one stage.
#[hook]
pub(crate) fn use_hand(
    is_out: bool,
    size: Size,
    on_cutting: Callback<bool>,
    on_command: Callback<Command>,
) -> Hand {
    let hand = Hand {
        stroke: use_state_eq(Vec::new),
        is_out,
        size,
        marked: use_state_eq(Vec::new),
        stops: use_state_eq(Stops::default),
        said: use_state_eq(String::new),
        on_cutting,
        on_command,
        dispatch: use_dispatch(),
    };
    // The marks and the message are removed when marking ends.
    let (marked, said) = (hand.marked.clone(), hand.said.clone());
    use_effect_with(is_out, move |is_out| {
        if !is_out {
            marked.set(Vec::new());
            said.set(String::new());
        }
    });
    hand
}

/// What a line means.
enum Stroke {
    Nothing,
    Across(Knife),
    Around(Lasso),
}

fn meaning(view: &View, size: Size, line: &[Point]) -> Stroke {
    if let Some(lasso) = lasso(view, size, line) {
        return Stroke::Around(lasso);
    }
    let (Some(from), Some(to)) = (line.first(), line.last()) else { return Stroke::Nothing };
    knife(view, size, *from, *to).map_or(Stroke::Nothing, Stroke::Across)
}

impl Hand {
    /// Ends marking.
    pub(crate) fn put_away(&self) {
        self.on_cutting.emit(false);
    }

    /// Discards the line that is being drawn.
    pub(crate) fn rest(&self) {
        self.stroke.set(Vec::new());
    }

    /// Marks a node or client, or removes the mark. Returns false for anything else.
    pub(crate) fn mark(&self, view: &View, touch: Option<&Touch>) -> bool {
        let pressed = match touch {
            Some(Touch::Pick(Pick::Node(node))) => Endpoint::Node(*node),
            Some(Touch::Pick(Pick::Client(client))) => Endpoint::Client(*client),
            _ => return false,
        };
        let mut marked = (*self.marked).clone();
        marked.retain(|other| *other != pressed);
        if marked.len() == self.marked.len() {
            marked.insert(marked.partition_point(|it| *it < pressed), pressed);
        }
        self.on_cutting.emit(true);
        self.said.set(words::marked(view, &marked));
        self.marked.set(marked);
        true
    }

    /// Cuts off the marked nodes and clients.
    pub(crate) fn cut_marked(&self, view: &View) {
        match self.marked.is_empty() {
            true => self.said.set(words::marked(view, &[])),
            false => self.cut(view, &self.marked),
        }
    }

    /// Cuts the network as the finished line shows.
    pub(crate) fn finish(&self, sight: &RingData, line: &[Point]) {
        let view = &sight.view;
        self.rest();
        match meaning(&sight.drawn(), self.size, line) {
            Stroke::Nothing => {}
            Stroke::Around(lasso) => self.cut(view, &lasso.inside),
            Stroke::Across(knife) if *self.stops == Stops::Both || !self.is_out => {
                let mut command = knife.command();
                // A node in no group would carry gossip between the sides.
                if let Command::Cut(Cut::Groups(groups)) = &mut command {
                    groups[0].extend(sight.hidden.iter().copied().map(Endpoint::Node));
                }
                self.on_command.emit(command);
                self.put_away();
            }
            Stroke::Across(knife) => {
                let smaller: Vec<_> = knife.smaller().iter().copied().map(Endpoint::Node).collect();
                self.cut(view, &smaller);
            }
        }
    }

    fn cut(&self, view: &View, these: &[Endpoint]) {
        let stops = if self.is_out { *self.stops } else { Stops::Both };
        match cut_off(view, these, stops) {
            // The marks stay for another try.
            Ok(_) if self.dispatch.refuse_if_busy() => {}
            Ok(command) => {
                self.on_command.emit(command);
                self.put_away();
            }
            Err(NoCut::Nobody) => {
                self.explain("No node is inside: draw around the nodes to isolate.")
            }
            Err(NoCut::Everybody) => self.explain("All nodes are inside: leave one out."),
        }
    }

    /// Says what is wrong with a line, and turns on marking for another attempt.
    fn explain(&self, text: &str) {
        self.on_cutting.emit(true);
        self.said.set(text.to_string());
    }

    /// The line that is being drawn, and marks on what it would cut off.
    pub(crate) fn preview(&self, view: &View) -> Html {
        let mut items = marks(view, self.size, &self.marked);
        match (meaning(view, self.size, &self.stroke), self.stroke.first(), self.stroke.last()) {
            (Stroke::Across(knife), ..) => items = knife.preview(view),
            (Stroke::Around(lasso), ..) => items = lasso.preview(view),
            (Stroke::Nothing, Some(from), Some(to)) => {
                let line = Shape::Line { from: *from, to: *to };
                items.push(Item::new("knife", "knife idle", line));
            }
            _ => {}
        }
        html! { <g key="knife">{ for items.iter().map(element) }</g> }
    }
}

/// The buttons for marking, above the ring.
pub(crate) fn hand_bar(view: &Rc<View>, hand: &Hand, can_draw: bool) -> Html {
    let advice = match can_draw {
        true => "Draw a line across the ring, or around nodes.",
        false => "Select the nodes and clients to cut off.",
    };
    let name = |of: Stops| words::STOPS.iter().find(|it| it.0 == of).map_or("", |it| it.1);
    let on_choose = {
        let stops = hand.stops.clone();
        Callback::from(move |name: String| {
            let chosen = words::STOPS.iter().find(|(_, other)| *other == name);
            stops.set(chosen.map(|(stops, _)| *stops).unwrap_or_default());
        })
    };
    let cut = {
        let (hand, view) = (hand.clone(), view.clone());
        Callback::from(move |_: MouseEvent| hand.cut_marked(&view))
    };
    let close = {
        let hand = hand.clone();
        Callback::from(move |_: MouseEvent| hand.put_away())
    };
    html! {
        <div class="hand">
            <p class="hand-said" data-say="text">
                if hand.said.is_empty() { { advice } } else { { (*hand.said).clone() } }
            </p>
            <Choice id="hand-stops" label="Direction to block" now={name(*hand.stops).to_string()} {on_choose}
                of={words::STOPS.iter().map(|(_, name)| (*name, *name)).collect::<Vec<_>>()} />
            // Shown even without marks, so that the ring does not move at the first one.
            <button type="button" class="button is-main" disabled={hand.marked.is_empty()} onclick={cut}>
                { if hand.marked.is_empty() { "Partition".to_string() } else { words::cut_off(view, &hand.marked) } }
            </button>
            { tag::button("button", "Close", close) }
        </div>
    }
}

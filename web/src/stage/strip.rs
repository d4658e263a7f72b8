//! The cluster under traffic, as a strip.

use std::rc::Rc;

use dynamo_analysis::pick::Pick;
use dynamo_scene::shape::{Item, number};
use dynamo_scene::stage::POWER;
use dynamo_scene::strip::Strip;
use dynamo_session::shown::{Shown, traffic};
use dynamo_sim::Command;
use web_sys::Element;
use yew::prelude::*;

use crate::kit::hooks::use_size;
use crate::kit::shapes::{element, elements};

/// A wider strip is magnified, so that it can be read from the back of a room.
const NATURAL_WIDTH: f64 = 760.0;
/// During playback, the tiles change once in so many microseconds, and at every command.
const REDRAW_EVERY: u64 = 500_000;

/// The props of [`ClusterStrip`].
#[derive(Properties)]
pub(crate) struct StripProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether time passes in smooth frames, so that dots move.
    pub is_animated: bool,
    /// Whether the nodes have power buttons.
    pub has_power: bool,
    /// Called with a pressed node or client.
    pub on_pick: Callback<Pick>,
    /// Called with a crash or a restart.
    pub on_command: Callback<Command>,
}

/// The dots move between events, at which [`Shown`] does not change.
impl PartialEq for StripProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The strip, as wide as its parent.
#[component]
pub(crate) fn ClusterStrip(props: &StripProps) -> Html {
    let StripProps { shown, is_animated, .. } = props;
    let node = use_node_ref();
    let (room, _) = use_size(&node);
    let zoom = (room / NATURAL_WIDTH).max(1.0);
    let drawn = use_strip(props, room / zoom);
    let Some((strip, items)) = &*drawn else { return html! { <div class="strip" ref={node} /> } };

    let press = press_handler(props, drawn.clone());
    let onkeydown = {
        let press = press.clone();
        move |key: KeyboardEvent| {
            if matches!(key.key().as_str(), "Enter" | " ") {
                key.prevent_default();
                key.stop_propagation();
                press.emit(key.into());
            }
        }
    };
    let onclick = press.reform(|click: MouseEvent| click.into());
    let dots = if *is_animated {
        strip.dots(&traffic::responses(&shown.run, &shown.view))
    } else {
        Vec::new()
    };
    let view_box = format!("0 0 {} {}", number(strip.picture.width), number(strip.picture.height));
    let height = number(strip.picture.height * zoom);
    // The dots have a surface of their own, so that a frame does not paint the tiles again.
    html! {
        <div class="strip" ref={node}>
            <svg viewBox={view_box.clone()} height={height.clone()} role="group" aria-label="Clients and nodes" {onclick} {onkeydown}>
                { elements(items) }
            </svg>
            <svg class="strip-motion" viewBox={view_box} {height} aria-hidden="true">{ for dots.iter().map(element) }</svg>
        </div>
    }
}

type Drawn = Option<(Strip, Vec<Rc<Item>>)>;

/// The strip with its shapes, once its width is known.
#[hook]
fn use_strip(props: &StripProps, width: f64) -> Rc<Drawn> {
    let StripProps { shown, is_animated, has_power, .. } = props;
    let commands = shown.run.index().acts.partition_point(|id| (id.0 as usize) < shown.events);
    let period = shown.view.moment.time.as_micros() / REDRAW_EVERY;
    let at_rest = (!is_animated).then(|| shown.clone());
    let up = shown.view.nodes.values().filter(|node| node.is_up()).count();
    use_memo((at_rest, (period, commands, up), shown.report.clone(), width, *has_power), |_| {
        let timeline = shown.report.as_ref().map(|report| report.shown_timeline());
        let strip = (width > 0.0)
            .then(|| traffic::strip(&shown.run, &shown.view, timeline, width, *has_power))?;
        let items = strip.picture.items.iter().cloned().map(Rc::new).collect();
        Some((strip, items))
    })
}

/// Selects the tile that an event is aimed at, or presses its power button.
fn press_handler(props: &StripProps, drawn: Rc<Drawn>) -> Callback<Event> {
    let (view, on_pick, on_command) =
        (props.shown.in_turn().view, props.on_pick.clone(), props.on_command.clone());
    Callback::from(move |event: Event| {
        let id =
            event.target_dyn_into::<Element>().and_then(|target| target.get_attribute("data-id"));
        let mut items = drawn.iter().flat_map(|(_, items)| items);
        let Some(item) = items.find(|item| Some(&item.id) == id.as_ref()) else { return };
        match item.pick() {
            Some(&Pick::Node(node)) if item.id.starts_with(POWER) => {
                let is_up = view.nodes.get(&node).is_some_and(|state| state.is_up());
                on_command.emit(if is_up { Command::Crash(node) } else { Command::Restart(node) });
            }
            Some(pick) => on_pick.emit(pick.clone()),
            None => {}
        }
    })
}

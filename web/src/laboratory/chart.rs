//! The chart as SVG. It is one stop of the keyboard; arrows go from point to point.

use std::rc::Rc;

use dynamo_lab::picture::Picture;
use dynamo_scene::chart::{HEIGHT, series_items};
use dynamo_scene::shape::{Item, Point, number};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::open::open;
use crate::kit::shapes::element;
use crate::state::store::Dispatch;

/// Where a chart stands, and where the keyboard is in it.
#[derive(Clone)]
pub(crate) struct Frame {
    pub room: NodeRef,
    pub width: f64,
    /// The point that the keyboard is at, in the order of lines and points.
    pub at: UseStateHandle<usize>,
    pub dispatch: Dispatch,
}

/// The chart; `runs` are the texts of the runs behind it.
pub(crate) fn chart(frame: &Frame, picture: &Picture, runs: &Rc<Vec<String>>, title: &str) -> Html {
    let places: Vec<_> = picture.places.iter().flatten().copied().collect();
    let (runs, title, dispatch) = (runs.clone(), title.to_string(), frame.dispatch.clone());
    let go = move |point: usize| {
        open(&runs[places[point].cell], places[point].example, &title, &dispatch)
    };
    html! {
        <div class="chart">
            <ul class="plain chart-lines" aria-hidden="true">
                { for picture.chart.lines.iter().enumerate().filter(|(_, line)| !line.name.is_empty()).map(|(index, line)| {
                    html! {
                        <li>
                            <svg width="34" height="16">
                                { for series_items(index, Point::new(0.0, 8.0)).iter().map(element) }
                            </svg>
                            { &line.name }
                        </li>
                    }
                }) }
            </ul>
            { points(frame, &picture.chart.items(frame.width), Rc::new(go)) }
        </div>
    }
}

/// The shapes of a chart. `go` is called with the number of the point that was selected.
fn points(frame: &Frame, items: &[Item], go: Rc<dyn Fn(usize)>) -> Html {
    let Frame { room, at, .. } = frame;
    let is_point = |item: &&Item| item.id.starts_with("point.");
    let last = items.iter().filter(is_point).count().saturating_sub(1);
    let now = (**at).min(last);
    let onkeydown = {
        let (at, room) = (at.clone(), room.clone());
        Callback::from(move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => (now + 1).min(last),
                "ArrowLeft" | "ArrowDown" => now.saturating_sub(1),
                "Home" => 0,
                "End" => last,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            at.set(next);
            focus(&room, next);
        })
    };
    let point = |(index, item): (usize, &Item)| {
        let (click, press) = (go.clone(), go.clone());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                press(index);
            }
        });
        let tabindex = if index == now { "0" } else { "-1" };
        html! {
            <g key={item.id.clone()} class="chart-press" role="button" {tabindex} aria-label={item.title.clone()}
                onclick={move |_| click(index)} {onkeydown}>
                { element(item) }
            </g>
        }
    };
    html! {
        <svg width="100%" height={number(HEIGHT)} role="group" aria-label="Chart: arrow keys move between points, Enter opens the run" {onkeydown}>
            { for items.iter().filter(|item| !is_point(item)).map(element) }
            { for items.iter().filter(is_point).enumerate().map(point) }
        </svg>
    }
}

/// Gives the keyboard to this point.
fn focus(room: &NodeRef, index: usize) {
    let points = room.cast::<HtmlElement>();
    let points = points.and_then(|room| room.query_selector_all(".chart-press").ok());
    let point = points.and_then(|points| points.get(index as u32));
    if let Some(point) = point {
        // Shapes take the keyboard as other elements do, by a method of the same name.
        let _ = point.unchecked_into::<HtmlElement>().focus();
    }
}

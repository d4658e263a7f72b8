//! The chart as SVG. It is one stop of the keyboard; arrows go from point to point.

use std::rc::Rc;

use dynamo_lab::picture::Picture;
use dynamo_scene::chart::{HEIGHT, series_items};
use dynamo_scene::shape::{Item, Point};
use dynamo_words as say;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::open::open;
use crate::kit::shapes::element;
use crate::run::store::Dispatch;

/// Where a chart stands, and where the keyboard is in it.
#[derive(Clone)]
pub struct Frame {
    pub room: NodeRef,
    pub width: f64,
    /// The point that the keyboard is at, in the order of lines and points.
    pub at: UseStateHandle<usize>,
    pub dispatch: Dispatch,
}

/// The chart; `runs` are the texts of the runs behind it.
pub fn chart(frame: &Frame, picture: &Picture, runs: &Rc<Vec<String>>, title: &str) -> Html {
    let Frame { room, width, at, dispatch } = frame;
    let places: Vec<_> = picture.places.iter().flatten().copied().collect();
    let last = places.len().saturating_sub(1);
    let now = (**at).min(last);
    let items = picture.chart.items(*width);
    let is_point = |item: &&Item| item.id.starts_with("point.");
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
            <svg width="100%" height={HEIGHT.to_string()} role="group" aria-label={say::lab::CHART} {onkeydown}>
                { for items.iter().filter(|item| !is_point(item)).map(element) }
                { for items.iter().filter(is_point).zip(&places).enumerate().map(|(index, (item, place))| {
                    let go = {
                        let (runs, title, dispatch, place) = (runs.clone(), title.to_string(), dispatch.clone(), *place);
                        move || open(&runs[place.cell], place.example, &title, &dispatch)
                    };
                    let onclick = { let go = go.clone(); Callback::from(move |_: MouseEvent| go()) };
                    let onkeydown = Callback::from(move |event: KeyboardEvent| {
                        if matches!(event.key().as_str(), "Enter" | " ") {
                            event.prevent_default();
                            event.stop_propagation();
                            go();
                        }
                    });
                    let tabindex = if index == now { "0" } else { "-1" };
                    html! {
                        <g key={item.id.clone()} class="chart-press" role="button" {tabindex} aria-label={item.title.clone()} {onclick} {onkeydown}>
                            { element(item) }
                        </g>
                    }
                }) }
            </svg>
        </div>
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

//! Shapes as keyed SVG elements.

use std::rc::Rc;

use dynamo_scene::badges::{Origin, badge_of};
use dynamo_scene::shape::{Item, Shape, number};
use yew::prelude::*;

/// Renders shapes of which few change at a time. Each is a component, so Yew skips the others.
pub(crate) fn elements(items: &[Rc<Item>]) -> Html {
    let drawn = items.iter().map(|item| {
        html! { <Drawn key={item.id.as_str()} {item} /> }
    });
    html! { <g>{ for drawn }</g> }
}

#[derive(PartialEq, Properties)]
struct DrawnProps {
    item: Rc<Item>,
}

#[component]
fn Drawn(props: &DrawnProps) -> Html {
    element(&props.item)
}

/// Renders one shape.
pub(crate) fn element(item: &Item) -> Html {
    let class = wasm_bindgen::intern(&item.class).to_string();
    let key = item.id.clone();
    let opacity = item.opacity();
    let id = item.touch.is_some().then(|| item.id.clone());
    let tabindex = item.is_stop.then_some("0");
    let role = item.is_stop.then_some("button");
    let label = item.title.clone().filter(|_| item.is_stop);
    let tip = match &item.title {
        Some(title) if !item.is_stop => html! { <title>{ told(title, &item.class) }</title> },
        _ => Html::default(),
    };
    match &item.shape {
        Shape::Circle { at, radius } => html! {
            <circle {key} {class} {opacity} data-id={id} {tabindex} {role} aria-label={label}
                cx={number(at.x)} cy={number(at.y)} r={number(*radius)}>{ tip }</circle>
        },
        Shape::Line { from, to } => html! {
            <line {key} {class} {opacity} data-id={id}
                x1={number(from.x)} y1={number(from.y)}
                x2={number(to.x)} y2={number(to.y)}>{ tip }</line>
        },
        Shape::Rectangle { at, width, height, corner } => html! {
            <rect {key} {class} {opacity} data-id={id} {tabindex} {role} aria-label={label}
                x={number(at.x - width / 2.0)} y={number(at.y - height / 2.0)}
                width={number(*width)} height={number(*height)} rx={number(*corner)}>
                { tip }
            </rect>
        },
        Shape::Path { d } => html! {
            <path {key} {class} {opacity} data-id={id} d={d.clone()}>{ tip }</path>
        },
        Shape::Dots { d, size } => html! {
            <path {key} {class} d={d.clone()} stroke-width={number(*size)} />
        },
        // Firefox translates the text of pictures too, much of which is keys and values.
        Shape::Text { at, text, size, anchor } => html! {
            <text translate="no" {key} {class} {opacity} data-id={id} text-anchor={anchor.name()}
                x={number(at.x)} y={number(at.y + size * 0.35)} font-size={number(*size)}>
                { tip }{ text.clone() }
            </text>
        },
    }
}

/// The title of a shape, and for a part of the protocol, whether that is from the paper.
fn told(title: &str, class: &str) -> String {
    match badge_of(class).filter(|badge| badge.origin != Origin::Drawn) {
        Some(badge) => format!("{title} · {}", badge.origin.words()),
        None => title.to_string(),
    }
}

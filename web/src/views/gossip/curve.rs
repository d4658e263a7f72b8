//! The number of nodes that know of a change, over time. The list below it is its text equivalent.

use dynamo_analysis::overview::Telling;
use dynamo_core::Duration;
use dynamo_explain::phrases::length;
use dynamo_sim::View;
use yew::prelude::*;

/// The edges of the plot. They are percentages, so that it fits any panel without scaling its text.
const LEFT: f64 = 12.0;
const RIGHT: f64 = 98.0;
const TOP: f64 = 6.0;
const BOTTOM: f64 = 84.0;
/// With more nodes or longer names, the labels would overlap or leave the panel.
const MOST_NAMED: usize = 8;
const LONGEST_NAME: usize = 3;

fn percent(value: f64) -> String {
    format!("{value:.1}%")
}

fn line(class: &'static str, [x1, y1]: [f64; 2], [x2, y2]: [f64; 2]) -> Html {
    html! { <line {class} x1={percent(x1)} y1={percent(y1)} x2={percent(x2)} y2={percent(y2)} /> }
}

fn label(class: &'static str, [x, y]: [f64; 2], text: String) -> Html {
    html! { <text {class} x={percent(x)} y={percent(y)}>{ text }</text> }
}

/// The length of the time axis. It fits a small cluster, and doubles when needed, so that it
/// neither moves with each hop nor gives away when the last will be.
fn axis(view: &View, elapsed: Duration) -> u64 {
    let shortest = (view.settings.config.gossip_every.as_micros() * 3 / 5).max(1);
    shortest * elapsed.as_micros().div_ceil(shortest).next_power_of_two()
}

pub(crate) fn curve(view: &View, tellings: &[Telling], uninformed: usize) -> Html {
    let Some(last) = tellings.last() else { return Html::default() };
    let waited = if uninformed > 0 { view.moment.time.since(last.at).as_micros() } else { 0 };
    let elapsed = Duration::micros(last.after.as_micros() + waited);
    let (nodes, micros) = (tellings.len() + uninformed, axis(view, elapsed));
    let x = |after: Duration| LEFT + (RIGHT - LEFT) * after.as_micros() as f64 / micros as f64;
    let y = |count: usize| BOTTOM + (TOP - BOTTOM) * count as f64 / nodes as f64;

    let mut shapes = Vec::new();
    for count in [0, nodes] {
        shapes.push(line("curve-rule", [LEFT, y(count)], [RIGHT, y(count)]));
        shapes.push(label("curve-before", [LEFT, y(count)], count.to_string()));
    }
    for (class, time) in [("curve-middle", micros / 2), ("curve-end", micros)] {
        let time = Duration::micros(time);
        shapes.push(label(class, [x(time), BOTTOM.midpoint(100.0)], length(time)));
    }
    let end = if uninformed > 0 { x(elapsed) } else { RIGHT };
    for (earlier, telling) in tellings.iter().enumerate() {
        let (left, level) = (x(telling.after), y(earlier + 1));
        let right = tellings.get(earlier + 1).map_or(end, |next| x(next.after));
        shapes.push(line("curve-step", [left, y(earlier)], [left, level]));
        shapes.push(line("curve-step", [left, level], [right, level]));
        let name = view.name(telling.node);
        if nodes <= MOST_NAMED && name.chars().count() <= LONGEST_NAME {
            shapes.push(line("curve-dot", [left, level], [left, level]));
            shapes.push(label("curve-before curve-name", [left, level], name));
        }
    }
    html! { <svg class="curve" aria-hidden="true">{ for shapes }</svg> }
}

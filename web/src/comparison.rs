//! The comparison of two runs: their counters, and how their states differ.

use dynamo_analysis::compare::Aspect;
use dynamo_explain::differences;
use dynamo_explain::phrases::tally::counter;
use dynamo_explain::phrases::text::instant;
use dynamo_session::session::Transport;
use dynamo_session::shown::pair::{Count, SecondRun};
use dynamo_session::shown::{Shown, sides};
use yew::prelude::*;

use crate::kit::tag;
use crate::kit::text::fact;
use crate::parts::link;
use crate::state::store::Dispatch;
use crate::words::compare as said;

/// How many differences are listed.
const MOST: usize = 60;

/// The tables of the comparison with another branch.
pub(crate) fn compare(shown: &Shown, dispatch: &Dispatch) -> Html {
    let Some(beside) = &shown.comparison else {
        return Html::default();
    };
    let names = sides(shown, beside).map(|side| side.name);
    html! {
        <div class="twins">
            { own_acts(shown, beside) }
            <table class="table twin-counts">
                <caption>{ "Totals so far" }</caption>
                { head("Metric", &names, true) }
                <tbody>{ for beside.counts.iter().map(|row| count_row(row, beside.is_first, dispatch)) }</tbody>
            </table>
            <table class="table twin-differences">
                <caption>{ "Current differences" }</caption>
                if beside.differences.is_empty() {
                    <tbody><tr><td>{ "Both runs are in the same state." }</td></tr></tbody>
                } else {
                    { head("Item", &names, false) }
                    <tbody>{ for beside.differences.iter().take(MOST).map(|aspect| aspect_row(aspect, shown, beside, dispatch)) }</tbody>
                }
            </table>
            if beside.differences.len() > MOST {
                { tag::hint(said::more(beside.differences.len() - MOST)) }
            }
        </div>
    }
}

/// The commands that only one of the two runs has.
fn own_acts(shown: &Shown, beside: &SecondRun) -> Html {
    let acts = ordered(shown.tree.apart(shown.place, beside.place), beside.is_first);
    let acts = acts.into_iter().zip(sides(shown, beside)).filter(|(lines, _)| !lines.is_empty());
    html! {
        <dl class="facts">
            { for acts.map(|(lines, side)| fact(&said::only(&side.name), html! {
                <ul class="plain branch-acts">
                    { for lines.into_iter().map(|line| html! { <li><code>{ line.to_string() }</code></li> }) }
                </ul>
            })) }
        </dl>
    }
}

fn head(first: &'static str, names: &[String; 2], has_difference: bool) -> Html {
    html! {
        <thead><tr>
            <th scope="col">{ first }</th>
            { for names.iter().map(|name| html! { <th scope="col"><span class="twin-run" title={name.clone()}>{ name }</span></th> }) }
            if has_difference {
                <th scope="col"><span aria-hidden="true">{ "≠" }</span><span class="hidden">{ "Difference" }</span></th>
            }
        </tr></thead>
    }
}

/// Takes the values of the shown run and of the second run, and returns them in the order in which
/// the runs are drawn.
fn ordered<T>([shown, other]: [T; 2], other_is_first: bool) -> [T; 2] {
    if other_is_first { [other, shown] } else { [shown, other] }
}

fn count_row(count: &Count, other_is_first: bool, dispatch: &Dispatch) -> Html {
    let [first, second] = ordered(count.counts, other_is_first);
    let (name, sentence) = counter(count.what);
    let difference = said::difference(first, second);
    let class = count.since.is_some().then_some("is-different");
    let difference = match count.since {
        None => html! { difference },
        Some(moment) => {
            let dispatch = dispatch.clone();
            let label = said::since(&difference, &instant(moment.time));
            let onclick =
                Callback::from(move |_: MouseEvent| dispatch.dispatch(Transport::Seek(moment)));
            html! { <button type="button" class="link" aria-label={label.clone()} title={label} {onclick}>{ difference }</button> }
        }
    };
    html! {
        <tr key={name} {class}>
            <th scope="row" title={sentence}>{ name }</th>
            <td>{ first }</td><td>{ second }</td><td>{ difference }</td>
        </tr>
    }
}

fn aspect_row(aspect: &Aspect, shown: &Shown, beside: &SecondRun, dispatch: &Dispatch) -> Html {
    let name = differences::name(aspect, &shown.view, &beside.view);
    let states =
        [&shown.view, &beside.view].map(|view| differences::state(aspect, view, &beside.letters));
    let [first, second] = ordered(states, beside.is_first);
    let what = match aspect.pick() {
        Some(pick) => link(dispatch, pick, &name),
        None => html! { &name },
    };
    html! {
        <tr><th scope="row">{ what }</th><td>{ first }</td><td>{ second }</td></tr>
    }
}

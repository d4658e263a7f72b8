//! "Choose N, R and W": the fields. Requirements come first, then the cluster.

use dynamo_lab::tune::{Scenario, System, TuneInput};
use dynamo_sim::english;
use strum::VariantArray;
use yew::prelude::*;

use super::{State, Store, id};
use crate::kit::fields::{Choice, Field, typed};

const PERCENTILES: [(&str, &str); 3] = [("95", "p95"), ("99", "p99"), ("99.9", "p99.9")];
const LATENCIES: [(&str, &str); 2] = [("", "One message, one way"), ("3/2/2", "Measured requests")];
/// The name of each requirement in a link, and its label.
const REQUIREMENTS: [(&str, &str); 4] = [
    ("fresh", "Reads see acknowledged writes"),
    ("fresh-everywhere", "…also from other data centres"),
    ("durable", "A write survives one lost disk"),
    ("available", "Requests succeed with one node down"),
];

pub(super) fn fields(state: &State, store: &Store) -> Html {
    let fields = |inputs: &[TuneInput]| -> Html {
        inputs.iter().filter(|it| state.has(**it)).map(|it| field(*it, state, store)).collect()
    };
    let has_centres = state.has(TuneInput::Delay);
    let requirements = REQUIREMENTS.iter().filter(|it| has_centres || it.0 != REQUIREMENTS[1].0);
    let measure = store.clone();
    let on_choose = move |text| measure.change(|it| it.choose_latencies(text));
    let kind = Field {
        id: "tune-latencies",
        label: "The latencies below are of",
        class: "is-wide",
        ..Field::default()
    };
    html! {
        <>
            <fieldset class="tune-fields">
                <legend>{ "What must hold" }</legend>
                <div class="is-wide">{ for requirements.map(|it| requirement(it.0, it.1, state, store)) }</div>
                { fields(&[TuneInput::Failure, TuneInput::Target, TuneInput::Percentile]) }
            </fieldset>
            <details open={state.is_unfolded}>
                <summary>{ "Your cluster" }<span>{ format!(": {}", english::counted(state.texts[TuneInput::Nodes as usize].parse::<u16>().unwrap_or(0), "node")) }</span></summary>
                <div class="tune-fields">
                    { fields(&[TuneInput::System, TuneInput::Reads, TuneInput::Nodes, TuneInput::DataCentres, TuneInput::Delay, TuneInput::Names, TuneInput::Delays]) }
                    { kind.around(html! {
                        <Choice id="tune-latencies" of={LATENCIES.to_vec()} now={LATENCIES[usize::from(state.is_measured)].0} {on_choose} />
                    }) }
                    { fields(&[TuneInput::Median, TuneInput::P99, TuneInput::Disk, TuneInput::WriteMedian, TuneInput::WriteP99, TuneInput::MeasuredAt]) }
                </div>
            </details>
            // A reload restores the texts of fields, and so the candidates.
            <div hidden=true>{ fields(&[TuneInput::Candidates]) }</div>
        </>
    }
}

fn requirement(name: &'static str, label: &'static str, state: &State, store: &Store) -> Html {
    let names: Vec<&str> = state.texts[TuneInput::Require as usize].split(',').collect();
    let (fresh, everywhere) = (REQUIREMENTS[0].0, REQUIREMENTS[1].0);
    let has = |it: &str| names.contains(&it) || it == fresh && names.contains(&everywhere);
    let checked = has(name);
    // Freshness everywhere implies freshness, so it goes when that does.
    let stays = |it: &&str| {
        if *it == name { !checked } else { has(it) && (name, *it) != (fresh, everywhere) }
    };
    let next = REQUIREMENTS.iter().map(|it| it.0).filter(stays).collect::<Vec<_>>().join(",");
    let (next, store) = (if next.is_empty() { "none".into() } else { next }, store.clone());
    let onchange = move |_| store.change(|it| it.choose(TuneInput::Require, next.clone()));
    html! { <label key={name} class="check"><input type="checkbox" {checked} {onchange} />{ label }</label> }
}

fn field(input: TuneInput, state: &State, store: &Store) -> Html {
    let (id, now, store) = (id(input), state.texts[input as usize].clone(), store.clone());
    let is_wrong = state.error.as_ref().is_some_and(|(wrong, _)| *wrong == input);
    let of: Vec<_> = match input {
        TuneInput::Failure => Scenario::CHOICES.map(|it| (it.name(), it.choice_label())).into(),
        TuneInput::Percentile => PERCENTILES.into(),
        TuneInput::System => System::VARIANTS.iter().map(|it| (it.name(), it.label())).collect(),
        _ => Vec::new(),
    };
    let label = match input {
        TuneInput::Median if state.is_measured => "Read p50 (ms)",
        TuneInput::P99 if state.is_measured => "Read p99 (ms)",
        _ => input.label(),
    };
    // The error is below all fields, which are too narrow for it.
    let is_list = matches!(input, TuneInput::Names | TuneInput::Delays);
    let class = match (is_list, is_wrong) {
        (true, true) => "is-wide is-wrong",
        (true, false) => "is-wide",
        (false, true) => "is-wrong",
        (false, false) => "",
    };
    let placeholder = match input {
        TuneInput::Names => Some("dc1, dc2, …"),
        TuneInput::Delays => Some("such as dc1/dc2: 30, dc2/dc3: 65"),
        TuneInput::WriteMedian | TuneInput::WriteP99 => Some("optional"),
        _ => None,
    };
    Field { id: &id, label, class, ..Field::default() }.around(match of.is_empty() {
        false => html! { <Choice id={id.clone()} {of} {now} on_choose={move |text| store.change(|it| it.choose(input, text))} /> },
        true => html! {
            <input id={id.clone()} class="input" inputmode={(input != TuneInput::MeasuredAt && !is_list).then_some("decimal")} autocomplete="off" autocapitalize="none" autocorrect="off" value={now}
                {placeholder}
                aria-invalid={is_wrong.then_some("true")} aria-describedby={is_wrong.then_some("tune-error")}
                oninput={on_edit(input, store)} />
        },
    })
}

/// Typing waits for Update. A text that a reload restores is no typing, and gets its answer at once.
fn on_edit(input: TuneInput, store: Store) -> Callback<InputEvent> {
    Callback::from(move |event: InputEvent| {
        store.change(|state| {
            state.edit(input, typed(&event));
            if !event.is_trusted()
                && let Ok(inputs) = state.read()
            {
                state.start(&inputs);
            }
        });
    })
}

//! The fields: the requirements, the cluster and the workload.

use dynamo_lab::tune::{Scenario, System, TuneInput};
use dynamo_sim::english;
use strum::VariantArray;
use yew::prelude::*;

use super::Controls;
use super::draft::{Draft, field_id};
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

pub(super) fn fields(draft: &Draft, controls: &Controls) -> Html {
    let fields = |inputs: &[TuneInput]| -> Html {
        inputs
            .iter()
            .filter(|it| draft.applies(**it))
            .map(|it| field(*it, draft, controls))
            .collect()
    };
    let has_centres = draft.applies(TuneInput::Delay);
    let requirements = REQUIREMENTS.iter().filter(|it| has_centres || it.0 != REQUIREMENTS[1].0);
    // The user enters the measurements next, so nothing starts yet.
    let on_choose = {
        let controls = controls.clone();
        move |text| controls.change_draft(|draft| draft.choose_latencies(text))
    };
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
                <div class="is-wide">{ for requirements.map(|it| requirement(it.0, it.1, draft, controls)) }</div>
                { fields(&[TuneInput::Failure, TuneInput::Target, TuneInput::Percentile]) }
            </fieldset>
            <details open={draft.is_unfolded()}>
                <summary>{ "Your cluster and workload" }<span>{ format!(": {}", english::counted(draft.text(TuneInput::Nodes).parse::<u16>().unwrap_or(0), "node")) }</span></summary>
                <div class="tune-fields">
                    { fields(&[TuneInput::System, TuneInput::Timeout, TuneInput::Rate, TuneInput::Keys, TuneInput::Reads]) }
                    { fields(&[TuneInput::Nodes, TuneInput::DataCentres, TuneInput::Delay, TuneInput::Names, TuneInput::Delays]) }
                    { kind.around(html! {
                        <Choice id="tune-latencies" of={LATENCIES.to_vec()} now={LATENCIES[usize::from(draft.is_measured())].0} {on_choose} />
                    }) }
                    { fields(&[TuneInput::Median, TuneInput::P99, TuneInput::Disk, TuneInput::WriteMedian, TuneInput::WriteP99, TuneInput::MeasuredAt]) }
                </div>
            </details>
        </>
    }
}

fn requirement(
    name: &'static str,
    label: &'static str,
    draft: &Draft,
    controls: &Controls,
) -> Html {
    let names: Vec<&str> = draft.text(TuneInput::Require).split(',').collect();
    let (fresh, everywhere) = (REQUIREMENTS[0].0, REQUIREMENTS[1].0);
    let has = |it: &str| names.contains(&it) || it == fresh && names.contains(&everywhere);
    let checked = has(name);
    // Freshness everywhere implies freshness, so it goes when that does.
    let stays = |it: &&str| {
        if *it == name { !checked } else { has(it) && (name, *it) != (fresh, everywhere) }
    };
    let next = REQUIREMENTS.iter().map(|it| it.0).filter(stays).collect::<Vec<_>>().join(",");
    let next = if next.is_empty() { "none".into() } else { next };
    let onchange = on_choice(TuneInput::Require, controls).reform(move |_| next.clone());
    html! { <label key={name} class="check"><input type="checkbox" {checked} {onchange} />{ label }</label> }
}

fn field(input: TuneInput, draft: &Draft, controls: &Controls) -> Html {
    let id = field_id(input);
    let now = draft.text(input).to_string();
    let is_wrong = draft.error().is_some_and(|(wrong, _)| *wrong == input);
    let of: Vec<_> = match input {
        TuneInput::Failure => Scenario::CHOICES.map(|it| (it.name(), it.choice_label())).into(),
        TuneInput::Percentile => PERCENTILES.into(),
        TuneInput::System => System::VARIANTS.iter().map(|it| (it.name(), it.label())).collect(),
        _ => Vec::new(),
    };
    let label = match input {
        TuneInput::Median if draft.is_measured() => "Read p50 (ms)",
        TuneInput::P99 if draft.is_measured() => "Read p99 (ms)",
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
        TuneInput::Names => Some("dc1, dc2, …".into()),
        TuneInput::Delays => Some("such as dc1/dc2: 30, dc2/dc3: 65".into()),
        TuneInput::WriteMedian | TuneInput::WriteP99 => Some("optional".into()),
        TuneInput::Rate | TuneInput::Timeout => draft.default_text(input),
        _ => None,
    };
    Field { id: &id, label, class, ..Field::default() }.around(match of.is_empty() {
        false => html! { <Choice id={id.clone()} {of} {now} on_choose={on_choice(input, controls)} /> },
        true => html! {
            <input id={id.clone()} class="input" inputmode={(input != TuneInput::MeasuredAt && !is_list).then_some("decimal")} autocomplete="off" autocapitalize="none" autocorrect="off" value={now}
                {placeholder}
                aria-invalid={is_wrong.then_some("true")} aria-describedby={is_wrong.then_some("tune-error")}
                oninput={on_edit(input, controls)} />
        },
    })
}

/// Unlike typing, a choice takes effect at once.
fn on_choice(input: TuneInput, controls: &Controls) -> Callback<String> {
    let controls = controls.clone();
    Callback::from(move |text| {
        controls.change_draft(|draft| draft.edit(input, text));
        controls.apply_draft();
    })
}

/// Typing waits for Update. A text that a reload restores is no typing, and gets its answer at once.
fn on_edit(input: TuneInput, controls: &Controls) -> Callback<InputEvent> {
    let controls = controls.clone();
    Callback::from(move |event: InputEvent| {
        let text = typed(&event);
        if text == controls.draft.borrow().text(input) {
            return;
        }
        controls.change_draft(|draft| draft.edit(input, text));
        let inputs = controls.draft.borrow().read();
        if !event.is_trusted()
            && let Ok(inputs) = inputs
        {
            controls.set_inputs(inputs);
        }
    })
}

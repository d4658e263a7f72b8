//! A slider for one field of a workload. It applies when it is released, and takes typed values too.

use dynamo_lab::csv::decimal;
use dynamo_sim::script::{Workload, half_width};
use yew::prelude::*;

use super::fields;
use crate::kit::fields::{on_choose, on_type};
use crate::kit::lock::for_command;

/// Small numbers are further apart, because a tenfold matters alike everywhere.
const COUNTS: &[u16] = &[1, 2, 3, 5, 10, 15, 20, 30, 50, 75, 100, 150, 200, 300, 500, 750, 1_000];
const PERCENTAGES: &[u16] = &[0, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 100];

/// A field with a slider.
pub(super) struct SliderSpec {
    /// Its name in a script.
    name: &'static str,
    label: &'static str,
    /// The values at which the slider stops.
    stops: &'static [u16],
    /// What follows its number.
    unit: &'static str,
}

pub(super) const SLIDERS: [SliderSpec; 3] = [
    SliderSpec { name: "rate", label: "Requests per second", stops: COUNTS, unit: "" },
    SliderSpec { name: "reads", label: "Reads", stops: PERCENTAGES, unit: "%" },
    SliderSpec { name: "keys", label: "Keys", stops: COUNTS, unit: "" },
];

impl SliderSpec {
    /// Its value in a workload, in its unit.
    fn value(&self, workload: Workload) -> f64 {
        match self.name {
            "rate" => workload.rate.into(),
            "keys" => workload.keys.into(),
            _ => f64::from(workload.reads.in_millionths()) / 1e4,
        }
    }

    fn changed(&self, workload: Workload, typed: &str) -> Result<Workload, String> {
        let number = half_width(typed).trim().trim_end_matches(self.unit).trim_end().to_string();
        let (first, last) = (self.stops[0], self.stops[self.stops.len() - 1]);
        let changed = fields::with_text(workload, self.name, &(number + self.unit));
        let kind = if self.stops == COUNTS { "whole number" } else { "number" };
        changed.map_err(|_| format!("Enter a {kind} from {first} to {last}{}.", self.unit))
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct SliderProps {
    /// Which of the [`SLIDERS`] it is.
    pub index: usize,
    pub workload: Workload,
    pub on_apply: Callback<Workload>,
}

#[component]
pub(super) fn Slider(SliderProps { index, workload, on_apply }: &SliderProps) -> Html {
    let (spec, workload): (&'static SliderSpec, _) = (&SLIDERS[*index], *workload);
    // The text while it is dragged or typed, or while it is wrong.
    let draft = use_state_eq(|| None::<String>);
    let error = use_state_eq(|| None::<String>);
    // Undo, a seek or another run can change the value, which then replaces the text.
    use_effect_with(spec.value(workload), {
        let (draft, error) = (draft.setter(), error.setter());
        move |_| {
            draft.set(None);
            error.set(None);
        }
    });
    let apply = {
        let (draft, error, on_apply) = (draft.setter(), error.setter(), on_apply.clone());
        move |typed: String| {
            let changed = spec.changed(workload, &typed);
            draft.set(changed.is_err().then_some(typed));
            error.set(changed.clone().err());
            changed
                .into_iter()
                .filter(|changed| *changed != workload)
                .for_each(|changed| on_apply.emit(changed));
        }
    };
    let at_stop = move |position: String| {
        let stop = position.parse().ok().and_then(|position: usize| spec.stops.get(position));
        format!("{}{}", stop.unwrap_or(&spec.stops[0]), spec.unit)
    };
    let text = (*draft).clone().unwrap_or_else(|| decimal(spec.value(workload)) + spec.unit);
    let value = spec.value(spec.changed(workload, &text).unwrap_or(workload));
    let position = spec.stops.iter().rposition(|stop| f64::from(*stop) <= value).unwrap_or(0);

    let (dragged, typed) = (draft.setter(), draft.setter());
    let on_drag = on_type(move |position| dragged.set(Some(at_stop(position))));
    let on_release = on_choose({
        let apply = apply.clone();
        move |position| apply(at_stop(position))
    });
    let id = format!("load-{}", spec.name);
    let error_id = format!("{id}-error");
    html! {
        <div class="slider">
            <label for={id.clone()}>{ spec.label }</label>
            { for_command(html! {
                <input {id} class="input" inputmode="decimal" autocomplete="off" autocapitalize="none" autocorrect="off" value={text.clone()}
                    aria-invalid={error.is_some().then_some("true")} aria-describedby={error.is_some().then(|| error_id.clone())}
                    oninput={on_type(move |text| typed.set(Some(text)))} onchange={on_choose(apply)} />
            }) }
            { for_command(html! {
                <input type="range" min="0" max={(spec.stops.len() - 1).to_string()} value={position.to_string()}
                    aria-label={spec.label} aria-valuetext={text} oninput={on_drag} onchange={on_release} />
            }) }
            if let Some(error) = &*error { <p id={error_id} class="error" role="alert">{ error }</p> }
        </div>
    }
}

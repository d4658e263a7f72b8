//! The controls that add and remove the user's own candidates.

use dynamo_lab::tune::{Configuration, Inputs};
use yew::prelude::*;

use crate::kit::fields::{Choice, NumberChoice};
use crate::kit::tag;

/// The name of each quorum in a candidate, and its label. The last needs several data centres.
const MODES: [(&str, &str); 3] = [("strict", "Strict"), ("sloppy", "Sloppy"), ("local", "Local")];

/// The props of [`Candidates`].
#[derive(PartialEq, Properties)]
pub(crate) struct CandidatesProps {
    /// The cluster, and the candidates so far.
    pub inputs: Inputs,
    /// Called with the text of a candidate. It returns why that was refused.
    pub on_add: Callback<String, Option<String>>,
    pub on_remove: Callback<Configuration>,
}

/// What the lists show, and why it was refused.
#[derive(Clone, PartialEq)]
struct Draft {
    n: u8,
    r: u8,
    w: u8,
    mode: String,
    error: Option<String>,
}

/// The lists for a new candidate, and a button to remove each earlier one.
#[component]
pub(crate) fn Candidates(props: &CandidatesProps) -> Html {
    let state = use_state_eq(|| Draft { n: 3, r: 1, w: 1, mode: MODES[0].0.into(), error: None });
    let inputs = &props.inputs;
    let modes = if inputs.data_centres() > 1 { &MODES[..] } else { &MODES[..2] };
    let mut draft = (*state).clone();
    // The cluster or N may have shrunk since the choice.
    draft.n = draft.n.min(inputs.nodes());
    if modes.iter().all(|(name, _)| *name != draft.mode) {
        draft.mode = MODES[0].0.into();
    }
    // A local quorum counts the replicas of one data centre.
    let centres = if draft.mode == "local" { inputs.data_centres() } else { 1 };
    let counted = (draft.n / centres).max(1);
    draft.r = draft.r.min(counted);
    draft.w = draft.w.min(counted);
    let number = |label: &'static str, now: u8, most: u8, set: fn(&mut Draft, u8)| {
        let about = format!("{label} of the candidate");
        html! { <NumberChoice is_in_form=true {label} {about} {now} {most} on_choose={edit(&state, &draft, set)} /> }
    };
    let add = {
        let on_add = props.on_add.clone();
        edit(&state, &draft, move |draft, _: MouseEvent| {
            let Draft { n, r, w, mode, .. } = &draft;
            draft.error = on_add.emit(format!("{n}/{r}/{w}/{mode}"));
        })
    };
    let remove = |&candidate: &Configuration| {
        let on_remove = props.on_remove.clone();
        let onclick = edit(&state, &draft, move |_, _: MouseEvent| on_remove.emit(candidate));
        let name = candidate.text();
        html! {
            <button key={&*name} type="button" class="button is-quiet is-small" aria-label={format!("Remove {name}")} {onclick}>{ &name }{ " ×" }</button>
        }
    };
    html! {
        <div class="actions advice-candidates" role="group" aria-label="Your candidates">
            { number("N", draft.n, inputs.nodes(), |draft, n| draft.n = n) }
            { number("R", draft.r, counted, |draft, r| draft.r = r) }
            { number("W", draft.w, counted, |draft, w| draft.w = w) }
            <Choice id="tune-mode" label={Some("Quorum of the candidate")} of={modes.to_vec()} now={draft.mode.clone()}
                on_choose={edit(&state, &draft, |draft, mode| draft.mode = mode)} />
            { tag::button("button", "Add a candidate", add) }
            <>{ for inputs.candidates().iter().map(remove) }</>
            if let Some(error) = &draft.error { <p class="error" role="alert">{ error }</p> }
        </div>
    }
}

/// A callback that clears the error, and then changes the draft.
fn edit<T: 'static>(
    state: &UseStateHandle<Draft>,
    draft: &Draft,
    change: impl Fn(&mut Draft, T) + 'static,
) -> Callback<T> {
    let state = state.clone();
    let draft = draft.clone();
    Callback::from(move |value| {
        let mut next = Draft { error: None, ..draft.clone() };
        change(&mut next, value);
        state.set(next);
    })
}

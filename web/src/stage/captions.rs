//! The steps of the current request and the last captions, under the ring and for screen readers.

use dynamo_words as say;
use yew::prelude::*;

use crate::kit::hooks::use_readable;
use crate::run::caption::{Caption, Line, Steps, latest, latest_marked, steps, story};
use crate::run::shown::Shown;

/// How many captions are shown.
const MOST: usize = 3;

/// The props of [`Captions`] and [`Spoken`].
#[derive(Clone, PartialEq, Properties)]
pub struct CaptionsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether time passes.
    pub playing: bool,
}

/// The last captions, the newest last, and the step of the request that they have reached.
#[component]
pub fn Captions(props: &CaptionsProps) -> Html {
    let Shown { run, view, .. } = &props.shown;
    let lines = use_readable(story(run, view, MOST), props.playing);
    html! {
        <>
            if let Some(steps) = lines.last().and_then(|line| steps(run, view, line.id)) { { strip(steps) } }
            <ol class="captions" aria-label={say::room::STORY}>
                { for lines.into_iter().map(|Line { id, text }| html! { <li key={id.0}>{ text }</li> }) }
            </ol>
        </>
    }
}

fn strip(steps: Steps) -> Html {
    html! {
        <ol class="hops" aria-label={say::narration::STEPS}>
            { for steps.all().map(|hop| {
                let [long, short] = hop.names(steps.of_get);
                html! {
                    <li aria-current={(hop == steps.current).then_some("step")}>
                        <span class="is-long">{ long }</span><span class="is-short">{ short }</span>
                    </li>
                }
            }) }
        </ol>
    }
}

/// What a screen reader is told: every event that a person stops at; while time passes only what
/// the time bar marks.
#[component]
pub fn Spoken(props: &CaptionsProps) -> Html {
    let CaptionsProps { shown, playing } = props;
    let whole = |told: Caption| format!("{} {} {}", told.who, told.text, told.note);
    let told = match (*playing, &shown.report) {
        // The requests of a workload are too many to be announced.
        (true, Some(_)) => story(&shown.run, &shown.view, 1).pop().map(|line| line.text),
        (true, None) => latest_marked(shown).map(whole),
        (false, _) => latest(shown).map(whole),
    };
    let told = use_readable(vec![told.unwrap_or_default()], *playing);
    html! { <p class="hidden" role="status">{ for told }</p> }
}

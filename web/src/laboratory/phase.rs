//! The button that starts, stops and extends a study, and its progress.

use std::cell::RefCell;

use dynamo_lab::study::Sweep;
use dynamo_sim::english;
use yew::prelude::*;

use crate::kit::tag;

pub(crate) const ADD_RUNS: &str = "Add more runs";
pub(crate) const STOPPED: &str = "Stopped. These are the results so far.";

/// How far a study is, with the number of seeds that it should reach.
#[derive(Clone, Copy)]
pub(crate) enum Phase<'a> {
    Ready,
    Going(&'a RefCell<Sweep>, u64),
    Stopped(&'a RefCell<Sweep>, u64),
}

impl Phase<'_> {
    /// The submit button; `start` is its label before any run.
    pub(crate) fn button(self, start: &'static str) -> Html {
        let label = match self {
            Phase::Ready => start,
            Phase::Going(..) => "Stop",
            Phase::Stopped(study, seeds) if study.borrow().seeds() >= seeds => ADD_RUNS,
            Phase::Stopped(..) => "Resume",
        };
        let class = if matches!(self, Phase::Ready) { "button is-main" } else { "button" };
        html! { <button type="submit" {class}>{ label }</button> }
    }

    /// A screen reader is told when it stops, not at every update. `ready` is the status before.
    pub(crate) fn progress(self, ready: &str) -> Html {
        let (mut bar, mut status) = (html! {}, String::new());
        match self {
            Phase::Ready => status = ready.into(),
            Phase::Going(study, seeds) => {
                let (played, cells) = (study.borrow().seeds(), study.borrow().results().len());
                bar = html! {
                    <div class="search">
                        <progress max={seeds.to_string()} value={played.to_string()} aria-label="Runs completed" />
                        { tag::hint(format!("{} of {} runs for each of {cells} combinations", english::thousands(played), english::thousands(seeds))) }
                    </div>
                };
            }
            Phase::Stopped(study, seeds) if study.borrow().seeds() >= seeds => {
                status = based_on(study.borrow().runs());
            }
            Phase::Stopped(..) => status = STOPPED.into(),
        }
        html! { <>{ bar }<p role="status">{ status }</p></> }
    }
}

/// The status of a study that has reached its number of seeds.
pub(crate) fn based_on(runs: u64) -> String {
    format!("Based on {} runs.", english::thousands(runs))
}

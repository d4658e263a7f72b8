//! The part of Share that saves pictures and logs. They are made in slices, and can be stopped.

use std::cell::RefCell;

use dynamo_sim::sliced::{Phase, Task};
use yew::prelude::*;

use super::ShareProps;
use crate::adapters::pictures::{EXPORTS, Export, take_along};
use crate::adapters::{address, slides};
use crate::kit::slices::use_slices;
use crate::kit::tag;
use crate::platform::location::Form;
use crate::state::store::{Dispatch, use_dispatch};

#[derive(PartialEq, Properties)]
pub(super) struct PicturesProps {
    pub share: ShareProps,
    /// Whether the exports that look ahead are offered. They would show a student how the run goes on.
    pub has_logs: bool,
    /// The part of the link after the `#`, whose steps can be printed.
    pub fragment: Option<String>,
}

/// The export that is being made.
struct Job {
    what: Export,
    task: Task<'static, ()>,
    /// Where its last step ended. An export that needs only one slice shows no progress.
    phase: Option<Phase>,
}

/// Pictures and logs of the shown run, and the printout of its steps.
#[component]
pub(super) fn Pictures(PicturesProps { share, has_logs, fragment }: &PicturesProps) -> Html {
    let dispatch = use_dispatch();
    let render = use_force_update();
    let job = use_mut_ref(|| None::<Job>);
    let running = job.clone();
    use_slices(Box::new(move |_| advance(&running)));
    let progress = job.borrow().as_ref().and_then(|job| Some((job.what, job.phase?)));

    let button = |&(what, name): &(Export, &'static str)| {
        let is_running = progress.is_some_and(|(running, _)| running == what);
        let job = job.clone();
        let share = share.clone();
        let dispatch = dispatch.clone();
        let render = render.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            job.replace(if is_running { None } else { Some(start(what, &share, &dispatch)) });
            render.force_update();
        });
        let disabled = progress.is_some() && !is_running;
        // The name keeps its room, so that Stop stays under the pointer.
        html! {
            <button type="button" class="button export" {disabled} {onclick}>
                <span aria-hidden={is_running.then_some("true")}>{ name }</span>
                if is_running { <span>{ "Stop" }</span> }
            </button>
        }
    };
    let copy = {
        let (share, dispatch) = (share.clone(), dispatch.clone());
        Callback::from(move |_: MouseEvent| {
            let view = (share.diagram)();
            // Its notice appears below the picture, which the dialog would cover.
            share.on_close.emit(());
            slides::copy(&share.session, view.as_ref().map(|view| &view.picture), &dispatch);
        })
    };
    let looks_ahead =
        |what: &Export| matches!(what, Export::Poster | Export::Transcript | Export::ShiViz);
    let offered = EXPORTS.iter().filter(|(what, _)| *has_logs || !looks_ahead(what));
    html! {
        <section>
            { tag::heading(if *has_logs { "Images and logs" } else { "Images and handout" }) }
            if *has_logs { { tag::hint("A 16:9 slide of the stage at the current time, a text \
                transcript of the run, or an event log with vector clocks for ShiViz.") } }
            <div class="actions">
                { tag::button("button", "Copy slide", copy) }
                { for offered.map(button) }
                if let Some(fragment) = fragment {
                    <a class="button" href={address::with_fragment(Form::Paper, fragment)} target="_blank" rel="noopener">{ "Print all steps" }</a>
                }
            </div>
            if let Some((_, Phase { name, percent })) = progress {
                <div class="export-progress">
                    <progress max="100" value={percent.to_string()} aria-label={name} />
                    { tag::hint(format!("{name}. Keep this dialog open.")) }
                </div>
            }
        </section>
    }
}

fn start(what: Export, share: &ShareProps, dispatch: &Dispatch) -> Job {
    let session = share.session.clone();
    let view = (share.diagram)();
    let diagrams = share.diagrams;
    let dispatch = dispatch.clone();
    let task = Task::new(async move |slicer| {
        take_along(&session, what, view.as_ref(), diagrams, &dispatch, slicer).await;
    });
    Job { what, task, phase: None }
}

/// Does one step of the job, and returns whether there was one.
fn advance(running: &RefCell<Option<Job>>) -> bool {
    // Its last step dispatches an action, so the cell must be free for a render.
    let Some(mut job) = running.take() else { return false };
    if job.task.step().is_pending() {
        job.phase = Some(job.task.phase());
        running.replace(Some(job));
    }
    true
}

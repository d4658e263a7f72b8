//! "Choose N, R and W". The session has its inputs, so the address and Share have them too. This
//! component keeps what is being typed, and the simulation of those inputs.

mod answer;
mod candidates;
mod configurations;
mod copy;
mod draft;
mod form;
mod simulation;
mod table;

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::tune::{Aspect, Configuration, Inputs, Sample};
use dynamo_session::document::advice_page::AdvicePage;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Navigate, Select};
use dynamo_sim::Moment;
use dynamo_sim::history::{Bookmark, Saved};
use yew::prelude::*;

use crate::kit::fields::on_submit;
use crate::kit::tag;
use crate::laboratory::phase::{ADD_RUNS, Phase, STOPPED, based_on};
use crate::laboratory::runner::use_runner;
use crate::state::store::{Dispatch, use_dispatch};
use crate::words::USE_CLUSTER;
use answer::{Answer, Currency};
use draft::Draft;
use simulation::Simulation;

/// The props of [`ChooseQuorum`].
#[derive(PartialEq, Properties)]
pub(crate) struct ChooseQuorumProps {
    /// The inputs and the table that is shown.
    pub page: Rc<AdvicePage>,
}

/// What the controls of the page act on. Every change renders it again.
#[derive(Clone)]
struct Controls {
    draft: Rc<RefCell<Draft>>,
    simulation: Rc<RefCell<Simulation>>,
    dispatch: Dispatch,
    redraw: UseForceUpdateHandle,
}

impl PartialEq for Controls {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.draft, &other.draft)
    }
}

impl Controls {
    fn page(&self) -> AdvicePage {
        self.dispatch.session().overlays.advice().map(|page| (**page).clone()).unwrap_or_default()
    }

    fn change_draft<T>(&self, change: impl FnOnce(&mut Draft) -> T) -> T {
        let result = change(&mut self.draft.borrow_mut());
        self.redraw.force_update();
        result
    }

    fn on_simulation<T: 'static>(&self, change: fn(&mut Simulation)) -> Callback<T> {
        let controls = self.clone();
        Callback::from(move |_| {
            change(&mut controls.simulation.borrow_mut());
            controls.redraw.force_update();
        })
    }

    fn set_inputs(&self, inputs: Inputs) {
        let page = AdvicePage { inputs, is_chosen: true, ..self.page() };
        self.dispatch.dispatch(Select::Advice(Rc::new(page)));
    }

    /// Gives the page the inputs in the form, unless one of them is wrong.
    fn apply_draft(&self) {
        if let Some(inputs) = self.change_draft(Draft::validate) {
            self.set_inputs(inputs);
        }
    }

    /// The form's button: it updates, stops, resumes, or doubles the runs.
    fn submit(&self) {
        if !self.draft.borrow().matches_page_inputs() {
            return self.apply_draft();
        }
        let more_runs = self.simulation.borrow_mut().stop_resume_or_extend();
        self.redraw.force_update();
        if let Some(inputs) = more_runs {
            self.set_inputs(inputs);
        }
    }

    fn show(&self, aspect: Aspect) {
        self.dispatch.dispatch(Select::Advice(Rc::new(AdvicePage { aspect, ..self.page() })));
    }

    fn use_current_cluster(&self) {
        self.change_draft(Draft::discard);
        self.dispatch.dispatch(Select::AdviceOnCluster);
    }

    /// Returns why the candidate itself was refused. If another input is wrong, nothing is added or
    /// returned, and that input shows its own error.
    fn add_candidate(&self, text: &str) -> Option<String> {
        let mut inputs = self.change_draft(Draft::validate)?;
        let refusal = inputs.add_candidate(text).err();
        if refusal.is_none() {
            self.set_inputs(inputs);
        }
        refusal
    }

    /// The form may be wrong because of this very candidate, so it is not validated.
    fn remove_candidate(&self, candidate: Configuration) {
        let mut inputs = self.page().inputs;
        inputs.remove_candidate(candidate);
        self.set_inputs(inputs);
    }

    /// Opens a run in the Traffic mode. It becomes the current cluster, so the inputs are
    /// kept as they are.
    fn watch(&self, sample: Sample) {
        let kept = Rc::new(AdvicePage { is_chosen: true, ..self.page() });
        let moment = Moment::end_of(sample.opens_at);
        let bookmark = Some(Bookmark { moment, ..Bookmark::default() });
        self.dispatch.dispatch_together(vec![
            Select::Advice(kept).into(),
            Select::Tool(None).into(),
            Navigate::Open(Box::new(Saved { bookmark, ..sample.script.into() })).into(),
            Select::Topic(Topic::Traffic).into(),
            Select::Period(sample.period).into(),
        ]);
    }
}

/// The form and the answer.
#[component]
pub(crate) fn ChooseQuorum(props: &ChooseQuorumProps) -> Html {
    let page = &props.page;
    let controls = Controls {
        draft: use_mut_ref(|| Draft::of(&page.inputs)),
        simulation: use_mut_ref(|| Simulation::of(&page.inputs)),
        dispatch: use_dispatch(),
        redraw: use_force_update(),
    };
    controls.draft.borrow_mut().follow(&page.inputs);
    controls.simulation.borrow_mut().follow(&page.inputs);
    let draft = controls.draft.borrow();
    let simulation = controls.simulation.borrow();
    use_runner(simulation.work(), controls.on_simulation(Simulation::advance));

    let currency = if !draft.matches_page_inputs() {
        Currency::Edited
    } else if simulation.shows_earlier_result() {
        Currency::BeingReplaced
    } else {
        Currency::Current
    };
    let submit = {
        let controls = controls.clone();
        on_submit(move || controls.submit())
    };
    let use_cluster = {
        let controls = controls.clone();
        move |_| controls.use_current_cluster()
    };
    let tuning = simulation.shown();
    let trials = tuning.borrow().trials().len();
    html! {
        <div class="form laboratory">
            <form class="form tune" onsubmit={submit}>
                { run_controls(&simulation, currency) }
                { form::fields(&draft, &controls) }
                if let Some((input, error)) = draft.error() { <p id="tune-error" class="error" role="alert">{ format!("{}: {error}", input.label()) }</p> }
                if page.is_chosen || currency == Currency::Edited {
                    <p>{ tag::button("link hint", USE_CLUSTER, use_cluster) }</p>
                }
            </form>
            <div class={classes!("advice", (currency != Currency::Current).then_some("is-outdated"))}>
                <Answer {tuning} {trials} page={page.clone()} {currency} lists_all={simulation.lists_all()} controls={controls.clone()} />
            </div>
        </div>
    }
}

/// The form's button, and the progress beside it.
fn run_controls(simulation: &Simulation, currency: Currency) -> Html {
    let (label, progress) = match simulation.work() {
        _ if currency == Currency::Edited => ("Update", Phase::Ready.progress("")),
        Some((study, end)) => ("Stop", Phase::Going(&study, end).progress("")),
        None if simulation.is_finished() => {
            (ADD_RUNS, Phase::Ready.progress(&based_on(simulation.finished_runs())))
        }
        None => ("Resume", Phase::Ready.progress(STOPPED)),
    };
    html! {
        <div class="tune-run">
            <button type="submit" class={classes!("button", (currency == Currency::Edited).then_some("is-main"))}>{ label }</button>
            <div>{ progress }</div>
        </div>
    }
}

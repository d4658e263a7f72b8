//! "Choose N, R and W": its state. The form follows the current cluster until the user edits it, opens a
//! link or opens an example run.

mod answer;
mod candidates;
mod form;
mod table;

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::study::Sweep;
use dynamo_lab::tune::{Configuration, Depth, Inputs, TuneInput, Tuning};
use dynamo_session::shown::Shown;
use dynamo_sim::script::half_width;
use strum::VariantArray;
use yew::prelude::*;

use super::phase::Phase;
use super::runner::use_runner;
use crate::kit::dialog::focus;
use crate::kit::fields::on_submit;
use crate::kit::hooks::use_window_event;
use crate::kit::tag;
use crate::laboratory::phase::{ADD_RUNS, STOPPED, based_on};
use crate::platform::{clipboard, location};
use crate::state::store::use_dispatch;
use crate::words::{NOT_COPIED, USE_CLUSTER};
use answer::Answer;

/// From this width on, the form stands beside the answer, as in `web/styles/panels.css`.
const WIDE: i32 = 896;

/// The props of [`Tune`].
#[derive(PartialEq, Properties)]
pub(crate) struct TuneProps {
    /// The current run.
    pub shown: Shown,
    /// While another question is shown, it keeps its state and does not run.
    pub is_shown: bool,
    /// Called when a link asks for it.
    pub on_link: Callback<()>,
}

#[derive(Default)]
struct State {
    /// The fields, in the order of [`TuneInput::VARIANTS`].
    texts: Vec<String>,
    is_pinned: bool,
    error: Option<(TuneInput, String)>,
    /// Whether the latencies are those of measured requests.
    is_measured: bool,
    /// Whether the fields of the cluster are shown before the user asks for them.
    is_unfolded: bool,
    tuning: Option<Rc<RefCell<Tuning>>>,
    /// The study that is not finished yet, and the seed at which it ends.
    stage: Option<(Rc<RefCell<Sweep>>, u64)>,
    has_all: bool,
    is_going: bool,
    /// The link that was asked for, and whether it was copied.
    link: Option<(String, Option<bool>)>,
}

impl State {
    fn read(&self) -> Result<Inputs, (TuneInput, String)> {
        let typed = Vec::from_iter(self.texts.iter().map(|text| half_width(text)));
        let texts =
            TuneInput::VARIANTS.iter().zip(&typed).map(|(input, text)| (*input, text.as_str()));
        Inputs::read(&texts.filter(|(input, _)| self.has(*input)).collect::<Vec<_>>())
    }

    fn has(&self, input: TuneInput) -> bool {
        match input {
            TuneInput::Names | TuneInput::Delay | TuneInput::Delays => {
                half_width(&self.texts[TuneInput::DataCentres as usize]).trim() != "1"
            }
            TuneInput::MeasuredAt | TuneInput::WriteMedian | TuneInput::WriteP99 => {
                self.is_measured
            }
            _ => true,
        }
    }

    /// Whether the answer is for the inputs in the form.
    fn is_current(&self) -> bool {
        self.tuning.as_ref().is_some_and(|it| self.read().as_ref() == Ok(it.borrow().inputs()))
    }

    fn start(&mut self, inputs: &Inputs) {
        self.texts = TuneInput::VARIANTS.iter().map(|input| inputs.text(*input)).collect();
        self.is_measured = !self.texts[TuneInput::MeasuredAt as usize].is_empty();
        (self.link, self.error, self.has_all) = (None, None, false);
        // Hidden fields keep their text, but do not count.
        self.run(Tuning::new(self.read().unwrap_or_else(|_| inputs.clone())));
    }

    fn run(&mut self, tuning: Tuning) {
        (self.tuning, self.stage) = (Some(Rc::new(RefCell::new(tuning))), None);
        self.advance();
    }

    /// Starts the next stage, unless one is unfinished.
    fn advance(&mut self) {
        let Some(mut tuning) = self.tuning.as_ref().map(|it| it.borrow_mut()) else { return };
        if let Some((study, _)) = self.stage.take_if(|(study, end)| study.borrow().seeds() >= *end)
        {
            tuning.add(&study.borrow());
        }
        if self.stage.is_none() {
            let next = tuning.next(if self.has_all { Depth::All } else { Depth::Grid });
            self.stage = next.map(|(study, end)| (Rc::new(RefCell::new(study)), end));
        }
        self.is_going = self.stage.is_some();
    }

    fn toggle_all(&mut self) {
        self.has_all = !self.has_all;
        self.advance();
    }

    /// The valid inputs. Otherwise the wrong field shows its error and gets the focus.
    fn validate(&mut self) -> Option<Inputs> {
        let inputs = self.read();
        self.error = inputs.as_ref().err().cloned();
        if let Some((TuneInput::Candidates, error)) = &mut self.error {
            *error += " Or remove this candidate above the grid.";
        }
        self.is_unfolded |= inputs.is_err();
        inputs.inspect_err(|(input, _)| focus(&id(*input))).ok()
    }

    fn submit(&mut self) {
        let Some(inputs) = self.validate() else { return };
        match self.tuning.as_ref().filter(|_| self.is_current()).map(|it| it.borrow().runs) {
            None => self.start(&inputs),
            Some(_) if self.stage.is_some() => self.is_going = !self.is_going,
            Some(runs) => {
                let mut tuning = Tuning::new(inputs);
                tuning.runs = 2 * runs;
                self.run(tuning);
            }
        }
    }

    /// Unlike typing, a choice takes effect at once.
    fn choose(&mut self, input: TuneInput, text: String) {
        self.edit(input, text);
        if let Some(inputs) = self.validate() {
            self.start(&inputs);
        }
    }

    /// The user enters the measurements next, so nothing starts yet.
    fn choose_latencies(&mut self, measured_at: String) {
        self.is_measured = !measured_at.is_empty();
        self.edit(TuneInput::MeasuredAt, measured_at);
    }

    fn edit(&mut self, input: TuneInput, text: String) {
        self.texts[input as usize] = text;
        (self.is_pinned, self.is_going, self.error, self.link) = (true, false, None, None);
    }

    /// Returns why the candidate was refused. Other inputs that are wrong show their own error.
    fn add_candidate(&mut self, text: &str) -> Option<String> {
        let inputs = self.validate()?;
        if !self.is_current() {
            self.start(&inputs);
        }
        let added = self.tuning.as_ref()?.borrow_mut().add_candidate(text);
        if added.is_ok() {
            self.follow_candidates();
        }
        added.err()
    }

    fn remove_candidate(&mut self, candidate: Configuration) {
        if let Some(tuning) = &self.tuning {
            tuning.borrow_mut().remove_candidate(candidate);
        }
        self.follow_candidates();
    }

    /// Copies the answer's candidates into the form, and simulates the new ones.
    fn follow_candidates(&mut self) {
        let Some(tuning) = &self.tuning else { return };
        let text = tuning.borrow().inputs().text(TuneInput::Candidates);
        self.edit(TuneInput::Candidates, text);
        if self.is_current() {
            self.advance();
        }
    }

    /// Starts with the inputs in the address, if it has any.
    fn follow_link(&mut self) -> bool {
        let Some(Ok(inputs)) = Inputs::from_fragment(&location::hash()) else { return false };
        self.is_pinned = true;
        self.start(&inputs);
        true
    }
}

fn id(input: TuneInput) -> String {
    format!("tune-{}", input.name())
}

/// The state, and a way to change it that renders the form again.
#[derive(Clone)]
struct Store(Rc<RefCell<State>>, UseForceUpdateHandle);

impl Store {
    fn change(&self, change: impl FnOnce(&mut State)) {
        change(&mut self.0.borrow_mut());
        self.1.force_update();
    }

    fn callback<T: 'static>(&self, change: fn(&mut State)) -> Callback<T> {
        let store = self.clone();
        Callback::from(move |_| store.change(change))
    }

    fn on_add(&self) -> Callback<String, Option<String>> {
        let store = self.clone();
        Callback::from(move |text: String| {
            let error = store.0.borrow_mut().add_candidate(&text);
            store.1.force_update();
            error
        })
    }

    fn on_remove(&self) -> Callback<Configuration> {
        let store = self.clone();
        Callback::from(move |candidate| store.change(|it| it.remove_candidate(candidate)))
    }

    fn copy_link(&self) {
        let Some(inputs) = self.0.borrow_mut().validate() else { return self.1.force_update() };
        let (link, store) = (format!("{}#{}", location::base(), inputs.fragment()), self.clone());
        self.change(|it| it.link = Some((link.clone(), None)));
        clipboard::copy(&link, move |is_copied| {
            store.change(|it| it.link.iter_mut().for_each(|link| link.1 = Some(is_copied)));
        });
    }
}

/// The form and the answer.
#[component]
pub(crate) fn Tune(props: &TuneProps) -> Html {
    let state = use_mut_ref(|| {
        let is_unfolded = gloo_utils::document_element().client_width() >= WIDE;
        let mut state = State { is_unfolded, ..State::default() };
        state.follow_link();
        state
    });
    let store = Store(state.clone(), use_force_update());
    use_window_event("hashchange", {
        let (store, on_link) = (store.clone(), props.on_link.clone());
        move |_| {
            if store.0.borrow_mut().follow_link() {
                store.1.force_update();
                on_link.emit(());
            }
        }
    });
    let followed = use_mut_ref(|| None::<Inputs>);
    // The cluster of a practice problem is not one that the user has chosen.
    let is_practice =
        use_dispatch().session().document.study().is_some_and(|it| it.practice.is_some());
    if state.borrow().is_pinned {
        followed.replace(None);
    } else if props.is_shown && !(is_practice && followed.borrow().is_some()) {
        let inputs = Inputs::of(props.shown.run.get().script(), &props.shown.view);
        if followed.replace(Some(inputs.clone())).as_ref() != Some(&inputs) {
            state.borrow_mut().start(&inputs);
        }
    }
    let state = state.borrow();
    let work = state.stage.clone().filter(|_| state.is_going && props.is_shown);
    use_runner(work, store.callback(State::advance));
    if !props.is_shown {
        return html! {};
    }
    let is_current = state.is_current();
    let runs: u64 = state
        .tuning
        .as_ref()
        .map_or(0, |it| it.borrow().trials().iter().map(|it| it.result.runs()).sum());
    let (label, progress) = match &state.stage {
        _ if !is_current => ("Update", Phase::Ready.progress("")),
        Some((study, end)) if state.is_going => ("Stop", Phase::Going(study, *end).progress("")),
        Some(_) => ("Resume", Phase::Ready.progress(STOPPED)),
        None => (ADD_RUNS, Phase::Ready.progress(&based_on(runs))),
    };
    let (submit, copy) = (store.callback(State::submit), store.clone());
    html! {
        <>
            <form class="form tune" onsubmit={on_submit(move || submit.emit(()))}>
                <div class="tune-run">
                    <button type="submit" class={classes!("button", (!is_current).then_some("is-main"))}>{ label }</button>
                    <div>{ progress }</div>
                </div>
                { form::fields(&state, &store) }
                if let Some((_, error)) = &state.error { <p id="tune-error" class="error" role="alert">{ error }</p> }
                <div class="actions">
                    { tag::button("button", "Copy link", move |_| copy.copy_link()) }
                    if state.is_pinned {
                        { tag::button("link hint", USE_CLUSTER, store.callback(|it| it.is_pinned = false)) }
                    }
                </div>
                if let Some((link, is_copied)) = &state.link {
                    <div class="entry">
                        <input class="input mono" readonly=true aria-label="Link with these inputs" value={link.clone()} />
                        <p class="hint" role="status">{ is_copied.map(|it| if it { "Copied." } else { NOT_COPIED }) }</p>
                    </div>
                }
            </form>
            if let Some(tuning) = &state.tuning {
                <div class={classes!("advice", (!is_current).then_some("is-outdated"))}>
                    <Answer {tuning} trials={tuning.borrow().trials().len()} has_all={state.has_all}
                        inputs={tuning.borrow().inputs().clone()} on_add={store.on_add()} on_remove={store.on_remove()}
                        on_update={(!is_current).then(|| store.callback(State::submit))}
                        on_all={store.callback(State::toggle_all)} on_open={store.callback(|it| it.is_pinned = true)} />
                </div>
            }
        </>
    }
}

//! "What if…" below the steps: the run without the faults of the opening, the setting that changes
//! the result, and a menu of the others.

use std::cell::Cell;
use std::rc::Rc;

use dynamo_analysis::account::Origin;
use dynamo_analysis::causality::Question;
use dynamo_session::commands::what_if::choices::Choice;
use dynamo_session::session::Replaying;
use dynamo_session::shown::Shown;
use dynamo_session::shown::offer_search::OfferSearch;
use dynamo_session::trace::asked;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::kit::slices::{Job, Then};
use crate::kit::tag;
use crate::parts::choices::Choices;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

/// Replays wait for so many milliseconds, so that the answer is painted first.
const REPLAY_DELAY: u32 = 100;

#[derive(PartialEq, Properties)]
pub(crate) struct WhatIfMenuProps {
    pub shown: Shown,
    /// The result of a finished request, or else nothing is offered.
    pub question: Question,
    /// The faults that the opening names.
    pub faults: Vec<Origin>,
    /// Whether the story still waits for its own replays.
    pub is_draft: bool,
}

/// The offers for a question and its faults, once their replays are done. A changed script has others.
#[hook]
fn use_offers<T: PartialEq + 'static>(
    dispatch: &Dispatch,
    wanted: Option<(Question, Vec<Origin>, T)>,
) -> UseStateHandle<Vec<Choice>> {
    let offers = use_state_eq(Vec::new);
    let setter = offers.setter();
    let document = dispatch.session().document.clone();
    use_effect_with(wanted, move |wanted| {
        setter.set(Vec::new());
        let job = Rc::new(Cell::new(None));
        let timer = wanted.as_ref().map(|(question, faults, _)| {
            let search = OfferSearch::new(document, question.clone(), faults.clone());
            let job = job.clone();
            Timeout::new(REPLAY_DELAY, move || job.set(Some(start(search, setter))))
        });
        move || drop((timer, job))
    });
    offers
}

fn start(mut search: OfferSearch, setter: UseStateSetter<Vec<Choice>>) -> Job {
    let step = move || match search.step() {
        Some(offers) => {
            setter.set(offers);
            Then::Stop
        }
        None if search.is_attempt_next() => Then::Yield,
        None => Then::Continue,
    };
    Job::start(step, || ())
}

#[component]
pub(crate) fn WhatIfMenu(
    WhatIfMenuProps { shown, question, faults, is_draft }: &WhatIfMenuProps,
) -> Html {
    let dispatch = use_dispatch();
    let session = dispatch.session();
    // A comparison would be replaced, and a lesson has its own course.
    let surface = Surface::of(&session);
    let may_replay =
        session.document.comparison.is_none() && session.offers().shortcuts && surface.other_runs;
    let request = if may_replay { asked::request(&shown.run, question) } else { None };

    let wanted = (request.is_some() && !is_draft)
        .then(|| (question.clone(), faults.clone(), shown.tree.clone()));
    let offers = use_offers(&dispatch, wanted);

    let has_menu = surface.commands;
    let Some(request) = request else { return Html::default() };
    if !has_menu && offers.is_empty() {
        return Html::default();
    }
    let buttons = offers.iter().map(|choice| {
        let onclick = dispatch.callback::<MouseEvent>(Replaying::Open(choice.what_if.clone()));
        tag::command_button("button is-small is-main", &choice.clause, onclick)
    });
    html! {
        <section class="replays" aria-label="What if…">
            { tag::heading("What if…") }
            // The offers share one slot, so that the menu stays open when they arrive.
            <>{ for buttons }</>
            if has_menu { <Choices {request} tree={shown.tree.clone()} /> }
        </section>
    }
}

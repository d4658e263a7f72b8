//! "What if…" below the steps: the run without the faults of the opening, the setting that changes
//! the result, and a menu of the others.

use std::cell::Cell;
use std::rc::Rc;

use dynamo_analysis::account::Origin;
use dynamo_analysis::causality::Question;
use dynamo_session::commands::what_if::choices::Choice;
use dynamo_session::session::{OfferSearch, Replaying};
use dynamo_session::shown::Shown;
use dynamo_session::trace::asked;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::kit::slices::work_for_slice;
use crate::kit::tag;
use crate::parts::choices::Choices;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

/// Replays wait for so many milliseconds, so that the answer is painted first.
pub(crate) const REPLAY_DELAY: u32 = 100;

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
    let session = dispatch.session();
    use_effect_with(wanted, move |wanted| {
        setter.set(Vec::new());
        let timer = Rc::new(Cell::new(None));
        if let Some((question, faults, _)) = wanted {
            let search = OfferSearch::new(session, question.clone(), faults.clone());
            search_after(REPLAY_DELAY, search, setter, timer.clone());
        }
        move || drop(timer.take())
    });
    offers
}

/// Does a slice of the search after so many milliseconds, and further ones until it ends.
fn search_after(
    delay: u32,
    mut search: OfferSearch,
    setter: UseStateSetter<Vec<Choice>>,
    timer: Rc<Cell<Option<Timeout>>>,
) {
    let next_timer = timer.clone();
    timer.set(Some(Timeout::new(delay, move || {
        let mut found = None;
        work_for_slice(&mut || {
            found = search.step();
            !search.is_attempt_next()
        });
        match found {
            Some(offers) => setter.set(offers),
            None => search_after(0, search, setter, next_timer),
        }
    })));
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
        let onclick = dispatch.callback::<MouseEvent>(Replaying::Open(choice.premise.clone()));
        tag::button("button is-small is-main", &choice.clause, onclick)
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

//! A practice set for printing. The problems and their key are separate printouts.

use std::rc::Rc;

use dynamo_lessons::practice::{Part, PracticeProblem, ProblemKind, ResponseKind};
use dynamo_session::address::practice_link;
use dynamo_session::course::task::Practice;
use dynamo_session::session::Navigate;
use yew::prelude::*;

use crate::kit::fields::switch;
use crate::kit::tag;
use crate::lesson::problem::statement;
use crate::lesson::text::Text;
use crate::platform::random;
use crate::state::store::use_dispatch;

#[derive(PartialEq, Properties)]
pub(crate) struct SheetProps {
    pub practice: Rc<Practice>,
}

#[component]
pub(crate) fn Sheet(SheetProps { practice }: &SheetProps) -> Html {
    let (dispatch, is_key, set) = (use_dispatch(), use_state_eq(|| false), practice.set);
    let onclick = move |_| {
        dispatch
            .dispatch(Navigate::Study(Box::new(practice_link::fresh(set, random::seed(), 0)), 0))
    };
    let on_change = {
        let is_key = is_key.setter();
        move |on| is_key.set(on)
    };
    let part = |part: &Part| {
        html! {
            <li>
                { &part.label }{ ": " }
                if *is_key {
                    <b>{ &part.answer }</b>
                } else if matches!(part.input, ResponseKind::One | ResponseKind::Subset) {
                    { for part.options.iter().map(|it| html! { <span class="sheet-option">{ "☐ " }{ it }</span> }) }
                } else {
                    <span class="sheet-blank" />
                }
            </li>
        }
    };
    let problem = |(number, (kind, problem)): (usize, &(ProblemKind, PracticeProblem))| {
        html! {
            <section>
                <h2>{ number }{ ". " }{ kind.title() }</h2>
                if !*is_key { { statement(problem) } }
                <ul class="sheet-parts">{ for problem.parts.iter().map(part) }</ul>
                if *is_key { <Text blocks={problem.explanation_blocks()} /> }
            </section>
        }
    };
    html! {
        <article class="sheet">
            <p class="actions no-print">
                { switch("Show the answer key instead", *is_key, on_change.into()) }
                { tag::button("button", "Another version", onclick) }
            </p>
            <h1>{ if *is_key { "Answer key" } else { "Practice problems" } }</h1>
            <p>
                { "Version " }{ practice.seed }
                if !*is_key { { " · Name: " }<span class="sheet-blank" /> }
            </p>
            { for (1..).zip(&practice.problems).map(problem) }
        </article>
    }
}

//! A practice set for printing. The problems and their key are separate printouts.

use std::rc::Rc;

use dynamo_lessons::practice::{Part, PracticeProblem, ProblemKind, ResponseKind};
use dynamo_session::course::task::Practice;
use yew::prelude::*;

use crate::kit::fields::switch;
use crate::kit::tag;
use crate::lesson::onward;
use crate::lesson::problem::statement;
use crate::lesson::text::Text;
use crate::state::store::use_dispatch;

#[derive(PartialEq, Properties)]
pub(crate) struct SheetProps {
    pub practice: Rc<Practice>,
    /// Whether the key may be shown. Until then, a student could still earn points with it.
    pub has_key: bool,
}

#[component]
pub(crate) fn Sheet(SheetProps { practice, has_key }: &SheetProps) -> Html {
    let dispatch = use_dispatch();
    let wants_key = use_state_eq(|| false);
    let is_key = *wants_key && *has_key;
    let onclick = onward::practise(&dispatch, practice.set);
    let on_change = wants_key.setter().to_callback();
    let part = |part: &Part| {
        html! {
            <li>
                { &part.label }{ ": " }
                if is_key {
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
                if !is_key { { statement(problem) } }
                <ul class="sheet-parts">{ for problem.parts.iter().map(part) }</ul>
                if is_key { <Text blocks={problem.explanation_blocks()} /> }
            </section>
        }
    };
    html! {
        <article class="sheet">
            <p class="actions no-print">
                if *has_key { { switch("Show the answer key instead", is_key, on_change) } }
                { tag::button("button", "Another version", onclick) }
            </p>
            <h1>{ if is_key { "Answer key" } else { "Practice problems" } }</h1>
            <p>
                { "Version " }{ practice.seed }
                if !is_key { { " · Name: " }<span class="sheet-blank" /> }
            </p>
            { for (1..).zip(&practice.problems).map(problem) }
        </article>
    }
}

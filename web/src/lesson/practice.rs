//! The form for a practice set: how many problems of each kind.

use dynamo_lessons::practice::{MAX_PER_KIND, PracticeSet, ProblemKind};
use dynamo_session::course::drill::UnfinishedSet;
use strum::VariantArray;
use yew::prelude::*;

use super::onward;
use crate::kit::fields::on_choose;
use crate::kit::tag;
use crate::state::store::{Dispatch, use_dispatch};

/// The props of [`PracticeForm`].
#[derive(PartialEq, Properties)]
pub(crate) struct PracticeFormProps {
    /// Opens the Share dialog.
    pub on_share: Callback<()>,
}

/// The counts, and buttons to solve or to assign the set.
#[component]
pub(crate) fn PracticeForm(props: &PracticeFormProps) -> Html {
    let (dispatch, set) = (use_dispatch(), use_state_eq(PracticeSet::default));
    let row = |&kind: &ProblemKind| {
        let (set, now) = (set.clone(), set.count(kind));
        html! {
            <label>
                <span><b>{ kind.title() }</b>{ " " }<span class="hint">{ question(kind) }</span></span>
                <select class="input" onchange={on_choose(move |it| set.set(set.with(kind, it.parse().unwrap_or(0))))}>
                    { for (0..=MAX_PER_KIND).map(|it| html! { <option selected={it == now}>{ it }</option> }) }
                </select>
            </label>
        }
    };
    let button = |name: &'static str, class: &'static str, then: Callback<()>| {
        let (dispatch, set) = (dispatch.clone(), *set);
        let onclick = move |_| {
            onward::open_new_problems(&dispatch, set);
            then.emit(());
        };
        html! { <button type="button" {class} disabled={set.entries().next().is_none()} {onclick}>{ name }</button> }
    };
    let unfinished = dispatch.workspace().homework.unfinished_practice();
    html! {
        <div class="practice-form">
            <div class="practice-lead">
                { tag::heading("Exam-style problems") }
                <p>{ "They are newly generated each time, and a run explains each answer." }</p>
                <p class="actions">
                    { button("Start", "button is-main", Callback::noop()) }
                    { button("Assign to a class", "button", props.on_share.clone()) }
                </p>
                if !unfinished.is_empty() {
                    <section class="practice-unfinished" aria-labelledby="unfinished-sets">
                        <h4 id="unfinished-sets">{ "Unfinished sets" }</h4>
                        { for unfinished.iter().map(|set| unfinished_row(&dispatch, *set)) }
                    </section>
                }
            </div>
            <fieldset>
                <legend>{ "How many of each kind" }</legend>
                { for ProblemKind::VARIANTS.iter().map(row) }
            </fieldset>
        </div>
    }
}

/// A set that was left half done, and the way back to it.
fn unfinished_row(dispatch: &Dispatch, unfinished: UnfinishedSet) -> Html {
    let name = unfinished.name();
    let place = format!("{} of {}", unfinished.step + 1, unfinished.set.entries().count());
    let label = format!("Continue: problem {place}, {name}");
    let dispatch = dispatch.clone();
    let onclick = move |_| onward::continue_practice(&dispatch, &unfinished);
    html! {
        <div class="work-row">
            <div class="work-text"><b>{ name }</b>{ tag::hint(format!("Problem {place}")) }</div>
            <button type="button" class="button" aria-label={label} {onclick}>{ "Continue" }</button>
        </div>
    }
}

fn question(kind: ProblemKind) -> &'static str {
    match kind {
        ProblemKind::PreferenceList => "Which nodes store a key while one is down?",
        ProblemKind::Membership => "Where do keys go when a node joins or leaves?",
        ProblemKind::Clocks => "Does one version descend from the other?",
        ProblemKind::Quorum => "Which strict and sloppy requests succeed?",
        ProblemKind::History => "Which values remain after five puts?",
    }
}

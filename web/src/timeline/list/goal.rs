//! The conditions of an exercise, and the trial attempts that show what they accept.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_explain::claims::Fragment;
use dynamo_lessons::trials::Trial;
use dynamo_session::course::outline::Outline;
use dynamo_session::trace::shared::SharedRun;
use yew::prelude::*;

use crate::kit::fields::use_select;
use crate::kit::slices::use_slices;
use crate::kit::tag;

/// The checklist begins with this many conditions, besides those that are ticked.
const SHORT: usize = 3;

#[derive(PartialEq, Properties)]
pub(crate) struct GoalProps {
    pub outline: Rc<Outline>,
    pub run: SharedRun,
    pub index: usize,
    /// Called with the lines of the new goal.
    pub on_change: Callback<String>,
}

#[component]
pub(crate) fn Goal(GoalProps { outline, run, index, on_change }: &GoalProps) -> Html {
    // No text is part of this, so typing starts nothing again.
    let script = run.get().script().without_comments();
    let goal = outline.items[*index].question.goal.clone();
    let work =
        use_memo((script.setup, script.lines, outline.beginning(*index), *index, goal), |_| {
            (outline.checklist(*index, run), RefCell::new(outline.trials(*index, run)))
        });
    let (checklist, trials) = &*work;
    let attempts = trials.borrow().as_ref().map_or(Vec::new(), |it| it.all().to_vec());
    let is_busy = attempts.iter().any(|it| it.solves.is_none());
    let shared = work.clone();
    use_slices(Box::new(move |records| {
        shared.1.borrow_mut().as_mut().is_some_and(|it| it.advance(records))
    }));

    // A condition stays in the list when it is cleared, and so keeps the focus.
    let (is_long, seen) = (use_state_eq(|| false), use_mut_ref(Vec::new));
    let (mut rows, mut has_more) = (Vec::new(), false);
    for (number, entry) in checklist.entries.iter().enumerate() {
        if !seen.borrow().contains(&entry.phrase) {
            if entry.chosen.is_some() || entry.rank < SHORT {
                seen.borrow_mut().push(entry.phrase.clone());
            } else {
                has_more = true;
                if !*is_long {
                    continue;
                }
            }
        }
        let (work, labels) = (work.clone(), entry.variants.iter().map(|it| it.0.clone()));
        let on_choose = on_change.reform(move |variant| work.0.goal_with(number, variant));
        rows.push(html! {
            <Condition key={number} phrase={entry.phrase.clone()} labels={labels.collect::<Vec<_>>()} chosen={entry.chosen} {on_choose} />
        });
    }
    let unrequired = trials.borrow().as_ref().and_then(|it| checklist.unrequired(it));
    let advice = unrequired.map(|entry| {
        let (phrase, goal) = (&checklist.entries[entry].phrase, checklist.goal_with(entry, Some(0)));
        html! {
            <div class="goal-advice" data-say="text">
                <p>{ format!("The goal does not require that {phrase}, so any other way counts too.") }</p>
                { tag::button("button", "Require it", on_change.reform(move |_: MouseEvent| goal.clone())) }
            </div>
        }
    });
    let more = if *is_long { "Fewer conditions" } else { "More conditions" };
    html! {
        <>
            <fieldset class="goal">
                <legend>{ "Solved when all ticked ones hold" }</legend>
                <>{ for rows }</>
                if has_more { { tag::button("link", more, Callback::from(move |_: MouseEvent| is_long.set(!*is_long))) } }
            </fieldset>
            if !attempts.is_empty() {
                <table class="attempts" aria-busy={is_busy.to_string()}>
                    <caption>{ "Trial attempts" }</caption>
                    <tbody>{ for attempts.into_iter().map(attempt) }</tbody>
                </table>
            }
            { advice.unwrap_or_default() }
        </>
    }
}

fn attempt(trial: Trial) -> Html {
    let (class, verdict) = match trial.solves {
        Some(true) => ("is-solved", "solves it"),
        Some(false) => ("is-unsolved", "does not"),
        None => ("", "…"),
    };
    html! { <tr><th scope="row">{ trial.label }</th><td {class}>{ verdict }</td></tr> }
}

#[derive(PartialEq, Properties)]
struct ConditionProps {
    phrase: Fragment,
    labels: Vec<String>,
    chosen: Option<usize>,
    on_choose: Callback<Option<usize>>,
}

#[component]
fn Condition(ConditionProps { phrase, labels, chosen, on_choose }: &ConditionProps) -> Html {
    let (now, toggled) = (chosen.unwrap_or(0), chosen.xor(Some(0)));
    let (node, onchange) =
        use_select(now.to_string(), on_choose.reform(|it: String| it.parse().ok()));
    let text = phrase.clone().capitalized();
    html! {
        <div class="goal-condition">
            <label><input type="checkbox" checked={chosen.is_some()} onchange={on_choose.reform(move |_| toggled)} />{ text }</label>
            if labels.len() > 1 && chosen.is_some() {
                <select ref={node} aria-label={format!("Which count when {phrase}")} {onchange}>
                    { for labels.iter().enumerate().map(|(at, label)| html! { <option value={at.to_string()} selected={at == now}>{ label }</option> }) }
                </select>
            }
        </div>
    }
}

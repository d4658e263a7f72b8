//! The partitioning strategy of the ring. A change is sent to one node, and gossip tells the
//! others.

use dynamo_core::{Change, Strategy};
use dynamo_session::commands::offers::requested_strategy;
use dynamo_session::session::Action;
use dynamo_session::shown::Shown;
use dynamo_sim::Command;
use dynamo_sim::script::ParseError;
use dynamo_words as say;

use crate::kit::fields::{Choice, Field, on_submit, on_type};
use crate::kit::prelude::*;
use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;
use crate::words::{self, STRATEGIES};

/// The strategy, T and Q as typed. `None` is the value of the ring.
type Form = [Option<String>; 3];

/// The form for the partitioning strategy.
#[component]
pub fn StrategyForm(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let typed = use_state_eq(Form::default);
    let error = use_state_eq(|| None::<String>);
    let now = numbers(shown.view.ring.strategy());
    let values: [String; 3] =
        core::array::from_fn(|index| typed[index].clone().unwrap_or_else(|| now[index].clone()));
    let which = STRATEGIES.iter().position(|it| it.0 == values[0]).unwrap_or(2);
    let is_same = matches!(command(which, &values),
        Ok(Command::Membership { change: Change::Strategy(it), .. }) if it == requested_strategy(&shown.view));
    let act = {
        let (dispatch, typed, error) = (dispatch.clone(), typed.clone(), error.clone());
        let command = command(which, &values);
        move || match &command {
            Ok(command) => {
                error.set(None);
                typed.set(Form::default());
                dispatch.dispatch(Action::in_turn(command.clone()));
            }
            Err(wrong) => error.set(Some(say::form::expected(&wrong.expected))),
        }
    };
    let change = |index: usize| {
        let typed = typed.clone();
        move |text: String| {
            let mut next = (*typed).clone();
            next[index] = Some(text);
            typed.set(next);
        }
    };
    let chosen = Field {
        id: "strategy",
        label: say::settings::STRATEGY,
        error: error.as_deref(),
        hint: say::settings::STRATEGY_ABOUT,
        ..Field::default()
    };
    let number = |index: usize, (id, label, hint): (&'static str, &'static str, &'static str)| {
        Field { id, label, hint, ..Field::default() }.around(html! {
            <input {id} class="input" autocomplete="off" inputmode="numeric" aria-describedby={format!("{id}-more")}
                value={values[index].clone()} oninput={on_type(change(index))} />
        })
    };
    let (_, _, has_tokens, has_partitions) = STRATEGIES[which];
    html! {
        <form class="form setting" onsubmit={on_submit(act)}>
            { chosen.around(html! {
                <Choice id="strategy" of={STRATEGIES.iter().map(|(name, told, ..)| (*name, *told)).collect::<Vec<_>>()}
                    now={values[0].clone()} on_choose={Callback::from(change(0))} />
            }) }
            if has_tokens { { number(1, words::TOKENS) } }
            if has_partitions { { number(2, words::PARTITIONS) } }
            <div class="actions">
                <button type="submit" class="button" disabled={is_same}>{ say::settings::CHANGE_STRATEGY }</button>
                <p class="hint" data-say="text">{ under_way(shown) }</p>
            </div>
        </form>
    }
}

/// The strategy, T and Q of a ring. A strategy without T or Q gets the usual number.
fn numbers(strategy: Strategy) -> [String; 3] {
    let (which, tokens, partitions) = match strategy {
        Strategy::RandomRanges { tokens } => (1, tokens, 64),
        Strategy::RandomOwners { tokens, partitions } => (2, tokens, partitions),
        Strategy::EqualShares { partitions } => (3, 16, partitions),
    };
    [which, tokens, partitions].map(|number| number.to_string())
}

fn command(which: usize, values: &[String; 3]) -> Result<Command, ParseError> {
    let (name, _, has_tokens, has_partitions) = STRATEGIES[which];
    let mut text = format!("strategy {name}");
    for (has, name, value) in
        [(has_tokens, "tokens", &values[1]), (has_partitions, "partitions", &values[2])]
    {
        if has {
            text += &format!(" {name}={}", value.trim());
        }
    }
    text.parse()
}

/// Says that a change of the strategy is in progress, if one is.
fn under_way(shown: &Shown) -> String {
    let known = shown.view.newest();
    let pending = known.pending.as_ref().filter(|it| matches!(it.change, Change::Strategy(_)));
    pending.map(|it| words::strategy_under_way(&it.change)).unwrap_or_default()
}

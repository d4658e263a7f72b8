//! The three steps of the Merkle mode.

use dynamo_core::Key;
use dynamo_session::commands::merkle::{Experiment, MerkleStep, too_many_tokens};
use dynamo_session::session::{Action, UserInput};
use dynamo_session::shown::Shown;
use yew::prelude::*;

use super::Place;
use crate::cluster::offer::{Offer, Press};
use crate::kit::fields::switch;
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::state::store::Dispatch;

pub(crate) fn steps(shown: &Shown, key: &Key, dispatch: &Dispatch, place: Place) -> Html {
    if !dispatch.session().offers().shortcuts {
        return tag::hint("Finish the lesson’s exercise to try this.");
    }
    let experiment = Experiment::of(&shown.run, &shown.view, key);
    let button = |name, step| {
        let press = experiment.obstacle(step).map_or(Press::Merkle(step), Press::Blocked);
        let offer = Offer::new(name, press).main_if(experiment.next() == step);
        place.has(step != MerkleStep::Wipe).then(|| offer.html(dispatch))
    };
    let node = experiment.target.as_ref().map_or("one".into(), |pair| shown.view.name(pair.behind));
    let is_periodic = shown.view.settings.config.exchange_every.is_some();
    let toggle = Action::InTurn(UserInput::Merkle(MerkleStep::Periodic));
    let mut first = vec![button("Add keys", MerkleStep::AddKeys)];
    if too_many_tokens(&shown.view).is_some() {
        // The bar has no room for both, and keys can wait until they make one tree.
        first.truncate(usize::from(place != Place::Bar));
        first.insert(0, button("Use 1 token", MerkleStep::OneToken));
    }
    let step = |name: &str, controls: Vec<Option<Html>>| {
        place.group(name, controls.into_iter().flatten().collect())
    };
    Html::from_iter([
        step("1 Store data", first),
        step(
            &format!("2 Let {node} fall behind"),
            vec![
                button("Miss a write", MerkleStep::MissWrite),
                button("Wipe its disk", MerkleStep::Wipe),
            ],
        ),
        step(
            "3 Anti-entropy",
            vec![
                button("Compare trees", MerkleStep::Compare),
                place.has(false).then(|| {
                    for_command(switch("Periodic", is_periodic, dispatch.callback(toggle)))
                }),
            ],
        ),
    ])
}

//! A button of the cluster's controls, as data that can be compared between renders.

use dynamo_core::Key;
use dynamo_session::commands::merkle::MerkleStep;
use dynamo_session::commands::offers::obstacle;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, UserInput};
use dynamo_session::shown::Shown;
use dynamo_sim::Command;
use yew::prelude::*;

use crate::kit::lock::for_command;
use crate::merge::CreateConflict;
use crate::state::store::Dispatch;

/// How many keys one press adds.
const BATCH: u16 = 48;

/// What a button does.
#[derive(Clone, PartialEq)]
pub(crate) enum Press {
    Do(Command),
    Preset(Preset),
    AddKeys,
    Merkle(MerkleStep),
    /// It cannot work for this reason.
    Blocked(String),
}

/// A button. One that cannot work keeps its place, and says why.
#[derive(PartialEq)]
pub(crate) struct Offer {
    text: String,
    /// Its accessible name, which contains the text.
    pub name: String,
    press: Press,
    is_main: bool,
}

impl Offer {
    pub(crate) fn new(name: &str, press: Press) -> Offer {
        Offer { text: name.into(), name: name.into(), press, is_main: false }
    }

    pub(crate) fn preset(name: &str, shown: &Shown, key: &Key, preset: Preset) -> Offer {
        let obstacle = obstacle(&shown.run, &shown.view, key, preset);
        Offer::new(name, obstacle.map_or(Press::Preset(preset), Press::Blocked))
    }

    /// Marks it as the suggested next click.
    pub(crate) fn main_if(self, is_main: bool) -> Offer {
        Offer { is_main, ..self }
    }

    pub(crate) fn shortened(self, text: &str) -> Offer {
        Offer { text: text.into(), ..self }
    }

    pub(crate) fn html(&self, dispatch: &Dispatch) -> Html {
        let (action, obstacle) = match self.press.clone() {
            Press::Preset(Preset::Conflict) => {
                return html! { <CreateConflict is_main={self.is_main} /> };
            }
            Press::Do(command) => (Action::in_turn(command), None),
            Press::Preset(preset) => (Action::in_turn(preset), None),
            Press::AddKeys => (Action::InTurn(UserInput::AddKeys(BATCH)), None),
            Press::Merkle(step) => (Action::InTurn(UserInput::Merkle(step)), None),
            Press::Blocked(why) => (Action::Say(why.clone()), Some(why)),
        };
        let label = (self.name != self.text).then(|| self.name.clone());
        let class = if self.is_main && obstacle.is_none() { "button is-main" } else { "button" };
        for_command(html! {
            <button type="button" {class} aria-label={label.clone()} aria-disabled={obstacle.as_ref().map(|_| "true")}
                title={obstacle.or(label)} onclick={dispatch.callback::<MouseEvent>(action)}>{ &self.text }</button>
        })
    }
}

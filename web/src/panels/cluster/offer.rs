//! A button of the cluster's controls, as data that can be compared between renders.

use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Input};
use dynamo_sim::Command;

use crate::kit::prelude::*;
use crate::panels::merge::CreateConflict;
use crate::state::store::Dispatch;

/// How many keys one press adds.
const BATCH: u16 = 48;

/// What a button does.
#[derive(Clone, PartialEq)]
pub enum Press {
    Do(Command),
    Preset(Preset),
    AddKeys,
    /// It cannot work for this reason.
    Blocked(String),
}

/// A button. One that cannot work keeps its place, and says why.
#[derive(PartialEq)]
pub struct Offer {
    text: String,
    /// Its accessible name, which contains the text.
    pub name: String,
    press: Press,
}

impl Offer {
    pub fn new(name: &str, press: Press) -> Offer {
        Offer { text: name.into(), name: name.into(), press }
    }

    pub fn add_keys() -> Offer {
        Offer::new("Add keys", Press::AddKeys)
    }

    pub fn shortened(self, text: &str) -> Offer {
        Offer { text: text.into(), ..self }
    }

    pub fn html(&self, dispatch: &Dispatch) -> Html {
        let (action, obstacle) = match self.press.clone() {
            Press::Preset(Preset::Conflict) => return html! { <CreateConflict /> },
            Press::Do(command) => (Action::in_turn(command), None),
            Press::Preset(preset) => (Action::in_turn(preset), None),
            Press::AddKeys => (Action::InTurn(Input::AddKeys(BATCH)), None),
            Press::Blocked(why) => (Action::Say(why.clone()), Some(why)),
        };
        let label = (self.name != self.text).then(|| self.name.clone());
        html! {
            <button type="button" class="button" aria-label={label.clone()} aria-disabled={obstacle.as_ref().map(|_| "true")}
                title={obstacle.or(label)} onclick={dispatch.callback::<MouseEvent>(action)}>{ &self.text }</button>
        }
    }
}

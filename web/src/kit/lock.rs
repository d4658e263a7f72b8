//! Disables the controls for commands while one command waits, and marks the one that has given it.
//!
//! This is only their look. The store refuses a second command, wherever it comes from.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::html::onclick;
use yew::prelude::*;
use yew::virtual_dom::{VComp, VTag};

/// The command that waits, for every control.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Lock {
    /// Its number at this instant, which a handler reads right after it has given a command.
    pub live: Rc<Cell<Option<u32>>>,
    /// Its number in this render.
    pub command: Option<u32>,
    /// Whether it has waited for long enough to disable the controls without a flicker.
    pub looks_locked: bool,
}

/// What the waiting command means for one control.
pub(crate) struct ControlLock {
    /// Whether the control looks disabled.
    pub is_disabled: bool,
    /// Whether the command is its own.
    pub owns_command: bool,
    /// To be called after a press of the control. `None` while a command waits already.
    pub claim: Option<Callback<()>>,
}

/// Follows the waiting command for one control.
#[hook]
pub(crate) fn use_lock() -> ControlLock {
    let Lock { live, command, looks_locked } = use_context::<Lock>().unwrap_or_default();
    let own = use_state_eq(|| None);
    let set_own = own.setter();
    ControlLock {
        is_disabled: looks_locked,
        owns_command: command.is_some() && *own == command,
        claim: command.is_none().then(|| Callback::from(move |()| set_own.set(live.get()))),
    }
}

/// A button or a list that gives a command. It stays focusable while it is disabled.
pub(crate) fn for_command(control: Html) -> Html {
    let key = control.key().cloned();
    VComp::new::<CommandControl>(Rc::new(CommandControlProps { control }), key).into()
}

#[derive(PartialEq, Properties)]
struct CommandControlProps {
    control: Html,
}

#[component]
fn CommandControl(CommandControlProps { control }: &CommandControlProps) -> Html {
    let ControlLock { is_disabled, owns_command, claim } = use_lock();
    let Html::VTag(tag) = control else { return control.clone() };
    let mut tag = VTag::clone(tag);
    if let Some(claim) = claim {
        // A submit button gives its command only after the handlers of its click.
        let on_click = Callback::from(move |_| {
            let claim = claim.clone();
            Timeout::new(0, move || claim.emit(())).forget();
        });
        tag.add_listener(Rc::new(onclick::Wrapper::new(on_click)));
    }
    if is_disabled {
        tag.add_attribute("aria-disabled", "true");
    }
    if is_disabled && owns_command {
        tag.add_attribute("aria-busy", "true");
    }
    let checked = tag.attributes.iter().find(|(name, _)| *name == "aria-checked");
    if let Some(is_on) = checked.map(|(_, value)| value == "true").filter(|_| owns_command) {
        tag.add_attribute("aria-checked", (!is_on).to_string());
    }
    tag.into()
}

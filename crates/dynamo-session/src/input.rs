//! The user's changes of the open run, each as one step of Undo: commands from a button, the ring,
//! the tour, a host or `window.dynamo`, and adopting a replay.
//!
//! These functions have no state of their own. Each waits for what its commands depend on, has
//! `Navigation` record the state, and gives the commands to `Playback`.
//!
//! | File | Has |
//! |---|---|
//! | `commands.rs` | Single commands, requests, settings and one-click actions |
//! | `plans.rs` | Commands that come with their own times, and "Recover all" |
//! | `merkle.rs` | The buttons of the Merkle mode |
//! | `merging.rs` | Conflicts and their merge |
//! | `replaying.rs`, `branching.rs` | "What if…", and branches |

pub(crate) mod branching;
pub(crate) mod commands;
pub(crate) mod merging;
mod merkle;
mod plans;
pub(crate) mod replaying;

use std::rc::Rc;

use dynamo_core::{Duration, Value};
use dynamo_sim::Command;
use dynamo_sim::script::OperationCommand;
use dynamo_sim::trace::EventId;

use crate::commands::merkle::MerkleStep;
use crate::commands::plan::Plan;
use crate::commands::presets::Preset;
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::teaching::{Offers, attempt};
use crate::trace::refusal::Refusal;

const HAS_REWOUND: &str =
    "Returned to the start of the exercise, because it cannot be solved from that time.";

/// Something that adds commands to the run, and plays them to their result.
#[derive(Clone, Debug)]
pub enum UserInput {
    /// One command.
    Command(Command),
    /// A request that may leave open its coordinator, and the side of a new client.
    Request(OperationCommand),
    /// Groups of commands, each of which waits for the one before it.
    Stages(Vec<Vec<Command>>),
    /// Changes of settings, each of which waits only for a membership change that it needs.
    Settings(Vec<Command>),
    /// A one-click action on the focused key.
    Preset(Preset),
    /// Has two clients put these values concurrently.
    Conflict([Value; 2]),
    /// Puts this many new keys.
    AddKeys(u16),
    /// Gives every node this many tokens.
    Tokens(u16),
    /// A button of the Merkle mode.
    Merkle(MerkleStep),
    /// Ends every fault, and repairs what then still differs.
    Recover,
    /// A command exactly as it is written. No time passes.
    Verbatim(Command),
    /// Steps for the end of the run.
    Plan(Rc<Plan>),
    /// Delays the message of this record, or else drops it. Unless it is in flight, the run is
    /// replayed from where it is sent.
    WhatIf(EventId, Option<Duration>),
    /// Holds the message of this record until it is released, replaying the run as `WhatIf` does.
    Hold(EventId),
}

impl From<Command> for UserInput {
    fn from(command: Command) -> UserInput {
        UserInput::Command(command)
    }
}

impl From<Preset> for UserInput {
    fn from(preset: Preset) -> UserInput {
        UserInput::Preset(preset)
    }
}

impl UserInput {
    /// Whether it decides its own time, so that neither loading nor an exercise may move it.
    pub(crate) fn has_own_time(&self) -> bool {
        use UserInput::*;
        match self {
            Verbatim(_) | Plan(_) | WhatIf(..) | Hold(_) => true,
            Command(_) | Request(_) | Stages(_) | Preset(_) | Conflict(_) | AddKeys(_)
            | Settings(_) | Tokens(_) | Merkle(_) | Recover => false,
        }
    }
}

/// Adds the commands of an input at the playhead, and plays them to their result.
pub(crate) fn give(
    playback: &mut Playback,
    navigation: &mut Navigation,
    input: UserInput,
    offers: Offers,
) -> Result<(), Refusal> {
    playback.interrupt();
    attempt::take_up_step(playback);
    let has_rewound = !input.has_own_time() && attempt::rewind_if_late(playback);
    let is_attempt = playback.reading().extends_attempt();
    match input {
        UserInput::Command(command) => commands::submit(playback, navigation, command),
        UserInput::Request(request) => commands::submit_request(playback, navigation, request),
        UserInput::Stages(stages) => commands::submit_stages(playback, navigation, stages),
        UserInput::Settings(changes) => commands::apply_settings(playback, navigation, changes),
        UserInput::Preset(preset) => commands::submit_preset(playback, navigation, preset),
        UserInput::Tokens(count) => commands::set_tokens(playback, navigation, count),
        UserInput::Conflict(values) => merging::create_conflict(playback, navigation, values),
        UserInput::AddKeys(count) => plans::add_keys(playback, navigation, count, None),
        UserInput::Merkle(step) => {
            offers.require_shortcuts()?;
            merkle::take_step(playback, navigation, step)
        }
        UserInput::Recover if offers.remedies => plans::recover(playback, navigation),
        UserInput::Recover => {
            Err("Recover all is not available in a lesson or in the tour.".into())
        }
        UserInput::Verbatim(command) => {
            navigation.checkpoint(playback);
            playback.add_verbatim(command)
        }
        UserInput::Plan(plan) => plans::demonstrate(playback, navigation, &plan),
        UserInput::WhatIf(id, delay) => plans::drop_or_delay(playback, navigation, id, delay),
        UserInput::Hold(id) => plans::hold(playback, navigation, id),
    }?;
    if is_attempt {
        attempt::note_branch(playback);
    }
    if has_rewound && playback.notice().is_none() {
        playback.notices_mut().say(HAS_REWOUND);
    }
    Ok(())
}

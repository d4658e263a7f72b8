//! The way in for all commands: those of a button, the ring, the tour, a host and `window.dynamo`.

use std::rc::Rc;

use dynamo_core::{Duration, Value};
use dynamo_sim::Command;
use dynamo_sim::script::OperationCommand;
use dynamo_sim::trace::EventId;

use super::Session;
use crate::commands::merkle::MerkleStep;
use crate::commands::plan::Plan;
use crate::commands::presets::Preset;
use crate::trace::preparation::check_uninterrupted;
use crate::trace::refusal::Refusal;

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
    /// Holds it in the same way, until it is released.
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
    fn has_own_time(&self) -> bool {
        use UserInput::*;
        match self {
            Verbatim(_) | Plan(_) | WhatIf(..) | Hold(_) => true,
            Command(_) | Request(_) | Stages(_) | Preset(_) | Conflict(_) | AddKeys(_)
            | Settings(_) | Tokens(_) | Merkle(_) | Recover => false,
        }
    }
}

impl Session {
    pub(super) fn give(&mut self, input: UserInput) -> Result<(), Refusal> {
        let branches = self.document.tree.branches().len();
        self.enter_input(input)?;
        let has_branched = self.document.tree.branches().len() > branches;
        let is_worth_saying = self.offers().status && !self.user.hides_branches;
        if has_branched && is_worth_saying && self.notice.is_none() {
            self.say_briefly("This starts a branch. The original run is kept.".into());
        }
        Ok(())
    }

    pub(super) fn enter_input(&mut self, input: UserInput) -> Result<(), Refusal> {
        if !input.has_own_time() {
            self.reach_awaited();
            check_uninterrupted()?;
        }
        self.interrupt_playback();
        self.pending.guess = None;
        self.take_up_step();
        let has_rewound = !input.has_own_time() && self.rewind_exercise();
        let is_attempt = self.reading().extends_attempt();
        match input {
            UserInput::Command(command) => self.submit(command),
            UserInput::Request(request) => self.submit_request(request),
            UserInput::Stages(stages) => self.submit_all(stages),
            UserInput::Settings(commands) => self.apply_settings(commands),
            UserInput::Preset(preset) => self.submit_preset(preset),
            UserInput::Conflict(values) => self.create_conflict(values),
            UserInput::AddKeys(count) => self.add_keys(count, None),
            UserInput::Merkle(step) => self.take_merkle_step(step),
            UserInput::Tokens(count) => self.set_tokens(count),
            UserInput::Recover => self.recover(),
            UserInput::Verbatim(command) => self.act(command),
            UserInput::Plan(plan) => self.perform(&plan),
            UserInput::WhatIf(id, delay) => self.what_if(id, delay),
            UserInput::Hold(id) => self.hold(id),
        }?;
        if is_attempt {
            self.note_attempt();
        }
        if has_rewound && self.notice.is_none() {
            self.say(
                "Returned to the start of the exercise, because it cannot be solved from \
                      that time."
                    .into(),
                false,
            );
        }
        Ok(())
    }
}

//! Whether a command has to wait for the membership change that is in progress.

use dynamo_sim::reach::is_running;
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, View};

/// Whether a command is meant to follow the membership change that is in progress.
pub(crate) fn depends_on_membership(view: &View, command: &Command) -> bool {
    matches!(command, Command::Membership { .. }) || check_quorum(view, command).is_err()
}

fn required_replicas(command: &Command) -> Option<u8> {
    match command {
        Command::Set(Setting::R(count) | Setting::W(count)) => Some(*count),
        Command::Set(Setting::Mode(mode)) => Some(mode.primaries(1)),
        Command::Operation(operation) => operation.needed,
        _ => None,
    }
}

/// Checks that a command does not rely on an N that has been requested but is not in effect.
///
/// # Errors
///
/// A message that says which N still applies.
pub(crate) fn check_quorum(view: &View, command: &Command) -> Result<(), String> {
    let requested = view.settings.quorum.n();
    let members = view.ring.members().iter().filter(|it| is_running(view, it.node));
    let in_effect = members.map(|it| view.membership(it.node).ring.replicas(view.founding.n()));
    match (required_replicas(command), in_effect.min()) {
        (Some(required), Some(n)) if n < required && required <= requested => Err(format!(
            "N = {requested} is not in effect on all nodes yet. Until it is, choose at most {n}."
        )),
        _ => Ok(()),
    }
}

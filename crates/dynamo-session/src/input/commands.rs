//! Gives single commands, requests, changes of settings and one-click actions.

use dynamo_core::{Change, Strictness};
use dynamo_explain::phrases::shares;
use dynamo_sim::script::OperationCommand;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, TraceEvent, View};

use super::replaying;
use crate::commands::presets::{Preset, partition};
use crate::commands::routing;
use crate::commands::what_if::WhatIf;
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::trace::refusal::Refusal;
use crate::trace::stops::Stop;
use crate::trace::{cluster, order};

/// Starts stages of commands, which are undone as a whole.
pub(super) fn submit_stages(
    playback: &mut Playback,
    navigation: &mut Navigation,
    stages: Vec<Vec<Command>>,
) -> Result<(), Refusal> {
    navigation.checkpoint(playback);
    playback.start_action(stages)
}

/// Starts a command at the playhead, or else as soon as what it depends on has finished.
pub(super) fn submit(
    playback: &mut Playback,
    navigation: &mut Navigation,
    command: Command,
) -> Result<(), Refusal> {
    let is_join = matches!(command, Command::Membership { change: Change::Join(_), .. });
    let may_wait = playback.player.stop().is_some() && (!is_join || playback.document.is_lesson());
    if may_wait && cluster::depends_on_membership(&playback.view(), &command) {
        wait_for_membership(playback);
    }
    if let Some(request) = command.request() {
        playback.skip_to_response(request.client);
    }
    match order::just_given(&playback.document.run, playback.playhead(), &command) {
        Some(moment) => playback.play_existing(&command, moment),
        None => submit_stages(playback, navigation, vec![vec![command]])?,
    }
    Ok(())
}

fn wait_for_membership(playback: &mut Playback) {
    if playback.player.stop().is_some_and(Stop::changes_membership) {
        playback.skip_to_result();
    }
}

/// Starts a request. Outside a lesson, this chooses its coordinator and the side of a new client.
pub(super) fn submit_request(
    playback: &mut Playback,
    navigation: &mut Navigation,
    mut request: OperationCommand,
) -> Result<(), Refusal> {
    if !playback.document.is_lesson() {
        playback.skip_to_response(request.request.client);
        let view = playback.view();
        if let Some(cut) = routing::confine(&view, request.request.client, request.via) {
            return submit_stages(
                playback,
                navigation,
                vec![vec![cut, Command::Operation(request)]],
            );
        }
        request.via = request.via.or_else(|| routing::other_coordinator(&view, &request));
    }
    submit(playback, navigation, Command::Operation(request))
}

/// Whether a delete would be refused in its turn, because its client has seen no version.
pub(crate) fn lacks_context(playback: &Playback, mut delete: OperationCommand) -> bool {
    let mut turn = playback.clone();
    turn.go_to_turn();
    turn.skip_to_response(delete.request.client);
    let run = &turn.document.run;
    delete.request.operation = run.get().script().next_operation(delete.request.client);
    let request = Some(delete.request);
    let tried = run.with_command(turn.playhead(), Command::Operation(delete));
    tried.index().acts.iter().any(|id| {
        matches!(tried.get().trace().get(*id).map(|record| &record.event),
                Some(TraceEvent::CommandRefused { command, why: Refused::NothingSeen, .. })
                    if command.request() == request)
    })
}

/// Starts a one-click action.
pub(super) fn submit_preset(
    playback: &mut Playback,
    navigation: &mut Navigation,
    preset: Preset,
) -> Result<(), Refusal> {
    match preset {
        Preset::CrashReplica | Preset::Partition => {}
        Preset::Conflict | Preset::Weight(..) => playback.skip_past_requests(),
        _ if playback.document.is_lesson() || playback.player.has_stages() => {
            playback.skip_to_result()
        }
        Preset::AddNode => {}
        Preset::Replicas(_) | Preset::Mode(_) | Preset::Tokens(_) | Preset::RemoveNode(_) => {
            wait_for_membership(playback);
        }
    }
    let Some(key) = playback.preset_key() else { return Ok(()) };
    let stages = preset.stages(&playback.view(), &key)?;
    let Some(first) = stages.first() else { return Ok(()) };
    let notice = quorum_notice(preset, first, &playback.view());
    submit_stages(playback, navigation, stages)?;
    if let Some(notice) = notice {
        playback.notices_mut().say_briefly(notice);
    }
    if let Preset::Weight(node, _) = preset {
        let name = playback.view().name(node);
        let text = format!("To change its weight, {name} leaves and joins again.");
        playback.notices_mut().say_briefly(text);
    }
    if preset == Preset::Partition
        && let Some(warning) = partition::warning(&playback.view(), &key)
    {
        playback.notices_mut().say(warning);
    }
    Ok(())
}

/// Applies the changes of the settings form, which are undone as a whole.
pub(super) fn apply_settings(
    playback: &mut Playback,
    navigation: &mut Navigation,
    commands: Vec<Command>,
) -> Result<(), Refusal> {
    navigation.checkpoint(playback);
    navigation.without_undo(|navigation| {
        commands.into_iter().try_for_each(|command| submit(playback, navigation, command))
    })
}

/// Gives every node so many tokens.
pub(super) fn set_tokens(
    playback: &mut Playback,
    navigation: &mut Navigation,
    tokens: u16,
) -> Result<(), Refusal> {
    if tokens > 1 || !playback.document.can_rehash(&playback.view().ring) {
        return submit_preset(playback, navigation, Preset::Tokens(tokens));
    }
    replaying::replay_in_place(playback, navigation, &WhatIf::hashed_tokens())?;
    let shares = shares::spread(&playback.view().ring);
    playback.notices_mut().say(format!(
        "The run now starts from hashed tokens, as in Dynamo. Nodes own {shares} of the ring."
    ));
    Ok(())
}

/// Says why a change of N or of the mode has changed the size of a quorum, too.
fn quorum_notice(preset: Preset, commands: &[Command], before: &View) -> Option<String> {
    if commands.len() < 2 {
        return None;
    }
    let mut after = Settings::clone(&before.settings);
    commands.iter().for_each(|command| after.apply(command));
    let (n, r, w) = after.quorum.into();
    match preset {
        Preset::Replicas(_) | Preset::Mode(_) if after.strictness == Strictness::Local => Some(
            format!("A local quorum counts the replicas of one zone, so now R = {r} and W = {w}."),
        ),
        Preset::Mode(_) => {
            Some(format!("This quorum counts all {n} replicas, so now R = {r} and W = {w}."))
        }
        Preset::Replicas(n) => {
            Some(format!("A quorum cannot exceed N, so it is lowered to {n}, too."))
        }
        _ => None,
    }
}

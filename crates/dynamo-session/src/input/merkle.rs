//! Applies the buttons of the Merkle mode.

use dynamo_sim::Moment;

use super::commands::{submit_preset, submit_stages};
use super::plans::add_keys;
use crate::commands::merkle::{Experiment, MerkleStep, Pair};
use crate::commands::presets::Preset;
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::trace::refusal::Refusal;
use crate::trace::stops::Stop;

pub(super) fn take_step(
    playback: &mut Playback,
    navigation: &mut Navigation,
    step: MerkleStep,
) -> Result<(), Refusal> {
    playback.skip_past_requests();
    playback.skip_past_repair();
    let Some(key) = playback.preset_key() else { return Ok(()) };
    let run = playback.document.run.clone();
    let view = playback.view();
    let experiment = Experiment::of(&run, &view, &key);
    let change_of_key = experiment.change_of_key();
    let (commands, pair) = match step {
        MerkleStep::OneToken => return submit_preset(playback, navigation, Preset::Tokens(1)),
        MerkleStep::AddKeys => {
            return add_keys(playback, navigation, experiment.missing_keys()?, Some(key));
        }
        MerkleStep::MissWrite => (experiment.missed_write()?, experiment.target),
        MerkleStep::Wipe => (experiment.wipe()?, experiment.target),
        MerkleStep::Compare => (experiment.comparison()?, experiment.difference),
        MerkleStep::Periodic => (experiment.periodic_switch(), experiment.difference),
    };
    submit_stages(playback, navigation, vec![commands])?;
    if step == MerkleStep::MissWrite {
        navigation.name_change("Miss a write");
    }
    let Some(pair) = pair else { return Ok(()) };
    match step {
        MerkleStep::MissWrite => play_past_suspicion(playback),
        MerkleStep::Periodic => play_to_repair(playback, &pair),
        _ => {}
    }
    if let (MerkleStep::MissWrite | MerkleStep::Wipe, Some(text)) = (step, change_of_key) {
        playback.notices_mut().say_briefly(text);
    }
    playback.change_selection(|selection| selection.lend_focus(key, pair.key));
    Ok(())
}

/// Until its ping is answered, the coordinator suspects the replica that missed a write, and the
/// user's next request would avoid it.
fn play_past_suspicion(playback: &mut Playback) {
    let Some(stop) = playback.player.stop().cloned() else { return };
    let timeout = Moment::end_of(stop.end.time + playback.view().settings.config.answer_within);
    let end = playback.look_ahead(|run| Stop::unfinished(run, timeout)).end;
    playback.play_to_stop(Stop { end, ..stop });
    playback.restart_caption();
}

/// Plays until periodic anti-entropy has repaired a difference, if it can.
fn play_to_repair(playback: &mut Playback, pair: &Pair) {
    let view = playback.view();
    let will_repair =
        view.settings.config.exchange_every.is_some() && pair.prerequisite(&view).is_none();
    if will_repair && !playback.is_live() && !playback.player.is_free() {
        let stop =
            playback.look_ahead(|run| Stop::once(run, view.moment, &|view| pair.is_in_sync(view)));
        playback.play_to_stop(stop);
        playback.begin_showing_action();
    }
}

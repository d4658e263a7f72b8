//! Opens the merge table, at once or after its get.

use dynamo_core::RequestId;

use crate::merge::reading;
use crate::playback::Playback;

/// Opens the merge table for the siblings of a get, if its client still holds them.
pub(crate) fn open_merge(playback: &mut Playback, read: RequestId) {
    let is_exercise = playback.document.exercise().is_some();
    let Some(merging) = playback.overlays.merge_of(&playback.view(), read, is_exercise) else {
        return;
    };
    // The table shows the outcome of a put at the current time. Traffic is left running.
    playback.set_playing(playback.player.is_playing() && playback.is_live());
    playback.change_screen(|overlays, selection| overlays.open_merge(selection, merging));
}

/// Opens the merge table once its get has played, unless the user has turned to something else.
pub(crate) fn open_awaited_merge(playback: &mut Playback) {
    let Some(get) = playback.overlays.get_to_merge().cloned() else { return };
    let now = playback.playhead();
    let is_abandoned = !playback.document.run.is_same_run(&get.run)
        || now < get.start
        || playback.overlays.why().is_some();
    if !is_abandoned && now < get.end {
        return;
    }
    playback.overlays_mut().set_get_to_merge(None);
    if is_abandoned {
        return;
    }
    let run = playback.document.run.clone();
    let before = run.get().view_at(get.start);
    match reading::obstacle(&run, &before, &playback.view(), get.request) {
        Some(obstacle) => playback.notices_mut().say_error(obstacle),
        None => open_merge(playback, get.request),
    }
}

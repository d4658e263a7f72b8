//! Creates a conflict, and reads and merges its siblings.

use dynamo_core::{ClientId, Key, RequestId, Value};
use dynamo_sim::script::OperationCommand;
use dynamo_sim::{Command, View};

use super::commands::submit_stages;
use crate::commands::forms::PutOptions;
use crate::commands::presets;
use crate::merge::{self, reading};
use crate::navigation::Navigation;
use crate::overlays::GetToMerge;
use crate::playback::Playback;
use crate::selection::topic::Topic;
use crate::trace::refusal::Refusal;
use crate::trace::stops;
use crate::viewing::merge_table::open_merge;
use crate::viewing::select::show_topic;

/// The state of the cluster where a conflict would begin, and the key.
pub(crate) fn conflict_start(playback: &Playback) -> Option<(View, Key)> {
    let mut ahead = playback.clone();
    ahead.go_to_turn();
    ahead.skip_past_requests();
    Some((ahead.view(), ahead.preset_key()?))
}

pub(super) fn create_conflict(
    playback: &mut Playback,
    navigation: &mut Navigation,
    values: [Value; 2],
) -> Result<(), Refusal> {
    let Some((view, key)) = conflict_start(playback) else { return Ok(()) };
    submit_stages(playback, navigation, presets::conflict(&view, &key, values.map(Some))?)
}

/// Opens the merge table for the key of a get, if a client holds all its siblings. Otherwise returns
/// the ID under which the get has to be sent first.
pub(crate) fn open_or_read(playback: &mut Playback, get: &OperationCommand) -> Option<RequestId> {
    playback.go_to_turn();
    let view = playback.view();
    // The status does not change while an action plays, which may be a merge.
    if reading::stored_siblings(&view, &get.key).len() < 2 {
        playback.notices_mut().say_briefly("These siblings have been replaced.");
        return None;
    }
    show_topic(playback, Topic::OneKey);
    playback.keep_arrangement();
    if let Some(read) = reading::complete_read(&playback.document.run, &view, &get.key) {
        open_merge(playback, read);
        return None;
    }
    let client = get.request.client;
    let operation = playback.document.run.get().script().next_operation(client);
    Some(RequestId { client, operation })
}

/// Has the merge table opened once this get, which has just been sent, has played.
pub(crate) fn open_after(playback: &mut Playback, request: RequestId) {
    let run = playback.document.run.clone();
    let end = match playback.player.stop() {
        Some(stop) => stop.end,
        None => stops::response(&run, &playback.view(), request.client),
    };
    let get = GetToMerge { run, request, start: playback.playhead(), end };
    playback.overlays_mut().set_get_to_merge(Some(get));
}

/// Closes the merge table, and returns the put of its value. The choices are kept, in case the user
/// goes back.
pub(crate) fn take_put(
    playback: &mut Playback,
    options: &PutOptions,
) -> Result<Option<Command>, Refusal> {
    check_options(options)?;
    let Some(merging) = playback.overlays_mut().close_merge() else { return Ok(None) };
    let value = merging.comparison().value(&merging.draft)?;
    Ok(Some(put(merging.read.client, &merging.key, value, options)))
}

/// The put of a merged value, with the options of the request form.
pub(crate) fn put(
    client: ClientId,
    key: &Key,
    value: Option<Value>,
    options: &PutOptions,
) -> Command {
    let mut command = merge::put(client, key, value);
    if let Command::Operation(request) = &mut command {
        request.via = options.via;
        request.needed = options.needed;
    }
    command
}

/// Refuses a merge while the request form has a wrong option, because the table hides that form.
pub(crate) fn check_options(options: &PutOptions) -> Result<(), Refusal> {
    match &options.error {
        Some(error) => {
            Err(format!("{error} Correct “W for put” under More options, and merge again.").into())
        }
        None => Ok(()),
    }
}

//! Gives the tour's commands. A race is first played on a copy of the run, where its commands get
//! the times that a user's clicks would give them.

use dynamo_sim::Command;
use dynamo_sim::script::Setting;

use crate::input::{self, UserInput};
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::teaching::Offers;
use crate::tour::staged;
use crate::trace::refusal::Refusal;
use crate::trace::{hold, order};

/// Gives an input as a step of the tour.
pub(super) fn give(
    playback: &mut Playback,
    navigation: &mut Navigation,
    input: UserInput,
) -> Result<(), Refusal> {
    input::give(playback, navigation, input, Offers::IN_TOUR)
}

/// Sets R and W, and puts with a held write. If it `reads`, a get overtakes that write.
pub(super) fn race(
    playback: &mut Playback,
    navigation: &mut Navigation,
    quorum: u8,
    reads: bool,
) -> Result<(), Refusal> {
    let Some(key) = playback.preset_key() else { return Ok(()) };
    let mut copy = playback.clone();
    let mut unused = navigation.clone();
    let settings = [Setting::R(quorum), Setting::W(quorum)].map(Command::Set);
    give(&mut copy, &mut unused, UserInput::Stages(vec![settings.into()]))?;
    let put = staged::racing_put(&copy.view(), &key);
    give(&mut copy, &mut unused, put.into())?;
    if let Some(write) = staged::last_write(&copy.document.run, &copy.view(), &key) {
        give(&mut copy, &mut unused, UserInput::Hold(write))?;
        copy.skip_to_result();
        if let Some((_, get)) = hold::overtaking_get(&copy.view(), write).filter(|_| reads) {
            give(&mut copy, &mut unused, get.into())?;
        }
    }
    copy.skip_to_result();

    let known = playback.document.run.get().script().lines.len();
    let rehearsed = copy.document.run.get();
    navigation.checkpoint(playback);
    playback.add_commands(
        rehearsed.script().lines[known..].iter().filter_map(order::timed).collect(),
    )?;
    playback.play_to(copy.playhead());
    playback.begin_showing_action();
    Ok(())
}

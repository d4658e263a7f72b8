//! Gives commands that come with their own times: demonstrations, batches, "Recover all" and faults
//! of one message.

use dynamo_analysis::overview::Mode;
use dynamo_core::{Duration, Key};
use dynamo_sim::script::MessageFault;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, Moment, Time, hold};

use crate::commands::batch::Batch;
use crate::commands::message_faults;
use crate::commands::plan::Plan;
use crate::course::lecture::script_until;
use crate::course::study::Study;
use crate::document::Edit;
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::status::recovery;
use crate::trace::order;
use crate::trace::refusal::Refusal;
use crate::trace::stops::Stop;

const ON_A_COPY: &str = "This demonstration runs on a copy. Undo returns to your document.";

/// Plays a demonstration. It extends a plain run, but only a copy of a run with a text of the
/// user's. Like an example, that copy is not stored until the user edits it.
pub(super) fn demonstrate(
    playback: &mut Playback,
    navigation: &mut Navigation,
    plan: &Plan,
) -> Result<(), Refusal> {
    playback.close_why();
    playback.skip_to_result();
    navigation.checkpoint(playback);
    let is_copy = playback.document.has_own_text();
    if is_copy && playback.document.identity.is_work {
        navigation.continue_on_copy(playback);
        playback.notices_mut().say(ON_A_COPY);
    }
    playback.go_to_end();
    playback.add_commands(plan.commands.clone())?;
    if is_copy {
        playback.document_mut().identity_mut().is_work = false;
    }
    playback.simulate_to(plan.end.time);
    playback.play_to(plan.end);
    playback.begin_showing_action();
    Ok(())
}

/// Puts new keys one after the other: `first` if it is new, then `k1`, `k2` and so on.
pub(super) fn add_keys(
    playback: &mut Playback,
    navigation: &mut Navigation,
    count: u16,
    first: Option<Key>,
) -> Result<(), Refusal> {
    playback.skip_past_requests();
    navigation.checkpoint(playback);
    let old = playback.document.clone();
    let later_steps = playback.make_room(Batch::span(count))?;
    let Batch { commands, awaited, end } =
        Batch::of(&playback.document.run, playback.playhead(), count, first)?;
    playback.add_commands(commands)?;
    playback.remember_arrangement();
    playback.delay_later_steps(later_steps, &old)?;
    if !playback.is_live() {
        let stop = playback.look_ahead(|run| Stop::result(run, end, awaited));
        playback.play_to_stop(stop);
    }
    playback.set_playing(true);
    playback.begin_showing_action();
    Ok(())
}

/// Adds the commands of "Recover all" as one change, and plays them.
pub(super) fn recover(playback: &mut Playback, navigation: &mut Navigation) -> Result<(), Refusal> {
    playback.skip_past_requests();
    let old = playback.document.clone();
    let before = (playback.clone(), navigation.clone());
    navigation.checkpoint(playback);
    navigation.name_change("Recover all");
    playback.make_room(Duration::ZERO)?;
    let Plan { commands, end } = recovery_plan(playback);
    if commands.is_empty() {
        // Time alone is enough, which is no change to undo.
        (*playback, *navigation) = before;
    } else {
        let later_steps = playback.make_room(end.time.since(playback.playhead().time))?;
        playback.add_commands(commands.clone())?;
        remember_arrangement_on(playback, &commands, end);
        playback.delay_later_steps(later_steps, &old)?;
    }
    if !playback.is_live() {
        let stop = playback.look_ahead(|run| Stop::unfinished(run, end));
        playback.play_to(stop.before_next_command(&playback.document.run, end).end);
    }
    playback.set_playing(true);
    playback.begin_showing_action();
    Ok(())
}

/// Later steps will wait for the recovery, so it is planned without them.
fn recovery_plan(playback: &Playback) -> Plan {
    let run = &playback.document.run;
    let now = playback.playhead();
    if order::last_command(run) > now {
        return recovery::plan(&run.revised(script_until(run, now), Time::ZERO, u64::MAX), now);
    }
    recovery::plan(run, now)
}

/// Each command can begin a step, which would leave the user's mode unless it has a note.
fn remember_arrangement_on(playback: &mut Playback, commands: &[(Moment, Command)], end: Moment) {
    let noting = playback.document.noting(playback.selection.arrangement(), end);
    let Some(Edit::Comment(_, note)) = noting else { return };
    for (at, command) in commands {
        if let Some(line) = playback.document.line_of(*at, command) {
            playback.edit(Edit::Comment(line, note.clone()));
        }
    }
}

/// Delays a message, or else drops it. Keeps all later commands, and plays from the message to the
/// new result.
pub(super) fn drop_or_delay(
    playback: &mut Playback,
    navigation: &mut Navigation,
    id: EventId,
    delay: Option<Duration>,
) -> Result<(), Refusal> {
    let now = playback.playhead();
    let fault = delay.map_or(MessageFault::Lose, MessageFault::Delay);
    let at = inject(playback, navigation, id, fault)?;
    play_unfinished(playback, now.max(Moment::at(at.time + delay.unwrap_or_default())));
    Ok(())
}

/// Holds a message, and plays to the response of its request.
pub(super) fn hold(
    playback: &mut Playback,
    navigation: &mut Navigation,
    id: EventId,
) -> Result<(), Refusal> {
    inject(playback, navigation, id, hold::HOLD)?;
    // The controls of a held message are on the ring.
    playback.change_selection(|selection| {
        selection.show_mode(Mode::Key);
        selection.enlarged = selection.enlarged.map(|_| false);
    });
    play_unfinished(playback, playback.playhead());
    Ok(())
}

/// Adds the fault of a message and goes to its moment, which it returns.
fn inject(
    playback: &mut Playback,
    navigation: &mut Navigation,
    id: EventId,
    fault: MessageFault,
) -> Result<Moment, Refusal> {
    let commands = {
        let run = playback.pictured_run().get();
        let is_changeable = message_faults::is_changeable(&run, id, fault == MessageFault::Lose);
        message_faults::commands(&run, id, playback.playhead(), fault).filter(|_| is_changeable)
    };
    let commands = commands.ok_or("This message is lost anyway. Select one that arrives.")?;
    let at = commands[commands.len() - 1].0;
    navigation.checkpoint(playback);
    playback.add_commands(commands)?;
    playback.forget_events();
    // In the past, the stages of a compound action would follow the wrong result.
    if at != playback.playhead() {
        playback.seek(at);
    }
    let document = &playback.document;
    if document.is_lesson() && !document.lesson().is_some_and(Study::is_at_exercise) {
        let text = "The lesson describes the run without this fault. Undo returns to it.";
        playback.notices_mut().say(text);
    }
    Ok(at)
}

/// Plays until all that is unfinished at a moment is over.
fn play_unfinished(playback: &mut Playback, at: Moment) {
    let end = playback.look_ahead(|run| Stop::unfinished(run, at)).end;
    playback.play_to(end);
    playback.begin_showing_action();
}

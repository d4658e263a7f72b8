//! "What if…": shows the run beside its replay under other settings, or replaces it with that.

use dynamo_sim::Moment;
use dynamo_sim::history::{BranchTree, Place, Saved};
use dynamo_sim::trace::loads::has_workload;

use crate::commands::what_if::WhatIf;
use crate::document::Edit;
use crate::document::replay::{OpenReplay, Outcomes, ReplayVerdict, Replayed};
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::teaching::Offers;
use crate::tool::Tool;
use crate::trace::order::{self, Way};
use crate::trace::refusal::Refusal;

const ON_A_COPY: &str = "This continues on a copy. The original is under Tools, Your work.";

/// A step of asking "What if?".
#[derive(Clone, Debug)]
pub enum Replaying {
    /// Opens the replay, which is empty until it is simulated. Under traffic it plays beside the
    /// user's run, on one clock.
    Open(WhatIf),
    /// Simulates the open replay, and shows the request that it is about, or else its first difference.
    Simulate,
    /// Shows the next or the previous command in both runs.
    Turn(Way),
    /// Returns to the user's run.
    Close,
    /// Continues from the replay, which replaces the user's run.
    Adopt,
    /// Switches last write wins. Stored versions cannot be converted, so that needs a replay.
    LastWriteWins(bool),
}

pub(crate) fn apply(
    playback: &mut Playback,
    navigation: &mut Navigation,
    action: Replaying,
    offers: Offers,
) -> Result<(), Refusal> {
    match action {
        Replaying::Open(what_if) => open(playback, what_if, offers)?,
        Replaying::Simulate => simulate(playback),
        Replaying::Turn(way) => {
            if let Some(mut replay) = playback.overlays.replay().cloned() {
                replay.turn(way);
                playback.overlays_mut().open_replay(replay);
            }
        }
        Replaying::Close => playback.overlays_mut().close_replay(),
        Replaying::Adopt if playback.overlays.replay().is_some() => {
            adopt_replay(playback, navigation)
        }
        Replaying::Adopt => adopt_variant(playback, navigation, offers)?,
        Replaying::LastWriteWins(is_on) => {
            switch_last_write_wins(playback, navigation, is_on, offers)?
        }
    }
    Ok(())
}

fn open(playback: &mut Playback, what_if: WhatIf, offers: Offers) -> Result<(), Refusal> {
    offers.require_shortcuts()?;
    // Traffic has no turns, so its two runs share a clock.
    if has_workload(playback.document.run.get().script()) {
        return compare_traffic(playback, what_if);
    }
    if playback.overlays.why().is_none() {
        playback.skip_to_result();
    }
    playback.pause();
    playback.overlays_mut().open_replay(OpenReplay::new(what_if));
    Ok(())
}

/// Opens and simulates the replay of an address, at its `turn` if it has that. `None` if this run
/// cannot have it.
pub(crate) fn reopen(
    playback: &mut Playback,
    what_if: WhatIf,
    turn: Option<usize>,
    offers: Offers,
) -> Option<()> {
    // Under traffic, a comparison is no layer, and a link has `compare=` for it.
    if has_workload(playback.document.run.get().script()) {
        return None;
    }
    open(playback, what_if, offers).ok()?;
    let simulated = playback.overlays.replay()?.simulated(&playback.document);
    playback.overlays_mut().close_replay();
    let mut replay = simulated.ok()?;
    let turns = replay.replayed()?.turns.len();
    replay.turn = turn.filter(|turn| *turn < turns).unwrap_or(replay.turn);
    playback.overlays_mut().open_replay(replay);
    Some(())
}

fn simulate(playback: &mut Playback) {
    let Some(open) = playback.overlays.replay() else { return };
    match open.simulated(&playback.document) {
        Ok(simulated) => playback.overlays_mut().open_replay(simulated),
        Err(refusal) => {
            playback.overlays_mut().close_replay();
            playback.notices_mut().report(&refusal);
        }
    }
}

/// Shows both runs. If the change is about a request, plays that again and says how it ends.
fn compare_traffic(playback: &mut Playback, what_if: WhatIf) -> Result<(), Refusal> {
    let run = playback.document.run.clone();
    if what_if.faults().is_empty() && !what_if.differs_from(run.get().script()) {
        return Err("Your run has these settings already. Change one to compare.".into());
    }
    let request = what_if.request;
    let view = run.get().view_at(Moment::end_of(run.known_until()));
    playback.vary(what_if)?;
    // The form covers the totals, and on a phone the chart too.
    if playback.overlays.tool() == Some(Tool::Settings) {
        playback.overlays_mut().close_tool();
    }
    let Some(state) = request.and_then(|id| view.requests.get(&id)) else { return Ok(()) };
    let document = playback.document.clone();
    let Some(comparison) = &document.comparison else { return Ok(()) };
    let id = state.started.request;
    // A write can be lost long after its put.
    let flagged_at = document.run.audit().flag(id, usize::MAX).map_or(state.at, |flag| flag.time);
    let until = flagged_at + Outcomes::SLACK;
    let outcomes = Outcomes::at([document.run.clone(), comparison.run.clone()], until);
    let ends = [0, 1].map(|side| outcomes.ended(side, id).map_or(until, |(end, _)| end));
    let text = match outcomes.first_difference(&[id]) {
        Some((_, clause)) => format!("In the replay, {clause}."),
        None => format!("{}’s request has the same result in both runs.", id.client),
    };
    playback.change_selection(|selection| selection.show_key(state.started.key.clone()));
    playback.pause_at(Moment::at(state.at));
    playback.play_to(Moment::end_of(ends[0].max(ends[1]).max(flagged_at)));
    playback.notices_mut().say(text);
    Ok(())
}

/// Replaces the run with its open replay.
fn adopt_replay(playback: &mut Playback, navigation: &mut Navigation) {
    let Some(replayed) = playback.overlays.replay().and_then(OpenReplay::replayed).cloned() else {
        return;
    };
    playback.close_why();
    // Every branch would get the new setup, and with it other results.
    let needs_copy = !playback.document.tree.branches().is_empty();
    let now = playback.playhead().max(replayed.end());
    continue_from(playback, navigation, &replayed, now, needs_copy);
    playback.pause();
    playback.overlays_mut().close_tool();
}

/// Replaces the run with the variant beside it.
fn adopt_variant(
    playback: &mut Playback,
    navigation: &mut Navigation,
    offers: Offers,
) -> Result<(), Refusal> {
    let Some(what_if) = playback.document.variant().cloned() else { return Ok(()) };
    offers.require_shortcuts()?;
    playback.close_why();
    navigation.checkpoint(playback);
    // Every branch would get the new setup, and with it other results.
    let needs_copy = !playback.document.tree.branches().is_empty();
    if needs_copy {
        navigation.detach(playback);
    }
    navigation.without_undo(|navigation| reopen_script_with(playback, navigation, &what_if))?;
    // An example opens with a comparison of its own.
    playback.edit(Edit::Part);
    if needs_copy {
        playback.notices_mut().say(ON_A_COPY);
    } else if playback.notice().is_none() {
        playback.notices_mut().say_briefly(format!("Your run now has {}.", what_if.name()));
    }
    Ok(())
}

fn switch_last_write_wins(
    playback: &mut Playback,
    navigation: &mut Navigation,
    is_on: bool,
    offers: Offers,
) -> Result<(), Refusal> {
    let script = playback.document.run.get().script().clone();
    let what_if = WhatIf::last_write_wins(is_on);
    if has_workload(&script) {
        open(playback, what_if, offers)?;
        // The switch stays as it was, and would seem to be dead.
        let text = "Stored versions cannot be converted, so this is a replay.";
        playback.notices_mut().say_briefly(text);
        return Ok(());
    }
    if playback.document.study().is_some() {
        // A lesson would grade an adopted replay.
        reopen_script_with(playback, navigation, &what_if)?;
    } else {
        playback.close_why();
        playback.skip_to_result();
        let replayed = playback.document.replayed(&what_if)?;
        // No past result changes unseen.
        if !matches!(replayed.verdict(), ReplayVerdict::Same(_)) {
            playback.pause();
            playback.overlays_mut().open_replay(OpenReplay::of(replayed));
            return Ok(());
        }
        continue_from(playback, navigation, &replayed, playback.playhead(), false);
    }
    if !script.lines.is_empty() && playback.notice().is_none() {
        let rule = if is_on { "the later timestamp wins" } else { "both stay as siblings" };
        let text = format!("Your steps were replayed. Of two concurrent writes, {rule}.");
        playback.notices_mut().say(text);
    }
    Ok(())
}

/// Replaces the run with its replay, at the same point of its story.
pub(super) fn replay_in_place(
    playback: &mut Playback,
    navigation: &mut Navigation,
    what_if: &WhatIf,
) -> Result<(), Refusal> {
    playback.close_why();
    playback.skip_to_result();
    let replayed = playback.document.replayed(what_if)?;
    continue_from(playback, navigation, &replayed, playback.playhead(), false);
    Ok(())
}

/// Makes a replay the user's run, at the moment that corresponds to `now`.
fn continue_from(
    playback: &mut Playback,
    navigation: &mut Navigation,
    replayed: &Replayed,
    now: Moment,
    needs_copy: bool,
) {
    let was_at_end = now >= order::last_command(&playback.document.run);
    let mut document = replayed.result.document.clone();
    let mut notices = replayed.result.notices.clone();
    navigation.checkpoint(playback);
    if needs_copy || replayed.loses_text || replayed.result.is_new {
        navigation.detach(playback);
        navigation.note_own(playback);
        notices.insert(0, ON_A_COPY.into());
    }
    document.identity_mut().handle = playback.handle();
    playback.rewrite(|old| *old = document);
    let mut moment = replayed.moment_for(now).max(playback.document.run.start());
    if was_at_end {
        // Otherwise the next command would start a branch.
        moment = moment.max(order::last_command(&playback.document.run));
    }
    playback.seek(moment);
    playback.set_playing(playback.player.is_playing() && playback.is_live());
    if !notices.is_empty() {
        playback.notices_mut().say(notices.join(" "));
    }
}

/// Opens the script again with other settings and the same times. A large run loads in slices.
fn reopen_script_with(
    playback: &mut Playback,
    navigation: &mut Navigation,
    what_if: &WhatIf,
) -> Result<(), Refusal> {
    playback.close_why();
    let saved = playback.autosave();
    let arrangement = playback.selection.arrangement();
    let period = playback.selection.period;
    let tree = BranchTree::begin(what_if.apply(&saved.script())?);
    navigation.open_edited(playback, Saved { tree, shown: Place::Trunk, ..saved });
    playback.show(arrangement);
    // The faults keep their times, so the chosen period is still the same one.
    playback.change_selection(|selection| selection.period = period);
    Ok(())
}

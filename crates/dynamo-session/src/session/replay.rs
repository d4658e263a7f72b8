//! "What if?": shows the run beside its replay under other settings, or replaces it with that.

use std::rc::Rc;

use dynamo_analysis::account::Origin;
use dynamo_analysis::causality::Question;
use dynamo_sim::history::{BranchTree, Saved};
use dynamo_sim::trace::loads::has_workload;
use dynamo_sim::{Moment, View};

use super::{Action, Explain, Layer, Select, Session, Transport};
use crate::commands::what_if::choices::Choice;
use crate::commands::what_if::{Offer, WhatIf};
use crate::document::Edit;
use crate::document::replay::{OpenReplay, Outcomes, ReplayVerdict, Replayed};
use crate::tool::Tool;
use crate::trace::order::{self, Way};
use crate::trace::refusal::Refusal;

/// What a replay cannot do for the user.
pub(crate) const VALUES_STAY: &str =
    "Puts keep the values that you typed, whatever their client has read.";
const ON_A_COPY: &str = "This continues on a copy. The original is under Tools, Your work.";

/// A step of asking "What if?".
#[derive(Clone, Debug)]
pub enum Replaying {
    /// Opens the replay, which is empty until it is simulated. Under traffic it plays beside the
    /// user's run, on one clock.
    Open(WhatIf),
    /// Simulates it, and shows the request that it is about, or else its first difference.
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

impl Session {
    /// The open replay.
    pub fn replay(&self) -> Option<&OpenReplay> {
        self.pending.replay.as_deref()
    }

    /// The replay that the last commands suggest, in the view where a button applies. It stays
    /// while that replay is open, because the controls are only rendered again for another view.
    pub fn replay_offer(&self, view: &View) -> Option<Offer> {
        let may_offer = self.offers().remedies && self.document.comparison.is_none();
        let document = self.next_turn().map_or(&self.document, |rest| &rest.document);
        may_offer.then(|| Offer::of(document.run.get().script(), view))?
    }

    /// A setting under which the result that a question is about ends differently.
    pub fn find_replay(&self, question: &Question) -> Option<Choice> {
        self.document.suggestion(question)
    }

    /// The runs without the faults that the opening for a question names.
    pub fn find_fault_replays(&self, question: &Question, named: &[Origin]) -> Vec<Choice> {
        self.document.fault_offers(question, named)
    }

    pub(super) fn control_replay(&mut self, action: Replaying) -> Result<(), Refusal> {
        match action {
            Replaying::Open(what_if) => self.open_replay(what_if)?,
            Replaying::Simulate => self.simulate_replay(),
            Replaying::Turn(way) => {
                if let Some(open) = &mut self.pending.replay {
                    Rc::make_mut(open).turn(way);
                }
            }
            Replaying::Close => self.pending.replay = None,
            Replaying::Adopt if self.replay().is_some() => self.adopt_replay(),
            Replaying::Adopt => self.adopt_variant()?,
            Replaying::LastWriteWins(is_on) => self.switch_last_write_wins(is_on)?,
        }
        Ok(())
    }

    /// What an action means while a replay is open. Most actions close it, and then apply.
    pub(super) fn redirect_or_close_replay(&mut self, action: Action) -> Action {
        use Transport::{Advance, Page, Step};
        if self.pending.replay.is_none() {
            return action;
        }
        match action {
            Action::Select(Select::Close) => return Replaying::Close.into(),
            Action::Transport(Step(way) | Advance(way) | Page(way))
            | Action::Explain(Explain::Turn(way)) => return Replaying::Turn(way).into(),
            Action::Select(Select::Type(_) | Select::Client(_) | Select::Light(_))
            | Action::Explain(Explain::Confirm)
            | Action::Replaying(_)
            | Action::Clock(_)
            | Action::Say(_)
            | Action::Fail(_)
            | Action::Warn(_)
            | Action::DismissNotice(_) => {}
            _ => self.pending.replay = None,
        }
        action
    }

    /// A replay belongs to one state of the run, however that is changed.
    pub(super) fn follow_replay(&mut self, before: &Session) {
        let is_same = self.document.run.is_same_run(&before.document.run);
        if before.pending.replay.is_some() && !(is_same && self.playhead() == before.playhead()) {
            self.pending.replay = None;
        }
    }

    pub(super) fn open_replay(&mut self, what_if: WhatIf) -> Result<(), Refusal> {
        self.require_shortcuts()?;
        // Traffic has no turns, so its two runs share a clock.
        if has_workload(self.document.run.get().script()) {
            return self.compare_traffic(what_if);
        }
        if !self.is_open(Layer::Why) {
            self.skip_to_result();
        }
        self.parts.player.set_playing(false);
        self.pending.replay = Some(Rc::new(OpenReplay::new(what_if)));
        Ok(())
    }

    /// Shows both runs. If the change is about a request, plays that again and says how it ends.
    fn compare_traffic(&mut self, what_if: WhatIf) -> Result<(), Refusal> {
        if what_if.faults().is_empty() && !what_if.differs_from(self.document.run.get().script()) {
            return Err("Your run has these settings already. Change one to compare.".into());
        }
        let request = what_if.request;
        let view = self.document.run.get().view_at(Moment::end_of(self.document.run.known_until()));
        self.vary(what_if)?;
        // The form covers the totals, and on a phone the chart too.
        self.selection_mut().tool.take_if(|tool| *tool == Tool::Settings);
        let Some(state) = request.and_then(|id| view.requests.get(&id)) else { return Ok(()) };
        let Some(comparison) = &self.document.comparison else { return Ok(()) };
        let id = state.started.request;
        // A write can be lost long after its put.
        let flagged_at =
            self.document.run.audit().flag(id, usize::MAX).map_or(state.at, |flag| flag.time);
        let until = flagged_at + Outcomes::SLACK;
        let outcomes = Outcomes::at([self.document.run.clone(), comparison.run.clone()], until);
        let ends = [0, 1].map(|side| outcomes.ended(side, id).map_or(until, |(end, _)| end));
        let text = match outcomes.first_difference(&[id]) {
            Some((_, clause)) => format!("In the replay, {clause}."),
            None => format!("{}’s request has the same result in both runs.", id.client),
        };
        self.selection_mut().follow(state.started.key.clone());
        self.pause_at(Moment::at(state.at));
        self.play_to(Moment::end_of(ends[0].max(ends[1]).max(flagged_at)));
        self.say(text, false);
        Ok(())
    }

    fn simulate_replay(&mut self) {
        let Some(open) = self.pending.replay.take() else { return };
        match open.simulated(&self.document) {
            Ok(simulated) => self.pending.replay = Some(Rc::new(simulated)),
            Err(refusal) => self.report(&refusal),
        }
    }

    fn adopt_replay(&mut self) {
        let Some(replayed) = self.replay().and_then(OpenReplay::replayed).cloned() else { return };
        self.close_why();
        // Every branch would get the new setup, and with it other results.
        let needs_copy = !self.document.tree.branches().is_empty();
        self.continue_from(&replayed, self.playhead().max(replayed.end()), needs_copy);
        self.parts.player.set_playing(false);
        self.selection_mut().tool = None;
    }

    /// Replaces the run with the variant beside it.
    fn adopt_variant(&mut self) -> Result<(), Refusal> {
        let Some(what_if) = self.document.variant().cloned() else { return Ok(()) };
        self.require_shortcuts()?;
        self.close_why();
        self.checkpoint();
        // Every branch would get the new setup, and with it other results.
        let needs_copy = !self.document.tree.branches().is_empty();
        if needs_copy {
            self.detach();
        }
        self.without_undo(|session| session.reopen_with(&what_if))?;
        // An example opens with a comparison of its own.
        self.change(Edit::Part);
        if needs_copy {
            self.say(ON_A_COPY.into(), false);
        } else if self.notice.is_none() {
            self.say_briefly(format!("Your run now has {}.", what_if.name()));
        }
        Ok(())
    }

    fn switch_last_write_wins(&mut self, is_on: bool) -> Result<(), Refusal> {
        let script = self.document.run.get().script().clone();
        let what_if = WhatIf::last_write_wins(is_on);
        if has_workload(&script) {
            self.open_replay(what_if)?;
            // The switch stays as it was, and would seem to be dead.
            self.say_briefly("Stored versions cannot be converted, so this is a replay.".into());
            return Ok(());
        }
        if self.document.study().is_some() {
            // A lesson would grade an adopted replay.
            self.reopen_with(&what_if)?;
        } else {
            self.close_why();
            self.skip_to_result();
            let replayed = self.document.replayed(&what_if)?;
            // No past result changes unseen.
            if !matches!(replayed.verdict(), ReplayVerdict::Same(_)) {
                self.parts.player.set_playing(false);
                self.pending.replay = Some(Rc::new(OpenReplay::of(replayed)));
                return Ok(());
            }
            self.continue_from(&replayed, self.playhead(), false);
        }
        if !script.lines.is_empty() && self.notice.is_none() {
            let rule = if is_on { "the later timestamp wins" } else { "both stay as siblings" };
            self.say(format!("Your steps were replayed. Of two concurrent writes, {rule}."), false);
        }
        Ok(())
    }

    /// Replaces the run with its replay, at the same point of its story.
    pub(super) fn replay_in_place(&mut self, what_if: &WhatIf) -> Result<(), Refusal> {
        self.close_why();
        self.skip_to_result();
        let replayed = self.document.replayed(what_if)?;
        self.continue_from(&replayed, self.playhead(), false);
        Ok(())
    }

    fn continue_from(&mut self, replayed: &Replayed, now: Moment, needs_copy: bool) {
        let was_at_end = now >= order::last_command(&self.document.run);
        let mut document = replayed.result.document.clone();
        let mut notices = replayed.result.notices.clone();
        self.checkpoint();
        if needs_copy || replayed.loses_text || replayed.result.is_new {
            self.detach();
            self.note_own();
            notices.insert(0, ON_A_COPY.into());
        }
        document.identity_mut().handle = self.handle();
        self.rewrite(|old| *old = document);
        let mut moment = replayed.moment_for(now).max(self.document.run.start());
        if was_at_end {
            // Otherwise the next command would start a branch.
            moment = moment.max(order::last_command(&self.document.run));
        }
        self.seek(moment);
        self.parts.player.set_playing(self.player.is_playing() && self.is_live());
        if !notices.is_empty() {
            self.say(notices.join(" "), false);
        }
    }

    /// Opens the script again with other settings and the same times. A large run loads in slices.
    fn reopen_with(&mut self, what_if: &WhatIf) -> Result<(), Refusal> {
        self.close_why();
        let saved = self.autosave();
        let arrangement = self.selection.arrangement();
        let period = self.selection.period;
        let tree = BranchTree::begin(what_if.apply(&saved.script())?);
        self.edit(Saved { tree, shown: dynamo_sim::history::Place::Trunk, ..saved });
        self.selection_mut().show(arrangement);
        // The faults keep their times, so the chosen period is still the same one.
        self.selection_mut().period = period;
        Ok(())
    }
}

//! Keeps the status up to date. While an action plays, it keeps the damage from before: a request
//! in flight would make that flicker, and no click or frame should pay for a survey.

use std::rc::Rc;

use dynamo_core::{ClientId, Key};
use dynamo_sim::{Moment, View};

use crate::session::Session;
use crate::status::{ClusterStatus, Damage, Situation};
use crate::trace::order;
use crate::trace::shared::SharedRun;

/// All that a status depends on.
#[derive(PartialEq)]
struct Inputs {
    run: SharedRun,
    events: usize,
    next_turn: Option<Moment>,
    focus: Option<Key>,
    client: Option<ClientId>,
    is_playing: bool,
    is_lagging: bool,
    has_traffic: bool,
    has_shortcuts: bool,
}

/// Where the disks were last surveyed.
struct Surveyed {
    opened: u32,
    moment: Moment,
}

/// The last status, and what it was computed from.
#[derive(Default)]
pub struct Watch {
    inputs: Option<Inputs>,
    surveyed: Option<Surveyed>,
    damage: Damage,
    status: Option<Rc<ClusterStatus>>,
}

impl Watch {
    /// The status of a session, if it has one, given the cluster on screen.
    pub fn status(&mut self, session: &Session, on_screen: &View) -> Option<Rc<ClusterStatus>> {
        if !session.offers().status {
            *self = Watch::default();
            return None;
        }
        let run = session.pictured_run();
        let now = on_screen.moment;
        let inputs = Inputs {
            run: run.clone(),
            events: run.events_at(now),
            next_turn: session.next_turn().map(|next_turn| next_turn.moment),
            focus: session.selection.focus.clone(),
            client: session.selection.client,
            is_playing: session.player.is_playing(),
            is_lagging: session.player.is_lagging(),
            has_traffic: run.index().loads.at(now).is_some(),
            has_shortcuts: session.offers().shortcuts,
        };
        if self.inputs.as_ref() != Some(&inputs) {
            self.follow_damage(session, on_screen, &inputs);
            let (run, in_turn) = session
                .next_turn()
                .map_or((run, on_screen), |next_turn| (&next_turn.document.run, next_turn.view()));
            let Inputs { is_playing, is_lagging, has_shortcuts, .. } = inputs;
            let situation =
                Situation { run, in_turn, on_screen, is_playing, is_lagging, has_shortcuts };
            self.status = Some(Rc::new(ClusterStatus::of(situation, &self.damage)));
            self.inputs = Some(inputs);
        }
        self.status.clone()
    }

    fn follow_damage(&mut self, session: &Session, view: &View, inputs: &Inputs) {
        if inputs.has_traffic {
            (self.damage, self.surveyed) = (Damage::default(), None);
            return;
        }
        // An early click skips the rest between two actions, so its survey follows the catching up.
        if session.player.is_lagging() {
            if self.status.as_ref().is_some_and(|status| !status.is_healthy()) {
                self.damage.forget_convergence();
            }
            self.surveyed = None;
            return;
        }
        let (run, opened, now) = (&inputs.run, session.document.opened, view.moment);
        let is_action = session.player.stop().is_some();
        let last =
            self.surveyed.as_ref().filter(|last| last.opened == opened && last.moment <= now);
        let steps_over = |moment: Moment| run.index().steps.over(moment);
        // While time runs freely, it follows the ends of steps and the seconds.
        let period = |moment: Moment| (steps_over(moment), moment.time.as_micros() / 1_000_000);
        let holds = |last: &Surveyed| {
            is_action
                || period(last.moment) == period(now)
                || order::open_request(run, now).is_some()
        };
        if !(inputs.is_playing && last.is_some_and(holds)) {
            let client = inputs.client.unwrap_or(ClientId(1));
            self.damage = Damage::of(run, view, inputs.focus.as_ref(), client);
            self.surveyed = Some(Surveyed { opened, moment: now });
        } else if last.is_some_and(|last| steps_over(last.moment) < steps_over(now)) {
            // An action of several steps may have left a replica behind since the survey.
            self.damage.forget_convergence();
        }
    }
}

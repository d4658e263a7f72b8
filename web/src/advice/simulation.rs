//! The runs for the inputs of the page, stage by stage.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::study::Sweep;
use dynamo_lab::tune::{Depth, Inputs, Tuning};

/// A study, and the seed at which it ends.
type Stage = (Rc<RefCell<Sweep>>, u64);

pub(super) struct Simulation {
    tuning: Rc<RefCell<Tuning>>,
    /// The result for earlier inputs, which stays in view until the new table is whole.
    earlier: Option<Rc<RefCell<Tuning>>>,
    /// The stage that is not finished yet.
    stage: Option<Stage>,
    is_stopped: bool,
    /// Whether all configurations are simulated, and not only those of the table.
    lists_all: bool,
}

impl Simulation {
    /// Starts with the first stage.
    pub(super) fn of(inputs: &Inputs) -> Simulation {
        let tuning = Rc::new(RefCell::new(Tuning::new(inputs.clone())));
        let mut simulation =
            Simulation { tuning, earlier: None, stage: None, is_stopped: false, lists_all: false };
        simulation.advance();
        simulation
    }

    /// Turns to the inputs of the page, if they have changed.
    pub(super) fn follow(&mut self, inputs: &Inputs) {
        if self.tuning.borrow().inputs() == inputs {
            return;
        }
        let keeps_trials = self.tuning.borrow_mut().take_candidates_of(inputs);
        if keeps_trials {
            self.is_stopped = false;
            return self.advance();
        }
        let earlier = Some(self.shown()).filter(|shown| shown.borrow().advice().is_some());
        *self = Simulation { earlier, lists_all: self.lists_all, ..Simulation::of(inputs) };
    }

    /// Adds a stage that has finished, and starts the next one.
    pub(super) fn advance(&mut self) {
        let mut tuning = self.tuning.borrow_mut();
        let finished = self.stage.take_if(|(study, end)| study.borrow().seeds() >= *end);
        if let Some((study, _)) = finished {
            tuning.add(&study.borrow());
        }
        if tuning.has_whole_table() {
            self.earlier = None;
        }
        if self.stage.is_none() {
            // The table comes first, because it replaces the earlier result.
            let depth =
                if self.lists_all && self.earlier.is_none() { Depth::All } else { Depth::Table };
            self.stage = tuning.next(depth).map(|(study, end)| (Rc::new(RefCell::new(study)), end));
        }
    }

    /// Stops or resumes a stage. When all are finished, returns the inputs with twice the runs.
    pub(super) fn stop_resume_or_extend(&mut self) -> Option<Inputs> {
        if self.is_finished() {
            let tuning = self.tuning.borrow();
            return Some(tuning.inputs().clone().with_runs(2 * tuning.runs()));
        }
        self.is_stopped = !self.is_stopped;
        None
    }

    pub(super) fn toggle_all(&mut self) {
        self.lists_all = !self.lists_all;
        // Nobody would see the result of a stage beyond the table.
        if !self.lists_all && self.tuning.borrow().has_whole_table() {
            self.stage = None;
        }
        self.is_stopped = false;
        self.advance();
    }

    pub(super) fn lists_all(&self) -> bool {
        self.lists_all
    }

    /// The stage to run now.
    pub(super) fn work(&self) -> Option<Stage> {
        self.stage.clone().filter(|_| !self.is_stopped)
    }

    pub(super) fn is_finished(&self) -> bool {
        self.stage.is_none()
    }

    pub(super) fn finished_runs(&self) -> u64 {
        self.tuning.borrow().trials().iter().map(|trial| trial.result.runs()).sum()
    }

    /// The result that is in view.
    pub(super) fn shown(&self) -> Rc<RefCell<Tuning>> {
        self.earlier.as_ref().unwrap_or(&self.tuning).clone()
    }

    pub(super) fn shows_earlier_result(&self) -> bool {
        self.earlier.is_some()
    }
}

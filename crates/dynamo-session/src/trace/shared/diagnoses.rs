//! The causes of results. Their replays can take seconds, so they pause, and are kept with the run.

use std::rc::Rc;
use std::task::Poll;

use dynamo_analysis::causality::Question;
use dynamo_check::diagnosis::{Diagnosis, diagnose_in_slices};
use dynamo_sim::sliced::{Phase, Slicer, Task};

use super::SharedRun;
use crate::trace::preparation::{STEP, do_work, spend};

/// The questions that have been asked about a run, with their diagnoses.
pub(super) type Diagnoses = Vec<(Question, Rc<Diagnosis>)>;

impl SharedRun {
    /// The diagnosis of a question. It is empty if the attempt has been interrupted, or the run has
    /// yet to reach what is asked about.
    pub(crate) fn find_diagnosis(&self, question: &Question) -> Rc<Diagnosis> {
        let is_reached = match question {
            Question::Event(id) => (id.0 as usize) < self.get().trace().len(),
            Question::Replica { at, .. } => !self.is_unloaded(*at),
        };
        if is_reached && self.kept_diagnosis(question).is_none() {
            let run = self.clone();
            let question = question.clone();
            do_work(async move |slicer| run.diagnose_and_keep(question, slicer).await);
        }
        self.kept_diagnosis(question).unwrap_or_default()
    }

    /// The diagnosis of a question, if it has been found.
    pub(crate) fn kept_diagnosis(&self, question: &Question) -> Option<Rc<Diagnosis>> {
        let all = self.diagnoses.borrow();
        all.iter().find(|(asked, _)| asked == question).map(|(_, diagnosis)| diagnosis.clone())
    }

    /// Finds the diagnosis of a question, and keeps it.
    pub(crate) async fn diagnose_and_keep(&self, question: Question, slicer: &Slicer) {
        // Copies leave the run free to play on during the pauses.
        let audit = self.audit().clone();
        let run = self.get().clone();
        let mut replays =
            Task::new(async |own| diagnose_in_slices(&run, &audit, &question, own).await);
        let diagnosis = loop {
            if let Poll::Ready(diagnosis) = replays.step() {
                break diagnosis;
            }
            // The checks know nothing of attempts, so their work is counted here.
            spend(STEP);
            let Phase { name, percent } = replays.phase();
            slicer.pause(name, percent as usize, 100).await;
        };
        self.diagnoses.borrow_mut().push((question.clone(), Rc::new(diagnosis)));
    }
}

//! The open explanation: a question about the shown run, and its causes as steps.

use std::cell::Cell;
use std::rc::Rc;

use dynamo_check::audit::{Anomaly, Flag};
use dynamo_check::diagnosis::diagnose;
use dynamo_core::Key;
use dynamo_scene::ladder::Source;
use dynamo_scene::steps::explanation::{self, Case, Reason};
use dynamo_scene::steps::naming::{Naming, Style};
use dynamo_scene::why::{Told, numbered, told_named};
use dynamo_scene::words::Names;
use dynamo_sim::explain::Question;
use dynamo_sim::{EventId, TraceEvent};
use dynamo_words::root_cause as say;

use crate::selection::Selection;
use crate::trace::flags;
use crate::trace::shared::SharedRun;

/// A question and its answer.
#[derive(Debug)]
pub struct Why {
    /// What was asked.
    pub question: Question,
    /// The question in words, if it is about a flagged result.
    pub about_flag: Option<String>,
    /// The key of a flagged result.
    pub key: Option<Key>,
    /// Its steps.
    pub reasons: Vec<Reason>,
    /// The causes, in order of time.
    pub told: Vec<Told>,
    /// All events of the explanation, with their step numbers.
    pub events: Vec<(EventId, Option<usize>)>,
    of: (SharedRun, Option<Key>),
}

thread_local! {
    static LAST: Cell<Option<Rc<Why>>> = const { Cell::new(None) };
}

/// The open explanation. It needs replays, so it is computed once for each question, run and key in
/// focus.
pub fn open(run: &SharedRun, selection: &Selection) -> Option<Rc<Why>> {
    let (last, question) = (LAST.take(), selection.why.as_ref()?);
    let is_it = |why: &Rc<Why>| {
        why.question == *question && why.of.0.is_same_run(run) && why.of.1 == selection.focus
    };
    let why = last.filter(is_it).unwrap_or_else(|| Rc::new(find(run, selection, question)));
    LAST.set(Some(why.clone()));
    Some(why)
}

/// The answer to a question about the shown run.
pub fn find(shared: &SharedRun, selection: &Selection, question: &Question) -> Why {
    let run = shared.get();
    let index = shared.index();
    let audit = shared.audit();
    let flag = audit.flags().iter().rfind(|it| *question == Question::Event(it.event));
    let key = flag.map(|it| &it.key).or(selection.focus.as_ref());
    let letters = index.letters(key);
    let source = Source {
        trace: run.trace(),
        lives: &[],
        engine: run.script().setup.config.engine,
        letters: &letters,
        pick: None,
        because: &[],
    };
    let steps = index.steps.all();
    let view = run.view_at(explanation::moment(&run, steps, question).unwrap_or_default());
    let naming = Naming { view: &view, style: Style::Nouns, focus: key };
    let diagnosis = &diagnose(&run, &audit, question, &|put| naming.of_put(put));
    let names = Names::of_setup(&run.script().setup);
    let mut told = told_named(&source, &diagnosis.steps, names);
    for event in told.iter_mut().filter(|it| diagnosis.possible.contains(&it.id)) {
        event.text.insert_str(0, "Possible cause: ");
    }
    let reasons = Case { run: &run, steps, question, flag, diagnosis, told: &told }.reasons();
    let key = flag.map(|it| it.key.clone());
    let about_flag = flag.map(|it| about(it, flags::subject(shared, it)));
    let events = numbered(&told);
    let of = (shared.clone(), selection.focus.clone());
    Why { question: question.clone(), about_flag, key, reasons, told, events, of }
}

fn about(flag: &Flag, version: String) -> String {
    match flag.anomaly {
        Anomaly::LostWrite => say::why_lost(version),
        Anomaly::Resurrected(_) => say::why_resurrected(flag.request.client, version),
        _ => say::why_missed(flag.request.client, version),
    }
}

/// The key of a workload's request, if the question is about its response.
pub fn workload_key(run: &SharedRun, question: &Question) -> Option<Key> {
    let Question::Event(id) = question else { return None };
    let TraceEvent::OperationEnded { request, .. } = run.get().trace().get(*id)?.event else {
        return None;
    };
    run.index().key_of(request).filter(|_| !run.index().is_scripted(request)).cloned()
}

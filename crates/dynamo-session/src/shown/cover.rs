//! The moment that a run or a lesson is about, for a topic's card and for print.

use dynamo_analysis::condition::settling::is_changing;
use dynamo_analysis::overview::{Mode, Tab};
use dynamo_core::Key;
use dynamo_core::collections::Set;
use dynamo_explain::steps::StepSubject;
use dynamo_lessons::{Act, Lesson};
use dynamo_sim::script::Trigger;
use dynamo_sim::sliced::{Slicer, at_once};
use dynamo_sim::{Moment, Run, Script, Time, View};

use super::export::SIMULATED;
use super::ring_data::RingData;
use crate::course::study::{Reader, Study};
use crate::document::file::default_mode;
use crate::selection::Selection;
use crate::selection::opening::first_key;
use crate::selection::step_view::StepView;
use crate::session::{Action, Session, Transport};
use crate::trace::shared::SharedRun;

/// How many records are simulated for a picture on paper.
pub const PRINTED_RECORDS: usize = 100_000;

/// The lessons whose subject is not their most eventful state, each with the step that shows it.
pub const COVERS: [(&str, usize); 10] = [
    ("a-write-while-a-node-is-dead", 3),
    ("the-hint-that-comes-home", 3),
    ("when-the-keeper-dies-too", 2),
    ("the-ring-and-its-walk", 3),
    ("strong-and-weak-machines", 2),
    ("gossip", 4),
    ("who-seems-down-and-to-whom", 4),
    ("a-node-joins", 5),
    ("a-node-leaves", 2),
    ("three-ways-to-cut-a-ring", 3),
];

/// The picture of a built-in lesson.
pub fn of_lesson(name: &str, most_records: usize) -> Option<RingData> {
    let lesson = dynamo_lessons::named(name)?.ok()?;
    let Some(step) = COVERS.iter().find(|it| it.0 == name).map(|it| it.1 - 1) else {
        return Some(of_script(lesson.script, most_records));
    };
    Some(at(lesson, step, Study::ends))
}

/// A lesson as it is when it asks for its first prediction, so the picture cannot answer that.
pub fn before_prediction(name: &str) -> Option<RingData> {
    let lesson = dynamo_lessons::named(name)?.ok()?;
    let asking = lesson.steps.iter().position(|step| !step.prediction.is_empty())?;
    Some(at(lesson, asking, Study::begins))
}

fn at(lesson: Lesson, step: usize, moment: fn(&Study, usize) -> Moment) -> RingData {
    let selection = Selection::of(StepView::of(&lesson, step).mode, first_key(&lesson.script));
    let mut run = Run::begin(lesson.script.clone());
    let end = moment(&Study::new(None, lesson), step);
    run.approach(end.time + dynamo_core::Duration::micros(1), usize::MAX);
    let run = SharedRun::new(run);
    RingData::at(&run, end.max(run.start()), &selection)
}

/// Whether the open run is about a comparison of Merkle trees, and not about its fault.
fn is_merkle(session: &Session) -> bool {
    session.selection.view == Some(Tab::Merkle)
}

/// The open run at the moment that it is about.
pub fn of_session(session: &Session) -> Session {
    at_once(async |slicer| of_session_in_slices(session, slicer).await)
}

/// The open run at the time that it is about. Like [`of_session`], but pauses between slices of
/// work.
pub async fn of_session_in_slices(session: &Session, slicer: &Slicer) -> Session {
    let run = session.pictured_run();
    let differs =
        run.index().steps.all().iter().position(|step| step.subject == StepSubject::TreesDiffer);
    session.reduce(match differs.filter(|_| is_merkle(session)) {
        Some(step) => Action::Transport(Transport::GoTo(step)),
        None => {
            let script = run.get().script().clone();
            let moment = best_moment(&mut Run::begin(script), PRINTED_RECORDS, slicer).await;
            Action::Transport(Transport::Seek(moment))
        }
    })
}

/// The open lesson at the end of a step, or of the solution of an exercise.
pub fn of_step(session: &Session, step: usize) -> Session {
    let start = session.reduce(Action::Read(Reader::Turns(step)));
    let Some(study) = session.document.study() else { return start };
    // Playing it would lead on to the steps after it.
    if study.pages.interlude(step).is_some() {
        return start.reduce(Transport::Seek(study.ends(step)));
    }
    if !matches!(study.lesson.steps[step].act, Act::Goal(_)) {
        // Views withhold their verdict until something is predicted.
        let answered = start.reduce(Action::Read(Reader::Predicts(Vec::new())));
        return answered.reduce(Transport::Seek(study.ends(step)));
    }
    let solved = start.reduce(Action::Read(Reader::GivesUp));
    solved.reduce(Transport::Seek(solved.player.stop().map_or(solved.playhead(), |it| it.end)))
}

/// How much there is to see: faults, hints, and versions of the key that differ.
fn interest(view: &View, key: Option<&Key>) -> usize {
    let nodes = || view.nodes.values();
    let hints = nodes().flat_map(|it| it.hints()).filter(|it| Some(it.1) == key).map(|it| it.2);
    let stored = nodes().filter_map(|node| node.replica(key?)).chain(hints);
    let versions =
        stored.flat_map(|it| it.siblings()).map(|(_, it)| it.request).collect::<Set<_>>().len();
    let features = [
        !view.links.cuts.is_empty(),
        nodes().any(|it| !it.is_up()),
        nodes().any(|it| it.hints().next().is_some()),
        is_changing(view),
    ];
    2 * versions.min(3) + features.into_iter().filter(|it| *it).count()
}

/// A script at its best moment.
fn of_script(script: Script, most_records: usize) -> RingData {
    let selection = Selection::of(default_mode(&script, false), first_key(&script));
    let mut run = Run::begin(script);
    let moment = at_once(async |slicer| best_moment(&mut run, most_records, slicer).await);
    RingData::at(&SharedRun::new(run), moment, &selection)
}

/// Plays a new run, and finds the most interesting of the states before each command and at the end.
async fn best_moment(run: &mut Run, most_records: usize, slicer: &Slicer) -> Moment {
    let script = run.script();
    let key = first_key(script);
    let end = script.horizon();
    let mode = default_mode(script, false);
    let commands = script.lines.iter().filter_map(|line| match line.trigger {
        Trigger::At(moment) => moment.time.as_micros().checked_sub(1).map(Time),
        Trigger::When(_) => None,
    });
    let times: Set<_> = commands.chain([end]).collect();
    let mut cursor = run.cursor();
    let mut best = (0, Moment::default());
    for time in times {
        if !play_to(run, time, most_records, slicer).await {
            break;
        }
        cursor.seek(run, Moment::end_of(time));
        let interest = interest(cursor.view(), key.as_ref());
        // In All keys, a membership change is at its best when its keys have moved.
        let has_moved = mode == Mode::Keys && cursor.view().age > 0;
        if has_moved || interest >= best.0 {
            best = (interest, Moment::end_of(time));
        }
        if has_moved {
            break;
        }
    }
    best.1
}

/// Whether a run reaches a time before it has so many records.
async fn play_to(run: &mut Run, time: Time, most_records: usize, slicer: &Slicer) -> bool {
    loop {
        slicer.pause("Looking for the best moment", run.trace().len(), most_records).await;
        let room = most_records.saturating_sub(run.trace().len());
        if run.approach(time, room.min(SIMULATED)) {
            return true;
        }
        if run.trace().len() >= most_records {
            return false;
        }
    }
}

//! Derives what the panels show from the session, and reuses it between renders.

use std::rc::Rc;

use dynamo_session::selection::step_view::StepView;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use dynamo_session::shown::health::Report;
use dynamo_session::shown::pair::{Cache, SecondRun, beside};
use dynamo_session::shown::watch::Watch;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::View;
use dynamo_sim::history::Cursor;
use yew::prelude::*;

/// The props of a panel.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PanelProps {
    /// The run at the current moment.
    pub shown: Shown,
}

/// The run at the current moment. The view is updated as time passes, and computed again for
/// another run.
#[hook]
pub(crate) fn use_shown(session: &Session) -> Shown {
    let cursor = use_mut_ref(|| None::<(SharedRun, Cursor)>);
    let run = session.pictured_run();
    let last = cursor.borrow_mut().take();
    let mut now = match last {
        Some((of, cursor)) if of.is_same_run(run) => cursor,
        _ => run.get().cursor(),
    };
    now.seek(&run.get(), session.playhead());
    let view = Rc::new(now.view().clone());
    cursor.replace(Some((run.clone(), now)));
    let events = run.events_at(session.playhead());
    let comparison = use_beside(session, &view, events);
    let why = session.explanation();
    let step_view = use_step_view(session);
    let report = use_report(session, &step_view);
    let merging =
        session.overlays.merging().cloned().filter(|it| why.is_none() && it.is_due(&view));
    let status = use_mut_ref(Watch::default).borrow_mut().status(session, &view);
    Shown {
        tree: session.document.tree.clone(),
        place: session.document.place,
        run: run.clone(),
        view,
        events,
        mode: session.mode(),
        topic: session.selection.topic(),
        focus: session.selection.focus.clone(),
        pick: session.selection.pick.clone(),
        client: session.selection.client,
        entered: session.selection.entered,
        viewed_node: session.selection.viewed_node,
        merging,
        why,
        comparison,
        report,
        step_view,
        next_turn: session.next_turn().cloned(),
        status,
    }
}

/// The options of the open step.
#[hook]
fn use_step_view(session: &Session) -> Rc<StepView> {
    let study = session.document.study().filter(|_| session.document.is_lesson());
    let is_asking = session.reading().awaits_prediction();
    let place = study.map(|it| (Rc::as_ptr(&it.lesson), session.document.opened, it.step));
    use_memo((place, is_asking), |_| StepView {
        is_asking,
        ..study.map(|it| StepView::of(&it.lesson, it.step)).unwrap_or_default()
    })
}

/// The report for the current moment.
#[hook]
fn use_report(session: &Session, step: &StepView) -> Option<Rc<Report>> {
    let last = use_mut_ref(|| None::<Rc<Report>>);
    let document = &session.document;
    let added = use_memo((document.opened, step.traffic.clone(), step.variant.clone()), |_| {
        Report::with_traffic(&document.study()?.lesson.script, step).map(Rc::new)
    });
    // An explanation leaves Traffic for a while, and the figures that have led to it stay.
    let has_figures = session.selection.topic() == Topic::Traffic || document.variant().is_some();
    let is_staged = document.activity.staging().is_some() && !has_figures;
    if added.is_some() || is_staged || (step.hides_health && !session.is_live()) {
        return (*added).clone();
    }
    let report = Report::of(session, last.take());
    last.replace(report.clone());
    report
}

/// The second run, if two branches are compared.
#[hook]
fn use_beside(session: &Session, shown: &View, events: usize) -> Option<Rc<SecondRun>> {
    let cache = use_mut_ref(Cache::default);
    beside(&mut cache.borrow_mut(), session, shown, events)
}

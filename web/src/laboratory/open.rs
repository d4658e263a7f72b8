//! Opens the run behind a point, at the event that shows it.

use dynamo_analysis::causality::Question;
use dynamo_check::audit::Audit;
use dynamo_lab::histogram::SampleRun;
use dynamo_session::session::{Explain, Navigate};
use dynamo_sim::history::{Bookmark, Saved};
use dynamo_sim::randomness::Seed;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Run, Script, Time, TraceEvent};

use crate::state::store::Dispatch;

/// `run` is the script of the example's cell.
pub(crate) fn open(run: &str, example: SampleRun, title: &str, dispatch: &Dispatch) {
    let Ok(mut script) = run.parse::<Script>() else { return };
    script.setup.seed = Seed(example.seed);
    script.about = vec![format!("# {title}: a sample run")];
    let event = EventId(example.event);
    // The last requests end behind the end of the run.
    let mut run = Run::begin(script.clone());
    run.approach(Time(u64::MAX), example.event as usize + 1);
    let Some(record) = run.trace().get(event) else { return };
    let request = match &record.event {
        TraceEvent::OperationEnded { request, .. } => Some(*request),
        TraceEvent::OperationStarted(started) => Some(started.request),
        _ => None,
    };
    let key = run.trace().iter().find_map(|(_, record)| match &record.event {
        TraceEvent::OperationStarted(started) if Some(started.request) == request => {
            Some(started.key.clone())
        }
        _ => None,
    });
    // A lost write belongs to no request that ends here.
    let key = key.or_else(|| {
        let mut audit = Audit::new(&script.setup);
        audit.follow(run.trace());
        audit.flags().iter().find(|it| it.event == event).map(|it| it.key.clone())
    });
    // Nothing is selected, so that closing the explanation returns to the laboratory.
    let bookmark = Some(Bookmark { moment: record.moment, key, pick: None, viewed_node: None });
    let open = Navigate::Open(Box::new(Saved { bookmark, ..script.into() }));
    dispatch.dispatch_together(vec![open.into(), Explain::Why(Question::Event(event)).into()]);
}

//! Finds a setting under which a wrong or failed request ends differently, by playing the run again.

use dynamo_check::audit::{Anomaly, Audit};
use dynamo_core::{Duration, RequestId, Strictness};
use dynamo_lab::health::variant::Variant;
use dynamo_sim::explain::Question;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::{Moment, Run, Script, Time, TraceEvent};

use crate::trace::shared::SharedRun;

/// Longer runs take too long to be played several times while the user waits.
const MOST_RECORDS: u32 = 20_000;
/// How much later than in the original a request may end.
const SLACK: Duration = Duration::seconds(2);

/// A replay that changes a result.
#[derive(Clone, Debug, PartialEq)]
pub struct Replay {
    /// The changed setting.
    pub variant: Variant,
    /// Its name, which follows "Replay with".
    pub setting: String,
    /// What happens instead.
    pub result: &'static str,
    /// When the request begins, and when it has ended in both runs.
    pub span: [Moment; 2],
}

impl Replay {
    /// The first of the likely settings that changes the result which a question is about.
    /// `replayed` gives the script of the run under a setting.
    pub(crate) fn find(
        shared: &SharedRun,
        question: &Question,
        replayed: &dyn Fn(Variant) -> Option<Script>,
    ) -> Option<Replay> {
        let Question::Event(id) = question else { return None };
        // Nothing stays borrowed, because a replay may simulate this run further.
        let record = shared.get().trace().get(*id).filter(|_| id.0 < MOST_RECORDS)?.clone();
        let flag = shared.audit().flags().iter().rfind(|it| it.event == *id).cloned();
        let (flag, own) = (flag.as_ref(), shared.get().script().clone());
        let request = match (flag, &record.event) {
            (Some(flag), _) => flag.request,
            (
                _,
                TraceEvent::OperationEnded { request, ended: Ended::Failed(_) | Ended::Unknown(_) },
            ) => *request,
            _ => return None,
        };
        let view = shared.get().view_at(record.moment);
        let (state, (n, r, w)) = (view.requests.get(&request)?, view.quorum().into());
        let is_get = matches!(state.started.access, Access::Get { .. });
        let variants = match flag.map(|it| it.anomaly) {
            Some(Anomaly::LostWrite) => {
                [Variant::LastWriteWins(false), Variant::Quorum(r, n)].to_vec()
            }
            Some(_) => {
                let overlapping = Variant::Quorum((n + 1).saturating_sub(w).max(r), w);
                [Variant::Sloppy(false), overlapping, Variant::LastWriteWins(false)].to_vec()
            }
            None => {
                let smaller = if is_get { Variant::Quorum(1, w) } else { Variant::Quorum(r, 1) };
                [Variant::Sloppy(true), Variant::Handoff(true), smaller].to_vec()
            }
        };
        variants.into_iter().filter(|it| it.in_script(&own) != Some(*it)).find_map(|variant| {
            let script = replayed(variant)?;
            let delay = script.horizon().max(own.horizon()).since(own.horizon());
            let until = record.moment.time + delay + SLACK;
            let (end, result) = outcome(script, until, request, flag.map(|it| it.write))?;
            Some(Replay {
                variant,
                setting: setting(variant, state.started.strictness),
                result,
                span: [Moment::at(state.at), end.max(record.moment)],
            })
        })
    }
}

fn setting(variant: Variant, mode: Strictness) -> String {
    match variant {
        // That quorum is sloppy already.
        Variant::Sloppy(true) if matches!(mode, Strictness::Primaries(_)) => {
            "no required primaries".into()
        }
        Variant::Sloppy(true) => "a sloppy quorum".into(),
        Variant::Sloppy(false) => "a strict quorum".into(),
        Variant::Handoff(_) => "hinted handoff".into(),
        Variant::LastWriteWins(_) => "siblings".into(),
        Variant::Quorum(..) => variant.name(),
    }
}

/// When and how a request ends in a replay, unless it fails or is wrong as it was before. `write`
/// is the put that it missed or lost.
fn outcome(
    script: Script,
    until: Time,
    request: RequestId,
    write: Option<RequestId>,
) -> Option<(Moment, &'static str)> {
    let (mut audit, mut run) = (Audit::new(&script.setup), Run::begin(script));
    run.extend_to(until);
    audit.follow(run.trace());
    let view = run.view_at(Moment::end_of(until));
    let ended = |request| view.requests.get(&request)?.ended.as_ref();
    let has_failed = |it| matches!(ended(it), Some((_, Ended::Failed(_) | Ended::Unknown(_), _)));
    let result = match write {
        _ if audit.flag(request, usize::MAX).is_some() => return None,
        None if has_failed(request) => return None,
        None => "The request then succeeds.",
        Some(write) if has_failed(write) => {
            "The put is then not acknowledged, so no write is missed."
        }
        Some(write) if write == request => "The write then survives.",
        Some(_) if has_failed(request) => "The get then fails instead of giving a wrong result.",
        Some(_) => "The get then has the right result.",
    };
    Some((Moment::end_of(ended(request)?.0), result))
}

//! The labels of flags, which name versions by their place in the whole run.

use dynamo_check::audit::{Anomaly, Flag};
use dynamo_core::RequestId;
use dynamo_explain::phrases::Names;
use dynamo_explain::phrases::flags::{ClientFlag, anomaly_label, brief_anomaly_label};
use dynamo_sim::View;

use crate::trace::shared::SharedRun;

/// The name of the version that was missed, lost or resurrected.
pub fn subject(run: &SharedRun, flag: &Flag) -> String {
    let put = if let Anomaly::Resurrected(value) = flag.anomaly { value } else { flag.write };
    let name = |index| Names::of_run(&run.get()).version(put, index);
    let index = run.index().puts(Some(&flag.key)).iter().position(|other| *other == put);
    index.map_or_else(|| put.to_string(), name)
}

/// A short label, such as "stale: missed B".
pub fn label(run: &SharedRun, flag: &Flag) -> String {
    anomaly_label(flag.anomaly, &subject(run, flag))
}

/// The label of a request in the message diagram, which has less room.
pub fn brief_label(run: &SharedRun, flag: &Flag) -> String {
    brief_anomaly_label(flag.anomaly, &subject(run, flag))
}

/// The labels of the requests that clients show in a view of this many records: the last of each,
/// and the explained one.
pub(crate) fn of_clients(
    run: &SharedRun,
    view: &View,
    events: usize,
    explained: Option<RequestId>,
) -> Vec<ClientFlag> {
    let audit = run.audit();
    let last = view.clients.keys().filter_map(|client| view.requests.last_of(*client));
    let shown = last.map(|(id, _)| id).chain(explained);
    let flagged = shown.filter_map(|id| {
        let flag = audit.flag(id, events)?;
        Some(ClientFlag::new(id, flag.anomaly, &subject(run, flag)))
    });
    flagged.collect()
}

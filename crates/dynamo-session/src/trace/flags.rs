//! The names of flags, as the result card, the ring and the time bar show them.

use std::fmt::Display;

use dynamo_check::audit::{Anomaly, Flag};
use dynamo_core::RequestId;
use dynamo_explain::phrases::Names;
use dynamo_sim::View;

use crate::trace::shared::SharedRun;

/// The most characters of a label. It has to fit on a client's card.
const LABEL: usize = 16;

/// The name of an anomaly.
pub fn title(anomaly: Anomaly) -> &'static str {
    match anomaly {
        Anomaly::LostWrite => "Write lost",
        Anomaly::Resurrected(_) => "Resurrected value",
        Anomaly::MissedOwnWrite => "Read-your-writes violation",
        Anomaly::MissedSibling => "Incomplete read",
        Anomaly::WentBack => "Read went back",
        _ => "Stale read",
    }
}

/// The name of the version that was missed, lost or resurrected.
pub fn subject(run: &SharedRun, flag: &Flag) -> String {
    let put = if let Anomaly::Resurrected(value) = flag.anomaly { value } else { flag.write };
    let name = |index| Names::of_run(&run.get()).version(put, index);
    let index = run.index().puts(Some(&flag.key)).iter().position(|other| *other == put);
    index.map_or_else(|| put.to_string(), name)
}

/// A short label, such as "stale: missed B".
pub fn label(run: &SharedRun, flag: &Flag) -> String {
    let version = subject(run, flag);
    let label = match flag.anomaly {
        Anomaly::LostWrite => "write lost".to_string(),
        Anomaly::Resurrected(_) => format!("resurrected {version}"),
        Anomaly::MissedOwnWrite => format!("stale: missed {version}"),
        Anomaly::MissedSibling => missed_label(&version),
        Anomaly::WentBack => "went back".into(),
        _ => format!("stale: missed {version}"),
    };
    if label.chars().count() <= LABEL { label } else { missed_label(version) }
}

/// The label of a request in the message diagram, which has less room.
pub fn brief_label(run: &SharedRun, flag: &Flag) -> String {
    match flag.anomaly {
        Anomaly::StaleRead | Anomaly::MissedOwnWrite => "stale".into(),
        _ => label(run, flag),
    }
}

/// The labels for the clients whose last request is flagged in a view of this many records.
pub(crate) fn of_clients(run: &SharedRun, view: &View, events: usize) -> Vec<(RequestId, String)> {
    let audit = run.audit();
    let last = view.clients.keys().filter_map(|client| view.requests.last_of(*client));
    last.filter_map(|(id, _)| Some((id, label(run, audit.flag(id, events)?)))).collect()
}

/// The class of a flag's colour. Damaged data is worse than a read that repair will correct.
pub fn severity(anomaly: Anomaly) -> &'static str {
    match anomaly {
        Anomaly::LostWrite | Anomaly::Resurrected(_) => "is-bad",
        _ => "is-warn",
    }
}

fn missed_label(version: impl Display) -> String {
    format!("missed {version}")
}

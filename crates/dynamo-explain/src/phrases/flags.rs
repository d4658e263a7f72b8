//! The names of anomalies, as the result card, the ring and the time bar show them.

use dynamo_check::audit::Anomaly;
use dynamo_core::RequestId;

/// The name of an anomaly.
pub fn anomaly_title(anomaly: Anomaly) -> &'static str {
    match anomaly {
        Anomaly::LostWrite => "Write lost",
        Anomaly::Resurrected(_) => "Resurrected value",
        Anomaly::MissedOwnWrite => "Read-your-writes violation",
        Anomaly::MissedSibling => "Incomplete read",
        Anomaly::WentBack => "Read went back",
        _ => "Stale read",
    }
}

/// The most characters of a label. It has to fit on a client's card.
const LABEL: usize = 16;

/// A short label, such as "stale: missed B".
pub fn anomaly_label(anomaly: Anomaly, version: &str) -> String {
    let label = match anomaly {
        Anomaly::LostWrite => "write lost".to_string(),
        Anomaly::Resurrected(_) => format!("resurrected {version}"),
        Anomaly::MissedOwnWrite => format!("stale: missed {version}"),
        Anomaly::MissedSibling => missed_label(version),
        Anomaly::WentBack => "went back".into(),
        _ => format!("stale: missed {version}"),
    };
    if label.chars().count() <= LABEL { label } else { missed_label(version) }
}

/// What a client's card says about a wrong result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientFlag {
    /// The request with that result.
    pub request: RequestId,
    /// Such as "stale: missed B".
    pub label: String,
    /// For a narrow card: "missed B".
    pub short_label: String,
}

impl ClientFlag {
    /// `version` names what was missed, lost or resurrected.
    pub fn new(request: RequestId, anomaly: Anomaly, version: &str) -> Self {
        let label = anomaly_label(anomaly, version);
        let short_label = match anomaly {
            Anomaly::LostWrite | Anomaly::Resurrected(_) | Anomaly::WentBack => label.clone(),
            _ => missed_label(version),
        };
        ClientFlag { request, label, short_label }
    }
}

/// The label of a request in the message diagram, which has less room.
pub fn brief_anomaly_label(anomaly: Anomaly, version: &str) -> String {
    match anomaly {
        Anomaly::StaleRead | Anomaly::MissedOwnWrite => "stale".into(),
        _ => anomaly_label(anomaly, version),
    }
}

fn missed_label(version: &str) -> String {
    format!("missed {version}")
}

//! The CSS classes that give nodes, versions, risks and flags their colours.

use dynamo_analysis::overview::Risk;
use dynamo_check::audit::Anomaly;
use dynamo_core::NodeId;

/// Colours repeat after twelve nodes; labels tell the rest apart.
const CLASSES: [&str; 12] =
    ["h0", "h1", "h2", "h3", "h4", "h5", "h6", "h7", "h8", "h9", "h10", "h11"];

/// How many hues there are before they repeat; the letter tells apart what the hue does not.
const HUES: usize = 8;

/// The CSS class that sets `--node-hue` to a node's colour, in SVG and in HTML.
pub fn node_class(node: NodeId) -> &'static str {
    CLASSES[usize::from(node.0.saturating_sub(1)) % CLASSES.len()]
}

/// The class of the hue of the version with this number: `v0` to `v7`.
pub fn hue(index: usize) -> &'static str {
    ["v0", "v1", "v2", "v3", "v4", "v5", "v6", "v7"][index % HUES]
}

/// The CSS class of a risk's colour.
pub fn risk_class(risk: Risk) -> &'static str {
    match risk {
        Risk::Lost => "risk-lost",
        Risk::Stranded => "risk-stranded",
        Risk::Unreachable => "risk-none",
        Risk::Stale => "risk-stale",
        Risk::One => "risk-one",
        Risk::Reduced => "risk-some",
        Risk::Full => "risk-all",
    }
}

/// The class of a flag's colour. Damaged data is worse than a read that repair will correct.
pub fn severity_class(anomaly: Anomaly) -> &'static str {
    match anomaly {
        Anomaly::LostWrite | Anomaly::Resurrected(_) => "is-bad",
        _ => "is-warn",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hues_repeat_after_eight() {
        assert_eq!((hue(0), hue(7), hue(8)), ("v0", "v7", "v0"));
    }
}

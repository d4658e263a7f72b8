//! Texts of forms.

use dynamo_lab::picture::{RATE_LABEL, SKEW_LABEL};

pub(crate) const N_LABEL: &str = "N: replicas per key";
pub(crate) const R_LABEL: &str = "R: responses per get";
pub(crate) const W_LABEL: &str = "W: acknowledgements per put";
pub(crate) const SCRIPT_LABEL: &str = "Script of this run";

/// The fields of a workload, in the order of a script: name, label, hint.
pub(crate) const LOAD_FIELDS: [(&str, &str, &str); 6] = [
    ("clients", "Clients", "c1, c2, ... take turns; at most 64."),
    ("rate", RATE_LABEL, "Mean rate across all clients."),
    ("reads", "Read fraction", "From 0 to 1."),
    ("keys", "Keys", "k1, k2, ...; at most 1000."),
    ("skew", SKEW_LABEL, "Zipf exponent. 0: uniform. 1: k1 is used twice as often as k2."),
    ("length", "Duration", "“unlimited”, or a duration such as 10s, up to an hour."),
];

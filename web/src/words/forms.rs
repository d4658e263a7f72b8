//! Texts of forms.

use dynamo_words as say;

/// The fields of a workload, in the order of a script: name, label, hint.
pub const LOAD_FIELDS: [(&str, &str, &str); 6] = [
    ("clients", say::load::CLIENTS, say::load::CLIENTS_ABOUT),
    ("rate", say::load::RATE, say::load::RATE_ABOUT),
    ("reads", say::load::READS, say::load::READS_ABOUT),
    ("keys", say::load::KEYS, say::load::KEYS_ABOUT),
    ("skew", say::load::SKEW, say::load::SKEW_ABOUT),
    ("length", say::load::LENGTH, say::load::LENGTH_ABOUT),
];

//! Texts of the form that changes the partitioning strategy.

use dynamo_core::Change;
use dynamo_words as say;

/// The strategies: name, description, whether it has T, whether it has Q.
pub const STRATEGIES: [(&str, &str, bool, bool); 3] = [
    ("1", say::settings::STRATEGY_1, true, false),
    ("2", say::settings::STRATEGY_2, true, true),
    ("3", say::settings::STRATEGY_3, false, true),
];
/// The field for T: id, label, hint.
pub const TOKENS: (&str, &str, &str) =
    ("strategy-tokens", say::settings::TOKENS, say::settings::TOKENS_ABOUT);
/// The field for Q: id, label, hint.
pub const PARTITIONS: (&str, &str, &str) =
    ("strategy-partitions", say::settings::PARTITIONS, say::settings::PARTITIONS_ABOUT);

/// Says that a change of the strategy is in progress.
pub fn strategy_under_way(change: &Change) -> String {
    say::settings::strategy_under_way(change)
}

//! Semantic reconciliation (4.4): compares siblings as JSON, lists or text, builds the merged value
//! from the user's choices, and says what those lose. It knows no run.
//!
//! `json`, `plain`, `prose` and `separators` split values into parts, and `evidence` lets the
//! ancestor say whether those are items. `table` aligns them in rows, `rules` and `order` make the
//! result from a `Draft`, and `effects` and `lines` say what it loses.
#![deny(unreachable_pub)]

mod ancestry;
mod card_order;
mod comparison;
mod draft;
mod dropped;
mod effects;
mod evidence;
mod fingerprint;
pub mod folds;
pub mod json;
mod line;
mod lines;
mod lists;
mod migration;
mod numbers;
mod order;
mod plain;
mod prose;
mod readings;
mod replacements;
mod row;
mod rules;
mod sentences;
mod separators;
mod table;

pub use ancestry::{Ancestry, Version};
pub use comparison::{Comparison, value_too_long};
pub use draft::{Choice, Draft, Rule, Start};
pub use dropped::dropped_by;
pub use fingerprint::of_conflict as fingerprint;
pub use folds::folds;
pub use line::{CardLine, Phrase, Reading, Remedy, Warning, Wording};
pub use lists::{Content, List};
pub use migration::migrated;
pub use plain::ITEMS;
pub use row::MergeRow;

#[cfg(test)]
mod laws;
#[cfg(test)]
mod tests;

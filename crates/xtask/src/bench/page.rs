//! Builds the page and its baseline for `tests/browser/bench.mjs`, which compares them.

use super::Options;
use crate::baseline::{self, BASELINE};
use crate::shell::{self, root};
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page};

/// Prints the comparison, and fails if the page is over budget.
pub fn run(options: &Options) -> Outcome {
    tools::ensure(&[Tool::Browser])?;
    let baseline = options.baseline.clone().map_or_else(|| baseline::build_page(BASELINE), Ok)?;
    page::build()?;
    let mut node = browser::node(&["bench.mjs"]);
    node.arg(baseline).arg(root().join("dist")).args(options.rounds_argument());
    shell::run(node.args(options.measure_arguments()))
}

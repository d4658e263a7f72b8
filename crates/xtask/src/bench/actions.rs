//! Builds the page and the CLI for `tests/browser/bench/actions.mjs`, which times their features.

use super::{Options, argument, lab};
use crate::shell::{self, root};
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page};

/// Prints the table, and fails if a row is over budget.
pub fn run(options: &Options) -> Outcome {
    tools::ensure(&[Tool::Browser])?;
    let cli = lab::build_cli(root())?;
    page::build()?;
    let mut node = browser::node(&["bench/actions.mjs"]);
    node.arg(root().join("dist")).arg("--cli").arg(cli);
    node.args(argument("--seed", options.seed)).args(argument("--sizes", options.sizes));
    shell::run(node.args(options.rounds_argument()).args(options.measure_arguments()))
}

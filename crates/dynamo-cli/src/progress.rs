//! The progress bar of a sweep.

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};

/// A bar on standard error, hidden unless that is a terminal. It disappears when it is dropped.
pub fn bar(runs: u64) -> ProgressBar {
    let template = "{wide_bar} {human_pos} of {human_len} runs, {per_sec:0}, {eta} left";
    let style = ProgressStyle::with_template(template).expect("the template is valid");
    ProgressBar::new(runs).with_style(style).with_finish(ProgressFinish::AndClear)
}

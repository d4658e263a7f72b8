//! Released items that this project no longer uses. Each is exported at its old path.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_sim::Script;
use dynamo_sim::script::Expectation;

/// Gives a small run its comment, and the expectation that it does not meet.
#[deprecated = "a minimized script often ends before its check can be `ok`"]
pub fn label(mut script: Script, check: &str, about: String) -> Script {
    script.about = Vec::from([about]);
    script.expect = Vec::from([Expectation { check: check.to_string(), status: "ok".into() }]);
    script
}

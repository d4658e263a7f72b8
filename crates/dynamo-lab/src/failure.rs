//! A run that violates a check, made small, and what a person needs to play it again.

use dynamo_core::Node;
use dynamo_sim::Script;
use dynamo_sim::world::Actor;

use crate::judge::{judge_until_violation_with, violates_with};
use crate::shrink::shrink;

/// A failing run, made small.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The violated check.
    pub check: &'static str,
    /// The smallest run that was found to violate it. A comment says where it comes from. It has no
    /// `expect` line: a violation fails without one, and once the bug is fixed, the check may be
    /// `not-yet-due` or `counted` instead of `ok`.
    pub small: Script,
}

/// Makes a run that violates a check small, in at most `most_tries` plays. `from` says where the run
/// comes from. `None` if it violates nothing.
pub fn failure(script: Script, from: &str, most_tries: u32) -> Option<Failure> {
    failure_with::<Node>(script, from, most_tries)
}

/// Minimizes a script that violates a check. Like `failure`, but with `A` as the nodes.
pub fn failure_with<A: Actor + Clone + 'static>(
    script: Script,
    from: &str,
    most_tries: u32,
) -> Option<Failure> {
    let check = judge_until_violation_with::<A>(&script).violation()?.check;
    Some(small_with::<A>(script, from, check, most_tries))
}

/// Makes a run that violates this check small, with `A` as its nodes.
pub fn small_with<A: Actor + Clone + 'static>(
    script: Script,
    from: &str,
    check: &'static str,
    most_tries: u32,
) -> Failure {
    let small = shrink(script, most_tries, |script| violates_with::<A>(script, check));
    let about = format!("# Violates {check}; minimized from {from}.");
    Failure { check, small: Script { about: vec![about], expect: vec![], ..small } }
}

impl Failure {
    /// The small run, and the commands that play it and the whole one.
    pub fn explain(&self, from: &str, play: &str, whole: &str) -> String {
        let Failure { check, small } = self;
        format!(
            "{from} violates {check}. The minimized script:\n\n{small}\n\
             run it:           {play}\n\
             run the original: {whole}"
        )
    }
}

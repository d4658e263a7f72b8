//! Compares the `expect` lines of a script with the findings of its run.

use dynamo_sim::script::{Expectation, nearest};
use dynamo_sim::{Finding, Script};

use crate::checks::NAMES;

/// An expectation of a script that was not met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unmet {
    /// There is no check of this name.
    NoSuchCheck(String),
    /// The check found something else.
    Found(Expectation, Box<Finding>),
}

impl std::fmt::Display for Unmet {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Unmet::NoSuchCheck(name) if name == Expectation::REJECTED => {
                write!(f, "{name} needs a number of commands, as in {name}=1")
            }
            Unmet::NoSuchCheck(name) => {
                write!(f, "there is no check {name}; ")?;
                match nearest(name, NAMES) {
                    Some(near) => write!(f, "did you mean {near}?"),
                    None => write!(f, "there are: {}", NAMES.join(", ")),
                }
            }
            Unmet::Found(Expectation { check, status }, finding) => {
                write!(f, "expected {status} {check}, found {finding}")
            }
        }
    }
}

/// Compares what a script expects with what was found at its end. `rejected=N` is about
/// commands and not about a finding, so it is left to the caller.
pub fn unmet(script: &Script, found: &[Finding]) -> Vec<Unmet> {
    let mut unmet = Vec::new();
    for expectation in script.expect.iter().filter(|it| it.permitted_rejections().is_none()) {
        match found.iter().find(|finding| finding.check == expectation.check) {
            None => unmet.push(Unmet::NoSuchCheck(expectation.check.clone())),
            Some(finding) if finding.status.name() != expectation.status => {
                unmet.push(Unmet::Found(expectation.clone(), Box::new(finding.clone())));
            }
            Some(_) => {}
        }
    }
    unmet
}

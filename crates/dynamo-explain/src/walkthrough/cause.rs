//! The opening above the steps: the faults or the setting that decided, and then what followed.

use dynamo_analysis::account::{Cause, Claim, End, Failure, Origin};
use dynamo_core::effect::Refusal;
use dynamo_sim::trace::{Doubt, Ended};

use super::Writer;
use super::answer::Outcome;
use crate::claims::Words;
use crate::phrases::{refusal, setback_predicate};

impl Writer<'_> {
    /// The opening, and the faults that it names. A healthy request has only its outcome.
    pub(super) fn opening(&self, outcome: &Outcome) -> (String, Vec<Origin>) {
        let explained = match self.account.failure(self.trace, self.view) {
            Some(failure) => self.opening_of_failure(&failure),
            None => self.opening_of_success(outcome),
        };
        match explained {
            Some((text, causes)) => (text, causes.iter().filter_map(|it| it.origin).collect()),
            None => (outcome.text.clone(), Vec::new()),
        }
    }

    fn opening_of_success(&self, outcome: &Outcome) -> Option<(String, Vec<Cause>)> {
        let delay = self.delay.as_ref()?;
        let cause = delay.cause_sentence()?;
        let effect = delay.effect();
        let text = match outcome.is_ordinary {
            true => format!("{cause}. So {effect}."),
            false => format!("{cause}, so {effect}. {}", outcome.text),
        };
        Some((text, delay.causes.clone()))
    }

    fn opening_of_failure(&self, failure: &Failure) -> Option<(String, Vec<Cause>)> {
        let (_, ended) = self.account.ended.as_ref()?;
        // The outcome itself says what is wrong with a context.
        if matches!(ended, Ended::Failed(Refusal::BadContext(_))) {
            return None;
        }
        let words = Words::of(self.account, self.view);
        let causes = self.account.causes_of_failure(self.trace, self.view, failure);
        let cause = match self.short_timeout(&causes) {
            Some(timeout) => timeout,
            None => words.opening(&causes, words.rule_of_failure(self.trace, failure))?,
        };
        Some((format!("{cause}. So {}.", self.consequence(ended, failure)), causes))
    }

    /// Names the timeout that decided, if messages were late without a fault.
    fn short_timeout(&self, causes: &[Cause]) -> Option<String> {
        let has_other_cause =
            |cause: &Cause| cause.origin.is_some() || matches!(cause.claim, Claim::Skipped { .. });
        if causes.iter().any(has_other_cause)
            || !self.account.has_lacked_only_time(self.trace, self.view)
        {
            return None;
        }
        let has_client_given_up = self.failure.iter().any(|it| matches!(it, Claim::GaveUp(_)));
        let timeout = match has_client_given_up {
            true => format!("client-timeout={}", self.account.started.patience),
            false => format!("deadline={}", self.view.settings.config.deadline),
        };
        Some(format!("The responses took longer than {timeout}"))
    }

    /// What a failed request lacked for a success.
    fn consequence(&self, ended: &Ended, failure: &Failure) -> String {
        let verb = self.verb();
        let setback = setback_predicate(ended).unwrap_or_default();
        let place = match self.account.ring_without_quorum(failure) {
            Some(_) => " on that ring",
            None => "",
        };
        match (ended, self.attempt.map(|attempt| attempt.end)) {
            (_, None) => format!("the {verb} reached no coordinator and {setback}"),
            (Ended::Failed(Refusal::NoAnswer) | Ended::Unknown(Doubt::NoAnswer), _) => {
                let client = self.account.started.request.client;
                format!("no response reached {client} in time, and the {verb} {setback}")
            }
            (Ended::Failed(Refusal::TooFewAnswers { answers, needed }), _) => {
                format!("the {verb} received {}", share(*answers, *needed, ["reply", "replies"]))
            }
            (Ended::Failed(why), _) => format!("the {verb} {setback}: {}", refusal(why)),
            (_, Some(Some((_, End::Rejected(why))))) => {
                format!("the {verb} {setback}: {}", refusal(&why))
            }
            (Ended::Unknown(Doubt::TooFewAcks { answers, needed }), _) => {
                let nouns = ["acknowledgement", "acknowledgements"];
                format!("the {verb} got {}{place}", share(*answers, *needed, nouns))
            }
            (Ended::Stored | Ended::Found { .. }, _) => format!("the {verb} succeeded"),
        }
    }
}

/// `only 1 of the 2 replies that it needed`
fn share(count: u8, needed: u8, [singular, plural]: [&str; 2]) -> String {
    match (count, needed) {
        (0, 1) => format!("no {singular} in time"),
        (0, _) => format!("none of the {needed} {plural} that it needed"),
        _ => format!("only {count} of the {needed} {plural} that it needed"),
    }
}

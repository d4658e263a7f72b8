//! Why a replay changes nothing.

use dynamo_analysis::account::Account;
use dynamo_core::RequestId;
use dynamo_explain::claims::Words;

use super::Replayed;

impl Replayed {
    /// Why some requests end in the same way and take the same time in both runs, as a sentence.
    pub(crate) fn reason_for_sameness(&self, requests: &[RequestId]) -> Option<String> {
        let outcomes = self.outcomes();
        let run = self.runs[1].get();
        let view = &outcomes.views[1];
        let accounts =
            Vec::from_iter(requests.iter().filter_map(|id| Account::of(run.trace(), view, *id)));
        let last = accounts.last()?;

        if let Some(failure) = last.failure(run.trace(), view) {
            let cause = Words::of(last, view).summary(&failure, usize::MAX)?;
            return Some(format!("{} in the replay too.", cause.capitalized()));
        }
        let what_if = &self.what_if;
        let changes_only = |setting, other| what_if.changes(setting) && !what_if.changes(other);
        let has_counted_fallback =
            |account: &Account| !dynamo_explain::steps::counted_fallbacks(account).is_empty();
        let reason = if !what_if.faults().is_empty() {
            "The outcome does not depend on that fault alone."
        } else if changes_only("r", "w") && !accounts.iter().any(Account::is_get) {
            "R applies only to gets."
        } else if changes_only("w", "r") && accounts.iter().all(Account::is_get) {
            "W decides only when a put is acknowledged, and not which nodes store it."
        } else if what_if.changes("read-repair") {
            "Read repair acts only after a get whose replies differ."
        } else if what_if.changes("versions") {
            "The choice of versioning matters only when writes conflict."
        } else if (what_if.changes("mode") || what_if.changes("hinted-handoff"))
            && !accounts.iter().any(has_counted_fallback)
        {
            "Enough replicas respond, so no fallback is needed."
        } else {
            "The responses that are needed arrive just as fast."
        };
        Some(reason.into())
    }
}

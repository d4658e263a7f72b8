//! Which requests a harm affects, and where. An average over unlike places would hide that one of
//! them is entirely down, so only like shares are added up.

use std::iter::Sum;

use dynamo_sim::english;

use crate::histogram::share_range;
use crate::picture::percent;
use crate::tune::faults::ClientGroup;

/// Two shares are unlike if they differ by more standard errors than this. A table makes hundreds of
/// such comparisons, so the usual two would often split a cell by chance.
const STANDARD_ERRORS: f64 = 3.5;

/// So many of so many requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Share {
    pub hits: u64,
    pub total: u64,
}

impl Share {
    pub(super) fn value(self) -> f64 {
        self.hits as f64 / self.total.max(1) as f64
    }

    fn is_all(self) -> bool {
        self.hits == self.total
    }

    /// Whether chance can explain the difference between two shares.
    fn is_like(self, other: Share) -> bool {
        let pooled = [self, other].into_iter().sum::<Share>().value();
        let variance =
            pooled * (1.0 - pooled) * (1.0 / self.total as f64 + 1.0 / other.total as f64);
        let difference = (self.value() - other.value()).abs();
        self.is_all() == other.is_all() && difference <= STANDARD_ERRORS * libm::sqrt(variance)
    }

    /// It is 100% only if it has no exception.
    fn percent(self) -> String {
        match percent(self.value()) {
            rounded if rounded == "100%" && !self.is_all() => ">99%".into(),
            rounded => rounded,
        }
    }

    /// With its two counts and its interval: `198 of 601: 33% (29% to 37%)`.
    pub(super) fn with_counts(self) -> String {
        if self.total == 0 {
            return "–".into();
        }
        let (low, high) = share_range(self.hits, self.total);
        let [hits, total] = [self.hits, self.total].map(english::thousands);
        match self.hits {
            0 => format!("0 of {total} (up to {})", percent(high)),
            _ => format!(
                "{hits} of {total}: {} ({} to {})",
                self.percent(),
                percent(low),
                percent(high)
            ),
        }
    }
}

impl Sum for Share {
    fn sum<I: Iterator<Item = Share>>(shares: I) -> Share {
        shares.fold(Share::default(), |sum, share| Share {
            hits: sum.hits + share.hits,
            total: sum.total + share.total,
        })
    }
}

/// A share of some requests in some places.
#[derive(Clone, Debug)]
pub(super) struct Finding {
    /// `reads`, `writes` or `requests`.
    requests: &'static str,
    share: Share,
    /// The indices of the groups of clients.
    pub places: Vec<usize>,
}

impl Finding {
    /// This finding after a worse one, without what both have in common: `39% elsewhere`, or `all
    /// reads fail in eu-west`.
    pub(super) fn clause_after(
        &self,
        worse: &Finding,
        harm: &str,
        groups: &[ClientGroup],
    ) -> String {
        if self.requests != worse.requests {
            return self.clause(harm, groups);
        }
        // Findings about the same requests have no place in common.
        let is_all_others = self.places.len() + worse.places.len() == groups.len();
        let place = if is_all_others { "elsewhere".into() } else { location(&self.places, groups) };
        format!("{} {place}", self.share.percent())
    }

    /// `all reads fail in eu-west`
    pub(super) fn clause(&self, harm: &str, groups: &[ClientGroup]) -> String {
        format!("{} {harm} {}", self.subject(), location(&self.places, groups)).trim_end().into()
    }

    /// `all writes`, `33% of requests`
    pub(super) fn subject(&self) -> String {
        match self.share.is_all() {
            true => format!("all {}", self.requests),
            false => format!("{} of {}", self.share.percent(), self.requests),
        }
    }
}

/// The findings for one kind of request, from its share in each place. The worst comes first.
pub(super) fn by_place(requests: &'static str, shares: &[Share]) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut remaining: Vec<usize> =
        (0..shares.len()).filter(|place| shares[*place].total > 0).collect();
    let by_value = |one: &Share, other: &Share| one.value().total_cmp(&other.value());
    while let Some(worst) = remaining.iter().map(|place| shares[*place]).max_by(by_value)
        && worst.hits > 0
    {
        let places: Vec<usize> =
            remaining.extract_if(.., |place| shares[*place].is_like(worst)).collect();
        let share = places.iter().map(|place| shares[*place]).sum();
        findings.push(Finding { requests, share, places });
    }
    findings
}

/// The findings for reads and for writes, joined where they agree. The worst comes first.
pub(super) fn by_place_and_kind(reads: &[Share], writes: &[Share]) -> Vec<Finding> {
    let mut findings = by_place("reads", reads);
    for of_writes in by_place("writes", writes) {
        let agrees = |of_reads: &&mut Finding| {
            of_reads.places == of_writes.places && of_reads.share.is_like(of_writes.share)
        };
        match findings.iter_mut().find(agrees) {
            Some(joined) => {
                joined.requests = "requests";
                joined.share = [joined.share, of_writes.share].into_iter().sum();
            }
            None => findings.push(of_writes),
        }
    }
    findings.sort_by(|one, other| {
        let by_value = other.share.value().total_cmp(&one.share.value());
        by_value.then(other.places.len().cmp(&one.places.len()))
    });
    findings
}

/// `in us-east`, `everywhere`. Empty if all clients are in one place.
pub(super) fn location(places: &[usize], groups: &[ClientGroup]) -> String {
    let Some(first) = groups.first() else { return String::new() };
    if places.len() == groups.len() {
        return "everywhere".into();
    }
    let names: Vec<&str> = places.iter().map(|place| groups[*place].name.as_str()).collect();
    format!("{} {}", first.preposition, english::listed(&names))
}

//! What the user's measurements decide. They overrule the simulation, whose fit has sampling error.

use dynamo_core::{Duration, Strictness};

use super::figures::Punctuality;
use super::inputs::millis;
use super::{Configuration, Inputs, Scenario};

impl Inputs {
    /// The measured median and p99 of reads (0) or writes (1), and how the quorum of this
    /// configuration compares with the measured one. None if the replicas differ.
    fn measurement(&self, it: Configuration, kind: usize) -> Option<([Duration; 2], i16)> {
        let at = self.measured_at?;
        let (times, share, quorums) = match kind {
            0 => ([self.median, self.p99], self.read_share(), [it.r, at.r]),
            _ => ([self.write_median?, self.write_p99?], 1.0 - self.read_share(), [it.w, at.w]),
        };
        let is_local = |it: Configuration| it.mode == Strictness::Local;
        (share > 0.0 && it.n == at.n && is_local(it) == is_local(at))
            .then(|| (times, i16::from(quorums[0]) - i16::from(quorums[1])))
    }

    /// The measured p99, if it is that of this quorum in this scenario.
    pub(super) fn measured_p99(
        &self,
        it: Configuration,
        scenario: Scenario,
        kind: usize,
    ) -> Option<Duration> {
        let ([_, p99], larger_by) = self.measurement(it, kind)?;
        (larger_by == 0 && scenario == Scenario::None).then_some(p99)
    }

    /// The name and the value of a measured percentile that proves a miss. Neither a failure nor a
    /// larger quorum makes requests faster.
    fn measured_miss(&self, it: Configuration, kind: usize) -> Option<(&str, Duration)> {
        let ([median, p99], larger_by) = self.measurement(it, kind)?;
        let (name, time) = if self.percentile >= 990 { ("p99", p99) } else { ("median", median) };
        (larger_by >= 0 && time > self.target).then_some((name, time))
    }

    /// For reads and for writes, where the measurements decide it.
    pub(super) fn measured_punctuality(
        &self,
        it: Configuration,
        scenario: Scenario,
    ) -> [Option<Punctuality>; 2] {
        [0, 1].map(|kind| match self.measured_p99(it, scenario, kind) {
            Some(p99) if p99 <= self.target && self.percentile <= 990 => Some(Punctuality::Meets),
            _ => self.measured_miss(it, kind).map(|_| Punctuality::Misses),
        })
    }

    /// A sentence after a space, if the measured configuration misses the target.
    pub(super) fn measured_shortfall(&self) -> Option<String> {
        let at = self.measured_at?;
        let (kind, (name, time)) = (0..2)
            .find_map(|kind| Some((["read", "write"][kind], self.measured_miss(at, kind)?)))?;
        Some(format!(
            " You measured a {kind} {name} of {}\u{a0}ms at {at}, above the target.",
            millis(time)
        ))
    }
}

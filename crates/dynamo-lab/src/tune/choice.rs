//! Which configuration to recommend, and which to show beside it.
//!
//! Configurations are ordered by arithmetic, so sampling error cannot reorder them. A simulation
//! can only rule one out, by showing that it clearly misses the target.

use dynamo_core::Strictness;

use super::figures::Punctuality;
use super::{Configuration, Inputs, Requirement, Requirements, Scenario, Trial, Tuning};

/// Why a configuration is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The first one that meets every requirement.
    Recommended,
    /// The second one that meets every requirement, if the first is within sampling error of the
    /// target.
    Tied,
    /// Fewer things can go wrong.
    Safer,
    /// Reads also see the writes of other data centres.
    FreshEverywhere,
    /// It allows stale reads, and serves requests under more failures.
    MoreAvailable,
    /// It allows stale reads, and waits for fewer or nearer replicas.
    Faster,
    /// The requirements conflict, and this side keeps data fresh and durable.
    KeepsData,
    /// The requirements conflict, and this side keeps serving requests in time.
    KeepsServing,
    /// Some requirement is out of reach for every configuration.
    Closest,
    /// The user asked for it.
    Candidate,
}

impl Role {
    /// Its heading.
    pub fn title(self) -> &'static str {
        match self {
            Role::Recommended => "Recommended",
            Role::Tied => "Tied",
            Role::Safer => "Safer",
            Role::FreshEverywhere => "Consistent everywhere",
            Role::MoreAvailable => "More available",
            Role::Faster => "Faster",
            Role::KeepsData => "Safety first",
            Role::KeepsServing => "Service first",
            Role::Closest => "Closest",
            Role::Candidate => "Your candidate",
        }
    }
}

/// How a row compares with the target and the other rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rating {
    /// The recommendation.
    Recommended,
    /// It meets the target, and is an alternative or one side of a trade-off.
    Unbeaten,
    /// It meets the target, and is not part of the advice.
    Beaten,
    /// Too many requests are slower than the target.
    TooSlow,
    /// Too many requests fail.
    Unavailable,
    /// There are too few samples.
    Open,
}

/// A sort key, the most significant number first.
type Key = [u32; 4];

impl Tuning {
    pub(super) fn punctuality(&self, trial: &Trial) -> Punctuality {
        // Failures that the arithmetic predicts break another requirement.
        let (it, inputs) = (self.rows[trial.row], &self.inputs);
        let counts_failures = !it.harms(trial.fault.effect_on(it, inputs), inputs).fails;
        let measured = inputs.measured_punctuality(it, trial.fault.kind());
        trial.figures.punctuality(inputs.percentile, counts_failures, trial.is_full, measured)
    }

    pub(super) fn misses_target(&self, row: usize) -> bool {
        self.deciding_trial(row).is_some_and(|it| self.punctuality(it) == Punctuality::Misses)
    }

    /// A row that has not been simulated is assumed to meet the target.
    pub(super) fn unmet(&self, row: usize) -> Requirements {
        self.rows[row].unmet(&self.inputs).with(Requirement::Target, self.misses_target(row))
    }

    /// The share of requests that wait for a distant data centre.
    fn wan(&self, it: Configuration) -> u32 {
        if self.inputs.has_racks() { 0 } else { self.remote_share(it) }
    }

    /// The share of requests that wait for another site, however near.
    fn remote_share(&self, it: Configuration) -> u32 {
        let crosses = |quorum| u8::from(it.crosses_wan(quorum, &self.inputs));
        self.weighted(crosses(it.r), crosses(it.w))
    }

    fn weighted(&self, of_reads: u8, of_writes: u8) -> u32 {
        let reads = (self.inputs.read_share() * 100.0) as u32;
        u32::from(of_reads) * (reads + 1) + u32::from(of_writes) * (101 - reads)
    }

    /// Lower is better: no lost or unreachable data, the vendor's minimum of replicas, no waiting for
    /// the WAN, then fewer replicas, then smaller quorums.
    fn cost(&self, it: Configuration) -> Key {
        let inputs = &self.inputs;
        let loses = inputs.requires(Requirement::Durable)
            && it.harms(inputs.scenario, inputs).loses
            || it.hides_keys(inputs.scenario, inputs);
        let weakness = u32::from(!it.overlaps(inputs)) + u32::from(it.mode == Strictness::Sloppy);
        let size = u32::from(it.n) << 16 | self.weighted(it.r, it.w) << 2 | weakness;
        [loses.into(), it.missing_replicas(inputs).into(), self.wan(it), size]
    }

    /// Why this recommendation is preferred to the others that meet every requirement.
    pub(super) fn merit(&self, it: Configuration) -> &'static str {
        let rival = self
            .best(&|row, other| (other.n < it.n && self.unmet(row).is_empty()).then_some([0; 4]));
        let Some(rival) = rival else { return "with the fewest replicas" };
        let (ours, theirs) = (self.cost(it), self.cost(self.rows[rival]));
        match (0..3).find(|at| ours[*at] != theirs[*at]) {
            Some(0) if self.inputs.scenario == Scenario::Partition => {
                "and keeps every key readable on both sides of a partition"
            }
            Some(0) => "and keeps every acknowledged write if a data centre is lost",
            Some(1) if ours[1] == 0 => {
                "with the three replicas per data centre that ScyllaDB advises"
            }
            Some(1) => "with more than one replica per data centre",
            _ if ours[2] == 0 => "without waiting for another data centre",
            _ => "with the least waiting for another data centre",
        }
    }

    /// The advisable row with the lowest key, and then the lowest cost.
    fn best(&self, key: &dyn Fn(usize, Configuration) -> Option<Key>) -> Option<usize> {
        let mut best = None;
        for (row, &it) in self.rows[..self.built_in_rows].iter().enumerate() {
            let Some(key) = key(row, it).filter(|_| it.is_advisable(&self.inputs)) else {
                continue;
            };
            let this = (key, self.cost(it), row);
            if best.is_none_or(|best| this < best) {
                best = Some(this);
            }
        }
        best.map(|it| it.2)
    }

    /// The row that leads before any run.
    pub(super) fn leader_by_arithmetic(&self) -> usize {
        self.best(&|_, it| Some([it.unmet(&self.inputs).0.into(), 0, 0, 0])).unwrap_or(0)
    }

    /// The row that would lead if no failure were chosen, unless that one misses a requirement too.
    pub(super) fn leader_without_failure(&self) -> Option<usize> {
        let healthy = Tuning {
            inputs: Inputs { scenario: Scenario::None, ..self.inputs.clone() },
            schedule: self.schedule.clone(),
            rows: self.rows.clone(),
            built_in_rows: self.built_in_rows,
            trials: Vec::new(),
            stage: (Vec::new(), false),
        };
        let row = healthy.leader_by_arithmetic();
        healthy.unmet(row).is_empty().then_some(row)
    }

    /// The advice if no row does better than `safest`. Where that misses the target, a row that
    /// waits less for other sites is closer to it, and both are shown.
    fn closest(&self, safest: usize) -> Vec<(usize, Role)> {
        let unmet = self.unmet(safest);
        let nearest = self.best(&|row, configuration| {
            (self.unmet(row) == unmet).then(|| [self.remote_share(configuration), 0, 0, 0])
        });
        match nearest {
            Some(nearest) if nearest != safest && unmet.has(Requirement::Target) => {
                Vec::from([(nearest, Role::Closest), (safest, Role::Safer)])
            }
            _ => Vec::from([(safest, Role::Closest)]),
        }
    }

    /// The rows of the advice: at most three.
    pub(super) fn picks(&self) -> Vec<(usize, Role)> {
        let inputs = &self.inputs;
        let first = self.best(&|row, _| Some([self.unmet(row).0.into(), 0, 0, 0])).unwrap_or(0);
        let leader = self.rows[first];
        // An alternative should change little: N is hard to change, and R and W are familiar.
        let other_n = |it: Configuration| u32::from(it.n.abs_diff(leader.n));
        let other_quorums =
            |it: Configuration| u32::from(it.r.abs_diff(leader.r) + it.w.abs_diff(leader.w));
        // The bits of the requirements that concern service, as opposed to data.
        let service = |row| u32::from(self.unmet(row).0 & 0b111);
        if !self.unmet(first).is_empty() {
            let other = self.best(&|row, it| {
                let data = u32::from(self.unmet(row).0);
                Some([service(row), data, other_n(it), other_quorums(it)])
            });
            return match other.filter(|other| service(*other) < service(first)) {
                Some(other) => Vec::from([(first, Role::KeepsData), (other, Role::KeepsServing)]),
                None => self.closest(first),
            };
        }
        let mut picks = Vec::from([(first, Role::Recommended)]);
        let mut add = |row: Option<usize>, role: &dyn Fn(Configuration) -> Role| {
            let Some((row, role)) = row.map(|row| (row, role(self.rows[row]))) else { return };
            if picks.len() < 3 && picks.iter().all(|it| it.0 != row && it.1 != role) {
                picks.push((row, role));
            }
        };
        if self.deciding_trial(first).is_some_and(|it| self.punctuality(it) == Punctuality::Close) {
            let next =
                self.best(&|row, _| (row != first && self.unmet(row).is_empty()).then_some([0; 4]));
            add(next, &|_| Role::Tied);
        }
        let local = self.best(&|row, it| {
            let unmet = self.unmet(row).with(Requirement::FreshEverywhere, false);
            (self.wan(leader) > 0 && it.mode == Strictness::Local && unmet.is_empty())
                .then_some([0; 4])
        });
        add(local, &|_| Role::Faster);
        let widens = |it: Configuration| {
            leader.mode == Strictness::Local && it.mode == Strictness::Strict && it.overlaps(inputs)
        };
        let safer = self.best(&|_, it| {
            let is_safer = it.risk(inputs) < leader.risk(inputs) || widens(it);
            // Its cost in latency is shown, so it may miss the target.
            let has_replicas = it.missing_replicas(inputs) <= leader.missing_replicas(inputs);
            (is_safer && has_replicas && it.unmet(inputs).is_empty())
                .then(|| [(!it.overlaps(inputs)).into(), it.n.into(), it.risk(inputs).into(), 0])
        });
        add(safer, &|it| if widens(it) { Role::FreshEverywhere } else { Role::Safer });
        let outages = |it: Configuration| {
            inputs.failures().filter(|failure| it.harms(*failure, inputs).fails).count() as u32
        };
        let weaker = self.best(&|row, it| {
            let gains = outages(it) < outages(leader)
                || self.weighted(it.r, it.w) < self.weighted(leader.r, leader.w);
            let keeps = service(row) == 0 && !self.unmet(row).has(Requirement::Durable);
            (gains
                && keeps
                && !it.overlaps(inputs)
                && it.n == leader.n
                && self.wan(it) <= self.wan(leader))
            .then(|| [outages(it), other_quorums(it), 0, 0])
        });
        add(weaker, &|it| {
            if outages(it) < outages(leader) { Role::MoreAvailable } else { Role::Faster }
        });
        picks
    }

    pub(super) fn verdict(&self, trial: &Trial, role: Option<Role>) -> Rating {
        match (self.punctuality(trial), role) {
            _ if self.rows[trial.row].harms(self.inputs.scenario, &self.inputs).fails => {
                Rating::Unavailable
            }
            (Punctuality::Misses, _) => Rating::TooSlow,
            (Punctuality::Unknown, _) => Rating::Open,
            (_, Some(Role::Recommended)) => Rating::Recommended,
            (_, Some(_)) => Rating::Unbeaten,
            (_, None) => Rating::Beaten,
        }
    }
}

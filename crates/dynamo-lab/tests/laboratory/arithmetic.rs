//! The table of the advice against arithmetic that uses neither the simulator nor the ring, for
//! seeded clusters. Node i is in data centre i mod D, and a key's replicas are N neighbours.

use dynamo_lab::measure::Measure;
use dynamo_lab::tune::{Aspect, Depth, NamedFault, Tone, Tuning};
use dynamo_sim::randomness::Seed;

use super::table::{cell, table};
use super::tune::{assert_share, tuned, tuned_from};

/// One message within a data centre, in milliseconds. Disks take next to no time.
const HOP: u64 = 2;

#[derive(Debug)]
struct Cluster {
    nodes: u64,
    centres: u64,
    /// Between data centres, in milliseconds.
    delay: u64,
    n: u64,
    /// R and W.
    quorums: [u64; 2],
    is_local: bool,
}

impl Cluster {
    fn seeded(seed: u64) -> Cluster {
        let below = |purpose: &'static str, limit: u64| Seed(seed).draw(purpose, &()).below(limit);
        let centres = 1 + below("centres", 3);
        let per_centre = if centres == 1 { 4 + below("nodes", 4) } else { 3 };
        let replicas = 1 + below("replicas", 3);
        let is_local = centres > 1 && below("local", 2) == 0;
        let n = replicas * centres;
        let counted = if is_local { replicas } else { n };
        let quorums = ["r", "w"].map(|name| 1 + below(name, counted));
        Cluster {
            nodes: per_centre * centres,
            centres,
            delay: 10 + below("delay", 60),
            n,
            quorums,
            is_local,
        }
    }

    /// The candidate is the table's last column, unless the advice has it too.
    fn simulate(&self, seed: u64) -> (Tuning, usize) {
        let Cluster { nodes, centres, delay, n, quorums: [r, w], is_local } = self;
        let candidate = format!("{n}/{r}/{w}{}", if *is_local { "/local" } else { "" });
        let text = format!(
            "system=cassandra&nodes={nodes}&data-centres={centres}&delay={delay}&p50={HOP}&p99={HOP}\
             &disk=0.01&keys={}&percentile=95&target=2s&candidate={candidate}",
            20 * nodes
        );
        let tuning = tuned_from(&text, seed % 1_000_000, 1, Depth::Table);
        let advice = tuning.advice().expect("advice");
        let column = advice.columns().position(|pick| pick.configuration.text() == candidate);
        (tuning, column.expect("a column"))
    }

    /// Whether a node is down or cut off. Nodes count from 0.
    fn is_struck(&self, fault: NamedFault, node: u64) -> bool {
        let from_last = self.nodes - 1 - node;
        match fault {
            NamedFault::NodeDown => from_last == 0,
            NamedFault::TwoOfOneCentre => from_last == 0 || from_last == self.centres,
            NamedFault::TwoNeighbours => from_last < 2,
            NamedFault::Partition if self.centres == 1 => from_last < self.nodes / 2,
            NamedFault::Partition | NamedFault::CentreLost => {
                from_last.is_multiple_of(self.centres)
            }
            _ => false,
        }
    }

    /// The share of the keys for which a client misses a quorum of this size.
    fn failing(&self, fault: NamedFault, client: u64, quorum: u64) -> f64 {
        let is_cut_off = fault == NamedFault::Partition && self.is_struck(fault, client);
        let has_failed_over = fault == NamedFault::CentreLost && self.is_struck(fault, client);
        let home = if has_failed_over { 0 } else { client % self.centres };
        let counts = |node: &u64| {
            self.is_struck(fault, *node) == is_cut_off
                && (!self.is_local || node % self.centres == home)
        };
        let reached = |first: u64| {
            (first..first + self.n).map(|node| node % self.nodes).filter(counts).count()
        };
        let missed = (0..self.nodes).filter(|first| (reached(*first) as u64) < quorum).count();
        missed as f64 / self.nodes as f64
    }

    /// The latencies that a healthy request can have, each with its share. It goes to a coordinator
    /// and back, and waits for the farthest replica of its quorum.
    fn latencies(&self, quorum: u64) -> [(u64, f64); 2] {
        let is_remote = !self.is_local && quorum > self.n / self.centres;
        let with_replica = 4 * HOP + if is_remote { 2 * self.delay } else { 0 };
        let answers_alone = if quorum == 1 { self.n as f64 / self.nodes as f64 } else { 0.0 };
        [(2 * HOP, answers_alone), (with_replica, 1.0 - answers_alone)]
    }
}

fn check_failures(cluster: &Cluster, tuning: &Tuning, column: usize) {
    // The failures of a node that is back last only until the others have noticed it.
    for row in
        table(tuning, Aspect::Failures).rows.iter().filter(|row| row.fault != NamedFault::NodeBack)
    {
        let cell = row.cells[column].as_ref().expect("a cell");
        let what = format!("{cluster:?}, {:?}: {:?}", row.fault, cell.statement);
        let counts = tuning.counts(cell.trial, Aspect::Failures);
        let mut has_failures = false;
        for (kind, measure) in [Measure::Get, Measure::Put].into_iter().enumerate() {
            let failing = |client| cluster.failing(row.fault, client, cluster.quorums[kind]);
            let expected = (0..cluster.nodes).map(failing).sum::<f64>() / cluster.nodes as f64;
            let (failed, all) = tuning.trials()[cell.trial].result.failed(measure);
            assert_share(failed.total() as f64 / all as f64, expected, all, &what);
            has_failures |= expected > 0.0;

            for centre in (0..cluster.centres).filter(|_| cluster.centres > 1) {
                let (name, figures) = &counts.rows[centre as usize];
                let shown = [figures[kind].starts_with("0 of "), figures[kind].contains(": 100%")];
                assert_eq!(
                    shown,
                    [failing(centre) == 0.0, failing(centre) == 1.0],
                    "{name}, {what}"
                );
                let note = &cell.statement.note;
                let is_named =
                    [name.as_str(), "everywhere", "elsewhere"].iter().any(|it| note.contains(it));
                assert!(is_named || failing(centre) < 1.0, "{name}, {what}");
            }
        }
        let tone = cell.statement.tone;
        assert!(tone == Tone::Lost || has_failures == (tone == Tone::Failed), "{what}");
    }
}

fn check_medians(cluster: &Cluster, tuning: &Tuning, column: usize) {
    let healthy =
        &tuning.trials()[cell(tuning, Aspect::Latency, NamedFault::Healthy, column).trial];
    for (median, quorum) in healthy.figures.medians.iter().zip(cluster.quorums) {
        let median = median.value.expect("a median");
        // With two nearly equal shares, chance decides which has the median.
        let mut likely = cluster.latencies(quorum).into_iter().filter(|(_, share)| *share > 0.35);
        let is_near = |(millis, _): (u64, f64)| (median / millis as f64 - 1.0).abs() < 0.02;
        assert!(likely.any(is_near), "{cluster:?}: {median} ms");
    }
}

#[test]
fn failed_shares_failed_data_centres_and_medians_follow_the_arithmetic() {
    for seed in dynamo_seeds::seeds(4) {
        let cluster = Cluster::seeded(seed);
        let (tuning, column) = cluster.simulate(seed);
        check_failures(&cluster, &tuning, column);
        check_medians(&cluster, &tuning, column);
    }
}

/// Three sites with one node each, which answers alone. A write takes 50 ms to reach the others.
const SITES: &str = "system=cassandra&nodes=3&data-centres=3&delay=49&p50=1&p99=1&disk=0.01\
                     &rate=300&percentile=95&require=none&candidate=3/1/1";

fn last_trial(text: &str, runs: u64) -> dynamo_lab::tune::Trial {
    let tuning = tuned(&format!("{SITES}&{text}"), runs, Depth::Advice);
    let rows = tuning.rows();
    rows.iter().find(|row| row.configuration.text() == "3/1/1").expect("a row").trial.clone()
}

#[test]
fn stale_reads_follow_the_write_rate_of_a_key() {
    for keys in [100, 1_000] {
        let trial = last_trial(&format!("keys={keys}"), 12);
        let stale = trial.figures.shown()[3];
        // A read is stale if another site has acknowledged a write of its key in the last 48 ms.
        let expected = 150.0 * 2.0 / 3.0 / f64::from(keys) * 0.048;
        assert_share(
            stale.value.expect("reads") / 100.0,
            expected,
            stale.samples,
            &format!("{keys} keys"),
        );
    }
}

#[test]
fn a_lost_data_centre_loses_the_writes_in_flight() {
    let runs = 12;
    let trial = last_trial("failure=data-centre-lost&keys=1000", runs);
    let expected = 150.0 / 3.0 * 0.05;
    let lost = trial.figures.shown()[4].value.expect("a mean");
    assert!((lost - expected).abs() < 3.0 * libm::sqrt(expected / runs as f64), "{lost}");
}

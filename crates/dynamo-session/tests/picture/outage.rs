//! What All keys says during a fault is what requests then experience.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_analysis::overview::{Placement, Prediction, Risk};
use dynamo_core::{ClientId, Duration, Key};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Run};

use crate::integration::driver::Dice;

const KEYS: usize = 8;

/// A run, and the values that its clients were told are stored. All its puts are concurrent.
struct Cluster(Run, BTreeMap<String, BTreeSet<String>>);

fn act(run: &mut Run, line: &str) -> Option<Ended> {
    run.act(line.parse().expect(line)).ok().flatten()
}

impl Cluster {
    fn new(setup: &str) -> Self {
        let script = format!(
            "dynamo 1\nsetup {setup} latency=lognormal-3ms-5ms anti-entropy=off\nuntil 1ms\n"
        );
        Cluster(Run::new(script.parse().expect(setup)), BTreeMap::new())
    }

    fn act(&mut self, lines: &str) -> Option<Ended> {
        let ended = lines.split("; ").fold(None, |_, line| act(&mut self.0, line));
        self.0.extend_to(self.0.known_until() + Duration::seconds(2));
        ended
    }

    fn put(&mut self, client: usize, key: usize) {
        let value = format!("v{}", self.0.script().lines.len());
        if self.act(&format!("c{client} put k{key} {value} context none")) == Some(Ended::Stored) {
            self.1.entry(format!("k{key}")).or_default().insert(value);
        }
    }

    fn placement(&self, client: ClientId) -> Placement {
        let now = self.0.known_until();
        let run = SharedRun::begin(self.0.script().clone(), now, u64::MAX);
        let view = run.get().view_at(Moment::end_of(now));
        run.placement(&view, Some(client)).clone()
    }

    /// Sends a request on a copy of the run.
    fn experiment(&self, line: &str, key: &Key) -> Prediction {
        let siblings = match act(&mut self.0.clone(), line).expect("a result") {
            Ended::Stored => return Prediction::Works,
            Ended::Found { siblings } => siblings,
            _ => return Prediction::Fails,
        };
        let mut expected = self.1.get(key.as_str()).into_iter().flatten();
        match expected.all(|value| siblings.iter().any(|it| it.text() == Some(value))) {
            true => Prediction::Works,
            false if siblings.is_empty() => Prediction::NotFound,
            false => Prediction::Stale,
        }
    }
}

fn random_outage(seed: u64) -> Cluster {
    let mut dice = Dice(seed);
    let (nodes, n) = (4 + dice.below(4), dice.pick(&[1, 2, 3, 3, 3, 4]));
    let ring = dice.pick(&["positions=even", "strategy=1 tokens=8", "partitions=16"]);
    let option = dice.pick(&["", "", "", "not-found=waits", "hinted-handoff=off"]);
    let mut cluster = Cluster::new(&format!("nodes={nodes} n={n} seed={seed} {ring} {option}"));
    (0..KEYS).for_each(|key| cluster.put(1, key));
    for _ in 0..1 + dice.below(3) {
        let node = 1 + dice.below(nodes - 1);
        let side = |from, to| (from..=to).map(|it| format!(" n{it}")).collect::<String>();
        cluster.act(&match dice.below(6) {
            0 => format!("heal; partition c1{} from c2{}", side(1, node), side(node + 1, nodes)),
            1 => format!("wipe n{node}; restart n{node}"),
            2 => format!("pause n{node}"),
            _ => format!("crash n{node}"),
        });
        (0..dice.below(4)).for_each(|_| cluster.put(1 + dice.below(2), dice.below(KEYS)));
    }
    cluster.act(&format!(
        "crash n{nodes}; set r={}; set w={}",
        1 + dice.below(n),
        1 + dice.below(n)
    ));
    cluster
}

#[test]
fn requests_on_a_copy_of_the_run_end_as_predicted() {
    let (mut seen, mut wrong) = (BTreeMap::<Prediction, usize>::new(), Vec::new());
    for seed in dynamo_seeds::seeds(60) {
        let (cluster, client) =
            (random_outage(seed), [ClientId(1), ClientId(2)][seed as usize % 2]);
        let Placement { inventory, outage, .. } = cluster.placement(client);
        let (outage, view) =
            (outage.expect("a fault"), cluster.0.view_at(Moment::end_of(cluster.0.known_until())));
        let all = outage.availability(&view, &inventory);
        assert_eq!(inventory.spokes.len(), KEYS);
        for (index, key) in inventory.spokes.iter().map(|it| &it.key).enumerate() {
            for (column, mode) in ["sloppy", "strict"].into_iter().enumerate() {
                for (request, of) in [
                    (format!("put {key} x context none"), &all.puts),
                    (format!("get {key}"), &all.gets),
                ] {
                    let (line, predicted) =
                        (format!("{client} {request} mode={mode}"), of[column].0[index]);
                    let result = cluster.experiment(&line, key);
                    let works = result == Prediction::Works;
                    *seen.entry(predicted).or_default() += 1;
                    if predicted != Prediction::Uncertain
                        && works != (predicted == Prediction::Works)
                        || works && request.starts_with("get") && outage.risks[index] <= Risk::Stale
                    {
                        wrong.push(format!(
                            "seed {seed}, {line}: {predicted:?}, but {result:?}\n{}",
                            cluster.0.script()
                        ));
                    }
                }
            }
        }
    }
    println!("{seen:?}");
    assert!(wrong.is_empty(), "{} wrong, such as {}", wrong.len(), wrong[0]);
    assert!(seen.len() == 5 && seen[&Prediction::Uncertain] * 10 < seen.values().sum(), "{seen:?}");
}

#[test]
fn hints_count_as_copies_and_stale_replicas_do_not() {
    const SPLIT: &str = "partition c1 n1 n2 n5 from c2 n3 n4";
    for (lines, client, risk) in [
        (&["crash n4"][..], 1, Risk::Full),
        (&["crash n1"], 1, Risk::Reduced),
        (&["crash n1; crash n2"], 1, Risk::One),
        (&["crash n1; crash n2; crash n3"], 1, Risk::Unreachable),
        (&["crash n1; crash n2; crash n3; c1 put basket tea"], 1, Risk::Reduced),
        (&["wipe n1; wipe n2; crash n3"], 1, Risk::Unreachable),
        (&["wipe n1; wipe n2; wipe n3", "restart n1; restart n2; restart n3"], 1, Risk::Lost),
        (&[SPLIT], 1, Risk::Reduced),
        (&[SPLIT], 2, Risk::One),
        (&[SPLIT, "c1 put basket tea"], 2, Risk::Stale),
    ] {
        let mut cluster = Cluster::new("nodes=5 positions=even");
        ["c1 put basket milk"].iter().chain(lines).for_each(|it| _ = cluster.act(it));
        let outage = cluster.placement(ClientId(client)).outage.expect("an outage");
        assert_eq!(outage.risks, [risk], "{lines:?}");
    }
}

#[test]
fn a_collected_tombstone_is_no_loss() {
    let mut cluster = Cluster::new("nodes=5 tombstone-life=1s");
    cluster.act("c1 put basket milk; c1 delete basket");
    cluster.0.extend_to(cluster.0.known_until() + Duration::seconds(20));
    assert_eq!(cluster.placement(ClientId(1)).inventory.spokes, []);
}

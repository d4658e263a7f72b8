//! Calm random runs: dense reads, writes and deletes around the combinations that independent
//! draws rarely reach. An outage leaves hints and stale replicas, the membership changes meanwhile,
//! and one more fault or delete strikes in the middle of a transfer, bootstrap, handoff or read repair.
//!
//! In the end, clients delete some keys, removed nodes return after the tombstones are collected,
//! and every key is read from all replicas.

use std::ops::Range;

use super::draw::Draw;
use super::outline::in_order;
use crate::script::Script;

/// How long clients are busy. All times here are in milliseconds.
const TRAFFIC: u64 = 2_500;
/// When every fault is repaired, unless an outage is long.
const REPAIRED: u64 = 3_000;
/// When removed nodes return: after two rounds of votes fence them and two more collect tombstones.
const RETURN: u64 = 8_000;
const END: u64 = 16_000;
const SLOW_POLLS: &str = "driven=client latencies=\"ring-reply: constant-40ms\"";

struct Plan {
    draw: Draw,
    nodes: u64,
    n: u64,
    keys: u64,
    lines: Vec<(u64, String)>,
    /// The protocol events that the run is likely to have.
    targets: Vec<&'static str>,
    /// When clients avoid a node.
    away: Vec<(u64, Range<u64>)>,
    /// When a joining node also gets requests.
    joiners: Vec<(u64, u64)>,
}

/// The calm run of a seed. It is unrelated to [`super::script`] of the same seed.
pub fn calm_script(seed: u64) -> Script {
    let mut draw = Draw::new(seed, "calm");
    let (nodes, n, keys) = (draw.between(4, 6), draw.pick(&[1, 2, 3, 3, 3, 3]), draw.between(2, 4));
    let (lines, targets, away, joiners) = Default::default();
    let mut plan = Plan { draw, nodes, n, keys, lines, targets, away, joiners };
    let mut text = format!("dynamo 1\n# Drawn from calm seed {seed}.\n{}\n", plan.setup(seed));
    let (outages, changes) = plan.draw.pick(&[(1, 0), (2, 0), (2, 0), (1, 1), (0, 1), (0, 2)]);
    let mut start = plan.draw.between(200, 500);
    // Two full disks make a put fail at one coordinator after another.
    let are_full = outages == 2 && plan.draw.percent(25);
    for _ in 0..outages {
        plan.outage(start, are_full);
        start += plan.draw.pick(&[0, 20, 100, 400]);
    }
    for number in 1..=changes {
        plan.change(plan.nodes + number, start);
        start += plan.draw.pick(&[20, 400, 1_000]) + plan.draw.below(100);
    }
    text += &plan.strike();
    plan.traffic();
    plan.ending();
    text += &in_order(&plan.lines);
    text += &format!("until {END}ms\n");
    text.parse().unwrap_or_else(|error| unreachable!("{error}\n{text}"))
}

impl Plan {
    fn at(&mut self, time: u64, command: String) {
        self.lines.push((time, command));
    }

    fn setup(&mut self, seed: u64) -> String {
        let (nodes, n, draw) = (self.nodes, self.n, &mut self.draw);
        let w = draw.pick(&[n / 2 + 1, n / 2 + 1, 1, n, n]);
        let r = if draw.percent(85) { n + 1 - w } else { 1 };
        let mut line = format!(
            "setup nodes={nodes} n={n} r={r} w={w} seed={seed} gossip-every=200ms \
             tombstone-life=700ms hint-scan-every=500ms"
        );
        let options: [&[&str]; 10] = [
            &["mode=strict", "mode=sloppy", "mode=sloppy"],
            &["latency=constant-3ms", "latency=uniform-1ms-10ms", "latency=uniform-1ms-10ms"],
            &[
                "",
                "",
                "",
                "",
                "",
                "versions=lww",
                "versions=clocks",
                "versions=clocks clock-pairs=2",
            ],
            &["", "", "engine=log", "engine=buffered"],
            &["exchange-every=never", "exchange-every=never", "exchange-every=1s"],
            &["", "", "read-repair=off"],
            &["", "", "", "coordinator=first", "coordinator=asked"],
            // A slow ring reply keeps a library on its old ring beyond the timeout.
            &["", "", "", "", "driven=client", SLOW_POLLS],
            &["", "", "retries=1"],
            &["", "", "", "max-hint-window=800ms probe-every=100ms"],
        ];
        for choices in options {
            line += " ";
            line += draw.pick(choices);
        }
        line
    }

    /// A founding member that clients use at this time.
    fn node(&mut self, time: u64) -> u64 {
        let is_away =
            |node: &u64| self.away.iter().any(|(it, at)| it == node && at.contains(&time));
        let nodes: Vec<u64> = (1..=self.nodes).filter(|it| !is_away(it)).collect();
        self.draw.pick(&nodes)
    }

    /// A fault of a node, and the command that ends it.
    fn fault(&mut self, node: u64) -> [String; 2] {
        let other = (node + self.draw.below(self.nodes - 1)) % self.nodes + 1;
        let rest = (1..=self.nodes).filter(|it| *it != node);
        let rest = rest.fold(String::new(), |all, it| format!("{all} n{it}"));
        let (verbs, object) = match self.draw.below(12) {
            0..=2 => (["crash", "restart"], String::new()),
            3..=5 => (["wipe", "restart"], String::new()),
            6 => (["fill", "free"], String::new()),
            7 => (["pause", "resume"], String::new()),
            8 | 9 => (["cut", "heal"], format!(" from{rest}")),
            10 => (["cut", "heal"], format!(" to n{other}")),
            _ => return ["set loss=0.15".into(), "set loss=0".into()],
        };
        verbs.map(|verb| format!("{verb} n{node}{object}"))
    }

    /// A long outage outlasts the hint window, and the handoffs between other nodes.
    fn outage(&mut self, start: u64, is_full: bool) {
        let end = start + self.draw.pick(&[60, 300, 1_500, 1_500, 6_000]);
        let node = self.node(start);
        let full = || ["fill", "free"].map(|verb| format!("{verb} n{node}"));
        let [fault, repair] = if is_full { full() } else { self.fault(node) };
        if fault.starts_with("wipe") {
            self.targets.extend(["fetches-ring", "ring-fetched"]);
        }
        self.targets.extend(["read-repair", "hint-offered", "hint-deleted"]);
        self.away.push((node, start..end));
        self.lines.extend([(start, fault), (end, repair)]);
        // A hint that cannot be handed off is still there when tombstones are collected.
        if self.draw.percent(25) {
            let link = format!("n{node} from n{}", self.node(start));
            self.lines.extend([(end, format!("cut {link}")), (RETURN, format!("heal {link}"))]);
        }
    }

    fn change(&mut self, joiner: u64, start: u64) {
        let node = self.node(start);
        self.away.push((node, start..END));
        let via = self.node(start);
        match self.draw.below(7) {
            0..=2 => {
                self.away.pop();
                let via = self.draw.pick(&[via, via, joiner]);
                self.at(start, format!("join n{joiner} via n{via}"));
                self.joiners.push((joiner, start));
            }
            3 | 4 => self.at(start, format!("leave n{node} via n{via}")),
            kind => {
                let order = match kind {
                    5 => format!("remove n{node} via n{via}"),
                    _ => format!("replace n{node} with n{joiner} via n{via}"),
                };
                self.lines.extend([(start - 50, format!("crash n{node}")), (start, order)]);
                self.at(RETURN, format!("restart n{node}"));
            }
        }
        // These writes are in flight when their coordinator hears of the change, or reach replicas
        // that have not heard of it.
        for key in 1..=self.keys {
            let time = start + self.draw.below(16) - 10;
            self.at(time, format!("c6 put k{key} w{start} via n{via}"));
        }
        // A library keeps the ring of its first request, so former owners decline its write.
        let key = self.draw.between(1, self.keys);
        self.at(0, format!("c8 get k{key}"));
        self.at(start + 1_500, format!("c8 put k{key} late{start} w={}", self.n));
        self.targets.extend(["change-agreed", "ranges-confirmed", "change-in-effect"]);
    }

    /// The `when` lines of a short fault and a delete at one of the targets.
    fn strike(&mut self) -> String {
        let target = self.draw.pick(&self.targets);
        let node = match self.joiners.first() {
            Some((joiner, _)) if self.draw.percent(30) => *joiner,
            _ => self.node(REPAIRED),
        };
        let [fault, repair] = self.fault(node);
        let (begin, key) = (self.draw.between(1, 5), self.draw.between(1, self.keys));
        let end = begin + self.draw.pick(&[5, 50, 400]);
        format!(
            "when {target} after {begin}ms {fault}\nwhen {target} after {end}ms {repair}\n\
             when {target} c7 get k{key}\nwhen {target} after 25ms c7 delete k{key}\n"
        )
    }

    /// The end of a request line that names the node to ask, if any.
    fn via(&mut self, time: u64) -> String {
        let joiner = self.joiners.iter().find(|(_, since)| *since < time).map(|(node, _)| *node);
        match joiner {
            Some(joiner) if self.draw.percent(10) => format!(" via n{joiner}"),
            _ if self.draw.percent(15) => String::new(),
            _ => format!(" via n{}", self.node(time)),
        }
    }

    /// Three clients read keys, and overwrite or delete about half of what they read.
    fn traffic(&mut self) {
        for client in 1..=3 {
            let mut time = self.draw.below(50);
            while time < TRAFFIC {
                let key = self.draw.between(1, self.keys);
                let requests: &[&str] = self.draw.pick(&[
                    &["get"][..],
                    &["get"],
                    &["get", "put"],
                    &["get", "put", "get"],
                    &["get", "delete", "get"],
                    &["put", "delete"],
                ]);
                for request in requests {
                    let value = if *request == "put" { format!(" v{time}") } else { String::new() };
                    let via = self.via(time);
                    self.at(time, format!("c{client} {request} k{key}{value}{via}"));
                    time += self.draw.between(25, 70);
                }
            }
        }
    }

    fn ending(&mut self) {
        for key in 1..=self.keys {
            if self.draw.percent(50) {
                let via = self.node(REPAIRED);
                self.at(REPAIRED + 500, format!("c4 get k{key} via n{via} r={}", self.n));
                self.at(REPAIRED + 700, format!("c4 delete k{key} via n{via}"));
            }
            for time in [RETURN + 2_000, END - 1_000] {
                let via = self.node(time);
                self.at(time, format!("c5 get k{key} via n{via} r={} mode=strict", self.n));
            }
        }
    }
}

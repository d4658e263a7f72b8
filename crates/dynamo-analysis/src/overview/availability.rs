//! How a put and a get of each key would end now, with a sloppy and with a strict quorum (4.5, 4.6).
//!
//! Each request is played through the core's own [`Round`], without messages. Its result can depend
//! on the coordinator, on the order of the responses, and on whether the last fallback responds
//! before the deadline, so the best and the worst cases are played. This assumes that working links
//! lose nothing, and that a healthy node responds within `replica-timeout`.

use dynamo_core::node::coordinator::Round;
use dynamo_core::quorum::{Demand, Standing};
use dynamo_core::ring::{PreferenceList, Replica};
use dynamo_core::{ClientId, NodeId, NotFound, Ring, Strictness};
use dynamo_sim::{View, reach};

use super::inventory::{Inventory, Spoke};
use super::reach::{Nodes, peers};
use crate::condition::{is_delayed, write_refusal};

/// How a request would end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Prediction {
    /// A put is acknowledged, or a get returns all acknowledged writes.
    Works,
    /// A get answers "not found" for a key that has a value.
    NotFound,
    /// A get returns a value, but misses an acknowledged write.
    Stale,
    /// The request does not reach its quorum.
    Fails,
    /// It works in some cases and not in others.
    Uncertain,
}

impl Prediction {
    /// The prediction for a request that ends in either way.
    fn or(self, other: Self) -> Self {
        match (self == Prediction::Works) == (other == Prediction::Works) {
            true => self.max(other),
            false => Prediction::Uncertain,
        }
    }
}

/// The prediction of one kind of request, for each key of the inventory.
#[derive(Clone, Debug, Default)]
pub struct Predictions(pub Vec<Prediction>);

impl Predictions {
    /// How many keys have a prediction.
    pub fn count(&self, wanted: Prediction) -> u32 {
        self.0.iter().filter(|it| **it == wanted).count() as u32
    }
}

/// The predictions with a sloppy quorum, and then those with a strict one.
#[derive(Clone, Debug, Default)]
pub struct Availability {
    /// For puts.
    pub puts: [Predictions; 2],
    /// For gets.
    pub gets: [Predictions; 2],
}

impl Availability {
    pub(super) fn of(view: &View, inventory: &Inventory, client: ClientId) -> Self {
        let (cluster, mut all) = (Cluster::of(view, client), Availability::default());
        let rings: Vec<&Ring> = view.newest().rings().map(|it| &**it).collect();
        let is_in_one_range = |a: &Spoke, b: &Spoke| {
            rings.iter().all(|it| it.partition_of(a.position) == it.partition_of(b.position))
        };
        for group in inventory.spokes.chunk_by(is_in_one_range) {
            let spoke = &group[0];
            let list =
                |it: &&Ring| it.preference_of(it.partition_of(spoke.position), view.founding.n());
            let lists: Vec<PreferenceList> = rings.iter().map(list).collect();
            for (column, is_sloppy) in
                [view.settings.config.hinted_handoff, false].into_iter().enumerate()
            {
                let mode = if is_sloppy { Strictness::Sloppy } else { Strictness::Strict };
                let count = all.puts[column].0.len() + group.len();
                all.puts[column].0.resize(count, cluster.put(&lists, mode));
                // The keys of a range are in only a few states, and each needs one prediction.
                let mut known: Vec<(&Spoke, Prediction)> = Vec::new();
                for spoke in group {
                    let alike = known
                        .iter()
                        .find(|it| it.0.values == spoke.values && it.0.dots == spoke.dots);
                    let prediction = alike.map(|it| it.1).unwrap_or_else(|| {
                        let new = cluster.get(&lists[0], mode, spoke);
                        known.push((spoke, new));
                        new
                    });
                    all.gets[column].0.push(prediction);
                }
            }
        }
        all
    }
}

/// What distinguishes one coordinator from another.
#[derive(Clone, Copy, PartialEq)]
struct Coordinator {
    /// The nodes that respond to it.
    peers: Nodes,
    suspects: Nodes,
}

struct Cluster<'a> {
    view: &'a View,
    /// Every node as a coordinator.
    nodes: Vec<(NodeId, Coordinator)>,
    /// The distinct ones that the client may be sent to.
    entries: Vec<Coordinator>,
    slow: Nodes,
    /// The nodes whose disks refuse writes.
    refusing: Nodes,
}

impl<'a> Cluster<'a> {
    fn of(view: &'a View, client: ClientId) -> Self {
        let (direct, balanced) = (peers(view, client.into()), reach::entries(view, client));
        let (mut nodes, mut entries) = (Vec::new(), Vec::new());
        for (&node, state) in &view.nodes {
            let coordinator = Coordinator {
                // A quorum is of no use if the client never hears of it.
                peers: if direct.has(node) { peers(view, node.into()) } else { Nodes(0) },
                suspects: state.suspects.keys().fold(Nodes(0), |all, it| all.with(*it)),
            };
            nodes.push((node, coordinator));
            if balanced.contains(&node) && !entries.contains(&coordinator) {
                entries.push(coordinator);
            }
        }
        // A wiped node responds only if it gets the ring in time.
        let slow =
            Nodes::matching(view, &|node, it| is_delayed(it) || reach::is_fetching(view, node));
        Cluster {
            view,
            nodes,
            entries,
            slow,
            refusing: Nodes::matching(view, &|_, it| write_refusal(it).is_some()),
        }
    }

    /// The prediction over all nodes that the client may be sent to.
    fn over_entries(&self, predict: &dyn Fn(Coordinator) -> Prediction) -> Prediction {
        self.entries
            .iter()
            .map(|it| predict(*it))
            .reduce(Prediction::or)
            .unwrap_or(Prediction::Fails)
    }

    /// A coordinator's worst and best case, each with how often it can ask nodes before its deadline.
    fn cases(&self, it: Coordinator) -> [(Coordinator, u64); 2] {
        let config = &self.view.settings.config;
        let (deadline, timeout) =
            (config.deadline.as_micros(), config.answer_within.as_micros().max(1));
        [
            (
                Coordinator { peers: Nodes(it.peers.0 & !self.slow.0), ..it },
                (deadline / timeout).max(1),
            ),
            // A ping can end a false suspicion at any time.
            (
                Coordinator { suspects: Nodes(it.suspects.0 & !it.peers.0), ..it },
                deadline.div_ceil(timeout),
            ),
        ]
    }

    fn get(&self, list: &PreferenceList, strictness: Strictness, spoke: &Spoke) -> Prediction {
        let settings = &self.view.settings;
        let demand =
            Demand { needed: settings.quorum.r(), strictness, not_found: settings.not_found };
        self.over_entries(&|entry| {
            let in_any_order = |case| {
                let play = |late| play(list, demand, case, Some(spoke), late);
                spoke.lacked().map(play).fold(play(0), Prediction::or)
            };
            either(self.cases(entry), &in_any_order)
        })
    }

    /// During a membership change, a put needs W acknowledgements on each of several lists.
    fn put(&self, lists: &[PreferenceList], strictness: Strictness) -> Prediction {
        let (settings, config) = (&self.view.settings, &self.view.settings.config);
        let write = |strictness, (it, waves): (Coordinator, u64)| {
            let demand =
                Demand { needed: settings.quorum.w(), strictness, not_found: NotFound::Counts };
            let case = (Coordinator { peers: Nodes(it.peers.0 & !self.refusing.0), ..it }, waves);
            lists.iter().map(|it| play(it, demand, case, None, 0)).fold(Prediction::Works, Ord::max)
        };
        // A view does not tell whether a coordinator's hint window has ended.
        let at_worst =
            if config.max_hint_window.is_some() { Strictness::Strict } else { strictness };
        let coordinate = |it: Coordinator| {
            // Forwarding can reveal failures before the deadline begins.
            let informed = Coordinator { suspects: Nodes(!it.peers.0 | self.refusing.0), ..it };
            write(at_worst, self.cases(it)[0]).or(write(strictness, (informed, 1)))
        };
        self.over_entries(&|entry| {
            // A node outside the list forwards the put until a node in the list responds.
            let (mut suspects, mut time) = (entry.suspects, config.deadline.as_micros());
            while time <= settings.client_timeout.as_micros() {
                let replicas = lists[0].replicas(strictness, |it| suspects.has(it));
                let Some(first) = replicas.first().map(|it| it.node) else { break };
                if let Some(it) =
                    self.nodes.iter().find(|it| it.0 == first && entry.peers.has(first))
                {
                    return either([entry, it.1], &coordinate);
                }
                suspects = suspects.with(first);
                time += 2 * config.answer_within.as_micros();
            }
            coordinate(entry).or(Prediction::Fails)
        })
    }
}

/// The prediction over two cases. They are usually the same, and then played once.
fn either<T: Copy + PartialEq>([a, b]: [T; 2], predict: &dyn Fn(T) -> Prediction) -> Prediction {
    if a == b { predict(a) } else { predict(a).or(predict(b)) }
}

/// Plays a get of the key `read`, or else a put. The nodes that store the version `late` respond last;
/// if that is 0, the most useful responses come first.
fn play(
    list: &PreferenceList,
    demand: Demand,
    (Coordinator { peers, mut suspects }, waves): (Coordinator, u64),
    read: Option<&Spoke>,
    late: u32,
) -> Prediction {
    let Ok(mut round) = Round::plan(list.clone(), demand, |it| suspects.has(it)) else {
        return Prediction::Fails;
    };
    let response = |node| read.map_or((0, false), |it| it.response(node));
    let (mut missed, mut is_empty, mut wave) = (u32::MAX, true, 1);
    while round.standing() == Standing::Waiting {
        let delay = |node: &NodeId| match (response(*node), late) {
            ((lacks, is_empty), 0) => ((lacks & missed).count_ones(), is_empty),
            ((lacks, is_empty), _) => (!lacks & late, !is_empty),
        };
        if let Some(node) =
            round.silent().map(|it| it.node).filter(|it| peers.has(*it)).min_by_key(delay)
        {
            let (lacks, has_nothing) = response(node);
            _ = if has_nothing { round.answer_nothing(node) } else { round.answer(node) };
            (missed, is_empty) = (missed & lacks, is_empty && has_nothing);
            continue;
        }
        let silent: Vec<Replica> = round.silent().collect();
        suspects = silent.iter().fold(suspects, |all, it| all.with(it.node));
        let fallbacks = silent.iter().filter_map(|it| round.substitute(*it, |it| suspects.has(it)));
        if wave == waves || fallbacks.count() == 0 {
            round.wait_no_longer();
            break;
        }
        wave += 1;
    }
    match round.standing() {
        Standing::Waiting | Standing::Impossible => Prediction::Fails,
        _ if missed == 0 => Prediction::Works,
        _ if is_empty => Prediction::NotFound,
        _ => Prediction::Stale,
    }
}

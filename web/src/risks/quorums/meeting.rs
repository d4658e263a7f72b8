//! Which nodes a put and a get of one key waited for, or would wait for in the worst case.

use dynamo_analysis::account::Account;
use dynamo_analysis::replicas::{Version, rows};
use dynamo_analysis::requests::latest_request;
use dynamo_core::ring::{Replica, Role};
use dynamo_core::{Change, Key, NodeId, RequestId};
use dynamo_explain::phrases::setback_predicate;
use dynamo_lab::quorums::Staleness;
use dynamo_lab::risks::Answers;
use dynamo_sim::script::{Setting, Trigger};
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Command, Run, Time, View};
use itertools::Itertools;

/// A search for the latest put ends after this many that are unfinished.
const MOST_SEARCHED: usize = 20;

/// The nodes that one request waits for.
#[derive(Debug, PartialEq)]
pub(crate) struct Side {
    /// The request. Without one, this is the worst case.
    pub request: Option<RequestId>,
    /// The nodes that counted toward the request's quorum.
    pub nodes: Vec<NodeId>,
    /// What became of it if its client got no result, such as `timed out`.
    pub setback: Option<&'static str>,
}

/// A write quorum and a later read quorum.
#[derive(Debug, PartialEq)]
pub(crate) struct Meeting {
    /// The key's replicas, then the fallbacks that counted.
    pub nodes: Vec<Replica>,
    pub put: Side,
    pub get: Side,
}

impl Meeting {
    /// The latest put and the latest get after it, failed or not, unless the settings have changed.
    pub(crate) fn of(run: &Run, view: &View, key: &Key) -> Self {
        let (n, r, w) = view.quorum().into();
        let replicas = view.ring.preference(key, n).primaries().to_vec();
        let changed = last_change(run, view.moment.time);
        let is_current = |request: &RequestView, needed: u8| {
            request.started.needed == needed
                && request.replicas.iter().all(|it| replicas.contains(&it.place()))
        };
        let request = |id: &RequestId| view.requests.get(id).map(|it| &**it);
        let is_get = |it: &&RequestView| matches!(it.started.access, Access::Get { .. });
        // A failed request leaves neither a version nor a result by which to find it.
        let failed = latest_request(view, key).filter(|it| setback(it).is_some());
        let puts = view.minted.get(key).into_iter().flat_map(|it| it.iter().rev());
        let stored = puts.take(MOST_SEARCHED).filter_map(request).find(|it| it.ended.is_some());
        let put = failed.filter(|it| !is_get(it)).or(stored).filter(|it| is_current(it, w));
        // A get that began before the response says nothing about this put.
        let response = put.and_then(|it| it.ended.as_ref()).map(|it| it.2);
        let gets = view.clients.values().filter_map(|it| request(it.answers.get(key)?));
        let get =
            gets.max_by_key(|it| it.event).filter(|get| response.is_some_and(|it| it < get.event));
        let get = failed.filter(is_get).or(get).filter(|it| it.at >= changed && is_current(it, r));
        let put = put.filter(|it| it.at >= changed || get.is_some());

        let mut nodes = Vec::new();
        for node in &replicas {
            nodes.push(Replica { node: *node, role: Role::Primary });
        }
        let mut side = |request: &RequestView| {
            let mut counted = Vec::new();
            let account = Account::of(run.trace(), view, request.started.request);
            let all = account.as_ref().and_then(|it| Some(it.quorum(it.decisive()?)));
            for replica in all.into_iter().flatten().sorted_unstable() {
                counted.push(replica.node);
                if nodes.iter().all(|it| it.node != replica.node) {
                    nodes.push(replica);
                }
            }
            Side {
                request: Some(request.started.request),
                nodes: counted,
                setback: setback(request),
            }
        };
        let first = || replicas.iter().copied().take(w.into()).collect();
        let put =
            put.map_or_else(|| Side { request: None, nodes: first(), setback: None }, &mut side);
        let get = get.map(side).unwrap_or_else(|| {
            let (shared, others): (Vec<NodeId>, _) =
                replicas.iter().rev().partition(|it| put.has(**it));
            let nodes = others.into_iter().chain(shared).take(r.into()).collect();
            Side { request: None, nodes, setback: None }
        });
        Meeting { nodes, put, get }
    }

    /// The arithmetic, and what follows from it for these two quorums.
    pub(crate) fn verdict(&self, run: &Run, view: &View, key: &Key) -> (String, String) {
        let (n, r, w) = view.quorum().into();
        let names = |is_meant: &dyn Fn(&Replica) -> bool| {
            self.nodes.iter().filter(|it| is_meant(it)).map(|it| view.name(it.node)).join(", ")
        };
        let shared = names(&|it| self.put.has(it.node) && self.get.has(it.node));
        let fallbacks = names(&|it| it.hint().is_some());
        // The answers do not count a leaving node, which can still be a fallback.
        let answers = Answers::of(&run.script().setup, view).filter(|_| {
            view.newest().final_ring().members().len() >= view.newest().ring.members().len()
        });
        let is_certain = answers.is_some_and(|it| it.quorums.staleness() == Staleness::Never);
        let has_happened = self.get.request.is_some();
        let mut holders = rows(view, key);
        holders.retain(|row| row.versions.iter().any(|it| Some(it.put) == self.put.request));
        let is_stored = !holders.is_empty();
        let readers_with_put =
            names(&|it| self.get.has(it.node) && holders.iter().any(|row| row.node == it.node));
        let rest = match (r + w > n, shared.is_empty()) {
            _ if let Some(setback) = self.get.setback => {
                format!(" but the get {setback}, so it returned nothing.")
            }
            _ if let Some(setback) = self.put.setback => {
                format!(" but the put {setback}{}", self.remains(view, key))
            }
            (_, false) if self.has_missed(view, key) => {
                let has_others = self.get.nodes.iter().any(|it| !self.put.has(*it));
                let others =
                    if has_others { " The others did not have it when they replied." } else { "" };
                let fate = if is_stored { "was no longer there" } else { "is on no disk" };
                format!(" and the two met in {shared}, but the write {fate}.{others}")
            }
            (false, false) => {
                format!(" so the get can miss the put. This time the two met in {shared}.")
            }
            // The drawing has the disks as they are now, which may be after read repair.
            (false, true) if self.has_missed(view, key) && !readers_with_put.is_empty() => {
                format!(" so the get can miss the put. It reached {readers_with_put} too late.")
            }
            (false, true) => " so the get can miss the put.".into(),
            (true, true) if fallbacks.is_empty() => " but these two have no node in common.".into(),
            (true, true) => {
                let verb = if has_happened { "did not" } else { "need not" };
                format!(" but only on paper: with {fallbacks} standing in, the two {verb} meet.")
            }
            (true, false) if has_happened => format!(" and the two met in {shared}."),
            (true, false) if is_certain => " so the two always meet.".into(),
            (true, false) => " so put and get meet, unless fallbacks count.".into(),
        };
        (format!("{w} + {r} {} {n},", if r + w > n { '>' } else { '≤' }), rest)
    }

    /// Where a put is now that its client has no acknowledgement for.
    fn remains(&self, view: &View, key: &Key) -> &'static str {
        let rows = rows(view, key);
        let is_put = |version: &Version| Some(version.put) == self.put.request;
        let has_replica = |node: &&NodeId| {
            let mut versions =
                rows.iter().filter(|row| row.node == **node).flat_map(|row| &row.versions);
            versions.any(|version| is_put(version) && version.hint_for.is_none())
        };
        let primaries = view.primaries(key);
        match primaries.len() - primaries.iter().filter(has_replica).count() {
            _ if !rows.iter().flat_map(|row| &row.versions).any(is_put) => ", and no disk has it.",
            0 => ". It was not rolled back, and every replica has it now.",
            lacking if lacking < view.quorum().r().into() => {
                ". It was not rolled back, and any R replicas include one that has it."
            }
            _ => ". It is not rolled back, so a get may or may not see it.",
        }
    }

    /// Whether the get returned neither the put nor a later version.
    fn has_missed(&self, view: &View, key: &Key) -> bool {
        let ended = self.get.request.and_then(|it| view.requests.get(&it)?.ended.as_ref());
        let Some((_, Ended::Found { siblings }, _)) = ended else { return false };
        let puts = view.minted.get(key).into_iter().flat_map(|it| it.iter());
        let mut since = puts.skip_while(|it| Some(**it) != self.put.request);
        !since.any(|put| siblings.iter().any(|it| it.request == *put))
    }
}

impl Side {
    pub(crate) fn has(&self, node: NodeId) -> bool {
        self.nodes.contains(&node)
    }
}

fn setback(request: &RequestView) -> Option<&'static str> {
    setback_predicate(&request.ended.as_ref()?.1)
}

/// When N, R, W or the kind of quorum last changed.
fn last_change(run: &Run, now: Time) -> Time {
    let changes =
        run.script().lines.iter().filter_map(|line| match (&line.trigger, &line.command) {
            (
                Trigger::At(at),
                Command::Set(Setting::R(_) | Setting::W(_) | Setting::Mode(_))
                | Command::Membership { change: Change::Replicas(_), .. },
            ) => Some(at.time),
            _ => None,
        });
    changes.filter(|at| *at <= now).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use dynamo_lab::risks::{Risk, demonstrate};
    use dynamo_sim::Moment;

    use super::*;

    fn run(setup: &str, commands: &str) -> Run {
        let setup = format!("positions=even latency=constant-4ms {setup}");
        let text = format!("dynamo 1\nsetup {setup}\n{}\n", commands.replace("; ", "\n"));
        Run::new(text.parse().unwrap())
    }

    /// The put's nodes and the get's, in brackets if they are the worst case, and the verdict.
    fn told(run: &Run, at: Moment) -> String {
        let (view, key) = (run.view_at(at), Key::new("basket").unwrap());
        let meeting = Meeting::of(run, &view, &key);
        let [put, get] = [&meeting.put, &meeting.get].map(|side| {
            let nodes = side.nodes.iter().sorted().join(" ");
            if side.request.is_some() { nodes } else { format!("({nodes})") }
        });
        let (sum, rest) = meeting.verdict(run, &view, &key);
        format!("{put} | {get} | {sum}{rest}")
    }

    #[test]
    fn requests_replace_the_worst_case_until_a_setting_changes() {
        let run = run(
            "mode=strict",
            "at 1s crash n2; at 2s c1 put basket milk via n1; at 3s c2 get basket via n3; \
             at 4s c1 put basket tea via n1; at 5s set r=1",
        );
        let at = |seconds: u64| told(&run, Moment::at(Time(seconds * 1_000_000 + 500_000)));
        assert_eq!(at(1), "(n1 n2) | (n2 n3) | 2 + 2 > 3, so the two always meet.");
        assert_eq!(at(2), "n1 n3 | (n2 n3) | 2 + 2 > 3, so the two always meet.");
        assert_eq!(at(3), "n1 n3 | n1 n3 | 2 + 2 > 3, and the two met in n1, n3.");
        assert_eq!(at(4), at(2), "the get came before this put");
        assert_eq!(at(5), "(n1 n2) | (n3) | 2 + 1 ≤ 3, so the get can miss the put.");
    }

    #[test]
    fn a_put_that_timed_out_is_described_as_it_is_now() {
        let run = run(
            "mode=strict exchange-every=never",
            "at 1s crash n2; at 1s crash n3; at 2s c1 put basket milk via n1; at 4s restart n2; \
             at 5s repair n2; at 8s restart n3; at 9s repair n3; at 12s crash n5",
        );
        let at = |seconds: u64| told(&run, Moment::at(Time(seconds * 1_000_000)));
        for (seconds, now) in [(3, "may or may not"), (7, "any R replicas"), (11, "every replica")]
        {
            assert!(at(seconds).contains("the put timed out."), "{}", at(seconds));
            assert!(at(seconds).contains(now), "{}", at(seconds));
        }
    }

    #[test]
    fn each_kind_of_stale_read_is_drawn_with_its_cause() {
        let values = ["one", "two"].map(|it| dynamo_core::Value::new(it).unwrap());
        for (setup, expected) in [
            ("r=1 w=1", "n1 | n3 | 1 + 1 ≤ 3, so the get can miss the put."),
            (
                "r=2 w=2",
                "n1 n4 | n2 n3 | 2 + 2 > 3, but only on paper: with n4 standing in, the two did \
                 not meet.",
            ),
            (
                "r=3 w=3",
                "n1 n4 n5 | n2 n3 n4 | 3 + 3 > 3, and the two met in n4, but the write was no \
                 longer there. The others did not have it when they replied.",
            ),
        ] {
            let (mut run, key) = (run(setup, ""), Key::new("basket").unwrap());
            let shown =
                demonstrate(&run, Moment::default(), Risk::StaleRead, &key, &values).unwrap();
            for (at, command) in shown.commands {
                run = run.with_act(at, command);
            }
            assert_eq!(told(&run, shown.end), expected);
        }
    }
}

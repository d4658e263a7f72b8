//! At the end of each step of a random run, what the caption states is true of the state, and the
//! nodes and messages that it names are drawn.

use std::collections::BTreeSet;

use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_core::{Endpoint, Key, NodeId, Versions};
use dynamo_explain::phrases::Names;
use dynamo_explain::steps::RunStep;
use dynamo_scene::shape::Item;
use dynamo_session::session::{Navigate, Select, Session, Transport};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::tour::examples::RUNS;
use dynamo_sim::View;
use dynamo_sim::hold::is_held;
use dynamo_sim::trace::{Access, Ended};

use crate::integration::driver::runs;

const SEEDS: u64 = 12;

/// The end of a step, as a viewer has it.
struct Still<'a> {
    step: &'a RunStep,
    view: &'a View,
    items: &'a [Item],
    session: &'a Session,
    text: &'a str,
}

impl Still<'_> {
    fn words(&self) -> impl Iterator<Item = &str> {
        let quoted = self.text.split('“').next().unwrap_or_default();
        quoted.split([' ', ',', '.', ':', '’', '\''])
    }

    /// The nodes that the caption names, in order.
    fn nodes(&self) -> Vec<NodeId> {
        let named = |word| self.view.nodes.keys().copied().find(|it| self.view.name(*it) == word);
        self.words().filter_map(named).collect()
    }

    fn key(&self) -> &Key {
        self.step.key.as_ref().expect("a key")
    }

    /// The versions that the caption names.
    fn versions(&self) -> BTreeSet<String> {
        let is_letter =
            |it: &&str| (1..3).contains(&it.len()) && it.bytes().all(|it| it.is_ascii_uppercase());
        let is_label = |word: &str| self.view.requests.labels().iter().any(|(_, it)| it == word);
        let is_version = |word: &&str| is_letter(word) && *word != "W" || is_label(word);
        self.words().filter(is_version).map(String::from).collect()
    }

    fn names(&self, versions: &Versions) -> BTreeSet<String> {
        let all = &self.view.minted[self.key()];
        let number = |put| all.iter().position(|it| *it == put).expect("a stored put");
        versions
            .siblings()
            .map(|(_, it)| Names::of(self.view).version(it.request, number(it.request)))
            .collect()
    }

    fn stored(&self, node: NodeId) -> BTreeSet<String> {
        self.view.nodes[&node].replica(self.key()).map(|it| self.names(it)).unwrap_or_default()
    }

    /// Whether the line of a message from one node to another is drawn.
    fn has_line(&self, from: Endpoint, to: Endpoint) -> bool {
        let run = self.session.document.run.get();
        self.items.iter().any(|item| {
            let id = item.id.strip_prefix("path.").or(item.id.strip_prefix("way."));
            let sent =
                id.and_then(|it| run.trace().message(dynamo_sim::trace::EventId(it.parse().ok()?)));
            sent.is_some_and(|(name, _)| (name.from, name.to) == (from, to))
        })
    }

    /// Whether the step's request has only held messages in flight to or from a node.
    fn is_held(&self, node: NodeId) -> bool {
        let own = self.view.flights.values().filter(|it| {
            [it.name.from, it.name.to].contains(&node.into())
                && self.step.requests.iter().any(|request| it.name.subject == (*request).into())
        });
        own.map(|it| is_held(it.due)).min() == Some(true)
    }

    fn ended(&self) -> &Ended {
        &self
            .view
            .requests
            .get(&self.step.requests[0])
            .unwrap()
            .ended
            .as_ref()
            .expect("a response")
            .1
    }

    /// The step's put has succeeded, and its context had none of the versions that a text names.
    fn check_conflict(&self, text: &str) {
        let put =
            self.step.requests.last().and_then(|put| self.view.requests.get(put)).expect("a put");
        let Access::Put { replaces, .. } = &put.started.access else { panic!("a get") };
        assert!(matches!(put.ended, Some((_, Ended::Stored, _))));
        let named = Still { text, ..*self }.versions();
        for (number, other) in self.view.minted[&put.started.key].iter().enumerate() {
            let is_covered = replaces.contains(other) || *other == put.started.request;
            assert!(!is_covered || !named.contains(&Names::of(self.view).version(*other, number)));
        }
    }

    /// Checks the caption, and returns which kind of statement it is.
    fn check(&self) -> Option<&'static str> {
        if let Some((before, others)) = self.text.split_once(" conflicts with ") {
            self.check_conflict(others);
            if let Some((text, _)) = before.rsplit_once(". ") {
                return Still { text, ..*self }.check();
            }
        }
        let (view, text, nodes) = (self.view, self.text, self.nodes());
        for node in &nodes {
            assert!(
                self.items.iter().any(|it| it.id == format!("node.{node}")),
                "{node} has no tile"
            );
        }
        let is_up = |node: &NodeId| view.nodes[node].is_up();
        let has = |part: &str| text.contains(part);
        assert!(
            !has(" was late") && !has(" was slow,") || !self.is_held(nodes[0]),
            "its message is held"
        );
        Some(if has(" times out: ") || has(" not confirmed: ") || has(" fails: ") {
            // `statements.rs` judges the reason.
            assert!(matches!(self.ended(), Ended::Failed(_) | Ended::Unknown(_)));
            "failure"
        } else if has(" crashes.") || has(" crash.") || has(" crashes during") {
            assert!(!nodes.iter().any(is_up));
            "crash"
        } else if has(" starts.") || has(" start.") {
            assert!(nodes.iter().all(is_up));
            "start"
        } else if has("as a hint for") {
            let [.., fallback, owner] = nodes[..] else { panic!("no fallback") };
            let mut hints = view.nodes[&fallback].hints();
            let (.., hint) = hints.find(|it| (it.0, it.1) == (owner, self.key())).expect("a hint");
            assert!(has("versions as") || self.names(hint) == self.versions());
            "hint"
        } else if has("Handoff complete") {
            assert!(has("versions,") || self.stored(nodes[0]) == self.versions());
            assert!(view.nodes[&nodes[1]].hints().all(|it| (it.0, it.1) != (nodes[0], self.key())));
            assert!(self.has_line(nodes[1].into(), nodes[0].into()), "the handoff is not drawn");
            "handoff"
        } else if has("reply was stale") {
            let library = Endpoint::Client(self.step.requests[0].client);
            let (stale, by) = (nodes[0].into(), nodes.get(1).map_or(library, |it| (*it).into()));
            assert!(self.has_line(stale, by), "the reply is not drawn");
            assert!(self.has_line(by, stale), "the repair is not drawn");
            "read repair"
        } else if has("Anti-entropy synchronized") {
            assert!(!self.stored(nodes[0]).is_empty() && !self.stored(nodes[1]).is_empty());
            "anti-entropy"
        } else if has("counted toward W") {
            let is_fallback = |node: &&NodeId| {
                !view.primaries(self.key()).contains(node) || !view.newest().history.is_empty()
            };
            // Many are only counted.
            let answered = &view.requests.get(&self.step.requests[0]).expect("a put").answered;
            assert!(match self.words().find_map(|word| word.parse::<usize>().ok()) {
                Some(count) => count <= answered.iter().filter(is_fallback).count(),
                None => is_fallback(&&nodes[0]),
            });
            assert_eq!(*self.ended(), Ended::Stored);
            "fallback"
        } else if has("succeeded: ") {
            assert_eq!(*self.ended(), Ended::Stored);
            "put"
        } else if has(" gets succeeded") || has(" gets did not succeed") {
            let ended = self.step.requests.iter().map(|it| &view.requests.get(it).unwrap().ended);
            let found = ended.filter(|it| matches!(it, Some((_, Ended::Found { .. }, _)))).count();
            let count = if has("did not") { self.step.requests.len() - found } else { found };
            assert!(text.starts_with(&format!("{count} ")));
            "get"
        } else if has(" gets ") {
            let Ended::Found { siblings } = self.ended() else { panic!("no result") };
            let all = view.minted.get(self.key()).map(|it| it.to_vec()).unwrap_or_default();
            let name =
                |put| Names::of(view).version(put, all.iter().position(|it| *it == put).unwrap());
            let found: BTreeSet<_> = siblings.iter().map(|it| name(it.request)).collect();
            let missed = usize::from(has(" misses "));
            assert!(
                has(" versions")
                    || found.is_subset(&self.versions())
                        && self.versions().len() == found.len() + missed
            );
            "get"
        } else if has("Every node now uses") {
            assert!(
                view.ring.members().iter().all(|it| view.membership(it.node).age() == view.age)
            );
            "ring"
        } else if has("network is healed") {
            assert!(view.links.cuts.is_empty());
            "heal"
        } else {
            return None;
        })
    }
}

/// Checks the end of every step, and returns the kinds of statement that occurred.
pub fn check_steps(session: &Session, name: &str) -> BTreeSet<&'static str> {
    let (session, mut kinds) = (session.reduce(Select::Mode(Mode::Key)), BTreeSet::new());
    let run = session.document.run.clone();
    let steps = run.index().steps.all();
    assert!(steps.is_sorted_by_key(|it| it.end), "{name}");
    for (index, step) in steps.iter().enumerate() {
        if steps.get(index + 1).is_some_and(|it| it.end == step.end) {
            continue;
        }
        let session = &session.reduce(Transport::GoTo(index));
        let mut sight = RingData::of(session, session.playhead());
        sight.pick = sight.overlapped().map(Pick::Request);
        let caption = run.caption(&sight.view, None);
        let caption = caption.unwrap_or_else(|| panic!("{name}: no caption for {step:?}"));
        assert!(!step.label.is_empty() && step.start <= step.end, "{name}: {step:?}");
        if caption.is_narrated || caption.id != step.record {
            continue;
        }
        let (view, items, text) = (&sight.view, &sight.items(Frame::default()), &caption.text);
        let still = Still { step, view, items, session, text };
        let checked = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| still.check()));
        let script = run.get().script().to_string();
        kinds.extend(
            checked.unwrap_or_else(|_| panic!("{name}, at {}: {text}\n{script}", view.moment)),
        );
    }
    kinds
}

/// Checks the known cases, the scripts of a sweep and the examples. Together with `kinds`, they must
/// make every kind of statement.
pub fn check_scripts(mut kinds: BTreeSet<&str>) {
    for (name, script) in runs::all(SEEDS) {
        kinds.extend(check_steps(
            &Session::default().reduce(Navigate::Open(Box::new(script.into()))),
            &name,
        ));
    }
    // Versions are numbered where nodes have letters.
    for example in RUNS.iter().filter(|it| !it.script().contains("names=")) {
        let opened =
            Session::default().reduce(Navigate::Open(Box::new(example.script().parse().unwrap())));
        kinds.extend(check_steps(&opened, example.name));
    }
    assert_eq!(kinds.len(), 12, "{kinds:?}");
}

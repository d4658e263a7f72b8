//! A request's outcome in words, at the length of a caption and in full.

use dynamo_check::audit::{Anomaly, Flag};
use dynamo_core::{NodeId, RequestId, Sibling};
use dynamo_sim::english;
use dynamo_sim::trace::{Access, Ended, Started};

use super::{Clause, Report, setbacks};
use crate::claims::Words;
use crate::phrases::{Names, ended_after, listed};
use crate::steps::explanation::delay::Delay;
use crate::steps::naming::{Naming, Style};
use crate::steps::narrator::{nodes, quoted};

impl Report<'_> {
    /// The result with the clauses that fit, unless the state adds nothing to the response.
    pub(in crate::steps) fn caption(&self) -> Option<String> {
        match &self.ended {
            Ended::Found { siblings } => self.found(siblings),
            Ended::Stored => {
                let clauses = self.clauses();
                // Only these two are short enough to be read together.
                let fitting = match clauses[..] {
                    [Clause::Conflicts(_), Clause::Fallbacks(_), ..] => 2,
                    _ => 1,
                };
                Some(self.stored(clauses.get(..fitting)?))
            }
            ended => setbacks::failure(self.trace, self.naming.view, &self.account, ended),
        }
    }

    /// The request and its result with all clauses, for a reader who has no picture.
    pub(crate) fn in_full(&self) -> String {
        let Started { request, needed, .. } = self.account.started;
        let result = || {
            self.caption()
                .unwrap_or_else(|| ended_after(&self.ended, None, Names::of(self.naming.view)))
        };
        let (client, responders) = (request.client, self.responders());
        match self.ended {
            Ended::Stored => format!(
                "{client} writes {}. {}{}",
                self.others(&[request]),
                self.stored(&self.clauses()),
                self.wait().unwrap_or_default()
            ),
            _ if !self.account.is_get() => {
                format!("{client} tries to write {}. {}", self.others(&[request]), result())
            }
            _ if responders.is_empty() => result(),
            _ => format!("{} {} responded (R = {needed}).", result(), self.all_nodes(&responders)),
        }
    }

    /// A further sentence for a put that has waited for a slow or paused node.
    fn wait(&self) -> Option<String> {
        let delay = Delay::of(self.trace, self.naming.view, &self.account)?;
        if delay.awaited.is_empty() {
            return None;
        }
        Some(format!(" {}, so {}.", delay.cause_sentence()?, delay.effect()))
    }

    /// The clause about the versions that a successful put had not seen.
    pub(in crate::steps) fn conflict(&self) -> Option<String> {
        self.rivals()
            .first()
            .filter(|_| self.ended == Ended::Stored)
            .map(|clause| self.clause(clause))
    }

    fn stored(&self, clauses: &[Clause]) -> String {
        let is_delete = matches!(self.account.started.access, Access::Put { value: None, .. });
        let mut text = String::from(if is_delete { "Delete succeeded" } else { "Put succeeded" });
        for (index, clause) in clauses.iter().enumerate() {
            let words = self.clause(clause);
            text += &match (index, clause) {
                (0, Clause::Discarded(_) | Clause::Overwrites(_) | Clause::Conflicts(_)) => {
                    format!(", but {words}.")
                }
                (0, Clause::Unhinted(_)) => format!(". {words}"),
                (0, _) => format!(": {words}."),
                (_, Clause::Unhinted(_)) => format!(" {words}"),
                // The name of a node keeps its case.
                (_, Clause::Quorum(nodes)) if !nodes.is_empty() => format!(" {words}."),
                _ => format!(" {}.", english::capitalized(&words)),
            };
        }
        text
    }

    fn clause(&self, clause: &Clause) -> String {
        let (view, Started { request, key, needed, .. }) =
            (self.naming.view, &self.account.started);
        let own = Naming { style: Style::Tombstones, ..self.naming }.name(key, &[*request]);
        let (client, has_room) = (request.client, self.naming.style == Style::Values);
        match clause {
            Clause::Discarded(loser) => {
                format!("last write wins discarded {}", self.naming.name(key, &[*loser]))
            }
            Clause::Overwrites(puts) => {
                format!("{own} overwrites {} unread: its plain clock is higher", self.others(puts))
            }
            Clause::Conflicts(puts) => format!("{own} conflicts with {}", self.others(puts)),
            Clause::Merges { siblings, primaries } => {
                let places = match view.primaries(key).len() {
                    all if all == *primaries => "every replica".into(),
                    all => format!("{primaries} of {all} replicas"),
                };
                format!("{own} replaces {} on {places}", self.others(siblings))
            }
            Clause::Follows(put) => {
                format!("{own} replaces {}, which was in {client}’s context", self.others(&[*put]))
            }
            Clause::Fallbacks(all) => match (all.len(), nodes(Names::of(view), all)) {
                (1, name) => format!("fallback {name} counted toward W"),
                (2 | 3, names) => format!("fallbacks {names} counted toward W"),
                (count, _) => format!("{count} fallbacks counted toward W"),
            },
            Clause::Unhinted(unhinted) => {
                Words::of(&self.account, view).unhinted(unhinted).unwrap_or_default()
            }
            Clause::Quorum(nodes) if has_room && !nodes.is_empty() => {
                let rings = match self.account.success().map_or(1, |attempt| attempt.rings()) {
                    ..=1 => String::new(),
                    count => format!(" on each of {count} rings"),
                };
                format!("{} acknowledged {own} (W = {needed}{rings})", self.all_nodes(nodes))
            }
            Clause::Quorum(_) => "write quorum reached".into(),
            Clause::Replaces(puts) => format!("{own} replaces {}", self.others(puts)),
        }
    }

    fn found(&self, siblings: &[Sibling]) -> Option<String> {
        let Started { request, key, .. } = &self.account.started;
        let puts: Vec<RequestId> = siblings.iter().map(|sibling| sibling.request).collect();
        let (client, found) = (request.client, self.naming.name(key, &puts));
        let gets = format!("{client} gets {found}");
        Some(match siblings {
            _ if let Some(flag) = self.flag() => self.wrong(&gets, &puts, flag),
            [] => format!("{client} finds no value on the replicas that responded."),
            [_] if let Some(delay) =
                setbacks::delay(self.trace, self.naming.view, &self.account) =>
            {
                gets + &delay
            }
            [_] if self.naming.style == Style::Values => gets + ".",
            [only] if Names::of(self.naming.view).label(only.request) == Some(only.text()?) => {
                gets + "."
            }
            [only] => format!("{gets}{}.", quoted(",", only.text()?)),
            _ if puts.iter().all(|put| *put == puts[0]) => {
                format!("{client} gets duplicates of {found}, which several nodes coordinated.")
            }
            _ => format!("{gets}: siblings, written concurrently."),
        })
    }

    /// Completes what a client `gets` with what is wrong about it.
    fn wrong(&self, gets: &str, found: &[RequestId], flag: &Flag) -> String {
        let missed = match found {
            [] => self.naming.name(&flag.key, &[flag.write]),
            _ => self.others(&[flag.write]),
        };
        match flag.anomaly {
            Anomaly::Resurrected(value) if found.iter().any(|put| *put != value) => {
                format!("{gets}, although {} had been deleted.", self.others(&[value]))
            }
            Anomaly::Resurrected(_) => format!("{gets}, which had been deleted."),
            Anomaly::WentBack => format!("{gets} and misses {missed}, which was read before."),
            _ if flag.is_stale => format!("Stale read: {gets} and misses {missed}."),
            _ => format!("{gets} and misses {missed}."),
        }
    }

    /// Versions in a sentence that has already made their key clear.
    fn others(&self, puts: &[RequestId]) -> String {
        Naming { focus: None, ..self.naming }.name(&self.account.started.key, puts)
    }

    fn all_nodes(&self, nodes: &[NodeId]) -> String {
        let mut nodes = nodes.to_vec();
        nodes.sort_unstable();
        let names = nodes.into_iter().map(|node| self.naming.view.name(node));
        listed(&names.collect::<Vec<_>>())
    }
}

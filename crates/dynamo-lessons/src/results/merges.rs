//! `result complete-merge`: a merge that keeps what the solution's last put kept.

use dynamo_core::{Key, RequestId};
use dynamo_sim::script::{OperationCommand, OperationKind};
use dynamo_sim::trace::{Access, Ended, EventId};
use dynamo_sim::{Command, TraceEvent};

use super::Span;
use super::kinds::{Found, of_request};
use super::replicas::merged;
use crate::kept::Conflict;
use crate::request::Request;

/// A removal is recognized within this many earlier versions of a sibling.
const MOST_ANCESTORS: usize = 8;

impl<'a> Span<'a> {
    /// The successful merges and the puts that correct them, each with what is wrong with it.
    pub(super) fn merges(&self) -> Vec<(Found, Option<String>)> {
        let puts = self.solution.iter().filter_map(|line| match &line.command {
            Command::Operation(OperationCommand {
                key,
                kind: OperationKind::Put { value, .. },
                ..
            }) => Some((key, value.as_ref()?.as_str())),
            _ => None,
        });
        let puts: Vec<(&Key, &str)> = puts.collect();
        let Some(&(key, model)) = puts.last() else { return Vec::new() };
        let stored = merged(&self.run.view_at(self.from), key);
        let mut known: Vec<&str> = stored.siblings().filter_map(|it| it.1.text()).collect();
        known.extend(puts.iter().map(|it| it.1));
        // The first siblings count even if the student overwrites one before merging.
        let mut siblings: Vec<RequestId> = stored.siblings().map(|it| it.1.request).collect();
        if siblings.len() < 2 {
            siblings.clear();
        }
        let (mut merges, mut found) = (Vec::new(), Vec::new());
        for (id, record) in self.records() {
            let TraceEvent::OperationEnded { request, ended: Ended::Stored } = record.event else {
                continue;
            };
            let Some((value, replaces)) = self.put(id, request, key) else { continue };
            if replaces.iter().any(|it| *it != replaces[0]) {
                siblings.retain(|it| !replaces.contains(it));
                siblings.extend(replaces);
            } else if !replaces.iter().any(|it| merges.contains(it)) {
                continue;
            }
            merges.push(request);
            let siblings = siblings.iter().filter_map(|it| self.lineage(id, *it, key)).collect();
            let flaw = Conflict { model, siblings, known: known.clone() }.flaw(value);
            found.push((Found::at(id, of_request(request, key)), flaw));
        }
        found
    }

    /// The value of an earlier put of a key, and the versions that it replaced.
    fn put(
        &self,
        before: EventId,
        put: RequestId,
        key: &Key,
    ) -> Option<(&'a str, &'a [RequestId])> {
        let started = Request::before(self.run.trace(), before, &|it| it == put)?.started;
        let Access::Put { value, replaces, .. } = &started.access else { return None };
        (started.key == *key).then_some((value.as_ref()?.as_str(), replaces))
    }

    /// The value of a put, and those of its ancestors.
    fn lineage(
        &self,
        before: EventId,
        put: RequestId,
        key: &Key,
    ) -> Option<(&'a str, Vec<&'a str>)> {
        let (value, parents) = self.put(before, put, key)?;
        let (mut open, mut ancestors) = (parents.to_vec(), Vec::new());
        while let Some(next) = open.pop().filter(|_| ancestors.len() < MOST_ANCESTORS) {
            if let Some((value, parents)) = self.put(before, next, key) {
                ancestors.push(value);
                open.extend(parents);
            }
        }
        Some((value, ancestors))
    }
}

//! Finds the results of a kind in a trace.

use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{Ended, EventId};

use super::kinds::{Fields, Found, Kind, Source, of_request};
use super::{Span, commands};
use crate::request::Request;

impl Span<'_> {
    /// All results of a kind, in order. A state is that of one key, or else of all.
    pub(super) fn find(&self, kind: &Kind, key: Option<&str>) -> Vec<Found> {
        let mut found = Vec::new();
        let mut add = |event: EventId, fields| {
            if self.records.contains(&(event.0 as usize)) {
                found.push(Found::at(event, fields));
            }
        };
        match kind.source {
            Source::Flag(test) => {
                for flag in self.audit().flags().iter().filter(|it| test(it)) {
                    add(flag.event, of_request(flag.request, &flag.key));
                }
            }
            Source::UpToDate => return self.up_to_date(key),
            Source::InEffect => return self.commands(),
            Source::CompleteMerge => {
                return self
                    .merges()
                    .into_iter()
                    .filter(|it| it.1.is_none())
                    .map(|it| it.0)
                    .collect();
            }
            Source::Discard => {
                for discard in self.audit().discards(self.records.end) {
                    add(discard.event, of_request(discard.write, &discard.key));
                }
            }
            _ => {
                for (id, record) in self.records() {
                    if let Some(fields) = self.fields_of(&kind.source, id, &record.event) {
                        add(id, fields);
                    }
                }
            }
        }
        found
    }

    /// The commands other than requests, each until a later one undoes it.
    fn commands(&self) -> Vec<Found> {
        let mut found: Vec<Found> = Vec::new();
        for (id, _) in self.records() {
            let Some(command) = self.command(id).filter(|it| it.request().is_none()) else {
                continue;
            };
            for earlier in found.iter_mut().filter(|it| it.end.is_none()) {
                let is_undone =
                    self.command(earlier.event).is_some_and(|it| commands::undoes(command, it));
                earlier.end = is_undone.then_some(id);
            }
            found.push(Found::at(
                id,
                vec![("node", commands::place(command, &self.run.script().setup))],
            ));
        }
        found
    }

    fn fields_of(&self, source: &Source, id: EventId, event: &TraceEvent) -> Option<Fields> {
        let (request, ended) = match (source, event) {
            (Source::Fact(fields), TraceEvent::Noted { node, fact }) => return fields(*node, fact),
            (Source::Command(test), TraceEvent::CommandApplied { command, .. }) => {
                return test(command).then(Vec::new);
            }
            (Source::Fact(_) | Source::Command(_), _) => return None,
            (_, TraceEvent::OperationEnded { request, ended }) => (*request, ended),
            _ => return None,
        };
        let started = Request::before(self.run.trace(), id, &|it| it == request)?.started;
        let mut fields = of_request(request, &started.key);
        let holds = match (source, ended) {
            (Source::Response(test), _) => test(&started.access, ended),
            (Source::Conflict, _) => !self.audit().concurrent(request).is_empty(),
            (Source::FreshRead, Ended::Found { .. }) => {
                self.audit().flag(request, id.0 as usize + 1).is_none()
            }
            (Source::Siblings, Ended::Found { siblings }) => {
                fields.push(("count", siblings.len().to_string()));
                siblings.len() > 1
            }
            _ => false,
        };
        holds.then_some(fields)
    }
}

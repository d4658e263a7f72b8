//! The step of a put in a story: its version, the nodes that store it, and its outcome.

use dynamo_analysis::account::Account;
use dynamo_analysis::quorums::Counted;
use dynamo_core::RequestId;
use dynamo_core::ring::Replica;
use dynamo_sim::Moment;
use dynamo_sim::trace::{Ended, EventId};

use super::{Author, holders, puts_in};
use crate::phrases::setback_predicate;
use crate::steps::counted_fallbacks;
use crate::steps::remarks::zero_timestamp_line;
use crate::walkthrough::{WhyLine, WhyStep, Writer};

impl Author<'_> {
    /// Its picture comes before `limit`, so the put may not have ended in it.
    pub(super) fn put(&self, put: RequestId, birth: EventId, limit: Moment) -> Option<WhyStep> {
        let account = &Account::of(self.run.trace(), self.view, put)?;
        let mut writer = Writer::new(self.run.trace(), self.view, self.audit, account);
        // The decisive attempt may have stored nothing, while an earlier one has.
        if writer.birth(put).is_none() {
            writer.chips.own = None;
        }
        let moment = self.moment_of_put(&writer, birth, limit);
        let is_over = writer.result().is_some_and(|result| self.moment(result) <= moment);
        let quorum = account.success().map(|attempt| account.quorum(attempt)).unwrap_or_default();

        let name = self.name(put);
        let verb = if writer.verb() == "delete" { "writes" } else { "puts" };
        let mut step = self.step(format!("{} {verb} {name}", put.client), birth);
        step.lines.push(self.copies(&writer, moment, if is_over { &quorum } else { &[] }));
        step.lines.extend(zero_timestamp_line(self.view, put).as_deref().map(WhyLine::text));
        step.lines.push(self.outcome(&writer, &quorum, is_over));
        // Which versions a client had seen matters where two puts meet.
        if self.found.len() > 1 && !writer.has_timestamps() {
            match writer.context() {
                [] => step.say("It had no context", &[]),
                seen => step.say("Its context was {}", &[writer.clocks(seen)]),
            }
        }

        step.request = Some(put);
        step.picture.request = Some(put);
        step.picture.moment = Some(moment);
        if is_over && !quorum.is_empty() {
            let nodes = Vec::from_iter(quorum.iter().map(|replica| replica.node));
            step.picture.caption = Some(format!("{} acknowledged {name}.", self.names(&nodes)));
            let needed = account.started.needed;
            step.picture.quorums.write = Some(Counted { request: put, needed, nodes });
        }
        Some(step)
    }

    /// The latest of its disk writes and its result before `limit`. A hint can follow the result.
    fn moment_of_put(&self, writer: &Writer<'_>, birth: EventId, limit: Moment) -> Moment {
        let mut records = Vec::from_iter(writer.result());
        if let Some(attempt) = writer.attempt {
            let nodes = attempt.contacts.iter().map(|contact| contact.replica.node);
            records.extend(nodes.filter_map(|node| writer.account.stored(attempt, node)));
        }
        let moments = records.into_iter().map(|id| self.moment(id));
        moments.filter(|moment| *moment < limit).fold(self.moment(birth), Moment::max)
    }

    /// The version with its clock, and the nodes that store it at a moment.
    fn copies(&self, writer: &Writer<'_>, moment: Moment, quorum: &[Replica]) -> WhyLine {
        let started = &writer.account.started;
        let put = started.request;
        let mut nodes = WhyLine::default();
        for (node, owner) in holders(&self.run.view_at(moment), &started.key, put) {
            let has_counted = quorum.iter().any(|replica| replica.node == node);
            nodes.push(self.node(node, owner, if has_counted { " ✓" } else { "" }));
        }
        let version = writer.clocks(&[put]);
        match writer.birth(put) {
            _ if !nodes.is_empty() => WhyLine::of("{} on {}", &[version, nodes]),
            Some(birth) if birth.versions.overrules(put) => {
                WhyLine::of("{} loses to {}", &[version, writer.clocks(&puts_in(birth.versions))])
            }
            _ => WhyLine::of("{} is on no disk", &[version]),
        }
    }

    fn outcome(&self, writer: &Writer<'_>, quorum: &[Replica], is_over: bool) -> WhyLine {
        let needed = writer.account.started.needed;
        let fallbacks = counted_fallbacks(writer.account).len();
        let text = match &writer.account.ended {
            None => "It is still in flight".into(),
            Some((_, Ended::Stored)) if !is_over && !quorum.is_empty() => {
                let mut line =
                    WhyLine::text(&format!("It is later acknowledged with W = {needed}, by"));
                quorum.iter().for_each(|it| line.push(self.node(it.node, it.hint(), "")));
                return line;
            }
            Some((_, Ended::Stored)) => match fallbacks {
                0 => format!("It is acknowledged with W = {needed}"),
                1 => format!("A fallback counts toward W = {needed}"),
                _ => format!("Fallbacks count toward W = {needed}"),
            },
            Some((_, ended)) => {
                let setback = setback_predicate(ended).unwrap_or_default();
                format!("It {setback}, but is not rolled back")
            }
        };
        WhyLine::text(&text)
    }
}

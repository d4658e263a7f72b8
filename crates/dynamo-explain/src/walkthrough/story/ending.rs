//! The last step of a story, which is its result, and the step of an earlier get.

use dynamo_analysis::account::{Account, Attempt, Contact};
use dynamo_analysis::causality::Question;
use dynamo_analysis::quorums::Counted;
use dynamo_analysis::replies;
use dynamo_check::audit::{Anomaly, Flag};
use dynamo_check::diagnosis::Cause;
use dynamo_core::{NodeId, RequestId};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, english};

use super::{Author, sentence};
use crate::steps::naming::{Naming, Style};
use crate::walkthrough::{WhyLine, WhyStep, sources};

/// The list of events has the rest.
const MOST_NOTES: usize = 2;

impl Author<'_> {
    /// `faults` are those of its very moment. Its picture does not come before `earliest`.
    pub(super) fn ending(&self, faults: &[EventId], earliest: Moment) -> WhyStep {
        let lost = self.flag.filter(|flag| flag.anomaly == Anomaly::LostWrite);
        let mut step = match (self.question, lost) {
            (Question::Replica { node, .. }, _) => self.replica(*node),
            (Question::Event(id), Some(flag)) => {
                let title = format!("{} is lost", self.name(flag.write));
                self.at_result(english::capitalized(&title), Some(*id))
            }
            (Question::Event(id), None) => self
                .read(*id, earliest)
                .unwrap_or_else(|| self.at_result("The result".into(), Some(*id))),
        };
        step.lines.extend(self.sentences(faults));
        // The steps have said what the notes about the quorums say.
        let news = self.notes.iter().filter(|note| !note.is_about_quorums);
        step.lines.extend(news.take(MOST_NOTES).map(|note| WhyLine::text(&note.text)));
        if step.lines.is_empty() {
            step.lines.extend(self.told.last().map(|outcome| sentence(&outcome.text)));
        }
        step
    }

    fn at_result(&self, title: String, record: Option<EventId>) -> WhyStep {
        let mut step = WhyStep { record, ..self.step(title, EventId(0)) };
        step.picture.moment = Some(self.view.moment);
        step
    }

    fn replica(&self, node: NodeId) -> WhyStep {
        let mut step = self.at_result(format!("What {} stores", self.view.name(node)), None);
        match &self.held(self.view, node)[..] {
            [] => step.say("No version of the key", &[]),
            puts => step.lines.push(self.clocks(puts)),
        }
        step
    }

    /// The get that had found what the one in question misses.
    pub(super) fn earlier_get(&self, get: RequestId, result: EventId) -> Option<WhyStep> {
        let account = Account::of(self.run.trace(), self.view, get)?;
        let name = self.name(self.flag?.write);
        let mut step = self.step(format!("{} reads {name}", get.client), result);
        step.lines = self.replies(account.success()?);
        step.request = Some(get);
        step.picture.request = Some(get);
        step.picture.quorums.read = Counted::of(self.run.trace(), self.view, get);
        step.picture.caption = Some(format!("This get returns {name}."));
        Some(step)
    }

    /// The get in question, unless that is another event.
    fn read(&self, result: EventId, earliest: Moment) -> Option<WhyStep> {
        let (get, _) = sources::result(self.run, self.question)?;
        let account = Account::of(self.run.trace(), self.view, get).filter(Account::is_get)?;
        let attempt = account.success()?;
        let mut responders = Vec::from_iter(attempt.responders().iter().map(|it| it.replica.node));
        responders.sort_unstable();
        let names = self.names(&responders);
        let mut step = self.step(format!("{}’s get uses {names}", get.client), result);
        step.lines = self.replies(attempt);
        step.request = Some(get);
        step.picture.request = Some(get);
        let replied =
            replies::moment(self.run, self.view, &account, earliest.max(self.sources.start));
        step.picture.moment = replied.or(Some(self.view.moment));
        step.picture.quorums.read = Counted::of(self.run.trace(), self.view, get);
        match self.flag {
            Some(flag) => {
                step.lines.extend(self.silent_holders(flag));
                self.judge(&mut step, flag, attempt);
            }
            None if self.found.len() > 1 => {
                let caption = "The versions are concurrent, so the get returns them as siblings.";
                step.picture.caption = Some(caption.into());
            }
            None => {}
        }
        Some(step)
    }

    /// A line for each different reply that came in time, with its nodes.
    fn replies(&self, attempt: &Attempt) -> Vec<WhyLine> {
        let responders = attempt.responders();
        let mut lines = Vec::new();
        for (index, first) in responders.iter().enumerate() {
            let agrees = |other: &&&Contact| other.returned == first.returned;
            if responders[..index].iter().any(|earlier| agrees(&earlier)) {
                continue;
            }
            let mut nodes = WhyLine::default();
            for Contact { replica, .. } in responders.iter().filter(agrees) {
                nodes.push(self.node(replica.node, replica.hint(), ""));
            }
            lines.push(match &first.returned[..] {
                [] => WhyLine::of("No version from {}", &[nodes]),
                puts => WhyLine::of("{} from {}", &[self.clocks(puts), nodes]),
            });
        }
        lines
    }

    /// Says why the replies gave a wrong result, and outlines the put's quorum if that matters.
    fn judge(&self, step: &mut WhyStep, flag: &Flag, attempt: &Attempt) {
        let missed = self.name(flag.write);
        if flag.anomaly == Anomaly::WentBack {
            let caption = format!("This get misses {missed}, which an earlier one returned.");
            step.picture.caption = Some(caption);
            return;
        }
        // The quorums explain nothing if the write was among the replies, or has been collected.
        if let Some(caption) = self.despite_reply(flag, attempt).or_else(|| self.revived()) {
            step.picture.caption = Some(caption);
            return;
        }
        let Some(write) = Counted::of(self.run.trace(), self.view, flag.write) else { return };
        let Some(read) = &step.picture.quorums.read else { return };
        let mut both = read.nodes.clone();
        both.retain(|node| write.nodes.contains(node));
        let caption = if both.is_empty() {
            let is_large =
                usize::from(read.needed + write.needed) > self.view.primaries(&flag.key).len();
            let is_sloppy = self.diagnosis.causes.contains(&Cause::Sloppy);
            let remark = if is_sloppy && is_large { ", although R + W > N" } else { "" };
            step.say(&format!("The quorums do not overlap{remark}"), &[]);
            format!("No node is in both quorums, so the read misses {missed}.")
        } else {
            let verb = english::form(both.len(), "is", "are");
            format!("{} {verb} in both quorums, but did not return {missed}.", self.names(&both))
        };
        step.picture.caption = Some(caption);
        step.picture.quorums.write = Some(write);
    }

    /// What a replica returned, if the result is wrong although that includes the write.
    fn despite_reply(&self, flag: &Flag, attempt: &Attempt) -> Option<String> {
        let mut contacts = attempt.responders().into_iter().rev();
        let contact = contacts.find(|contact| contact.returned.contains(&flag.write))?;
        let letters =
            |puts: &[RequestId]| Naming::new(self.view, Style::Letters).name(&flag.key, puts);
        let rest = match flag.anomaly {
            Anomaly::Resurrected(value) if contact.returned.contains(&value) => {
                format!("; only {} had been deleted", letters(&[value]))
            }
            Anomaly::Resurrected(value) => {
                format!(", but another node still had {}", letters(&[value]))
            }
            _ => format!(", but the result lacks {}", letters(&[flag.write])),
        };
        let node = self.view.name(contact.replica.node);
        Some(format!("{node} returned {}{rest}.", letters(&contact.returned)))
    }

    fn revived(&self) -> Option<String> {
        self.diagnosis.causes.iter().find_map(|cause| match cause {
            Cause::Collected { put, .. } => {
                Some(format!("No reply has the tombstone, so the get returns {}.", self.name(*put)))
            }
            _ => None,
        })
    }
}

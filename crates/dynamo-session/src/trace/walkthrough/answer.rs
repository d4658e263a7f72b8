//! The one sentence above the steps: what was special about this request.

use dynamo_check::audit::{Discard, Flag};
use dynamo_core::{Refusal, RequestId, Versioning};
use dynamo_scene::steps::counted_fallbacks;
use dynamo_scene::steps::explanation::opening;
use dynamo_scene::steps::naming::{Naming, Style};
use dynamo_scene::words::{refusal, setback_predicate};
use dynamo_sim::account::End;
use dynamo_sim::trace::{Doubt, Ended};

use super::Writer;
use super::common::plural;

impl Writer<'_> {
    pub(super) fn answer(&self) -> String {
        let rest = match &self.account.ended {
            None => "is still in flight".into(),
            Some((_, Ended::Stored)) => self.stored(),
            Some((_, Ended::Found { .. })) => return self.returned(),
            Some((_, ended)) => {
                let setback = setback_predicate(ended).unwrap_or_default();
                format!("{setback} because {}", self.lack(ended))
            }
        };
        format!("The {} {rest}.", self.verb())
    }

    pub(super) fn has_failed(&self) -> bool {
        matches!(self.account.ended, Some((_, Ended::Failed(_) | Ended::Unknown(_))))
    }

    /// What was wrong with the result when the client got it.
    pub(super) fn flag(&self) -> Option<&Flag> {
        self.audit.flag(self.account.started.request, self.result()?.0 as usize + 1)
    }

    fn name(&self, puts: &[RequestId]) -> String {
        Naming::new(self.view, Style::Tombstones).name(&self.account.started.key, puts)
    }

    /// The last write that last write wins had discarded by then, if this put won or lost.
    fn discard(&self, put: RequestId) -> Option<&Discard> {
        let all = self.audit.discards(self.result()?.0 as usize + 1);
        all.iter().rfind(|discard| [discard.winner, discard.write].contains(&put))
    }

    fn stored(&self) -> String {
        let (put, needed) = (self.account.started.request, self.account.started.needed);
        if let Some(discard) = self.discard(put) {
            let [kept, lost] = [discard.winner, discard.write].map(|put| self.name(&[put]));
            return format!("succeeded, but last write wins kept {kept} and discarded {lost}");
        }
        let rivals = self.audit.concurrent(put).iter().filter(|rival| rival.replaced_by.is_none());
        let rivals: Vec<RequestId> = rivals.map(|rival| rival.with).collect();
        match counted_fallbacks(self.account).len() {
            _ if let Some(lost) = rivals.iter().find(|rival| self.overwrites(**rival)) => {
                format!(
                    "overwrote {} unread because its plain clock is higher",
                    self.name(&[*lost])
                )
            }
            _ if !rivals.is_empty() => {
                format!(
                    "succeeded, but conflicts with {}, which its context lacked",
                    self.name(&rivals)
                )
            }
            _ if self.context().len() > 1 && !self.has_timestamps() => {
                "resolved the conflict because its context had the siblings".into()
            }
            0 if needed == 1 => "succeeded because one replica is enough for W".into(),
            0 => "succeeded because enough replicas stored it".into(),
            1 => "succeeded because a fallback counted toward W".into(),
            _ => "succeeded because fallbacks counted toward W".into(),
        }
    }

    /// Plain vector clocks order two puts of one coordinator, even if they are concurrent.
    fn overwrites(&self, rival: RequestId) -> bool {
        let clock = |put| self.birth(put).map(|it| self.chips.notation.clock(it.versions, it.dot));
        self.view.settings.config.versions == Versioning::Clocks
            && clock(self.account.started.request)
                .zip(clock(rival))
                .is_some_and(|(own, other)| own.includes(&other))
    }

    fn returned(&self) -> String {
        let found = self.found().unwrap_or_default();
        let reason = match found[..] {
            _ if let Some(flag) = self.flag() => return opening::of_flag(self.view, flag, &[]),
            [] => " because the nodes that replied first had no version".into(),
            [put] if let Some(discard) = self.discard(put).filter(|it| it.winner == put) => {
                let lost = self.name(&[discard.write]);
                format!(" because last write wins discarded the acknowledged {lost}")
            }
            [put] if !self.was_confirmed(put) => {
                ", whose put was not confirmed, because a replica returns what it has".into()
            }
            [_] => ", the newest version among its replies".into(),
            _ => return opening::of_siblings(self.view, self.audit, &found),
        };
        format!("The get returned {}{reason}.", self.name(&found))
    }

    /// What kept the request from every coordinator, after a colon.
    fn obstacle(&self) -> String {
        let words = self.account.words(self.view);
        let clause = self.causes.iter().find_map(|cause| words.clause(&cause.claim));
        clause.map(|clause| format!(": {clause}")).unwrap_or_default()
    }

    /// What the request lacked for a success.
    fn lack(&self, ended: &Ended) -> String {
        let client = self.account.started.request.client;
        match (ended, self.attempt.map(|attempt| attempt.end)) {
            (_, None) => format!("it reached no coordinator{}", self.obstacle()),
            (Ended::Failed(Refusal::NoAnswer) | Ended::Unknown(Doubt::NoAnswer), _) => {
                format!("no response reached {client} in time")
            }
            (Ended::Failed(why), _) => refusal(why),
            (_, Some(Some((_, End::Rejected(why))))) => refusal(&why),
            (Ended::Unknown(Doubt::TooFewAcks { answers, needed }), _) => {
                let plural = plural((*needed).into());
                format!("it got {answers} of {needed} required acknowledgement{plural} in time")
            }
            (Ended::Stored | Ended::Found { .. }, _) => String::new(),
        }
    }
}

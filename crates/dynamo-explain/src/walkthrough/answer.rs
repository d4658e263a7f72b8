//! How a request ended, and what was special about that, in one sentence.

use dynamo_analysis::account::End;
use dynamo_check::audit::{Discard, Flag};
use dynamo_core::effect::Refusal;
use dynamo_core::{RequestId, Versioning};
use dynamo_sim::trace::{Access, Doubt, Ended};
use dynamo_sim::{Run, english};

use super::Writer;
use crate::claims::Words;
use crate::phrases::{refusal, setback_predicate};
use crate::steps::counted_fallbacks;
use crate::steps::explanation::opening;
use crate::steps::naming::{Naming, Style};

/// The sentence that says how a request ended.
pub(super) struct Outcome {
    pub text: String,
    /// The outcome as a clause of another sentence.
    pub clause: String,
    /// Whether it only says that the request had its quorum.
    pub is_ordinary: bool,
}

impl Writer<'_> {
    pub(super) fn outcome(&self, run: &Run) -> Outcome {
        let special = match &self.account.ended {
            None => Some("is still in flight".into()),
            Some((_, Ended::Stored)) => self.special_put(),
            Some((_, Ended::Found { .. })) if let Some(flag) = self.flag() => {
                let clause = opening::result(self.view, flag);
                return Outcome { text: format!("{clause}."), clause, is_ordinary: false };
            }
            Some((_, Ended::Found { .. })) => self.special_get(run),
            Some((_, ended)) => {
                let setback = setback_predicate(ended).unwrap_or_default();
                Some(format!("{setback} because {}", self.lack(ended)))
            }
        };
        let is_ordinary = special.is_none();
        let predicate = special.unwrap_or_else(|| self.ordinary());
        let verb = self.verb();
        Outcome {
            text: format!("The {verb} {predicate}."),
            clause: format!("the {verb} {predicate}"),
            is_ordinary,
        }
    }

    fn ordinary(&self) -> String {
        if let Some(found) = self.found() {
            return format!("returned {}, the newest version among its replies", self.name(&found));
        }
        let reason = match counted_fallbacks(self.account).len() {
            0 if self.account.started.needed == 1 => "one replica is enough for W",
            0 => "enough replicas stored it",
            1 => "a fallback counted toward W",
            _ => "fallbacks counted toward W",
        };
        format!("succeeded because {reason}")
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

    /// What a successful put has done to other versions, if that is remarkable.
    fn special_put(&self) -> Option<String> {
        let put = self.account.started.request;
        if let Some(discard) = self.discard(put) {
            let [kept, lost] = [discard.winner, discard.write].map(|put| self.name(&[put]));
            return Some(format!(
                "succeeded, but last write wins kept {kept} and discarded {lost}"
            ));
        }
        let rivals = self.audit.concurrent(put).iter().filter(|rival| rival.replaced_by.is_none());
        let rivals: Vec<RequestId> = rivals.map(|rival| rival.with).collect();
        if let Some(lost) = rivals.iter().find(|rival| self.overwrites(**rival)) {
            let lost = self.name(&[*lost]);
            return Some(format!("overwrote {lost} unread because its plain clock is higher"));
        }
        if !rivals.is_empty() {
            let rivals = self.name(&rivals);
            return Some(match self.has_timestamps() {
                true => format!(
                    "succeeded, but the higher timestamp will decide between it and {rivals}"
                ),
                false => {
                    format!("succeeded, but conflicts with {rivals}, which its context lacked")
                }
            });
        }
        let is_merge = self.context().len() > 1 && !self.has_timestamps();
        is_merge.then(|| "resolved the conflict because its context had the siblings".into())
    }

    /// Plain vector clocks order two puts of one coordinator, even if they are concurrent.
    fn overwrites(&self, rival: RequestId) -> bool {
        let clock = |put| self.birth(put).map(|it| self.chips.notation.clock(it.versions, it.dot));
        self.view.settings.config.versions == Versioning::Clocks
            && clock(self.account.started.request)
                .zip(clock(rival))
                .is_some_and(|(own, other)| own.includes(&other))
    }

    /// What a get has returned, if that is anything but one ordinary version.
    fn special_get(&self, run: &Run) -> Option<String> {
        let found = self.found().unwrap_or_default();
        let reason = match found[..] {
            [] => format!(" because {}", self.emptiness(run)?),
            [put] if let Some(discard) = self.discard(put).filter(|it| it.winner == put) => {
                let lost = self.name(&[discard.write]);
                format!(" because last write wins discarded the acknowledged {lost}")
            }
            [put] if self.is_delete(put) => {
                return Some(format!(
                    "found no value because {} had deleted the key ({})",
                    put.client,
                    self.name(&found)
                ));
            }
            [put] if !self.was_confirmed(put) => {
                ", whose put was not confirmed, because a replica returns what it has".into()
            }
            [_] => return None,
            _ => return Some(opening::returned_siblings(self.view, self.audit, &found)),
        };
        Some(format!("returned {}{reason}", self.name(&found)))
    }

    fn is_delete(&self, put: RequestId) -> bool {
        let access = self.view.requests.get(&put).map(|put| &put.started.access);
        matches!(access, Some(Access::Put { value: None, .. }))
    }

    /// Why a get has found no version.
    fn emptiness(&self, run: &Run) -> Option<String> {
        let key = &self.account.started.key;
        // The key may have been written since.
        let then = run.view_at(self.trace.get(self.result()?)?.moment);
        let Some(last) = then.minted.get(key).and_then(|puts| puts.iter().last()) else {
            return Some("no put had stored the key".into());
        };
        let mut slots = then.nodes.values().flat_map(|node| node.disk.iter());
        Some(if slots.any(|(slot, _)| slot.key == *key) {
            "the nodes that replied first had no version".into()
        } else if self.is_delete(*last) {
            format!(
                "{} had deleted the key, and every node had collected its tombstone",
                last.client
            )
        } else {
            "no node had a version of the key any more".into()
        })
    }

    /// What kept the request from every coordinator, after a colon.
    fn obstacle(&self) -> String {
        let words = Words::of(self.account, self.view);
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
                let needed = english::counted(*needed, "required acknowledgement");
                format!("it got {answers} of {needed} in time")
            }
            (Ended::Stored | Ended::Found { .. }, _) => String::new(),
        }
    }
}

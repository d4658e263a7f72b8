//! How a request ends in a run and in its replay.

use dynamo_analysis::compare::{Aspect, differences};
use dynamo_check::audit::{Anomaly, Flag};
use dynamo_core::{Duration, Key, RequestId};
use dynamo_explain::steps::naming::{Naming, Style};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Time, View};
use itertools::Itertools;

use crate::trace::shared::SharedRun;

/// Both runs at a time when the requests in question are over. The user's own comes first.
pub(crate) struct Outcomes {
    pub runs: [SharedRun; 2],
    pub views: [View; 2],
}

impl Outcomes {
    /// This long after a request, it has ended in a replay too, and its late responses have arrived.
    pub(crate) const SLACK: Duration = Duration::seconds(2);

    /// The outcomes at one time of two runs that share a clock, as under traffic.
    pub(crate) fn at(runs: [SharedRun; 2], time: Time) -> Outcomes {
        let runs = runs.map(|run| run.known_to(time));
        let views = runs.each_ref().map(|run| run.get().view_at(Moment::end_of(time)));
        Outcomes { runs, views }
    }

    /// How a request has ended on one side.
    pub(crate) fn ended(&self, side: usize, id: RequestId) -> Option<(Time, &Ended)> {
        let (time, ended, _) = self.views[side].requests.get(&id)?.ended.as_ref()?;
        Some((*time, ended))
    }

    /// How long a request has taken in both runs.
    pub(crate) fn latencies(&self, id: RequestId) -> Option<[Duration; 2]> {
        let [own, replay] = &self.views;
        Some([took(own, id)?, took(replay, id)?])
    }

    /// What is wrong with its result there, or whether its write is lost by now.
    pub(crate) fn flag(&self, side: usize, id: RequestId) -> Option<Flag> {
        let run = &self.runs[side];
        run.audit().flag(id, run.events_at(self.views[side].moment)).cloned()
    }

    /// The first of some requests that ends differently, and what happens to it in the replay.
    pub(crate) fn first_difference(&self, requests: &[RequestId]) -> Option<(RequestId, String)> {
        let aspects = differences(&self.views[0], &self.views[1]);
        requests.iter().find_map(|&id| match aspects.contains(&Aspect::Operation(id)) {
            true => Some((id, self.other_result(id)?)),
            false => Some((id, self.other_verdict(id)?)),
        })
    }

    fn other_result(&self, id: RequestId) -> Option<String> {
        let replay = &self.replay_with_letters(id)?;
        if let (Some(own), Some(other)) = (returned(&self.views[0], id), returned(replay, id)) {
            return Some(format!("{}’s get returns {other} instead of {own}", id.client));
        }
        Some(match self.runs[1].walkthrough(replay, id) {
            Some(steps) => steps.outcome,
            None => "this request is never sent".into(),
        })
    }

    /// Describes a request whose result is equal in both runs, but wrong in one and right in the
    /// other.
    fn other_verdict(&self, id: RequestId) -> Option<String> {
        let name = |view: &View, put| Naming::new(view, Style::Tombstones).of_put(put);
        let same = "the get returns the same value";
        match [0, 1].map(|side| self.flag(side, id)) {
            [Some(flag), None] => {
                let write = name(&self.views[0], flag.write);
                let fault = if flag.is_stale { "stale" } else { "wrong" };
                Some(match (flag.anomaly, self.ended(1, flag.write)) {
                    (Anomaly::LostWrite, _) => {
                        format!("the put also succeeds, and {write} survives")
                    }
                    (Anomaly::WentBack, _) => format!("{same}, but no earlier get found {write}"),
                    (_, Some((_, Ended::Stored))) => format!("{same}, but is not {fault}"),
                    _ => format!(
                        "{same}, but is not {fault}, because {write} was never acknowledged"
                    ),
                })
            }
            [None, Some(flag)] => {
                let write = name(&self.replay_with_letters(id)?, flag.write);
                Some(match flag.anomaly {
                    Anomaly::LostWrite => format!("the put also succeeds, but {write} is lost"),
                    _ => format!("{same}, but that is wrong, because it misses {write}"),
                })
            }
            _ => None,
        }
    }

    /// The replay's view, with the letters that the user's run has for a request's key.
    fn replay_with_letters(&self, id: RequestId) -> Option<View> {
        let mut view = self.views[1].clone();
        share_letters(&self.runs[0], &mut view, self.runs[0].index().key_of(id)?);
        Some(view)
    }
}

pub(super) fn took(view: &View, id: RequestId) -> Option<Duration> {
    let request = view.requests.get(&id)?;
    request.ended.as_ref().map(|(end, ..)| end.since(request.at))
}

/// Gives the versions of a key in a view of the replay the letters that they have in the user's run.
pub(super) fn share_letters(own: &SharedRun, replay: &mut View, key: &Key) {
    let Some(minted) = replay.minted.get(key) else { return };
    let mut order = own.index().puts(Some(key)).to_vec();
    let others: Vec<_> = minted.iter().filter(|put| !order.contains(put)).collect();
    order.extend(others);
    let count = order.iter().rposition(|put| minted.contains(put)).map_or(0, |at| at + 1);
    order.truncate(count);
    replay.minted.insert(key.clone(), order.into());
}

/// The puts whose versions a get has returned, in a fixed order.
pub(super) fn found(view: &View, get: RequestId) -> Option<Vec<RequestId>> {
    let (_, Ended::Found { siblings }, _) = view.requests.get(&get)?.ended.as_ref()? else {
        return None;
    };
    Some(siblings.iter().map(|it| it.request).sorted_unstable().collect())
}

/// The names of the versions that a get has returned.
pub(crate) fn returned(view: &View, get: RequestId) -> Option<String> {
    let key = &view.requests.get(&get)?.started.key;
    Some(Naming::new(view, Style::Tombstones).name(key, &found(view, get)?))
}

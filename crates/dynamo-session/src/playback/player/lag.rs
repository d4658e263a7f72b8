//! After an early click, the player is already where that click applies. Only the picture lags
//! behind, and hurries through the actions that the user has not waited for.

use dynamo_core::RequestId;
use dynamo_sim::Moment;

use super::Player;
use super::gaps::Gaps;
use super::schedule::GLANCE;
use crate::trace::shared::SharedRun;

/// The picture catches up within 1.5 s, of which this leaves room for a slow frame; in milliseconds.
const LONGEST: f64 = 1_400.0;

/// What remains to be shown of an action.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Remainder {
    pub(super) shown: Moment,
    end: Moment,
    /// The real time for it, in milliseconds.
    left: f64,
    /// Its last caption, for a screen reader.
    caption: String,
    pub(super) request: Option<RequestId>,
}

impl Player {
    /// Whether the picture has yet to reach the last click.
    pub fn is_lagging(&self) -> bool {
        !self.lag.is_empty()
    }

    /// The last captions of the requests whose results a later request is about to replace.
    pub fn passing_results(&self) -> Vec<String> {
        let requests = self.lag.iter().filter(|remainder| remainder.request.is_some());
        let mut captions: Vec<String> = requests.map(|request| request.caption.clone()).collect();
        let last = self.position.request.filter(|(_, end)| self.position.playhead < *end);
        if last.is_none() {
            captions.pop();
        }
        captions
    }

    /// Shows the last click at once.
    pub(crate) fn catch_up(&mut self) {
        self.lag.clear();
    }

    /// Lets the picture continue from that of `before`, whose action has ended at `rest`.
    pub(crate) fn lag_behind(
        &mut self,
        before: &Player,
        rest: &Player,
        run: &SharedRun,
        caption: String,
    ) {
        let (shown, end) = (before.position.playhead, rest.playhead());
        let left = Gaps::of(run, shown.time, end.time).millis().max(GLANCE);
        // A fault leaves the player's request as it is.
        let is_new =
            |request: &RequestId| before.lag.iter().all(|old| old.request != Some(*request));
        let request = rest.request().filter(is_new);
        self.lag = before.lag.clone();
        self.lag.push(Remainder { shown, end, left, caption, request });
        let total: f64 = self.lag.iter().map(|remainder| remainder.left).sum();
        for remainder in &mut self.lag {
            remainder.left *= (LONGEST / total).min(1.0);
        }
    }

    /// Moves the picture on by so many milliseconds of real time.
    pub(crate) fn reduce_lag(&mut self, run: &SharedRun, mut millis: f64) {
        while let Some(first) = self.lag.first_mut() {
            if millis < first.left {
                let gaps = Gaps::of(run, first.shown.time, first.end.time);
                first.shown = Moment::at(gaps.time_after(millis / first.left)).max(first.shown);
                first.left -= millis;
                return;
            }
            millis -= self.lag.remove(0).left;
        }
    }
}

//! What clients have experienced under a workload: the data of the health chart and of the totals.

use std::rc::Rc;

use dynamo_analysis::causality::Question;
use dynamo_check::audit::health::ClientOutcome;
use dynamo_lab::health::{Interval, Timeline, interval_for};
use dynamo_sim::script::{Trigger, Workload};
use dynamo_sim::trace::EventId;
use dynamo_sim::trace::loads::{has_workload, workloads};
use dynamo_sim::{Command, Moment, Script, Time};

use crate::document::Document;
use crate::selection::step_view::StepView;
use crate::session::{Action, Explain, Jump, Session};
use crate::trace::shared::SharedRun;
use crate::words;

/// The lengths of the time axis while a run grows, in seconds.
const SPANS: [u64; 8] = [30, 60, 120, 300, 600, 1_200, 1_800, 3_600];
/// During playback, the report advances in steps of this many microseconds.
const STEP: u64 = 1_000_000;

/// What a chart with added traffic is about.
pub const ADDED: &str =
    "The chart shows the lesson’s script with traffic added. The ring shows it without.";

/// What a count of failed or stale requests does when it is pressed.
pub const WHY_LATEST: &str = "Why? Explains the latest one";

/// The health of the run, and of the one that it is compared with.
#[derive(Debug)]
pub struct Report {
    /// The names and timelines of the runs, in the order in which they are drawn.
    pub runs: Vec<(String, Timeline)>,
    /// The end of the time axis.
    pub end: Time,
    /// Whether a lesson added the traffic for the chart only, so that the ring shows none of it.
    pub is_added: bool,
    /// The index of the run that the ring shows.
    shown: usize,
    of: Vec<SharedRun>,
}

impl PartialEq for Report {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

/// The runs in the order in which they are drawn, and the index of the shown one.
fn runs(session: &Session) -> (Vec<SharedRun>, usize) {
    let other = session.run_beside();
    let shown = usize::from(other.as_ref().is_some_and(|it| it.is_first));
    let mut runs: Vec<SharedRun> = other.map(|it| it.run).into_iter().collect();
    runs.insert(shown, session.pictured_run().clone());
    (runs, shown)
}

impl Report {
    /// The report for the current moment, if the run has a workload. It is `last` while that holds.
    pub fn of(session: &Session, last: Option<Rc<Report>>) -> Option<Rc<Report>> {
        let (document, player) = (&session.document, &session.player);
        let run = document.run.get();
        if !has_workload(run.script()) {
            return None;
        }
        // Live traffic has no end, so its chart reaches as far as it has been watched.
        let is_live = workloads(run.script()).any(Workload::is_unlimited);
        let planned = (!is_live || document.has_planned_end()).then(|| run.script().horizon());
        drop(run);
        let (of, shown) = runs(session);
        let is_same = |one: &SharedRun, other: &SharedRun| one.is_same_run(other);
        let last = last.filter(|it| is_same(&it.of[0], &of[0]));
        let now = player.playhead().time;
        let now = if player.is_playing() { Time(now.as_micros() / STEP * STEP) } else { now };
        let until = now.max(planned.or(last.as_deref().map(Report::until)).unwrap_or_default());
        // A large run is simulated in slices, and its chart grows with them.
        let until =
            if document.run.is_partial() { until.min(document.run.known_until()) } else { until };
        let until = until.min(session.pictured_run().limit());
        let last = last.filter(|it| {
            (it.until(), it.shown, it.of.len()) == (until, shown, of.len())
                && it.of.iter().zip(&of).all(|(one, other)| is_same(one, other))
        });
        let mut spans = SPANS.into_iter().map(|seconds| Time(seconds * 1_000_000));
        let end = planned.filter(|end| until <= *end && now <= *end);
        let end = end.or_else(|| spans.find(|end| *end > until)).unwrap_or(until).max(Time(1));
        Some(last.unwrap_or_else(|| Rc::new(Report::new(document, (of, shown), until, end))))
    }

    /// The report for a file. While the run plays, the one on screen is up to a second behind.
    pub fn exported(self: &Rc<Self>, session: &Session) -> Rc<Report> {
        if self.is_added {
            return self.clone();
        }
        let paused = session.reduce(Jump::PauseAt(session.playhead()));
        Report::of(&paused, Some(self.clone())).unwrap_or_else(|| self.clone())
    }

    fn new(
        document: &Document,
        (of, shown): (Vec<SharedRun>, usize),
        until: Time,
        end: Time,
    ) -> Self {
        let name = |index: usize| match (document.variant_names(), &document.comparison) {
            (Some(names), _) => names[index].clone(),
            (None, Some(other)) if index != shown => words::run_name(&document.tree, other.place),
            (None, _) => words::run_name(&document.tree, document.place),
        };
        let timeline = |(index, run): (usize, &SharedRun)| {
            let run = run.clone().known_to(until);
            let until = until.min(run.limit());
            let timeline =
                Timeline::new(&run.health(), run.get().trace(), until, interval_for(end));
            (name(index), timeline)
        };
        let runs = of.iter().enumerate().map(timeline).collect();
        Report { runs, end, is_added: false, shown, of }
    }

    /// The report of a lesson's script with the traffic that a step adds, if it adds any.
    pub fn with_traffic(script: &Script, step: &StepView) -> Option<Self> {
        if step.traffic.is_empty() {
            return None;
        }
        let (mut script, mut end) = (script.clone(), script.horizon().max(Time(1)));
        let lengths = step.traffic.iter().filter_map(|it| match it {
            Command::Workload(workload) if !workload.is_unlimited() => {
                Some(Time::ZERO + workload.length)
            }
            _ => None,
        });
        // A fault after the traffic would seem to have stopped it.
        if let Some(last) = lengths.max().filter(|it| *it > Time::ZERO)
            && script.lines.iter().any(|it| matches!(it.trigger, Trigger::At(at) if at.time > last))
        {
            end = end.min(last);
            script.lines.retain(|it| !matches!(it.trigger, Trigger::At(at) if at.time > last));
        }
        for workload in &step.traffic {
            script.insert(Moment::default(), workload.clone());
        }
        script.until = Some(end);
        let mut own_name = "this run".to_string();
        let mut other = None;
        if let Some(premise) = &step.variant {
            let [own, replayed] = premise.run_names(&script);
            own_name = own;
            other = premise.apply(&script).ok().map(|script| (replayed, script));
        }
        let first = (own_name, script);
        let (mut runs, mut of) = (Vec::new(), Vec::new());
        for (name, script) in [first].into_iter().chain(other) {
            let run = SharedRun::play(script);
            let until = end.min(run.limit());
            let timeline =
                Timeline::new(&run.health(), run.get().trace(), until, interval_for(end));
            runs.push((name, timeline));
            of.push(run);
        }
        Some(Report { runs, end, is_added: true, shown: 0, of })
    }

    /// The totals of the shown run, and the latencies of its requests that did not fail, in
    /// microseconds.
    pub fn latencies(&self) -> (&Interval, Vec<u64>) {
        let health = self.of[self.shown].health();
        let served =
            health.responses(self.until()).iter().filter(|it| it.outcome != ClientOutcome::Failed);
        (&self.runs[self.shown].1.total, served.map(|it| it.latency.as_micros()).collect())
    }

    /// The time up to which requests are counted.
    pub fn until(&self) -> Time {
        self.runs[self.shown].1.total.end
    }

    /// The action that explains a response of one of the runs.
    pub fn why(&self, run: usize, response: EventId) -> Action {
        match run == self.shown {
            _ if self.is_added => Action::Say(ADDED.into()),
            true => Action::Explain(Explain::Why(Question::Event(response))),
            false => Action::Explain(Explain::WhyInOther(response)),
        }
    }

    /// The action that explains the latest response with an outcome, in one of the runs.
    pub fn why_latest(&self, run: usize, outcome: ClientOutcome, until: Time) -> Option<Action> {
        // The ring does not show traffic that a lesson has added.
        if self.is_added {
            return None;
        }
        let health = self.of.get(run)?.health();
        let latest = health.responses(until).iter().rfind(|it| it.outcome == outcome)?;
        Some(self.why(run, latest.event))
    }

    /// The totals of all runs in words.
    pub fn summary(&self) -> String {
        let of = |(name, run): &(String, Timeline)| match self.runs.len() {
            1 => run.summary(),
            _ => format!("With {name}: {}", run.summary()),
        };
        self.runs.iter().map(of).collect::<Vec<_>>().join(" ")
    }
}

/// How many of a run's requests have been ok, stale and failed up to a time.
pub fn counts(run: &SharedRun, now: Time) -> [usize; 3] {
    let mut counts = [0; 3];
    run.health().responses(now).iter().for_each(|it| counts[it.outcome as usize] += 1);
    counts
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The report of a built-in lesson at a step, from 1.
    fn report(name: &str, step: usize) -> Option<Report> {
        let lesson = dynamo_lessons::named(name).expect(name).expect(name);
        Report::with_traffic(&lesson.script, &StepView::of(&lesson, step - 1))
    }

    #[test]
    #[ignore = "slow"]
    fn only_the_highest_percentile_shows_the_tail_of_the_latency_lesson() {
        assert!(report("one-request-in-a-thousand", 3).is_none());
        let report = report("one-request-in-a-thousand", 4).expect("traffic");
        let (total, latencies) = report.latencies();
        let [median, tail] = [500, 999].map(|it| total.percentile(it).expect("enough samples"));
        let mean = latencies.iter().sum::<u64>() / latencies.len() as u64;
        assert!(tail > 4 * median && mean < median * 11 / 10, "{median} {mean} {tail}");
        assert_eq!(latencies.len() as u64, total.requests());
        assert_eq!(report.end, Time(3_800_000), "the chart ends before the next slowdown");
    }

    #[test]
    fn a_partition_makes_sloppy_reads_stale_and_strict_requests_fail() {
        let report = report("r-plus-w-and-still-stale", 6).expect("traffic");
        let [sloppy, strict] = [0, 1].map(|run| report.runs[run].1.total.counts);
        assert!(sloppy[1] > 50 && sloppy[2] < 5, "{sloppy:?}");
        assert!(strict[1] == 0 && strict[2] > 100, "{strict:?}");
    }

    #[test]
    fn the_incidents_of_the_review_lesson_fail_no_request() {
        let report = report("a-busy-friday", 9).expect("traffic");
        let (timeline, second) = (&report.runs[0].1, |it: u64| Time(it * 1_000_000));
        let at = |time| timeline.intervals.iter().find(|it| it.end == time).expect("an interval");
        assert!(timeline.total.counts[0] > 1_000 && timeline.total.counts[2] == 0);
        assert!(at(second(3)).hints > 10 && at(second(6)).hints == 0);
        assert!(at(second(6)).stale_replicas == 0 && at(second(30)).stale_replicas > 0);
    }
}

//! What clients have experienced under a workload: the data of the health chart and of the totals.

use std::rc::Rc;

use dynamo_analysis::causality::Question;
use dynamo_check::audit::health::Band;
use dynamo_core::Duration;
use dynamo_explain::phrases::text::{instant, length};
use dynamo_lab::health::figures::{Figures, short_names, verdict};
use dynamo_lab::health::period::{Period, Span, faults};
use dynamo_lab::health::{Timeline, interval_for};
use dynamo_sim::script::{Trigger, Workload};
use dynamo_sim::trace::EventId;
use dynamo_sim::trace::loads::{has_workload, workloads};
use dynamo_sim::{Command, Moment, Script, Time, english};

use crate::commands::what_if::WhatIf;
use crate::selection::step_view::StepView;
use crate::session::{Action, Explain, Jump, Select, Session};
use crate::trace::shared::SharedRun;
use crate::words;

/// The lengths of the time axis while a run grows, in seconds.
const SPANS: [u64; 8] = [30, 60, 120, 300, 600, 1_200, 1_800, 3_600];
/// During playback, the report advances in steps of this many microseconds.
const STEP: u64 = 1_000_000;
/// In slow motion, the report advances in steps of this many microseconds.
const SLOW_STEP: u64 = 100_000;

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
    /// The period that all runs count.
    pub period: Period,
    /// The faults and changes of the user's run, which define the periods.
    bands: Vec<Band>,
    /// The playhead, as far as the figures have followed it.
    now: Time,
    /// The index of the run that the ring shows.
    shown: usize,
    of: Vec<SharedRun>,
}

/// What decides a report, apart from its runs.
#[derive(Clone, Copy, PartialEq)]
struct Extent {
    period: Period,
    now: Time,
    /// How far the chart is drawn.
    until: Time,
}

impl Extent {
    /// The times and the name of the counted period.
    fn span(self, session: &Session) -> Span {
        // A lesson or an embed that has only ever counted the whole run has no period to name.
        match (self.period, session.selection.period) {
            (Period::WholeRun, None) => Span::up_to(self.until),
            (period, _) => period.span(session.document.run.health().bands(), self.now, self.until),
        }
    }
}

/// The time up to which the figures follow the playhead.
fn counted_time(session: &Session, bands: &[Band], last: Option<&Report>) -> Time {
    let now = session.playhead().time;
    // An explanation goes back to its request, but the figures that have led to it stay.
    if let Some(asked) = &session.overlays.why() {
        return now.max(asked.until.time);
    }
    if !session.player.is_moving() {
        return now;
    }
    let step = if session.player.rate().is_fast() { STEP } else { SLOW_STEP };
    let last_step = Time(now.as_micros() / step * step);
    // The figures do not fall when playback resumes, and a new fault begins its period at once.
    let others = faults(bands).map(|fault| fault.from).chain(last.map(|report| report.now));
    others.filter(|time| *time <= now).fold(last_step, Time::max)
}

impl PartialEq for Report {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

/// The latest time that a script names. The time bar must reach it before playback has.
fn scripted_end(script: &Script) -> Time {
    let mut end = script.until.unwrap_or_default();
    for line in &script.lines {
        if let Trigger::At(moment) = line.trigger {
            end = end.max(moment.time);
        }
    }
    end
}

/// The runs in the order in which they are drawn, and the index of the shown one.
fn runs(session: &Session) -> (Vec<SharedRun>, usize) {
    let other = session.run_beside();
    let shown = usize::from(other.as_ref().is_some_and(|it| it.is_first));
    let mut runs: Vec<SharedRun> = other.map(|it| it.run).into_iter().collect();
    runs.insert(shown, session.pictured_run().clone());
    (runs, shown)
}

/// The name of one of the drawn runs, given the index of the shown one. A run and its variant are
/// named by the settings that they have in the counted period.
fn run_name(session: &Session, index: usize, shown: usize, span: &Span) -> String {
    let document = &session.document;
    let of_variant =
        |what_if: &WhatIf| what_if.run_names(document.run.get().script(), span.from..=span.until);
    match (document.variant().map(of_variant), &document.comparison) {
        (Some(names), _) => names[index].clone(),
        (None, Some(other)) if index != shown => words::run_name(&document.tree, other.place),
        (None, _) => words::run_name(&document.tree, document.place),
    }
}

impl Report {
    /// The report for the current moment, if the run has a workload. It is `last` while that holds.
    pub fn of(session: &Session, last: Option<Rc<Report>>) -> Option<Rc<Report>> {
        let document = &session.document;
        let run = document.run.get();
        if !has_workload(run.script()) {
            return None;
        }
        // Live traffic has no end, so its chart reaches as far as it has been watched.
        let is_live = workloads(run.script()).any(Workload::is_unlimited);
        let planned = (!is_live || document.has_planned_end()).then(|| run.script().horizon());
        let scripted = scripted_end(run.script());
        drop(run);
        let (of, shown) = runs(session);
        let is_same = |one: &SharedRun, other: &SharedRun| one.is_same_run(other);
        let last = last.filter(|it| is_same(&it.of[0], &of[0]));
        let extent = Report::extent_for(session, planned, last.as_deref());
        let span = extent.span(session);
        let names: Vec<String> =
            (0..of.len()).map(|run| run_name(session, run, shown, &span)).collect();
        let is_current = |last: &Report| {
            last.extent() == extent
                // A branch can be renamed.
                && last.runs.iter().map(|(name, _)| name).eq(&names)
                && last.shown == shown
                && last.of.iter().zip(&of).all(|(one, other)| is_same(one, other))
        };
        if last.as_deref().is_some_and(is_current) {
            return last;
        }
        let Extent { now, until, .. } = extent;
        let mut spans = SPANS.into_iter().map(|seconds| Time(seconds * 1_000_000));
        let planned_end = planned.filter(|end| until <= *end && now <= *end);
        let has_room = |end: &Time| *end > until && *end >= scripted;
        let axis_end = planned_end.or_else(|| spans.find(has_room)).unwrap_or(until);
        let axis_end = axis_end.max(Time(1));
        Some(Rc::new(Report::new(session, (of, shown), extent, axis_end, last.as_deref())))
    }

    fn extent_for(session: &Session, planned: Option<Time>, last: Option<&Report>) -> Extent {
        let health = session.document.run.health();
        let bands = health.bands();
        let chosen = session.period().band(bands);
        let period = match session.period() {
            // Undo may have removed the chosen fault.
            Period::Fault(_) if chosen.is_none() => Period::Latest,
            period => period,
        };
        let now = counted_time(session, bands, last);
        let drawn = planned.or(last.map(Report::until)).unwrap_or_default();
        // A link may choose a fault that is ahead of its playhead.
        let needed = chosen.map(|fault| fault.until.unwrap_or(fault.from)).unwrap_or_default();
        let mut until = now.max(drawn).max(needed).min(session.pictured_run().limit());
        // A large run is simulated in slices, and its chart grows with them.
        if let Some(run) = session.document.partial_run() {
            until = until.min(run.known_until());
        }
        Extent { period, now, until }
    }

    fn extent(&self) -> Extent {
        Extent { period: self.period, now: self.now, until: self.until() }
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
        session: &Session,
        (of, shown): (Vec<SharedRun>, usize),
        extent: Extent,
        end: Time,
        last: Option<&Report>,
    ) -> Self {
        let document = &session.document;
        let bands = document.run.health().bands().to_vec();
        let (Extent { period, now, until }, span) = (extent, extent.span(session));
        let timeline = |(index, run): (usize, &SharedRun)| {
            let run = run.clone().known_to(until);
            let earlier = last.and_then(|last| last.timeline_of(&run));
            let mut timeline = earlier.cloned().unwrap_or_default();
            timeline.extend(&run.health(), until.min(run.limit()), interval_for(end));
            timeline.count(&run.health(), run.get().trace(), &span);
            (run_name(session, index, shown, &span), timeline)
        };
        let runs = of.iter().enumerate().map(timeline).collect();
        Report { runs, end, is_added: false, period, bands, now, shown, of }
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
        if let Some(what_if) = &step.variant {
            let [own, replayed] = what_if.run_names(&script, Time::ZERO..=end);
            own_name = own;
            other = what_if.apply(&script).ok().map(|script| (replayed, script));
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
        Some(Report {
            runs,
            end,
            is_added: true,
            period: Period::WholeRun,
            bands: Vec::new(),
            now: end,
            shown: 0,
            of,
        })
    }

    /// The timeline of the run that the ring shows.
    pub fn shown_timeline(&self) -> &Timeline {
        &self.runs[self.shown].1
    }

    /// The timeline of a run, if it is one of this report's.
    pub fn timeline_of(&self, run: &SharedRun) -> Option<&Timeline> {
        let index = self.of.iter().position(|own| own.is_same_run(run))?;
        Some(&self.runs[index].1)
    }

    /// The time up to which the chart is drawn.
    pub fn until(&self) -> Time {
        self.shown_timeline().end
    }

    /// The periods that can be chosen, with their names.
    pub fn periods(&self) -> Vec<(Period, String)> {
        let name = |period: Period| {
            let span = period.span(&self.bands, self.now, self.until());
            english::capitalized(&span.name.unwrap_or_default())
        };
        let mut periods = Vec::from([Period::Latest, Period::WholeRun].map(|it| (it, name(it))));
        if let Period::From(_) = self.period {
            periods.push((self.period, name(self.period)));
        }
        let begun = faults(&self.bands).take_while(|fault| fault.from <= self.until());
        for (index, fault) in begun.enumerate() {
            let period = Period::Fault(index);
            if period == self.period || Period::of_band(fault, &self.bands) == Some(period) {
                periods.push((period, format!("{} at {}", name(period), instant(fault.from))));
            }
        }
        periods
    }

    /// What a press on a fault's band does: it counts that fault, and a second press the whole run.
    pub fn press_band(&self, band: &Band) -> Option<Select> {
        let pressed = Period::of_band(band, &self.bands)?;
        Some(Select::Period(if pressed == self.period { Period::WholeRun } else { pressed }))
    }

    /// The action that explains a response of one of the runs.
    pub fn why(&self, run: usize, response: EventId) -> Action {
        match run == self.shown {
            _ if self.is_added => Action::Say(ADDED.into()),
            true => Action::Explain(Explain::Why(Question::Event(response))),
            false => Action::Explain(Explain::WhyInOther(response)),
        }
    }

    /// The figures of the counted period.
    pub fn figures(&self) -> Figures {
        Figures::of(&self.runs)
    }

    /// The times of the counted period: `from 0 s to 12 s`.
    pub fn times(&self) -> String {
        let time = |time: Time| match time.since(Time::ZERO) {
            Duration::ZERO => "0 s".into(),
            elapsed => length(elapsed),
        };
        let total = &self.shown_timeline().total;
        format!("from {} to {}", time(total.start), time(total.end))
    }

    /// What has gone wrong in each run, in a sentence.
    pub fn caption(&self) -> String {
        if let [(_, only)] = &self.runs[..] {
            return english::capitalized(&verdict(only, 2)) + ".";
        }
        let sentence = |(name, (_, run)): (String, &(String, Timeline))| {
            format!("{}: {}.", english::capitalized(&name), verdict(run, 1))
        };
        short_names(&self.runs)
            .into_iter()
            .zip(&self.runs)
            .map(sentence)
            .collect::<Vec<_>>()
            .join(" ")
    }

    /// The chart in words.
    pub fn summary(&self) -> String {
        let period = self.shown_timeline().period_name.as_ref();
        format!("Counted {}. {}", period.cloned().unwrap_or_else(|| self.times()), self.caption())
    }
}

/// How many of a run's requests have been ok, stale and failed in the period of a report. Without one,
/// it counts from the start up to `now`.
pub fn counts(report: Option<&Report>, run: &SharedRun, now: Time) -> [u64; 3] {
    if let Some(timeline) = report.and_then(|report| report.timeline_of(run)) {
        return timeline.total.counts;
    }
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
        let total = &report.shown_timeline().total;
        let [median, tail] = [500, 999].map(|it| total.percentile(it).expect("enough samples"));
        let mean = total.mean() as u64;
        assert!(tail > 4 * median && mean < median * 11 / 10, "{median} {mean} {tail}");
        assert_eq!(total.latencies.total(), total.requests());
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

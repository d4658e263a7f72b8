//! Decides what the time bar measures, and which steps it may name. It needs no browser.

use dynamo_session::session::Session;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::Time;

use super::axis::Axis;

/// The width of a cell whose label is hidden, in pixels.
const HIDDEN_LABEL: f64 = 4.0;

/// What the time bar measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scale {
    /// The axis of the health chart, which ends at this time.
    Chart(Time),
    /// Time up to this end, because traffic or an empty run has no steps worth a cell.
    Time(Time),
    /// A cell for each step.
    Steps,
}

impl Scale {
    /// The scale of a session, given the end of its health chart.
    pub(crate) fn of(session: &Session, chart_end: Option<Time>) -> Scale {
        let run = session.pictured_run();
        let steps = &run.index().steps;
        match chart_end {
            Some(end) if !steps.is_after_traffic() => Scale::Chart(end),
            _ if steps.is_under_traffic() || steps.all().is_empty() => {
                let is_made = session.is_own() || session.document.title().is_none();
                Scale::Time(span(run, is_made, session.playhead().time))
            }
            _ => Scale::Steps,
        }
    }
}

/// The axis for labels of these widths, and how many of them it has room for. The step `anchor`
/// keeps its label.
pub(crate) fn cells(
    session: &Session,
    mut widths: Vec<f64>,
    anchor: usize,
    room: f64,
) -> (Axis, usize) {
    let mut labelled = widths.len();
    // Hidden labels leave their room to those of past steps.
    if !session.offers().spoilers && widths.iter().sum::<f64>() > room {
        labelled = labelled.min(anchor + 2);
        widths[labelled..].fill(HIDDEN_LABEL);
    }
    (Axis::of_steps(&widths, anchor, room), labelled)
}

/// How many steps the bar may name. A lesson asks what will happen, so its bar must not tell.
pub(crate) fn known_steps(session: &Session) -> usize {
    let steps = &session.pictured_run().index().steps;
    let now = session.playhead();
    if session.offers().spoilers {
        // The copy of a slide still has the steps that the class has yet to predict.
        let is_slide = session.is_slide_copy() && !session.document.is_edited;
        return if is_slide { steps.over(now) } else { steps.all().len() };
    }
    if !session.reading().is_step_over() {
        return steps.over(now);
    }
    // The lesson's step may end in the middle of one of the run's.
    let last_begun = steps.all().iter().rposition(|step| step.start < now);
    last_begun.map_or(0, |index| index + 1).max(steps.over(now))
}

/// The time that the bar spans: up to the horizon of the script. For a run that is being made, or
/// that has passed its horizon, up to what has happened.
pub(crate) fn span(run: &SharedRun, is_made: bool, now: Time) -> Time {
    let horizon = run.horizon();
    if !is_made && now <= horizon {
        return horizon.max(Time(1_000_000));
    }
    let last = run.index().steps.cues().last().map_or(Time::ZERO, |it| it.moment.time);
    let shown = now.max(last).as_micros().max(SHORTEST);
    // Rounded up to 1, 2 or 5 times a power of ten, so that it seldom changes.
    let steps = (0..).flat_map(|power| [1, 2, 5].map(|step| step * 10_u64.pow(power)));
    let mut steps = steps.filter(|step| *step * 4 >= shown * 5);
    Time(steps.next().unwrap_or(shown))
}

/// The shortest time that the bar spans, in microseconds.
const SHORTEST: u64 = 80_000;

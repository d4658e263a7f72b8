//! Where a moment is on the time bar. Each step has a cell, unless the bar is linear in time.

use std::ops::Range;

use dynamo_explain::steps::Steps;
use dynamo_sim::{Moment, Time};

/// The part of a cell that stands for the idle time before its step.
const IDLE: f64 = 0.12;
/// The widest cell, unless its label needs more; in pixels.
const WIDEST: f64 = 132.0;
/// The widest cell without a label, and the part of the bar that all of them may take.
const SLIVER: f64 = 7.0;
const UNLABELLED: f64 = 0.2;

/// The scale of the time bar.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Axis {
    /// Up to this time, over this width.
    Linear(Time, f64),
    /// The edges of the cells, and the steps whose cells have room for a label.
    Steps(Vec<f64>, Range<usize>),
}

impl Axis {
    /// Cells for labels of these widths. If they do not all fit, they are shown a page at a time,
    /// and `anchor` is on that page.
    pub(crate) fn of_steps(labels: &[f64], anchor: usize, width: f64) -> Axis {
        let fit = labels.iter().sum::<f64>() <= width;
        let room = if fit {
            width
        } else {
            width - (SLIVER * labels.len() as f64).min(UNLABELLED * width)
        };
        // Pages are filled from the end, where free play adds its steps.
        let (mut page, mut used) = (labels.len()..labels.len(), 0.0);
        while page.start > 0 {
            if used + labels[page.start - 1] > room && !page.is_empty() {
                if page.start <= anchor {
                    break;
                }
                (page.end, used) = (page.start, 0.0);
            }
            page.start -= 1;
            used += labels[page.start];
        }
        while page.end < labels.len() && used + labels[page.end] <= room {
            (used, page.end) = (used + labels[page.end], page.end + 1);
        }
        let others = (labels.len() - page.len()) as f64;
        let sliver = SLIVER.min((width - room) / others.max(1.0));
        let spare = (width - sliver * others - used) / page.len().max(1) as f64;
        let mut edges = vec![0.0];
        for (index, label) in labels.iter().enumerate() {
            let widest = if fit { WIDEST.max(*label) } else { width };
            let cell = if page.contains(&index) { (label + spare).min(widest) } else { sliver };
            edges.push(edges[index] + cell);
        }
        Axis::Steps(edges, page)
    }

    /// The width that it uses.
    pub(crate) fn width(&self) -> f64 {
        match self {
            Axis::Linear(_, width) => *width,
            Axis::Steps(edges, _) => edges.last().copied().unwrap_or_default(),
        }
    }

    /// The distance of a moment from the left end.
    pub(crate) fn x(&self, steps: &Steps, now: Moment) -> f64 {
        let edges = match self {
            Axis::Linear(end, width) => return part(now.time, Time::ZERO, *end) * width,
            Axis::Steps(edges, _) => edges,
        };
        let index = steps.over(now);
        let Some([before, start, end]) = times(steps, index) else { return self.width() };
        let part = match now.time < start || start == end {
            true => IDLE * part(now.time, before, start),
            false => IDLE + (1.0 - IDLE) * part(now.time, start, end),
        };
        edges[index] + part * (edges[index + 1] - edges[index])
    }

    /// The index of the step whose cell is at a distance from the left end.
    pub(crate) fn step_at(&self, x: f64) -> Option<usize> {
        let Axis::Steps(edges, _) = self else { return None };
        Some(edges.partition_point(|it| *it < x).clamp(1, edges.len() - 1) - 1)
    }

    /// The moment at a distance from the left end.
    pub(crate) fn moment(&self, steps: &Steps, x: f64) -> Moment {
        let mix = |from: Time, to: Time, part: f64| {
            Moment::at(Time(from.0 + ((to.0 - from.0) as f64 * part) as u64))
        };
        let (edges, index) = match (self, self.step_at(x)) {
            (Axis::Steps(edges, _), Some(index)) => (edges, index),
            (Axis::Linear(end, width), _) => return mix(Time::ZERO, *end, x / width.max(1.0)),
            _ => return Moment::default(),
        };
        let part = (x - edges[index]) / (edges[index + 1] - edges[index]);
        let [before, start, end] = times(steps, index).unwrap_or_default();
        let earliest = index.checked_sub(1).map_or(Moment::default(), |it| steps.all()[it].end);
        earliest.max(match part {
            ..IDLE => mix(before, start, part.max(0.0) / IDLE),
            ..0.98 if start < end => mix(start, end, (part - IDLE) / (1.0 - IDLE)),
            _ => steps.all()[index].end,
        })
    }
}

/// When the step before one ends, and when it starts and ends itself.
fn times(steps: &Steps, index: usize) -> Option<[Time; 3]> {
    let step = steps.all().get(index)?;
    let before = steps.all()[..index].last().map_or(Time::ZERO, |it| it.end.time);
    Some([before, step.start.time.max(before), step.end.time])
}

fn part(now: Time, from: Time, until: Time) -> f64 {
    (now.since(from).as_micros() as f64 / until.since(from).as_micros().max(1) as f64).min(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use dynamo_session::trace::shared::SharedRun;

    #[test]
    fn any_number_of_steps_fits_and_the_current_one_has_a_label() {
        for (count, width) in [(1, 150.0), (5, 1_000.0), (16, 150.0), (16, 1_000.0), (900, 300.0)] {
            let labels: Vec<f64> = (0..count).map(|it| 50.0 + (it % 4 * 15) as f64).collect();
            for anchor in 0..count {
                let axis = Axis::of_steps(&labels, anchor, width);
                let Axis::Steps(edges, page) = &axis else { panic!("no steps") };
                assert!(page.contains(&anchor) && axis.width() < width + 0.01, "{axis:?}");
                assert!(page.clone().all(|it| edges[it + 1] - edges[it] >= labels[it] - 0.01));
            }
        }
    }

    #[test]
    fn dragging_visits_every_step_and_never_goes_back() {
        let script = "dynamo 1\nat 1s crash n3\nat 9s c1 put k v\nat 60s restart n3\n";
        let run = SharedRun::play(script.parse().expect("a script"));
        let steps = &run.index().steps;
        let axis = Axis::of_steps(&vec![60.0; steps.all().len()], 0, 900.0);
        let moments: Vec<_> =
            (0..=axis.width() as u32).map(|x| axis.moment(steps, x.into())).collect();
        assert!(moments.is_sorted());
        assert!(steps.all().iter().all(|it| moments.contains(&it.end)));
    }
}

//! The times that the chart marks: the bands of faults and changes, and the counted period.

use dynamo_check::audit::health::{Band, BandKind};
use dynamo_explain::phrases::text::instant;
use dynamo_scene::chart::Scale;
use dynamo_scene::chart::axes::{add, rectangle, write};
use dynamo_scene::shape::{Anchor, Item, Point, Shape};
use dynamo_scene::stage::{fitted, text_width};
use dynamo_sim::Time;

use super::{AXIS, BAND_ROWS, FONT, HealthChart, LEAST_BAR, MEASURE, REACH, ROW};
use crate::health::describe;

/// The height of the marks at both ends of the period.
const PERIOD_ENDS: f64 = 7.0;

/// How far to the right a row of bands is filled.
#[derive(Clone, Copy)]
struct BandRow {
    band_end: f64,
    label_end: f64,
}

/// Where a band is drawn.
struct PlacedBand<'a> {
    band: &'a Band,
    left: f64,
    right: f64,
    /// The row of its strip and its label, if one has room.
    row: Option<usize>,
    label_start: f64,
    label: String,
}

fn class_of(band: &Band) -> &'static str {
    match band.kind {
        BandKind::Node => "health-band node",
        BandKind::Network => "health-band network",
        BandKind::Membership | BandKind::Instant => "health-band change",
    }
}

/// The width of a band's label, with its margins.
fn label_width(text: &str) -> f64 {
    text_width(text, MEASURE) + 6.0
}

impl HealthChart<'_> {
    fn placed_bands(&self) -> Vec<PlacedBand<'_>> {
        let mut placed = Vec::new();
        let Some((_, run)) = self.runs.first() else { return placed };
        let mut rows = [BandRow { band_end: f64::MIN, label_end: f64::MIN }; BAND_ROWS];
        for band in &run.bands {
            let left = self.x(band.from);
            let right = self.x(band.until.unwrap_or(run.end));
            let (label_start, label) = self.band_label(band, right, &rows);
            let free = rows.iter().position(|row| row.band_end.max(row.label_end) <= label_start);
            let row = free.or_else(|| rows.iter().rposition(|row| row.label_end <= label_start));
            if let Some(row) = row {
                let band_end = right.max(rows[row].band_end);
                rows[row] = BandRow { band_end, label_end: label_start + label_width(&label) };
            }
            placed.push(PlacedBand { band, left, right, row, label_start, label });
        }
        placed
    }

    pub(super) fn paint_bands(&self, items: &mut Vec<Item>) {
        let floor = self.height() - AXIS;
        let bands = self.placed_bands();
        for &PlacedBand { band, left, right, row, .. } in &bands {
            let top = row.unwrap_or(BAND_ROWS) as f64 * ROW;
            let class = class_of(band);
            let width = (right - left).max(LEAST_BAR);
            // The requests of a second run have that run's own faults behind them.
            let d = match self.runs.len() {
                1 => rectangle(left, top, width, floor - top),
                _ => {
                    rectangle(left, top, width, self.top(1) - top)
                        + &rectangle(left, self.top(2), width, floor - self.top(2))
                }
            };
            add(items, class, Shape::Path { d });
            items.last_mut().into_iter().for_each(|it| it.title = Some(describe(band)));
            if row.is_some() {
                let d = rectangle(left, top, width, ROW - 1.0);
                add(items, &format!("{class} head"), Shape::Path { d });
            }
        }
        for placed in &bands {
            let Some(row) = placed.row else { continue };
            let at = (placed.label_start + 3.0, (row as f64 + 0.5) * ROW);
            write(items, "health-title", at, &placed.label, Anchor::Start);
        }
        self.paint_bands_of_second_run(items);
    }

    /// Only those that the first run lacks need a label.
    fn paint_bands_of_second_run(&self, items: &mut Vec<Item>) {
        let [(_, first), (_, second)] = self.runs else { return };
        let top = self.top(1);
        let floor = self.top(2);
        let mut label_end = 0.0;
        for band in &second.bands {
            let left = self.x(band.from);
            let width = (self.x(band.until.unwrap_or(second.end)) - left).max(LEAST_BAR);
            add(items, class_of(band), Shape::Path { d: rectangle(left, top, width, floor - top) });
            if let Some(item) = items.last_mut() {
                item.title = Some(describe(band));
            }
            let is_shared = first
                .bands
                .iter()
                .any(|other| (other.from, &other.label) == (band.from, &band.label));
            if !is_shared && left >= label_end {
                let label = fitted(&band.label, MEASURE, self.width - left);
                let at = (left + 3.0, floor - self.data_height() + ROW / 2.0);
                write(items, "health-title", at, &label, Anchor::Start);
                label_end = left + label_width(&label);
            }
        }
    }

    /// Where the label of a band starts, and its text. `right` is where the band ends.
    fn band_label(&self, band: &Band, right: f64, rows: &[BandRow]) -> (f64, String) {
        let left = self.x(band.from);
        // In the row of a band that goes on, a plain label would seem to end that band.
        let plus = if rows.iter().all(|row| row.band_end > left) { "+ " } else { "" };
        let text = fitted(&format!("{plus}{}", band.label), MEASURE, 150.0);
        let start = left.min(self.width - label_width(&text));
        let free_from = rows.iter().map(|row| row.label_end).fold(f64::MAX, f64::min);
        let has_ended_before = band.until.is_some() && right <= free_from;
        if start >= free_from || has_ended_before {
            return (start, text);
        }
        // Other labels push this one to the right of its time, so it states that time if it can.
        let with_time = format!("{text} at {}", instant(band.from));
        let fits = |text: &str| free_from + label_width(text) <= self.width;
        if fits(&with_time) {
            (free_from, with_time)
        } else if fits(&text) {
            (free_from, text)
        } else {
            (start, text)
        }
    }

    /// The fault that a press above the lanes selects. A finger need not hit its row.
    pub fn fault_at(&self, at: Point) -> Option<&Band> {
        if at.y >= self.top(0) {
            return None;
        }
        let pressed_row = (at.y / ROW) as usize;
        let mut nearest = None;
        let mut least = REACH;
        for placed in self.placed_bands() {
            let Some(row) = placed.row.filter(|_| placed.band.fault.is_some()) else { continue };
            let left = placed.left.min(placed.label_start);
            let right = placed.right.max(placed.label_start + label_width(&placed.label));
            let across = (left - at.x).max(at.x - right).max(0.0);
            let distance = across + if row == pressed_row { 0.0 } else { REACH / 2.0 };
            // A later band is drawn over an earlier one.
            if distance <= least {
                nearest = Some(placed.band);
                least = distance;
            }
        }
        nearest
    }

    /// Draws a bracket along the time axis, and the period's name in place of the times there.
    pub(super) fn paint_period(&self, axis: &mut Scale, items: &mut Vec<Item>) {
        let Some((_, run)) = self.runs.first() else { return };
        let Some(name) = &run.period_name else { return };
        let floor = self.height() - AXIS;
        let left = self.x(run.total.start);
        let right = self.x(run.total.end).max(left + LEAST_BAR);
        let mut d = rectangle(left, floor, right - left, 2.0);
        for x in [left, right - 2.0] {
            d += &rectangle(x, floor + 2.0 - PERIOD_ENDS, 2.0, PERIOD_ENDS);
        }
        add(items, "health-period", Shape::Path { d });

        let name = fitted(name, FONT, self.width);
        let half = text_width(&name, FONT) / 2.0;
        let middle = f64::midpoint(left, right).min(self.width - half).max(half);
        write(items, "health-title", (middle, floor + 10.0), &name, Anchor::Middle);
        for (time, label) in &mut axis.ticks {
            if (self.x(Time(*time as u64)) - middle).abs() < half + label_width(label) {
                label.clear();
            }
        }
    }
}

//! Counts of lengths of time, and of shares. Adding two of them is exact and needs no order, so runs
//! can be played anywhere and in any order.

use dynamo_core::collections::Map;
use serde::{Deserialize, Serialize};

/// Buckets in every doubling. The middle of a bucket is less than 1 % from all that it counts.
const PARTS: u64 = 64;

/// The bucket of what has not happened before the run ended.
const NEVER: u16 = u16::MAX;

/// The samples that a percentile needs before it is shown anywhere: enough that five lie above it.
/// That is 10 for the median, 500 for p99 and 5,000 for p99.9, and gives it an upper confidence bound.
pub(crate) const fn samples_needed(thousandths: u64) -> u64 {
    5_000_u64.div_ceil(1_000 - thousandths)
}

/// Why a percentile is missing.
pub const TOO_FEW_SAMPLES: &str =
    "The median needs 10 samples, p99 needs 500, and p99.9 needs 5,000.";

/// The place in a run that shows what a bucket counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SampleRun {
    /// The seed of the run.
    pub seed: u64,
    /// The number of the event.
    pub event: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Bucket {
    count: u64,
    /// The one with the lowest seed, then the first event. So adding needs no order.
    example: SampleRun,
}

/// How often each value came up.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "Vec<Row>", from = "Vec<Row>")]
pub struct Histogram(Map<u16, Bucket>);

/// A bucket as it is written: its index, its count, seed and event of its example.
type Row = (u16, u64, u64, u32);

/// A value of a histogram, and a place that shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// The value; none if it did not happen before the run ended.
    pub value: Option<u64>,
    /// Where to see it.
    pub example: SampleRun,
}

/// The bucket of a value.
fn index(value: u64) -> u16 {
    if value < 2 * PARTS {
        return value as u16;
    }
    let shift = u64::from(value.ilog2() - PARTS.ilog2());
    (shift * PARTS + (value >> shift)) as u16
}

/// The middle of a bucket.
fn middle(index: u16) -> u64 {
    let index = u64::from(index);
    if index < 2 * PARTS {
        return index;
    }
    let shift = index / PARTS - 1;
    ((index - shift * PARTS) << shift) + (1 << (shift - 1))
}

impl Histogram {
    /// Counts a value; none for what did not happen before the run ended.
    pub fn count(&mut self, value: Option<u64>, example: SampleRun) {
        self.add_bucket(value.map_or(NEVER, index), Bucket { count: 1, example });
    }

    fn add_bucket(&mut self, index: u16, more: Bucket) {
        match self.0.get_mut(&index) {
            Some(bucket) => {
                bucket.count += more.count;
                bucket.example = bucket.example.min(more.example);
            }
            None => drop(self.0.insert(index, more)),
        }
    }

    /// Adds the counts of another.
    pub fn add(&mut self, other: &Histogram) {
        for (index, bucket) in other.0.iter() {
            self.add_bucket(*index, *bucket);
        }
    }

    /// How many values there are.
    pub fn total(&self) -> u64 {
        self.0.values().map(|bucket| bucket.count).sum()
    }

    /// Every value with its count, and how many of them are in `part`. The example is one of those, if
    /// there are any.
    pub fn parts<'a>(&'a self, part: &'a Histogram) -> impl Iterator<Item = (Point, u64, u64)> {
        self.0.iter().map(|(index, all)| {
            let value = (*index != NEVER).then(|| middle(*index));
            let some = part.0.get(index);
            let example = some.unwrap_or(all).example;
            (Point { value, example }, all.count, some.map_or(0, |bucket| bucket.count))
        })
    }

    /// How many values are within a bucket of this one.
    pub(crate) fn near(&self, value: u64) -> u64 {
        let index = index(value);
        let near = index.saturating_sub(1)..=index.saturating_add(1).min(NEVER - 1);
        near.filter_map(|index| self.0.get(&index)).map(|bucket| bucket.count).sum()
    }

    /// Every value with its count, the smallest first, and last what never happened.
    pub fn points(&self) -> impl Iterator<Item = (Point, u64)> {
        self.0.iter().map(|(index, bucket)| {
            let value = (*index != NEVER).then(|| middle(*index));
            (Point { value, example: bucket.example }, bucket.count)
        })
    }

    /// The mean and its 95% confidence interval (normal approximation), if there are any values.
    pub fn mean(&self) -> Option<(f64, (f64, f64))> {
        let (mut count, mut sum, mut squares) = (0.0, 0.0, 0.0);
        for (point, times) in self.points() {
            let Some(value) = point.value else { continue };
            let (value, times) = (value as f64, times as f64);
            count += times;
            sum += times * value;
            squares += times * value * value;
        }
        (count > 0.0).then(|| {
            let mean = sum / count;
            let variance = (squares - sum * mean).max(0.0) / (count - 1.0).max(1.0);
            let half = 1.96 * libm::sqrt(variance / count);
            (mean, ((mean - half).max(0.0), mean + half))
        })
    }

    /// The value of this rank, counted from 1.
    fn at_rank(&self, rank: u64) -> Option<Point> {
        let mut before = 0;
        self.points().find_map(|(point, count)| {
            before += count;
            (before >= rank).then_some(point)
        })
    }

    /// The nearest rank of so many thousandths, and between which ranks it would be 95 times in 100
    /// if this were done again.
    fn ranks(&self, thousandths: u64) -> (u64, u64, u64) {
        let total = self.total();
        let rank = (total * thousandths).div_ceil(1_000).max(1);
        let share = thousandths as f64 / 1_000.0;
        let spread = 1.96 * libm::sqrt(total as f64 * share * (1.0 - share));
        let spread = spread.ceil() as u64;
        (rank.saturating_sub(spread).max(1), rank, (rank + spread).min(total))
    }

    /// The value that so many thousandths of all do not exceed: 999 for the 99.9th percentile.
    pub fn percentile(&self, thousandths: u64) -> Option<Point> {
        self.at_rank(self.ranks(thousandths).1)
    }

    /// [`Histogram::percentile`], if there are enough samples to show it.
    pub fn estimate(&self, thousandths: u64) -> Option<Point> {
        self.percentile(thousandths).filter(|_| self.total() >= samples_needed(thousandths))
    }

    /// Between which values the percentile would be 95 times in 100.
    pub(crate) fn percentile_range(&self, thousandths: u64) -> Option<(Point, Point)> {
        let (low, _, high) = self.ranks(thousandths);
        self.at_rank(low).zip(self.at_rank(high))
    }
}

impl From<Histogram> for Vec<Row> {
    fn from(histogram: Histogram) -> Self {
        let row = |(index, bucket): (&u16, &Bucket)| {
            (*index, bucket.count, bucket.example.seed, bucket.example.event)
        };
        histogram.0.iter().map(row).collect()
    }
}

impl From<Vec<Row>> for Histogram {
    fn from(rows: Vec<Row>) -> Self {
        let mut histogram = Histogram::default();
        for (index, count, seed, event) in rows {
            histogram.add_bucket(index, Bucket { count, example: SampleRun { seed, event } });
        }
        histogram
    }
}

/// Between which shares the true one is 95 times in 100, if `hits` of `total` were counted (Wilson's
/// interval).
pub(crate) fn share_range(hits: u64, total: u64) -> (f64, f64) {
    if total == 0 {
        return (0.0, 1.0);
    }
    let (n, z) = (total as f64, 1.96);
    let share = hits as f64 / n;
    let middle = (share + z * z / (2.0 * n)) / (1.0 + z * z / n);
    let half =
        z * libm::sqrt(share * (1.0 - share) / n + z * z / (4.0 * n * n)) / (1.0 + z * z / n);
    let low = if hits == 0 { 0.0 } else { middle - half };
    let high = if hits == total { 1.0 } else { middle + half };
    (low, high)
}

#[cfg(test)]
mod tests {
    use super::*;

    const HERE: SampleRun = SampleRun { seed: 3, event: 7 };

    #[test]
    fn a_bucket_is_less_than_one_percent_from_all_that_it_counts() {
        for value in
            (0..300).chain((8..40).flat_map(|bits| [(1 << bits) - 1, 1 << bits, 77 << bits]))
        {
            let shown = middle(index(value));
            assert!(shown.abs_diff(value) * 100 < value.max(1), "{value} is shown as {shown}");
        }
        let all: Vec<u16> = (0..100_000).map(index).collect();
        assert!(all.windows(2).all(|two| two[0] <= two[1]), "larger values have later buckets");
    }

    #[test]
    fn percentiles_are_nearest_ranks_and_show_where_to_look() {
        let mut histogram = Histogram::default();
        for value in 1..=100 {
            histogram.count(Some(value), SampleRun { seed: 200 - value, event: 1 });
        }
        let value = |thousandths| histogram.percentile(thousandths).and_then(|it| it.value);
        assert_eq!((value(500), value(990), value(1_000)), (Some(50), Some(99), Some(100)));
        assert_eq!(histogram.percentile(500).map(|it| it.example.seed), Some(150));
        let (low, high) = histogram.percentile_range(500).expect("a range");
        assert_eq!((low.value, high.value), (Some(40), Some(60)));
        assert_eq!(Histogram::default().percentile(500), None);
    }

    #[test]
    fn a_percentile_is_shown_once_five_samples_lie_above_it() {
        for (thousandths, needed, text) in
            [(500, 10, "needs 10 "), (990, 500, "needs 500,"), (999, 5_000, "needs 5,000")]
        {
            let mut histogram = Histogram::default();
            (1..needed).for_each(|_| histogram.count(Some(1), HERE));
            assert_eq!(histogram.estimate(thousandths), None);
            histogram.count(Some(1), HERE);
            assert!(histogram.estimate(thousandths).is_some() && TOO_FEW_SAMPLES.contains(text));
            assert_eq!(needed - histogram.ranks(thousandths).1, 5);
        }
    }

    #[test]
    fn what_never_happened_is_behind_all_that_did() {
        let mut histogram = Histogram::default();
        histogram.count(None, HERE);
        histogram.count(Some(u64::from(u32::MAX)), HERE);
        assert!(histogram.percentile(500).is_some_and(|it| it.value.is_some()));
        assert_eq!(histogram.percentile(990), Some(Point { value: None, example: HERE }));
    }

    #[test]
    fn the_order_of_adding_does_not_matter() {
        let of = |values: &[(u64, u64)]| {
            let mut histogram = Histogram::default();
            for (value, seed) in values {
                histogram.count(Some(*value), SampleRun { seed: *seed, event: 1 });
            }
            histogram
        };
        let (one, two) = (of(&[(5, 9), (7, 1)]), of(&[(5, 2), (1_000_000, 4)]));
        let sum = |first: &Histogram, second: &Histogram| {
            let mut sum = first.clone();
            sum.add(second);
            sum
        };
        assert_eq!(sum(&one, &two), sum(&two, &one));
        assert_eq!(sum(&one, &two), of(&[(1_000_000, 4), (5, 2), (5, 9), (7, 1)]));
    }

    #[test]
    fn a_mean_has_a_confidence_interval() {
        let mut histogram = Histogram::default();
        assert_eq!(histogram.mean(), None);
        [1, 3].into_iter().for_each(|value| histogram.count(Some(value), HERE));
        assert_eq!(histogram.mean(), Some((2.0, (2.0 - 1.96, 2.0 + 1.96))));
    }

    #[test]
    fn a_share_lies_within_its_range() {
        let (low, high) = share_range(10, 100);
        assert!((0.05..0.06).contains(&low) && (0.17..0.18).contains(&high), "{low} {high}");
        assert_eq!(share_range(0, 10).0, 0.0);
        assert!(share_range(0, 1_000).1 < 0.005);
    }
}

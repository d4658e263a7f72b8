//! The event queue: what happens next, ordered by time, then by the order of scheduling.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use dynamo_core::collections::Map;

use crate::time::Time;

/// Names a scheduled event, so that it can be cancelled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Handle {
    place: u32,
    /// The number of the event, in the order of scheduling.
    sequence: u32,
}

/// A bucket holds the events of 2^13 microseconds. The messages of a fast network fall into the
/// current one, most timers into later ones.
const BUCKET_BITS: u32 = 13;
/// Cancelled events are removed when there are more of them than of the others, and than this.
const SWEEP: usize = 64;

/// Events that are still to come.
///
/// An event of the current instant waits in a line, one of the current bucket in a heap, a later one
/// in its bucket, which is poured into the heap when its time has come. Most timers are cancelled
/// before that. In a bucket this costs nothing, and the heap stays small.
#[derive(Clone, Debug)]
pub struct EventQueue<T> {
    /// The time of the event that was popped last.
    now: Time,
    /// Events that were scheduled since then for the same instant. They come after those in the heap.
    at_once: VecDeque<Due>,
    /// Events of the buckets before `next_bucket`.
    near: BinaryHeap<Reverse<Due>>,
    next_bucket: u64,
    far: Map<u64, Vec<Due>>,
    places: Vec<Place<T>>,
    free: Vec<u32>,
    sequence: u32,
    /// How many of all these are cancelled.
    stale: usize,
}

/// The time, the sequence and the place of an event in one number, so that the heap compares and
/// moves little.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Due(u128);

impl Due {
    fn new(time: Time, handle: Handle) -> Self {
        let Handle { sequence, place } = handle;
        let low = u128::from(sequence) << 32 | u128::from(place);
        Due(u128::from(time.as_micros()) << 64 | low)
    }

    fn time(self) -> Time {
        Time((self.0 >> 64) as u64)
    }

    fn handle(self) -> Handle {
        Handle { sequence: (self.0 >> 32) as u32, place: self.0 as u32 }
    }
}

#[derive(Clone, Debug)]
struct Place<T> {
    time: Time,
    sequence: u32,
    /// None in a free place.
    event: Option<T>,
}

impl<T> Default for EventQueue<T> {
    fn default() -> Self {
        EventQueue {
            now: Time::ZERO,
            at_once: VecDeque::new(),
            near: BinaryHeap::new(),
            next_bucket: 0,
            far: Map::new(),
            places: Vec::new(),
            free: Vec::new(),
            sequence: 0,
            stale: 0,
        }
    }
}

impl<T> EventQueue<T> {
    /// Schedules an event, not before the one that was popped last.
    pub fn schedule(&mut self, time: Time, event: T) -> Handle {
        self.sequence += 1;
        let sequence = self.sequence;
        let scheduled = Place { time, sequence, event: Some(event) };
        let place = match self.free.pop() {
            Some(place) => {
                self.places[place as usize] = scheduled;
                place
            }
            None => {
                self.places.push(scheduled);
                (self.places.len() - 1) as u32
            }
        };
        let handle = Handle { place, sequence };
        let due = Due::new(time, handle);
        let bucket = time.as_micros() >> BUCKET_BITS;
        if time == self.now {
            self.at_once.push_back(due);
        } else if bucket < self.next_bucket {
            self.near.push(Reverse(due));
        } else {
            self.far.entry(bucket).or_default().push(due);
        }
        handle
    }

    /// About how many bytes a copy takes.
    pub fn weight(&self) -> usize {
        let named = self.places.len() - self.free.len() + self.stale;
        self.places.len() * size_of::<Place<T>>() + named * size_of::<Due>()
    }

    /// Cancels an event, if it is still to come, and returns it with its time.
    pub fn cancel(&mut self, handle: Handle) -> Option<(Time, T)> {
        let place = self.places.get(handle.place as usize)?;
        if place.sequence != handle.sequence {
            return None;
        }
        let time = place.time;
        let event = self.clear(handle.place)?;
        self.stale += 1;
        if self.stale > SWEEP + self.places.len() - self.free.len() {
            self.sweep();
        }
        Some((time, event))
    }

    /// About how many events are pending.
    pub(crate) fn pending(&self) -> usize {
        self.places.len() - self.free.len()
    }

    /// The pending events, in no particular order.
    pub(crate) fn events_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.places.iter_mut().filter_map(|place| place.event.as_mut())
    }

    /// The time of the next event.
    pub(crate) fn next_time(&mut self) -> Option<Time> {
        self.next().map(Due::time)
    }

    /// Removes and returns the next event.
    pub fn pop(&mut self) -> Option<(Time, T)> {
        let due = self.next()?;
        if self.at_once.front() == Some(&due) {
            self.at_once.pop_front();
        } else {
            self.near.pop();
        }
        self.now = due.time();
        self.clear(due.handle().place).map(|event| (due.time(), event))
    }

    /// The next event. It is then the first in the line or in the heap.
    fn next(&mut self) -> Option<Due> {
        loop {
            while let Some(Reverse(due)) = self.near.peek() {
                let due = *due;
                if due.time() > self.now && !self.at_once.is_empty() {
                    break;
                }
                if is_live(&self.places, due) {
                    return Some(due);
                }
                self.near.pop();
                self.stale -= 1;
            }
            while let Some(due) = self.at_once.front() {
                if is_live(&self.places, *due) {
                    return Some(*due);
                }
                self.at_once.pop_front();
                self.stale -= 1;
            }
            if !self.near.is_empty() {
                continue;
            }
            let bucket = *self.far.first()?.0;
            self.next_bucket = bucket + 1;
            let poured = self.far.remove(&bucket)?.into_iter();
            self.near.extend(poured.map(Reverse));
        }
    }

    /// Removes what names cancelled events.
    fn sweep(&mut self) {
        self.at_once.retain(|due| is_live(&self.places, *due));
        self.near.retain(|Reverse(due)| is_live(&self.places, *due));
        for (_, bucket) in self.far.iter_mut() {
            bucket.retain(|due| is_live(&self.places, *due));
        }
        self.stale = 0;
    }

    fn clear(&mut self, place: u32) -> Option<T> {
        let here = self.places.get_mut(place as usize)?;
        let event = here.event.take();
        if event.is_some() {
            self.free.push(place);
        }
        event
    }
}

fn is_live<T>(places: &[Place<T>], due: Due) -> bool {
    let Handle { place, sequence } = due.handle();
    let place = places.get(place as usize);
    place.is_some_and(|it| it.sequence == sequence && it.event.is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_of_one_instant_keep_their_order_and_can_be_cancelled() {
        let mut queue = EventQueue::default();
        queue.schedule(Time(5), 'c');
        queue.schedule(Time(2), 'a');
        let gone = queue.schedule(Time(2), 'x');
        queue.schedule(Time(2), 'b');
        assert_eq!(queue.cancel(gone), Some((Time(2), 'x')));
        assert_eq!(queue.cancel(gone), None);
        // The freed place is used again; the old handle must not reach the new event.
        queue.schedule(Time(9), 'd');
        assert_eq!(queue.cancel(gone), None);
        let mut order = Vec::new();
        while let Some((_, event)) = queue.pop() {
            order.push(event);
        }
        assert_eq!(order, ['a', 'b', 'c', 'd']);
        assert_eq!(queue.next_time(), None);
    }

    #[test]
    fn the_queue_gives_what_a_sorted_list_gives() {
        let mut queue = EventQueue::default();
        let mut list: Vec<(u64, u32, Handle)> = Vec::new();
        let mut chance = crate::randomness::Seed(3).draw("agenda", &());
        let mut draw = |bound: u64| {
            chance = chance.next();
            chance.below(bound)
        };
        let mut now = 0;
        for number in 0..20_000 {
            match draw(8) {
                0..4 => {
                    let far = [1, 70, 5_000, 3_000_000, 1 << 40][draw(5) as usize];
                    let time = now + draw(far);
                    let handle = queue.schedule(Time(time), number);
                    list.push((time, number, handle));
                }
                4 if !list.is_empty() => {
                    let (time, number, handle) = list.remove(draw(list.len() as u64) as usize);
                    assert_eq!(queue.cancel(handle), Some((Time(time), number)));
                    assert_eq!(queue.cancel(handle), None);
                }
                _ => {
                    let next = list.iter().min().copied();
                    // Earlier events can still be scheduled after a look ahead.
                    assert_eq!(queue.next_time(), next.map(|(time, ..)| Time(time)));
                    if draw(2) == 0 {
                        list.retain(|it| Some(*it) != next);
                        let taken = queue.pop();
                        assert_eq!(taken, next.map(|(time, number, _)| (Time(time), number)));
                        now = next.map_or(now, |(time, ..)| time);
                    }
                }
            }
        }
    }

    #[test]
    fn cancelled_events_do_not_pile_up() {
        let mut queue = EventQueue::default();
        for number in 0..100_000 {
            let handle = queue.schedule(Time(1_000_000 + number), 'x');
            queue.cancel(handle);
        }
        assert!(queue.weight() < 10_000, "{}", queue.weight());
        assert_eq!(queue.next_time(), None);
    }
}

//! Judges a run by its clients' histories and its disks, without the code that is tested.

use dynamo_core::RequestId;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Time, View};

use super::key;

/// The requests for the key.
pub struct History(Vec<RequestView>);

impl History {
    pub fn since(view: &View, start: Time) -> Self {
        let all = view.requests.values().filter(|it| it.at >= start && it.started.key == key());
        let mut all: Vec<RequestView> = all.map(|it| (**it).clone()).collect();
        all.sort_by_key(|it| it.event);
        History(all)
    }

    /// The confirmed puts, with the time of their confirmation.
    fn confirmed(&self) -> impl Iterator<Item = (&RequestView, Time)> {
        self.0.iter().filter_map(|put| match &put.ended {
            Some((at, Ended::Stored, _)) => Some((put, *at)),
            _ => None,
        })
    }

    /// The successful gets, with the puts whose values they returned.
    fn reads(&self) -> impl Iterator<Item = (Time, Vec<RequestId>)> {
        self.0.iter().filter_map(|get| match &get.ended {
            Some((_, Ended::Found { siblings }, _)) => {
                Some((get.at, siblings.iter().map(|it| it.request).collect()))
            }
            _ => None,
        })
    }

    /// Whether a version is that of a put, or was written by a client that had seen it.
    fn covers(&self, version: RequestId, put: RequestId) -> bool {
        let request = self.0.iter().find(|it| it.started.request == version);
        version == put
            || request.is_some_and(|request| match &request.started.access {
                Access::Put { replaces, .. } => replaces.iter().any(|it| self.covers(*it, put)),
                Access::Get { .. } => false,
            })
    }

    pub fn has_stale_read(&self) -> bool {
        self.reads().any(|(began, found)| {
            let mut earlier = self.confirmed().filter(|(_, at)| *at < began);
            earlier.any(|(put, _)| !found.iter().any(|it| self.covers(*it, put.started.request)))
        })
    }

    pub fn successful_reads(&self) -> usize {
        self.reads().count()
    }

    /// Whether a confirmed put is on no disk, and nor is any version whose client had seen it.
    pub fn has_lost_write(&self, view: &View) -> bool {
        self.confirmed().any(|(put, _)| {
            let disks = view.nodes.values().flat_map(|node| node.disk.values());
            !disks
                .flat_map(|it| it.siblings())
                .any(|(_, it)| self.covers(it.request, put.started.request))
        })
    }

    /// Whether a get lacks a version that the get before it returned.
    pub fn has_read_that_goes_back(&self) -> bool {
        self.reads().zip(self.reads().skip(1)).any(|((_, before), (_, after))| {
            before.iter().any(|put| !after.iter().any(|it| self.covers(*it, *put)))
        })
    }

    pub fn has_failed_get(&self) -> bool {
        let mut gets = self.0.iter().filter(|it| matches!(it.started.access, Access::Get { .. }));
        gets.any(|it| matches!(it.ended, Some((_, Ended::Failed(_), _))))
    }

    pub fn has_failed_put(&self) -> bool {
        let mut puts = self.0.iter().filter(|it| matches!(it.started.access, Access::Put { .. }));
        puts.any(|it| matches!(it.ended, Some((_, Ended::Failed(_) | Ended::Unknown(_), _))))
    }

    /// How many of the last two confirmed puts the last get returned, if they were concurrent.
    pub fn kept_of_concurrent_puts(&self) -> Option<usize> {
        let puts: Vec<_> = self.confirmed().collect();
        let [.., (one, one_at), (other, other_at)] = puts[..] else { return None };
        let (began, found) = self.reads().last()?;
        let is_race = other.at < one_at && one_at.max(other_at) < began;
        is_race
            .then(|| [one, other].iter().filter(|it| found.contains(&it.started.request)).count())
    }
}

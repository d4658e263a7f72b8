//! The get that precedes a merge: whether one is needed, and why it has returned no siblings.

use dynamo_analysis::account::Account;
use dynamo_analysis::replicas::merged;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_explain::phrases::listed;
use dynamo_explain::steps::versions;
use dynamo_sim::trace::Ended;
use dynamo_sim::{View, reach};

use super::unmerged;
use crate::trace::shared::SharedRun;

/// The puts whose versions are on some disk, and which nothing has replaced.
pub(crate) fn stored_siblings(view: &View, key: &Key) -> Vec<RequestId> {
    merged(view, key).siblings().map(|(_, sibling)| sibling.request).collect()
}

/// The user's latest get that has returned all of those, unless its client has written since.
pub(crate) fn complete_read(run: &SharedRun, view: &View, key: &Key) -> Option<RequestId> {
    let stored = stored_siblings(view, key);
    let complete = view.clients.keys().filter_map(|client| {
        let (read, siblings) = unmerged(view, key, *client)?;
        let is_read = |put: &RequestId| siblings.iter().any(|sibling| sibling.request == *put);
        (run.index().is_scripted(read) && stored.iter().all(is_read)).then_some(read)
    });
    complete.max_by_key(|read| view.requests.get(read).map(|request| request.event))
}

/// Why a get has left its client nothing to merge, given the cluster before and after it.
pub(crate) fn obstacle(
    run: &SharedRun,
    before: &View,
    after: &View,
    get: RequestId,
) -> Option<String> {
    let account = Account::of(run.get().trace(), after, get)?;
    let (client, key) = (get.client, &account.started.key);
    let (_, ended) = account.ended.as_ref()?;
    let Ended::Found { siblings } = ended else {
        return Some(format!("{client}’s get failed, so it has nothing to merge."));
    };
    let name = |put| versions(after, key, &mut std::iter::once(put));
    let got = match &siblings[..] {
        [] => "no version".into(),
        [only] => format!("only {}", name(only.request)),
        _ => return None,
    };
    let is_missed = |put: &RequestId| siblings.iter().all(|sibling| sibling.request != *put);
    let missed = stored_siblings(before, key).into_iter().find(is_missed)?;
    let cause = cause(before, &account, missed)?;
    Some(format!("{client} got {got}, so it cannot merge yet. {} {cause}", name(missed)))
}

/// The rest of a sentence about a version that a successful get has missed.
fn cause(view: &View, get: &Account, missed: RequestId) -> Option<String> {
    let (attempt, key) = (get.success()?, &get.started.key);
    let names =
        |nodes: &[NodeId]| listed(&nodes.iter().map(|node| view.name(*node)).collect::<Vec<_>>());
    let (mut reachable, mut cut_off, mut stopped) = (Vec::new(), Vec::new(), Vec::new());
    for (&node, state) in &view.nodes {
        let mut disk = state.disk.iter();
        if !disk.any(|(slot, stored)| slot.key == *key && stored.dot_of(missed).is_some()) {
            continue;
        }
        if reach::responds(view, node, attempt.coordinator) {
            reachable.push(node);
        } else if reach::is_running(view, node) {
            cut_off.push(node);
        } else {
            stopped.push(node);
        }
    }
    let used: Vec<NodeId> = attempt.responders().iter().map(|it| it.replica.node).collect();
    Some(if !reachable.is_empty() {
        let (holders, used, r) = (names(&reachable), names(&used), get.started.needed);
        format!("was on {holders}, but with R = {r} the get waited only for {used}.")
    } else if !cut_off.is_empty() {
        format!("is on {}, which the get could not reach. Heal the network first.", names(&cut_off))
    } else {
        format!("is only on {}, which must be running first.", names(&stopped))
    })
}

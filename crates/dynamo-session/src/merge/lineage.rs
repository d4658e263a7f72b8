//! The versions that siblings descend from, which only the simulator knows.

use std::rc::Rc;

use dynamo_core::collections::Map;
use dynamo_core::{Key, RequestId};
use dynamo_merge::{Ancestry, Version, dropped_by};
use dynamo_sim::View;
use dynamo_sim::trace::Access;

/// The ancestry of these puts of a key.
pub(crate) fn ancestry(view: &View, key: &Key, puts: &[RequestId]) -> Ancestry {
    let (mut versions, mut indices) = (Vec::new(), Map::<RequestId, usize>::new());
    for &put in view.minted.get(key).map_or(&[][..], |it| it) {
        if let Some(Access::Put { value, replaces, .. }) =
            view.requests.get(&put).map(|it| &it.started.access)
        {
            let parents = replaces.iter().filter_map(|it| indices.get(it).copied()).collect();
            let value = value.as_ref().map(|it| it.as_str().into());
            indices.insert(put, versions.len());
            versions.push(Version { put, value, parents });
        }
    }
    let siblings: Vec<usize> =
        (0..versions.len()).filter(|it| puts.contains(&versions[*it].put)).collect();
    versions.truncate(siblings.last().map_or(0, |it| it + 1));
    Ancestry::new(versions, siblings)
}

/// A sentence for each loss. A delete, and a put that replaced no siblings, have none.
pub fn dropped(view: &View, put: RequestId) -> Vec<String> {
    let Some(started) = view.requests.get(&put).map(|request| &request.started) else {
        return Vec::new();
    };
    match &started.access {
        Access::Put { value: Some(value), replaces, .. } if replaces.len() > 1 => {
            dropped_by(&Rc::new(ancestry(view, &started.key, replaces)), value.as_str())
        }
        _ => Vec::new(),
    }
}

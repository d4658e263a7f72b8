//! The explanation of a get that misses an unconfirmed put, which has no quorum to overlap.

use alloc::format;
use alloc::vec::Vec;

use dynamo_check::audit::{Anomaly, Flag};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Run, View};

use super::Reason;
use crate::phrases::Names;
use crate::stage::counted;
use crate::steps::narrator::{nodes, version};

/// What comes before a read that went back: the put, if it has timed out, and the get that found it.
pub(super) fn steps(run: &Run, view: &View, flag: &Flag) -> Vec<Reason> {
    if flag.anomaly != Anomaly::WentBack {
        return Vec::new();
    }
    let name = version(view, &flag.key, flag.write);
    let ends =
        || view.requests.values().filter_map(|it| Some((it.started.request, it.ended.as_ref()?)));
    let has_found = |ended: &Ended| matches!(ended, Ended::Found { siblings } if siblings.iter().any(|it| it.request == flag.write));
    let put = ends().find(|(id, end)| *id == flag.write && end.1 != Ended::Stored);
    let get = ends().filter(|(_, end)| has_found(&end.1)).min_by_key(|(_, end)| end.2);
    let reasons = put.into_iter().chain(get).filter_map(|(id, end)| {
        let (title, text) = if id == flag.write {
            (
                "A put timed out".into(),
                format!("{name} is not confirmed, but it is not rolled back."),
            )
        } else {
            let used = nodes(Names::of(view), &counted(run.trace(), view, id));
            (
                format!("{} read {name}", id.client),
                format!("That get used {used}, and found {name}."),
            )
        };
        let (moment, caption) = (run.trace().get(end.2)?.moment, Some(text.clone()));
        Some(Reason {
            title,
            caption,
            text: [text].into(),
            moment,
            request: Some(id),
            ..Reason::default()
        })
    });
    reasons.collect()
}

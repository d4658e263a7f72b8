//! A client's request in words.

use dynamo_sim::script::Quoted;
use dynamo_sim::trace::Access;
use dynamo_sim::view::RequestView;

use super::{Names, WAITING, ended_after};

/// A request, and how it has ended if it has.
pub fn request_sentence(view: &RequestView, names: Names<'_>) -> String {
    let (request, key) = (view.started.request, &view.started.key);
    let what = match &view.started.access {
        Access::Get { .. } => format!("{request} reads {key}"),
        Access::Put { value: None, .. } => format!("{request} deletes {key}"),
        Access::Put { value: Some(value), .. } => {
            format!("{request} writes {key} = {}", Quoted(value.as_str()))
        }
    };
    match &view.ended {
        None => format!("{what}. {WAITING}"),
        Some((_, ended, _)) => {
            format!("{what}. {}", ended_after(ended, None, names))
        }
    }
}

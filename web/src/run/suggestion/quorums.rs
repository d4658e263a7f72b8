//! The steps of the chapter on N, R and W: the same race, first with R = W = 1 and then with 2.

use dynamo_sim::script::Setting;
use dynamo_sim::{Command, hold};

use super::facts::Facts;
use super::{Mechanism, Step, Suggestion};
use crate::run::hold::overtaking_get;

/// The next step, unless the chapter is over.
pub(super) fn scene(facts: &Facts) -> Option<Suggestion> {
    let view = facts.view;
    let (n, r, w) = view.settings.quorum.into();
    let held = hold::held(view).find_map(|(id, _)| Some((id, overtaking_get(view, id)?)));
    if let Some((_, (node, get))) = held.filter(|(id, _)| !facts.has_read_since(*id)) {
        let label = format!("get through {}", view.name(node));
        return Some(Suggestion::new(label, "What does a get see if it asks that replica?", get));
    }
    if facts.commands(&|it| matches!(it, Command::Set(Setting::W(_)))) == 0 {
        let question = "How much faster is a put that waits for only one?";
        return Some(Suggestion::with("put with R = 1 and W = 1", question, Step::Race));
    }
    (r + w <= n).then(|| {
        let question = "What if the put and the get each wait for two of the three?";
        Suggestion::with("repeat with R = 2 and W = 2", question, Step::Repeat)
            .showing(Mechanism::Overlap)
    })
}

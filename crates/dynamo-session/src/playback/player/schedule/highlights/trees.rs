//! In the Merkle view: the levels of one search of each repair. Equal roots and the other searches
//! are not drawn.

use dynamo_core::Message;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::message::MessageKind;
use dynamo_explain::phrases::Names;
use dynamo_explain::steps::Repair;

use super::{Feature, Flight, Highlight, Showing};
use crate::trace::shared::SharedRun;

/// Whether a message belongs to anti-entropy, and the Merkle view decides how long that takes.
pub(crate) fn is_left_to_trees(showing: &Showing<'_>, message: &Message) -> bool {
    showing.watched.has_trees
        && (matches!(message, Message::Compare(_) | Message::Hashes(_))
            || matches!(message.subject(), Subject::Task(task) if matches!(task.kind, TaskKind::Repair { .. })))
}

/// One highlight for each message of the searches that are drawn.
pub(crate) fn levels(showing: &Showing<'_>, run: &SharedRun, flights: &[Flight]) -> Vec<Highlight> {
    let (index, played) = (run.index(), run.get());
    let names = Names::of_setup(&played.script().setup);
    let commands_before = |search: &Repair| index.acts.partition_point(|act| *act < search.id);
    let repairs = index.steps.repairs().chunk_by(|one, next| {
        one.nodes[0] == next.nodes[0] && commands_before(one) == commands_before(next)
    });
    let mut all = Vec::new();
    for searches in repairs.take_while(|searches| searches[0].moment <= showing.end) {
        let Some(search) = run.drawn_search(searches, showing.watched.key.as_ref()) else {
            continue;
        };
        let Some(exchange) = run.exchange(&search) else { continue };
        let [asker, peer] = search.nodes.map(|node| names.node(node));
        let mut has_key = false;
        for sent in &exchange.sent {
            has_key |= sent.kind == MessageKind::Mend;
            let Ok(at) = flights.binary_search_by_key(&sent.event, |flight| flight.id) else {
                continue;
            };
            let text = match sent.event {
                _ if has_key => format!("{asker} and {peer} exchange the keys that differ."),
                id if id < search.id => format!("{asker} sends {peer} its root hashes."),
                id if id == search.id => format!("The roots differ. {peer} sends the next level."),
                _ => format!("{asker} descends only where the hashes differ."),
            };
            all.push(Highlight::new(flights[at].start, flights[at].end, Feature::Level, text));
        }
    }
    all
}

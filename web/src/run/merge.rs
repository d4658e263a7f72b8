//! Semantic reconciliation (4.4): compares the siblings that a client has read, builds the merged
//! value from the user's choices, and says what those lose. Nothing here needs a browser.

mod ancestry;
mod arrays;
mod comparison;
mod draft;
mod effects;
mod order;
mod prose;
mod row;
mod table;

use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

pub use ancestry::{Ancestry, Version};
pub use arrays::Array;
pub use comparison::Comparison;
pub use draft::{Choice, Draft};
use dynamo_core::{ClientId, Key, RequestId, Sibling, Value};
use dynamo_scene::json::Reading;
use dynamo_sim::script::{ContextChoice, OperationCommand, OperationKind};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Command, View};
pub use effects::{Change, Edit, Effect};
pub use row::{Cell, Kind, Row};

/// A merge that the user has begun.
#[derive(Clone, Debug, PartialEq)]
pub struct Merging {
    /// The get that returned the siblings.
    pub read: RequestId,
    /// Its key.
    pub key: Key,
    /// The siblings.
    pub ancestry: Rc<Ancestry>,
    /// The choices so far.
    pub draft: Rc<Draft>,
    /// Whether it is graded, so that nothing may hint at the answer.
    pub is_exercise: bool,
}

impl Merging {
    /// The merge of what a get returned. It continues `draft` if that is about the same versions.
    pub fn of(view: &View, read: RequestId, draft: &Draft, is_exercise: bool) -> Option<Merging> {
        let key = view.requests.get(&read)?.started.key.clone();
        let (_, siblings) = unmerged(view, &key, read.client).filter(|it| it.0 == read)?;
        let puts: Vec<_> = siblings.iter().map(|it| it.request).collect();
        let ancestry = Rc::new(Ancestry::of(view, &key, &puts));
        let mut hasher = DefaultHasher::new();
        ancestry.siblings.hash(&mut hasher);
        ancestry.versions.iter().for_each(|it| (&it.value, &it.parents).hash(&mut hasher));
        let draft = Rc::new(match hasher.finish() {
            conflict if conflict == draft.conflict => draft.clone(),
            conflict => {
                Draft { conflict, hides_ancestor: draft.hides_ancestor, ..Draft::default() }
            }
        });
        Some(Merging { read, key, ancestry, draft, is_exercise })
    }

    /// Whether the client holds these siblings in a view, which may be of another time or branch.
    pub fn is_due(&self, view: &View) -> bool {
        let is_known = |sibling: &Sibling| {
            let mut known = self.ancestry.siblings.iter().map(|it| &self.ancestry.versions[*it]);
            known.any(|it| it.put == sibling.request && it.value.as_deref() == sibling.text())
        };
        unmerged(view, &self.key, self.read.client)
            .is_some_and(|(read, siblings)| read == self.read && siblings.iter().all(is_known))
    }

    /// The siblings side by side.
    pub fn comparison(&self) -> Comparison {
        Comparison::of(self.ancestry.clone(), &self.draft, !self.is_exercise)
    }

    /// The draft after the user has said how to compare an array. That changes its rows, and only
    /// the choices for the other rows remain.
    pub fn with_reading(&self, array: &str, reading: Reading) -> Draft {
        let mut draft = Draft::clone(&self.draft);
        draft.readings.retain(|it| it.0 != array);
        draft.readings.push((array.into(), reading));
        let (old, new) = (self.comparison(), Comparison::of(self.ancestry.clone(), &draft, false));
        draft.rows.retain_mut(|(at, _)| {
            let is_same = |row: &Row| old.rows().get(*at).is_some_and(|it| it.is_same(row));
            new.rows().iter().position(is_same).map(|moved| *at = moved).is_some()
        });
        draft
    }
}

/// A client's last read of a key, if it returned siblings and the client has not written since.
pub fn unmerged<'a>(
    view: &'a View,
    key: &Key,
    client: ClientId,
) -> Option<(RequestId, &'a [Sibling])> {
    let state = view.clients.get(&client)?;
    let (read, held) = (*state.answers.get(key)?, state.held.get(key)?);
    let (_, Ended::Found { siblings }, _) = view.requests.get(&read)?.ended.as_ref()? else {
        return None;
    };
    let is_held = siblings.iter().all(|it| held.contains(&it.request));
    let is_idle = view.under_way.iter().all(|request| request.client != client);
    (siblings.len() > 1 && is_held && is_idle).then_some((read, siblings))
}

/// A put with the context of the client's read, which covers all siblings. `None` deletes.
pub fn put(client: ClientId, key: &Key, value: Option<Value>) -> Command {
    Command::Operation(OperationCommand {
        request: RequestId { client, operation: 0 },
        kind: OperationKind::Put { value, context: ContextChoice::Held },
        key: key.clone(),
        via: None,
        needed: None,
        strictness: None,
    })
}

#[cfg(test)]
mod json_tests;
#[cfg(test)]
mod tests;

//! The merge of the siblings that a client has read in a run. `dynamo-merge` compares their values.

mod lineage;
pub(crate) mod reading;

use std::rc::Rc;

use dynamo_core::{ClientId, Key, RequestId, Sibling, Value};
use dynamo_merge::{Ancestry, Comparison, Content, Draft, Rule, Start, migrated};
use dynamo_sim::script::{ContextChoice, OperationCommand, OperationKind};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Command, View};
pub use lineage::dropped;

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
        let ancestry = Rc::new(lineage::ancestry(view, &key, &puts));
        // An author's choices from free play must not reappear in the exercise.
        let draft = Rc::new(match dynamo_merge::fingerprint(&ancestry) ^ u64::from(is_exercise) {
            conflict if conflict == draft.conflict => migrated(draft, &ancestry, is_exercise),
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

    /// The choices that the paper's cart would make, unless the user has begun to choose.
    pub(crate) fn union(&self) -> Option<Draft> {
        if self.draft.start.is_some() || !self.draft.rows.is_empty() {
            return None;
        }
        let is_text = self.comparison().lists().iter().any(|it| it.content == Content::Text);
        let draft = self.draft.starting(Start::Rule(Rule::Union));
        Some(if is_text { draft.matching("", dynamo_merge::ITEMS) } else { draft })
    }

    /// The siblings side by side.
    pub fn comparison(&self) -> Comparison {
        Comparison::of(&self.ancestry, &self.draft, self.is_exercise)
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
pub(crate) fn put(client: ClientId, key: &Key, value: Option<Value>) -> Command {
    Command::Operation(OperationCommand {
        request: RequestId { client, operation: 0 },
        kind: OperationKind::Put { value, context: ContextChoice::Held },
        key: key.clone(),
        via: None,
        needed: None,
        strictness: None,
    })
}

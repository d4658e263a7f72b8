//! The controls for puts, gets and deletes.

use dynamo_core::{ClientId, Key, RequestId};
use dynamo_merge::json::canonical;
use dynamo_sim::script::{ContextChoice, OperationCommand, OperationKind, Setting};
use dynamo_sim::trace::Access;
use dynamo_sim::{Command, View};

use super::{Control, Row};
use crate::commands::forms::{OperationForm, Verb};
use crate::commands::proposal;
use crate::session::{Action, UserInput};
use crate::trace::index::clients;

/// This many puts of new keys in a solution come from Add keys.
const BATCH: usize = 8;

fn verb(request: &OperationCommand) -> Verb {
    match request.kind {
        OperationKind::Get { .. } => Verb::Get,
        OperationKind::Put { value: Some(_), .. } => Verb::Put,
        OperationKind::Put { value: None, .. } => Verb::Delete,
    }
}

pub(super) fn is_blind(request: &OperationCommand) -> bool {
    matches!(request.kind, OperationKind::Put { context: ContextChoice::None, .. })
}

fn is_from_batch(request: &OperationCommand) -> bool {
    matches!(&request.kind, OperationKind::Put { value: Some(value), .. } if value.as_str() == "v1")
        && request.key.as_str().starts_with('k')
}

/// A sibling to start from if the value is JSON, whose syntax the picture does not show.
fn document(view: &View, siblings: &[RequestId], solution: &[&OperationCommand]) -> Option<String> {
    let is_answer = |text: &str| {
        solution.iter().any(|it| {
        matches!(&it.kind, OperationKind::Put { value: Some(value), .. } if canonical(value.as_str()) == canonical(text))
    })
    };
    let values = siblings.iter().filter_map(|put| proposal::written(view, *put));
    values
        .filter(|it| it.starts_with(['{', '[']) && !is_answer(it))
        .min_by_key(|it| it.len())
        .map(String::from)
}

/// The value of the one version that a client holds, if that has replaced siblings.
fn merged_value<'a>(view: &'a View, held: &[RequestId]) -> Option<&'a str> {
    let [put] = held else { return None };
    let Access::Put { replaces, .. } = &view.requests.get(put)?.started.access else { return None };
    if replaces.len() > 1 { proposal::written(view, *put) } else { None }
}

impl Row<'_> {
    pub(super) fn requests(&mut self, mut solution: Vec<&OperationCommand>, asks_for_merge: bool) {
        let batch = solution.iter().filter(|it| is_from_batch(it)).count();
        if batch >= BATCH {
            solution.retain(|it| !is_from_batch(it));
            self.button("Add keys", Action::InTurn(UserInput::AddKeys(batch as u16)));
        }
        let Some(first) = solution.first() else { return };
        let any = |test: &dyn Fn(&OperationCommand) -> bool| solution.iter().any(|it| test(it));
        let view = self.view;
        let (n, r, w) = view.quorum().into();
        if let Some(mode) = solution.iter().find_map(|it| it.strictness) {
            self.cluster(&Command::Set(Setting::Mode(mode)));
        }

        let mut client = first.request.client;
        if any(&|it| it.request.client != ClientId(1)) {
            let mut all = clients(&self.run.get());
            for request in &solution {
                if !all.contains(&request.request.client) {
                    all.push(request.request.client);
                }
            }
            let own = all.iter().position(|it| *it == client).unwrap_or(0);
            client = all[self.choose("Client", all.iter().map(ClientId::to_string).collect(), own)];
        }
        let mut form = OperationForm { key: first.key.as_str().into(), ..OperationForm::default() };
        if any(&|it| it.via.is_some()) {
            let names = view.nodes.keys().map(|it| view.name(*it));
            let options = ["any".to_string()].into_iter().chain(names).collect();
            let index = self.choose("Send to", options, 0).checked_sub(1);
            let node = index.and_then(|it| view.nodes.keys().nth(it));
            form.options.via = node.map(ToString::to_string).unwrap_or_default();
        }
        for (label, is_get, now, field) in
            [("R", true, r, &mut form.options.r), ("W", false, w, &mut form.options.w)]
        {
            let is_set = any(&|it| it.needed.is_some() && (verb(it) == Verb::Get) == is_get);
            if is_set && !self.has(label) {
                *field = self.count(label, n, now).to_string();
            }
        }
        if any(&is_blind) {
            form.options.forgets = self.entry("Blind write").is_some_and(|it| it == "true");
            self.add("Blind write", Control::Switch(form.options.forgets, None));
        }
        if any(&|it| it.key != first.key) {
            form.key = self.text("Key", form.key);
        }
        let mut is_merging = false;
        if any(&|it| verb(it) == Verb::Put) {
            let proposed = Key::new(form.key.as_str()).ok().and_then(|key| {
                let held = proposal::held(view, &key, client);
                // The proposal would be the union of the siblings, which is the student's work.
                is_merging = !form.options.forgets && held.len() > 1;
                let new = || match is_merging {
                    true => document(view, &held, &solution),
                    // A further item would look like the correction of a merge that has failed.
                    false if asks_for_merge && let Some(merged) = merged_value(view, &held) => {
                        Some(merged.into())
                    }
                    false => Some(proposal::value(view, &key, client)),
                };
                proposal::retry(view, &key, client).or_else(new)
            });
            form.value = self.text("Value", proposed.unwrap_or_default());
        }

        let verbs = [("Put", Verb::Put), ("Get", Verb::Get), ("Delete", Verb::Delete)];
        // Only a client that has read the siblings can merge them.
        let is_offered = |kind| any(&|it| verb(it) == kind) || kind == Verb::Get && asks_for_merge;
        for (label, kind) in verbs.into_iter().filter(|it| is_offered(it.1)) {
            let action = match form.operation(kind, RequestId { client, operation: 0 }, n) {
                _ if kind == Verb::Put && is_merging && form.value.is_empty() => {
                    Err(format!("{client} has read siblings. Enter the value that replaces them."))
                }
                Ok(request) => Ok(Action::InTurn(UserInput::Request(request))),
                Err(wrong) => Err(wrong.key.or(wrong.value).or(wrong.needed).unwrap_or_default()),
            };
            self.add(label, Control::Button(action));
        }
        let writes_after_reading = solution.windows(2).any(|it| {
            (verb(it[0]), verb(it[1])) == (Verb::Get, Verb::Put)
                && it[0].request.client == it[1].request.client
        });
        if asks_for_merge || writes_after_reading {
            self.add("Merge siblings", Control::Merge(client));
        }
    }

    fn text(&mut self, label: &str, default: String) -> String {
        let text = self.entry(label).cloned().unwrap_or(default);
        self.add(label, Control::Text(text.clone()));
        text
    }
}

//! The controls for puts, gets and deletes.

use dynamo_core::{ClientId, Key, RequestId};
use dynamo_sim::Command;
use dynamo_sim::script::{ContextChoice, OperationCommand, OperationKind, Setting};
use dynamo_words as say;

use super::{Control, Row};
use crate::run::forms::{OperationForm, Verb};
use crate::run::index::clients;
use crate::run::proposal;
use crate::run::session::Action;

/// This many puts of new keys in a solution come from Add keys.
const BATCH: usize = 8;

fn verb(request: &OperationCommand) -> Verb {
    match request.kind {
        OperationKind::Get { .. } => Verb::Get,
        OperationKind::Put { value: Some(_), .. } => Verb::Put,
        OperationKind::Put { value: None, .. } => Verb::Delete,
    }
}

fn is_from_batch(request: &OperationCommand) -> bool {
    matches!(&request.kind, OperationKind::Put { value: Some(value), .. } if value.as_str() == "v1")
        && request.key.as_str().starts_with('k')
}

impl Row<'_> {
    pub(super) fn requests(&mut self, mut solution: Vec<&OperationCommand>, asks_for_merge: bool) {
        let batch = solution.iter().filter(|it| is_from_batch(it)).count();
        if batch >= BATCH {
            solution.retain(|it| !is_from_batch(it));
            self.button("Add keys", Action::AddKeys(batch as u16));
        }
        let Some(last) = solution.last() else { return };
        let any = |test: &dyn Fn(&OperationCommand) -> bool| solution.iter().any(|it| test(it));
        let (shown, view) = (self.shown, &*self.shown.view);
        let (n, r, w) = view.settings.quorum.into();
        if let Some(mode) = solution.iter().find_map(|it| it.strictness) {
            self.cluster(&Command::Set(Setting::Mode(mode)));
        }

        let mut client = ClientId(1);
        if any(&|it| it.request.client != ClientId(1)) {
            let mut all = clients(&shown.run.get());
            for request in &solution {
                if !all.contains(&request.request.client) {
                    all.push(request.request.client);
                }
            }
            client = all
                [self.choose(say::play::CLIENT, all.iter().map(ClientId::to_string).collect(), 0)];
        }
        let mut form = OperationForm { key: last.key.as_str().into(), ..OperationForm::default() };
        if any(&|it| it.via.is_some()) {
            let names = view.nodes.keys().map(|it| view.name(*it));
            let options = ["any".to_string()].into_iter().chain(names).collect();
            let index = self.choose(say::client::VIA, options, 0).checked_sub(1);
            let node = index.and_then(|it| view.nodes.keys().nth(it));
            form.via = node.map(ToString::to_string).unwrap_or_default();
        }
        for (label, is_get, now, field) in
            [("R", true, r, &mut form.r), ("W", false, w, &mut form.w)]
        {
            let is_set = any(&|it| it.needed.is_some() && (verb(it) == Verb::Get) == is_get);
            if is_set && !self.has(label) {
                *field = self.count(label, n, now).to_string();
            }
        }
        if any(&|it| matches!(it.kind, OperationKind::Put { context: ContextChoice::None, .. })) {
            form.forgets = self.entry(say::client::BLIND_WRITE).is_some_and(|it| it == "true");
            self.add(say::client::BLIND_WRITE, Control::Switch(form.forgets, None));
        }
        if any(&|it| it.key != last.key) {
            let focus = shown.focus.as_ref().map_or(form.key, |it| it.as_str().into());
            form.key = self.text(say::common::KEY, focus);
        }
        if any(&|it| verb(it) == Verb::Put) {
            let proposed = Key::new(form.key.as_str()).map(|key| {
                proposal::retry(view, &key, client)
                    .unwrap_or_else(|| proposal::value(view, &key, client))
            });
            form.value = self.text(say::play::VALUE, proposed.unwrap_or_default());
        }

        let verbs = [
            (say::play::PUT, Verb::Put),
            (say::play::GET, Verb::Get),
            (say::play::DELETE, Verb::Delete),
        ];
        for (label, kind) in verbs.into_iter().filter(|it| any(&|request| verb(request) == it.1)) {
            let action = match form.command(kind, RequestId { client, operation: 0 }, n) {
                Ok(Command::Operation(request)) => Ok(Action::Request(request)),
                Ok(command) => Ok(Action::Do(command)),
                Err(wrong) => Err(wrong.key.or(wrong.value).or(wrong.needed).unwrap_or_default()),
            };
            self.add(label, Control::Button(action));
        }
        let writes_after_reading = solution.windows(2).any(|it| {
            (verb(it[0]), verb(it[1])) == (Verb::Get, Verb::Put)
                && it[0].request.client == it[1].request.client
        });
        if asks_for_merge || writes_after_reading {
            self.add(say::merge::NAME, Control::Merge(client));
        }
    }

    fn text(&mut self, label: &str, default: String) -> String {
        let text = self.entry(label).cloned().unwrap_or(default);
        self.add(label, Control::Text(text.clone()));
        text
    }
}

//! Decides what a press on Put, Get or Delete leads to. It needs no browser.

use dynamo_core::{ClientId, Key, RequestId};
use dynamo_session::commands::forms::{OperationErrors, OperationForm, Verb};
use dynamo_session::commands::proposal;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use dynamo_sim::script::OperationCommand;

/// The form as it is filled in.
#[derive(Clone, PartialEq)]
pub(crate) struct Draft {
    pub client: ClientId,
    pub form: OperationForm,
    /// The N that limits the form's R and W.
    pub n: u8,
    /// The siblings that a put would replace, in a few characters.
    pub replaced: Option<String>,
}

/// What a press leads to.
#[derive(Debug, PartialEq)]
pub(crate) enum Submission {
    Send(OperationCommand),
    /// The put would replace siblings with an empty value. The text says what to do.
    NeedsValue(String),
    /// The client has seen no version that it could delete.
    NeedsRead,
    Invalid(OperationErrors),
}

impl Draft {
    /// A client's form, in the run where a button applies.
    pub(crate) fn new(turn: &Shown, client: ClientId, form: OperationForm) -> Draft {
        // A blind write has no context, so it replaces nothing.
        let key = if form.options.forgets { None } else { Key::new(form.key.as_str()).ok() };
        let replaced = key.and_then(|key| replaced(turn, &key, client));
        Draft { client, form, n: turn.view.quorum().n(), replaced }
    }

    pub(crate) fn submit(&self, verb: Verb, session: &Session) -> Submission {
        // The page has emptied the field, so as not to choose a sibling.
        if let Some(siblings) = &self.replaced
            && verb == Verb::Put
            && self.form.value.is_empty()
        {
            let advice = format!("Enter a value to replace {siblings}, or merge them.");
            return Submission::NeedsValue(advice);
        }
        // The session numbers the request when it is given.
        let id = RequestId { client: self.client, operation: 0 };
        let request = match self.form.operation(verb, id, self.n) {
            Ok(request) => request,
            Err(errors) => return Submission::Invalid(errors),
        };
        if verb == Verb::Delete && session.lacks_context(request.clone()) {
            return Submission::NeedsRead;
        }
        Submission::Send(request)
    }
}

/// The siblings that a client's next put would replace, in a few characters.
fn replaced(shown: &Shown, key: &Key, client: ClientId) -> Option<String> {
    let name = |put| shown.version_name(key, put);
    match proposal::siblings(&shown.view, key, client)[..] {
        [] | [_] => None,
        [one, other] => Some(format!("{} and {}", name(one)?, name(other)?)),
        ref all => Some(format!("all {}", all.len())),
    }
}

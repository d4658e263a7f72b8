//! What the user has entered into the request form, and has not sent. The form's client is
//! `Selection::client`, because All keys shows what that client can reach.

use dynamo_core::Key;

use crate::commands::forms::RequestOptions;

/// The draft of a request. It starts afresh when the user opens another document.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestForm {
    key: Option<String>,
    value: Option<EnteredValue>,
    options: RequestOptions,
    /// `Navigation::visit` of the document that the draft is for.
    visit: u32,
}

/// A text in Value that the page has not proposed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EnteredValue {
    /// The text.
    pub text: String,
    /// Where it comes from.
    pub origin: ValueOrigin,
    /// The key that this text is a version of. Put must not write it to any other key.
    pub version_of: Option<Key>,
}

/// Where an entered value comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueOrigin {
    /// The keyboard. It stays until it is put.
    Edited,
    /// A reload, or "Copy to form".
    Restored,
    /// It has been put, or is a later version of the key.
    Put,
}

/// A change of the request form.
#[derive(Clone, Debug)]
pub enum FormChange {
    /// Sets the text of Key, or lets it follow the key in focus.
    Key(Option<String>),
    /// Sets the text of Value, or lets the page propose one.
    Value(Option<EnteredValue>),
    /// Sets the fields under "More options".
    Options(RequestOptions),
    /// Forgets all that was entered, and the chosen client.
    Clear,
}

impl RequestForm {
    /// An empty form for a visit to a document.
    pub(crate) fn new(visit: u32) -> RequestForm {
        RequestForm { visit, ..RequestForm::default() }
    }

    pub(crate) fn visit(&self) -> u32 {
        self.visit
    }

    /// The text of Key, unless that follows the key in focus. It need not be a valid key.
    pub fn key(&self) -> Option<&str> {
        self.key.as_deref()
    }

    /// The text of Value for a key, unless the page proposes one.
    pub fn value_for(&self, key: Option<&Key>) -> Option<&EnteredValue> {
        self.value
            .as_ref()
            .filter(|value| value.version_of.as_ref().is_none_or(|of| Some(of) == key))
    }

    /// The fields under "More options".
    pub fn options(&self) -> &RequestOptions {
        &self.options
    }

    pub(crate) fn apply(&mut self, change: FormChange) {
        match change {
            FormChange::Key(text) => self.key = text,
            FormChange::Value(value) => self.value = value,
            FormChange::Options(options) => self.options = options,
            FormChange::Clear => *self = RequestForm::new(self.visit),
        }
    }
}

//! Put, get and delete as Rust calls, so that keys and values need no quoting.

use dynamo_core::effect::Refusal;
use dynamo_core::id::TooLong;
use dynamo_core::{ClientId, Key, RequestId, Sibling, Value};

use crate::history::Run;
use crate::script::{Command, ContextChoice, MAX_CLIENTS, OperationCommand, OperationKind};
use crate::trace::{Doubt, Ended, Refused};

/// Why [`Run::put`], [`Run::get`] or [`Run::delete`] did not succeed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RequestError {
    /// The key or the value is too long. Nothing was sent.
    #[error(transparent)]
    TooLong(#[from] TooLong),
    /// The client's number is not from 1 to [`MAX_CLIENTS`]. Nothing was sent.
    #[error("there is no client {0}; use c1 to c{MAX_CLIENTS}")]
    NoSuchClient(ClientId),
    /// The simulator refused the command. Nothing was sent.
    #[error(transparent)]
    Refused(#[from] Refused),
    /// The request failed, and wrote nothing.
    #[error("the request failed: {0:?}")]
    Failed(Refusal),
    /// The write was not acknowledged, but may be stored and appear in a later get.
    #[error("the write may or may not be stored: {0:?}")]
    Unknown(Doubt),
    /// The run reached a limit before the client had a result.
    #[error("the run has reached a limit; begin a new one")]
    LimitReached,
}

impl Run {
    /// Writes any text under a key, and advances the simulation until the client has the result.
    ///
    /// The value replaces the versions that this client last read or wrote. Other versions remain
    /// as its siblings, so to merge them, [`get`](Run::get) and then put with the same client.
    ///
    /// # Errors
    ///
    /// See [`RequestError`]. A key has at most 256 bytes, and a value at most 4,096.
    pub fn put(&mut self, client: ClientId, key: &str, value: &str) -> Result<(), RequestError> {
        let value = Some(Value::new(value)?);
        let put = OperationKind::Put { value, context: ContextChoice::Held };
        self.request(client, key, put).map(drop)
    }

    /// Reads a key, and advances the simulation until the client has the result.
    ///
    /// Returns one value per sibling, and none if the key is absent or deleted. [`Run::act`] also
    /// returns tombstones.
    ///
    /// # Errors
    ///
    /// See [`RequestError`].
    pub fn get(&mut self, client: ClientId, key: &str) -> Result<Vec<String>, RequestError> {
        let siblings = self.request(client, key, OperationKind::Get { not_found: None })?;
        Ok(siblings.iter().filter_map(Sibling::text).map(String::from).collect())
    }

    /// Deletes the versions that this client last read or wrote, by putting a tombstone.
    ///
    /// # Errors
    ///
    /// See [`RequestError`]. Except under last write wins, the client must have seen the key.
    pub fn delete(&mut self, client: ClientId, key: &str) -> Result<(), RequestError> {
        let delete = OperationKind::Put { value: None, context: ContextChoice::Held };
        self.request(client, key, delete).map(drop)
    }

    fn request(
        &mut self,
        client: ClientId,
        key: &str,
        kind: OperationKind,
    ) -> Result<Vec<Sibling>, RequestError> {
        // The run's script would not parse.
        if !(1..=MAX_CLIENTS).contains(&client.0) {
            return Err(RequestError::NoSuchClient(client));
        }
        let command = Command::Operation(OperationCommand {
            // `act` replaces 0 with the client's next number.
            request: RequestId { client, operation: 0 },
            kind,
            key: Key::new(key)?,
            via: None,
            needed: None,
            strictness: None,
        });
        match self.act(command)?.ok_or(RequestError::LimitReached)? {
            Ended::Stored => Ok(Vec::new()),
            Ended::Found { siblings } => Ok(siblings),
            Ended::Failed(refusal) => Err(RequestError::Failed(refusal)),
            Ended::Unknown(doubt) => Err(RequestError::Unknown(doubt)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLIENT: ClientId = ClientId(1);

    fn cluster() -> Run {
        Run::begin("dynamo 1\nsetup nodes=3 n=3 r=3 w=3".parse().unwrap())
    }

    #[test]
    fn any_text_is_stored_and_its_script_parses() {
        let parts = ["", "via", "=", "\"", "\\", " #", "\r\n", "\0", "“🛒”", "\u{feff}\u{2028}"];
        for first in parts {
            let mut run = cluster();
            for text in parts.map(|second| format!("{first}{second}")) {
                run.put(CLIENT, &text, &text).unwrap();
                assert_eq!(run.get(CLIENT, &text).unwrap(), [text.as_str()]);
                run.delete(CLIENT, &text).unwrap();
                assert_eq!(run.get(CLIENT, &text), Ok(Vec::new()));
            }
            assert_eq!(run.script().to_string().parse().as_ref(), Ok(run.script()));
        }
    }

    #[test]
    fn a_request_that_does_not_succeed_is_an_error() {
        let mut run = cluster();
        for client in [0, MAX_CLIENTS + 1].map(ClientId) {
            assert_eq!(run.get(client, "k"), Err(RequestError::NoSuchClient(client)));
        }
        assert!(matches!(run.put(CLIENT, "k", &"x".repeat(4097)), Err(RequestError::TooLong(_))));
        assert!(run.script().lines.is_empty());
        assert_eq!(run.delete(CLIENT, "k"), Err(Refused::NothingSeen.into()));
        run.act("crash n1".parse().unwrap()).unwrap();
        assert!(matches!(run.put(CLIENT, "k", "v"), Err(RequestError::Unknown(_))));
        assert!(matches!(run.get(CLIENT, "k"), Err(RequestError::Failed(_))));
    }
}

//! Turns typed form fields into commands, or into error messages.
//!
//! A new option of a request needs a field of [`RequestOptions`], a line in
//! [`OperationForm::operation`], and a control in `web/src/request/options.rs`. If the put of a merge
//! should have it too, add it to [`PutOptions`] and to `input/merging.rs`. An option that scripts lack
//! begins in `OperationCommand` of `dynamo-sim`.

use dynamo_core::{Change, Key, NodeId, Value};
use dynamo_sim::script::{
    ContextChoice, FIELDS, OperationCommand, OperationKind, Setting, half_width,
};
use dynamo_sim::{Command, ParseError, Setup, english};

/// The errors in the fields of an operation.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OperationErrors {
    /// About the key.
    pub key: Option<String>,
    /// About the value.
    pub value: Option<String>,
    /// About R or W.
    pub needed: Option<String>,
}

/// The fields of an operation, as typed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OperationForm {
    /// The key.
    pub key: String,
    /// The value.
    pub value: String,
    /// The fields under "More options".
    pub options: RequestOptions,
}

/// The options of an operation, as typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestOptions {
    /// The node to ask; empty for any.
    pub via: String,
    /// R of a get; empty for the cluster's setting.
    pub r: String,
    /// W of a put; empty for the cluster's setting.
    pub w: String,
    /// Whether a put is sent without the context that the client holds.
    pub forgets: bool,
}

/// The kind of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// A read.
    Get,
    /// A write.
    Put,
    /// A deletion.
    Delete,
}

/// The options that the put of a merge takes from the request form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PutOptions {
    /// The node that receives the put.
    pub via: Option<NodeId>,
    /// The put's own W.
    pub needed: Option<u8>,
    /// What is wrong with the W that was typed.
    pub error: Option<String>,
}

impl RequestOptions {
    /// The options for the put of a merge to `n` replicas.
    pub(crate) fn for_merge(&self, n: u8) -> PutOptions {
        let mut error = None;
        let needed = keep(quorum_number("W", &self.w, n), &mut error).flatten();
        PutOptions { via: node(&self.via), needed, error }
    }
}

impl OperationForm {
    /// The request, or the errors in the fields that it uses.
    pub fn operation(
        &self,
        verb: Verb,
        request: dynamo_core::RequestId,
        n: u8,
    ) -> Result<OperationCommand, OperationErrors> {
        let mut errors = OperationErrors::default();
        if self.key.is_empty() {
            errors.key = Some("Enter a key, such as cart.".to_string());
        }
        let key = keep(Key::new(self.key.as_str()), &mut errors.key);
        let value = match verb {
            Verb::Put => keep(Value::new(self.value.as_str()), &mut errors.value),
            Verb::Get | Verb::Delete => None,
        };
        let (letter, number) = match verb {
            Verb::Get => ("R", &self.options.r),
            Verb::Put | Verb::Delete => ("W", &self.options.w),
        };
        let needed = keep(quorum_number(letter, number, n), &mut errors.needed).flatten();
        let Some(key) = key else { return Err(errors) };
        if errors != OperationErrors::default() {
            return Err(errors);
        }
        let context = if self.options.forgets { ContextChoice::None } else { ContextChoice::Held };
        let kind = match verb {
            Verb::Get => OperationKind::Get { not_found: None },
            Verb::Put | Verb::Delete => OperationKind::Put { value, context },
        };
        let via = node(&self.options.via);
        let strictness = None;
        Ok(OperationCommand { request, kind, key, via, needed, strictness })
    }
}

fn keep<T, E: ToString>(result: Result<T, E>, error: &mut Option<String>) -> Option<T> {
    match result {
        Ok(value) => Some(value),
        Err(wrong) => {
            *error = Some(sentence(&wrong.to_string()));
            None
        }
    }
}

/// A clause as a sentence: with a capital at the start and a full stop at the end.
pub(crate) fn sentence(text: &str) -> String {
    english::capitalized(text) + "."
}

/// The node with this name.
pub fn node(name: &str) -> Option<NodeId> {
    name.strip_prefix('n')?.parse().ok().map(NodeId)
}

fn quorum_number(letter: &str, text: &str, n: u8) -> Result<Option<u8>, String> {
    if text.trim().is_empty() {
        return Ok(None);
    }
    let number =
        half_width(text).trim().parse::<u8>().ok().filter(|number| (1..=n).contains(number));
    let wrong = || format!("{letter} must be a whole number from 1 to N = {n}");
    number.map(Some).ok_or_else(wrong)
}

/// The command that changes a live setting. Another N is a membership command. `n` and `members`
/// limit the accepted values.
pub fn setting(name: &str, text: &str, n: u8, members: usize) -> Result<Command, String> {
    let text = half_width(text);
    let text = text.trim();
    let number = |letter: &str| match quorum_number(letter, text, n) {
        Ok(Some(_)) => Ok(()),
        Ok(None) => Err(format!("{letter} is required: enter a number from 1 to {n}.")),
        Err(wrong) => Err(sentence(&wrong)),
    };
    let line = match name {
        "n" => format!("replicas {text}"),
        "r" => number("R").map(|()| format!("set r={text}"))?,
        "w" => number("W").map(|()| format!("set w={text}"))?,
        _ => format!("set {name}={text}"),
    };
    let command = line.parse().map_err(|wrong: ParseError| format!("Expected {}.", wrong.expected));
    match command? {
        Command::Set(Setting::Mode(mode)) if mode.primaries(1) > n => {
            Err(format!("A quorum cannot require more than N = {n} primary replicas."))
        }
        Command::Membership { change: Change::Replicas(n), .. } if usize::from(n) > members => {
            Err(format!(
                "N can be at most {members}: the cluster has {}.",
                english::counted(members, "node")
            ))
        }
        command => Ok(command),
    }
}

/// The name of a wrong field of the setup, and an error message.
pub type SetupError = (&'static str, String);

/// A field of a setup as text.
pub(crate) fn value(setup: &Setup, name: &str) -> String {
    FIELDS.iter().find(|it| it.name == name).map(|it| (it.show)(setup)).unwrap_or_default()
}

/// Applies typed fields to a setup. They are checked like the fields of a script.
pub fn setup(
    mut setup: Setup,
    fields: &[(&'static str, String)],
) -> Result<Setup, Vec<SetupError>> {
    let mut errors = Vec::new();
    for field in &FIELDS {
        let Some((name, text)) = fields.iter().find(|(name, _)| *name == field.name) else {
            continue;
        };
        // Keys and names stay as they are typed.
        let narrow = half_width(text);
        let is_number = narrow.trim_start().starts_with(|first: char| first.is_ascii_digit());
        let text = if is_number && field.name != "key-positions" { &narrow } else { text };
        if let Err(expected) = field.enter(&mut setup, text) {
            errors.push((*name, format!("Expected {expected}.")));
        }
    }
    if errors.is_empty()
        && let Some((name, expected)) = setup.contradiction()
    {
        errors.push((name, format!("Expected {expected}.")));
    }
    if errors.is_empty() { Ok(setup) } else { Err(errors) }
}

/// A request keeps its number while it keeps its client, or else gets one that no branch uses.
pub(crate) fn numbered(
    tree: &dynamo_sim::history::BranchTree,
    command: &Command,
    old: &Command,
) -> Command {
    let mut command = command.clone();
    if let Command::Operation(it) = &mut command {
        let client = it.request.client;
        let free = || tree.places().iter().map(|it| tree.script(it.0).next_operation(client)).max();
        let kept = old.request().filter(|it| it.client == client).map(|it| it.operation);
        it.request.operation = kept.or_else(free).unwrap_or(1);
    }
    command
}

#[cfg(test)]
mod tests {
    use super::*;
    use dynamo_core::{ClientId, RequestId};

    fn command(form: OperationForm, verb: Verb) -> Result<String, OperationErrors> {
        let request = RequestId { client: ClientId(1), operation: 4 };
        form.operation(verb, request, 3).map(|request| Command::Operation(request).to_string())
    }

    #[test]
    fn numbers_can_be_typed_in_full_width() {
        assert_eq!(quorum_number("R", "　２", 3), Ok(Some(2)));
        let loss = setting("loss", "０。１", 3, 5).map(|command| command.to_string());
        assert_eq!(loss.as_deref(), Ok("set loss=0.1"));
        let changed = setup(Setup::default(), &[("nodes", "７".into())]);
        assert_eq!(changed.map(|setup| setup.nodes), Ok(7));
    }

    fn form() -> OperationForm {
        OperationForm { key: "cart".into(), value: "milk".into(), ..OperationForm::default() }
    }

    #[test]
    fn what_is_typed_becomes_the_line_that_a_script_would_have() {
        let put = OperationForm {
            options: RequestOptions {
                via: "n2".into(),
                w: " 3 ".into(),
                forgets: true,
                ..RequestOptions::default()
            },
            ..form()
        };
        let line = "c1.4 put cart \"milk\" via n2 context none w=3";
        assert_eq!(command(put, Verb::Put).as_deref(), Ok(line));
        assert_eq!(command(form(), Verb::Get).as_deref(), Ok("c1.4 get cart"));
    }

    #[test]
    fn only_a_put_minds_the_value() {
        let long = || OperationForm { value: "x".repeat(5000), ..form() };
        for verb in [Verb::Get, Verb::Delete] {
            assert_eq!(command(long(), verb), command(form(), verb));
        }
    }

    #[test]
    fn every_wrong_field_is_named_at_once() {
        let wrong = OperationForm {
            key: String::new(),
            value: "x".repeat(5000),
            options: RequestOptions { w: "4".into(), ..RequestOptions::default() },
        };
        let errors = command(wrong, Verb::Put).unwrap_err();
        assert_eq!(errors.key.as_deref(), Some("Enter a key, such as cart."));
        assert_eq!(
            errors.value.as_deref(),
            Some("The value has 5000 bytes, at most 4096 are accepted.")
        );
        assert_eq!(errors.needed.as_deref(), Some("W must be a whole number from 1 to N = 3."));
    }

    #[test]
    fn a_setting_is_read_or_told_what_it_can_be() {
        let line = |name, text| setting(name, text, 3, 5).map(|command| command.to_string());
        let reads =
            |name, text, expected: &str| assert_eq!(line(name, text).as_deref(), Ok(expected));
        reads("capacity", " 20 ", "set capacity=20");
        reads("checksums", "off", "set checksums=off");
        reads("late", "2s", "set late=2s");
        reads("w", "3", "set w=3");
        reads("mode", "primaries-3", "set mode=primaries-3");
        reads("exchange-every", "never", "set exchange-every=never");
        reads("n", "4", "replicas 4");
        let wrong = |name, text, expected: &str| {
            assert_eq!(line(name, text), Err(expected.to_string()));
        };
        wrong("capacity", "0", "Expected any, or a number of messages from 1 to 65535.");
        wrong("gossip-every", "", "Expected a duration from 1us to 3650d, such as 25ms.");
        wrong("r", "", "R is required: enter a number from 1 to 3.");
        wrong("mode", "primaries-4", "A quorum cannot require more than N = 3 primary replicas.");
        wrong("n", "0", "Expected N, a number from 1 to 64.");
        wrong("n", "9", "N can be at most 5: the cluster has 5 nodes.");
        assert!(line("corruption", "0.1 late=2s").is_err());
    }

    #[test]
    fn a_setup_is_judged_as_in_a_script() {
        let fields = |nodes: &str, n: &str, r: &str| {
            [("nodes", nodes.to_string()), ("n", n.to_string()), ("r", r.to_string())]
        };
        assert_eq!(setup(Setup::default(), &fields("7", "5", "4")).unwrap().quorum.r(), 4);
        let errors = setup(Setup::default(), &fields("3", "5", "2")).unwrap_err();
        assert_eq!(errors[0].0, "n");
        assert!(errors[0].1.contains("3"), "{errors:?}");
        assert_eq!(setup(Setup::default(), &fields("x", "3", "9")).unwrap_err().len(), 2);
    }
}

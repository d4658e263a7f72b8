//! A change of a step's commands that is typed, but not applied yet.

use dynamo_core::{Value, wire};
use dynamo_sim::script::{OperationCommand, OperationKind};
use dynamo_sim::{Command, Script, Setup};
use yew::prelude::*;

use crate::state::store::Dispatch;

/// The first line of a stored draft says what the rest is.
const VALUE: &str = "value";
const LINES: &str = "lines";

/// The field for the commands. Unlike a caption, half a command cannot be applied.
#[derive(Clone, PartialEq)]
pub struct Draft {
    /// The commands that it was begun from.
    pub of: Vec<Command>,
    /// The value of a single put, or else the commands as lines of a script.
    pub text: String,
    pub is_value: bool,
    pub error: Option<String>,
}

fn value(commands: &mut [Command]) -> Option<&mut Value> {
    match commands {
        [Command::Operation(OperationCommand { kind: OperationKind::Put { value, .. }, .. })] => {
            value.as_mut()
        }
        _ => None,
    }
}

fn printed(commands: &[Command], setup: &Setup) -> String {
    commands.iter().map(|it| setup.print_command(it)).collect::<Vec<_>>().join("\n")
}

impl Draft {
    fn new(commands: &[Command], setup: &Setup) -> Draft {
        let mut of = commands.to_vec();
        let own = value(&mut of).map(|it| it.as_str().to_string());
        let is_value = own.is_some();
        Draft { text: own.unwrap_or_else(|| printed(commands, setup)), is_value, of, error: None }
    }

    /// The draft with these commands as lines of a script.
    pub fn as_lines(&self, commands: &[Command], setup: &Setup) -> Draft {
        Draft { text: printed(commands, setup), is_value: false, error: None, ..self.clone() }
    }

    /// Whether it differs from the step.
    pub fn is_changed(&self, setup: &Setup) -> bool {
        self.read(setup).as_ref() != Ok(&self.of)
    }

    /// The draft with the text that [`Draft::stored`] has returned, if there is any.
    fn restored(self, stored: &str) -> Draft {
        let Some((kind, text)) = stored.split_once('\n') else { return self };
        Draft { text: text.into(), is_value: kind == VALUE, ..self }
    }

    fn stored(&self) -> String {
        format!("{}\n{}", if self.is_value { VALUE } else { LINES }, self.text)
    }

    /// The commands that it stands for, or why it cannot be applied.
    pub fn read(&self, setup: &Setup) -> Result<Vec<Command>, String> {
        let mut commands = self.of.clone();
        if let Some(value) = value(&mut commands).filter(|_| self.is_value) {
            *value = Value::new(self.text.as_str())
                .map_err(|_| "This value is too long. Enter a shorter one.")?;
            return Ok(commands);
        }
        commands.clear();
        for line in self.text.lines().filter(|it| !it.trim().is_empty()) {
            let script = format!("dynamo 1\nsetup {setup}\nat 0s {line}\n").parse::<Script>();
            let script = script.map_err(|it| format!("In “{line}”, expected {}.", it.expected))?;
            commands.extend(script.lines.into_iter().map(|it| it.command));
        }
        Ok(commands)
    }
}

/// The draft for a step, and the way to change or drop it. The tab keeps it while another step is
/// open, and through a reload.
#[hook]
pub fn use_draft(
    dispatch: &Dispatch,
    index: usize,
    commands: &[Command],
    setup: &Setup,
) -> (Draft, Callback<Option<Draft>>) {
    let typed = use_state(|| None::<Draft>);
    let name = format!("step.{index}.{}", wire::hash(&printed(commands, setup)).0);
    let current = (*typed).clone().filter(|draft| draft.of == commands);
    let draft = current.unwrap_or_else(|| {
        Draft::new(commands, setup).restored(&dispatch.workspace().entered(&name))
    });
    let (dispatch, setup) = (dispatch.clone(), setup.clone());
    let on_change = Callback::from(move |draft: Option<Draft>| {
        let changed = draft.as_ref().filter(|draft| draft.is_changed(&setup));
        dispatch.workspace().keep_entered(&name, &changed.map(Draft::stored).unwrap_or_default());
        typed.set(draft);
    });
    (draft, on_change)
}

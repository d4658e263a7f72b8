//! A change of a step's commands that is typed, but not applied yet.

use dynamo_core::Value;
use dynamo_session::document::unapplied::StepEdit;
use dynamo_session::session::Author;
use dynamo_sim::script::{OperationCommand, OperationKind, ParseError};
use dynamo_sim::{Command, Script, Setup};
use yew::prelude::*;

use crate::state::store::Dispatch;

const NOT_APPLIED: &str = "This edit is not in the run. Try Apply, or discard it.";
const NO_COMMAND: &str = "Enter a command. To remove the step, choose Delete.";

/// The text in a step's field. Unlike a caption, half a command cannot be applied.
#[derive(Clone, PartialEq)]
pub(crate) struct Draft {
    /// The commands of the step.
    pub original: Vec<Command>,
    /// The value of a single put, or else the commands as lines of a script.
    pub text: String,
    pub is_value: bool,
    /// Why the text is not applied. A valid text has one too, if it was restored from storage.
    pub error: Option<String>,
}

fn value_of_single_put(commands: &mut [Command]) -> Option<&mut Value> {
    match commands {
        [Command::Operation(OperationCommand { kind: OperationKind::Put { value, .. }, .. })] => {
            value.as_mut()
        }
        _ => None,
    }
}

fn printed(commands: &[Command], setup: &Setup) -> String {
    commands.iter().map(|command| setup.print_command(command)).collect::<Vec<_>>().join("\n")
}

/// The commands in one line of the field. `original` has those of the step before the edit.
fn read_line(line: &str, original: &[Command], setup: &Setup) -> Result<Vec<Command>, String> {
    if line.split_whitespace().next().is_some_and(|word| word.eq_ignore_ascii_case("at")) {
        return Err(format!("In “{line}”, remove “at” and the time. The arrows move a step."));
    }
    // The error of a field is plain text.
    let describe = |wrong: ParseError| {
        format!("In “{line}”, expected {}.", wrong.expected_with_example().replace('`', ""))
    };
    let script: Script =
        format!("dynamo 1\nsetup {setup}\nat 0s {line}\n").parse().map_err(describe)?;
    let commands: Vec<Command> = script.lines.into_iter().map(|line| line.command).collect();
    // A stored join may lack its zone, but one that is typed now may not.
    if script.setup.omits_home_zone && !commands.iter().all(|command| original.contains(command)) {
        return setup.parse_commands(line).map_err(describe);
    }
    Ok(commands)
}

impl Draft {
    fn new(commands: &[Command], setup: &Setup) -> Draft {
        let value = value_of_single_put(&mut commands.to_vec()).map(|it| it.as_str().to_string());
        let is_value = value.is_some();
        let text = value.unwrap_or_else(|| printed(commands, setup));
        Draft { original: commands.to_vec(), text, is_value, error: None }
    }

    /// The commands that it stands for, or why it cannot be applied.
    pub(crate) fn read(&self, setup: &Setup) -> Result<Vec<Command>, String> {
        let mut commands = self.original.clone();
        if self.is_value
            && let Some(value) = value_of_single_put(&mut commands)
        {
            *value = Value::new(self.text.as_str())
                .map_err(|_| "This value is too long. Enter a shorter one.")?;
            return Ok(commands);
        }
        commands.clear();
        for line in self.text.lines().filter(|line| !line.trim().is_empty()) {
            commands.extend(read_line(line, &self.original, setup)?);
        }
        // Leaving the field applies it, and that must not delete a step whose text was only cut.
        if commands.is_empty() && !self.original.is_empty() {
            return Err(NO_COMMAND.into());
        }
        Ok(commands)
    }

    /// Whether it differs from the step.
    pub(crate) fn is_changed(&self, setup: &Setup) -> bool {
        self.read(setup).as_ref() != Ok(&self.original)
    }

    /// This draft as lines of a script, or with the reason why it cannot be read. It keeps an
    /// earlier error, because the change is still not applied.
    pub(crate) fn as_lines(&self, setup: &Setup) -> Draft {
        match self.read(setup) {
            Ok(commands) => {
                let text = printed(&commands, setup);
                Draft { text, is_value: false, ..self.clone() }
            }
            Err(error) => Draft { error: Some(error), ..self.clone() },
        }
    }

    /// What the document keeps of it.
    fn as_edit(&self, setup: &Setup) -> Option<StepEdit> {
        let edit = StepEdit { text: self.text.clone(), is_value: self.is_value };
        self.is_changed(setup).then_some(edit)
    }

    /// The draft with the text of an earlier edit, if there is one. That text always gets an error,
    /// so that nobody takes it for the step's own.
    fn restored(self, edit: Option<StepEdit>, setup: &Setup) -> Draft {
        let Some(StepEdit { text, is_value }) = edit else { return self };
        let draft = Draft { text, is_value, ..self };
        let error = draft.read(setup).err().unwrap_or_else(|| NOT_APPLIED.into());
        Draft { error: Some(error), ..draft }
    }
}

/// The draft for the step with this index, and a callback that replaces it, or drops it for `None`.
#[hook]
pub(crate) fn use_draft(
    dispatch: &Dispatch,
    index: usize,
    commands: &[Command],
    setup: &Setup,
) -> (Draft, Callback<Option<Draft>>) {
    // The document has the edit. This adds its error, and a text that changes nothing yet.
    let typed = use_state(|| None::<Draft>);
    let edit = dispatch.session().document.step_edit(index).cloned();
    let draft = match &*typed {
        Some(draft) if draft.original == commands && draft.as_edit(setup) == edit => draft.clone(),
        _ => Draft::new(commands, setup).restored(edit, setup),
    };
    let dispatch = dispatch.clone();
    let setup = setup.clone();
    let on_change = Callback::from(move |next: Option<Draft>| {
        let edit = next.as_ref().and_then(|draft| draft.as_edit(&setup));
        typed.set(next);
        dispatch.dispatch(Author::Type(index, edit));
    });
    (draft, on_change)
}

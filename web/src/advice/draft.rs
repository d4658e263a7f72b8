//! The texts of the form, which become the inputs of the page once they are valid and submitted.

use dynamo_lab::tune::{Inputs, TuneInput};
use dynamo_sim::script::half_width;
use strum::VariantArray;

use crate::kit::dialog::focus;

/// From this width on, the form stands beside the answer, as in `web/styles/panels.css`.
const WIDE: i32 = 896;

/// An input that is wrong, and what to enter.
type InputError = (TuneInput, String);

pub(super) struct Draft {
    /// The inputs of the page, from which the texts were filled.
    source: Inputs,
    /// The fields, in the order of [`TuneInput::VARIANTS`].
    texts: Vec<String>,
    error: Option<InputError>,
    /// Whether the latencies are those of measured requests.
    is_measured: bool,
    /// Whether the fields of the cluster are shown before the user asks for them.
    is_unfolded: bool,
}

impl Draft {
    pub(super) fn of(inputs: &Inputs) -> Draft {
        Draft::filled(inputs, gloo_utils::document_element().client_width() >= WIDE)
    }

    fn filled(inputs: &Inputs, is_unfolded: bool) -> Draft {
        Draft {
            source: inputs.clone(),
            texts: TuneInput::VARIANTS.iter().map(|input| inputs.text(*input)).collect(),
            error: None,
            is_measured: !inputs.text(TuneInput::MeasuredAt).is_empty(),
            is_unfolded,
        }
    }

    /// Takes the inputs of the page, if they have changed. What is being typed outlasts a change of
    /// the candidates alone, which have controls of their own.
    pub(super) fn follow(&mut self, inputs: &Inputs) {
        let has_changed = |input: &&TuneInput| inputs.text(**input) != self.source.text(**input);
        let changed: Vec<&TuneInput> = TuneInput::VARIANTS.iter().filter(has_changed).collect();
        match changed[..] {
            [] => {}
            [TuneInput::Candidates] => {
                self.source = inputs.clone();
                self.edit(TuneInput::Candidates, inputs.text(TuneInput::Candidates));
            }
            _ => *self = Draft::filled(inputs, self.is_unfolded),
        }
    }

    /// Returns to the inputs of the page.
    pub(super) fn discard(&mut self) {
        *self = Draft::filled(&self.source, self.is_unfolded);
    }

    pub(super) fn text(&self, input: TuneInput) -> &str {
        &self.texts[input as usize]
    }

    /// The value that an empty field stands for, if that depends on the other fields.
    pub(super) fn default_text(&self, input: TuneInput) -> Option<String> {
        self.read().as_ref().unwrap_or(&self.source).default_text(input)
    }

    pub(super) fn error(&self) -> Option<&InputError> {
        self.error.as_ref()
    }

    pub(super) fn is_measured(&self) -> bool {
        self.is_measured
    }

    pub(super) fn is_unfolded(&self) -> bool {
        self.is_unfolded
    }

    /// Whether an input applies. The fields of the others are hidden, and their texts do not count.
    pub(super) fn applies(&self, input: TuneInput) -> bool {
        match input {
            TuneInput::Names | TuneInput::Delay | TuneInput::Delays => {
                half_width(self.text(TuneInput::DataCentres)).trim() != "1"
            }
            TuneInput::MeasuredAt | TuneInput::WriteMedian | TuneInput::WriteP99 => {
                self.is_measured
            }
            // Other inputs need another number of runs.
            TuneInput::Runs => !self.has_edits(),
            _ => true,
        }
    }

    fn has_edits(&self) -> bool {
        TuneInput::VARIANTS.iter().any(|input| self.text(*input) != self.source.text(*input))
    }

    pub(super) fn read(&self) -> Result<Inputs, InputError> {
        let applicable = TuneInput::VARIANTS.iter().copied().filter(|input| self.applies(*input));
        let typed = Vec::from_iter(applicable.map(|input| (input, half_width(self.text(input)))));
        let texts = typed.iter().map(|(input, text)| (*input, text.as_str()));
        Inputs::read(&texts.collect::<Vec<_>>())
    }

    /// Whether the form means the inputs of the page.
    pub(super) fn matches_page_inputs(&self) -> bool {
        self.read() == Draft::filled(&self.source, false).read()
    }

    pub(super) fn edit(&mut self, input: TuneInput, text: String) {
        self.texts[input as usize] = text;
        self.error = None;
    }

    /// Switches between the latencies of messages, and those of requests at this configuration.
    pub(super) fn choose_latencies(&mut self, measured_at: String) {
        self.is_measured = !measured_at.is_empty();
        self.edit(TuneInput::MeasuredAt, measured_at);
    }

    /// The valid inputs. Otherwise the wrong field shows its error and gets the focus.
    pub(super) fn validate(&mut self) -> Option<Inputs> {
        let (input, mut error) = match self.read() {
            Ok(inputs) => return Some(inputs),
            Err(wrong) => wrong,
        };
        if input == TuneInput::Candidates {
            error += " Or remove this candidate below the table.";
        }
        self.error = Some((input, error));
        self.is_unfolded = true;
        focus(&field_id(input));
        None
    }
}

/// The ID of the field of an input.
pub(super) fn field_id(input: TuneInput) -> String {
    format!("tune-{}", input.name())
}

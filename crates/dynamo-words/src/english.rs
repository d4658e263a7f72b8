//! English.

mod authoring;
mod basics;
mod examples_texts;
mod findings;
mod first_minute;
mod free_play;
mod guarantees;
mod laboratory;
mod narration_texts;
mod panels;
mod pictures;
mod result_card_texts;
mod ring_labels;
mod ring_layout;
mod run_texts;
mod story;
mod toolbox_texts;
mod tools;
mod traffic_texts;
mod transcripts;
mod verdicts;
mod window;

pub use authoring::*;
pub use basics::*;
pub use examples_texts::*;
pub use findings::*;
pub use first_minute::*;
pub use free_play::*;
pub use guarantees::*;
pub use laboratory::*;
pub use narration_texts::*;
pub use panels::*;
pub use pictures::*;
pub use result_card_texts::*;
pub use ring_labels::*;
pub use ring_layout::*;
pub use run_texts::*;
pub use story::*;
pub use toolbox_texts::*;
pub use tools::*;
pub use traffic_texts::*;
pub use transcripts::*;
pub use verdicts::*;
pub use window::*;

/// The translated label and help of a setting, by its name in scripts. `None` selects the text in
/// the setting's declaration.
#[must_use]
pub fn setting(_name: &str) -> Option<(&'static str, &'static str)> {
    None
}

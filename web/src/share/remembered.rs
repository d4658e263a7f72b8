//! The options of an embed that its document remembers: the start and the controls.

use dynamo_session::selection::topic::Topic;

use crate::adapters::embed_code::{Embedding, Kind, Options};
use crate::platform::controls::Controls;

/// The text to store, with one `NAME=VALUE` on each line.
pub(crate) fn text(options: &Options) -> String {
    let mut text = format!("start={}\ncontrols={}\n", options.start, options.controls);
    // Each mode has other controls to choose from.
    if options.controls == Options::CHOSEN {
        text += &format!("mode={}\nchosen={}\n", options.mode, options.chosen().list());
    }
    text
}

/// The options to begin with. A stored value that this embed does not offer is ignored.
pub(crate) fn options(embedding: &Embedding, stored: &str) -> Options {
    let mut options = embedding.defaults.clone();
    for (name, value) in stored.lines().filter_map(|line| line.split_once('=')) {
        match (name, value) {
            ("start", Options::BEGINNING | Options::CURRENT) => options.start = value.into(),
            ("controls", _) if offers_controls(embedding, value) => options.controls = value.into(),
            ("mode", _) if embedding.can_be_widget() && Topic::named(value).is_some() => {
                options.mode = value.into();
            }
            ("chosen", _) if let (Some(Controls::Chosen(chosen)), _) = Controls::parse(value) => {
                options.chosen = Some(chosen);
            }
            _ => {}
        }
    }
    options
}

fn offers_controls(embedding: &Embedding, controls: &str) -> bool {
    match controls {
        "time" | "none" => true,
        "all" => embedding.kind != Kind::Lesson,
        Options::CHOSEN => embedding.can_be_widget(),
        _ => false,
    }
}

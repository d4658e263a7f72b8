//! Downloads a chart as SVG and its data as CSV.

use dynamo_lab::picture::Picture;
use dynamo_words as say;
use gloo_utils::{document_element, window};

use crate::adapters::files;
use crate::run::session::Action;

/// The chart in the colours of the current theme. `cluster` describes what was simulated.
pub fn svg(picture: &Picture, title: &str, cluster: &str) -> String {
    let style = window().get_computed_style(&document_element()).ok().flatten();
    let theme = |name: &str| {
        style.as_ref().and_then(|it| it.get_property_value(name).ok()).unwrap_or_default()
    };
    let failed = picture.failed.as_deref().unwrap_or_default();
    let published = if picture.chart.published.is_empty() { "" } else { say::lab::CROSSES };
    picture.chart.svg(title, &[cluster, failed, say::lab::BAND, published], &theme)
}

/// Saves a text as a file that is named after the title.
pub fn save(title: &str, ending: &str, text: &str) -> Action {
    match files::text(text) {
        Ok(content) => files::save_as(title, ending, &content),
        Err(_) => Action::Fail(say::file::NOT_TAKEN.to_string()),
    }
}

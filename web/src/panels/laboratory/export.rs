//! A chart as an SVG file.

use dynamo_lab::picture::Picture;
use dynamo_words as say;

use crate::platform::theme;

/// The chart in the colours of the current theme. `cluster` describes what was simulated.
pub fn svg(picture: &Picture, title: &str, cluster: &str) -> String {
    let failed = picture.failed.as_deref().unwrap_or_default();
    let published = if picture.chart.published.is_empty() { "" } else { say::lab::CROSSES };
    picture.chart.svg(title, &[cluster, failed, say::lab::BAND, published], &theme::colour)
}

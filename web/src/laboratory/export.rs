//! A chart as an SVG file.

use dynamo_lab::picture::Picture;

use crate::platform::theme;

pub(crate) const ABOUT_THE_BAND: &str = "The band is the 95% confidence interval. In a chart of \
    stale reads, the row “none” is not a rate: no stale read was observed there.";

/// The chart in the colours of the current theme. `cluster` describes what was simulated.
pub(crate) fn svg(picture: &Picture, title: &str, cluster: &str) -> String {
    let failed = picture.failed.as_deref().unwrap_or_default();
    let published =
        if picture.chart.published.is_empty() { "" } else { "Crosses mark published values." };
    picture.chart.svg(title, &[cluster, failed, ABOUT_THE_BAND, published], &theme::colour)
}

//! Partitions and flagged results on the time bar.

use dynamo_check::audit::{Anomaly, Flag, Partition};
use dynamo_scene::words::instant;
use dynamo_sim::Time;
use dynamo_words::result_card as say;
use yew::prelude::*;

use crate::run::flags;
use crate::run::shared::SharedRun;

/// The props of [`Incidents`].
#[derive(PartialEq, Properties)]
pub struct IncidentsProps {
    /// The run.
    pub run: SharedRun,
    /// The time that the bar spans.
    pub end: Time,
    /// The width of the bar, in pixels.
    pub width: f64,
}

/// Flags that are closer together than this are drawn as one, in pixels.
const FLAG_WIDTH: f64 = 36.0;
/// The least width of a band, in per cent of the bar.
const NARROWEST: f64 = 0.5;
/// A triangle with an exclamation mark.
const WARNING: &str = "M0 2L7 14H-7zM-.8 6H.8V10H-.8zM-.8 11H.8V12.6H-.8z";

/// A band below the bar for each partition, and a flag above it for each wrong result.
#[component]
pub fn Incidents(IncidentsProps { run, end, width }: &IncidentsProps) -> Html {
    let audit = run.audit();
    let x = |time: Time| (time.as_micros() as f64 / end.as_micros().max(1) as f64).min(1.0) * 100.0;
    let band = |partition: &Partition| {
        let (left, right) = (x(partition.from), partition.until.map_or(100.0, x));
        let label = match partition.until {
            Some(until) => say::partition_between(instant(partition.from), instant(until)),
            None => say::partition_from(instant(partition.from)),
        };
        html! {
            <svg class="partition-band" role="img" aria-label={label.clone()} x={per_cent(left)} y="36"
                width={per_cent((right - left).max(NARROWEST))} height="16">
                <title>{ label }</title>
                <rect width="100%" height="100%" /><text x="5" y="12">{ say::PARTITION }</text>
            </svg>
        }
    };
    let nearest = FLAG_WIDTH / width.max(FLAG_WIDTH) * 100.0;
    let mut rest = &audit.flags()[..audit.flags().partition_point(|it| it.time <= *end)];
    let mut drawn = Vec::new();
    while let Some(first) = rest.first() {
        let count = rest.partition_point(|it| x(it.time) - x(first.time) < nearest);
        let (group, later) = rest.split_at(count);
        drawn.push(flag(run, group, x(first.time)));
        rest = later;
    }
    html! {
        <svg class="incidents" role="group">
            { for audit.partitions().iter().filter(|it| it.from <= *end).map(band) }
            { for drawn }
        </svg>
    }
}

/// The most serious of some flags, with the version that it concerns.
fn flag(run: &SharedRun, group: &[Flag], x: f64) -> Html {
    let Some(flag) = group.iter().min_by_key(|it| it.anomaly) else { return html! {} };
    let version = flags::subject(run.index(), flag);
    let what = match flag.anomaly {
        Anomaly::LostWrite => say::version_lost(&version),
        _ => flags::label(run.index(), flag),
    };
    let mut label = say::flag_at(instant(flag.time), flag.request.client, flag.key.as_str(), what);
    if group.len() > 1 {
        label = format!("{label} {}", say::more_flags(group.len() - 1));
    }
    let width = 22 + 9 * version.len();
    html! {
        <svg class={classes!("time-flag", flags::severity(flag.anomaly))} role="img"
            aria-label={label.clone()} x={per_cent(x)} width="1" height="16">
            <title>{ label }</title>
            <rect x="-10" width={width.to_string()} height="16" rx="3" />
            <path d={WARNING} fill-rule="evenodd" /><text x="9" y="12.5">{ version }</text>
        </svg>
    }
}

fn per_cent(share: f64) -> String {
    format!("{share:.3}%")
}

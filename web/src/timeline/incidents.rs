//! What the time bar says: faults as bands, and the names of the steps or else flagged results.

use std::rc::Rc;

use dynamo_check::audit::health::{Band, BandKind, with_whole_centres};
use dynamo_check::audit::{Anomaly, Flag};
use dynamo_explain::phrases::text::instant;
use dynamo_scene::palette;
use dynamo_session::trace::flags;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::{Moment, Time, english};
use yew::prelude::*;

use super::axis::Axis;
use super::labels::Label;

/// The props of [`Incidents`].
#[derive(PartialEq, Properties)]
pub(crate) struct IncidentsProps {
    /// The run.
    pub run: SharedRun,
    /// The scale of the bar.
    pub axis: Rc<Axis>,
    /// The names of the steps.
    pub labels: Rc<Vec<Label>>,
    /// How many of the names of the steps may be shown.
    pub known: usize,
    /// The index of the current step.
    pub current: Option<usize>,
}

/// Flags that are closer together than this are drawn as one, in pixels.
const FLAG_WIDTH: f64 = 16.0;
/// The approximate width of a character of a label.
const CHARACTER: f64 = 7.0;
/// The least width of a band, in pixels.
const NARROWEST: f64 = 4.0;
/// A triangle with an exclamation mark.
const WARNING: &str = "M0 2L7 14H-7zM-.8 6H.8V10H-.8zM-.8 11H.8V12.6H-.8z";

/// Everything but the track itself.
#[component]
pub(crate) fn Incidents(
    IncidentsProps { run, axis, labels, known, current }: &IncidentsProps,
) -> Html {
    let (health, steps) = (run.health(), &run.index().steps);
    let (end, width) = match **axis {
        Axis::Linear(end, width) => (Some(end), width),
        Axis::Steps(..) => (None, axis.width()),
    };
    // A fault begins and ends in the cells of its commands.
    let x = |time: Time| axis.x(steps, Moment::at(Time(time.0.saturating_sub(1))));
    // Where the last label ends.
    let mut taken = 0.0;
    let band = |group: &[&Band]| {
        let band = group[0];
        let (left, right) = (x(band.from), band.until.map_or(width, x));
        let label = group.iter().map(|it| it.label.as_str()).collect::<Vec<_>>().join(", ");
        let title = match band.until {
            Some(until) => format!("{label} from {} to {}", instant(band.from), instant(until)),
            None => format!("{label} since {}", instant(band.from)),
        };
        let length = label.chars().count() as f64 * CHARACTER;
        let has_room = end.is_some() && taken <= left && left + length <= width;
        if has_room {
            taken = left + length + CHARACTER;
        }
        let class =
            if band.kind == BandKind::Network { "fault-band is-network" } else { "fault-band" };
        let (top, height) = if end.is_some() { ("-12", "24") } else { ("-7", "13") };
        html! {
            <g {class} role="img" aria-label={title.clone()}>
                <title>{ title }</title>
                <rect x={px(left)} y={top} width={px((right - left).max(NARROWEST))} {height} rx="4" />
                if has_room { <text x={px(left)} y="23">{ label }</text> }
            </g>
        }
    };
    let is_fault = |it: &&Band| {
        matches!(it.kind, BandKind::Node | BandKind::Network)
            && end.is_none_or(|end| it.from <= end)
    };
    let bands = with_whole_centres(health.bands());
    let bands: Vec<&Band> = bands.iter().filter(is_fault).collect();
    let is_same = |one: &&Band, other: &&Band| {
        (one.kind, one.from, one.until) == (other.kind, other.from, other.until)
    };
    let bands: Html = bands.chunk_by(is_same).map(band).collect();
    let flags = health.audit().flags();
    let mut rest = &flags[..flags.partition_point(|it| Some(it.time) <= end)];
    let mut drawn = Vec::new();
    while let Some(first) = rest.first() {
        let count = rest.partition_point(|it| x(it.time) - x(first.time) < FLAG_WIDTH);
        let (group, later) = rest.split_at(count);
        drawn.push(flag(run, group, x(first.time)));
        rest = later;
    }
    if let Axis::Steps(edges, page) = &**axis {
        let label =
            |it: usize| labels[it].html(it, [edges[it], edges[it + 1]], *current == Some(it));
        drawn.extend(page.clone().filter(|it| it < known).map(label));
    }
    html! { <svg class="incidents" role="group"><g>{ for drawn }</g>{ bands }</svg> }
}

/// The most serious of some flags.
fn flag(run: &SharedRun, group: &[Flag], x: f64) -> Html {
    let Some(flag) = group.iter().min_by_key(|it| it.anomaly) else { return html! {} };
    let version = flags::subject(run, flag);
    let what = match flag.anomaly {
        Anomaly::LostWrite => format!("write {version} lost"),
        _ => flags::label(run, flag),
    };
    let mut label = format!(
        "At {time}, {client}, {key} ({what}).",
        time = instant(flag.time),
        client = flag.request.client,
        key = flag.key.as_str()
    );
    if group.len() > 1 {
        label = format!(
            "{label} {}",
            english::counted_as(
                group.len() - 1,
                "more result is flagged.",
                "more results are flagged."
            )
        );
    }
    html! {
        <svg class={classes!("time-flag", palette::severity_class(flag.anomaly))} role="img"
            aria-label={label.clone()} x={px(x)} y="-27" width="1" height="16">
            <title>{ label }</title>
            <path d={WARNING} fill-rule="evenodd" />
        </svg>
    }
}

fn px(length: f64) -> String {
    format!("{length:.1}")
}

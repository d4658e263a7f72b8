//! What the stage shows as a slide, with the run's title, its period, its caption and its comparison.

use dynamo_analysis::pick::Pick;
use dynamo_explain::phrases::text::instant;
use dynamo_lab::health::chart::{HealthChart, MARGIN};
use dynamo_scene::layout::{HEIGHT, WIDTH};
use dynamo_scene::slide::{Column, Panel, Slide};
use dynamo_scene::svg::Picture;
use dynamo_sim::english;

use super::health::Report;
use super::ring_data::RingData;
use super::traffic;
use crate::selection::topic::Topic;
use crate::session::{Jump, Session};
use crate::words;

/// The size of the strip and the chart together.
const TRAFFIC: (f64, f64) = (660.0, 475.0);
/// Between the strip and the chart.
const GAP: f64 = 8.0;
const STAGE: &str = "stage standalone";

/// The slide of a session. `ring` is its ring as the page draws it, and `diagram` its open view.
pub fn of(session: &Session, mut ring: RingData, diagram: Option<&Picture>) -> Slide {
    // While the run plays, the figures on screen are up to a second behind.
    let paused = session.reduce(Jump::PauseAt(session.playhead()));
    let topic = session.selection.topic();
    let is_explaining = session.overlays.why().is_some();
    let report = Report::of(&paused, None).filter(|_| topic != Topic::Merkle && !is_explaining);
    let now = format!("At {}", instant(session.playhead().time));
    let subtitle =
        report.as_ref().map_or(now, |report| match &report.shown_timeline().period_name {
            Some(name) => format!("{}, {}", english::capitalized(name), report.times()),
            None => english::capitalized(&report.times()),
        });
    ring.pick = ring.pick.take().or_else(|| ring.overlapped().map(Pick::Request));

    let (mut columns, caption) = match &report {
        Some(report) if topic == Topic::Traffic => {
            (vec![strip_and_chart(&ring, report)], report.caption())
        }
        _ => (
            rings(session, &ring, report.is_some()),
            ring.caption(session.caption()).unwrap_or_default(),
        ),
    };
    if let Some(diagram) = diagram {
        // In Merkle, the tree replaces the rings.
        if topic == Topic::Merkle {
            columns.clear();
        }
        columns.push(column(String::new(), diagram.clone(), STAGE));
    }
    columns.extend(report.map(|report| column(String::new(), report.figures().picture(), "")));
    let title = session.document.title().unwrap_or_else(|| format!("Dynamo: {}", topic.label()));
    Slide { title, subtitle, columns, caption }
}

fn column(heading: String, picture: Picture, class: &'static str) -> Column {
    Column { heading, panels: vec![Panel { picture, margin: 0.0, class }] }
}

fn strip_and_chart(ring: &RingData, report: &Report) -> Column {
    let (width, height) = TRAFFIC;
    let mut strip =
        traffic::strip(&ring.run, &ring.view, Some(report.shown_timeline()), width, false).picture;
    strip.height += GAP;
    let (runs, end) = (&report.runs, report.end);
    let chart = HealthChart {
        runs,
        end,
        width: width - MARGIN,
        lane: 0.0,
        has_margin: true,
        has_convergence: true,
    }
    .with_height(height - strip.height);
    let chart = Picture { items: chart.items(), width, height: chart.height() };
    let panels = vec![
        Panel { picture: strip, margin: 0.0, class: "strip" },
        Panel { picture: chart, margin: MARGIN, class: "" },
    ];
    Column { heading: String::new(), panels }
}

/// The ring, and that of the run which it is compared with, unless figures compare the two.
fn rings(session: &Session, ring: &RingData, has_figures: bool) -> Vec<Column> {
    let picture =
        |ring: &RingData| Picture { items: ring.exported(), width: WIDTH, height: HEIGHT };
    let document = &session.document;
    let draws_second_ring =
        |is_variant: bool| session.overlays.why().is_none() && !(is_variant && has_figures);
    let Some(other) =
        session.run_beside().filter(|other| draws_second_ring(other.variant.is_some()))
    else {
        return vec![column(String::new(), picture(ring), STAGE)];
    };
    let branches =
        [document.place, other.place].map(|place| words::run_name(&document.tree, place));
    let [own_name, other_name] = document.variant_names().unwrap_or(branches);
    let other_ring = RingData::at(&other.run, session.playhead(), &session.selection);
    let mut columns = vec![
        column(own_name, picture(ring), STAGE),
        column(other_name, picture(&other_ring), STAGE),
    ];
    if other.is_first {
        columns.reverse();
    }
    columns
}

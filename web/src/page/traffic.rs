//! The picture of Traffic: the cluster as a strip above the health chart.

use dynamo_session::shown::Shown;
use dynamo_sim::Time;
use yew::prelude::*;

use crate::timeline::health::HealthPanel;
use crate::totals::Totals;
use crate::totals::table::Headlines;

/// Where the figures of the counted period are.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum FiguresPlace {
    /// In a region beside the stage.
    #[default]
    Beside,
    /// In a panel that has to be scrolled, so the stage begins with their headlines.
    Below,
    /// On the stage, after their headlines if it is narrow.
    OnStage,
}

/// The strip, the chart, and as much of the figures as the stage has. `start` is shown until the run
/// has traffic.
pub(crate) fn picture(
    shown: &Shown,
    now: Time,
    figures: FiguresPlace,
    strip: Html,
    start: Html,
) -> Html {
    let class =
        classes!("traffic-stage", (figures != FiguresPlace::Beside).then_some("has-headlines"));
    let Some(report) = shown.report.clone() else {
        return html! {
            <div class="traffic-stage">
                { strip }
                <div class="traffic-empty"><p>{ "Switch Traffic on to chart what clients experience." }</p>{ start }</div>
            </div>
        };
    };
    html! {
        <div class={classes!(class, (figures == FiguresPlace::OnStage).then_some("has-figures"))}>
            { strip }
            <HealthPanel report={report.clone()} {now} is_large=true />
            if figures != FiguresPlace::Beside { <Headlines report={report.clone()} /> }
            if figures == FiguresPlace::OnStage { <Totals {report} /> }
        </div>
    }
}

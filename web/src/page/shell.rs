//! Puts the parts of the page or of an embed into their regions.
//!
//! The parts keep their order in the document wherever they are shown, and with it their state and
//! the focus order.

use dynamo_session::tool::Tool;
use yew::prelude::*;

use super::regions::{Desk, Part, Regions};
use crate::kit::pane::pane;

/// The rendered parts, in the order of the document.
#[derive(Default)]
pub(crate) struct Parts {
    pub header: Html,
    pub desk: Html,
    pub ring: Html,
    pub merge: Html,
    pub replay: Html,
    /// A notice that has no room below the ring.
    pub notice: Html,
    /// An embed's row of actions and More, each in its [`region`].
    pub actions: Html,
    pub views: Html,
    pub chart: Option<Html>,
    /// Whether two runs are compared. A presentation then keeps the chart.
    pub is_comparing: bool,
    pub tools: Html,
    pub card: Html,
    pub time: Html,
    /// Dialogs, which the browser places.
    pub overlays: Html,
}

pub(crate) fn shell(regions: &Regions, parts: Parts, class: Classes, node: NodeRef) -> Html {
    let place = |matches, part| region(regions.find(matches), part);
    // Below a panel, the chart would leave too little room.
    let has_tool = matches!(regions.panel, Some(Part::Tool(tool)) if tool != Tool::Steps);
    let has_card = regions.panel == Some(Part::Card) && regions.side.is_none();
    let is_filled = matches!(regions.stage, Part::Views | Part::Card) && regions.is_single();
    let chart = parts.chart.filter(|_| regions.is_timed() && !has_tool && !has_card && !is_filled);
    let is_modal = regions.stage == Part::Merge && !regions.is_timed();
    html! {
        <div class={classes!("page", class, parts.is_comparing.then_some("is-comparing"))} ref={node} data-stage={name(regions.stage)}
            data-inset={regions.inset.map(name)} data-panel={regions.panel.map(name)} data-side={regions.side.map(name)}
            data-chart={chart.as_ref().map(|_| "")}>
            { region((!is_modal).then_some("head"), parts.header) }
            <main>
                // The header, which has the page's heading, is hidden then.
                if is_modal { <h1 class="hidden">{ "Dynamo Playground" }</h1> }
                { place(|it| matches!(it, Part::Desk(_)), html! { <div class="desk" tabindex="-1">{ parts.desk }</div> }) }
                { place(|it| matches!(it, Part::Ring | Part::Caption | Part::Figure), parts.ring) }
                { place(|it| it == Part::Merge, parts.merge) }
                { place(|it| it == Part::Replay, parts.replay) }
                { region(Some("notice"), parts.notice) }
                { parts.actions }
                { place(|it| it == Part::Views, parts.views) }
                { region(chart.as_ref().map(|_| "chart"), chart.clone().map(|it| pane("", it, Html::default())).unwrap_or_default()) }
                { place(|it| matches!(it, Part::Tool(_)), parts.tools) }
                { place(|it| it == Part::Card, parts.card) }
            </main>
            { region(regions.is_timed().then_some("time"), parts.time) }
            { parts.overlays }
        </div>
    }
}

/// A part in the region of this name. Without one it is hidden.
pub(crate) fn region(name: Option<&'static str>, part: Html) -> Html {
    html! { <div class="region" data-region={name} hidden={name.is_none()}>{ part }</div> }
}

/// The name by which `shell.css` gives a part its size.
fn name(part: Part) -> &'static str {
    match part {
        Part::Desk(Desk::Controls) => "controls",
        Part::Desk(Desk::Tour) => "tour",
        Part::Desk(Desk::Lesson) => "lesson",
        Part::Desk(Desk::Question) => "lesson question",
        Part::Desk(Desk::Exercise) => "lesson exercise",
        Part::Desk(Desk::RingProblem) => "problem",
        Part::Desk(Desk::Slide) => "slide",
        Part::Desk(Desk::TextSlide) => "slide text",
        Part::Ring => "ring",
        Part::Caption => "caption",
        Part::Figure => "figure",
        Part::Merge => "merge",
        Part::Replay => "replay",
        Part::Views => "views",
        Part::Tool(Tool::Steps) => "tool steps",
        Part::Tool(Tool::Risks) => "tool risks",
        Part::Tool(_) => "tool",
        Part::Card => "card",
        Part::More => "more",
    }
}

//! Steps as figures for printing: the stage, its view and its caption.

use std::rc::Rc;

use dynamo_analysis::pick::Pick;
use dynamo_scene::layout::Size;
use dynamo_session::session::{Session, Transport};
use dynamo_session::shown::ring_data::{Magnifier, RingData};
use dynamo_session::shown::sides;
use yew::prelude::*;

use super::traffic::{self, FiguresPlace};
use crate::platform::stage_room;
use crate::stage::still;
use crate::stage::strip::ClusterStrip;
use crate::state::shown::use_shown;
use crate::timeline::health::HealthPanel;
use crate::views::Views;

/// The most figures of a run.
const MOST: usize = 100;

#[derive(PartialEq, Properties)]
pub(crate) struct FigureProps {
    /// The session at the end of the step.
    pub session: Rc<Session>,
    /// An author's text, in place of the run's caption.
    #[prop_or_default]
    pub caption: Option<Html>,
}

#[component]
pub(crate) fn Figure(FigureProps { session, caption }: &FigureProps) -> Html {
    let shown = use_shown(session);
    if shown.is_traffic() {
        let strip = html! { <ClusterStrip shown={shown.clone()} is_animated=false has_power=false on_pick={Callback::noop()} on_command={Callback::noop()} /> };
        let picture = traffic::picture(
            &shown,
            session.playhead().time,
            FiguresPlace::OnStage,
            strip,
            Html::default(),
        );
        let caption =
            caption.clone().or_else(|| shown.report.as_ref().map(|report| report.caption().into()));
        return html! {
            <figure class="paper-picture"><div class="paper-traffic" inert=true>{ picture }</div><figcaption>{ caption }</figcaption></figure>
        };
    }
    if let Some(beside) = &shown.comparison {
        let rings = sides(&shown, beside).map(|side| {
            let (run, events) =
                if side.is_shown { (&shown.run, shown.events) } else { beside.run() };
            let sight = RingData::new(run, side.view, events, &session.selection);
            (
                still::picture(&sight, Size::new(320.0, 320.0)),
                format!("({}): {}", side.name, sight.caption(None).unwrap_or_default()),
            )
        });
        let [(left, first), (right, second)] = rings;
        let caption = format!("Left {first} Right {second}");
        return html! { <figure class="paper-picture is-pair">{ left }{ right }<figcaption>{ caption }</figcaption></figure> };
    }
    let mut sight = RingData::new(&shown.run, shown.view.clone(), shown.events, &session.selection);
    sight.pick = sight.overlapped().map(Pick::Request);
    sight.magnifier = Magnifier::of(session, stage_room::get());
    sight.quorums = shown.quorums();
    sight.is_asking = session.reading().awaits_prediction();
    let view = shown.tab(session.selection.view);
    let caption = caption.clone().or_else(|| sight.caption(session.caption()).map(Html::from));
    // A view that the question has not chosen could answer it.
    let has_view = session.selection.view.is_some() || !session.reading().awaits_prediction();
    let is_wide = session.selection.enlarged.unwrap_or(shown.step_view.takes_stage);
    html! {
        <figure class={classes!("paper-picture", is_wide.then_some("is-wide"))}>
            { still::picture(&sight, Size::new(400.0, 400.0)) }
            if has_view { <div class="paper-view" inert=true><b>{ view.label() }</b><Views shown={shown.clone()} {view} is_staged=false /></div> }
            if let Some(report) = shown.chart() {
                <div class="paper-health" inert=true><HealthPanel {report} now={shown.view.moment.time} /></div>
            }
            <figcaption>{ caption }</figcaption>
        </figure>
    }
}

/// A figure for each step of the open run.
pub(crate) fn of_run(session: &Session) -> Html {
    let end = dynamo_sim::Moment::at(session.document.run.horizon());
    let session = session.reduce(Transport::Seek(end));
    let count = session.document.run.index().steps.all().len();
    let figure = |at| html! { <Figure session={Rc::new(session.reduce(Transport::GoTo(at)))} /> };
    html! {
        <article>
            <h1>{ session.document.title().unwrap_or_else(|| "Dynamo Playground".into()) }</h1>
            if count > MOST { <p>{ format!("These are the first {MOST} of {count} steps.") }</p> }
            { for (0..count.clamp(1, MOST)).map(figure) }
        </article>
    }
}

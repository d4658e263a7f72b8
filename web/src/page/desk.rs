//! The page's text or controls: the tour, a lesson or free play.

use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Navigate, Session};
use dynamo_session::shown::Shown;
use yew::prelude::*;

use crate::cluster;
use crate::cluster::modes::{ModeControls, Modes};
use crate::cluster::{ClusterProps, Part};
use crate::kit::pane::pane;
use crate::kit::tag;
use crate::lesson::exercise;
use crate::lesson::score::Credit;
use crate::lesson::slide::presented;
use crate::lesson::step::StepPanel;
use crate::page::story::story;
use crate::request::Write;
use crate::state::store::Dispatch;
use crate::totals::Totals;
use crate::tour::Tour;

/// In a compact window, the `views` and the totals follow the text or the controls.
pub(crate) fn desk(
    session: &Session,
    shown: &Shown,
    dispatch: &Dispatch,
    is_wide: bool,
    views: Html,
) -> Html {
    if let Some(slide) = presented(session, dispatch) {
        return slide;
    }
    let (is_playing, is_lesson) = (session.player.is_playing(), session.document.is_lesson());
    let is_free = session.offers().controls;
    let mut totals = totals(shown).filter(|_| !is_wide);
    // In the other modes, their own controls matter more.
    let is_watched = shown.topic == Topic::AllKeys && shown.open_chart().is_some();
    let leading = if is_free && is_watched { totals.take() } else { None };
    let after = html! { <div class="desk-after" data-say="off">{ views }{ totals.unwrap_or_default() }</div> };
    html! {
        <>
            if session.document.is_trial() {
                <p class="trial">{ "Student view" }{ tag::button("button", "Back to the steps", dispatch.callback::<MouseEvent>(Navigate::EndTrial)) }</p>
            }
            if let Some(study) = session.document.study().cloned() {
                <StepPanel results={session.results(&study)} {study} is_aside={!is_lesson} is_over={session.reading().is_step_over()} {is_playing} credit={Credit::Private} after={after.clone()}>
                    { exercise::controls(session, shown, dispatch) }
                </StepPanel>
            }
            if let Some(chapter) = session.chapter() { <Tour shown={shown.clone()} {chapter} {is_playing} after={after.clone()} /> }
            if is_free { { controls(session, shown, dispatch, is_wide, leading, after) } }
        </>
    }
}

pub(crate) fn totals(shown: &Shown) -> Option<Html> {
    shown.report.clone().map(|report| html! { <Totals {report} /> })
}

fn controls(
    session: &Session,
    shown: &Shown,
    dispatch: &Dispatch,
    is_wide: bool,
    totals: Option<Html>,
    after: Html,
) -> Html {
    let is_over = session.playhead().time >= session.document.run.horizon();
    let title = session.document.title().filter(|_| session.document.study().is_none());
    let mut story = title.map(|title| story(shown, &title, is_over, dispatch));
    // A comparison is there to be watched, so its story comes before the form on a phone, too.
    let leading = story.take_if(|_| is_wide || session.document.variant().is_some());
    let topic = session.selection.topic();
    let cluster = |part| {
        let props = ClusterProps { shown: shown.clone(), can_reset: true, part, topic, bar: None };
        cluster::controls(&props, session)
    };
    // Under traffic the faults are the main action, so they precede the totals.
    let mut faults = (!is_wide).then(|| cluster(Part::Faults));
    let leading_faults =
        if totals.is_some() || topic == Topic::Traffic { faults.take() } else { None };
    let body = html! {
        <>
            if is_wide { <Modes {topic} /> }
            // Each keeps its slot, or Yew would mount the form again and lose what was typed.
            { leading_faults.unwrap_or_default() }
            { leading.unwrap_or_default() }
            { totals.unwrap_or_default() }
            if topic != Topic::OneKey { <ModeControls shown={shown.in_turn()} {topic} /> }
            if topic != Topic::Traffic {
                <Write key={session.visit()} shown={shown.clone()} form={session.form().clone()} {faults} {is_wide} can_fold={topic != Topic::OneKey} />
            }
            { story.unwrap_or_default() }
            { cluster(if is_wide { Part::All } else { Part::Rest }) }
            if !is_wide { { after } }
        </>
    };
    pane(if is_wide { "controls is-column" } else { "controls is-compact" }, body, Html::default())
}

//! The page as part of another one: a title, a text, the stage, one row of actions and the time bar.
//!
//! It rests while it cannot be seen, and takes nothing from whoever only scrolls past: no key, no
//! swipe, no file. `layout` decides what it shows, and `parts` draws that.

mod actions;
mod chosen;
mod figure;
pub(crate) mod fit;
mod head;
mod host;
pub(crate) mod layout;
mod open_link;
mod parts;
mod remote;
mod replies;

use std::rc::Rc;

use dynamo_session::address::options;
use dynamo_session::host::figure::is_unplayed;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
pub(crate) use host::let_go;
use layout::{Choices, Layout, Situation, Space, Subject};
use parts::Drawing;
use remote::Remote;
use yew::prelude::*;

use super::card::{card, use_crash_key};
use super::clicker;
use super::dialogs::dialog;
use super::merge::merge_table;
use super::shell::{Parts, shell};
use super::tools::{self, Tools};
use crate::adapters::embedded_run::use_yielding_to_host;
use crate::adapters::files::use_no_drops;
use crate::cluster::bar::use_width;
use crate::kit::hooks::{find, use_media, use_size};
use crate::lesson::grading::use_grading;
use crate::platform::controls::Control;
use crate::platform::theme::{Theme, use_theme};
use crate::stage::replay;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::{Surface, use_surface};
use crate::timeline::bar::TimeBar;
use dynamo_session::overlays::DialogKind;

/// What the frame shows.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct EmbedProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// The state that is drawn: `session`, or else its poster.
    pub pictured: Rc<Session>,
    /// The run in that state.
    pub shown: Shown,
}

/// Title, text of a lesson, stage, controls.
#[component]
pub(crate) fn Embed(EmbedProps { session, pictured, shown }: &EmbedProps) -> Html {
    let dispatch = &use_dispatch();
    let surface = use_surface(session);
    let theme = use_theme();
    let node = use_node_ref();
    let stage = use_node_ref();
    let authored = head::use_authored(session);

    use_no_drops();
    use_crash_key(dispatch, shown, surface);
    let remote = &use_host(dispatch, shown, &theme, &node);
    let centre = figure::use_autoplay(remote);
    use_stage_in_view(session);
    let credit = use_grading(session);
    let on_open =
        use_callback(dispatch.clone(), |what: DialogKind, dispatch| dispatch.open_dialog(what));

    let space = use_space(&stage);
    let is_more_open = actions::use_more(session, shown, space.width);
    let switched = use_stage_switch(session, shown);
    let choices = Choices {
        has_view: authored.view.is_some(),
        hides_views: authored.view.as_deref().is_some_and(options::is_no_view),
        has_clicker: clicker::is_on(),
        is_more_open: *is_more_open,
        switched: *switched,
    };
    let situation = Situation { session, shown, surface, space, choices };
    let layout = &situation.layout();
    let row = actions::use_row(layout, is_more_open);
    if let Some(error) = &remote.script_error {
        return figure::script_error(error, node);
    }

    let Layout { wanted, regions, panel_size, .. } = *layout;
    let drawing = Drawing { situation, layout, pictured, dispatch, remote, credit };
    let parts = Parts {
        header: drawing.header(&authored, switched.setter()),
        desk: drawing.desk(),
        ring: drawing.stage(stage),
        merge: merge_table(session, shown, &regions),
        replay: replay::comparison(session),
        is_comparing: session.document.comparison.is_some(),
        notice: drawing.notice(),
        actions: actions::actions(situation, layout, row, dispatch),
        chart: drawing.chart(),
        tools: html! {
            if surface.commands { <Tools tool={wanted.tool} size={panel_size} shown={shown.clone()} now={tools::now(session)} advice={session.overlays.advice().cloned()} {theme} {on_open} /> }
        },
        card: card(session, shown, &regions, wanted, panel_size),
        time: html! {
            if surface.time_bar && !wanted.is_text_only { <TimeBar session={session.clone()} {surface} chart_end={shown.chart().map(|report| report.end)} /> }
        },
        overlays: html! { <>{ dialog(session, shown, dispatch) }{ centre }</> },
        ..Parts::default()
    };
    shell(&regions, parts, class(surface, layout, shown), node)
}

fn class(surface: Surface, layout: &Layout, shown: &Shown) -> Classes {
    let has_crash = surface.chosen.is_some_and(|chosen| chosen.has(Control::Crash));
    classes!(
        "is-embed",
        shown.is_traffic().then_some("has-traffic-stage"),
        (!surface.commands).then_some("is-read-only"),
        surface.chosen.map(|_| "is-widget"),
        has_crash.then_some("has-crash"),
        surface.is_figure().then_some("is-figure"),
        layout.is_inviting.then_some("is-inviting")
    )
}

/// Connects the embed to the page around it: its clicker, its commands, printing and the height.
#[hook]
fn use_host(
    dispatch: &Dispatch,
    shown: &Shown,
    theme: &UseStateHandle<Theme>,
    node: &NodeRef,
) -> Rc<Remote> {
    let session = dispatch.session();
    use_yielding_to_host(dispatch);
    clicker::use_clicker(dispatch);
    host::use_commands(dispatch, theme);
    let is_printing = host::use_printing(dispatch, is_unplayed(&session));
    let remote = remote::use_remote(dispatch, is_printing);
    // A page without a run is as high as its text.
    let text_page = if session.is_text_only() { session.document.study() } else { None };
    host::use_height(node, (shown.chart().is_some(), text_page.map(|study| study.step)));
    remote
}

#[hook]
fn use_space(stage: &NodeRef) -> Space {
    Space {
        width: use_width(),
        is_wide: use_media("(min-width: 56rem)"),
        is_narrow: use_media("(width < 30rem)"),
        is_low: use_media("(height < 30rem)"),
        fits_totals: use_media("(min-width: 42rem) and (min-height: 30rem)"),
        stage: use_size(stage),
    }
}

/// What the reader has given the stage to. That holds until the next step of a
/// lesson, or the next action.
#[hook]
fn use_stage_switch(session: &Session, shown: &Shown) -> UseStateHandle<Option<Subject>> {
    let switched = use_state_eq(|| None);
    let step = session.document.study().map(|study| study.step);
    let reset = switched.setter();
    use_effect_with((Rc::as_ptr(&shown.tree), step), move |_| reset.set(None));
    switched
}

/// A frame below the minimum size scrolls, and does so to the stage when time begins to pass.
#[hook]
fn use_stage_in_view(session: &Session) {
    // After a problem is submitted, its verdict comes first.
    let is_practice = session.document.study().is_some_and(|study| study.practice.is_some());
    use_effect_with(session.player.is_playing() && !is_practice, |is_playing| {
        if *is_playing && let Some((embed, stage)) = find(".is-embed").zip(find(".embed-stage")) {
            let distance = stage.get_bounding_client_rect().top() as i32;
            embed.set_scroll_top(embed.scroll_top() + distance);
        }
    });
}

//! The page in a window of its own. `layout` decides what it shows, and `parts` draws that.

pub(crate) mod layout;
mod parts;

use std::rc::Rc;

use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use layout::Layout;
use parts::Drawing;
use yew::prelude::*;

use super::card::{card, use_crash_key};
use super::dialogs::{self, dialog};
use super::merge::merge_table;
use super::notices::use_unstored_progress;
use super::regions::{Desk, Room, Wanted};
use super::shell::{Parts, shell};
use super::tools::{self, Tools};
use crate::adapters::files;
use crate::kit::hooks::{WIDE, find, use_media, use_readable};
use crate::platform::theme;
use crate::stage::replay;
use crate::state::store::use_dispatch;
use crate::state::surface::use_surface;
use crate::timeline::bar::TimeBar;
use crate::timeline::health::HealthPanel;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PageProps {
    pub session: Rc<Session>,
    pub shown: Shown,
}

/// The header, the text or the controls, the ring, the time bar, and whatever was opened.
#[component]
pub(crate) fn Page(PageProps { session, shown }: &PageProps) -> Html {
    let dispatch = &use_dispatch();
    let surface = use_surface(session);
    let theme = theme::use_theme();
    use_unstored_progress(session);
    let is_file_held_over = files::use_dropped_files();
    use_crash_key(dispatch, shown, surface);
    // A new callback would render its receivers again in every frame.
    let on_open = use_callback(dispatch.clone(), dialogs::show);

    let layout = Layout::of(session, shown, Room::of(surface, use_media(WIDE)));
    let Layout { wanted, regions, .. } = layout;
    use_desk_at_top(session, wanted);
    let readable = use_readable_state(session, shown);

    let drawing = Drawing { session, shown, readable, surface, layout, dispatch };
    let size = layout.panel_size();
    let parts = Parts {
        header: drawing.header(on_open.clone()),
        desk: drawing.desk(),
        ring: drawing.ring(),
        merge: merge_table(session, shown, &regions),
        replay: replay::comparison(session),
        is_comparing: session.document.comparison.is_some(),
        notice: drawing.notice(),
        views: drawing.side(),
        chart: shown
            .open_chart()
            .map(|report| html! { <HealthPanel {report} now={session.playhead().time} /> }),
        tools: html! { <Tools tool={wanted.tool} {size} shown={shown.clone()} now={tools::now(session)} advice={session.overlays.advice().cloned()} {theme} {on_open} /> },
        card: card(session, shown, &regions, wanted, (!layout.is_wide()).then_some(size)),
        time: html! {
            if regions.is_timed() { <TimeBar session={session.clone()} {surface} chart_end={shown.chart().map(|report| report.end)} /> }
        },
        overlays: html! {
            <>
                { drawing.footer() }
                if is_file_held_over { <p class="drop-here">{ "Drop the file to open its run" }</p> }
                { dialog(session, shown, dispatch) }
            </>
        },
        ..Parts::default()
    };
    shell(
        &regions,
        parts,
        classes!(shown.is_traffic().then_some("has-traffic-stage")),
        NodeRef::default(),
    )
}

/// On a phone the user has scrolled down to the views, which then leave the panel. A new mode or run
/// begins with its own controls.
#[hook]
fn use_desk_at_top(session: &Session, wanted: Wanted) {
    use_effect_with(
        (wanted.is_staged, session.selection.topic(), session.document.opened),
        move |_| {
            if wanted.is_staged || wanted.desk == Some(Desk::Controls) {
                find(".desk .pane-body").inspect(|body| body.set_scroll_top(0));
            }
        },
    );
}

/// With hundreds of messages in flight, a view would change faster than anyone can read it.
#[hook]
fn use_readable_state(session: &Session, shown: &Shown) -> Option<Shown> {
    let is_busy = session.is_fast()
        || session.player.is_playing() && dynamo_scene::stage::is_crowd(&shown.view);
    let readable = use_readable(vec![shown.clone()], is_busy).pop();
    readable.map(|it| match it.topic == shown.topic {
        // The totals must agree with the chart, which changes seldom enough.
        true => Shown { report: shown.report.clone(), ..it },
        false => shown.clone(),
    })
}

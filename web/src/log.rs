//! The log: a row for each event up to the current moment. Only a window of it is rendered, so that
//! a long run is as fast as a short one.

mod hold;

use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_core::Key;
use dynamo_explain::phrases::flags::anomaly_title;
use dynamo_scene::palette::severity_class;
use dynamo_session::session::Transport;
use dynamo_session::shown::Shown;
use dynamo_session::shown::log::{LogEntry, anomaly};
use dynamo_session::trace::index::{LogRow, RowStyle};
use dynamo_session::trace::shared::SharedRun;
use dynamo_session::words::text;
use dynamo_sim::Moment;
use dynamo_sim::time::millis;
use dynamo_sim::trace::EventId;
use web_sys::Element;
use yew::prelude::*;

use crate::kit::fields::is_within;
use crate::kit::tag;
use crate::kit::text::woven;
use crate::parts::{phrase, step_number, why};
use crate::state::store::{Dispatch, use_dispatch};
use crate::words::who;
use hold::Hold;

/// How many rows are rendered. That is slightly more than a screen shows, because rendering rows
/// takes most of the time of a jump.
const WINDOW: usize = 32;

/// The props of [`Log`].
#[derive(PartialEq, Properties)]
pub(crate) struct LogProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether it is the open tool. A hidden log cannot scroll to the selection.
    pub is_open: bool,
    /// Whether time passes.
    pub is_playing: bool,
}

/// The log, the newest row last.
#[component]
pub(crate) fn Log(props: &LogProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let only_focus = use_state_eq(|| false);
    let earlier = use_state_eq(|| 0usize);
    let key = shown.focus.as_ref().filter(|_| *only_focus);
    let hold = use_mut_ref(Hold::default);
    let until = hold.borrow_mut().follow(shown.view.moment, props.is_playing, *earlier > 0);
    let is_behind = until < shown.view.moment;
    let rows = window(&shown.run, until, key, *earlier);
    let is_empty = rows.rows.is_empty();
    let toggle = {
        let (only_focus, earlier) = (only_focus.clone(), earlier.clone());
        Callback::from(move |_: Event| {
            only_focus.set(!*only_focus);
            earlier.set(0);
        })
    };
    let page = |by: isize| {
        let earlier = earlier.clone();
        Callback::from(move |_: MouseEvent| earlier.set(earlier.saturating_add_signed(by)))
    };
    let redraw = use_force_update();
    let catch_up = {
        let hold = hold.clone();
        Callback::from(move |_: MouseEvent| {
            hold.borrow_mut().release();
            redraw.force_update();
        })
    };
    let list = use_node_ref();
    use_effect_with((shown.run.events_at(until), *only_focus, *earlier), {
        let list = list.clone();
        move |_| {
            if let Some(list) = list.cast::<Element>() {
                list.set_scroll_top(0);
            }
        }
    });
    use_effect_with((shown.pick.clone(), *earlier, props.is_open), {
        let list = list.clone();
        move |_| list.cast::<Element>().map_or((), |list| show_picked(&list))
    });
    use_effect_with(shown.pick.clone(), {
        let run = shown.run.clone();
        let key = key.cloned();
        let earlier = earlier.clone();
        move |pick| {
            if let Some(page) =
                pick.as_ref().and_then(|pick| page_of(&run, until, pick, key.as_ref()))
            {
                earlier.set(page);
            }
        }
    });
    html! {
        <div class="log">
            <div class="log-head">
                if let Some(focus) = &shown.focus {
                    <label class="check">
                        <input type="checkbox" checked={*only_focus} onchange={toggle} />
                        <span>{ woven([html! { <b>{ text(focus.as_str()) }</b> }], |[key]| format!("Only {key}")) }</span>
                    </label>
                }
                <span class="hint">{ "Times in ms" }</span>
                <span class="log-pages">
                    if rows.more_before {
                        { tag::button("button is-small", "Earlier", page(1)) }
                    }
                    if *earlier > 0 {
                        { tag::button("button is-small", "Later", page(-1)) }
                    } else if is_behind {
                        { tag::button("button is-small", "Later", catch_up) }
                    }
                </span>
            </div>
            <div class="log-rows" ref={list} tabindex="0" role="region" aria-label="Events up to the current time, newest last"
                onpointermove={hold::on(&hold, |hold, _| hold.is_pointed_at = true)}
                onpointerdown={hold::on(&hold, |hold, _| hold.is_pointed_at = true)}
                onpointerleave={hold::on(&hold, |hold, _| hold.is_pointed_at = false)}
                onfocusin={hold::on(&hold, |hold, event: FocusEvent| hold.has_focus = is_within(&event, "li"))}
                onfocusout={hold::on(&hold, |hold, _| hold.has_focus = false)}
                onscroll={hold::on(&hold, |hold, event| hold.is_scrolled = is_scrolled(&event))}>
                <ol class="plain">
                    { for rows.rows.into_iter().map(|row| row_html(shown, dispatch, row)) }
                </ol>
            </div>
            if is_empty { <p class="nothing">{ "Nothing has happened yet. Press Play." }</p> }
        </div>
    }
}

/// The rows are laid out from the bottom, so the newest is in view at zero.
fn is_scrolled(scroll: &Event) -> bool {
    scroll.target_dyn_into::<Element>().is_some_and(|list| list.scroll_top() != 0)
}

/// Scrolls to the row of the selection if it is out of sight.
fn show_picked(list: &Element) {
    let Ok(Some(row)) = list.query_selector(".is-picked") else { return };
    let (list_area, row_area) = (list.get_bounding_client_rect(), row.get_bounding_client_rect());
    if row_area.top() < list_area.top() || row_area.bottom() > list_area.bottom() {
        let by = row_area.top() - list_area.top() - list_area.height() / 2.0;
        list.set_scroll_top(list.scroll_top() + by as i32);
    }
}

/// The rows that are searched for what was selected elsewhere.
const SEARCHED: usize = 2_000;

/// The page on which the newest row about this stands.
fn page_of(run: &SharedRun, until: Moment, pick: &Pick, key: Option<&Key>) -> Option<usize> {
    let index = run.index();
    let run = run.get();
    let trace = run.trace();
    let wanted = |id: &&EventId| key.is_none_or(|key| index.concerns(trace, **id, key));
    let rows = index.rows_until(trace, until).iter().rev().filter(wanted);
    let mut rows = rows.take(SEARCHED);
    let place = rows
        .position(|id| index.row(trace, *id).is_some_and(|row| row.pick.as_ref() == Some(pick)))?;
    Some(place / WINDOW)
}

struct Window {
    rows: Vec<LogRow>,
    more_before: bool,
}

fn window(run: &SharedRun, moment: Moment, key: Option<&Key>, earlier: usize) -> Window {
    let (index, run) = (run.index(), run.get());
    let trace = run.trace();
    let wanted = |id: &&EventId| key.is_none_or(|key| index.concerns(trace, **id, key));
    let until = index.rows_until(trace, moment).iter();
    let mut newest_first = until.rev().filter(wanted).skip(earlier * WINDOW);
    let ids = newest_first.by_ref().take(WINDOW);
    let mut rows: Vec<LogRow> = ids.filter_map(|id| index.row(trace, *id)).collect();
    rows.reverse();
    Window { rows, more_before: newest_first.next().is_some() }
}

fn row_html(shown: &Shown, dispatch: &Dispatch, row: LogRow) -> Html {
    let LogRow { row: words, pick, style } = row;
    let id = words.id;
    let is_outcome =
        matches!(style, RowStyle::Good | RowStyle::Bad | RowStyle::Unknown | RowStyle::Decision);
    let LogEntry { what, note } = LogEntry::of(shown, &words);
    let anomaly = anomaly(shown, &words);
    let style = anomaly.map_or(style_class(style), severity_class);
    let about = format!("{} {what}", who(&words.who));
    let ask = is_outcome.then(|| why(dispatch, Question::Event(id), about));
    let is_picked = (pick.is_some() && pick == shown.pick).then_some("is-picked");
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_| dispatch.dispatch(Transport::Show(id, pick.clone())));
    html! {
        <li key={words.id.0}>
            <button type="button" class={classes!("log-row", style, is_picked)} {onclick}>
                <span class="log-time">{ millis(words.moment.time) }</span>{ " " }
                <span class="log-who">{ who(&words.who) }</span>{ " " }
                <span class="log-what">{ phrase(&what) }</span>{ " " }
                if let Some(anomaly) = anomaly { <b class="log-flag">{ anomaly_title(anomaly) }</b>{ " " } }
                <span class="log-note">{ phrase(&note) }</span>{ " " }{ step_number(shown.step(id)) }
            </button>
            { for ask }
        </li>
    }
}

/// The CSS class of a style.
fn style_class(style: RowStyle) -> &'static str {
    match style {
        RowStyle::Act => "look-act",
        RowStyle::Begin => "look-begin",
        RowStyle::Message => "look-message",
        RowStyle::Disk => "look-disk",
        RowStyle::Decision => "look-decision",
        RowStyle::Good => "look-good",
        RowStyle::Bad => "look-bad",
        RowStyle::Unknown => "look-unknown",
    }
}

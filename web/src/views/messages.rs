//! The Messages view: the message diagram up to the current time.

use std::cell::OnceCell;
use std::rc::Rc;

use dynamo_analysis::pick::Pick;
use dynamo_explain::phrases::Names;
use dynamo_explain::source::Source;
use dynamo_scene::sequence_diagram::{Context, Events, Page, Scope};
use dynamo_scene::shape::{Item, Point};
use dynamo_scene::svg::Picture;
use dynamo_session::session::Select;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::trace::flags;
use dynamo_sim::trace::EventId;
use web_sys::Element;
use yew::prelude::*;

use super::figure::{button, figure, sight, use_figure};
use crate::kit::fields::Choice;
use crate::kit::hooks::{focus_first, reveal};
use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;

/// The trace is read in parts of this many records: five before the current one, and one after.
const PART: usize = 4_000;
/// A click selects the nearest arrow within half the width of a finger.
const REACH: f64 = 22.0;
const KEYS: &str = "Message diagram. Enter on a message leads to Hold and Drop.";

/// The first record that is read for a page.
fn start(records: usize) -> usize {
    (records / PART).saturating_sub(5) * PART
}

/// The page that contains a record. `read` keeps the events for other pages near it.
fn page(
    sight: &RingData,
    because: &[(EventId, Option<usize>)],
    scope: Scope,
    read: &OnceCell<Events>,
    records: usize,
    size: (f64, f64),
) -> Page {
    let (run, index, key) = (sight.run.get(), sight.run.index(), sight.focus.as_ref());
    let (trace, pick, letters) = (run.trace(), sight.pick.as_ref(), &index.letters(key));
    let (view, events, start) = (&*sight.view, sight.events, start(records));
    let source = &Source { trace, lives: &[], engine: view.engine, letters, pick, because };
    let read = read.get_or_init(|| {
        let before = trace.get(EventId(start as u32)).filter(|_| start > 0);
        let before = before.map(|it| run.view_at(it.moment));
        Events::read(source, scope, before.as_ref(), start..(records / PART + 2) * PART)
    });
    let flag =
        &|it| sight.run.audit().flag(it, events).map(|it| flags::brief_label(&sight.run, it));
    let context = Context { source, names: Names::of(view), view: Some(view), key, events, flag };
    read.page(&context, records, size)
}

fn option_id(arrow: &Pick) -> Option<String> {
    if let Pick::Message(sent) = arrow { Some(format!("message-{}", sent.0)) } else { None }
}

#[component]
pub(crate) fn Messages(PanelProps { shown }: &PanelProps) -> Html {
    let (node, dispatch) = (use_node_ref(), use_dispatch());
    let (size, scale) = use_figure(&node);
    let chosen = use_state_eq(|| "key".to_string());
    let scope = match chosen.as_str() {
        "key" => Scope::Key,
        "keys" => Scope::Keys,
        _ => Scope::Everything,
    };
    // The page that the user has turned to holds until the time changes.
    let (turned, events) = (use_state_eq(|| None::<(usize, usize)>), shown.events);
    let records = turned.filter(|it| it.0 == events).map_or(events, |it| it.1);
    let (sight, pick, start) = (&sight(shown), shown.pick.as_ref(), start(records));
    let read = use_memo((shown.run.clone(), scope, records / PART), |_| OnceCell::new());
    let draw = |records| page(sight, shown.because(), scope, &read, records, size);
    let mut page = draw(records);
    // The bar of a selected message takes room from the diagram, which must not lose the message.
    if let Some(Pick::Message(id)) = pick
        && page.things.iter().all(|it| it.pick.as_ref() != pick)
    {
        page = draw(id.0 as usize + 1);
    }
    let [earlier, later] = page.beyond.map(|it| it.map(|id| id.0 as usize + 1));
    let turn = |to: Option<usize>| {
        let (to, turned, dispatch) = (to?, turned.setter(), dispatch.clone());
        Some(Callback::from(move |_| {
            turned.set(Some((events, to)));
            dispatch.dispatch(Select::Mark(None));
        }))
    };
    let unread = (records / PART + 2) * PART;
    let earlier = turn(earlier.or((start > 0).then_some(start)));
    let later = turn(later.or((unread < events).then_some(unread)));

    let picks = page.things.iter().filter_map(|it| it.pick.clone());
    let arrows: Vec<Pick> = picks.filter(|it| matches!(it, Pick::Message(_))).collect();
    let at = arrows.iter().position(|it| Some(it) == pick);
    let items = &page.picture.items;
    let rungs = items.iter().filter(|it| it.id.starts_with("rung."));
    // For a screen reader the diagram is a list, whose arrow keys it passes on.
    let option = |(index, (arrow, rung)): (usize, (&Pick, &Item))| {
        let selected = if Some(index) == at { "true" } else { "false" };
        html! { <span id={option_id(arrow)} class="hidden" role="option" aria-selected={selected}>{ for rung.title.clone() }</span> }
    };
    let options: Html = arrows.iter().zip(rungs).enumerate().map(option).collect();
    let active = at.and(pick).and_then(option_id);
    // On a narrow screen the diagram is taller than its part of the window.
    use_effect_with(active.clone(), |_| reveal(".ladder-field:focus .rung.picked"));
    let results = items
        .iter()
        .filter(|it| it.id.starts_with("span."))
        .filter_map(|it| it.title.as_deref().or(it.shape.text()));
    let label = format!("{} messages. {}", arrows.len(), results.collect::<Vec<_>>().join("; "));
    let hint =
        if arrows.is_empty() { "No messages yet." } else { "Select an arrow to hold or drop it." };
    let redraw = move |it: &RingData, size| {
        Some(self::page(it, &[], scope, &OnceCell::new(), it.events, size).picture)
    };
    let picture = figure(page.picture.clone(), label, Rc::new(redraw), true);
    let onkeydown = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowDown" => arrows.get(at.map_or(0, |it| it + 1)),
                "ArrowUp" => arrows[..at.unwrap_or(arrows.len())].last(),
                "Enter" if focus_first(".what-if button, .selection-bar button") => None,
                _ => return,
            };
            event.prevent_default();
            if next.is_some() {
                dispatch.dispatch(Select::Mark(next.cloned()));
            }
        })
    };
    let onclick = {
        let node = node.clone();
        Callback::from(move |event: MouseEvent| {
            let Some(area) = node.cast::<Element>().map(|it| it.get_bounding_client_rect()) else {
                return;
            };
            let (x, y) = (
                f64::from(event.client_x()) - area.left(),
                f64::from(event.client_y()) - area.top(),
            );
            dispatch.dispatch(Select::Mark(
                page.pick_at(Point::new(x / scale, y / scale), REACH).cloned(),
            ));
        })
    };
    let of = vec![("key", "This key"), ("keys", "All keys"), ("all", "Everything")];
    let (now, on_choose) = ((*chosen).clone(), Callback::from(move |it| chosen.set(it)));
    html! {
        <>
            <div ref={node} class="figure ladder-field" tabindex="0" role="listbox" aria-label={KEYS}
                aria-activedescendant={active} {onclick} {onkeydown}>{ picture }{ options }</div>
            <div class="figure-bar">
                <Choice id="message-scope" label={Some("Messages to show")} {of} {now} {on_choose} />
                if earlier.is_some() || later.is_some() { { button("Earlier", earlier) }{ button("Later", later) } }
                if pick.is_none() { <span class="hint what-if-hint">{ hint }</span> }
            </div>
        </>
    }
}

/// The newest page of the focused key's messages.
pub(crate) fn draw(sight: &RingData, size: (f64, f64)) -> Picture {
    page(sight, &[], Scope::Key, &OnceCell::new(), sight.events, size).picture
}

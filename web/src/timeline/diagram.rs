//! The message diagram: the run around the current moment, as a picture or as a table.
//!
//! `dynamo-scene` decides what is drawn where. A window of the run follows the current moment and
//! can be scrolled, zoomed and clicked (`diagram/hand.rs`). The table lists the same events
//! (`diagram/table.rs`).

mod hand;
mod table;

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_core::{Endpoint, Key};
use dynamo_scene::Pick;
use dynamo_scene::ladder::{Ladder, Source, USUAL, Window, ladder_named};
use dynamo_scene::shape::number;
use dynamo_scene::svg::Picture;
use dynamo_sim::{EventId, Moment, Time};
use dynamo_words as say;
use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::kit::hooks::use_size;
use crate::kit::shapes::element;
use crate::run::session::Action;
use crate::run::shared::SharedRun;
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;
use crate::words;
use hand::Hand;

/// Where the current moment stands after the window has moved to it, as a share of the height.
const RESTS_AT: f64 = 0.4;
/// The size of an element that is not on the page yet.
const NO_SIZE: (f64, f64) = (0.0, 0.0);
/// The table shows at least as much as a picture of this height.
const TABLE: f64 = 900.0;
/// The window stays while the current moment is within these shares of its height.
const ROAMS: std::ops::Range<f64> = 0.05..0.88;

/// The props of [`Diagram`].
#[derive(Clone, PartialEq, Properties)]
pub struct DiagramProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The current moment.
    pub moment: Moment,
    /// Whether playback runs.
    pub playing: bool,
}

/// The settings of the diagram.
#[derive(Clone)]
struct Looks {
    level: UseStateHandle<usize>,
    with_background: UseStateHandle<bool>,
    hidden: UseStateHandle<Vec<Endpoint>>,
    as_table: UseStateHandle<bool>,
    size: (f64, f64),
    /// Counts how often the window was moved by hand. The change makes Yew render it.
    turns: UseStateHandle<u32>,
}

/// Everything that a picture depends on.
#[derive(Clone, PartialEq)]
struct Asked {
    run: SharedRun,
    focus: Option<Key>,
    pick: Option<Pick>,
    because: Vec<(EventId, Option<usize>)>,
    window: Window,
}

/// The last picture, and what it was made from.
#[derive(Default)]
pub struct Drawn {
    top: (Time, f64),
    /// At the last render: the current moment, whether playback ran, and the height of the window.
    at: Option<(Moment, bool, f64)>,
    last: Option<(Asked, Rc<Ladder>)>,
}

thread_local! {
    /// The open diagram. It is global because exported pictures contain it.
    static DRAWN: RefCell<Drawn> = RefCell::default();
}

/// The open diagram as a picture; `None` while it is closed.
pub fn picture() -> Option<Picture> {
    DRAWN.with_borrow(Drawn::picture)
}

impl Drawn {
    fn picture(&self) -> Option<Picture> {
        let (asked, ladder) = self.last.as_ref()?;
        let (moment, ..) = self.at?;
        let mut items = ladder.items.clone();
        items.extend(ladder.playhead(moment.time));
        items.extend(ladder.head.iter().cloned());
        Some(Picture { items, width: asked.window.width, height: asked.window.height })
    }
}

/// The message diagram and its settings.
#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let (node, dispatch) = (use_node_ref(), use_dispatch());
    let size = use_size(&node);
    let looks = Looks {
        level: use_state_eq(|| USUAL),
        with_background: use_state_eq(|| false),
        hidden: use_state_eq(Vec::new),
        as_table: use_state_eq(|| false),
        size,
        turns: use_state_eq(|| 0),
    };
    use_effect_with((), |()| || DRAWN.with_borrow_mut(|drawn| *drawn = Drawn::default()));
    let on_show = {
        let dispatch = dispatch.clone();
        Callback::from(move |(event, pick)| dispatch.dispatch(Action::Show(event, pick)))
    };
    let (window, ladder) = props.drawn(&looks);
    // The row of this moment stays in sight.
    use_effect_with((props.moment, *looks.as_table), {
        let node = node.clone();
        move |_| {
            let now =
                node.cast::<Element>().and_then(|it| it.query_selector("[aria-current]").ok()?);
            if let Some(row) = now {
                let options = ScrollIntoViewOptions::new();
                options.set_block(ScrollLogicalPosition::Nearest);
                row.scroll_into_view_with_scroll_into_view_options(&options);
            }
        }
    });
    let hand = Hand {
        shown: props.shown.clone(),
        moment: props.moment,
        on_show: on_show.clone(),
        dispatch: dispatch.clone(),
        looks: looks.clone(),
        press: use_mut_ref(|| None),
        window: window.clone(),
        ladder: ladder.clone(),
    };
    let onkeydown = hand.on_key();
    let body = if *looks.as_table {
        table::table(&props.shown, props.moment, &ladder, &on_show)
    } else if looks.size == NO_SIZE {
        html! {}
    } else {
        let view_box = format!("0 0 {} {}", number(window.width), number(window.height));
        html! {
            <div class="framed">
            <svg class="stage ladder-picture" viewBox={view_box.clone()} aria-hidden="true"
                onclick={hand.on_click()} onwheel={hand.on_wheel()}
                onpointerdown={hand.on_press()} onpointermove={hand.on_drag()}>
                <Shapes ladder={ladder.clone()} />
            </svg>
            // The current moment has its own SVG element, so that a browser repaints only that as
            // time passes.
            <svg class="stage ladder-picture is-over" viewBox={view_box} aria-hidden="true">
                <rect class="field" width="100%" height="100%" />
                { for ladder.playhead(props.moment.time).iter().map(element) }
                { for ladder.head.iter().map(element) }
            </svg>
            </div>
        }
    };
    html! {
        <>
        { props.bar(&looks, &hand, &ladder) }
        // The whole picture is one tab stop. The table has the same content in words.
        <div ref={node} class="ladder-field" tabindex="0" role="group" aria-label={say::ladder::FIELD}
            data-shapes={(ladder.items.len() + ladder.head.len()).to_string()} {onkeydown}>
            { body }
        </div>
        </>
    }
}

impl DiagramProps {
    /// The nodes and clients that have a lifeline: clients, then nodes.
    fn ends(&self) -> Vec<Endpoint> {
        let clients = self.shown.run.index().clients.iter().copied().map(Endpoint::Client);
        clients.chain(self.shown.nodes().into_iter().map(Endpoint::Node)).collect()
    }

    /// The window and its picture, which is made again only if something has changed. When the
    /// current moment leaves the window, the window follows. Scrolled by hand, it stays.
    fn drawn(&self, looks: &Looks) -> (Window, Rc<Ladder>) {
        DRAWN.with_borrow_mut(|drawn| self.drawn_from(looks, drawn))
    }

    fn drawn_from(&self, looks: &Looks, keeps: &mut Drawn) -> (Window, Rc<Ladder>) {
        let (width, height) = looks.size;
        // The table may be longer than its element, and is scrolled there.
        let height = if *looks.as_table { height.max(TABLE) } else { height };
        let mut lines = self.ends();
        lines.retain(|end| !looks.hidden.contains(end));
        let window = Window {
            top: keeps.top.0,
            above: keeps.top.1,
            level: *looks.level,
            width: width.max(200.0),
            height: height.max(120.0),
            lines,
            with_background: *looks.with_background,
        };
        let shown = &self.shown;
        let now = self.moment.time;
        let (moment, playing) = (self.moment, self.playing);
        let before = keeps.at.replace((moment, playing, height));
        let has_moved = before.is_none_or(|(at, moved, _)| (at, moved) != (moment, playing));
        let has_grown = before.is_none_or(|(.., before)| before != height);
        with_source(shown, |source| {
            let mut draw = |window: Window| {
                let asked = Asked {
                    run: shown.run.clone(),
                    focus: shown.focus.clone(),
                    pick: shown.pick.clone(),
                    because: shown.because().to_vec(),
                    window,
                };
                match &keeps.last {
                    Some((before, ladder)) if *before == asked => (asked.window, ladder.clone()),
                    _ => {
                        let fitting = asked.window.clone().fitting(source);
                        let ladder = Rc::new(ladder_named(source, &fitting, shown.names()));
                        let window = asked.window.clone();
                        keeps.last = Some((asked, ladder.clone()));
                        (window, ladder)
                    }
                }
            };
            let (mut window, mut drawn) = draw(window);
            // If more happens than can be drawn, the rest of the window is empty. Playback runs
            // through that part, and the window follows when playback stops.
            let (share, is_full) = (drawn.share(now), drawn.is_full);
            let stays = is_full && (0.0..ROAMS.start).contains(&share) || ROAMS.contains(&share);
            let has_left = !stays || is_full && !playing && !drawn.holds(now);
            if has_grown || (has_moved && has_left) {
                (window, drawn) = draw(window.around(source, now, RESTS_AT));
            }
            keeps.top = (window.top, window.above);
            (window, drawn)
        })
    }

    /// The settings, and what the diagram leaves out.
    fn bar(&self, looks: &Looks, hand: &Hand, ladder: &Ladder) -> Html {
        let turn = |label: &'static str,
                    sign: &'static str,
                    (key, name): (&'static str, &'static str)| {
            let hand = hand.clone();
            let onclick = Callback::from(move |_: MouseEvent| {
                hand.key(key);
            });
            html! {
                <button type="button" class="button is-small is-sign" aria-label={label} title={format!("{label} ({name})")} {onclick}>{ sign }</button>
            }
        };
        html! {
            <div class="ladder-bar">
                <span class="ladder-turns">
                    { turn(say::log::EARLIER, "\u{2191}", ("PageUp", say::keyboard::PAGE_UP)) }
                    { turn(say::log::LATER, "\u{2193}", ("PageDown", say::keyboard::PAGE_DOWN)) }
                    { turn(say::ladder::ZOOM_IN, "+", ("+", "+")) }
                    { turn(say::ladder::ZOOM_OUT, "\u{2212}", ("-", "\u{2212}")) }
                </span>
                <Shows ends={self.ends().into_iter().map(|end| (end, self.shown.names().endpoint(end))).collect::<Vec<_>>()} looks={looks.clone()} />
                <span class="hint">{ words::left_out(hand.window.lines.len() - ladder.count(), ladder.folded, ladder.is_full) }</span>
            </div>
        }
    }
}

/// The props of [`Shows`].
#[derive(Clone, Properties)]
struct ShowsProps {
    ends: Vec<(Endpoint, String)>,
    looks: Looks,
}

impl PartialEq for ShowsProps {
    fn eq(&self, other: &Self) -> bool {
        let (one, two) = (&self.looks, &other.looks);
        self.ends == other.ends
            && one.as_table == two.as_table
            && one.with_background == two.with_background
            && one.hidden == two.hidden
    }
}

#[component]
fn Shows(props: &ShowsProps) -> Html {
    let check = |label: &'static str, kept: &UseStateHandle<bool>| {
        let kept = kept.clone();
        let checked = *kept;
        let onchange = Callback::from(move |_: Event| kept.set(!*kept));
        html! { <label class="check"><input type="checkbox" {checked} {onchange} /><span>{ label }</span></label> }
    };
    html! {
        <details class="shows">
            <summary class="button is-small">{ say::ladder::SHOW }</summary>
            <div class="shows-list">
                { check(say::ladder::AS_A_TABLE, &props.looks.as_table) }
                { check(say::ladder::BACKGROUND_MESSAGES, &props.looks.with_background) }
                { props.lifelines() }
            </div>
        </details>
    }
}

impl ShowsProps {
    /// A checkbox for each lifeline.
    fn lifelines(&self) -> Html {
        let toggle = |end: Endpoint| {
            let hidden = self.looks.hidden.clone();
            Callback::from(move |_: Event| {
                let mut next = (*hidden).clone();
                match next.iter().position(|other| *other == end) {
                    Some(at) => drop(next.remove(at)),
                    None => next.push(end),
                }
                hidden.set(next);
            })
        };
        html! {
            <fieldset class="lifelines">
                <legend>{ say::ladder::LIFELINES }</legend>
                <div class="lifelines-list">
                    { for self.ends.iter().cloned().map(|(end, name)| html! {
                        <label key={end.to_string()} class="check">
                            <input type="checkbox" checked={!self.looks.hidden.contains(&end)} onchange={toggle(end)} />
                            <span>{ name }</span>
                        </label>
                    }) }
                </div>
            </fieldset>
        }
    }
}

/// Calls `then` with everything that a diagram is drawn from.
fn with_source<T>(shown: &Shown, then: impl FnOnce(&Source<'_>) -> T) -> T {
    let run = shown.run.get();
    let index = shown.run.index();
    let letters = &index.letters(shown.focus.as_ref());
    then(&Source {
        trace: run.trace(),
        lives: &index.lives,
        engine: shown.view.engine,
        letters,
        pick: shown.pick.as_ref(),
        because: shown.because(),
    })
}

/// The part of the picture that stays the same while time passes.
#[derive(Clone, Properties)]
struct ShapesProps {
    ladder: Rc<Ladder>,
}

impl PartialEq for ShapesProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.ladder, &other.ladder)
    }
}

#[component]
fn Shapes(props: &ShapesProps) -> Html {
    html! { <g>{ for props.ladder.items.iter().map(element) }</g> }
}

//! The page as part of another one: the ring, and as much around it as the address asks for.
//!
//! It tells the page around it how high it would like to be, does what that one asks, rests while it
//! cannot be seen, and takes nothing from whoever only scrolls past: no key, no swipe, no file.

use std::rc::Rc;

use dynamo_sim::link::Link;
use dynamo_words as say;
use gloo_utils::{document, window};
use wasm_bindgen::prelude::*;
use web_sys::{HtmlAnchorElement, HtmlElement};
use yew::prelude::*;

use super::card::Card;
use super::clicker;
use super::dialogs::{Open, dialog};
use super::ring::RingArea;
use super::tools::{self, Tools};
use crate::adapters::address::{self, Form};
use crate::adapters::files::use_no_drops;
use crate::adapters::options;
use crate::kit::hooks::use_size;
use crate::lesson::feedback::feedback;
use crate::lesson::grading::use_grading;
use crate::lesson::score::{Credit, UNGRADED};
use crate::lesson::step::LessonStep;
use crate::panels::cluster::ClusterControls;
use crate::panels::exercise;
use crate::panels::modes::Modes;
use crate::panels::totals::Totals;
use crate::panels::tour::Tour;
use crate::panels::write::Write;
use crate::platform::frame::{Controls, field, number, tell, text_option, use_messages};
use crate::platform::location::hash;
use crate::platform::theme::{Theme, use_theme};
use crate::run::session::{Action, Reader, Session};
use crate::run::shown::Shown;
use crate::run::store::{Dispatch, use_dispatch};
use crate::timeline::bar::TimeBar;
use crate::timeline::health::HealthPanel;
use crate::views::Views;

/// The stage asks for no more than this, in pixels.
const HIGHEST_STAGE: f64 = 520.0;

/// What the frame shows.
#[derive(Clone, PartialEq, Properties)]
pub struct EmbedProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// The run at its place.
    pub shown: Shown,
    /// The open dialog.
    pub open: UseStateHandle<Option<Open>>,
}

/// Title, text of a lesson, stage, controls.
#[component]
pub fn Embed(props: &EmbedProps) -> Html {
    let EmbedProps { session, shown, open } = props;
    let (node, dispatch, theme) = (use_node_ref(), use_dispatch(), use_theme());
    let controls = *use_memo((), |()| Controls::of_the_address());
    use_no_drops();
    clicker::use_clicker(&dispatch);
    // The review questions need the whole frame.
    let is_review = session
        .document
        .study()
        .is_some_and(|it| it.step == it.lesson.steps.len() && !it.lesson.questions.is_empty());
    let is_text_only = session.is_text_only() || is_review;
    let view = session.selection.view.filter(|_| !is_text_only);
    let problem = session.document.study().filter(|_| is_text_only).map(|it| it.step);
    let is_staged =
        view.is_some() && session.selection.enlarged.unwrap_or(shown.step_view.takes_stage);
    use_height(
        &node,
        (view.map(|_| is_staged), shown.report.as_ref().map(|it| it.runs.len()), problem),
    );
    // After a problem is submitted, its verdict comes first.
    let is_practice = session.document.study().is_some_and(|it| it.practice.is_some());
    use_ring_in_view(&node, session.player.is_playing() && !is_practice);
    let credit = use_grading(session);
    use_messages({
        let (dispatch, theme) = (dispatch.clone(), theme.clone());
        move |message| match field(&message, "subject").as_string().as_deref() {
            Some("dynamo.set") => set(&dispatch, &theme, &message),
            // What reveal.js says when a slide comes and goes.
            _ if message == "slide:start" && !clicker::is_on() => set_playing(&dispatch, true),
            _ if message == "slide:stop" => set_playing(&dispatch, false),
            _ => {}
        }
    });
    let draft = use_state_eq(|| None);
    let on_open = use_callback(open.setter(), |what: Open, open| open.set(Some(what)));
    // The goals of a lesson are reached by what a reader does.
    let is_lesson = session.document.study().is_some();
    let (is_all, is_timed) = (controls == Controls::All || is_lesson, controls != Controls::None);
    let tour = session.chapter().filter(|_| is_timed);
    let tour = tour.map(|chapter| html! { <Tour shown={shown.clone()} {chapter} is_playing={session.player.is_playing()} /> });
    let has_card = shown.why.is_some() || (is_all && shown.pick.is_some());
    // A lesson rewrites the URL at each step, so its texts are read once. They do not apply to the next.
    let opened = session.document.study().map(|it| it.id.clone()).ok_or(session.document.opened);
    let (heading, description) =
        &*use_memo(opened, |_| (text_option("heading"), text_option("description")));
    let lesson = session.document.study().filter(|_| session.document.is_lesson());
    let lesson = lesson.map(|it| it.lesson.title.clone());
    let title = heading
        .clone()
        .or(lesson)
        .or(session.chapter().map(|it| it.row().heading.into()))
        .or_else(|| session.document.title());
    let reset = {
        let dispatch = dispatch.clone();
        Callback::from(move |_| {
            let opened =
                dispatch.session().reduce(address::asked(&hash()).unwrap_or(Action::Reset));
            dispatch.replace(options::with_options(opened, &hash()));
        })
    };
    let class = classes!(
        "embed",
        (!is_all).then_some("is-read-only"),
        (is_all && !is_text_only || tour.is_some()).then_some("has-text"),
        view.map(|_| "has-views"),
        is_staged.then_some("has-inset"),
    );
    let is_merging = shown.merging.is_some() && !is_text_only;
    html! {
        <div class={if is_merging { "page is-embed is-merging" } else { "page is-embed" }}>
            <main {class} ref={node}>
                if is_timed || heading.is_some() || description.is_some() {
                    <header class="embed-head">
                        if is_timed || heading.is_some() {
                            <h1 class="title">{ title.as_deref().unwrap_or(say::page::NAME) }</h1>
                        }
                        if is_timed && session.can_undo() {
                            <button type="button" class="button is-small is-quiet" onclick={dispatch.callback::<MouseEvent>(Action::Undo)}>{ say::top::UNDO }</button>
                        }
                        if is_all && !is_lesson {
                            <button type="button" class="button is-small is-quiet" onclick={reset}>{ say::controls::RESET }</button>
                        }
                        if is_timed { <OpenLink is_graded={credit != Credit::Private} /> }
                        if let Some(description) = description { <p class="embed-description">{ description }</p> }
                    </header>
                }
                if let Some(study) = session.document.study().cloned() {
                    <LessonStep results={session.results(&study)} is_over={session.is_step_over()} is_playing={session.player.is_playing()} {credit} {study} is_aside={!session.document.is_lesson()}>
                        { exercise::controls(session, shown) }{ feedback(session) }
                    </LessonStep>
                }
                if !is_all { { for tour.clone() } }
                if !is_text_only { <RingArea session={session.clone()} shown={shown.clone()} is_drawn_on={false} is_editable={is_all} /> }
                if is_all && !is_lesson {
                    <Write shown={shown.clone()}>
                        { for tour }
                        <Modes mode={shown.mode} />
                        <ClusterControls shown={shown.clone()} can_reset=false />
                    </Write>
                }
                if let Some(view) = view { <Views shown={shown.clone()} {view} {is_staged} /> }
                if has_card { <Card shown={shown.clone()} tool={session.selection.tool} /> }
                if is_lesson || is_all { <Tools tool={session.selection.tool} shown={shown.clone()} now={tools::now(session)} {theme} {on_open} /> }
                if let Some(report) = shown.report.clone().filter(|_| is_timed && !is_text_only) {
                    <div class="embed-health">
                        <Totals report={report.clone()} />
                        <HealthPanel {report} now={session.playhead().time} />
                    </div>
                }
                if is_timed && !is_text_only { <TimeBar session={session.clone()} chart_end={shown.report.as_ref().map(|it| it.end)} /> }
            </main>
            { dialog(session, open, draft) }
        </div>
    }
}

/// Does what the page around this one asks for: `{ play, t, step, mode, view, theme }`, each of which may
/// be missing.
fn set(dispatch: &Dispatch, theme: &UseStateHandle<Theme>, asked: &JsValue) {
    if let Some(asked) = field(asked, "theme").as_string().and_then(|it| Theme::named(&it)) {
        theme.set(asked);
    }
    if let Some(step) = number(asked, "step") {
        dispatch.dispatch(Action::Read(Reader::Turns(step.saturating_sub(1))));
    }
    if let Some(t) = field(asked, "t").as_string() {
        // As in the address.
        let script = dispatch.session().document.run.get().script().clone();
        let link = Link::of(script, &format!("t={t}")).ok();
        if let Some(bookmark) = link.and_then(|link| link.bookmark) {
            dispatch.dispatch(Action::Seek(bookmark.moment));
        }
    }
    if let Some(name) = field(asked, "mode").as_string() {
        dispatch.dispatch(options::mode(&name));
    }
    if let Some(name) = field(asked, "view").as_string() {
        dispatch.dispatch(options::view(&name));
    }
    if let Some(play) = field(asked, "play").as_bool() {
        set_playing(dispatch, play);
    }
}

fn set_playing(dispatch: &Dispatch, play: bool) {
    if play != dispatch.session().player.is_playing() {
        dispatch.dispatch(Action::Toggle);
    }
}

/// The page around hears, now and whenever the width changes, how high the frame should be.
#[hook]
fn use_height(node: &NodeRef, parts: (Option<bool>, Option<usize>, Option<usize>)) {
    let size = use_size(node);
    use_effect_with((size, parts, node.clone()), |(.., node)| {
        let embed = node.cast::<HtmlElement>();
        if let Some(height) = embed.and_then(|embed| wanted_height(&embed)) {
            tell(&[
                ("subject", "lti.frameResize".into()),
                // The `frames.js` of release 0.1.0 goes by this.
                ("type", "dynamo-playground-height".into()),
                ("height", height.into()),
            ]);
        }
    });
}

/// In a frame that is too small for everything, the ring is in view while time passes. Then the end
/// of the text is, too: it says what has happened.
#[hook]
fn use_ring_in_view(node: &NodeRef, playing: bool) {
    use_effect_with((node.clone(), playing), |(node, playing)| {
        let embed = node.cast::<HtmlElement>().filter(|_| *playing);
        let scroll = move |share_of_text: f64| {
            let embed = embed.as_ref()?;
            let part = |name| embed.query_selector(name).ok()?;
            let text = share_of_text * f64::from(embed.client_height());
            let over = part(".views.is-staged")
                .or_else(|| part(".stage-room"))?
                .get_bounding_client_rect()
                .top()
                - text;
            embed.set_scroll_top(embed.scroll_top() + over as i32);
            Some(())
        };
        scroll(0.0);
        move || {
            scroll(0.4);
        }
    });
}

#[derive(PartialEq, Properties)]
struct OpenLinkProps {
    /// Whether the embed is a graded activity, which its copy must not be mistaken for.
    is_graded: bool,
}

/// A link to the playground with the run as it is now. Its address is found when somebody is
/// about to follow it: while time passes it would change with every frame.
#[component]
fn OpenLink(&OpenLinkProps { is_graded }: &OpenLinkProps) -> Html {
    let (node, dispatch) = (use_node_ref(), use_dispatch());
    let aim = |dispatch: Dispatch, node: NodeRef| {
        Callback::from(move |event: MouseEvent| {
            let Some(anchor) = node.cast::<HtmlAnchorElement>() else { return };
            match address::of(&dispatch.session(), Form::Page) {
                Ok(address) if is_graded => {
                    anchor.set_href(&address.replacen('#', &format!("?{UNGRADED}#"), 1));
                }
                Ok(address) => anchor.set_href(&address),
                Err(long) => {
                    event.prevent_default();
                    dispatch.dispatch(Action::Fail(long));
                }
            }
        })
    };
    let aim = aim(dispatch, node.clone());
    html! {
        <a ref={node} class="button is-small is-quiet" href="./" target="_blank" rel="noopener" onmousedown={aim.clone()} onclick={aim}>
            { say::page::OPEN_HERE }
        </a>
    }
}

/// Everything around the stage as it is, and the stage as high as it is wide.
fn wanted_height(embed: &HtmlElement) -> Option<f64> {
    let Some(stage) =
        embed.query_selector(".views.is-staged, .embed:not(.has-inset) .stage-field").ok()?
    else {
        // An unanswered problem has no stage.
        return Some(f64::from(embed.scroll_height()));
    };
    let stage = stage.get_bounding_client_rect();
    let around = f64::from(embed.scroll_height()) - stage.height();
    Some((around + stage.width().min(HIGHEST_STAGE)).ceil())
}

/// Gives the keyboard back to the page around this one.
pub fn let_go() {
    let focused = document().active_element().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if let Some(element) = focused {
        // An element that cannot let go keeps the keyboard.
        let _ = element.blur();
    }
    if let Some(parent) = window().parent().ok().flatten() {
        let _ = parent.focus();
    }
}

//! The page: which parts stand where.

mod access;
mod card;
mod clicker;
mod dialogs;
mod embed;
mod figures;
mod gallery;
mod header;
mod help;
mod keyboard;
mod notices;
mod paper;
mod ring;
mod sheet;
mod story;
mod tool_list;
mod tools;

use std::rc::Rc;

use dynamo_words as say;

use crate::adapters::address::{self, Form};
use crate::adapters::back::use_back_button;
use crate::adapters::clock::{use_playback, use_search};
use crate::adapters::{api, files, history, reload, trap};
use crate::kit::fields::submit_on_click;
use crate::kit::hooks::{WIDE, find, focus_first};
use crate::kit::hooks::{use_intersection, use_media, use_readable, use_window_event};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::lesson::feedback::feedback;
use crate::lesson::score::{Credit, use_stored_results};
use crate::lesson::step::LessonStep;
use crate::panels::cluster::{ClusterControls, Part, is_scaling};
use crate::panels::exercise;
use crate::panels::modes::Modes;
use crate::panels::totals::Totals;
use crate::panels::tour::Tour;
use crate::panels::write::Write;
use crate::platform::{skip, theme};
use crate::run::selection::Mode;
use crate::run::session::{Action, Session};
use crate::run::shown::{Shown, use_shown};
use crate::run::store::{Dispatch, use_dispatch, use_session};
use crate::run::tab::Tab;
use crate::run::tool::Tool;
use crate::timeline::bar::TimeBar;
use crate::timeline::health::HealthPanel;
use crate::views::Views;
use card::Card;
use dialogs::{Open, dialog};
use embed::Embed;
use header::Header;
use notices::Notices;
use paper::Paper;
use ring::RingArea;
use story::Story;
use tools::Tools;

/// The whole page, or the part of it that stands in a page of somebody else.
#[component]
pub fn App() -> Html {
    let (session, dispatch) = use_session(address::session);
    trap::use_script(&session.document.run);
    let shown = use_shown(&session);
    let form = *use_memo((), |()| Form::of_the_address());
    let open = use_state_eq(|| None::<Open>);
    let is_seen = use_intersection(None);
    use_playback(session.player.is_playing() && is_seen, &dispatch);
    use_search(session.player.search().is_some(), &dispatch);
    keyboard::use_keys(&dispatch, open.setter(), form);
    use_window_event("click", |click| _ = submit_on_click(click));
    history::use_history(&session, &dispatch);
    reload::use_reload(&session, &dispatch);
    api::use_scripts(&dispatch, crate::views::merkle::draw);
    use_early_press(&dispatch);
    let narration = access::use_access(&session, &shown);
    let body = match form {
        Form::Page => html! { <Page session={session.clone()} shown={shown.clone()} {open} /> },
        Form::Paper => html! { <Paper session={session.clone()} /> },
        Form::Embed => html! { <Embed session={session.clone()} shown={shown.clone()} {open} /> },
    };
    html! {
        <ContextProvider<Dispatch> context={dispatch}>
            { body }
            if form == Form::Paper { <Notices notice={session.notice.clone()} /> }
            { narration }
        </ContextProvider<Dispatch>>
    }
}

/// Follows up on a press while the module was loading; see `start.js`.
#[hook]
fn use_early_press(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        if find(":root[data-presses]").is_some() {
            focus_first(".next");
        } else if find(":root[data-pressed]").is_some() && dispatch.session().chapter().is_none() {
            dispatch.dispatch(Action::Toggle);
        }
    });
}

#[derive(Clone, PartialEq, Properties)]
struct PageProps {
    session: Rc<Session>,
    shown: Shown,
    open: UseStateHandle<Option<Open>>,
}

/// Header, what a client can do, the ring, time, and whatever was opened.
#[component]
fn Page(props: &PageProps) -> Html {
    let PageProps { session, shown, open } = props;
    let theme = theme::use_theme();
    use_stored_results(session);
    // What was typed and not applied stays while the dialog is closed.
    let draft = reload::use_draft();
    let is_held_over = files::use_dropped_files();
    // One callback for good: what gets another one is drawn again with every frame.
    let dispatch = use_dispatch();
    let on_open = use_callback((open.setter(), dispatch.clone()), |what, (open, dispatch)| {
        dialogs::show(what, open, dispatch);
    });
    let has_card = shown.why.is_some() || shown.pick.is_some();
    let has_panel = session.selection.tool.is_some_and(|it| !it.is_full_width());
    let open_parts = [shown.why.is_some(), shown.pick.is_some(), has_panel];
    use_window_event("popstate", {
        let open = open.setter();
        move |_| open.set(None)
    });
    use_back_button(open_parts.into_iter().filter(|it| *it).count(), &dispatch);
    let is_over = session.playhead().time >= session.document.run.horizon();
    let study = session.document.study();
    let chapter = session.chapter();
    let is_free = !session.document.is_lesson() && chapter.is_none();
    // The first step of a lesson keeps to the essentials, unless it selects a view.
    let is_minimal = !is_free && study.is_some_and(|study| study.step == 0);
    let is_text_only = session.is_text_only();
    let view = Some(shown.tab(session.selection.view))
        .filter(|_| !is_minimal || session.selection.view.is_some());
    let view = view.filter(|_| chapter.is_none() || session.selection.view.is_some());
    // A tool takes the place of the views, and so does the second ring of a comparison.
    let has_steps = session.selection.tool == Some(Tool::Steps);
    let is_wide = use_media(WIDE);
    // The list of steps takes the place of the controls instead, and shows a step's own view.
    let is_beside_list = has_steps && is_wide && session.selection.view.is_some();
    let view = view.filter(|_| {
        (session.selection.tool.is_none() || is_beside_list)
            && shown.comparison.is_none()
            && !is_text_only
    });
    // With hundreds of messages in flight, a view would change faster than anyone can read it.
    let is_busy =
        session.is_fast() || session.player.is_playing() && dynamo_scene::is_crowd(&shown.view);
    let readable = use_readable(vec![shown.clone()], is_busy).pop();
    let readable = readable.map(|it| match it.mode == shown.mode {
        // The totals must agree with the chart, which changes seldom enough.
        true => Shown { report: shown.report.clone(), ..it },
        false => shown.clone(),
    });
    let (tool, enlarged) = (session.selection.tool, session.selection.enlarged);
    let is_staged = match view {
        Some(_) => enlarged.unwrap_or(shown.step_view.takes_stage),
        None => tool.is_some_and(Tool::can_take_stage) && enlarged == Some(true) && !is_text_only,
    };
    // On a phone the user has scrolled down to the views, which then leave the sheet.
    use_effect_with(is_staged, |is_staged| {
        if let Some(desk) = find(".desk").filter(|_| *is_staged) {
            desk.set_scroll_top(0);
        }
    });
    let totals = |shown: &Shown| shown.report.clone().map(|report| html! { <Totals {report} /> });
    let views = view.zip(readable).map(|(view, shown)| {
        html! { <Views totals={totals(&shown).filter(|_| is_wide)} {shown} {view} {is_staged} /> }
    });
    // The laboratory makes room for the ring while a card explains one of its runs.
    let is_covered = tool.is_some_and(|it| {
        it.is_gallery() || !has_card && (it.is_full_width() || it == Tool::All && !is_wide)
    });
    let has_room = !is_wide || views.is_none() && session.selection.tool.is_none();
    let totals = totals(shown).filter(|_| has_room);
    // On a narrow screen the totals follow the faults, unless the user is working with a key.
    let (totals, totals_above, totals_below) = match (is_wide, is_free && shown.mode != Mode::Key) {
        (true, _) => (totals, None, None),
        (false, true) => (None, totals, None),
        (false, false) => (None, None, totals),
    };
    let title = session.document.title().filter(|_| study.is_none() && chapter.is_none());
    let presented = title.clone().map(|title| html! { <h2 class="present-title">{ title }</h2> });
    let story = title.map(|title| html! { <Story shown={shown.clone()} {title} {is_over} /> });
    // Two rings are there to be watched, so their story comes before the form on a phone, too.
    let is_first = is_wide || shown.comparison.as_ref().is_some_and(|it| it.is_variant);
    let (story_above, story) = if is_first { (story, None) } else { (None, story) };
    let is_in_sheet = !is_wide && !is_staged;
    let (views, views_in_sheet) = if is_in_sheet { (None, views) } else { (views, None) };
    let cluster = |part| html! { <ClusterControls shown={shown.clone()} can_reset=true {part} /> };
    let is_scaling = !is_wide && is_scaling(shown);
    // The card of a message must not take the place of the diagram in which it was selected.
    let is_beside_diagram = views_in_sheet.is_some()
        && view == Some(Tab::Messages)
        && shown.why.is_none()
        && matches!(shown.pick, Some(dynamo_scene::Pick::Message(_)));
    let classes = classes!(
        "rooms",
        session.selection.tool.is_some().then_some("has-tool"),
        has_steps.then_some("has-steps"),
        has_card.then_some(if is_beside_diagram { "has-message" } else { "has-card" }),
        shown.why.is_some().then_some("has-why"),
        (views.is_some() || totals.is_some()).then_some("has-views"),
        (view == Some(Tab::Load)).then_some("has-load"),
        shown.report.is_some().then_some("has-health"),
        (!is_free).then_some("has-lesson"),
        chapter.map(|_| "has-tour"),
        session.is_first_screen().then_some("is-first-screen"),
        is_text_only.then_some("is-text-only"),
        is_staged.then_some("has-inset"),
        is_covered.then_some("is-covered"),
    );
    // The feedback hides the captions, so it waits for a pause, unless traffic runs without end.
    let is_paused = !session.player.is_playing() || session.is_live();
    let feedback = session
        .document
        .is_lesson()
        .then(|| if is_paused { feedback(session, &dispatch) } else { Html::default() });
    // On a narrow screen, a tool or a card takes the place of the controls.
    let has_desk = is_wide || tool.is_none() && !has_card;
    let is_merging = shown.merging.is_some() && !is_text_only;
    let mut skips = vec![skip::CONTENT];
    if !is_text_only && !is_covered {
        skips.extend((is_free && has_desk).then_some(skip::FAULTS));
        skips.push(skip::RING);
        skips.extend(view.filter(|_| !has_card).map(|_| skip::VIEWS));
        skips.push(skip::TIME);
    }
    html! {
        <div class={if is_merging { "page is-merging" } else { "page" }}>
            <Header {skips} can_undo={session.can_undo()} can_redo={session.can_redo()} {is_free} is_tour={chapter.is_some()} is_own={session.is_own()} tool={session.selection.tool} on_open={on_open.clone()} />
            <main class={classes}>
                <div class="desk" tabindex="-1">
                    if session.is_trial() {
                        <p class="trial">{ "Student view" }{ tag::button("button", "Back to the steps", dispatch.callback::<MouseEvent>(Action::EndTrial)) }</p>
                    }
                    if let Some(study) = session.document.study().cloned() {
                        <LessonStep results={session.results(&study)} {study} is_aside={is_free} is_over={session.is_step_over()} is_playing={session.player.is_playing()} credit={Credit::Private}>
                            { exercise::controls(session, shown) }
                        </LessonStep>
                    }
                    if let Some(chapter) = chapter { <Tour shown={shown.clone()} {chapter} is_playing={session.player.is_playing()} /> }
                    if is_free {
                        <Modes mode={shown.mode} />
                        if is_scaling { <div class="scaling">{ cluster(Part::Members) }</div> }
                        { for story_above }
                        { for totals_above }
                        <Write shown={shown.clone()} faults={(!is_wide).then(|| cluster(Part::Faults))} />
                    }
                    if !is_wide { { for story }{ for views_in_sheet }{ for totals_below } }
                    if is_free { { cluster(if is_wide { Part::All } else { Part::Rest }) } }
                </div>
                if !is_text_only { <RingArea session={session.clone()} shown={shown.clone()} {feedback} /> }
                // In a fragment, so that their number does not make Yew mount the other parts again.
                <>{ for views }{ for totals }{ for presented }</>
                if let Some(report) = shown.report.clone() { <HealthPanel {report} now={session.playhead().time} /> }
                <Tools {tool} {is_staged} shown={shown.clone()} now={tools::now(session)} {theme} {on_open} />
                if has_card { <Card shown={shown.clone()} tool={session.selection.tool} /> }
            </main>
            if !is_text_only && !is_covered { <TimeBar session={session.clone()} chart_end={shown.report.as_ref().map(|it| it.end)} /> }
            if is_held_over { <p class="drop-here">{ say::file::DROP_HERE }</p> }
            { dialog(session, open, draft, &dispatch) }
        </div>
    }
}

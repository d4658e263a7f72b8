//! The tool beside the ring. A tool that was opened stays as it was left.
//!
//! A new tool needs a module in `web/src`, lines here and in `tool_list.rs`, and a variant in
//! `dynamo-session/src/tool.rs`.

use std::rc::Rc;

use dynamo_session::document::advice_page::AdvicePage;
use dynamo_session::session::{Select, Session};
use dynamo_session::shown::Shown;
use dynamo_session::tool::Tool;
use dynamo_sim::Moment;
use yew::prelude::*;

use super::gallery::{Lessons, YourWork};
use super::tool_list::ToolList;
use crate::inspector::selected::selection_bar;
use crate::kit::pane::pane;
use crate::kit::tabs::tab_row;
use crate::kit::tag;
use crate::lesson::glossary::Glossary;
use crate::lesson::practice::PracticeForm;
use crate::parts::enlarge::{Size, size_button};
use crate::platform::theme::Theme;
use crate::state::store::use_dispatch;
use crate::state::surface::Surface;
use crate::timeline::branches::branches;
use crate::timeline::list::StepList;
use crate::timeline::tools::time_tools;
use crate::{advice, checks, comparison, faults, laboratory, log, risks, settings};
use dynamo_session::overlays::DialogKind;

/// The ID of the element that holds the open tool.
const PANEL: &str = "tool-panel";

/// What the tools about time depend on.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Now {
    playhead: Moment,
    is_playing: bool,
    /// Whether time runs on to an event.
    is_searching: bool,
}

/// The state of playback that tools show. It is constant while no tool is open, so that none is
/// drawn again.
pub(crate) fn now(session: &Session) -> Now {
    match session.overlays.tool() {
        Some(_) => Now {
            playhead: session.playhead(),
            is_playing: session.player.is_playing(),
            is_searching: session.player.search().is_some(),
        },
        None => Now::default(),
    }
}

/// Which tool, of what.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ToolsProps {
    /// The tool that is open.
    pub tool: Option<Tool>,
    /// The room that it can take. `None` in a wide embed.
    #[prop_or_default]
    pub size: Option<Size>,
    /// The run at its place.
    pub shown: Shown,
    /// What the tools about time show.
    pub now: Now,
    /// What "Choose N, R and W" shows.
    pub advice: Option<Rc<AdvicePage>>,
    /// The colours that were chosen.
    pub theme: UseStateHandle<Theme>,
    /// Opens a dialog.
    pub on_open: Callback<DialogKind>,
}

/// The open tool with its name; others that were opened wait behind it.
#[component]
pub(crate) fn Tools(props: &ToolsProps) -> Html {
    let ToolsProps { tool, size, shown, now, advice, theme, on_open } = props;
    let dispatch = use_dispatch();
    let opened = use_mut_ref(Vec::<Tool>::new);
    if let Some(tool) = tool.filter(|tool| *tool != Tool::All && !opened.borrow().contains(tool)) {
        opened.borrow_mut().push(tool);
    }
    let to = |tool: Option<Tool>| dispatch.callback::<MouseEvent>(Select::Tool(tool));
    let opened = opened.borrow().clone();
    // Without an open tool the others still wait, out of sight.
    let (is_open, tool) = (tool.is_some(), tool.unwrap_or(Tool::All));
    let class = classes!("tool", tool.is_full_width().then_some("is-full"));
    // An embed stores no work. Its address may still ask for that tab.
    let has_work = Surface::of(&dispatch.session()).stores || tool == Tool::Work;
    let tabs = match tool.tabs() {
        [others @ .., Tool::Work] if !has_work => others,
        all => all,
    };
    let selected = tabs.iter().position(|it| *it == tool);
    let on_select = {
        let dispatch = dispatch.clone();
        Callback::from(move |index: usize| dispatch.dispatch(Select::Tool(Some(tabs[index]))))
    };
    let size = size.filter(|size| match size {
        Size::Stage(_) => tool.can_take_stage(),
        Size::Window(_) => tool != Tool::All && !tool.is_full_width(),
    });
    let tab_id = |index: usize| format!("{PANEL}-tab-{index}");
    let named = tabs.iter().enumerate().map(|(index, it)| (tab_id(index), it.name()));
    html! {
        <section {class} hidden={!is_open} aria-label={tool.name()}>
            <div class="tool-head" tabindex="-1" role={selected.map(|_| "group")} aria-label={selected.map(|_| tool.name())} data-focus={selected.map(|_| "tabs")}>
                if !matches!(tool, Tool::All | Tool::Steps) && !tool.is_full_width() {
                    <button type="button" class="link" onclick={to(Some(Tool::All))}>{ "‹ " }{ "Tools" }</button>
                }
                <h2 id="tool-name" class={selected.map(|_| "hidden")} tabindex="-1" data-focus={(is_open && selected.is_none()).then(|| tool.name())}>{ tool.name() }</h2>
                if let Some(selected) = selected {
                    { tab_row("Sections", PANEL, named.collect(), selected, on_select) }
                }
                if let Some(size) = size { { size_button(&dispatch, size) } }
                { tag::button("button is-small is-quiet", "Close", to(None)) }
            </div>
            if is_open && tool == Tool::All {
                <ToolList mode={shown.mode} has_branches={!shown.tree.branches().is_empty()} theme={theme.clone()} on_open={on_open.clone()} />
            }
            <div id={PANEL} class="tool-room" hidden={tool == Tool::All} role={selected.map(|_| "tabpanel")}
                aria-labelledby={selected.map(tab_id)}>
                { for opened.into_iter().map(|other| html! {
                    <Kept key={other.name()} tool={other} is_open={is_open && other == tool} shown={shown.clone()} now={*now} advice={advice.clone()} on_open={on_open.clone()} />
                }) }
            </div>
        </section>
    }
}

#[derive(Clone, Properties)]
struct KeptProps {
    tool: Tool,
    is_open: bool,
    shown: Shown,
    now: Now,
    advice: Option<Rc<AdvicePage>>,
    on_open: Callback<DialogKind>,
}

impl PartialEq for KeptProps {
    /// A tool that waits behind another is not drawn again.
    fn eq(&self, other: &Self) -> bool {
        let is_moving = matches!(self.tool, Tool::Log | Tool::Steps) && self.now != other.now;
        let is_same = self.shown == other.shown && self.advice == other.advice && !is_moving;
        self.is_open == other.is_open && (!self.is_open || is_same)
    }
}

#[component]
fn Kept(props: &KeptProps) -> Html {
    let (shown, dispatch) = (props.shown.clone(), use_dispatch());
    let body = match props.tool {
        Tool::Faults => faults::faults(&shown.in_turn(), &dispatch),
        Tool::Settings => settings::settings(&shown.in_turn(), &dispatch),
        Tool::Log => {
            let footer =
                html! { <>{ selection_bar(&shown, true) }{ time_tools(&shown, &dispatch) }</> };
            pane(
                "tool-body",
                html! { <log::Log {shown} is_open={props.is_open} is_playing={props.now.is_playing} /> },
                footer,
            )
        }
        Tool::Checks => html! { <checks::Checks {shown} /> },
        Tool::Lessons => {
            html! { <Lessons on_edit={props.on_open.reform(|_| DialogKind::Lesson)} /> }
        }
        Tool::Practice => {
            html! { <PracticeForm on_share={props.on_open.reform(|()| DialogKind::Share)} /> }
        }
        Tool::Glossary => html! { <Glossary /> },
        Tool::Work if props.is_open => {
            html! { <YourWork /> }
        }
        Tool::Steps => {
            let current = shown.run.index().steps.current(props.now.playhead);
            let on = |what: DialogKind| props.on_open.reform(move |_| what.clone());
            html! { <StepList tree={shown.tree} run={shown.run} focus={shown.focus} {current} on_markdown={on(DialogKind::Markdown)} on_share={on(DialogKind::Share)} /> }
        }
        Tool::All | Tool::Work => html! {},
        Tool::Branches => {
            html! { <>{ comparison::compare(&shown, &dispatch) }{ branches(&shown, &dispatch) }</> }
        }
        Tool::Risks => html! { <risks::Risks {shown} /> },
        Tool::Advice => {
            html! { <advice::ChooseQuorum page={props.advice.clone().unwrap_or_default()} /> }
        }
        Tool::Laboratory => html! { <laboratory::Laboratory {shown} /> },
    };
    // Findings have nothing that could take the keyboard, and may be longer than the room.
    let tabindex = (props.tool == Tool::Checks).then_some("0");
    let has_footer = matches!(props.tool, Tool::Settings | Tool::Steps | Tool::Log);
    html! {
        <div class="tool-room" hidden={!props.is_open}>
            if has_footer { { body } } else { <div class="pane"><div class="pane-body tool-body" {tabindex}>{ body }</div></div> }
        </div>
    }
}

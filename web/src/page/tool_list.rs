//! The list of tools. It repeats nothing that the header shows.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Select, Touring};
use dynamo_session::tool::Tool;
use strum::VariantArray;
use yew::prelude::*;

use super::header::{FREE_PLAY, use_free_play};
use crate::kit::fields::on_choose;
use crate::kit::hooks::{WIDE, use_media};
use crate::kit::pane::pane;
use crate::kit::tag;
use crate::platform::theme::Theme;
use crate::state::store::use_dispatch;
use crate::state::surface::Surface;
use crate::timeline::transport::present;
use dynamo_session::overlays::DialogKind;

/// The width from which `main.css` gives the header all of its entries.
const FULL_HEADER: &str = "(width >= 62rem)";

/// The props of [`ToolList`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ToolListProps {
    /// The mode, whose views it offers.
    pub mode: Mode,
    /// Whether the run has a branch.
    pub has_branches: bool,
    /// The selected theme.
    pub theme: UseStateHandle<Theme>,
    /// Opens a dialog.
    pub on_open: Callback<DialogKind>,
}

/// The tools in three groups, and the theme.
#[component]
pub(crate) fn ToolList(props: &ToolListProps) -> Html {
    let ToolListProps { mode, has_branches, theme, on_open } = props;
    let dispatch = use_dispatch();
    let tool =
        |tool: Tool| (tool.name(), dispatch.callback::<MouseEvent>(Select::Tool(Some(tool))));
    let dialog = |name, what: DialogKind| (name, on_open.reform(move |_: MouseEvent| what.clone()));
    let session = dispatch.session();
    let surface = Surface::of(&session);
    let changing = [Tool::Faults, Tool::Settings].map(tool).to_vec();
    let mut inspecting =
        [Tool::Risks, Tool::Advice, Tool::Log, Tool::Checks, Tool::Laboratory].map(tool).to_vec();
    if *has_branches {
        inspecting.push(tool(Tool::Branches));
    }
    let mut files = vec![dialog("Script and files", DialogKind::Text)];
    if surface.stores {
        files.push(tool(Tool::Work));
    }
    files.push(dialog("Help and shortcuts", DialogKind::Help));
    let groups =
        [("Change the cluster", changing), ("Inspect", inspecting), ("Files and help", files)];
    // A narrow header has room only for Lessons, and an embed has no header.
    let has_full_header = use_media(FULL_HEADER) && !surface.is_embed;
    let free_play = use_free_play();
    let mut overflow = Vec::new();
    if !has_full_header {
        overflow.extend(surface.navigation.then(|| ("Tour", dispatch.callback(Touring::Return))));
        overflow.push(if surface.navigation {
            (FREE_PLAY, free_play)
        } else {
            tool(Tool::Lessons)
        });
        overflow.push(dialog("Share", DialogKind::Share));
        let dispatch = dispatch.clone();
        overflow.push(("Present", Callback::from(move |_| present(&dispatch))));
    }
    // On a wide page, the tabs are beneath this list. A comparison has no view but Traffic.
    let has_tabs = use_media(WIDE) && !surface.is_embed;
    let is_compared = session.document.comparison.is_some();
    let has_views = session.offers().controls && (!has_tabs || is_compared);
    let views = Tab::of_free_play(*mode, true, is_compared).into_iter().map(|view| {
        let select = match view {
            Tab::Traffic => Select::Topic(Topic::Traffic),
            _ => Select::WholeView(view),
        };
        tag::button("button", view.label(), dispatch.callback::<MouseEvent>(select))
    });
    let on_theme_change = {
        let theme = theme.clone();
        on_choose(move |name| theme.set(Theme::named(&name).unwrap_or(Theme::System)))
    };
    let body = html! {
        <>
            if !overflow.is_empty() {
                <div class="actions">
                    { for overflow.into_iter().map(|(name, onclick)| tag::button("button", name, onclick)) }
                </div>
            }
            if has_views { <section>{ tag::heading("Views") }<div class="actions">{ for views }</div></section> }
            { for groups.into_iter().map(|(title, entries)| html! {
                <section>
                    { tag::heading(title) }
                    <ul class="plain">
                        { for entries.into_iter().map(|(name, onclick)| html! {
                            <li>{ tag::button("tool-name", name, onclick) }</li>
                        }) }
                    </ul>
                </section>
            }) }
            <label class="theme">
                <span>{ "Theme" }</span>
                <select class="input" onchange={on_theme_change}>
                    { for Theme::VARIANTS.iter().map(|it| html! {
                        <option value={it.name()} selected={*it == **theme}>{ it.name() }</option>
                    }) }
                </select>
            </label>
        </>
    };
    pane("tool-body tool-list", body, Html::default())
}

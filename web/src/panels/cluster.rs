//! The groups of free play that follow the request: the quorum or the ring, and what to break.

mod ailing;
mod breaking;
mod offer;
mod settings;
mod versioning;

use breaking::Breaking;
use dynamo_core::Key;
use dynamo_session::selection::Mode;
use dynamo_session::shown::Shown;
use dynamo_session::trace::index::FIRST_WORKLOAD_KEY;
use dynamo_words as say;
use settings::Settings;

use crate::kit::prelude::*;
use crate::state::store::use_dispatch;

/// Which controls are shown. A phone has the most common faults directly below the ring.
#[derive(Clone, Copy, PartialEq)]
pub enum Part {
    /// All controls.
    All,
    /// Crash, and Partition or Heal. Free play adds Restart and Conflict.
    Faults,
    /// Adding and removing keys and nodes, in the modes that are about that.
    Members,
    /// The others.
    Rest,
}

/// The props of [`ClusterControls`].
#[derive(PartialEq, Properties)]
pub struct ClusterProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether this is free play, which has Reset and a few more controls. A lesson or an embed keeps
    /// its author's setup.
    pub can_reset: bool,
    /// Which controls are shown.
    pub part: Part,
}

/// The controls. They are rendered again only when what they show changes.
#[component]
pub fn ClusterControls(props: &ClusterProps) -> Html {
    let is_playing = use_dispatch().session().player.is_playing();
    Groups::of(props, is_playing).map(|it| html! { <Controls ..it /> }).unwrap_or_default()
}

/// Whether a phone has [`Part::Members`] directly below the stage. Under traffic, faults matter more.
pub fn is_scaling(shown: &Shown) -> bool {
    shown.mode != Mode::Key && shown.report.is_none()
}

/// All that the controls show. A request changes none of it.
#[derive(PartialEq, Properties)]
pub(crate) struct Groups {
    settings: Option<Settings>,
    breaking: Breaking,
    part: Part,
}

impl Groups {
    pub(crate) fn of(props: &ClusterProps, is_playing: bool) -> Option<Groups> {
        let key = props.shown.focus.clone().or_else(|| Key::new(FIRST_WORKLOAD_KEY).ok())?;
        let turn = &ClusterProps { shown: props.shown.in_turn(), ..*props };
        let settings = props.is_grouped().then(|| Settings::of(turn, &key, is_playing));
        Some(Groups {
            settings,
            breaking: Breaking::of(turn, &key, &props.shown.view),
            part: props.part,
        })
    }
}

impl ClusterProps {
    /// Whether the controls are groups with headings, and not a single row.
    fn is_grouped(&self) -> bool {
        matches!(self.part, Part::All | Part::Rest)
    }

    /// Whether the buttons for keys and nodes are in this part.
    fn has_members(&self) -> bool {
        match self.part {
            Part::All | Part::Members => true,
            Part::Faults => false,
            Part::Rest => !(self.can_reset && is_scaling(&self.shown)),
        }
    }
}

#[component]
fn Controls(Groups { settings, breaking, part }: &Groups) -> Html {
    let dispatch = use_dispatch();
    match settings {
        Some(settings) => html! {
            <section class="cluster" aria-label={say::controls::NAME}>
                { settings.html(&dispatch) }{ breaking.html(&dispatch) }
            </section>
        },
        None => {
            let name =
                if *part == Part::Faults { say::toolbox::FAULTS } else { say::controls::CLUSTER };
            html! { <div class="quick-faults" role="group" aria-label={name}>{ breaking.buttons(&dispatch) }</div> }
        }
    }
}

/// A group with its heading, and a link beside that.
fn group(name: &'static str, link: Html, body: Html) -> Html {
    html! { <div class="group"><div class="group-head"><h2>{ name }</h2>{ link }</div>{ body }</div> }
}

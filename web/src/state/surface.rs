//! What each surface offers: the page, an embed or a printout. `teaching/offers.rs` in
//! `dynamo-session` has the same for each activity.
//!
//! The first row that applies decides. A figure's commands are the power buttons if the address has
//! `power`, and Merge if it has `merge`.
//!
//! | surface | commands | time bar | tools | pencil | stores |
//! |---|---|---|---|---|---|
//! | print | no | no | no | no | no |
//! | page, presenting | on the ring | yes | no | no | yes |
//! | page | yes | yes | yes | for the user's own text, and while editing | yes |
//! | embed of a lesson, any `controls` | the exercise's | unless `none` | yes | no | no |
//! | embed, `controls=all` | yes | yes | yes | in a run without its author's text | no |
//! | embed of `#free` without `controls`, whatever is opened in it | yes | yes | yes | no | no |
//! | embed of a chapter, `time` or a list | the tour's Next, and a figure's | yes | no | no | no |
//! | embed with a list of `controls` | the listed ones, and a figure's | yes | no | no | no |
//! | embed, `time` or `none` | a figure's | with `time` | no | no | no |

use dynamo_session::session::Session;
use dynamo_session::shown::data_centre::CentreFault;
use dynamo_session::tool::Tool;
use yew::prelude::*;

use crate::platform::controls::{Control, ControlSet, Controls};
use crate::platform::location::Form;
use crate::platform::presentation;
use crate::platform::query::Query;

/// What the user may do here. It depends on the open activity, so derive it in each render.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Surface {
    /// Whether it is a part of somebody else's page.
    pub is_embed: bool,
    /// Whether it has the layout for presenting.
    pub is_presenting: bool,
    /// Commands on the ring, in views and inspectors, and as keyboard shortcuts.
    pub commands: bool,
    /// The nodes' power buttons.
    pub power: bool,
    /// An embed's row with the controls of free play.
    pub action_bar: bool,
    /// The only controls in that row, if its author has chosen some. Such an embed is a *widget*.
    pub chosen: Option<ControlSet>,
    /// Ways to another run than the one on screen: replays, Undo and the keys for branches.
    pub other_runs: bool,
    /// The views as free play has them, with Merkle as a mode.
    pub free_views: bool,
    /// The switch between the modes of free play.
    pub modes: bool,
    /// Merge in a corner of the picture, for an embed without commands.
    pub merge: bool,
    /// The drawing of the quorums beside the ring.
    pub quorums: bool,
    /// The time bar.
    pub time_bar: bool,
    /// The choice of a speed in the time bar.
    pub speed: bool,
    /// The buttons that lead away from the picture, to a tool or an inspector. A presentation has
    /// none, although it keeps an open tool.
    pub tools: bool,
    /// The button that edits the steps.
    pub pencil: bool,
    /// The button in the time bar that presents. Share has one in any case.
    pub present: bool,
    /// The search in Lessons.
    pub search: bool,
    /// Links that leave the open activity for another one.
    pub navigation: bool,
    /// Whether work and results are kept in the browser.
    pub stores: bool,
}

impl Surface {
    /// The surface of this window.
    pub(crate) fn of(session: &Session) -> Surface {
        Surface::new(&Query::current(), presentation::is_on(), session)
    }

    /// The surface that an address asks for.
    pub(crate) fn new(query: &Query, is_presenting: bool, session: &Session) -> Surface {
        let mut surface = match query.form {
            Form::Page => Surface::page(query, session),
            Form::Embed => Surface::embed(query, session),
            Form::Paper => return Surface::default(),
        };
        // The switch belongs to free play. The tour and lessons change the mode by themselves.
        let is_free_play = session.offers().controls;
        surface.modes &= is_free_play;
        surface.free_views &= is_free_play;
        // On every surface, a lesson has power buttons only in its exercises, and its own editor.
        if let Some(study) = session.document.followed_lesson() {
            surface.power = study.is_at_exercise();
            surface.pencil = false;
        }
        if is_presenting { surface.presenting() } else { surface }
    }

    fn page(query: &Query, session: &Session) -> Surface {
        // A newcomer's first screens have as few controls as possible.
        let is_tour = session.chapter().is_some();
        // Until somebody has written a text, a teacher's controls would be a wrong turn.
        let has_own_text = session.document.has_own_text();
        Surface {
            commands: true,
            power: true,
            other_runs: true,
            free_views: true,
            modes: true,
            time_bar: true,
            speed: !is_tour,
            tools: true,
            pencil: has_own_text || is_editing_steps(session),
            present: has_own_text || session.document.study().is_some(),
            search: !query.is_package,
            navigation: true,
            stores: true,
            ..Surface::default()
        }
    }

    fn embed(query: &Query, session: &Session) -> Surface {
        // The user's own run starts empty, so there is nothing to watch. Whoever opens an example
        // from there keeps the controls, which are also the way back.
        let is_free_play = session.is_own() || query.opens_free_play;
        let default = if is_free_play { Controls::All } else { Controls::Time };
        let controls = query.controls.unwrap_or(default);
        let has_all = controls == Controls::All;
        let is_guided = session.document.study().is_some() || session.chapter().is_some();
        // The goals of a lesson are reached by what a reader does, with the exercise's controls.
        let has_lesson = session.document.study().is_some();
        let commands = has_all || has_lesson;
        let action_bar = has_all && !has_lesson;
        let embed = Surface {
            is_embed: true,
            commands,
            power: commands || query.has_power,
            action_bar,
            other_runs: true,
            free_views: action_bar,
            modes: action_bar,
            merge: query.has_merge && !commands,
            // The drawing could answer a question of a lesson or the tour.
            quorums: query.has_quorums && !is_guided,
            time_bar: controls != Controls::None,
            speed: true,
            tools: commands,
            pencil: query.controls == Some(Controls::All) && !has_authors_text(session),
            present: true,
            ..Surface::default()
        };
        match controls {
            // A lesson and the tour bring their own controls.
            Controls::Chosen(chosen) if !is_guided => embed.into_widget(chosen.completed()),
            _ => embed,
        }
    }

    fn into_widget(self, chosen: ControlSet) -> Surface {
        Surface {
            action_bar: true,
            chosen: Some(chosen),
            power: self.power || chosen.has(Control::Crash),
            // A widget that can read has Merge in its line for the result.
            merge: self.merge && !chosen.can_read(),
            other_runs: false,
            free_views: true,
            ..self
        }
    }

    fn presenting(self) -> Surface {
        Surface {
            is_presenting: true,
            free_views: false,
            modes: false,
            tools: false,
            pencil: false,
            ..self
        }
    }

    /// Whether the user can choose the period that the figures of traffic count.
    pub(crate) fn chooses_period(self, session: &Session) -> bool {
        self.commands && session.offers().controls
    }

    /// Whether the inspector of a data centre offers a fault.
    pub(crate) fn offers_fault(self, fault: CentreFault, session: &Session) -> bool {
        if let Some(study) = session.document.followed_lesson() {
            return self.commands && fault.is_in_exercise(study);
        }
        match (self.chosen, fault) {
            (None, _) => self.commands,
            (Some(chosen), CentreFault::Partition) => chosen.has(Control::Partition),
            (Some(chosen), CentreFault::Crash) => chosen.has(Control::Crash),
            (Some(_), CentreFault::Slow) => false,
        }
    }

    /// Whether it is an embed with nothing but its picture.
    pub(crate) fn is_figure(self) -> bool {
        self.is_embed && !self.commands && !self.time_bar
    }
}

/// Whether somebody has written a title or a caption for the readers, who must not edit those.
fn has_authors_text(session: &Session) -> bool {
    let document = &session.document;
    let has_text = || document.tree.trunk().title().is_some() || document.has_own_text();
    // A reader who has begun to edit the steps is writing that text.
    !session.is_own() && !is_editing_steps(session) && has_text()
}

fn is_editing_steps(session: &Session) -> bool {
    session.overlays.tool() == Some(Tool::Steps) || session.adding_after().is_some()
}

/// Like [`Surface::of`], but renders the component again when presenting begins or ends.
#[hook]
pub(crate) fn use_surface(session: &Session) -> Surface {
    Surface::new(&Query::current(), presentation::use_presenting(), session)
}

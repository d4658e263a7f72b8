//! What is in each region of the window. A region holds one part, so two parts cannot overlap.
//! `shell.css` decides where the regions go.

use dynamo_analysis::overview::Tab;
use dynamo_analysis::pick::Pick;
use dynamo_session::overlays::Panel;
use dynamo_session::session::Session;
use dynamo_session::shown::Shown;
use dynamo_session::tool::Tool;

use crate::state::surface::Surface;

/// Something that fills a region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    Desk(Desk),
    /// The ring and its caption. In an embed, a view may share their region.
    Ring,
    /// The region of the ring when it has room for only the caption.
    Caption,
    /// The ring of an open practice problem, which has no run yet.
    Figure,
    Merge,
    /// The run beside its replay.
    Replay,
    /// The live views, or the totals of the traffic.
    Views,
    Tool(Tool),
    Card,
    /// The controls of an embed that are not in its row of actions.
    More,
}

/// The text or the controls with which the user works.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Desk {
    Controls,
    Tour,
    Lesson,
    /// A step of a lesson whose prediction is unanswered.
    Question,
    /// A step of a lesson that has controls.
    Exercise,
    /// An open practice problem that has a ring.
    RingProblem,
    /// A presented lesson.
    Slide,
    /// A presented lesson at a question that has no run.
    TextSlide,
}

impl Desk {
    pub(crate) fn of(session: &Session) -> Desk {
        let Some(study) = session.document.study().filter(|_| session.document.is_lesson()) else {
            return if session.chapter().is_some() { Desk::Tour } else { Desk::Controls };
        };
        if session.is_lecture() {
            return if session.deck().is_some_and(|deck| deck.is_text_only()) {
                Desk::TextSlide
            } else {
                Desk::Slide
            };
        }
        let has_ring = study.problem().is_some_and(|problem| problem.figure.is_some());
        if has_ring && session.is_asking() {
            return Desk::RingProblem;
        }
        if session.reading().awaits_prediction() && !session.player.is_playing() {
            return Desk::Question;
        }
        if study.is_at_exercise() { Desk::Exercise } else { Desk::Lesson }
    }
}

/// How many regions there is room for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Room {
    /// A panel, the stage and a side.
    Wide,
    /// A panel and the stage.
    Compact,
    /// The stage and a view.
    Presenting,
}

impl Room {
    pub(crate) fn of(surface: Surface, is_wide: bool) -> Room {
        if surface.is_presenting {
            Room::Presenting
        } else if is_wide {
            Room::Wide
        } else {
            Room::Compact
        }
    }
}

/// What the page or an embed has to show.
#[derive(Clone, Copy)]
pub(crate) struct Wanted {
    pub desk: Option<Desk>,
    /// Whether there is no run to show.
    pub is_text_only: bool,
    pub view: Option<Tab>,
    pub has_totals: bool,
    /// Whether the view or the tool is enlarged.
    pub is_staged: bool,
    pub tool: Option<Tool>,
    pub panel: Panel,
    pub has_replay: bool,
    /// Whether that panel takes the whole window.
    pub fills_window: bool,
    /// `None` on the page.
    pub more: Option<More>,
}

impl Wanted {
    pub(crate) fn has_card(self) -> bool {
        matches!(self.panel, Panel::Inspector | Panel::Why)
    }
}

/// The state of an embed's More.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum More {
    Closed,
    BesideRing,
    InPlaceOfRing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Regions {
    pub stage: Part,
    /// A strip below the stage.
    pub inset: Option<Part>,
    pub panel: Option<Part>,
    pub side: Option<Part>,
    /// Over the stage of a presentation.
    pub corner: Option<Part>,
}

impl Regions {
    pub(crate) fn of(wanted: Wanted, shown: &Shown, room: Room) -> Regions {
        let only = |stage| Regions { stage, inset: None, panel: None, side: None, corner: None };
        let (desk, tool) = (wanted.desk.map(Part::Desk), wanted.tool.map(Part::Tool));
        let text = desk.filter(|_| wanted.desk != Some(Desk::Controls));
        let (views, card) =
            (wanted.view.map(|_| Part::Views), wanted.has_card().then_some(Part::Card));
        let is_message = shown.why.is_none() && matches!(shown.pick, Some(Pick::Message(_)));
        let (is_wide, is_embed) = (room == Room::Wide, wanted.more.is_some());

        // Everything else describes the playhead's moment, and the replay shows another one.
        if wanted.has_replay {
            return only(Part::Replay);
        }
        // The laboratory makes room for the ring while a card explains one of its runs.
        let covers = |tool: &Tool| {
            let is_menu = *tool == Tool::All && !is_wide && !is_embed;
            tool.is_gallery()
                || card.is_none() && (tool.is_full_width() || is_menu)
                || wanted.is_text_only && !is_wide
        };
        if let Some(tool) = wanted.tool.filter(covers) {
            return only(Part::Tool(tool));
        }
        if let Some(part) = card.or(tool).or(views).filter(|_| wanted.fills_window) {
            return only(part);
        }
        if wanted.desk == Some(Desk::RingProblem) {
            return Regions { panel: desk, side: tool, ..only(Part::Figure) };
        }
        if let Some(desk) = desk.filter(|_| wanted.is_text_only) {
            return Regions { side: tool, ..only(desk) };
        }
        if shown.merging.is_some() {
            let side = card.or(tool).or(views.filter(|_| text.is_none() && !wanted.is_staged));
            let merge = only(Part::Merge);
            return if is_wide { Regions { panel: text, side, ..merge } } else { merge };
        }

        let ring = Regions { panel: desk, ..only(Part::Ring) };
        let staged = views.or(tool).filter(|_| wanted.is_staged);
        let tool = tool.filter(|_| tool != staged);
        match (room, wanted.more) {
            (Room::Presenting, _) => Regions {
                panel: text,
                side: views.or(wanted.has_totals.then_some(Part::Views)),
                corner: is_message.then_some(Part::Card),
                ..ring
            },
            (_, Some(More::InPlaceOfRing)) => only(Part::More),
            (_, Some(more)) => {
                let opened = (more == More::BesideRing).then_some(Part::More).or(card).or(tool);
                match is_wide || desk.is_none() {
                    true => Regions { side: opened, ..ring },
                    false => Regions { panel: opened.or(desk), ..ring },
                }
            }
            (Room::Wide, None) => {
                // The list of steps takes the place of the controls.
                let is_list = wanted.tool == Some(Tool::Steps);
                let (panel, tool) = if is_list { (tool, None) } else { (desk, tool) };
                let (stage, side) = match staged {
                    Some(stage) => (stage, Some(Part::Ring)),
                    None => {
                        (Part::Ring, tool.or(views).or(wanted.has_totals.then_some(Part::Views)))
                    }
                };
                // So does an explanation, whose events the diagram and the log number.
                let has_diagram = staged.is_some()
                    || wanted.tool == Some(Tool::Log)
                    || wanted.view == Some(Tab::Messages);
                match card.is_some() && shown.is_explained() && has_diagram {
                    true => Regions { stage, panel: card, side, ..ring },
                    false => Regions { stage, panel, side: card.or(side), ..ring },
                }
            }
            (Room::Compact, None) => match staged {
                Some(stage) => {
                    let is_diagram = matches!(wanted.view, Some(Tab::Messages | Tab::Merkle));
                    let is_tight =
                        is_diagram || shown.open_chart().is_some() || shown.step_view.takes_stage;
                    let inset = Some(if is_tight { Part::Caption } else { Part::Ring });
                    Regions { stage, inset, panel: card.or(desk), ..ring }
                }
                None => Regions { panel: card.or(tool).or(desk), ..ring },
            },
        }
    }

    /// The name of the region whose part matches.
    pub(crate) fn find(&self, matches: fn(Part) -> bool) -> Option<&'static str> {
        let parts = [Some(self.stage), self.inset, self.panel, self.side, self.corner];
        let index = parts.iter().position(|part| part.is_some_and(matches))?;
        Some(["stage", "inset", "panel", "side", "corner"][index])
    }

    /// Whether the stage is all there is.
    pub(crate) fn is_single(&self) -> bool {
        self.inset.or(self.panel).or(self.side).is_none()
    }

    /// Whether anything depends on the simulation time, so that the time bar is needed.
    pub(crate) fn is_timed(&self) -> bool {
        match self.stage {
            Part::Desk(_) | Part::Figure | Part::Replay => false,
            Part::Tool(_) | Part::Merge => !self.is_single(),
            _ => true,
        }
    }
}

//! What the tile of a node or client has to say, before it is fitted to its room.

use dynamo_analysis::pick::Pick;
use dynamo_core::Endpoint;
use dynamo_explain::phrases::machines::SignKind;

use crate::shape::{Item, Point};
use crate::stage::parts::chip::Chip;
use crate::stage::parts::footer::Footer;
use crate::text::{REGULAR, SMALLEST, fitted, starting, text_width};

/// What kind of thing a note says, which decides how it looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::stage) enum Style {
    Role,
    Remark,
    Clock,
    Fault,
    Warning,
    /// That a node is joining or leaving.
    Standing,
    Hint,
    /// What the viewer of a local view has wrong.
    Misbelief,
    /// The sides of a partition that a client reaches.
    Reach,
    Load,
    Zone,
    Sign(SignKind),
}

impl Style {
    pub(crate) fn class(self) -> &'static str {
        match self {
            Style::Role => "role",
            Style::Remark => "remark",
            Style::Clock => "vector",
            Style::Fault => "down-word",
            Style::Warning => "stale",
            Style::Standing => "standing",
            Style::Hint => "hint-owner",
            Style::Misbelief => "differs-word",
            Style::Reach => "shut",
            Style::Load => "load",
            Style::Zone => "zone",
            Style::Sign(SignKind::Machine) => "condition",
            Style::Sign(SignKind::Buffer) => "condition buffer",
            Style::Sign(SignKind::Background) => "condition slices",
        }
    }
}

/// A few words on a tile.
#[derive(Clone, Debug)]
pub(in crate::stage) struct Note {
    /// The last part of its ID.
    pub name: String,
    pub style: Style,
    /// Its wordings, from the longest. The first that fits is shown.
    pub texts: Vec<String>,
    pub title: Option<String>,
    /// Whether values are left out to make room for it.
    pub is_essential: bool,
}

impl Note {
    pub(crate) fn new(name: impl Into<String>, style: Style, text: impl Into<String>) -> Self {
        let texts = Vec::from([text.into()]);
        Note { name: name.into(), style, texts, title: None, is_essential: true }
    }

    pub(crate) fn or(mut self, shorter: impl Into<String>) -> Self {
        self.texts.push(shorter.into());
        self
    }

    pub(crate) fn titled(self, title: String) -> Self {
        Note { title: Some(title), ..self }
    }

    pub(crate) fn optional(self) -> Self {
        Note { is_essential: false, ..self }
    }

    pub(crate) fn font(&self) -> f64 {
        let is_regular =
            matches!(self.style, Style::Role | Style::Remark | Style::Clock | Style::Zone);
        SMALLEST * if is_regular { REGULAR } else { 1.0 }
    }

    pub(crate) fn within(&self, width: f64) -> Option<&String> {
        self.texts.iter().find(|it| text_width(it, self.font()) <= width)
    }

    pub(crate) fn item(&self, id: &str, at: Point, text: String) -> Item {
        let (id, class) = (format!("{id}.{}", self.name), format!("detail {}", self.style.class()));
        Item { title: self.title.clone(), ..Item::new(id, class, starting(at, text, SMALLEST)) }
    }

    pub(crate) fn line(&self, id: &str, at: Point, width: f64) -> Item {
        let last = || fitted(self.texts.last().map_or("", |it| it), self.font(), width);
        self.item(id, at, self.within(width).cloned().unwrap_or_else(last))
    }
}

/// The versions of a replica or a request, or else hints in their holder.
pub(in crate::stage) struct Group {
    pub chips: Vec<Chip>,
    /// For whom the hints are.
    pub holder: Option<Note>,
    pub title: Option<String>,
}

/// The state of a tile, from which its texts take their look.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::stage) enum State {
    /// A running node, or a client, whatever became of its request.
    Up,
    /// A running node with a dark frame, because it knows of a change or suspects a node.
    Highlighted,
    /// A node that has crashed.
    Down,
}

/// What a tile has to say.
pub(in crate::stage) struct Content {
    pub id: String,
    pub pick: Pick,
    pub name: String,
    pub state: State,
    /// The classes of its frame, which only the style sheet reads.
    pub class: String,
    pub title: Option<String>,
    /// The class of the colour of its ranges.
    pub tint: Option<&'static str>,
    /// What follows the name, the most important first.
    pub roles: Vec<Note>,
    pub groups: Vec<Group>,
    /// An empty place for a version, and what is written in it.
    pub slot: Option<&'static str>,
    /// Whether it is a card, with only its name and its first note.
    pub is_card: bool,
    /// All that a card would say, for screen readers.
    pub summary: String,
    pub notes: Vec<Note>,
    /// Its zone, which takes a line that no essential note needs, or else precedes the roles.
    pub zone: Option<Note>,
    pub footer: Option<Footer>,
    pub has_power: bool,
}

impl Content {
    pub(crate) fn new(id: String, pick: Pick, name: String) -> Self {
        Content {
            id,
            pick,
            name,
            state: State::Up,
            class: String::new(),
            title: None,
            tint: None,
            roles: Vec::new(),
            groups: Vec::new(),
            slot: None,
            is_card: false,
            summary: String::new(),
            notes: Vec::new(),
            zone: None,
            footer: None,
            has_power: false,
        }
    }

    /// The node or client that it is about.
    pub(crate) fn endpoint(&self) -> Option<Endpoint> {
        match self.pick {
            Pick::Node(node) => Some(node.into()),
            Pick::Client(client) => Some(client.into()),
            _ => None,
        }
    }

    pub(crate) fn is_client(&self) -> bool {
        matches!(self.pick, Pick::Client(_))
    }
}

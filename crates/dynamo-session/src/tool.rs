//! The tools: everything that the first screen does without.

/// A tool beside the ring, or one tab of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "`name` says it")]
pub enum Tool {
    /// The list of all.
    All,
    Faults,
    Settings,
    Log,
    Checks,
    Lessons,
    Practice,
    Glossary,
    Work,
    Steps,
    Branches,
    Risks,
    Advice,
    Laboratory,
}

/// The tabs of Lessons.
const GALLERIES: [Tool; 4] = [Tool::Lessons, Tool::Practice, Tool::Glossary, Tool::Work];

impl Tool {
    /// Its title, or the label of its tab.
    pub fn name(self) -> &'static str {
        match self {
            Tool::All => "Tools",
            Tool::Faults => "Faults and partitions",
            Tool::Settings => "Settings",
            Tool::Log => "Log",
            Tool::Checks => "Checks",
            Tool::Lessons => "Lessons",
            Tool::Practice => "Practice",
            Tool::Glossary => "Glossary",
            Tool::Work => "Your work",
            Tool::Steps => "Edit steps",
            Tool::Branches => "Branches and comparison",
            Tool::Risks => "What can go wrong?",
            Tool::Advice => "Choose N, R and W",
            Tool::Laboratory => "Laboratory",
        }
    }

    /// Whether it is a section of the page, which covers the ring.
    pub fn is_full_width(self) -> bool {
        self.is_gallery() || matches!(self, Tool::Advice | Tool::Laboratory)
    }

    /// Whether it only offers things to open, and shows nothing of the current run.
    pub fn is_gallery(self) -> bool {
        GALLERIES.contains(&self)
    }

    /// Whether it is too wide for the side column, and so opens on the stage.
    pub fn can_take_stage(self) -> bool {
        self == Tool::Log
    }

    /// The tabs of the tool that this one belongs to. Empty if it has none.
    pub fn tabs(self) -> &'static [Tool] {
        if self.is_gallery() { &GALLERIES } else { &[] }
    }
}

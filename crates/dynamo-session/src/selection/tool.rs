//! The tools: everything that the first screen does without.

use dynamo_words as say;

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
    Laboratory,
}

/// The tabs of Lessons.
const GALLERIES: [Tool; 4] = [Tool::Lessons, Tool::Practice, Tool::Glossary, Tool::Work];

impl Tool {
    /// Its title, or the label of its tab.
    pub fn name(self) -> &'static str {
        match self {
            Tool::All => say::top::TOOLS,
            Tool::Faults => say::tool::FAULTS,
            Tool::Settings => say::tool::SETTINGS,
            Tool::Log => say::tool::LOG,
            Tool::Checks => say::tool::CHECKS,
            Tool::Lessons => say::lesson::LESSONS,
            Tool::Practice => "Practice",
            Tool::Glossary => say::glossary::GLOSSARY,
            Tool::Work => "Your work",
            Tool::Steps => "Edit steps",
            Tool::Branches => say::toolbox::BRANCHES,
            Tool::Risks => "What can go wrong?",
            Tool::Laboratory => say::lab::NAME,
        }
    }

    /// Whether it is a section of the page, which covers the ring.
    pub fn is_full_width(self) -> bool {
        self.is_gallery() || self == Tool::Laboratory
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

//! The tools: everything that the first screen does without.

use dynamo_words as say;

/// A tool beside the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "`name` says it")]
pub enum Tool {
    /// The list of all.
    All,
    Faults,
    Settings,
    Load,
    New,
    Diagram,
    Log,
    Checks,
    Time,
    Lessons,
    Glossary,
    Runs,
    Branches,
    Compare,
    Search,
    Laboratory,
}

/// The tools in their three places.
pub const PLACES: [(&str, &[Tool]); 3] = [
    (say::tool::CHANGE, &[Tool::Faults, Tool::Settings, Tool::Load, Tool::New]),
    (say::tool::LOOK, &[Tool::Diagram, Tool::Log, Tool::Checks, Tool::Time]),
    (
        say::tool::RUN,
        &[
            Tool::Branches,
            Tool::Compare,
            Tool::Search,
            Tool::Laboratory,
            Tool::Runs,
            Tool::Lessons,
            Tool::Glossary,
        ],
    ),
];

impl Tool {
    /// What it is called.
    pub fn name(self) -> &'static str {
        match self {
            Tool::All => say::top::TOOLS,
            Tool::Faults => say::tool::FAULTS,
            Tool::Settings => say::tool::SETTINGS,
            Tool::Load => say::tool::LOAD,
            Tool::New => say::tool::NEW,
            Tool::Diagram => say::tool::DIAGRAM,
            Tool::Log => say::tool::LOG,
            Tool::Checks => say::tool::CHECKS,
            Tool::Time => say::tool::TIME,
            Tool::Lessons => say::lesson::LESSONS,
            Tool::Glossary => say::glossary::GLOSSARY,
            Tool::Runs => say::tool::RUNS,
            Tool::Branches => say::tool::BRANCHES,
            Tool::Compare => say::tool::COMPARE,
            Tool::Search => say::tool::SEARCH,
            Tool::Laboratory => say::lab::NAME,
        }
    }
}

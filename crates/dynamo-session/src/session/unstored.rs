//! The warnings that the browser has refused to store something.

/// What the browser has refused to store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unstored {
    /// The open document.
    Run,
    /// An edit of a step that has not been applied.
    Edit,
    /// The results of a lesson.
    Progress,
}

impl Unstored {
    /// What the user is told.
    pub fn warning(self) -> &'static str {
        match self {
            Unstored::Run => {
                "This run is not saved, because this browser's storage is full or blocked."
            }
            Unstored::Edit => {
                "This edit is not saved, because this browser's storage is full or blocked. \
                To make room, delete a document under Tools, Your work."
            }
            Unstored::Progress => {
                "Your progress is not saved, because this browser's storage is full or blocked."
            }
        }
    }
}

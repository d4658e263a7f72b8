//! The short message to the user that the page shows. A new notice replaces the last one.

use crate::trace::refusal::Refusal;

/// A short message to the user.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Tells apart two notices with the same text.
    pub number: u32,
    /// Whether it reports a failure.
    pub is_error: bool,
    /// Whether it is one short line, which leaves the caption in view.
    pub is_brief: bool,
    /// The text.
    pub text: String,
    /// The progress, if the notice is about work that dismissing it stops.
    pub percent: Option<u64>,
    /// What has not been stored, if the notice warns of that.
    pub unstored: Option<Unstored>,
}

impl Notice {
    pub(crate) fn of_progress(number: u32, has_waiting_command: bool, percent: u64) -> Notice {
        let text = String::from(match has_waiting_command {
            true => "Simulating your action… Others are disabled.",
            false => "Simulating a large run…",
        });
        let percent = Some(percent);
        Notice { number, is_error: false, is_brief: false, text, percent, unstored: None }
    }
}

/// The notice on screen, and the numbering of notices.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Notices {
    current: Option<Notice>,
    last_number: u32,
}

impl Notices {
    pub(crate) fn current(&self) -> Option<&Notice> {
        self.current.as_ref()
    }

    pub(crate) fn say(&mut self, text: impl Into<String>) {
        self.show(text.into());
    }

    /// Shows one short line, which leaves the caption in view.
    pub(crate) fn say_briefly(&mut self, text: impl Into<String>) {
        self.show(text.into()).is_brief = true;
    }

    pub(crate) fn say_error(&mut self, text: impl Into<String>) {
        self.show(text.into()).is_error = true;
    }

    /// Says why a change was rejected. An interruption is no news, because its session is dropped.
    pub(crate) fn report(&mut self, refusal: &Refusal) {
        match refusal {
            Refusal::Rejected(reason) => self.say_error(reason),
            Refusal::Interrupted => {}
        }
    }

    pub(crate) fn warn_of(&mut self, unstored: Unstored) {
        let notice = self.show(unstored.warning().into());
        notice.is_error = true;
        notice.unstored = Some(unstored);
    }

    /// Shows a notice that already has its number, or none.
    pub(crate) fn set(&mut self, notice: Option<Notice>) {
        self.current = notice;
    }

    pub(crate) fn clear(&mut self) {
        self.current = None;
    }

    /// Removes the notice if it has this number.
    pub(crate) fn dismiss(&mut self, number: u32) {
        self.current.take_if(|notice| notice.number == number);
    }

    /// A number that no other notice has.
    pub(crate) fn next_number(&mut self) -> u32 {
        self.last_number += 1;
        self.last_number
    }

    fn show(&mut self, text: String) -> &mut Notice {
        let number = self.next_number();
        self.current.insert(Notice {
            number,
            is_error: false,
            is_brief: false,
            text,
            percent: None,
            unstored: None,
        })
    }
}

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

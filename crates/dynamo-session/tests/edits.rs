//! An author's frequent edits, each as one call.

use std::rc::Rc;

use dynamo_session::course::outline::Outline;
use dynamo_session::session::{Author, Session};
use dynamo_session::trace::order::Way;
use dynamo_sim::Command;

impl Session {
    pub(crate) fn with_outline(&self, change: &dyn Fn(&mut Outline), continues: bool) -> Session {
        self.reduce(Author::outline(self, change, continues))
    }

    pub(crate) fn with_title(&self, title: &str, description: &str, continues: bool) -> Session {
        self.reduce(Author::Title {
            title: title.into(),
            description: description.into(),
            continues,
        })
    }

    pub(crate) fn with_commands(
        &self,
        step: usize,
        commands: &[Command],
    ) -> Result<Session, String> {
        self.try_reduce(Author::Commands(step, commands.to_vec()))
    }

    /// `None` if the step cannot be moved.
    pub(crate) fn with_move(&self, step: usize, way: Way) -> Option<Session> {
        let moved = self.reduce(Author::Move(step, way));
        (!Rc::ptr_eq(&moved.document, &self.document)).then_some(moved)
    }
}

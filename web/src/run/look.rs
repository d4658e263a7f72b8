//! How a run is shown. Examples, lessons, steps and the tour all ask for one of these.

use dynamo_scene::overview::Mode;

use crate::run::tab::Tab;

/// The mode of the stage and the view beside it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Look {
    /// What the stage is about.
    pub mode: Mode,
    /// The view, unless it is the default one of the mode.
    pub view: Option<Tab>,
    /// Whether the view takes the stage. Without a value, the layout decides.
    pub enlarged: Option<bool>,
}

impl Look {
    /// A mode with its default view.
    pub const fn of(mode: Mode) -> Look {
        Look { mode, view: None, enlarged: None }
    }

    /// The same mode, with a view beside the stage.
    pub const fn with(self, view: Tab) -> Look {
        Look { view: Some(view), ..self }
    }

    /// The same, with the view on the stage.
    pub const fn enlarged(self) -> Look {
        Look { enlarged: Some(true), ..self }
    }
}

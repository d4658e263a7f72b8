//! The commands behind the forms and buttons of the page, and when they are offered.

pub mod conflict;
pub mod forms;
pub mod offers;
pub mod plan;
pub mod presets;
pub mod proposal;

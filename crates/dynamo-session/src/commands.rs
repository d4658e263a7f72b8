//! The commands behind the forms and buttons of the page, and when they are offered.

pub(crate) mod batch;
pub mod conflict;
pub mod forms;
pub mod merkle;
pub mod message_faults;
pub mod node_menu;
pub mod offers;
pub mod plan;
pub mod presets;
pub mod proposal;
pub mod quorum;
pub(crate) mod routing;
pub mod settings;
pub mod what_if;

//! The commands behind the forms and buttons of the page, and when they are offered.

pub mod batch;
pub mod conflict;
pub mod forms;
pub mod merkle;
pub mod message_faults;
pub mod node_menu;
pub mod offers;
pub mod plan;
pub mod premise;
pub mod presets;
pub mod proposal;
pub mod routing;
pub mod settings;

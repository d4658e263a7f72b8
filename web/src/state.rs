//! Connects the components to the state in `dynamo-session`.

pub mod dialogs;
pub mod shown;
pub mod store;
pub mod surface;

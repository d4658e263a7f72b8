//! Connects the components to the state in `dynamo-session`.

pub(crate) mod shown;
pub(crate) mod store;
pub(crate) mod surface;

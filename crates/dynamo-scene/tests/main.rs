//! The integration tests, in one binary because each binary is linked with every dependency.

mod captions;
mod errors;
mod palette;
mod ring;
mod scenes;
mod sequence_diagram;
mod strip;

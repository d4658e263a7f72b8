//! The integration tests, in one binary because each binary is linked with every dependency.

mod captions;
mod imports;
mod models;
mod notation;
mod ring;
mod scenes;
mod sequence_diagram;
mod why;

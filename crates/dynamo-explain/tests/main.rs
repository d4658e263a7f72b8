//! The integration tests, in one binary because each binary is linked with every dependency.

mod models;
mod notation;
mod why;
mod wrong_results;

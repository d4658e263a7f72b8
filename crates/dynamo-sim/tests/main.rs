//! The integration tests, in one binary because each binary is linked with every dependency.

mod idle;
mod lists;
mod messages;
mod misreading;
mod mistakes;
mod models;
mod reach;
mod short_forms;
mod swarm;
mod textbook;
mod typed;
mod wire_format;
mod work;

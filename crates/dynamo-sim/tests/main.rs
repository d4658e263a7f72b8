//! The integration tests, in one binary because each binary is linked with every dependency.

mod idle;
mod lists;
mod messages;
mod models;
mod reach;
mod short_forms;
mod typed;
mod work;

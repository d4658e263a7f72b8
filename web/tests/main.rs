//! Tests that read markup or style sheets. `src/lib.rs` includes them, so that the page is compiled
//! only once.

mod decisions;
#[path = "../../crates/dynamo-session/tests/driver/mod.rs"]
mod driver;
mod free_play;
mod search;
mod statements;
mod styles;
mod surface;

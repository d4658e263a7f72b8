//! The helpers that the tests of all crates above the simulator share. They panic on invalid input.

pub mod released;

use dynamo_core::{ClientId, Key, RequestId};
use dynamo_sim::{Moment, Run, Script, Time, View};

/// Parses a complete script.
pub fn parse(text: &str) -> Script {
    text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Runs a complete script.
pub fn run(text: &str) -> Run {
    Run::new(parse(text))
}

/// Parses a short script, such as `nodes=3; at 1s crash n1`. It starts with the fields of the setup,
/// and every semicolon ends a line.
pub fn script(text: &str) -> Script {
    let lines = text.replace("; ", "\n").replace(';', "\n");
    parse(&format!("dynamo 1\nsetup {lines}\n"))
}

/// Runs a short [`script`].
pub fn play(text: &str) -> Run {
    Run::new(script(text))
}

/// The state of a run after so many milliseconds.
pub fn at(run: &Run, millis: u64) -> View {
    run.view_at(Moment::at(Time(millis * 1_000)))
}

/// The key with this name.
pub fn key(name: &str) -> Key {
    Key::new(name).expect("a key")
}

/// The key that most tests write.
pub fn basket() -> Key {
    key("basket")
}

/// The request that a script calls `cCLIENT.OPERATION`.
pub fn request(client: u16, operation: u32) -> RequestId {
    RequestId { client: ClientId(client), operation }
}

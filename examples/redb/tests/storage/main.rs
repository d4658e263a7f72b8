//! `DYNAMO_SEED` is the first seed of the random tests, and `DYNAMO_SCALE` multiplies their count.

mod cluster;
mod differential;
mod failed_write;
mod kill;

use std::path::{Path, PathBuf};
use std::process::{self, Command};
use std::{env, fs, panic, thread};

use fastrand::Rng;

/// The test harness names each thread after its test.
fn test_name() -> String {
    thread::current().name().unwrap().to_owned()
}

fn for_seeds(count: u64, test: fn(Rng)) {
    let number = |name, default: u64| match env::var(name) {
        Ok(text) => text.parse().unwrap_or_else(|_| panic!("{name} must be a whole number")),
        Err(_) => default,
    };
    for index in 0..count * number("DYNAMO_SCALE", 1) {
        let seed = number("DYNAMO_SEED", 0).wrapping_add(index);
        assert!(
            panic::catch_unwind(|| test(Rng::with_seed(seed))).is_ok(),
            "repeat with: DYNAMO_SEED={seed} cargo test --manifest-path examples/redb/Cargo.toml {}",
            test_name()
        );
    }
}

/// The path of a database that is deleted after the test.
struct TempFile(PathBuf);

impl TempFile {
    fn new(name: &str) -> Self {
        let file = format!("{name}-{}.redb", process::id());
        TempFile(Path::new(env!("CARGO_TARGET_TMPDIR")).join(file))
    }
}

impl Drop for TempFile {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.0);
    }
}

#[test]
fn the_cart_outlives_its_process() {
    let file = TempFile::new("cart");
    for (item, cart) in [("milk", "milk\n"), ("12\" pizza", "12\" pizza\nmilk\n")] {
        let run = Command::new(env!("CARGO_BIN_EXE_cart")).arg(&file.0).arg(item).output().unwrap();
        assert!(run.status.success() && run.stdout == cart.as_bytes(), "{run:?}");
    }
}

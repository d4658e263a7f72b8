//! Names the seed of a run that panics. Release builds abort, so only a panic hook can do that.

use std::cell::Cell;
use std::panic;

thread_local! {
    static SEED: Cell<Option<u64>> = const { Cell::new(None) };
}

pub fn install_hook() {
    let default = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        default(info);
        if let Some(seed) = SEED.get() {
            note!("The run with seed {seed} panicked.");
        }
    }));
}

/// Blames this seed for a panic in `play`.
pub fn with_seed<T>(seed: u64, play: impl FnOnce() -> T) -> T {
    let outer = SEED.replace(Some(seed));
    let result = play();
    SEED.set(outer);
    result
}

#[cfg(test)]
mod tests {
    use std::env;
    use std::process::{self, Command};

    /// Ends the process at the first step of unwinding, as a release build would.
    struct NoUnwinding;

    impl Drop for NoUnwinding {
        fn drop(&mut self) {
            process::exit(1);
        }
    }

    #[test]
    fn a_panic_names_its_seed_without_unwinding() {
        if env::var_os("DYNAMO_TEST_PANIC").is_some() {
            super::install_hook();
            super::with_seed(41, || {
                let _guard = NoUnwinding;
                panic!("planted");
            });
        }
        let mut child = Command::new(env::current_exe().unwrap());
        child.args(["a_panic_names_its_seed", "--nocapture"]).env("DYNAMO_TEST_PANIC", "1");
        let errors = String::from_utf8(child.output().unwrap().stderr).unwrap();
        assert!(errors.contains("planted") && errors.contains("seed 41 panicked"), "{errors}");
    }
}

//! The seeds of all random tests. `DYNAMO_SEED` is the first one, and `DYNAMO_SCALE` multiplies
//! their number. `tests/browser/helpers/seeds.mjs` is the same for browser tests.

use std::cell::Cell;
use std::sync::Once;
use std::{env, fmt, iter, panic, thread};

/// Which random cases are tried. It is displayed as the variables that select it.
#[derive(Clone, Copy)]
pub struct Sample {
    /// The first seed.
    pub seed: u64,
    /// How many times the usual number of cases.
    pub scale: u64,
}

impl Sample {
    /// Reads the environment. `scale` applies unless that has another.
    pub fn from_env(scale: u64) -> Result<Sample, String> {
        let read = |name, default, least, most| {
            let text = env::var(name).unwrap_or_default();
            let number = if text.is_empty() { Some(default) } else { text.trim().parse().ok() };
            number.filter(|it| (least..=most).contains(it)).ok_or_else(|| {
                format!("{name} is \"{text}\". Enter a whole number from {least} to {most}.")
            })
        };
        // JavaScript has to count on from the seed exactly.
        let seed = read("DYNAMO_SEED", 0, 0, 10_u64.pow(15))?;
        Ok(Sample { seed, scale: read("DYNAMO_SCALE", scale, 1, 10_000)? })
    }
}

impl fmt::Display for Sample {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "DYNAMO_SEED={} DYNAMO_SCALE={}", self.seed, self.scale)
    }
}

/// The sample of this test run.
pub fn sample() -> Sample {
    Sample::from_env(1).unwrap_or_else(|why| panic!("{why}"))
}

thread_local! {
    /// What would repeat a failure of this thread's test.
    static REPEAT: Cell<Option<Sample>> = const { Cell::new(None) };
}

/// The seeds of a test that usually tries `count`. If it fails, it prints how to repeat that.
///
/// The usual seeds follow the chosen ones, so that a test's assertion that its generator reaches
/// every rare case does not depend on luck.
pub fn seeds(count: u64) -> impl Iterator<Item = u64> {
    seeds_with(count, &[])
}

/// The seeds of a test that tries `count` by default, followed by seeds that have found a bug.
pub fn seeds_with(count: u64, regressions: &'static [u64]) -> impl Iterator<Item = u64> {
    static HOOK: Once = Once::new();
    HOOK.call_once(print_command_on_failure);
    let all = sample();
    let chosen = all.seed..all.seed + count * all.scale;
    let mut seeds = chosen.chain(0..count.min(all.seed)).chain(regressions.iter().copied());
    iter::from_fn(move || {
        let next = seeds.next();
        REPEAT.set(Some(next.map_or(all, |seed| Sample { seed, scale: 1 })));
        next
    })
}

fn print_command_on_failure() {
    let report = panic::take_hook();
    panic::set_hook(Box::new(move |failure| {
        report(failure);
        if let (Some(sample), Ok(package)) = (REPEAT.get(), env::var("CARGO_PKG_NAME")) {
            let thread = thread::current();
            let test = thread.name().filter(|name| *name != "main").unwrap_or_default();
            eprintln!("To repeat: {sample} cargo test -p {package} {test} -- --include-ignored");
        }
    }));
}

#[cfg(test)]
mod tests {
    use std::{env, process::Command};

    #[test]
    fn a_failure_names_its_seed() {
        if let Ok(planted) = env::var("FAILING_SEED") {
            return super::seeds(3).for_each(|seed| assert_ne!(seed.to_string(), planted));
        }
        let output = |seed, scale, planted| {
            let values =
                [("DYNAMO_SEED", seed), ("DYNAMO_SCALE", scale), ("FAILING_SEED", planted)];
            let mut test = Command::new(env::current_exe().unwrap());
            test.arg("--test-threads=2").envs(values).env_remove("RUST_TEST_NOCAPTURE");
            String::from_utf8(test.output().unwrap().stdout).unwrap()
        };
        let command = "DYNAMO_SEED=105 DYNAMO_SCALE=1 cargo test -p dynamo-seeds tests::a_failure";
        assert!(output("100", "2", "105").contains(command));
        assert!(output("105", "1", "105").contains(command));
        assert!(output("100", "1", "105").contains("1 passed"));
        assert!(output("100", "1", "2").contains("DYNAMO_SEED=2 "));
        assert!(output("100", "0", "2").contains("Enter a whole number from 1"));
    }
}

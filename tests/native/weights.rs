//! What runs weigh, as they say themselves and as the allocator counts.

use std::alloc::System;
use std::fmt::Write;
use std::hint::black_box;
use std::ops::Range;

use dynamo_check::Checks;
use dynamo_core::Node;
use dynamo_sim::history::run::MAX_BYTES;
use dynamo_sim::trace::{EventId, KEPT_BYTES, Trace};
use dynamo_sim::transcript::transcript;
use dynamo_sim::world::{MAX_RECORDS, World};
use dynamo_sim::{Run, Script, Status, View};
use dynamo_tests::long_run;
use stats_alloc::{INSTRUMENTED_SYSTEM, Region, StatsAlloc};

#[global_allocator]
static ALLOCATOR: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

/// How many records a view is made of.
const RECORDS: usize = 9_000;

/// What is made, and how many bytes of the heap it keeps.
fn kept<T>(make: impl FnOnce() -> T) -> (T, usize) {
    let region = Region::new(ALLOCATOR);
    let made = black_box(make());
    let change = region.change();
    (made, change.bytes_allocated - change.bytes_deallocated)
}

/// Puts of a value and a number by three clients, in peace.
fn puts(count: u32, keys: u32, value: &str, context: &str) -> Script {
    let mut text = String::from("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\n");
    for put in 0..count {
        let (time, client, key) = (put * 20, put % 3 + 1, put % keys);
        let _ = writeln!(text, "at {time}ms c{client} put k{key} \"{put}{value}\"{context}");
    }
    let _ = writeln!(text, "until {}ms", count * 20 + 1_000);
    text.parse().expect("a script")
}

fn runs() -> Vec<(&'static str, Script)> {
    vec![
        ("busy", long_run(900)),
        ("many keys", puts(900, 900, "a value", "")),
        ("few keys", puts(900, 5, "a value", "")),
        ("large values", puts(200, 5, &"x".repeat(4_000), "")),
        ("siblings", puts(900, 5, "a value", " context none")),
        ("large siblings", puts(200, 5, &"x".repeat(4_000), " context none")),
    ]
}

fn assert_honest(what: &str, run: &str, said: usize, counted: usize) {
    let is_honest = said <= counted * 2 && counted <= said * 2;
    assert!(is_honest, "{what} of the run {run}: says {said} bytes, takes {counted}");
}

// One test, as the allocator counts for all threads.
#[test]
fn what_a_run_says_that_it_weighs_is_true_within_a_factor_of_two() {
    for (name, script) in runs() {
        let mut world = None;
        let (trace, bytes) = kept(|| {
            let mut trace = Trace::default();
            let mut playing = World::new(&script, &mut trace);
            playing.run_until(script.horizon(), &mut trace);
            world = Some(playing);
            trace
        });
        let world = world.expect("a world");
        let (copy, world_bytes) = kept(|| world.clone());
        drop(copy);
        assert_honest("a copy of the world", name, world.weight(), world_bytes);
        // What only the world keeps is about what its copy takes.
        assert_honest("the trace", name, trace.weight(), bytes - world_bytes);
        // Views share with records, and what did not change: one takes what is new since another.
        let run = Run::new(script);
        let records = run.trace().records();
        let last = records.len().min(RECORDS);
        let mut view = View::new(&run.script().setup, world.ring().clone());
        let mut see = |part: Range<usize>| {
            part.for_each(|id| view.apply(EventId(id as u32), records[id]));
            view.clone()
        };
        let before = see(0..last / 2);
        let (view, view_bytes) = kept(|| see(last / 2..last));
        assert!(before != view);
        assert_honest("a view", name, view.weight(Some(&before)), view_bytes);
    }
    // Writing a transcript leaves no packed record unpacked.
    let run = Run::new(
        "dynamo 1\nsetup nodes=64 hint-scan-every=1ms\nat 9s heal\nuntil 4s".parse().unwrap(),
    );
    assert!(run.trace().weight() > KEPT_BYTES);
    let (_, left) = kept(|| transcript(run.script(), run.trace(), run.known_until()).len());
    assert!(left < 1 << 20, "{left} bytes");
    // The checks do not copy each suspicion to each open request.
    let run = Run::new(
        "dynamo 1\nsetup latency=constant-2s client-timeout=60s\nat 0s workload rate=300 keys=1000 length=unlimited\nuntil 9s"
            .parse()
            .unwrap(),
    );
    let (_, bytes) = kept(|| {
        let mut checks = Checks::one::<Node>(run.script(), "liveness").expect("a check");
        run.trace().iter().for_each(|(id, record)| checks.see(id, record));
        checks
    });
    assert!(bytes < 2 * run.trace().weight(), "{bytes} against {}", run.trace().weight());
    // A run of a thousand siblings stops at the bytes, long before it has all its records.
    let run = Run::new(puts(2_000, 1, "a value", " context none"));
    assert_eq!(run.truncation().map(|it| it.limit.name()), Some("bytes"));
    assert!(run.is_full() && run.trace().len() < MAX_RECORDS as usize / 4, "{}", run.trace().len());
    assert!(run.trace().weight() < MAX_BYTES + (16 << 20));
    assert!(run.known_until() < run.script().horizon());
    // What comes behind its end is not missing.
    let mut checks = Checks::one::<Node>(run.script(), "determinism").expect("a check");
    run.trace().iter().for_each(|(id, record)| checks.see(id, record));
    assert_eq!(checks.findings(run.known_until())[0].status, Status::Holds);
}

//! Counting the nodes that are up predicts free play, as it does in a textbook's exercise.

use dynamo_core::Strictness;
use dynamo_core::quorum::Quorum;
use dynamo_session::session::Session;
use dynamo_session::tour::chapter::free_play;
use dynamo_sim::randomness::Seed;
use dynamo_sim::trace::{Doubt, Ended};
use dynamo_sim::{Run, Script};

use crate::integration::driver::{after, command, view};
use itertools::{Itertools, iproduct};

fn act(run: &mut Run, line: &str) -> Option<Ended> {
    run.act(line.parse().expect(line)).expect(line)
}

/// R has no part in a put, nor W in a get, so one size stands for both. The replicas of `basket` are
/// n1, n2 and so on. `DYNAMO_SEED` draws other latencies.
#[test]
#[ignore = "slow"]
fn a_request_succeeds_exactly_if_enough_nodes_are_up() {
    dynamo_seeds::seeds(1).for_each(count_nodes);
}

fn count_nodes(seed: u64) {
    let (mut wrong, modes) = (Vec::new(), [Strictness::Sloppy, Strictness::Strict]);
    for (n, size, strictness) in iproduct!(1..=5, 1..=5, modes).filter(|it| it.1 <= it.0) {
        let mut setup = free_play();
        (setup.quorum, setup.config.replicas) = (Quorum::new(n, size, size).expect("a quorum"), n);
        setup.strictness = strictness;
        setup.seed = Seed(setup.seed.0 + seed);
        let empty = Run::begin(Script { setup, .."dynamo 1\n".parse().expect("a script") });
        let mut written = empty.clone();
        act(&mut written, &format!("c1 put basket milk w={n}"));
        for (start, up) in iproduct!([&empty, &written], (1..=5).powerset()) {
            let mut crashed = start.clone();
            for node in (1..=5).filter(|it| !up.contains(it)) {
                act(&mut crashed, &format!("crash n{node}"));
            }
            let counting =
                up.iter().filter(|it| **it <= n || strictness == Strictness::Sloppy).count() as u8;
            let routes = up.iter().map(|it| format!("via n{it}")).chain([String::new()]);
            for (via, request) in iproduct!(routes, ["put basket tea", "get basket"]) {
                let mut run = crashed.clone();
                let ended = act(&mut run, &format!("c1 {request} {via}")).expect("a result");
                let is_right = match ended {
                    Ended::Stored | Ended::Found { .. } => counting >= size,
                    Ended::Unknown(Doubt::TooFewAcks { answers, .. }) => {
                        // A forwarder gives up once too few replicas are left, and the card says so.
                        let view = run.view_at(dynamo_sim::Moment::end_of(run.known_until()));
                        let is_unasked = view.requests.values().any(|it| it.coordinator.is_none());
                        counting < size && answers == if is_unasked { 0 } else { counting }
                    }
                    Ended::Unknown(Doubt::NoAnswer) => up.is_empty(),
                    Ended::Failed(_) => counting < size,
                };
                if !is_right {
                    wrong.push(format!(
                        "{size} of {n} {strictness:?}, up {up:?}: {request} {via}: {ended:?}"
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{} wrong:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn a_get_of_all_replicas_waits_for_a_slow_one_and_playback_rests_there() {
    let put = after(&Session::default(), command("c1 put basket milk"));
    let key = dynamo_core::Key::new("basket").expect("a key");
    let slow = dynamo_session::commands::offers::slow_replica(&view(&put), &key)
        .expect("a replica")
        .to_string();
    let lines = [&slow, "c1 get basket", "set r=3", "c1 get basket"];
    let session = lines.into_iter().fold(put, |session, line| after(&session, command(line)));
    let picture = super::Picture::of(&session, super::SIZES[0]);
    let bar = picture.find("quorum.plate").and_then(|it| it.title.clone()).unwrap_or_default();
    assert!(bar.starts_with("R = 3") && bar.ends_with("n3 ✓"), "{bar}");
    let caption =
        dynamo_session::shown::ring_data::RingData::of(&session, session.playhead()).caption(None);
    assert_eq!(caption.as_deref(), Some("c1 gets A. n3 was slow, so n4 became n3’s fallback."));
}

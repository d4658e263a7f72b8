//! What clients notice of a node that is down, and of members that change: nothing.

use std::fmt::Write;

use dynamo_analysis::account::Account;
use dynamo_core::collections::{Map, Set};
use dynamo_core::id::Subject;
use dynamo_core::message::MessageKind;
use dynamo_core::{Endpoint, Fact, Key, RequestId};
use dynamo_sim::randomness::Seed;
use dynamo_sim::trace::{Access, Ended, Started};
use dynamo_sim::{Moment, Run, Time, TraceEvent, swarm};

fn play(text: &str) -> Run {
    Run::new(text.parse().unwrap_or_else(|error| panic!("{error}\n{text}")))
}

/// How every operation ended.
fn ended(run: &Run) -> Vec<(RequestId, Ended)> {
    let ended = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::OperationEnded { request, ended, .. } => Some((*request, ended.clone())),
        _ => None,
    });
    ended.collect()
}

/// Every node dies or is cut off once, in runs with and without a node that the client names.
#[test]
fn with_one_of_five_nodes_away_every_put_and_get_succeeds() {
    let mut operations = 0;
    for away in 1..=5 {
        for (how, named) in [("crash", true), ("crash", false), ("cut", true), ("cut", false)] {
            let mut text = format!("dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed={away}\n");
            let others: Vec<_> = (1..=5).filter(|node| *node != away).collect();
            let others_named: String = others.iter().map(|node| format!(" n{node}")).collect();
            let _ = match how {
                "crash" => writeln!(text, "at 0s crash n{away}"),
                _ => writeln!(text, "at 0s cut n{away} from{others_named}"),
            };
            for key in 0..20 {
                let via = match named {
                    true => format!(" via n{}", others[key % 4]),
                    false => String::new(),
                };
                let _ = writeln!(text, "at {}ms c1 put k{key} \"v\"{via}", 10 + key * 40);
                let _ = writeln!(text, "at {}ms c2 get k{key}{via}", 500 + key * 40);
            }
            text.push_str("until 3s\n");
            for (request, ended) in ended(&play(&text)) {
                let is_well = match &ended {
                    Ended::Stored => true,
                    Ended::Found { siblings } => siblings.len() == 1,
                    _ => false,
                };
                assert!(is_well, "{request} {ended:?}\n{text}");
                operations += 1;
            }
        }
    }
    assert_eq!(operations, 800);
}

/// A cluster that is written and read every few milliseconds while its members change. Clients ask
/// whichever node serves them.
fn changing(seed: u64, quorum: (u8, u8, u8)) -> String {
    let mut count = 0;
    let mut below = |bound: u64| {
        count += 1;
        Seed(seed).draw("changing", &count).below(bound)
    };
    let (n, r, w) = quorum;
    // A node that dies takes the requests along that it has in hand: clients ask again.
    let mut text = format!("dynamo 1\nsetup nodes=6 n={n} r={r} w={w} seed={seed} retries=1\n");
    let first = 500 + below(500);
    let _ = match below(5) {
        0 => writeln!(text, "at {first}ms join n9"),
        1 => writeln!(text, "at {first}ms leave n{}", 1 + below(6)),
        // Whoever is removed takes its copies along: of one copy nothing would be left.
        2 if n > 1 => writeln!(text, "at {first}ms remove n{}", 1 + below(6)),
        3 => writeln!(text, "at {first}ms join n9 via n2\nat {first}ms join n8 via n1"),
        _ => writeln!(text, "at {first}ms join n9 via n2\nat {first}ms leave n4 via n1"),
    };
    if n > 1 && below(2) == 0 {
        let node = [1, 3, 5, 9][below(4) as usize];
        let _ = writeln!(text, "at {}ms crash n{node}", first + 10 + below(4_000));
    }
    for put in 0..200 {
        let at = 20 + put * 35;
        let _ = writeln!(text, "at {at}ms c1 put k{put} \"v\"");
        let _ = writeln!(text, "at {}ms c2 get k{}", at + 20, below(put + 1));
    }
    text.push_str("until 12s\n");
    text
}

/// Reads that began after a write of their key had succeeded: how many there are, and which of them
/// did not find it.
fn promised(run: &Run) -> (usize, Vec<RequestId>) {
    let mut puts: Map<RequestId, Key> = Map::new();
    let mut stored: Set<Key> = Set::new();
    let mut reads: Set<RequestId> = Set::new();
    let (mut all, mut missed) = (0, Vec::new());
    for (_, record) in run.trace().iter() {
        match &record.event {
            TraceEvent::OperationStarted(Started { request, key, access, .. }) => match access {
                Access::Put { .. } => {
                    puts.insert(*request, key.clone());
                }
                Access::Get { .. } if stored.contains(key) => {
                    reads.insert(*request);
                }
                Access::Get { .. } => {}
            },
            TraceEvent::OperationEnded { request, ended: Ended::Stored, .. } => {
                stored.extend(puts.get(request).cloned());
            }
            TraceEvent::OperationEnded { request, ended, .. } if reads.contains(request) => {
                all += 1;
                if !matches!(ended, Ended::Found { siblings } if !siblings.is_empty()) {
                    missed.push(*request);
                }
            }
            _ => {}
        }
    }
    (all, missed)
}

/// Whether the first fallback of a put acknowledged it, but only after the deadline.
fn has_slow_fallback(run: &Run, put: RequestId) -> bool {
    let (mut first, mut missed, mut acknowledged) = (None, None, None);
    for (_, record) in run.trace().iter() {
        match &record.event {
            TraceEvent::Noted { fact: Fact::FallbackChosen { request, fallback, .. }, .. }
                if *request == put =>
            {
                first = first.or(Some(Endpoint::Node(*fallback)));
            }
            TraceEvent::Noted { fact: Fact::QuorumMissed { request, .. }, .. }
                if *request == put =>
            {
                missed = Some(record.moment.time);
            }
            TraceEvent::MessageSent { name, due, .. }
                if (name.kind, Some(name.from)) == (MessageKind::WriteAck, first)
                    && name.subject == Subject::Request(put) =>
            {
                acknowledged = Some(*due);
            }
            _ => {}
        }
    }
    missed.is_some() && acknowledged > missed
}

/// Whether a get counted only fallbacks, or a replica whose copy was still a hint. A sloppy
/// quorum allows that, with or without a membership change.
fn is_sloppy_miss(run: &Run, get: RequestId) -> bool {
    let met = run.trace().iter().find(|(_, record)| {
        matches!(record.event, TraceEvent::Noted { fact: Fact::QuorumMet { request, .. }, .. } if request == get)
    });
    let Some(view) = met.map(|(_, record)| run.view_at(record.moment)) else { return false };
    let account = Account::of(run.trace(), &view, get).expect("an account");
    let before = run.view_at(Moment::at(view.requests.get(&get).expect("a get").at));
    let (key, quorum) =
        (&account.started.key, account.quorum(account.latest().expect("an attempt")));
    let mut hints = before.nodes.values().flat_map(|node| node.hints());
    let has_no_primary = !quorum.is_empty() && quorum.iter().all(|it| it.hint().is_some());
    has_no_primary
        || hints.any(|(owner, hinted, _)| {
            hinted == key
                && quorum.iter().any(|it| it.node == owner)
                && before.nodes[&owner].replica(key).is_none()
        })
}

#[test]
#[ignore = "slow"]
fn while_members_change_no_read_misses_an_acknowledged_write() {
    for quorum in [(3, 2, 2), (3, 1, 3), (1, 1, 1)] {
        let mut reads = 0;
        for seed in
            dynamo_seeds::seeds_with(60, &[5_521_726, 410_770_535, 957_140_052, 583_270_186])
        {
            let text = changing(seed, quorum);
            let run = play(&text);
            let (all, mut missed) = promised(&run);
            missed.retain(|get| !is_sloppy_miss(&run, *get));
            assert_eq!(missed, [], "{quorum:?} seed {seed}\n{text}");
            let is_well = |it: &Ended| matches!(it, Ended::Stored | Ended::Found { .. });
            let failed = ended(&run)
                .into_iter()
                .find(|(request, ended)| !is_well(ended) && !has_slow_fallback(&run, *request));
            assert_eq!(failed, None, "{quorum:?} seed {seed}\n{text}");
            reads += all;
        }
        assert!(reads > 10_000, "{reads}");
    }
}

/// A node that is seen again gets its hints at once, which can be just before the periodic scan.
#[test]
fn a_scan_suspects_no_node_that_had_no_time_to_answer() {
    for probe in (500..600).step_by(10) {
        let text = format!(
            "dynamo 1\nsetup nodes=4 positions=even latency=constant-10ms hint-scan-every=100ms \
             probe-every={probe}ms\nat 0s crash n3\nat 10ms c1 put basket v via n1\n\
             at 500ms restart n3\nuntil 2s\n"
        );
        let (run, mut delivered) = (play(&text), false);
        for (_, record) in run.trace().iter() {
            let TraceEvent::Noted { fact, .. } = &record.event else { continue };
            let is_up = record.moment.time > Time(500_000);
            assert!(!(is_up && matches!(fact, Fact::Suspected { .. })), "{record:?}\n{text}");
            delivered |= matches!(fact, Fact::HintDelivered { .. });
        }
        assert!(delivered, "{text}");
    }
}

/// Whoever coordinates and stands in as well has its copy at hand.
#[test]
fn no_node_sends_itself_a_message() {
    for seed in dynamo_seeds::seeds(100) {
        let run = Run::new(swarm::script(seed));
        for (_, record) in run.trace().iter() {
            if let TraceEvent::MessageSent { name, .. } = &record.event {
                assert_ne!(name.from, name.to, "seed {seed}: {name:?}");
            }
        }
    }
}

/// How every operation ended, and why commands were refused, in words.
fn told(text: &str) -> Vec<String> {
    let rows = dynamo_sim::transcript::rows(play(text).trace(), Time(600_000_000));
    let is_end = |row: &dynamo_sim::transcript::TranscriptRow| {
        row.who.ends_with('=') && row.who.starts_with('c') && !row.what.contains("failed")
    };
    let ends = rows.into_iter().filter(|row| is_end(row) || row.note.contains("rejected"));
    ends.map(|row| format!("{} {}", row.what, row.note)).collect()
}

/// When every node goes by a change, in seconds; none if one of them never does.
fn in_effect(run: &Run, wanted: &str, nodes: usize) -> Option<f64> {
    let noted = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::Noted { fact: Fact::ChangeInEffect { change, .. }, .. }
            if change.to_string() == wanted =>
        {
            Some(record.moment.time.as_micros() as f64 / 1e6)
        }
        _ => None,
    });
    noted.collect::<Vec<_>>().get(nodes - 1).copied()
}

#[test]
fn a_dead_node_that_was_told_to_leave_can_be_removed() {
    let run = play(
        "dynamo 1\nsetup nodes=4 n=3 r=2 w=2 seed=7\nat 1s crash n4\nat 2s leave n4 via n1\n\
         at 10s remove n4 via n1\nat 20s join n5 via n1\nuntil 30s\n",
    );
    assert_eq!(in_effect(&run, "leave n4", 1).map(f64::floor), Some(10.0));
    assert!(in_effect(&run, "join n5", 4).is_some());
}

#[test]
fn a_join_that_failed_can_be_tried_again_and_does_not_count_as_a_member() {
    let failed = "at 1s join n5 via n1\nat 1.1s crash n5\nat 10s remove n5 via n1\n";
    let again = play(&format!(
        "dynamo 1\nsetup nodes=3 n=3 r=2 w=2 seed=7\n{failed}at 20s restart n5\n\
         at 30s join n5 via n1\nuntil 40s\n"
    ));
    assert!(in_effect(&again, "join n5", 4).is_some());
    let below_n = told(&format!(
        "dynamo 1\nsetup nodes=3 n=3 r=2 w=2 seed=7\n{failed}at 30s remove n2 via n1\nuntil 40s\n"
    ));
    assert_eq!(
        below_n,
        ["remove n2 via n1 rejected: the cluster would have fewer than n=3 members"]
    );
}

/// Nobody gossips before there is news; the first must not pay for it.
#[test]
fn news_of_the_first_change_reaches_five_nodes_within_two_seconds() {
    let heard = |seed: u64| {
        let text = format!("dynamo 1\nsetup nodes=5 seed={seed}\nat 1s join n6 via n1\nuntil 9s\n");
        let run = play(&text);
        let heard = run.trace().iter().filter_map(|(_, record)| match &record.event {
            TraceEvent::Noted { fact: Fact::ChangeHeard { .. }, .. } => Some(record.moment.time),
            _ => None,
        });
        heard.max().map_or(u64::MAX, |last| last.as_micros() - 1_000_000)
    };
    let mut all: Vec<u64> = (0..200).map(heard).collect();
    all.sort_unstable();
    assert!(all[197] < 2_000_000, "p99 is {} us", all[197]);
}

/// The first attempt was stored and its answer lost; the second is refused.
#[test]
fn a_refused_retry_does_not_speak_for_the_attempt_before_it() {
    let ends = told(
        "dynamo 1\nsetup nodes=2 n=2 r=1 w=2 seed=1 retries=1\nat 100ms c1.1 put set \"1\" via n1\n\
         at 100ms lose put-reply c1.1 n1 c1\nat 130ms crash n1\nat 131ms c2.1 get set via n2 r=2\n\
         at 1s c3.1 get set via n2\nuntil 2s\n",
    );
    assert_eq!(ends, ["c1.1 unknown: 0 of 2 acknowledged ", "c3.1 ok, \"1\" "]);
}

#[test]
fn a_client_library_that_was_cut_off_serves_as_soon_as_it_reaches_a_node() {
    let ends = told(
        "dynamo 1\nsetup nodes=5 n=3 r=1 w=1 seed=1 driven=client\nat 10ms c1.1 put set \"1\"\n\
         at 500ms cut c1 from n1 n2 n3 n4 n5\nat 510ms c1.2 get set\nat 1.5s heal\n\
         at 1.6s c1.3 get set\nuntil 12s\n",
    );
    assert_eq!(ends, ["c1.1 ok ", "c1.3 ok, \"1\" "]);
}

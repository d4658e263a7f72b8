//! The flags on single results, and their agreement with the laboratory's measures.

use dynamo_check::audit::{Anomaly, Audit, Unseen};
use dynamo_core::RequestId;
use dynamo_lab::measure::{Measure, measure};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Run, Time};
use dynamo_testkit::{request, script};

fn audit(text: &str) -> Audit {
    let run = Run::new(script(text));
    let mut audit = Audit::new(&run.script().setup);
    audit.follow(run.trace());
    audit
}

/// Each flag as its request, its anomaly and its write.
fn flags(text: &str) -> Vec<(RequestId, Anomaly, RequestId)> {
    audit(text).flags().iter().map(|it| (it.request, it.anomaly, it.write)).collect()
}

/// c1 writes A, and both clients have read it when the partition separates them.
fn partitioned(settings: &str, rest: &str) -> String {
    format!(
        "nodes=5 seed=7 {settings}; at 0s c1.1 put basket milk; at 200ms c2.1 get basket; \
         at 500ms cut n1 n2 n5 c1 from n3 n4 c2; {rest}; until 6s"
    )
}

#[test]
fn flags_are_the_events_that_the_laboratory_counts() {
    let faults = "at 5s crash n2; at 10s cut n1 n3 from n4 n5; at 15s heal; at 20s restart n2";
    for (settings, load) in [
        ("", "length=30s"),
        ("versions=clocks", "length=16s"),
        ("versions=lww", "length=16s"),
        ("gc-grace=1s", "length=25s deletes=0.3"),
    ] {
        let text = format!(
            "nodes=5 seed=7 {settings}; at 0s workload clients=3 rate=50 reads=0.5 keys=20 {load}; \
             {faults}; until 60s"
        );
        let (samples, audit) = (measure(&script(&text)), audit(&text));
        let counted = |measure| samples.iter().filter(move |it| it.measure == measure);
        let flags = || audit.flags().iter();

        let stale: Vec<EventId> = flags().filter(|it| it.is_stale).map(|it| it.event).collect();
        assert!(stale.len() > 10, "{settings}");
        assert_eq!(stale, counted(Measure::StaleRead).map(|it| it.event).collect::<Vec<_>>());

        let mut lost = std::collections::BTreeSet::new();
        let first = flags().filter(|it| it.anomaly == Anomaly::LostWrite && lost.insert(it.write));
        let first: Vec<EventId> = first.map(|it| it.event).collect();
        assert_eq!(first, counted(Measure::Lost).map(|it| it.event).collect::<Vec<_>>());
        assert!(!first.is_empty() || !settings.starts_with("versions"), "{settings}");
    }
}

#[test]
fn the_laboratory_counts_the_values_that_the_audit_flags_as_resurrected() {
    let text = "nodes=5 seed=7 hinted-handoff=off gc-grace=1s; \
                at 0s workload clients=3 rate=50 reads=0.5 keys=100 skew=0 deletes=0.5 length=12s; \
                at 4s crash n2; at 4s set anti-entropy=off; at 9s restart n2; until 14s";
    let mut values = std::collections::BTreeSet::new();
    for flag in audit(text).flags() {
        if let Anomaly::Resurrected(value) = flag.anomaly {
            values.insert(value);
        }
    }
    let samples = measure(&script(text));
    let counted = samples.iter().find(|it| it.measure == Measure::Resurrected);
    assert!(!values.is_empty());
    assert_eq!(counted.and_then(|it| it.value), Some(values.len() as u64));
}

#[test]
fn a_read_across_a_partition_is_stale_with_every_versioning_scheme() {
    for versions in ["versions=dotted", "versions=clocks", "versions=lww"] {
        for write in ["put basket tea", "delete basket"] {
            let rest = format!("at 1s c2.2 {write} via n3; at 2s c1.2 get basket via n1");
            let expected = (request(1, 2), Anomaly::StaleRead, request(2, 2));
            assert_eq!(flags(&partitioned(versions, &rest)), [expected], "{versions} {write}");
        }
    }
}

#[test]
fn a_read_that_misses_an_older_concurrent_write_is_incomplete_unless_the_last_write_wins() {
    let rest = "at 1s c2.2 put basket tea via n3; at 2s c1.2 put basket jam via n1; \
                at 3s c1.3 get basket via n1";
    let expected = (request(1, 3), Anomaly::MissedSibling, request(2, 2));
    assert_eq!(flags(&partitioned("", rest)), [expected]);
    assert_eq!(flags(&partitioned("versions=lww", rest)), []);
}

#[test]
fn a_client_can_miss_its_own_write() {
    let rest = "at 1s c3.1 put basket tea via n3; at 2s c3.2 get basket via n1";
    let expected = (request(3, 2), Anomaly::MissedOwnWrite, request(3, 1));
    assert_eq!(flags(&partitioned("", rest)), [expected]);
}

#[test]
fn not_found_is_right_after_a_tombstone_was_collected() {
    let text = "nodes=5; at 0s c1 put basket milk; at 1s c1 delete basket; \
                at 90s c1 get basket; until 91s";
    assert_eq!(flags(text), []);
    assert!(measure(&script(text)).iter().all(|it| it.measure != Measure::StaleRead));
}

#[test]
fn a_value_that_outlives_its_tombstone_is_resurrected() {
    let text = "nodes=3 gc-grace=1s; at 0s c1.1 put basket milk; at 1s crash n3; \
                at 2s c1.2 delete basket; at 20s restart n3; at 25s c2.1 get basket r=3; until 26s";
    let expected = (request(2, 1), Anomaly::Resurrected(request(1, 1)), request(1, 2));
    assert_eq!(flags(text), [expected]);
    let counted = measure(&script(text)).into_iter().find(|it| it.measure == Measure::Resurrected);
    assert_eq!(
        counted.map(|it| (it.value, it.event)),
        Some((Some(1), audit(text).flags()[0].event))
    );
}

#[test]
fn a_write_is_flagged_only_while_it_is_lost() {
    let audit = audit(
        "nodes=3; at 0s delay write c1.1 n1 n3 by 500ms; at 0s c1.1 put basket milk via n1; \
         at 100ms wipe n1; at 200ms wipe n2; until 5s",
    );
    let [flag] = audit.flags() else { panic!("{:?}", audit.flags()) };
    assert_eq!((flag.anomaly, flag.time), (Anomaly::LostWrite, Time(200_000)));
    let at = |id: EventId, more: usize| audit.flag(request(1, 1), id.0 as usize + more).is_some();
    let recovered = flag.recovered.expect("the delayed write arrives");
    assert_eq!([at(flag.event, 0), at(flag.event, 1), at(recovered, 1)], [false, true, false]);
}

#[test]
fn a_concurrent_put_says_why_it_had_not_seen_the_other_version() {
    let reasons = |text: &str, put| -> Vec<(RequestId, Unseen)> {
        audit(text).concurrent(put).iter().map(|it| (it.with, it.reason)).collect()
    };
    let healthy = |rest: &str| format!("nodes=5; at 0s c1.1 put basket milk; {rest}; until 4s");
    let (a, b, own) = (request(1, 1), request(1, 2), request(2, 2));
    let put = "at 2s c2.2 put basket tea";
    assert_eq!(reasons(&healthy(put), own), [(a, Unseen::NeverRead)]);
    let after_read =
        |rest: &str| reasons(&healthy(&format!("at 500ms c2.1 get basket; {rest}")), own);
    assert_eq!(after_read(put), []);
    assert_eq!(after_read(&format!("{put} context none")), [(a, Unseen::BlindWrite)]);
    let jam = "c1.2 put basket jam";
    assert_eq!(after_read(&format!("at 1s {jam}; {put}")), [(b, Unseen::OlderContext)]);
    assert_eq!(after_read(&format!("at 2s {jam}; {put}")), [(b, Unseen::Overlapping)]);
    let across = partitioned("", &format!("at 1s {jam} via n1; {put} via n3"));
    assert_eq!(reasons(&across, own), [(b, Unseen::Partitioned)]);
    // The partition is not the reason if both writes are on one side of it.
    let beside = partitioned("", &format!("at 1s {jam} via n1; at 2s c3.1 put basket tea via n1"));
    assert_eq!(reasons(&beside, request(3, 1)), [(b, Unseen::NeverRead)]);
}

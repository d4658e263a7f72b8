//! Cards and cells agree with the figures behind them.

use dynamo_lab::tune::{Depth, Role, Tone};

use super::advice::advice;
use super::tune::tuned;

const CASSANDRA: &str = "system=cassandra&reads=90&percentile=95";
const SITE_LOST: &str = "nodes=9&data-centres=3&failure=data-centre-lost";

#[test]
fn a_cell_with_lost_writes_gives_their_rate() {
    let tuning = tuned(&format!("{CASSANDRA}&{SITE_LOST}&target=150"), 2, Depth::Advice);
    let advice = tuning.advice().expect("advice");
    let cell = advice.picks[0].outcomes.last().and_then(Option::as_ref).expect("a cell");
    let [.., stale, lost] = &tuning.trials()[cell.trial].figures.columns;

    assert_eq!(cell.text, format!("{} of writes lost", lost.text));
    assert_eq!(cell.detail, format!("{} stale", stale.text));
}

#[test]
fn a_cell_gives_the_latency_of_reads_and_of_writes() {
    let tuning = tuned("system=cassandra&nodes=3&percentile=95", 1, Depth::Advice);
    for pick in tuning.advice().expect("advice").picks {
        let cell = pick.outcomes[0].as_ref().expect("a cell");
        let [reads, writes, ..] = &tuning.trials()[cell.trial].figures.columns;
        assert_eq!(cell.latency, format!("p95 reads {}, writes {}", reads.text, writes.text));
    }
}

#[test]
fn a_card_names_a_slow_node_if_its_cell_has_failed_requests() {
    let text = "system=cassandra&reads=90&percentile=99&nodes=6&failure=one-down&target=40";
    let advice = tuned(text, 6, Depth::Grid).advice().expect("advice");
    let slow = advice.failures.iter().position(|it| *it == "Slow node").expect("a row");
    let recommended = &advice.picks[0];

    assert_eq!(recommended.outcomes[slow].as_ref().expect("a cell").tone, Tone::Failed);
    let weaknesses: Vec<&str> = recommended.weaknesses.iter().map(|it| it.0.as_str()).collect();
    for expected in [
        "Requests can fail with a slow node, with two nodes down or in a partition.",
        "Misses the latency target with a slow node.",
    ] {
        assert!(weaknesses.contains(&expected), "{weaknesses:?}");
    }
}

#[test]
fn the_closest_waits_least_and_the_safer_one_stands_beside_it() {
    let advice = advice(&format!("{CASSANDRA}&{SITE_LOST}&target=50"), 1);
    let [closest, safer] = &advice.picks[..] else { panic!("{:?}", advice.picks) };

    assert_eq!([closest.role, safer.role], [Role::Closest, Role::Safer]);
    assert_eq!(closest.configuration.to_string(), "N=9 R=2 W=2 local-quorum");
    assert_eq!(safer.configuration.to_string(), "N=9 R=5 W=5 strict");
    assert!(closest.weaknesses.iter().any(|it| it.0.contains("can lose the latest writes")));
    assert!(safer.weaknesses.iter().any(|it| it.0.contains("wait for another data centre")));
}

#[test]
fn a_miss_is_named_in_every_cell_and_is_not_blamed_on_the_chosen_failure() {
    let tuning = tuned(&format!("{SITE_LOST}&target=100&percentile=95"), 1, Depth::Grid);
    let advice = tuning.advice().expect("advice");
    let safe = &advice.picks[0];
    let cell = |failure| {
        let index = advice.failures.iter().position(|it| *it == failure).expect("a row");
        safe.outcomes[index].as_ref().expect("a cell")
    };

    assert_eq!(cell("Healthy").text, "Too slow");
    assert_eq!(cell("Lost disk").text, "Too slow");
    assert_eq!(cell("Lost disk").detail, "stale possible");
    assert!(cell("Two nodes down").detail.contains("too slow"));
    assert_eq!(safe.weaknesses[0].0, "Misses the latency target even while healthy.");
}

#[test]
fn the_cell_of_the_chosen_failure_repeats_the_latency_of_its_card() {
    let advice = tuned("nodes=3&percentile=99.9", 27, Depth::Grid).advice().expect("advice");
    for pick in &advice.picks {
        let latency = |index: usize| &pick.outcomes[index].as_ref().expect("a cell").latency;
        assert!(latency(0).starts_with("p99.9 "), "{}", latency(0));
        assert_eq!(*latency(0), pick.latency.replace(':', ""));
        assert!(latency(1).starts_with("p99 "), "{}", latency(1));
    }
    assert!(advice.grid_note.is_some());
}

#[test]
fn the_description_names_the_partition_that_comes_with_a_lost_disk() {
    let tuning = tuned("nodes=3&percentile=95", 1, Depth::Grid);
    let wiped = tuning.trials().iter().find(|it| it.result.run.contains("wipe n3"));

    assert!(wiped.expect("a lost disk").result.run.contains(" n3 from n1 n2"));
    assert!(
        tuning.description().contains("lost disk or data centre comes with a network partition")
    );
}

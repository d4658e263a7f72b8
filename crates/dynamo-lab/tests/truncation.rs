//! A run that reaches a limit says so, and no check claims that it is `ok`.

use dynamo_lab::experiment::Experiment;
use dynamo_lab::judge;
use dynamo_lab::picture::picture;
use dynamo_lab::questions::Shows;
use dynamo_lab::study::Sweep;
use dynamo_sim::world::{Limit, MAX_RECORDS};
use dynamo_sim::{Run, Script, Status};

fn busy() -> Script {
    "dynamo 1\nsetup nodes=64 hint-scan-every=1ms\nat 0s c1 put k v\nuntil 60s".parse().unwrap()
}

#[test]
fn no_check_is_ok_after_the_event_limit() {
    let verdict = judge(&busy());
    assert_eq!(verdict.truncation.map(|it| it.limit), Some(Limit::Events(MAX_RECORDS)));
    assert!(verdict.findings.iter().all(|it| matches!(it.status, Status::NotYetDue(_))));
}

#[test]
fn a_chart_announces_truncated_runs() {
    let mut study = Sweep::new(Experiment::new(&busy(), &[]).unwrap());
    study.step(u32::MAX, 1);
    let warning = picture(Shows::Lost, study.results(), &[]).failed.unwrap();
    assert!(warning.contains("1 incomplete"), "{warning}");
}

#[test]
fn dropped_puts_make_a_run_incomplete() {
    let limit = |length: &str| {
        let load = format!("workload clients=1 rate=50 reads=0 keys=1 length={length}");
        let text = format!("dynamo 1\nsetup nodes=1 n=1 versions=lww\nat 0s {load}");
        Run::new(text.parse().unwrap()).truncation().map(|it| it.limit)
    };
    assert_eq!((limit("1s"), limit("45s")), (None, Some(Limit::Puts)));
}

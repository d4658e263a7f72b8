//! The public items of `dynamo-lab` 0.2.0, listed from its rustdoc output.

names! {
    dynamo_lab: Axis Cell CellResult CounterexampleSearch Coverage Example Experiment Failure Found
        Goal GoalEvent Histogram Measure Point QUESTIONS Question Sample SearchStatus Shows Verdict
        failure failure_with judge judge_until_violation judge_until_violation_with judge_with
        measure shrink small_with violates_with;
    dynamo_lab::cluster: cluster;
    dynamo_lab::coverage: Coverage names;
    dynamo_lab::experiment: Axis Cell Experiment MAX_CELLS name names;
    dynamo_lab::failure: Failure failure failure_with small_with;
    dynamo_lab::goal: Goal GoalEvent;
    dynamo_lab::histogram: Example Histogram Point share_range;
    dynamo_lab::judge: Verdict judge judge_until_violation judge_until_violation_with judge_with
        violates_with;
    dynamo_lab::measure: Measure Meter Sample measure;
    dynamo_lab::picture: Picture Place percent picture time;
    dynamo_lab::questions: Published QUESTIONS Question Shows question;
    dynamo_lab::result: CellResult merge none_played;
    dynamo_lab::search: CounterexampleSearch Found SearchStatus;
    dynamo_lab::shrink: label shrink;
    dynamo_lab::study: Study;
}

methods! {
    dynamo_lab::Coverage: see add counts missed;
    dynamo_lab::Experiment: new;
    dynamo_lab::Failure: explain;
    dynamo_lab::Goal: ALL name usual_troubles is_void_in;
    dynamo_lab::Histogram: count add total parts near points percentile percentile_range;
    dynamo_lab::Verdict: violation;
    dynamo_lab::Question: title about;
    dynamo_lab::CellResult: new play of_run runs of failed stale_after script add;
    dynamo_lab::CounterexampleSearch: new tried status stop step;
    dynamo_lab::measure::Meter: new limit finish;
    dynamo_lab::study::Study: new results seeds step;
}

fields! {
    dynamo_lab::Axis: [name values];
    dynamo_lab::Cell: [values script];
    dynamo_lab::Experiment: [cells left_out];
    dynamo_lab::Failure: [check small];
    dynamo_lab::GoalEvent: [id moment key request];
    dynamo_lab::Example: [seed event];
    dynamo_lab::Point: [value example];
    dynamo_lab::Verdict: [findings records coverage];
    dynamo_lab::Sample: [measure value event];
    dynamo_lab::Question: [name run axes shows seeds published];
    dynamo_lab::CellResult: [cell run seeds measures];
    dynamo_lab::Found: [script event];
    dynamo_lab::picture::Place: [cell example];
    dynamo_lab::picture::Picture: [chart places failed];
    dynamo_lab::questions::Published: [cell get put fresh];
}

variants! {
    dynamo_lab::Goal: StaleRead ThreeSiblings LostWrite LostHint ResurrectedValue;
    dynamo_lab::Measure: Get GetFailed Put PutFailed Read StaleRead Lost Spread Hint News Balance;
    dynamo_lab::Shows: Staleness UpTo{0} Percentiles{0} Failed{0} Lost Balance;
    dynamo_lab::SearchStatus: Searching Shrinking Ended{0};
}

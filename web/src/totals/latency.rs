//! The latency of reads and of writes, beside the failures that it leaves out.

use dynamo_check::audit::health::ClientOutcome;
use dynamo_lab::health::{Interval, Timeline};
use dynamo_lab::picture::time;
use yew::prelude::*;

/// One run has a row for each kind of request. Two runs have a table for each kind, so that the
/// figures to compare are above each other.
pub(super) fn tables(runs: &[(String, Timeline)]) -> Html {
    let tables = match runs {
        [(first_name, first), (second_name, second)] => html! {
            <>
                { table("Reads", [(first_name, &first.gets), (second_name, &second.gets)], true) }
                { table("Writes", [(first_name, &first.puts), (second_name, &second.puts)], true) }
            </>
        },
        [(_, run)] => table("Latency", [("Reads", &run.gets), ("Writes", &run.puts)], false),
        _ => Html::default(),
    };
    html! {
        <div class="totals-latency">
            { tables }
            <p class="hint">{ "Latency leaves out failed requests." }</p>
        </div>
    }
}

/// With `is_comparison`, the rows are two runs.
fn table(title: &'static str, rows: [(&str, &Interval); 2], is_comparison: bool) -> Html {
    let compared: &[_] = if is_comparison { &rows } else { &[] };
    let row = |(name, requests): (&str, &Interval)| {
        let has_failures = requests.counts[ClientOutcome::Failed as usize] > 0;
        html! {
            <tr>
                <th scope="row">{ name }</th>
                { percentile(requests, 500, compared) }
                { percentile(requests, 990, compared) }
                if has_failures {
                    <td class="is-failed">{ requests.failed_share() }</td>
                } else {
                    <td>{ "none" }</td>
                }
            </tr>
        }
    };
    let columns = [title, "median", "p99", "failed"];
    html! {
        <table class="table" aria-label={title}>
            <thead><tr>{ for columns.map(|it| html! { <th scope="col">{ it }</th> }) }</tr></thead>
            <tbody>{ for rows.map(row) }</tbody>
        </table>
    }
}

/// With too few samples for a percentile, the slowest request stands in. It then does so in all
/// `compared` rows, because a maximum would look worse beside a percentile.
fn percentile(requests: &Interval, thousandths: u64, compared: &[(&str, &Interval)]) -> Html {
    let has_too_few = |it: &Interval| it.slowest.is_some() && it.percentile(thousandths).is_none();
    let needs_slowest = compared.iter().any(|(_, other)| has_too_few(other));
    match (requests.percentile(thousandths), requests.slowest) {
        (Some(micros), _) if !needs_slowest => html! { <td>{ time(micros as f64) }</td> },
        (_, Some((slowest, _))) => html! {
            <td title="Too few requests for this percentile">
                { time(slowest.as_micros() as f64) }{ " " }<small>{ "slowest" }</small>
            </td>
        },
        (_, None) => html! { <td>{ "–" }</td> },
    }
}

#[cfg(test)]
mod tests {
    use dynamo_core::Duration;
    use dynamo_sim::{Run, Time};

    use super::*;

    /// One second of reads.
    fn reads(rate: u32) -> Timeline {
        let script = format!("dynamo 1\nat 0s workload rate={rate} reads=1 length=1s\nuntil 2s\n");
        let run = Run::new(script.parse().expect("a script"));
        Timeline::of(&run, Time(2_000_000), Duration::seconds(1))
    }

    fn labels(html: Html) -> usize {
        format!("{html:?}").matches("slowest").count()
    }

    #[test]
    fn the_slowest_request_stands_in_for_a_percentile_with_too_few_samples() {
        let timeline = reads(50);
        assert_eq!(labels(percentile(&timeline.gets, 500, &[])), 0);
        assert_eq!(labels(percentile(&timeline.gets, 990, &[])), 1);
        assert_eq!(labels(percentile(&timeline.puts, 990, &[])), 0, "there is no put");
    }

    #[test]
    fn two_runs_show_the_same_statistic_in_a_column() {
        let many = ("many".to_string(), reads(700));
        let few = ("few".to_string(), reads(50));
        assert_eq!(labels(tables(&[many.clone(), many.clone()])), 0);
        assert_eq!(labels(tables(&[many.clone(), few.clone()])), 2);
        assert_eq!(labels(tables(&[few, many])), 2);
    }
}

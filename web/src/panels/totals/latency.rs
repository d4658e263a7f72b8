//! The latency of reads and of writes, beside the failures that it leaves out.

use dynamo_check::audit::health::ClientOutcome;
use dynamo_lab::health::{Interval, Timeline};
use dynamo_lab::picture::time;

use crate::kit::prelude::*;

/// One run has a row for each kind of request. Two runs have a table for each kind, so that the
/// figures to compare are above each other.
pub(super) fn tables(runs: &[(String, Timeline)]) -> Html {
    let tables = match runs {
        [(first_name, first), (second_name, second)] => html! {
            <>
                { table("Reads", [(first_name, &first.gets), (second_name, &second.gets)]) }
                { table("Writes", [(first_name, &first.puts), (second_name, &second.puts)]) }
            </>
        },
        [(_, run)] => table("Latency", [("Reads", &run.gets), ("Writes", &run.puts)]),
        _ => Html::default(),
    };
    html! {
        <div class="totals-latency">
            { tables }
            <p class="hint">{ "Latency leaves out failed requests." }</p>
        </div>
    }
}

fn table(title: &'static str, rows: [(&str, &Interval); 2]) -> Html {
    let row = |(name, requests): (&str, &Interval)| {
        let has_failures = requests.counts[ClientOutcome::Failed as usize] > 0;
        html! {
            <tr>
                <th scope="row">{ name }</th>
                { percentile(requests, 500) }
                { percentile(requests, 990) }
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

/// With too few samples for a percentile, the slowest request stands in.
fn percentile(requests: &Interval, thousandths: u64) -> Html {
    match (requests.percentile(thousandths), requests.slowest) {
        (Some(micros), _) => html! { <td>{ time(micros as f64) }</td> },
        (None, Some((slowest, _))) => html! {
            <td title="Too few requests for this percentile">
                { time(slowest.as_micros() as f64) }{ " " }<small>{ "slowest" }</small>
            </td>
        },
        (None, None) => html! { <td>{ "–" }</td> },
    }
}

#[cfg(test)]
mod tests {
    use dynamo_core::Duration;
    use dynamo_sim::{Run, Time};

    use super::*;

    #[test]
    fn the_slowest_request_stands_in_for_a_percentile_with_too_few_samples() {
        let script = "dynamo 1\nat 0s workload rate=50 reads=1 length=1s\nuntil 2s\n";
        let run = Run::new(script.parse().expect("a script"));
        let timeline = Timeline::of(&run, Time(2_000_000), Duration::seconds(1));
        let is_labelled = |cell: Html| format!("{cell:?}").contains("slowest");
        assert!(!is_labelled(percentile(&timeline.gets, 500)));
        assert!(is_labelled(percentile(&timeline.gets, 990)));
        assert!(!is_labelled(percentile(&timeline.puts, 990)), "there is no put");
    }
}

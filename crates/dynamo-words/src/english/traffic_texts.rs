//! Live traffic, its health chart and its totals.

texts! {
    /// The Traffic switch, and the cards while a workload runs.
    #[doc(hidden)]
    mod traffic;

    NAME = "Traffic";
    ABOUT = "Steady gets and puts";
    CHANGE = "Change the traffic";
    rate(rate, keys) = "{rate} requests/s, {keys}";
    starts(clients, rate, keys) = "Traffic starts: {clients}, about {rate} requests per second on {keys}.";
    STOPS = "Traffic stops.";
    OFF_ALONE = "either `workload off` or fields such as rate=20, not both";
}

texts! {
    /// The health chart and its totals.
    #[doc(hidden)]
    mod health;

    NAME = "Health";
    of(title) = "Health: {title}";
    REQUESTS = "Requests/s";
    per_second(rate) = "{rate}/s";
    OK = "ok";
    STALE = "stale";
    FAILED = "failed";
    stale_share(share) = "stale ({share} of reads)";
    failed_share(share) = "failed ({share})";
    LATENCY = "Latency";
    MEDIAN = "median";
    SLOWEST = "slowest";
    CONVERGENCE = "Convergence";
    STALE_REPLICAS = "stale replicas";
    HINTS = "hints";
    down(node) = "{node} down";
    PARTITION = "partition";
    LINKS = "link fault";
    paused(node) = "{node} paused";
    slow(node) = "{node} slow";
    full(node) = "{node} disk full";
    band(what, from, until) = "{what} from {from} to {until}";
    band_since(what, from) = "{what} since {from}";
    band_at(what, time) = "{what} at {time}";

    TOTALS = "Totals";
    totals(time) = "What clients saw, from 0 to {time}";
    faint(run) = "faint: {run}";
    scale(most) = "0 to {most}";
    NONE = "none";
    share(share, count) = "{share} ({count})";
    why(value, what, time) = "{value} {what} from {time}: why?";
    TOTAL_REQUESTS = "Requests";
    FAILED_REQUESTS = "Failed requests";
    STALE_READS = "Stale reads";
    LOST_WRITES = "Lost writes";
    MEDIAN_LATENCY = "Median latency";
    percentile(name) = "{name} latency";
    TOO_FEW = "too few";
    summary(requests, failed, stale, lost) =
        "Of {requests} requests, {failed} failed. {stale} of reads were stale. Lost writes: {lost}.";
    named(run, summary) = "With {run}: {summary}";
    SELECT = "Select a spike in the chart to open one of its requests with \"Why?\".";
    FROM = "From";
    FAULTS = "Faults and changes";
    SVG = "Save SVG";
    CSV = "Save CSV";

    SAME_RUN_WITH = "Same run with…";
    NO_COMPARISON = "nothing changed";
    THIS_RUN = "this run";
    STRICT = "strict quorum";
    SLOPPY = "sloppy quorum";
    quorum(r, w) = "R = {r}, W = {w}";
    NO_HANDOFF = "no hinted handoff";
    HANDOFF = "hinted handoff";
    LWW = "last write wins";
    SIBLINGS = "siblings";
    impossible(change, why) = "This run is not possible with {change}: {why}";
    shows_other(run) = "The ring shows the run with {run} until you close the explanation.";
    NO_REQUESTS = "the script has no requests; add a line such as `at 0s workload rate=50 length=30s`";
}

//! Why a run or a check has no verdict.

texts! {
    /// A run reached a limit of the simulator.
    mod truncation;
    events(at, horizon, most) = "The run stopped at {at} of {horizon}: it reached the limit of {most} events. Use fewer nodes, longer intervals or an earlier `until`.";
    bytes(at, horizon, most) = "The run stopped at {at} of {horizon}: its trace reached the limit of {most} MB. Use fewer nodes, smaller values or an earlier `until`.";
    time(at, horizon) = "The run stopped at {at} of {horizon}: simulated time is limited to one hour. Set `until` or give the commands earlier.";
    puts(at, most) = "The run is incomplete from {at} on: a key reached the limit of {most} puts, and further puts were dropped. Use more keys or fewer puts.";
    checked_until(at) = "no violation up to {at}, where the run reached a limit";
    runs(count, all, seed, at) = "These results include {count} incomplete runs of {all}, which reached the limit on events, simulated time or puts per key (seed {seed} at about {at}).";
}

texts! {
    /// The reason for the status of a check.
    mod reason;
    STRANDED = "the write survives only on nodes that are no longer members";
    REPAIRING = "anti-entropy has not repaired every key yet";
    CHANGE_LOST = "the change was lost in a crash or wipe before it spread; issue it again";
    only_known_to(node) = "only {node} knows of the change, and it is down or can reach no seed";
}

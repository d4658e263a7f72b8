//! Why quorums did not overlap, and what to change.

texts! {
    /// A read did not return a write. Each `why` is `BUG`, or one of the causes after "because".
    #[doc(hidden)]
    mod missed;
    write(get, put, key, why) = "{get} missed the acknowledged write {put} of {key} {why}";
    own_write(get, put, key, why) = "{get} missed its client's own write {put} of {key} {why}";
    earlier_read(get, put, key, why) = "{get} missed the write {put} of {key}, which its client had read before, {why}";
    unguaranteed(count) = {
        1 => "skipped 1 stale read that R + W > N does not cover: ",
        _ => "skipped {count} stale reads that R + W > N does not cover, for example: ",
    };
    incomplete(count) = {
        1 => "skipped 1 request that failed or timed out",
        _ => "skipped {count} requests that failed or timed out",
    };

    small_quorums(r, w, n) = ["R + W = {r} + {w} does not exceed N = {n}", "raise R or W"];
    SLOPPY = ["sloppy quorums count fallbacks and need not overlap", "use mode=strict"];
    small_local_quorums(r, w, replicas, zone) = ["R + W = {r} + {w} does not exceed the {replicas} replicas in {zone}", "raise R or W, or lower N"];
    other_zones(read, written) = ["it used a local quorum in {read} and the write one in {written}", "stay in one zone, or use mode=strict with R + W > N"];
    ONE_LOCAL = ["a local quorum overlaps only local quorums of the same zone", "stay in one zone, or use mode=strict with R + W > N"];
    FORMER_MEMBER = ["a former member or a node with an outdated ring took part in the read", "stop nodes that have left or were removed"];
    DISK_FAULT = ["a disk fault destroyed a replica of the write", "run `repair` after a disk fault, or raise W"];
    fence(node) = ["the former member {node} discarded it when it learned that it was fenced", "stop a node before you remove it"];
    REMOVAL = ["a removal or a lower N gave up replicas of the write", "run `repair` before such a change, or use `leave`"];
    UNACKNOWLEDGED = ["that write had not reached a quorum and reads do not wait for read repair", "use mode=strict with R = N"];
    DETECTOR = ["the failure detector suspected healthy primaries on purpose", "use detector=timeouts"];
    BUG = "although their quorums must overlap";
}

texts! {
    /// Local quorums that do not fit the replicas of a zone.
    #[doc(hidden)]
    mod local_quorum;
    impossible(when, needed, zone, replicas) = "{when}, a local quorum needs {needed} replicas, but some keys have {replicas} in {zone}, so their requests fail there although all nodes are up. Add nodes to {zone}, raise N, lower R and W, or use another mode.";
    disjoint(when, r, w, zone, replicas) = "{when}, some keys have {replicas} replicas in {zone}, so local quorums of R = {r} and W = {w} need not overlap and a read can miss a write from the same zone. Raise R or W, or lower N.";
    AT_START = "In this setup";
    after(command, time) = "After `{command}` at {time}";
    failed(request, key, needed, zone, replicas) = ["{request} failed because its local quorum needs {needed} replicas of {key}, but {zone} has {replicas}", "add nodes to {zone}, raise N, lower R and W, or use another mode"];
}

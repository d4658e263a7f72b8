//! The result of a request, and whether it was right.

texts! {
    /// The result of a request, and whether it was right.
    #[doc(hidden)]
    mod result_card;

    STALE_READ = "Stale read";
    MISSED_OWN_WRITE = "Read-your-writes violation";
    MISSED_SIBLING = "Incomplete read";
    RESURRECTED = "Resurrected value";
    LOST_WRITE = "Write lost";
    lost(write, time) = "{write} was acknowledged, but since {time} no node has it.";
    loss_of(put) = "loss of {put}";
    more_lost(count) = { 1 => "1 more write was lost.", _ => "{count} more writes were lost." };

    concurrent_with(versions, reason) = "Concurrent with {versions}: {reason}.";
    blind_write(client) = "{client} wrote blind, without a context";
    partitioned(client) = "{client} had not read the write across the partition";
    OVERLAPPING = "neither context had the other’s write";
    earlier(client, time) = "Result of {client}'s request at {time}";
    never_read(client) = "{client} had not read the key";
    missed_by_read(client) = "{client}'s last read had missed it";
    older_context(client) = "{client} wrote with an outdated context";

    short_stale(version) = "stale: missed {version}";
    short_own(version) = "stale: missed {version}";
    short_sibling(version) = "missed {version}";
    short_resurrected(version) = "resurrected {version}";
    SHORT_LOST = "write lost";

    version_lost(version) = "write {version} lost";
    flag_at(time, client, key, flag) = "At {time}, {client}, {key} ({flag}).";
    more_flags(count) = { 1 => "1 more result is flagged.", _ => "{count} more results are flagged." };
}

texts! {
    /// The beginning of an explanation.
    #[doc(hidden)]
    mod root_cause;

    fallback_for(node, primary) = "{node} (fallback for {primary})";
    quorums(version, writers, readers) =
        "{version} was acknowledged by {writers}, but the get used the responses of \
         {readers}.";
    SLOPPY_QUORUM =
        "The quorum is sloppy: fallbacks count toward R and W, so the two quorums need not overlap \
         even though R + W > N.";
    small_quorums(r, w, n) =
        "With R = {r}, W = {w} and N = {n}, R + W ≤ N, so the two quorums need not overlap.";
    LOCAL_QUORUM = "A local quorum does not wait for replicas in other zones.";
    REPLICAS_CHANGED = "The write and the read used different preference lists.";
    disk_lost(node, version) = "A disk fault removed {version} from {node}.";
    handed_off(node, version) =
        "{node} had {version} only as a hint, and deleted it after the handoff.";
    random_loss(rate) = "The network drops messages at random (loss={rate}).";

    grace_expired(delete, grace, value) =
        "{delete} was garbage-collected after gc-grace={grace}, while a copy of \
         {value} still existed.";
    collected(delete, value) =
        "{delete} was garbage-collected, so nothing supersedes an old copy of \
         {value}.";
    forged_context(version) = "A forged context claimed to have seen {version}.";
    last_write_wins(version) =
        "Last write wins keeps only the version with the highest timestamp, so {version} \
         was discarded.";
    plain_clocks(version) =
        "Plain vector clocks cannot tell that two writes through one coordinator are concurrent, \
         so {version} was overwritten.";

    concurrent(version, other, reason) = "{version} is concurrent with {other}: {reason}.";
    sent_to_fallbacks(version, nodes) = "The quorum is sloppy, so {version} was sent to {nodes}.";
    hint_destroyed(node, primary) =
        "The hint was stored only on {node}, so it can no longer be handed off to {primary}.";
    in_flight(version, node) = "The write with {version} is still in flight to {node}.";
    no_hint(node, version) =
        "No fallback stored {version} for {node}, so only read repair or anti-entropy \
         will deliver it.";

    strict_quorum(quorum, needed) =
        "The quorum is strict: {quorum} = {needed} primary replicas must respond, and fallbacks \
         do not count.";
    local_quorum_missed(quorum, needed) =
        "The quorum is local: {quorum} = {needed} primary replicas in the coordinator's zone must \
         respond.";
    primaries_needed(quorum, needed, count) =
        "{quorum} = {needed} nodes must respond, including {count} of the primary replicas.";
    no_handoff(quorum, needed) =
        "{quorum} = {needed} replicas must respond, and hinted handoff is off, so there are no \
         fallbacks.";
    client_timeout(client, timeout) = "{client} waits only {timeout} for a response.";
}

//! The list of tools and the labels of their controls.

texts! {
    /// The list of tools and the labels of their controls.
    #[doc(hidden)]
    mod toolbox;

    STEPPING = "Step and run until";
    BRANCHES = "Branches and comparison";
    SCRIPT = "Script and files";
    SECTIONS = "Sections";
    FAULTS = "Faults";
    AUTOMATIC_SPEED = "Auto";
    faster(factor) = "{factor}×";
    slower(divisor) = "1/{divisor}×";
    link_overrides(from, to, overrides, blocked) = "{from} to {to} has {overrides}.{blocked}";
    link_latency(latency) = "latency {latency}";
    link_loss(rate) = "loss rate {rate}";
    link_duplication(rate) = "duplication rate {rate}";
    CRASH_SELECTED = "crash or restart the selected node";
}

texts! {
    /// The commands of a script, as menus list them.
    #[doc(hidden)]
    mod command_label;

    CRASH = "Crash a node or zone";
    RESTART = "Restart a node or zone";
    CUT = "Partition the network";
    HEAL = "Heal the network";
    SET = "Change a setting";
    LOSE = "Drop a message";
    DELAY = "Delay a message";
    COPY = "Duplicate a message";
    DELIVER = "Deliver a message now";
    WIPE = "Wipe the disk";
    ROT = "Corrupt a stored key";
    MISPLACE = "Lose or misdirect a disk write";
    TEAR = "Crash during a disk write";
    JOIN = "Join the ring";
    LEAVE = "Leave the ring";
    REMOVE = "Remove from the ring";
    REPLACE = "Replace a failed node";
    REPAIR = "Repair all keys";
    STRATEGY = "Change the partitioning strategy";
    REPLICAS = "Change N";
    GOSSIP = "Choose the next gossip peer";
    CLOG = "Hold messages until healed";
    LINK = "Change one link";
    WORKLOAD = "Start a workload";
    PAUSE = "Pause the process";
    RESUME = "Resume the process";
    SLOW = "Slow down a node";
    CLOCK = "Skew a node's clock";
    FILL = "Fill the disk";
    FREE = "Free disk space";
    SNAPSHOT = "Back up the disk";
    RESTORE = "Restore the backup";
    REUSE = "Restart as a clone next time";
    slower(factor) = "Make it {factor}× slower";
    NORMAL_SPEED = "Restore normal speed";
    clock_ahead(seconds) = "Set the clock {seconds} s ahead";
    clock_behind(seconds) = "Set the clock {seconds} s behind";
    CORRECT_CLOCK = "Correct the clock";
}

texts! {
    /// The values of settings, as forms list them.
    #[doc(hidden)]
    mod choice_label;

    ON = "On";
    OFF = "Off";
    SLOPPY = "Sloppy: fallback nodes count";
    STRICT = "Strict: primary replicas only";
    LOCAL = "Local: the coordinator's zone only";
    primaries(count) = {
        1 => "Sloppy, with at least 1 primary replica",
        _ => "Sloppy, with at least {count} primary replicas",
    };
    COUNTS = "Count toward R";
    WAITS = "Do not count toward R";
    MAJORITY = "A majority of them ends the read";
    ANY = "Any primary replica";
    FIRST = "The first primary replica";
    FASTEST = "The fastest in the previous read";
    ASKED = "The node that the client contacted";
    SERVER = "A server node";
    CLIENT = "The client library";
    TIMEOUTS = "Request timeouts";
    PHI = "Phi accrual (heartbeats)";
    CONTRARY = "Faulty: suspects responsive nodes";
    ERRATIC = "Faulty: suspects at random";
    MEMORY = "Memory, durable at once";
    BUFFERED = "Write buffer, flushed later";
    LOG = "Append-only log";
    DOTTED = "Dotted version vectors";
    CLOCKS = "Plain vector clocks";
    LWW = "Last write wins";
}

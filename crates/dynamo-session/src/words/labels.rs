//! Plain labels for the keywords of a script. Controls show the label and keep the keyword as their
//! value.

use dynamo_explain::phrases::sloppy_with_primaries;
use dynamo_lab::picture::{STRATEGY_1, STRATEGY_2, STRATEGY_3};

/// The label of a command.
pub fn command(name: &str) -> &str {
    match name {
        "crash" => "Crash a node or zone",
        "restart" => "Restart a node or zone",
        "cut" => "Partition the network",
        "heal" => "Heal the network",
        "set" => "Change a setting",
        "lose" => "Drop a message",
        "delay" => "Delay a message",
        "copy" => "Duplicate a message",
        "deliver" => "Deliver a message now",
        "wipe" => "Wipe the disk",
        "rot" => "Corrupt a stored key",
        "misplace" => "Lose or misdirect a disk write",
        "tear" => "Crash during a disk write",
        "join" => "Join the ring",
        "leave" => "Leave the ring",
        "remove" => "Remove from the ring",
        "replace" => "Replace a failed node",
        "repair" => "Repair all keys",
        "strategy" => "Change the partitioning strategy",
        "replicas" => "Change N",
        "gossip" => "Choose the next gossip peer",
        "clog" => "Hold messages until healed",
        "link" => "Change one link",
        "workload" => "Start a workload",
        "pause" => "Pause the process",
        "resume" => "Resume the process",
        "slow" => "Slow down a node",
        "clock" => "Skew a node's clock",
        "fill" => "Fill the disk",
        "free" => "Free disk space",
        "snapshot" => "Back up the disk",
        "restore" => "Restore the backup",
        "reuse" => "Restart as a clone next time",
        _ => name,
    }
}

/// The label of a command in a node's menu, where its argument is fixed.
pub(crate) fn menu_item(name: &str, argument: &str) -> String {
    match (name, argument) {
        ("slow", "1") => "Restore normal speed".into(),
        ("slow", factor) => format!("Make it {factor}× slower"),
        ("clock", "+0s") => "Correct the clock".into(),
        ("clock", offset) => {
            let seconds = offset.trim_matches(['+', '-', 's']);
            match offset.starts_with('-') {
                true => format!("Set the clock {seconds} s behind"),
                false => format!("Set the clock {seconds} s ahead"),
            }
        }
        _ => command(name).into(),
    }
}

/// The label of a value in a setting's list.
pub fn choice(value: &str) -> String {
    if let Some(count) = value.strip_prefix("primaries-").and_then(|it| it.parse::<u8>().ok()) {
        return sloppy_with_primaries(count);
    }
    let label = match value {
        "on" => "On",
        "off" => "Off",
        "sloppy" => "Sloppy: fallback nodes count",
        "strict" => "Strict: primary replicas only",
        "local-quorum" => "Local: the coordinator's zone only",
        "counts" => "Count toward R",
        "waits" => "Do not count toward R",
        "majority" => "A majority of them ends the read",
        "any" => "Any primary replica",
        "first" => "The first primary replica",
        "fastest" => "The fastest in the previous read",
        "asked" => "The node that the client contacted",
        "server" => "A server node",
        "client" => "The client library",
        "timeouts" => "Request timeouts",
        "phi" => "Phi accrual (heartbeats)",
        "contrary" => "Faulty: suspects responsive nodes",
        "erratic" => "Faulty: suspects at random",
        "memory" => "Memory, durable at once",
        "buffered" => "Write buffer, flushed later",
        "log" => "Append-only log",
        "dotted" => "Dotted version vectors",
        "clocks" => "Plain vector clocks",
        "lww" => "Last write wins",
        "1" => STRATEGY_1,
        "2" => STRATEGY_2,
        "3" => STRATEGY_3,
        _ => value,
    };
    label.into()
}

#[cfg(test)]
mod tests {
    use dynamo_sim::script::{COMMANDS, SETTINGS};
    use itertools::Itertools;

    #[test]
    fn every_command_and_menu_item_has_its_own_label() {
        assert!(COMMANDS.iter().map(|spec| super::command(spec.name)).all_unique());
        for spec in &COMMANDS {
            let items = spec.menu.iter().map(|it| super::menu_item(spec.name, it)).collect_vec();
            assert!(items.iter().all_unique(), "{items:?}");
            for label in items.iter().map(String::as_str).chain([super::command(spec.name)]) {
                assert!(label.contains(' '), "{} needs a label in words/labels.rs", spec.name);
            }
        }
    }

    #[test]
    fn every_choice_of_a_setting_has_its_own_label() {
        for spec in SETTINGS {
            let values = spec.choices();
            assert!(values.iter().map(|value| super::choice(value)).all_unique(), "{}", spec.name);
            for value in values {
                assert_ne!(super::choice(&value), value, "{} needs a label for it", spec.name);
            }
        }
    }
}

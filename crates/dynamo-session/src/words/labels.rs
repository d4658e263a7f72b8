//! Plain labels for the keywords of a script. Controls show the label and keep the keyword as their
//! value.

use dynamo_words::{choice_label, command_label};

/// The label of a command.
pub fn command(name: &str) -> &str {
    match name {
        "crash" => command_label::CRASH,
        "restart" => command_label::RESTART,
        "cut" => command_label::CUT,
        "heal" => command_label::HEAL,
        "set" => command_label::SET,
        "lose" => command_label::LOSE,
        "delay" => command_label::DELAY,
        "copy" => command_label::COPY,
        "deliver" => command_label::DELIVER,
        "wipe" => command_label::WIPE,
        "rot" => command_label::ROT,
        "misplace" => command_label::MISPLACE,
        "tear" => command_label::TEAR,
        "join" => command_label::JOIN,
        "leave" => command_label::LEAVE,
        "remove" => command_label::REMOVE,
        "replace" => command_label::REPLACE,
        "repair" => command_label::REPAIR,
        "strategy" => command_label::STRATEGY,
        "replicas" => command_label::REPLICAS,
        "gossip" => command_label::GOSSIP,
        "clog" => command_label::CLOG,
        "link" => command_label::LINK,
        "workload" => command_label::WORKLOAD,
        "pause" => command_label::PAUSE,
        "resume" => command_label::RESUME,
        "slow" => command_label::SLOW,
        "clock" => command_label::CLOCK,
        "fill" => command_label::FILL,
        "free" => command_label::FREE,
        "snapshot" => command_label::SNAPSHOT,
        "restore" => command_label::RESTORE,
        "reuse" => command_label::REUSE,
        _ => name,
    }
}

/// The label of a command in a node's menu, where its argument is fixed.
pub fn menu_item(name: &str, argument: &str) -> String {
    match (name, argument) {
        ("slow", "1") => command_label::NORMAL_SPEED.into(),
        ("slow", factor) => command_label::slower(factor),
        ("clock", "+0s") => command_label::CORRECT_CLOCK.into(),
        ("clock", offset) => {
            let seconds = offset.trim_matches(['+', '-', 's']);
            match offset.starts_with('-') {
                true => command_label::clock_behind(seconds),
                false => command_label::clock_ahead(seconds),
            }
        }
        _ => command(name).into(),
    }
}

/// The label of a value in a setting's list.
pub fn choice(value: &str) -> String {
    if let Some(count) = value.strip_prefix("primaries-").and_then(|it| it.parse::<u8>().ok()) {
        return choice_label::primaries(count);
    }
    let label = match value {
        "on" => choice_label::ON,
        "off" => choice_label::OFF,
        "sloppy" => choice_label::SLOPPY,
        "strict" => choice_label::STRICT,
        "local-quorum" => choice_label::LOCAL,
        "counts" => choice_label::COUNTS,
        "waits" => choice_label::WAITS,
        "majority" => choice_label::MAJORITY,
        "any" => choice_label::ANY,
        "first" => choice_label::FIRST,
        "fastest" => choice_label::FASTEST,
        "asked" => choice_label::ASKED,
        "server" => choice_label::SERVER,
        "client" => choice_label::CLIENT,
        "timeouts" => choice_label::TIMEOUTS,
        "phi" => choice_label::PHI,
        "contrary" => choice_label::CONTRARY,
        "erratic" => choice_label::ERRATIC,
        "memory" => choice_label::MEMORY,
        "buffered" => choice_label::BUFFERED,
        "log" => choice_label::LOG,
        "dotted" => choice_label::DOTTED,
        "clocks" => choice_label::CLOCKS,
        "lww" => choice_label::LWW,
        "1" => dynamo_words::settings::STRATEGY_1,
        "2" => dynamo_words::settings::STRATEGY_2,
        "3" => dynamo_words::settings::STRATEGY_3,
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

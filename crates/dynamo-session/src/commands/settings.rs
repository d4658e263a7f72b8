//! The values of the settings form, its search and its help.

use dynamo_core::{Change, Strategy};
use dynamo_sim::script::SettingSpec;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::{Command, Setup, View};

use super::forms::{self, SetupError};
use super::offers::requested_strategy;
use crate::words::labels;

/// The settings that one `strategy` command changes together.
pub const PARTITIONING: [&str; 3] = ["strategy", "tokens", "partitions"];

/// Whether a command changes a setting in a running cluster.
pub fn is_live(spec: &SettingSpec) -> bool {
    spec.is_live() || spec.name == "n" || PARTITIONING.contains(&spec.name)
}

/// The value of every setting at one moment.
#[derive(Clone, PartialEq)]
pub struct Values {
    /// The setup of a new run with these values.
    pub setup: Setup,
    /// Some settings are no part of a setup.
    live: Settings,
}

impl Values {
    /// The values with which a cluster began.
    pub fn initial(setup: &Setup) -> Values {
        Values { setup: setup.clone(), live: Settings::of(setup) }
    }

    /// The values that the commands so far have asked for.
    pub fn current(setup: &Setup, view: &View) -> Values {
        let mut setup = view.settings.over(setup);
        (setup.strategy, setup.tokens, setup.partitions) = match requested_strategy(view) {
            Strategy::RandomRanges { tokens } => (1, tokens, setup.partitions),
            Strategy::RandomOwners { tokens, partitions } => (2, tokens, partitions),
            Strategy::EqualShares { partitions } => (3, setup.tokens, partitions),
        };
        Values { setup, live: Settings::clone(&view.settings) }
    }

    /// A value as it is written in a script.
    pub fn text(&self, name: &str) -> String {
        let set_only = SettingSpec::find(name).filter(|spec| spec.field.is_none());
        match set_only.and_then(|spec| spec.current(&self.live)) {
            Some(setting) => setting.describe().1,
            None => forms::value(&self.setup, name),
        }
    }
}

/// The command for the edits of [`PARTITIONING`], if there are any.
pub fn repartition(
    current: &Setup,
    edits: &[(&'static str, String)],
) -> Result<Option<Command>, SetupError> {
    let (mut setup, mut edited) = (current.clone(), None);
    for (name, text) in edits.iter().filter(|(name, _)| PARTITIONING.contains(name)) {
        if let Some(field) = SettingSpec::find(name).and_then(|spec| spec.field.as_ref()) {
            field.enter(&mut setup, text).map_err(|wrong| (*name, format!("Expected {wrong}.")))?;
            if (field.show)(&setup) != (field.show)(current) {
                edited = Some(*name);
            }
        }
    }
    let Some(name) = edited else { return Ok(None) };
    if setup.placement() == current.placement() {
        return Err((name, format!("Strategy {} does not use this number.", setup.strategy)));
    }
    Ok(Some(Command::Membership { change: Change::Strategy(setup.placement()), via: None }))
}

/// What a setting does. The default of scripts is left out if the cluster began with another value.
pub fn help(spec: &SettingSpec, initial: &str) -> String {
    let help = spec.help();
    if spec.field.is_none() || initial == forms::value(&Setup::default(), spec.name) {
        return help;
    }
    let states_default = |sentence: &str| sentence.to_ascii_lowercase().contains("default:");
    help.split_inclusive(". ").filter(|sentence| !states_default(sentence)).collect()
}

/// What people also call some settings.
const OTHER_NAMES: [(&str, &str); 9] = [
    ("nodes", "number of nodes, cluster size"),
    ("tokens", "number of virtual nodes, vnodes"),
    ("loss", "packet loss, dropped messages"),
    ("exchange-every", "Merkle trees"),
    ("zones", DATA_CENTRES),
    ("client-zones", DATA_CENTRES),
    ("zone-latency", DATA_CENTRES),
    ("zone-delay", DATA_CENTRES),
    ("zone-delays", DATA_CENTRES),
];
const DATA_CENTRES: &str = "data centres, centers, datacentres, datacenters, DCs, racks, regions";

/// Whether each word of a search begins a word of a setting's names, keywords, choices or group.
pub fn matches(spec: &SettingSpec, query: &str) -> bool {
    /// A shorter search, such as “N”, would find most choices and groups.
    const SHORTEST_BROAD: usize = 3;
    fn words(text: &str) -> impl Iterator<Item = &str> {
        text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
    }
    // `loss=0.1` may have been copied from a script.
    let query = query.split('=').next().unwrap_or_default().trim().to_ascii_lowercase();
    let mut known = format!("{} {}", spec.label(), spec.keywords().join(" "));
    if query.len() >= SHORTEST_BROAD {
        for choice in spec.choices() {
            known += &format!(" {choice} {}", labels::choice(&choice));
        }
        known += &format!(" {}", spec.group.title());
    }
    // One letter is N, R or W, but two can be “DC”.
    if query.len() > 1 {
        for (_, others) in OTHER_NAMES.iter().filter(|(name, _)| *name == spec.name) {
            known += &format!(" {others}");
        }
    }
    known.make_ascii_lowercase();
    words(&query).all(|sought| words(&known).any(|word| word.starts_with(sought)))
}

#[cfg(test)]
mod tests {
    use dynamo_sim::script::SETTINGS;
    use dynamo_sim::{Moment, Run, Time};

    use super::*;

    fn found(query: &str) -> Vec<&'static str> {
        SETTINGS.iter().filter(|spec| matches(spec, query)).map(|spec| spec.name).collect()
    }

    fn changed(script: &str) -> Vec<&'static str> {
        let run = Run::new(format!("dynamo 1\n{script}\nuntil 1s\n").parse().expect("a script"));
        let (setup, view) = (&run.script().setup, run.view_at(Moment::at(Time(1_000_000))));
        let (initial, current) = (Values::initial(setup), Values::current(setup, &view));
        let names = SETTINGS.iter().map(|spec| spec.name);
        names.filter(|name| initial.text(name) != current.text(name)).collect()
    }

    #[test]
    fn a_setting_is_found_by_its_label_keywords_and_choices() {
        for spec in SETTINGS {
            assert!(matches(spec, spec.label()) && matches(spec, spec.name), "{}", spec.name);
        }
        assert_eq!(found("Replication"), ["n"]);
        assert_eq!(found("num_tokens=8"), ["tokens"]);
        assert_eq!(found("timeout cli"), ["client-timeout"]);
        assert_eq!(found("lww"), ["versions"]);
        assert_eq!(found("virtual nodes"), ["tokens"]);
        assert_eq!(found("Merkle"), ["exchange-every"]);
        assert_eq!(found("packet loss"), ["loss"]);
        assert_eq!(found("number of nodes")[0], "nodes");
        assert!(found("кворум").is_empty());
        assert_eq!(found(" ").len(), SETTINGS.len());
    }

    #[test]
    fn zones_are_found_by_the_names_that_other_systems_give_them() {
        for query in ["data centre", "Data centers", "datacenter", "dc", "DC", "rack"] {
            let zones = ["zones", "client-zones", "zone-latency", "zone-delay", "zone-delays"];
            assert_eq!(found(query), zones, "{query}");
        }
        assert_eq!(found("dc delay"), ["zone-delay", "zone-delays"]);
    }

    #[test]
    fn only_what_a_command_has_set_differs_from_the_start() {
        for setup in
            ["textbook", "strategy=2 read-repair=off", "nodes=3 positions=\"A: 1 5, B: 9, C: 7\""]
        {
            assert!(changed(&format!("setup {setup}")).is_empty(), "{setup}");
        }
        let script = "setup textbook\nat 0s set w=3\nat 0s set late=1s\nat 0s strategy 1 tokens=8";
        assert_eq!(changed(script), ["w", "tokens", "late"]);
    }

    #[test]
    fn the_help_states_no_default_that_free_play_lacks() {
        let (free, script) =
            (Values::initial(&Setup::textbook()), Values::initial(&Setup::default()));
        for spec in SETTINGS {
            let text = help(spec, &free.text(spec.name));
            match free.text(spec.name) == script.text(spec.name) {
                true => assert_eq!(text, spec.help()),
                false => assert!(!text.is_empty() && !text.contains("efault"), "{text}"),
            }
        }
    }

    #[test]
    fn a_number_that_the_strategy_ignores_is_refused() {
        let edits = [("partitions", "16".to_string()), ("strategy", "2".to_string())];
        let command = repartition(&Setup::textbook(), &edits).expect("valid").expect("a command");
        assert_eq!(command.to_string(), "strategy 2 tokens=1 partitions=16");
        assert!(matches!(repartition(&Setup::textbook(), &edits[..1]), Err(("partitions", _))));
    }
}

//! What every row of the table of settings must satisfy.

use std::collections::BTreeSet;

use dynamo_core::node_setting::{Interval, NodeSetting};
use dynamo_core::{BadConfig, Config, Duration};
use dynamo_lab::experiment::{Axis, Experiment};
use dynamo_sim::script::settings::Settings;
use dynamo_sim::script::{SETTINGS, Setting, SettingSpec};
use dynamo_sim::{Command, ParseError, Script, Setup};
use strum::VariantArray;

/// Setups to try in turn, for values that need another setting.
const CONTEXTS: [&str; 2] = ["", "zones=\"east: n1-n3, west: n4 n5\" n=4"];

/// A script that gives the setting this value: in the setup if it can, else with `set`.
fn script_in(context: &str, spec: &SettingSpec, value: &str) -> Result<Script, ParseError> {
    match &spec.field {
        Some(_) => format!("dynamo 1\nsetup {context} {}=\"{value}\"", spec.name).parse(),
        None => format!("dynamo 1\nsetup {context}\nat 0s set {}={value}", spec.name).parse(),
    }
}

/// The first context that accepts the value, and the script with it.
fn script(spec: &SettingSpec, value: &str) -> (&'static str, Script) {
    let found = CONTEXTS.iter().find_map(|it| Some((*it, script_in(it, spec, value).ok()?)));
    found.unwrap_or_else(|| panic!("{}", script_in("", spec, value).unwrap_err()))
}

/// The value that is in effect after the script's commands.
fn value_in(script: &Script, spec: &SettingSpec) -> String {
    let mut settings = Settings::of(&script.setup);
    script.lines.iter().for_each(|line| settings.apply(&line.command));
    match &spec.field {
        Some(field) => (field.show)(&settings.over(&script.setup)),
        None => spec.current(&settings).expect("accepted by setup or set").describe().1,
    }
}

fn default(spec: &SettingSpec) -> String {
    value_in(&Script::new(Setup::default()), spec)
}

fn values(spec: &SettingSpec) -> Vec<String> {
    [spec.choices(), vec![spec.example.to_string(), default(spec)]].concat()
}

#[test]
fn every_setting_parses_prints_and_round_trips() {
    for spec in SETTINGS {
        assert_ne!(spec.example, default(spec), "{}", spec.name);
        for value in values(spec) {
            let (_, script) = script(spec, &value);
            assert_eq!(value_in(&script, spec), value, "{}", spec.name);
            assert_eq!(script.to_string().parse().as_ref(), Ok(&script), "{}", spec.name);
        }
    }
}

#[test]
fn set_changes_a_live_setting_and_rejects_any_other() {
    for spec in SETTINGS {
        for value in values(spec) {
            let line = format!("set {}={value}", spec.name);
            if !spec.is_live() {
                let error = format!("set {}=1", spec.name).parse::<Command>().unwrap_err();
                let reasons = ["is fixed at setup", "command to change"];
                assert!(reasons.iter().any(|it| error.expected.contains(it)), "{error}");
                continue;
            }
            let (context, _) = script(spec, &value);
            let script: Script =
                format!("dynamo 1\nsetup {context}\nat 1s {line}").parse().unwrap();
            assert_eq!(script.lines[0].command.to_string(), line);
            assert_eq!(value_in(&script, spec), value, "{line}");
            // The core prints a setting without the table.
            if let Command::Set(Setting::NodeSetting(node_setting)) = script.lines[0].command {
                assert_eq!(format!("set {node_setting}"), line);
            }
        }
    }
    let help = dynamo_sim::script::COMMANDS.iter().find(|spec| spec.name == "set").unwrap().args;
    let examples = help.split(", ").map(|example| format!("set {example}").parse::<Command>());
    assert_eq!(examples.flatten().count(), SETTINGS.iter().filter(|it| it.is_live()).count());
}

#[test]
fn bad_input_names_the_setting_and_what_to_enter() {
    for spec in SETTINGS {
        let name = spec.name;
        let mut errors = vec![script_in("", spec, "-1").expect_err(name).to_string()];
        if spec.is_live() {
            errors.push(format!("set {name}=-1").parse::<Command>().expect_err(name).to_string());
        }
        if name != "seed" {
            let axis: Axis = format!("{name}=-1").parse().expect(name);
            errors.push(Experiment::new(&Script::new(Setup::default()), &[axis]).expect_err(name));
        }
        for error in errors {
            assert!(error.contains(&format!("{name}=-1")), "{error}");
            let advice = [" from ", " such as ", " or ", " at least ", "(minimum"];
            assert!(advice.iter().any(|it| error.contains(it)), "{error}");
            let mut choices = spec.choices().into_iter().filter(|it| it != "primaries-1");
            assert!(choices.all(|choice| error.contains(&choice)), "{error}");
        }
    }
}

#[test]
fn every_setting_but_the_seed_can_be_varied() {
    for spec in SETTINGS.iter().filter(|spec| spec.name != "seed") {
        for value in values(spec).iter().filter(|value| !value.is_empty()) {
            let template = format!("dynamo 1\nsetup {}", script(spec, value).0).parse().unwrap();
            let axis: Axis = format!("{}={value}|", spec.name).parse().expect(spec.name);
            let cells = Experiment::new(&template, &[axis]).expect(spec.name).cells;
            let played: Vec<_> = cells.iter().map(|cell| value_in(&cell.script, spec)).collect();
            assert_eq!(played, [value.as_str()], "{}", spec.name);
        }
    }
}

/// `tests/browser/free-play/settings.test.mjs` finds each of them in the page's forms.
#[test]
fn every_setting_has_its_own_label_and_help_with_the_true_default() {
    let (mut names, mut labels) = (BTreeSet::new(), BTreeSet::new());
    for spec in SETTINGS {
        let (name, help, default) = (spec.name, spec.help(), default(spec));
        assert!(names.insert(name), "{name} is declared twice");
        assert!(!spec.label().is_empty() && labels.insert(spec.label()), "the label of {name}");
        assert!(help.contains("aper") || help.contains("efault"), "{name}: {help}");
        if let Some((_, stated)) = help.rsplit_once("efault: ") {
            assert!(stated.starts_with(&default), "{name}={default}: {help}");
        }
        assert!(spec.choices().is_empty() || spec.choices().contains(&default), "{name}");
    }
}

#[test]
fn an_invalid_config_is_detected_and_makes_the_setup_invalid() {
    let contradiction = |config| Setup { config, ..Setup::default() }.contradiction();
    let zero = Interval::VARIANTS
        .iter()
        .copied()
        .map(|interval| NodeSetting::Interval(interval, Duration::ZERO));
    let others =
        [NodeSetting::ExchangeEvery(Some(Duration::ZERO)), NodeSetting::BackgroundSlices(0)];
    for node_setting in zero.into_iter().chain(others) {
        let mut config = Config::default();
        config.turn(node_setting);
        let name = Setting::NodeSetting(node_setting).describe().0.name;
        assert_eq!(config.validate().expect_err(name).field(), name.replace('-', "_"));
        assert_eq!(contradiction(config), Some((name, "greater than zero".into())));
    }
    let default = Config::default;
    for (config, error) in [
        (Config { replicas: 0, ..default() }, BadConfig::ZeroCount("replicas")),
        (Config { hint_batch: 0, ..default() }, BadConfig::ZeroCount("hint_batch")),
        (Config { clock_pairs: 0, ..default() }, BadConfig::ZeroCount("clock_pairs")),
        (Config { deadline: Duration::ZERO, ..default() }, BadConfig::ZeroDuration("deadline")),
    ] {
        assert_eq!(config.validate(), Err(error));
        assert!(contradiction(config).is_some(), "{error}");
    }
    let valid = Config { exchange_every: None, stragglers: Duration::ZERO, ..default() };
    assert_eq!(contradiction(valid), None);
}

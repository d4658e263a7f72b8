//! The help about scripts. The lists come from the tables that the parser uses.

use std::path::Path;

use clap::error::{ContextKind, ContextValue};
use dynamo_explain::phrases::command_help;
use dynamo_sim::Setup;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::script::{
    COMMANDS, FIELDS, REQUEST_EXAMPLES, SETTINGS, SettingGroup, SettingSpec, standard_term,
};
use strum::VariantArray;

pub const OVERVIEW: &str = r#"A script has one command per line. Save this as basket.txt, then `dynamo explain basket.txt`:

    setup textbook
    crash n3
    put basket milk
    restart n3
    get basket

`setup textbook` is the cluster of the page's free play, with the nodes n1 to n5. The client is c1,
and commands run 3s apart, unless you say otherwise:

    setup textbook nodes=6 r=2 sloppy=off  # one line, above all commands
    partition n1 n2 from n3 n4 n5 n6
    c2 put basket "milk and eggs" via n1   # client c2 sends it to n1
    wait 20ms                              # the gap before the next command
    c3 get basket r=1
    heal
    c2 delete basket                       # needs an earlier get or put by c2
    at 20s join n7                         # at a fixed time
    decommission n4
    slow n2 10                             # ten times slower
    set w=1 loss=1% latency=3ms            # from now on
    workload rate=100 length=5s            # random requests, while the next lines run
    until 60s                              # default: 10s after the last command
    expect durability                      # last line: a check that `dynamo check` lists

`dynamo commands` and `dynamo settings` list the rest.

With `expect`, every command must run; `expect rejected=2` permits two that are rejected or never run.

Exit codes: 0 if no check is violated, 1 if one is or an `expect` line is not met, 2 if the arguments
or the script are invalid or a command names a node or zone that does not exist, 3 if a run was
truncated by a limit of the simulator."#;

pub const STORY: &str = "\
A line has the time, the name of a step and what happens. A, B, C are the versions of a key, as on
the page. ! marks a failed request, a wrong result, a lost write or a rejected command.
`dynamo run` prints every message, and `dynamo check` explains each check.";

pub const LEGEND: &str = "\
A row of the transcript has the time in milliseconds, who acts, the event and a note:

  >         a command of the script
  c1        a client starts a request
  c1 =      the client has its result; | separates siblings
  n1 -> n2  a message
  n1  !     a protocol event: something that the node decides or notices
  n1  =     the node's disk changes
  n1  x     the node crashes
  n1  +     the node starts
  n1:2      a version: the second write of this key that n1 coordinated
  n1'2:1    a version from n1's second identity, as after a restart
  n1:2†     a tombstone: the version that a delete writes
  {...}     the versions that are stored or sent
  [...]     a context or a vector clock";

pub const POINTER: &str = "`dynamo commands` and `dynamo settings` list what a script can contain.";

/// In the order of [`REQUEST_EXAMPLES`].
const REQUESTS: [&str; 3] = [
    "Writes a value. The client, `via` and `w` are optional; `context none` writes blindly.",
    "Reads a key. The client's next put replaces the versions that it returns.",
    "Deletes the versions that this client has read or written.",
];

const OTHER_LINES: [(&str, &str); 9] = [
    ("isolate n3", "Partitions these nodes from all others. Clients reach both sides."),
    (
        "crash all",
        "Crashes every node that the lines above leave up. `restart all` is its opposite.",
    ),
    (
        "setup textbook",
        "Selects the cluster of the page's free play. Settings on this line override it.",
    ),
    ("setup nodes=5 n=3 r=2 w=2", "Configures the cluster; see `dynamo settings`."),
    ("at 2s crash n3", "Runs a command at this time, instead of 3s after the one above."),
    ("wait 20ms", "Sets the gap before the next command."),
    ("when hint-stored restart n3", "Runs a command at the first such protocol event."),
    ("until 30s", "Ends the run. The default is 10s after the last command."),
    ("expect durability", "Requires the result `ok` from a check that `dynamo check` lists."),
];

/// Adds a tip to the error for a file in place of a subcommand.
pub fn with_tip(mut error: clap::Error) -> clap::Error {
    if let Some(ContextValue::String(word)) = error.get(ContextKind::InvalidSubcommand)
        && (word == "-" || word.contains(['.', '/']) || Path::new(word).is_file())
    {
        let tip = format!("to run a script, name a subcommand first: `dynamo explain {word}`");
        error.remove(ContextKind::SuggestedSubcommand);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
    error
}

pub fn commands() -> String {
    let requests = REQUEST_EXAMPLES.into_iter().zip(REQUESTS);
    let cluster = COMMANDS.iter().map(|spec| (spec.example(), command_help(spec.help)));
    let all = requests.chain(cluster).chain(OTHER_LINES);
    all.map(|(example, help)| entry(example, help)).collect()
}

pub fn settings() -> String {
    let mut text = String::from(
        "Each setting is shown with its default. Write it in the `setup` line, as in `setup r=1`,\n\
         or change it during the run, as in `set r=1`.\n",
    );
    text += &format!("\n{}", entry("`setup textbook` has other defaults:", &textbook()));
    for group in SettingGroup::VARIANTS {
        text += &format!("\n# {}\n\n", group.title());
        text.extend(SETTINGS.iter().filter(|spec| spec.group == *group).map(setting));
    }
    text
}

/// The settings in which `setup textbook` differs.
fn textbook() -> String {
    let (textbook, default) = (Setup::textbook(), Setup::default());
    let changed = FIELDS.iter().filter(|field| (field.show)(&textbook) != (field.show)(&default));
    changed
        .map(|field| format!("{}={} ", standard_term(field.name), (field.show)(&textbook)))
        .collect()
}

fn setting(spec: &SettingSpec) -> String {
    let setup = Setup::default();
    let (default, place) = match (&spec.field, spec.current(&Settings::of(&setup))) {
        (Some(field), None) => ((field.show)(&setup), "setup"),
        (Some(field), Some(_)) => ((field.show)(&setup), "setup or set"),
        (None, current) => (current.map(|setting| setting.describe().1).unwrap_or_default(), "set"),
    };
    let field = |value: &str| {
        let quote = if value.is_empty() || value.contains(' ') { "\"" } else { "" };
        format!("{}={quote}{value}{quote}", standard_term(spec.name))
    };
    let values = match &spec.choices()[..] {
        [] => format!("Try {}.", field(spec.example)),
        choices => format!("Values: {}.", choices.join(", ")),
    };
    entry(&format!("{}  ({place})", field(&default)), &format!("{} {values}", spec.help()))
}

/// A heading above an indented text that fits into 80 columns.
fn entry(heading: &str, help: &str) -> String {
    const WIDTH: usize = 77;
    let (mut text, mut column) = (heading.to_string(), WIDTH);
    for word in help.split_whitespace() {
        let length = word.chars().count() + 1;
        if column + length > WIDTH {
            text += "\n   ";
            column = 0;
        }
        text.extend([" ", word]);
        column += length;
    }
    text + "\n"
}

//! The runs whose statements are judged: known cases, and the scripts of `dynamo sweep` with what
//! its generator lacks.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use dynamo_core::{Duration, NodeId};
use dynamo_sim::hold::{HOLD, reference};
use dynamo_sim::script::{COMMANDS, MessageFault, SETTINGS, Setting, Trigger};
use dynamo_sim::{Command, Moment, Run, Script, Time, TraceEvent, swarm};
use dynamo_testkit::parse;

use super::{Dice, key};

/// How many requests a script keeps if the page is drawn for it.
const MOST_DRAWN: usize = 10;

/// The clients that put other keys, for All keys.
const BYSTANDERS: [u16; 2] = [60, 61];

/// Runs in which the page once stated something false.
const CASES: [(&str, &str); 17] = [
    (
        "clients write on both sides of a partition",
        "nodes=5 positions=even; at 0s c1 put basket milk; at 100ms c2 get basket; \
         at 200ms partition c1 n1 n2 from c2 n3 n4 n5; at 300ms c1 put basket tea; \
         at 600ms c2 get basket; at 900ms c2 put basket jam",
    ),
    (
        "two nodes coordinate one put",
        "nodes=5 seed=54 positions=even gossip-every=200ms; at 500ms crash n1; at 500ms remove n1; \
         at 900ms c2.3 put basket v3; at 900ms delay taken c2.3 n4 n5 by 3600s; \
         at 903ms cut c1 n1 n2 from c2 n3 n4 n5",
    ),
    (
        "a put without a context follows one that has two dots",
        "nodes=4 n=1 r=1 w=1 seed=1053 latency=constant-28.8ms; \
         at 38ms c2.1 put basket a mode=strict via n3; at 63ms c1.1 put basket b via n3; \
         at 363ms c2.2 put basket c via n3 context of c1.1; at 2s c3.1 put basket d via n1",
    ),
    (
        "a forwarded put has one acknowledgement",
        "nodes=5 mode=strict positions=even; at 2ms crash n2; at 3ms crash n3; \
         at 4ms c1 put basket milk via n5",
    ),
    (
        "a read goes back",
        "nodes=5 r=1 w=3 mode=strict positions=even anti-entropy=off; at 0s c1 put basket old; \
         at 100ms crash n2; at 100ms crash n3; at 200ms c1 put basket new via n1; \
         at 400ms c1 get basket via n1; at 500ms crash n1; at 500ms restart n2; \
         at 600ms c1 get basket via n2; at 800ms c2 get basket via n2",
    ),
    (
        "a put fails after a confirmed one",
        "nodes=5 positions=even; at 1ms c1 put basket a; at 45ms crash n2; at 45ms crash n3; \
         at 45ms crash n4; at 45ms crash n5; at 65ms c1 put basket b via n1",
    ),
    (
        "the response of a met quorum is dropped",
        "nodes=5 positions=even; at 0s drop put-reply c1.1 n1 c1; at 0s c1 put basket milk via n5",
    ),
    (
        "replicas acknowledge a write and keep another",
        "nodes=5 positions=even versions=lww; at 6s c1 put basket milk; at 7s clock n1 -5s; \
         at 8s c1 put basket tea via n1",
    ),
    (
        "a handoff follows the put",
        "nodes=5 positions=even; at 0s c1 put basket milk; at 1s crash n2; \
         at 2s c1 put basket tea; at 3s restart n2",
    ),
    (
        "a client has read and found nothing",
        "nodes=5 positions=even; at 0s c1 put basket milk; at 1s crash n1; at 1s crash n2; \
         at 1s crash n3; at 2s c1 get basket; at 3s c1 put basket tea",
    ),
    (
        "a key is only on a removed node",
        "nodes=5 n=1 r=1 w=1 positions=even; at 0s c1 put basket milk; at 1s crash n1; \
         at 2s remove n1; at 6s restart n1",
    ),
    (
        "a later timestamp is not descent",
        "nodes=3 versions=lww; at 0s clock n1 +5s; at 100ms c1 put basket first via n1; \
         at 200ms c2 get basket via n2; at 300ms c2 put basket second via n2",
    ),
    (
        "a write is only in a message",
        "nodes=3 w=1 n=2 positions=even hinted-handoff=off; at 0s delay write c1.1 n1 n2 by 3s; \
         at 0s c1 put basket milk via n1; at 1s wipe n1; at 2s crash n3",
    ),
    (
        "every copy is wiped",
        "nodes=3; at 0s c1 put basket milk; at 1s wipe n1; at 2s wipe n2; at 3s wipe n3",
    ),
    (
        "a handoff overlaps requests",
        "nodes=4 w=1 seed=37 positions=even gossip-every=200ms; at 0s c4.1 put k1 x; \
         at 1ms c5.1 put k2 y; at 100ms crash n1; at 500ms c2.2 put basket v2; \
         at 2s c2.3 get basket; at 2.8s pause n2; at 4.3s restart n1; \
         at 4.7s c1.7 put basket v7; at 4.703s c2.8 get basket; at 4.706s c2.9 put basket v9",
    ),
    (
        "a write of another key is released",
        "nodes=5 positions=even; at 0s delay write c60.1 n1 n4 by 3600s; at 0s c60 put k1 x via n1; \
         at 0s c1 put basket milk; at 2s deliver write c60.1 n1 n4",
    ),
    (
        "a handoff ends while another is in flight",
        "nodes=4 w=3 seed=61230007 tokens=1 weights=\"n1: 3\" latency=constant-31.2ms loss=0.02 \
         copies=0.25 exchange-every=never; at 2.749ms c2.1 put basket v1 context none; \
         at 2.063905s+2 c2.2 put basket v4 context none mode=primaries-1; at 2.287997s c3.3 get basket; \
         at 2.288886s c1.2 put basket v6; at 2.288886s fill n4; \
         at 2.298886s c2.902 put basket full via n4",
    ),
];

/// Seeds whose scripts once had a false statement, or one that was judged wrongly.
const PINNED: [u64; 23] = [
    583_270_050, // A wipe takes a tombstone, and a value that it did not replace.
    42_770_038,  // A released write has several versions.
    42_770_050,  // The giver of a range lacks a key.
    66_430_026,  // A step comes between a release and its disk write.
    66_430_036,  // A message is released to a paused node.
    5_100_150,   // A coordinator reports after its forwarder has taken over.
    5_201_231,   // A forwarder takes over with a full disk, and forwards again.
    5_201_838,   // The same, with no node left to try.
    5_201_878,   // A coordinator's append survives its crash.
    5_500_925,   // An explanation names such a version.
    5_201_568,   // Of a put's two versions, one is lost and one is replaced.
    5_100_604,   // A crash comes before the end of a read repair.
    5_100_704,   // A handoff does.
    410_770_061, // Heartbeats surround a handoff.
    410_770_015, // A coordinator reads its disk for two gets.
    410_770_161, // A forged context covers a write.
    5_301_614,   // The same, in dotted notation.
    5_300_676,   // Two puts get one dot.
    74_602_842,  // A lost write buffer brings back an old version.
    74_600_514,  // Plain clocks give a lost write the dot of another.
    74_602_069,  // The added setting would truncate clocks.
    74_603_233,  // One replica has an empty record, and another has none.
    5_200_221,   // A node coordinates one get twice.
];

/// The scripts of `cases/`, by name.
pub fn case_files() -> BTreeMap<String, String> {
    let roots = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    let mut folders = roots.map(|root| root.join("crates/dynamo-session/tests/driver/cases"));
    let files = folders.find_map(|folder| fs::read_dir(folder).ok()).expect("the folder");
    let read = |path: &Path| {
        let name = path.file_stem().expect("a name").display().to_string();
        (name, fs::read_to_string(path).expect("a script"))
    };
    files.map(|file| read(&file.expect("a file").path())).collect()
}

/// The known cases, each with a name.
pub fn cases() -> impl Iterator<Item = (String, Script)> {
    let cases = CASES.into_iter().map(|(name, lines)| {
        (name.into(), parse(&format!("dynamo 1\nsetup {}\nuntil 9s\n", lines.replace("; ", "\n"))))
    });
    cases.chain(case_files().into_iter().map(|(name, text)| (name, parse(&text))))
}

/// The known cases and this many short random runs about one key.
pub fn all(seeds: u64) -> impl Iterator<Item = (String, Script)> {
    let seeds = dynamo_seeds::seeds_with(seeds, &PINNED);
    cases().chain(seeds.map(|seed| (format!("script {seed}"), drawn(seed))))
}

/// The script of a seed with some additions, and without most of its quiet end.
pub fn random(seed: u64) -> Script {
    extended(swarm::script(seed), seed)
}

/// The beginning of a seed's script, in which a text can be read back: nodes have IDs and versions
/// letters.
fn drawn(seed: u64) -> Script {
    let (mut script, mut requests) = (swarm::script(seed), 0);
    script.setup.layout.names.clear();
    script.lines.retain_mut(|line| {
        match &mut line.command {
            Command::Workload(_) => return false,
            Command::Operation(operation) => (operation.key, requests) = (key(), requests + 1),
            Command::Rot(_, of) | Command::Misplace(_, of, _) => *of = key(),
            _ => {}
        }
        requests <= MOST_DRAWN
    });
    for client in BYSTANDERS {
        let put = format!("c{client}.1 put k{client} x");
        script.insert(Moment::default(), put.parse().expect("a put"));
    }
    script = extended(script, seed);
    // Truncated clocks are concurrent where the clients' histories are not.
    script.setup.config.clock_pairs = dynamo_core::Config::default().clock_pairs;
    // A flipped bit can turn a version into one that nobody wrote.
    script.lines.retain(|line| line.command != Command::Set(Setting::Checksums(false)));
    script
}

fn extended(mut script: Script, seed: u64) -> Script {
    let dice = &mut Dice(seed);
    let requests = script.lines.iter().filter_map(|line| match (&line.trigger, &line.command) {
        (Trigger::At(at), Command::Operation(operation))
            if !BYSTANDERS.contains(&operation.request.client.0) =>
        {
            Some((at.time, operation.clone()))
        }
        _ => None,
    });
    let requests: Vec<_> = requests.collect();
    let last = requests.iter().map(|(time, _)| *time).max().unwrap_or_default();
    script.until = Some(
        last + Duration::seconds(1) + Duration::micros(script.setup.client_timeout.as_micros()),
    );
    let setting = &SETTINGS[seed as usize % SETTINGS.len()];
    let mut changed = script.clone();
    if setting.field.as_ref().is_some_and(|field| {
        field.name != "names" && field.enter(&mut changed.setup, setting.example).is_ok()
    }) {
        script = changed.to_string().parse().unwrap_or(script);
    }
    let mut text = String::new();
    for number in 900..900 + dice.below(4).min(requests.len()) {
        let (time, operation) = &requests[dice.below(requests.len())];
        let (id, key) = (operation.request, format!("{:?}", operation.key.as_str()));
        let [node, other] =
            [(); 2].map(|()| NodeId(1 + dice.below(script.setup.nodes.into()) as u16));
        let [before, during, after] =
            [0, 2 + dice.below(14) as u64, 300].map(|ms| *time + Duration::millis(ms));
        let [before, during, after] =
            [before, during, after].map(|time| format!("at {}us", time.as_micros()));
        let setting = &SETTINGS[dice.below(SETTINGS.len())];
        text += &match dice.below(12) {
            0 => format!("{during} tear {node} {}\n{after} restart {node}", dice.below(40)),
            1 => format!("{before} reuse {node}\n{during} crash {node}\n{during} restart {node}"),
            2 => format!(
                "{before} wipe {node}\n{before} restart {node}\n{before} gossip {other} with {node}\n{during} c3.{number} get {key} via {node}"
            ),
            3 => format!("{after} c2.{number} put {key} late context of {id} via {node} w=all"),
            4 => format!(
                "{during} c3.{number} get {key} r=all not-found={}",
                dice.pick(&["waits", "majority"])
            ),
            5 => format!(
                "{before} fill {node}\n{during} c2.{number} put {key} full via {node}\n{after} free {node}"
            ),
            6 => format!(
                "when {} request={id} crash {node}\n{after} restart {node}",
                dice.pick(&["coordinates", "quorum-met"])
            ),
            7 => format!(
                "{before} set corruption=0.2\n{before} set checksums=off\n{after} set corruption=0"
            ),
            8 | 9 if setting.is_live() => {
                format!("{before} set {}={}", setting.name, setting.example)
            }
            _ => held(&script, *time, &after, dice),
        };
        text.push('\n');
    }
    // An addition can be impossible in this setup.
    let extended = script.to_string().replace("\nuntil ", &format!("\n{text}until "));
    extended.parse().unwrap_or(script)
}

/// Holds one message of the request at a time, and releases it later.
fn held(script: &Script, time: Time, release: &str, dice: &mut Dice) -> String {
    let run = Run::new(Script { until: Some(time + Duration::millis(30)), ..script.clone() });
    let records = run.trace().iter_from(run.trace().count_before(Moment::at(time))).take(100);
    let sent = records.filter_map(|(_, record)| match &record.event {
        TraceEvent::MessageSent { name, .. } => Some((record.moment, reference(name)?)),
        _ => None,
    });
    let sent: Vec<_> = sent.collect();
    let Some(&(moment, message)) = sent.get(dice.below(sent.len().max(1))) else {
        return String::new();
    };
    let [hold, deliver] =
        [HOLD, MessageFault::Deliver].map(|fault| Command::Message(message, fault));
    format!("at {moment} {hold}\n{release} {deliver}")
}

#[test]
#[ignore = "slow"]
fn the_scripts_have_every_command_option_and_setting() {
    let mut words = BTreeSet::new();
    for seed in 0..400 {
        let text = random(seed).to_string();
        words.extend(text.split([' ', '=', '\n']).map(String::from));
    }
    let options = ["via", "not-found", "mode", "context", "none", "forged", "of", "when"];
    let all =
        COMMANDS.iter().map(|it| it.name).chain(SETTINGS.iter().map(|it| it.name)).chain(options);
    let missing: Vec<_> = all.filter(|word| !words.contains(*word)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

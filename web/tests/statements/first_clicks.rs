//! The first clicks of free play state only what is true, keep their time limits and end in a
//! clear picture. `first_clicks.txt` lists their wording.
//!
//! `UPDATE_EXPECT=1` rewrites that list. `WORDING=FOLDER` saves the texts of all played sequences
//! for a reader, with their transcripts.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::RangeInclusive;
use std::path::Path;
use std::sync::LazyLock;

use dynamo_session::tour::chapter::{free_play, tour_cluster};
use dynamo_sim::Moment;
use dynamo_sim::transcript::transcript;
use dynamo_web::request::answer::{Control, card};
use itertools::Itertools;
use regex_lite::Regex;

use super::{Verdicts, accounts, judge_run, read};
use crate::integration::driver::checks::{geometry, times};
use crate::integration::driver::first_clicks::{Click, Visit, depth, is_within, visit};
use crate::integration::driver::why;
use crate::integration::driver::{caption, shown};

/// The depth of the committed list.
const LISTED: usize = 2;

/// The part of the run that a click has added or replayed.
fn period(visit: &Visit<'_>) -> RangeInclusive<Moment> {
    let is_replay = matches!(visit.clicks.last(), Some(Click::LastWriteWins(_)));
    let before = visit.before.playhead();
    let start = if is_replay { Moment::default() } else { Moment::end_of(before.time) };
    start.min(visit.session.playhead())..=visit.session.playhead()
}

/// The captions of a click, its results and their explanations, each after the name of its place.
fn texts(visit: &Visit<'_>) -> Vec<String> {
    let (session, period) = (visit.session, period(visit));
    let (run, steps) = (&session.document.run, &session.document.run.index().steps);
    // Playback shows only some of these, depending on what the viewer has seen.
    let cues = steps.cues().iter().map(|cue| (cue.moment, cue.record));
    let passages = steps.passages().iter().map(|passage| (passage.start, passage.record));
    let during = cues.chain(passages).filter(|(moment, _)| period.contains(moment)).sorted();
    let captions =
        during.filter_map(|(moment, record)| run.caption(&run.get().view_at(moment), Some(record)));
    let captions = captions.map(|caption| caption.text).chain([caption(session)]);
    let mut all = captions.map(|text| format!("caption: {text}")).collect_vec();
    let shown = shown(session, session.playhead());
    let control = |control| match control {
        Control::Node(node) => node.to_string().into(),
        _ => yew::Html::default(),
    };
    let latest = shown.view.requests.values().max_by_key(|request| request.event);
    if let Some(request) = latest
        && let Some((.., end)) = request.ended
    {
        let result = read(&card(&shown, request, request.started.request.client, &control));
        all.extend(result.lines().map(|line| format!("result: {line}")));
        all.extend(why::lines(run, &shown.view, end).iter().map(|line| format!("why: {line}")));
    }
    all.into_iter().filter(|text| !text.ends_with(": ")).unique().collect()
}

/// A text with `n#` for nodes, `c#` for clients, `V` for versions, `…` for values and `#` for
/// numbers. A list counts as one of its items.
fn masked(text: &str) -> String {
    static MASKS: LazyLock<[(Regex, &str); 8]> = LazyLock::new(|| {
        [
            (r"(milk|tea|jam|ham|rice|figs|eggs|oats|nuts|salt|bread)([^a-z]|$)", "…$2"),
            (r"\d+(\.\d+)?", "#"),
            (r"\b[A-M]+\b", "V"),
            // The article looks like the first version.
            (
                r"([,.:] )V (machine|node|put|get|hint|delete|replica|fallback|strict|sloppy|network)\b",
                "${1}A $2",
            ),
            (r"\[[^\]]*\]", "[clock]"),
            (r"n#((, | and | or )n#)+", "n#"),
            (r"…(, …)+", "…"),
            (r"V(…?(, | and | )?V)+", "V"),
        ]
        .map(|(pattern, mask)| (Regex::new(pattern).expect(pattern), mask))
    });
    MASKS.iter().fold(text.trim().into(), |text: String, (pattern, mask)| {
        pattern.replace_all(&text, *mask).into()
    })
}

/// What the checks have found for one click.
struct Findings {
    clicks: Vec<Click>,
    name: String,
    verdicts: Verdicts,
    timing: times::Timing,
    pace_faults: Vec<String>,
    /// The faults of the picture, if a sequence ends here.
    picture: Option<Vec<String>>,
    texts: Vec<String>,
    /// Empty without `WORDING`.
    transcript: String,
}

fn examine(visit: &Visit<'_>, with_transcript: bool) -> Findings {
    let (run, mut verdicts) = (&visit.session.document.run, Verdicts::default());
    judge_run(&visit.name(), run, period(visit), &mut verdicts);
    if visit.is_final() {
        accounts::judge(&run.get(), &mut verdicts);
    }
    let transcript = match with_transcript {
        true => transcript(run.get().script(), run.get().trace(), visit.session.playhead().time),
        false => String::new(),
    };
    Findings {
        clicks: visit.clicks.to_vec(),
        name: visit.name(),
        verdicts,
        texts: texts(visit),
        transcript,
        picture: visit.is_final().then(|| geometry::faults_after(visit)),
        timing: times::watch(visit),
        pace_faults: visit.pace_faults(),
    }
}

/// The distinct texts, masked, each with the shortest clicks that produce it.
struct Wording<'a>(BTreeMap<String, &'a Findings>);

impl<'a> Wording<'a> {
    fn of(all: impl Iterator<Item = &'a Findings>) -> Self {
        let (mut examples, mut seen) = (BTreeMap::new(), BTreeSet::new());
        for findings in all.sorted_by_key(|findings| findings.clicks.len()) {
            // Most texts recur, and masking is slow.
            for text in findings.texts.iter().filter(|text| seen.insert(*text)) {
                examples.entry(masked(text)).or_insert(findings);
            }
        }
        Wording(examples)
    }

    fn list(&self) -> String {
        self.0.iter().map(|(text, example)| format!("{text}  ← {}\n", example.name)).collect()
    }

    fn save(&self, folder: &Path) {
        fs::write(folder.join("list.txt"), self.list()).expect("WORDING is a folder");
        for Findings { name, texts, transcript, .. } in self.0.values() {
            let page = format!("{}\n\n{transcript}", texts.join("\n"));
            fs::write(folder.join(format!("{name}.txt")), page).expect("WORDING is a folder");
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_first_clicks_have_true_statements_documented_times_and_clear_pictures() {
    let folder = std::env::var_os("WORDING");
    let mut all = visit(free_play, depth(), &|visit| examine(visit, folder.is_some()));
    // Free play's seed avoids forwarding, while that of an embed begins with it.
    all.extend(visit(tour_cluster, 1, &|visit| Findings {
        name: format!("{} (seed 1)", visit.name()),
        ..examine(visit, folder.is_some())
    }));
    if let Some(folder) = folder {
        Wording::of(all.iter()).save(Path::new(&folder));
    }
    let (mut verdicts, mut faults) = (Verdicts::default(), Vec::new());
    for findings in &all {
        verdicts.merge(&findings.verdicts);
        faults.extend(findings.timing.faults.iter().cloned());
        faults.extend(findings.pace_faults.iter().cloned());
        faults.extend(findings.picture.iter().flatten().cloned());
    }
    faults.extend(verdicts.faults());
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));

    let sequences = all.iter().filter(|findings| findings.picture.is_some()).count();
    let timers: usize = all.iter().map(|findings| findings.timing.timers).sum();
    println!("{sequences} sequences, {timers} timers");
    assert!(sequences > 450 && timers > 10);
    let mut texts = all.iter().flat_map(|findings| &findings.texts);
    assert!(texts.any(|text| text.contains("is not a replica, so it forwards")));

    let listed = Wording::of(all.iter().filter(|findings| is_within(LISTED, &findings.clicks)));
    expect_test::expect_file![concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/statements/first_clicks.txt"
    )]
    .assert_eq(&listed.list());
}

//! Whatever the first clicks of free play state is true, and `first_clicks.txt` lists its wording.
//!
//! `UPDATE_EXPECT=1` rewrites that list. `WORDING=FOLDER` saves the texts of all played sequences
//! for a reader, with their transcripts.

use std::collections::BTreeMap;
use std::fs;
use std::ops::RangeInclusive;
use std::path::Path;
use std::sync::LazyLock;

use dynamo_session::selection::why;
use dynamo_sim::Moment;
use dynamo_sim::explain::Question;
use dynamo_sim::transcript::transcript;
use dynamo_web::panels::answer::{Control, card};
use itertools::Itertools;
use regex_lite::Regex;

use super::{Verdicts, accounts, judge_run, read};
use crate::integration::driver::first_clicks::{Click, Visit, depth, is_within, visit};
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
        for reason in why::find(&shown.run, &session.selection, &Question::Event(end)).reasons {
            all.extend(reason.text.iter().map(|text| format!("why, {}: {text}", reason.title)));
        }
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

/// The shortest clicks that produce a text.
struct Example {
    length: usize,
    clicks: String,
}

/// The distinct texts, masked.
#[derive(Default)]
struct Wording(BTreeMap<String, Example>);

impl Wording {
    /// Returns whether the clicks are now the example of any text.
    fn add(&mut self, visit: &Visit<'_>, texts: &[String]) -> bool {
        let (length, mut is_example) = (visit.clicks.len(), false);
        for text in texts.iter().map(|text| masked(text)) {
            if self.0.get(&text).is_none_or(|known| length < known.length) {
                self.0.insert(text, Example { length, clicks: visit.name() });
                is_example = true;
            }
        }
        is_example
    }

    fn list(&self) -> String {
        self.0.iter().map(|(text, example)| format!("{text}  ← {}\n", example.clicks)).collect()
    }
}

fn save(folder: &Path, visit: &Visit<'_>, texts: &[String]) {
    let run = visit.session.document.run.get();
    let transcript = transcript(run.script(), run.trace(), visit.session.playhead().time);
    let page = format!("{}\n\n{transcript}", texts.join("\n"));
    fs::write(folder.join(visit.name() + ".txt"), page).expect("WORDING is a folder");
}

#[test]
#[ignore = "slow"]
fn the_first_clicks_state_only_what_is_true_and_listed() {
    let folder = std::env::var_os("WORDING");
    let folder = folder.as_ref().map(Path::new);
    let mut verdicts = Verdicts::default();
    let (mut listed, mut all) = (Wording::default(), Wording::default());
    visit(depth(), &mut |visit| {
        judge_run(&visit.name(), &visit.session.document.run, period(visit), &mut verdicts);
        if visit.is_final() {
            accounts::judge(&visit.session.document.run.get(), &mut verdicts);
        }
        let texts = texts(visit);
        if is_within(LISTED, visit.clicks) {
            listed.add(visit, &texts);
        }
        if let Some(folder) = folder
            && all.add(visit, &texts)
        {
            save(folder, visit, &texts);
        }
    });
    if let Some(folder) = folder {
        fs::write(folder.join("list.txt"), all.list()).expect("WORDING is a folder");
    }
    verdicts.assert_none_is_false();
    expect_test::expect_file![concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/statements/first_clicks.txt"
    )]
    .assert_eq(&listed.list());
}

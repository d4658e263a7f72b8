//! What an author has noted about a step, in the comments above a command.
//!
//! A plain comment is the caption of the command's step. A tag in brackets can add a mode and a
//! view, and can name an automatic step that follows: `# [handoff 2 mode=keys] The second one.`
//! With `part=NAME`, the text is a part of the step's question instead of its caption.

use dynamo_analysis::overview::Mode;
use dynamo_sim::{Run, Script};

use super::{RunStep, StepKind, lines};

const AUTOMATIC: [(StepKind, &str); 9] = [
    (StepKind::Fault, "fault"),
    (StepKind::Hint, "hint"),
    (StepKind::Handoff, "handoff"),
    (StepKind::ReadRepair, "read-repair"),
    (StepKind::Comparison, "trees-differ"),
    (StepKind::Repair, "anti-entropy"),
    (StepKind::Collection, "tombstone-gc"),
    (StepKind::Gossip, "gossip"),
    (StepKind::Rebalance, "rebalance"),
];

/// The n-th automatic step of a kind after a command, or else the command's own step.
pub type Target = Option<(StepKind, usize)>;

/// A caption, a mode, a view and a question, each of which can be missing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Note {
    /// The caption.
    pub text: String,
    /// The mode of the stage.
    pub mode: Option<Mode>,
    /// The name of the view.
    pub view: String,
    /// The names and the texts of the question's parts.
    pub question: Vec<(String, String)>,
}

/// Whether a comment is one command with its time and client. Shorter forms read like prose, and
/// stored runs have them as captions.
fn is_command(text: &str) -> bool {
    let has_trigger = text.starts_with("at ") || text.starts_with("when ");
    let script = has_trigger.then(|| format!("{text}\n").parse::<dynamo_sim::Script>());
    let Some(Ok(script)) = script else { return false };
    let [line] = &script.lines[..] else { return false };
    let client = line.command.request().map(|request| format!("{}", request.client));
    client.is_none_or(|client| text.to_ascii_lowercase().contains(&client))
}

impl Note {
    /// Reads a comment, unless it has no words or is a command that was commented out.
    pub fn parse(comment: &str) -> Option<(Target, Note)> {
        let text = comment.strip_prefix('#').unwrap_or(comment).trim();
        let is_prose = text.contains(char::is_alphanumeric) && !is_command(text);
        Note::tagged(text)
            .or_else(|| is_prose.then(|| (None, Note { text: text.into(), ..Note::default() })))
    }

    fn tagged(text: &str) -> Option<(Target, Note)> {
        let (tag, text) = text.strip_prefix('[')?.split_once(']')?;
        let (mut target, mut note) = (None, Note { text: text.trim().into(), ..Note::default() });
        for word in tag.split(' ').filter(|it| *it != "step") {
            match (word.split_once('='), target) {
                (Some(("mode", "merkle")), _) => note.view = "merkle".into(),
                (Some(("mode", name)), _) => note.mode = Some(Mode::named(name)?),
                (Some(("view", name)), _) => note.view = name.into(),
                (Some(("part", name)), _) => {
                    note.question.push((name.into(), std::mem::take(&mut note.text)));
                }
                (_, None) => target = Some((AUTOMATIC.iter().find(|it| it.1 == word)?.0, 1)),
                (_, Some((kind, _))) => target = Some((kind, word.parse().ok()?)),
            }
        }
        Some((target, note))
    }

    /// The comments that hold it.
    pub fn comments(&self, target: Target) -> Vec<String> {
        let name = AUTOMATIC.iter().find(|it| Some(it.0) == target.map(|it| it.0));
        let mut step = String::from(name.map_or("step", |it| it.1));
        step.extend(target.filter(|it| it.1 > 1).map(|it| format!(" {}", it.1)));
        let tagged = |more: &str, text: &str| format!("# [{step}{more}] {text}").trim_end().into();
        let mut look = self.mode.map(|it| format!(" mode={}", it.name())).unwrap_or_default();
        look.extend((!self.view.is_empty()).then(|| format!(" view={}", self.view)));
        let (mut all, plain) = (Vec::new(), format!("# {}", self.text));
        let is_read_back = |it: (Target, Note)| it.0 == target && it.1.text == self.text;
        if look.is_empty() && Note::parse(&plain).is_some_and(is_read_back) {
            all.push(plain);
        } else if !look.is_empty() || !self.text.is_empty() {
            all.push(tagged(&look, &self.text));
        }
        all.extend(self.question.iter().map(|(name, text)| tagged(&format!(" part={name}"), text)));
        all
    }

    /// Makes it the note of a step, in a copy of the run's script.
    pub fn write(&self, script: &mut Script, run: &Run, steps: &[RunStep], step: &RunStep) {
        for (index, (line, target)) in anchors(run, steps, step).enumerate() {
            let comments = &mut script.lines[line].comments;
            comments.retain(|it| Note::parse(it).is_none_or(|it| it.0 != target));
            if index == 0 {
                comments.extend(self.comments(target));
            }
        }
    }

    /// What the script notes about a step.
    pub fn of(run: &Run, steps: &[RunStep], step: &RunStep) -> Note {
        let mut all = Note::default();
        for (line, target) in anchors(run, steps, step) {
            let notes = run.script().lines[line].comments.iter().filter_map(|it| Note::parse(it));
            for (_, note) in notes.filter(|it| it.0 == target) {
                all.text = format!("{} {}", all.text, note.text).trim().into();
                all.mode = all.mode.or(note.mode);
                all.question.extend(note.question);
                if all.view.is_empty() {
                    all.view = note.view;
                }
            }
        }
        all
    }
}

/// The lines that can hold a step's note, the nearest first, and how each refers to the step.
/// Earlier commands count too, so that a note survives the insertion of a step.
pub fn anchors<'a>(
    run: &Run,
    steps: &'a [RunStep],
    step: &'a RunStep,
) -> impl Iterator<Item = (usize, Target)> {
    // A step with commands has its note on those, so the other steps need no search.
    let steps = if step.commands.is_empty() { steps } else { std::slice::from_ref(step) };
    let mut count = 0;
    steps.iter().rev().filter(move |it| it.id <= step.id).flat_map(move |it| {
        count += usize::from(it.kind == step.kind && it.commands.is_empty());
        let target = step.commands.is_empty().then_some((step.kind, count));
        let is_cause = step.requests.first().is_none_or(|own| it.requests.contains(own));
        let applies = it.id == step.id || target.is_some() && is_cause;
        lines(run.trace(), it)
            .take(if applies { usize::MAX } else { 0 })
            .map(move |line| (line, target))
    })
}

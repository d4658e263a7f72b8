//! Random edits of a document, and what each may do to its texts.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_session::course::outline::{Choice, StepRole};
use dynamo_session::course::study::Study;
use dynamo_session::session::{Action, Branching, Navigate, Select, Session, Transport};
use dynamo_session::tool::Tool;
use dynamo_session::trace::order::Way;
use dynamo_sim::Script;
use dynamo_sim::history::{BranchTree, Place, Saved};

/// The text of each branch, by its name.
pub type Version = BTreeMap<String, String>;

fn name(tree: &BranchTree, place: Place) -> String {
    tree.branch(place).map(|it| it.name.clone()).unwrap_or_default()
}

fn runs(tree: &BranchTree) -> Version {
    let text = |place| Script { until: None, ..tree.script(place) }.to_string();
    tree.places().iter().map(|it| (name(tree, it.0), text(it.0))).collect()
}

pub fn of_file(text: &str) -> Version {
    text.parse::<Saved>()
        .map_or_else(|_| [(String::new(), text.into())].into(), |it| runs(&it.tree))
}

pub fn seen(session: &Session) -> Version {
    let lesson = session.document.custom_lesson().and_then(|it| it.source());
    lesson.map_or_else(|| runs(&session.document.tree), of_file)
}

/// The unique words in a text: `Text7` was typed, and `Value7` was put.
fn words(text: &str) -> BTreeSet<&str> {
    let all = text.split(|it: char| !it.is_alphanumeric());
    all.filter(|it| it.starts_with("Text") || it.starts_with("Value")).collect()
}

/// What an edit may do.
#[derive(Default)]
pub struct Effect {
    /// It adds this word to the shown branch.
    pub adds: Option<String>,
    /// It may remove the words of this text.
    removes: String,
    /// Whether all other branches stay exactly as they are.
    is_local: bool,
    /// It drops the shown branch with its descendants.
    drops: bool,
}

pub fn edit(
    session: &Session,
    number: usize,
    below: &mut dyn FnMut(usize) -> usize,
) -> Option<(Session, Effect)> {
    let (text, value, document) =
        (format!("Text{number}"), format!("Value{number}"), &session.document);
    let adding = |word: &str, removes: &str| Effect {
        adds: Some(word.into()),
        removes: removes.into(),
        ..Effect::default()
    };
    let local = |effect| Effect { is_local: true, ..effect };
    let markdown = |text: String| Some(Study::custom(&text, text.parse().ok()?));
    if document.is_lesson() {
        let source = document.custom_lesson()?.source()?;
        return Some((
            session.with_markdown(markdown(format!("{source}\n**{text}**\n"))?),
            adding(&text, ""),
        ));
    }
    let (items, script) = (session.document.outline().items, document.tree.script(document.place));
    let step = below(items.len().max(1));
    let command =
        |line: &str| Action::in_turn(line.parse::<dynamo_sim::Command>().expect("a command"));
    let put = command(&format!("c1 put basket {value}"));
    Some(match below(if items.is_empty() { 5 } else { 17 }) {
        0..=2 => (session.reduce(put), local(adding(&value, ""))),
        3 => (session.with_title(&text, "", false), adding(&text, &script.about.join(" "))),
        4 | 5 => (
            session.reduce(command(["crash n3", "restart n3", "c2 get basket"][below(3)])),
            local(Effect::default()),
        ),
        6 => (session.reduce(Transport::GoTo(step)).reduce(put), local(adding(&value, ""))),
        7 | 8 => (
            session.with_outline(&|it| it.items[step].caption.clone_from(&text), false),
            adding(&text, &items[step].caption),
        ),
        9 => {
            let next = session.with_outline(
                &|it| {
                    let question = &mut it.items[step].question;
                    (question.role, question.prompt) =
                        ([StepRole::Predict, StepRole::Watch][number % 2], text.clone());
                    question.options = vec![Choice::new(true, "Yes"), Choice::new(false, "No")];
                },
                false,
            );
            (next, adding(&text, &items[step].question.prompt))
        }
        10 | 11 => (
            session.with_move(step, [Way::Back, Way::Forward][below(2)])?,
            local(Effect::default()),
        ),
        12 => {
            let commands = session.document.step_commands(step);
            let own: Vec<_> = commands.iter().map(ToString::to_string).collect();
            let removes = if own.len() == script.lines.len() {
                script.to_string()
            } else {
                format!("{own:?} {:?}", items[step])
            };
            (session.with_commands(step, &[]).ok()?, local(Effect { removes, ..Effect::default() }))
        }
        13 => {
            let typed = script.to_string().replacen("\nat ", &format!("\n# {text}\nat "), 1);
            (
                session.reduce(Navigate::Edit(Box::new(typed.parse().ok()?))),
                local(adding(&text, "")),
            )
        }
        14 => {
            let old = session.document.markdown();
            let (heading, rest) = old.split_once('\n')?;
            let list = session.reduce(Select::Tool(Some(Tool::Steps)));
            (list.with_list(&format!("# {text}\n{rest}"))?, adding(&text, heading))
        }
        15 => {
            let printed = script.to_string();
            let old = words(&printed).into_iter().rfind(|it| it.starts_with("Value"))?;
            let typed = printed.replace(&format!("\"{old}\""), &format!("\"{value}\""));
            let next = session.reduce(Navigate::Edit(Box::new(typed.parse().ok()?)));
            let is_plain = document.tree.branches().is_empty() && session.is_own();
            assert!(!is_plain || next.handle() == session.handle(), "a small edit of\n{script}");
            // Otherwise the other branches may not fit, and then stay in the old document.
            (is_plain.then_some(next)?, adding(&value, old))
        }
        _ => {
            let Place::Branch(index) = document.place else { return None };
            (session.reduce(Branching::Drop(index)), Effect { drops: true, ..Effect::default() })
        }
    })
}

pub fn assert_effect(old: &Session, new: &Session, effect: &Effect) {
    let branch = |it: &Session| {
        if it.document.is_lesson() {
            String::new()
        } else {
            name(&it.document.tree, it.document.place)
        }
    };
    let ([before, after], [from, to]) = ([old, new].map(seen), [old, new].map(branch));
    let keeps = |old: &str, new: &str| {
        let lost = &(&words(old) - &words(&effect.removes)) - &words(new);
        assert!(lost.is_empty(), "{lost:?} went from\n{old}\nto\n{new}");
    };
    for (name, text) in before.iter().filter(|it| *it.0 != from || from != to) {
        match after.get(name) {
            None => assert!(effect.drops || *name == from, "the branch {name} is gone"),
            Some(now) if effect.is_local || effect.drops => assert_eq!(now, text, "branch {name}"),
            Some(now) => keeps(text, now),
        }
    }
    if !effect.drops {
        keeps(&before[&from], &after[&to]);
    }
    assert!(effect.adds.iter().all(|it| words(&after[&to]).contains(&**it)), "{}", after[&to]);
}

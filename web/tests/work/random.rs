//! Random edits and detours in two tabs. The model knows nothing of IDs and revisions: an edit replaces
//! the version that its author saw, only Delete removes one, and all others must be in the storage.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_sim::{Place, Saved, Script, Seed, Tree};
use dynamo_web::run::course::outline::Role;
use dynamo_web::run::selection::tool::Tool;
use dynamo_web::run::session::{Action, Reader, Session, Study, Way};
use dynamo_web::run::storage::library::Status;
use dynamo_web::run::storage::workspace::Arrival;

use super::browser::Tab;

/// The text of each branch, by its name.
type Version = BTreeMap<String, String>;

fn name(tree: &Tree, place: Place) -> String {
    tree.branch(place).map(|it| it.name.clone()).unwrap_or_default()
}

fn runs(tree: &Tree) -> Version {
    let text = |place| Script { until: None, ..tree.script(place) }.to_string();
    tree.places().iter().map(|it| (name(tree, it.0), text(it.0))).collect()
}

fn of_file(text: &str) -> Version {
    text.parse::<Saved>()
        .map_or_else(|_| [(String::new(), text.into())].into(), |it| runs(&it.tree))
}

fn seen(session: &Session) -> Version {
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
struct Effect {
    /// It adds this word to the shown branch.
    adds: Option<String>,
    /// It may remove the words of this text.
    removes: String,
    /// Whether all other branches stay exactly as they are.
    is_local: bool,
    /// It drops the shown branch with its descendants.
    drops: bool,
}

fn edit(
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
    let (items, script) = (session.outline().items, document.tree.script(document.place));
    let step = below(items.len().max(1));
    let command = |line: &str| Action::Do(line.parse().expect("a command"));
    let put = command(&format!("c1 put basket {value}"));
    Some(match below(if items.is_empty() { 5 } else { 16 }) {
        0..=2 => (session.reduce(put), adding(&value, "")),
        3 => (session.with_title(&text, "", false), adding(&text, &script.about.join(" "))),
        4 | 5 => (
            session.reduce(command(["crash n3", "restart n3", "c2 get basket"][below(3)])),
            Effect::default(),
        ),
        6 => (session.reduce(Action::GoTo(step)).reduce(put), adding(&value, "")),
        7 | 8 => (
            session.with_outline(&|it| it.items[step].caption.clone_from(&text), false),
            adding(&text, &items[step].caption),
        ),
        9 => {
            let next = session.with_outline(
                &|it| {
                    let question = &mut it.items[step].question;
                    (question.role, question.prompt) =
                        ([Role::Predict, Role::Watch][number % 2], text.clone());
                    question.options = vec![(true, "Yes".into()), (false, "No".into())];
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
            let commands = session.step_commands(step);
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
            (session.reduce(Action::Edit(Box::new(typed.parse().ok()?))), local(adding(&text, "")))
        }
        14 => {
            let old = session.markdown();
            let (heading, rest) = old.split_once('\n')?;
            let list = session.reduce(Action::Tool(Some(Tool::Steps)));
            (list.with_list(&format!("# {text}\n{rest}"))?, adding(&text, heading))
        }
        _ => {
            let Place::Branch(index) = document.place else { return None };
            (session.reduce(Action::Drop(index)), Effect { drops: true, ..Effect::default() })
        }
    })
}

fn assert_effect(old: &Session, new: &Session, effect: &Effect) {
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

/// The versions that must exist, each with the time of its edit.
#[derive(Default)]
struct Model(BTreeMap<Version, usize>);

impl Model {
    fn edit(&mut self, old: &Session, new: &Session, time: usize) {
        // The first edit of a link makes a copy, even if the link leads to the user's own run.
        if old.document.identity.is_work {
            self.0.remove(&seen(old));
        }
        self.0.insert(seen(new), time);
    }

    fn assert_stored(&mut self, tabs: &[Tab], time: usize, was_full: bool) {
        let files = |tab: &Tab, area: usize| -> Vec<_> {
            let area = tab.storage.areas[area].borrow();
            let entries = area.iter().filter(|it| it.0.starts_with("document."));
            entries
                .filter_map(|it| Some(of_file(it.1.split_once('\t')?.1.split_once('\n')?.1)))
                .collect()
        };
        let mut stored = files(&tabs[0], 0);
        stored.extend(tabs.iter().filter(|_| was_full).flat_map(|it| files(it, 1)));
        self.0
            .retain(|it, edited| time - *edited < 10 || it.values().any(|it| it.contains("Text")));
        for (version, edited) in &self.0 {
            assert!(stored.contains(version), "the edit at {edited} is lost: {version:#?}");
        }
    }
}

fn walk(seed: u64) {
    let mut draw = Seed(seed).draw("work", &0);
    let mut below = |most: usize| {
        draw = draw.next();
        draw.below(most as u64) as usize
    };
    let mut first = Tab::first();
    // Random commands seldom cause automatic steps, whose texts are the hardest to keep.
    if seed.is_multiple_of(2) {
        first.command("crash n3").command("c1 put basket milk").command("restart n3");
        first.change(|it| it.with_outline(&|it| it.items[4].caption = "Text".into(), false));
    }
    let mut deleted = BTreeMap::new();
    let (mut tabs, mut model, mut active) = ([first.another(), first], Model::default(), 0);
    let (mut history, fills) = ([vec![], vec![]], seed % 4 == 3);
    for time in 0..60 {
        active ^= usize::from(below(6) == 0);
        let (tab, choice) = (&mut tabs[active], below(44));
        let (old, list) = (tab.session.clone(), tab.list());
        let listed = list.get(below(list.len().max(1)));
        history[active].push(old.handle());
        println!("seed {seed}, time {time}: tab {active} does {choice}");
        match (choice, listed) {
            (0, _) => _ = tab.act(Action::Reset),
            (1, _) => _ = tab.follow("#open=the-write-that-survives"),
            (2, _) => _ = tab.act(Action::OpenLink(Box::new(old.link()))),
            (3, _) => _ = tab.follow(["#lesson=n-r-and-w", "#chapter=handoff"][below(2)]),
            (4, _) => _ = tab.change(|it| it.trial().unwrap_or(old)),
            (5, _) => _ = tab.act(Action::EndTrial),
            (6 | 7, _) => _ = tab.act(Action::FreePlay),
            (8 | 9, _) => {
                _ = tab.act(Action::Revisit(history[active][below(history[active].len())]))
            }
            (10, _) => _ = tab.act(Action::Read(Reader::PlaysFreely(old.document.is_lesson()))),
            (11, _) => _ = tab.act(Action::SwitchBy([-1, 1][below(2)])),
            (12, _) => {
                _ = tab.act(if old.chapter().is_some() { Action::LeaveTour } else { Action::Tour })
            }
            (13 | 14, _) => {
                _ = tab.reload([Arrival::Reload, Arrival::Panic, Arrival::SecondPanic][below(3)])
            }
            (15, _) if fills => tab.storage.is_full.update(|it| !it),
            (15, _) => *tab = tab.another(),
            (16 | 17, Some(it)) if it.status != Status::Deleted => {
                assert_eq!(seen(&tab.open(&it.id).session), of_file(&it.entry.text));
            }
            (16..=18, Some(it)) if it.status == Status::Deleted => {
                tab.workspace.restore(&it.id);
                model.0.extend(deleted.remove_entry(&of_file(&it.entry.text)));
            }
            (18, Some(it)) => {
                tab.delete(&it.id);
                deleted.extend(model.0.remove_entry(&of_file(&it.entry.text)));
            }
            (19..=21, _) => {
                let new = &tab
                    .change(|it| it.reduce(if choice == 21 { Action::Redo } else { Action::Undo }))
                    .session;
                if new.handle() == old.handle()
                    && (seen(new) != seen(&old) || !new.document.identity.is_work)
                {
                    model.0.remove(&seen(&old));
                    model.0.extend(new.document.identity.is_work.then(|| (seen(new), time)));
                }
            }
            _ => {
                let Some((new, effect)) =
                    edit(&old, time, &mut below).filter(|it| seen(&it.0) != seen(&old))
                else {
                    continue;
                };
                let new = &tab.change(|_| new).change(Session::at_result).session;
                assert_effect(&old, new, &effect);
                let is_typed = effect.adds.is_some_and(|it| it.starts_with("Text"));
                if old.chapter().is_none() || is_typed || old.document.identity.is_work {
                    model.edit(&old, new, time);
                }
            }
        }
        model.assert_stored(&tabs, time, fills);
    }
}

#[test]
fn no_sequence_loses_a_text_or_a_command() {
    dynamo_seeds::seeds(40).for_each(walk);
}

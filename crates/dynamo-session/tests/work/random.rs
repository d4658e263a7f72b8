//! Random edits, branches, lectures, demonstrations and visits in two tabs. The model knows nothing of
//! IDs and revisions: an edit replaces the version that its author saw, only Delete removes one, and all
//! others must be in the storage. A version with a typed text is replaced only in a tab that has opened
//! it for editing.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_lab::risks::Risk;
use dynamo_session::course::lecture::Presenter;
use dynamo_session::course::study::Reader;
use dynamo_session::session::{
    Action, Branching, Jump, Navigate, Presenting, Replaying, Session, Touring, Transport,
};
use dynamo_session::storage::library::{DocumentStatus, Listed};
use dynamo_session::storage::workspace::Arrival;
use dynamo_session::tour::examples::SLOPPY_AGAINST_STRICT;
use dynamo_session::trace::order::Way;
use dynamo_sim::history::Place;
use dynamo_sim::randomness::Seed;

use super::browser::{Tab, show_me};
use super::edits::{Version, assert_effect, edit, of_file, seen};
use crate::integration::driver::compared_with;

fn is_authored(version: &Version) -> bool {
    version.values().any(|it| it.contains("Text"))
}

fn has_all_runs(version: &Version, of: &Version) -> bool {
    of.iter().all(|(name, script)| version.get(name) == Some(script))
}

/// Something that the playground shows by itself.
fn demonstration(session: &Session, below: &mut dyn FnMut(usize) -> usize) -> Option<Action> {
    let risks = Risk::QUESTIONS.concat();
    Some(match below(8) {
        0 => Replaying::Open(compared_with("strict")).into(),
        1 => Action::Navigate(Navigate::PlayExample(SLOPPY_AGAINST_STRICT)),
        2 => Action::Read(Reader::GivesUp),
        _ => show_me(session, risks[below(risks.len())])?,
    })
}

/// Pages through what is presented, tries a fault on a slide, and leaves it. Nothing is stored.
fn lecture(tab: &mut Tab, below: &mut dyn FnMut(usize) -> usize) {
    for _ in 0..below(4) {
        if tab.session.is_lecture() {
            tab.act(Transport::Page([Way::Forward, Way::Back][below(2)]));
        }
    }
    if tab.session.is_lecture() {
        let now = tab.command("crash n2").session.playhead();
        let copy = &tab.act(Presenting::LeaveSlide).session;
        assert!(copy.playhead() == now && !is_authored(&seen(copy)), "{:#?}", seen(copy));
    }
}

#[derive(Default)]
struct Model {
    /// The versions that must exist, each with the time of its edit.
    stored: BTreeMap<Version, usize>,
    /// For each tab, the versions of the documents that it has opened for editing in this visit.
    opened: [BTreeSet<Version>; 2],
    /// Every version that has been a tab's work.
    known: BTreeSet<Version>,
}

impl Model {
    fn edit(&mut self, tab: usize, old: &Session, new: &Session, time: usize) {
        let (before, after) = (seen(old), seen(new));
        // The first edit of a link makes a copy, even if the link leads to the user's own run.
        if old.document.identity.is_work {
            let may_change = !is_authored(&before) || self.opened[tab].contains(&before);
            assert!(may_change, "it was not opened for editing: {before:#?}");
            self.stored.remove(&before);
            for opened in self.opened.iter_mut().filter(|it| it.contains(&before)) {
                opened.insert(after.clone());
            }
        } else if before.len() > 1 && has_all_runs(&after, &before) {
            // A link opens with the branches of its copy, and a further branch goes into that copy.
            self.stored.remove(&before);
        }
        self.opened[tab].extend(is_authored(&after).then(|| after.clone()));
        self.stored.extend(new.document.identity.is_work.then_some((after, time)));
    }

    fn assert_stored(&self, tabs: &[Tab], was_full: bool) {
        let files = |tab: &Tab, area: usize| -> Vec<_> {
            let area = tab.storage.areas[area].borrow();
            let entries = area.iter().filter(|it| it.0.starts_with("work."));
            entries
                .filter_map(|it| Some(of_file(it.1.split_once('\t')?.1.split_once('\n')?.1)))
                .collect()
        };
        let mut stored = files(&tabs[0], 0);
        stored.extend(tabs.iter().filter(|_| was_full).flat_map(|it| files(it, 1)));
        // An untouched cluster is not stored.
        stored.push(seen(&Session::default()));
        for (version, edited) in &self.stored {
            assert!(stored.contains(version), "the edit at {edited} is lost: {version:#?}");
        }
    }
}

/// The number of things that a tab can do, and of those other than presenting and branching.
const CHOICES: usize = 62;
const BASIC_CHOICES: usize = 52;

fn walk(seed: u64, choices: usize) {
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
    model.opened[1].insert(seen(&tabs[1].session));
    model.known.insert(seen(&tabs[1].session));
    let (mut history, fills) = ([vec![], vec![]], seed % 4 == 3);
    for time in 0..60 {
        active ^= usize::from(below(6) == 0);
        let (tab, choice) = (&mut tabs[active], below(choices));
        let (old, list) = (tab.session.clone(), tab.list());
        let listed = list.get(below(list.len().max(1)));
        history[active].push(old.handle());
        println!("seed {seed}, time {time}: tab {active} does {choice}");
        match (choice, listed) {
            (0, _) => _ = tab.act(Navigate::Reset),
            (1, _) => _ = tab.follow("#open=the-write-that-survives"),
            (2, _) => _ = tab.act(Navigate::OpenLink(Box::new(old.link()))),
            (3, _) => _ = tab.follow(["#lesson=n-r-and-w", "#chapter=handoff"][below(2)]),
            (4, _) => _ = tab.change(|it| it.trial().unwrap_or(old)),
            (5, _) => _ = tab.act(Navigate::EndTrial),
            (6 | 7, _) => {
                // A lesson's run that comes along loses the lesson's title.
                let new = &tab.act(Navigate::FreePlay).session;
                if new.handle() == old.handle() && seen(new) != seen(&old) {
                    model.edit(active, &old, new, time);
                }
            }
            (8 | 9, _) => {
                _ = tab.act(Navigate::Revisit(history[active][below(history[active].len())]))
            }
            (10, _) => _ = tab.act(Action::Read(Reader::PlaysFreely(old.document.is_lesson()))),
            (11, _) => _ = tab.act(Branching::SwitchBy([-1, 1][below(2)])),
            (12, _) => {
                _ = tab.act(if old.chapter().is_some() {
                    Action::Touring(Touring::Leave)
                } else {
                    Action::Touring(Touring::Return)
                })
            }
            (13 | 14, _) => {
                _ = tab.reload([Arrival::Reload, Arrival::Panic, Arrival::SecondPanic][below(3)])
            }
            (15, _) if fills => tab.storage.is_full.update(|it| !it),
            (15, _) => {
                *tab = tab.another();
                model.opened[active].clear();
            }
            (44 | 45, _) => {
                tab.reload(Arrival::Visit);
                model.opened[active].clear();
            }
            (46..=49, _) => {
                let Some(action) = demonstration(&old, &mut below) else { continue };
                let new = &tab.act(action).session;
                // It may extend a run without a text. Anything else that it replaces is lost.
                if new.handle() == old.handle()
                    && !is_authored(&seen(&old))
                    && seen(new) != seen(&old)
                {
                    model.edit(active, &old, new, time);
                }
            }
            (51, _) if is_authored(&seen(&old)) && !old.document.is_lesson() => {
                let file = tab.save();
                let new = &tab.open_file(&file).session;
                assert_eq!(seen(new), seen(&old));
                model.opened[active].insert(seen(new));
            }
            (52..=57, _) => {
                match listed.filter(|listed| listed.entry.is_kept && choice < 54) {
                    Some(listed) => tab.present(&listed.id),
                    None if old.presentation().interruption().is_some() => {
                        tab.act(Presenting::Resume)
                    }
                    None => tab.act(Presenting::Begin(Presenter::Teacher)),
                };
                lecture(tab, &mut below);
                let texts = |list: &[Listed]| -> Vec<String> {
                    list.iter().map(|listed| listed.entry.text.clone()).collect()
                };
                assert_eq!(texts(&tab.list()), texts(&list));
            }
            (58 | 59, _) => _ = tab.act(Presenting::End),
            (60 | 61, _) if is_authored(&seen(&old)) && !old.document.is_lesson() => {
                let new = &tab.act(Transport::Rewind).command("c2 get basket").session;
                if new.document.place != Place::Trunk {
                    assert_eq!(new.document.tree.trunk(), old.document.tree.trunk());
                }
                model.edit(active, &old, new, time);
            }
            (50, _) => {
                let other =
                    format!("dynamo 1\nsetup nodes=5\nat 7{time}ms c3 put shelf{time} jam\n");
                tab.act(Navigate::Edit(Box::new(other.parse().expect("a script"))));
                // An empty cluster has nothing to lose.
                if old.document.tree.script(old.document.place).lines.is_empty()
                    && !is_authored(&seen(&old))
                {
                    model.stored.remove(&seen(&old));
                }
            }
            (16 | 17, Some(it)) if it.status != DocumentStatus::Deleted => {
                assert_eq!(seen(&tab.open(&it.id).session), of_file(&it.entry.text));
                model.opened[active].insert(seen(&tab.session));
            }
            (16..=18, Some(it)) if it.status == DocumentStatus::Deleted => {
                tab.workspace.restore(&it.id);
                model.stored.extend(deleted.remove_entry(&of_file(&it.entry.text)));
            }
            (18, Some(it)) => {
                tab.delete(&it.id);
                deleted.extend(model.stored.remove_entry(&of_file(&it.entry.text)));
            }
            (19..=21, _) => {
                let new = &tab
                    .change(|it| it.reduce(if choice == 21 { Action::Redo } else { Action::Undo }))
                    .session;
                if new.handle() == old.handle()
                    && (seen(new) != seen(&old) || !new.document.identity.is_work)
                {
                    model.edit(active, &old, new, time);
                }
            }
            _ => {
                let Some((new, effect)) =
                    edit(&old, time, &mut below).filter(|it| seen(&it.0) != seen(&old))
                else {
                    continue;
                };
                let new = &tab.change(|_| new).change(|it| it.reduce(Jump::ToResult)).session;
                assert_effect(&old, new, &effect);
                let is_typed = effect.adds.is_some_and(|it| it.starts_with("Text"));
                if old.chapter().is_none() || is_typed || old.document.identity.is_work {
                    model.edit(active, &old, new, time);
                }
            }
        }
        let tab = &tabs[active];
        let (document, version) = (&tab.session.document, seen(&tab.session));
        if document.identity.is_work && is_authored(&version) {
            // A run that continues a lesson has only that lesson's texts.
            let is_borrowed = document.study().is_some() && !document.is_lesson();
            assert!(is_borrowed || tab.editing().is_some(), "its name is not shown");
            // Whoever makes a new document, as by leaving the tour, has it open.
            if model.known.insert(version.clone()) {
                model.opened[active].insert(version);
            }
        }
        model.assert_stored(&tabs, fills);
    }
}

#[test]
#[ignore = "slow"]
fn no_sequence_loses_a_text_or_a_command() {
    dynamo_seeds::seeds(40).for_each(|seed| walk(seed, CHOICES));
}

#[test]
fn deleting_the_open_document_closes_it_although_free_play_was_deleted_before() {
    walk(77_310_026, BASIC_CHOICES);
}

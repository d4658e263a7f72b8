//! An embedded lesson stays on the device, unless its host stores it.

use std::rc::Rc;

use dynamo_core::ClientId;
use dynamo_merge::Draft;
use dynamo_session::address;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::{Action, Merge, Session};
use dynamo_session::storage::homework::{Address, Homework, Setting};
use dynamo_session::storage::library::{Library, Scope, Storage};
use dynamo_session::storage::workspace::Workspace;

use super::browser::{Fake, Tab};
use crate::integration::driver::{script, view};

const LESSON: &str = "#lesson=the-item-that-comes-back";
const EXERCISE: usize = 4;
const GET: &str = "c1 get basket";
const SOLVING_PUT: &str = "c1 put basket \"eggs, jam\"";
const QUESTION: usize = 101;

pub fn load(storage: &Fake, hash: &str, address: Address, new_seed: fn() -> u32) -> Tab {
    let library = Library::new(Box::new(storage.clone()), 0);
    let mut workspace = Workspace::new(library);
    workspace.homework = Homework::new(Box::new(storage.clone()), 0, Setting::Embed(address));
    let begun = Session::default().begun_by(address::asked(hash, new_seed).expect(hash));
    let session = workspace.commit(begun);
    Tab { storage: storage.clone(), workspace, session }
}

pub fn embed(storage: &Fake, hash: &str) -> Tab {
    load(storage, hash, Address::Given, || 1)
}

pub fn study(tab: &Tab) -> &Study {
    tab.session.document.study().expect("a lesson")
}

pub fn results(tab: &Tab) -> Rc<Results> {
    tab.session.results(study(tab))
}

fn merging(tab: &Tab) -> Option<Rc<Draft>> {
    tab.session.overlays.merging().map(|merging| merging.draft.clone())
}

pub fn turn(step: usize) -> Action {
    Action::Read(Reader::Turns(step))
}

pub fn answer(task: usize, response: &str) -> Action {
    Action::Read(Reader::Answers(task, response.into()))
}

/// What `Grade::load` does when the host responds with a student and their step.
pub fn respond(tab: &mut Tab, student: &str, step: usize) {
    let own = tab.workspace.homework.defer_to_host(&tab.session);
    tab.change(|_| own).act(turn(step));
    tab.workspace.homework.name_student(student);
    tab.change(Session::clone);
}

#[test]
fn a_reload_keeps_the_page_the_moves_and_the_first_answer() {
    let storage = Fake::default();
    let attempt = script(&embed(&storage, LESSON).act(turn(EXERCISE)).command(GET).session);
    let mut tab = embed(&storage, LESSON);
    assert_eq!((study(&tab).step, script(&tab.session)), (EXERCISE, attempt));
    tab.command(SOLVING_PUT).act(turn(99)).act(answer(QUESTION, "z"));

    let mut tab = embed(&storage, LESSON);
    assert!(study(&tab).is_at_review());
    let solution = study(&tab).tasks[1].solution.clone();
    tab.act(answer(QUESTION, &solution));
    assert_eq!(results(&tab).right, [EXERCISE + 1]);
    assert_eq!(results(&tab).wrong, [QUESTION]);
    assert_eq!(tab.workspace.homework.moves(EXERCISE + 1).expect("moves").commands.len(), 2);
}

#[test]
fn a_reload_keeps_the_open_merge_of_an_exercise_with_its_choices() {
    let storage = Fake::default();
    let mut tab = embed(&storage, LESSON);
    tab.act(turn(EXERCISE)).command(GET);
    let (read, _) = view(&tab.session).requests.last_of(ClientId(1)).expect("a get");
    tab.act(Action::Merge(Merge::Open(read)));
    let draft = Draft { is_text: true, ..Draft::clone(&merging(&tab).expect("a merge")) };
    tab.act(Action::Merge(Merge::Choose(Rc::new(draft))));

    let mut tab = embed(&storage, LESSON);
    assert!(merging(&tab).is_some_and(|draft| draft.is_text));
    tab.act(Action::Merge(Merge::Cancel));
    assert_eq!(merging(&embed(&storage, LESSON)), None);
}

#[test]
fn an_embed_without_work_stores_nothing() {
    let storage = Fake::default();
    embed(&storage, LESSON);
    embed(&storage, "#open=the-write-that-survives").command(GET);
    assert_eq!(storage.names(Scope::Tab), [""; 0]);
    assert!(storage.shared().is_empty());
}

#[test]
fn embeds_of_one_lesson_share_their_answers_and_keep_their_own_pages() {
    let storage = Fake::default();
    let later = format!("{LESSON}&step=3");
    let mut first = embed(&storage, LESSON);
    let mut second = embed(&storage, &later);
    first.act(turn(99)).act(answer(QUESTION, "z")).act(turn(2));
    second.act(turn(EXERCISE)).act(Action::Read(Reader::AsksForHint));
    for (hash, step) in [(LESSON, 2), (&later, EXERCISE)] {
        let tab = embed(&storage, hash);
        assert_eq!(study(&tab).step, step);
        assert_eq!(results(&tab).wrong, [QUESTION]);
        assert_eq!(results(&tab).worth(EXERCISE + 1), 0.75);
    }
}

#[test]
fn pages_turned_after_back_survive_a_reload_from_the_hosts_address() {
    let storage = Fake::default();
    embed(&storage, LESSON).act(turn(2));
    let mut returned = load(&storage, &format!("{LESSON}&step=3"), Address::Rewritten, || 1);
    assert_eq!(study(&returned).step, 2);
    returned.act(turn(3));
    assert_eq!(study(&embed(&storage, LESSON)).step, 3);
}

#[test]
fn a_practice_set_keeps_its_problems_for_its_salt() {
    let storage = Fake::default();
    let mut first = embed(&storage, "#practice=clocks:2");
    first.act(answer(1, "wrong"));
    let again = load(&storage, "#practice=clocks:2", Address::Given, || 2);
    assert_eq!(study(&again).practice, study(&first).practice);
    assert_eq!(results(&again).wrong, [1]);
    assert!(!again.session.is_asking());
    let other = load(&storage, "#practice=clocks:2&salt=7", Address::Given, || 2);
    assert!(other.session.is_asking());
}

#[test]
fn a_host_that_responds_discards_what_was_restored_but_not_new_answers() {
    let storage = Fake::default();
    embed(&storage, LESSON).act(turn(EXERCISE)).command(GET);
    let mut tab = embed(&storage, LESSON);
    assert!(tab.workspace.homework.has_restored_work());
    tab.command(SOLVING_PUT).act(turn(99)).act(answer(QUESTION, "z"));
    respond(&mut tab, "ada", EXERCISE);
    assert!(results(&tab).right.is_empty());
    assert_eq!(results(&tab).wrong, [QUESTION]);
}

#[test]
fn with_a_host_only_the_same_student_gets_their_moves_back() {
    let storage = Fake::default();
    let mut ada = embed(&storage, LESSON);
    respond(&mut ada, "ada", EXERCISE);
    let untouched = script(&ada.session);
    let attempt = script(&ada.command(GET).act(Action::Read(Reader::AsksForHint)).session);
    for (student, expected) in [("bob", untouched), ("ada", attempt)] {
        let mut tab = embed(&storage, LESSON);
        assert_eq!(study(&tab).step, 0);
        respond(&mut tab, student, EXERCISE);
        assert_eq!(script(&tab.session), expected);
        assert!(!results(&tab).has_work());
    }
}

#[test]
fn damaged_texts_are_ignored() {
    let storage = Fake::default();
    embed(&storage, "#practice=clocks:2").act(answer(1, "wrong")).act(turn(1));
    for scope in [Scope::Tab, Scope::Browser] {
        for name in storage.names(scope) {
            storage.write(scope, &name, "{?");
        }
    }
    let tab = embed(&storage, "#practice=clocks:2");
    assert_eq!(study(&tab).step, 0);
    assert!(!results(&tab).has_work());
}

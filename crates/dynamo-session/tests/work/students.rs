//! Work on an assignment stays on the device, and belongs to the student who did it.

use dynamo_session::address::practice_link;
use dynamo_session::course::study::Reader;
use dynamo_session::document::route::Route;
use dynamo_session::session::{Action, Session};
use dynamo_session::storage::homework::{
    Address, Homework, HomeworkAttempt, Keeping, Note, Setting,
};
use dynamo_session::storage::library::{Scope, Storage};
use dynamo_session::storage::workspace::Arrival;

use super::browser::{Fake, Tab};
use super::embedded::{answer, embed, load, respond, results, study, turn};
use crate::integration::driver::script;

const HOMEWORK: &str = include_str!("../steps/homework.md");
const EXERCISE: usize = 4;
const QUESTION: usize = 101;
const BUILT_IN: &str = "#lesson=the-item-that-comes-back";

fn link_to(text: &str) -> String {
    format!("#{}", Route::Markdown(text.into(), 0).fragment().expect("a link"))
}

fn page(storage: &Fake, hash: &str) -> Tab {
    Tab::load(storage.clone(), hash, Arrival::Visit)
}

/// The two places in which a student opens an assignment.
const PLACES: [fn(&Fake, &str) -> Tab; 2] = [page, embed];

/// The attempts that the tab offers, the latest first. It is empty if the tab asks nothing.
fn offered(tab: &Tab) -> Vec<HomeworkAttempt> {
    tab.workspace.homework.question(&tab.session).map_or(Vec::new(), |it| it.attempts.clone())
}

fn continue_attempt(tab: &mut Tab, number: usize) -> &mut Tab {
    let attempt = offered(tab).into_iter().find(|it| it.number == Some(number)).expect("an offer");
    let next = tab.workspace.homework.continue_attempt(&tab.session, &attempt);
    tab.change(|_| next)
}

fn start_afresh(tab: &mut Tab) -> &mut Tab {
    assert!(!offered(tab).is_empty());
    let next = tab.workspace.homework.start_as_another_student(&tab.session);
    tab.change(|_| next)
}

fn hand_in(tab: &mut Tab, name: &str) -> String {
    tab.workspace.homework.hand_in(name);
    tab.workspace.homework.text_to_hand_in(name, study(tab), &results(tab), None)
}

#[test]
fn a_new_tab_restores_nothing_before_its_student_has_chosen() {
    for open in PLACES {
        let (storage, link) = (Fake::default(), link_to(HOMEWORK));
        let mut ada = open(&storage, &link);
        ada.act(turn(99)).act(answer(QUESTION, "a")).act(turn(EXERCISE)).command("crash n5");
        let device = storage.shared();

        let mut next = open(&storage.new_tab(), &link);
        assert_eq!(offered(&next).len(), 1);
        assert!(offered(&next)[0].changed > 0);
        assert!(!results(&next).has_work());
        // What happens behind the question is nobody's work.
        next.act(turn(EXERCISE)).act(Action::Read(Reader::GivesUp));
        assert_eq!(storage.shared(), device);

        continue_attempt(&mut next, 1);
        assert_eq!((study(&next).step, script(&next.session)), (EXERCISE, script(&ada.session)));
        assert_eq!(results(&next).wrong, [QUESTION]);
        assert!(offered(&open(&next.storage, &link)).is_empty());
    }
}

#[test]
fn the_link_of_an_assignment_continues_where_its_student_was() {
    let link = link_to(HOMEWORK);
    for has_tip in [false, true] {
        let mut ada = page(&Fake::default(), &link);
        ada.act(turn(EXERCISE)).command("crash n5");
        if has_tip {
            ada.act(Action::Read(Reader::AsksForHint));
        }
        let left = (EXERCISE, script(&ada.session));
        let place = |tab: &Tab| (study(tab).step, script(&tab.session));

        assert_eq!(place(continue_attempt(&mut page(&ada.storage.new_tab(), &link), 1)), left);
        assert_eq!(place(&page(&ada.storage, &link)), left);
        assert_eq!(place(ada.follow(&link)), left);
        assert_eq!(place(ada.act(Action::Read(Reader::Leaves)).follow(&link)), left);
        // The first page stays within reach.
        assert_eq!(study(ada.act(turn(0))).step, 0);
        assert_eq!(study(ada.reload(Arrival::Reload)).step, 0);
    }
}

#[test]
fn a_result_a_tip_moves_and_a_part_of_an_answer_are_asked_about_but_a_visit_is_not() {
    let works: [fn(&mut Tab); 4] = [
        |tab| _ = tab.act(answer(QUESTION, "a")),
        |tab| _ = tab.act(Action::Read(Reader::AsksForHint)),
        |tab| _ = tab.command("crash n5"),
        |tab| tab.workspace.homework.keep_note(Note::Ticks, QUESTION, "b"),
    ];
    for (open, work) in PLACES.into_iter().flat_map(|open| works.map(|work| (open, work))) {
        let (storage, link) = (Fake::default(), link_to(HOMEWORK));
        let mut tab = open(&storage, &link);
        tab.act(turn(3)).act(Action::Read(Reader::Predicts(vec![0]))).act(turn(EXERCISE));
        assert!(offered(&open(&storage.new_tab(), &link)).is_empty());
        work(&mut tab);
        assert_eq!(offered(&open(&storage.new_tab(), &link)).len(), 1);
    }
}

#[test]
fn each_student_has_an_attempt_which_keeps_the_name_that_it_was_handed_in_with() {
    let (storage, link) = (Fake::default(), link_to(HOMEWORK));
    let mut ada = page(&storage, &link);
    let text = hand_in(ada.act(turn(99)).act(answer(QUESTION, "b")), "Ada");
    assert!(text.contains("Attempt: 1 on this device\n\n"), "{text}");

    // An embed of the same lesson follows the same rule, and has the same attempts.
    let mut bob = embed(&storage.new_tab(), &link);
    start_afresh(&mut bob);
    let mut bob = embed(&bob.storage, &link);
    assert!(offered(&bob).is_empty() && !results(&bob).has_work());
    assert_eq!(bob.workspace.homework.name(), "");
    let text = hand_in(bob.act(turn(99)).act(answer(QUESTION, "a")), "Bob");
    assert!(text.contains("Attempt: 2 on this device") && text.contains("Answer: (a)"), "{text}");

    let mut eve = page(&storage.new_tab(), &link);
    let names: Vec<_> = offered(&eve).into_iter().filter_map(|it| it.handed_in_as).collect();
    assert_eq!(names, ["Bob", "Ada"]);
    assert_eq!(continue_attempt(&mut eve, 1).workspace.homework.name(), "Ada");
    let text = hand_in(&mut eve, "Eve");
    assert!(text.contains("First handed in as: Ada") && text.contains("Answer: (b)"), "{text}");
}

#[test]
fn two_tabs_that_were_opened_before_any_work_do_not_mix_their_answers() {
    let (storage, link) = (Fake::default(), link_to(HOMEWORK));
    let mut tabs = [page(&storage.new_tab(), &link), page(&storage.new_tab(), &link)];
    for (tab, response) in tabs.iter_mut().zip(["a", "b"]) {
        tab.act(turn(99)).act(answer(QUESTION, response));
        assert_eq!(results(tab).responses[&QUESTION], response);
    }
    assert!(hand_in(&mut tabs[1], "Bob").contains("Attempt: 2 "));
}

#[test]
fn one_answer_serves_all_embeds_of_a_lesson_in_the_tab() {
    let storage = Fake::default();
    embed(&storage, BUILT_IN).act(answer(QUESTION, "z"));
    let tab = storage.new_tab();
    let mut second = embed(&tab, &format!("{BUILT_IN}&step=3"));
    continue_attempt(&mut embed(&tab, BUILT_IN), 1);
    assert!(offered(second.change(Session::clone)).is_empty());
    assert_eq!((study(&second).step, &results(&second).wrong[..]), (2, &[QUESTION][..]));
}

#[test]
fn own_progress_an_author_and_an_ungraded_copy_ask_nothing_and_take_no_attempt() {
    let (storage, link) = (Fake::default(), link_to(HOMEWORK));
    page(&storage, BUILT_IN).act(answer(QUESTION, "z"));
    assert_eq!(results(&page(&storage.new_tab(), BUILT_IN)).wrong, [QUESTION]);
    let embedded = embed(&storage.new_tab(), BUILT_IN);
    assert!(offered(&embedded).is_empty() && !results(&embedded).has_work());

    page(&storage.new_tab(), &link).act(answer(QUESTION, "a"));
    let mut author = page(&storage.new_tab(), "#free");
    author.open_file(HOMEWORK);
    let mut ungraded = page(&storage.new_tab(), "#free");
    let tab_storage = Box::new(ungraded.storage.clone());
    ungraded.workspace.homework = Homework::new(tab_storage, 0, Setting::Ungraded);
    ungraded.follow(&link);
    for tab in [author, ungraded] {
        assert!(offered(&tab).is_empty() && !results(&tab).has_work());
    }
}

#[test]
fn an_authors_trial_is_no_attempt() {
    let mut teacher = super::lecture::week();
    teacher.change(|session| session.trial().expect("a lesson"));
    let link = link_to(study(&teacher).source().expect("a text"));
    teacher.act(turn(6)).act(Action::Read(Reader::GivesUp));
    assert!(!results(teacher.follow(&link)).has_work());
    assert!(offered(teacher.another().follow(&link)).is_empty());
}

#[test]
fn an_attempt_at_a_set_keeps_its_problems_and_another_gets_new_ones_unless_they_are_fixed() {
    for (link, is_fixed) in
        [("#practice=clocks:2&salt=5", false), ("#practice=clocks:2&seed=9", true)]
    {
        let storage = Fake::default();
        let mut ada = load(&storage, link, Address::Given, || 1);
        ada.act(answer(1, "wrong"));
        let mut again = load(&storage.new_tab(), link, Address::Given, || 2);
        assert_eq!(study(continue_attempt(&mut again, 1)).id, study(&ada).id);
        assert_eq!(results(&again).wrong, [1]);
        assert_eq!(again.workspace.homework.assigned_lesson().expect("a set").id, study(&ada).id);

        let mut bob = load(&storage.new_tab(), link, Address::Given, || 3);
        assert_eq!(study(start_afresh(&mut bob)).id == study(&ada).id, is_fixed);
        assert!(bob.session.is_asking());
        let reloaded = load(&bob.storage, link, Address::Given, || 4);
        assert_eq!(study(&reloaded).id, study(&bob).id);
    }
}

#[test]
fn new_problems_of_an_assigned_set_are_a_further_attempt() {
    let mut tab = page(&Fake::default(), "#practice=clocks:1&salt=5");
    // The page's address gains the seed, and loses the salt.
    tab.act(answer(1, "wrong")).reload(Arrival::Reload);
    assert_eq!(results(&tab).wrong, [1]);
    let more = practice_link::fresh("clocks:1".parse().expect("a set"), 77, 0);
    let next = tab.workspace.homework.practise_again(&tab.session, more);
    tab.change(|_| next).act(answer(1, "wrong"));
    assert!(hand_in(&mut tab, "Ada").contains("Attempt: 2 "));
}

#[test]
fn own_practice_with_a_part_of_an_answer_continues_in_a_new_tab_without_a_question() {
    let mut tab = Tab::first();
    let problems = practice_link::fresh("clocks:2".parse().expect("a set"), 77, 0);
    let next = tab.workspace.homework.practise(&tab.session, problems);
    assert!(tab.change(|_| next).workspace.homework.unfinished_practice().is_empty());
    tab.workspace.homework.keep_note(Note::Problem, 1, "\n1 2");

    let mut later = tab.another();
    let set = later.workspace.homework.unfinished_practice()[0];
    later.act(dynamo_session::session::Navigate::Study(Box::new(set.study()), set.step));
    assert_eq!(study(&later).id, study(&tab).id);
    assert_eq!(later.workspace.homework.note(Note::Problem, 1), "\n1 2");
    assert!(hand_in(&mut later, "Ada").contains("Attempt: 1 on this device (own practice)"));
}

#[test]
fn a_reload_and_a_return_keep_an_answered_prediction() {
    for open in PLACES {
        let storage = Fake::default();
        let link = link_to(HOMEWORK).replace("step=1", "step=4");
        let mut tab = open(&storage, &link);
        assert!(tab.session.reading().awaits_prediction());
        tab.act(Action::Read(Reader::Predicts(vec![1])));
        let mut tab = open(&storage, &link);
        assert_eq!(study(&tab).prediction, Some(vec![1]));
        assert!(tab.session.reading().is_step_over());
        assert_eq!(study(tab.act(turn(EXERCISE)).act(turn(3))).prediction, Some(vec![1]));
        assert!(tab.act(super::lecture::PRESENT).session.reading().awaits_prediction());
    }
}

#[test]
fn a_hosts_late_answer_withdraws_the_question_and_changes_no_attempt() {
    for has_continued in [false, true] {
        let storage = Fake::default();
        embed(&storage, BUILT_IN).act(turn(99)).act(answer(QUESTION, "z"));
        let mut tab = embed(&storage.new_tab(), BUILT_IN);
        if has_continued {
            continue_attempt(&mut tab, 1);
        }
        let device = storage.shared();
        respond(&mut tab, "bob", EXERCISE);
        assert!(offered(&tab).is_empty() && !results(&tab).has_work());
        tab.command("crash n5").act(answer(QUESTION, "y"));
        assert_eq!(storage.shared(), device);
    }
}

#[test]
fn no_score_is_evicted_and_none_has_a_key_that_an_earlier_release_removes() {
    let storage = Fake::default();
    let link = |seed| format!("#practice=clocks:1&seed={seed}");
    for seed in 0..205 {
        embed(&storage.new_tab(), &link(seed)).act(answer(1, "wrong"));
    }
    assert!(storage.shared().keys().all(|key| key.starts_with("homework.")));
    assert_eq!(offered(&page(&storage.new_tab(), &link(0))).len(), 1);
}

#[test]
fn what_a_full_device_refuses_lasts_in_the_tab_and_moves_there_later() {
    let (storage, link) = (Fake::default(), link_to(HOMEWORK));
    storage.is_full.set(true);
    let mut tab = embed(&storage, &link);
    assert_eq!(tab.workspace.homework.keeping(), Keeping::Tab);
    assert!(!hand_in(tab.act(answer(QUESTION, "a")), "Ada").contains("Attempt"));
    let mut tab = embed(&storage, &link);
    assert_eq!(results(&tab).wrong, [QUESTION]);
    storage.is_full.set(false);
    assert_eq!(tab.act(turn(1)).workspace.homework.keeping(), Keeping::Device);
    assert_eq!(offered(&embed(&storage.new_tab(), &link)).len(), 1);
}

#[test]
fn scores_of_an_earlier_release_arrive_also_later_and_stay_erased() {
    let (storage, link) = (Fake::default(), link_to(HOMEWORK));
    let id = study(&page(&storage.new_tab(), &link)).id.clone();
    let store = |wrong: &str| {
        let line = format!(r#"{id} {{"step":5,"wrong":[{wrong}],"best":0.0}}"#);
        storage.write(Scope::Browser, "results", &line);
    };
    for (stored, wrong) in [("101", vec![QUESTION]), ("101,5", vec![QUESTION, 5])] {
        store(stored);
        let mut tab = page(&storage.new_tab(), &link);
        assert_eq!(offered(&tab).len(), 1);
        assert_eq!(results(continue_attempt(&mut tab, 1)).wrong, wrong);
    }
    page(&storage.new_tab(), "#free").act(Action::ForgetResults);
    assert!(offered(&page(&storage.new_tab(), &link)).is_empty());
}

#[test]
fn an_embed_of_an_earlier_release_keeps_its_work_through_a_reload() {
    let storage = Fake::default();
    storage.write(Scope::Tab, "seed.clocks:2.0", "7");
    storage.write(Scope::Tab, "results.practice=clocks:2&seed=7", r#"{"step":1,"wrong":[1]}"#);
    storage.write(Scope::Tab, "problem-draft.practice=clocks:2&seed=7&step=1", "\n1 2");
    for _ in 0..2 {
        let tab = embed(&storage, "#practice=clocks:2");
        assert_eq!(results(&tab).wrong, [1]);
        assert_eq!(tab.workspace.homework.note(Note::Problem, 2), "\n1 2");
    }
}

#[test]
fn a_duplicated_tab_adds_to_the_same_attempt() {
    let link = "#practice=clocks:2&salt=5";
    let mut original = embed(&Fake::default(), link);
    let duplicate = original.storage.new_tab();
    duplicate.areas[1].replace(original.storage.areas[1].borrow().clone());
    embed(&duplicate, link).act(answer(1, "wrong"));
    original.act(turn(1)).act(answer(2, "wrong"));
    let mut later = embed(&original.storage.new_tab(), link);
    assert_eq!(results(continue_attempt(&mut later, 1)).wrong, [1, 2]);
}

#[test]
fn another_student_who_follows_the_address_of_an_attempt_has_its_assignment_but_not_its_problems() {
    let (storage, link) = (Fake::default(), "#practice=clocks:2&salt=5");
    let mut ada = page(&storage, link);
    ada.act(answer(1, "wrong"));
    let mut bob = page(&storage.new_tab(), &format!("#{}", study(&ada).id));
    bob.workspace.homework.keep_name("Ada");
    assert_eq!(start_afresh(&mut bob).act(answer(1, "wrong")).workspace.homework.name(), "");
    assert_ne!(study(&bob).id, study(&ada).id);
    assert_eq!(offered(&page(&storage.new_tab(), link)).len(), 2);
}

#[test]
fn a_hit_of_the_search_leaves_the_stored_results_as_they_are() {
    let storage = Fake::default();
    page(&storage, BUILT_IN).act(turn(EXERCISE)).act(Action::Read(Reader::AsksForHint));
    let device = storage.shared();
    page(&storage.new_tab(), &format!("{BUILT_IN}&step=2&from=search"));
    assert_eq!(storage.shared(), device);
}

#[test]
fn each_unfinished_set_is_listed_by_name_until_it_is_finished() {
    let mut tab = Tab::first();
    let practise = |tab: &mut Tab, set: &str| {
        let problems = practice_link::fresh(set.parse().expect("a set"), 77, 0);
        let next = tab.workspace.homework.practise(&tab.session, problems);
        tab.change(|_| next);
    };
    let listed = |tab: &Tab| {
        let sets = tab.another().workspace.homework.unfinished_practice();
        Vec::from_iter(sets.iter().map(|set| format!("{} {}", set.name(), set.step)))
    };
    practise(&mut tab, "clocks:2,quorum:1");
    tab.act(answer(1, "x"));
    practise(&mut tab, "history:1");
    tab.workspace.homework.keep_note(Note::Problem, 1, "1");
    let first = "Comparing vector clocks, Quorums in a partition 1";
    assert_eq!(listed(&tab), ["What a get returns 0", first]);
    assert_eq!(listed(tab.act(answer(1, "x"))), [first]);
}

fn delete_attempt(tab: &mut Tab, number: usize) -> &mut Tab {
    let attempt = offered(tab).into_iter().find(|it| it.number == Some(number)).expect("an offer");
    let next = tab.workspace.homework.delete_attempt(&tab.session, &attempt);
    tab.change(|_| next)
}

#[test]
fn a_deleted_attempt_leaves_no_name_or_answer_but_still_counts() {
    for open in PLACES {
        for link in [link_to(HOMEWORK), "#practice=clocks:1&salt=5".into()] {
            let storage = Fake::default();
            let task = if link.contains("practice") { 1 } else { QUESTION };
            hand_in(open(&storage, &link).act(answer(task, "a")), "Ada");
            let mut second = open(&storage.new_tab(), &link);
            hand_in(start_afresh(&mut second).act(answer(task, "b")), "Grace");

            let mut third = open(&storage.new_tab(), &link);
            assert_eq!(offered(delete_attempt(&mut third, 2)).len(), 1);
            assert!(offered(delete_attempt(&mut third, 1)).is_empty());
            let device = format!("{:?}", storage.shared());
            assert!(
                ["Ada", "Grace", "responses"].iter().all(|it| !device.contains(it)),
                "{device}"
            );
            assert!(offered(&open(&storage.new_tab(), &link)).is_empty());
            assert!(hand_in(third.act(answer(task, "a")), "Bo").contains("Attempt: 3 on"));
        }
    }
}

#[test]
fn erasing_all_progress_keeps_the_count_of_attempts() {
    let (storage, link) = (Fake::default(), link_to(HOMEWORK));
    hand_in(page(&storage, &link).act(answer(QUESTION, "a")), "Ada");
    page(&storage.new_tab(), "#free").act(Action::ForgetResults);
    let mut next = page(&storage.new_tab(), &link);
    assert!(offered(&next).is_empty());
    assert!(hand_in(next.act(answer(QUESTION, "b")), "Ada").contains("Attempt: 2 on"));
}

#[test]
fn a_deleted_attempt_of_an_earlier_release_is_not_imported_again() {
    let (storage, link) = (Fake::default(), link_to(HOMEWORK));
    let id = study(&page(&Fake::default(), &link)).id.clone();
    let other = r#"gossip {"step":2}"#;
    storage.write(
        Scope::Browser,
        "results",
        &format!("{id} {{\"step\":2,\"wrong\":[101]}}\n{other}"),
    );
    delete_attempt(&mut page(&storage, &link), 1);
    assert!(offered(&page(&storage.new_tab(), &link)).is_empty());
    assert_eq!(storage.read(Scope::Browser, "results").as_deref(), Some(other));
}

#[test]
fn two_assignments_of_one_set_are_handed_in_with_their_own_numbers() {
    for salt in [3, 4] {
        let mut tab = page(&Fake::default(), &format!("#practice=clocks:2&salt={salt}"));
        tab.act(answer(1, "a")).reload(Arrival::Reload);
        assert!(hand_in(&mut tab, "Ada").contains(&format!("\nAssignment: {salt}\n")));
    }
}

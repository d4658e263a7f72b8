//! Links, files and names of released versions, as the page opens them.
#![cfg(not(target_arch = "wasm32"))]

use dynamo_analysis::overview::Tab;
use dynamo_lab::health::period::Period;
use dynamo_lessons::Lesson;
use dynamo_merge::Draft;
use dynamo_session::address::options::with_options;
use dynamo_session::address::practice_link::seed_of;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::Study;
use dynamo_session::merge::Merging;
use dynamo_session::session::{Action, Navigate, Session, Touring, Transport};
use dynamo_session::tour::examples;
use dynamo_sim::history::Saved;
use dynamo_sim::history::link::Link;
use dynamo_sim::history::recorded::Recorded;
use dynamo_sim::{Moment, Time};
use dynamo_testkit::released::{Sample, sample, samples};
use itertools::Itertools;

use crate::integration::driver::{asked, view};

fn open(action: Action) -> Session {
    Session::default().reduce(action)
}

/// What the page says, if it says something; never as of something that went wrong.
fn said(session: &Session) -> Option<&str> {
    let notice = session.notice()?;
    assert!(!notice.is_error, "{}", notice.text);
    Some(&notice.text)
}

#[test]
fn every_name_of_a_famous_run_leads_to_a_run_of_its_own() {
    for names in samples("famous-runs.txt") {
        let mut titles: Vec<&str> = Vec::new();
        for name in names.text.lines() {
            let run = examples::named(name).unwrap_or_else(|| panic!("{name} is gone"));
            let Some(Action::Navigate(Navigate::OpenLink(link))) =
                asked(&format!("#open={name}&t=400ms"))
            else {
                panic!("{name} does not open");
            };
            assert_eq!(link.script.title(), Some(run.title()));
            assert_eq!(link.bookmark.expect("a place").moment, Moment::at(Time(400_000)));
            assert!(!titles.contains(&run.title()), "{name}");
            titles.push(run.title());
        }
    }
}

#[test]
fn a_run_that_goes_otherwise_today_says_since_when_and_by_which_version() {
    let saved: Saved = examples::RUNS[1].script().parse().expect("a script");
    let page = open(Action::Navigate(Navigate::Open(Box::new(saved))));
    let Link { script, recorded, .. } = page.link();
    let mut recorded = recorded.expect("marks");
    recorded.version = "0.1.9".into();
    let link = |recorded: &Recorded| {
        let link =
            Link { script: script.clone(), bookmark: None, recorded: Some(recorded.clone()) };
        open(Action::Navigate(Navigate::OpenLink(Box::new(link))))
    };
    let file = |recorded: &Recorded| {
        let saved = Saved { recorded: Some(recorded.clone()), ..page.saved() };
        let saved = saved.to_string().parse().expect("a saved file");
        open(Action::Navigate(Navigate::Open(Box::new(saved))))
    };
    assert_eq!((said(&link(&recorded)), said(&file(&recorded))), (None, None));

    recorded.marks[6] ^= 1;
    let told = link(&recorded);
    let told = said(&told).expect("a sentence");
    let seconds = told
        .strip_prefix(
            "This run was recorded with version 0.1.9. In this version it diverges after ",
        )
        .and_then(|rest| rest.strip_suffix(" s."))
        .unwrap_or_else(|| panic!("{told}"));
    assert!((1.0..8.0).contains(&seconds.parse::<f64>().expect("seconds")), "{told}");
    assert_eq!(said(&file(&recorded)), Some(told));

    recorded.marks[0] ^= 1;
    let told = "This run was recorded with version 0.1.9. It may differ in this version.";
    assert_eq!(said(&link(&recorded)), Some(told));
}

#[test]
fn a_file_of_0_1_0_opens_where_somebody_looked_and_claims_nothing() {
    let saved: Saved = sample("0.1.0/saved/nested-branches.txt").parse();
    let page = open(Action::Navigate(Navigate::Open(Box::new(saved.clone()))));
    assert_eq!(said(&page), None);
    assert_eq!((&*page.document.tree, page.document.place), (&saved.tree, saved.shown));
    assert_eq!(page.playhead(), saved.bookmark.expect("a place").moment);
}

#[test]
fn a_link_opens_its_run() {
    for links in samples("links.txt") {
        for (name, fragment) in links.rows() {
            let Some(Action::Navigate(Navigate::OpenLink(link))) = asked(fragment) else {
                panic!("{name} does not open")
            };
            let page = open(Action::Navigate(Navigate::OpenLink(link.clone())));
            assert_eq!(*page.document.run.get().script(), link.script, "{name}");
            // Whether it goes otherwise today is for the run to say.
            if let Some(said) = said(&page) {
                let version = link.recorded.expect("a version").version;
                let start = format!("This run was recorded with version {version}. ");
                assert!(said.starts_with(&start), "{said}");
            }
        }
    }
}

#[test]
fn a_lesson_link_opens_its_lesson_at_its_step() {
    let (link, file) =
        (sample("678c2f7/lesson-link.txt"), sample("678c2f7/lessons/a-busy-friday.md"));
    let Some(Action::Navigate(Navigate::Study(study, step))) = asked(link.text.trim()) else {
        panic!("no lesson")
    };
    assert_eq!((study.text.as_deref(), step), (Some(file.text.as_str()), 3));
    assert_eq!(*study.lesson, file.parse::<Lesson>());
}

fn study(fragment: &str) -> Study {
    let Some(Action::Navigate(Navigate::Study(study, _))) = asked(fragment) else {
        panic!("{fragment} does not open")
    };
    *study
}

/// Stored results refer to tasks by their number, and to options by their letter.
#[test]
fn the_lessons_keep_their_graded_tasks() {
    for tasks in samples("lesson-tasks.txt") {
        for line in tasks.text.lines() {
            let mut words = line.split(' ');
            let study = study(&format!("#lesson={}", words.next().expect("a name")));
            let now: Vec<_> =
                study.tasks.iter().map(|it| format!("{}={}", it.id, it.solution)).collect();
            assert!(words.all(|task| now.iter().any(|it| it == task)), "{line} became {now:?}");
        }
    }
}

#[test]
fn scorm_records_keep_their_score_and_their_students_problems() {
    // The record of 0.2.0 does not name its lesson, so only the browser tests read it.
    for records in samples("browser/scorm.json").filter(|sample| sample.release != "0.2.0") {
        for record in list(&records).iter().filter(|record| record["cmi.suspend_data"].is_string())
        {
            let field = |name: &str| record[name].as_str().expect(name);
            let state = field("cmi.suspend_data");
            let study = match field("fragment").split_once("&salt=") {
                Some((set, salt)) => {
                    // `scorm.js` appends the attempt, in the releases that store one.
                    let id = ["cmi.core.student_id", "cmi.core.lesson_location"];
                    let id = id.iter().filter_map(|name| record[name].as_str()).join(" ");
                    let seed = seed_of(&id, salt.parse().expect("a salt"));
                    study(&format!("{set}&seed={seed}"))
                }
                None => study(field("fragment")),
            };
            let stored = Results::read(state, &study).expect("results");
            let percent = |results: &Results| (results.score(&study) * 100.0).round().to_string();
            let earned = Results { best: None, ..stored.clone() };
            assert_eq!([percent(&stored), percent(&earned)], [field("cmi.core.score.raw"); 2]);
            let json = |text: &str| serde_json::from_str::<serde_json::Value>(text).expect("JSON");
            let now = json(&stored.written(&study));
            for (name, value) in json(state).as_object().expect("an object") {
                assert_eq!(&now[name], value, "{name}");
            }
            for task in study.tasks.iter().filter(|it| stored.responses.contains_key(&it.number)) {
                let is_right = stored.responses[&task.number] == task.solution;
                let is_exercise = task.solution.is_empty();
                assert!(
                    is_exercise || is_right == stored.right.contains(&task.number),
                    "{}",
                    task.id
                );
            }
        }
    }
}

fn list(sample: &Sample) -> Vec<serde_json::Value> {
    serde_json::from_str(&sample.text).expect("a list")
}

fn file(text: &str) -> Session {
    open(Action::Navigate(Navigate::Open(Box::new(text.parse().expect("a saved file")))))
}

fn follow(hash: &str) -> Session {
    with_options(open(asked(hash).unwrap_or_else(|| panic!("{hash} does not open"))), hash)
}

/// Asserts that the setup, the commands with their comments, the time and the key are those of a
/// saved file. The title may differ, because a chapter's number can change.
fn assert_shows(page: &Session, text: &str) {
    let parts = |saved: Saved| (saved.script().setup, saved.script().lines, saved.bookmark);
    assert_eq!(parts(page.saved()), parts(text.parse().expect("a saved file")));
    assert_eq!(said(page), None, "{text}");
}

fn chapter(page: &Session) -> Option<&'static str> {
    page.chapter().map(|it| it.name())
}

/// The files, and the links of `dynamo.link()`, name their chapter only by its numbered title.
#[test]
fn files_and_links_continue_their_chapter() {
    // 045fec5 has only the first script of each chapter, which the browser tests open.
    for chapters in samples("chapters.json").filter(|sample| sample.release != "045fec5") {
        for row in list(&chapters) {
            let field = |name: &str| row[name].as_str().expect(name);
            let name = field("name");
            assert_eq!(chapter(&follow(&format!("#chapter={name}"))), Some(name));
            let saved = chapters.related(&format!("saved/chapter-{name}.txt")).text.clone();
            for (page, text) in [
                (file(field("start")), field("start")),
                (file(&saved), &saved),
                (follow(field("link")), &saved),
                (follow(field("bare")), &saved),
            ] {
                assert_eq!(chapter(&page), Some(name));
                assert_shows(&page, text);
                let next = page.reduce(Touring::Next);
                assert_eq!((chapter(&next), said(&next)), (Some(name), None));
                assert_ne!(next.saved().tree, page.saved().tree, "{name} has no next step");
            }
        }
    }
}

#[test]
fn the_file_of_a_finished_chapter_opens_in_that_chapter() {
    for saved in samples("saved/*.txt") {
        let Some(name) = saved.name().strip_prefix("finished-") else { continue };
        let page = file(&saved.text);
        assert_eq!(chapter(&page), Some(name));
        assert_shows(&page, &saved.text);
    }
}

#[test]
fn a_script_keeps_the_captions_modes_and_views_of_its_steps() {
    for narration in samples("narrated-steps.json") {
        let text = narration.related("saved/narrated.txt").text.clone();
        let page = file(&text);
        assert_shows(&page, &text);
        let count = page.document.run.index().steps.all().len();
        let mut steps = (0..count).map(|step| page.reduce(Transport::GoTo(step)));
        for step in list(&narration) {
            let field = |name: &str| step[name].as_str().expect(name);
            let is_it = |page: Session| {
                let (run, mode) = (&page.document.run, page.mode());
                let view = run.get().view_at(page.saved().bookmark.expect("a bookmark").moment);
                let tab = page.selection.view.unwrap_or(Tab::of(mode)[0]);
                // The page wrote the other captions itself, and may reword them.
                let has_caption = !text.contains(field("caption"))
                    || run.caption_in(mode, &view, None, Default::default(), None, None).as_deref()
                        == step["caption"].as_str();
                has_caption && mode.name() == field("mode") && tab.name() == field("view")
            };
            assert!(steps.any(is_it), "{step}");
        }
    }
}

#[test]
fn links_keep_their_mode_view_and_comparison() {
    for links in samples("view-links.txt") {
        for line in links.text.lines() {
            let (look, hash) = line.rsplit_once(' ').expect("a mode, a view and a link");
            let page = follow(hash);
            let mut saved: Saved = links.related("saved/narrated.txt").parse();
            // Under a workload, All keys stores no key.
            if let Some(bookmark) = saved.bookmark.as_mut().filter(|_| !hash.contains("&key=")) {
                bookmark.key = None;
            }
            assert_shows(&page, &saved.to_string());
            let view = page.selection.view.map(Tab::name).unwrap_or_default();
            assert_eq!(format!("{} {view}", page.mode().name()), look);
        }
    }
    let compared = |hash: &str| {
        let page = follow(hash);
        // Its traffic is forwarded past a crashed first replica, which then led to a fallback.
        assert!(said(&page).is_some_and(|notice| notice.ends_with("it diverges after 1.57 s.")));
        assert_eq!(page.selection.view, Some(Tab::Traffic));
        page.document.variant().expect("a comparison").name()
    };
    assert_eq!(
        sample("fc42db3/compare-links.txt").text.lines().map(compared).collect::<Vec<_>>(),
        ["strict quorum", "no hinted handoff", "last write wins", "R = 1, W = 1"]
    );
}

#[test]
fn links_keep_their_packed_comparison_and_their_period() {
    let links = sample("39655e11/links.txt");
    let [compared, alone] =
        links.rows().map(|(_, fragment)| follow(&format!("#{fragment}"))).collect_array().unwrap();
    let variant = compared.document.variant().expect("a comparison");
    assert_eq!(variant.name(), "R = 5, W = 5, strict quorum");
    assert_eq!(compared.selection.period, Some(Period::Fault(0)));
    assert!(alone.document.variant().is_none());
    assert_eq!(alone.selection.period, Some(Period::WholeRun));
    for page in [compared, alone] {
        assert_eq!(page.selection.view, Some(Tab::Traffic));
        assert_eq!(said(&page), None);
    }
}

/// Their scripts hold the questions in comments, and their lessons use `goal result` and `until TIME`.
#[test]
fn lessons_keep_their_questions_and_solutions() {
    for links in samples("lesson-links.txt") {
        for (name, hash) in links.rows() {
            let script = links.related(&format!("saved/{name}.txt")).text.clone();
            let text = links.related(&format!("lessons/{name}.md")).text.clone();
            let (list, lesson) = (file(&script), follow(hash));
            assert_shows(&list, &script);
            assert_eq!((&lesson.text(), dynamo_lessons::unsolved(&text)), (&text, None));
            let steps = |page: &Session| {
                let study = page.document.study().expect("a lesson");
                let stops = study.lesson.steps.iter().map(|it| (it.stop(), it.prediction.len()));
                (stops.collect::<Vec<_>>(), study.tasks.len())
            };
            let questions = script.matches("# [question one]").count();
            assert_eq!(steps(&lesson).1, 1 + questions, "{name} has one exercise");
            for list in [list, lesson.with_list(&text).expect("the list of steps shows it")] {
                let trial = list.trial().expect("it is ready for students");
                assert_eq!(steps(&trial), steps(&lesson), "{name}");
                for (_, part) in script.lines().filter_map(|it| it.split_once("] ")) {
                    assert!(part.starts_with("result ") || trial.text().contains(part), "{part}");
                }
            }
        }
    }
}

/// A draft finds its conflict and its rows by hashes, which a browser has computed.
#[test]
fn a_merge_draft_gives_the_value_that_its_release_put() {
    let mut compared = 0;
    for stored in samples("browser/*merge.json") {
        let tab: serde_json::Value = stored.parse();
        let Some(merged) = tab["merged"].as_str() else { continue };
        let entry = |name: &str| tab["session"][name].as_str()?.split_once('\n');
        let (_, saved) = entry("dynamo.on-screen")
            .or_else(|| entry("dynamo.shown"))
            .expect("a fragment and a file");
        let (read, draft) = entry("dynamo.merge").expect("a request and a draft");
        let (view, draft) = (view(&file(saved)), Draft::parse(draft).expect("a draft"));
        let mut reads = view.clients.values().flat_map(|client| client.answers.values());
        let read = *reads.find(|request| request.to_string() == read).expect("the get");
        let merging = Merging::of(&view, read, &draft, false).expect("siblings");
        assert_eq!(merging.comparison().text(&merging.draft).ok(), Some(Some(merged.into())));
        compared += 1;
    }
    assert!(compared > 0);
}

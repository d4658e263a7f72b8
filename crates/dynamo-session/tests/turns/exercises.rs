//! The clicks of an exercise's last tip solve it at any pace.

use dynamo_lessons::{Act, plain};
use dynamo_session::address::lesson;
use dynamo_session::session::{Action, Jump, Session};
use dynamo_session::shown::exercise::{Control, Entries, controls};
use regex_lite::Regex;

use crate::integration::driver::{Case, PACES, after_all, command, script, shown, waited};

/// The labels of the controls that a tip uses, each with what is chosen or typed there.
fn moves(tip: &str) -> Entries {
    let phrases = [
        r#"choose (?<list>node|client) (?<option>\w+)"#,
        r#"(?:set|and) (?<setting>"[^"]+"|\w+) to (?<choice>\w+)"#,
        r#"enter (?<text>"[^"]+")(?<key> as the key)?"#,
        r#"(?:click|turn on|turn off) (?<button>"[^"]+"|\w+)"#,
        r#"(?:same with|and) (?<next>n\d)"#,
    ];
    let pattern = Regex::new(&format!("(?i){}", phrases.join("|"))).expect("a pattern");
    let mut moves = Entries::new();
    for found in pattern.captures_iter(&tip.replace(['“', '”'], "\"")) {
        let part = |name| found.name(name).map(|text| text.as_str().replace('"', ""));
        let field = if part("key").is_some() { "Key" } else { "Value" };
        moves.extend(part("list").zip(part("option")));
        moves.extend(part("setting").zip(part("choice")));
        moves.extend(part("text").map(|text| (field.into(), text)));
        moves.extend(part("button").map(|label| (label, "true".into())));
        if let Some((node, button)) = part("next").zip(moves.last().cloned()) {
            moves.extend([("Node".into(), node), button]);
        }
    }
    moves
}

/// The action of a control, unless the control only remembers what is entered.
fn operate(
    session: &Session,
    entries: &mut Entries,
    name: &str,
    mut value: String,
) -> Option<Action> {
    let (study, turn) = (session.document.study()?, shown(session, session.playhead()).in_turn());
    let all = controls(&study.lesson.steps[study.step], &turn.run, &turn.view, entries);
    let (label, control) =
        all.into_iter().find(|(label, _)| label.eq_ignore_ascii_case(name)).expect(name);
    let action = match control {
        Control::Button(action) => Some(action.expect(name)),
        Control::Switch(_, action) => action,
        Control::List(options, _) => {
            let is_meant = |option: &str| option.split(' ').next() == Some(&value);
            let (option, action) =
                options.into_iter().find(|(option, _)| is_meant(option)).expect(name);
            value = option;
            action
        }
        Control::Text(_) | Control::Merge(_) => None,
    };
    entries.insert(0, (label, value));
    action
}

fn attempt(start: &Session, tip: &str, wait: &dyn Fn(&Session) -> Session) -> Session {
    let (mut session, mut entries) = (start.clone(), Entries::new());
    for (name, value) in moves(tip) {
        if let Some(action) = operate(&session, &mut entries, &name, value) {
            session = wait(&session.reduce(action));
        }
    }
    session.reduce(Jump::ToResult)
}

fn has_point(session: &Session) -> bool {
    let study = session.document.study().expect("a lesson");
    session.results(study).score(study) > 0.0
}

#[test]
#[ignore = "slow"]
fn every_solution_gives_the_script_of_a_patient_student() {
    let mut exercises = 0;
    for entry in dynamo_lessons::syllabus().into_iter().flat_map(|topic| topic.lessons) {
        let steps =
            dynamo_lessons::named(&entry.name).expect("a lesson").expect("a valid one").steps;
        for (index, step) in
            steps.iter().enumerate().filter(|(_, step)| matches!(step.act, Act::Goal(_)))
        {
            let tip = plain(step.hints.last().expect("a tip"));
            let _case = Case(format!("{}: {tip}", entry.name));
            let start = Session::default().reduce(lesson(&entry.name, index));
            let patient =
                script(&attempt(&start, &tip, &|session: &Session| session.reduce(Jump::ToResult)));
            for millis in PACES {
                let hasty = attempt(&start, &tip, &|session| waited(session, millis));
                assert_eq!(script(&hasty), patient, "{millis} ms");
                assert!(has_point(&hasty), "{millis} ms");
            }
            exercises += 1;
        }
    }
    assert!(exercises >= 29, "{exercises}");
}

#[test]
fn looking_ahead_earns_nothing_but_a_goal_that_is_passed_does() {
    let start = Session::default().reduce(lesson("the-hint-that-comes-home", 4));
    let solving =
        after_all(&start, &["crash n3", "crash n4"]).reduce(command("put basket tea via n1"));
    assert!(solving.next_turn().is_some() && !has_point(&solving));
    let undoing = solving.reduce(command("wipe n5"));
    assert!(!undoing.reading().is_step_over(), "the verdict follows the picture");
    assert!(has_point(&waited(&undoing, 1_500)));
}

//! The table of `src/state/surface.rs`, row by row.

use dynamo_session::address;
use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Select, Session};
use dynamo_session::shown::data_centre::CentreFault::{Crash, Partition, Slow};
use dynamo_session::tool::Tool;
use dynamo_web::platform::controls::Control;
use dynamo_web::platform::location::Form;
use dynamo_web::platform::query::Query;
use dynamo_web::state::surface::Surface;

use crate::integration::driver::{asked, opened};

pub const EXAMPLE: &str = "#open=the-write-that-survives";
const TOUR: &str = "#chapter=handoff";
const LESSON: &str = "the-hint-that-comes-home";

/// The options of a query such as `embed&controls=all`, and the warnings about it.
pub fn parsed(query: &str) -> (Query, Vec<String>) {
    let parameter = |text: &str| {
        let (name, value) = text.split_once('=').unwrap_or((text, ""));
        (name.to_string(), value.to_string())
    };
    let parameters: Vec<_> = query.split_terminator('&').map(parameter).collect();
    let form = match parameters.first().map(|(name, _)| name.as_str()) {
        Some("embed") => Form::Embed,
        Some("print") => Form::Paper,
        _ => Form::Page,
    };
    Query::parse(form, &parameters)
}

pub fn surface(query: &str, session: &Session) -> Surface {
    Surface::new(&parsed(query).0, false, session)
}

pub fn at(hash: &str) -> Session {
    Session::default().begun_by(asked(hash).expect(hash))
}

pub fn lesson() -> Session {
    Session::default().begun_by(address::lesson(LESSON, 0))
}

fn exercise() -> Session {
    let start = lesson();
    let steps = (0..20).map(|step| start.reduce(Action::Read(Reader::Turns(step))));
    let is_exercise = |session: &Session| session.document.study().expect(LESSON).is_at_exercise();
    steps.into_iter().find(is_exercise).expect("an exercise")
}

/// The columns of the table that a surface has.
fn row(surface: Surface) -> String {
    let columns = [
        (surface.commands, "commands"),
        (surface.power, "power"),
        (surface.merge, "merge"),
        (surface.action_bar, "bar"),
        (surface.modes, "modes"),
        (surface.time_bar, "time"),
        (surface.tools, "tools"),
        (surface.pencil, "pencil"),
        (surface.navigation, "navigation"),
        (surface.stores, "stores"),
    ];
    let offered = columns.into_iter().filter(|(is_offered, _)| *is_offered);
    offered.map(|(_, name)| name).collect::<Vec<_>>().join(" ")
}

#[test]
fn each_surface_offers_its_row_of_the_table() {
    let free = &Session::default();
    let example = &at(EXAMPLE);
    let untitled = &opened("put basket milk");
    let captioned = &opened("dynamo 1\nsetup nodes=5\n# Ada enrols.\nat 1s c1 put ada DS\n");
    let tour = &at(TOUR);
    let lesson = &lesson();
    let exercise = &exercise();
    for (query, session, expected) in [
        ("", free, "commands power modes time tools navigation stores"),
        ("controls=none", example, "commands power modes time tools navigation stores"),
        ("", captioned, "commands power modes time tools pencil navigation stores"),
        ("", tour, "commands power time tools navigation stores"),
        ("", lesson, "commands time tools navigation stores"),
        ("", exercise, "commands power time tools navigation stores"),
        ("embed&controls=all", free, "commands power bar modes time tools pencil"),
        ("embed&controls=all&merge", free, "commands power bar modes time tools pencil"),
        ("embed&controls=all", tour, "commands power bar time tools"),
        ("embed&controls=all", example, "commands power bar modes time tools"),
        ("embed&controls=all", untitled, "commands power bar modes time tools pencil"),
        ("embed&controls=all", captioned, "commands power bar modes time tools"),
        ("embed&controls=put,get", example, "bar time"),
        ("embed&controls=crash", free, "power bar time"),
        ("embed&controls=put&power&merge", example, "power merge bar time"),
        ("embed&controls=put,crash", lesson, "commands time tools"),
        ("embed&controls=put,crash", tour, "time"),
        ("embed", free, "commands power bar modes time tools"),
        ("embed&controls=all", lesson, "commands time tools"),
        ("embed&power&merge", lesson, "commands time tools"),
        ("embed", exercise, "commands power time tools"),
        ("embed&controls=none", exercise, "commands power tools"),
        ("embed", example, "time"),
        ("embed&controls=time", free, "time"),
        ("embed&power&merge", example, "power merge time"),
        ("embed&controls=none", example, ""),
        ("embed&controls=none&power&merge", example, "power merge"),
        ("print", example, ""),
    ] {
        assert_eq!(row(surface(query, session)), expected, "{query}");
    }
}

#[test]
fn the_time_bar_has_a_teachers_controls_only_where_there_is_a_text_or_one_is_written() {
    let captioned = opened("dynamo 1\nsetup nodes=5\n# Ada enrols.\nat 1s c1 put ada DS\n");
    let editing = opened("put basket milk").reduce(Select::Tool(Some(Tool::Steps)));
    for (query, session, present_and_pencil) in [
        ("", Session::default(), (false, false)),
        ("", at(EXAMPLE), (false, false)),
        ("", at(TOUR), (false, false)),
        ("", editing, (false, true)),
        ("", lesson(), (true, false)),
        ("", captioned, (true, true)),
        ("embed", at(EXAMPLE), (true, false)),
    ] {
        let surface = surface(query, &session);
        assert_eq!((surface.present, surface.pencil), present_and_pencil);
    }
}

#[test]
fn only_the_page_itself_has_the_search() {
    let package = Query { is_package: true, ..parsed("").0 };
    assert!(!Surface::new(&package, false, &lesson()).search);
    assert!(!surface("embed&controls=all", &lesson()).search);
    assert!(surface("", &lesson()).search);
}

#[test]
fn presenting_keeps_the_commands_on_the_ring_but_no_tool() {
    let presented = |query| row(Surface::new(&parsed(query).0, true, &Session::default()));
    assert_eq!(presented(""), "commands power time navigation stores");
    assert_eq!(presented("embed&controls=all"), "commands power bar time");
}

#[test]
fn the_drawing_of_the_quorums_answers_no_question() {
    let sessions = [at(EXAMPLE), at(TOUR), lesson()];
    let drawn = sessions.map(|session| surface("embed&quorums", &session).quorums);
    assert_eq!(drawn, [true, false, false]);
}

#[test]
fn an_unknown_option_is_named_and_ignored() {
    let (query, warnings) = parsed("embed&theme=blue&autoplay&loop");
    assert_eq!(query, parsed("embed").0);
    assert!(matches!(&warnings[..], [a, b] if a.contains("theme=blue") && b.contains("loop")));
}

/// The controls of a widget, with those that they bring.
fn chosen(list: &str) -> Option<String> {
    let surface = surface(&format!("embed&controls={list}"), &at(EXAMPLE));
    surface.chosen.map(|controls| controls.list())
}

#[test]
fn a_list_of_controls_ignores_spaces_and_case() {
    for list in ["put,add-node", " Add-Node , PUT ", "add node,put,", "put add node"] {
        assert_eq!(chosen(list).as_deref(), Some("put,add-node"), "{list}");
    }
    assert_eq!(chosen("delete").as_deref(), Some("get,delete"));
    assert!(surface("embed&controls= ALL", &at(EXAMPLE)).commands);
}

#[test]
fn an_unknown_control_is_named_with_the_valid_ones() {
    let (_, warnings) = parsed("embed&controls=put,explode");
    let [warning] = &warnings[..] else { panic!("{warnings:?}") };
    assert!(warning.contains("explode") && warning.contains("sloppy, add-keys"), "{warning}");
    assert_eq!(chosen("put,explode").as_deref(), Some("put"));
    for session in [Session::default(), at(EXAMPLE)] {
        assert_eq!(surface("embed&controls=explode", &session), surface("embed", &session));
    }
}

#[test]
fn the_manual_and_the_types_name_every_control() {
    let manual = include_str!("../../docs/embedding.md");
    let types = include_str!("../publish/embed.d.ts");
    for name in Control::ALL.map(Control::name) {
        assert_eq!(chosen(name).map(|list| list.contains(name)), Some(true));
        assert!(manual.contains(&format!("`{name}`")), "{name}");
        assert!(types.contains(&format!("| \"{name}\"")), "{name}");
    }
}

#[test]
fn an_embed_of_free_play_keeps_its_controls_in_an_example() {
    let free_play = Query { opens_free_play: true, ..parsed("embed").0 };
    let in_example = Surface::new(&free_play, false, &at(EXAMPLE));
    assert_eq!(row(in_example), row(surface("embed", &Session::default())));
    assert!(!surface("embed", &at(EXAMPLE)).action_bar);
}

#[test]
fn a_data_centre_offers_only_the_faults_of_its_surface_or_its_exercise() {
    let offered = |query: &str, session: &Session| {
        let mut faults = vec![Partition, Crash, Slow];
        faults.retain(|fault| surface(query, session).offers_fault(*fault, session));
        faults
    };
    let example = at(EXAMPLE);
    assert_eq!(offered("", &example), [Partition, Crash, Slow]);
    assert_eq!(offered("embed&controls=put,crash", &example), [Crash]);
    assert_eq!(offered("embed&controls=partition", &example), [Partition]);
    for query in ["embed&controls=time&power", "embed&controls=none", "embed&controls=put", "print"]
    {
        assert_eq!(offered(query, &example), [], "{query}");
    }
    assert_eq!(offered("", &lesson()), []);
    assert_eq!(offered("", &exercise()), [Crash]);
}

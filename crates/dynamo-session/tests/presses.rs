//! No exercise is solved by pressing buttons at random, with the form as the page fills it in.

use dynamo_core::{ClientId, Key, RequestId, Strictness};
use dynamo_lessons::Act;
use dynamo_session::commands::forms::{OperationForm, Verb};
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::proposal;
use dynamo_session::course::study::Study;
use dynamo_session::session::{Action, Jump, Navigate, Session, UserInput};
use dynamo_sim::randomness::{RandomBits, Seed};
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, Moment};

const SEQUENCES: u64 = 6;
const LENGTH: usize = 8;

/// What the buttons and switches of an exercise do now, except Traffic, whose runs are slow.
/// Students press Put and Get most often.
fn buttons(session: &Session) -> Vec<Action> {
    let view = session.document.run.get().view_at(session.playhead());
    let key = session.selection.focus.clone().unwrap_or_else(|| Key::new("cart").expect("a key"));
    let request = RequestId { client: ClientId(1), operation: 0 };
    let value = proposal::value(&view, &key, request.client);
    let form = OperationForm { key: key.as_str().into(), value, ..OperationForm::default() };
    let verbs = [Verb::Put, Verb::Put, Verb::Get, Verb::Get, Verb::Delete];
    let requests =
        verbs.map(|verb| Command::Operation(form.operation(verb, request, 1).expect("a request")));
    let down = view.nodes.iter().filter(|(_, node)| !node.is_up());
    let mode = match view.settings.strictness {
        Strictness::Sloppy => Strictness::Strict,
        _ => Strictness::Sloppy,
    };
    let commands = requests.into_iter().chain(down.map(|(id, _)| Command::Restart(*id)));
    let network = match view.links.cuts.is_empty() {
        true => Action::in_turn(Preset::Partition),
        false => Action::in_turn(Command::Heal),
    };
    let presets = [Preset::CrashReplica, Preset::Conflict, Preset::AddNode, Preset::Tokens(8)];
    let commands = commands.chain([Command::Set(Setting::Mode(mode))]).map(Action::in_turn);
    commands.chain(presets.map(Action::in_turn)).chain([network]).collect()
}

/// The presses of a random sequence, if they solve the exercise by the end of the run.
fn solving(start: &Session, mut chance: RandomBits) -> Option<Vec<String>> {
    let (mut session, mut pressed) = (start.clone(), Vec::new());
    for _ in 0..LENGTH {
        chance = chance.next();
        let mut buttons = buttons(&session);
        let action = buttons.swap_remove(chance.below(buttons.len() as u64) as usize);
        pressed.push(match &action {
            Action::InTurn(UserInput::Command(command)) => command.to_string(),
            other => format!("{other:?}"),
        });
        session = session.reduce(action).reduce(Jump::ToResult);
        let (run, study) = (session.document.run.get(), session.document.study()?);
        let end = Moment::end_of(run.script().horizon());
        if study.lesson.steps[study.step].goal_reached(&run, end).is_some() {
            return Some(pressed);
        }
    }
    None
}

#[test]
#[ignore = "slow"]
fn no_exercise_is_solved_by_random_presses() {
    let count = dynamo_seeds::seeds(SEQUENCES).count();
    let only = std::env::var("LESSON").ok();
    let mut failures = Vec::new();
    let entries = dynamo_lessons::syllabus().into_iter().flat_map(|it| it.lessons);
    let mut names: Vec<_> = entries.map(|it| it.name).collect();
    names.retain(|it| only.as_ref().is_none_or(|only| only == it));
    assert!(!names.is_empty(), "Set LESSON to a listed lesson's file name, without `.md`.");
    for name in names {
        // From the file, so that a writer needs no new build.
        let path = format!("{}/../dynamo-lessons/lessons/{name}.md", env!("CARGO_MANIFEST_DIR"));
        let lesson = std::fs::read_to_string(path).expect(&name).parse().expect(&name);
        let study = Study::new(Some(name.clone()), lesson);
        let steps = study.lesson.steps.iter().enumerate();
        for (step, _) in steps.filter(|(_, it)| matches!(it.act, Act::Goal(_))) {
            let start = Session::default().reduce(Navigate::Study(Box::new(study.clone()), step));
            let chances = dynamo_seeds::seeds(SEQUENCES)
                .map(|seed| Seed(seed).draw("presses", &(&name, step as u32)));
            let solved: Vec<_> = chances.filter_map(|it| solving(&start, it)).collect();
            if let Some(shortest) = solved.iter().min_by_key(|it| it.len()) {
                let (number, times) = (step + 1, solved.len());
                failures.push(format!("{name} {number}: {times} of {count}, as by {shortest:?}"));
            }
        }
    }
    assert!(failures.is_empty(), "\n{}\n", failures.join("\n"));
}

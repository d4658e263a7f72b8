//! Every short sequence of clicks in free play: up to [`depth`] actions, from an empty cluster and
//! after one put, each followed by a put and a get.
//!
//! Only `web/tests/statements/first_clicks.rs` plays them. Add new checks there.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;
use std::thread;

use dynamo_core::{ClientId, NodeId, Strictness, Versioning};
use dynamo_session::commands::offers::{obstacle, slow_replica};
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::proposal;
use dynamo_session::session::{Action, Replaying, Session};
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, Setup, View};
use itertools::Itertools;

use super::{Case, PACES, after, command, key, script, submitted, view, view_in_turn, waited};

/// A control of free play. Requests name the number of their client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Click {
    Put(u16),
    Get(u16),
    Delete,
    Crash(NodeId),
    Restart(NodeId),
    Slow,
    Partition,
    Heal,
    Conflict,
    AddNode,
    Sloppy(bool),
    LastWriteWins(bool),
}

const PUT: Click = Click::Put(1);
const GET: Click = Click::Get(1);

impl Click {
    /// The controls that the page shows.
    fn all(view: &View) -> Vec<Click> {
        let mut all = vec![PUT, GET, Click::Put(2), Click::Get(2), Click::Delete];
        for (id, node) in &view.nodes {
            all.push(if node.is_up() { Click::Crash(*id) } else { Click::Restart(*id) });
        }
        all.extend([
            Click::Slow,
            if view.links.cuts.is_empty() { Click::Partition } else { Click::Heal },
            Click::Conflict,
            Click::AddNode,
            Click::Sloppy(view.settings.strictness != Strictness::Sloppy),
            Click::LastWriteWins(view.settings.config.versions != Versioning::Newest),
        ]);
        all
    }

    /// What it does, unless it is disabled.
    pub fn action(self, session: &Session, view: &View) -> Option<Action> {
        let key = key();
        let preset = |preset| {
            let obstacle = obstacle(&session.document.run, view, &key, preset);
            obstacle.is_none().then_some(Action::in_turn(preset))
        };
        Some(match self {
            Click::Put(client) => {
                let client = ClientId(client);
                let retry = proposal::retry(view, &key, client);
                let value = retry.unwrap_or_else(|| proposal::value(view, &key, client));
                submitted(&format!("{client} put {key} {value:?}"))
            }
            Click::Get(client) => submitted(&format!("c{client} get {key}")),
            Click::Delete => submitted(&format!("c1 delete {key}")),
            Click::Crash(node) => Action::in_turn(Command::Crash(node)),
            Click::Restart(node) => Action::in_turn(Command::Restart(node)),
            Click::Slow => Action::in_turn(slow_replica(view, &key)?),
            Click::Partition => preset(Preset::Partition)?,
            Click::Heal => Action::in_turn(Command::Heal),
            Click::Conflict => preset(Preset::Conflict)?,
            Click::AddNode => preset(Preset::AddNode)?,
            Click::Sloppy(true) => command("set mode=sloppy"),
            Click::Sloppy(false) => command("set mode=strict"),
            Click::LastWriteWins(is_on) => Replaying::LastWriteWins(is_on).into(),
        })
    }

    fn label(&self) -> String {
        let state = |is_on| if is_on { "on" } else { "off" };
        match *self {
            PUT => "Put".into(),
            GET => "Get".into(),
            Click::Put(client) => format!("c{client} Put"),
            Click::Get(client) => format!("c{client} Get"),
            Click::Crash(node) => format!("Crash {node}"),
            Click::Restart(node) => format!("Restart {node}"),
            Click::AddNode => "Add node".into(),
            Click::Sloppy(is_on) => format!("Sloppy {}", state(is_on)),
            Click::LastWriteWins(is_on) => format!("Last write wins {}", state(is_on)),
            other => format!("{other:?}"),
        }
    }
}

/// One click, played until playback rests.
pub struct Visit<'a> {
    /// All clicks so far, including this one.
    pub clicks: &'a [Click],
    pub before: &'a Session,
    pub action: &'a Action,
    pub session: &'a Session,
    /// For each of the [`PACES`], the state in which that user would click again.
    hasty: &'a [Session],
}

impl Visit<'_> {
    /// The clicks in words.
    pub fn name(&self) -> String {
        name(self.clicks)
    }

    /// The paces at which these clicks give another script.
    pub fn pace_faults(&self) -> Vec<String> {
        let scripts = self.hasty.iter().map(|session| session.autosave().script().to_string());
        let others = scripts.zip(PACES).filter(|(text, _)| *text != script(self.session));
        others
            .map(|(text, millis)| format!("{}, {millis} ms apart:\n{text}", self.name()))
            .collect()
    }

    /// Whether a sequence ends here.
    pub fn is_final(&self) -> bool {
        self.clicks.ends_with(&[PUT, GET])
    }
}

fn name(clicks: &[Click]) -> String {
    clicks.iter().map(Click::label).join(", ")
}

/// The number of freely chosen actions: three under `cargo xtask test --full`, and otherwise two.
pub fn depth() -> usize {
    if std::env::var_os("DYNAMO_FULL").is_some() { 3 } else { 2 }
}

/// Whether some sequence of this depth begins with these clicks.
pub fn is_within(depth: usize, clicks: &[Click]) -> bool {
    let actions = clicks.strip_prefix(&[PUT]).unwrap_or(clicks);
    let without_ending = actions.strip_suffix(&[PUT, GET]).or(actions.strip_suffix(&[PUT]));
    without_ending.unwrap_or(actions).len() <= depth
}

/// Examines each click, on all cores, and returns the results in depth-first order. A beginning
/// that several sequences share is examined once.
pub fn visit<T: Send>(
    setup: fn() -> Setup,
    depth: usize,
    examine: &(dyn Fn(&Visit<'_>) -> T + Sync),
) -> Vec<T> {
    let walk = Walk { depth, examine, claimed: Mutex::default(), results: Mutex::default() };
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                let start = Session::new(setup());
                walk.descend(&start, &PACES.map(|_| start.clone()), &[], &[]);
            });
        }
    });
    walk.results.into_inner().expect("no panic").into_values().collect()
}

/// Last write wins first shows what it would change, and the user then continues from that replay.
fn adopted(session: Session) -> Session {
    if session.overlays.replay().is_some() { session.reduce(Replaying::Adopt) } else { session }
}

/// The position of each click of a sequence among the controls.
type Positions = Vec<usize>;

/// A session cannot move between threads. So each thread starts at the root, and takes the
/// subtrees that no other has claimed.
struct Walk<'a, T> {
    depth: usize,
    examine: &'a (dyn Fn(&Visit<'_>) -> T + Sync),
    claimed: Mutex<BTreeSet<Positions>>,
    results: Mutex<BTreeMap<Positions, T>>,
}

impl<T> Walk<'_, T> {
    fn descend(&self, before: &Session, hasty: &[Session], past: &[Click], positions: &[usize]) {
        let view = view(before);
        for (position, click) in Click::all(&view).into_iter().enumerate() {
            let (clicks, positions) =
                (&[past, &[click]].concat(), [positions, &[position]].concat());
            if !is_within(self.depth, clicks) {
                continue;
            }
            let is_mine = self.claimed.lock().expect("no panic").insert(positions.clone());
            // Half of the tree follows the first put, so every thread plays that.
            if !is_mine && clicks != &[PUT] {
                continue;
            }
            let case = Case(name(clicks));
            let Some(action) = &click.action(before, &view) else { continue };
            let session = &adopted(after(before, action.clone()));
            if let Some(error) = session.notice().filter(|notice| notice.is_error) {
                // In place of such a delete, the page offers to get the key first.
                let reason = dynamo_sim::transcript::refused(&Refused::NothingSeen);
                assert!(click == Click::Delete && error.text.contains(&reason), "{}", error.text);
                continue;
            }
            let press = |(early, millis): (&Session, usize)| {
                let action = click.action(early, &view_in_turn(early)).expect("an enabled control");
                waited(&adopted(early.reduce(action)), millis)
            };
            let hasty = &hasty.iter().zip(PACES).map(press).collect_vec();
            if is_mine {
                let result = (self.examine)(&Visit { clicks, before, action, session, hasty });
                self.results.lock().expect("no panic").insert(positions.clone(), result);
            }
            drop(case);
            self.descend(session, hasty, clicks, &positions);
        }
    }
}

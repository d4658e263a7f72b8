//! The state of the page and its reducer.
//!
//! The parts: `session/action.rs` lists the actions, `session/acts.rs` applies commands,
//! `session/pair.rs` compares two runs, `session/until.rs` runs on until an event happens,
//! `session/study.rs` plays a lesson, `session/undo.rs` leads back, `session/why.rs` opens and closes
//! an explanation.

mod action;
mod acts;
mod pair;
mod study;
mod undo;
mod until;
mod why;

use std::rc::Rc;

use dynamo_core::{Duration, Key, NodeId};
use dynamo_scene::Pick;
use dynamo_sim::explain::Question;
use dynamo_sim::link::Link;
use dynamo_sim::recorded::Recorded;
use dynamo_sim::{
    Bookmark, BranchError, Command, EventId, Moment, Place, Saved, Script, Setup, Time, Tree,
};
use dynamo_words as say;

use crate::run::index::RunIndex;
use crate::run::outcome::Outcome;
use crate::run::playback::{Rate, Speed};
use crate::run::shared::SharedRun;
use crate::run::tool::Tool;
use crate::words;
pub use action::{Action, Way};
pub use acts::{RefusedLine, refusals};
pub use pair::Comparison;
pub use study::{Reader, Study};
use undo::Step;
pub use until::Search;

/// The state of the page.
#[derive(Clone, Debug, PartialEq)]
pub struct Session {
    /// The run that was opened or begun, with its branches.
    pub tree: Rc<Tree>,
    /// Which run of the tree is shown.
    pub place: Place,
    /// The shown run, played.
    pub run: SharedRun,
    /// The current moment.
    pub playhead: Moment,
    /// Whether playback runs.
    pub playing: bool,
    /// The chosen speed of playback.
    pub speed: Speed,
    /// The rate at which time passes now.
    pub rate: Rate,
    /// The key in focus: its versions have colours.
    pub focus: Option<Key>,
    /// The selection.
    pub pick: Option<Pick>,
    /// The node whose view is shown. Without one, the actual state is shown.
    pub eyes: Option<NodeId>,
    /// The question that the open explanation answers.
    pub why: Option<Question>,
    /// The second run, if two runs are compared.
    pub comparison: Option<Comparison>,
    /// The running search for an event to stop at.
    pub search: Option<Search>,
    /// The outcome of the last command, while playback runs on to it.
    pub outcome: Option<Outcome>,
    /// Requests that wait until the one before has its answer.
    pub queue: Vec<Command>,
    /// The time left to read the last caption, in milliseconds. The next one waits for that long.
    pub reading: f64,
    /// Whether a press on the ring marks nodes and clients to cut off.
    pub cutting: bool,
    /// The open tool.
    pub tool: Option<Tool>,
    /// The open lesson.
    pub study: Option<Study>,
    /// What the text under the pointer refers to. The ring highlights it.
    pub lit: Option<Pick>,
    /// The number of runs that were opened.
    pub opened: u32,
    /// The last notice.
    pub notice: Option<Notice>,
    /// The moment that was shown before the explanation was opened.
    before_why: Moment,
    undo: Vec<Step>,
    notices: u32,
}

/// A short message to the person.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Tells apart two notices with the same text.
    pub number: u32,
    /// Whether it reports a failure.
    pub is_error: bool,
    /// The text.
    pub text: String,
}

/// The horizon of a new run.
const FRESH_RUN: Time = Time(10_000_000);

/// The key in focus of a new cluster.
const FIRST_KEY: &str = "basket";

/// A run without commands. Later commands are added to it instead of making branches.
fn fresh(setup: Setup) -> Saved {
    let script = Script { until: Some(FRESH_RUN), ..Script::new(setup) };
    Saved { tree: Tree::begin(script.clone()), ..script.into() }
}

impl Default for Session {
    /// A healthy, empty cluster.
    fn default() -> Self {
        Session::of(fresh(Setup::default()))
    }
}

impl Session {
    fn of(saved: Saved) -> Self {
        let run = SharedRun::play(saved.script());
        let Saved { tree, shown, bookmark, .. } = saved;
        let bookmark = bookmark.unwrap_or_default();
        let playhead = bookmark.moment.max(run.start());
        let run = run.known_to(playhead.time);
        // The keys of a workload are known only after it has been played.
        let focus = bookmark.key.or_else(|| first_key(run.get().script()));
        let focus = focus.or_else(|| run.index().keys.first().cloned());
        let focus = focus.or_else(|| Key::new(FIRST_KEY).ok());
        let pick = bookmark.pick.and_then(|name| Pick::named(&name, focus.as_ref()));
        let session = Session {
            tree: Rc::new(tree),
            place: shown,
            run,
            playhead,
            playing: false,
            speed: Speed::Automatic,
            rate: Rate::default(),
            focus,
            pick,
            eyes: bookmark.eyes,
            why: None,
            comparison: None,
            search: None,
            outcome: None,
            queue: Vec::new(),
            reading: 0.0,
            cutting: false,
            tool: None,
            study: None,
            lit: None,
            opened: 0,
            notice: None,
            before_why: playhead,
            undo: Vec::new(),
            notices: 0,
        };
        // `seek` moves back to the limit of the run if the moment lies after it.
        session.seek(playhead)
    }

    /// The page after its first action. There is nothing before it that undo could restore.
    pub fn begun_by(&self, action: Action) -> Session {
        Session { undo: Vec::new(), ..self.reduced(action) }
    }

    /// The page after a reload. If the address asks for another run than the saved one, undo leads
    /// to that run.
    pub fn resumed(&self, saved: Saved) -> Session {
        if saved.tree == *self.tree && saved.shown == self.place {
            return Session { notice: self.notice.clone(), ..Session::of(saved) };
        }
        // An empty cluster is nothing to go back to.
        let is_blank = self.run.get().script().lines.is_empty();
        let resumed = self.open(saved).say(say::page::RESUMED.to_string(), false);
        if is_blank { Session { undo: Vec::new(), ..resumed } } else { resumed }
    }

    /// What a saved file contains.
    pub fn saved(&self) -> Saved {
        let recorded = Some(Recorded::of(&self.run.get()));
        let (tree, bookmark) = (Tree::clone(&self.tree), Some(self.bookmark()));
        Saved { tree, shown: self.place, bookmark, recorded }
    }

    /// The text that is shown, to be kept: that of an open lesson if the page knows it, else the run
    /// with its branches.
    pub fn text(&self) -> String {
        let lesson = self.lesson().and_then(|study| study.text.as_deref());
        lesson.map_or_else(|| self.saved().to_string(), String::from)
    }

    /// The open lesson, unless the reader plays freely or has made a branch.
    pub fn lesson(&self) -> Option<&Study> {
        self.study.as_ref().filter(|study| !study.is_free && self.place == Place::Trunk)
    }

    /// What a link contains: only the shown run.
    pub fn link(&self) -> Link {
        let run = self.run.get();
        let recorded = Some(Recorded::of(&run));
        let mut script = run.script().clone();
        if let (Place::Branch(_), Some(title)) = (self.place, self.title()) {
            script.about = vec![format!("# {title}")];
        }
        Link { script, bookmark: Some(self.bookmark()), recorded }
    }

    fn bookmark(&self) -> Bookmark {
        let pick = self.pick.as_ref().and_then(|pick| pick.name(self.focus.as_ref()));
        Bookmark { moment: self.playhead, key: self.focus.clone(), pick, eyes: self.eyes }
    }

    /// Opens a new cluster without commands. The key stays in focus, so it is the next to be
    /// written.
    fn begin(&self, setup: Setup) -> Session {
        Session { focus: self.focus.clone(), ..self.open(fresh(setup)) }
    }

    /// Opens another run in place of this one; undo leads back. Shows a notice if the run differs
    /// from its recording.
    pub fn open(&self, saved: Saved) -> Session {
        let recorded = saved.recorded.clone();
        let opened = Session::of(saved);
        let Session { tree, place, run, playhead, focus, pick, eyes, .. } = opened;
        let next = self.changed(Tree::clone(&tree), place, run);
        let opened = self.opened + 1;
        let next = Session {
            playhead,
            focus,
            pick,
            eyes,
            playing: false,
            comparison: None,
            opened,
            study: None,
            ..next
        };
        // The author of a recorded run has seen which lines do nothing.
        let news = match recorded {
            None => words::did_nothing(&next.run).map(|text| (text, true)),
            Some(recorded) => {
                let difference = recorded.difference(&next.run.get());
                difference.map(|difference| (words::differs(&difference), false))
            }
        };
        match news {
            None => next,
            Some((text, is_error)) => next.say(text, is_error),
        }
    }

    /// Opens the run of a link.
    pub fn open_link(&self, link: Link) -> Session {
        let Link { script, bookmark, recorded } = link;
        self.open(Saved { bookmark, recorded, ..script.into() })
    }

    /// Shows another run of the tree at the same moment.
    pub fn switch(&self, place: Place) -> Session {
        if place == self.place || (place != Place::Trunk && self.tree.branch(place).is_none()) {
            return self.clone();
        }
        match &self.comparison {
            Some(comparison) if comparison.place == place => self.swapped(),
            _ => self.shows(place),
        }
    }

    fn shows(&self, place: Place) -> Session {
        let run = SharedRun::play(self.tree.script(place));
        // Event ids are valid in one run only.
        let pick = self.pick.clone().filter(|pick| !matches!(pick, Pick::Message(_)));
        let playhead = self.playhead.max(run.start());
        Session { place, run, pick, why: None, ..self.clone() }.seek(playhead)
    }

    fn switch_by(&self, rows: isize) -> Session {
        let places = self.tree.places();
        let row = places.iter().position(|(place, _)| *place == self.place).unwrap_or_default();
        let next = row.checked_add_signed(rows).and_then(|row| places.get(row));
        next.map_or_else(|| self.clone(), |(place, _)| self.switch(*place))
    }

    fn rename(&self, index: usize, name: &str) -> Session {
        let mut tree = Tree::clone(&self.tree);
        // The run that was opened has this name in every list.
        if name.trim() == say::runs::ORIGINAL {
            return self.say(words::unfit(BranchError::Name), true);
        }
        match tree.rename(index, name) {
            Ok(()) if tree == *self.tree => self.clone(),
            Ok(()) => self.changed(tree, self.place, self.run.clone()),
            Err(unfit) => self.say(words::unfit(unfit), true),
        }
    }

    fn drop_branch(&self, index: usize) -> Session {
        let mut tree = Tree::clone(&self.tree);
        let Some(name) = tree.branches().get(index).map(|branch| branch.name.clone()) else {
            return self.clone();
        };
        let shown = self.tree.script(self.place);
        let place = tree.drop_branch(index, self.place);
        let next = self.changed(tree, place, self.run.clone());
        let is_same = next.tree.script(place) == shown;
        let next = if is_same { next } else { next.shows(place) };
        let are_two =
            |comparison: &Comparison| comparison.place != next.place || self.is_about_to_fork();
        let comparison = self.comparison_without(index).filter(are_two);
        Session { comparison, ..next }.say(words::dropped(&name), false)
    }

    /// Stops waiting for an outcome.
    fn at_rest(self) -> Session {
        Session { outcome: None, queue: Vec::new(), reading: 0.0, ..self }
    }

    /// The page at another moment.
    pub fn seek(&self, moment: Moment) -> Session {
        let run = self.run.clone().known_to(moment.time);
        // Only now is it known whether the run goes that far.
        let time = moment.time.min(run.limit());
        let moment = if time < moment.time { Moment::at(time) } else { moment };
        Session { run, playhead: moment, ..self.clone() }.at_rest()
    }

    /// The page after time has passed in the same run.
    pub fn moved(&self, run: SharedRun, playhead: Moment, playing: bool) -> Session {
        Session { run, playhead, playing, ..self.clone() }
    }

    /// Sets the rate of playback and the time left to read the last caption.
    pub fn paced(self, rate: Rate, reading: f64) -> Session {
        Session { rate, reading, ..self }
    }

    /// Whether the current moment is the last that can be played.
    fn is_at_limit(&self) -> bool {
        self.playhead.time >= self.run.limit()
    }

    fn say(&self, text: String, is_error: bool) -> Session {
        let number = self.notices + 1;
        let notice = Some(Notice { number, is_error, text });
        Session { notice, notices: number, ..self.clone() }
    }

    fn step(&self, way: Way, stops: impl Fn(&RunIndex) -> Vec<Moment>) -> Session {
        let mut run = self.run.clone();
        let nearest = |run: &SharedRun| {
            let stops = stops(run.index());
            match way {
                Way::Forward => stops.into_iter().find(|stop| *stop > self.playhead),
                Way::Back => stops.into_iter().rev().find(|stop| *stop < self.playhead),
            }
        };
        let find = |run: &SharedRun| {
            let comparison = self
                .comparison
                .as_ref()
                .map(|comparison| comparison.run.clone().known_to(run.known_until()));
            let both = [nearest(run), comparison.as_ref().and_then(nearest)].into_iter().flatten();
            if way == Way::Forward { both.min() } else { both.max() }
        };
        let mut found = find(&run);
        // Something may happen after the played part, such as the delivery of a hint.
        if found.is_none() && way == Way::Forward {
            run = run.clone().known_to(run.known_until() + Duration::micros(1));
            found = find(&run);
        }
        let playhead = found.unwrap_or_else(|| match way {
            Way::Forward => Moment::at(run.known_until()),
            Way::Back => run.start(),
        });
        let playhead = playhead.max(run.start());
        Session { run, playhead, playing: false, ..self.clone() }.at_rest()
    }

    fn toggle(&self) -> Session {
        if !self.playing
            && let Some(step) = self.play_step()
        {
            return step;
        }
        let playing = !self.playing && !self.is_at_limit();
        // Playing by hand goes beyond the outcome, unless requests still wait for it.
        let outcome = self.outcome.filter(|_| !playing || !self.queue.is_empty());
        Session { playing, outcome, ..self.clone() }
    }

    fn show(&self, id: EventId, pick: Option<Pick>) -> Session {
        let moment = self.run.get().trace().get(id).map(|record| record.moment);
        let next = moment.map_or_else(|| self.clone(), |moment| self.seek(moment));
        Session { pick: pick.or(next.pick.clone()), playing: false, ..next }
    }

    fn picked(&self, pick: Option<Pick>) -> Session {
        let focus = match &pick {
            Some(Pick::Key(key)) => Some(key.clone()),
            _ => self.focus.clone(),
        };
        // The selection and an explanation share a card, so a new selection closes the explanation.
        let why = self.why.clone().filter(|_| pick.is_none());
        Session { pick, focus, why, ..self.clone() }
    }
}

impl Session {
    /// The state after an action.
    pub fn reduce(&self, action: Action) -> Session {
        // Any other action ends a search.
        let goes_on = matches!(action, Action::SearchOn | Action::Quiet(_));
        let search = self.search.filter(|_| goes_on);
        let next = Session { search, ..self.clone() }.reduced(action).in_step();
        let is_stopped = next.is_at_limit() && !(self.is_at_limit() && self.run == next.run);
        if is_stopped { next.say(words::run_ends(&next.run), true) } else { next }
    }

    /// The title of the run. The title of a branch says that the run was changed.
    pub fn title(&self) -> Option<String> {
        let own = self.tree.trunk().title()?;
        Some(match self.place {
            Place::Trunk => own.to_string(),
            Place::Branch(_) => say::page::changed(own),
        })
    }
}

/// The key that the script reads or writes first.
pub fn first_key(script: &Script) -> Option<Key> {
    script.lines.iter().find_map(|line| match &line.command {
        Command::Operation(operation) => Some(operation.key.clone()),
        _ => None,
    })
}

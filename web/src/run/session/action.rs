//! The actions: everything that can change the session.

use dynamo_core::{Key, NodeId};
use dynamo_scene::Pick;
use dynamo_sim::explain::Question;
use dynamo_sim::link::Link;
use dynamo_sim::until::Condition;
use dynamo_sim::{Command, EventId, Moment, Place, Saved, Setup};

use super::{Reader, Session, Study};
use crate::run::playback::{self, Speed};
use crate::run::tool::Tool;

/// A direction in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// Later.
    Forward,
    /// Earlier.
    Back,
}

/// A change of the session.
#[derive(Clone, Debug)]
pub enum Action {
    /// Applies a command, then lets time run on until its outcome is there.
    Do(Command),
    /// Applies a command at the current moment; time stands still.
    Act(Command),
    /// Opens a run at its bookmark or at its start.
    Open(Box<Saved>),
    /// Opens the run of a link.
    OpenLink(Box<Link>),
    /// Starts a new run without commands.
    NewRun(Box<Setup>),
    /// Goes to a moment.
    Seek(Moment),
    /// Goes to a record, and selects something if given.
    Show(EventId, Option<Pick>),
    /// Goes to the next event in this direction.
    Step(Way),
    /// Goes to the next caption in this direction.
    Caption(Way),
    /// Goes to the next mark of the time bar in this direction.
    Jump(Way),
    /// Goes to the start.
    Rewind,
    /// Starts or pauses playback.
    Toggle,
    /// Pauses playback.
    Pause,
    /// Sets the speed of playback.
    Speed(Speed),
    /// Plays on for so many milliseconds of real time.
    Tick(f64),
    /// Jumps to the next caption, for people who prefer reduced motion.
    Still,
    /// Selects something or nothing.
    Pick(Option<Pick>),
    /// Closes what is open: the explanation, else the selection, else the tool.
    Close,
    /// Explains something, or closes the explanation.
    Why(Option<Question>),
    /// Puts another key in focus.
    Focus(Key),
    /// Shows the view of a node, or the actual state.
    Eyes(Option<NodeId>),
    /// Shows another run of the tree.
    Switch(Place),
    /// Shows a run of the tree at another moment, while a track is dragged.
    Visit(Place, Moment),
    /// Shows the run this many rows further down in the list of branches.
    SwitchBy(isize),
    /// Compares the shown run with itself. The two are equal until something is changed.
    Fork,
    /// Compares the shown run with another one of the tree.
    Compare(Place),
    /// Swaps the two runs, so that commands go to the other one.
    Swap,
    /// Ends the comparison. The run that commands go to stays.
    Part,
    /// Runs on to the first event that fulfils a condition.
    RunUntil(Condition),
    /// Continues that search by one slice.
    SearchOn,
    /// Renames a branch.
    Rename(usize, String),
    /// Drops a branch and all that branch from it.
    Drop(usize),
    /// Undoes the last change.
    Undo,
    /// Shows a notice.
    Say(String),
    /// Shows a notice about a failure.
    Fail(String),
    /// Dismisses the notice with this number.
    Quiet(u32),
    /// Opens a lesson at a step.
    Study(Box<Study>, usize),
    /// Applies what the reader does in the lesson.
    Read(Reader),
    /// Highlights what a text refers to, or nothing.
    Light(Option<Pick>),
    /// Opens another tool, or closes it.
    Tool(Option<Tool>),
    /// Starts or ends marking nodes and clients to cut off.
    Cutting(bool),
}

impl Session {
    /// Applies an action. The second run of a comparison follows afterwards.
    pub(super) fn reduced(&self, action: Action) -> Session {
        match action {
            Action::Do(command) => {
                self.act_and_play(command).unwrap_or_else(|why| self.say(why, true))
            }
            Action::Act(command) => self.act(command).unwrap_or_else(|why| self.say(why, true)),
            Action::Open(saved) => self.open(*saved),
            Action::OpenLink(link) => self.open_link(*link),
            Action::NewRun(setup) => self.begin(*setup),
            Action::Switch(place) => self.switch(place),
            Action::Visit(place, moment) => {
                let next = self.switch(place);
                let moment = moment.max(next.run.start());
                Session { playing: false, ..next.seek(moment) }
            }
            Action::SwitchBy(rows) => self.switch_by(rows),
            Action::Fork => self.forked(),
            Action::Compare(place) => self.compared(place),
            Action::Swap => self.swapped(),
            Action::Part => self.parted(),
            Action::RunUntil(condition) => self.run_until(condition),
            Action::SearchOn => self.search_on(),
            Action::Rename(index, name) => self.rename(index, &name),
            Action::Drop(index) => self.drop_branch(index),
            Action::Seek(moment) => {
                Session { playing: false, ..self.seek(moment.max(self.run.start())) }
            }
            Action::Show(id, pick) => self.show(id, pick),
            Action::Step(way) => self.step(way, |index| index.told.clone()),
            Action::Caption(way) => {
                self.step(way, |index| index.story.iter().map(|(moment, _)| *moment).collect())
            }
            Action::Jump(way) => {
                self.step(way, |index| index.marks.iter().map(|mark| mark.moment).collect())
            }
            Action::Rewind => Session { playing: false, ..self.seek(self.run.start()) },
            Action::Toggle => self.toggle(),
            Action::Pause => Session { playing: false, ..self.clone() },
            Action::Speed(speed) => Session { speed, ..self.clone() },
            Action::Tick(millis) => playback::tick(self, millis),
            Action::Still => playback::still(self),
            Action::Pick(pick) => self.picked(pick),
            Action::Close if self.why.is_some() => self.without_why(),
            Action::Close if self.pick.is_some() => Session { pick: None, ..self.clone() },
            Action::Close => Session { tool: None, cutting: false, ..self.clone() },
            Action::Why(Some(question)) => self.ask_why(question),
            Action::Why(None) => Session { playing: false, ..self.without_why() },
            Action::Focus(key) => Session { focus: Some(key), ..self.clone() },
            Action::Eyes(eyes) => Session { eyes, ..self.clone() },
            Action::Undo => self.undone(),
            Action::Say(text) => self.say(text, false),
            Action::Fail(text) => self.say(text, true),
            Action::Quiet(number) => {
                let notice = self.notice.clone().filter(|notice| notice.number != number);
                Session { notice, ..self.clone() }
            }
            Action::Study(study, step) => self.study(*study, step),
            Action::Read(reader) => self.read(reader),
            Action::Light(lit) => Session { lit, ..self.clone() },
            Action::Tool(tool) => Session { tool, ..self.clone() },
            Action::Cutting(cutting) => Session { cutting, ..self.clone() },
        }
    }
}

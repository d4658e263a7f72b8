//! The player: the current simulation time, and how it advances.
//!
//! Outside workloads, a schedule maps real time to simulation time (`player/schedule.rs`). It is a
//! pure function of the run, the mode and what the viewer has seen. Events that the mode does not
//! draw get no playback time (`player/schedule/highlights.rs`).

mod authored;
mod captions;
mod gaps;
mod lag;
mod pace;
mod reading_time;
mod schedule;
mod scheduled;
mod speed;
mod watched;

use std::collections::VecDeque;
use std::mem::take;
use std::rc::Rc;

use dynamo_core::RequestId;
use dynamo_sim::{Command, Moment};

use crate::trace::search::Search;
use crate::trace::stops::Stop;
use captions::Reading;
use schedule::{Click, Topic};
use scheduled::Progress;
use speed::Rate;
pub use speed::{STILL_FRAME, Speed};
pub(crate) use watched::Watched;

/// The only part of the state that changes with every frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Player {
    position: Position,
    /// What the picture has to show before it reaches that position.
    lag: Vec<lag::Remainder>,
    rate: Rate,
    /// Whether time has last advanced to a still picture, and not by a frame.
    is_in_stills: bool,
    reading: Reading,
    progress: Option<Progress>,
    /// The action of free play that is playing.
    click: Option<Click>,
}

/// Where the player is, and where it is going. A snapshot keeps no more of it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Position {
    playhead: Moment,
    state: PlayState,
    /// The user's last request, and the end of its effects.
    request: Option<(RequestId, Moment)>,
}

impl From<Moment> for Position {
    fn from(playhead: Moment) -> Self {
        Position { playhead, ..Position::default() }
    }
}

impl Position {
    /// Removes the stages that have not begun.
    pub(crate) fn take_stages(&mut self) -> Stages {
        match &mut self.state {
            PlayState::Playing(Some(course)) | PlayState::Paused(Some(course)) => {
                take(&mut course.queue)
            }
            _ => Stages::new(),
        }
    }
}

/// How the user watches any run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Preferences {
    pub speed: Speed,
    /// Whether they have been told how to interrupt an action.
    pub has_had_advice: bool,
    /// Whether free play, too, counts the requests of the whole run by default.
    pub counts_whole_runs: bool,
    /// The captions and motions that they have watched.
    seen: Rc<Vec<Topic>>,
}

#[derive(Clone, Debug, PartialEq)]
enum PlayState {
    /// Time stands still, perhaps on the way to a stop.
    Paused(Option<Course>),
    /// It runs to a stop, or else to the end of the script or of its traffic.
    Playing(Option<Course>),
    /// It skips ahead until an event is found.
    Searching(Search),
}

impl Default for PlayState {
    fn default() -> Self {
        PlayState::Paused(None)
    }
}

#[derive(Clone, Debug, PartialEq)]
struct Course {
    stop: Stop,
    queue: Stages,
}

/// The later stages of a compound action. Each starts once the previous one has had all its effects.
pub(crate) type Stages = VecDeque<Vec<Command>>;

impl Player {
    pub(crate) fn at(position: Position) -> Self {
        Player { position, ..Player::default() }
    }

    pub(crate) fn position(&self) -> Position {
        self.position.clone()
    }

    /// The moment on screen.
    pub fn playhead(&self) -> Moment {
        self.lag.first().map_or(self.position.playhead, |remainder| remainder.shown)
    }

    /// Whether playback runs.
    pub fn is_playing(&self) -> bool {
        self.is_lagging() || matches!(self.position.state, PlayState::Playing(_))
    }

    /// Whether it runs without a stop.
    pub(crate) fn is_free(&self) -> bool {
        self.position.state == PlayState::Playing(None)
    }

    /// The stop that playback runs to, or has been paused before.
    pub fn stop(&self) -> Option<&Stop> {
        self.course().map(|it| &it.stop)
    }

    /// Whether further stages of a compound action follow that stop.
    pub fn has_stages(&self) -> bool {
        self.course().is_some_and(|it| !it.queue.is_empty())
    }

    /// The running search for an event to stop at.
    pub fn search(&self) -> Option<Search> {
        if let PlayState::Searching(search) = self.position.state { Some(search) } else { None }
    }

    /// The rate at which time passes now.
    pub fn rate(&self) -> Rate {
        self.rate
    }

    /// Whether the picture is in motion. With reduced motion, playback is a series of stills.
    pub(crate) fn is_moving(&self) -> bool {
        self.is_playing() && !self.is_in_stills
    }

    /// The user's last request, until its effects are over. Its result is the one that is shown.
    pub fn request(&self) -> Option<RequestId> {
        if let Some(remainder) = self.lag.first() {
            return remainder.request;
        }
        self.position
            .request
            .filter(|(_, end)| self.position.playhead <= *end)
            .map(|(request, _)| request)
    }

    fn course(&self) -> Option<&Course> {
        match &self.position.state {
            PlayState::Playing(Some(course)) | PlayState::Paused(Some(course)) => Some(course),
            _ => None,
        }
    }

    fn set_course(&mut self, course: Option<Course>, is_playing: bool) {
        self.position.state =
            if is_playing { PlayState::Playing(course) } else { PlayState::Paused(course) };
    }

    /// Plays or pauses, and keeps the stop.
    pub(crate) fn set_playing(&mut self, is_playing: bool) {
        self.catch_up();
        let course = match take(&mut self.position.state) {
            PlayState::Playing(course) | PlayState::Paused(course) => course,
            PlayState::Searching(_) => None,
        };
        self.set_course(course, is_playing);
    }

    /// Sets the stop and the stages behind it. A paused player stays paused.
    pub(crate) fn set_stop(&mut self, stop: Stop, queue: Stages) {
        self.set_course(Some(Course { stop, queue }), self.is_playing());
    }

    /// Forgets the stop and the stages behind it.
    pub(crate) fn clear_stop(&mut self) {
        self.set_course(None, self.is_playing());
        self.click = None;
    }

    /// Plays to a stop, and then continues any compound action.
    pub(crate) fn play_to(&mut self, stop: Stop) {
        let queue = self.take_stages();
        self.clear_stop();
        self.set_course(Some(Course { stop, queue }), true);
    }

    /// Removes the stages that have not begun.
    pub(crate) fn take_stages(&mut self) -> Stages {
        self.position.take_stages()
    }

    /// Moves the playhead, and keeps the stop.
    pub(crate) fn move_to(&mut self, moment: Moment) {
        self.position.playhead = moment;
    }

    /// Moves the playhead forward to a moment, unless it is past that already.
    pub(crate) fn skip_to(&mut self, moment: Moment) {
        self.position.playhead = self.position.playhead.max(moment);
    }

    /// Moves to a moment and stops waiting for a result.
    pub(crate) fn jump(&mut self, moment: Moment) {
        self.clear_stop();
        (self.position.playhead, self.position.request) = (moment, None);
        self.progress = None;
        self.reading.clear();
    }

    /// Begins or continues a search, or ends it.
    pub(crate) fn set_search(&mut self, search: Option<Search>) {
        match search {
            Some(search) => self.position.state = PlayState::Searching(search),
            None if self.search().is_some() => self.position.state = PlayState::default(),
            None => {}
        }
    }

    /// Notes the user's request, whose effects end at the stop, or have ended if there is none.
    pub(crate) fn follow(&mut self, request: Option<RequestId>) {
        let end = self.stop().map_or(self.playhead(), |stop| stop.end);
        self.position.request = request.zip(Some(end));
    }
}

//! How much of a run an export covers: it ends at the playhead, or later.

use dynamo_sim::sliced::Slicer;
use dynamo_sim::{Moment, Run, Time};

use crate::playback::Speed;
use crate::session::{Clock, Select, Session, Transport};

/// The milliseconds of one frame of playback, and the frames between two scenes of an animation.
const FRAME: f64 = 20.0;
const FRAMES: usize = 5;
/// The seconds between two scenes.
pub const SCENE: f64 = FRAME * FRAMES as f64 / 1_000.0;

/// The records that are simulated between two pauses.
pub(super) const SIMULATED: usize = 1_000;

/// The pictured run for a transcript or a log. If the playhead has passed the end of its script, that
/// ends at the playhead instead, so the exported script gives the exported events again.
pub async fn run(session: &Session, slicer: &Slicer) -> Run {
    let mut run = session.pictured_run().get().clone();
    let end = run.script().horizon().max(session.playhead().time);
    let millis = |time: Time| (time.as_micros() / 1_000) as usize;
    while !run.approach(end, SIMULATED) {
        let reached =
            run.trace().iter().next_back().map_or(Time::ZERO, |(_, last)| last.moment.time);
        slicer.pause("Simulating the run", millis(reached), millis(end)).await;
    }
    run.prolong(session.playhead().time);
    run
}

/// Records an animation: the rest of the run, or else all of it. `record` takes as many scenes as its
/// file can hold. If they end before the playhead, it is called again with a later start.
pub async fn animation<T>(session: &Session, mut record: impl AsyncFnMut(&mut Scenes) -> T) -> T {
    let playhead = session.playhead();
    let mut start = first_start(session);
    loop {
        let mut scenes = Scenes::from(session, start);
        let film = record(&mut scenes).await;
        let reached = scenes.session.playhead().time;
        if scenes.is_over || reached >= playhead.time {
            return film;
        }
        // The end of a run may be busier than its start, so this leaves some room.
        let length = reached.0.saturating_sub(start.time.0) * 3 / 4;
        let earliest = Moment::at(Time(playhead.time.0 - length));
        let mut steps = session.pictured_run().index().steps.all().iter().map(|step| step.start);
        start = steps.find(|step| (earliest..playhead).contains(step)).unwrap_or(earliest);
    }
}

fn first_start(session: &Session) -> Moment {
    let playhead = session.playhead();
    let last = session.pictured_run().index().steps.all().last().map(|step| step.end);
    if session.document.study().is_none() && (last > Some(playhead) || session.is_live()) {
        return playhead;
    }
    // An example may begin after the workload that stores its keys, which alone would fill the file.
    Moment::at(session.document.activity.staging().map_or(Time::ZERO, |staging| staging.start))
}

/// The states of the page while it plays, one for each scene.
pub struct Scenes {
    /// The state of the latest scene.
    session: Session,
    /// Playback resumes after a pause until the steps before this moment have been shown.
    until: Moment,
    has_begun: bool,
    is_over: bool,
}

impl Scenes {
    /// The scenes up to the next pause of a session that is playing.
    pub fn until_pause(session: Session) -> Self {
        Scenes { session, until: Moment::default(), has_begun: false, is_over: false }
    }

    fn from(session: &Session, start: Moment) -> Self {
        let seek =
            if start == Moment::default() { Transport::Rewind } else { Transport::Seek(start) };
        let actions =
            [Transport::Speed(Speed::Automatic), seek, Transport::Pause, Transport::Toggle];
        let unpicked = session.reduce(Select::Pick(None));
        let playing = actions.into_iter().fold(unpicked, |session, action| session.reduce(action));
        Scenes { until: session.playhead(), ..Scenes::until_pause(playing) }
    }

    /// Playback pauses at the end of the script, which the user may have played past.
    fn has_more_to_show(&self) -> bool {
        let now = self.session.playhead();
        let steps = self.session.pictured_run().index().steps.all();
        self.session.document.study().is_none()
            && now < self.until
            && (self.session.is_live()
                || steps.iter().any(|step| now < step.end && step.start <= self.until))
    }
}

impl Iterator for Scenes {
    type Item = Session;

    fn next(&mut self) -> Option<Session> {
        if self.is_over {
            return None;
        }
        if self.has_begun {
            for _ in 0..FRAMES {
                self.session = self.session.reduce(Clock::Tick(FRAME));
            }
        }
        self.has_begun = true;
        if !self.session.player.is_playing() && self.has_more_to_show() {
            self.session = self.session.reduce(Transport::Toggle);
        }
        self.is_over = !self.session.player.is_playing();
        Some(self.session.clone())
    }
}

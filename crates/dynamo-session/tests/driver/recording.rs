//! What a viewer sees of an action, frame by frame. No clock is involved.

use dynamo_scene::layout::Size;
use dynamo_scene::shape::Item;
use dynamo_session::session::{Action, Clock, Session};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::Time;

use crate::integration::driver::caption;

/// The real time of a frame, in milliseconds.
pub const TICK: usize = 20;

pub struct Recording {
    /// The state in each frame of the motion.
    pub frames: Vec<Session>,
    pub rest: Session,
}

/// A caption, and for how many milliseconds it stayed.
#[derive(Debug)]
pub struct Line {
    pub text: String,
    pub millis: usize,
}

impl Recording {
    pub fn of(before: &Session, action: Action) -> Recording {
        let (mut frames, mut session) = (Vec::new(), before.reduce(action));
        while session.player.is_playing() {
            let next = session.reduce(Clock::Tick(TICK as f64));
            frames.push(std::mem::replace(&mut session, next));
            assert!(frames.len() * TICK < 60_000, "playback does not rest");
        }
        Recording { frames, rest: session }
    }

    pub fn millis(&self) -> usize {
        self.frames.len() * TICK
    }

    /// The real time between two times of the run.
    pub fn millis_between(&self, start: Time, end: Time) -> usize {
        self.frames.iter().filter(|frame| (start..=end).contains(&frame.playhead().time)).count()
            * TICK
    }

    /// The captions. The last is the one that stays.
    pub fn lines(&self) -> Vec<Line> {
        let beats = self.frames.chunk_by(|one, next| {
            one.caption() == next.caption()
                && one.player.fixed_caption() == next.player.fixed_caption()
        });
        let mut lines: Vec<Line> =
            beats.map(|beat| Line { text: caption(&beat[0]), millis: beat.len() * TICK }).collect();
        lines.push(Line { text: caption(&self.rest), millis: 0 });
        lines.dedup_by(|next, line| {
            let is_same = next.text == line.text;
            line.millis += if is_same { next.millis } else { 0 };
            is_same
        });
        lines
    }

    pub fn texts(&self) -> Vec<String> {
        self.lines().into_iter().map(|line| line.text).collect()
    }
}

/// The shapes of a frame.
pub fn shapes(frame: &Session, size: Size) -> Vec<Item> {
    let sight = RingData { is_animated: true, ..RingData::of(frame, frame.playhead()) };
    sight.items(Frame { size, has_power: true })
}

//! The speed that the user chooses, and the rate at which time passes as a result.

/// The speed of playback.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Speed {
    /// Slow near events, fast where nothing happens.
    #[default]
    Automatic,
    /// Seconds of the run, and the real seconds that they take.
    Fixed(u32, u32),
}

impl Speed {
    /// The choices, the fastest last.
    pub const ALL: [Speed; 11] = [
        Speed::Automatic,
        Speed::Fixed(1, 5_000),
        Speed::Fixed(1, 1_000),
        Speed::Fixed(1, 200),
        Speed::Fixed(1, 100),
        Speed::Fixed(1, 50),
        Speed::Fixed(1, 20),
        Speed::Fixed(1, 5),
        Speed::Fixed(1, 1),
        Speed::Fixed(10, 1),
        Speed::Fixed(60, 1),
    ];

    /// Its name in the list of speeds.
    pub fn name(self) -> String {
        match self {
            Speed::Automatic => "automatic".to_string(),
            Speed::Fixed(run, real) => format!("{run}:{real}"),
        }
    }
}

/// Simulated seconds per real second.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rate(pub(super) f64);

impl Default for Rate {
    fn default() -> Self {
        Rate(1.0 / SLOWEST)
    }
}

impl Rate {
    /// Whether a message between nodes lasts only a frame or two.
    pub fn is_fast(self) -> bool {
        self.0 >= 0.2
    }
}

/// How long a still picture stays when the person prefers reduced motion, in milliseconds.
pub const STILL_FRAME: u32 = 900;

/// Next to an event, one second of the run takes this many real seconds.
pub(super) const SLOWEST: f64 = 90.0;

//! The settings of a run at a moment: the setup, and what commands have changed since.

use dynamo_core::quorum::Quorum;
use dynamo_core::{Change, Config, Duration, NotFound, Shared, Strictness};

use crate::latency::Latency;
use crate::script::{Command, Rate, SETTINGS, Setting, Setup};

/// What `set` and `replicas` can change during a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// N, R and W.
    pub quorum: Quorum,
    /// Which answers count toward R and W.
    pub strictness: Strictness,
    /// Whether an empty answer counts toward R.
    pub not_found: NotFound,
    /// How long messages travel.
    pub latency: Latency,
    /// How long messages travel between nodes of different zones, if that differs from `latency`.
    pub zone_latency: Option<Latency>,
    /// The share of messages that are lost.
    pub loss: Rate,
    /// The share of messages that arrive twice.
    pub copies: Rate,
    /// How much later than the original a copy may arrive.
    pub late: Duration,
    /// The share of messages in which a bit flips.
    pub corruption: Rate,
    /// Whether receivers detect and drop corrupted messages.
    pub checksums: bool,
    /// How many messages a link carries at a time; 0 means any number.
    pub capacity: u16,
    /// How long a client waits for an answer.
    pub client_timeout: Duration,
    /// How often a client retries when it hears nothing.
    pub retries: u8,
    /// The configuration of every node.
    pub config: Shared<Config>,
}

impl Settings {
    /// The settings that a run starts with.
    pub fn of(setup: &Setup) -> Self {
        Settings {
            quorum: setup.quorum,
            strictness: setup.strictness,
            not_found: setup.not_found,
            latency: setup.latency,
            zone_latency: setup.zone_latency,
            loss: setup.loss,
            copies: setup.copies,
            late: Duration::micros(0),
            corruption: Rate::NEVER,
            checksums: true,
            capacity: 0,
            client_timeout: setup.client_timeout,
            retries: setup.retries,
            config: Shared::new(setup.config.clone()),
        }
    }

    /// This setup with these settings, as far as a setup has them.
    pub fn over(&self, setup: &Setup) -> Setup {
        Setup {
            quorum: self.quorum,
            strictness: self.strictness,
            not_found: self.not_found,
            latency: self.latency,
            zone_latency: self.zone_latency,
            loss: self.loss,
            copies: self.copies,
            client_timeout: self.client_timeout,
            retries: self.retries,
            config: Config { replicas: self.quorum.n(), ..(*self.config).clone() },
            ..setup.clone()
        }
    }

    /// All of them, in the order of [`SETTINGS`].
    pub fn all(&self) -> Vec<Setting> {
        SETTINGS.iter().filter_map(|spec| spec.current(self)).collect()
    }

    /// Whether chance loses no message.
    pub fn loses_nothing(&self) -> bool {
        self.loss == Rate::NEVER && self.corruption == Rate::NEVER && self.capacity == 0
    }

    /// Applies a command that was carried out. Clients may ask for R and W up to a new N as soon as
    /// it is ordered.
    pub fn apply(&mut self, command: &Command) {
        let (_, r, w) = self.quorum.into();
        match command {
            Command::Set(setting) => self.accept(*setting),
            Command::Membership { change: Change::Replicas(n), .. } => {
                self.set_quorum(Quorum::new(*n, r, w));
            }
            _ => {}
        }
    }

    /// Applies a setting that the simulator has accepted. It accepts an R or W above the ordered N
    /// if the cluster has lost that order.
    pub(crate) fn accept(&mut self, setting: Setting) {
        if let Setting::R(size) | Setting::W(size) = setting {
            let (n, r, w) = self.quorum.into();
            self.set_quorum(Quorum::new(n.max(size), r, w));
        }
        self.change(setting);
    }

    /// Changes one setting. Returns false and changes nothing if R or W would not fit N.
    pub fn change(&mut self, setting: Setting) -> bool {
        let (n, r, w) = self.quorum.into();
        match setting {
            Setting::R(r) => return self.set_quorum(Quorum::new(n, r, w)),
            Setting::W(w) => return self.set_quorum(Quorum::new(n, r, w)),
            Setting::Mode(strictness) => self.strictness = strictness,
            Setting::NotFound(choice) => self.not_found = choice,
            Setting::Latency(latency) => self.latency = latency,
            Setting::ZoneLatency(latency) => self.zone_latency = latency,
            Setting::Loss(rate) => self.loss = rate,
            Setting::Copies(rate) => self.copies = rate,
            Setting::Late(length) => self.late = length,
            Setting::Corruption(rate) => self.corruption = rate,
            Setting::Checksums(checksums) => self.checksums = checksums,
            Setting::Capacity(most) => self.capacity = most,
            Setting::ClientTimeout(length) => self.client_timeout = length,
            Setting::Retries(times) => self.retries = times,
            Setting::NodeSetting(node_setting) => {
                Shared::make_mut(&mut self.config).turn(node_setting)
            }
        }
        true
    }

    fn set_quorum<E>(&mut self, quorum: Result<Quorum, E>) -> bool {
        quorum.map(|quorum| self.quorum = quorum).is_ok()
    }
}

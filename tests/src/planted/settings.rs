//! Mechanisms that fail to act, or act against their setting.

use dynamo_core::{Boot, Config, Duration, Effect, Input, Timer};

use super::Tamper;

/// Has read repair always on, or always off.
#[derive(Clone, Default)]
pub struct ReadRepair<const IS_ON: bool>;

impl<const IS_ON: bool> Tamper for ReadRepair<IS_ON> {
    fn boot(&mut self, _: Boot, config: &mut Config) {
        config.read_repair = IS_ON;
    }
}

/// Runs anti-entropy although it is off.
#[derive(Clone, Default)]
pub struct AlwaysExchanges;

impl Tamper for AlwaysExchanges {
    fn boot(&mut self, _: Boot, config: &mut Config) {
        config.exchange_every.get_or_insert(Duration::seconds(1));
    }
}

/// Uses no fallback nodes although hinted handoff is on.
#[derive(Clone, Default)]
pub struct NeverHints;

impl Tamper for NeverHints {
    fn boot(&mut self, _: Boot, config: &mut Config) {
        config.hinted_handoff = false;
    }
}

fn without_timer(effect: Effect, dropped: Timer) -> Vec<Effect> {
    match effect {
        Effect::Arm { timer, .. } if timer == dropped => vec![],
        other => vec![other],
    }
}

/// Never flushes its write buffer by itself.
#[derive(Clone, Default)]
pub struct NeverFlushes;

impl Tamper for NeverFlushes {
    fn effect(&mut self, effect: Effect, _: &mut Vec<Input>) -> Vec<Effect> {
        without_timer(effect, Timer::Flush)
    }
}

/// Never collects a tombstone.
#[derive(Clone, Default)]
pub struct NeverCollects;

impl Tamper for NeverCollects {
    fn effect(&mut self, effect: Effect, _: &mut Vec<Input>) -> Vec<Effect> {
        without_timer(effect, Timer::Reap)
    }
}

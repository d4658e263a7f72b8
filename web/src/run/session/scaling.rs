//! Changes of the whole cluster that are more than a few commands at one time.

use dynamo_core::{ClientId, Duration, Key, RequestId, Value};
use dynamo_sim::script::{ContextChoice, OperationCommand, OperationKind};
use dynamo_sim::{Command, Moment, Place, Tree};

use super::Session;
use crate::run::commands::presets::Preset;
use crate::run::document::Edit;
use crate::run::trace::stops::{Awaited, Stop};

/// The time between two puts of a batch. All at once would queue at the disks and time out.
const PAUSE: Duration = Duration::millis(3);
/// The most keys that batches add up to.
const MOST_KEYS: usize = 1_000;

impl Session {
    /// Puts new keys `k1`, `k2` and so on, one after the other.
    pub(super) fn add_keys(&mut self, count: u16) -> Result<(), String> {
        self.finish_step();
        self.checkpoint();
        let later = self.make_room(Duration::micros(PAUSE.as_micros() * u64::from(count)));
        let (now, old, client) = (self.playhead(), self.document.clone(), ClientId(1));
        let (view, known) = (old.run.get().view_at(now), &old.run.index().keys);
        if known.len() >= MOST_KEYS {
            return Err(format!("This run has {} keys. Add further ones with Put.", known.len()));
        }
        let first = old.run.get().script().next_operation(client);
        let keys = (1..).filter_map(|it| Key::new(format!("k{it}")).ok());
        let keys = keys.filter(|it| known.binary_search(it).is_err()).take(count.into());
        let (mut awaited, mut commands, mut at) = (Awaited::default(), Vec::new(), now);
        for (operation, key) in (first..).zip(keys) {
            let command = Command::Operation(OperationCommand {
                request: RequestId { client, operation },
                kind: OperationKind::Put {
                    value: Value::new("v1").ok(),
                    context: ContextChoice::Held,
                },
                key,
                via: None,
                needed: None,
                strictness: None,
            });
            awaited.add(&view, &command);
            commands.push((at, command));
            at = Moment::at(at.time + PAUSE);
        }
        self.add(commands)?;
        self.remember_look();
        self.reflow(later, now);
        if !self.is_live() {
            let mut run = self.document.run.clone();
            self.player.play_to(Stop::result(&mut run, at, awaited));
            self.extend(run);
        }
        self.player.set_playing(true);
        self.present();
        Ok(())
    }

    /// Gives every node so many tokens. No membership change turns an evenly spaced token into a
    /// hashed one, so that choice replays the run.
    pub(super) fn set_tokens(&mut self, tokens: u16) -> Result<(), String> {
        let document = self.document.clone();
        let is_plain = document.place == Place::Trunk && document.tree.branches().is_empty();
        let hashes = document.tree.trunk().setup.layout.even
            && tokens == 1
            && self.view().ring.strategy() == (dynamo_core::Strategy::RandomRanges { tokens })
            && is_plain
            && document.study().is_none()
            && document.comparison.is_none();
        if !hashes {
            return self.submit_preset(Preset::Tokens(tokens));
        }
        self.skip_to_result();
        let mut script = self.document.tree.trunk().clone();
        self.checkpoint();
        script.setup.layout.even = false;
        self.change(Edit::Replace(Tree::begin(script), Place::Trunk));
        self.say(
            "The run now starts from hashed tokens, as in Dynamo. They were evenly spaced.".into(),
            false,
        );
        Ok(())
    }
}

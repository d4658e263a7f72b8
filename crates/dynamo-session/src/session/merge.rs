//! Creates a conflict, and opens, changes and submits the merge table.

use std::rc::Rc;

use dynamo_core::{ClientId, Key, RequestId, Value};
use dynamo_merge::Draft;
use dynamo_sim::script::OperationCommand;
use dynamo_sim::{Command, Moment, View};

use super::{Layer, Session, UserInput};
use crate::commands::forms::PutOptions;
use crate::commands::presets;
use crate::merge::{Merging, put, reading};
use crate::selection::topic::Topic;
use crate::trace::refusal::Refusal;
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// What the user does about a conflict.
#[derive(Clone, Debug)]
pub enum Merge {
    /// Opens the table for the key of this get, which is sent only if no client has the siblings.
    Begin(OperationCommand),
    /// Opens the table for the siblings of a get.
    Open(RequestId),
    /// Replaces the choices.
    Choose(Rc<Draft>),
    /// Takes the options of the request form for the put.
    Options(PutOptions),
    /// Puts the merged value. The choices are kept, in case the user goes back.
    Put,
    /// Closes the table and keeps the choices.
    Close,
    /// Closes the table and forgets them.
    Cancel,
}

/// A get that is playing, and whose siblings the user wants to merge.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct GetToMerge {
    run: SharedRun,
    request: RequestId,
    start: Moment,
    end: Moment,
}

impl Session {
    pub(super) fn merge(&mut self, action: Merge) -> Result<(), Refusal> {
        // The table hides the form, so a wrong field is reported before it opens.
        if let Merge::Begin(_) | Merge::Open(_) | Merge::Put = action
            && let Some(error) = &self.user.put_options.error
        {
            let advice = "Correct “W for put” under More options, and merge again.";
            return Err(format!("{error} {advice}").into());
        }
        match action {
            Merge::Begin(get) => self.begin_merge(get)?,
            Merge::Open(read) => {
                self.go_to_turn();
                self.open_merge(read);
            }
            Merge::Choose(draft) => self.selection_mut().choose(draft),
            Merge::Options(options) => self.user.put_options = options,
            Merge::Put => {
                let Some(it) = self.selection_mut().merging.take() else { return Ok(()) };
                let value = it.comparison().value(&it.draft)?;
                self.give(self.merge_put(it.read.client, &it.key, value).into())?;
            }
            Merge::Close => self.selection_mut().merging = None,
            Merge::Cancel => {
                let selection = self.selection_mut();
                (selection.merging, selection.draft) = (None, Rc::default());
            }
        }
        Ok(())
    }

    /// The put of a merged value, with the options of the request form.
    pub fn merge_put(&self, client: ClientId, key: &Key, value: Option<Value>) -> Command {
        let mut command = put(client, key, value);
        let PutOptions { via, needed, .. } = self.put_options();
        if let Command::Operation(request) = &mut command {
            (request.via, request.needed) = (via, needed);
        }
        command
    }

    /// The options of the request form, while there is one.
    pub fn put_options(&self) -> PutOptions {
        self.user.put_options.clone()
    }

    fn begin_merge(&mut self, get: OperationCommand) -> Result<(), Refusal> {
        self.require_shortcuts()?;
        self.go_to_turn();
        let (view, client) = (self.view(), get.request.client);
        // The status does not change while an action plays, which may be a merge.
        if reading::stored_siblings(&view, &get.key).len() < 2 {
            self.say_briefly("These siblings have been replaced.".into());
            return Ok(());
        }
        self.show_topic(Topic::OneKey);
        self.pending.keeps_arrangement = true;
        if let Some(read) = reading::complete_read(&self.document.run, &view, &get.key) {
            self.open_merge(read);
            return Ok(());
        }
        let operation = self.document.run.get().script().next_operation(client);
        self.give(UserInput::Request(get))?;
        let run = self.document.run.clone();
        let end = match self.player.stop() {
            Some(stop) => stop.end,
            None => stops::response(&run, &self.view(), client),
        };
        let request = RequestId { client, operation };
        self.pending.get_to_merge = Some(GetToMerge { run, request, start: self.playhead(), end });
        Ok(())
    }

    /// Opens the table once that get has played, unless the user has turned to something else.
    pub(super) fn follow_get_to_merge(&mut self) {
        let Some(get) = self.pending.get_to_merge.take() else { return };
        let (run, now) = (self.document.run.clone(), self.playhead());
        if !run.is_same_run(&get.run) || now < get.start || self.is_open(Layer::Why) {
            return;
        }
        if now < get.end {
            self.pending.get_to_merge = Some(get);
            return;
        }
        let before = run.get().view_at(get.start);
        match reading::obstacle(&run, &before, &self.view(), get.request) {
            Some(obstacle) => self.say(obstacle, true),
            None => self.open_merge(get.request),
        }
    }

    pub(super) fn create_conflict(&mut self, values: [Value; 2]) -> Result<(), Refusal> {
        let Some((view, key)) = self.conflict_start() else { return Ok(()) };
        self.submit_all(presets::conflict(&view, &key, values.map(Some))?)
    }

    /// The state of the cluster where a conflict would begin, and the key.
    pub fn conflict_start(&self) -> Option<(View, Key)> {
        let mut ahead = self.clone();
        ahead.go_to_turn();
        ahead.finish_step();
        Some((ahead.view(), ahead.preset_key()?))
    }

    /// Whether the table is open for the siblings of a get.
    pub fn is_merging(&self, read: RequestId) -> bool {
        let view = || self.view();
        self.selection.merging.as_ref().is_some_and(|it| it.read == read && it.is_due(&view()))
    }

    /// Opens the table as the paper's cart would fill it, unless the user has begun to.
    pub(super) fn open_union(&mut self, read: RequestId) -> Result<(), Refusal> {
        self.open_merge(read);
        let union = self.selection.merging.as_ref().and_then(Merging::union);
        union.map_or(Ok(()), |draft| self.merge(Merge::Choose(Rc::new(draft))))
    }

    fn open_merge(&mut self, read: RequestId) {
        let is_exercise = self.document.exercise().is_some();
        let view = self.view();
        let Some(merging) = Merging::of(&view, read, &self.selection.draft, is_exercise) else {
            return;
        };
        // The table shows the outcome of a put at the current time. Traffic is left running.
        self.parts.player.set_playing(self.player.is_playing() && self.is_live());
        self.selection_mut().open_merge(merging);
    }
}

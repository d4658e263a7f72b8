//! The actions: everything that can change the session.

use std::rc::Rc;

use dynamo_core::{Duration, Key, NodeId};
use dynamo_lab::health::variant::Variant;
use dynamo_scene::Pick;
use dynamo_sim::explain::Question;
use dynamo_sim::link::Link;
use dynamo_sim::script::OperationCommand;
use dynamo_sim::until::Condition;
use dynamo_sim::{Command, EventId, Moment, Place, Saved, Setup};

use super::{Merge, Session};
use crate::commands::plan::Plan;
use crate::commands::presets::Preset;
use crate::course::lecture::Presenter;
use crate::course::results::Results;
use crate::course::study::{Reader, Study};
use crate::document::activity::Activity;
use crate::document::player::Speed;
use crate::document::{Edit, Handle};
use crate::selection::Mode;
use crate::selection::tab::Tab;
use crate::selection::tool::Tool;
use crate::tour::chapter::Chapter;
use crate::tour::famous::Famous;
use crate::trace::order::Way;
use crate::trace::replay::Replay;

/// A change of the session.
#[derive(Clone, Debug)]
pub enum Action {
    /// Applies a command, then lets time run on until its outcome is there.
    Do(Command),
    /// Like `Do`, but fills in what the request form leaves open: the coordinator, and the side of
    /// a new client.
    Request(OperationCommand),
    /// Performs a one-click action on the focused key, and plays it to its result.
    Preset(Preset),
    /// Adds steps to the end of the run, as one change, and plays them.
    Perform(Rc<Plan>),
    /// Takes the suggested next step of the tour.
    Next,
    /// Takes it with this answer to its prediction, if it has one.
    Predict(usize),
    /// Starts a chapter of the tour.
    Chapter(Chapter),
    /// Continues the open run as a chapter.
    Guide(Chapter),
    /// Returns to the tour, or starts it.
    Tour,
    /// Continues the run of the tour with all controls.
    LeaveTour,
    /// Puts this many new keys.
    AddKeys(u16),
    /// Gives every node this many tokens.
    Tokens(u16),
    /// Applies a command at the current moment; time stands still.
    Act(Command),
    /// Opens a run at its bookmark or at its start. The user's own run is put aside.
    Open(Box<Saved>),
    /// Replaces the open run with an edited version of it.
    Edit(Box<Saved>),
    /// Returns to the user's own run.
    FreePlay,
    /// Returns to a run that was open earlier.
    Revisit(Handle),
    /// Opens an example and plays it.
    PlayExample(Famous),
    /// Opens the run of a link.
    OpenLink(Box<Link>),
    /// Starts a new document with this setup.
    NewRun(Box<Setup>),
    /// Goes to a moment.
    Seek(Moment),
    /// Goes to a record, and selects something if given.
    Show(EventId, Option<Pick>),
    /// Goes to the next event in this direction.
    Step(Way),
    /// Plays the next step of the run, or returns to the end of the previous one.
    Advance(Way),
    /// The same for a presenter, who also moves through a lesson or an explanation.
    Page(Way),
    /// Goes to the end of the step with this index.
    GoTo(usize),
    /// Creates a conflict, or works on the merge table.
    Merge(Merge),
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
    /// Shows the step of the open explanation that has this moment.
    Explain(Moment),
    /// Plays a request beside the same one under another setting.
    Replay(Replay),
    /// Shows the versions of a key.
    Focus(Key),
    /// Puts a key in focus as it is typed, in any mode.
    Type(Key),
    /// Shows what this client can reach.
    Client(dynamo_core::ClientId),
    /// Changes the mode of the stage.
    Mode(Mode),
    /// Compares the shown run with itself under another setting.
    Vary(Variant),
    /// Explains a response of the second run.
    WhyInOther(EventId),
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
    /// Simulates one more slice of a large run.
    LoadOn,
    /// Like `Seek`, but does not wait for a large run to be simulated that far.
    Aim(Moment),
    /// Delays the message of this record, or else drops it. Unless it is in flight, the run is
    /// replayed from where it is sent.
    WhatIf(EventId, Option<Duration>),
    /// Holds it in the same way, until it is released.
    Hold(EventId),
    /// Renames a branch.
    Rename(usize, String),
    /// Drops a branch and all that branch from it.
    Drop(usize),
    /// Undoes the last change.
    Undo,
    /// Restores what was undone last.
    Redo,
    /// Starts a new document with the default cluster.
    Reset,
    /// Shows a live view in place of the open tool.
    View(Tab),
    /// Gives the stage to the view or the diagram, or back to the ring.
    Enlarge(bool),
    /// Shows a notice.
    Say(String),
    /// Shows a notice about a failure.
    Fail(String),
    /// Dismisses the notice with this number.
    Quiet(u32),
    /// Opens a lesson at a step.
    Study(Box<Study>, usize),
    /// Returns from trying a lesson to its list of steps.
    EndTrial,
    /// Applies what the reader does in the lesson.
    Read(Reader),
    /// Begins to present the open lesson, or ends that.
    Present(Option<Presenter>),
    /// Stops presenting. On the full page, a copy of the slide stays open.
    LeaveSlide,
    /// Returns to that slide.
    ResumeLecture,
    /// Returns to where that presentation was started.
    EndInterruption,
    /// Merges stored results into those of the lesson with this ID.
    Restore(Rc<str>, Box<Results>),
    /// Forgets the results of all lessons.
    ForgetResults,
    /// Highlights what a text refers to, or nothing.
    Light(Option<Pick>),
    /// Opens another tool, or closes it.
    Tool(Option<Tool>),
    /// Starts or ends marking nodes and clients to cut off.
    Cutting(bool),
}

impl Session {
    /// Applies an action. The second run of a comparison follows afterwards.
    pub(super) fn apply(&mut self, action: Action) {
        match action {
            Action::Do(command) => self.attempt(|it| it.submit(command)),
            Action::Preset(preset) => self.attempt(|it| it.submit_preset(preset)),
            Action::Request(request) => self.attempt(|it| it.submit_request(request)),
            Action::Perform(plan) => self.attempt(|it| it.perform(&plan)),
            Action::Next => self.attempt(Session::follow_suggestion),
            Action::Predict(answer) => self.attempt(|it| it.follow_with(Some(answer))),
            Action::Chapter(chapter) => self.enter(chapter),
            Action::Guide(chapter) => self.guide(chapter),
            Action::Tour => self.return_to_tour(),
            Action::LeaveTour => self.leave_tour(),
            Action::AddKeys(count) => self.attempt(|it| it.add_keys(count)),
            Action::Tokens(count) => self.attempt(|it| it.set_tokens(count)),
            Action::Act(command) => self.attempt(|it| it.act(command)),
            Action::Open(saved) => self.show_run(*saved),
            Action::Edit(saved) => self.edit(*saved),
            Action::FreePlay => self.return_to_own(),
            Action::Revisit(handle) => self.revisit(handle),
            Action::PlayExample(example) => self.attempt(|it| it.play_example(example)),
            Action::OpenLink(link) => {
                let Link { script, bookmark, recorded } = *link;
                self.show_run(Saved { bookmark, recorded, ..script.into() });
            }
            Action::NewRun(setup) => self.begin(*setup),
            Action::Reset => self.reset(),
            Action::Undo => self.undo(),
            Action::Redo => self.redo(),

            Action::Switch(place) => self.switch(place),
            Action::Visit(place, moment) => {
                self.switch(place);
                self.pause_at(moment);
            }
            Action::SwitchBy(rows) => self.switch_by(rows),
            Action::WhatIf(id, delay) => self.attempt(|it| it.what_if(id, delay)),
            Action::Hold(id) => self.attempt(|it| it.hold(id)),
            Action::Fork => self.fork(),
            Action::Compare(place) => self.compare(place),
            Action::Swap => self.swap(),
            Action::Part => {
                self.leave_variant();
                self.change(Edit::Part);
            }
            Action::Vary(variant) => self.attempt(|it| it.vary(variant)),
            Action::WhyInOther(id) => self.ask_why_in_other(id),
            Action::Rename(index, name) => self.attempt(|it| it.rename(index, name)),
            Action::Drop(index) => self.drop_branch(index),

            Action::RunUntil(condition) => self.run_until(condition),
            Action::SearchOn => self.search_on(),
            Action::Aim(moment) => self.aim_at(moment),
            Action::LoadOn => self.load_on(),
            Action::Seek(moment) => self.pause_at(moment),
            Action::Show(id, pick) => self.show(id, pick),
            Action::Step(way) => self.step(way),
            Action::Advance(way) if self.chapter().is_some() => self.page(way),
            Action::Advance(way) => self.advance(way),
            Action::Page(way) => self.page(way),
            Action::GoTo(step) => self.go_to(step),
            Action::Merge(action) => self.attempt(|it| it.merge(action)),
            Action::Rewind => self.pause_at(Moment::default()),
            Action::Toggle => self.toggle(),
            Action::Pause => self.player.set_playing(false),
            Action::Speed(speed) => self.player.set_speed(speed),
            Action::Tick(millis) => self.play_on(Some(millis)),
            Action::Still => self.play_on(None),

            Action::Pick(pick) => self.selection_mut().select(pick),
            Action::Close if self.selection.why.is_some() => self.close_why(),
            Action::Close => self.selection_mut().close(),
            Action::Why(Some(question)) => self.ask_why(question),
            Action::Why(None) => self.close_why(),
            Action::Explain(moment) => self.explain(moment),
            Action::Replay(replay) => self.attempt(|it| it.replay(&replay)),
            Action::Focus(key) => self.selection_mut().follow(key),
            Action::Type(key) => self.selection_mut().type_key(key),
            Action::Client(client) => self.selection_mut().client = Some(client),
            Action::Mode(mode) => self.selection_mut().show_mode(mode),
            Action::Eyes(node) => self.selection_mut().view_from(node),
            Action::Light(lit) => self.selection_mut().lit = lit,
            Action::Tool(tool) => {
                if tool.is_some_and(Tool::is_gallery) {
                    self.player.set_playing(false);
                }
                self.selection_mut().tool = tool;
            }
            Action::Enlarge(is_large) => self.selection_mut().enlarged = Some(is_large),
            Action::View(view) => self.selection_mut().show_view(view),
            Action::Cutting(cutting) => self.selection_mut().cutting = cutting,

            Action::Say(text) => self.say(text, false),
            Action::Fail(text) => self.say(text, true),
            Action::Quiet(number) => self.dismiss(number),
            Action::Study(study, step) => self.open_lesson(*study, step),
            Action::EndTrial => self.end_trial(),
            Action::Read(reader) => self.read(reader),
            Action::Present(Some(presenter)) => self.begin_lecture(presenter),
            Action::Present(None) => self.end_lecture(),
            Action::LeaveSlide => self.leave_slide(),
            Action::ResumeLecture => self.resume_lecture(),
            Action::EndInterruption => self.end_interruption(),
            Action::Restore(id, stored) => self.restore_results(id, *stored),
            Action::ForgetResults => self.forget_results(),
        }
    }

    /// Opens a run, and closes a gallery that would cover it.
    fn show_run(&mut self, saved: Saved) {
        self.selection_mut().tool.take_if(|tool| tool.is_gallery());
        let activity = Activity::of(&saved);
        self.open(saved, activity);
    }

    /// Applies a change completely, or reports why it fails and changes nothing.
    pub(super) fn attempt(&mut self, change: impl FnOnce(&mut Session) -> Result<(), String>) {
        let mut next = self.clone();
        match change(&mut next) {
            Ok(()) => *self = next,
            Err(why) => self.say(why, true),
        }
    }
}

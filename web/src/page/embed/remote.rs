//! Lets the page around an embed direct it, and reports the results that the reader reaches.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use dynamo_session::host::figure::ScriptError;
use dynamo_session::host::queue::Queue;
use dynamo_session::host::{self, Reported};
use dynamo_session::session::{Jump, Transport};
use dynamo_session::store::{HostCall, Message, QueueStep, Reply};
use gloo_timers::callback::Timeout;
use js_sys::Array;
use wasm_bindgen::JsValue;
use yew::functional::UseForceUpdateHandle;
use yew::prelude::*;

use super::replies;
use crate::adapters::address;
use crate::kit::hooks::{use_intersection, use_window_event};
use crate::page::ring::Power;
use crate::platform::frame::{field, use_messages};
use crate::platform::location::{Form, hash};
use crate::platform::query::Query;
use crate::state::store::Dispatch;

/// How long the last caption of a queued command stays before the next begins, in milliseconds.
const READING: u32 = 1_200;

/// The host's hold on the open run.
pub(crate) struct Remote {
    /// Why there is no run to show.
    pub script_error: Option<ScriptError>,
    dispatch: Dispatch,
    /// The queue is no part of the session, so its changes need a render of their own.
    embed: UseForceUpdateHandle,
    reported: RefCell<Reported>,
    queue: RefCell<Queue>,
    /// The host's ID of each call in the queue.
    ids: Array,
    reading: Cell<Option<Timeout>>,
    /// Whether a command of `dynamo.act` is playing.
    is_acting: Cell<bool>,
    /// Whether it has played or been directed, so that it must no longer start by itself.
    has_begun: Cell<bool>,
    is_interrupted: Cell<bool>,
}

/// Follows the host's commands. Printing shows a moment that the reader has not reached.
#[hook]
pub(crate) fn use_remote(dispatch: &Dispatch, is_printing: bool) -> Rc<Remote> {
    let session = dispatch.session();
    let embed = use_force_update();
    let remote = use_memo(session.document.opened, |_| Remote::new(dispatch, embed));
    let is_visible = use_intersection(None);
    use_window_event("popstate", |_| Query::follow_fragment());
    use_messages({
        let remote = remote.clone();
        move |message| remote.receive(&message)
    });
    use_effect_with((), {
        let remote = remote.clone();
        move |()| {
            let notice = session.notice().filter(|notice| notice.is_error);
            let of_script = remote.script_error.as_ref().map(|error| &error.message);
            if let Some(message) = of_script.or(notice.map(|notice| &notice.text)) {
                replies::error(message, None);
            }
            replies::ready();
        }
    });
    use_effect({
        let remote = remote.clone();
        move || {
            if !is_printing {
                remote.follow(is_visible);
            }
        }
    });
    remote
}

fn new_queue() -> Queue {
    let query = Query::current();
    let mut queue = Queue::new(query.has_power);
    queue.has_quorums = query.has_quorums;
    queue
}

impl Remote {
    fn new(dispatch: &Dispatch, embed: UseForceUpdateHandle) -> Remote {
        let session = dispatch.session();
        let has_failed = session.is_own() && session.notice().is_some();
        Remote {
            script_error: has_failed.then(|| ScriptError::of(&hash())).flatten(),
            dispatch: dispatch.clone(),
            embed,
            reported: Reported::at(&session).into(),
            queue: new_queue().into(),
            ids: Array::new(),
            reading: Cell::default(),
            is_acting: Cell::default(),
            has_begun: Cell::default(),
            is_interrupted: Cell::default(),
        }
    }

    /// Whether something plays, or is about to.
    pub(crate) fn is_moving(&self) -> bool {
        self.dispatch.session().player.is_playing() || self.queue.borrow().is_running()
    }

    /// Whether it was paused while it was moving.
    pub(crate) fn is_interrupted(&self) -> bool {
        self.is_interrupted.get()
    }

    /// Resumes the queue, or else plays the run.
    pub(crate) fn play(&self) {
        if self.queue.borrow().is_empty() {
            self.dispatch.send(HostCall::Play);
        } else {
            self.queue.borrow_mut().resume();
            self.embed.force_update();
        }
    }

    /// Plays a run that nobody has played or directed.
    pub(crate) fn autoplay(&self) {
        let session = self.dispatch.session();
        if !self.has_begun.get() && !session.is_own() && session.document.study().is_none() {
            self.play();
        }
    }

    /// Pauses the run and the queue.
    pub(crate) fn pause(&self) {
        if self.is_moving() {
            self.is_interrupted.set(true);
            self.queue.borrow_mut().pause();
            self.dispatch.dispatch_now(Transport::Pause);
            self.embed.force_update();
        }
    }

    /// The buttons of `?power`.
    pub(crate) fn power(self: &Rc<Self>) -> Option<Power> {
        let remote = self.clone();
        Query::current().has_power.then(|| Power {
            waiting: self.queue.borrow().waiting_nodes(),
            on_switch: Callback::from(move |command| {
                remote.queue.borrow_mut().switch(command);
                remote.embed.force_update();
            }),
        })
    }

    fn receive(&self, message: &JsValue) {
        // What the reader has asked for comes first.
        self.dispatch.send(Message::Finish);
        match field(message, "subject").as_string().as_deref() {
            Some("dynamo.act") => self.act(&field(message, "line").as_string().unwrap_or_default()),
            Some("dynamo.queue") => self.enqueue(field(message, "id"), &field(message, "lines")),
            Some("dynamo.play") => self.play(),
            Some("dynamo.pause") => self.pause(),
            Some("dynamo.reset") => self.reset(),
            Some("dynamo.link") => return replies::link(field(message, "id"), self.link()),
            _ => return,
        }
        self.has_begun.set(true);
        self.embed.force_update();
    }

    fn act(&self, line: &str) {
        match self.dispatch.send(HostCall::Act(line.into())) {
            Reply::Rejected(reason) => replies::error(&reason, Some(line)),
            _ => self.is_acting.set(self.dispatch.session().player.is_playing()),
        }
    }

    fn enqueue(&self, id: JsValue, lines: &JsValue) {
        let text = match Array::is_array(lines) {
            true => Array::from(lines).join("\n").as_string(),
            false => lines.as_string(),
        };
        let pushed = match (&self.script_error, text) {
            (Some(error), _) => Err(error.message.clone().into()),
            (_, None) => Err(String::from("`lines` must be text, such as \"crash n3\".").into()),
            (_, Some(text)) => self.queue.borrow_mut().push(&self.dispatch.session(), &text),
        };
        match pushed {
            Ok(()) => _ = self.ids.push(&id),
            Err(rejection) => replies::settled(id, Err(rejection)),
        }
    }

    /// A lesson has none, because the full page would show its solutions at no cost.
    fn link(&self) -> Result<String, String> {
        let session = self.dispatch.session();
        host::check_directable(&session)?;
        match &self.script_error {
            Some(error) => Err(error.message.clone()),
            None => address::of(&session, Form::Page),
        }
    }

    fn reset(&self) {
        if let Err(reason) = host::check_directable(&self.dispatch.session()) {
            return replies::error(&reason, None);
        }
        self.abort();
        self.is_interrupted.set(false);
        let session = address::embedded();
        self.reported.replace(Reported::at(&session));
        self.dispatch.send(HostCall::Restart(Box::new(session)));
    }

    fn abort(&self) {
        self.queue.replace(new_queue());
        while self.ids.length() > 0 {
            replies::aborted(self.ids.shift());
        }
    }

    /// Reports what has happened since the last render, and begins what is due.
    fn follow(self: &Rc<Self>, is_visible: bool) {
        let session = self.dispatch.session();
        if self.is_moving() {
            self.has_begun.set(true);
            self.is_interrupted.set(false);
        }
        // Playback rests out of sight, but the text beside the host's button waits for the result.
        if !session.player.is_playing() {
            self.is_acting.set(false);
        } else if !is_visible && self.is_acting.take() {
            self.dispatch.dispatch_now(Jump::ToResult);
        }
        loop {
            let session = self.dispatch.session();
            self.reported.borrow_mut().advance(&session).iter().for_each(replies::result);
            let step = self.dispatch.advance_queue(&mut self.queue.borrow_mut(), is_visible);
            match step {
                None => return,
                Some(QueueStep::Changed) => self.embed.force_update(),
                Some(QueueStep::Read) => self.wait_for_reader(),
                Some(QueueStep::Settle(outcome)) => {
                    replies::settled(self.ids.shift(), outcome);
                    self.embed.force_update();
                }
            }
        }
    }

    fn wait_for_reader(self: &Rc<Self>) {
        let remote = Rc::downgrade(self);
        self.reading.set(Some(Timeout::new(READING, move || {
            if let Some(remote) = remote.upgrade() {
                remote.queue.borrow_mut().end_reading();
                remote.embed.force_update();
            }
        })));
    }
}

/// Another run has been opened, for which the waiting commands were not meant.
impl Drop for Remote {
    fn drop(&mut self) {
        self.abort();
    }
}

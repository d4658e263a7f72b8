//! Connects the components to the store of `dynamo-session`: `Dispatch` sends it messages, renders
//! the page after each change, and has its long work scheduled.

use std::cell::{Cell, Ref, RefCell};
use std::rc::Rc;

use dynamo_session::address::history::{History, Window};
use dynamo_session::host::queue::Queue;
use dynamo_session::notices::Notice;
use dynamo_session::overlays::{DialogChange, DialogKind};
use dynamo_session::session::{Action, Select, Session};
use dynamo_session::storage::workspace::Workspace;
use dynamo_session::store::dialog_drafts::DialogDrafts;
use dynamo_session::store::{Due, Message, QueueStep, Reply, Store};
use gloo_timers::callback::{Interval, Timeout};
use wasm_bindgen::prelude::*;
use yew::functional::UseForceUpdateHandle;
use yew::prelude::*;

use crate::kit::lock::Lock;
use crate::kit::slices::{Job, Then};
use crate::state::surface::Surface;

/// How long work goes on before its progress is shown, unless a press is refused before. It is
/// updated at the same interval.
const PROGRESS_MS: u32 = 150;
/// How long the page has for painting a placeholder before the work for it begins.
const PAINT_MS: u32 = 50;

/// The page's handle on the store.
#[derive(Clone)]
pub(crate) struct Dispatch(Rc<Connection>);

struct Connection {
    /// A panic leaves it borrowed, and every later message is then ignored.
    store: RefCell<Store>,
    /// What the page was last told to show. It stays readable after a panic.
    view: RefCell<View>,
    /// The number of the waiting command, which the controls share.
    command: Rc<Cell<Option<u32>>>,
    worker: RefCell<Option<Worker>>,
    /// It runs while the store has progress to report.
    progress_timer: RefCell<Option<Interval>>,
    /// The content of the dialog "Other nodes", which the ring draws when it opens that.
    other_nodes: RefCell<Html>,
    page: UseForceUpdateHandle,
}

/// The parts of the store whose change renders the page.
#[derive(Clone)]
struct View {
    session: Rc<Session>,
    is_waiting: bool,
    /// The notice of long work, once that has gone on for a while.
    progress: Option<Notice>,
}

impl PartialEq for View {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.session, &other.session)
            && self.is_waiting == other.is_waiting
            && self.progress == other.progress
    }
}

/// What does the store's long work. Dropping it ends that.
enum Worker {
    AfterPaint { _timer: Timeout },
    InSlices { _job: Job },
}

impl PartialEq for Dispatch {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Dispatch {
    fn new(store: Store, page: UseForceUpdateHandle) -> Dispatch {
        let session = store.session().clone();
        Dispatch(Rc::new(Connection {
            store: store.into(),
            view: View { session, is_waiting: false, progress: None }.into(),
            command: Rc::default(),
            worker: RefCell::default(),
            progress_timer: RefCell::default(),
            other_nodes: RefCell::default(),
            page,
        }))
    }

    /// Sends a message to the store.
    pub(crate) fn send(&self, message: impl Into<Message>) -> Reply {
        self.use_store(|store| store.send(message)).unwrap_or(Reply::Busy)
    }

    /// Sends the action of a press.
    pub(crate) fn dispatch(&self, action: impl Into<Action>) {
        self.dispatch_together(vec![action.into()]);
    }

    /// Sends the actions of one press. Each is meant for the result of those before it.
    pub(crate) fn dispatch_together(&self, actions: Vec<Action>) -> Reply {
        let actions: Vec<Action> = actions.into_iter().map(|it| self.fit_to_surface(it)).collect();
        let is_frame = matches!(actions[..], [Action::Clock(_)]);
        let reply = self.send(Message::Press(actions));
        if reply == Reply::Busy && !is_frame {
            self.show_progress();
        }
        reply
    }

    fn fit_to_surface(&self, action: Action) -> Action {
        match action {
            // A widget has no switch that would lead back from One key, so it only marks the key.
            Action::Select(Select::Focus(key)) if Surface::of(&self.session()).chosen.is_some() => {
                Select::Type(key).into()
            }
            other => other,
        }
    }

    /// Sends the action of a program, which reads the new session at once.
    pub(crate) fn dispatch_now(&self, action: impl Into<Action>) {
        self.send(Message::Call(action.into()));
    }

    /// Returns whether a command would be refused, and then shows the notice that says why. A form
    /// calls this before it clears its fields.
    pub(crate) fn refuse_if_busy(&self) -> bool {
        let refuses = self.0.command.get().is_some();
        if refuses {
            self.show_progress();
        }
        refuses
    }

    /// Opens a dialog, in place of any other.
    pub(crate) fn open_dialog(&self, dialog: DialogKind) {
        self.dispatch(DialogChange::Open(dialog));
    }

    /// Opens the dialog "Other nodes" with this list.
    pub(crate) fn open_other_nodes(&self, list: Html) {
        *self.0.other_nodes.borrow_mut() = list;
        self.open_dialog(DialogKind::OtherNodes);
    }

    /// The list that the dialog "Other nodes" shows.
    pub(crate) fn other_nodes(&self) -> Html {
        self.0.other_nodes.borrow().clone()
    }

    /// Closes the open dialog.
    pub(crate) fn close_dialog(&self) {
        self.dispatch(DialogChange::Close);
    }

    /// Follows the browser to the entry that it has come to.
    pub(crate) fn arrive(&self, history: &mut History<impl Window>) {
        self.use_store(|store| store.arrive(history));
    }

    /// Takes the step of a host's queue that is due.
    pub(crate) fn advance_queue(&self, queue: &mut Queue, is_visible: bool) -> Option<QueueStep> {
        self.use_store(|store| store.advance_queue(queue, is_visible))?
    }

    /// A callback that dispatches this action.
    pub(crate) fn callback<E: 'static>(&self, action: impl Into<Action>) -> Callback<E> {
        let action = action.into();
        let dispatch = self.clone();
        Callback::from(move |_| dispatch.dispatch(action.clone()))
    }

    /// The session as it is now.
    pub(crate) fn session(&self) -> Rc<Session> {
        self.0.view.borrow().session.clone()
    }

    /// Whether a press has yet to be applied.
    pub(crate) fn is_waiting(&self) -> bool {
        self.0.view.borrow().is_waiting
    }

    /// Whether the session shows a moment for printing.
    pub(crate) fn is_printing(&self) -> bool {
        self.0.store.borrow().is_printing()
    }

    /// The stored documents. Drop the borrow before sending a message.
    pub(crate) fn workspace(&self) -> Ref<'_, Workspace> {
        Ref::map(self.0.store.borrow(), Store::workspace)
    }

    /// What was typed into dialogs. Drop the borrow before sending a message.
    pub(crate) fn dialog_drafts(&self) -> Ref<'_, DialogDrafts> {
        Ref::map(self.0.store.borrow(), Store::dialog_drafts)
    }

    /// The waiting command, for the controls.
    pub(crate) fn lock(&self) -> Lock {
        let command = self.0.command.get();
        let looks_locked = command.is_some() && self.0.view.borrow().progress.is_some();
        Lock { live: self.0.command.clone(), command, looks_locked }
    }

    fn use_store<T>(&self, change: impl FnOnce(&mut Store) -> T) -> Option<T> {
        let result = change(&mut *self.0.store.try_borrow_mut().ok()?);
        self.follow_store();
        Some(result)
    }

    /// Renders what has changed in the store, and starts or ends the timers of its long work.
    fn follow_store(&self) {
        let store = self.0.store.borrow();
        let has_progress = store.progress().is_some();
        let shown_progress = self.0.view.borrow().progress.clone();
        let view = View {
            session: store.session().clone(),
            is_waiting: store.is_waiting(),
            progress: shown_progress.filter(|_| has_progress),
        };
        let earlier_view = self.0.view.replace(view.clone());
        let earlier_command = self.0.command.replace(store.waiting_command());
        if earlier_view != view || earlier_command != store.waiting_command() {
            self.0.page.force_update();
        }
        self.schedule(store.due());

        let mut timer = self.0.progress_timer.borrow_mut();
        if has_progress != timer.is_some() {
            let dispatch = self.clone();
            *timer =
                has_progress.then(|| Interval::new(PROGRESS_MS, move || dispatch.show_progress()));
        }
    }

    fn schedule(&self, due: Option<Due>) {
        let dispatch = self.clone();
        let mut worker = self.0.worker.borrow_mut();
        *worker = match (due, worker.take()) {
            (None, _) => None,
            (Some(Due::AfterPaint), timer @ Some(Worker::AfterPaint { .. })) => timer,
            (Some(Due::AfterPaint), _) => {
                let _timer = Timeout::new(PAINT_MS, move || {
                    dispatch.0.worker.take();
                    dispatch.work();
                });
                Some(Worker::AfterPaint { _timer })
            }
            (Some(_), job @ Some(Worker::InSlices { .. })) => job,
            (Some(_), _) => {
                Some(Worker::InSlices { _job: Job::start(move || dispatch.work(), || ()) })
            }
        };
    }

    fn work(&self) -> Then {
        let due = self.use_store(|store| {
            store.work();
            store.due()
        });
        match due.flatten() {
            Some(Due::Now) => Then::Continue,
            Some(Due::NextSlice) => Then::Yield,
            Some(Due::AfterPaint) | None => Then::Stop,
        }
    }

    fn show_progress(&self) {
        let Ok(store) = self.0.store.try_borrow() else { return };
        let mut view = self.0.view.borrow_mut();
        if view.progress != store.progress() {
            view.progress = store.progress();
            self.0.page.force_update();
        }
    }

    /// The session as it is shown: with the progress of work that has gone on for a while.
    fn shown_session(&self) -> Rc<Session> {
        let View { session, progress, .. } = self.0.view.borrow().clone();
        progress.map(|notice| Rc::new(session.with_notice(notice))).unwrap_or(session)
    }
}

/// Holds the store of the page. `first` makes it.
#[hook]
pub(crate) fn use_session(first: fn() -> Store) -> (Rc<Session>, Dispatch) {
    let page = use_force_update();
    let dispatch = Dispatch::clone(&use_memo((), |()| Dispatch::new(first(), page)));
    // The first session may have a run to load.
    use_effect_with(dispatch.clone(), Dispatch::follow_store);
    (dispatch.shown_session(), dispatch)
}

/// The `Dispatch` of the page, for every component.
#[hook]
pub(crate) fn use_dispatch() -> Dispatch {
    use_context().expect_throw("the page provides it")
}

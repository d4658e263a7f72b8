//! A copy of the user's run, in which a demonstration is played before it is offered.

use dynamo_core::{ClientId, Duration, Key, NodeId, RequestId};
use dynamo_sim::hold::reference;
use dynamo_sim::script::{MessageFault, MessageRef, OperationCommand, OperationKind};
use dynamo_sim::trace::{Ended, EventId, Record, Recorder};
use dynamo_sim::world::{Progress, World};
use dynamo_sim::{Command, Moment, Run, Script, TraceEvent, View};

/// The longest wait for one response or event.
const PATIENCE: Duration = Duration::seconds(60);

/// What to do with a message as it is sent.
pub(super) type Intercept<'a> = &'a dyn Fn(&MessageRef) -> Option<MessageFault>;

#[derive(Clone)]
pub(super) struct Rehearsal<'a> {
    pub script: &'a Script,
    world: World,
    observer: Observer,
    pub commands: Vec<(Moment, Command)>,
    /// Request numbers to leave out. The numbers decide the latencies that are drawn.
    pub skipped: u32,
}

#[derive(Clone)]
struct Observer {
    view: View,
    /// The message of a request that the last step sent.
    sent: Option<MessageRef>,
    has_refusal: bool,
}

impl Recorder for Observer {
    fn record(&mut self, id: EventId, record: Record) {
        self.view.apply(id, &record);
        match &record.event {
            TraceEvent::MessageSent { name, .. } => self.sent = reference(name),
            TraceEvent::CommandRefused { .. } => self.has_refusal = true,
            _ => {}
        }
    }
}

impl<'a> Rehearsal<'a> {
    /// The run, played to just after this moment.
    pub(crate) fn new(run: &'a Run, start: Moment) -> Self {
        let (script, view) = (run.script(), run.cursor().view().clone());
        let mut observer = Observer { view, sent: None, has_refusal: false };
        let mut world = World::new(script, &mut observer);
        world.run_until(start.time, &mut observer);
        let mut rehearsal = Rehearsal { script, world, observer, commands: Vec::new(), skipped: 0 };
        rehearsal.wait(Duration::millis(1));
        rehearsal.observer.has_refusal = false;
        rehearsal
    }

    pub(crate) fn view(&self) -> &View {
        &self.observer.view
    }

    pub(crate) fn now(&self) -> Moment {
        self.world.moment()
    }

    /// Whether the simulator has refused one of the commands.
    pub(crate) fn has_refusal(&self) -> bool {
        self.observer.has_refusal
    }

    /// Gives a command at the present moment. It applies with the next step.
    pub(crate) fn give(&mut self, command: Command) {
        let line = self.script.lines.len() + self.commands.len();
        self.world.insert_line(line as u32, self.now(), command.clone());
        self.commands.push((self.now(), command));
    }

    /// Lets time pass.
    pub(crate) fn wait(&mut self, length: Duration) {
        self.world.run_until(self.now().time + length, &mut self.observer);
    }

    /// Sends a client's next request to a node.
    pub(crate) fn send(
        &mut self,
        client: ClientId,
        kind: OperationKind,
        key: &Key,
        via: NodeId,
    ) -> RequestId {
        let given = self.commands.iter().filter_map(|(_, command)| command.request());
        let earlier = given.filter(|it| it.client == client).count() as u32;
        let operation = self.script.next_operation(client).saturating_add(self.skipped + earlier);
        let request = RequestId { client, operation };
        let (key, via) = (key.clone(), Some(via));
        let command = OperationCommand { request, kind, key, via, needed: None, strictness: None };
        self.give(Command::Operation(command));
        request
    }

    /// Plays until a condition holds. `None` if it does not in time.
    pub(crate) fn until(
        &mut self,
        intercept: Intercept,
        is_met: &dyn Fn(&View) -> bool,
    ) -> Option<()> {
        let limit = self.now().time + PATIENCE;
        while !is_met(self.view()) {
            self.observer.sent = None;
            if self.world.step(limit, &mut self.observer) != Progress::Stepped {
                return None;
            }
            if let Some(message) = self.observer.sent
                && let Some(fault) = intercept(&message)
            {
                self.give(Command::Message(message, fault));
            }
        }
        Some(())
    }

    /// Plays until the client has the result of a request.
    pub(crate) fn result(&mut self, request: RequestId, intercept: Intercept) -> Option<Ended> {
        let ended = |view: &View| Some(view.requests.get(&request)?.ended.as_ref()?.1.clone());
        self.until(intercept, &|view| ended(view).is_some())?;
        ended(self.view())
    }
}

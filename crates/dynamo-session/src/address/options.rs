//! What is on screen beside the run itself, and its text: the options of an address. Links, reloads
//! and the entries of the browser's history all store that text.

mod layers;

use std::fmt::{self, Display};

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_lab::health::period::Period;
use dynamo_sim::trace::loads::has_workload;
use strum::VariantArray;

use crate::commands::what_if::WhatIf;
use crate::commands::what_if::text::WORDS;
use crate::document::Side;
use crate::document::route::{Route, part};
use crate::overlays::{Layer, Layers};
use crate::selection::topic::Topic;
use crate::session::{Action, Branching, Select, Session, Touring, Transport};
use crate::tour::chapter::Chapter;
use crate::trace::stops::script;
use crate::words::{text, unknown};

/// The action that selects a live view by its name.
pub fn view(name: &str) -> Action {
    let names = || Tab::VARIANTS.iter().copied().map(Tab::name).collect::<Vec<_>>().join(", ");
    let unknown = || {
        Action::Fail(format!(
            "There is no view “{}”. In the link, set view to one of: {}.",
            text(name),
            names()
        ))
    };
    Tab::named(name).map_or_else(unknown, |view| Select::View(view).into())
}

/// Whether this is `view=none`, with which an embed shows only its ring.
pub fn is_no_view(name: &str) -> bool {
    name.eq_ignore_ascii_case("none")
}

/// The action that selects a mode by its name. Traffic and Merkle are stored as views.
pub fn mode(name: &str) -> Action {
    match Topic::named(name) {
        Some(Topic::Merkle) => Select::View(Tab::Merkle).into(),
        Some(Topic::Traffic) => Select::Topic(Topic::Traffic).into(),
        Some(topic) => Select::Mode(topic.arrangement().mode).into(),
        None => Action::Fail(unknown("mode", name, &Topic::names())),
    }
}

/// The action for `t=end`. A lesson has none, because its end answers its questions.
pub fn end(session: &Session) -> Option<Action> {
    let is_run = session.document.study().is_none();
    is_run.then(|| Transport::Aim(script::end(&session.document.run)).into())
}

fn comparison(name: &str) -> Action {
    if let Some(what_if) = WhatIf::named(name) {
        return Branching::Vary(what_if).into();
    }
    let words = WORDS.map(|(word, ..)| word).join(", ");
    Action::Fail(unknown("comparison", name, &[&words, "or R and W as in r1-w3"]))
}

/// The action that selects a period by its name.
fn period(name: &str) -> Action {
    match Period::named(name) {
        Some(period) => Select::Period(period).into(),
        None => Action::Fail(unknown(
            "period",
            name,
            &["latest", "all", "fault-1", "fault-2", "from-2s"],
        )),
    }
}

/// What is on screen: `&chapter=repair&compare=strict&mode=keys&view=load&why=c1.2`.
///
/// The names of the comparison, the mode and the view are checked when it is shown, so that a notice
/// can list the right ones.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Screen {
    chapter: Option<Chapter>,
    comparison: Option<String>,
    is_at_end: bool,
    mode: Option<String>,
    view: Option<String>,
    period: Option<String>,
    /// What is open over the run.
    pub layers: Layers,
}

/// The layers that a link carries. The others hold drafts, or are the way to Share.
const LINKED: [Layer; 2] = [Layer::Why, Layer::Replay];

impl Screen {
    /// All that a session shows.
    pub fn of(session: &Session) -> Screen {
        Screen {
            chapter: session.chapter(),
            comparison: session.document.variant().map(WhatIf::link_name),
            is_at_end: false,
            mode: Some(session.mode().name().into()),
            view: session.selection.view.map(Tab::name),
            period: session.selection.period.map(Period::link_name),
            layers: session.stored_layers(),
        }
    }

    /// Nothing but layers.
    pub(super) fn of_layers(layers: Layers) -> Screen {
        Screen { layers, ..Screen::default() }
    }

    /// What a link to a session says, without a mode and a view that the link implies.
    pub(super) fn of_link(session: &Session, mode: Mode, view: Option<Tab>) -> Screen {
        let mut screen = Screen::of(session);
        if session.mode() == mode {
            screen.mode = None;
        }
        if session.selection.view == view {
            screen.view = None;
        }
        screen.layers = screen.layers.only(&LINKED);
        // The link has the explained variant as its run, so there is nothing to compare it with.
        if session.pictured_variant().is_some() {
            screen.comparison = None;
            screen.layers.why.iter_mut().for_each(|why| why.side = Side::Own);
        }
        screen
    }

    /// Names the period on screen, unless it is the one that the address implies.
    pub(super) fn name_period(&mut self, session: &Session, implied: Period) {
        let period = session.period();
        let has_figures = has_workload(session.document.run.get().script());
        self.period = (has_figures && period != implied).then(|| period.link_name());
    }

    /// Reads what [`Display`] has written. It skips other options, and a damaged one of a layer.
    pub fn parse(text: &str) -> Screen {
        let mut layers = Layers::default();
        for (name, value) in text.split(['#', '&']).filter_map(|option| option.split_once('=')) {
            layers.read(name, value);
        }
        Screen {
            chapter: part(text, "chapter").and_then(Chapter::named),
            comparison: part(text, "compare").map(String::from),
            is_at_end: part(text, "t").is_some_and(|time| time.eq_ignore_ascii_case("end")),
            mode: part(text, "mode").map(String::from),
            view: part(text, "view").filter(|name| !is_no_view(name)).map(String::from),
            period: part(text, "period").map(String::from),
            layers,
        }
    }

    /// What an address may ask for.
    fn of_address(hash: &str) -> Screen {
        let mut screen = Screen::parse(hash);
        // Without a run, the chapter is what the address opens, and not an option.
        if part(hash, "run").is_none() {
            screen.chapter = None;
        }
        screen.layers = screen.layers.only(&LINKED);
        screen
    }

    /// Shows all but the layers.
    fn show_arrangement(&self, session: Session) -> Session {
        let actions = [
            self.chapter.map(|chapter| Touring::Guide(chapter).into()),
            self.comparison.as_deref().map(comparison),
            if self.is_at_end { end(&session) } else { None },
            self.mode.as_deref().map(mode),
            self.view.as_deref().map(view),
            self.period.as_deref().map(period),
        ];
        actions.into_iter().flatten().fold(session, |session, action| session.reduce(action))
    }

    /// Shows all but the layers after a reload. It also removes what the run has opened with.
    pub fn restore_arrangement(&self, mut session: Session) -> Session {
        if self.comparison.is_none() && session.document.variant().is_some() {
            session = session.reduce(Branching::Part);
        }
        if self.view.is_none() {
            session = session.reduce(Select::DefaultView);
        }
        // A bookmark opens the inspector of its selection, which may only have been highlighted.
        if self.layers.inspector.is_none()
            && let Some(pick) = session.selection.pick.clone()
        {
            session = session.reduce(Select::Pick(None)).reduce(Select::Mark(Some(pick)));
        }
        self.show_arrangement(session)
    }

    /// Opens the layers, as soon as the run is loaded far enough.
    pub fn show_layers(self, session: Session) -> Session {
        if self.layers == Layers::default() {
            return session;
        }
        session.reduce(Action::Reopen(Box::new(self.layers), None))
    }
}

impl Display for Screen {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = Text::default();
        text.add("chapter", self.chapter.map(Chapter::name));
        text.add("compare", self.comparison.as_ref());
        text.add("t", self.is_at_end.then_some("end"));
        text.add("mode", self.mode.as_ref());
        text.add("view", self.view.as_ref());
        text.add("period", self.period.as_ref());
        self.layers.print(&mut text);
        f.write_str(&text.0)
    }
}

/// Options as an address has them.
#[derive(Default)]
struct Text(String);

impl Text {
    fn add(&mut self, name: &str, value: Option<impl Display>) {
        if let Some(value) = value {
            self.0 += &format!("&{name}={value}");
        }
    }
}

/// Applies the options of a hash in an embed or a printout, where a link opens no layer.
pub fn with_options(session: Session, hash: &str) -> Session {
    // The text around an embed whose address names no period quotes the whole run's figures.
    let session = session.reduce(Select::WholeRunByDefault);
    Screen::of_address(hash).show_arrangement(session)
}

/// Applies them on the full page, to the session that the hash has opened.
pub fn with_options_and_layers(session: Session, hash: &str) -> Session {
    let screen = Screen::of_address(hash);
    let session = screen.show_arrangement(session);
    if screen.layers == Layers::default() {
        return session;
    }
    // In a lesson, they would answer its questions. If a link fails, another run is still open.
    match Route::parse(hash) {
        Some(Ok(Route::Run(_) | Route::Example(..))) => screen.show_layers(session),
        _ => session,
    }
}

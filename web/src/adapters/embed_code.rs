//! The URL and the line of HTML that embed a run, a lesson or a practice set in another page.

use dynamo_analysis::overview::Tab;
use dynamo_lessons::{Block, plain};
use dynamo_session::course::outline;
use dynamo_session::document::activity::is_captioned;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::Session;
use dynamo_sim::history::link::MAX_CHARACTERS;
use dynamo_sim::{Moment, Time};

use crate::platform::controls::{Control, ControlSet};

/// An iframe without `allow-same-origin` has no cache, so each one would download the module.
const SANDBOX: &str =
    "allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads";

/// What is embedded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// A run, and the time at which it begins.
    Run(Time),
    /// A lesson.
    Lesson,
    /// A practice set, which has no stage to choose options for.
    Practice,
}

/// What an author chooses for an embed, as the text of each field.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// The visible title.
    pub title: String,
    /// The text below it.
    pub description: String,
    /// [`Options::BEGINNING`] or [`Options::CURRENT`]. While it is empty, the controls decide.
    pub start: String,
    /// The name of the stage's mode. It is empty if a lesson's steps select it.
    pub mode: String,
    /// The value of `controls=`, or [`Options::CHOSEN`].
    pub controls: String,
    /// The chosen controls. `None` stands for the mode's default ones.
    pub chosen: Option<ControlSet>,
    /// Whether the view is shown, once the author has said so.
    pub shows_view: Option<bool>,
}

impl Options {
    /// The start before anything has happened.
    pub(crate) const BEGINNING: &str = "beginning";
    /// The start at the current time or step.
    pub(crate) const CURRENT: &str = "current";
    /// The controls of a widget.
    pub(crate) const CHOSEN: &str = "chosen";

    /// The start. A reader without controls watches how the state came about, and one with controls
    /// goes on from it.
    pub(crate) fn start(&self) -> &str {
        match (self.start.as_str(), self.controls.as_str()) {
            ("", "all" | Options::CHOSEN) => Options::CURRENT,
            ("", _) => Options::BEGINNING,
            (start, _) => start,
        }
    }

    /// The mode.
    pub(crate) fn topic(&self) -> Topic {
        Topic::named(&self.mode).unwrap_or_default()
    }

    /// The controls of a widget.
    pub(crate) fn chosen(&self) -> ControlSet {
        let default: &[Control] = match self.topic() {
            Topic::OneKey => &[Control::Put, Control::Get, Control::Crash],
            Topic::AllKeys => &[Control::Tokens],
            Topic::Traffic => &[Control::Traffic, Control::Crash, Control::Partition],
            Topic::Merkle => &[Control::Merkle],
            Topic::Gossip => &[Control::AddNode],
        };
        self.chosen.unwrap_or(ControlSet::of(default))
    }

    /// The part of the query that selects the controls. Playback is the default.
    fn query(&self) -> String {
        match self.controls.as_str() {
            Options::CHOSEN if !self.chosen().is_empty() => {
                format!("&controls={}", self.chosen().list())
            }
            Options::CHOSEN | "time" => String::new(),
            other => format!("&controls={other}"),
        }
    }
}

/// The view that the author sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Visible {
    view: Tab,
    /// False if it is there only as the default of its mode.
    is_selected: bool,
}

/// Something to embed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Embedding {
    /// What it is.
    pub kind: Kind,
    /// The options to begin with.
    pub defaults: Options,
    /// The view beside the ring. A lesson and the tour select their own.
    visible: Option<Visible>,
    /// The URL fragment that opens it as it is shown.
    fragment: String,
}

impl Embedding {
    /// The open lesson, or else the shown run with the view beside its ring. Fails if it does not fit
    /// in a URL.
    pub(crate) fn of(session: &Session, view: Tab) -> Result<Self, String> {
        let fragment = &dynamo_session::address::embedded_fragment(session)?;
        let (document, trunk) = (&session.document, session.document.tree.trunk());
        if let Some(study) = document.shared_lesson() {
            let mut lesson = Self::new(Kind::Lesson, fragment, &study.lesson.title);
            if let Some(Block::Paragraph(text)) = study.lesson.about.first() {
                lesson.defaults.description = plain(text);
            }
            // An author is at a later step only to try it.
            if study.text.is_some() && study.step > 0 {
                lesson.defaults.start = Options::BEGINNING.into();
            }
            return Ok(lesson);
        }
        let beginning = document.activity.staging().map_or(Time::ZERO, |it| it.start);
        let title = session.chapter().map(|it| it.row().heading.into()).or(document.title());
        let mut run = Self::new(
            Kind::Run(beginning),
            fragment,
            title.as_deref().unwrap_or("Dynamo Playground"),
        );
        run.defaults.start.clear();
        run.defaults.mode = session.selection.topic().name().into();
        if session.offers().controls {
            run.visible = Some(Visible { view, is_selected: session.selection.view.is_some() });
        }
        // On a phone a view would take the place of the two rings.
        if document.variant().is_some() && session.selection.view.is_none() {
            run.defaults.shows_view = Some(false);
        }
        if document.is_as_described() {
            run.defaults.description = outline::description(trunk);
        }
        // A run without a title or captions has no story to watch, so its embed has all controls.
        if document.study().is_none()
            && title.is_none()
            && !is_captioned(document.run.get().script())
        {
            run.defaults.controls = "all".into();
        }
        Ok(run)
    }

    /// What this fragment opens, which has this title.
    pub(crate) fn new(kind: Kind, fragment: &str, title: &str) -> Self {
        let (title, start, controls) = (title.into(), Options::CURRENT.into(), "time".into());
        let defaults = Options { title, start, controls, ..Options::default() };
        Embedding { kind, defaults, visible: None, fragment: fragment.into() }
    }

    /// Whether it is a run of free play, of whose controls an author can choose some.
    pub(crate) fn can_be_widget(&self) -> bool {
        self.visible.is_some()
    }

    /// The view that can be added beside the ring, and whether it is.
    pub(crate) fn view(&self, options: &Options) -> Option<(Tab, bool)> {
        let mut visible = self.visible?;
        let topic = options.topic();
        // The view of such a mode is its picture.
        if topic.view().is_some() {
            return None;
        }
        if options.mode != self.defaults.mode {
            visible = Visible { view: Tab::of(topic.arrangement().mode)[0], is_selected: false };
        }
        // On a phone the view takes the place of the ring, which says more than an unwanted Versions.
        let is_wanted = visible.is_selected || visible.view != Tab::Versions;
        Some((visible.view, options.shows_view.unwrap_or(is_wanted)))
    }

    fn title<'a>(&'a self, options: &'a Options) -> &'a str {
        Some(options.title.trim()).filter(|it| !it.is_empty()).unwrap_or(&self.defaults.title)
    }

    /// The URL of the embed on a site. Fails if the options make it too long.
    pub(crate) fn url(&self, site: &str, options: &Options) -> Result<String, String> {
        let mut parts = Parts(self.fragment.split('&').map(String::from).collect());
        if options.start() == Options::BEGINNING {
            self.rewind(&mut parts);
        }
        if options.mode != self.defaults.mode {
            // The view belongs to the other mode, and would select it again.
            parts.remove(&["view"]);
            parts.set("mode", &options.mode);
        }
        // Without a mode in its address, this widget would open in Merkle.
        if options.controls == Options::CHOSEN && options.chosen().is_only_merkle() {
            parts.set("mode", &options.mode);
        }
        match self.view(options) {
            Some((view, true)) => parts.set("view", &view.name()),
            // The run may remember the view that its author has selected.
            Some(_) if self.visible.is_some_and(|visible| visible.is_selected) => {
                parts.set("view", "none");
            }
            _ => {}
        }
        if self.title(options) != self.defaults.title {
            parts.set("heading", self.title(options));
        }
        // A lesson shows its own description.
        if self.kind != Kind::Lesson || options.description.trim() != self.defaults.description {
            parts.set("description", options.description.trim());
        }
        let fragment = parts.0.join("&");
        if fragment.len() > MAX_CHARACTERS.max(self.fragment.len()) {
            return Err("The embed's URL is too long. Shorten the title or the description.".into());
        }
        Ok(format!("{site}?embed{}#{fragment}", options.query()))
    }

    /// Makes the fragment open at the beginning.
    fn rewind(&self, parts: &mut Parts) {
        match self.kind {
            // A chapter begins with a run of its own.
            Kind::Run(_) if self.fragment.contains("&chapter=") => {
                parts.remove(&["run", "t", "key", "pick", "eyes", "by", "view"]);
            }
            Kind::Run(beginning) => {
                parts.set("t", &Moment::at(beginning).to_string());
                // What is selected now may not exist yet.
                parts.remove(&["pick", "eyes"]);
            }
            // Their steps select their own views.
            Kind::Lesson | Kind::Practice => parts.remove(&["step", "view", "mode"]),
        }
    }

    /// The line of HTML.
    pub(crate) fn code(&self, site: &str, options: &Options) -> Result<String, String> {
        Ok(iframe(&self.url(site, options)?, self.title(options)))
    }
}

/// The parts of a fragment, such as `t=2s`.
struct Parts(Vec<String>);

impl Parts {
    fn remove(&mut self, names: &[&str]) {
        self.0.retain(|part| part.split('=').next().is_none_or(|name| !names.contains(&name)));
    }

    /// Replaces a part. An empty value is the default, and needs none.
    fn set(&mut self, name: &str, value: &str) {
        self.remove(&[name]);
        if !value.is_empty() {
            self.0.push(format!("{name}={}", String::from(js_sys::encode_uri_component(value))));
        }
    }
}

/// The line of HTML that embeds a URL. It is not lazy, or it would be blank in print; `start.js`
/// defers the module instead. `data-external` keeps Quarto from inlining the page.
pub(crate) fn iframe(url: &str, title: &str) -> String {
    let (url, title) = (attribute(url), attribute(title));
    format!(
        "<iframe src=\"{url}\" title=\"{title}\" width=\"100%\" height=\"560\" \
         allow=\"fullscreen; clipboard-write\" sandbox=\"{SANDBOX}\" data-external=\"1\"></iframe>"
    )
}

/// Escapes a text for a quoted attribute.
fn attribute(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;")
}

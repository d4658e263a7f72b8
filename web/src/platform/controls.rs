//! The values of an embed's option `controls`.

use itertools::Itertools;

/// What a reader can do in an embed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Controls {
    /// Everything that free play has.
    All,
    /// Play, pause, go to a moment.
    Time,
    /// Look.
    None,
    /// Use the time bar and these controls of free play.
    Chosen(ControlSet),
}

impl Controls {
    /// The value that a text stands for, if any, and a warning for each word that is no control.
    pub(crate) fn parse(text: &str) -> (Option<Controls>, Vec<String>) {
        let keyword = match text.trim().to_ascii_lowercase().as_str() {
            "all" => Controls::All,
            "time" => Controls::Time,
            "none" => Controls::None,
            _ => return Controls::parse_list(text),
        };
        (Some(keyword), Vec::new())
    }

    fn parse_list(text: &str) -> (Option<Controls>, Vec<String>) {
        let mut chosen = ControlSet::default();
        let mut warnings = Vec::new();
        let mut words = text.split(',').flat_map(str::split_whitespace);
        while let Some(word) = words.next() {
            // Any space separates two names, except the one in "add node" or "add keys".
            let second = if word.eq_ignore_ascii_case("add") { words.next() } else { None };
            let name = second.map_or(word.into(), |second| format!("{word}-{second}"));
            match Control::named(&name) {
                Some(control) => chosen = chosen.with(control, true),
                None => warnings.push(unknown(&name)),
            }
        }
        ((!chosen.is_empty()).then_some(Controls::Chosen(chosen)), warnings)
    }
}

fn unknown(name: &str) -> String {
    let valid = Control::ALL.map(Control::name).join(", ");
    format!(
        "“{name}” in controls was ignored. A list can have {valid}. Use all, time or none by itself."
    )
}

/// A control of free play that an embed can have by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Control {
    Put,
    Get,
    Delete,
    Key,
    Client,
    Crash,
    Partition,
    Conflict,
    N,
    R,
    W,
    Sloppy,
    AddNode,
    AddKeys,
    Tokens,
    Weight,
    Merkle,
    Traffic,
}

impl Control {
    /// All controls. An embed's row has the request form first, and then the others in this order.
    pub(crate) const ALL: [Control; 18] = {
        use Control::*;
        [
            Put, Get, Delete, Key, Client, Crash, Partition, Conflict, N, R, W, Sloppy, AddKeys,
            AddNode, Tokens, Weight, Merkle, Traffic,
        ]
    };

    /// Its name in an address.
    pub(crate) fn name(self) -> &'static str {
        self.texts().0
    }

    /// Its name in Share.
    pub(crate) fn label(self) -> &'static str {
        self.texts().1
    }

    fn texts(self) -> (&'static str, &'static str) {
        match self {
            Control::Put => ("put", "Put"),
            Control::Get => ("get", "Get"),
            Control::Delete => ("delete", "Delete"),
            Control::Key => ("key", "Key"),
            Control::Client => ("client", "Client"),
            Control::Crash => ("crash", "Crash"),
            Control::Partition => ("partition", "Partition"),
            Control::Conflict => ("conflict", "Conflict"),
            Control::N => ("n", "N"),
            Control::R => ("r", "R"),
            Control::W => ("w", "W"),
            Control::Sloppy => ("sloppy", "Sloppy quorum"),
            Control::AddNode => ("add-node", "Add node"),
            Control::AddKeys => ("add-keys", "Add keys"),
            Control::Tokens => ("tokens", "Tokens"),
            Control::Weight => ("weight", "Weight"),
            Control::Merkle => ("merkle", "Merkle experiment"),
            Control::Traffic => ("traffic", "Traffic"),
        }
    }

    /// Whether it is an action, and no field or setting.
    pub(crate) fn is_button(self) -> bool {
        use Control::*;
        matches!(
            self,
            Put | Get | Delete | Crash | Partition | Conflict | AddKeys | AddNode | Merkle
        )
    }

    fn named(name: &str) -> Option<Control> {
        Control::ALL.into_iter().find(|control| control.name().eq_ignore_ascii_case(name))
    }

    fn bit(self) -> u32 {
        1 << self as u32
    }
}

/// Some controls.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ControlSet(u32);

impl ControlSet {
    /// The set of these.
    pub(crate) fn of(controls: &[Control]) -> ControlSet {
        controls.iter().fold(ControlSet::default(), |set, control| set.with(*control, true))
    }

    /// This set with a control if `is_included`, or else without it.
    pub(crate) fn with(self, control: Control, is_included: bool) -> ControlSet {
        ControlSet(if is_included { self.0 | control.bit() } else { self.0 & !control.bit() })
    }

    /// This set with the controls that its members need, and without one that another includes.
    pub(crate) fn completed(self) -> ControlSet {
        // A client can delete only what it has read.
        let has_get = self.has(Control::Get) || self.has(Control::Delete);
        // The experiment has its own button for keys, which puts them into one tree.
        let has_add_keys = self.has(Control::AddKeys) && !self.has(Control::Merkle);
        self.with(Control::Get, has_get).with(Control::AddKeys, has_add_keys)
    }

    /// Whether it includes a control.
    pub(crate) fn has(self, control: Control) -> bool {
        self.0 & control.bit() != 0
    }

    /// Whether it includes none.
    pub(crate) fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Whether one of them sends a request, whose result has to be shown.
    pub(crate) fn has_request(self) -> bool {
        self.has(Control::Put) || self.can_read()
    }

    /// Whether one of them can return siblings, which have to be merged.
    pub(crate) fn can_read(self) -> bool {
        self.has(Control::Get) || self.has(Control::Conflict)
    }

    /// Whether it is only the Merkle experiment, which shows nothing without the trees.
    pub(crate) fn is_only_merkle(self) -> bool {
        self.completed() == ControlSet::of(&[Control::Merkle])
    }

    /// The control that a reader should try first: the first button of the row, or else its first
    /// setting.
    pub(crate) fn leading(self) -> Option<Control> {
        let mut actions = self.iter().filter(|it| !matches!(it, Control::Key | Control::Client));
        self.iter().find(|control| control.is_button()).or_else(|| actions.next())
    }

    /// Whether one of N, R and W can be set. That means little without the other two.
    pub(crate) fn has_quorum(self) -> bool {
        self.has(Control::N) || self.has(Control::R) || self.has(Control::W)
    }

    /// Its controls, in the order of [`Control::ALL`].
    pub(crate) fn iter(self) -> impl Iterator<Item = Control> {
        Control::ALL.into_iter().filter(move |control| self.has(*control))
    }

    /// Its text in an address.
    pub(crate) fn list(self) -> String {
        self.iter().map(Control::name).join(",")
    }
}

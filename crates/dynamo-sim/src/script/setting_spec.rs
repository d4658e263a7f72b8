//! The declaration of a setting, and what is derived from the table of all declarations.

use std::fmt;
use strum::{IntoStaticStr, VariantArray};

use super::print::Word;
use super::setting::Setting;
use super::setting_table::SETTINGS;
use super::settings::Settings;
use super::setup::Setup;
use super::syntax::Input;

/// The section of a form in which a setting appears.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, IntoStaticStr)]
pub enum SettingGroup {
    /// The number of nodes and the seed.
    Cluster,
    /// Quorums, coordination and clients.
    Requests,
    /// Latency and message faults.
    Network,
    /// Failure detection.
    #[strum(serialize = "Failure detection")]
    Detection,
    /// The intervals of periodic tasks.
    Intervals,
    /// Handoff, repair, gossip and their throttling.
    #[strum(serialize = "Background tasks")]
    Background,
    /// Disks and versions.
    Storage,
    /// The ring and the zones.
    #[strum(serialize = "Partitioning")]
    Placement,
}

impl SettingGroup {
    /// The heading of the group in forms and in the help.
    pub fn title(self) -> &'static str {
        self.into()
    }
}

/// The declaration of a setting: a row of [`SETTINGS`].
pub struct SettingSpec {
    /// Its name in scripts and in `--vary`.
    pub name: &'static str,
    /// A valid value other than the default.
    pub example: &'static str,
    /// Its section in forms.
    pub group: SettingGroup,
    /// Its form in the `setup` line, unless only `set` accepts it.
    pub field: Option<Field>,
    pub(super) live: Option<Live>,
    label: &'static str,
    help: &'static str,
    paper: &'static str,
    input: fn() -> Input,
}

/// A setting's form in the `set` command.
#[derive(Clone, Copy)]
pub(super) struct Live {
    pub read: fn(&str) -> Result<Setting, String>,
    /// Prints the value, if the argument is this setting.
    pub show: fn(&Setting) -> Option<String>,
    pub current: fn(&Settings) -> Setting,
}

impl SettingSpec {
    /// The setting with this name.
    pub fn find(name: &str) -> Option<&'static SettingSpec> {
        SETTINGS.iter().find(|spec| spec.name == name)
    }

    /// Its label in forms.
    pub fn label(&self) -> &'static str {
        self.label
    }

    /// Its name in scripts, and the aliases of that.
    pub fn keywords(&self) -> Vec<&'static str> {
        let aliases = super::aliases::SETTINGS.iter().filter(|(_, name)| *name == self.name);
        aliases.map(|(alias, _)| *alias).chain([self.name]).collect()
    }

    /// What it does, what the paper says, and its default.
    pub fn help(&self) -> String {
        [self.help, self.paper].join(" ")
    }

    /// The values that a form offers; empty if the value is typed.
    pub fn choices(&self) -> Vec<String> {
        match (self.input)() {
            Input::Choice(choices) => choices,
            Input::Text | Input::CaseSensitive => Vec::new(),
        }
    }

    /// Whether `set` changes it during a run.
    pub const fn is_live(&self) -> bool {
        self.live.is_some()
    }

    /// Its current value, if `set` changes it.
    pub fn current(&self, settings: &Settings) -> Option<Setting> {
        self.live.map(|live| (live.current)(settings))
    }

    pub(super) const fn new(
        name: &'static str,
        example: &'static str,
        input: fn() -> Input,
    ) -> Self {
        let (group, field, live) = (SettingGroup::Cluster, None, None);
        SettingSpec { name, example, group, field, live, label: "", help: "", paper: "", input }
    }

    /// Accepts it in the `setup` line.
    pub(super) const fn in_setup(
        self,
        show: fn(&Setup) -> String,
        read: fn(&mut Setup, &str) -> Result<(), String>,
    ) -> Self {
        SettingSpec { field: Some(Field { name: self.name, show, read, always: false }), ..self }
    }

    /// Accepts it in `set`.
    pub(super) const fn in_set(self, live: Live) -> Self {
        SettingSpec { live: Some(live), ..self }
    }

    /// Prints it even when it has its default.
    pub(super) const fn always(mut self) -> Self {
        if let Some(field) = &mut self.field {
            field.always = true;
        }
        self
    }

    /// Sets its group, its label, what it does, and what the paper says.
    pub(super) const fn about(
        self,
        group: SettingGroup,
        label: &'static str,
        help: &'static str,
        paper: &'static str,
    ) -> Self {
        SettingSpec { group, label, help, paper, ..self }
    }
}

/// Starts a row: name, field of [`Setup`], syntax, example. A last argument `|it| Setting::Loss(it)`
/// also accepts it in `set`.
macro_rules! setting {
    ($name:literal, $($place:tt).+, $syntax:expr, $example:literal $(, |$it:ident| $($variant:tt)+)?) => {
        setting!(@set [$($place).+], $syntax, SettingSpec::new($name, $example, || $syntax.input())
            .in_setup(
                |setup| $syntax.show(&setup.$($place).+),
                |setup, text| {
                    setup.$($place).+ = $syntax.read(text, &setup.layout.names)?;
                    Ok(())
                },
            ) $(, |$it| $($variant)+)?)
    };
    (@set $place:tt, $syntax:expr, $spec:expr) => { $spec };
    (@set [$($place:tt)+], $syntax:expr, $spec:expr, $($variant:tt)+) => {
        $spec.in_set(live!([$($place)+], $syntax, $($variant)+))
    };
}

/// Starts a row that only `set` accepts: name, field of [`Settings`], syntax, example, variant.
macro_rules! set_only {
    ($name:literal, $place:ident, $syntax:expr, $example:literal, $($variant:tt)+) => {
        SettingSpec::new($name, $example, || $syntax.input())
            .in_set(live!([$place], $syntax, $($variant)+))
    };
}

/// A [`Live`]. The variant serves as both constructor and pattern.
macro_rules! live {
    ([$($place:tt)+], $syntax:expr, |$it:ident| $($variant:tt)+) => {
        Live {
            read: |text| $syntax.read(text, &[]).map(|value| { let $it = value; $($variant)+ }),
            show: |setting| match setting {
                $($variant)+ => Some($syntax.show($it)),
                _ => None,
            },
            current: |settings| { let $it = settings.$($place)+; $($variant)+ },
        }
    };
}

pub(super) use live;
pub(super) use set_only;
pub(super) use setting;

/// One field of the setup as text.
pub struct Field {
    /// Its name before the equals sign.
    pub name: &'static str,
    /// Prints its value.
    pub show: fn(&Setup) -> String,
    /// Reads its value; the error says what was expected.
    pub read: fn(&mut Setup, &str) -> Result<(), String>,
    /// Whether it is printed even when it has its default.
    pub always: bool,
}

impl Field {
    /// Whether its value contains names or keys, which keep their capital letters.
    pub(crate) fn keeps_case(&self) -> bool {
        SettingSpec::find(self.name).is_some_and(|it| matches!((it.input)(), Input::CaseSensitive))
    }

    /// Reads a value as a user types it: in either case, and with surrounding spaces.
    ///
    /// # Errors
    ///
    /// Says what was expected.
    pub fn enter(&self, setup: &mut Setup, text: &str) -> Result<(), String> {
        match self.keeps_case() {
            true => (self.read)(setup, text.trim()),
            false => (self.read)(setup, &text.trim().to_ascii_lowercase()),
        }
    }
}

const FIELD_COUNT: usize = {
    let (mut row, mut count) = (0, 0);
    while row < SETTINGS.len() {
        count += SETTINGS[row].field.is_some() as usize;
        row += 1;
    }
    count
};

/// The settings of the `setup` line, in the order of [`SETTINGS`].
pub static FIELDS: [Field; FIELD_COUNT] = {
    let mut fields = [const { Field { ..*SETTINGS[0].field.as_ref().unwrap() } }; FIELD_COUNT];
    let (mut row, mut count) = (0, 0);
    while row < SETTINGS.len() {
        if let Some(field) = &SETTINGS[row].field {
            fields[count] = Field { ..*field };
            count += 1;
        }
        row += 1;
    }
    fields
};

impl fmt::Display for Setup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut default = Setup::default();
        // `positions` changes the defaults of `strategy` and `tokens`.
        if self.layout.places_tokens() {
            (default.strategy, default.tokens) = (1, self.layout.most_tokens());
        }
        let mut space = "";
        for field in &FIELDS {
            let shown = (field.show)(self);
            if field.always || shown != (field.show)(&default) {
                write!(f, "{space}{}={}", field.name, Word(&shown))?;
                space = " ";
            }
        }
        Ok(())
    }
}

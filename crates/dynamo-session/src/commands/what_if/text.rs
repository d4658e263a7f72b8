//! A `WhatIf` as text, for a link to its replay. Each line has one item:
//!
//! ```text
//! set r 2
//! omit 3
//! request c1.2
//! ```

use dynamo_sim::history::link::{pack, unpack};
use dynamo_sim::script::{FIELDS, MAX_TEXT_BYTES, SettingSpec};

use super::WhatIf;
use crate::trace::asked::request_named;

/// The settings that `compare=` has a word for: that word, the setting and its value.
pub(crate) const WORDS: [(&str, &str, &str); 7] = [
    ("sloppy", "mode", "sloppy"),
    ("strict", "mode", "strict"),
    ("local", "mode", "local-quorum"),
    ("handoff", "hinted-handoff", "on"),
    ("no-handoff", "hinted-handoff", "off"),
    ("lww", "versions", "lww"),
    ("siblings", "versions", "dotted"),
];

impl WhatIf {
    /// The value of `replay=`.
    pub(crate) fn packed(&self) -> String {
        format!("1.{}", pack(&self.print()))
    }

    /// Reads that value.
    pub(crate) fn unpack(packed: &str) -> Option<WhatIf> {
        WhatIf::parse(&unpack(packed.strip_prefix("1.")?, MAX_TEXT_BYTES).ok()?)
    }

    /// The value of `compare=`: a word, R and W as in `r1-w3`, or else the packed text.
    pub(crate) fn link_name(&self) -> String {
        if let [("r", r), ("w", w)] = &self.fields[..]
            && let name = format!("r{r}-w{w}")
            && WhatIf::named(&name).is_some()
        {
            return name;
        }
        let word = WORDS.iter().find(|(_, name, value)| *self == WhatIf::setting(name, value));
        word.map_or_else(|| self.packed(), |(word, ..)| word.to_string())
    }

    /// Reads that value.
    pub fn named(link_name: &str) -> Option<WhatIf> {
        if let Some((_, name, value)) = WORDS.iter().find(|(word, ..)| *word == link_name) {
            return Some(WhatIf::setting(name, value));
        }
        let Some(sizes) = link_name.strip_prefix('r') else { return WhatIf::unpack(link_name) };
        let (r, w) = sizes.split_once("-w")?;
        let number = |text: &str| Some(text.parse::<u8>().ok()?.to_string());
        Some(WhatIf::new(vec![("r", number(r)?), ("w", number(w)?)]))
    }

    /// The text that [`WhatIf::parse`] reads.
    fn print(&self) -> String {
        let WhatIf { fields, faults, request, is_option } = self;
        let mut lines = Vec::new();
        lines.extend(fields.iter().map(|(name, value)| format!("set {name} {value}")));
        lines.extend(faults.iter().map(|line| format!("omit {line}")));
        lines.extend(request.map(|request| format!("request {request}")));
        if *is_option {
            lines.push("option".into());
        }
        lines.join("\n")
    }

    /// Reads the text that `print` writes. Whether its values suit a script shows only when it is
    /// applied.
    fn parse(text: &str) -> Option<WhatIf> {
        let mut what_if = WhatIf::default();
        for line in text.lines() {
            let (keyword, rest) = line.split_once(' ').unwrap_or((line, ""));
            match keyword {
                "set" => {
                    let (name, value) = rest.split_once(' ')?;
                    what_if.fields.push((known_name(name)?, value.into()));
                }
                "omit" => what_if.faults.push(rest.parse().ok()?),
                "request" => what_if.request = Some(request_named(rest)?),
                "option" => what_if.is_option = true,
                _ => return None,
            }
        }
        Some(what_if).filter(|what_if| !what_if.is_empty())
    }
}

/// The name of a field of the setup, or of a setting.
fn known_name(name: &str) -> Option<&'static str> {
    let field = FIELDS.iter().map(|field| field.name).find(|known| *known == name);
    field.or_else(|| Some(SettingSpec::find(name)?.name))
}

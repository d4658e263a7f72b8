//! A premise as text, for a link to its replay. Each line has one item:
//!
//! ```text
//! set r 2
//! omit 3
//! request c1.2
//! ```

use dynamo_sim::script::{FIELDS, SettingSpec};

use super::WhatIf;
use crate::trace::asked::request_named;

impl WhatIf {
    /// The text that [`WhatIf::parse`] reads.
    pub(crate) fn print(&self) -> String {
        // Only traffic needs the variant, and traffic has no replay.
        let WhatIf { fields, faults, variant: _, request, is_option } = self;
        let mut lines = Vec::new();
        lines.extend(fields.iter().map(|(name, value)| format!("set {name} {value}")));
        lines.extend(faults.iter().map(|line| format!("omit {line}")));
        lines.extend(request.map(|request| format!("request {request}")));
        if *is_option {
            lines.push("option".into());
        }
        lines.join("\n")
    }

    /// Reads such a text. Whether its values suit a script shows only when it is applied.
    pub(crate) fn parse(text: &str) -> Option<WhatIf> {
        let mut premise = WhatIf::default();
        for line in text.lines() {
            let (keyword, rest) = line.split_once(' ').unwrap_or((line, ""));
            match keyword {
                "set" => {
                    let (name, value) = rest.split_once(' ')?;
                    premise.fields.push((known_name(name)?, value.into()));
                }
                "omit" => premise.faults.push(rest.parse().ok()?),
                "request" => premise.request = Some(request_named(rest)?),
                "option" => premise.is_option = true,
                _ => return None,
            }
        }
        Some(premise).filter(|premise| !premise.is_empty())
    }
}

/// The name of a field of the setup, or of a setting.
fn known_name(name: &str) -> Option<&'static str> {
    let field = FIELDS.iter().map(|field| field.name).find(|known| *known == name);
    field.or_else(|| Some(SettingSpec::find(name)?.name))
}

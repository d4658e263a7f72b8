//! The wordings of a quorum in the last row of its coordinator's tile.

use dynamo_analysis::pick::Pick;

use super::{Progress, Quorum};
use crate::stage::parts::footer::Tally;

impl Quorum {
    pub(crate) fn tally(&self) -> Tally {
        let Quorum { letter, needed, state, voters, .. } = self;
        let count = voters.len().max(usize::from(*needed));
        let strict = if self.is_strict { "strict " } else { "" };
        let both = if count > usize::from(*needed) { " old+new" } else { "" };
        let [long, tight] = [" = ", "="].map(|is| format!("{strict}{letter}{is}{needed}{both}"));
        let bare = format!("{letter}={needed}");
        let (class, sign) = match *state {
            Progress::Met => ("met", "✓"),
            Progress::Failed => ("failed", "✗"),
            Progress::Waiting => ("waiting", "…"),
        };
        let names = voters.join(" ");
        let [each, all, number] = match &self.reason {
            Some(reason) => [reason.clone(), reason.clone(), String::new()],
            None => {
                let number = format!("{} of {count}", voters.len());
                match *state {
                    _ if voters.is_empty() => [number.clone(), number.clone(), number],
                    Progress::Met => [voters.join(" ✓\u{2002}"), names, number],
                    Progress::Failed => [format!("only {names}"), format!("only {names}"), number],
                    _ => [format!("{names} ✓"), names, number],
                }
            }
        };
        let signed =
            |label: &str, text: &str| (label.into(), format!("{text} {sign}").trim().into());
        // Colour alone must not tell that it failed.
        let last = if *state == Progress::Failed { format!("{letter} ✗") } else { bare.clone() };
        let wordings = Vec::from([
            signed(&long, &each),
            signed(&long, &all),
            signed(&tight, &all),
            signed(&tight, &number),
            signed(&tight, ""),
            signed(&bare, &number),
            signed(&bare, ""),
            (last, String::new()),
        ]);
        Tally { state: class, wordings, title: self.words(), pick: Pick::Request(self.request) }
    }
}

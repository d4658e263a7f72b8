//! The table of the advice: what happens to each configuration under each fault. It has three
//! aspects, and shows one at a time.
//!
//! | File | Has |
//! |---|---|
//! | `shares.rs` | Which requests a harm affects, and where |
//! | `statements.rs` | The statement of a cell |
//! | `counts.rs` | The counts and intervals behind a statement |
//! | `sample.rs` | A run that shows it |
//! | `markdown.rs`, `image.rs` | The table for a document |

mod counts;
mod image;
mod markdown;
mod sample;
mod shares;
mod statements;

use strum::{EnumString, IntoStaticStr, VariantArray};

use super::{Advice, NamedFault, Pick, Role, Tuning};
use crate::csv::decimal;
pub use counts::Counts;
pub use sample::Sample;

/// What a table shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, VariantArray, EnumString, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Aspect {
    /// Failed requests and lost writes.
    #[default]
    Failures,
    /// Stale reads.
    Stale,
    /// The latency of successful requests.
    Latency,
}

impl Aspect {
    /// The label of its tab.
    pub fn label(self) -> &'static str {
        match self {
            Aspect::Failures => "What fails",
            Aspect::Stale => "Stale reads",
            Aspect::Latency => "Latency",
        }
    }
}

/// How good or bad a cell is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Quorum arithmetic rules the harm out, and it was not observed.
    Holds,
    /// The harm was not observed, but is not ruled out. A latency within the target has this tone too.
    Neutral,
    /// Requests missed the latency target.
    Slow,
    /// Reads were stale.
    Stale,
    /// Requests failed.
    Failed,
    /// Acknowledged writes were lost.
    Lost,
}

/// What a cell says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    /// How good or bad it is.
    pub tone: Tone,
    /// Such as "33% of writes fail".
    pub text: String,
    /// Where that happens, or on what condition. It may be empty.
    pub note: String,
}

/// The heading of a row or a column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heading {
    /// The fault or the configuration.
    pub name: String,
    /// The nodes of the fault, or the role and the copies of the configuration. It may be empty.
    pub note: String,
}

/// A configuration under a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableCell {
    /// What happens.
    pub statement: Statement,
    /// The index of its runs in [`Tuning::trials`].
    pub trial: usize,
}

/// All configurations under a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableRow {
    /// The fault.
    pub fault: NamedFault,
    /// The fault in words.
    pub heading: Heading,
    /// A cell for each column, once it has been simulated.
    pub cells: Vec<Option<TableCell>>,
}

/// One aspect of all configurations under all faults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// The aspect in a few words.
    pub title: String,
    /// How to read the cells.
    pub legend: String,
    /// The configurations.
    pub columns: Vec<Heading>,
    /// The faults.
    pub rows: Vec<TableRow>,
}

impl Tuning {
    /// The table of the configurations of some advice.
    pub fn table(&self, advice: &Advice, aspect: Aspect) -> Table {
        let row = |fault: NamedFault| {
            let cell = |pick: &Pick| {
                let trial = self.trial_index(pick.row, fault)?;
                Some(TableCell { statement: self.statement(&self.trials[trial], aspect), trial })
            };
            let cells = advice.columns().map(cell).collect();
            TableRow { fault, heading: fault.heading(&self.inputs), cells }
        };
        let title = match aspect {
            Aspect::Latency => format!("Latency at {}", self.percentile_name()),
            _ => aspect.label().into(),
        };
        Table {
            title,
            legend: self.legend(aspect),
            columns: advice.columns().map(column_heading).collect(),
            rows: self.inputs.faults().map(row).collect(),
        }
    }

    /// The percentile of the table's latencies: `p99`.
    fn percentile_name(&self) -> String {
        format!("p{}", decimal(self.inputs.short_percentile() as f64 / 10.0))
    }

    fn legend(&self, aspect: Aspect) -> String {
        const NOT_SEEN: &str = "“None seen”: possible, but these runs had none.";
        match aspect {
            Aspect::Failures => format!(
                "“None fail”: N, R and W rule out failed requests and lost writes, as long as \
                 responses beat the timeout. {NOT_SEEN}"
            ),
            Aspect::Stale => format!(
                "Shares are of all successful reads. “None stale”: N, R and W rule it out. {NOT_SEEN}"
            ),
            Aspect::Latency => format!(
                "Times are the {} of successful requests. “≤” gives the slowest, where too few \
                 succeeded for that.",
                self.percentile_name()
            ),
        }
    }
}

fn column_heading(pick: &Pick) -> Heading {
    let role = if pick.role == Role::Candidate { "Yours" } else { pick.role.title() };
    Heading {
        name: pick.name.clone(),
        note: format!("{role} · {}", pick.configuration.copies().replace(' ', "\u{a0}")),
    }
}

//! Ready-made questions: a run text in `questions/`, what varies in it, and what is drawn. Some have
//! published results to compare with.

mod own_cluster;

use crate::measure::Measure;

/// A question that many runs answer. Its title is that of its run.
#[derive(Clone, Copy, Debug)]
pub struct LabQuestion {
    /// The name of its file.
    pub name: &'static str,
    /// The run text.
    pub run: &'static str,
    /// What varies. The first one tells the points of a line apart if it shows one value for each
    /// cell.
    pub axes: &'static [&'static str],
    /// What is drawn.
    pub shows: Shows,
    /// After so many runs of each combination its picture is good enough.
    pub seeds: u64,
    /// What somebody else has found.
    pub published: &'static [Published],
}

impl LabQuestion {
    /// The title of its run.
    pub fn title(&self) -> &'static str {
        self.run.lines().find_map(|line| line.strip_prefix("# ")).unwrap_or(self.name)
    }

    /// How it differs from what was published, or what its numbers mean.
    pub fn about(&self) -> Option<&'static str> {
        match self.name {
            "lnkd-ssd" | "lnkd-disk" | "ymmr" | "wan" => Some(
                "Bailis et al., VLDB 2012, Table 4. Both their model and this simulation omit \
                 client links, disks, load, failures, hints and read repair. Differences are \
                 sampling error: tail percentiles vary by a few percent between samples.",
            ),
            "coordinators" => Some(
                "Table 2 of the Dynamo paper was measured in production, with different load and \
                 hardware. Compare the two approaches with each other, not the absolute \
                 latencies.",
            ),
            "balance" => Some(
                "Strategy 3 is also best in Figure 8 of the Dynamo paper, which compares equal \
                 amounts of membership metadata with 30 nodes and far more keys. With only 1,000 \
                 keys, every strategy is slightly unbalanced here.",
            ),
            "last-write-wins" => Some(
                "The clock of n1 is 200 ms ahead. An acknowledged write is lost if an earlier \
                 write has a higher timestamp. An ordinary overwrite is no loss.",
            ),
            _ => None,
        }
    }
}

/// What is drawn of the results.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shows {
    /// The share of stale reads, over the time since the write.
    Staleness,
    /// The share of all that took no longer, over time.
    UpTo(Measure),
    /// The 50th, 99th and 99.9th percentile for each cell.
    Percentiles(Measure),
    /// The share of reads or writes that failed or ended unknown, for each cell.
    Failed(Measure),
    /// The share of writes that succeeded and were lost, for each cell.
    Lost,
    /// How evenly the load is shared, for each cell.
    Balance,
    /// The mean of a count, such as [`Measure::Siblings`], for each cell.
    Mean(Measure),
}

/// Published results for one combination of values. Times are microseconds.
#[derive(Clone, Copy, Debug)]
pub struct Published {
    /// The combination, such as `r=1 w=2`.
    pub cell: &'static str,
    /// 999 of 1000 reads took no longer.
    pub get: u64,
    /// 999 of 1000 writes took no longer.
    pub put: u64,
    /// So long after a write 999 of 1000 reads are fresh, if that was published.
    pub fresh: Option<u64>,
}

macro_rules! question {
    ($name:literal, $axes:expr, $shows:expr, $seeds:literal) => {
        question!($name, $axes, $shows, $seeds, &[])
    };
    ($name:literal, $axes:expr, $shows:expr, $seeds:literal, $published:expr) => {
        LabQuestion {
            name: $name,
            run: include_str!(concat!("../questions/", $name, ".txt")),
            axes: &$axes,
            shows: $shows,
            seeds: $seeds,
            published: $published,
        }
    };
}

/// All of them, in the order in which they are offered.
pub static QUESTIONS: [LabQuestion; 13] = [
    question!("freshness", ["r=1..2", "w=1..2"], Shows::Staleness, 5_000),
    question!("read-latency", ["r=1..3"], Shows::Percentiles(Measure::Get), 100),
    question!("write-latency", ["w=1..3"], Shows::Percentiles(Measure::Put), 100),
    question!("balance", ["tokens=1,4,16,64", "strategy=1..3"], Shows::Balance, 3),
    question!("last-write-wins", ["rate=50,100,200", "versions=lww,dotted"], Shows::Lost, 100),
    question!("hints", ["hint-scan-every=500ms,2s,10s"], Shows::UpTo(Measure::Hint), 300),
    question!("news", ["nodes=5,20,60"], Shows::UpTo(Measure::News), 50),
    question!("repair", ["exchange-every=1s,5s,never"], Shows::UpTo(Measure::Spread), 300),
    question!(
        "coordinators",
        ["driven=server,client"],
        Shows::Percentiles(Measure::Get),
        100,
        &COORDINATORS
    ),
    question!("lnkd-ssd", ["r=1..2", "w=1..2"], Shows::Staleness, 20_000, &LNKD_SSD),
    question!("lnkd-disk", ["r=1..2", "w=1..2"], Shows::Staleness, 20_000, &LNKD_DISK),
    question!("ymmr", ["r=1..2", "w=1..2"], Shows::Staleness, 20_000, &YMMR),
    question!("wan", ["r=1..2", "w=1..2"], Shows::Staleness, 20_000, &WAN),
];

/// Table 2 of the Dynamo paper (SOSP 2007).
static COORDINATORS: [Published; 2] = [
    Published { cell: "driven=server", get: 68_900, put: 68_500, fresh: None },
    Published { cell: "driven=client", get: 30_400, put: 30_400, fresh: None },
];

/// Rows of Table 4 of "Probabilistically Bounded Staleness for Practical Partial Quorums" (Bailis,
/// Venkataraman, Franklin, Hellerstein and Stoica, VLDB 2012).
const fn row(cell: &'static str, get: u64, put: u64, fresh: u64) -> Published {
    Published { cell, get, put, fresh: Some(fresh) }
}

static LNKD_SSD: [Published; 6] = [
    row("r=1 w=1", 660, 660, 1_850),
    row("r=1 w=2", 660, 1_630, 1_790),
    row("r=2 w=1", 1_630, 650, 0),
    row("r=2 w=2", 1_620, 1_640, 0),
    row("r=3 w=1", 4_140, 650, 0),
    row("r=1 w=3", 650, 4_090, 0),
];

static LNKD_DISK: [Published; 6] = [
    row("r=1 w=1", 660, 10_990, 45_500),
    row("r=1 w=2", 650, 20_970, 43_300),
    row("r=2 w=1", 1_630, 10_900, 13_600),
    row("r=2 w=2", 1_640, 20_960, 0),
    row("r=3 w=1", 4_120, 10_890, 0),
    row("r=1 w=3", 650, 112_650, 0),
];

static YMMR: [Published; 6] = [
    row("r=1 w=1", 5_580, 10_830, 1_364_000),
    row("r=1 w=2", 5_610, 427_120, 1_352_000),
    row("r=2 w=1", 32_600, 10_730, 202_000),
    row("r=2 w=2", 33_180, 428_110, 0),
    row("r=3 w=1", 219_270, 10_790, 0),
    row("r=1 w=3", 5_630, 1_870_860, 0),
];

static WAN: [Published; 6] = [
    row("r=1 w=1", 3_400, 55_120, 113_000),
    row("r=1 w=2", 3_400, 167_640, 0),
    row("r=2 w=1", 151_300, 56_360, 30_200),
    row("r=2 w=2", 151_310, 167_720, 0),
    row("r=3 w=1", 153_860, 55_190, 0),
    row("r=1 w=3", 3_440, 241_550, 0),
];

/// The question of this name.
pub fn question(name: &str) -> Option<&'static LabQuestion> {
    QUESTIONS.iter().find(|question| question.name == name)
}

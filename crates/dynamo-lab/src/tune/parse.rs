//! Reads inputs as people and monitoring tools write them.

use dynamo_core::{Duration, Strictness};
use dynamo_sim::english;
use dynamo_sim::script::ZoneDelays;
use dynamo_sim::time::duration;

use super::inputs::{MAX_DATA_CENTRES, millis};
use super::{Configuration, Inputs, Requirement, Requirements};
use crate::data_centres::{MAX_DELAY, check_name};

const CONFIGURATION: &str = "Enter N/R/W such as 3/2/2, 3/1/1/sloppy, 6/2/2/local or 3/QUORUM/ONE.";

/// Replaces a decimal comma. `1,500` could also be a thousands separator, so it is refused.
pub(super) fn with_point(text: &str) -> Result<String, String> {
    let Some((whole, rest)) = text.split_once(',') else { return Ok(text.into()) };
    match rest.bytes().take_while(u8::is_ascii_digit).count() {
        3 if whole != "0" => {
            Err(format!("“{text}” is ambiguous. Enter {whole}{rest} or {whole}.{rest}."))
        }
        _ => Ok(format!("{whole}.{rest}")),
    }
}

/// A whole number between two inclusive bounds, which may have commas between its thousands.
pub(super) fn whole_number(text: &str, least: u32, most: u32) -> Result<u32, String> {
    let number = text.replace(',', "").parse::<u32>().ok();
    let is_as_written = |number: &u32| !text.contains(',') || english::thousands(*number) == text;
    let number = number.filter(is_as_written).filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| {
        format!("Enter a whole number from {least} to {}.", english::thousands(most))
    })
}

/// A time between two inclusive bounds. The error says what to enter.
pub(crate) fn time_between(
    text: &str,
    least: Duration,
    most: Duration,
) -> Result<Duration, String> {
    let time = time(&with_point(text)?).filter(|time| (least..=most).contains(time));
    time.ok_or_else(|| format!("Enter a time from {} to {} ms.", millis(least), millis(most)))
}

/// The names of data centres, with commas or spaces between them.
pub(super) fn names(text: &str) -> Result<Vec<String>, String> {
    let mut names = Vec::new();
    let words = text.split(|letter: char| letter == ',' || letter.is_whitespace());
    for name in words.filter(|word| !word.is_empty()) {
        if names.len() == usize::from(MAX_DATA_CENTRES) {
            return Err(format!("Enter at most {MAX_DATA_CENTRES} names."));
        }
        check_name(name, &names)?;
        names.push(name.into());
    }
    Ok(names)
}

/// Pairs of data centres with their delays, as in `east/west: 35, east/south: 70`.
pub(super) fn delays(text: &str) -> Result<ZoneDelays, String> {
    let read_delay = |delay: &str| {
        let delay = time_between(delay, Duration::ZERO, MAX_DELAY);
        delay.map_err(|_| {
            format!("pairs of zones, each with a delay from 0 to {} ms", millis(MAX_DELAY))
        })
    };
    let delays = ZoneDelays::parse(text, &read_delay);
    delays.map_err(|expected| format!("Enter {}.", expected.replace("zones", "data centres")))
}

/// A time, rounded to microseconds. Without a unit it is in milliseconds.
pub(super) fn time(text: &str) -> Option<Duration> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let unit = match unit {
        "" => "ms",
        // The heading of `nodetool proxyhistograms`.
        "micros" => "us",
        unit => unit,
    };
    let number = number.trim_end();
    let number = number.find('.').and_then(|point| number.get(..point + 7)).unwrap_or(number);
    let [millionths, unit] =
        [format!("{number}s"), format!("1{unit}")].map(|it| duration(&it).ok());
    let micros = millionths?.as_micros().checked_mul(unit?.as_micros())?;
    Some(Duration::micros(micros.checked_add(500_000)? / 1_000_000))
}

pub(super) fn requirements(text: &str) -> Option<Requirements> {
    let mut all = Requirements::default();
    for name in text.split(',').map(str::trim).filter(|_| text != "none") {
        all = all.with(Requirement::ALL[..4].iter().find(|it| it.1 == name)?.0, true);
    }
    Some(all)
}

/// The inverse of [`Configuration::text`]. It also reads Cassandra's `3/QUORUM/ONE`, whose first
/// number is the RF of each data centre. In a single data centre, a local quorum is a strict one.
pub(super) fn configuration(text: &str, inputs: &Inputs) -> Result<Configuration, String> {
    let text = text.to_ascii_lowercase();
    let parts: Vec<&str> = text.split('/').map(str::trim).collect();
    let (n, r, w, mode) = match parts[..] {
        [n, r, w] => (n, r, w, "strict"),
        [n, r, w, mode] => (n, r, w, mode),
        _ => return Err(CONFIGURATION.into()),
    };
    check_level(r)?;
    check_level(w)?;
    let centres = inputs.data_centres as u8;
    let mode = quorum_mode(mode, [r, w], centres)?;
    let n = replicas(n, r.starts_with(char::is_alphabetic), inputs)?;
    let (counted, limit) = match mode {
        Strictness::Local => ((n / centres).max(1), "the replicas in one data centre"),
        _ => (n, "N"),
    };
    let count = |name: &str, level: &str| {
        responses(level, counted).ok_or_else(|| {
            format!("{name} cannot exceed {limit}. Enter 1 to {counted}, ONE, QUORUM or ALL.")
        })
    };
    Ok(Configuration { n, r: count("R", r)?, w: count("W", w)?, mode })
}

/// Refuses the consistency levels of Cassandra that the model lacks, and words that are none.
fn check_level(level: &str) -> Result<(), String> {
    let problem = match level {
        "each_quorum" | "any" | "serial" | "local_serial" => "is not modelled",
        "" => return Err(CONFIGURATION.into()),
        _ if level.parse::<u16>().is_ok_and(|count| count > 0) => return Ok(()),
        _ if responses(level, u8::MAX).is_some() => return Ok(()),
        _ => "is no value for R or W",
    };
    Err(format!(
        "{} {problem}. Enter a number from 1, or ONE, TWO, THREE, QUORUM, ALL, LOCAL_ONE or \
         LOCAL_QUORUM.",
        level.to_ascii_uppercase()
    ))
}

pub(super) fn is_local_mode(name: &str) -> bool {
    matches!(name.trim().to_ascii_lowercase().as_str(), "local" | "local-quorum")
}

fn quorum_mode(name: &str, levels: [&str; 2], centres: u8) -> Result<Strictness, String> {
    let [reads_locally, writes_locally] = levels.map(|it| it.starts_with("local_") && centres > 1);
    if reads_locally != writes_locally {
        return Err("Enter a local level for both R and W, or for neither.".into());
    }
    match name {
        "strict" if reads_locally => Ok(Strictness::Local),
        "strict" => Ok(Strictness::Strict),
        _ if is_local_mode(name) && centres > 1 => Ok(Strictness::Local),
        _ if is_local_mode(name) => Ok(Strictness::Strict),
        "sloppy" if reads_locally => Err("A local quorum is not sloppy. Leave out /sloppy.".into()),
        "sloppy" => Ok(Strictness::Sloppy),
        _ => Err("After N/R/W, enter /strict, /sloppy, /local or nothing.".into()),
    }
}

fn replicas(text: &str, is_per_centre: bool, inputs: &Inputs) -> Result<u8, String> {
    let count = text.parse::<u16>().ok().filter(|it| *it > 0).ok_or(CONFIGURATION)?;
    let centres = if is_per_centre { inputs.data_centres } else { 1 };
    let total = u32::from(count) * u32::from(centres);
    if total > inputs.nodes.into() {
        let name = if centres > 1 { "RF" } else { "N" };
        let most = inputs.nodes / centres;
        return Err(format!(
            "{total} replicas need as many nodes. Enter an {name} of at most {most}."
        ));
    }
    Ok(total as u8)
}

/// For how many of these replicas a number or a consistency level waits.
fn responses(level: &str, replicas: u8) -> Option<u8> {
    let count = match level {
        "one" | "local_one" => 1,
        "two" => 2,
        "three" => 3,
        "quorum" | "local_quorum" => replicas / 2 + 1,
        "all" => replicas,
        number => number.parse().ok()?,
    };
    (1..=replicas).contains(&count).then_some(count)
}

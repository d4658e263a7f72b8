//! Reads inputs as people and monitoring tools write them.

use dynamo_core::{Duration, Strictness};
use dynamo_sim::time::duration;

use super::{Configuration, Inputs, Requirement, Requirements};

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

/// Refuses the consistency levels of Cassandra that the model lacks.
pub(super) fn check_levels(text: &str) -> Result<(), String> {
    let text = text.to_ascii_uppercase();
    let is_missing = |it: &&str| matches!(*it, "EACH_QUORUM" | "ANY" | "SERIAL" | "LOCAL_SERIAL");
    match text.split('/').map(str::trim).find(is_missing) {
        Some(level) => Err(format!(
            "{level} is not modelled. Enter latencies measured at ONE, TWO, THREE, QUORUM, ALL, \
             LOCAL_ONE or LOCAL_QUORUM."
        )),
        None => Ok(()),
    }
}

/// `3/2/2` or `6/2/2/local`; or Cassandra's `3/QUORUM/ONE`, with the RF of each data centre.
pub(super) fn configuration(text: &str, inputs: &Inputs) -> Option<Configuration> {
    let text = text.to_ascii_lowercase();
    let parts: Vec<&str> = text.split('/').map(str::trim).collect();
    let ([n, r, w] | [n, r, w, "local"]) = parts[..] else { return None };
    let (mut n, centres) = (n.parse::<u8>().ok()?, inputs.data_centres as u8);
    if r.parse::<u8>().is_err() {
        n = n.checked_mul(centres)?;
    }
    let [r_local, w_local] = [r, w].map(|it| it.starts_with("local_") && centres > 1);
    let is_local = r_local || parts.len() == 4 && centres > 1;
    let mode = if is_local { Strictness::Local } else { Strictness::Strict };
    let of = if is_local { n / centres } else { n };
    let count = |level: &str| {
        let count = match level.strip_prefix("local_").unwrap_or(level) {
            "one" => 1,
            "two" => 2,
            "three" => 3,
            "quorum" => of / 2 + 1,
            "all" => of,
            number => number.parse().ok()?,
        };
        (1..=of).contains(&count).then_some(count)
    };
    (r_local == w_local).then_some(Configuration { n, r: count(r)?, w: count(w)?, mode })
}

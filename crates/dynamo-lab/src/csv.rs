//! Results as CSV that is safe to open in a spreadsheet.

use crate::picture::{PERCENTILES, Picture};
use crate::questions::Shows;
use crate::result::CellResult;

/// Rows as CSV, quoted as in RFC 4180. No field becomes a formula.
pub fn document(rows: &[Vec<String>]) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    for row in rows {
        let fields = row.iter().map(|field| without_formulas(field));
        writer.write_record(fields).expect("all rows have the same length");
    }
    let bytes = writer.into_inner().expect("writing to memory cannot fail");
    String::from_utf8(bytes).expect("the fields are text")
}

/// Puts an apostrophe before each sign that would start a formula. Spreadsheets in some locales
/// split at semicolons or tabs and then ignore our quotes, so a cell can also start after those.
fn without_formulas(field: &str) -> String {
    let (mut safe, mut starts_cell) = (String::new(), true);
    for c in field.chars() {
        if starts_cell && "=+-@＝＋－＠".contains(c) {
            safe.push('\'');
        }
        safe.push(c);
        starts_cell = ",;\t\r\n".contains(c) || starts_cell && (c.is_whitespace() || c == '"');
    }
    safe
}

/// A non-negative number with up to six decimals; empty if it is unbounded.
pub fn decimal(value: f64) -> String {
    if value >= 1e12 {
        return String::new();
    }
    let millionths = (value * 1e6).round() as u64;
    let text = format!("{}.{:06}", millionths / 1_000_000, millionths % 1_000_000);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}

/// One row for each point of a picture, which `shows` has drawn from `results`.
pub fn points(shows: Shows, picture: &Picture, results: &[CellResult]) -> String {
    let has_time = matches!(shows, Shows::Staleness | Shows::UpTo(_));
    let (unit, factor) = match shows {
        Shows::Percentiles(_) => ("ms", 0.001),
        Shows::Mean(_) => ("count", 1.0),
        _ => ("percent", 100.0),
    };
    let varied = results.first().into_iter().flat_map(|result| &result.cell);
    let mut header: Vec<String> = varied.map(|(name, _)| name.clone()).collect();
    header.extend(["runs", "metric"].map(String::from));
    header.extend(has_time.then(|| "time_ms".to_string()));
    header.extend(["value", "ci_low", "ci_high", "unit", "example_seed"].map(String::from));
    let mut rows = Vec::from([header]);
    for (line, places) in picture.chart.lines.iter().zip(&picture.places) {
        let metric = match shows {
            Shows::Percentiles(_) => {
                let known = PERCENTILES.iter().find(|(name, ..)| *name == line.name);
                let short = known.map_or(line.name.as_str(), |(_, short, _)| short);
                format!("{} {short}", picture.chart.y.title)
            }
            _ => picture.chart.y.title.clone(),
        };
        for (mark, place) in line.marks.iter().zip(places) {
            let result = &results[place.cell];
            let mut row: Vec<String> = result.cell.iter().map(|(_, it)| it.clone()).collect();
            row.extend([result.runs().to_string(), metric.clone()]);
            row.extend(has_time.then(|| decimal(mark.x / 1_000.0)));
            for value in [mark.y, mark.low, mark.high] {
                row.push(decimal(value * factor));
            }
            row.extend([unit.to_string(), place.example.seed.to_string()]);
            rows.push(row);
        }
    }
    document(&rows)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(fields: &[&str]) -> String {
        document(&[fields.iter().map(ToString::to_string).collect()])
    }

    #[test]
    fn separators_and_quotes_are_quoted() {
        assert_eq!(row(&["a,b", "\"\"\"", "", "é\n"]), "\"a,b\",\"\"\"\"\"\"\"\",,\"é\n\"\n");
    }

    #[test]
    fn no_field_becomes_a_formula() {
        assert_eq!(row(&["=1", "+1", "-1", "@a", " =1", "＝1"]), "'=1,'+1,'-1,'@a, '=1,'＝1\n");
        assert_eq!(row(&["a;=1", "\t=1", "a\r\"=1"]), "a;'=1,\t'=1,\"a\r\"\"'=1\"\n");
        assert_eq!(row(&["r=1", "constant-5ms"]), "r=1,constant-5ms\n");
    }

    #[test]
    fn decimals_have_no_trailing_zeros() {
        assert_eq!([0.0, 100.0, 0.000_25, f64::MAX].map(decimal), ["0", "100", "0.00025", ""]);
    }
}

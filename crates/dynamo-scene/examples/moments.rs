//! Draws moments of a run, each into an SVG file: how the picture is judged after a change.
//!
//! ```text
//! cargo run --example moments -- RUN FOLDER MILLISECONDS... [pick=n3] [eyes=n1] [key=cart]
//! ```

use std::error::Error;
use std::path::Path;
use std::{env, fs};

use dynamo_analysis::pick::Pick;
use dynamo_core::{Key, NodeId};
use dynamo_scene::stage::Drawing;
use dynamo_scene::{STYLE, svg};
use dynamo_sim::history::PickName;
use dynamo_sim::{Moment, Run, Time};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let [file, folder, rest @ ..] = arguments.as_slice() else {
        return Err("usage: RUN FOLDER MILLISECONDS... [pick=n3] [eyes=n1] [key=cart]".into());
    };
    let option = |name: &str| rest.iter().find_map(|it| it.strip_prefix(name)?.strip_prefix('='));
    let text = fs::read_to_string(file)?;
    let run = Run::new(text.split("----").next().unwrap_or_default().parse()?);
    let name = Path::new(file).file_stem().unwrap_or_default().to_string_lossy();
    fs::create_dir_all(folder)?;
    for millis in rest.iter().filter_map(|it| it.parse::<f64>().ok()) {
        let view = run.view_at(Moment::end_of(Time((millis * 1_000.0) as u64)));
        let first = view.requests.values().next().map(|request| request.started.key.clone());
        let key = option("key").and_then(|key| Key::new(key).ok()).or(first);
        let pick = option("pick").and_then(|name| Pick::named(&PickName::new(name)?, key.as_ref()));
        let viewed_node =
            option("eyes").and_then(|it| it.trim_start_matches('n').parse().ok()).map(NodeId);
        let items =
            Drawing { viewed_node, focus: key.as_ref(), pick: pick.as_ref(), ..Drawing::of(&view) }
                .items();
        let picture = svg::document(&items, &name, STYLE);
        fs::write(Path::new(folder).join(format!("{name}-{millis}.svg")), picture)?;
    }
    Ok(())
}

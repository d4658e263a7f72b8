//! Rules of the style sheets.

use dynamo_lab::health::chart::attributes;

#[test]
fn the_exported_health_chart_paints_each_class_as_the_page_does() {
    let css = include_str!("../styles/health.css");
    let mut compared = 0;
    for rule in css.lines().filter_map(|line| line.strip_prefix(".health-")) {
        let Some((selector, body)) = rule.split_once(" {") else { continue };
        let classes = match selector {
            "band" => "health-band node".into(),
            _ => format!("health-{}", selector.replace('.', " ")),
        };
        let (property, token) = &attributes(&classes, &|name| name.into())[0];
        // The rules for each curve are compared below.
        if let Some((_, value)) = body.split_once(&format!(" {property}: var("))
            && !value.starts_with("--curve")
        {
            assert_eq!(value.split(')').next(), Some(&**token), "{classes}");
            compared += 1;
        }
    }
    for rule in
        css.lines().filter_map(|line| line.strip_prefix(":is(.health-line, .health-title)."))
    {
        let (curve, value) = rule.split_once(" { --curve: var(").expect("a curve's colour");
        let (_, token) = &attributes(&format!("health-line {curve}"), &|name| name.into())[0];
        assert_eq!(value.split(')').next(), Some(&**token), "{curve}");
        compared += 1;
    }
    assert_eq!(compared, 13);
}

#[test]
fn only_the_shell_and_the_modes_know_the_window_and_its_regions() {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/styles")).unwrap();
    for path in folder.map(|entry| entry.unwrap().path()) {
        if ["shell.css", "present.css", "print.css"].iter().any(|name| path.ends_with(name)) {
            continue;
        }
        for line in std::fs::read_to_string(&path).unwrap().lines() {
            let prelude = line.split('{').next().unwrap();
            let has = |words: &[&str]| words.iter().any(|word| prelude.contains(word));
            let is_sized = has(&["@media"]) && has(&["width", "height", "aspect-ratio"]);
            let names = [".page", ".region", ".is-embed", "[data-region", "[data-panel", "#_"];
            assert!(!is_sized && !has(&names), "{}: {line}", path.display());
        }
    }
}

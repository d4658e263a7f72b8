//! Exported pictures repeat the colours of the page's style sheets.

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
        if let Some((_, value)) = body.split_once(&format!(" {property}: var(")) {
            assert_eq!(value.split(')').next(), Some(&**token), "{classes}");
            compared += 1;
        }
    }
    assert_eq!(compared, 10);
}

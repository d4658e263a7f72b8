//! The colours of the nodes.

use dynamo_core::NodeId;
use dynamo_scene::palette::node_class;

#[test]
fn node_colours_have_text_contrast_in_both_themes() {
    let css = include_str!("../styles/tokens.css");
    let luminances = |name: &str| -> Vec<f64> {
        let luminance = |hex: &str| {
            let channel = |at: usize| {
                let value = f64::from(u8::from_str_radix(&hex[at..at + 2], 16).unwrap()) / 255.0;
                if value <= 0.04045 {
                    value / 12.92
                } else {
                    libm::pow((value + 0.055) / 1.055, 2.4)
                }
            };
            0.2126 * channel(0) + 0.7152 * channel(2) + 0.0722 * channel(4) + 0.05
        };
        css.split(&format!("--{name}: #")).skip(1).map(luminance).collect()
    };
    for class in (1..=64).map(NodeId).map(node_class) {
        assert_eq!(luminances(class).len(), 3, "light, dark by preference and dark by choice");
        for paper in ["paper", "paper-raised", "paper-sunk"] {
            for (a, b) in luminances(class).into_iter().zip(luminances(paper)) {
                assert!(a.max(b) / a.min(b) >= 4.5, "{class} on {paper}");
            }
        }
    }
}

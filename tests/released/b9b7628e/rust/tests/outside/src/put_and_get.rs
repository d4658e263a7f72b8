use std::collections::BTreeSet;

use dynamo_core::Duration;
use dynamo_sim::{ClientId, Moment, Run};

pub fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut run = Run::begin("setup textbook".parse()?);
    run.act("crash n3".parse()?)?;

    // Neither client has read the other's cart, so both survive as siblings.
    let (phone, laptop) = (ClientId(1), ClientId(2));
    run.put(phone, "cart", "eggs\nmilk")?;
    run.put(laptop, "cart", "12\" pizza\nmilk")?;
    let carts = run.get(phone, "cart")?;
    assert_eq!(carts.len(), 2);

    // A put replaces the siblings that its client has read.
    let items: BTreeSet<&str> = carts.iter().flat_map(|cart| cart.lines()).collect();
    run.put(phone, "cart", &Vec::from_iter(items).join("\n"))?;
    assert_eq!(run.get(laptop, "cart")?, ["12\" pizza\neggs\nmilk"]);

    // Let ten seconds pass, so that the fallback delivers its hint.
    let has_hints = |run: &Run| {
        let view = run.view_at(Moment::end_of(run.known_until()));
        view.nodes.values().any(|node| node.hints().next().is_some())
    };
    run.act("restart n3".parse()?)?;
    assert!(has_hints(&run));
    run.extend_to(run.known_until() + Duration::seconds(10));
    assert!(!has_hints(&run));
    Ok(())
}

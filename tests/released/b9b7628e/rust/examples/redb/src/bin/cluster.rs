//! Five nodes on threads survive a crash, add a sixth and merge siblings, in a temporary folder:
//!
//! ```sh
//! cargo run --manifest-path examples/redb/Cargo.toml --bin cluster
//! ```

use std::collections::BTreeSet;
use std::env;
use std::process::ExitCode;

use dynamo_core::{Change, ClientId, ContextToken, Key, NodeId};
use dynamo_redb::{Cluster, Result, Settings};

fn main() -> ExitCode {
    if env::args_os().len() > 1 {
        eprintln!("Usage: cluster\nRuns five nodes in a temporary folder. It takes no arguments.");
        return ExitCode::from(2);
    }
    if let Err(error) = run() {
        eprintln!("{error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn run() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let settings = Settings::default();
    let list = settings.initial_ring()?.preference(&Key::new("cart")?, settings.config.replicas);
    let (primary, fallback) = (list.primaries()[0], list.others()[0]);

    println!("Start five nodes, and put a cart");
    let mut cluster = Cluster::found(folder.path(), settings)?;
    let (mut phone, mut laptop) = (cluster.client(ClientId(1))?, cluster.client(ClientId(2))?);
    let context = phone.put(primary, "cart", "milk", ContextToken::none())?;
    println!("  cart: {:?}", phone.get(primary, "cart")?.0);

    println!("Stop its first primary, {primary}, and put again: a fallback stores a hint");
    cluster.stop(primary)?;
    phone.put(fallback, "cart", "eggs, milk", context)?;
    println!("  {}", cluster.wait_for(&format!("hint-kept for={primary}"))?);

    println!("Restart {primary}: the hint is handed off");
    cluster.start(primary)?;
    println!("  {}", cluster.wait_for(&format!("hint-delivered for={primary}"))?);
    println!("  {}", cluster.wait_for(&format!("hint-forgotten for={primary}"))?);

    let new = NodeId(6);
    println!("Add {new}, with the initial ring of the five founders");
    cluster.start(new)?;
    cluster.order(primary, &Change::Join(new.into()));
    println!("  {}", cluster.wait_for(&format!("{new} change-in-effect"))?);
    let (carts, context) = laptop.get(new, "cart")?;
    println!("  cart: {carts:?}");

    println!("Put from two clients with the same context: both versions survive");
    phone.put(primary, "cart", "bread, eggs, milk", context.clone())?;
    laptop.put(new, "cart", "eggs, milk, tea", context)?;
    let (mut carts, context) = phone.get(primary, "cart")?;
    carts.sort();
    println!("  cart: {carts:?}");

    println!("Merge the siblings");
    let items: BTreeSet<&str> = carts.iter().flat_map(|cart| cart.split(", ")).collect();
    phone.put(primary, "cart", &Vec::from_iter(items).join(", "), context)?;
    println!("  cart: {:?}", laptop.get(new, "cart")?.0);
    Ok(())
}

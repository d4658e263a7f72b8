//! A shopping cart that outlives its process. Each run adds its items and prints the cart:
//!
//! ```sh
//! cargo run --manifest-path examples/redb/Cargo.toml -- cart.redb milk
//! ```

use std::collections::BTreeSet;
use std::env;
use std::process::ExitCode;

use dynamo_core::Key;
use dynamo_redb::{Result, Server, open_database};

fn main() -> ExitCode {
    let mut args = env::args().skip(1);
    let Some(file) = args.next().filter(|file| !file.starts_with('-')) else {
        eprintln!("Usage: cart FILE [ITEM]...\nAdds items to the cart in FILE, and prints it.");
        return ExitCode::from(2);
    };
    if let Err(error) = add(&file, args.collect()) {
        eprintln!("{file}: {error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn add(file: &str, new_items: Vec<String>) -> Result<()> {
    let mut server = Server::start(open_database(file.as_ref())?)?;
    let key = Key::new("cart")?;
    let (carts, context) = server.get(&key)?;
    let items: BTreeSet<&str> = carts.iter().chain(&new_items).flat_map(|it| it.lines()).collect();
    let cart = Vec::from_iter(items).join("\n");
    server.put(&key, &cart, context)?;
    println!("{cart}");
    Ok(())
}

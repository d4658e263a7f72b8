//! The hashes by which a stored draft finds its conflict and its rows.
//!
//! They are a stored format: SipHash-1-3 with a zero key, over the bytes that `Hash` writes on
//! wasm32. Both are spelled out, because Rust may change `DefaultHasher` and `Hash`.

use std::hash::Hasher;

use dynamo_core::collections::Set;
use siphasher::sip::SipHasher13;

use super::ancestry::Ancestry;
use super::row::Cell;

/// The hash of some siblings and their ancestors.
pub fn of_conflict(ancestry: &Ancestry) -> u64 {
    let mut hasher = SipHasher13::new();
    write_numbers(&mut hasher, &ancestry.siblings);
    for version in &ancestry.versions {
        write_cell(&mut hasher, &version.value);
        write_numbers(&mut hasher, &version.parents);
    }
    hasher.finish()
}

/// The ID of a row. A list may repeat an item, so it avoids the IDs that are `taken`.
pub(crate) fn of_row(label: &str, cells: &[Cell], taken: &Set<u64>) -> u64 {
    let mut hasher = SipHasher13::new();
    write_text(&mut hasher, label);
    write_number(&mut hasher, cells.len());
    for cell in cells {
        write_cell(&mut hasher, cell);
    }
    while taken.contains(&hasher.finish()) {
        hasher.write(&[0]);
    }
    hasher.finish()
}

fn write_number(hasher: &mut SipHasher13, number: usize) {
    hasher.write(&(number as u32).to_le_bytes());
}

fn write_numbers(hasher: &mut SipHasher13, numbers: &[usize]) {
    write_number(hasher, numbers.len());
    for number in numbers {
        write_number(hasher, *number);
    }
}

fn write_text(hasher: &mut SipHasher13, text: &str) {
    hasher.write(text.as_bytes());
    hasher.write(&[0xff]);
}

fn write_cell(hasher: &mut SipHasher13, cell: &Cell) {
    write_number(hasher, cell.is_some().into());
    if let Some(text) = cell {
        write_text(hasher, text);
    }
}

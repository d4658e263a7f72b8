//! Writes a long text into a file's content. The browser keeps its parts, because Wasm memory never
//! shrinks.

use std::fmt::{self, Write};

use js_sys::Array;
use web_sys::Blob;

use crate::adapters::files;

/// The bytes that are handed to the browser at a time.
const PART: usize = 1 << 20;

/// The text so far.
#[derive(Default)]
pub(super) struct BlobWriter {
    parts: Array,
    rest: String,
}

impl Write for BlobWriter {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.rest.push_str(text);
        if self.rest.len() >= PART { self.hand_over() } else { Ok(()) }
    }
}

impl BlobWriter {
    fn hand_over(&mut self) -> fmt::Result {
        let part = files::text(&self.rest).map_err(|_| fmt::Error)?;
        self.parts.push(&part);
        self.rest.clear();
        Ok(())
    }

    /// All that was written.
    pub(super) fn finish(mut self) -> Result<Blob, fmt::Error> {
        self.hand_over()?;
        Blob::new_with_blob_sequence(&self.parts).map_err(|_| fmt::Error)
    }
}

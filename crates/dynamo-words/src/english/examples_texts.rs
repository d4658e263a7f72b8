//! The gallery of examples.

texts! {
    /// The gallery of examples.
    #[doc(hidden)]
    mod examples;
}

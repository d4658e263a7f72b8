//! The result of a request, and whether it was right.

texts! {
    /// The result of a request, and whether it was right.
    #[doc(hidden)]
    mod result_card;
}

//! A partition that is being drawn.

pub(super) mod knife;
pub(super) mod lasso;

//! What pages and searches need to know about a protocol before its code has been downloaded.

/// A protocol's titles, keywords and search setups.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct About {}

impl About {
    /// The description of a protocol that declares nothing.
    pub const NOTHING: About = About {};
}

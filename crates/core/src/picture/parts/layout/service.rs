//! The places that only a service's picture has.

use crate::picture::Frame;
use crate::picture::parts::client::Spot;
use crate::picture::parts::layout::Bounds;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ServiceLayout {
    /// The part of the picture that the ring and its logs have.
    pub(in crate::picture) cluster: Frame,
    pub(in crate::picture) data: Option<Bounds>,
    /// The tally's line, if the data has taken the place of the logs.
    pub(in crate::picture) tally: Option<Bounds>,
    pub(in crate::picture) programs: Vec<Program>,
}

/// A program that is in the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::picture) struct Program {
    pub node: usize,
    pub spot: Spot,
    pub status: String,
}

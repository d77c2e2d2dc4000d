//! The places that only a service's picture has.

use crate::render::Frame;
use crate::render::parts::client::Spot;
use crate::render::parts::layout::Bounds;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ServiceLayout {
    /// The part of the picture that the ring and its logs have.
    pub(in crate::render) cluster: Frame,
    pub(in crate::render) data: Option<Bounds>,
    /// The tally's line, if the data has taken the place of the logs.
    pub(in crate::render) tally: Option<Bounds>,
    pub(in crate::render) programs: Vec<Program>,
}

/// A program that is in the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::render) struct Program {
    pub node: usize,
    pub spot: Spot,
    pub status: String,
}

//! What is added to a finished picture to draw attention: consequences, quorums and the author's subject.

pub(crate) mod consequences;
pub(super) mod emphasis;
pub mod quorum;

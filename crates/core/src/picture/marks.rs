//! What is added to a finished picture to draw attention: consequences, quorums and the author's subject.

pub mod consequences;
pub mod emphasis;
pub mod quorum;

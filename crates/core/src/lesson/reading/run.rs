//! What reading a lesson needs of a simulation, beyond what its script needs.

use crate::session::Session;
use crate::session::opening::open::open_scenario;
use crate::session::running::multi_raft::MultiRaftSession;
use crate::session::running::simulation::Simulation;
use quorarium_engine::protocol::time::Micros;

/// A simulation that can be stored as text.
pub trait Run: Simulation + Sized {
    /// False if playing the script again takes so long that Back returns to the start of the part instead.
    const CAN_GO_BACK: bool;

    fn time(&self) -> Micros;
    fn to_text(&self) -> String;
    fn from_text(text: &str) -> Option<Self>;
}

impl Run for Session {
    const CAN_GO_BACK: bool = true;

    fn time(&self) -> Micros {
        self.now()
    }

    fn to_text(&self) -> String {
        self.to_whole_scenario()
    }

    fn from_text(text: &str) -> Option<Session> {
        Some(open_scenario(text).ok()?.session)
    }
}

impl Run for MultiRaftSession {
    const CAN_GO_BACK: bool = false;

    fn time(&self) -> Micros {
        self.multi_raft().now()
    }

    fn to_text(&self) -> String {
        self.to_scenario(self.time())
    }

    fn from_text(text: &str) -> Option<MultiRaftSession> {
        MultiRaftSession::run(text, None).ok()
    }
}

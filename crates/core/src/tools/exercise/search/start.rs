//! The setup of a run, as the lines of a scenario.

use super::SearchPlan;
use crate::catalog::own_node::NodeCode;
use crate::scenario::parse::parse;
use crate::session::Session;
use quorarium_engine::sim::world::Setup;

/// What the runs of one search start with, apart from their seeds and their networks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Start {
    pub size: u8,
    /// The `given` lines.
    pub disks: Vec<String>,
    /// The factor by which the logs of those lines are longer than in the run that led to them.
    pub stretch: usize,
    /// True if timers fire and messages arrive by themselves.
    pub is_timed: bool,
}

impl Start {
    /// The setup lines.
    pub fn lines(&self, plan: &SearchPlan) -> Vec<String> {
        let mut lines = vec![format!("cluster {} {}", plan.protocol, self.size)];
        lines.extend(plan.setup.iter().cloned());
        lines.extend(self.disks.iter().cloned());
        let modes: &[&str] =
            if self.is_timed { &["set order fifo"] } else { &["timers manual", "network manual"] };
        let modes = modes.iter().map(ToString::to_string);
        lines.extend(modes.filter(|mode| !plan.setup.contains(mode)));
        lines
    }

    /// Reads the setup lines the way a replay will, so that the search cannot run anything that a scenario cannot say.
    pub fn setup(&self, plan: &SearchPlan, code: &NodeCode) -> Result<Setup, String> {
        let text = self.lines(plan).join("\n");
        let scenario = parse(&text).map_err(|mut errors| errors.remove(0).message)?;
        let session = Session::open_with(&scenario, code).map_err(|error| error.message)?;
        Ok(session.setup().clone())
    }
}

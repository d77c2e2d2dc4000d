//! The state that a question is about, and the steps that bring about its premise.

use crate::scenario::parse::parse_statement;
use crate::session::Session;
use crate::session::opening::open::open_scenario;
use crate::session::past::bookmark::BranchPoint;
use crate::tools::can_this_happen::lead_up;
use crate::tools::can_this_happen::question::{Predicate, Question};
use crate::tools::find_bug::reach::Schedule;
use crate::tools::find_bug::reach::bounds::quorum;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::sim::world::World;

pub struct Start {
    /// The run up to the question.
    scenario: String,
    /// The statements with which every answer begins.
    premise: Vec<String>,
    /// The worlds before and after those statements.
    pub asked_in: World,
    pub prepared: World,
    /// True if the premise heals all links and resumes all nodes.
    pub repairs: bool,
}

impl Start {
    /// Also returns the session after the premise, if there is a premise.
    pub fn new(
        session: &Session,
        down: NodeSet,
        repairs: bool,
    ) -> Result<(Start, Option<Session>), String> {
        let world = session.world();
        let mut start = Start {
            scenario: session.to_scenario(),
            premise: if repairs { repair(world) } else { keep_down(world, down) },
            asked_in: world.clone(),
            prepared: world.clone(),
            repairs,
        };
        if start.premise.is_empty() {
            return Ok((start, None));
        }

        let mut copy = start.open()?;
        for line in &start.premise {
            copy.perform_regardless(&parse_statement(line).map_err(|error| error.message)?);
        }
        start.prepared = copy.world().clone();
        Ok((start, Some(copy)))
    }

    fn open(&self) -> Result<Session, String> {
        Ok(open_scenario(&self.scenario).map_err(|error| error.sentence())?.session)
    }

    /// Puts the premise before a schedule.
    pub fn before(&self, mut schedule: Schedule) -> Schedule {
        schedule.lines.splice(0..0, self.premise.iter().cloned());
        schedule.steps += self.prepared.steps() - self.asked_in.steps();
        schedule
    }

    /// Sums up a schedule. `copy` keeps the replayed run for the next call.
    pub fn lead_up(
        &self,
        copy: &mut Option<(Session, BranchPoint)>,
        schedule: &Schedule,
    ) -> Option<String> {
        if copy.is_none() {
            let session = self.open().ok()?;
            let start = BranchPoint::of(&session);
            *copy = Some((session, start));
        }

        let (session, start) = copy.as_mut()?;
        session.branch_from(start, "run").ok()?;
        Some(lead_up::of(session, &schedule.lines))
    }
}

/// The statements that heal all links and resume all nodes.
fn repair(world: &World) -> Vec<String> {
    let heal = world.links().cuts().next().map(|_| "heal".to_string());
    let paused = world.cluster().nodes().filter(|node| world.host(*node).paused);
    let resume = paused.map(|node| format!("resume {}", world.cluster().name(node)));
    heal.into_iter().chain(resume).collect()
}

/// The search of all schedules may restart any node, so these nodes are also cut off.
fn keep_down(world: &World, down: NodeSet) -> Vec<String> {
    let mut statements = Vec::new();
    for node in down.iter() {
        let name = world.cluster().name(node);
        statements.extend(world.host(node).process.is_some().then(|| format!("crash {name}")));
        statements.push(format!("isolate {name}"));
    }
    statements
}

/// Adds to a condition that the question's nodes are down. A node that is cut off cannot affect an
/// election or another node's log, so those conditions stay as they are, which is faster.
pub fn with_premise(condition: &str, question: Option<&Question>) -> String {
    use Predicate::{Committed, EverLead, Lost, Overwritten, SafeToApply, VoteFor, WinNext};
    let question = question.filter(|it| {
        !matches!(
            it.predicate,
            WinNext | EverLead | VoteFor(_) | Lost | Overwritten | SafeToApply | Committed
        )
    });

    let down = question.iter().flat_map(|it| &it.down);
    down.fold(condition.into(), |condition, name| format!("({condition}) and not {name}.up"))
}

/// The nodes that a proof may count on to stay down. An entry is not safe merely because the nodes
/// without it are down, or because no leader can be elected.
pub fn down_in_proofs(question: Option<&Question>, down: NodeSet, world: &World) -> NodeSet {
    let has_quorum = (world.voters() - down).len() >= quorum(world).into();

    match question.map(|it| &it.predicate) {
        Some(Predicate::SafeToApply) => NodeSet::EMPTY,
        Some(Predicate::Lost | Predicate::Overwritten) if !has_quorum => NodeSet::EMPTY,
        _ => down,
    }
}

//! The headline above a cluster that runs a learner's code. It uses only roles, terms and applied commands.

use super::checks::Ghost;
use super::node::Node;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::erased::{AnyNode, Witness};
use quorarium_engine::protocol::headline::{HeadlineFacts, Named};
use quorarium_engine::protocol::inspect::Variable;
use quorarium_engine::protocol::value::Value;

const SEVERAL_LEAD: &str = "{nodes} each act as {role}.";
const LEADS_LATEST: &str = "{nodes} is the current {role}.";
const COMPETE: &str = "{nodes} compete for votes.";
const IS_CANDIDATE: &str = "{nodes} is a candidate.";
const IS_APPLIED: &str = "{entry} is applied on {have} of {all} nodes.";
const LEADS: &str = "{nodes} is the {role}.";
const NO_LEADER: &str = "There is no leader.";
const NO_PRIMARY: &str = "There is no primary.";
const CHANGES_VIEW: &str = "A view change is in progress.";
const NOTHING_APPLIED: &str = "No write has been applied yet.";

/// In order of priority.
pub const HEADLINES: [&str; 10] = [
    LEADS_LATEST,
    SEVERAL_LEAD,
    COMPETE,
    IS_CANDIDATE,
    CHANGES_VIEW,
    NO_LEADER,
    NO_PRIMARY,
    IS_APPLIED,
    LEADS,
    NOTHING_APPLIED,
];

pub fn headline(ghost: &Ghost, witness: &dyn Witness) -> (&'static str, HeadlineFacts) {
    let cluster = witness.cluster();
    let node = |id| witness.node(id).and_then(Node::of);
    let those = |holds: &dyn Fn(&Node) -> bool| -> NodeSet {
        cluster.nodes().filter(|id| node(*id).is_some_and(holds)).collect()
    };
    let (leaders, candidates) =
        (those(&|it| it.status().leads), those(&|it| it.role == Some("candidate")));
    let role = leaders.iter().find_map(|id| node(id)?.role).unwrap_or_default();
    let about = |says, nodes: NodeSet| {
        (says, vec![("nodes", nodes.value(cluster)), ("role", Value::Word(role.to_string()))])
    };
    let has_role = |role| !those(&|it| it.role == Some(role)).is_empty();
    // A minority that is cut off changes views forever, which is no news while there is a primary.
    let changing = those(&Node::is_changing_view).len();
    let changes_view = 2 * changing > cluster.size() || (changing > 0 && leaders.is_empty());
    // A leader that has not yet heard of a later term is normal, unlike two leaders of one term.
    let latest = leaders.iter().filter_map(node).map(|it| it.state.epoch()).max();
    let current = those(&|it| it.status().leads && Some(it.state.epoch()) == latest);
    let (says, facts) = match (leaders.len(), candidates.len(), ghost.writes.last()) {
        (2.., ..) if current.len() == 1 => about(LEADS_LATEST, current),
        (2.., ..) => about(SEVERAL_LEAD, leaders),
        (0, 2.., _) => about(COMPETE, candidates),
        (0, 1, _) => about(IS_CANDIDATE, candidates),
        _ if changes_view => (CHANGES_VIEW, Vec::new()),
        (0, ..) if has_role("follower") => (NO_LEADER, Vec::new()),
        (0, ..) if has_role("backup") => (NO_PRIMARY, Vec::new()),
        (.., Some((command, _))) => {
            let has_it =
                |id: &_| ghost.checked.get(id).is_some_and(|it| it.writes == ghost.writes.len());
            let have = those(&|_| true).iter().filter(has_it).count();
            let entry = Named(command, "The last write", None).value(cluster);
            let count = |number: usize| number.value(cluster);
            (
                IS_APPLIED,
                vec![("entry", entry), ("have", count(have)), ("all", count(cluster.size()))],
            )
        }
        (1, ..) => about(LEADS, leaders),
        _ => (NOTHING_APPLIED, Vec::new()),
    };
    (says, HeadlineFacts::of(facts))
}

//! Works out what a condition needs of single nodes. Every estimate errs on the side of needing less.

use super::footprint;
use crate::scenario::condition::{Condition, Expr, Literal, Operator};
use crate::scenario::evaluate::Quantifier;
use crate::scenario::statement::LEADER;
use crate::scenario::vocabulary::{NEXT_LEADER, has_own_words};
use crate::session::Session;
use crate::session::resolving::divergence::DIVERGED;
use crate::session::running::explore::Goals;
use quorarium_engine::model_checker::{Need, NodeTest};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;
use std::rc::Rc;

/// Where a term that is not a constant gets its value.
#[derive(Clone, Copy, PartialEq)]
enum Source {
    Node(NodeId),
    Several(Quantifier),
    Leader,
    NextLeader,
    /// An invariant or the chosen value, which do not depend on the names of the nodes.
    History,
    Other,
}

/// True if a condition has the same value in states that differ only in the names of the nodes.
pub fn is_symmetric(world: &World, condition: &Condition) -> bool {
    sources(world, condition).iter().all(|it| *it == Source::History)
}

fn sources(world: &World, condition: &Condition) -> Vec<Source> {
    match condition {
        Condition::And(parts) | Condition::Or(parts) => {
            parts.iter().flat_map(|part| sources(world, part)).collect()
        }
        Condition::Not(part) => sources(world, part),
        Condition::Cited(_) => vec![Source::Other],
        Condition::Truth(term) => source(world, term).into_iter().collect(),
        Condition::Compare { left, right, .. } => {
            let is_role = matches!((left, right), (Expr::Path(left), Expr::Path(right))
                if has_own_words(left) && right.bare_name().is_some());
            source(world, left)
                .into_iter()
                .chain(source(world, right).filter(|_| !is_role))
                .collect()
        }
    }
}

fn source(world: &World, term: &Expr) -> Option<Source> {
    let path = match term {
        Expr::Literal(_) | Expr::List(_) => return None,
        Expr::Holds(_) => return Some(Source::History),
        Expr::Count(_) => return Some(Source::Other),
        Expr::Path(path) => path,
    };
    let head = &*path.head.name;
    let owner = || {
        Quantifier::of(head).map(Source::Several).or(world.cluster().node(head).map(Source::Node))
    };
    Some(match head {
        LEADER => Source::Leader,
        NEXT_LEADER => Source::NextLeader,
        _ if path.bare_name().is_none() => owner().unwrap_or(Source::Other),
        DIVERGED => Source::Other,
        _ if head == "chosen" || footprint::OF_INVARIANTS.contains(&head) => Source::History,
        _ => world.global(head).map(|_| Source::Other)?,
    })
}

/// Turns conditions into needs.
pub struct Needs<'a> {
    pub session: &'a Session,
    pub goals: &'a Rc<Goals>,
}

impl Needs<'_> {
    /// What it takes for a whole condition to become true.
    pub(crate) fn of_goal(&self, condition: &Condition) -> Need {
        self.of_choice(condition).unwrap_or_else(|| self.of(condition, true))
    }

    /// In the step in which a value is chosen, an acceptor accepts a proposal that it has not accepted before. That is a
    /// need of `chosen = VALUE`, and also of a second chosen value once there is a first.
    fn of_choice(&self, condition: &Condition) -> Option<Need> {
        let (text, start) = (condition.to_string(), self.session.world().clone());
        let first = start.global("chosen")?.to_string();
        let (value, is_wanted) = match text.strip_prefix("chosen = ") {
            None if text == "not holds(\"Stability\")" => (&*first, false),
            value => (value?, true),
        };
        // Anything but a plain word can have several spellings.
        let is_word = value.starts_with(char::is_alphabetic)
            && value.chars().all(|it| it.is_alphanumeric() || it == '_');
        if !is_word || value == "none" || sources(&start, condition) != [Source::History] {
            return None;
        }
        let accepted = start.protocol().profile().variables.proposals?.accepted;
        let ending = format!(":{value}");
        let nodes = start.cluster().nodes();
        let test = move |world: &World| {
            let mut up = world.cluster().nodes().filter(|node| world.status(*node).is_some());
            up.any(|node| {
                let [before, now] = [&start, world].map(|it| it.variable(node, accepted));
                now != before
                    && now.is_some_and(|it| {
                        it != Value::None && it.to_string().ends_with(&ending) == is_wanted
                    })
            })
        };
        Some(Need::Nodes(1, NodeTest::new(nodes.collect(), Rc::new(test))))
    }

    /// What it takes for a condition to have a truth value.
    fn of(&self, condition: &Condition, truth: bool) -> Need {
        let cluster = self.session.world().cluster();
        let nodes = |least, condition: &Condition, truth| {
            Need::Nodes(least, self.test(cluster.nodes().collect(), condition.clone(), truth))
        };
        match (condition, &sources(self.session.world(), condition)[..]) {
            _ if let Some(node) = self.owner(condition) => {
                Need::Nodes(1, self.test(node.into(), condition.clone(), truth))
            }
            (Condition::Not(part), _) => self.of(part, !truth),
            (Condition::And(parts), _) if truth => self.of_all(parts, Condition::And, truth),
            (Condition::Or(parts), _) if !truth => self.of_all(parts, Condition::Or, truth),
            (Condition::And(parts) | Condition::Or(parts), _) => {
                Need::Any(parts.iter().map(|part| self.of(part, truth)).collect())
            }
            // The leader is also the leader of a world in which it is alone.
            (_, [Source::Leader]) => nodes(1, condition, truth),
            (_, [Source::Several(quantifier @ (Quantifier::Any | Quantifier::All))]) => {
                let is_one_enough = (*quantifier == Quantifier::Any) == truth;
                nodes(if is_one_enough { 1 } else { cluster.size() }, condition, truth)
            }
            (Condition::Compare { left, operator, right }, [Source::NextLeader]) => {
                self.of_next_leader([left, right], *operator, truth).unwrap_or(Need::UNKNOWN)
            }
            (Condition::Compare { left, .. }, _)
                if truth
                    && let Some(least @ 1..) = footprint::least_count(self.session, condition) =>
            {
                let right = Expr::Literal(Literal { text: "0".to_string(), quoted: false });
                let counts =
                    Condition::Compare { left: left.clone(), operator: Operator::More, right };
                nodes(least, &counts, true)
            }
            _ => Need::UNKNOWN,
        }
    }

    /// The only node that a condition reads, if it reads nothing else.
    fn owner(&self, condition: &Condition) -> Option<NodeId> {
        let sources = sources(self.session.world(), condition);
        let Source::Node(node) = *sources.first()? else { return None };
        sources.iter().all(|it| *it == sources[0]).then_some(node)
    }

    /// The parts about the same node are tested together, because they have to hold in the same state.
    fn of_all(
        &self,
        parts: &[Condition],
        join: fn(Vec<Condition>) -> Condition,
        truth: bool,
    ) -> Need {
        let about = |owner| parts.iter().filter(move |part| self.owner(part) == owner);
        let mut all: Vec<Need> = about(None).map(|part| self.of(part, truth)).collect();
        for node in self.session.world().cluster().nodes() {
            let own: Vec<Condition> = about(Some(node)).cloned().collect();
            all.extend((!own.is_empty()).then(|| self.of(&join(own), truth)));
        }
        Need::All(all)
    }

    fn of_next_leader(&self, sides: [&Expr; 2], operator: Operator, truth: bool) -> Option<Need> {
        let cluster = self.session.world().cluster();
        let name = sides.iter().map(|side| side.to_string()).find(|side| side != NEXT_LEADER)?;
        let named = if name == "none" { NodeSet::EMPTY } else { cluster.node(&name)?.into() };
        let is_equal = match operator {
            Operator::Equal => truth,
            Operator::NotEqual => !truth,
            _ => return None,
        };
        let others = Need::Elected(cluster.nodes().collect::<NodeSet>() - named);
        Some(match (is_equal, named.is_empty()) {
            (true, true) => Need::NoElection,
            (true, false) => Need::Elected(named),
            (false, true) => others,
            (false, false) => Need::Any(vec![Need::NoElection, others]),
        })
    }

    fn test(&self, among: NodeSet, condition: Condition, truth: bool) -> NodeTest {
        let goals = Rc::clone(self.goals);
        NodeTest::new(among, Rc::new(move |world| goals.may_be(&condition, truth, world)))
    }
}

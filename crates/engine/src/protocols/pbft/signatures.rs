//! The model of signatures. The ghost records the signed statements that each replica has received, and a changed message may
//! contain only those, and statements that its sender signs itself.

use super::certificate::{Assignment, Certificate, Phase, primary};
use super::message::{PbftMessage, ViewChange};
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::{Command, in_sentence};
use crate::protocol::digest::Digest;
use crate::protocol::shared_map::SharedMap;
use crate::protocol::shared_vec::SharedVec;
use litemap::LiteMap;

/// What each replica has received. A liar keeps it even if its disk is wiped.
#[derive(Clone, Debug, Default)]
pub struct Received {
    /// By receiver and statement, the signatures that have arrived.
    signatures: SharedMap<(NodeId, Statement), Signers>,
    /// The clients' requests, in order of arrival.
    requests: LiteMap<NodeId, SharedVec<Command>>,
}

/// A statement, as its sequence number and a digest. Statements about the same request are neighbors in a map.
type Statement = (u64, u64);

/// The signers of a statement. The ghost does not know the cluster when it overhears a message, so it cannot name a primary.
#[derive(Clone, Copy, Debug, Default)]
struct Signers {
    replicas: NodeSet,
    has_author: bool,
}

/// Only the primary of the statement's view, or the client of its request.
const AUTHOR: Signers = Signers { replicas: NodeSet::EMPTY, has_author: true };

/// Something signed that a message contains.
enum Signed<'a> {
    Request(&'a Command),
    /// A statement with the name of its message, its view and its signers.
    Statement(&'static str, u64, Statement, Signers),
}

fn by(replicas: NodeSet) -> Signers {
    Signers { replicas, has_author: false }
}

fn of_vote(phase: Phase, assignment: &Assignment) -> Statement {
    (assignment.sequence, Digest::of(&(phase, assignment)))
}

fn of_request(request: &Command) -> Statement {
    (request.call().map_or(0, |call| call.sequence), Digest::of(request))
}

/// Lists the signed parts of a message. The sender's own signature on the whole is not among them, and neither is the proof of a
/// checkpoint, which no lie changes.
fn visit<'a>(message: &'a PbftMessage, see: &mut dyn FnMut(Signed<'a>)) {
    match message {
        PbftMessage::Forward(request) => see(Signed::Request(request)),
        PbftMessage::PrePrepare(assignment) => see(Signed::Request(&assignment.request)),
        PbftMessage::Vote(phase, it, signer) => {
            see(Signed::Statement(
                phase.name(),
                it.view,
                of_vote(*phase, it),
                by((*signer).into()),
            ));
        }
        PbftMessage::ViewChange(change) => visit_view_change(change, see),
        PbftMessage::NewView(new) => {
            see(Signed::Statement("NewView", new.view, (0, Digest::of(new)), AUTHOR));
            new.view_changes.iter().for_each(|change| visit_view_change(change, see));
            new.pre_prepares
                .iter()
                .for_each(|it| visit_assignment(Phase::Prepare, it, AUTHOR, see));
        }
        PbftMessage::State(state) => visit_certificates(&state.committed, see),
        PbftMessage::Checkpoint { .. } | PbftMessage::Status(_) => {}
    }
}

fn visit_view_change<'a>(change: &'a ViewChange, see: &mut dyn FnMut(Signed<'a>)) {
    let statement = (change.checkpoint.sequence, Digest::of(change));
    see(Signed::Statement("ViewChange", change.view, statement, by(change.signer.into())));
    visit_certificates(&change.prepared, see);
}

fn visit_certificates<'a>(certificates: &'a [Certificate], see: &mut dyn FnMut(Signed<'a>)) {
    for Certificate { phase, assignment, signers } in certificates {
        visit_assignment(*phase, assignment, by(*signers), see);
    }
}

fn visit_assignment<'a>(
    phase: Phase,
    it: &'a Assignment,
    signers: Signers,
    see: &mut dyn FnMut(Signed<'a>),
) {
    see(Signed::Statement(phase.name(), it.view, of_vote(phase, it), signers));
    if !it.request.is_internal() {
        see(Signed::Request(&it.request));
    }
}

impl Received {
    pub fn overhear(&mut self, from: NodeId, node: NodeId, message: &PbftMessage) {
        if let PbftMessage::PrePrepare(it) = message {
            self.add(node, of_vote(Phase::Prepare, it), by(from.into()));
        }
        visit(message, &mut |signed| match signed {
            Signed::Request(request) => self.add_request(node, request),
            Signed::Statement(.., statement, signers) => self.add(node, statement, signers),
        });
    }

    fn add(&mut self, node: NodeId, statement: Statement, signers: Signers) {
        let known = self.signatures.get_or_insert_with((node, statement), Signers::default);
        known.replicas = known.replicas | signers.replicas;
        known.has_author |= signers.has_author;
    }

    fn get(&self, node: NodeId, statement: Statement) -> Signers {
        self.signatures.get(&(node, statement)).copied().unwrap_or_default()
    }

    pub(crate) fn add_request(&mut self, node: NodeId, request: &Command) {
        if request.call().is_some() && !self.get(node, of_request(request)).has_author {
            self.add(node, of_request(request), AUTHOR);
            self.requests.entry(node).or_default().push(request.clone());
        }
    }

    /// The clients' requests that a replica has received, newest first.
    pub fn requests(&self, node: NodeId) -> impl Iterator<Item = &Command> {
        self.requests.get(&node).into_iter().flat_map(|all| all.iter().rev())
    }

    /// The signatures that a replica can put under an assignment, including its own.
    pub fn available(
        &self,
        node: NodeId,
        phase: Phase,
        it: &Assignment,
        cluster: &Cluster,
    ) -> NodeSet {
        self.get(node, of_vote(phase, it)).named(it.view, cluster) | node.into()
    }

    /// Returns the reason if a changed message has a signature that its sender cannot have.
    pub fn check(
        &self,
        liar: NodeId,
        message: &PbftMessage,
        cluster: &Cluster,
    ) -> Result<(), String> {
        // The primary's PrePrepare stands for its Prepare only inside a certificate.
        if let PbftMessage::Vote(Phase::Prepare, it, signer) = message
            && *signer == primary(it.view, cluster)
            && *signer != liar
        {
            let name = cluster.name(liar);
            let signer = cluster.name(*signer);
            return Err(format!(
                "{name} cannot forge {signer}'s signature, and a primary sends no Prepare"
            ));
        }

        let mut result = Ok(());
        visit(message, &mut |signed| {
            if result.is_ok() {
                result = self.check_part(liar, signed, cluster);
            }
        });
        result
    }

    /// Returns the reason if one signed part of a message is forged.
    fn check_part(&self, liar: NodeId, signed: Signed, cluster: &Cluster) -> Result<(), String> {
        let name = cluster.name(liar);

        match signed {
            Signed::Request(it) if it.is_internal() => {
                Err("a null request is valid only in a NewView".to_string())
            }
            Signed::Request(it) if self.get(liar, of_request(it)).has_author => Ok(()),
            Signed::Request(it) => {
                let request = in_sentence(&it.to_string());
                Err(format!(
                    "{name} cannot forge a client's signature, and it has never received the request {request}"
                ))
            }
            Signed::Statement(kind, view, statement, signers) => {
                let held = self.get(liar, statement).named(view, cluster) | liar.into();
                let forged = signers.named(view, cluster) - held;
                let Some(signer) = forged.iter().next() else { return Ok(()) };

                let is_pre_prepare = kind == "Prepare" && signer == primary(view, cluster);
                let kind = if is_pre_prepare { "PrePrepare" } else { kind };
                let signer = cluster.name(signer);
                Err(format!(
                    "{name} cannot forge {signer}'s signature, and it has never received such a {kind} from {signer}"
                ))
            }
        }
    }
}

impl Signers {
    fn named(self, view: u64, cluster: &Cluster) -> NodeSet {
        let primary = self.has_author.then(|| primary(view, cluster));
        self.replicas | primary.into_iter().collect()
    }
}

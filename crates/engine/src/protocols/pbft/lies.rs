//! The changes that a Byzantine replica can make to its messages. A change that needs a forged signature is refused.

use super::certificate::{Assignment, Certificate, Phase, primary};
use super::log::Execution;
use super::message::{NewView, PbftMessage, State, ViewChange};
use super::new_view::required_pre_prepares;
use super::node::Pbft;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::{Command, Operation, in_sentence};
use crate::protocol::lies::{Choice, Field, Form, Liar, Lies, invented, number};
use crate::translation::tr;
use std::rc::Rc;

pub(super) const LIES: Lies<Pbft> =
    Lies { tolerated: |cluster| cluster.size().saturating_sub(1) / 3, menu, tell };

pub(super) const FIELDS: &[Field] = &[
    Field::new(
        "request",
        Form::Command,
        &["PrePrepare", "Prepare", "Commit", "NewView", "Forward", "State"],
    ),
    Field::new("sequence", Form::Number, &["PrePrepare", "Prepare", "Commit"]),
    Field::new("view", Form::Number, &["PrePrepare", "Prepare", "Commit", "ViewChange"]),
    Field::new("signer", Form::Node, &["Prepare", "Commit"]),
    Field::new("digest", Form::Number, &["Checkpoint"]),
    Field::new("prepared", Form::CommandOrNone, &["ViewChange", "NewView"]),
    Field::new("signers", Form::Nodes, &["ViewChange", "NewView"]),
    Field::new("executed", Form::Number, &["Status"]),
];

type Sender<'a> = Liar<'a, Pbft>;

fn quoted(request: &impl ToString) -> String {
    in_sentence(&request.to_string())
}

/// The newest request that a replica has received and that reads differently from this one.
fn other_request<'a>(
    liar: &Sender<'a>,
    node: NodeId,
    own: Option<&Command>,
) -> Option<&'a Command> {
    liar.ghost
        .received
        .requests(node)
        .find(|it| own.is_none_or(|own| own.operation() != it.operation()))
}

/// The choices that replace a request: with another one that the liar has, and with one that no client has signed.
fn replacements(own: &Command, liar: &Sender) -> Vec<Choice> {
    let real = other_request(liar, liar.me, Some(own)).map(Command::to_string);
    let real = real
        .map(|it| Choice::new(tr!("Send {command} instead", command = quoted(&it)), "request", it));

    let fake = invented(own.operation());
    let fake =
        Choice::new(tr!("Invent the request {command}", command = quoted(&fake)), "request", fake);

    real.into_iter().chain([fake]).collect()
}

fn renumberings(Assignment { view, sequence, .. }: &Assignment) -> Vec<Choice> {
    let sequences = [sequence.saturating_sub(1), sequence + 1].into_iter().filter(|it| *it > 0);
    let mut menu: Vec<Choice> = sequences
        .map(|sequence| {
            Choice::new(tr!("Use sequence number {sequence}", sequence), "sequence", sequence)
        })
        .collect();
    menu.push(claim_view(if *view > 1 { view - 1 } else { view + 1 }));
    menu
}

fn claim_view(view: u64) -> Choice {
    Choice::new(tr!("Claim view {view}", view), "view", view)
}

fn names(nodes: NodeSet, liar: &Sender) -> String {
    Vec::from_iter(nodes.iter().map(|it| liar.witness.cluster().name(it))).join(" ")
}

fn vote_menu(phase: Phase, own: &Assignment, signer: NodeId, liar: &Sender) -> Vec<Choice> {
    let cluster = liar.witness.cluster();

    // The most harmful vote confirms what the receiver has been told.
    let theirs = liar.witness.disk(liar.to).accepted_at(own.sequence).map(|it| &it.request);
    let other = theirs.filter(|it| it.operation() != own.request.operation());
    let other =
        other.or_else(|| other_request(liar, primary(own.view, cluster), Some(&own.request)));
    let other = other.map_or_else(|| invented(own.request.operation()), Command::to_string);
    let label = tr!("Vote for {command} instead", command = quoted(&other));
    let mut menu = vec![Choice::new(label, "request", other)];

    menu.extend(renumberings(own));

    if let Some(victim) = cluster.nodes().rfind(|it| ![signer, liar.to].contains(it)) {
        let node = cluster.name(victim);
        let held = liar.ghost.received.available(liar.me, phase, own, cluster);

        // The primary's signature in the prepare phase is a PrePrepare, which is no vote to replay.
        let can_replay = held.contains(victim)
            && (phase == Phase::Commit || victim != primary(own.view, cluster));
        let label = if can_replay {
            tr!("Replay {node}'s {kind}", node, kind = phase.name())
        } else {
            tr!("Sign as {node}", node)
        };
        menu.push(Choice::new(label, "signer", node));
    }
    menu
}

fn view_change_menu(change: &ViewChange, liar: &Sender) -> Vec<Choice> {
    let last = change.prepared.last();
    let mut menu = Vec::from_iter(
        last.map(|_| Choice::new(tr!("Hide the prepared requests"), "prepared", "none")),
    );

    let other = other_request(liar, liar.me, last.map(|it| &it.assignment.request));
    let other = other.map_or_else(|| invented(&Operation::Noop), Command::to_string);
    let label = tr!("Claim that {command} was prepared", command = quoted(&other));
    menu.push(Choice::new(label, "prepared", other));

    if let Some(&Certificate { signers, .. }) = last
        && let Some(absent) = liar.witness.cluster().nodes().find(|it| !signers.contains(*it))
    {
        let label = tr!("Add {node}'s signature", node = liar.witness.cluster().name(absent));
        menu.push(Choice::new(label, "signers", names(signers | absent.into(), liar)));
    }

    menu.push(claim_view(change.view + 1));
    menu
}

fn new_view_menu(new: &NewView, liar: &Sender) -> Vec<Choice> {
    let mut menu = Vec::new();
    if let Some(last) = new.pre_prepares.iter().rfind(|it| !it.request.is_internal()) {
        menu.push(Choice::new(
            tr!("Omit {command}", command = quoted(&last.request)),
            "request",
            "noop",
        ));
        menu.extend(replacements(&last.request, liar));
        menu.push(Choice::new(tr!("Hide its own prepared requests"), "prepared", "none"));
    }

    let others = new.view_changes.iter().filter(|it| it.signer != liar.me);
    if let Some(witness) = others.max_by_key(|it| it.prepared.len()).map(|it| it.signer) {
        let label =
            tr!("Leave out {node}'s ViewChange", node = liar.witness.cluster().name(witness));
        menu.push(Choice::new(label, "signers", names(new.signers() - witness.into(), liar)));
    }
    menu
}

/// The last request that a State reports as committed or executed.
fn last_request(state: &State) -> Option<&Command> {
    let committed = state.committed.last().map(|it| &it.assignment.request);
    committed.or(state.executed.last().map(|it| &it.request))
}

fn menu(message: &PbftMessage, liar: &Sender) -> Vec<Choice> {
    match message {
        PbftMessage::Forward(request) => replacements(request, liar),
        PbftMessage::PrePrepare(it) => [replacements(&it.request, liar), renumberings(it)].concat(),
        PbftMessage::Vote(phase, it, signer) => vote_menu(*phase, it, *signer, liar),
        PbftMessage::Checkpoint { .. } => {
            vec![Choice::new(tr!("Report another state"), "digest", 0)]
        }
        PbftMessage::ViewChange(change) => view_change_menu(change, liar),
        PbftMessage::NewView(new) => new_view_menu(new, liar),
        PbftMessage::Status(_) => {
            vec![Choice::new(tr!("Claim to have executed nothing"), "executed", 0)]
        }
        PbftMessage::State(state) => {
            replacements(last_request(state).unwrap_or(&Command::noop()), liar)
        }
    }
}

/// The newest request with this text that the liar has received, or else that any replica has. The result has no client if
/// there is no such request.
fn request(text: &str, liar: &Sender) -> Result<Command, String> {
    let operation: Operation = text.parse()?;
    let holders = [liar.me].into_iter().chain(liar.witness.cluster().nodes());
    let mut known = holders.flat_map(|node| liar.ghost.received.requests(node));
    let found = known.find(|it| *it.operation() == operation).cloned();
    Ok(found.unwrap_or_else(|| Command::new(operation, None)))
}

fn nodes(text: &str, liar: &Sender) -> Result<NodeSet, String> {
    text.split_whitespace().map(|name| liar.witness.cluster().given_node(name)).collect()
}

/// A certificate with all the signatures that the liar has for it.
fn best_certificate(phase: Phase, assignment: Assignment, liar: &Sender) -> Certificate {
    let signers =
        liar.ghost.received.available(liar.me, phase, &assignment, liar.witness.cluster());
    Certificate { phase, assignment, signers }
}

fn change_view_change(
    it: &mut ViewChange,
    change: (&str, &str),
    liar: &Sender,
) -> Result<(), String> {
    match change {
        ("prepared", "none") => it.prepared.clear(),
        ("prepared", text) => {
            let sequence = it
                .prepared
                .pop()
                .map_or(it.checkpoint.sequence + 1, |last| last.assignment.sequence);
            let claim = Assignment {
                view: it.view.saturating_sub(1),
                sequence,
                request: request(text, liar)?,
            };
            it.prepared.push(best_certificate(Phase::Prepare, claim, liar));
        }
        ("signers", text) => {
            let signers = nodes(text, liar)?;
            if let Some(last) = it.prepared.last_mut() {
                last.signers = signers;
            }
        }
        _ => it.view = number(change)?,
    }
    Ok(())
}

fn change_new_view(it: &mut NewView, change: (&str, &str), liar: &Sender) -> Result<(), String> {
    match change {
        ("request", text) => {
            let last = it.pre_prepares.iter_mut().rfind(|it| !it.request.is_internal());
            let request = request(text, liar)?;
            if let Some(last) = last {
                last.request = request;
            }
            return Ok(());
        }
        ("signers", text) => {
            let signers = nodes(text, liar)?;

            // A ViewChange that the message lacks is made up, and then fails the signature check.
            let view = it.view;
            let checkpoint = Default::default();
            let made_up =
                |signer| Rc::new(ViewChange { view, checkpoint, prepared: Vec::new(), signer });
            it.view_changes.extend((signers - it.signers()).iter().map(made_up));
            it.view_changes.retain(|own| signers.contains(own.signer));
        }
        _ => {
            for own in it.view_changes.iter_mut().filter(|own| own.signer == liar.me) {
                change_view_change(Rc::make_mut(own), change, liar)?;
            }
        }
    }

    // The PrePrepares must follow from the changed ViewChanges, or the backups would notice.
    it.pre_prepares = required_pre_prepares(it.view, &it.view_changes, true);
    Ok(())
}

fn change_state(state: &mut State, request: Command, liar: &Sender) {
    match state.committed.pop() {
        Some(last) => {
            let claim = Assignment { request, ..last.assignment };
            state.committed.push(best_certificate(Phase::Commit, claim, liar));
        }
        None => {
            state.executed.truncate(state.executed.len().saturating_sub(1));
            state.executed.push(Execution { request, is_repeat: false });
        }
    }
}

fn tell(message: &mut PbftMessage, change: (&str, &str), liar: &Sender) -> Result<(), String> {
    let (field, text) = change;
    let cluster = liar.witness.cluster();

    match &mut *message {
        PbftMessage::Vote(.., signer) if field == "signer" => *signer = cluster.given_node(text)?,
        PbftMessage::PrePrepare(it) | PbftMessage::Vote(_, it, _) => match field {
            "request" => it.request = request(text, liar)?,
            "sequence" => it.sequence = number(change)?,
            _ => it.view = number(change)?,
        },
        PbftMessage::Forward(own) => *own = request(text, liar)?,
        PbftMessage::Checkpoint { digest, .. } => *digest = number(change)?,
        PbftMessage::ViewChange(it) => change_view_change(Rc::make_mut(it), change, liar)?,
        PbftMessage::NewView(it) => change_new_view(Rc::make_mut(it), change, liar)?,
        PbftMessage::Status(status) => status.executed = number(change)?,
        PbftMessage::State(it) => change_state(Rc::make_mut(it), request(text, liar)?, liar),
    }

    liar.ghost.received.check(liar.me, message, cluster)
}

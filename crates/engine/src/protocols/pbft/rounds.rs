//! What a replica waits for: the votes for a request, or the ViewChanges for the next view.

use super::certificate::{Phase, primary};
use super::counts;
use super::headlines::open;
use super::message::PbftMessage;
use super::node::Pbft;
use super::rules::{SUSPECT, VIEW_CHANGE_QUORUM};
use crate::protocol::headline::Present;
use crate::protocol::waiting::{Focus, Purpose, Round, RoundPart};
use crate::translation::{msg, tr};

type Now<'a> = Present<'a, Pbft>;

pub fn all(now: &Now, focus: Focus) -> Vec<Round> {
    let oldest = || open(now).first().map(|it| Focus::Entry(it.sequence));
    let focus = if focus == Focus::Oldest { oldest() } else { Some(focus) };

    let of = |it| [focus.and_then(|focus| votes(now, it, focus)), Some(view_change(now, it))];
    let honest = now.running().filter(|(node, _)| now.cluster().is_honest(*node));
    honest.flat_map(|(_, replica)| of(replica)).flatten().collect()
}

fn votes(now: &Now, replica: &Pbft, focus: Focus) -> Option<Round> {
    let stable = &replica.stable;
    let pending = stable.last_executed() + 1..=stable.accepted().map(|it| it.sequence).max()?;
    let sequence = focus.index(pending, &|at| Some(&stable.accepted_at(at)?.request))?;
    let is_open =
        |phase: &Phase| replica.votes_for(*phase, sequence, now).is_some_and(|it| !it.is_complete);
    let phase = [Phase::Prepare, Phase::Commit].into_iter().find(is_open)?;

    let own = stable.accepted_at(sequence)?.clone();
    let view = own.view;
    let part = move |message: &PbftMessage| {
        let (assignment, part) = match message {
            PbftMessage::PrePrepare(it) if phase == Phase::Prepare => (it, RoundPart::Request),
            PbftMessage::Vote(of, it, _) if *of == phase => (it, RoundPart::reply(*it == own)),
            _ => return None,
        };
        (assignment.view == view && assignment.sequence == sequence).then_some(part)
    };

    let silence = match phase {
        Phase::Prepare => msg!("{node}'s Prepare is missing."),
        Phase::Commit => msg!("{node}'s Commit is missing."),
    };
    let count = counts::votes(now, replica, phase, sequence)?;
    let round = Round::new(Purpose::Entry(sequence), view, count, now.voters(), part);
    Some(round.with_silence(silence).with_early_messages())
}

/// A replica always collects ViewChanges for the next view, even while it trusts the primary.
fn view_change(now: &Now, replica: &Pbft) -> Round {
    let view = replica.stable.view + u64::from(!replica.stable.is_changing);
    let part = move |message: &PbftMessage| {
        matches!(message, PbftMessage::ViewChange(it) if it.view == view)
            .then_some(RoundPart::Reply)
    };
    let count = counts::view_changes(now, replica, view);
    let round = Round::new(Purpose::NewLeader, view, count, now.voters(), part)
        .with_silence(msg!("{node}'s ViewChange is missing."))
        .with_early_messages();

    let is_idle = |it: &Pbft| it.pending.is_empty() && !it.stable.is_changing;
    if now.running().all(|(_, it)| is_idle(it)) {
        let says = tr!("Backups suspect the primary only while a request waits.");
        round.with_obstacle(&SUSPECT, says).with_silence(msg!("{node} has no request waiting."))
    } else if round.count.has_no_threshold {
        let primary = now.cluster().name(primary(view, now.cluster()));
        let says = tr!("Only {primary} can start view {view}.", primary, view);
        round.with_obstacle(&VIEW_CHANGE_QUORUM, &says)
    } else {
        round
    }
}

//! Decides which messages share a token: those that are at the same place on the same link.

use super::{Rank, Shown};
use crate::picture::shown::ShownScene;
use quorarium_engine::protocol::sort::sort_by_number;

/// The most tokens on one link in one direction. Under load, further messages join the last token.
const TOKENS_MAX: usize = 4;

/// Up to this many messages on a link get a token each if they are delivered by hand.
const PICKABLE: usize = 2;

/// The messages that one token stands for.
pub(super) struct Stack<'a> {
    /// The messages, in order of priority. There is at least one.
    pub all: Vec<&'a Shown<'a>>,
    /// The number of tokens that wait at the same place, and so stand in front of this one.
    pub behind: usize,
}

impl<'a> Stack<'a> {
    /// The message that the token shows.
    pub fn top(&self) -> &'a Shown<'a> {
        self.all[0]
    }
}

fn has_same_link(one: &Shown, other: &Shown) -> bool {
    one.message.from == other.message.from && one.message.to == other.message.to
}

/// The stacks of the messages that are on their links, in back-to-front order.
pub(super) fn of<'a>(scene: &ShownScene, messages: &'a [Shown<'a>]) -> Vec<Stack<'a>> {
    let mut stacks: Vec<Stack> = Vec::new();
    // The dots come last, so that a heartbeat never pushes another token back.
    let moving = |is_dot| messages.iter().filter(move |it| !it.is_docked() && it.is_dot == is_dot);
    for shown in moving(false).chain(moving(true)) {
        let on_link = || (0..stacks.len()).filter(|at| has_same_link(stacks[*at].top(), shown));
        let at_place = || on_link().filter(|at| stacks[*at].top().progress() == shown.progress());
        let is_pickable = scene.network_manual
            && messages.iter().filter(|it| has_same_link(it, shown)).nth(PICKABLE).is_none();
        let is_full = on_link().count() >= TOKENS_MAX && !shown.message.is_changed;

        let joined = match is_full {
            true => on_link().rfind(|at| stacks[*at].top().trip.is_some()),
            false => at_place().find(|at| !is_pickable && can_share(stacks[*at].top(), shown)),
        };
        let behind = at_place().count();
        match joined {
            Some(at) => {
                stacks[at].all.push(shown);
                sort_by_number(&mut stacks[at].all, |it| it.order());
            }
            None => stacks.push(Stack { all: vec![shown], behind }),
        }
    }

    // Hovering must not reorder the tokens, because a browser loses a click on an element that moves.
    let depth = |stack: &Stack| match stack.top() {
        top if scene.message == Some(top.message.number) => 4,
        top if top.rank == Rank::Deciding && has_value(top) => 3,
        top if top.rank == Rank::Deciding || has_value(top) => 2,
        top => u64::from(!top.is_dot),
    };
    sort_by_number(&mut stacks, |stack| (depth(stack) << 56) | stack.top().message.number);
    stacks
}

/// True if the message's token shows a value that must stay visible.
pub(super) fn has_value(shown: &Shown) -> bool {
    shown.message.is_changed || shown.message.card.reports_value()
}

/// True if two messages can share a token without hiding a value or a loss. A heartbeat under
/// another token would look like a second copy of that message.
fn can_share(one: &Shown, other: &Shown) -> bool {
    let state = |it: &Shown| it.trip.map(|trip| (trip.is_in_flight(), trip.is_struck()));
    let is_copy =
        one.message.card == other.message.card && one.message.falsified == other.message.falsified;
    let has_entries = |it: &Shown| !it.message.card.cells.is_empty();
    let hides_entries =
        one.message.kind != other.message.kind && (has_entries(one) || has_entries(other));
    state(one) == state(other)
        && one.message.is_held == other.message.is_held
        && !hides_entries
        && one.is_dot == other.is_dot
        && (is_copy || !(has_value(one) || has_value(other)))
}

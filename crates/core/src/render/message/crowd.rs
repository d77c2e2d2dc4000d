//! Decides which messages share a card. A message keeps its card from its departure on, unless that card finds no room.

use super::Card;
use crate::session::traffic::Trip;

/// The number of messages on one link, in one direction, that become a stack if they appear together.
const STACK: usize = 3;

/// Up to this many messages that wait for manual delivery get a card each, so that the reader can pick each one.
const PICKABLE: usize = 10;

/// The trip of the message with this number.
pub(super) fn find(trips: &[Trip], number: u64) -> Option<&Trip> {
    let place = trips.partition_point(|trip| trip.message.number < number);
    trips.get(place).filter(|trip| trip.message.number == number && trip.is_drawn())
}

/// Takes the messages that are gone off their cards, and gives every new message a card. The picture has room for
/// `capacity` cards. Beyond that, the messages on one link share a card, then the copies of one broadcast, and then all
/// messages of one sender.
pub(super) fn group(cards: &mut Vec<Card>, trips: &[Trip], capacity: usize, is_manual: bool) {
    let mut has_card = vec![false; trips.len()];
    for card in cards.iter_mut() {
        card.members.retain(|number| find(trips, *number).is_some());
        for number in &card.members {
            has_card[trips.partition_point(|trip| trip.message.number < *number)] = true;
        }
    }
    cards.retain(|card| !card.members.is_empty());
    let new = trips.iter().zip(has_card).filter(|(trip, has_card)| trip.is_drawn() && !has_card);
    let new: Vec<&Trip> = new.map(|(trip, _)| trip).collect();
    let (mut messages, mut links) = (0, Vec::<&Trip>::new());
    for trip in trips.iter().filter(|trip| trip.takes_room() && !new.is_empty()) {
        messages += 1;
        if !links.iter().any(|other| other.has_link_of(trip)) {
            links.push(trip);
        }
    }
    for trip in &new {
        let first = |card: &Card| find(trips, card.members[0]);
        let is_on_link = |card: &Card| first(card).is_some_and(|it| it.has_link_of(trip));
        let is_stack = || {
            new.iter().filter(|other| other.has_link_of(trip)).nth(STACK - 1).is_some()
                || cards.iter().filter(|card| is_on_link(card)).count() >= STACK
        };
        let shares_link = match is_manual && messages <= PICKABLE {
            true => false,
            false => messages > capacity || is_stack(),
        };
        let takes_it = |card: &Card| {
            let Some(other) = first(card).map(|it| &it.message) else { return false };
            let is_copy = other.card == trip.message.card;
            (shares_link && is_on_link(card))
                || (other.from == trip.message.from
                    && links.len() > if is_copy { capacity } else { 2 * capacity })
        };
        match cards.iter().rposition(takes_it) {
            Some(index) => cards[index].members.push(trip.message.number),
            None => cards.push(Card { members: vec![trip.message.number], place: None }),
        }
    }
}

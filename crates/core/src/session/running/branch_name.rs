//! The name of a branch that an action in the past opened, which is the action itself in readable form.

use crate::scenario::phrase::{Link, LinkEnd, Selector};
use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use crate::session::resolving::resolve;
use quorarium_engine::sim::history::NAME_MAX;
use quorarium_engine::sim::network::Endpoint;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

/// The maximum number of characters of a statement in a name.
const LETTERS: usize = 48;

/// The same in bytes. It leaves room for the prefix, an ellipsis and a number, because a `branch`
/// statement could not reopen a longer name.
const BYTES: usize = NAME_MAX - WHAT_IF.len() - "… 9999".len();

const WHAT_IF: &str = "what if: ";

/// A name such as `what if: drop AppendEntries A→D`. It gives a message's kind, because the number means nothing to a
/// reader.
pub fn branch_name(world: &World, statement: &Statement) -> String {
    let said = match statement {
        Statement::Message(verb, messages) => format!("{verb} {}", said(world, messages)),
        Statement::Delay { messages, by } => format!("delay {} by {by}", said(world, messages)),
        Statement::Change { messages, .. } => format!("change {}", said(world, messages)),
        other => other.to_string(),
    };
    let said = said.replace("->", "→").replace(char::is_control, " ");
    let too_wide = said.char_indices().find(|(at, letter)| at + letter.len_utf8() > BYTES);
    let (short, rest) = match said.char_indices().nth(LETTERS).into_iter().chain(too_wide).min() {
        Some((end, _)) => (&said[..end], "…"),
        None => (&*said, ""),
    };
    format!("{WHAT_IF}{short}{rest}")
}

/// A branch's name in the reader's language. The stored name stays English, because links and scenarios refer to it.
pub fn shown_name(name: &str) -> String {
    match name.strip_prefix(WHAT_IF) {
        Some(action) => tr!("what if: {action}", action),
        None => name.to_string(),
    }
}

fn said(world: &World, selector: &Selector) -> String {
    let is_one = !matches!(selector, Selector::All | Selector::Link { all: true, .. });
    let meant = resolve::messages(world, selector).ok().filter(|_| is_one);
    let number = meant.and_then(|numbers| numbers.first().copied());
    let Some(label) = world.labels().find(|label| Some(label.number) == number) else {
        return selector.to_string();
    };
    let end = |endpoint: Endpoint| {
        LinkEnd::Node(Word::new(match endpoint {
            Endpoint::Node(node) => world.cluster().name(node).to_string(),
            Endpoint::Client(client) => client.to_string(),
        }))
    };
    let link = Link { from: end(label.from), to: end(label.to), both_ways: false };
    format!("{} {link}", label.kind)
}

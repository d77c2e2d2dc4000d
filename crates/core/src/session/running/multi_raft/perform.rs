//! The actions and settings of Multi-Raft. A statement that is rejected changes nothing.

use crate::scenario::command::CommandText;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::grammar::link;
use crate::scenario::phrase::{Link, LinkEnd, MessageVerb, MultiRaftVerb, NodeVerb, Selector};
use crate::scenario::statement::{Place, Statement};
use crate::scenario::token::{TokenReader, split_again};
use crate::scenario::word::{Switch, Word, unknown};
use crate::session::opening::setup::{check_no_quorum_size, switchable};
use crate::session::resolving::resolve::{self, USUAL_CLIENT};
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::operator::Goal;
use quorarium_engine::multi_raft::options::Options;
use quorarium_engine::multi_raft::{Fate, Label, MultiRaft, StoreId, store_name};
use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::sim::history::AnnotationKind;

/// The names of the stores.
pub fn stores(multi_raft: &MultiRaft) -> Cluster {
    Cluster::new(multi_raft.all_stores().iter().map(store_name))
}

fn store(multi_raft: &MultiRaft, word: &Word) -> Result<StoreId, Diagnostic> {
    let stores = stores(multi_raft);
    stores.node(&word.text).ok_or_else(|| {
        word.error(format!(
            "unknown store \"{word}\": the stores are {}",
            stores.list(stores.nodes())
        ))
    })
}

fn range(multi_raft: &MultiRaft, word: &Word) -> Result<RangeId, Diagnostic> {
    let id = RangeId::parse(&word.text).ok_or_else(|| {
        word.error(format!("\"{word}\" is not a range: ranges are named r1, r2 and so on"))
    })?;
    multi_raft.descriptor(id).map(|_| id).map_err(|message| word.error(message))
}

/// The error for a statement that Multi-Raft does not support.
pub fn unsupported(statement: &Statement) -> Diagnostic {
    Diagnostic::invalid(match statement {
        Statement::Transfer(to) => {
            format!("the range is missing: write, for example, `transfer r1 to {to}`")
        }
        Statement::Message(MessageVerb::Deliver | MessageVerb::Drop, _)
        | Statement::Delay { .. } => {
            format!("the range is missing: write, for example, `in r1 {statement}`")
        }
        Statement::In { .. } => {
            "`in` works only with timeout, heartbeat, deliver, drop and delay".to_string()
        }
        _ => format!(
            "`{statement}` works only on a single Raft group: open a range in the Raft lab and use it there"
        ),
    })
}

/// The options after a `set` or a `rule`.
pub fn configured(mut options: Options, statement: &Statement) -> Result<Options, Diagnostic> {
    if let Statement::Set { option, value } = statement {
        let names: Vec<&str> = Options::all().map(|it| it.name).collect();
        if !names.contains(&&*option.text) {
            check_no_quorum_size(option)?;
            return Err(option.error(unknown("Multi-Raft option", &option.text, &names)));
        }
        options.set(&option.text, &value.text).map_err(|message| value.error(message))?;
    } else if let Statement::Rule(switch, word) = statement {
        for rule in switchable(&options.rules(), *switch, word)? {
            options.switch(rule, *switch == Switch::On);
        }
    }
    Ok(options)
}

pub fn act(multi_raft: &mut MultiRaft, whole: &Statement) -> Result<(), Diagnostic> {
    let names = stores(multi_raft);
    let (only, statement) = match whole {
        Statement::In { protocol: name, statement } => {
            (Some(range(multi_raft, name)?), &**statement)
        }
        _ => (None, whole),
    };
    let outcome = match (statement, only) {
        (Statement::Timeout { node, timer }, _) => multi_raft.timeout(
            only,
            store(multi_raft, node)?,
            timer.as_ref().map_or("election", |it| &it.text),
        ),
        (Statement::Node(NodeVerb::Heartbeat, node), _) => {
            multi_raft.timeout(only, store(multi_raft, node)?, "heartbeat")
        }
        (Statement::Message(MessageVerb::Deliver, which), Some(range)) => {
            multi_raft.intervene(range, &select(multi_raft, range, which)?, Fate::Deliver)
        }
        (Statement::Message(MessageVerb::Drop, which), Some(range)) => {
            multi_raft.intervene(range, &select(multi_raft, range, which)?, Fate::Drop)
        }
        (Statement::Delay { messages, by }, Some(range)) => {
            multi_raft.intervene(range, &select(multi_raft, range, messages)?, Fate::Delay(*by))
        }
        (_, Some(_)) => return Err(unsupported(whole)),
        (Statement::Annotation(AnnotationKind::Picture, _), _) => {
            return Err(Diagnostic::invalid(
                "Multi-Raft keeps one picture for the whole run: put this line before the first action",
            ));
        }
        (Statement::Annotation(..), _) => Ok(()),
        (Statement::Set { .. } | Statement::Rule(..), _) => {
            multi_raft.configure(configured(multi_raft.options().clone(), statement)?)
        }
        (Statement::Node(NodeVerb::Crash, node), _) => multi_raft.crash(store(multi_raft, node)?),
        (Statement::Node(NodeVerb::Restart, node), _) => {
            multi_raft.restart(store(multi_raft, node)?)
        }
        (Statement::Node(NodeVerb::Pause, node), _) => multi_raft.pause(store(multi_raft, node)?),
        (Statement::Node(NodeVerb::Resume, node), _) => multi_raft.resume(store(multi_raft, node)?),
        (Statement::Node(NodeVerb::Isolate, node), _) => {
            multi_raft.cut(&resolve::between(&names, &[vec![node.clone()]])?)
        }
        (Statement::Partition(groups), _) => multi_raft.cut(&resolve::between(&names, groups)?),
        (Statement::Cut(links), _) => multi_raft.cut(&resolve::directions(&names, links)?),
        (Statement::Heal(links), _) if links.is_empty() => multi_raft.heal(&multi_raft.cuts()),
        (Statement::Heal(links), _) => multi_raft.heal(&resolve::directions(&names, links)?),
        (Statement::Add { server, joins: None }, _) => multi_raft.add_store(&server.text),
        (Statement::Request { command: CommandText::Operation(operation), client, to }, _) => {
            let client =
                client.as_ref().map_or(Ok(USUAL_CLIENT), |it| resolve::client(&names, it))?;
            let first = to.as_ref().map(|it| store(multi_raft, it)).transpose()?;
            return multi_raft
                .request(client, operation.clone(), first)
                .map_err(Diagnostic::invalid);
        }
        (Statement::Request { .. }, _) => {
            return Err(Diagnostic::invalid("write `request key=value` or `request get key`"));
        }
        (Statement::MultiRaft(verb, rest), _) => return tell_allocator(multi_raft, *verb, rest),
        _ if statement.place() == Place::SetUp => {
            return Err(Diagnostic::invalid(
                "this is a setup line: put it before the first action",
            ));
        }
        _ => return Err(unsupported(statement)),
    };
    outcome.map_err(Diagnostic::impossible)
}

fn tell_allocator(
    multi_raft: &mut MultiRaft,
    verb: MultiRaftVerb,
    rest: &Word,
) -> Result<(), Diagnostic> {
    let tokens = split_again(verb.word(), rest)?;
    let mut words = TokenReader::new(
        &tokens,
        match verb {
            MultiRaftVerb::Split => "split r7 at m",
            MultiRaftVerb::Merge => "merge r7",
            MultiRaftVerb::Transfer => "transfer r7 to s3",
            MultiRaftVerb::Move => "move r7 s1->s4",
            MultiRaftVerb::Allocator => "placer on or placer off",
        },
    );
    words.next();
    if verb == MultiRaftVerb::Allocator {
        let is_on = words.take("on");
        if !is_on && !words.take("off") {
            return Err(words.wanted("\"on\" or \"off\""));
        }
        return words.finish().map(|()| multi_raft.switch_allocator(is_on));
    }
    let id = range(multi_raft, &words.word("a range")?)?;
    let goal = match verb {
        MultiRaftVerb::Split => words
            .expect("at")
            .and_then(|()| words.word("a key"))
            .map(|key| Goal::Split(key.text.into()))?,
        MultiRaftVerb::Transfer => Goal::Transfer(store(
            multi_raft,
            &words.expect("to").and_then(|()| words.word("a store"))?,
        )?),
        MultiRaftVerb::Move => match link(&mut words) {
            Ok(Link { from: LinkEnd::Node(from), to: LinkEnd::Node(to), both_ways: false }) => {
                Goal::Move(store(multi_raft, &from)?, store(multi_raft, &to)?)
            }
            _ => {
                return Err(rest.error(
                    "a move needs a source store and a target store, as in `move r7 s1->s4`",
                ));
            }
        },
        _ => {
            let hint = "a range merges with its right neighbor: merge the previous range instead";
            let is_last = || Diagnostic::impossible(format!("{id} is the last range, and {hint}"));
            Goal::Merge(multi_raft.neighbour(id).ok_or_else(is_last)?)
        }
    };
    words.finish()?;
    multi_raft.order(id, goal).map_err(Diagnostic::impossible)
}

/// The indexes of the messages that a selector matches, among those in flight in a range. The allocator is called `placer`.
fn select(
    multi_raft: &MultiRaft,
    range: RangeId,
    selector: &Selector,
) -> Result<Vec<usize>, Diagnostic> {
    let ends = |it: &Label| (it.from.map_or("placer".to_string(), store_name), store_name(it.to));
    let is = |end: &LinkEnd, name: &str| !matches!(end, LinkEnd::Node(word) if word.text != name);
    let is_meant = |it: &Label| match (selector, ends(it)) {
        (Selector::All, _) => true,
        (Selector::Number(number), _) => it.number.map(u64::from) == Some(*number),
        (Selector::Link { link, kind, .. }, (from, to)) => {
            let goes = |from, to| is(&link.from, from) && is(&link.to, to);
            (goes(&from, &to) || link.both_ways && goes(&to, &from))
                && kind.as_ref().is_none_or(|kind| kind.text == it.kind)
        }
    };
    let labels = multi_raft.in_flight(range);
    let mut indexes = (0..labels.len()).filter(|index| is_meant(&labels[*index]));
    if matches!(selector, Selector::All | Selector::Link { all: true, .. }) {
        return Ok(indexes.collect());
    }
    indexes.next().map(|first| vec![first]).ok_or_else(|| {
        let there: Vec<String> = labels
            .iter()
            .take(8)
            .map(|it| format!("{}->{} {}", ends(it).0, ends(it).1, it.kind))
            .collect();
        Diagnostic::impossible(format!(
            "no message {selector} is in flight in {range}; in flight: [{}]",
            there.join(", ")
        ))
    })
}

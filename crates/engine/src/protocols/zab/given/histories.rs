//! Given histories: their notation, and what a last zxid implies about the transactions before it.

use super::epochs::{is_history_stated, may_have_reached};
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::command::{Command, Operation};
use crate::protocol::domain::parse_zxid;
use crate::protocol::given::{HOLES, Stated};
use crate::protocols::quorum::majority;
use crate::protocols::zab::history::{History, Transaction, Zxid};
use crate::protocols::zab::node::Persistent;

/// The highest counter of a given lastZxid, since every transaction up to it is created.
const FILLED_MAX: u64 = 10_000;

fn zxid(text: &str) -> Result<Zxid, String> {
    parse_zxid(text).map(|(epoch, counter)| Zxid { epoch, counter })
}

fn unstated(zxid: Zxid) -> Transaction {
    Transaction { zxid, command: Command::new(Operation::Unstated, None) }
}

/// Parses a history. Each transaction is `zxid:command`, or a zxid alone.
pub fn parse_history(words: &[&str]) -> Result<History, String> {
    let mut history = History::default();
    for word in words {
        if HOLES.contains(word) {
            return Err("a ZAB history cannot have a hole: a follower receives the leader's transactions in order, and appends each one directly after the previous one".to_string());
        }

        let transaction = match word.split_once(':') {
            Some((number, _)) if number.parse::<u32>().is_ok() => {
                return Err(format!(
                    "\"{word}\" is not a transaction: write epoch.counter with a dot, such as 1.2, or with its command, 1.2:x=1"
                ));
            }
            Some((number, command)) => {
                Transaction { zxid: zxid(number)?, command: Command::new(command.parse()?, None) }
            }
            None => unstated(zxid(word)?),
        };

        let zxid = transaction.zxid;
        let last = history.last();
        let is_next = if zxid.epoch == last.epoch {
            zxid.counter == last.counter + 1
        } else {
            zxid.epoch > last.epoch && zxid.counter == 1
        };
        if !is_next {
            let mut before = last.to_string();
            let mut advice = String::new();
            if last == Zxid::ZERO {
                before = "the start of the history".to_string();
                let end = words.last().and_then(|word| self::zxid(word.split(':').next()?).ok());
                advice = format!(
                    ". To leave out the start, give only the last transaction, as in lastZxid={}",
                    end.unwrap_or(zxid)
                );
            }
            return Err(format!(
                "{zxid} cannot follow {before}: epochs start at 1, and in each epoch the counter starts at 1 and increases by 1{advice}"
            ));
        }

        history.push(transaction);
    }
    Ok(history)
}

/// Parses the zxid at which a history ends.
pub fn parse_last_zxid(word: &str) -> Result<Zxid, String> {
    match zxid(word)? {
        Zxid { epoch: 0, counter: counter @ 1.. } => Err(format!(
            "{word} is in epoch 0, but the first leader has epoch 1: write 1.{counter}"
        )),
        last if last.counter > FILLED_MAX => Err(format!(
            "{last} stands for too many transactions: use counters up to {FILLED_MAX}, in the same order"
        )),
        last => Ok(last),
    }
}

/// Creates the history of each server that has only a lastZxid.
pub fn fill_in(disks: &mut [Persistent], stated: &Stated, cluster: &Cluster) -> Result<(), String> {
    let mut open = Vec::new();
    for node in cluster.founders().iter() {
        let Some(word) = stated.word(node, "lastZxid") else { continue };
        let last = parse_last_zxid(word)?;
        let end = disks[node.index()].history.last();
        if !stated.has(node, "history") {
            open.push((last, node.index()));
        } else if end != last && (last.counter > 0 || end > last) {
            let name = cluster.name(node);
            return Err(format!("{name}'s history ends at {end}, but its lastZxid is {last}."));
        }
    }

    // Earlier epochs come first, because later ones start from them.
    while let Some(next) = (0..open.len()).min_by_key(|at| open[*at]) {
        let (Zxid { epoch, counter }, node) = open.swap_remove(next);
        let is_known = |index: &usize| *index != node && open.iter().all(|it| it.1 != *index);

        let fits_a_majority = |initial: &History| {
            let can_have_joined = |&server: &NodeId| {
                let disk = &disks[server.index()];
                let is_fixed = is_known(&server.index()) && is_history_stated(stated, server);
                may_have_reached(epoch, server, disk, stated)
                    && (!is_fixed || before(epoch, disk).last() == initial.last())
            };
            let servers = cluster.founders();
            servers.iter().filter(can_have_joined).count() >= majority(servers.len())
        };

        let known = (0..disks.len()).filter(is_known).map(|it| &disks[it]);
        let mut history = initial_history(epoch, known, fits_a_majority);
        for counter in 1..=counter {
            history.push(unstated(Zxid { epoch, counter }));
        }
        disks[node].history = history;
    }
    Ok(())
}

/// The transactions that an epoch started with. A server that joined the epoch has exactly those.
/// Without such a server, they are the most recent history with which a majority can have joined.
fn initial_history<'d>(
    epoch: u64,
    disks: impl Iterator<Item = &'d Persistent>,
    fits_a_majority: impl Fn(&History) -> bool,
) -> History {
    let rank = |disk: &&Persistent| {
        let has_joined = disk.current_epoch == epoch
            || disk.history.index_of(Zxid { epoch, counter: 1 }).is_some();
        let history = before(epoch, disk);
        (has_joined, has_joined || fits_a_majority(&history), history.last())
    };
    disks.max_by_key(rank).map(|disk| before(epoch, disk)).unwrap_or_default()
}

/// The transactions on a disk that are from earlier epochs.
fn before(epoch: u64, disk: &Persistent) -> History {
    let mut history = disk.history.clone();
    history.truncate(history.index_up_to(Zxid::of_epoch(epoch)));
    history
}

/// Gives each transaction without a command the command that another history states for the same zxid.
pub fn share_commands(disks: &mut [Persistent]) {
    let given: Vec<History> = disks.iter().map(|disk| disk.history.clone()).collect();
    for (disk, own) in disks.iter_mut().zip(&given) {
        let with_command = |transaction: &Transaction| {
            let copies = given.iter().filter_map(|it| it.get(it.index_of(transaction.zxid)?));
            let stated =
                [transaction].into_iter().chain(copies).find(|it| !it.command.is_unstated());
            stated.unwrap_or(transaction).clone()
        };
        disk.history = own.iter().map(with_command).collect();
    }
}

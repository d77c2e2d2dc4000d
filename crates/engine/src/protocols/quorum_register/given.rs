//! The values and timestamps that a scenario starts from: how they are typed, whether a run can lead
//! to them, and which earlier writes they show.

use super::message::{Timestamp, Version};
use super::operation::value;
use super::replica::Persistent;
use crate::protocol::Given;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::command::{Command, Operation};
use crate::protocol::given::{GivenState, GivenWrite, Progress, Stated, is_blank, timestamp_key};
use crate::protocol::questions::Grid;
use crate::translation::msg;
use litemap::LiteMap;

pub(super) const GRID: Grid = Grid {
    list: None,
    values: &["x", "timestamp"],
    leading: 2,
    proposal: None,
    pair_sign: '.',
    has_head_row: false,
    advice: msg!("Type each replica's value of x, and its timestamp, such as 2 or 2.A."),
    sample_line: "A: x=7 timestamp=2",
    example: "1: x=7 timestamp=2\n2: x=5 timestamp=1\n3: x=5 timestamp=1",
};

const FORM: &str = "write a key's value and then its timestamp, as in `given A x=7 timestamp=2`";

/// Marks a value whose timestamp has not been read yet. It cannot be typed.
const MISSING: Timestamp = Timestamp { round: 0, node: NodeId(0) };

pub(super) fn set_variable(
    disk: &mut Persistent,
    cluster: &Cluster,
    name: &str,
    value: Given,
) -> Result<(), String> {
    let Given::Word(word) = value else {
        return Err(format!("a replica has no log and stores no lists: {FORM}"));
    };

    match timestamp_key(name) {
        Some("") => set_timestamp(disk, cluster, &disk.last_key.clone(), word),
        Some(key) => set_timestamp(disk, cluster, key, word),
        None if name == "stored" => Err(format!("stored needs a key: {FORM}")),
        None => set_value(disk, name.trim_prefix("stored."), word),
    }
}

fn set_value(disk: &mut Persistent, key: &str, word: &str) -> Result<(), String> {
    disk.last_key = key.to_string();
    if is_blank(word) {
        disk.versions.remove(key);
        return Ok(());
    }

    let Ok(write @ Operation::Put { .. }) = format!("{key}={word}").parse() else {
        return Err(format!("a key and its value must be one word each: {FORM}"));
    };
    let version = Version { timestamp: MISSING, write: Command::new(write, None) };
    disk.versions.insert(key.to_string(), version);
    Ok(())
}

fn set_timestamp(
    disk: &mut Persistent,
    cluster: &Cluster,
    key: &str,
    word: &str,
) -> Result<(), String> {
    let Some(version) = disk.versions.get(key).cloned() else {
        // Exercises print a replica without a value with timestamp 0.
        let is_empty = word == "0" || is_blank(word);
        return if is_empty { Ok(()) } else { Err(format!("this timestamp has no value: {FORM}")) };
    };

    let first = cluster.name(NodeId(0));
    let timestamp = match word {
        "0" => Timestamp::ZERO,
        _ => Timestamp::parse(cluster, word).map_err(|_| format!(
            "\"{word}\" is not a valid timestamp: write a small number, such as 2, or a number and the replica that chose it, such as 2.{first}"
        ))?,
    };
    disk.versions.insert(key.to_string(), Version { timestamp, ..version });
    Ok(())
}

/// Requires a timestamp for every value. Any name can be a key, so this also catches a misspelling.
pub(super) fn check_line(disk: &Persistent) -> Result<(), String> {
    match disk.versions.iter().find(|(_, version)| version.timestamp == MISSING) {
        Some((key, _)) => {
            Err(format!("the key {key} has no timestamp: {FORM}, with one line for each key"))
        }
        None => Ok(()),
    }
}

/// Every version on the disks, with its replica and its key.
fn versions(disks: &[Persistent]) -> impl Iterator<Item = (NodeId, &String, &Version)> {
    let replicas = (0..).map(NodeId).zip(disks);
    replicas.flat_map(|(node, disk)| disk.versions.iter().map(move |(key, it)| (node, key, it)))
}

/// Gives a version to the replica that chose its timestamp, unless that replica's value is stated.
/// The replica could otherwise choose the same timestamp for another value.
pub(super) fn complete(disks: &mut [Persistent], stated: &Stated) {
    let given = disks.to_vec();
    for (_, key, version) in versions(&given) {
        let Some(writer) = version.timestamp.proposer() else { continue };
        let is_stated = stated.has(writer, key) || stated.has(writer, &format!("stored.{key}"));
        let disk = &mut disks[writer.index()];
        if !is_stated && disk.timestamp(key) < Some(version.timestamp) {
            disk.versions.insert(key.clone(), version.clone());
        }
    }

    // The picture is about the key that was stored last.
    for disk in disks {
        let newest = disk.versions.iter().max_by_key(|(_, version)| version.timestamp);
        disk.last_key = newest.map(|(key, _)| key.clone()).unwrap_or_default();
    }
}

/// Explains why no run leads to these versions. Any others are reachable, because a write can stop
/// after it has reached any set of replicas that includes its own.
pub(super) fn why_unreachable(disks: &[Persistent], cluster: &Cluster) -> Option<String> {
    versions(disks).find_map(|(node, key, version)| {
        let name = cluster.name(node);
        let timestamp = version.timestamp.shown(cluster);

        let clashes = |it: &Version| it.timestamp == version.timestamp && it != version;
        let has_clash = |it: &NodeId| disks[it.index()].versions.get(key).is_some_and(clashes);
        if let Some(other) = cluster.nodes().find(has_clash) {
            let other = cluster.name(other);
            return Some(format!(
                "{name} and {other} have different values of {key} with timestamp {timestamp}, but no two writes get the same timestamp."
            ));
        }

        let is_behind = |it: &NodeId| disks[it.index()].timestamp(key) < Some(version.timestamp);
        let writer = cluster.name(version.timestamp.proposer().filter(is_behind)?);
        Some(format!(
            "{name} has {key} with timestamp {timestamp}, but {writer} has nothing as new, although it stores its own write before it sends it."
        ))
    })
}

/// The writes that left these versions. One counts as complete if a write quorum has its timestamp
/// or a higher one, because those replicas would all have acknowledged it.
pub(super) fn writes(given: &GivenState, cluster: &Cluster) -> Vec<GivenWrite> {
    let disks: Vec<Persistent> =
        given.disks.iter().map(|it| it.read::<Persistent>().clone()).collect();
    let quorum = cluster.quorums().commit(cluster.size());

    let mut writes: LiteMap<_, GivenWrite> = LiteMap::new();
    for (_, key, version) in versions(&disks) {
        let timestamp = Some(version.timestamp);
        let newer = disks.iter().filter(|disk| disk.timestamp(key) > timestamp).count();
        let as_new = disks.iter().filter(|disk| disk.timestamp(key) >= timestamp).count();
        let progress = match (newer >= quorum, as_new >= quorum) {
            (true, _) => Progress::Overwritten,
            (false, true) => Progress::Complete,
            (false, false) => Progress::Pending,
        };

        let value = value(version).unwrap_or_default();
        writes.insert(
            (timestamp, key.clone(), value.clone()),
            GivenWrite { key: key.clone(), value, progress },
        );
    }
    writes.values().cloned().collect()
}

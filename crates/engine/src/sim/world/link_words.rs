//! The sentences about links that are cut or healed.

use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::translation::{is_translating, tr};
use crate::wording::and_list;

type Links = [(NodeId, NodeId)];

/// Says that these directions are cut, and how many messages are lost with them.
pub(super) fn cut(cluster: &Cluster, links: &Links, lost: u64) -> String {
    let cut = list(cluster, links);
    let listed = match lost {
        0 => tr!("The network is cut at {cut}.", cut),
        1 => tr!("The network is cut at {cut}. One message in flight is lost.", cut),
        _ => tr!("The network is cut at {cut}. {lost} messages in flight are lost.", cut, lost),
    };
    let Some((one, other)) = sides(cluster, links) else { return listed };
    let losses = listed.find(". ").map_or("", |end| &listed[end + 1..]);
    format!("{one} can no longer reach {other}.{losses}")
}

/// Says that these directions are healed.
pub(super) fn healed(cluster: &Cluster, links: &Links) -> String {
    match sides(cluster, links) {
        Some((one, other)) => format!("{one} can reach {other} again."),
        None => tr!("The network is healed at {links}.", links = list(cluster, links)),
    }
}

/// The two groups of nodes, the smaller one first, if these are exactly the links between them. A translation gets the list of
/// links instead, because its verb would have to agree with the size of a group.
fn sides(cluster: &Cluster, links: &Links) -> Option<(String, String)> {
    let peers = |node: NodeId| -> NodeSet {
        links.iter().filter(|link| link.0 == node).map(|link| link.1).collect()
    };
    let (from, to) = *links.first().filter(|_| !is_translating())?;
    let (one, other) = (peers(to), peers(from));
    let is_complete = one.iter().all(|node| peers(node) == other)
        && other.iter().all(|node| peers(node) == one)
        && links.iter().all(|link| (one | other).contains(link.0));
    let (one, other) = if one.len() > other.len() { (other, one) } else { (one, other) };
    let names = |side: NodeSet| and_list(side.iter().map(|node| cluster.name(node).to_string()));
    (is_complete && !one.is_empty()).then(|| (names(one), names(other)))
}

/// The links as scenarios write them: `A-B` for both directions, and `A->B` for one.
fn list(cluster: &Cluster, links: &Links) -> String {
    let link = |(from, to): &(NodeId, NodeId)| {
        let sign = if links.contains(&(*to, *from)) { "-" } else { "->" };
        (from < to || sign == "->")
            .then(|| format!("{}{sign}{}", cluster.name(*from), cluster.name(*to)))
    };
    and_list(links.iter().filter_map(link))
}

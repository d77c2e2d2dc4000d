//! Scenarios with a plain picture: those of the manual, and random ones.

use super::dice::Dice;
use super::scenarios::try_open;
use quorarium::catalog;

/// The blocks with which the manual's page on embedding begins.
pub fn of_manual() -> Vec<String> {
    let page = include_str!("../../docs/embedding.md").replace("\n    ", "\n");
    let blocks = page.split("```quorarium\n").skip(1);
    blocks.map(|it| it.split("```").next().unwrap().to_string()).collect()
}

/// A story of any protocol, with up to nine nodes, three groups and the longest names. It is `None` if the protocol rejects
/// the cluster's size.
pub fn random(seed: u32) -> Option<String> {
    let mut dice = Dice::new(seed);
    let protocol = dice.pick(&Vec::from_iter(catalog::entries().map(|it| it.name)));
    let mut text =
        format!("cluster {protocol} {}\n", dice.pick(&[1, 2, 3, 3, 3, 4, 5, 5, 6, 7, 8, 9]));
    let nodes = Vec::from_iter(try_open(&text)?.scene().members().map(|it| it.name.clone()));

    let parts = [
        "",
        "",
        " with terms",
        " with terms indexes timers heartbeats",
        " without logs",
        " without clients roles",
    ];
    text += &format!("picture plain{}\n", dice.pick(&parts));
    let stem = dice.pick(&["", "", "etcd-", "control-plane-w", "узел-"]);
    if !stem.is_empty() {
        text.extend(
            nodes.iter().zip('a'..).map(|(node, letter)| format!("name {node}={stem}{letter}\n")),
        );
        text += dice.pick(&["name c1=Ann\n", "name c1=\"Warehouse system\"\n"]);
    }
    let groups = dice.below(4);
    let label = dice.pick(&["Rack ", "Northern Virginia, "]);
    for (index, members) in
        nodes.chunks(nodes.len().div_ceil(groups.max(2))).take(groups).enumerate()
    {
        text += &format!("group \"{label}{index}\" {}\n", members.join(" "));
    }

    text += "run 400ms\nnote Start.\n";
    for _ in 0..6 {
        // The protocol decides which of these spellings it accepts.
        let ways = actions(&mut dice, &nodes);
        let wait = dice.pick(&["run 4ms", "run 30ms", "run 350ms"]);
        let subject = dice.pick(&["", "about replicas\n", "about votes\n"]);
        let mut longer =
            ways.iter().map(|action| format!("{text}{action}\n{wait}\nnote Next.\n{subject}"));
        text = longer.find(|it| try_open(it).is_some()).unwrap_or_else(|| text.clone());
    }
    Some(text)
}

fn actions(dice: &mut Dice, nodes: &[String]) -> Vec<String> {
    let node = dice.pick(nodes);
    let client = dice.pick(&["c1", "c2"]);
    match dice.below(8) {
        0 => vec![format!("crash {node}"), format!("restart {node}")],
        1 => vec!["crash leader".to_string(), format!("isolate {node}")],
        2 => vec![
            "heal".to_string(),
            format!("partition {}", nodes[..nodes.len().div_ceil(2)].join(" ")),
        ],
        3 => vec![format!("cut {node}->{}", nodes[0])],
        _ => vec![
            "propose P1 coffee".to_string(),
            "propose coordinator commit".to_string(),
            format!("request create /app/config v2 as {client}"),
            format!("request put /config v2 as {client}"),
            format!("request x=1 as {client}"),
            format!("request x=1 as {client} to {node}"),
        ],
    }
}

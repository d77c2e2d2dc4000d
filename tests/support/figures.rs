//! Random scenarios with a plain picture. The browser's tests use them too.

use super::dice::Dice;
use quorarium_core::catalog;
use quorarium_core::session::opening::open::open_scenario;

/// A story of any protocol, with up to nine nodes, three groups and the longest names. It is `None` if the protocol rejects
/// the cluster's size.
pub fn random(seed: u32) -> Option<String> {
    let mut dice = Dice::new(seed);
    let protocol = dice.pick(&Vec::from_iter(catalog::entries().map(|it| it.name)));
    let mut text =
        format!("cluster {protocol} {}\n", dice.pick(&[1, 2, 3, 3, 3, 4, 5, 5, 6, 7, 8, 9]));
    let nodes = Vec::from_iter(
        open_scenario(&text).ok()?.session.scene().members().map(|it| it.name.clone()),
    );

    let parts = [
        "",
        "",
        " with terms",
        " with terms indexes timers heartbeats",
        " without logs",
        " with people",
        " without clients roles",
    ];
    text += &format!("picture plain{}\n", dice.pick(&parts));
    let stem = dice.pick(&[
        "",
        "",
        "etcd-",
        "vault-",
        "db-primary-",
        "control-plane-w",
        "consul-server-east-",
        "узел-",
    ]);
    if !stem.is_empty() {
        text.extend(
            nodes.iter().zip('a'..).map(|(node, letter)| format!("name {node}={stem}{letter}\n")),
        );
        text += dice.pick(&[
            "name c1=Ann\n",
            "name c1=\"Warehouse system\"\n",
            "name c1=\"Order processing API\"\n",
        ]);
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
        text = longer
            .find(|it| open_scenario(it).is_ok_and(|it| it.problems.is_empty()))
            .unwrap_or_else(|| text.clone());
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

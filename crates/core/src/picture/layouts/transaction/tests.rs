//! Where the nodes of a transaction stand.

use super::*;
use crate::session::opening::open::open_scenario;

#[test]
fn each_node_is_level_with_its_row_and_clear_of_the_others_and_of_the_dock() {
    for cluster in ["two-phase-commit 2", "two-phase-commit 3"] {
        let scene = open_scenario(&format!("cluster {cluster}\n")).unwrap().session.shown_scene();
        for (width, height) in [(1_366, 438), (906, 420), (1_920, 800)] {
            let layout = layout(&scene, Frame { width, height }, Beside::All);
            for node in 0..scene.nodes.len() {
                let what = format!("{cluster}, {width}, node {node}");
                let body = layout.body(node);
                assert_eq!(layout.places[node].y.0, layout.rows.middle(node), "{what}");
                assert!((0..node).all(|other| !layout.body(other).meets(&body)), "{what}");
                assert!(layout.docks.rooms().all(|room| !room.meets(&body)), "{what}");
            }
        }
    }
}

//! A service's picture has its protocol's ring, and shows the service's data at every size.

use quorarium_core::picture::layouts::stage;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::parts::viewpoint::{Seen, StageParams};
use quorarium_core::picture::shown::ShownScene;
use quorarium_core::picture::{Form, Frame, Shape};
use quorarium_core::session::opening::open::open_scenario;

/// A lab without its console, a lesson, an embed, a phone, and a lesson and an embed on a phone.
const SIZES: [(u32, u32); 6] =
    [(1_366, 438), (846, 389), (688, 312), (390, 596), (375, 291), (358, 270)];

fn scene(scenario: &str) -> ShownScene {
    open_scenario(&scenario.replace("; ", "\n")).unwrap().session.shown_scene()
}

fn picture(scene: &ShownScene, (width, height): (u32, u32)) -> Vec<Shape> {
    let frame = Frame { width, height };
    let params = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
    stage::of(scene).picture(scene, Seen::default(), params)
}

/// The keys and the texts of all shapes.
fn contents(shapes: &[Shape]) -> Vec<String> {
    let of_shape = |shape: &Shape| match &shape.form {
        Form::Group { parts } => [vec![shape.key.clone()], contents(parts)].concat(),
        Form::Text { text, .. } => vec![text.clone()],
        _ => vec![shape.class.clone()],
    };
    shapes.iter().flat_map(of_shape).collect()
}

#[test]
fn the_data_that_a_text_can_be_about_is_in_every_picture() {
    let etcd = "cluster etcd 3; timeout A; run 20ms";
    let zookeeper = "cluster zookeeper 3; run 1s";
    let locks =
        "recipe c1 lock /l; run 50ms; recipe c2 lock /l; run 50ms; recipe c1 use; run 300ms";
    let runs = [
        (
            format!(
                "{etcd}; request grant 7 ttl=9s; run 20ms; request put /alive yes lease=7; run 20ms"
            ),
            vec!["/alive", "yes", "lease 7:", "cell-0-3", "node-3"],
        ),
        (
            format!("{zookeeper}; request create /app v1; run 50ms"),
            vec!["app", "v1", "open at", "node-3"],
        ),
        (format!("{etcd}; {locks}"), vec!["padlock", "“has lock”", "“waiting”", "eye", "accepted"]),
        (
            format!("{zookeeper}; {locks}"),
            vec!["padlock", "“has lock”", "“waiting”", "eye", "accepted"],
        ),
    ];

    for (scenario, expected) in runs {
        let scene = scene(&scenario);
        for size in SIZES {
            let shown = contents(&picture(&scene, size));
            let is_missing = |wanted: &&&str| !shown.iter().any(|it| it.starts_with(**wanted));
            assert_eq!(expected.iter().find(is_missing), None, "{size:?}: {scenario}");
        }
    }
}

#[test]
fn beside_the_console_the_data_is_in_its_column_and_not_on_the_stage() {
    let scene = scene("cluster zookeeper 3; run 1s; request create /app v1; run 50ms");
    let frame = Frame { width: 1_069, height: 438 };
    let params = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
    let on_stage =
        contents(&stage::beside_console(&scene).picture(&scene, Seen::default(), params));
    assert!(on_stage.contains(&"log-0".to_string()) && !on_stage.contains(&"Znodes".to_string()));

    let (shapes, column) = stage::above_console(&scene, None, frame.height).unwrap();
    assert!(contents(&shapes).contains(&"Znodes".to_string()));
    assert_eq!(column, Frame { width: 296, height: 254 });
}

#[test]
fn a_member_that_joins_after_the_clients_has_its_own_row_and_figure() {
    let scene = scene(
        "cluster etcd 3; set strict-reconfig-check off; timeout A; run 20ms; add D; run 200ms; \
        crash B; request put x 1; run 50ms",
    );
    let joined = scene.nodes.iter().position(|node| node.name == "D").unwrap();
    let shapes = picture(&scene, SIZES[0]);

    let row = shapes.iter().find(|shape| shape.key == format!("log-{joined}")).unwrap();
    let in_row = contents(std::slice::from_ref(row));
    assert!(in_row.contains(&"D".to_string()) && in_row.contains(&format!("cell-{joined}-3")));
    assert!(shapes.iter().any(|shape| shape.key == format!("node-{joined}")));

    // D's reply is one of the three that commit the write, so the fourth row is highlighted.
    assert!(shapes.iter().any(|shape| shape.key.starts_with("decisive3-")));
}

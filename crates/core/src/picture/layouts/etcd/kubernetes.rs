//! What stands beside the components of Kubernetes: each one's role, the revision of its cache, and its pods. A pod is an
//! outline while it is only desired, and filled once its container is running.

use super::entry_of;
use super::plan::Plan;
use crate::picture::Shape;
use crate::picture::layouts::timeline::{Lane, Span};
use crate::picture::parts::font::Font;
use crate::picture::parts::key::{Key, Sample};
use crate::picture::parts::layout::{Bounds, Layout, count};
use crate::picture::parts::pen::Pen;
use crate::picture::parts::{links, node};
use crate::services::etcd::kubernetes::object::{Id, Kind, Object};
use crate::services::etcd::kubernetes::status::ClusterStatus;
use crate::services::etcd::kubernetes::{KUBELET, SCHEDULER};
use crate::services::etcd::view::View;
use quorarium_engine::translation::{lookup, msg, tr};

/// The width of the narrowest pod, with its gap.
const POD_MIN: i32 = 90;

pub(super) fn draw(plan: &Plan, status: &ClusterStatus, selected: Option<u64>, pen: &mut Pen) {
    let nodes = &plan.scene.nodes;
    let lit = selected.map(|index| plan.view.revision_at(index));
    let lit =
        lit.and_then(|revision| Id::of_key(&plan.view.store.since(revision).next()?.after.key));
    let scheduler = plan.programs.iter().find(|it| nodes[**it].program == Some(&SCHEDULER));
    for (row, program) in plan.programs.iter().enumerate() {
        let (node, area) = (&nodes[*program], plan.note(row));
        // Pods that have no node wait at the scheduler.
        let host = match node.program {
            Some(it) if *it == KUBELET => Some(&*node.name),
            _ => (scheduler == Some(program)).then_some(""),
        };
        let (y, has_two_lines) = (area.row(0, 1), area.height() >= 340);
        let role = node.program.map_or("", |it| lookup(it.role));
        let lines = match (host, has_two_lines) {
            _ if area.width() < 700 => Vec::new(),
            (None, true) => vec![(y - 30, role.to_string()), (y + 110, state(plan, *program))],
            (None, false) => vec![(y + 40, state(plan, *program))],
            (Some(_), true) if area.width() >= 1_160 => {
                vec![(y - 60, format!("{role}, {}", state(plan, *program)))]
            }
            (Some(_), true) => vec![(y - 60, role.to_string())],
            (Some(_), false) => Vec::new(),
        };
        for (y, line) in &lines {
            pen.before("lab2", area.right, *y, &Font::LABEL.fit(line, area.width()));
        }
        if let Some(host) = host {
            let top = if lines.is_empty() { y - 90 } else { y - 10 };
            pods(plan, status, host, lit.as_ref(), Bounds { top, bottom: top + 180, ..area }, pen);
        }
    }
}

/// Draws the role and the state below each API server.
pub(super) fn api_labels(plan: &Plan, layout: &Layout) -> Shape {
    let mut pen = Pen::default();
    for api in &plan.apis {
        let ((x, _), Some(area)) = (layout.center(*api), plan.api_label(layout, *api)) else {
            continue;
        };
        // On a short link, the mark of a cut has no other place, and it matters more.
        let mut marks = links::cuts(plan.scene, layout);
        if marks.any(|(.., at)| area.padded(links::SCISSORS).meets(&Bounds::around(at, 0, 0))) {
            continue;
        }
        pen.centred("lab2", x, area.top + 110, tr!("API server"));
        pen.centred("lab2", x, area.top + 250, &Font::LABEL.fit(&state(plan, *api), area.width()));
    }
    pen.into_group("network-labels")
}

fn state(plan: &Plan, program: usize) -> String {
    node::doing(&plan.scene.nodes[program])
}

/// Draws the pods that etcd has for a node, and the containers that run there.
fn pods(
    plan: &Plan,
    status: &ClusterStatus,
    node: &str,
    lit: Option<&Id>,
    area: Bounds,
    pen: &mut Pen,
) {
    let is_here = |pod: &Object| *pod.node == *node;
    let mut all = status.objects.pods(&is_here);
    let wanted = all.len();
    all.append(
        &mut status.containers.pods(&|pod| is_here(pod) && all.iter().all(|it| it.id != pod.id)),
    );
    let mut width = area.width();
    if POD_MIN * count(all.len()) > width {
        width -= 260;
        let hidden = all.split_off((width / POD_MIN) as usize).len();
        pen.text("lab2", area.left, area.bottom - 50, &format!("+{hidden}"));
    }
    let pitch = (width / count(all.len().max(1))).min(480);
    for (place, pod) in all.iter().enumerate() {
        let (x, mut parts) = (area.right + 30 - pitch * count(all.len() - place), Pen::default());
        parts.rect("c", (x, area.top), (pitch - 30, area.height()), area.height() / 2);
        if pitch >= 340 {
            parts.centred(
                "m",
                x + pitch / 2 - 10,
                area.bottom - 50,
                &Font::CODE.fit(&pod.owner, pitch - 80),
            );
        }
        let (class, state) = match status.containers.get(&pod.id).filter(|it| is_here(it)) {
            Some(_) if place >= wanted => {
                ("item now compacted", tr!("is deleted in etcd but still running"))
            }
            Some(_) => ("pod runs", tr!("is running")),
            None => ("pod", tr!("is not running")),
        };
        let is_lit =
            lit.is_some_and(|it| *it == pod.id || (it.kind != Kind::Pod && it.name == pod.owner));
        let version = status.objects.get(&pod.id).map_or(pod.version, |it| it.version);
        pen.group(
            &format!("cell {class}{}", if is_lit { " new" } else { "" }),
            parts,
            entry_of(plan.scene, version),
            &format!("{} {state}", pod.id),
        );
    }
}

/// Adds the looks of pods to the key.
pub(super) fn explain(key: &mut Key) {
    let looks = [("cell pod runs", tr!("running pod")), ("cell pod", tr!("not running"))];
    for (class, meaning) in looks {
        let (mut pen, mut parts) = (Pen::default(), Pen::default());
        parts.rect("c", (0, -60), (220, 120), 60);
        pen.group(class, parts, None, "");
        key.add(Sample::Own(pen.0, 220), meaning);
    }
}

/// What etcd has committed about deployments, and how many containers ran, up to the present step.
pub(super) fn lanes(view: &View, now: u64) -> Vec<Lane> {
    let (mut writes, mut containers) = (Vec::new(), Vec::new());
    for change in
        view.store.history.iter().filter(|it| !it.after.key.starts_with(Kind::Lease.prefix()))
    {
        let Some((object, (_, step))) =
            Object::decode(&change.after).zip(view.commit_of(change.after.modified))
        else {
            continue;
        };
        let says = match object.id.kind {
            _ if object.is_gone => tr!("deleted"),
            _ if object.is_deleting => "Terminating",
            Kind::Node if change.before.is_none() => continue,
            Kind::Node => object.phase(),
            Kind::Pod if object.is_ready => "Running",
            Kind::Pod if object.is_running => tr!("not ready"),
            Kind::Pod if !object.node.is_empty() => tr!("bound"),
            kind => kind.name(),
        };
        writes.push((step, says.to_string(), Span::Solid));
    }
    for (step, running) in view.containers.iter() {
        containers.push((*step, tr!("{running} running", running), Span::open_if(*running == 0)));
    }
    for spans in [&mut writes, &mut containers] {
        spans.push((now, String::new(), Span::Outline));
    }
    vec![("etcd", writes), (msg!("Containers"), containers)]
}

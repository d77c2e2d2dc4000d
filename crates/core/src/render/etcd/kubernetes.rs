//! The upper half of etcd's stage with Kubernetes: the terminal, the API servers, and the components that connect to them.
//! A pod is an outline while it is only desired, and solid once its container is running.

use super::{LETTER, LINE, Pen, Plan, at, fitted, id};
use crate::language::{lookup, msg, tr};
use crate::render::count::wrapped;
use crate::render::layout::{Layout, Port, count};
use crate::render::target::Target;
use crate::render::timeline::{Lane, Span};
use crate::render::{Anchor, Form, Point, node, px};
use crate::services::etcd::headlines::POD_COUNT;
use crate::services::etcd::kubernetes::object::{Id, Kind, Object};
use crate::services::etcd::kubernetes::status::ClusterStatus;
use crate::services::etcd::kubernetes::{KUBELET, SCHEDULER};
use crate::services::etcd::view::View;

/// The y coordinate of the row of programs.
fn level(plan: &Plan) -> i32 {
    plan.top
        * match (plan.is_narrow, plan.is_stacked) {
            (true, _) if !plan.has_terminal => 42,
            (true, _) => 64,
            (false, true) => 56,
            (false, false) => 36,
        }
        / 100
}

/// The corner and the size of the terminal.
fn screen(plan: &Plan) -> ((i32, i32), (i32, i32)) {
    if plan.is_stacked {
        return (
            (plan.margin, plan.top / 36),
            ((plan.width - 2 * plan.margin).min(520), (plan.top * 34 / 100).clamp(48, 96)),
        );
    }
    let height = (plan.top * 6 / 10).min(128);
    (
        (plan.margin, level(plan) - height / 2),
        ((plan.gutter.0 - plan.margin - plan.width / 8).min(420), height),
    )
}

/// The left edge of the components, the width of each, and the number per row.
fn columns(plan: &Plan) -> (i32, i32, i32) {
    let left = plan.gutter.1 + plan.radius + if plan.is_narrow { -4 } else { plan.width / 24 };
    let room = plan.width - left - plan.margin / 2;
    let in_row = (room / (2 * plan.radius + 4)).clamp(1, count(plan.components.len()));
    (left, (room / in_row).min(170), in_row)
}

/// The number of components that go to the left of the API servers, because they do not fit on the right.
fn before(plan: &Plan) -> i32 {
    let free = if plan.is_stacked { (2 - count(plan.clients.len())).max(0) } else { 0 };
    free.min(count(plan.components.len()) - columns(plan).2)
}

pub(super) fn place(plan: &Plan, kubectl: usize, layout: &mut Layout) {
    let (y, radius, ((left, top), (width, height))) = (level(plan), plan.radius, screen(plan));
    let (first, pitch, in_row) = columns(plan);
    layout.places[kubectl] = at(left + width / 2, top + height / 2);
    for (place, component) in (-before(plan)..).zip(&plan.components) {
        layout.places[*component] = match place {
            ..0 => at(plan.gutter.0 + 8 + (2 * radius + 4) * place, y),
            _ => at(
                first + pitch * (place % in_row) + pitch / 2,
                y + (2 * radius + 4) * (place / in_row),
            ),
        };
    }
    for (place, client) in (0..).zip(&plan.clients) {
        let below =
            if plan.is_stacked || !plan.has_terminal { y } else { top + height + radius + 8 };
        let indent = if plan.has_terminal { 0 } else { 8 };
        layout.places[*client] = at(left + indent + radius + (2 * radius + 4) * place, below);
    }
    for (place, api) in (0..).zip(&plan.apis) {
        let (x, roof) = (plan.gutter.0 + 12 + (2 * radius + 8) * place, y - radius - 3);
        layout.places[*api] = at(x, y);
        let mut connect = |peer: usize, here: Point, there: Point, rise: i32| {
            layout.ports.push(Port { from: *api, to: peer, at: here, rise: px(rise).0 });
            layout.ports.push(Port { from: peer, to: *api, at: there, rise: px(rise).0 });
        };
        let rise =
            if plan.is_stacked && plan.has_terminal { roof - top - height - 6 } else { roof - 18 };
        match place {
            _ if !plan.has_terminal => {}
            _ if plan.is_stacked => {
                connect(kubectl, at(x - 4, roof), at(x - 4, top + height + 2), 0)
            }
            0 => connect(kubectl, at(x - radius - 3, y), at(left + width + 4, y), 0),
            _ => connect(kubectl, at(x, roof), at(left + width + 4, roof), rise),
        }
        for (row, member) in plan.members.iter().enumerate() {
            connect(*member, at(x - 1, y + radius + 3), at(x - 1, plan.row(row)), 0);
        }
        for component in plan.components.iter().chain((!plan.has_terminal).then_some(&kubectl)) {
            let place = layout.places[*component];
            connect(
                *component,
                at(x, roof),
                Point::new(place.x.0, place.y.0 - px(radius + 3).0),
                rise,
            );
        }
    }
}

/// The last command, and what kubectl has printed.
pub(super) fn terminal(plan: &Plan, kubectl: usize, pen: &mut Pen) {
    let (((left, top), (width, height)), mut parts) = (screen(plan), Pen::default());
    let (node, state) = (&plan.scene.nodes[kubectl], plan.view.kubectl.as_ref());
    let (x, room, is_large) = (left + 14, width - 24, height >= 76);
    let (first, second) = (top + height * 22 / 100 + 7, top + height * 66 / 100 + 7);
    parts.rect("c", (left, top), (width, height), 10);
    let command = state.and_then(|it| it.last.as_ref()).map(|(last, _)| last.operation.to_string());
    let line = format!("$ kubectl {}", command.as_deref().unwrap_or("_"));
    let line = command.clone().filter(|_| LETTER * count(line.len()) > room).unwrap_or(line);
    parts.text(
        if 10 * count(line.len()) <= room { "m large" } else { "m" },
        x,
        first,
        &fitted(&line, room),
    );
    match state.and_then(|it| it.printed.as_ref()) {
        _ if !node.up || node.paused => parts.text("m", x, second, &node::doing(node)),
        None => parts.text(
            "m",
            x,
            second,
            if command.is_some() { tr!("waiting") } else { tr!("Click here to type.") },
        ),
        Some(printed) if !printed.text.contains(' ') => {
            let (letter, high, class) = if is_large && room > 260 {
                (14, 38, "m printed large")
            } else {
                (LETTER, 20, "m printed")
            };
            let wide = letter * count(printed.text.len()) + 16;
            parts.rect("marker", (x, second - 5 - high / 2), (wide, high), 6);
            parts.centred(class, x + wide / 2, second - 5 + high / 5, &printed.text);
            parts.text(
                "m",
                x + wide + 12,
                second,
                &tr!("after {time} ms", time = printed.after.0.div_ceil(1_000)),
            );
        }
        Some(printed) => {
            let lines = match printed.is_error {
                true => wrapped(&printed.text, (room / LETTER) as usize),
                false => printed.text.split(", ").map(str::to_string).collect(),
            };
            let most = ((top + height - first - 8) / LINE).max(1);
            for (place, line) in (1..=most).zip(&lines) {
                let more = if place == most && count(lines.len()) > most { " …" } else { "" };
                parts.text(
                    "m",
                    x,
                    first + LINE * place + 2,
                    &fitted(&format!("{line}{more}"), room),
                );
            }
        }
    }
    pen.group("cell terminal", parts, Some(Target::Node(kubectl)), tr!("terminal"));
    pen.stop_here();
}

/// Draws the details next to each program: its role, the revision of its cache, and its pods.
pub(super) fn components(
    plan: &Plan,
    layout: &Layout,
    status: &ClusterStatus,
    selected: Option<u64>,
    pen: &mut Pen,
) {
    let (nodes, (_, pitch, in_row)) = (&plan.scene.nodes, columns(plan));
    let below = level(plan) + plan.radius + if plan.is_small { 11 } else { 14 };
    for (place, api) in (0..).zip(&plan.apis) {
        let y = level(plan) + LINE * place + if plan.is_stacked { 4 } else { 32 };
        if plan.width >= if plan.has_terminal { 1_000 } else { 700 }
            || (plan.is_stacked && !plan.is_narrow && plan.clients.is_empty() && before(plan) == 0)
        {
            let name = if plan.apis.len() > 1 { &nodes[*api].name } else { tr!("API server") };
            let text = format!("{name}, {}", node::doing(&nodes[*api]));
            pen.add(
                "lab2",
                plan.gutter.0 - plan.radius - 2,
                y,
                Form::Text { text, anchor: Anchor::End },
            );
        }
        // A dot marks the row of the member that the line connects to.
        for (row, member) in plan.members.iter().enumerate() {
            if plan.view.connections.contains(&(id(*api), id(*member))) {
                pen.add(
                    "drain left",
                    layout.places[*api].x.0 / 10 - 1,
                    plan.row(row),
                    Form::Circle { radius: px(5) },
                );
            }
        }
    }
    if before(plan) + in_row < count(plan.components.len()) {
        return;
    }
    let lit = selected.map(|index| plan.view.revision_at(index));
    let lit =
        lit.and_then(|revision| Id::of_key(&plan.view.store.since(revision).next()?.after.key));
    let scheduler = plan.components.iter().find(|it| nodes[**it].program == Some(&SCHEDULER));
    for component in &plan.components {
        let (node, x, mut y) = (&nodes[*component], layout.places[*component].x.0 / 10, below);
        for says in [node.program.map_or("", |it| lookup(it.role)), &node::doing(node)] {
            if pitch >= 72 && y + 2 * LINE + 22 < plan.top {
                pen.centred("lab2", x, y + 10, says);
                y += LINE;
            }
        }
        // Pods that have no node wait at the scheduler.
        let name = match node.program {
            Some(it) if *it == KUBELET => &node.name,
            _ if scheduler == Some(component) => "",
            _ => continue,
        };
        pods(plan, status, name, lit.as_ref(), (x, y + 2, pitch), pen);
    }
    if !plan.is_small
        && !plan.is_stacked
        && status.desired() > 0
        && plan.scene.extras.headline_template != POD_COUNT
    {
        pen.centred(
            "role now",
            columns(plan).0 + pitch * (in_row - 1),
            below + 2 * LINE + 48,
            &status.summary(),
        );
    }
}

/// The pods that etcd has for a node, and the containers that run there.
fn pods(
    plan: &Plan,
    status: &ClusterStatus,
    node: &str,
    lit: Option<&Id>,
    (middle, top, room): (i32, i32, i32),
    pen: &mut Pen,
) {
    let is_here = |pod: &Object| *pod.node == *node;
    let mut all = status.objects.pods(&is_here);
    let wanted = all.len();
    all.append(
        &mut status.containers.pods(&|pod| is_here(pod) && all.iter().all(|it| it.id != pod.id)),
    );
    let (pitch, height) =
        (((room - 4) / count(all.len().max(1))).clamp(2, 60), if plan.is_small { 16 } else { 24 });
    for (place, pod) in all.iter().enumerate() {
        let (x, mut parts) =
            (middle + pitch * count(place) - pitch * count(all.len()) / 2, Pen::default());
        parts.rect("c", (x + 1, top), (pitch - 3, height), height / 2);
        if pitch >= 32 {
            parts.centred("m", x + pitch / 2, top + height / 2 + 4, &fitted(&pod.owner, pitch - 8));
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
            plan.entry_of(version),
            &format!("{} {state}", pod.id),
        );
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

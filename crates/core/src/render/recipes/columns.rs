//! A client's column: its state according to the service, its session, its belief, and its last write.

use super::Plan;
use crate::language::tr;
use crate::protocol::time::Micros;
use crate::render::pen::{Pen, fitted};
use crate::services::recipe::view::{Column, Session};
use crate::services::recipe::{Lock, Token};

const PADLOCK: &str = "M0 -8h11v8h-11zM2 -8v-2a3.5 3.5 0 0 1 7 0v2h-1.500v-2a2 2 0 0 0 -4 0v2z";

pub(super) fn draw(plan: &Plan, column: &Column, x: i32, pen: &mut Pen) {
    let node = &plan.scene.nodes[column.client.index()];
    if column.is_wrong {
        let top = plan.nodes.0 - 4;
        pen.rect(
            "differs",
            (x - plan.pitch / 2 + 1, top),
            (plan.pitch - 2, plan.beliefs + 8 - top),
            8,
        );
    }
    let below = plan.nodes.0 + plan.nodes.1;
    word(plan, column.says, column.holds, x, (below + plan.bars.0 - plan.heading) / 2 + 5, pen);
    if let Some(session) = column.session {
        bars(plan, session, x, pen);
    }
    let believes = if node.up {
        format!("“{}”", fitted(&column.believes, plan.pitch - if plan.is_large { 24 } else { 6 }))
    } else {
        tr!("crashed").to_string()
    };
    if believes != "“”" {
        word(plan, &believes, column.lock == Lock::Held, x, plan.beliefs, pen);
    }
    let (aside, y) = (plan.radius + 14, plan.clients + 4);
    let server = column.server.map(|it| (it.index(), &plan.scene.nodes[it.index()].name));
    let place = column.client.index();
    let state = match server {
        _ if node.paused => tr!("paused").to_string(),
        Some((server, _))
            if plan
                .scene
                .cuts
                .iter()
                .any(|cut| [(place, server), (server, place)].contains(cut)) =>
        {
            tr!("cut off").to_string()
        }
        Some((_, name)) if column.is_connected => tr!("on {name}", name),
        Some((_, name)) => tr!("tries {name}", name),
        None => String::new(),
    };
    let room = (plan.pitch - 2 * aside + 8).min(plan.frame.width as i32 - x - aside);
    if room >= 46 && !state.is_empty() {
        pen.text("remark", x + aside, y, &fitted(&state, 54));
    }
    if room >= 56 && column.events > 0 {
        pen.text("remark", x + aside, y + 15, &super::events(column.events));
    }
    if let Some(write) = column.write.filter(|_| plan.resource.is_some()) {
        last_write(plan, write, x, pen);
    }
}

/// Draws a client's actual or believed state, with a padlock if that state is holding the lock.
fn word(plan: &Plan, text: &str, holds: bool, x: i32, y: i32, pen: &mut Pen) {
    match (holds, plan.is_large) {
        _ if text.is_empty() => {}
        (true, true) => {
            pen.path("padlock", x - 48, y, PADLOCK);
            pen.text("verdict large", x - 31, y, text);
        }
        (true, false) => pen.centred("verdict", x, y, text),
        (false, is_large) => {
            pen.centred(if is_large { "remark large" } else { "remark" }, x, y, text)
        }
    }
}

/// Draws the session's remaining time as two bars: the leader's view on the left, and the client's on the right.
fn bars(plan: &Plan, session: Session, x: i32, pen: &mut Pen) {
    let (top, height) = plan.bars;
    for (left, rest) in [(x - 11, session.at_leader), (x + 3, session.at_client)] {
        let Micros(rest) = rest.unwrap_or_default().min(session.timeout);
        let full = (height as u64 * rest / session.timeout.0.max(1)) as i32;
        pen.rect("drain glass", (left, top), (8, height), 4);
        pen.rect("drain left", (left, top + height - full), (8, full), 4);
    }
    let y = top + height / 2 + 4;
    if session.is_ended && plan.pitch >= 106 {
        pen.before("verdict", x - 15, y, tr!("ended"));
        if let Some(Micros(rest @ 1..)) = session.at_client {
            let time = format!("{}.{} s", rest / 1_000_000, rest / 100_000 % 10);
            let time = if plan.pitch >= 170 { tr!("{time} left", time) } else { time };
            pen.text("verdict", x + 15, y, &format!("“{time}”"));
        }
    }
}

/// Draws the last write. A write by an earlier holder that follows one by a later holder is marked, even if it was
/// rejected.
fn last_write(plan: &Plan, (token, is_taken, is_late): (Token, bool, bool), x: i32, pen: &mut Pen) {
    let (top, mut verdict) =
        (plan.beliefs + 12, if is_taken { tr!("accepted") } else { tr!("rejected") }.to_string());
    let length = plan.wall - 3 - top;
    if length >= 14 {
        pen.path("written", x, top, &format!("M0 0v{length}m-5 -7l5 7l5 -7"));
        let word = if plan.pitch >= 110 { tr!("write ") } else { "" };
        pen.text("lab2 m", x + 7, top + length / 2 + 2, &format!("{word}{token}"));
    } else if plan.pitch >= 90 {
        verdict = format!("{token} {verdict}");
    }
    let (height, width) = (if plan.is_large { 30 } else { 20 }, (plan.pitch - 6).min(104));
    if is_late {
        pen.rect("differs late", (x - width / 2, plan.wall + height / 5), (width, height), 5);
    }
    pen.centred(
        if plan.is_large { "verdict large" } else { "verdict" },
        x,
        plan.wall + height * 9 / 10,
        &verdict,
    );
}

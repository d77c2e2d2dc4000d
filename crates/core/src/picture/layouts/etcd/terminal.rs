//! The terminal that stands for kubectl.

use super::plan::Plan;
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::count;
use crate::picture::parts::node;
use crate::picture::parts::pen::Pen;
use crate::picture::parts::target::Target;
use quorarium_engine::translation::tr;

/// The height of a line.
const LINE: i32 = 180;

/// The last command, and what kubectl has printed.
pub(super) fn draw(plan: &Plan, pen: &mut Pen) {
    let Plan { kubectl, terminal: area, .. } = *plan;
    let (left, top, width, height) = (area.left, area.top, area.width(), area.height());
    let mut parts = Pen::default();
    let (node, state) = (&plan.scene.nodes[kubectl], plan.view.kubectl.as_ref());
    let (x, room, is_large) = (left + 140, width - 240, height >= 760);
    let (first, second) = (top + height * 22 / 100 + 70, top + height * 66 / 100 + 70);
    parts.rect("c", (left, top), (width, height), 100);
    let command = state.and_then(|it| it.last.as_ref()).map(|(last, _)| last.operation.to_string());
    let line = format!("$ kubectl {}", command.as_deref().unwrap_or("_"));
    let line = command.clone().filter(|_| Font::CODE.width(&line) > room).unwrap_or(line);
    parts.text(
        if Font::mono(160).width(&line) <= room { "m large" } else { "m" },
        x,
        first,
        &Font::CODE.fit(&line, room),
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
            let (font, high, class) = if is_large && room > 2_600 {
                (Font::mono(230), 380, "m printed large")
            } else {
                (Font::CODE, 200, "m printed")
            };
            let wide = font.width(&printed.text) + 160;
            parts.rect("marker", (x, second - 50 - high / 2), (wide, high), 60);
            parts.centred(class, x + wide / 2, second - 50 + high / 5, &printed.text);
            let after = tr!("after {time} ms", time = printed.after.0.div_ceil(1_000));
            parts.text("m", x + wide + 120, second, &Font::CODE.fit(&after, room - wide - 40));
        }
        Some(printed) => {
            let lines = match printed.is_error {
                true => Font::CODE.wrap(&printed.text, room),
                false => printed.text.split(", ").map(str::to_string).collect(),
            };
            let most = ((top + height - first - 80) / LINE).max(1);
            for (place, line) in (1..=most).zip(&lines) {
                let more = if place == most && count(lines.len()) > most { " …" } else { "" };
                parts.text(
                    "m",
                    x,
                    first + LINE * place + 20,
                    &Font::CODE.fit(&format!("{line}{more}"), room),
                );
            }
        }
    }
    pen.group("cell terminal", parts, Some(Target::Node(kubectl)), tr!("terminal"));
    pen.stop_here();
}

//! The clients' history: a bar for each call, and either one valid order or the first reply that no order explains.

pub mod dots;
mod plan;

use crate::assets::live::style_sheets;
use crate::picture::parts::font::Font;
use crate::picture::parts::node::shortened;
use crate::picture::parts::pen::PixelPen;
use crate::picture::stills::flow::{Flow, MARGIN};
use crate::picture::stills::still;
use crate::picture::{Form, Frame, Point, Shape, px};
use crate::session::Session;
use crate::session::past::client_history::ClientHistory;
use plan::{Bar, PADDING, Plan};
use quorarium_engine::sim::linearize::Finding;
use quorarium_engine::translation::{displayed, tr};
use std::collections::BinaryHeap;

/// The styles of the shapes.
pub const STYLE: &str = style_sheets!("history-pictures.css");

/// The height of a bar, and the least and the greatest height of a lane.
const BAR: i32 = 21;
const LANE: (i32, i32) = (31, 40);

/// The lanes of a history that has the whole stage, and so at least this much height for them, spread further apart.
const STAGE_ROOM: i32 = 180;
const LANE_ON_STAGE: i32 = 72;

/// The number of lanes in a picture whose height is free.
const LANES_MAX: usize = 10;

/// The height of a line of text.
const LINE: i32 = 17;

/// The width that the word "time" and its arrow take in the last line.
const TIME: i32 = 76;

/// A history as shapes, and in words for readers who cannot see it.
pub struct Drawn {
    pub shapes: Vec<Shape>,
    pub frame: Frame,
    pub words: String,
}

/// What the picture says about a history.
pub(crate) struct Account {
    pub verdict: String,
    pub culprit: Option<usize>,
    /// The calls that explain what is wrong with the culprit.
    pub evidence: Vec<usize>,
    /// The sentences that lead from the evidence to the verdict.
    pub steps: Vec<String>,
    /// True if a violation could not be narrowed down to some of the calls.
    pub lacks_reason: bool,
    /// The calls in one valid order.
    pub order: Vec<usize>,
}

/// Draws a history. Without a finding, the picture has only the bars. Without a height, it is as high as it needs to be.
pub fn draw(
    history: &ClientHistory,
    finding: Option<&Finding>,
    width: u32,
    height: Option<u32>,
) -> Drawn {
    let (account, across) = (Account::new(history, finding), width as i32);
    let verdict = lines(&account.verdict, Font::TITLE, across);
    // A narrow picture keeps two lines free, so that the bars stay in place when the verdict changes.
    let top = verdict.len().max(if width < 560 { 2 } else { 1 }) as i32 * LINE + 8;
    let left = name_width(history);
    let letters = ((across - left - PADDING) * 10 / Font::CODE.digits(1)).clamp(8, 44) as usize;
    let wanted = by_importance(history, finding, &account);
    // The notes below the lanes depend on the calls that are shown, and may in turn take the room of a lane.
    let mut note_lines = 1;
    let (plan, notes, room) = loop {
        let room = height.map(|height| height as i32 - top - note_lines * LINE);
        let lanes = room.map_or(LANES_MAX, |room| (room / LANE.0).max(1) as usize);
        let mut labeled = wanted.iter().map(|call| (*call, label(history, *call, letters)));
        let plan = Plan::new(history, &mut labeled, across - left - 1, lanes);
        let notes = lines(&notes(history, &account, &plan), Font::LABEL, across - TIME);
        if notes.len() as i32 <= note_lines {
            break (plan, notes, room);
        }
        note_lines = notes.len() as i32;
    };
    let lanes = plan.lanes.max(1) as i32;
    let pitch = room.map_or(LANE.1, |room| lane_height(room, lanes));
    let bottom = height.map_or(top + lanes * pitch + note_lines * LINE, |height| height as i32);
    let mut pen = PixelPen::default();
    let class = if account.culprit.is_some() { "call-verdict violated" } else { "call-verdict" };
    let class = if finding.is_none() || history.calls.is_empty() { "call-hint" } else { class };
    (1..).zip(&verdict).for_each(|(row, line)| pen.text(class, 0, row * LINE - 4, line));
    for (row, line) in (0..).zip(notes.iter().rev()) {
        pen.text("call-note", 0, bottom - 4 - row * LINE, line);
    }
    if !plan.bars.is_empty() {
        time_arrow(&mut pen, across, bottom);
    }
    let dotted: Vec<&Bar> = account.order.iter().filter_map(|call| plan.bar(*call)).collect();
    let parts = lane_shapes(history, &account, (&plan, &dotted), (left, across, pitch));
    pen.add("", left, top, Form::Group { parts });
    let words = describe(history, &account, &plan, &dotted);
    Drawn { shapes: pen.0, frame: Frame { width, height: bottom.unsigned_abs() }, words }
}

/// Draws every call and no text. The picture is wider than `width` if the calls need more room.
pub(crate) fn draw_all(history: &ClientHistory, account: &Account, width: u32) -> Drawn {
    const TOP: i32 = 4;
    let calls = 0..history.calls.len();
    let left = Font::TITLE.widest(calls.clone().map(|call| history.client(call))) / 10 + PADDING;

    let labels = calls.map(|call| label(history, call, 44)).collect();
    let (plan, room) = Plan::of_all(history, labels, width as i32 - left - 2);
    let dotted: Vec<&Bar> = account.order.iter().filter_map(|call| plan.bar(*call)).collect();
    let across = left + room + 2;

    let mut pen = PixelPen::default();
    let parts = lane_shapes(history, account, (&plan, &dotted), (left, across, LANE.1));
    pen.add("", left, TOP, Form::Group { parts });

    let height = (TOP + plan.lanes as i32 * LANE.1).unsigned_abs();
    Drawn {
        shapes: pen.0,
        frame: Frame { width: across.unsigned_abs(), height },
        words: account.verdict.clone(),
    }
}

/// The height of each lane, if all of them together have this much room.
fn lane_height(room: i32, lanes: i32) -> i32 {
    (room / lanes).clamp(LANE.0, if room < STAGE_ROOM { LANE.1 } else { LANE_ON_STAGE })
}

/// The width of the column with the clients' names.
fn name_width(history: &ClientHistory) -> i32 {
    let is_short = history.calls.iter().all(|call| (1..100).contains(&call.client.0));
    let names = history.calls.iter().map(|call| displayed(&call.client.to_string()));
    (Font::TITLE.widest(names) / 10 + 4).max(if is_short { 28 } else { 56 })
}

fn time_arrow(pen: &mut PixelPen, right: i32, bottom: i32) {
    pen.before("call-note", right - 30, bottom - 4, tr!("time"));
    pen.path("call-time", right - 25, bottom - 8, "M0 0h24m-6-4 6 4-6 4");
}

/// Draws a numbered dot on the lower edge of a bar.
fn dot(pen: &mut PixelPen, (x, edge): (i32, i32), number: usize) {
    pen.circle("call-dot", x, edge + 2, 7);
    pen.centred("call-number", x, edge + 5, &number.to_string());
}

/// Breaks a text into lines of at most this many pixels, but not between a call and its result.
fn lines(text: &str, font: Font, width: i32) -> Vec<String> {
    let lines = font.wrap(&text.replace(" → ", "\0→\0"), px(width.max(60)).0);
    lines.iter().map(|line| line.replace('\0', " ")).collect()
}

/// The history of a run up to its present step, with its verdict, as a standalone picture. `style` is a sheet from
/// [`stylesheet`](crate::picture::markup::stylesheet::stylesheet).
pub fn picture(session: &Session, width: u32, style: &str) -> String {
    let mut flow = Flow::still(tr!("Client history"), still::heading(session), width);
    let history = ClientHistory::of(session);
    let drawn = draw(&history, Some(&history.judge()), flow.width.unsigned_abs(), None);
    flow.height += MARGIN;
    flow.picture("", 0, drawn.shapes, drawn.frame.height as i32);
    flow.finish("", &drawn.words, style, STYLE)
}

/// The same as plain text.
pub fn text(session: &Session) -> String {
    let history = ClientHistory::of(session);
    draw(&history, Some(&history.judge()), still::WIDTH, None).words + "\n"
}

impl Account {
    pub fn new(history: &ClientHistory, finding: Option<&Finding>) -> Account {
        let (mut culprit, mut evidence, mut order) = (None, Vec::new(), Vec::new());
        let mut steps = Vec::new();
        let mut lacks_reason = false;
        let checked = (0..history.calls.len()).filter(|call| history.is_checked(*call)).count();
        let verdict = match finding {
            _ if history.calls.is_empty() => {
                tr!("No calls yet. Each read and write will appear here as a bar.").to_string()
            }
            None => tr!("Each bar is a call, from its request to its reply.").to_string(),
            Some(Finding::Undecided) => {
                tr!("Undecided: too many calls overlap to try every order.").to_string()
            }
            Some(Finding::Order(points)) => {
                order = points.iter().map(|point| point.call).collect();
                match (checked, points.len()) {
                    (0, _) => tr!("None of these calls can be checked for linearizability."),
                    (_, 0) => tr!("No read or write has completed yet."),
                    _ if checked < history.calls.len() => {
                        tr!("The checked calls are linearizable: the dots show one valid order.")
                    }
                    _ => tr!("Linearizable: the dots show one valid order."),
                }
                .to_string()
            }
            Some(Finding::Unexplained(at)) => {
                culprit = Some(*at);
                let client = history.client(*at);
                let call = history.numbered(*at, label(history, *at, 32));
                match history.reason(*at) {
                    Some(reason) => {
                        evidence = reason.calls;
                        steps = reason.steps;
                        tr!(
                            "Not linearizable: no order explains {client}'s {call}, because {reason}.",
                            client,
                            call,
                            reason = reason.words
                        )
                    }
                    None => {
                        lacks_reason = true;
                        tr!("Not linearizable: no order explains {client}'s {call}.", client, call)
                    }
                }
            }
        };
        Account { verdict, culprit, evidence, steps, lacks_reason, order }
    }
}

/// The calls that the picture should show if it has the room: the culprit, the evidence and the calls near it, or else the
/// latest calls.
fn by_importance(
    history: &ClientHistory,
    finding: Option<&Finding>,
    account: &Account,
) -> Vec<usize> {
    /// No picture has room for more bars than this.
    const BARS_MAX: usize = 99;
    let last_step = |call: usize| history.end(call).unwrap_or(history.calls[call].invoked);
    let mut steps: Vec<u64> = (0..history.calls.len()).map(last_step).collect();
    if let Some(Finding::Order(points)) = finding {
        // An old write without a reply is as recent as the call that follows it in the order.
        for pair in points.windows(2).filter(|pair| history.end(pair[0].call).is_none()) {
            steps[pair[0].call] = steps[pair[0].call].max(last_step(pair[1].call));
        }
    }
    let now = account.culprit.map_or(u64::MAX, last_step);
    // What came after the culprit cannot explain it, so it only fills the room that is left.
    let rank = |(call, step): (usize, u64)| match history.calls[call].invoked <= now {
        true => (u64::MAX / 2 + step.min(now), call),
        false => (u64::MAX / 2 - step, call),
    };
    let mut ranked: BinaryHeap<(u64, usize)> = steps.into_iter().enumerate().map(rank).collect();
    let others = std::iter::from_fn(|| ranked.pop()).map(|(_, call)| call).take(BARS_MAX);
    account.culprit.iter().chain(&account.evidence).copied().chain(others).collect()
}

/// A call in at most this many letters. The request is shortened before the result is.
fn label(history: &ClientHistory, call: usize, letters: usize) -> String {
    let (request, result) = history.words(call);
    let suffix = match result {
        Some(result) => format!(" → {}", shortened(&result, letters / 2)),
        None if history.end(call).is_none() => format!(" ({})", history.why_open(call)),
        None => String::new(),
    };
    shortened(&request, letters.saturating_sub(suffix.chars().count())) + &suffix
}

/// The small print: what the system allows, what is not checked and what is hidden.
fn notes(history: &ClientHistory, account: &Account, plan: &Plan) -> String {
    let mut notes: Vec<String> =
        account.culprit.and_then(|it| history.excuse(it)).into_iter().collect();
    if let Some(key) = &history.unchecked_key {
        let key = shortened(key, 24);
        notes.push(tr!("{key} is not checked, because something else may also change it.", key));
    } else if plan.bars.iter().any(|bar| !history.is_checked(bar.call)) {
        notes.push(tr!("Gray calls are not checked.").to_string());
    }
    notes.extend(match (history.calls.len() - plan.bars.len(), account.culprit) {
        (0, _) => None,
        (1, _) => Some(tr!("1 call is hidden.").to_string()),
        (count, None) => Some(tr!("{count} earlier calls are hidden.", count)),
        (count, Some(_)) => Some(tr!("{count} other calls are hidden.", count)),
    });
    notes.join(" ")
}

/// The lanes with their names, bars and dots. The origin is the top left corner of the first lane's bars.
fn lane_shapes(
    history: &ClientHistory,
    account: &Account,
    (plan, dotted): (&Plan, &[&Bar]),
    (left, across, pitch): (i32, i32, i32),
) -> Vec<Shape> {
    let (mut pen, dots) = (PixelPen::default(), plan::dots(dotted));
    let top = |bar: &Bar| bar.lane as i32 * pitch;
    for bar in (0..plan.lanes).filter_map(|lane| plan.bars.iter().find(|bar| bar.lane == lane)) {
        pen.line("call-lane", (0, top(bar) + BAR / 2), (across - left, top(bar) + BAR / 2));
        pen.text("call-client", -left, top(bar) + 15, &history.client(bar.call));
    }
    // This line shows that the evidence had ended before the culprit began.
    let culprit = account.culprit.and_then(|call| plan.bar(call));
    if let Some((culprit, witness)) =
        culprit.zip(account.evidence.first().and_then(|it| plan.bar(*it)))
        && history.precedes(witness.call, culprit.call)
    {
        let (high, low) = (top(culprit).min(top(witness)), top(culprit).max(top(witness)));
        pen.line("call-limit", (witness.to + 1, high - 3), (witness.to + 1, low + BAR + 3));
    }
    for bar in &plan.bars {
        let mark = match bar.call {
            call if account.culprit == Some(call) => " culprit",
            call if account.evidence.contains(&call) => " evidence",
            call if !history.is_checked(call) => " unchecked",
            _ => "",
        };
        let (mut parts, y, length) = (PixelPen::default(), top(bar), bar.to - bar.from);
        if history.end(bar.call).is_some() {
            parts.rect("call-bar", (bar.from, y), (length, BAR), 4);
            parts.centred("call-label", bar.from + length / 2, y + 14, &bar.label);
        } else {
            let outline = format!("M{length} 0H4q-4 0-4 4V{}q0 4 4 4H{length}", BAR - 4);
            parts.path("call-bar endless", bar.from, y, &outline);
            parts.text("call-label", bar.from + PADDING / 2, y + 14, &bar.label);
        }
        if let Some(place) = dotted.iter().position(|it| it.call == bar.call) {
            dot(&mut parts, (dots[place], y + BAR), place + 1);
        }
        let (key, class) = (format!("call{}", bar.call), format!("client-call{mark}"));
        pen.0.push(Shape::new(key, class, Point::default(), Form::Group { parts: parts.0 }));
    }
    pen.0
}

/// The verdict, a line for each call that is shown, and the argument for the verdict.
fn describe(history: &ClientHistory, account: &Account, plan: &Plan, dotted: &[&Bar]) -> String {
    let mut lines = vec![account.verdict.clone()];
    for Bar { call: at, .. } in &plan.bars {
        let (client, start) = (history.calls[*at].client, history.calls[*at].invoked);
        let call = label(history, *at, 200);
        let mut line = match history.end(*at) {
            Some(end) => {
                tr!("{client}: {call}, from step {start} to step {end}.", client, call, start, end)
            }
            None => tr!("{client}: {call}, from step {start}.", client, call, start),
        };
        if let Some(place) = dotted.iter().position(|bar| bar.call == *at) {
            line = line + " " + &tr!("Number {number} in the order.", number = place + 1);
        } else if !history.is_checked(*at) {
            line = line + " " + tr!("Not checked.");
        }
        lines.push(line);
    }
    lines.extend_from_slice(&account.steps);
    lines.extend(Some(notes(history, account, plan)).filter(|notes| !notes.is_empty()));
    lines.join("\n")
}

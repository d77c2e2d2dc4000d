//! The labels of broadcasts, and of the messages that a Byzantine node has changed.

use super::{Diagram, arrows};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::Bounds;
use crate::picture::parts::node::shortened;
use crate::picture::parts::target::Target;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::MessageEnd;
use crate::scene::space_time::MessagePath;
use crate::scene::space_time::rounds::{Broadcast, Column};
use quorarium_engine::translation::tr;

/// The most letters of a label.
const LETTERS_MAX: usize = 24;

/// The label of a broadcast.
pub(super) struct Label<'w> {
    message: &'w MessagePath,
    text: String,
    /// True for a reply or a vote.
    is_round: bool,
    /// True for a vote that completes a decision.
    is_solid: bool,
    padding: i32,
}

impl<'w> Label<'w> {
    /// The label of a broadcast in one of the columns that are drawn.
    pub fn of(diagram: &Diagram, all: &[Column], column: &Column, it: &Broadcast<'w>) -> Label<'w> {
        let message = it.first();
        let wording = &message.wording;

        // A command is written once, where its client sends it. A reported value is always written.
        let root = all.iter().find(|it| it.exchange == column.exchange);
        let asked = root.map(|it| it.broadcasts[0].first());
        let asked = asked.filter(|it| diagram.weave.is_client(&it.from));
        let is_repeat = asked.is_some_and(|it| it.wording.value == wording.value)
            && !message.is_reply
            && !wording.name.is_empty();
        let text = if is_repeat { wording.name.clone() } else { wording.in_full() };

        let vote = column.phase.outcome.filter(|it| !it.is_observed && !message.is_reply);
        Label {
            message,
            text: shortened(&text, LETTERS_MAX),
            is_round: message.is_reply || vote.is_some(),
            is_solid: vote.is_some_and(|it| it.word == diagram.weave.decided),
            padding: if diagram.frame.is_narrow() { 80 } else { 180 },
        }
    }

    pub fn sender(&self) -> &'w MessageEnd {
        &self.message.from
    }

    /// The step in which the broadcast was sent.
    pub fn step(&self) -> u64 {
        self.message.sent_in
    }

    pub fn width(&self) -> i32 {
        Font::STRONG.width(&self.text) + self.padding
    }

    /// Shortens the text until the label is at most this wide.
    pub fn fit(&mut self, width: i32) {
        self.text = Font::STRONG.fit(&self.text, width - self.padding);
    }

    /// Draws the label. A click on it goes to the step that sent the broadcast.
    pub fn shape(&self, diagram: &Diagram, key: String, room: Bounds) -> Shape {
        let look = match () {
            () if self.message.wording.is_rejection => " rejecting",
            () if self.is_solid => " solid",
            () => "",
        };
        let step = self.step();
        let hue = arrows::hue(diagram, self.message);
        let class = format!("sending {hue}{look}{}", diagram.fading(step));
        let pill = pill(Target::Step(step).to_string(), class, room, &self.text, self.is_round);

        let sender = match self.sender() {
            MessageEnd::Node(node) => &diagram.weave.names[*node],
            MessageEnd::Client(name) => name,
        };
        let words =
            tr!("{message}, from {sender} in step {step}", message = self.text, sender, step);
        // One step can send several broadcasts, and keys have to differ among neighbors.
        let parts = vec![pill.labelled("button", words)];
        Shape::new(key, "", Point::default(), Form::Group { parts })
    }
}

/// The label of a changed message, which stands on its arrow.
pub(super) fn lie(message: &MessagePath, middle: Point) -> Shape {
    let text = shortened(&message.summary, LETTERS_MAX);
    let room = Bounds::around(middle, Font::STRONG.width(&text) + 100, 180);
    pill(format!("lie{}", message.number), "sending lie".to_string(), room, &text, false)
}

fn pill(key: String, class: String, room: Bounds, text: &str, is_round: bool) -> Shape {
    let width = room.right - room.left;
    let height = room.bottom - room.top;
    let outline = Form::rect(width, height, if is_round { height / 2 } else { 40 });
    let parts = vec![
        Shape::new("back", "back", Point::default(), outline),
        Shape::text("text", "", Point::new(width / 2, height / 2 + 43), Anchor::Middle, text),
    ];
    Shape::new(key, class, Point::new(room.left, room.top), Form::Group { parts })
}

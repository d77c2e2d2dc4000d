//! Pictures: a keyed element for each shape, left alone while its shape stays equal.

use super::memo::{Memo, memo, memo_keyed};
use quorarium_core::picture::markup::svg;
use quorarium_core::picture::{Form, Frame, Shape};
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::{VNode, VTag};

/// A picture: shapes as SVG. One pixel of the picture is one of the page.
#[derive(Clone, PartialEq)]
pub struct Picture {
    /// The shapes, from the lowest to the topmost.
    pub shapes: Rc<Vec<Shape>>,
    /// Its size.
    pub frame: Frame,
    /// Its name for screen readers.
    pub label: String,
    /// `group` if there are buttons in it, otherwise `img`.
    pub role: &'static str,
}

/// Draws a picture that has no buttons in it.
pub fn image(shapes: impl Into<Rc<Vec<Shape>>>, frame: Frame, label: String) -> Html {
    memo(Picture { shapes: shapes.into(), frame, label, role: "img" })
}

impl Memo for Picture {
    fn draw(&self) -> Html {
        let Frame { width, height } = self.frame;
        html! {
            <svg
                width={width.to_string()}
                height={height.to_string()}
                viewBox={format!("0 0 {width} {height}")}
                role={self.role}
                aria-label={self.label.clone()}
            >
                { for self.shapes.iter().map(|shape| memo_keyed(shape.key.clone(), shape.clone())) }
            </svg>
        }
    }
}

impl Memo for Shape {
    fn draw(&self) -> Html {
        element(self).into()
    }
}

fn element(shape: &Shape) -> VTag {
    let mut tag = VTag::new(svg::tag(&shape.form));
    for (name, value) in svg::attributes(shape) {
        tag.add_attribute(name, value);
    }
    // A key is an action, or a target if it has a dash. All others only tell the parts of a group apart.
    if shape.key.starts_with("do ") {
        tag.add_attribute("data-do", shape.key.clone());
    } else if shape.key.contains('-') {
        tag.add_attribute("data-key", shape.key.clone());
    }
    match &shape.form {
        Form::Group { parts } => {
            for part in parts {
                let mut child = element(part);
                child.key = Some(part.key.clone().into());
                tag.add_child(child.into());
            }
        }
        // SVG does not show the space; without it the texts of a group are heard as one word.
        Form::Text { text, .. } => tag.add_child(VNode::from(format!(" {text}"))),
        _ => {}
    }
    tag
}

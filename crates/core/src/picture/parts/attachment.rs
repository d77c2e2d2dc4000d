//! The shapes that belong to a node without being a target themselves, and their keys.

use super::target::Target;
use crate::picture::Shape;
use std::fmt::Display;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::picture) enum Attachment {
    Badge,
    Caption,
    Timer,
}

impl Attachment {
    const ALL: [Attachment; 3] = [Attachment::Badge, Attachment::Caption, Attachment::Timer];

    fn name(self) -> &'static str {
        ["badge", "caption", "timer"][self as usize]
    }

    /// The key of the shape that belongs to the node with this index.
    pub fn key(self, owner: impl Display) -> String {
        format!("{}-{owner}", self.name())
    }
}

impl Shape {
    /// The kind of attachment that the shape is, and the rest of its key.
    fn attachment(&self) -> Option<(Attachment, &str)> {
        let (name, owner) = self.key.split_once('-')?;
        Some((Attachment::ALL.into_iter().find(|it| it.name() == name)?, owner))
    }

    /// The target that the shape shows or belongs to.
    pub fn owner(&self) -> Option<Target> {
        match self.attachment() {
            Some((_, index)) => index.parse().ok().map(Target::Node),
            None => self.key.parse().ok(),
        }
    }

    /// True for the text next to a node, which may contain a countdown.
    pub fn is_caption(&self) -> bool {
        matches!(self.attachment(), Some((Attachment::Caption, _)))
    }
}

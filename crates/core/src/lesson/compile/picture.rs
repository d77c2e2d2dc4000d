//! Compiles the blocks that set up the picture and its surroundings: `picture`, `diagram`, `headline` and `controls`.

use super::super::prose::{Inline, plain};
use super::super::{Block, Control, Picture};
use super::blocks::BlockReader;
use crate::picture::charts::diagram::{DIAGRAMS, Diagram};
use crate::scenario::subject::{CountChoice, Counted};
use crate::scenario::word::did_you_mean;
use quorarium_engine::wording::and_list;
use serde::Deserialize;

/// The number of characters that fit into the headline's band on a phone.
const HEADLINE_MAX: usize = 80;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PictureText {
    #[serde(default)]
    count: String,
    #[serde(default)]
    show: Vec<String>,
    #[serde(default)]
    hide: Vec<String>,
    about: Option<String>,
}

impl BlockReader<'_> {
    pub(super) fn picture(&mut self, text: PictureText, line: u32) -> Block {
        let mut picture = Picture::default();
        let mut errors =
            Vec::from_iter(text.show.iter().filter_map(|words| picture.show(words).err()));
        text.hide.iter().for_each(|word| picture.hide(word));
        errors
            .extend(text.about.and_then(|subject| picture.show(&format!("about {subject}")).err()));
        match CountChoice::parse(&text.count) {
            Ok(count) => picture.count = (!text.count.is_empty()).then_some(count),
            Err(message) => errors.push(message),
        }

        let emphasis = picture.emphasis();
        if *emphasis.tallied() != emphasis.count && emphasis.count.counted != Counted::Auto {
            errors.push(format!(
                "the subject keeps the tally, so the count \"{}\" would not be shown: remove it",
                text.count
            ));
        }
        match self.cluster.as_ref().map(|cluster| cluster.scene()) {
            Some(Some(scene)) => errors.extend(self.misfits(&picture, scene)),
            Some(None) if !text.hide.is_empty() => {
                errors.push("a Multi-Raft picture has no parts to hide: remove `hide`".into())
            }
            Some(None) if picture != (Picture { range: picture.range, ..Picture::default() }) => {
                errors.push(
                    "a Multi-Raft picture can only show a range: write show = [\"range r1\"]"
                        .into(),
                );
            }
            _ => {}
        }

        errors.into_iter().for_each(|message| self.complain(line + 1, message));
        Block::Picture(picture)
    }

    pub(super) fn diagram(&mut self, name: &str, line: u32) -> Block {
        self.reject_on_multi_raft("diagram", line);
        let names = || DIAGRAMS.iter().map(|it| it.name);
        match (Diagram::named(name).map(|it| it.kind.protocols), self.protocol) {
            (None, _) => {
                let (all, meant) =
                    (names().collect::<Vec<_>>().join(", "), did_you_mean(name, names()));
                self.complain(
                    line + 1,
                    format!("a diagram must be one of {all}, not \"{name}\"{meant}"),
                );
            }
            (Some(protocols), Some(protocol)) if !protocols.contains(&protocol) => {
                let fitting = DIAGRAMS.iter().filter(|it| it.protocols.contains(&protocol));
                let advice = match fitting.map(|it| it.name).collect::<Vec<_>>().join(" or ") {
                    fitting if fitting.is_empty() => "remove the block".to_string(),
                    fitting => format!("use {fitting}"),
                };
                let message = format!(
                    "this part runs {protocol}, but the diagram {name} follows only {}: {advice}",
                    and_list(protocols)
                );
                self.complain(line + 1, message);
            }
            _ => {}
        }
        Block::Diagram(name.to_string())
    }

    pub(super) fn headline(&mut self, text: &str, line: u32) -> Block {
        let words = self.text(text.trim(), line + 1);
        // A value is usually much shorter than its expression.
        let length = |part: &Inline| match part {
            Inline::Value(_) => 1,
            part => plain(&vec![part.clone()]).chars().count(),
        };
        if text.trim().lines().count() != 1
            || words.iter().map(length).sum::<usize>() > HEADLINE_MAX
        {
            let message = format!("a headline must be one line of 1 to {HEADLINE_MAX} characters");
            self.complain(line + 1, message);
        }
        Block::Headline(words)
    }

    pub(super) fn controls(&mut self, text: &str, line: u32) -> Block {
        self.reject_on_multi_raft("controls", line);
        let (names, mut controls) = (Control::ALL.map(Control::name), Vec::new());
        for word in text.split([' ', ',', '\n']).filter(|word| !word.is_empty()) {
            match Control::ALL.into_iter().find(|control| control.name() == word) {
                Some(control) => controls.push(control),
                None => {
                    let (all, meant) = (names.join(", "), did_you_mean(word, names));
                    let message = format!("a control must be one of {all}, not \"{word}\"{meant}");
                    self.complain(line + 1, message);
                }
            }
        }
        Block::Controls(controls)
    }

    /// Reports a block that the Multi-Raft page cannot show.
    pub(super) fn reject_on_multi_raft(&mut self, word: &str, line: u32) {
        if self.is_on_multi_raft() {
            self.complain(line, format!("a part on Multi-Raft cannot have a {word} block"));
        }
    }

    pub(super) fn is_on_multi_raft(&self) -> bool {
        self.cluster.as_ref().is_some_and(|cluster| cluster.scene().is_none())
    }
}

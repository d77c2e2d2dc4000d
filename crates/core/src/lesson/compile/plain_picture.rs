//! Compiles what a `picture` block shows and hides in the plain picture.

use super::BlockLines;
use super::blocks::BlockReader;
use crate::lesson::overview::Kind;
use crate::lesson::picture::{NODE, VARIABLE, WITH, WITHOUT};
use crate::lesson::prose::plain;
use crate::lesson::{Block, Detail, Part};
use crate::picture::layouts::plain::variables::Source;
use crate::picture::shown::ShownScene;
use crate::picture::spec::named::log_owner;
use crate::scenario::drawing::{PictureChoice, PictureKind};
use crate::scenario::picture_parts;
use crate::scenario::statement::Statement;
use crate::scenario::word::did_you_mean;
use crate::scene::Scene;
use crate::scene::picture_choice::subject_parts;
use quorarium_engine::sim::history::AnnotationKind;

const VARIABLES_MAX: usize = 2;

/// The first words of the extras that the full picture has too.
const COMMON: [&str; 7] = ["about", "index", "range", "latency", "history", "dots", "space-time"];

impl BlockReader<'_> {
    /// Follows a statement that chooses the picture.
    pub(super) fn note_picture(&mut self, statement: &Statement) {
        self.chosen_picture = match statement {
            Statement::Annotation(AnnotationKind::Picture, text) => {
                PictureChoice::parse(text).ok().map(|choice| choice.kind)
            }
            Statement::Annotation(kind, _) if kind.is_drawing() => {
                self.chosen_picture.or(Some(PictureKind::Plain))
            }
            _ => return,
        };
    }

    /// The extras under which a picture's choices are stored.
    pub(super) fn extras(&mut self, show: Vec<String>, hide: &[String], line: u32) -> Vec<String> {
        if self.is_on_multi_raft() {
            if !hide.is_empty() {
                self.complain(line, "a Multi-Raft picture has no parts to hide: remove `hide`");
            }
            return show;
        }
        if !self.is_plain() && self.chosen_picture.is_none_or(|kind| kind == PictureKind::Full) {
            let is_plain = |word: &String| {
                [WITH, WITHOUT, VARIABLE, NODE].iter().any(|it| word.starts_with(it))
            };
            if !hide.is_empty() || show.iter().any(is_plain) {
                self.complain(line, "only the plain picture can hide or highlight its parts: add `picture plain` to the scenario, or put an overview block above this one");
            }
            return show;
        }
        let Some(scene) = self.cluster.as_ref().and_then(|it| it.scene()) else {
            return Vec::new();
        };

        let ignores_values = self.is_without_settings;
        let shown = show.iter().map(|word| match word.as_str() {
            // An overview without settings may have been written for a release that ignored these two.
            "values" | "timeouts" if ignores_values => Ok(word.clone()),
            word => shown(word, &scene),
        });
        let mut extras = Vec::new();
        for extra in shown.chain(hide.iter().map(|it| hidden(it, &scene))) {
            match extra {
                Ok(extra) => extras.push(extra),
                Err(message) => self.complain(line, message),
            }
        }

        let mut parts = picture_parts::Parts::default();
        for part in show.iter().filter_map(|word| picture_parts::PicturePart::named(word)) {
            part.add_to(&mut parts).unwrap_or_else(|message| self.complain(line, message));
        }
        if extras.iter().filter(|it| it.starts_with(VARIABLE)).count() > VARIABLES_MAX {
            self.complain(line, format!("a picture has room for {VARIABLES_MAX} variables: show the others at another stop"));
        }
        extras
    }

    /// Reports a variable that a stop begins to draw, although its text does not name it.
    pub(super) fn check_variables_are_named(&mut self, blocks: &[Block], lines: &[BlockLines]) {
        let part = Part { title: String::new(), blocks: blocks.to_vec(), hides: Vec::new() };
        let mut named = Vec::new();
        for stop in part.numbered_stops().iter().filter(|it| it.kind != Kind::Summary) {
            let picture =
                blocks[..stop.end].iter().zip(lines).rfind(|it| matches!(it.0, Block::Picture(_)));
            let Some((Block::Picture(picture), line)) = picture else { continue };

            let words: String =
                blocks[stop.block..stop.end].iter().flat_map(Block::texts).map(plain).collect();
            for variable in picture.choices(VARIABLE) {
                let Source::Variable { name, .. } = Source::parse(&variable) else { continue };
                if !words.contains(name) && !named.iter().any(|it| it == name) {
                    self.complain(line.begins, format!("this stop draws {name} without naming it: mention it in the text, or remove it from `show`"));
                }
                named.push(name.to_string());
            }
        }
    }
}

/// The stored name of one of the picture's parts.
fn detail(word: &str) -> Option<&'static str> {
    let word = if word == "timers" { Detail::Waits.name() } else { word };
    let details = Detail::IN_OVERVIEW.iter().map(|detail| detail.name());
    details.chain(picture_parts::PicturePart::words()).find(|name| *name == word)
}

fn shown(word: &str, scene: &Scene) -> Result<String, String> {
    let check_node = |name: &str| match scene.nodes.iter().any(|it| it.name == name) {
        true => Ok(()),
        false => Err(format!("cannot show \"{word}\", because there is no node {name}")),
    };
    if let Some(part) = picture_parts::PicturePart::named(word) {
        let (has_kubernetes, has_members) =
            (scene.kubectl().is_some(), !ShownScene::of(scene.clone()).outlines().is_empty());
        let available = subject_parts(scene.picture, scene.leadership, has_kubernetes, has_members);
        part.check_available(&available)?;
    }
    if let Some(name) = detail(word) {
        return Ok(format!("{WITH}{name}"));
    }
    if let Some(name) = word.strip_prefix(NODE) {
        return check_node(name).map(|()| word.to_string());
    }
    if word.split_whitespace().next().is_some_and(|it| COMMON.contains(&it)) {
        return Ok(word.to_string());
    }

    if let Source::Variable { owner, name } = Source::parse(word) {
        let names = || scene.nodes.iter().flat_map(|it| &it.variables).map(|it| it.name);
        owner.map_or(Ok(()), check_node)?;
        if !names().any(|it| it == name) {
            let meant = did_you_mean(name, names());
            return Err(format!(
                "cannot show \"{word}\": use a part such as terms, a variable such as C.matchIndex, state[KEY], timeouts, index NUMBER or node NAME{meant}"
            ));
        }
    }
    Ok(format!("{VARIABLE}{word}"))
}

fn hidden(word: &str, scene: &Scene) -> Result<String, String> {
    let is_optional_node =
        scene.nodes.iter().any(|it| it.name == word && it.part.is_some_and(|part| !part.sized));
    let is_log = scene.members().any(|node| node.has_log && log_owner(word) == Some(&*node.name));
    if detail(word).is_none() && !is_optional_node && !is_log {
        let others = Vec::from_iter(picture_parts::PicturePart::words()).join(", ");
        return Err(format!(
            "cannot hide \"{word}\": use {others}, a server's log such as B.log, or the name of a proposer or a learner"
        ));
    }
    Ok(format!("{WITHOUT}{}", detail(word).unwrap_or(word)))
}

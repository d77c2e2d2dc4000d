//! Checks that everything that prose refers to exists, and that a bold node name is meant to be fixed.

use super::super::course::lessons;
use super::super::prose::{Inline, LinkTarget, Prose, Text, targets};
use super::blocks::BlockReader;
use crate::scenario::condition::{Condition, Expr};

impl BlockReader<'_> {
    /// Reads a piece of prose that begins on a line.
    pub(crate) fn proof_read(&mut self, prose: &Prose, line: u32) {
        for text in prose.texts() {
            let mut found = Vec::new();
            targets(text, &mut found);
            for target in found {
                match target {
                    LinkTarget::Look(name) | LinkTarget::Rule(name) | LinkTarget::Term(name)
                        if self.in_exercise =>
                    {
                        let at = self.line_of(&format!(":{name}"), line);
                        self.complain(at, "in a part with an exercise, links start with lesson:, write:, find: or https:");
                    }
                    // An exercise can link to the built-in course from any lesson.
                    LinkTarget::Lesson(id)
                        if self.in_exercise && lessons().any(|it| it.id == id) => {}
                    LinkTarget::Rule(id) => {
                        self.rule(id, self.line_of(&format!("rule:{id}"), line))
                    }
                    LinkTarget::Term(name) => {
                        let at = self.line_of(&format!("term:{name}"), line);
                        self.refers.push((at, target.clone()));
                    }
                    LinkTarget::Lesson(id) => {
                        let at = self.line_of(&format!("lesson:{id}"), line);
                        self.refers.push((at, target.clone()));
                    }
                    LinkTarget::Write(name) => {
                        let at = self.line_of(&format!("write:{name}"), line);
                        self.refers.push((at, target.clone()));
                    }
                    LinkTarget::Find(name) if !crate::tools::find_bug::is_known(name) => {
                        let at = self.line_of(&format!("find:{name}"), line);
                        self.complain(at, "a find: link must name a safety rule, such as find:raft.refuse-log, or be find:adversary");
                    }
                    LinkTarget::Look(name) if name.is_empty() => {
                        let at = self.line_of("(look:)", line);
                        self.complain(
                            at,
                            "a look: link must name the object to highlight, such as look:A",
                        );
                    }
                    LinkTarget::Look(_) | LinkTarget::Web(_) | LinkTarget::Find(_) => {}
                }
            }
            self.typed(text, line);
        }
    }

    fn typed(&mut self, text: &Text, line: u32) {
        for part in text {
            match part {
                Inline::Words(_) => {}
                Inline::Value(asked) => match asked.parse::<Expr>() {
                    // Any other mistake in a value shows when the lesson is played.
                    Ok(count @ Expr::Count(_)) => {
                        self.check_condition(Condition::Truth(count), self.line_of(asked, line))
                    }
                    Ok(_) => {}
                    Err(fault) => {
                        let at = self.line_of(asked, line);
                        self.complain(at, format!("{{{asked}}}: {}", fault.message));
                    }
                },
                Inline::Strong(inside) => {
                    if let [Inline::Words(name)] = &inside[..]
                        && self.names.contains(name)
                        && !self.constants.contains(name)
                    {
                        let at = self.line_of(&format!("**{name}**"), line);
                        self.complain(at, format!(
                            "**{name}** is a node's name: use a value such as {{leader}}, or list \"{name}\" in the front matter's constants"
                        ));
                    }
                    self.typed(inside, line);
                }
                Inline::Emphasis(inside) | Inline::Code(inside) | Inline::Link(inside, _) => {
                    self.typed(inside, line);
                }
            }
        }
    }

    /// The line of something typed, in a paragraph or a value that begins at a line.
    fn line_of(&self, typed: &str, begins: u32) -> u32 {
        let lines = (begins..).zip(self.lines.iter().skip(begins.saturating_sub(1) as usize));
        let mut near = lines.take_while(|(_, line)| !line.starts_with("```"));
        near.find(|(_, line)| line.contains(typed)).map_or(begins, |(at, _)| at)
    }
}

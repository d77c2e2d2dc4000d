//! Warns about a rule that a scenario turns off, if its settings never use that rule.

use super::warning;
use crate::scenario::diagnostic::Diagnostic;
use crate::session::Session;
use crate::session::lint::dormant_rules::DormantRule;
use quorarium_engine::protocol::rule::Rule;

/// The rules that have been off so far.
#[derive(Default)]
pub(super) struct Dormant {
    /// Each rule, with the settings that it has lacked ever since it was turned off.
    rules: Vec<DormantRule>,
}

impl Dormant {
    /// Follows the run after one of its statements.
    pub fn observe(&mut self, session: &Session) {
        let world = session.world();
        for &rule in world.rules_off() {
            let mut needs = DormantRule::of(rule, world).map(|it| it.needs).unwrap_or_default();
            let cited = &session.context.cited;
            needs.retain(|need| {
                need.setting.is_some() && cited.iter().all(|it| !need.or_cited.contains(&it.id))
            });

            match self.rules.iter_mut().find(|it| it.rule == rule) {
                Some(known) => known.needs.retain(|need| needs.contains(need)),
                None => self.rules.push(DormantRule { rule, needs }),
            }
        }
    }

    /// The warnings about a text that has run. After a violation, no rule looks harmless.
    pub fn warnings(mut self, text: &str, session: &Session) -> Vec<Diagnostic> {
        self.observe(session);
        if !session.world().breaches().is_empty() {
            return Vec::new();
        }

        let about = |dormant: &DormantRule| {
            let message = format!(
                "turning off {} has no effect here, because the rule matters only {}. {}",
                dormant.rule.id,
                dormant.when(),
                dormant.advice()?
            );
            Some(warning(message).on_line(line_of(dormant.rule, text)?))
        };
        self.rules.iter().filter_map(about).collect()
    }
}

/// The number of the first line that turns a rule off.
fn line_of(rule: &Rule, text: &str) -> Option<u32> {
    let names_rule = |line: &str| match Vec::from_iter(line.split_whitespace())[..] {
        ["rule", "off", name, ..] => rule.is_named(name),
        _ => false,
    };
    (1..).zip(text.lines()).find(|(_, line)| names_rule(line)).map(|(number, _)| number)
}

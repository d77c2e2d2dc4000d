//! Finds the rules that are off, but that the current settings never use. A run without such a rule
//! looks harmless, although it says nothing about the rule.

use crate::catalog::about;
use quorarium_engine::model_checker::has_slow_disks;
use quorarium_engine::protocol::about::Need;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::and_list;

/// A rule that is off, and what a run still needs before that makes a difference.
#[derive(Clone, Debug, PartialEq)]
pub struct DormantRule {
    pub rule: &'static Rule,
    pub needs: Vec<Need>,
}

impl DormantRule {
    /// The dormant rules of a world. A need for an action always counts as open.
    pub fn all(world: &World) -> Vec<DormantRule> {
        world.rules_off().iter().filter_map(|rule| DormantRule::of(rule, world)).collect()
    }

    /// What a rule still needs in a world, if anything.
    pub fn of(rule: &'static Rule, world: &World) -> Option<DormantRule> {
        let mut needs = about::rule(rule.id)?.needs.to_vec();
        needs.retain(|need| !is_met(need, world));
        (!needs.is_empty()).then_some(DormantRule { rule, needs })
    }

    /// The clause that says when the rule matters, such as "if an fsync takes time".
    pub fn when(&self) -> String {
        and_list(self.needs.iter().map(|need| lookup(need.when)))
    }

    /// The same as a sentence that names the rule by its title.
    pub fn sentence(&self) -> String {
        let title = about::rule(self.rule.id).map_or(self.rule.id, |row| lookup(row.title));
        tr!("The rule “{title}” is off, but it matters only {when}.", title, when = self.when())
    }

    /// The `set` statements that meet the needs.
    pub fn statements(&self) -> Vec<String> {
        let settings = self.needs.iter().filter_map(|need| need.setting);
        settings.map(|(option, value)| format!("set {option} {value}")).collect()
    }

    /// The advice for a scenario, if a setting helps.
    pub fn advice(&self) -> Option<String> {
        let lines: Vec<String> = self.statements().iter().map(|it| format!("`{it}`")).collect();
        (!lines.is_empty()).then(|| format!("Add {}", and_list(lines)))
    }
}

fn is_met(need: &Need, world: &World) -> bool {
    // A single node can have a slow disk of its own.
    if *need == Need::SLOW_DISK {
        return has_slow_disks(world);
    }

    let Some((wanted, value)) = need.setting else { return false };
    let mut options = world.settings().iter();
    // A service that lacks the option has already chosen for itself.
    let has_option = world.settings().iter().any(|(it, _)| it.name == wanted);
    !has_option
        || options.any(|(option, current)| {
            let current = current.to_string();
            (option.name == wanted && current == value)
                || (need.or_changed.contains(&option.name) && current != option.default)
        })
}

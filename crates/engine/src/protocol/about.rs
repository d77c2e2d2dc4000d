//! What pages and searches need to know about a protocol before its code has been downloaded.
//!
//! These texts are not fields of the rules, options and invariants that they describe, because a
//! page that read them there would download the protocol's code as well.

use crate::translation::msg;

/// A protocol's titles, keywords and search setups. `..About::NOTHING` fills in the rest.
///
/// A protocol need not repeat the rows of another one whose rules, options or invariants it shares.
#[derive(Clone, Copy, Debug)]
pub struct About {
    /// Further English phrases by which Search finds its lab, separated by commas.
    pub keywords: &'static str,
    /// The rules that can be turned off, the most instructive first. A rule without a row is shown
    /// by its id, and searched on three nodes with the default options.
    pub rules: &'static [RuleRow],
    /// The part of a rule's id before the dot, and the heading that sets such safety rules apart
    /// from those of another protocol in Settings.
    pub rule_headings: &'static [(&'static str, &'static str)],
    /// The name and the title of each invariant that no paper names. A name has the same title in
    /// every protocol.
    pub invariant_titles: &'static [(&'static str, &'static str)],
    /// The name of each invariant that a safety rule protects, and its violation in plain words.
    pub violations: &'static [(&'static str, &'static str)],
    /// Like `violations`, for an invariant whose name means something else in other protocols.
    pub own_violations: &'static [(&'static str, &'static str)],
    /// Each option's name in scenarios, its name in Settings, and its topic there.
    pub options: &'static [(&'static str, &'static str, OptionTopic)],
    /// Each abbreviation or repository that its rules cite, with the name that a student knows.
    pub sources: &'static [(&'static str, &'static str)],
    /// The other words that people type for it and for its parts.
    pub words: Words,
}

impl About {
    /// The description of a protocol that declares nothing.
    pub const NOTHING: About = About {
        keywords: "",
        rules: &[],
        rule_headings: &[],
        invariant_titles: &[],
        violations: &[],
        own_violations: &[],
        options: &[],
        sources: &[],
        words: Words::NONE,
    };
}

/// The words that scenarios accept besides the standard ones. `..Words::NONE` fills in the rest.
///
/// In the names of protocols and messages, case, hyphens and underscores do not matter, so
/// `multipaxos` and `PRE-PREPARE` need no row.
#[derive(Clone, Copy, Debug)]
pub struct Words {
    /// Other names for the protocol.
    pub aliases: &'static [&'static str],
    /// The protocols whose words for nodes, messages and options it accepts too.
    pub built_on: &'static [&'static str],
    /// Other words for the current leader.
    pub leader: &'static [&'static str],
    /// The member roles whose names stand for a node, if only one node has that role.
    pub members: &'static [&'static str],
    /// Other names for messages, each with the standard one.
    pub messages: &'static [(&'static str, &'static str)],
    /// Other names for options, each with the standard one.
    pub options: &'static [(&'static str, &'static str)],
    /// The number k for which kf + 1 nodes tolerate f faults, if the protocol has one.
    pub nodes_per_fault: Option<u8>,
    /// Words that people try as statements, each with a clause that says what to write instead.
    pub hints: &'static [(&'static str, &'static str)],
}

impl Words {
    /// The words of a protocol that accepts only the standard ones.
    pub const NONE: Words = Words {
        aliases: &[],
        built_on: &[],
        leader: &[],
        members: &[],
        messages: &[],
        options: &[],
        nodes_per_fault: None,
        hints: &[],
    };

    /// The same for a protocol that needs a majority, and so 2f + 1 nodes.
    pub const MAJORITY: Words = Words { nodes_per_fault: Some(2), ..Words::NONE };
}

/// The group in which Settings lists an option.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OptionTopic {
    /// The delivery of messages.
    Network,
    /// Timeouts and intervals.
    Timers,
    /// Disks and snapshots.
    Disk,
    /// Clients and their load.
    Clients,
    /// Leader election.
    Election,
    /// Log replication.
    Replication,
    /// Anything else.
    Other,
}

/// The title of a rule that can be turned off, and the setup in which a search finds a violation.
#[derive(Clone, Copy, Debug)]
pub struct RuleRow {
    /// The rule's id.
    pub rule: &'static str,
    /// The rule in a few English words.
    pub title: &'static str,
    /// The heading of the topic that begins with this rule.
    pub topic: Option<&'static str>,
    /// True if Find a bug offers the rule. The fields below matter only then.
    pub is_searched: bool,
    /// The position of the right guess, from 0. Links name a guess by its position, so this must
    /// not change.
    pub position: usize,
    /// The options that every run has.
    pub options: &'static [(&'static str, &'static str)],
    /// The size of the cluster.
    pub nodes: u8,
    /// True if an operator changes the membership, transfers leadership and takes snapshots.
    pub has_operator: bool,
    /// True if the search looks for the worst case, in which an acknowledged write is lost.
    pub loses_a_write: bool,
    /// What a run needs besides the default settings and faults before the rule makes a difference.
    pub needs: &'static [Need],
}

/// A setting or an action without which it makes no difference that a rule is off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Need {
    /// The end of the sentence "This rule matters only …", marked with `msg!`.
    pub when: &'static str,
    /// The option and the value to offer, unless it takes an action instead.
    pub setting: Option<(&'static str, &'static str)>,
    /// The options of which any value but the default is enough.
    pub or_changed: &'static [&'static str],
    /// The rules that show that a run has met the need without a setting.
    pub or_cited: &'static [&'static str],
}

impl Need {
    /// The need of a rule that is about an fsync in progress.
    pub const SLOW_DISK: Need = Need::setting(msg!("if an fsync takes time"), "disk", "10ms");

    /// The need of a rule that is about a leader's own fsync.
    pub(crate) const PARALLEL_DISK: Need =
        Need::setting(msg!("if the leader replicates during its own fsync"), "parallel-disk", "on");

    /// A need that an option meets with this value.
    pub const fn setting(when: &'static str, option: &'static str, value: &'static str) -> Need {
        Need { setting: Some((option, value)), ..Need::action(when) }
    }

    /// A need that no option meets.
    pub const fn action(when: &'static str) -> Need {
        Need { when, setting: None, or_changed: &[], or_cited: &[] }
    }

    /// Sets [`Need::or_changed`].
    pub const fn or_changed(self, or_changed: &'static [&'static str]) -> Need {
        Need { or_changed, ..self }
    }

    /// Sets [`Need::or_cited`].
    pub const fn or_cited(self, or_cited: &'static [&'static str]) -> Need {
        Need { or_cited, ..self }
    }
}

/// The row of a rule that Find a bug offers, with the position of the right guess.
pub const fn safety_rule(rule: &'static str, title: &'static str, position: usize) -> RuleRow {
    RuleRow { is_searched: true, position, ..other_rule(rule, title) }
}

/// The row of any other rule that can be turned off.
pub const fn other_rule(rule: &'static str, title: &'static str) -> RuleRow {
    RuleRow {
        rule,
        title,
        topic: None,
        is_searched: false,
        position: 0,
        options: &[],
        nodes: 3,
        has_operator: false,
        loses_a_write: false,
        needs: &[],
    }
}

impl RuleRow {
    /// Begins a topic, which lasts until the next one begins.
    pub const fn begins(self, heading: &'static str) -> RuleRow {
        RuleRow { topic: Some(heading), ..self }
    }

    /// Sets options in every run of the search.
    pub const fn set(self, options: &'static [(&'static str, &'static str)]) -> RuleRow {
        RuleRow { options, ..self }
    }

    /// Says what a run needs before the rule makes a difference.
    pub const fn needs(self, needs: &'static [Need]) -> RuleRow {
        RuleRow { needs, ..self }
    }

    /// Searches a cluster of this size.
    pub const fn nodes(self, nodes: u8) -> RuleRow {
        RuleRow { nodes, ..self }
    }

    /// Adds an operator to the search.
    pub const fn operator(self) -> RuleRow {
        RuleRow { has_operator: true, ..self }
    }

    /// Searches for the loss of an acknowledged write.
    pub const fn loses_a_write(self) -> RuleRow {
        RuleRow { loses_a_write: true, ..self }
    }
}

/// Takes one field from each `(name, About)` of a constant list, and returns a `&[(name, field)]`.
///
/// The compiler does the copying, so a page that reads one field does not download the others.
#[macro_export]
macro_rules! about_column {
    ($abouts:expr, $field:ident) => {
        const {
            &{
                let nothing = ("", $crate::protocol::about::About::NOTHING.$field);
                let mut column = [nothing; $abouts.len()];
                let mut index = 0;
                while index < column.len() {
                    column[index] = ($abouts[index].0, $abouts[index].1.$field);
                    index += 1;
                }
                column
            }
        }
    };
}
pub use about_column;

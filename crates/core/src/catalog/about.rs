//! Gathers what the protocols and services say about themselves, without downloading their code.
//!
//! Each field of [`About`] has its own lookup, so that a page downloads only the fields that it
//! reads.

use super::SERVICE_ABOUTS;
use crate::catalog::own_node;
use quorarium_engine::protocol::about::{About, OptionTopic, RuleRow, Words, about_column};
use quorarium_engine::protocols::ABOUTS;
use quorarium_engine::{multi_raft, sim};

/// The descriptions that belong to no entry of the catalog.
const OTHERS: &[(&str, About)] = &[
    ("multi-raft", multi_raft::about::ABOUT),
    (own_node::ANY, own_node::about::ABOUT),
    (own_node::RAFT, own_node::about::ABOUT_RAFT),
    ("the simulator", sim::about::ABOUT),
];

/// One field of every description, each with the name of the protocol or service that declares it.
pub struct Column<T: 'static>([&'static [(&'static str, T)]; 3]);

impl<T: Copy> Column<T> {
    /// The values in the order of the catalog.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, T)> + use<T> {
        self.0.into_iter().flatten().copied()
    }

    /// The value that this protocol or service declares.
    pub fn of(&self, protocol: &str) -> Option<T> {
        self.iter().find(|(owner, _)| *owner == protocol).map(|(_, value)| value)
    }
}

impl<Row> Column<&'static [Row]> {
    /// The rows of all tables.
    pub fn rows(&self) -> impl Iterator<Item = &'static Row> + use<Row> {
        self.iter().flat_map(|(_, rows)| rows)
    }

    /// The rows of all tables, after those of this protocol. Two protocols may use the same name,
    /// and a protocol may be built on another one.
    pub fn rows_for(&self, protocol: &str) -> impl Iterator<Item = &'static Row> + use<Row> {
        self.of(protocol).unwrap_or_default().iter().chain(self.rows())
    }
}

macro_rules! lookups {
    ($($field:ident: $type:ty;)*) => {$(
        #[doc = concat!("See [`About::", stringify!($field), "`].")]
        #[inline(never)]
        pub fn $field() -> Column<$type> {
            Column([
                about_column!(ABOUTS, $field),
                about_column!(SERVICE_ABOUTS, $field),
                about_column!(OTHERS, $field),
            ])
        }
    )*};
}

type Pairs = &'static [(&'static str, &'static str)];

lookups! {
    keywords: &'static str;
    rules: &'static [RuleRow];
    rule_headings: Pairs;
    violations: Pairs;
    own_violations: Pairs;
    options: &'static [(&'static str, &'static str, OptionTopic)];
    sources: Pairs;
    words: Words;
}

/// The row of the rule with this id.
pub fn rule(id: &str) -> Option<&'static RuleRow> {
    rules().rows().find(|row| row.rule == id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::loaded;
    use quorarium_engine::protocol::rule::Switch;

    #[test]
    fn every_rule_that_can_be_turned_off_has_one_row_of_its_kind() {
        let all: Vec<_> = loaded().flat_map(|it| it.profile().rules).collect();
        for rule in all.iter().filter(|it| it.can_be_off()) {
            let rows = rules().rows().filter(|row| row.rule == rule.id);
            let kinds: Vec<bool> = rows.map(|row| row.is_searched).collect();
            assert_eq!(kinds, [matches!(rule.switch, Switch::Safety { .. })], "{}", rule.id);
        }

        for row in rules().rows() {
            let mut known = all.iter().copied().chain(multi_raft::rules::RULES);
            assert!(known.any(|it| it.id == row.rule && it.can_be_off()), "{}", row.rule);
        }
    }

    #[test]
    fn a_protocol_finds_its_own_row_before_another_with_the_same_name() {
        let column: Column<Pairs> =
            Column([&[("a", &[("x", "of a")])], &[("b", &[("x", "of b")])], &[]]);
        assert_eq!(column.rows_for("b").next(), Some(&("x", "of b")));
        assert_eq!(column.rows_for("c").next(), Some(&("x", "of a")));
    }
}

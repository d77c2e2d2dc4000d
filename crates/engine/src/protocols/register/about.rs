//! What the other pages and the searches say about the register.

use crate::protocol::about::{About, RuleRow, Words, safety_rule};

pub(super) const ABOUT: About = About {
    rules: RULES,
    invariant_titles: &[("Newest Write Kept", "Last Write Wins")],
    violations: &[("Newest Write Kept", "An older write overwrites a newer one")],
    sources: &[("Thomas 1979", "Thomas's 1979 paper on replicated databases")],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words { aliases: &["lww", "last-write-wins"], ..Words::NONE };

const RULES: &[RuleRow] =
    &[safety_rule("register.newest-wins", "Keep the write with the later timestamp", 1)];

//! What a caller writes, but `freeze-api` cannot generate: the arguments of macros, and whatever
//! rustdoc hides in part. Add to this file at a release, and never change what it has.

use quorarium::api::Warning;
use quorarium::protocol::Protocol;
use quorarium::protocol::fact::facts;
use quorarium::protocol::inspect::{BallotCell, LogCell, MembersView, NodeView};
use quorarium::protocol::outbox::Outbox;
use quorarium::protocol::rule::{Switch, rules, safety};

use crate::any_value;

rules! {
    "outside";

    SHORTEST = "shortest", "§1", Switch::Fixed, "A sentence.", [];
    ASIDE = "aside", "§2", Switch::Fixed, "A sentence.", ["a line"], also "{me} waits.";
    LONGEST = "longest", "§3", safety(&["a_mutant"], "An Invariant"), "A sentence.",
        ["a line", "another line",], line 1,
        what "{me} steps down.",
        why "{me} has heard from {voters}.",
        counts voters through SHORTEST: "a decision",
        ends leadership;
}

fn cite<P: Protocol>(out: &mut Outbox<P>, term: u64) {
    out.cite(RULES[0], facts![]);
    out.cite(&LONGEST, facts![term, next = term + 1]);
}

fn node_view() -> NodeView {
    NodeView { log: any_value(), ..NodeView::new(any_value(), any_value(), "T") }
}

/// In e84b297b, these three have no constructor, so a protocol has to list their hidden fields.
fn literals() {
    LogCell {
        index: any_value(),
        epoch: any_value(),
        number: any_value(),
        label: any_value(),
        committed: any_value(),
        kind: any_value(),
        origin: any_value(),
    };
    BallotCell { acceptor: 0, promise: None, accept: None, is_counted: false };
    MembersView {
        groups: any_value(),
        learners: any_value(),
        what: any_value(),
        says: any_value(),
        entry: any_value(),
        has_joint_groups: any_value(),
    };
}

/// `api` re-exports this struct from a hidden module.
fn warning(it: Warning) -> (u32, String) {
    (it.line, it.message)
}

// An array's length is part of its type. These arrays are hidden now, so `freeze-api` no longer sees them.
const _: [(crate::Controls, &str); 3] = crate::Controls::ALL;
const _: [(crate::Tool, &str); 11] = crate::Tool::ALL;
const _: [(crate::options_Panel, &str); 4] = crate::options_Panel::ALL;
const _: [(crate::options_Theme, &str); 3] = crate::options_Theme::ALL;
const _: [(u32, u32); 9] = crate::font_size::SIZES;
const _: [crate::Size; 4] = crate::spec::SIZES;
const _: [crate::Speed; 6] = crate::Speed::ALL;

//! What the other pages and the searches say about etcd and Kubernetes.

use quorarium_engine::protocol::about::{
    About, Need, OptionTopic, RuleRow, Words, other_rule, safety_rule,
};
use quorarium_engine::translation::msg;

pub(super) const ABOUT: About = About {
    rules: RULES,
    rule_headings: &[("etcd", "etcd"), ("kubernetes", "Kubernetes")],
    violations: &[
        ("Same Machine", "Two members end up with different keys"),
        ("Key Fields", "A key loses its create revision"),
        ("Leases and Keys Agree", "A lease still lists a detached key"),
        ("Watch Complete", "A watch receives an incorrect history"),
        ("Lease Kept", "A lease expires too early"),
        ("Fresh Reads", "A read returns stale data"),
        ("Acknowledged Is Committed", "A write is acknowledged before it is committed"),
        ("No Lost Update", "One update silently overwrites another"),
        ("Bound Once", "A pod is bound to two nodes"),
        ("Caches Are a Past", "A cache holds a state that never existed"),
    ],
    own_violations: &[("Linearizability", "A client gets a non-linearizable result")],
    options: &[
        ("request-timeout", msg!("Request timeout"), OptionTopic::Clients),
        ("strict-reconfig-check", msg!("Strict reconfiguration check"), OptionTopic::Other),
    ],
    sources: &[("client-go", "Kubernetes client library"), ("apiserver", "Kubernetes API server")],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words { built_on: &["raft"], ..Words::MAJORITY };

const KUBERNETES: Need = Need::action(msg!("in a Kubernetes cluster"));

const RULES: &[RuleRow] = &[
    safety_rule("etcd.compare-when-applied", "Evaluate comparisons when the entry is applied", 0),
    safety_rule("etcd.confirm-reads", "Confirm leadership before serving a read", 1),
    safety_rule("etcd.one-revision", "Create only one revision per command", 1),
    safety_rule("etcd.keep-create", "A put preserves the create revision", 1),
    safety_rule("etcd.leave-lease", "A put without a lease detaches the old lease", 2)
        .needs(&[Need::action(msg!("if a client writes a key that has a lease"))]),
    safety_rule("etcd.refuse-compacted", "Cancel a watch that needs compacted history", 1),
    safety_rule("etcd.expire-through-log", "Expire leases through the log", 2),
    safety_rule("etcd.extend-leases", "A new leader extends all leases", 1),
    safety_rule("kubernetes.answer-after-commit", "Reply only after etcd commits the write", 2)
        .needs(&[KUBERNETES]),
    safety_rule("kubernetes.compare-version", "Check the resourceVersion on a write", 0)
        .needs(&[KUBERNETES]),
    safety_rule("kubernetes.bind-once", "Bind a pod only once", 0).needs(&[KUBERNETES]),
    safety_rule("kubernetes.resume-from-last", "Resume a watch from the last revision seen", 0)
        .needs(&[KUBERNETES]),
    other_rule("kubernetes.expect-own-creates", msg!("Count pods that are still being created"))
        .needs(&[KUBERNETES]),
    other_rule("kubernetes.judge-by-own-clock", msg!("Time a Lease with the local clock"))
        .needs(&[KUBERNETES]),
    other_rule("kubernetes.stop-unless-renewed", msg!("Stop leading if the Lease is not renewed"))
        .needs(&[KUBERNETES]),
];

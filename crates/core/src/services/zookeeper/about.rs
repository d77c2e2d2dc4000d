//! What the other pages and the searches say about ZooKeeper and its recipes. The lock recipe of
//! etcd shares some of these rules and options.

use quorarium_engine::protocol::about::{
    About, Need, OptionTopic, RuleRow, Words, other_rule, safety_rule,
};
use quorarium_engine::translation::msg;

pub(super) const ABOUT: About = About {
    keywords: "Locks, fencing, service discovery",
    rules: RULES,
    rule_headings: &[("zookeeper", "ZooKeeper"), ("recipe", msg!("Recipes"))],
    violations: &[
        ("Same Tree", "Two servers end up with different trees"),
        ("Versions", "The same version is assigned twice"),
        ("Event Before Data", "A client sees a change before its watch event"),
        ("Session Kept", "A session expires too early"),
        ("No Forgotten Waiter", "A client waits forever for a lock"),
        ("One Holder", "Two clients hold the same lock"),
        ("Tokens Rise", "A former lock holder can still write"),
    ],
    options: &[
        ("tick", msg!("Tick length"), OptionTopic::Timers),
        ("session-timeout", msg!("Session timeout"), OptionTopic::Clients),
        ("renew-session", msg!("New session after expiry"), OptionTopic::Clients),
        ("work", msg!("Work before each write"), OptionTopic::Clients),
        ("fencing", msg!("Fencing"), OptionTopic::Clients),
    ],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words { aliases: &["zk"], built_on: &["zab"], ..Words::MAJORITY };

const RECIPE: Need = Need::action(msg!("if a client runs the recipe that uses it"));
const FENCING: Need = Need::setting(msg!("with fencing"), "fencing", "on");

const RULES: &[RuleRow] = &[
    safety_rule("zookeeper.prepare-on-proposed", "Check writes against pending proposals too", 1),
    safety_rule(
        "zookeeper.read-behind-own-writes",
        "A read waits for its client's earlier writes",
        0,
    ),
    safety_rule("zookeeper.event-before-data", "Send the watch event before the new data", 0),
    safety_rule("zookeeper.rewatch-from-last", "Restore watches after reconnecting", 2),
    safety_rule("zookeeper.close-through-log", "Expire sessions through the log", 1),
    safety_rule("zookeeper.extend-sessions", "A new leader extends all sessions", 0),
    safety_rule("zookeeper.refuse-behind", "Reject a client that has seen a later zxid", 1)
        .set(&[("sync-limit", "3s")]),
    safety_rule("recipe.look-before-taking", "Check the queue again before taking the lock", 0)
        .needs(&[RECIPE]),
    safety_rule("recipe.stop-when-disconnected", "Stop using the lock when disconnected", 1)
        .needs(&[RECIPE]),
    safety_rule("recipe.fence", "Reject stale fencing tokens", 1)
        .set(&[("fencing", "on"), ("work", "2s")])
        .needs(&[FENCING, RECIPE]),
    safety_rule("recipe.find-own-node", "Look for your own znode before creating another", 2)
        .needs(&[RECIPE]),
    safety_rule("recipe.ask-again", "Do not wait for a znode that is already deleted", 2)
        .needs(&[RECIPE]),
    safety_rule("recipe.earlier-writers", "A reader waits only for earlier writers", 0)
        .needs(&[RECIPE]),
    other_rule("recipe.watch-next-lower", msg!("Watch only the previous client in the queue"))
        .needs(&[RECIPE]),
    other_rule("recipe.check-epoch", msg!("Check the controller epoch on every write"))
        .needs(&[RECIPE]),
    other_rule("recipe.register-again", msg!("Register again after the session expires"))
        .needs(&[RECIPE]),
    other_rule("recipe.watch-again", msg!("Set the watch again after it fires")).needs(&[RECIPE]),
    other_rule("recipe.pass-when-gone", msg!("Pass a barrier only once it is gone"))
        .needs(&[RECIPE]),
    other_rule("recipe.take-by-deleting", msg!("Take an item only by deleting it"))
        .needs(&[RECIPE]),
];

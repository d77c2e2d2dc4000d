//! The faults of the engine: the history before each, its statement, and its effect on the page.

/// A fault. In its texts names in braces stand for values of the moment when it happens: see [`FaultContext::fill`].
pub struct Fault {
    pub on: On,
    /// The actions before it.
    pub before: &'static [&'static str],
    /// The action of its button.
    pub action: &'static str,
    pub letter: Option<&'static str>,
    /// A condition that holds after it and did not before.
    pub shows: &'static str,
    pub says: &'static str,
}

/// The target of a fault.
#[derive(Clone, Copy, PartialEq)]
pub enum On {
    /// The node that the lab names for it.
    Node,
    /// The first node of this role.
    Role(&'static str),
    /// The first message that nothing covers and that has its capsule for itself.
    Message,
    /// The link that the lab names.
    Link,
}

/// The values of the names in a fault.
#[derive(Default)]
pub struct FaultContext {
    /// The node: its place and its name.
    pub place: usize,
    pub name: String,
    /// The number of the message, and its ends: `from A to B`.
    pub message: String,
    pub way: String,
    /// The key of the link and the names of its ends.
    pub link: (&'static str, [&'static str; 2]),
    /// The first request in the lab, and the words of the event in which a node wants to lead.
    pub ask: &'static str,
    pub stands: &'static str,
}

impl FaultContext {
    /// A text with the names filled in.
    pub fn fill(&self, text: &str) -> String {
        let (link, [from, to]) = self.link;
        text.replace("{stands}", self.stands)
            .replace("{node}", "document.querySelector('.stage [data-key=node-{f}]')")
            .replace("{cuts}", "document.querySelectorAll('.stage .hand').length")
            .replace("{wall}", "document.querySelector('.stage .barrier')")
            .replace("{message}", "document.querySelector('.stage [data-key=message-{m}]')")
            .replace("{link}", "document.querySelector('.stage [data-key={l}]')")
            .replace("{l}", link)
            .replace("{from}", from)
            .replace("{to}", to)
            .replace("{f}", &self.place.to_string())
            .replace("{F}", &self.name)
            .replace("{m}", &self.message)
            .replace("{way}", &self.way)
            .replace("{ask}", self.ask)
    }
}

/// The faults of every node.
pub const OF_NODES: &[Fault] = &[
    Fault {
        on: On::Node,
        before: &[],
        action: "do crash {F}",
        letter: Some("k"),
        shows: "{node}.classList.contains('down')",
        says: "{F} crashes",
    },
    Fault {
        on: On::Node,
        before: &["do crash {F}"],
        action: "do restart {F}",
        letter: Some("k"),
        shows: "!{node}.classList.contains('down')",
        says: "{F} restarts from its disk",
    },
    Fault {
        on: On::Node,
        before: &[],
        action: "do isolate {F}",
        letter: Some("i"),
        // No wall runs between two roles, so an acceptor also shows its cut links.
        shows: "{wall} && ({cuts} > 0) === {node}.ariaLabel.includes('acceptor')",
        says: " can no longer reach ",
    },
    Fault {
        on: On::Node,
        before: &["do isolate {F}"],
        action: "do heal {F}-*",
        letter: Some("i"),
        shows: "{cuts} === 0 && !{wall}",
        says: " again.",
    },
    Fault {
        on: On::Node,
        before: &[],
        action: "do pause {F}",
        letter: None,
        shows: "{node}.classList.contains('paused')",
        says: "{F} pauses",
    },
    Fault {
        on: On::Node,
        before: &["do pause {F}"],
        action: "do resume {F}",
        letter: None,
        shows: "!{node}.classList.contains('paused')",
        says: "{F} resumes",
    },
];

pub const OF_MESSAGES: &[Fault] = &[
    Fault {
        on: On::Message,
        before: &["do {ask}"],
        action: "do deliver #{m}",
        letter: Some("d"),
        shows: "!{message}",
        says: "",
    },
    Fault {
        on: On::Message,
        before: &["do {ask}"],
        action: "do drop #{m}",
        letter: Some("x"),
        shows: "!{message}",
        says: "is dropped",
    },
    Fault {
        on: On::Message,
        before: &["do {ask}"],
        action: "do delay #{m} by 20ms",
        letter: Some("l"),
        shows: "{message}",
        says: "is delayed by 20 ms",
    },
    Fault {
        on: On::Message,
        before: &["do {ask}"],
        action: "do duplicate #{m}",
        letter: Some("u"),
        shows: "[...document.querySelectorAll('.stage .cap')]
            .flatMap(cap => cap.ariaLabel.match(/{way}/g) ?? []).length > 1",
        says: "The network duplicates",
    },
];

/// On a connection a message arrives once: there is nothing to duplicate.
pub const OF_CONNECTIONS: &[Fault] = OF_MESSAGES.split_at(3).0;

pub const OF_LINKS: &[Fault] = &[
    Fault {
        on: On::Link,
        before: &[],
        action: "do cut {from}-{to}",
        letter: None,
        shows: "{cuts} === 1",
        says: "{from} can no longer reach {to}.",
    },
    Fault {
        on: On::Link,
        before: &[],
        action: "do cut {from}->{to}",
        letter: None,
        shows: "{link}.ariaLabel === 'link from {from} to {to} is cut'",
        says: "The network is cut at {from}->{to}",
    },
    Fault {
        on: On::Link,
        before: &[],
        action: "do cut {to}->{from}",
        letter: None,
        shows: "{link}.ariaLabel === 'link from {to} to {from} is cut'",
        says: "The network is cut at {to}->{from}",
    },
    Fault {
        on: On::Link,
        before: &["do cut {from}-{to}"],
        action: "do heal {from}-{to}",
        letter: None,
        shows: "{cuts} === 0",
        says: "{from} can reach {to} again.",
    },
    Fault {
        on: On::Link,
        before: &["do cut {from}-{to}"],
        action: "do heal {to}->{from}",
        letter: None,
        shows: "{link}.ariaLabel === 'link from {from} to {to} is cut'",
        says: "The network is healed at {to}->{from}",
    },
];

const WIPED_LOG: Fault = Fault {
    on: On::Node,
    before: &["do {ask}", "do run 30ms"],
    action: "do wipe {F}",
    letter: None,
    shows: "!document.querySelector('[data-key=\"cell-{f}-1\"]')",
    says: "{F} restarts with an empty disk",
};

/// A disk that is slow, and a write that waits for it.
const SYNCED: Fault = Fault {
    on: On::Node,
    before: &["do set disk 20ms", "do timeout {F} election"],
    action: "do sync {F}",
    letter: None,
    shows: "!{node}.ariaLabel.includes('writing to disk')",
    says: "",
};

/// The faults of nodes that follow a leader as long as they hear from it.
pub const OF_FOLLOWERS: &[Fault] = &[
    WIPED_LOG,
    Fault {
        on: On::Node,
        before: &[],
        action: "do timeout {F} election",
        letter: Some("t"),
        shows: "{node}.classList.contains('cand')",
        says: "{stands}",
    },
    SYNCED,
];

/// The faults of ZAB's followers, which wait for their leader. Its proposals are on the way to their disks while its
/// own still writes.
pub const OF_ZAB: &[Fault] = &[
    WIPED_LOG,
    Fault {
        on: On::Node,
        before: &[],
        action: "do timeout {F} connection",
        letter: Some("t"),
        shows: "{node}.ariaLabel.includes('looking')",
        says: "{stands}",
    },
    Fault {
        before: &["do set disk 20ms", "do set parallel-disk on", "do {ask}", "do run 5ms"],
        shows: "[...document.querySelectorAll('.stage .cap')]
            .some(cap => cap.ariaLabel.includes('ACK') && cap.ariaLabel.includes('from {F}'))",
        ..SYNCED
    },
];

/// The faults of acceptors, which remember; only a proposer has a timer.
pub const OF_PAXOS: &[Fault] = &[
    Fault { shows: "{node}.ariaLabel.endsWith('promised none, accepted none')", ..WIPED_LOG },
    Fault {
        on: On::Role("proposer"),
        before: &["do propose {F} red"],
        action: "do timeout {F} retry",
        letter: Some("t"),
        shows: "{node}.ariaLabel.includes('2.{F}')",
        says: "{F} starts proposal 2.{F}",
    },
    Fault {
        on: On::Role("proposer"),
        before: &["do set disk 20ms", "do propose {F} red"],
        ..SYNCED
    },
];

/// The faults of replicas, which have no timers. A client waits for the disk of the replica that it sent its request
/// to.
pub const OF_REPLICAS: &[Fault] = &[
    WIPED_LOG,
    Fault {
        before: &["do set disk 20ms", "do {ask}"],
        shows: "document.querySelector('[data-key=client-0]').ariaLabel.includes('done')",
        ..SYNCED
    },
];

//! The labs, all of which get the same tests: a protocol is a row, and the row holds the differences.

use quorarium_engine::protocols::PROTOCOLS;
use thirtyfour::prelude::*;

use crate::coverage::first_and;
use crate::fault_table::{self, Fault};
use crate::harness::Browser;
use crate::page::Page;
use crate::transaction::TRANSACTION_LABS;

pub const LEADER: &str = "document.querySelector('.stage .node.leader')";

/// The lab of a protocol.
pub struct Lab {
    pub name: &'static str,
    /// The actions that make something happen, for fifteen steps and more; none where timers do.
    pub begin: &'static [&'static str],
    /// The condition that playing leads to.
    pub goal: &'static str,
    /// Something is decided by counting.
    pub counts: bool,
    /// Entries stand below the stage, each of which can be pressed.
    pub logs: bool,
    /// The actions that give the nodes their roles.
    pub ready: &'static [&'static str],
    /// Two requests to its nodes, one after the other.
    pub asks: [&'static str; 2],
    /// The sheet for requests.
    pub form: Form,
    /// The target of faults: the first node of this role.
    pub role: &'static str,
    /// The words of the event in which this node wants to lead.
    pub stands: &'static str,
    /// The key of a link and its ends, the lower place first.
    pub link: (&'static str, [&'static str; 2]),
    /// The faults of its nodes that show in its own way.
    pub faults: &'static [Fault],
    /// The faults of its messages.
    pub messages: &'static [Fault],
    /// The words of notable events: every election, commit or intervention has one of them.
    pub notable: &'static [&'static str],
    /// The test scenario in which a rule is off and an invariant breaks.
    pub mutant: &'static str,
    /// A preset; none where there is none.
    pub preset: Option<Preset>,
}

/// The sheet for a request to a node.
pub struct Form {
    /// The field for the request.
    pub asked: &'static str,
    /// The field for the node, and its value for the second node.
    pub node: (&'static str, &'static str),
    /// The words of the event in which the second node gets its request.
    pub says: &'static str,
}

/// A preset: its name, the beginning of its title, and a part of its text at the start.
pub struct Preset {
    pub name: &'static str,
    pub title: &'static str,
    pub remark: &'static str,
}

impl Preset {
    /// A condition that holds on the page where it is open.
    pub fn is_open(&self) -> String {
        let heading = "document.querySelector('.crumb .heading')";
        format!("{heading}?.textContent.startsWith('{}')", self.title)
    }
}

/// A lab with a leader that gets the requests, and followers.
const LED: Lab = Lab {
    name: "",
    begin: &[],
    goal: LEADER,
    counts: true,
    logs: true,
    ready: &["do run until leader != none"],
    asks: ["request x=1", "request x=2"],
    form: Form { asked: "command", node: ("to", " to B"), says: "c1 sends x←1 to B" },
    role: "follower",
    stands: "",
    link: ("link-3-4", ["D", "E"]),
    faults: fault_table::OF_FOLLOWERS,
    messages: fault_table::OF_MESSAGES,
    notable: &[],
    mutant: "",
    preset: None,
};

pub const LABS: [Lab; 7] = [
    Lab {
        name: "raft",
        stands: "{F} becomes a candidate",
        notable: &["becomes the leader", "is committed", "wins term"],
        mutant: "majority",
        preset: Some(Preset { name: "figure-8", title: "Figure 8", remark: "must not commit" }),
        ..LED
    },
    Lab {
        name: "multi-paxos",
        stands: "{F} starts ballot 2.{F}",
        notable: &["becomes the leader", "is chosen", "leads ballot"],
        mutant: "accept_ignores_promise",
        preset: Some(Preset {
            name: "gaps",
            title: "A new leader fills gaps",
            remark: "without waiting for earlier slots",
        }),
        ..LED
    },
    Lab {
        name: "zab",
        role: "following",
        // Servers are linked to their leader alone.
        link: ("link-0-4", ["A", "E"]),
        stands: "{F} stops following",
        faults: fault_table::OF_ZAB,
        messages: fault_table::OF_CONNECTIONS,
        notable: &[
            "becomes the leader",
            "is committed",
            "votes for",
            "starts epoch",
            "leads",
            "established leader",
        ],
        mutant: "newepoch_ge",
        preset: Some(Preset {
            name: "late-read",
            title: "A stale read from a follower",
            remark: "every server serves reads",
        }),
        ..LED
    },
    Lab {
        name: "paxos",
        begin: &["do propose P1 red"],
        goal: "/learns|learned/.test(document.querySelector('.headline').textContent)",
        // Below the stage stand ballots: a table to read.
        logs: false,
        ready: &[],
        asks: ["propose P1 red", "propose P2 blue"],
        form: Form {
            asked: "value",
            node: ("proposer", "P2"),
            says: "P2 is asked to propose \"Y\"",
        },
        role: "acceptor",
        link: ("link-0-2", ["P1", "A1"]),
        faults: fault_table::OF_PAXOS,
        notable: &["is asked to propose", "starts round", "is chosen"],
        mutant: "accept_ignores_promise",
        preset: Some(Preset { name: "dueling-proposers", title: "Dueling", remark: "preempts" }),
        ..LED
    },
    Lab {
        name: "register",
        begin: &[
            "do request x=1 to A",
            "do request y=1 to B",
            "do request z=1 to C",
            "do request x=2 to D",
        ],
        goal: "!document.querySelector('.stage .trail:not(.arrived)')",
        counts: false,
        ready: &[],
        asks: ["request x=1 to A", "request x=2 to B"],
        role: "replica",
        faults: fault_table::OF_REPLICAS,
        notable: &["c1 sends", "stores"],
        mutant: "last_arrival_wins",
        preset: Some(Preset {
            name: "two-writers",
            title: "Without quorums",
            remark: "replies to the client immediately",
        }),
        ..LED
    },
    Lab {
        name: "quorum-register",
        begin: &["do request x=1 to A"],
        goal: "/The write is complete/.test(document.querySelector('.headline').textContent)",
        counts: false,
        ready: &[],
        asks: ["request x=1 to A", "request x=2 to B"],
        role: "replica",
        faults: &[],
        notable: &["c1 sends", "picks", "adopts", "complete"],
        mutant: "last_arrival_wins",
        preset: Some(Preset {
            name: "stale-read",
            title: "A stale read",
            remark: "two of the three replicas",
        }),
        ..LED
    },
    Lab {
        name: "pbft",
        begin: &["do request x=1 to A"],
        goal: "/trusts the result/.test(document.querySelector('.headline').textContent)",
        counts: false,
        ready: &[],
        asks: ["request x=1 to A", "request x=2 as c2 to A"],
        role: "backup",
        link: ("link-2-3", ["C", "D"]),
        faults: &[],
        notable: &["c1 sends", "gives", "prepared", "commits", "executes", "trusts"],
        mutant: "accept_any_pre_prepare",
        preset: Some(Preset {
            name: "equivocation",
            title: "The primary equivocates",
            remark: "one sequence number to two requests",
        }),
        ..LED
    },
];

impl Lab {
    /// Opens it, and makes something happen.
    pub async fn open(&self, page: &Page) -> WebDriverResult<()> {
        page.lab_of(self.name, &self.begin.join("\n")).await
    }

    /// Opens it with everything in it: roles, something durable, a message in flight and a cut link.
    pub async fn open_full(&self, page: &Page) -> WebDriverResult<()> {
        page.lab_of(self.name, &self.full().join("\n")).await?;
        page.until("a cut", "document.querySelector('.stage .hand')").await?;
        page.until("a message", "document.querySelector('.stage .cap')").await
    }

    /// Goes back to its beginning, and gives the nodes their roles.
    pub async fn begin_again(&self, page: &Page) -> WebDriverResult<()> {
        page.act("reset").await?;
        for action in self.ready {
            page.change(action).await?;
        }
        Ok(())
    }

    /// The actions that lead there.
    pub fn full(&self) -> Vec<String> {
        let ([first, second], [from, to]) = (self.asks, self.link.1);
        let ready = self.ready.iter().map(|action| (*action).to_owned());
        let more = [first, "run 30ms", second].map(|statement| format!("do {statement}"));
        ready.chain(more).chain([format!("do cut {from}-{to}")]).collect()
    }

    /// The first lines of a scenario in which something happens.
    pub fn beginning(&self) -> String {
        let size = if self.name == "pbft" { 4 } else { 5 };
        let begin =
            self.begin.iter().map(|action| format!("{}\n", action.trim_start_matches("do ")));
        format!("cluster {} {size}\nseed 7\n{}", self.name, begin.collect::<String>())
    }

    /// The lines that lead to roles and messages in flight.
    pub fn on_its_way(&self) -> String {
        format!("{}\ndo {}", self.ready.join("\n"), self.asks[0]).trim_start().to_owned()
    }

    /// The labs in which a node becomes leader by itself, and goes on.
    pub fn with_leaders() -> impl Iterator<Item = &'static Lab> {
        LABS.iter().filter(|lab| lab.goal == LEADER)
    }
}

/// Runs a test that relies on Raft's own nodes or messages, and so has no other lab in a full run.
pub fn only_in_raft_lab(test: impl AsyncFn(&Page, &Lab) -> WebDriverResult<()>) {
    in_labs(&LABS[..1], test);
}

/// Runs a test of what all labs share in Raft's lab, and in a full run in every lab.
pub fn in_raft_lab(test: impl AsyncFn(&Page, &Lab) -> WebDriverResult<()>) {
    in_labs(first_and(0, &LABS), test);
}

/// Runs a test that also depends on the protocol in Raft's lab and one other, and in a full run in every lab.
pub fn in_two_labs(test: impl AsyncFn(&Page, &Lab) -> WebDriverResult<()>) {
    in_labs(first_and(1, &LABS), test);
}

/// Runs a test in every lab, even in a default run.
pub fn in_every_lab(test: impl AsyncFn(&Page, &Lab) -> WebDriverResult<()>) {
    in_labs(LABS.iter(), test);
}

/// Runs a test in these labs, in one browser, each in a time of its own.
pub fn in_labs<'l>(
    labs: impl IntoIterator<Item = &'l Lab>,
    test: impl AsyncFn(&Page, &Lab) -> WebDriverResult<()>,
) {
    let Some(browser) = Browser::open() else { return };
    let fails = |lab: &&Lab| {
        !browser.passes(lab.name, async |page| {
            page.viewport(1440, 900).await?;
            test(page, lab).await?;
            page.assert_no_console_errors().await
        })
    };
    let failed = Vec::from_iter(labs.into_iter().filter(fails).map(|lab| lab.name));
    assert!(failed.is_empty(), "failed in {failed:?}");
}

#[test]
fn the_table_has_a_lab_for_every_protocol() {
    let named: Vec<&str> = LABS.iter().map(|lab| lab.name).collect();
    for entry in &PROTOCOLS {
        let is_opened = named.contains(&entry.name) || TRANSACTION_LABS.contains(&entry.name);
        assert!(is_opened, "nobody opens the lab of {}", entry.title);
    }
}

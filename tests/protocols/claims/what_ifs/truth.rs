//! Reads what each sentence of an answer claims, and checks that against the nodes.
//!
//! An election and a commit also go to the protocol's own oracle, as [`claims`].

use super::super::texts::Text;
use super::Played;
use super::relevance::{can_talk, is_up, leads, log, quorum, reach, voters};
use quorarium_engine::protocol::assertion::Assertion;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::{Reply, written};
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;

/// The steps for which a repaired cluster runs, to see whether it commits a write that was called lost.
const REPAIR_STEPS: usize = 600;

type Check = fn(&Played, &[&str]) -> bool;

/// The sentences, with `{}` for each word that varies. The first that fits is checked.
const SENTENCES: &[(&str, Check)] = &[
    ("{}: {} of {} servers are down.", |played, words| {
        down(played) == (number(words[1]), number(words[2]))
    }),
    ("{}: {} of {} nodes are down.", |played, words| {
        down(played) == (number(words[1]), number(words[2]))
    }),
    ("{}: {} of {} acceptors are down.", |played, words| {
        down(played) == (number(words[1]), number(words[2]))
    }),
    ("The membership change is {}: the voters are {}.", |played, words| {
        let members = played.world().membership();
        let named = list(words[1]).map(|name| played.node(name));
        !members.is_joint() && named.eq(members.voters.iter())
    }),
    ("{}: every {} is down.", |played, _| down(played).0 == down(played).1),
    ("{}: no {} can reach a {}.", |played, _| {
        !played.world().cluster().nodes().any(|node| {
            leads(played.world(), node)
                && is_up(played.world(), node)
                && reach(played.world(), node) >= quorum(played.world())
        })
    }),
    ("To test the cluster, {} sends {}, which is not {}.", |played, words| {
        !played.is_committed(words[1])
    }),
    ("To test the cluster, {} sends {}, which is {}.", |played, words| {
        played.is_committed(words[1])
    }),
    ("To test the cluster, {} proposes {}.", |played, _| played.span.probe.is_some()),
    ("{} of {} {} are still a {}.", |played, words| {
        let world = played.world();
        let has_reach = |node| is_up(world, node) && reach(world, node) == number(words[0]);
        number(words[0]) >= quorum(world)
            && voters(world).len() == number(words[1])
            && world.cluster().nodes().any(has_reach)
    }),
    ("{} still leads, and reaches every node.", |played, words| {
        played.leads(words[0])
            && reach(played.world(), played.node(words[0])) == voters(played.world()).len()
    }),
    ("{} is the new {}.", |played, words| {
        played.leads(words[0]) && played.before.leader() != Some(played.node(words[0]))
    }),
    ("{} is elected as the {}.", |played, words| played.leads(words[0])),
    ("{} is elected again.", |played, words| {
        played.leads(words[0]) && played.before.leader() == Some(played.node(words[0]))
    }),
    ("{} still believes that it leads, but cannot reach a {}.", |played, words| {
        played.leads(words[0]) && !played.has_quorum(words[0])
    }),
    ("{} has not heard of the election, and still believes that it leads.", |played, words| {
        played.leads(words[0]) && played.world().leader() != Some(played.node(words[0]))
    }),
    ("{} cannot reach a {}, and has stepped down.", |played, words| {
        !played.leads(words[0]) && !played.has_quorum(words[0])
    }),
    ("{} cannot reach a {}, so its proposal cannot finish.", |played, words| {
        !played.has_quorum(words[0])
    }),
    ("{} cannot hear from {}, {}.", |played, words| {
        !can_talk(played.world(), played.node(words[0]), played.node(words[1]))
    }),
    ("{} could not hear from {}, {}.", |played, words| {
        !can_talk(played.world(), played.node(words[0]), played.node(words[1]))
    }),
    (
        "{} kept starting elections while it was cut off, so its return deposed {}.",
        |played, words| {
            let epoch = |name| played.before.status(played.node(name)).map(|status| status.epoch);
            epoch(words[0]) > epoch(words[1])
        },
    ),
    ("{} steps down, and its unconfirmed entry is overwritten.", |played, words| {
        played.has_stepped_down(words[0]) && played.has_lost_entry(words[0])
    }),
    ("{} steps down, and catches up.", |played, words| {
        played.has_stepped_down(words[0]) && played.has_caught_up(words[0])
    }),
    ("{} steps down, and follows {}.", |played, words| {
        played.has_stepped_down(words[0]) && played.follows(words[0], words[1])
    }),
    ("{} follows {}, and its unconfirmed entry is overwritten.", |played, words| {
        played.follows(words[0], words[1]) && played.has_lost_entry(words[0])
    }),
    ("{} follows {}, and catches up.", |played, words| {
        played.follows(words[0], words[1]) && played.has_caught_up(words[0])
    }),
    ("{} is back, and follows {}.", |played, words| played.follows(words[0], words[1])),
    ("{}, which led before, now follow {}.", |played, words| {
        list(words[0]).all(|name| played.follows(name, words[1]))
    }),
    ("It has learned that {} won a later election.", |played, words| played.leads(words[0])),
    ("{} has sent it the entries that it missed.", |played, words| played.leads(words[0])),
    ("{} crashed before it could reply.", |played, words| {
        !is_up(played.world(), played.node(words[0]))
    }),
    ("{} sent it to {}, which is down.", |played, words| {
        !is_up(played.world(), played.node(words[1]))
    }),
    ("It was never {}, and the new leader was elected without it.", |played, _| {
        played.world().leader().is_some()
    }),
    ("{} survives, because {} has it too.", |played, words| {
        played.is_committed(words[0]) && played.holders(words[0]).contains(&played.node(words[1]))
    }),
    ("{} leads without {}, which is only on {}.", |played, words| {
        played.leads(words[0]) && played.is_only_on(words[1], words[2])
    }),
    ("{} is stored on {}, but is not {}.", |played, words| played.is_only_on(words[0], words[1])),
    ("\"{}\" is chosen, but no node knows it.", |played, words| played.is_chosen(words[0])),
    ("\"{}\" is chosen.", |played, words| played.is_chosen(words[0])),
    ("\"{}\" stays chosen.", |played, words| played.is_chosen(words[0])),
    ("No value is chosen.", |played, _| played.world().global("chosen") == Some(Value::None)),
    (
        "{} wanted \"{}\", but a promise reported \"{}\", so it had to adopt that value.",
        |played, words| {
            let value = |name| {
                played.world().variable(played.node(words[0]), name).map(|value| value.to_string())
            };
            value("own").as_deref() == Some(words[1]) && value("value").as_deref() == Some(words[2])
        },
    ),
    ("The cluster has a {} again, so it can go on.", |played, _| {
        played
            .world()
            .cluster()
            .nodes()
            .any(|node| reach(played.world(), node) >= quorum(played.world()))
    }),
    ("{} is rejected.", |played, words| played.holders(words[0]).is_empty()),
    ("{} is lost.", |played, words| played.is_lost(words[0])),
    ("{} are lost.", |played, words| list(words[0]).all(|write| played.is_lost(write))),
    ("{} are not {}.", |played, words| list(words[0]).all(|write| !played.is_committed(write))),
    ("{} takes effect, but {} gets no confirmation.", |played, words| {
        played.is_committed(words[0])
    }),
    ("{} is {}, but {} gets no confirmation.", |played, words| played.is_committed(words[0])),
    ("{} take effect.", |played, words| list(words[0]).all(|write| played.is_committed(write))),
    ("{} still stands.", |played, words| played.is_committed(words[0])),
    ("{} stays committed.", |played, words| {
        words[0] == "The transaction" || played.is_committed(words[0])
    }),
    ("{} stays chosen.", |played, words| played.is_committed(words[0])),
    ("{} is committed.", |played, words| played.is_committed(words[0])),
    ("{} is chosen.", |played, words| played.is_committed(words[0])),
    ("{} is confirmed.", |played, words| played.is_committed(words[0])),
    ("{} are committed.", |played, words| list(words[0]).all(|write| played.is_committed(write))),
    ("{} are chosen.", |played, words| list(words[0]).all(|write| played.is_committed(write))),
    ("The transaction commits.", |played, _| played.has_status("aborted").is_empty()),
    ("The transaction aborts.", |played, _| played.has_status("committed").is_empty()),
    ("{} blocked, and {}.", |played, words| {
        let nodes = words[0].trim_end_matches(" is").trim_end_matches(" are");
        list(nodes).all(|name| played.has_status("prepared").contains(&played.node(name)))
    }),
];

pub fn faults(played: &Played) -> Vec<String> {
    let mut faults = Vec::new();
    let sentences = played.sentences();
    if sentences.len() > 3
        || sentences.iter().any(|sentence| !sentence.ends_with('.') || sentence.contains('{'))
    {
        faults.push("the answer is not a headline and at most two sentences".to_string());
    }

    // Once a guarantee is broken, "committed" and "leader" no longer mean one thing.
    if !played.world().breaches().is_empty() {
        return faults;
    }
    for sentence in clauses(played) {
        let fits =
            SENTENCES.iter().find_map(|(pattern, check)| Some((words(pattern, &sentence)?, check)));
        if fits.is_some_and(|(words, check)| !check(played, &words)) {
            faults.push(format!("this is false: {sentence}"));
        }
    }
    faults
}

/// The elections and the commits of an answer, for the protocol's own oracle.
pub fn claims(played: &Played) -> Vec<Text> {
    const ELECTED_IN: &[Assertion] = &[Assertion::new("is", "elected", &["node", "number"])];
    const ELECTED: &[Assertion] = &[Assertion::new("is", "elected", &["node"])];
    const COMMITTED: &[Assertion] = &[Assertion::new("is", "committed", &["place"])];
    const CHOSEN: &[Assertion] = &[Assertion::new("is", "chosen", &["place", "command"])];

    let (world, protocol) = (played.world(), played.session.protocol());
    let mut claims = Vec::new();
    for sentence in clauses(played).filter(|_| ["raft", "multi-paxos", "zab"].contains(&protocol)) {
        let first = |patterns: &[&str]| {
            patterns.iter().find_map(|pattern| Some(words(pattern, &sentence)?[0].to_string()))
        };

        let (asserts, facts) =
            if let Some(name) = first(&["{} is the new leader.", "{} is elected as the leader."]) {
                let number = world.status(played.node(&name)).unwrap().epoch.number;
                let number = match protocol {
                    "multi-paxos" => Value::Word(format!("{number}.{name}")),
                    _ => Value::from_text(&number.to_string()),
                };
                (
                    if protocol == "zab" { ELECTED } else { ELECTED_IN },
                    vec![("node", Value::Word(name)), ("number", number)],
                )
            } else if let Some(write) =
                first(&["{} is committed.", "{} is chosen.", "{} is confirmed."])
                && let Some(cell) =
                    world.decided().into_iter().rfind(|cell| played.is_entry_of(&write, cell))
            {
                let place = match protocol {
                    "zab" => Value::Word(cell.number.clone()),
                    _ => Value::from_text(&cell.index.to_string()),
                };
                let facts = vec![("place", place), ("command", Value::from_text(&cell.label))];
                (if protocol == "multi-paxos" { CHOSEN } else { COMMITTED }, facts)
            } else {
                continue;
            };
        claims.push(Text { words: sentence, ..Text::of("a what-if", asserts, &facts) });
    }
    claims
}

/// The sentences of an answer. The fates of several writes can share one.
fn clauses(played: &Played) -> impl Iterator<Item = String> {
    let clauses = played.sentences().into_iter().flat_map(|sentence| sentence.split("; "));
    clauses.map(|clause| format!("{}.", clause.trim_end_matches('.')))
}

/// The words that stand for each `{}`, if a sentence fits a pattern.
fn words<'s>(pattern: &str, sentence: &'s str) -> Option<Vec<&'s str>> {
    let (start, rest) = pattern.split_once("{}").unwrap_or((pattern, ""));
    let mut sentence = sentence.strip_prefix(start)?;
    let mut words = Vec::new();
    for fixed in rest.split("{}").filter(|_| !rest.is_empty()) {
        let word;
        (word, sentence) =
            if fixed == "." { sentence.rsplit_once(fixed)? } else { sentence.split_once(fixed)? };
        words.push(word);
    }
    sentence.is_empty().then_some(words)
}

fn list(words: &str) -> impl Iterator<Item = &str> {
    words.split(", ").flat_map(|part| part.split(" and "))
}

fn number(word: &str) -> usize {
    let words = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    words.iter().position(|known| known.eq_ignore_ascii_case(word)).unwrap()
}

/// The number of voters that are down, and the number of all voters.
fn down(played: &Played) -> (usize, usize) {
    let (world, voters) = (played.world(), voters(played.world()));
    (voters.iter().filter(|node| world.host(**node).process.is_none()).count(), voters.len())
}

impl Played {
    fn world(&self) -> &World {
        self.session.world()
    }

    fn own_name<'n>(&'n self, name: &'n str) -> &'n str {
        let is_client = |own: &str| own.starts_with('c') && own[1..].parse::<u8>().is_ok();
        let known = self.names.iter().find(|(shown, own)| {
            shown == name && (is_client(own) || self.world().cluster().node(own).is_some())
        });
        known.map_or(name, |(_, own)| own)
    }

    fn node(&self, name: &str) -> NodeId {
        self.world()
            .cluster()
            .node(self.own_name(name))
            .unwrap_or_else(|| panic!("{name} in {}", self.text()))
    }

    fn leads(&self, name: &str) -> bool {
        leads(self.world(), self.node(name))
    }

    fn has_quorum(&self, name: &str) -> bool {
        reach(self.world(), self.node(name)) >= quorum(self.world())
    }

    fn has_stepped_down(&self, name: &str) -> bool {
        leads(&self.before, self.node(name)) && !self.leads(name)
    }

    fn follows(&self, name: &str, leader: &str) -> bool {
        self.leads(leader)
            && !self.leads(name)
            && can_talk(self.world(), self.node(leader), self.node(name))
    }

    fn has_lost_entry(&self, name: &str) -> bool {
        let (node, mut lost) = (self.node(name), Vec::new());
        let identity = |cell: LogCell| (cell.index, cell.label, cell.number);
        let kept = Vec::from_iter(log(self.world(), node).into_iter().map(identity));
        self.session.history().visit(
            self.span.from + 1,
            self.session.position(),
            &mut |world, _| {
                lost.extend(
                    log(world, node).into_iter().map(identity).filter(|cell| !kept.contains(cell)),
                );
            },
        );
        !lost.is_empty()
    }

    fn has_caught_up(&self, name: &str) -> bool {
        let committed = |world: &World, node| {
            log(world, node).iter().filter(|cell| cell.committed).map(|cell| cell.index).max()
        };
        let target =
            self.before.cluster().nodes().map(|node| committed(&self.before, node)).max().flatten();
        committed(self.world(), self.node(name)) >= target
    }

    /// True if an entry holds a write, which is named by its command or after its client.
    fn is_entry_of(&self, write: &str, cell: &LogCell) -> bool {
        self.is_label_of(write, &cell.label)
    }

    fn is_label_of(&self, write: &str, label: &str) -> bool {
        let Some(person) = write.strip_suffix("'s write") else {
            return written(label) == write.trim_matches('"');
        };
        let mut clients = self.world().clients().iter();
        clients.any(|(id, client)| {
            id.to_string() == self.own_name(person) && client.operation.to_string() == label
        })
    }

    fn holders(&self, write: &str) -> Vec<NodeId> {
        let has_it = |node: &NodeId| {
            log(self.world(), *node).iter().any(|cell| self.is_entry_of(write, cell))
        };
        self.world().cluster().nodes().filter(has_it).collect()
    }

    fn is_only_on(&self, write: &str, nodes: &str) -> bool {
        let holders = self.holders(write);
        !self.is_committed(write) && list(nodes).all(|name| holders.contains(&self.node(name)))
    }

    fn is_committed(&self, write: &str) -> bool {
        self.is_committed_in(self.world(), write)
    }

    fn is_committed_in(&self, world: &World, write: &str) -> bool {
        let mut clients = world.clients().iter();
        world.decided().iter().any(|cell| self.is_entry_of(write, cell))
            || clients.any(|(_, client)| {
                client.heard == Some(Reply::Done)
                    && self.is_label_of(write, &client.operation.to_string())
            })
    }

    /// True if a write is not committed even after every fault is repaired, whichever node then gets a head start.
    fn is_lost(&self, write: &str) -> bool {
        self.world().cluster().names().iter().all(|first| {
            let mut session = self.session.copy();
            let restarts =
                self.world().cluster().names().iter().map(|name| format!("restart {name}"));
            for line in restarts.chain(["heal".to_string(), format!("timeout {first}")]) {
                drop(quorarium_core::lesson::player::perform(&mut session, &line));
            }
            (0..REPAIR_STEPS).take_while(|_| session.step()).count();
            !self.is_committed_in(session.world(), write)
        })
    }

    fn is_chosen(&self, value: &str) -> bool {
        self.world().global("chosen").is_some_and(|chosen| chosen.to_string() == value)
    }

    fn has_status(&self, status: &str) -> Vec<NodeId> {
        let has_it = |node: &NodeId| {
            self.world().variable(*node, "status").is_some_and(|value| value.to_string() == status)
        };
        self.world().cluster().nodes().filter(has_it).collect()
    }
}

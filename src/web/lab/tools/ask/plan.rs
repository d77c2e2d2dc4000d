//! What the search looks for to answer a question: conditions that the reader could also have typed, and bounds that leave
//! room for a Yes.

use super::question::{Predicate, Question, Subject};
use super::topics::{Entry, Family, Topics, led_term, number};
use quorarium_core::find::reach::Bounds;
use quorarium_core::find::reach::bounds::{MOST, quorum};
use quorarium_core::scenario::condition::Literal;
use quorarium_core::sim::world::World;

pub struct Plan {
    /// The condition for each node, entry or value that the question is about.
    pub goals: Vec<(Subject, String)>,
    pub bounds: Bounds,
    /// The bounds with which the search goes on, if a No within the first ones would say too little.
    pub wider: Option<Bounds>,
    /// True if the search first heals all links and resumes all nodes.
    pub repairs: bool,
}

impl Plan {
    pub fn of(question: &Question, topics: &Topics, world: &World) -> Plan {
        let predicate = &question.predicate;
        let subjects = match &question.subject {
            Subject::Who => {
                let is_other = |name: &&String| *predicate != Predicate::VoteFor((*name).clone());
                topics.nodes.iter().filter(is_other).cloned().map(Subject::Node).collect()
            }
            Subject::WhichEntries => {
                let mut entries = topics.newest_entries().to_vec();
                // Only the most up-to-date log can be safe to apply, but any log can lose entries.
                let others = topics.logs.iter().flatten().filter(|it| topics.is_listed(it));
                for entry in others.filter(|_| *predicate != Predicate::SafeToApply) {
                    entries.extend((!entry.is_in(&entries, topics.family)).then(|| entry.clone()));
                }
                entries.into_iter().map(Subject::Entry).collect()
            }
            Subject::WhichValues => topics.all_values().cloned().map(Subject::Value).collect(),
            subject => vec![subject.clone()],
        };
        let planner = Planner { topics, world, quorum: quorum(world) };
        let each = subjects.iter().map(|it| planner.bounds(it, predicate).values());
        let widest = each.reduce(|a, b| std::array::from_fn(|index| a[index].max(b[index])));
        let bounds = Bounds::of(widest.unwrap_or_default());
        let goal = |it: Subject| (it.clone(), planner.condition(&it, predicate));
        // A partition or a pause can end, so only a question about the next election takes them as they are.
        let is_about_now = matches!(predicate, Predicate::WinNext | Predicate::VoteFor(_));
        Plan {
            goals: subjects.into_iter().map(goal).collect(),
            bounds,
            wider: planner.wider(question, bounds),
            repairs: !is_about_now && question.down.is_empty(),
        }
    }

    /// The plan for a typed condition. It gets the bounds of the question that has the same condition, if there is one.
    pub fn of_condition(text: &str, topics: &Topics, world: &World) -> Plan {
        let planner = Planner { topics, world, quorum: quorum(world) };
        let mut questions = Question::all(topics).into_iter().filter(|it| !it.is_list());
        let same =
            questions.find(|it| planner.condition(&it.subject, &it.predicate) == text.trim());
        let bounds =
            same.map_or(Bounds::usual(world), |it| planner.bounds(&it.subject, &it.predicate));
        Plan {
            goals: vec![(Subject::AnyNode, text.to_string())],
            bounds,
            wider: None,
            repairs: false,
        }
    }
}

struct Planner<'a> {
    topics: &'a Topics,
    world: &'a World,
    quorum: u8,
}

impl Planner<'_> {
    fn condition(&self, subject: &Subject, predicate: &Predicate) -> String {
        let family = self.topics.family;
        let violated = |invariant: &str| format!("not holds(\"{invariant}\")");
        match (subject, predicate) {
            (Subject::Node(name), Predicate::WinNext) => format!("nextLeader = {name}"),
            (Subject::Node(name), Predicate::EverLead) => format!("{name}.role = leader"),
            (Subject::Node(name), Predicate::VoteFor(candidate)) => self.vote(name, candidate),
            (Subject::Node(name), _) => format!("{name}.role != leader and {name}.up"),
            (Subject::AnyNode, _) => "nextLeader != none".into(),
            (Subject::Entry(entry), Predicate::Overwritten) => {
                let holders = self.topics.holders(entry);
                let each = holders.map(|name| self.lacks(&format!("{name}."), entry));
                each.collect::<Vec<_>>().join(" or ")
            }
            (Subject::Entry(entry), Predicate::Committed) => self.committed(entry),
            (Subject::Entry(entry), _) => self.lost(entry),
            (Subject::NewEntry, _) => {
                let last = self.topics.newest_entries().last().map(|it| it.index);
                let nodes = self.world.cluster().nodes();
                let known = nodes.map(|it| number(self.world, it, "commitIndex")).max();
                format!("count(commitIndex > {}) > 0", last.max(known).unwrap_or_default())
            }
            (Subject::Value(value), _) => format!("chosen = {}", literal(value)),
            (Subject::Proposer, _) => "count(value != none and value != own) > 0".into(),
            (_, Predicate::LeadAtOnce) => "count(role = leader) >= 2".into(),
            (_, Predicate::SplitVote) => {
                let (term, least) = (self.fresh_term().0, self.splitters());
                format!("count(role = candidate and currentTerm = {term}) >= {least}")
            }
            (Subject::Invariant(None), _) => "not safe".into(),
            (Subject::Invariant(Some(name)), _) => violated(name),
            // The second part follows from the first, and tells the search how far away a violation is.
            (_, Predicate::LeadSameTerm) if family == Family::Zab => {
                violated("One Leader an Epoch")
                    + " and count(role = leader and phase != discovery) > 0"
            }
            _ => violated(match (family, predicate) {
                (Family::Raft, Predicate::LeadSameTerm) => "Election Safety",
                (Family::Raft, Predicate::Lost) => "Leader Completeness",
                (Family::Raft, _) => "State Machine Safety",
                (Family::Zab, Predicate::Lost) => "Initial History Complete",
                (Family::MultiPaxos, Predicate::ApplyDifferent) => "Executed Prefix",
                (Family::Paxos, _) => "Stability",
                _ => "Agreement",
            }),
        }
    }

    /// A vote that was cast in an earlier election does not count.
    fn vote(&self, voter: &str, candidate: &str) -> String {
        let node = self.world.cluster().node(voter).unwrap_or_default();
        let voted_for = self.world.variable(node, "votedFor").map(|it| it.to_string());
        let term = number(self.world, node, "currentTerm");
        let later = match voted_for.as_deref() == Some(candidate) {
            true => format!(" and {voter}.currentTerm > {term}"),
            false => String::new(),
        };
        format!("{voter}.votedFor = {candidate}{later} and nextLeader = none")
    }

    /// The condition that a log does not have an entry. `owner` ends in a dot, or is empty inside `count`.
    fn lacks(&self, owner: &str, entry: &Entry) -> String {
        let Entry { index, number: term, command } = entry;
        match self.topics.family {
            Family::MultiPaxos => {
                let command = Literal { text: format!(":{command}"), quoted: true };
                format!("not {owner}log[{index}] contains {command}")
            }
            Family::Zab => format!("{owner}history.terms[{index}] != {term}"),
            // A compacted entry is not lost.
            _ if self.has_snapshots() => {
                format!("{owner}log.terms[{index}] != {term} and {owner}snapshotIndex < {index}")
            }
            _ => format!("{owner}log.terms[{index}] != {term}"),
        }
    }

    /// The condition that a current or future leader lacks an entry. The entry is safe to apply exactly if that cannot happen.
    fn lost(&self, entry: &Entry) -> String {
        let Topics { nodes, newest, .. } = self.topics;
        let led =
            self.world.cluster().node(&nodes[*newest]).and_then(|it| led_term(self.world, it));
        let last = self.topics.newest_entries().last().and_then(Entry::term);
        let (term, lacks) = (led.max(last).unwrap_or_default(), self.lacks("", entry));
        // A ZAB leader can still adopt the history of a follower, until it has synchronized a quorum.
        let is_current = match self.topics.family {
            Family::Zab => format!("phase = broadcast and currentEpoch >= {term}"),
            _ => format!("currentTerm >= {term}"),
        };
        format!("count(role = leader and {is_current} and {lacks}) > 0")
    }

    fn committed(&self, Entry { index, number: term, command }: &Entry) -> String {
        let knows = match self.topics.family {
            Family::MultiPaxos => format!("decided[{index}] = {}", literal(command)),
            Family::Zab => format!("lastCommitted >= {term} and history.terms[{index}] = {term}"),
            _ => format!("commitIndex >= {index} and log.terms[{index}] = {term}"),
        };
        format!("count({knows}) > 0")
    }

    /// The first term in which enough nodes can be candidates, and the number of terms until then.
    fn fresh_term(&self) -> (u64, u8) {
        let (world, nodes) = (self.world, || self.world.cluster().nodes());
        let latest = nodes().map(|it| number(world, it, "currentTerm")).max().unwrap_or_default();
        let ready = nodes().filter(|it| {
            number(world, *it, "currentTerm") == latest && led_term(world, *it).is_none()
        });
        let ahead = if ready.count() >= self.splitters().into() { 1 } else { 2 };
        (latest + u64::from(ahead), ahead)
    }

    /// The number of candidates in one term that leaves none of them a quorum.
    fn splitters(&self) -> u8 {
        let voters = self.world.voters().len();
        let needed = self.world.cluster().quorums().election(voters);
        (voters + 2).saturating_sub(needed) as u8
    }

    fn is_changed(&self, option: &str) -> bool {
        let mut settings = self.world.settings().iter();
        settings.any(|(it, value)| it.name == option && value.to_string() != it.default)
    }

    fn has_snapshots(&self) -> bool {
        let mut nodes = self.world.cluster().nodes();
        self.is_changed("snapshot-after")
            || nodes.any(|it| number(self.world, it, "snapshotIndex") > 0)
    }

    /// The number of steps in which one node sends a message to a quorum and receives the replies.
    fn round(&self) -> u8 {
        2 * self.quorum.saturating_sub(1)
    }

    /// The number of crashed nodes, each of which may have to restart.
    fn crashed(&self) -> u8 {
        self.world.cluster().nodes().filter(|it| self.world.host(*it).process.is_none()).count()
            as u8
    }

    fn election(&self, more: u8) -> Bounds {
        Bounds::of_election(self.world, more + self.crashed().min(self.quorum))
    }

    /// The bounds in which a new leader can also start its work.
    fn takeover(&self, more: u8) -> Bounds {
        if self.topics.family != Family::Zab {
            return self.election(more);
        }
        // Each ZAB server ends its election with a timeout, and three more rounds establish the leader. The crash of the old
        // leader is the quickest way to start an election.
        let crashes = u8::from(!self.topics.leaders.is_empty());
        Bounds { timeouts: self.quorum + 1, crashes, ..self.election(more + 4 * self.round()) }
    }

    fn bounds(&self, subject: &Subject, predicate: &Predicate) -> Bounds {
        let (family, round) = (self.topics.family, self.round());
        let has_leader = u8::from(!self.topics.leaders.is_empty());
        // Without a no-op, a new leader appends an entry only for a client.
        let requests = u8::from(self.is_changed("no-op"));
        let bounds = match (subject, predicate) {
            // ZAB's election prefers the same server every time, so another one may need a crash to win.
            (_, Predicate::WinNext | Predicate::VoteFor(_) | Predicate::StepDown) => {
                Bounds { crashes: u8::from(family == Family::Zab), ..self.election(0) }
            }
            (_, Predicate::EverLead | Predicate::LeadAtOnce) if family == Family::Zab => Bounds {
                steps: MOST[0],
                timeouts: 2 * self.quorum + 1,
                crashes: 1,
                ..self.election(0)
            },
            (_, Predicate::EverLead | Predicate::LeadAtOnce) => {
                let both = Bounds::of_two_elections(self.world);
                let steps = both.steps.max(self.election(round + 6).steps);
                Bounds { steps, heartbeats: both.heartbeats.max(has_leader), ..both }
            }
            (_, Predicate::SplitVote) => {
                let (least, ahead) = (self.splitters(), self.fresh_term().1);
                let pre_votes = if self.is_changed("pre-vote") { least * round } else { 0 };
                let one = self.election(least + pre_votes);
                Bounds { timeouts: least + 2 * (ahead - 1) + one.timeouts - 2, ..one }
            }
            (Subject::Entry(entry), Predicate::Overwritten) => {
                let (heartbeats, requests) = self.to_overwrite(entry, requests);
                // The holder may have to reject a Raft leader's first entries, or to join an established ZAB leader.
                let is_everywhere = self.topics.holders(entry).count() == self.topics.nodes.len();
                let repair = match family {
                    _ if is_everywhere => 0,
                    Family::Raft => 2,
                    Family::Zab => 8,
                    _ => 0,
                };
                Bounds { heartbeats, requests, ..self.takeover(repair + requests) }
            }
            (Subject::Entry(_) | Subject::NewEntry, Predicate::Committed) => {
                let requests = if family == Family::Raft { requests.max(has_leader) } else { 0 };
                Bounds { heartbeats: has_leader, requests, ..self.takeover(2 * round + requests) }
            }
            (Subject::Entry(_), _) => self.takeover(0),
            (Subject::Value(_) | Subject::Proposer, _) => self.of_proposal(subject),
            _ => self.of_violation(subject, predicate),
        };
        Bounds::of(bounds.values())
    }

    /// The heartbeats and the client writes that a leader without an entry needs to put another one at its index.
    fn to_overwrite(&self, entry: &Entry, requests: u8) -> (u8, u8) {
        let Topics { family, nodes, logs, leaders, .. } = self.topics;
        let lacking = || nodes.iter().zip(logs).filter(|(_, log)| !entry.is_in(log, *family));
        let is_led = u8::from(lacking().any(|(name, _)| leaders.contains(name)));
        if *family != Family::MultiPaxos {
            return (is_led, requests.max(is_led));
        }
        // A Multi-Paxos leader fills the slots in order.
        let longest = lacking().map(|(_, log)| log.last().map_or(0, |it| it.index)).max();
        let missing = longest.map_or(0, |last| entry.index.saturating_sub(last));
        (0, missing.min(MOST[3].into()) as u8)
    }

    /// A proposer may have to learn of a higher promise and retry, and adopting a value takes a first proposal.
    fn of_proposal(&self, subject: &Subject) -> Bounds {
        let usual = Bounds::usual(self.world);
        let first = if *subject == Subject::Proposer { 2 * self.quorum } else { 0 };
        Bounds { steps: usual.steps + 2 + self.crashed() + first, timeouts: 1, ..usual }
    }

    /// Two proposals or two elections show most violations.
    fn of_violation(&self, subject: &Subject, predicate: &Predicate) -> Bounds {
        let usual = Bounds::usual(self.world);
        match (self.topics.family, subject, predicate) {
            (_, Subject::Invariant(None), _) => Bounds { crashes: 1, ..usual },
            (Family::Paxos, ..) => Bounds { steps: 6 * self.quorum + 2, ..usual },
            (_, _, Predicate::LeadSameTerm) => self.election(0),
            (Family::MultiPaxos | Family::Zab, ..) => {
                Bounds { timeouts: 2, heartbeats: 0, ..usual }
            }
            _ => usual,
        }
    }

    /// A rule that is off, or quorums that do not intersect, may take a long run to matter. So the search for a violation then
    /// goes on until it finds one or gives up.
    fn wider(&self, question: &Question, first: Bounds) -> Option<Bounds> {
        use Predicate::*;
        let rules_off = self.world.rules_off();
        let is_off = |words: &[&str]| {
            u8::from(rules_off.iter().any(|rule| words.iter().any(|it| rule.id.contains(it))))
        };
        let is_sound = self.world.is_sound();
        let is_election = question.predicate == LeadSameTerm;
        let is_violation = is_election
            || matches!(question.predicate, ApplyDifferent | Violated)
            || matches!(question.subject, Subject::CommittedEntry | Subject::TwoValues);
        let crashes = is_off(&["persist", "sync-before", "fresh-", "log-before", "reload"]);
        (is_violation && !is_sound).then_some(Bounds {
            steps: if is_election { MOST[0].min(first.steps + self.round() + 2) } else { MOST[0] },
            timeouts: (first.timeouts + 1).min(MOST[1]),
            heartbeats: 0,
            requests: if is_election { 0 } else { 2 },
            crashes: crashes.max(first.crashes),
            duplicates: is_off(&["distinct"]),
        })
    }
}

fn literal(text: &str) -> Literal {
    let quoted = text.contains(|it: char| !it.is_alphanumeric() && !".:=-_".contains(it));
    Literal { text: text.to_string(), quoted }
}

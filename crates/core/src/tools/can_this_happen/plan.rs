//! What the search looks for to answer a question: conditions that the reader could also have typed, and bounds that leave
//! room for a Yes.

use super::draft::sentence;
use super::question::{Predicate, Question, QuestionSubject};
use super::topics::{Entry, Topics, led_term, number, snapshot_index};
use crate::scenario::condition::{Condition, Literal};
use crate::scenario::vocabulary::NEXT_LEADER;
use crate::session::Session;
use crate::session::resolving::divergence::DIVERGED;
use crate::tools::find_bug::reach::Bounds;
use crate::tools::find_bug::reach::bounds::{MOST, quorum};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::questions::{Commit, Proposals, Questions};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

pub struct Plan {
    /// The condition for each node, entry or value that the question is about.
    pub goals: Vec<(QuestionSubject, String)>,
    pub bounds: Bounds,
    /// True if the search first heals all links and resumes all nodes.
    pub repairs: bool,
}

impl Plan {
    pub fn of(question: &Question, topics: &Topics, world: &World) -> Plan {
        let predicate = &question.predicate;
        let subjects = match &question.subject {
            QuestionSubject::Who => {
                let is_other = |name: &&String| *predicate != Predicate::VoteFor((*name).clone());
                topics.nodes.iter().filter(is_other).cloned().map(QuestionSubject::Node).collect()
            }
            QuestionSubject::WhichEntries => {
                let mut entries = topics.newest_entries().to_vec();
                // Only the most up-to-date log can be safe to apply, but any log can lose entries.
                let others = topics.logs.iter().flatten().filter(|it| topics.is_listed(it));
                for entry in others.filter(|_| *predicate != Predicate::SafeToApply) {
                    entries
                        .extend((!entry.is_in(&entries, &topics.protocol)).then(|| entry.clone()));
                }
                entries.into_iter().map(QuestionSubject::Entry).collect()
            }
            QuestionSubject::WhichValues => {
                topics.all_values().cloned().map(QuestionSubject::Value).collect()
            }
            subject => vec![subject.clone()],
        };
        let planner = Planner::new(topics, world);
        let each = subjects.iter().map(|it| planner.bounds(it, predicate).values());
        let widest = each.reduce(|a, b| std::array::from_fn(|index| a[index].max(b[index])));
        let bounds = Bounds::of(widest.unwrap_or_default());
        let goal = |it: QuestionSubject| (it.clone(), planner.condition(&it, predicate));
        // A partition or a pause can end, so only a question about the next election takes them as they are.
        let is_about_now = matches!(predicate, Predicate::WinNext | Predicate::VoteFor(_));
        Plan {
            goals: subjects.into_iter().map(goal).collect(),
            bounds,
            repairs: !is_about_now && question.down.is_empty(),
        }
    }

    /// The plan for a typed condition. It gets the bounds of the question that has the same condition, if there is one.
    pub(crate) fn of_condition(text: &str, topics: &Topics, world: &World) -> Plan {
        let planner = Planner::new(topics, world);
        let mut questions = Question::all(topics).into_iter().filter(|it| !it.is_list());
        let same =
            questions.find(|it| planner.condition(&it.subject, &it.predicate) == text.trim());

        let reads_winner = text.parse().is_ok_and(|it: Condition| it.reads_global(NEXT_LEADER));
        let bounds = match same {
            Some(question) => planner.bounds(&question.subject, &question.predicate),
            None if reads_winner => Bounds::of_election(world, 0),
            None => Bounds::usual(world),
        };
        Plan { goals: vec![(QuestionSubject::AnyNode, text.to_string())], bounds, repairs: false }
    }

    /// Checks that a search can look for the conditions, or says why not.
    pub fn check(&self, session: &Session) -> Result<(), String> {
        if self.goals.iter().all(|(_, condition)| condition.trim().is_empty()) {
            return Err(tr!("Choose a question, or type a condition.").into());
        }

        for (_, condition) in &self.goals {
            session.read_goal(condition).map_err(|error| sentence(error, condition))?;
        }
        Ok(())
    }
}

struct Planner<'a> {
    protocol: &'a Questions,
    topics: &'a Topics,
    world: &'a World,
    quorum: u8,
}

impl<'a> Planner<'a> {
    fn new(topics: &'a Topics, world: &'a World) -> Planner<'a> {
        Planner { protocol: &topics.protocol, topics, world, quorum: quorum(world) }
    }

    /// The condition for a question. It is empty if the protocol does not offer that question.
    fn condition(&self, subject: &QuestionSubject, predicate: &Predicate) -> String {
        self.try_condition(subject, predicate).unwrap_or_default()
    }

    fn try_condition(&self, subject: &QuestionSubject, predicate: &Predicate) -> Option<String> {
        let protocol = self.protocol;
        let violated = |invariant: &str| format!("not holds(\"{invariant}\")");

        // A node that learns a value which is not chosen has not made the cluster choose a second one.
        let by_a_choice =
            protocol.learns_chosen.map(|it| format!(" and holds(\"{it}\")")).unwrap_or_default();

        Some(match (subject, predicate) {
            (_, Predicate::Declared(outcome)) => {
                let node = subject.node().unwrap_or(self.topics.nodes.first()?);
                outcome.condition.replace("{node}", node)
            }
            (QuestionSubject::Acceptor, _) => self.accepts_two(protocol.proposals?),
            (QuestionSubject::Node(name), Predicate::WinNext) => format!("nextLeader = {name}"),
            (QuestionSubject::Node(name), Predicate::EverLead) => format!("{name}.role = leader"),
            (QuestionSubject::Node(name), Predicate::VoteFor(candidate)) => {
                self.vote(name, candidate)?
            }
            (QuestionSubject::Node(name), _) => self.steps_down(name),
            (QuestionSubject::AnyNode, _) => "nextLeader != none".into(),
            (QuestionSubject::Entry(entry), Predicate::Overwritten) => {
                let holders = self.topics.holders(entry);
                let each = holders.map(|name| self.lacks(&format!("{name}."), entry));
                each.collect::<Vec<_>>().join(" or ")
            }
            (QuestionSubject::Entry(entry), Predicate::Committed) => self.committed(entry)?,
            (QuestionSubject::Entry(entry), _) => self.lost(entry),
            (QuestionSubject::NewEntry, _) => {
                let commit_index = protocol.commit_index()?;
                let last = self.topics.newest_entries().last().map(|it| it.index);
                let nodes = self.world.cluster().nodes();
                let known = nodes.map(|it| number(self.world, it, commit_index)).max();
                format!("count({commit_index} > {}) > 0", last.max(known).unwrap_or_default())
            }
            (QuestionSubject::Value(value), _) => {
                format!("{} = {}", protocol.proposals?.chosen, literal(value))
            }
            (QuestionSubject::Proposer, _) => {
                let Proposals { own, proposed, .. } = protocol.proposals?;
                format!("count({own} != none and {proposed} != none and {proposed} != {own}) > 0")
            }
            (_, Predicate::LeadAtOnce) => "count(role = leader) >= 2".into(),
            (_, Predicate::SplitVote) => {
                let in_term = format!("{} = {}", self.term_variable(), self.fresh_term().0);
                format!("count(role = candidate and {in_term}) >= {}", self.splitters())
            }
            (QuestionSubject::Invariant(None), _) => "not safe".into(),
            (QuestionSubject::Invariant(Some(name)), _) => violated(name),
            (_, Predicate::LeadSameTerm) => {
                let violation = violated(protocol.election?.one_leader?);
                match protocol.synchronization() {
                    // The second part follows from the first, and tells the search how far away a
                    // violation is.
                    Some(it) => {
                        format!("{violation} and count(role = leader and {}) > 0", it.has_term)
                    }
                    None => violation,
                }
            }
            (QuestionSubject::TwoValues, _) => violated(protocol.one_value?) + &by_a_choice,
            (_, Predicate::Lost) => violated(protocol.replication?.keeps_committed) + &by_a_choice,
            _ if protocol.has_slots() => violated(protocol.replication?.applies_same),
            // The invariant also fails if a single node loses an entry that it has applied.
            _ => format!("{} and {DIVERGED} != none", violated(protocol.replication?.applies_same)),
        })
    }

    /// A leader that crashes and restarts is no longer the leader either, but it has not stepped down.
    fn steps_down(&self, name: &str) -> String {
        let rules = self.world.protocol().profile().rules.iter().filter(|it| it.ends_leadership);
        let cited: Vec<String> = rules.map(|it| format!("cited {}", it.id)).collect();
        format!("{name}.role != leader and {name}.up and ({})", cited.join(" or "))
    }

    /// The condition that an acceptor has replaced a value with another one. If it has none yet,
    /// only the replies that the proposers have counted can show both values.
    fn accepts_two(&self, Proposals { proposed, accepted, acceptors, .. }: Proposals) -> String {
        let cluster = self.world.cluster();
        let having = |variable: &str| -> Vec<(&str, String)> {
            let read =
                |it| Some((cluster.name(it), self.world.variable(it, variable)?.to_string()));
            cluster.nodes().filter_map(read).collect()
        };

        let mut ways = Vec::new();
        let mut empty = Vec::new();
        for (name, proposal) in having(accepted) {
            match proposal.split_once(':') {
                Some((_, value)) => {
                    let value = Literal { text: format!(":{value}"), quoted: true };
                    ways.push(format!("not {name}.{accepted} contains {value}"));
                }
                None => empty.push(name),
            }
        }

        match &having(proposed)[..] {
            [(one, _), (other, _), ..] if !empty.is_empty() => {
                let told_both = |name| {
                    format!(
                        "{one}.{acceptors} contains {name} and {other}.{acceptors} contains {name}"
                    )
                };
                let any = empty.iter().map(told_both).collect::<Vec<_>>().join(" or ");
                ways.push(format!("{one}.{proposed} != {other}.{proposed} and ({any})"));
            }
            // This form names no proposer, but it takes the search much longer.
            _ => ways.extend(empty.iter().map(|name| {
                let was_told = format!("{proposed} != none and {acceptors} contains {name}");
                format!("count({was_told} and not {name}.{accepted} contains {proposed}) > 0")
            })),
        }
        ways.join(" or ")
    }

    fn term_variable(&self) -> &'static str {
        self.protocol.election.map_or("", |it| it.term)
    }

    fn term(&self, node: NodeId) -> u64 {
        number(self.world, node, self.term_variable())
    }

    /// A vote that was cast in an earlier election does not count.
    fn vote(&self, voter: &str, candidate: &str) -> Option<String> {
        let vote = self.protocol.vote()?;
        let node = self.world.cluster().node(voter).unwrap_or_default();
        let voted_for = self.world.variable(node, vote).map(|it| it.to_string());

        let later = match voted_for.as_deref() == Some(candidate) {
            true => format!(" and {voter}.{} > {}", self.term_variable(), self.term(node)),
            false => String::new(),
        };
        Some(format!("{voter}.{vote} = {candidate}{later} and nextLeader = none"))
    }

    /// The condition that a log does not have an entry. `owner` ends in a dot, or is empty inside `count`.
    fn lacks(&self, owner: &str, entry: &Entry) -> String {
        let Entry { index, number: term, command } = entry;
        let log = self.protocol.log_variable;

        if self.protocol.has_slots() {
            let command = Literal { text: format!(":{command}"), quoted: true };
            return format!("not {owner}{log}[{index}] contains {command}");
        }

        let differs = format!("{owner}{log}.terms[{index}] != {term}");
        match self.protocol.snapshot_index.filter(|_| self.has_snapshots()) {
            // A compacted entry is not lost.
            Some(compacted) => format!("{differs} and {owner}{compacted} < {index}"),
            None => differs,
        }
    }

    /// The condition that a current or future leader lacks an entry. The entry is safe to apply exactly if that cannot happen.
    fn lost(&self, entry: &Entry) -> String {
        let Topics { nodes, newest, .. } = self.topics;
        let led =
            self.world.cluster().node(&nodes[*newest]).and_then(|it| led_term(self.world, it));
        let last = self.topics.newest_entries().last().and_then(Entry::term);
        let is_current =
            format!("{} >= {}", self.term_variable(), led.max(last).unwrap_or_default());

        // A leader that is still synchronizing may yet adopt the entry.
        let is_done = self.protocol.synchronization().map(|it| format!("{} and ", it.is_done));
        let is_done = is_done.unwrap_or_default();
        format!("count(role = leader and {is_done}{is_current} and {}) > 0", self.lacks("", entry))
    }

    fn committed(&self, Entry { index, number: term, command }: &Entry) -> Option<String> {
        let has_entry = format!("{}.terms[{index}] = {term}", self.protocol.log_variable);
        let knows = match self.protocol.replication?.commit {
            Commit::UpToIndex(variable) => format!("{variable} >= {index} and {has_entry}"),
            Commit::UpToNumber(variable) => format!("{variable} >= {term} and {has_entry}"),
            Commit::EachSlot(variable) => format!("{variable}[{index}] = {}", literal(command)),
        };

        Some(format!("count({knows}) > 0"))
    }

    /// The first term in which enough nodes can be candidates, and the number of terms until then.
    fn fresh_term(&self) -> (u64, u8) {
        let nodes = || self.world.cluster().nodes();
        let latest = nodes().map(|it| self.term(it)).max().unwrap_or_default();
        let ready =
            nodes().filter(|it| self.term(*it) == latest && led_term(self.world, *it).is_none());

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
            || nodes.any(|it| snapshot_index(self.world, self.protocol, it) > 0)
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
        let Some(synchronization) = self.protocol.synchronization() else {
            return self.election(more);
        };

        // Each node ends its election with a timeout, and further rounds establish the leader. The
        // crash of the old leader is the quickest way to start an election.
        let steps = more + synchronization.rounds * self.round();
        let crashes = u8::from(!self.topics.leaders.is_empty());
        Bounds { timeouts: self.quorum + 1, crashes, ..self.election(steps) }
    }

    fn bounds(&self, subject: &QuestionSubject, predicate: &Predicate) -> Bounds {
        let Questions { election, replication, .. } = self.protocol;
        let has_favorite = election.is_some_and(|it| it.has_favorite);
        let round = self.round();
        let has_leader = u8::from(!self.topics.leaders.is_empty());
        // Without a no-op, a new leader appends an entry only for a client.
        let requests = u8::from(self.is_changed("no-op"));

        let bounds = match (subject, predicate) {
            // If the election has a favorite, another node may need a crash to win.
            (_, Predicate::WinNext | Predicate::VoteFor(_) | Predicate::StepDown) => {
                Bounds { crashes: u8::from(has_favorite), ..self.election(0) }
            }
            (_, Predicate::EverLead | Predicate::LeadAtOnce) if has_favorite => Bounds {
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
                let least = self.splitters();
                let (_, ahead) = self.fresh_term();
                let pre_votes = if self.is_changed("pre-vote") { least * round } else { 0 };
                let one = self.election(least + pre_votes);
                Bounds { timeouts: least + 2 * (ahead - 1) + one.timeouts - 2, ..one }
            }
            (QuestionSubject::Entry(entry), Predicate::Overwritten) => {
                let (heartbeats, requests) = self.to_overwrite(entry, requests);
                let is_everywhere = self.topics.holders(entry).count() == self.topics.nodes.len();
                let repair = replication.filter(|_| !is_everywhere).map_or(0, |it| it.repair_steps);
                Bounds { heartbeats, requests, ..self.takeover(repair + requests) }
            }
            (QuestionSubject::Entry(_) | QuestionSubject::NewEntry, Predicate::Committed) => {
                let needs_own_entry = replication.is_some_and(|it| it.commits_only_own_term);
                let requests = if needs_own_entry { requests.max(has_leader) } else { 0 };
                Bounds { heartbeats: has_leader, requests, ..self.takeover(2 * round + requests) }
            }
            (QuestionSubject::Entry(_), _) => self.takeover(0),
            (QuestionSubject::Value(_) | QuestionSubject::Proposer, _) => self.of_proposal(subject),
            _ => self.of_violation(subject, predicate),
        };
        Bounds::of(bounds.values())
    }

    /// The heartbeats and the client writes that a leader without an entry needs to put another one at its index.
    fn to_overwrite(&self, entry: &Entry, requests: u8) -> (u8, u8) {
        let Topics { nodes, logs, leaders, .. } = self.topics;
        let lacking = || nodes.iter().zip(logs).filter(|(_, log)| !entry.is_in(log, self.protocol));
        let is_led = u8::from(lacking().any(|(name, _)| leaders.contains(name)));
        if !self.protocol.has_slots() {
            return (is_led, requests.max(is_led));
        }

        // The leader fills the slots in order.
        let longest = lacking().map(|(_, log)| log.last().map_or(0, |it| it.index)).max();
        let missing = longest.map_or(0, |last| entry.index.saturating_sub(last));
        (0, missing.min(MOST[3].into()) as u8)
    }

    /// A proposer may have to learn of a higher promise and retry, and adopting a value takes a first proposal.
    fn of_proposal(&self, subject: &QuestionSubject) -> Bounds {
        let usual = Bounds::usual(self.world);
        let first = if *subject == QuestionSubject::Proposer { 2 * self.quorum } else { 0 };
        Bounds { steps: usual.steps + 2 + self.crashed() + first, timeouts: 1, ..usual }
    }

    /// Two proposals or two elections show most violations.
    fn of_violation(&self, subject: &QuestionSubject, predicate: &Predicate) -> Bounds {
        let usual = Bounds::usual(self.world);
        let announces_commits = self.protocol.replication.is_some_and(|it| it.announces_commits);

        match (subject, predicate) {
            (QuestionSubject::Invariant(None), _) => Bounds { crashes: 1, ..usual },
            _ if self.protocol.proposals.is_some() => {
                Bounds { steps: 6 * self.quorum + 2, ..usual }
            }
            (_, Predicate::LeadSameTerm) => self.election(0),
            _ if announces_commits => Bounds { timeouts: 2, heartbeats: 0, ..usual },
            _ => usual,
        }
    }
}

fn literal(text: &str) -> Literal {
    let quoted = text.contains(|it: char| !it.is_alphanumeric() && !".:=-_".contains(it));
    Literal { text: text.to_string(), quoted }
}

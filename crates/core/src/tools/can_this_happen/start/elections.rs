//! Finds a leader and voters for each term of some given Raft logs.
//!
//! The entries of a term show the log with which its leader was elected. The search tries each server as that leader, and lets
//! a server receive entries only when it needs them: to be elected, or to end with its given log. Each election must then
//! find a quorum of logs that are no more up to date than the candidate's (§5.4.1).

use super::Election;
use crate::session::opening::given::election_variables;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::given::Stated;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;
use std::collections::BTreeMap;

/// The most choices that the search tries.
const BUDGET: u32 = 200_000;

/// The most terms that have a leader but no entries. Figure 8 needs one.
const SILENT_MAX: u32 = 2;

/// The search is recursive, and so is limited to this many terms with entries.
const TERMS_MAX: usize = 50;

/// The term and the index at which a log ends. By Log Matching, they determine the whole log. A greater end is more up to
/// date.
type End = (u64, u64);

struct Server {
    log: End,
    term: u64,
    vote: Option<String>,
    /// True if it is given as the leader of its term.
    leads: bool,
}

/// A term's leader, with its log when it is elected and at the end of the term.
#[derive(Clone, Copy)]
struct Reign {
    term: u64,
    leader: usize,
    before: End,
    after: End,
}

struct Search<'w> {
    names: &'w [String],
    servers: Vec<Server>,
    quorum: usize,
    /// The terms that must have had a leader, each with that leader's log before and after.
    known: BTreeMap<u64, (End, End)>,
    reigns: Vec<Reign>,
    /// A server, a term, and the log that the server has from that term on.
    changes: Vec<(usize, u64, End)>,
    budget: u32,
}

pub(super) fn find(world: &World, stated: &Stated) -> Option<Vec<Election>> {
    let mut search = Search::new(world, stated)?;
    if !search.succeeds() {
        // The assumed terms and votes only keep a run safe. The logs may need a server to have gone further.
        let highest = search.servers.iter().map(|it| it.term).max()?;
        let (term, vote) = election_variables(world)?;
        for (node, server) in world.cluster().founders().iter().zip(&mut search.servers) {
            if !stated.has(node, term) && !server.leads {
                server.term = highest;
            }
            if !stated.has(node, vote) {
                server.vote = None;
            }
        }
        if !search.succeeds() {
            return None;
        }
    }

    let name = |server: usize| search.names[server].clone();
    let election = |reign: &Reign| Election {
        term: reign.term,
        leader: name(reign.leader),
        voters: search.quorum_of(reign).into_iter().map(name).collect(),
        has_entries: reign.after.0 == reign.term,
    };
    Some(search.reigns.iter().map(election).collect())
}

impl<'w> Search<'w> {
    /// Reads the logs, unless a snapshot hides earlier terms or a membership change alters the quorums.
    fn new(world: &'w World, stated: &Stated) -> Option<Self> {
        let (cluster, (term, vote)) = (world.cluster(), election_variables(world)?);
        let (mut servers, mut known) = (Vec::new(), BTreeMap::<u64, (End, End)>::new());

        for node in cluster.founders().iter() {
            let is_plain = !["snapshotIndex", "config"].iter().any(|name| stated.has(node, name));
            let mut log = (0, 0);
            for end in entries(world, node).filter(|_| is_plain)? {
                let (_, longest) = known.entry(end.0).or_insert((log, end));
                (*longest, log) = (end.max(*longest), end);
            }

            let Value::Number(term) = world.variable(node, term)? else { return None };
            let (term, leads) =
                (term.unsigned_abs(), world.host(node).process.as_ref()?.view(cluster).leads);
            if leads {
                known.entry(term).or_insert((log, log));
            }
            let vote =
                world.variable(node, vote).filter(|it| *it != Value::None).map(|it| it.to_string());
            servers.push(Server { log, term, vote, leads });
        }

        let quorum = cluster.quorums().election(servers.len());
        let (reigns, changes) = (Vec::new(), Vec::new());
        (known.len() <= TERMS_MAX).then(|| Search {
            names: cluster.names(),
            servers,
            quorum,
            known,
            reigns,
            changes,
            budget: BUDGET,
        })
    }

    /// Looks for a run with as few terms without entries as possible.
    fn succeeds(&mut self) -> bool {
        self.budget = BUDGET;
        (0..=SILENT_MAX).any(|silent| self.goes_on(1, silent))
    }

    /// True if the log that ends at `whole` begins with the log that ends at `part`.
    fn contains(&self, mut whole: End, part: End) -> bool {
        while whole.0 > part.0 {
            whole = self.known[&whole.0].0;
        }
        whole.0 == part.0 && whole.1 >= part.1
    }

    /// A server's log before a term begins, and the term in which it last changed.
    fn log_before(&self, server: usize, term: u64) -> (End, u64) {
        let change = self.changes.iter().rfind(|it| it.0 == server && it.1 < term);
        change.map_or(((0, 0), 0), |&(_, since, log)| (log, since))
    }

    fn voters(&self, reign: &Reign) -> impl Iterator<Item = usize> {
        (0..self.servers.len()).filter(move |at| {
            let Server { term, vote, .. } = &self.servers[*at];
            let is_free = *term > reign.term
                || vote.as_ref().is_none_or(|it| *it == self.names[reign.leader]);
            *term >= reign.term && is_free && self.log_before(*at, reign.term).0 <= reign.before
        })
    }

    /// The likeliest voters: the leader, those that still name it as their vote, and those that have its entries.
    fn quorum_of(&self, reign: &Reign) -> Vec<usize> {
        let mut voters: Vec<usize> = self.voters(reign).collect();
        sort_by_number(&mut voters, |at| match &self.servers[*at] {
            _ if *at == reign.leader => 0,
            server if server.term == reign.term && server.vote.is_some() => 1,
            server => 2 + u64::from(!self.contains(server.log, (reign.term, 0))),
        });
        voters.truncate(self.quorum);
        sort_by_number(&mut voters, |at| *at as u64);
        voters
    }

    fn is_elected(&self, reign: &Reign) -> bool {
        self.voters(reign).any(|it| it == reign.leader) && self.voters(reign).count() >= self.quorum
    }

    /// Chooses the leaders from a term on, of which at most `silent` leave no entries.
    fn goes_on(&mut self, from: u64, silent: u32) -> bool {
        let next = self.known.range(from..).next().map(|(term, logs)| (*term, *logs));
        let servers = 0..self.servers.len();

        let is_found = match next {
            None => self.finishes(0),
            Some((term, (before, after))) => {
                // The server with the most of a term's entries is the likeliest to have led it.
                let mut leaders: Vec<usize> = servers.clone().collect();
                sort_by_number(&mut leaders, |at| {
                    u64::from(!self.contains(self.servers[*at].log, after))
                });
                let given = self.servers.iter().position(|it| it.leads && it.term == term);
                leaders.retain(|it| given.is_none_or(|given| given == *it));
                leaders
                    .into_iter()
                    .any(|leader| self.elects(Reign { term, leader, before, after }, silent))
            }
        };
        if is_found || silent == 0 || next.is_some_and(|it| it.0 == from) {
            return is_found;
        }

        // A leader without entries of its own can still replicate older ones.
        servers.into_iter().any(|leader| {
            let logs = [self.log_before(leader, from).0, self.servers[leader].log];
            logs.into_iter().any(|log| {
                self.elects(Reign { term: from, leader, before: log, after: log }, silent - 1)
            })
        })
    }

    fn elects(&mut self, reign: Reign, silent: u32) -> bool {
        self.with_log(reign.leader, reign.before, &mut |search| {
            search.reigns.push(reign);
            search.changes.push((reign.leader, reign.term, reign.after));
            let is_found = search.is_elected(&reign) && search.goes_on(reign.term + 1, silent);
            if !is_found {
                search.reigns.pop();
                search.changes.pop();
            }
            is_found
        })
    }

    /// Gives the servers from this one on their given logs.
    fn finishes(&mut self, server: usize) -> bool {
        let Some(log) = self.servers.get(server).map(|it| it.log) else { return true };
        self.with_log(server, log, &mut |search| search.finishes(server + 1))
    }

    /// Lets one of the leaders so far send a server this log, if it needs that, and goes on with `then`.
    fn with_log(
        &mut self,
        server: usize,
        log: End,
        then: &mut dyn FnMut(&mut Self) -> bool,
    ) -> bool {
        let Some(budget) = self.budget.checked_sub(1) else { return false };
        self.budget = budget;

        // A follower never shortens its log unless an entry conflicts.
        let (own, since) = self.log_before(server, u64::MAX);
        if self.contains(own, log) {
            return own == log && then(self);
        }

        for at in (0..self.reigns.len()).rev() {
            let Reign { term, leader, after, .. } = self.reigns[at];
            if leader == server
                || !(since..=self.servers[server].term).contains(&term)
                || !self.contains(after, log)
            {
                continue;
            }
            self.changes.push((server, term, log));
            if self.reigns[at + 1..].iter().all(|it| self.is_elected(it)) && then(self) {
                return true;
            }
            self.changes.pop();
        }
        false
    }
}

/// The term and the index of each entry in a log that starts at index 1 and has no configuration entry.
fn entries(world: &World, node: NodeId) -> Option<Vec<End>> {
    let log = world.host(node).process.as_ref()?.view(world.cluster()).log;
    let end = |(index, cell): (u64, &LogCell)| {
        let is_plain =
            cell.index == index && !matches!(cell.label.parse(), Ok(Operation::Config(_)));
        Some((cell.number.parse().ok().filter(|term| is_plain && *term > 0)?, index))
    };
    let ends: Vec<End> = (1..).zip(&log).map(end).collect::<Option<_>>()?;
    ends.is_sorted().then_some(ends)
}

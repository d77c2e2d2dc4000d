//! Runs of Basic Paxos in which a generator decides which messages arrive, and the real nodes decide everything else.

use crate::session::random::Random;
use crate::tools::practice::play::Play;
use quorarium_engine::wording::and_list;
use std::fmt;

/// The proposer that takes no part in a [`Past`], so that a question can be about its first proposal.
pub(super) const NEWCOMER: usize = 3;

/// One value for each proposer.
pub(super) const VALUES: [&str; 4] = ["W", "X", "Y", "Z"];

/// A proposal number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Number {
    pub round: usize,
    pub proposer: usize,
}

impl Number {
    /// The name of the proposer that owns this number.
    pub(super) fn owner(self) -> String {
        format!("P{}", self.proposer + 1)
    }
}

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.round, self.owner())
    }
}

/// A proposal number with its value.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Proposal {
    pub n: Number,
    pub value: String,
}

impl fmt::Display for Proposal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "({}, {})", self.n, self.value)
    }
}

pub(super) fn name(acceptor: usize) -> String {
    format!("A{}", acceptor + 1)
}

pub(super) fn names(acceptors: &[usize]) -> String {
    and_list(acceptors.iter().copied().map(name))
}

/// Increasing numbers for these proposers. Some share a round, so that the proposer's ID has to break the tie.
pub(super) fn numbers(random: &mut Random, proposers: &[usize]) -> Vec<Number> {
    let mut last = Number { round: 0, proposer: usize::MAX };
    let next = |proposer: &usize| {
        let is_tie = *proposer > last.proposer && random.chance(45);
        let round = last.round + if is_tie { 0 } else { random.pick(&[1, 1, 2]) };
        last = Number { round, proposer: *proposer };
        last
    };
    proposers.iter().map(next).collect()
}

/// The setup of a scenario in which nothing happens by itself.
pub(super) fn setup(title: &str, acceptors: usize) -> String {
    format!(
        "title {title}\ncluster paxos proposers=4 acceptors={acceptors} learners=0\nseed 1\ntimers manual\nnetwork manual\n"
    )
}

/// Runs Phase 1 with these acceptors, and returns the value that the proposer then sends in its Accept, if it sends one.
pub(super) fn prepare(
    play: &mut Play,
    n: Number,
    own: &str,
    acceptors: &[usize],
) -> Result<Option<String>, String> {
    let proposer = n.owner();
    play.run(&format!("propose {proposer} {own} n={}", n.round))?;
    deliver(play, n, "Prepare", acceptors)?;
    collect_promises(play, n)
}

/// Delivers the promises that are in flight, and returns the value of the Accept that follows, if one does.
pub(super) fn collect_promises(play: &mut Play, n: Number) -> Result<Option<String>, String> {
    let proposer = n.owner();
    play.run(&format!("deliver *->{proposer} Promise all"))?;
    let has_quorum = play.value(&proposer, "phase").to_string() == "accept";
    Ok(has_quorum.then(|| play.value(&proposer, "value").to_string()))
}

/// Delivers a proposer's Prepare or Accept to these acceptors.
pub(super) fn deliver(
    play: &mut Play,
    n: Number,
    kind: &str,
    acceptors: &[usize],
) -> Result<(), String> {
    let mut lines =
        acceptors.iter().map(|it| format!("deliver {}->{} {kind}", n.owner(), name(*it)));
    lines.try_for_each(|line| play.run(&line))
}

/// Drops the proposers' requests to all acceptors except these.
pub(super) fn drop_outside(play: &mut Play, acceptors: &[usize]) -> Result<(), String> {
    play.drop_where(|_, to, _| acceptors.iter().all(|it| name(*it) != to))
}

/// The value that a majority has accepted in one proposal, according to the simulator's safety checker.
pub(super) fn chosen(play: &Play) -> Option<String> {
    let value = play.session().world().global("chosen")?.to_string();
    (value != "none").then_some(value)
}

/// A proposal that reached Phase 2.
#[derive(Clone)]
pub(super) struct Attempt {
    pub proposal: Proposal,
    /// The value that the proposer wanted.
    own: &'static str,
    promised_by: Vec<usize>,
    pub accepted_by: Vec<usize>,
}

/// A few proposals in increasing order. Every reachable state has such a past, because an acceptor never goes back to a
/// lower number.
pub(super) struct Past {
    pub acceptors: usize,
    pub attempts: Vec<Attempt>,
    /// The first attempt after which a value was chosen.
    pub decisive: Option<usize>,
}

impl Past {
    /// Runs one attempt for each element of `reach`, which is the number of acceptors that its Accept reaches.
    pub(super) fn new(
        random: &mut Random,
        acceptors: usize,
        values: &[&'static str],
        reach: &[usize],
    ) -> Result<Past, String> {
        let mut proposers: Vec<usize> = (0..NEWCOMER).collect();
        random.shuffle(&mut proposers);
        let proposers: Vec<usize> = proposers.into_iter().cycle().take(reach.len()).collect();
        let mut play = Play::start(&setup("Past", acceptors))?;
        let mut past = Past { acceptors, attempts: Vec::new(), decisive: None };
        for (n, reach) in numbers(random, &proposers).into_iter().zip(reach) {
            // A proposer that hears from the least informed acceptors is the most likely to propose a different value.
            let promised_by = past.draw(random, past.majority(), 80);
            let accepted_by =
                past.draw(random, *reach, if past.decisive.is_some() { 0 } else { 50 });
            let own = values[n.proposer];
            let value = prepare(&mut play, n, own, &promised_by)?.ok_or("Phase 1 failed")?;
            deliver(&mut play, n, "Accept", &accepted_by)?;
            play.run("drop all")?;
            past.decisive = past.decisive.or(chosen(&play).map(|_| past.attempts.len()));
            let proposal = Proposal { n, value };
            past.attempts.push(Attempt { proposal, own, promised_by, accepted_by });
        }
        Ok(past)
    }

    /// Picks some acceptors. With the given probability, they are those whose accepted proposals are the oldest.
    fn draw(&self, random: &mut Random, count: usize, percent_oldest: usize) -> Vec<usize> {
        let mut drawn: Vec<usize> = (0..self.acceptors).collect();
        random.shuffle(&mut drawn);
        // Unlike `chance`, this draws a number for 0% too, which the links to problems depend on.
        if random.below(100) < percent_oldest {
            drawn.sort_by_key(|acceptor| self.accepted(*acceptor));
        }
        (0..self.acceptors).filter(|it| drawn[..count].contains(it)).collect()
    }

    pub(super) fn majority(&self) -> usize {
        self.acceptors / 2 + 1
    }

    /// All smallest majorities, in random order.
    pub(super) fn majorities(&self, random: &mut Random) -> Vec<Vec<usize>> {
        let members = |set: usize| (0..self.acceptors).filter(|it| set >> it & 1 == 1).collect();
        let mut sets: Vec<Vec<usize>> = (0..1 << self.acceptors).map(members).collect();
        sets.retain(|set| set.len() == self.majority());
        random.shuffle(&mut sets);
        sets
    }

    /// The last proposal that an acceptor has accepted.
    pub(super) fn accepted(&self, acceptor: usize) -> Option<&Proposal> {
        let last = self.attempts.iter().rfind(|it| it.accepted_by.contains(&acceptor));
        last.map(|it| &it.proposal)
    }

    /// The proposals that these acceptors would report.
    pub(super) fn reports(&self, acceptors: &[usize]) -> Vec<&Proposal> {
        acceptors.iter().filter_map(|it| self.accepted(*it)).collect()
    }

    /// The first attempts only.
    pub(super) fn prefix(&self, count: usize) -> Past {
        let decisive = self.decisive.filter(|index| *index < count);
        Past { acceptors: self.acceptors, attempts: self.attempts[..count].to_vec(), decisive }
    }

    /// The highest round so far.
    pub(super) fn last_round(&self) -> usize {
        self.attempts.last().map_or(0, |it| it.proposal.n.round)
    }

    /// Starts a scenario from the disks that the acceptors have in another run.
    pub(super) fn resume(&self, title: &str, from: &Play) -> Result<Play, String> {
        let mut text = setup(title, self.acceptors) + "set nack off\n";
        for acceptor in (0..self.acceptors).map(name) {
            let [promised, accepted] =
                ["promised", "accepted"].map(|variable| from.value(&acceptor, variable));
            text += &format!("given {acceptor} promised={promised} accepted={accepted}\n");
        }
        Play::start(&text)
    }

    /// Runs the attempts again, with a caption for each.
    pub(super) fn replay(&self, title: &str) -> Result<Play, String> {
        let mut play = Play::start(&setup(title, self.acceptors))?;
        for (index, attempt) in self.attempts.iter().enumerate() {
            let Attempt { proposal: Proposal { n, value }, own, promised_by, accepted_by } =
                attempt;
            prepare(&mut play, *n, own, promised_by)?;
            deliver(&mut play, *n, "Accept", accepted_by)?;
            let outcome = match self.decisive {
                Some(decisive) if index == decisive => {
                    format!("That is a majority, so {value} is chosen.")
                }
                Some(decisive) if index > decisive => format!("{value} is still the chosen value."),
                _ => "That is not a majority, so no value is chosen.".to_string(),
            };
            play.note(&format!(
                "With promises from {}, {} proposes {value} in proposal {n}. Its Accept reaches {}. {outcome}",
                names(promised_by),
                n.owner(),
                names(accepted_by)
            ));
            play.run("drop all")?;
        }
        Ok(play)
    }
}

//! Which side of a partition makes progress? Each side of a real Raft cluster tries to elect a leader and commit a write.

use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Node, Problem, Reason, Side, Subquestion};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::{msg, tr};
use quorarium_engine::wording::and_list;

const PARTS: usize = 3;

#[derive(Clone)]
struct Member {
    name: String,
    side: usize,
    is_voter: bool,
    is_up: bool,
}

#[derive(Clone)]
struct Cluster {
    members: Vec<Member>,
    sides: usize,
    /// The voter that was the leader before the partition.
    leader: String,
}

impl Cluster {
    fn names(&self, is_in: impl Fn(&Member) -> bool) -> Vec<&str> {
        self.members.iter().filter(|it| is_in(it)).map(|it| it.name.as_str()).collect()
    }

    fn running_voters(&self, side: usize) -> Vec<&str> {
        self.names(|it| it.side == side && it.is_voter && it.is_up)
    }

    fn voters(&self) -> usize {
        self.names(|it| it.is_voter).len()
    }

    fn has_learners(&self) -> bool {
        self.members.iter().any(|it| !it.is_voter)
    }

    fn quorum(&self) -> usize {
        self.voters() / 2 + 1
    }

    /// The most running voters on any side.
    fn strongest(&self) -> usize {
        (0..self.sides).map(|side| self.running_voters(side).len()).max().unwrap_or_default()
    }

    /// The side that has enough running voters. Drafts use this to mix their answers evenly.
    fn favorite(&self) -> Option<usize> {
        (0..self.sides).find(|side| self.running_voters(*side).len() >= self.quorum())
    }

    /// True if every side has a voter that can run for election, and one node more or less could change the answer.
    fn is_close(&self) -> bool {
        (0..self.sides).all(|side| !self.running_voters(side).is_empty())
            && (self.quorum() - 1..=self.quorum()).contains(&self.strongest())
    }

    /// The clusters that differ from this one in a single node.
    fn variants(&self) -> Vec<Case> {
        let mut variants = Vec::new();
        for (at, Member { name, side, is_voter, is_up }) in self.members.iter().enumerate() {
            let mut add = |change: Change| {
                let mut cluster = self.clone();
                let label = change.apply(&mut cluster.members, at);
                variants.push(Case { label, change: Some(change), cluster });
            };
            if *is_up {
                add(Change::Crash);
                add(Change::Move((side + 1) % self.sides));
            } else {
                add(Change::Survive);
            }
            if !is_voter {
                add(Change::Promote);
            } else if !is_up && *name != self.leader {
                add(Change::Remove);
            }
        }
        variants.retain(|it| it.cluster.is_close() && it.cluster.voters() >= 4);
        variants
    }
}

/// What a part assumes to be different about one node.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Change {
    Crash,
    Survive,
    Move(usize),
    Promote,
    Remove,
}

impl Change {
    /// Changes a member, and returns the part's label.
    fn apply(self, members: &mut Vec<Member>, at: usize) -> String {
        let name = members[at].name.clone();
        match self {
            Change::Crash => {
                members[at].is_up = false;
                tr!("If {name} crashes", name)
            }
            Change::Survive => {
                members[at].is_up = true;
                tr!("If {name} had not crashed", name)
            }
            Change::Move(side) => {
                members[at].side = side;
                tr!("If {name} were on side {side}", name, side = side + 1)
            }
            Change::Promote => {
                members[at].is_voter = true;
                tr!("If {name} had been promoted to a voter before the partition", name)
            }
            Change::Remove => {
                members.remove(at);
                tr!("If {name} had been removed from the cluster before the partition", name)
            }
        }
    }
}

/// The cluster that one part asks about.
struct Case {
    label: String,
    change: Option<Change>,
    cluster: Cluster,
}

/// The cases of a problem. The first is the cluster as the figure shows it.
fn cases(random: &mut Random) -> Result<Vec<Case>, String> {
    let sides = random.pick(&[2, 2, 3]);
    // Most random partitions leave no side with a quorum, so the drafts aim for an even mix of answers.
    let side = random.below(sides);
    let third = match random.below(100) {
        ..45 if sides == 2 => Some(1 - side),
        ..90 => Some(side),
        _ => None,
    };
    let mut aims = [Some(side), None, third];
    random.shuffle(&mut aims);
    random.until(|random| draft(random, sides, aims))
}

/// True if the problem has a learner or a membership change, which the course teaches long after quorums.
pub(super) fn is_advanced(random: &mut Random) -> bool {
    let is_advanced =
        |case: &Case| case.cluster.has_learners() || case.change == Some(Change::Remove);
    cases(random).is_ok_and(|cases| cases.iter().any(is_advanced))
}

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let cases = cases(random)?;
    let cluster = &cases[0].cluster;
    let node = |member: &Member| {
        let note = match member.is_voter {
            true if member.name == cluster.leader => tr!("leader"),
            true => "",
            false => tr!("learner"),
        };
        Node { name: member.name.clone(), crashed: !member.is_up, note: note.into() }
    };
    let side = |side: usize| Side {
        label: side_name(side),
        nodes: cluster.members.iter().filter(|it| it.side == side).map(node).collect(),
    };
    let parts = cases.iter().map(|case| part(&case.label, &case.cluster));
    Ok(Problem {
        question: tr!("Which side of the partition can make progress?").into(),
        assumptions: assumptions(cluster),
        figure: Figure::Network { sides: (0..cluster.sides).map(side).collect() },
        message: None,
        prompt: tr!("Which side can commit a write?").into(),
        parts: parts.collect::<Result<_, _>>()?,
        takeaway: match cluster.has_learners() {
            true => tr!("A side makes progress only if its running voters are more than half of all voters in the configuration. Crashed voters still count toward that total, and learners never count. It does not matter where the old leader is.").into(),
            false => tr!("A side makes progress only if its running voters are more than half of all voters. Crashed voters still count toward that total. It does not matter where the old leader is.").into(),
        },
    })
}

fn assumptions(cluster: &Cluster) -> String {
    let voters = match cluster.has_learners() {
        true => tr!(
            "A node that is marked as a learner stores the data, but does not vote. Every other node is a voter."
        ),
        false => tr!("Every node is a voter."),
    };
    tr!(
        "This cluster is partitioned, so nodes can reach only their own side. {leader} was the leader before the partition, and all nodes had the same data. {voters} Each case starts from the picture, and leaves enough time to elect a new leader.",
        leader = cluster.leader,
        voters
    )
}

fn side_name(side: usize) -> String {
    tr!("Side {side}", side = side + 1)
}

/// Drafts a cluster and its variants. `aims` names for each case the side that should have enough voters.
fn draft(random: &mut Random, sides: usize, aims: [Option<usize>; PARTS]) -> Option<Vec<Case>> {
    let voters = random.pick(&[4, 5, 5, 6, 6, 7, 7]);
    let size = (voters + random.pick(&[0, 0, 1, 2])).min(8);
    let member = |at: usize| Member {
        name: format!("S{}", at + 1),
        side: random.below(sides),
        is_voter: at < voters,
        is_up: at >= voters || random.chance(80),
    };
    let members: Vec<Member> = (0..size).map(member).collect();
    let cluster = Cluster { leader: members[random.below(voters)].name.clone(), members, sides };
    let has_trap =
        voters.is_multiple_of(2) || cluster.members.iter().any(|it| !it.is_up || !it.is_voter);
    if !cluster.is_close() || !has_trap || cluster.favorite() != aims[0] {
        return None;
    }
    let mut variants = cluster.variants();
    random.shuffle(&mut variants);
    // Changes to the configuration are the rarest variants, and the most instructive.
    let prefers_change = random.chance(60);
    variants.sort_by_key(|it| prefers_change && it.cluster.voters() == voters);
    let mut cases = vec![Case { label: tr!("As shown").into(), change: None, cluster }];
    for aim in &aims[1..] {
        let is_new = |variant: &Case| cases.iter().all(|it| it.change != variant.change);
        let at = variants.iter().position(|it| it.cluster.favorite() == *aim && is_new(it))?;
        cases.push(variants.remove(at));
    }
    Some(cases)
}

/// Elects the leader, adds the learners, and then applies the faults.
fn start(cluster: &Cluster) -> Result<Play, String> {
    let (voters, leader) = (cluster.names(|it| it.is_voter), &cluster.leader);
    let mut play = Play::start(&format!(
        "title Which side makes progress?\ncluster raft {}\nseed 1\ntimers manual\ntimeout {leader}\nsettle",
        voters.join(" ")
    ))?;
    for learner in cluster.names(|it| !it.is_voter) {
        play.run(&format!("add {learner} learner"))?;
        play.run("settle")?;
    }
    play.note(&format!(
        "{leader} is the leader. There are {} voters, so a quorum is {}.",
        voters.len(),
        cluster.quorum()
    ));
    let sides = (0..cluster.sides).map(|side| cluster.names(|it| it.side == side).join(" "));
    play.run(&format!("partition {}", sides.collect::<Vec<_>>().join(" | ")))?;
    let crashed = cluster.names(|it| !it.is_up);
    crashed.iter().try_for_each(|name| play.run(&format!("crash {name}")))?;
    play.note(&match crashed.len() {
        0 => "The network is partitioned.".to_string(),
        1 => format!("The network is partitioned, and {} crashes.", and_list(crashed)),
        _ => format!("The network is partitioned, and {} crash.", and_list(crashed)),
    });
    Ok(play)
}

/// Has one side elect a leader if it lacks one, and returns true if that leader commits a write.
fn try_side(play: &mut Play, cluster: &Cluster, side: usize) -> Result<bool, String> {
    let (voters, number) = (cluster.running_voters(side), side + 1);
    let has_leader = voters.contains(&cluster.leader.as_str());
    let me = if has_leader { cluster.leader.as_str() } else { voters[0] };
    let (count, needed) = (voters.len(), cluster.quorum());
    if !has_leader {
        play.run(&format!("timeout {me}"))?;
        play.run("settle")?;
        if play.value(me, "role").to_string() != "leader" {
            play.note(&format!(
                "On side {number}, {me} runs for election, but gets only {count} of the {needed} votes that it needs."
            ));
            play.about(&format!("votes for {me}"));
            return Ok(false);
        }
        play.note(&format!(
            "On side {number}, {me} runs for election, and wins with {count} votes."
        ));
    }
    play.run(&format!("request x={number} as c{number} to {me}"))?;
    play.run("settle")?;
    let committed = play.session().world().global("committed");
    let write = Value::Word(format!("x={number}"));
    let commits = matches!(committed, Some(Value::List(commands)) if commands.contains(&write));
    play.note(&match commits {
        true => format!("On side {number}, {me} replicates x←{number} to {count} voters, including itself. That is a quorum, so the write is committed."),
        false => format!("On side {number}, {me} still acts as the leader, but x←{number} reaches only {count} of the {needed} voters that it needs. The write is not committed."),
    });
    play.about(&format!("entry x={number} for {me}"));
    Ok(commits)
}

fn part(label: &str, cluster: &Cluster) -> Result<Subquestion, String> {
    let mut play = start(cluster)?;
    let mut winner = None;
    // The strongest side goes last, so that the scenario ends with the step that decides the answer.
    let mut sides: Vec<usize> = (0..cluster.sides).collect();
    sides.sort_by_key(|side| cluster.running_voters(*side).len());
    for side in sides {
        if try_side(&mut play, cluster, side)? {
            winner = Some(side);
        }
    }
    if winner.is_none() {
        play.note("No side can make progress.");
    }

    let (count, voters) = (cluster.strongest(), cluster.voters());
    Ok(Subquestion {
        label: label.into(),
        row: None,
        choices: (0..cluster.sides).map(side_name).chain([tr!("No side").to_string()]).collect(),
        answer: winner.unwrap_or(cluster.sides),
        verdict: match winner {
            Some(side) => {
                tr!("{side}: {count} of {voters} voters", side = side_name(side), count, voters)
            }
            None => tr!("No side: at most {count} of {voters} voters", count, voters),
        },
        explanation: explain(cluster, winner),
        reason: Reason::rule(msg!("Majority quorum"), play.rule("raft.majority")?),
        show: play.into_text(),
    })
}

fn explain(cluster: &Cluster, winner: Option<usize>) -> String {
    let (voters, quorum, leader) = (cluster.voters(), cluster.quorum(), &cluster.leader);
    let mut sentences = vec![match cluster.members.iter().all(|it| it.is_up || !it.is_voter) {
        true => tr!("A quorum is {quorum} of the {voters} voters.", quorum, voters),
        false => tr!(
            "A quorum is {quorum} of the {voters} voters, however many of them have crashed.",
            quorum,
            voters
        ),
    }];
    let count = cluster.strongest();
    sentences.push(match winner.map(|side| cluster.running_voters(side)) {
        Some(running) if running.contains(&leader.as_str()) => tr!(
            "{running} are a quorum, so {leader} stays the leader and keeps committing.",
            running = and_list(running),
            leader
        ),
        Some(running) => {
            tr!("{running} are a quorum, so they elect a new leader.", running = and_list(running))
        }
        None if 2 * count == voters => {
            tr!(
                "No side has more than {count} running voters, and exactly half is not a majority.",
                count
            )
        }
        None => tr!("No side has more than {count} running voters.", count),
    });
    let seems_enough =
        |side: &usize| cluster.names(|it| it.side == *side && it.is_up).len() >= quorum;
    if let Some(side) = (0..cluster.sides).filter(seems_enough).find(|it| Some(*it) != winner) {
        let side = side_name(side);
        sentences.push(tr!("{side} has enough running nodes, but learners do not count.", side));
    }
    sentences.join(" ")
}

//! The disks of five ZooKeeper servers, as a real run with several leaders and many crashes has left them.

use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Cell, LogRow};
use quorarium_engine::protocol::command::Origin;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::wording::and_list;
use std::fmt;

pub(super) const SERVERS: usize = 5;
pub(super) const QUORUM: usize = 3;

/// The most transactions that fit into a row of the figure.
const HISTORY_MAX: usize = 7;

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Zxid {
    pub epoch: u64,
    counter: u64,
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.epoch, self.counter)
    }
}

/// One server's disk.
#[derive(Clone)]
pub(super) struct Disk {
    pub current_epoch: u64,
    pub history: Vec<Zxid>,
    /// The variables as a `given` line sets them.
    given: String,
}

impl Disk {
    fn read(play: &Play, server: usize) -> Option<Disk> {
        let me = name(server);
        let [accepted, current] = ["acceptedEpoch", "currentEpoch"].map(|it| play.value(&me, it));
        let Value::Number(current) = current else { return None };
        let world = play.session().world();
        let node = world.cluster().node(&me)?;
        let log = world.node_view(node).or_else(|| world.disk_view(node))?.log;
        let zxid = |Origin { epoch, counter }| Zxid { epoch, counter };
        let history: Vec<Zxid> = log.iter().map(|it| it.origin.map(zxid)).collect::<Option<_>>()?;

        // Without their commands, the transactions look as they do in the figure, and whole histories fit.
        let zxids = Vec::from_iter(history.iter().map(Zxid::to_string)).join(" ");
        let given = format!("acceptedEpoch={accepted} currentEpoch={current} history=[{zxids}]");
        Some(Disk { current_epoch: current.unsigned_abs(), history, given })
    }

    pub(super) fn last(&self) -> Zxid {
        self.history.last().copied().unwrap_or_default()
    }

    /// The history as a row of the figure, with its last `marked` transactions marked.
    pub(super) fn row(&self, server: usize, note: String, marked: usize) -> LogRow {
        let cell = |(at, zxid): (usize, &Zxid)| {
            let marked = at + marked >= self.history.len();
            Some(Cell { term: zxid.epoch, text: zxid.to_string(), marked })
        };
        LogRow {
            label: name(server),
            cells: self.history.iter().enumerate().map(cell).collect(),
            note,
        }
    }
}

pub(super) fn name(server: usize) -> String {
    format!("S{}", server + 1)
}

pub(super) fn names(servers: &[usize]) -> String {
    and_list(servers.iter().copied().map(name))
}

/// The servers that are not among these.
pub(super) fn others(servers: &[usize]) -> Vec<usize> {
    (0..SERVERS).filter(|it| !servers.contains(it)).collect()
}

/// Applies a statement such as `crash` to each of these servers.
pub(super) fn for_each(play: &mut Play, verb: &str, servers: &[usize]) -> Result<(), String> {
    servers.iter().try_for_each(|server| play.run(&format!("{verb} {}", name(*server))))
}

/// The setup of a scenario, with more lines of setup and these disks.
pub(super) fn setup(title: &str, more: &str, disks: &[Disk]) -> String {
    let line = |(server, disk): (usize, &Disk)| format!("given {} {}", name(server), disk.given);
    let given = disks.iter().enumerate().map(line).collect::<Vec<_>>().join("\n");
    format!("title {title}\ncluster zab S1 S2 S3 S4 S5\nseed 1\nset mode zookeeper\n{more}{given}")
}

/// Runs an election among the running servers, which must be a quorum, and returns the winner. The timers must be manual.
pub(super) fn elect(play: &mut Play, running: &[usize]) -> Result<usize, String> {
    play.run("settle")?;
    running.iter().try_for_each(|it| play.run(&format!("timeout {} finalize", name(*it))))?;
    let leads = |server: &usize| play.value(&name(*server), "role").to_string() == "leading";
    running.iter().copied().find(leads).ok_or_else(|| "no server was elected".to_string())
}

/// Draws some servers. `absent` is usually left out, because a leader's uncommitted transactions survive if it returns.
pub(super) fn draw(random: &mut Random, count: usize, absent: usize) -> Vec<usize> {
    let mut drawn = if random.chance(85) { others(&[absent]) } else { others(&[]) };
    random.shuffle(&mut drawn);
    others(&others(&drawn[..count]))
}

/// Runs this many epochs, and returns the disks and the last leader, or `None` if a history has grown too long.
pub(super) fn run_epochs(
    random: &mut Random,
    epochs: usize,
    is_last_idle: bool,
) -> Result<Option<(Vec<Disk>, usize)>, String> {
    let mut play = Play::start(&setup("Past", "timers manual\n", &[]))?;
    for_each(&mut play, "crash", &others(&[]))?;
    // With empty disks, the highest ID wins. Leaving S5 out keeps it from being the first leader every time.
    let (mut leader, mut writes) = (SERVERS - 1, 0);
    for epoch in 1..=epochs {
        let count = random.pick(&[3, 3, 4]);
        let mut running = draw(random, count, leader);
        for_each(&mut play, "restart", &running)?;
        leader = elect(&mut play, &running)?;
        play.run("settle")?;
        if epoch == 1 {
            // The others join late, so that no history is empty.
            for_each(&mut play, "restart", &others(&running))?;
            play.run("settle")?;
            running = others(&[]);
        }
        running.retain(|it| *it != leader);
        random.shuffle(&mut running);
        running.push(leader);
        // The servers crash one by one, so each misses a different part of the epoch's transactions.
        for (crashed, server) in running.into_iter().enumerate() {
            let count = match (epoch, crashed) {
                _ if epoch == epochs && is_last_idle => 0,
                (1, 0) => random.within(1..=2),
                _ if server == leader => random.pick(&[0, 1, 1, 2]),
                _ => random.pick(&[0, 1]),
            };
            for _ in 0..count {
                writes += 1;
                play.run(&format!("request x={writes} to {}", name(leader)))?;
            }
            play.run("settle")?;
            for_each(&mut play, "crash", &[server])?;
        }
    }
    let disks: Option<Vec<Disk>> = (0..SERVERS).map(|it| Disk::read(&play, it)).collect();
    let disks = disks.ok_or("a server's disk could not be read")?;
    let fits = disks.iter().all(|disk| disk.history.len() <= HISTORY_MAX);
    Ok(fits.then_some((disks, leader)))
}

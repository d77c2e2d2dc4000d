//! The inputs of a range, and the scenario that replays them in an ordinary Raft lab.

use super::descriptor::RangeId;
use super::range::{BIRTH, Range};
use super::{MultiRaft, NEVER, SECOND, StoreId};
use crate::protocol::cluster::NodeId;
use crate::protocol::time::{LONGEST, Micros};
use std::fmt::Write;
use std::rc::Rc;

/// The number of inputs that all ranges together can record.
const SHARED: usize = 320_000;
/// The maximum for one range. With the waits between them, this many inputs fill a scenario.
const INPUTS_MAX: usize = 20_000;

/// An input, in the form in which a lab replays it.
pub(super) enum Recorded {
    Deliver(u32),
    Drop(u32),
    Fire(NodeId, u8),
    Sync(NodeId),
    Crash(NodeId),
    Restart(NodeId),
    Pause(NodeId),
    Resume(NodeId),
    /// Any less common input. The pointer is thin, so that the enum stays small.
    Line(Rc<String>),
    /// With a rule off, a disk was overwritten, which no statement can express.
    Overwritten,
}

impl From<String> for Recorded {
    fn from(line: String) -> Recorded {
        Recorded::Line(Rc::new(line))
    }
}

/// The inputs of a range since its creation, up to its limit.
pub(super) struct Record {
    /// The lines that set the options as they were at the range's creation.
    options: Rc<String>,
    inputs: Vec<(Micros, Recorded)>,
    /// The time of the first input that was over the limit.
    full_at: Micros,
}

impl Record {
    pub fn new(options: Rc<String>) -> Record {
        Record { options, inputs: Vec::new(), full_at: NEVER }
    }
}

/// Why a range has no scenario.
#[derive(Debug, PartialEq, Eq)]
pub enum Unrecorded {
    /// The range had more inputs than its share. The same run records them all if the range is
    /// [watched](super::Setup::watched).
    Unwatched,
    /// No lab can replay the range, for this reason.
    Unfit(String),
}

/// The `run` lines for a duration, which may be too long for a single line.
pub fn run_lines(length: Micros) -> String {
    format!("run {LONGEST}\n").repeat((length.0 / LONGEST.0) as usize)
        + &format!("run {}\n", Micros(length.0 % LONGEST.0))
}

impl MultiRaft {
    pub(super) fn record(&mut self, range: RangeId, input: Recorded) {
        let share = if self.setup.watched == Some(range) {
            INPUTS_MAX
        } else {
            INPUTS_MAX.min(SHARED / self.ranges.len())
        };
        let record = &mut self.ranges[range.index()].record;
        match record.inputs.len() < share {
            true => record.inputs.push((self.now, input)),
            false => record.full_at = record.full_at.min(self.now),
        }
    }

    /// Records that links between stores are cut or healed, as far as they join replicas of a range.
    pub(super) fn record_links(&mut self, id: RangeId, verb: &str, links: &[(StoreId, StoreId)]) {
        let (range, names) = (self.range(id), self.cluster(id));
        let pairs = names.nodes().flat_map(|from| names.others(from).map(move |to| (from, to)));
        let meant = pairs
            .filter(|(from, to)| links.contains(&(range.store_of(*from), range.store_of(*to))));
        let words = meant.fold(String::new(), |words, (from, to)| {
            words + " " + names.name(from) + "->" + names.name(to)
        });
        if !words.is_empty() {
            self.record(id, format!("{verb}{words}").into());
        }
    }

    /// A range up to an instant, as a scenario in which nothing happens by itself.
    pub fn scenario_of(&self, id: RangeId, until: Micros) -> Result<String, Unrecorded> {
        let (Range { record, born_with, .. }, names) = (self.range(id), self.cluster(id));
        if record.full_at <= until {
            return Err(match record.inputs.len() {
                INPUTS_MAX => Unrecorded::Unfit(format!(
                    "its history has too many steps for the lab, so rewind to before {} s",
                    record.full_at.0 / SECOND.0
                )),
                _ => Unrecorded::Unwatched,
            });
        }
        let mut text = format!(
            "cluster raft {}\nseed {}\n{}timers manual\nnetwork manual\n",
            names.members(),
            self.seed_of(id),
            record.options
        );
        if self.options.disk() > Micros::ZERO {
            let _ = writeln!(text, "set disk {LONGEST}");
        }
        for name in names.founders().iter().map(|node| names.name(node)) {
            let Some(pairs) = born_with else { break };
            let _ = writeln!(text, "given {name} snapshotIndex={BIRTH} snapshotTerm={BIRTH}");
            for some in pairs.chunks(100) {
                let words: Vec<String> =
                    some.iter().map(|(key, value)| format!("{key}={value}")).collect();
                let _ = writeln!(text, "given {name} state=[{}]", words.join(" "));
            }
        }
        // Options that were set later are not part of the setup, even at the first instant.
        text += "run 0ms\n";
        let mut now = Micros::ZERO;
        for (at, input) in record.inputs.iter().take_while(|(at, _)| *at <= until) {
            if *at > now {
                text += &run_lines(*at - now);
            }
            now = *at;
            let _ = match input {
                Recorded::Deliver(number) => writeln!(text, "deliver #{number}"),
                Recorded::Drop(number) => writeln!(text, "drop #{number}"),
                Recorded::Fire(node, timer) => writeln!(
                    text,
                    "timeout {} {}",
                    names.name(*node),
                    self.raft.timer((*timer).into()).name
                ),
                Recorded::Sync(node) => writeln!(text, "sync {}", names.name(*node)),
                Recorded::Crash(node) => writeln!(text, "crash {}", names.name(*node)),
                Recorded::Restart(node) => writeln!(text, "restart {}", names.name(*node)),
                Recorded::Pause(node) => writeln!(text, "pause {}", names.name(*node)),
                Recorded::Resume(node) => writeln!(text, "resume {}", names.name(*node)),
                Recorded::Line(line) => writeln!(text, "{line}"),
                Recorded::Overwritten => {
                    return Err(Unrecorded::Unfit(
                        "a split overwrote the disk of one of its replicas, and the lab cannot replay that".to_string(),
                    ));
                }
            };
        }
        Ok(text + &run_lines(until - now))
    }
}

//! A protocol's own wording of sentences and labels that every lab has.

use crate::translation::{fill, msg};

/// English texts, which are translated when they are shown. A text must have the placeholders of
/// the one in [`Words::USUAL`], in the same order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Words {
    /// The leader in an error message, which is not translated.
    pub leader: &'static str,
    /// The timeline's band while no node leads.
    pub no_leader: &'static str,
    /// The same in a comparison, with its length.
    pub no_leader_for: &'static str,
    /// The timeline's band while a leader is being chosen.
    pub election: &'static str,
    /// The title of that band.
    pub lane: &'static str,
    /// A leader's band in a comparison.
    pub band: &'static str,
    /// A leader's band in the timeline.
    pub leads: &'static str,
    /// The same with its epoch.
    pub leads_in: &'static str,
    /// The bands of a comparison, for a screen reader.
    pub periods: &'static str,
    /// The button that isolates the leader.
    pub isolate: &'static str,
    /// The button that leaves the leader in a minority.
    pub outnumber: &'static str,
    /// Where the model checker sends a write.
    pub write_target: &'static str,
    /// A comparison's result before any leader has stepped down.
    pub none_stepped_down: &'static str,
    /// Its detail if two leaders have overlapped.
    pub both_led: &'static str,
    /// Its detail if they have not.
    pub no_successor: &'static str,
    /// A comparison's result after a failover, which the time follows.
    pub failover: &'static str,
    /// The label of entries that a node has cut off its log.
    pub truncated: &'static str,
    /// The leader after a verb, as on the Crash button.
    pub leader_as_object: &'static str,
    /// Where a client sends a request if the user names no node.
    pub default_server: &'static str,
    /// The sentence that excuses a stale read, if only some reads may be stale.
    pub stale_reads: Option<&'static str>,
}

impl Words {
    /// The words of a protocol with a leader and elections.
    pub const USUAL: Words = Words {
        leader: "leader",
        no_leader: msg!("no leader"),
        no_leader_for: msg!("no leader, {length}"),
        election: msg!("election"),
        lane: msg!("Leader"),
        band: msg!("Leader {name}"),
        leads: msg!("{name} leads"),
        leads_in: msg!("{name} leads, {number}"),
        periods: msg!("Leaders: {leaders}"),
        isolate: msg!("Isolate the leader"),
        outnumber: msg!("Leader in the minority"),
        write_target: msg!("A client write sets x at a leader."),
        none_stepped_down: msg!("No leader has stepped down yet"),
        both_led: msg!("{old} and {new} both acted as the leader for {time}."),
        no_successor: msg!("No other node became the leader before then."),
        failover: msg!("{leader} becomes the new leader after "),
        truncated: msg!("truncated"),
        leader_as_object: msg!("leader {name}"),
        default_server: msg!("the leader"),
        stale_reads: None,
    };

    /// A leader that has this role and this name, as the object of a verb: "leader A".
    pub fn name_leader(&self, role: &str, name: &str) -> String {
        // A learner's node chooses the name of its role.
        let text = if role == "primary" { msg!("primary {name}") } else { self.leader_as_object };
        fill(text, &[&name])
    }
}

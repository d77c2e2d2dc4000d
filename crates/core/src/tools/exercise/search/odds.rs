//! The probabilities that shape a run without a clock.
//!
//! Each run has a theme and draws its own probabilities, because a bug that needs a lot of one fault is often hidden by
//! another (Groce and others, "Swarm Testing", ISSTA 2012).

use crate::session::random::Random;

/// Probabilities in percent.
#[derive(Clone, Copy, Debug, Default)]
pub struct Odds {
    /// A new message is held back.
    pub hold: u32,
    /// A held message arrives next.
    pub release: u32,
    /// A message is duplicated just before it arrives.
    pub duplicate: u32,
    /// A reply is saved until its receiver has the same role again in a later term.
    pub save_reply: u32,
    /// Something else happens although messages are waiting.
    pub interrupt: u32,
    /// A second node times out right after the first.
    pub rival: u32,
    /// A reign includes all nodes instead of a bare majority.
    pub everyone: u32,
    /// A reign ends right after its leader has appended a command.
    pub depose_on_append: u32,
    /// A reign ends right after a follower has persisted entries, before the leader learns of it.
    pub depose_on_replicate: u32,
    /// A reign ends right after a commit.
    pub depose_on_commit: u32,
    /// A reign ends when its group has nothing left to deliver.
    pub depose_when_idle: u32,
    /// A new leader gets a request before any of its messages arrive.
    pub eager_request: u32,
    /// Another request follows at once.
    pub burst: u32,
    /// A node crashes right after it has written to its disk.
    pub crash: u32,
}

impl Odds {
    /// Draws a theme and its probabilities. Logs that already differ are most dangerous while leaders keep changing.
    pub fn draw(has_different_logs: bool, random: &mut Random) -> Odds {
        if random.chance(if has_different_logs { 75 } else { 30 }) {
            Odds::succession(random)
        } else if random.chance(40) {
            Odds::mixture(random)
        } else if random.chance(50) {
            Odds::elections(random)
        } else {
            Odds::reordering(random)
        }
    }

    /// One leader follows another, and few of them finish what they begin.
    pub(crate) fn succession(random: &mut Random) -> Odds {
        Odds {
            save_reply: random.pick(&[0, 60]),
            depose_on_append: random.pick(&[35, 60, 95]),
            depose_on_replicate: random.pick(&[0, 40, 90]),
            depose_on_commit: random.pick(&[50, 95]),
            depose_when_idle: random.pick(&[40, 80]),
            eager_request: random.pick(&[0, 30, 70]),
            burst: random.pick(&[10, 50]),
            ..Odds::default()
        }
    }

    /// Candidates compete, while votes are late and voters crash.
    fn elections(random: &mut Random) -> Odds {
        Odds {
            hold: random.pick(&[0, 20]),
            release: random.pick(&[0, 15]),
            duplicate: random.pick(&[0, 20]),
            save_reply: random.pick(&[0, 90]),
            interrupt: random.pick(&[0, 15]),
            rival: random.pick(&[50, 90]),
            everyone: random.pick(&[0, 60]),
            depose_on_append: 90,
            depose_when_idle: 90,
            crash: random.pick(&[0, 10, 10]),
            ..Odds::default()
        }
    }

    /// A leader stays for a while, and its messages arrive late, twice and out of order.
    fn reordering(random: &mut Random) -> Odds {
        Odds {
            hold: random.pick(&[15, 35]),
            release: random.pick(&[10, 25]),
            duplicate: random.pick(&[0, 20]),
            interrupt: random.pick(&[10, 25]),
            everyone: random.pick(&[25, 70]),
            depose_on_append: 5,
            depose_when_idle: 10,
            eager_request: 50,
            burst: random.pick(&[20, 50]),
            crash: random.pick(&[0, 0, 10]),
            ..Odds::default()
        }
    }

    /// Anything may happen, for the bugs that no theme anticipates.
    fn mixture(random: &mut Random) -> Odds {
        Odds {
            hold: random.pick(&[0, 8, 25]),
            release: random.pick(&[0, 8, 25]),
            duplicate: random.pick(&[0, 0, 5, 20]),
            save_reply: random.pick(&[0, 0, 40]),
            interrupt: random.pick(&[0, 10, 25]),
            rival: random.pick(&[0, 0, 20]),
            everyone: random.pick(&[0, 25, 70]),
            depose_on_append: random.pick(&[10, 35, 70]),
            depose_on_replicate: random.pick(&[0, 0, 20]),
            depose_on_commit: random.pick(&[0, 30, 90]),
            depose_when_idle: random.pick(&[15, 35, 60]),
            eager_request: random.pick(&[0, 35, 70]),
            burst: random.pick(&[10, 40]),
            crash: random.pick(&[0, 5, 30]),
        }
    }
}

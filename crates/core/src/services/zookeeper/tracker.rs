//! The session tracker, which knows when each session times out. These deadlines are not
//! replicated, and only the leader acts on them.

use super::rules::{CLOSE_THROUGH_LOG, EXTEND_SESSIONS};
use super::tree::{Session, Tree};
use super::{Outbox, TICK, Timer};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::time::Micros;

/// The sessions that are open, and whose end is not proposed.
#[derive(Clone, Default, Hash)]
pub struct Tracker(pub Vec<Tracked>);

#[derive(Clone, Hash)]
pub struct Tracked {
    pub session: Session,
    pub timeout: Micros,
    /// The first tick after its timeout, on this server's clock.
    pub expires: Micros,
    /// The leader: the server through which its client has connected last.
    pub owner: Option<NodeId>,
}

impl Tracked {
    fn touch(&mut self, out: &Outbox) {
        let tick = out.length(&TICK).0;
        self.expires = Micros(((out.now() + self.timeout).0 / tick + 1) * tick);
    }
}

impl Tracker {
    pub fn get(&mut self, session: Session) -> Option<&mut Tracked> {
        self.0.iter_mut().find(|it| it.session == session)
    }

    /// Tracks exactly the sessions of this tree. A new one starts with its full timeout.
    pub fn follow(&mut self, tree: &Tree, out: &mut Outbox) {
        self.0.retain(|it| tree.timeout(it.session).is_some());
        for &(session, timeout) in tree.sessions.iter() {
            if self.get(session).is_none() {
                self.0.push(Tracked { session, timeout, expires: Micros::ZERO, owner: None });
                self.touch(session, out);
            }
        }
        self.set_timer(out);
    }

    /// Restarts a session's timeout.
    pub fn touch(&mut self, session: Session, out: &mut Outbox) {
        if let Some(tracked) = self.get(session) {
            tracked.touch(out);
            self.set_timer(out);
        }
    }

    /// Handles a change of leader.
    pub(crate) fn on_leader(&mut self, tree: &Tree, out: &mut Outbox) {
        // Every client has to reconnect, so no session belongs to a server anymore.
        self.0.iter_mut().for_each(|it| it.owner = None);

        // Session activity is not in the log, so a new leader does not know what the old one has
        // heard. With its old deadlines, it would expire the sessions of clients that are alive,
        // but had no server to ping during the election.
        if out.leads() && out.enforces(&EXTEND_SESSIONS) && !self.0.is_empty() {
            let leader = out.me;
            out.cite(&EXTEND_SESSIONS, facts![leader]);
            self.0.clear();
        }

        // Each open session that has no deadline gets its full timeout.
        self.follow(tree, out);
    }

    pub fn set_timer(&self, out: &mut Outbox) {
        let counts = out.leads() || !out.enforces(&CLOSE_THROUGH_LOG);
        out.wake_at(Timer::Expiry, self.0.iter().map(|it| it.expires).min().filter(|_| counts));
    }
}

//! The watches of a client. Like etcd's client library, it resumes a watch at another member when the connection is lost.

use super::calls::Calls;
use super::client::Output;
use super::command::{Answer, Error, Outcome, Request, Watch};
use super::request_words::words_of;
use super::rules::RESUME_WATCH;
use super::{Outbox, REQUEST_TIMEOUT, Timer};
use crate::scenario::command::joined;
use crate::services::transcript::Transcript;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::service::{Instruction, Payload};
use quorarium_engine::protocol::time::Micros;

#[derive(Clone, Default)]
pub struct Watches {
    streams: Vec<Stream>,
    /// The last watch that etcd cancelled, which only the application can resume.
    pub cancelled: Option<Watch>,
}

#[derive(Clone)]
struct Stream {
    instruction: Instruction,
    /// Its `from` is the first revision that the client has not received.
    watch: Watch,
    /// The call and its member, or `None` while the watch waits to resume.
    call: Option<(u64, NodeId)>,
    is_resumed: bool,
    /// The application has been told that the watch has begun.
    has_begun: bool,
}

impl Watches {
    pub fn add(&mut self, number: u64, watch: Watch, instruction: Instruction) {
        let call = Some((number, instruction.to));
        self.streams.push(Stream { instruction, watch, call, is_resumed: false, has_begun: false });
    }

    /// Each watch with its member, which is `None` while the watch waits to resume.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = (&Watch, Option<NodeId>)> {
        self.streams.iter().map(|it| (&it.watch, it.call.map(|(_, member)| member)))
    }

    fn index_of(&self, number: u64) -> Option<usize> {
        self.streams.iter().position(|it| it.call.is_some_and(|(known, _)| known == number))
    }

    /// Ends all watches, and returns the members that had one.
    pub fn end(&mut self, calls: &mut Calls, out: &mut Outbox) -> Vec<NodeId> {
        out.cancel_timer(Timer::Resume);
        let open: Vec<_> = self.streams.drain(..).filter_map(|it| it.call).collect();
        open.iter().for_each(|(number, _)| calls.on_reply(*number, false, out));
        open.into_iter().map(|(_, member)| member).collect()
    }

    /// Records that a revision has arrived. Returns false if the call is not one of these watches.
    pub(crate) fn on_event(&mut self, number: u64, revision: u64) -> bool {
        self.index_of(number).map(|index| self.streams[index].watch.from = revision + 1).is_some()
    }

    /// The instruction that a reply answers; none if the application does not see the reply.
    pub(crate) fn on_reply(
        &mut self,
        number: u64,
        answer: &Answer,
        calls: &mut Calls,
        transcript: &mut Transcript,
        out: &mut Outbox,
    ) -> Option<Instruction> {
        let index = self.index_of(number)?;
        let stream = &mut self.streams[index];
        let (_, member) = stream.call?;
        match answer.outcome {
            Outcome::Watching => {
                if stream.watch.from == 0 {
                    stream.watch.from = answer.revision + 1;
                }
                let is_first = !std::mem::replace(&mut stream.has_begun, true);
                if !is_first {
                    transcript.output(Output::WatchResumed(member, stream.watch.from));
                }
                return is_first.then(|| stream.instruction.clone());
            }
            Outcome::Error(Error::ConnectionLost | Error::DeadlineExceeded) => {
                transcript.output(Output::WatchLost(member));
            }
            // A real client's list of endpoints would not have the learner.
            Outcome::Error(Error::NotSupportedForLearner) if stream.is_resumed => {
                calls.move_on(out)
            }
            _ => {
                let Stream { instruction, watch, .. } = self.streams.remove(index);
                self.cancelled = Some(watch);
                return Some(instruction);
            }
        }
        stream.call = None;
        calls.back_off(Timer::Resume, out);
        None
    }

    /// Resumes each watch that has lost its connection, at the member that the client uses now.
    pub fn resume(&mut self, calls: &mut Calls, out: &mut Outbox) {
        let server = calls.server;
        for stream in self.streams.iter_mut().filter(|it| it.call.is_none()) {
            // `from` is the first revision that the client has not received. Revisions are the same
            // on all members, so no event is missed or repeated. It is 0, which means "from now",
            // only if the watch named no revision and no member has confirmed it yet.
            let Watch { keys, from, requires_leader } = &stream.watch;
            out.cite(&RESUME_WATCH, facts![server, from = (*from > 0).then_some(*from)]);

            let option = if *requires_leader { " require-leader" } else { "" };
            let text = format!("watch {} from={from}{option}", joined(&words_of(keys)));
            let command = Payload::new(Request::Watch(stream.watch.clone()), text, None);
            let timeout = Micros(2 * out.length(&REQUEST_TIMEOUT).0);
            stream.call = Some((calls.ask_etcd(command, timeout, out), server));
            stream.is_resumed = true;
        }
    }
}

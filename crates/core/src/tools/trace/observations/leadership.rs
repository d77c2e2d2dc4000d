//! Why there is no leader, or none that lasts.

use super::{Ending, OVERDUE_US, Observation, WINDOW_US};
use crate::tools::trace::telling::{names, seconds};
use crate::tools::trace::{At, Call, Claim, Event, Kind, What};
use quorarium_engine::wording::plural;
use std::collections::{BTreeMap, BTreeSet};

/// A correct Raft may need a few elections, which take this long.
const LEADERLESS_US: u64 = 3 * OVERDUE_US;

/// The shortest election timeout that the paper suggests.
const SILENCE_US: u64 = 150_000;

/// Within this time, two servers may act without knowing of each other.
const OVERLAP_US: u64 = 100_000;

/// How often something must happen before it is a pattern, and how many elections are many.
const OFTEN: usize = 3;
const MANY_ELECTIONS: usize = 5;

/// The requests for votes in some stretch of time.
struct Elections<'t> {
    requests: Vec<&'t Call>,
    /// Those of each term and candidate. A server that is cut off times out again and again, so one of them must have arrived.
    campaigns: BTreeMap<(i64, usize), Vec<&'t Call>>,
}

impl<'t> Elections<'t> {
    fn since(end: &Ending<'t>, start: At) -> Elections<'t> {
        let requests = end.calls().filter(|call| call.kind == Kind::Vote && call.sent >= start);
        let requests = Vec::from_iter(requests);

        let mut campaigns = BTreeMap::<_, Vec<&Call>>::new();
        for call in &requests {
            campaigns.entry((call.term.unwrap_or(0), call.from)).or_default().push(call);
        }
        campaigns.retain(|_, calls| calls.iter().any(|call| call.arrived.is_some()));
        Elections { requests, campaigns }
    }

    fn rejections(&self) -> impl DoubleEndedIterator<Item = &'t Call> {
        self.requests.iter().copied().filter(|call| call.is_accepted == Some(false))
    }

    /// Each candidate's latest request, which shows its log. Without a leader, no log changes.
    fn latest(&self) -> BTreeMap<usize, &'t Call> {
        self.requests.iter().map(|call| (call.from, *call)).collect()
    }

    /// Who campaigned, with which log, and who rejected them.
    fn summary(&self) -> String {
        let sentence = |(server, latest): (usize, &Call)| {
            let count = self.campaigns.keys().filter(|(_, candidate)| *candidate == server).count();
            let rejections = self.rejections().filter(|call| call.from == server);
            let opponents = BTreeSet::from_iter(rejections.map(|call| call.to));

            let mut words = format!(" S{server} started {}", plural(count, "election"));
            if let Some((term, index)) = latest.last_entry() {
                words += &format!(" with a log that ends at index {index} of term {term}");
            }
            if !opponents.is_empty() {
                words += &format!(", and was rejected by {}", names(opponents));
            }
            (count > 0).then(|| words + ".")
        };
        self.latest().into_iter().filter_map(sentence).collect()
    }

    fn unused_majority(&self, end: &Ending) -> Option<Claim> {
        let leading = end.calls().filter(|call| call.is_from_leader());
        let led = BTreeSet::from_iter(leading.filter_map(|call| call.term));
        self.campaigns.iter().rev().find_map(|((term, candidate), calls)| {
            // A late vote may find the candidate in its next election.
            let is_timely = |at: &At| end.between(calls[0].sent, *at) < SILENCE_US && end.age(*at) >= OVERDUE_US;
            let granted = calls.iter().filter(|call| call.is_accepted == Some(true));
            let votes = granted.filter_map(|call| Some((call.to, call.returned.filter(is_timely)?)));
            let votes = BTreeMap::from_iter(votes);
            if votes.len() + 1 < end.trace.majority() || led.contains(term) {
                return None;
            }

            let advice = match calls.iter().all(|call| call.returned.is_some()) {
                true => "Check how it counts the votes, including its own, and that a winner sends heartbeats at once.",
                false => "Some requests got no reply. Check that a candidate counts its own vote, and does not wait for more than a majority.",
            };
            let says = format!("S{candidate} had a majority of the votes in term {term}, but never acted as its leader. {advice}");
            Some(Claim::new(says, votes.into_values()))
        })
    }

    /// Rejections for which neither the term, nor an earlier vote, nor the logs are a reason.
    fn groundless_rejections(&self) -> Option<Claim> {
        let granted = self.requests.iter().filter(|call| call.is_accepted == Some(true));
        let own = self.requests.iter().map(|call| (call.from, call.term));
        let voted = BTreeSet::from_iter(granted.map(|call| (call.to, call.term)).chain(own));
        let latest = self.latest();
        let voters_log = |call: &Call| latest.get(&call.to).map(|own| own.last_entry());

        let groundless = Vec::from_iter(self.rejections().filter(|call| {
            call.reply_term <= call.term
                && !voted.contains(&(call.to, call.term))
                && voters_log(call).is_some_and(|log| log <= call.last_entry())
        }));
        let example = groundless.last().filter(|_| groundless.len() >= OFTEN)?;

        let advice = match groundless.iter().any(|call| voters_log(call) == Some(call.last_entry()))
        {
            true => {
                "Check that a higher term clears votedFor before the voter decides, and that an equal log is enough."
            }
            false => {
                "Check how the voter compares the logs: a higher last term wins, and with equal terms, any log that is at least as long."
            }
        };
        let says = format!(
            "S{} rejected S{} without having voted in that term, although the candidate's log is at least as up to date. There were {} such rejections. {advice}",
            example.to,
            example.from,
            groundless.len()
        );
        let claim = Claim::new(says, example.replied.into_iter().chain([latest[&example.to].sent]));
        Some(Claim { index: example.last_log_index, ..claim })
    }

    fn passive_voter(&self) -> Option<Claim> {
        let candidates = self.latest();
        let passive = self.rejections().rfind(|call| !candidates.contains_key(&call.to))?.to;
        let rejections = Vec::from_iter(self.rejections().filter(|call| call.to == passive));
        let says = format!(
            "S{passive} rejected {}, and started no election itself in that time. If its log is the most up to date, only S{passive} can win. Check that its election timer runs, and that a RequestVote resets it only if the vote is granted.",
            plural(rejections.len(), "request")
        );
        (rejections.len() >= OFTEN).then(|| Claim::new(says, replies(&rejections)))
    }

    fn split_votes(&self, end: &Ending) -> Option<Claim> {
        let starts = self.campaigns.iter().map(|((term, _), calls)| (*term, calls[0].sent));
        let starts = Vec::from_iter(BTreeSet::from_iter(starts));
        let terms = Vec::from_iter(starts.chunk_by(|(term, _), (next, _)| term == next));
        let overlap = |pair: &[(i64, At)]| end.between(pair[0].1, pair[1].1) < OVERLAP_US;
        let split = terms.iter().filter(|starts| starts.windows(2).any(overlap)).count();
        let says = format!(
            "In {split} of {} terms, several candidates started at almost the same time, which splits the vote. Check that each timeout is drawn at random, again for every election.",
            terms.len()
        );
        (split >= OFTEN && 2 * split > terms.len())
            .then(|| Claim::new(says, replies(&self.requests)))
    }

    /// A candidate that waits for one reply before it sends its next request is held up by a server that is cut off.
    fn serial_requests(&self, end: &Ending) -> Option<Claim> {
        let mut campaigns = BTreeMap::<_, Vec<&Call>>::new();
        for call in end.trace.calls_of(Kind::Vote).filter(|call| call.from != call.to) {
            campaigns.entry((call.term, call.from)).or_default().push(call);
        }
        self.requests.iter().rev().find_map(|request| {
            let calls = &campaigns[&(request.term, request.from)];
            let count = calls.partition_point(|call| end.between(calls[0].sent, call.sent) < SILENCE_US);
            let last = calls[count.checked_sub(1)?];
            let has_failed_by = |next: &&Call| {
                let is_its_loss = |event: &Event| matches!(event.what, What::Lose(lost) if end.trace.calls[lost].sent == last.sent);
                end.trace.events[last.sent..next.sent].iter().any(is_its_loss)
            };
            let is_held_up = last.returned.is_none() && end.age(last.sent) >= OVERDUE_US;
            (is_held_up && count + 1 < end.trace.servers && calls.get(count).is_none_or(has_failed_by)).then(|| {
                let says = format!(
                    "S{} asked no further server while it waited for S{}'s reply. Send each request from a goroutine of its own.",
                    last.from, last.to
                );
                Claim::new(says, [last.sent])
            })
        })
    }

    fn given_up(&self, end: &Ending) -> Option<Claim> {
        let last = self.campaigns.values().map(|calls| calls[0].sent).max();
        let says = "No server that could reach another one has started an election lately. Unless the test has cut them all off, check that the election timer fires again, for followers and for candidates, and that each election has a new term.";
        let is_over = last.is_none_or(|at| end.age(at) >= LEADERLESS_US);
        is_over.then(|| Claim::new(says.to_string(), last))
    }
}

/// A server campaigns for a term that it has been told about, so it has not adopted that term. This is not a rule, because §6 lets
/// a server ignore a RequestVote. Its own reply is no evidence either, because working programs fill that in before they update.
fn missed_term(end: &Ending, start: At) -> Option<Claim> {
    let mut told: Vec<Option<(i64, At)>> = vec![None; end.trace.servers];
    let mut campaigns = BTreeSet::new();
    let mut cases = Vec::new();
    for (at, event, call, term) in end.trace.exchanges().filter(|(at, ..)| end.is_lasting(*at)) {
        let known = &mut told[event.server];
        let shown = match event.what {
            What::Reply(_) => Some(term),
            What::Return(_) => call.reply_term.filter(|reply_term| *reply_term > term),
            _ => None,
        };
        if shown > known.map(|(highest, _)| highest) {
            *known = shown.map(|shown| (shown, at));
        }

        let is_new =
            call.kind == Kind::Vote && call.sent == at && campaigns.insert((term, call.from));
        if let Some((highest, since)) = known.filter(|_| is_new && at >= start)
            && term <= highest
            && end.between(since, at) >= OVERLAP_US
        {
            cases.push((call, highest, since));
        }
    }

    let &[.., _, (call, highest, since)] = &cases[..] else { return None };
    let says = format!(
        "S{} did not adopt term {highest} (§5.1): {} ms after a message with that term, it campaigned for term {}. Servers did so {} times. Check that every request and every reply with a higher term updates currentTerm, even if the vote is not granted.",
        call.from,
        end.between(since, call.sent) / 1_000,
        call.term?,
        cases.len()
    );
    Some(Claim::new(says, [since, call.sent]))
}

/// The last two replies to some calls.
fn replies(calls: &[&Call]) -> Vec<At> {
    calls.iter().rev().filter_map(|call| call.replied).take(2).collect()
}

/// The last request up to which a leader was in touch with a majority.
fn last_led(end: &Ending) -> Option<At> {
    let mut followers = BTreeMap::<_, BTreeSet<usize>>::new();
    let mut answered = end.trace.calls.iter().rev().filter(|call| {
        call.is_from_leader()
            && call.from != call.to
            && call.replied.is_some()
            && call.reply_term <= call.term
    });
    let completing = answered.find(|call| {
        let reached = followers.entry((call.term, call.from)).or_default();
        reached.insert(call.to);
        reached.len() + 1 >= end.trace.majority()
    });
    completing.map(|call| call.sent)
}

pub(super) fn no_leader(end: &Ending) -> Option<Observation> {
    let led = last_led(end).unwrap_or(0);
    let start = end.interruptions.iter().copied().fold(led, At::max);
    if end.age(start) < LEADERLESS_US {
        return None;
    }

    // A leader that goes on sending is only cut off, and its heartbeats rightly keep its own side from campaigning.
    let elections = Elections::since(end, start);
    let is_heard = |call: &Call| {
        call.is_from_leader() && call.replied.is_some() && end.age(call.sent) < OVERDUE_US
    };
    let is_certain = end.trace.doubt_about_votes().is_none();
    let reason = (elections.unused_majority(end).filter(|_| is_certain))
        .or_else(|| elections.groundless_rejections().filter(|_| is_certain))
        .or_else(|| elections.passive_voter())
        .or_else(|| missed_term(end, start).filter(|_| is_certain))
        .or_else(|| elections.split_votes(end))
        .or_else(|| elections.serial_requests(end))
        .or_else(|| {
            elections.given_up(end).filter(|_| end.has_failed() && !end.calls().any(is_heard))
        });
    let unexplained =
        || end.has_failed().then(|| Claim::new(String::new(), replies(&elections.requests)));
    let mut claim = reason.or_else(unexplained)?;

    let duration = seconds(end.age(start).min(WINDOW_US));
    let says = format!("No leader reached a majority in the last {duration}. {}", claim.says);
    claim.says = says.trim_end().to_string() + &elections.summary();
    claim.evidence.extend(claim.evidence.is_empty().then_some(start));
    let is_many = elections.campaigns.len() >= MANY_ELECTIONS;
    Some((if is_many { "many-elections" } else { "no-leader" }, claim))
}

/// Followers keep starting elections against a leader that runs and can reach them.
pub(super) fn deposed_leaders(end: &Ending) -> Option<Observation> {
    let (mut late, mut ignored) = (Vec::new(), Vec::new());
    let mut heartbeats = BTreeMap::<(usize, i64), &Call>::new();
    for call in end.calls().filter(|_| end.has_failed()) {
        let term = call.term?;
        if call.is_from_leader() {
            heartbeats.insert((call.to, term), call);
        } else if let Some(heartbeat) = heartbeats.remove(&(call.from, term - 1))
            && let Some(replied) =
                heartbeat.replied.filter(|at| *at < call.sent && end.is_lasting(*at))
            && end.is_lasting(heartbeat.sent)
        {
            let is_late = end.between(replied, call.sent) >= SILENCE_US;
            (if is_late { &mut late } else { &mut ignored }).push([replied, call.sent]);
        }
    }

    let (cases, advice) = match late.len() >= ignored.len() {
        true => (
            late,
            "The leader had sent it nothing since, so its heartbeats came too late. Check their interval against the election timeout, and that no slow call holds them up.",
        ),
        false => (
            ignored,
            "Check that every request from the current leader resets the election timer, even a rejected one, and that the timeout is several heartbeats long.",
        ),
    };
    let [replied, campaign] = *cases.last().filter(|_| cases.len() >= OFTEN)?;
    let says = format!(
        "Followers started {} elections against a running leader in the last {}. The last one began {} ms after a request from that leader. {advice}",
        cases.len(),
        seconds(WINDOW_US.min(end.trace.end_us)),
        end.between(replied, campaign) / 1_000
    );
    Some(("many-elections", Claim::new(says, [replied, campaign])))
}

//! The scenario language: one text grammar for everything that can be done to a cluster.
//!
//! A click in the page, a lesson, a test, a share link and the command line all use the same form: a list of
//! statements, one per line. This module turns text into typed statements and back.
//!
//! ```text
//! title A vote survives a crash
//! cluster raft A B C
//! timers manual
//! network manual
//! timeout A                      # A asks for votes
//! deliver A->B RequestVote
//! expect B.votedFor = A
//! ```
//!
//! There are three kinds of statement. *Setup* describes the cluster before anything happens, *actions* change it, and
//! *expectations* say what must be true, as conditions on the variables that the inspector shows.
//!
//! A line is read in three steps. `token` splits it into words with their columns, `spelling` rewrites them to their
//! standard spelling, and [`parse`] finds the line's form in the table of `grammar`. The result is a [`statement`], made of
//! [`phrase`]s. Printing is the inverse of parsing: `parse(print(s)) == s`. A [`condition`] is parsed here too. `vocabulary`
//! checks its words against the protocol, and [`evaluate`] evaluates it on any [`evaluate::Facts`].
//!
//! `cut` and `heal` apply to several links in one event, so a partition can be exported link by link without changing the
//! history. `switch` can go to a step of the current branch, which is how a scenario ends in the past.
//! `docs/scenarios.md` is the reference, and is generated from the table of `grammar`.
//!
//! A comparison has no `cluster` line: `compare raft 5` and `compare multi-paxos 5 with stable-leader=off` are its
//! columns, each with options of its own, and `watch z=3` is the command that it follows ([`crate::tools::compare`]). A line
//! for the columns of one protocol alone begins with `in`: `in zab elect A with A B C`.
//!
//! What an operator asks of the leader (`add`, `promote`, `remove`, `reconfigure`, `transfer to`) can be refused. That is
//! a step, which cites the rule; only where nobody leads it is an error. `add` and `reconfigure` start servers that do not
//! exist yet; one that was removed comes back with its disk. In a log `config(A,B;C)` has C as a learner, and
//! `config(A,B&B,C)` needs a majority of both. The variables `oldConfig` and `learners` have what `config` leaves out.
//!
//! `set machine etcd` and `kubernetes nodes=2` are set-up. A command then has several words, which the machine reads, and
//! `kubectl get pods` is a request of the client `kubectl`. `recipe c1 release` is one to the program of c1.
//! `docs/systems.md` has the commands and the variables.
//!
//! Further extensions: the global `broken` lists all invariants that broke, in order, where `violated` names the first,
//! and `waiting` the clients that have no reply to their last command; `holds("…")` also takes `Linearizability`,
//! `Linearizable Writes` and `Single System Image` of the clients' record, and any invariant by name; `set client-retry
//! 120ms` lets clients retry by themselves; Raft's `set heartbeat-entries off` makes its heartbeats empty, as the paper
//! has them, where the default fills them with what a follower misses.
//!
//! `set latency A-B 46ms`, `set disk B 5ms` and `set region B east-us` count before what is set for all. `vary`, `measure`,
//! `curve` and `series` make a scenario an experiment. `docs/experiments.md` has these, and the globals `answered`, `latency` and
//! `throughput`.
//!
//! `cluster multi-raft` is a Multi-Raft cluster, with `split`, `merge`, `move`, `transfer r7 to s3`, `placer` and `in r7`: see
//! `docs/systems.md`. For its ranges, Raft's `given` also takes the `state` of a snapshot.
//!
//! Over connections a message arrives once: `duplicate`, and `set duplicate` other than 0%, are errors there. A message
//! on a broken connection whose link is whole is answered with a reset, and a node that closes a connection tells the
//! other end: then both ends have noticed at once. Otherwise they notice by their timers.
//!
//! `cluster custom-raft` and `cluster custom` run a learner's JavaScript, which follows a line `code` at the end of the file
//! ([`section`]). A line `recording` is followed by the answers of a program instead. `tell` hands such a node a message
//! that no node sent.
//!
//! Every scenario ends: timers must have a length, counters are at most a billion, and `docs/cli.md` lists the limits on
//! events. If a statement is stopped at a limit, the events before that point remain in the history.
//!
//! Nothing in here knows a protocol, its options, its variables or its messages. Such names stay [`word::Word`]s, which
//! remember their column, so that later errors can still point at `file:line:column`.

pub mod command;
pub mod condition;
pub mod diagnostic;
pub mod drawing;
pub mod evaluate;
pub(crate) mod grammar;
pub mod invitation;
mod notation;
pub mod number;
pub mod parse;
pub(crate) mod pasted;
pub mod phrase;
pub mod picture_parts;
pub mod presets;
pub(crate) mod recovery;
pub mod section;
pub(crate) mod spelling;
pub mod statement;
pub mod subject;
pub(crate) mod token;
pub mod unquoted;
mod values;
pub(crate) mod vocabulary;
pub mod word;

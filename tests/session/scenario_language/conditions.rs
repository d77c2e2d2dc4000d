//! Conditions are evaluated against a made-up cluster, and a condition that fails or makes no sense says why.

use quorarium_core::scenario::condition::Condition;
use quorarium_core::scenario::evaluate::Facts;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;

/// Raft with A leading, B up and behind, C crashed; P, which is no Raft node, has a phase and little else.
pub struct Fake;

fn list(text: &str) -> Value {
    Value::List(text.split_whitespace().map(Value::from_text).collect())
}

impl Facts for Fake {
    fn names(&self) -> Vec<String> {
        ["A", "B", "C", "P"].map(String::from).to_vec()
    }
    fn is_up(&self, node: usize) -> bool {
        node != 2
    }
    fn leader(&self) -> Option<usize> {
        Some(0)
    }
    fn variable(&self, node: usize, name: &str) -> Option<Value> {
        let of = |values: [&str; 3]| values.get(node).map(|text| Value::from_text(text));
        match (name, node) {
            ("up", _) => Some(Value::Bool(self.is_up(node))),
            ("role", 0..=2) => of(["leader", "candidate", "none"]),
            ("currentTerm", 0..=2) => of(["3", "3", "2"]),
            ("commitIndex", 0..=2) => of(["3", "2", "none"]),
            ("lastApplied", 0..=2) => of(["3", "1", "none"]),
            ("votedFor", 0..=2) => of(["A", "none", "A"]),
            ("electionTimeout", 0..=2) => of(["200ms", "1s", "none"]),
            ("ballot", 0..=2) => of(["10.A", "9.B", "10.C"]),
            ("log", 0..=1) => [list("1:x=1 1:y=2 3:noop"), list("1:x=1 1:y=2")].get(node).cloned(),
            ("log", 2) => Some(list("1:x=1 - 2:z=3")),
            ("history", 0) => Some(list("1.5:e=5 1.6:f=6")),
            ("nextIndex", 0) => {
                Some(Value::Map([("B".to_string(), Value::Number(3))].into_iter().collect()))
            }
            ("nextIndex", 1..=2) => Some(Value::None),
            ("phase", 3) => Some(Value::Word("prepare".into())),
            _ => None,
        }
    }
    fn variable_names(&self) -> Vec<String> {
        let names = "up role currentTerm commitIndex lastApplied votedFor electionTimeout ballot log history nextIndex phase";
        names.split(' ').map(String::from).collect()
    }
    fn first_index(&self, _: usize, name: &str) -> u64 {
        if name == "history" { 5 } else { 1 }
    }
    fn global(&self, name: &str) -> Option<Value> {
        match name {
            "safe" => Some(Value::Bool(true)),
            "violated" => Some(Value::Word("Election Safety".into())),
            "time" => Some(Value::Duration(Micros(1_500_000))),
            "committed" => Some(list("x=1 y=2")),
            "chosen" => Some(Value::Word("candidate".into())),
            "sent" => {
                Some(Value::Map([("Prepare".to_string(), Value::Number(4))].into_iter().collect()))
            }
            _ => None,
        }
    }
    fn global_names(&self) -> Vec<String> {
        ["safe", "violated", "time", "committed", "chosen", "sent"].map(String::from).to_vec()
    }
    fn holds(&self, property: &str) -> Result<bool, String> {
        if property == "Agreement" {
            Ok(true)
        } else {
            Err(format!("unknown property \"{property}\""))
        }
    }
    fn cited(&self, rule: &str) -> Result<bool, String> {
        Ok(rule == "raft.grant-vote")
    }
}

/// The same cluster without a leader, and nobody up.
pub struct Nobody;

impl Facts for Nobody {
    fn names(&self) -> Vec<String> {
        Fake.names()
    }
    fn is_up(&self, _: usize) -> bool {
        false
    }
    fn leader(&self) -> Option<usize> {
        None
    }
    fn variable(&self, node: usize, name: &str) -> Option<Value> {
        Fake.variable(node, name)
    }
    fn variable_names(&self) -> Vec<String> {
        Fake.variable_names()
    }
    fn global(&self, name: &str) -> Option<Value> {
        Fake.global(name)
    }
    fn global_names(&self) -> Vec<String> {
        Fake.global_names()
    }
    fn holds(&self, property: &str) -> Result<bool, String> {
        Fake.holds(property)
    }
    fn cited(&self, _: &str) -> Result<bool, String> {
        Ok(false)
    }
}

pub fn ask(facts: &dyn Facts, text: &str) -> Result<bool, String> {
    text.parse::<Condition>().map_err(|wrong| wrong.message)?.holds(facts)
}

#[test]
fn true_conditions_are_true() {
    for text in [
        // A value compared with a value.
        "A.currentTerm = 3",
        "A.currentTerm = 003",
        "A.currentTerm != 4",
        "A.currentTerm > 2 and A.currentTerm >= 3 and A.currentTerm < 4 and A.currentTerm <= 3",
        "A.currentTerm = B.currentTerm",
        "3 = A.currentTerm",
        "A.electionTimeout = 0.2s and B.electionTimeout = 1000ms and B.electionTimeout > A.electionTimeout",
        "time >= 1500ms",
        "violated = \"Election Safety\"",
        "violated contains Safety",
        // The leader.
        "leader = A",
        "A = leader",
        "leader != none",
        "leader.currentTerm > 1",
        "A.votedFor = leader",
        "A.role = leader",
        "leader.role = leader",
        "count(role = leader) = 1",
        "count(votedFor = leader) = 1",
        // To the right, a role is a word although `candidate` could be anything; `chosen` is the global.
        "B.role = candidate",
        "B.role = chosen or chosen = candidate",
        // Some node that is up; every node that is up.
        "any.role = candidate",
        "not any.currentTerm = 2",
        "all.currentTerm = 3",
        "all.commitIndex >= 2",
        "not all.commitIndex >= 3",
        "any.commitIndex > B.commitIndex",
        "A.commitIndex >= all.commitIndex",
        // More than half of all nodes that have the variable; a crashed one does not count as true.
        "majority.log contains 1:x=1",
        "majority.currentTerm = 3",
        "not majority.currentTerm = 2",
        "not majority.votedFor = A",
        // They range over the nodes that have the variable.
        "all.phase = prepare",
        "majority.phase = prepare",
        "count(phase = prepare) = 1",
        "count(not phase = prepare) = 0",
        "count(currentTerm = 3) = 2",
        "count(up) = 3",
        // Inside a count, bare variables belong to the node counted.
        "count(commitIndex = lastApplied) = 1",
        "count(role = candidate and currentTerm = B.currentTerm) = 1",
        "count(commitIndex < leader.commitIndex) = 1",
        "count(log[3] = 3:noop) = 1",
        "count(log.length >= 2) = 2",
        // A crashed node's durable variables can be read, its volatile ones are none.
        "C.currentTerm = 2",
        "C.commitIndex = none",
        "not C.up",
        // None is compared with anything, and with <, > or contains it is false.
        "B.votedFor = none and A.votedFor != none and none = none",
        "not C.commitIndex < 5 and not C.commitIndex > 5 and not C.commitIndex >= 0 and not C.commitIndex <= 9",
        "not B.votedFor contains A",
        "not C.commitIndex",
        // Lists, element by element, by index, by length and by term.
        "A.log = [1:x=1 1:y=2 3:noop]",
        "A.log != B.log",
        "A.log[1] = B.log[1] and A.log[3] = 3:noop and A.log[4] = none and A.log[0] = none",
        "A.log.length = 3 and committed.length = 2",
        "A.log.terms = [1 1 3]",
        "C.log.terms = [1 none 2]",
        "A.history[5] = 1.5:e=5 and A.history.length = 6 and A.history[1] = none",
        "committed contains y=2 and not committed contains y",
        "committed = [x=1 y=2]",
        // Tables.
        "leader.nextIndex[B] = 3 and A.nextIndex[C] = none and B.nextIndex[A] = none",
        "sent.Prepare = 4",
        // Numbers of ballots compare by round, then by the proposer's place.
        "A.ballot > B.ballot and A.ballot < C.ballot and A.ballot > 9.C and A.ballot <= 10.A",
        // Truth values, rules, properties.
        "safe",
        "safe = true",
        "true and not false",
        "A.up",
        "all.up",
        "cited raft.grant-vote and not cited raft.refuse-vote",
        "holds(\"Agreement\")",
        // not binds tightest, then and, then or.
        "not false and true",
        "true or false and false",
        "not (true and false)",
        "not not true",
    ] {
        assert_eq!(ask(&Fake, text), Ok(true), "{text}");
    }
    for text in [
        "leader = none",
        "leader.currentTerm = none",
        "not leader.currentTerm > 0",
        "not leader",
        "not any.currentTerm > 0",
        "all.currentTerm > 100",
        "not majority.currentTerm >= 0",
        "count(currentTerm >= 0) = 0",
    ] {
        assert_eq!(ask(&Nobody, text), Ok(true), "{text}");
    }
}

#[test]
fn senseless_conditions_say_why() {
    for (text, message) in [
        ("A.comitIndex = 3", "unknown variable \"comitIndex\", did you mean \"commitIndex\"?"),
        ("any.comitIndex = 3", "unknown variable \"comitIndex\", did you mean \"commitIndex\"?"),
        ("comitIndex = 3", "unknown variable \"comitIndex\", did you mean \"commitIndex\"?"),
        (
            "count(comitIndex = 3) = 0",
            "unknown variable \"comitIndex\", did you mean \"commitIndex\"?",
        ),
        ("saef", "unknown variable \"saef\", did you mean \"safe\"?"),
        ("true or saef", "unknown variable \"saef\", did you mean \"safe\"?"),
        (
            "commitIndex = 3",
            "\"commitIndex\" is a per-node variable: write NODE.commitIndex or any.commitIndex",
        ),
        ("Z.role = leader", "unknown node \"Z\""),
        ("laeder.role = leader", "unknown node \"laeder\", did you mean \"leader\"?"),
        ("P.log = []", "P has no variable \"log\""),
        (
            "A.currentTerm = B",
            "A.currentTerm = B: 3 is a number and B is a word, so they cannot be compared",
        ),
        (
            "A.role = 3",
            "A.role = 3: leader is a word and 3 is a number, so they cannot be compared",
        ),
        ("time > 3", "time > 3: 1.5s is a duration and 3 is a number, so they cannot be compared"),
        ("A.role < B.role", "A.role < B.role: leader and candidate cannot be compared with < or >"),
        (
            "A.currentTerm contains 3",
            "A.currentTerm contains 3: the left side of `contains` must be a list or a string, not a number",
        ),
        (
            "A.log contains [1:x=1]",
            "A.log contains [1:x=1]: the right side of `contains` must be a single element, not a list",
        ),
        ("A.currentTerm", "A.currentTerm is a number, not true or false"),
        ("sent.Prepar = 1", "sent.Prepar has no field \"Prepar\", did you mean \"Prepare\"?"),
        ("A.role.length = 1", "role is a word, so it has no field \"length\""),
        ("A.role[1] = x", "role[1]: a word cannot be indexed"),
        (
            "A.log[x] = x",
            "log[x]: \"x\" is not a valid index: expected a whole number, starting at 1",
        ),
        ("holds(\"Peace\")", "unknown property \"Peace\""),
    ] {
        assert_eq!(ask(&Fake, text), Err(message.to_string()), "{text}");
    }
}

#[test]
fn a_failed_condition_shows_the_actual_values() {
    let explain = |text: &str| text.parse::<Condition>().unwrap().explain(&Fake);
    assert_eq!(explain("leader = B"), "leader is A");
    assert_eq!(
        explain("all.commitIndex >= 3"),
        "A.commitIndex is 3; B.commitIndex is 2; C.commitIndex is none (down)"
    );
    assert_eq!(explain("count(role = leader) = 2"), "count(role = leader) is 1");
    assert_eq!(explain("not safe or cited raft.x"), "safe is true; cited raft.x is false");
    assert_eq!(explain("A.role = follower"), "A.role is leader");
    assert_eq!(
        explain("A.log[1] = B.log[2] and A.log[1] = x"),
        "A.log[1] is 1:x=1; B.log[2] is 1:y=2"
    );
}

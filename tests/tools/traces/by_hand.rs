//! Each rule with a short trace that breaks it, next to the legal traces that look most like it.

use super::{read, report};
use quorarium_core::session::opening::open::open_scenario;
use serde_json::{Value, json};

/// A trace of three servers, with 40 ms between its events, and 1.2 s before its end.
#[derive(Clone, Default)]
pub struct Run(Vec<Value>);

impl Run {
    pub fn event(mut self, event: &str, mut fields: Value) -> Run {
        fields["event"] = event.into();
        fields["us"] = (self.0.len() * 40_000).into();
        self.0.push(fields);
        self
    }

    /// A call up to its handler. Its id is the number of events before it.
    pub fn begin(self, [from, to]: [u8; 2], method: &str, args: Value) -> Run {
        let id = self.0.len();
        self.event(
            "send",
            json!({ "id": id, "from": from, "to": to, "method": method, "args": args }),
        )
        .event("arrive", json!({ "id": id }))
    }

    pub fn finish(self, id: usize, reply: Value) -> Run {
        self.event("reply", json!({ "id": id, "reply": reply }))
            .event("return", json!({ "id": id, "ok": true }))
    }

    pub fn lose(self, id: usize) -> Run {
        self.event("return", json!({ "id": id, "ok": false }))
    }

    pub fn call(self, link: [u8; 2], method: &str, args: Value, reply: Value) -> Run {
        let id = self.0.len();
        self.begin(link, method, args).finish(id, reply)
    }

    pub fn vote(self, link: [u8; 2], term: i32) -> Run {
        self.call(link, "RequestVote", json!({ "Term": term, "LastLogTerm": term - 1 }), yes())
    }

    pub fn append(self, link: [u8; 2], numbers: [i32; 3], entries: &[[i32; 2]]) -> Run {
        self.call(link, "AppendEntries", append(numbers, entries), yes())
    }

    pub fn apply(self, server: u8, index: u8, command: u8) -> Run {
        self.event("apply", json!({ "server": server, "index": index, "command": command }))
    }

    pub fn at(self, server: u8, event: &str) -> Run {
        self.event(event, json!({ "server": server, "index": 2 }))
    }

    pub fn text(&self) -> String {
        let lines = String::from_iter(self.0.iter().map(|it| format!("{it}\n")));
        let end = json!({ "event": "end", "us": (self.0.len() + 30) * 40_000, "result": "fail" });
        format!("{{\"trace\":1,\"servers\":3}}\n{lines}{end}\n")
    }
}

fn yes() -> Value {
    json!({ "Term": 0, "Success": true })
}

pub fn append([term, previous, commit]: [i32; 3], entries: &[[i32; 2]]) -> Value {
    let entries =
        Value::from_iter(entries.iter().map(|[term, it]| json!({ "Term": term, "Command": it })));
    json!({ "Term": term, "PrevLogIndex": previous, "Entries": entries, "LeaderCommit": commit })
}

/// S0 has won term 1 with S1's vote.
pub fn elected() -> Run {
    Run::default().vote([0, 1], 1)
}

/// S1 has also acknowledged the first entry.
pub fn replicated() -> Run {
    elected().append([0, 1], [1, 0, 0], &[[1, 7]])
}

fn check<const N: usize>(cases: [(&str, Run); N]) {
    for (number, (rule, run)) in cases.into_iter().enumerate() {
        for text in [run.text(), run.text().replace("\"Success\":true", "\"Success\":1")] {
            assert_eq!(
                report(&text)["finding"]["rule"].as_str().unwrap_or("legal"),
                rule,
                "case {number}"
            );
        }
    }
}

#[test]
fn votes_and_terms() {
    let asks = |method, args| elected().call([2, 1], method, args, yes());
    let pending = || Run::default().begin([0, 1], "RequestVote", json!({ "Term": 1 }));
    check([
        ("one-vote", elected().vote([2, 1], 1)),
        ("one-vote", elected().vote([2, 0], 1)),
        ("one-vote", elected().at(1, "crash").at(1, "start").vote([2, 1], 1)),
        ("legal", elected().vote([0, 1], 1).vote([0, 0], 1)),
        ("legal", asks("RequestVote", json!({ "Term": 1, "IsPreVote": true }))),
        ("legal", asks("RequestVote", json!({ "Term": 1, "Phase": 2 }))),
        (
            "legal",
            elected().call(
                [2, 1],
                "RequestVote",
                json!({ "Term": 1 }),
                json!({ "Ok": true, "Agree": false }),
            ),
        ),
        ("legal", replicated().vote([0, 1], 1)),
        ("legal", asks("ProbeVote", json!({ "Term": 1 }))),
        ("legal", pending().at(1, "crash").at(1, "start").finish(0, yes()).vote([2, 1], 1)),
        ("legal", pending().at(1, "crash").finish(0, yes()).append([0, 2], [1, 0, 0], &[])),
        ("leader-majority", pending().append([0, 2], [1, 0, 0], &[]).finish(0, yes())),
        (
            "one-leader",
            Run::default().append([0, 1], [1, 0, 0], &[]).append([2, 1], [1, 0, 0], &[]),
        ),
        ("old-term", replicated().vote([2, 1], 2).append([0, 1], [1, 0, 0], &[])),
        ("legal", pending().vote([2, 1], 2).finish(0, yes())),
        ("legal", elected().vote([2, 0], 2).append([0, 1], [1, 0, 0], &[])),
        (
            "election-restriction",
            replicated().call([2, 1], "RequestVote", json!({ "Term": 2, "LastLogTerm": 0 }), yes()),
        ),
    ]);
}

#[test]
fn commits() {
    let old_entry = || elected().vote([0, 1], 2).append([0, 1], [2, 0, 0], &[[1, 7]]);
    let unanswered = || elected().begin([0, 1], "AppendEntries", append([1, 0, 0], &[[1, 7]]));
    let reports = |reply| {
        unanswered().call([0, 1], "Heartbeat", json!({ "Term": 1 }), reply).append(
            [0, 2],
            [1, 0, 1],
            &[],
        )
    };
    check([
        ("legal", replicated().append([0, 2], [1, 0, 1], &[])),
        ("legal", replicated().vote([1, 2], 2).append([1, 2], [2, 0, 1], &[])),
        ("commit-majority", replicated().append([0, 2], [1, 0, 2], &[])),
        ("commit-majority", reports(yes())),
        ("legal", reports(json!({ "Success": true, "MatchIndex": 1 }))),
        ("legal", reports(json!({ "Success": true, "UpTo": 1 }))),
        ("commit-own-term", old_entry().append([0, 1], [2, 1, 1], &[])),
        ("legal", old_entry().append([0, 2], [2, 0, 0], &[[1, 7]]).append([0, 1], [2, 1, 1], &[])),
        ("legal", old_entry().append([0, 1], [2, 1, 0], &[[2, 8]]).append([0, 1], [2, 2, 2], &[])),
        (
            "legal",
            elected().append([0, 1], [1, -1, 0], &[[1, 7]]).append([0, 2], [1, -1, 1], &[[1, 7]]),
        ),
    ]);
}

#[test]
fn logs_and_applied_commands() {
    let lists = json!({ "Term": 1, "PrevLogIdx": 0, "Entries": { "Logs": [8], "Terms": [1] } });
    let applied = || elected().apply(0, 1, 7).apply(0, 2, 8).apply(1, 1, 7);
    check([
        ("log-matching", replicated().append([0, 2], [1, 0, 0], &[[1, 8]])),
        ("log-matching", replicated().call([0, 2], "AppendEntries", lists, yes())),
        ("previous-entry", replicated().append([0, 2], [1, -1, 0], &[[1, 7], [1, 8]])),
        ("legal", replicated().append([0, 2], [1, -1, 0], &[])),
        ("state-machine-safety", applied().apply(1, 2, 9)),
        ("legal", applied().at(1, "crash").apply(1, 2, 9)),
        ("apply-order", applied().apply(1, 3, 9)),
        ("legal", applied().at(1, "snapshot").apply(1, 3, 9)),
        ("legal", applied().apply(0, 4, 9).at(0, "start").apply(0, 1, 7)),
    ]);
}

/// S0 asks S1 whether it has entry 1, and S1 says no.
fn denied(run: Run, term: i32, commit: i32) -> Run {
    let mut request = append([term, 1, commit], &[[term, 8]]);
    request["PrevLogTerm"] = 1.into();
    run.call([0, 1], "AppendEntries", request, json!({ "Term": term, "Success": false }))
}

fn restarted() -> Run {
    replicated().at(1, "crash").at(1, "start")
}

#[test]
fn lost_terms_and_entries() {
    let empty_log = || json!({ "Term": 2, "LastLogTerm": 0 });
    let overwritten = replicated().vote([2, 1], 2).append([2, 1], [2, 0, 0], &[[2, 9]]);
    check([
        ("lost-term", restarted().vote([1, 2], 1)),
        ("legal", restarted().vote([1, 2], 2)),
        ("legal", elected().at(0, "crash").at(0, "start").vote([0, 1], 1)),
        ("lost-entries", restarted().call([1, 2], "RequestVote", empty_log(), yes())),
        ("lost-entries", denied(replicated(), 1, 0)),
        ("lost-entries", denied(replicated().vote([0, 1], 2), 2, 0)),
        ("legal", denied(replicated().at(1, "crash"), 1, 0)),
        ("legal", denied(replicated().at(1, "snapshot"), 1, 1)),
        ("legal", denied(replicated().vote([2, 1], 2), 1, 0)),
        ("legal", denied(overwritten.vote([0, 1], 3), 3, 0)),
    ]);
}

#[test]
fn a_vote_for_a_shorter_log_of_the_same_term() {
    let ahead = || replicated().append([0, 1], [1, 1, 0], &[[1, 8]]);
    let request = || json!({ "Term": 2, "LastLogTerm": 1, "LastLogIndex": 1 });
    let vote = |run: Run| run.call([2, 1], "RequestVote", request(), yes());
    check([
        ("election-restriction", vote(ahead().append([0, 2], [1, 0, 0], &[[1, 7]]))),
        ("legal", vote(replicated().append([0, 2], [1, 0, 0], &[[1, 7]]))),
        // This candidate has both entries, and only counts them from 0.
        ("legal", vote(ahead().append([0, 2], [1, 0, 0], &[[1, 7], [1, 8]]))),
    ]);
}

#[test]
fn minus_one_may_stand_for_no_previous_entry() {
    let sent = || elected().append([0, 1], [1, -1, 0], &[[1, 7], [1, 8], [1, 9]]);
    check([
        ("legal", sent().append([0, 1], [1, 1, 0], &[[1, 8], [1, 9]])),
        ("legal", sent().append([0, 1], [1, 1, 0], &[[1, 9]])),
        ("legal", elected().append([0, 1], [1, -1, -1], &[[1, 7]]).append([0, 1], [1, 1, 1], &[])),
        ("log-matching", sent().append([0, 1], [1, 1, 0], &[[1, 8], [1, 5]])),
    ]);
}

#[test]
fn the_cause_that_the_messages_support_comes_first_and_the_story_has_all() {
    let higher_term = json!({ "Term": 2, "Success": false });
    let deposed = elected().call([0, 2], "AppendEntries", append([1, 0, 0], &[]), higher_term);
    let longer_log = json!({ "Term": 2, "LastLogTerm": 0, "LastLogIndex": 2 });
    for (cause, run) in [
        ("truncates the log", denied(replicated().append([0, 1], [1, 0, 0], &[]), 1, 0)),
        ("is not persisted", denied(restarted(), 1, 0)),
        ("votedFor is not persisted", restarted().vote([2, 1], 1)),
        ("votedFor is cleared", replicated().vote([2, 1], 1)),
        ("A former leader", deposed.append([0, 1], [2, 0, 0], &[])),
        ("keeps a conflicting entry", replicated().apply(0, 1, 7).apply(1, 1, 8)),
        ("lengths of the logs", replicated().call([2, 1], "RequestVote", longer_log, yes())),
    ] {
        let finding = &report(&run.text())["finding"];
        assert!(finding["causes"][0].to_string().contains(cause), "{cause}: {finding}");

        let story = read(&run.text()).check().story().unwrap();
        let mut causes = finding["causes"].as_array().unwrap().iter();
        assert!(causes.all(|cause| story.contains(cause.as_str().unwrap())), "{story}");
        let is_about_logs =
            !["one-vote", "leader-majority"].iter().any(|rule| finding["rule"] == *rule);
        assert_eq!(story.contains("without logs"), !is_about_logs, "{story}");
    }
}

#[test]
fn the_messages_point_to_a_cause_only_if_no_other_fits() {
    let replacing = |commit| {
        elected().apply(0, 1, 7).begin([0, 1], "AppendEntries", append([1, 0, commit], &[[1, 7]]))
    };
    for (first, is_pointed_to, run) in [
        ("keeps a conflicting", true, replacing(0).finish(5, yes()).apply(1, 1, 8)),
        ("commits before the consistency", false, replacing(0).apply(1, 1, 8).finish(5, yes())),
        (
            "votedFor is not persisted",
            true,
            elected().at(1, "crash").at(1, "start").vote([2, 1], 1),
        ),
        // The second double vote needs no restart.
        (
            "votedFor is not persisted",
            false,
            elected().at(1, "start").vote([2, 1], 1).vote([0, 1], 2).vote([2, 1], 2),
        ),
    ] {
        let trace = read(&run.text());
        assert!(
            trace.check().json()["finding"]["causes"][0].to_string().contains(first),
            "{first}"
        );
        for text in [trace.check().text(), trace.check().story().unwrap()] {
            assert_eq!(text.contains("messages point to"), is_pointed_to, "{text}");
        }
    }
}

#[test]
fn the_story_of_a_vote_shows_the_candidates_last_entry_or_no_logs() {
    let story = |length: u64| {
        let longer_log = json!({ "Term": 2, "LastLogTerm": 0, "LastLogIndex": length });
        read(&replicated().call([2, 1], "RequestVote", longer_log, yes()).text())
            .check()
            .story()
            .unwrap()
    };
    let scene = open_scenario(&story(5)).unwrap().session.scene();
    let log = &scene.nodes[2].view.as_ref().unwrap().log;
    assert_eq!(Vec::from_iter(log.iter().map(|entry| entry.index)), [1, 2, 3, 4, 5]);
    assert!(story(40).contains("without logs") && story(40).contains("ends at index 40"));
}

#[test]
fn a_field_may_say_whose_log_it_describes_and_a_command_may_be_called_data() {
    let text = replicated().append([0, 2], [1, 0, 0], &[[1, 8]]).text();
    let text = text.replace("PrevLog", "LeaderPrevLog").replace("\"Entries", "\"LeaderLogEntries");
    let report = report(&text.replace("Command", "Data"));
    assert_eq!(
        [&report["finding"]["rule"], &report["unknown"]],
        [&json!("log-matching"), &json!([])]
    );
}

#[test]
fn a_trace_without_messages_gets_one_sentence() {
    let text = read(&Run::default().at(0, "start").text()).check().text();
    let verdict = Vec::from_iter(text.lines().skip(1));
    assert_eq!(verdict, ["No server sent a message before the test ended."]);
}

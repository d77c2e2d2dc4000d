//! Points from an error to the correction in `docs/upgrading.md` that may have caused it.

use quorarium_core::scenario::diagnostic::{Cause, Diagnostic, ErrorKind};

/// What a correction is about, and whether it can affect a script.
type Correction = (&'static str, fn(&Script) -> bool);

/// The corrections that can change a run, by the anchor of their section, newest first. Each section comes with words that
/// the release before it did not accept, so a script that has one is not affected by that section or by the older ones.
const SECTIONS: [(&str, &[Correction], &[&str]); 7] = [
    ("corrections-since-e58df450", SINCE_E58DF450, &[]),
    ("corrections-since-3de75edd", SINCE_3DE75EDD, &["invite"]),
    (
        "corrections-since-e84b297b",
        SINCE_E84B297B,
        &["about", "presumed-abort", "renew-session", "diverged"],
    ),
    ("corrections-since-958bf616", SINCE_958BF616, NEW_IN_E84B297B),
    ("input", INPUT, NEW_IN_958BF616),
    ("simulated-systems", SYSTEMS, &[]),
    ("corrected-runs", RUNS, &[]),
];

const NEW_IN_E84B297B: &[&str] = &[
    "two-phase-commit",
    "two-phase-commit-raft",
    "pbft",
    "quorum-register",
    "byzantine",
    "change",
];

const NEW_IN_958BF616: &[&str] =
    &["backup", "corrupt", "restore", "tell", "commit-quorum", "election-quorum"];

const SINCE_E58DF450: &[Correction] = &[
    ("`holds`", |script| script.has(&["holds"]) && script.has(&["paxos", "multi-paxos"])),
    ("assumed promises", |script| {
        script.has(&["given"]) && script.has(&["paxos", "multi-paxos"]) && script.has(&["promised"])
    }),
];

const SINCE_3DE75EDD: &[Correction] = &[
    ("`hold all`", |script| script.has(&["hold"]) && script.has(&["all"])),
    ("the delay of an overdue message", |script| {
        script.has(&["delay"]) && script.has(&["hold", "pause"])
    }),
    ("reads on ZooKeeper's leader", |script| {
        script.has(&["zookeeper"])
            && script.has(&["get", "ls", "exists"])
            && script.has(&["to"])
            && script.has(&["disk"])
    }),
];

const SINCE_E84B297B: &[Correction] = &[
    ("two-phase commit", |it| {
        let can_lose_request = it.has(&["crash", "drop", "cut", "isolate", "partition", "loss"]);
        it.has(&["two-phase-commit", "two-phase-commit-raft"])
            && !it.ends_with(&[
                "corrupt",
                "backup",
                "restore",
                "snapshot",
                "add",
                "remove",
                "reconfigure",
                "transfer",
            ])
            && (can_lose_request || it.has(&["decision", "vote", "disk"]))
    }),
    ("`count-promise`", |it| it.has(&["count-promise"])),
    ("the values in `change`", |it| it.has(&["change"])),
    ("the values that `given` assumes", |it| {
        it.has(&["given"]) && it.has(&["currentTerm", "votedFor", "currentEpoch", "acceptedEpoch"])
    }),
];

const SINCE_958BF616: &[Correction] = &[
    ("etcd's recovery", |it| it.has(&["etcd"]) && it.has(&["force-new-cluster", "backup"])),
    ("adding a removed etcd member", |it| it.has(&["etcd"]) && it.adds_a_removed_node()),
    ("reads from a restarted or new etcd member", |it| {
        it.has(&["etcd"]) && it.has(&["restart", "add"]) && it.has(&["get"])
    }),
    ("ZooKeeper's sync", |it| it.has(&["zookeeper"]) && it.has(&["sync"])),
    ("commands in quotes", |it| it.assignments().any(|command| command.starts_with('"'))),
];

const INPUT: &[Correction] =
    &[("`x:=1` and `x<-1`", |it| it.assignments().any(|command| !command.starts_with('"')))];

const SYSTEMS: &[Correction] = &[
    ("etcd's membership changes", |it| {
        it.has(&["etcd"]) && it.has(&["add", "remove", "promote", "reconfigure"])
    }),
    ("Kubernetes", |it| it.has(&["kubernetes"])),
    ("etcd's watches, leases and locks", |it| {
        it.has(&["etcd"]) && it.has(&["watch", "keepalive", "recipe"])
    }),
    ("ZooKeeper's recipes", |it| it.has(&["zookeeper"]) && it.has(&["discover", "controller"])),
    ("a leader that removes itself", |it| {
        it.has(&["config-on"]) && it.has(&["remove", "reconfigure"])
    }),
    ("Multi-Raft's elections and transfers", |it| it.has(&["multi-raft"])),
];

const RUNS: &[Correction] = &[
    ("Raft's pipelining", |it| it.has(&["pipeline"])),
    ("ZAB's UPTODATE", |it| it.has(&["UPTODATE"])),
];

/// The lines to print below an error in a scenario or a lesson. A text does not say for which
/// release it was written, so each section with a correction that can explain the error gets one.
pub fn note(text: &str, error: &Diagnostic) -> Option<String> {
    let script = Script::up_to(text, error.line);
    let sections: Vec<_> = SECTIONS.iter().take_while(|(.., newer)| !script.has(newer)).collect();
    let was_accepted = sections.iter().any(|(section, ..)| *section == "input");

    match (error.cause, error.kind) {
        (Some(Cause::ImpossibleWord), _) => {
            was_accepted.then(|| about_input("the words in conditions"))
        }
        (Some(Cause::ImpossibleState), _) => {
            (was_accepted && script.has_only_early_given_lines()).then(|| about_input("`given`"))
        }
        (None, ErrorKind::Invalid) | (_, ErrorKind::Warning) => None,
        _ => {
            let pointers = sections.iter().filter_map(|(section, corrections, _)| {
                let (subject, _) = corrections.iter().find(|(_, affects)| affects(&script))?;
                Some(pointer(subject, section))
            });
            pointers.reduce(|lines, line| {
                format!(
                    "{lines}
{line}"
                )
            })
        }
    }
}

/// The line to print below an error about input that earlier releases accepted.
pub fn about_input(subject: &str) -> String {
    pointer(subject, "input")
}

fn pointer(subject: &str, section: &str) -> String {
    format!(
        "  note: if this worked in an earlier release, see the correction to {subject} in docs/upgrading.md#{section}"
    )
}

/// The statements that led to an error, each as its words.
struct Script<'t>(Vec<Vec<&'t str>>);

impl<'t> Script<'t> {
    /// Reads up to a line, from the last `cluster` line on, because a lesson can have several.
    fn up_to(text: &'t str, line: u32) -> Self {
        let mut statements = Vec::new();
        for line in text.lines().take(line as usize) {
            match line.split_whitespace().next() {
                Some("cluster") => statements.clear(),
                Some("title" | "note" | "aside" | "question" | "reveal" | "explain") => continue,
                _ => {}
            }
            statements.push(line.split('#').take(1).flat_map(str::split_whitespace).collect());
        }
        Script(statements)
    }

    /// True if any of these words occurs, if only as the variable in `P1.vote`.
    fn has(&self, wanted: &[&str]) -> bool {
        let mut words = self.0.iter().flatten().flat_map(|word| word.split(['.', '(']));
        words.any(|word| wanted.contains(&word))
    }

    /// True if the last statement is one of these.
    fn ends_with(&self, verbs: &[&str]) -> bool {
        self.0.last().and_then(|words| words.first()).is_some_and(|verb| verbs.contains(verb))
    }

    /// True if the starting state is written as it had to be when no state was rejected yet: with `given`, one node in a
    /// line, and a command in every entry.
    fn has_only_early_given_lines(&self) -> bool {
        self.0.iter().all(|words| match &words[..] {
            ["given", _, values @ ..] => {
                let text = values.join(" ");
                let mut entries = text
                    .split('[')
                    .skip(1)
                    .flat_map(|it| it.split(']').take(1))
                    .flat_map(str::split_whitespace);
                values.first().is_some_and(|it| it.contains('='))
                    && !text.contains("role=")
                    && entries.all(|it| it.contains(':'))
            }
            [first, ..] => !first.contains(':'),
            [] => true,
        })
    }

    /// The words that follow a keyword, in all statements that have it.
    fn arguments(&self, keyword: &str) -> impl Iterator<Item = &'t str> {
        self.0.iter().flat_map(move |words| {
            words.iter().copied().skip_while(move |word| *word != keyword).skip(1)
        })
    }

    /// The commands that have another assignment sign than `=`.
    fn assignments(&self) -> impl Iterator<Item = &'t str> {
        let commands = self.arguments("request").chain(self.arguments("watch"));
        commands.filter(|command| [":=", "<-", "←"].iter().any(|sign| command.contains(sign)))
    }

    fn adds_a_removed_node(&self) -> bool {
        let mut added = self.arguments("add").chain(self.arguments("reconfigure"));
        added.any(|node| self.arguments("remove").any(|removed| removed == node))
    }
}

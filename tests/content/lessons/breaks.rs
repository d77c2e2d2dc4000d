//! Ways to break a lesson, and what its author is told: the message and the line.

use super::{OTHER, SMALL, file, listed};
use quorarium_core::lesson::check::check;
use quorarium_core::lesson::collection::{File, assemble};
use quorarium_core::scenario::diagnostic::Diagnostic;

/// One way to break [`SMALL`].
struct Break {
    /// What is taken out of it; it stands there once.
    from: &'static str,
    /// What is put in its place.
    to: &'static str,
    /// Words that stand in the line of the complaint alone; without them it is the line where the new words begin.
    at: Option<&'static str>,
    /// Words of the complaint.
    says: &'static str,
}

const fn put(from: &'static str, to: &'static str, says: &'static str) -> Break {
    Break { from, to, at: None, says }
}

const fn at(line: &'static str, from: &'static str, to: &'static str, says: &'static str) -> Break {
    Break { from, to, at: Some(line), says }
}

const FRONT_MATTER: &[Break] = &[
    put("+++\nformat = 1", "format = 1", "must begin with front matter"),
    put("minutes = 3", "length = 3", "unknown field `length`"),
    put("minutes = 3", "minutes = \"three\"", "invalid type"),
    at("format = 1", "title = \"A small lesson\"\n", "", "missing field `title`"),
    put("title = \"A small lesson\"", "title = \" \"", "the title cannot be empty"),
    put("format = 1", "format = 7", "write `format = 1`"),
    put("id = \"small\"", "id = \"Small lesson\"", "the id must consist of lowercase letters"),
    put("id = \"small\"", "id = \"little\"", "must be named <number>-little.md"),
    put(
        "after = [\"other\"]",
        "after = [\"othr\"]",
        "unknown lesson \"othr\", did you mean \"other\"?",
    ),
    put(
        "vote = \"What",
        "ballot = \"A vote.\"\nvote = \"What",
        "\"ballot\" is already defined in lessons/1-paxos/01-other.md",
    ),
    put(
        "vote = \"What",
        "seat = \"A place.\"\nvote = \"What",
        "defines \"seat\" but never links to it",
    ),
];

const PROSE: &[Break] = &[
    put(
        "(rule:raft.start-election)",
        "(rule:raft.start-elction)",
        "no rule \"raft.start-elction\"",
    ),
    put(
        "(term:ballot)",
        "(term:balot)",
        "no lesson defines the term \"balot\" under [terms] in its front matter, did you mean",
    ),
    put("(lesson:other)", "(lesson:another)", "unknown lesson \"another\""),
    put("(look:leader)", "(javascript:x)", "\"javascript:x\" is not a valid link"),
    put(
        "(look:leader)",
        "(http://raft.github.io)",
        "\"http://raft.github.io\" is not a valid link",
    ),
    put("(look:leader)", "(raft)", "\"raft\" is not a valid link"),
    put("(look:leader)", "(look:)", "a look: link must name the object to highlight"),
    put("(look:leader)", "(look:D)", "cannot highlight \"D\""),
    put("The vote is on", "The <b>vote</b> is on", "HTML is not supported"),
    put("The vote is on", "<div>\n\nThe vote is on", "HTML is not supported"),
    put("The vote is on", "![A vote](vote.png) is on", "an image is not supported"),
    put("The vote is on", "> The vote is on", "a block quote is not supported"),
    put("The vote is on", "### The vote is on", "a heading other than ##"),
    put("The vote is on", "---\n\nThe vote is on", "a horizontal rule"),
    put("## A command", "## A command for {leader}", "a heading"),
    put("**C** has not", "**B** has not", "**B** is a node's name"),
    put("{A.currentTerm}", "{A.currentTerm", "this { has no closing }"),
    put("Votes of {A.votesGranted}", "Votes of {A.votes", "this { has no closing }"),
    put("{A.votesGranted}", "{A.votes granted}", "{A.votes granted}: "),
    put("{A.votesGranted}", "{A.nonsense}", "cannot evaluate {A.nonsense}"),
];

const PARTS: &[Break] = &[
    at("## An election", "cluster raft 3\ntimers", "timers", "must begin with a scenario block"),
    put("cluster raft 3", "cluster rafd 3", "rafd"),
    put("cluster raft 3", "cluster raft 300", "300"),
    put("timeout A", "timeot A", "unknown statement \"timeot\""),
    put("expect A.role = candidate", "expect A.role = leader", "A.role"),
    put("deliver C->A RequestVoteReply", "delver C->A RequestVoteReply", "unknown statement"),
    put("deliver C->A RequestVoteReply", "seed 4", "this is a setup statement"),
    put("expect leader = A", "expect leader = B", "leader is A"),
    put(
        "```scenario\ndeliver C->A",
        "```scenario\ncluster raft 3\ndeliver C->A",
        "a cluster can be set up only at the start of a part",
    ),
    put(
        "settle\n```\n\n- {leader}",
        "# nothing\n```\n\n- {leader}",
        "this block has no statements",
    ),
    put("```compare", "```comparison", ", not \"comparison\""),
    put("lost-leader", "lost-leadr", "no comparison \"lost-leadr\", did you mean \"lost-leader\"?"),
    put("## A command", "## Nothing\n\n## A command", "the part \"Nothing\" is empty"),
    put(
        "## An election",
        "```note\nWelcome.\n```\n\n## An election",
        "a fenced block must be inside a part",
    ),
    put(
        "Two nodes are left.",
        "```scenario\nstep\n```",
        "only goals, notes and prose can follow a goal",
    ),
    put(
        "Two nodes are left.",
        "```predict\nask = \"Who leads?\"\nchoices = [\"B\", \"Nobody\"]\nanswer = [\"leader = B\", \"leader = none\"]\nwhy = [\"No.\", \"Yes.\"]\n```",
        "only goals, notes and prose can follow a goal",
    ),
];

const QUESTIONS: &[Break] = &[
    put("ask = \"What", "asks = \"What", "unknown field `asks`"),
    put("until = \"deliver A->C", "until = \"delver A->C", "unknown statement \"delver\""),
    put("until = \"deliver A->C RequestVote\"", "until = \"\"", "this block has no statements"),
    at(
        "deliver C->B",
        "until = \"deliver A->C RequestVote\"",
        "until = \"\"\"\ndeliver A->C RequestVote\ndeliver C->B\n\"\"\"",
        "C->B",
    ),
    at(
        "deliver C->B",
        "until = \"deliver A->C RequestVote\"",
        "until = '''\ndeliver A->C RequestVote\ndeliver C->B\n'''",
        "C->B",
    ),
    put(
        "until = \"deliver A->C",
        "until = \"run until cited raft.grant-vot\" # ",
        "raft.grant-vot",
    ),
    put("answer = [\"C.votedFor = A\"", "answer = [\"C.votedFor is A\"", "\"C.votedFor is A\": "),
    put("\"C.votedFor = A\"", "\"C.votes = A\"", "unknown variable \"votes\""),
    put(
        "cited raft.refuse-voted",
        "cited raft.refuse-vot",
        "unknown rule \"raft.refuse-vot\", did you mean",
    ),
    put(
        ", \"Refuse it\"]\nuntil = \"deliver A->C RequestVote\"\nanswer = [\"C.votedFor = A\", \"cited raft.refuse-voted\"]\nwhy = [\"C has voted for {C.votedFor}.\", \"C has one vote a term.\"]",
        "]\nanswer = [\"C.votedFor = A\"]\nwhy = [\"It does.\"]",
        "a question needs two to four choices",
    ),
    put(
        ", \"cited raft.refuse-voted\"]",
        "]",
        "`answer` needs one entry for each choice: expected 2, found 1",
    ),
    put(
        ", \"C has one vote a term.\"]",
        "]",
        "`why` needs one entry for each choice: expected 2, found 1",
    ),
    at("```predict", "\"C.votedFor = A\"", "\"C.votedFor = B\"", "none of the answers is true"),
    at(
        "```predict",
        "cited raft.refuse-voted",
        "A.votedFor = A",
        "exactly one answer must be true",
    ),
    at(
        "```predict",
        "focus = [\"A->C RequestVote\"]",
        "focus = [\"A->D RequestVote\"]",
        "cannot highlight \"A->D RequestVote\"",
    ),
    at("```predict", "{C.votedFor}", "{C.vote}", "cannot evaluate {C.vote}"),
    put("{C.votedFor}", "{C voted}", "{C voted}: "),
    at("```predict", "Grant it", "[Grant it](look:D)", "cannot highlight \"D\""),
    at(
        "```predict",
        "C has one vote a term",
        "[C](look:D) has one vote a term",
        "cannot highlight \"D\"",
    ),
    put("What will C do?", "What?\\n\\nAnd why?", "this text must be a single paragraph"),
];

const GOALS: &[Break] = &[
    put("hints = [\"Who leads?\", \"Crash A.\"]", "hints = []", "a goal needs at least one hint"),
    at(
        "goal = \"See it fail\"",
        "hints = [\"Who leads?\", \"Crash A.\"]\n",
        "",
        "missing field `hints`",
    ),
    put("check = \"leader = none\"", "check = \"leader none\"", "\"leader none\": "),
    put("check = \"leader = none\"", "check = \"cited raft.none\"", "unknown rule \"raft.none\""),
    put(
        "check = \"leader = none\"",
        "allows = [\"crahs\", \"crash\"]\ncheck = \"leader = none\"",
        "did you mean \"crash\"?",
    ),
    put(
        SEE_IT_FAIL,
        "```do\nlost = \"A.log.lenght > 5\"\ngoal = \"See it fail\"\ncheck = \"leader = none\"",
        "cannot evaluate `lost`",
    ),
    put(
        "check = \"leader = none\"",
        "lost = [\"A.up = false\", \"A is down.\"]\ncheck = \"leader = none\"",
        "must be a pair",
    ),
    put(
        "check = \"leader = none\"",
        "lost = [[\"B.up = false\", \" \"]]\ncheck = \"leader = none\"",
        "this reason is empty",
    ),
    at(
        "canidate",
        "check = \"leader = none\"",
        "lost = [\n[\"B.up = false\", \"B is down.\"],\n[\"B.role = canidate\", \"B timed out.\"],\n]\ncheck = \"leader = none\"",
        "did you mean \"candidate\"?",
    ),
    put("See it fail", "See {count(role = canidate)} fail", "did you mean \"candidate\"?"),
    put("request x=1", "reqest x=1", "unknown statement \"reqest\", did you mean \"request\"?"),
    put("solution = \"crash A\"", "solution = \"crash D\"", "D"),
    put("solution = \"crash A\"", "solution = \"\"", "this block has no statements"),
    put("request x=1", "request x=1 to D", "D"),
];

/// A goal is complained of as a whole: where its fence begins.
const FENCES: &[Break] = &[
    put(
        SEE_IT_FAIL,
        "```do\ngoal = \"See it fail\"\ncheck = \"leader = A\"",
        "the goal is already reached before the reader does anything",
    ),
    put(
        SEE_IT_FAIL,
        "```do\ngoal = \"See it fail\"\ncheck = \"leader = B\"",
        "the solution does not reach the goal",
    ),
    put(
        SEE_IT_FAIL,
        "```do\ngoal = \"See it fail\"\ncheck = \"A.log.length >= 2\"",
        "the goal is reached by an earlier goal's solution, before its own solution runs",
    ),
    put(
        "```do\ngoal = \"See it fail\"\ncheck = \"leader = none\"\nhints = [\"Who leads?\"",
        "```do\ngoal = \"See it fail\"\ncheck = \"leader = none\"\nhints = [\"[Who](look:D) leads?\"",
        "cannot highlight \"D\"",
    ),
    at(
        "A.nonsense",
        SEE_IT_FAIL,
        "```do\ngoal = \"See it fail\"\ncheck = \"A.nonsense = 1\"",
        "unknown variable \"nonsense\"",
    ),
    put(
        SEE_IT_FAIL,
        "```do\nfocus = [\"D\"]\ngoal = \"See it fail\"\ncheck = \"leader = none\"",
        "cannot highlight \"D\"",
    ),
    put(
        SEE_IT_FAIL,
        "```do\ngoal = \"See {A.nothing} fail\"\ncheck = \"leader = none\"",
        "cannot evaluate {A.nothing}",
    ),
];

const SEE_IT_FAIL: &str = "```do\ngoal = \"See it fail\"\ncheck = \"leader = none\"";

/// What [`check`] says of a course of these files, or reading them, with the path.
pub fn complaints(files: &[File]) -> Vec<(String, Diagnostic)> {
    let made = assemble(files);
    let mut wrong = made.wrong.clone();
    if wrong.is_empty() {
        for (path, source) in made.all() {
            let found = check(source).err().into_iter().flatten();
            wrong.extend(found.map(|it| (path.clone(), it)));
        }
    }
    wrong
}

/// The lesson broken in this way, and the line of the complaint.
fn broken(way: &Break) -> (String, u32) {
    let text = SMALL.1;
    assert_eq!(text.matches(way.from).count(), 1, "{:?} stands there once", way.from);
    let made = text.replacen(way.from, way.to, 1);
    let place = match way.at {
        None => text.find(way.from),
        Some(words) => made.find(words).filter(|place| made.rfind(words) == Some(*place)),
    };
    let before = place.and_then(|place| made.get(..place)).expect("one line is meant");
    let line = 1 + before.matches('\n').count();
    (made, u32::try_from(line).unwrap())
}

/// Every way is found once, in its line, in words that name it.
fn all_are_found(ways: &[Break]) {
    let mut missed = Vec::new();
    for way in ways {
        let (text, line) = broken(way);
        let found = complaints(&[file(OTHER), file((SMALL.0, &text))]);
        let is_found = matches!(&found[..], [(path, it)]
            if path == SMALL.0 && it.line == line && it.message.contains(way.says));
        if !is_found {
            let said = found.iter().map(|(path, it)| listed(path, std::slice::from_ref(it)));
            let said = said.collect::<Vec<_>>().join("\n    ");
            missed.push(format!("{:?}: line {line}, {:?}\n    {said}", way.to, way.says));
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
fn the_small_lesson_holds() {
    assert_eq!(complaints(&[file(OTHER), file(SMALL)]), []);
}

#[test]
fn front_matter() {
    all_are_found(FRONT_MATTER);
}

#[test]
fn prose() {
    all_are_found(PROSE);
}

#[test]
fn parts_and_their_scenarios() {
    all_are_found(PARTS);
}

#[test]
fn picture_blocks() {
    const PROSE: &str = "The vote is on its way.";
    all_are_found(&[
        at("count =", PROSE, "```picture\ncount = \"vots\"\n```", "unknown count \"vots\""),
        at("count =", PROSE, "```picture\ncount = \"votes for Z\"\n```", "unknown node \"Z\""),
        at("show =", PROSE, "```picture\nshow = [\"latensy\"]\n```", "can also show latency"),
        at("show =", PROSE, "```picture\nshow = [\"range r1\"]\n```", "only a Multi-Raft picture"),
        at("extras =", PROSE, "```picture\nextras = []\n```", "unknown field `extras`"),
        at(
            "``` scenario",
            "```scenario\nsettle",
            "```picture\n```\n``` scenario\nsettle",
            "move the picture block",
        ),
    ]);
}

#[test]
fn questions() {
    all_are_found(QUESTIONS);
}

#[test]
fn goals() {
    all_are_found(GOALS);
    all_are_found(FENCES);
}

#[test]
fn a_lesson_without_parts() {
    let text = SMALL.1.split_inclusive("\n+++\n").next().unwrap_or_default();
    let found = complaints(&[file(OTHER), file((SMALL.0, text))]);
    let line = 1 + u32::try_from(text.lines().count()).unwrap();
    let [(_, complaint)] = &found[..] else { panic!("{found:?}") };
    assert_eq!(complaint.line, line);
    assert!(complaint.message.contains("the lesson has no parts"), "{complaint:?}");
}

#[test]
fn an_id_that_two_lessons_have() {
    let again = ("lessons/3-raft/01-small.md", SMALL.1);
    let found = complaints(&[file(OTHER), file(SMALL), file(again)]);
    let said: Vec<String> =
        found.iter().map(|(path, it)| listed(path, std::slice::from_ref(it))).collect();
    assert!(
        said.iter()
            .any(|it| it
                .ends_with("the id \"small\" is already used by lessons/1-paxos/02-small.md")),
        "{said:#?}"
    );
    assert!(found.iter().all(|(path, _)| path == again.0), "{said:#?}");
}

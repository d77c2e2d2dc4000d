//! Shared code must not decide by the name of a protocol or a service, or by the ID of a rule. It
//! reads a fact from the protocol's profile instead, so that a new protocol needs no special case.

use super::source::sources;
use quorarium_core::catalog;

/// The beginnings of the paths that may name a protocol in a condition.
const EXEMPT: &[&str] = &[
    // The protocols themselves, and the registry that finds one by its name.
    "protocols",
    // The services themselves, and the consoles of their command-line tools.
    "services",
    "web/lab/view/console.rs",
    // Each practice topic is about one protocol.
    "tools/practice",
    // A trace is always one of Raft.
    "tools/trace",
];

/// The macros and methods that test their arguments.
const TESTS: &[&str] = &[
    "matches",
    "contains",
    "contains_key",
    "starts_with",
    "ends_with",
    "strip_prefix",
    "strip_suffix",
    "eq",
    "ne",
    "eq_ignore_ascii_case",
    "is_named",
];

/// The length of the comment, literal, word or operator at the start of some code.
fn token_length(code: &str) -> usize {
    let is_in_word = |c: char| c.is_alphanumeric() || c == '_';
    let raw = code.strip_prefix('r').map(|rest| rest.trim_start_matches('#'));
    if let Some(quoted) = raw.filter(|rest| rest.starts_with('"')) {
        let opening = code.len() - quoted.len() + 1;
        let closing = format!("\"{}", &code[1..opening - 1]);
        return opening + code[opening..].find(&closing).unwrap() + closing.len();
    }

    let mut letters = code.char_indices();
    let (_, first) = letters.next().unwrap();
    match first {
        '/' if code.starts_with("//") => code.find('\n').unwrap_or(code.len()),
        // A lifetime has no closing quote.
        '\'' if !code.starts_with("'\\") && code.chars().nth(2) != Some('\'') => 1,
        '"' | '\'' => loop {
            match letters.next().unwrap() {
                (_, '\\') => drop(letters.next()),
                (at, letter) if letter == first => break at + 1,
                _ => {}
            }
        },
        _ if is_in_word(first) => code.find(|c| !is_in_word(c)).unwrap_or(code.len()),
        _ if ["==", "!=", "=>", "||", "::"].iter().any(|it| code.starts_with(it)) => 2,
        _ => first.len_utf8(),
    }
}

/// The tokens of some code, without comments and without the signs that change nothing here.
fn tokens(mut code: &str) -> Vec<&str> {
    let mut all = Vec::new();
    while !code.is_empty() {
        let (token, rest) = code.split_at(token_length(code));
        if !token.starts_with("//") && !matches!(token.trim(), "" | "&" | "*" | "!" | "$") {
            all.push(token);
        }
        code = rest;
    }
    all
}

/// The position of the first bracket among these positions that is not paired among them.
fn unpaired(
    tokens: &[&str],
    positions: impl Iterator<Item = usize>,
    inward: &str,
) -> Option<usize> {
    let mut depth = 0;
    for at in positions.filter(|at| matches!(tokens[*at], "(" | ")" | "[" | "]" | "{" | "}")) {
        depth += if inward.contains(tokens[at]) { 1 } else { -1 };
        if depth < 0 {
            return Some(at);
        }
    }
    None
}

/// True if the tokens from `first` to `last` are compared, matched or looked for.
fn is_tested(tokens: &[&str], first: usize, last: usize) -> bool {
    let before = |at: usize| at.checked_sub(1).map_or("", |at| tokens[at]);
    let is_compared = matches!(before(first), "==" | "!=");
    let is_followed_by_test = match &tokens[last + 1..] {
        ["==" | "!=" | "=>" | "|" | "=" | "if", ..] => true,
        [".", "iter" | "into_iter", "(", ")", ".", "any" | "all", ..] => true,
        [".", method, ..] => TESTS.contains(method),
        _ => false,
    };
    if is_compared || is_followed_by_test {
        return true;
    }

    // A tuple, a list or `Some` passes the question on, but a block or another call ends it.
    let opening = unpaired(tokens, (0..first).rev(), ")]}");
    let closing = unpaired(tokens, last + 1..tokens.len(), "([{");
    let Some((opening, closing)) = opening.zip(closing) else { return false };
    match before(opening) {
        _ if tokens[opening] == "{" => false,
        callee if TESTS.contains(&callee) => true,
        "Some" | "Ok" => is_tested(tokens, opening - 1, closing),
        "if" | "let" | "while" | "return" => is_tested(tokens, opening, closing),
        callee if callee.starts_with(char::is_alphabetic) => false,
        _ => is_tested(tokens, opening, closing),
    }
}

/// The names and rule IDs that some code decides by.
fn deciding_names(code: &str) -> Vec<String> {
    let is_name = |text: &str| {
        let name = text.strip_suffix(['.', '-']).unwrap_or(text);
        catalog::entries().any(|entry| entry.name == name)
            || catalog::loaded().flat_map(|it| it.profile().rules).any(|rule| rule.id == text)
    };

    let tokens = tokens(code);
    let named = (0..tokens.len()).filter_map(|at| match &tokens[at..] {
        [_, "::", "PROFILE", ".", "name", ..] => {
            let modules = tokens[..at].rchunks(2).take_while(|it| it.last() == Some(&"::"));
            Some((at - 2 * modules.count(), at + 4))
        }
        [token, ..] if token.starts_with('"') && is_name(token.trim_matches('"')) => Some((at, at)),
        _ => None,
    });
    let tested = named.filter(|(first, last)| is_tested(&tokens, *first, *last));
    tested.map(|(first, last)| tokens[first..=last].concat()).collect()
}

#[test]
fn no_shared_code_decides_by_the_name_of_a_protocol() {
    let mut found = Vec::new();
    for source in sources() {
        let is_test = source.path.ends_with("tests.rs") || source.path.contains("/tests/");
        if is_test || EXEMPT.iter().any(|start| source.path.starts_with(start)) {
            continue;
        }

        let code = source.text.split("\nmod tests {").next().unwrap();
        found.extend(deciding_names(code).iter().map(|name| format!("{}: {name}", source.path)));
    }
    assert!(found.is_empty(), "declare a fact in the profile instead:\n{}", found.join("\n"));
}

#[test]
fn each_spelling_of_a_decision_by_name_is_caught() {
    for code in [
        r#"if name == "raft" {}"#,
        r#"if "etcd" != *name {}"#,
        "let is_it = name\n    == \"zab\";",
        r#"entry.on == Some("raft")"#,
        r#"match name { "paxos" => 1, _ => 2 }"#,
        r#"match name { "pbft" | "other" => 1, _ => 2 }"#,
        r#"match name { "pbft" if is_large => 1, _ => 2 }"#,
        r#"match pair { (Some("etcd"), _) => 1, _ => 2 }"#,
        r#"if let Some("zookeeper") = name {}"#,
        r#"matches!(name, "other" | "multi-paxos")"#,
        r#"name.starts_with("two-phase-commit")"#,
        r#"id.strip_prefix("raft.")"#,
        r#"rules_off.contains(&"raft.majority")"#,
        r#"if ["register", "other"].contains(&name) {}"#,
        r#"["register", "other"].iter().any(|it| *it == name)"#,
        "name == zookeeper::ZooKeeper::PROFILE.name",
        "Raft::PROFILE.name != name",
        "name.starts_with(Raft::PROFILE.name)",
        r##"let _ = ('"', "http://a", r#"""#); name == "raft""##,
    ] {
        assert_eq!(deciding_names(code).len(), 1, "{code}");
    }

    for code in [
        r#"const FIRST: &str = "raft";"#,
        r#"find_protocol("raft") == other"#,
        r#"match route { Route::Fleet => "raft", _ => name }"#,
        r#"// name == "raft""#,
        r#"name == "draft""#,
        "open(Raft::PROFILE.name)",
    ] {
        assert!(deciding_names(code).is_empty(), "{code}");
    }
}

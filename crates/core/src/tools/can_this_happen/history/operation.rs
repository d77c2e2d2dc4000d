//! Reads the label of one call: `Wx1`, `R(x):1`, `w1[x]=1`, `write(x, 1)`, `get x → 1`, `x←1`, `Rx?`, `append(x, a)` or
//! `cas(x, 1, 2) → ok`.

const VERBS: [(&str, Verb); 9] = [
    ("read", Verb::Read),
    ("get", Verb::Read),
    ("write", Verb::Write),
    ("put", Verb::Write),
    ("set", Verb::Write),
    ("append", Verb::Append),
    ("r", Verb::Read),
    ("w", Verb::Write),
    ("a", Verb::Append),
];

/// The names of compare-and-set, and the words for its results.
const SWAPS: [&str; 5] =
    ["cas", "compare-and-set", "compare-and-swap", "compareandset", "compareandswap"];
const SUCCESSES: [&str; 4] = ["ok", "true", "success", "succeeded"];
const FAILURES: [&str; 4] = ["fail", "false", "failure", "failed"];

/// The words for the result of reading a key without a value.
const NOTHING: [&str; 6] = ["none", "nil", "null", "empty", "⊥", "∅"];

/// The result of a read that asks what it can return.
const ASKED: &str = "?";

/// The key of a history whose calls name none, as in `W(1)`.
const ONLY_KEY: &str = "x";

#[derive(Clone, PartialEq)]
pub(super) enum Verb {
    Read,
    Write,
    Append,
    /// Compare-and-set. It expects no value if `expected` is `None`.
    Swap {
        expected: Option<String>,
        succeeded: Option<bool>,
    },
}

/// How the letters after a verb divide into a key and a value, which depends on the other calls.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Values {
    /// In `Rxa`, a value is one letter or a number, so that ordinary words are not read as calls.
    Short,
    /// With appends, `Rxab` returns "ab" from x.
    Strings,
    /// With appends such as `Ax`, no call has a key, and `Ryx` returns "yx".
    Keyless,
}

impl Values {
    pub fn of<'l>(labels: impl Iterator<Item = &'l str>) -> Values {
        let mut values = Values::Short;
        for append in labels
            .filter_map(|it| Access::parse(it, Values::Strings))
            .filter(|it| it.verb == Verb::Append)
        {
            if append.key.is_none() || append.value.is_none() {
                return Values::Keyless;
            }
            values = Values::Strings;
        }
        values
    }
}

/// What a call does, in lowercase.
pub(super) struct Access {
    pub verb: Verb,
    pub key: Option<String>,
    /// The value that is stored or returned, if the label states it.
    pub value: Option<String>,
}

impl Access {
    pub fn parse(label: &str, values: Values) -> Option<Access> {
        let label = label.to_lowercase().replace("->", "→").replace("=>", "→").replace("<-", "←");
        let label = with_words_for_signs(&label);
        if let Some(swap) = SWAPS.iter().find_map(|name| Access::swap(label.strip_prefix(name)?)) {
            return Some(swap);
        }

        let verb =
            VERBS.into_iter().find_map(|(name, verb)| Some((label.strip_prefix(name)?, verb)));
        match verb {
            // `a=1` writes the key a.
            Some((rest, Verb::Append)) => {
                Access::assignment(&label).or_else(|| Access::operands(Verb::Append, rest, values))
            }
            Some((rest, verb)) => Access::operands(verb, rest, values),
            None => Access::assignment(&label),
        }
    }

    fn operands(verb: Verb, rest: &str, values: Values) -> Option<Access> {
        // A number between the verb and a bracket repeats the client.
        let unnumbered = rest.trim_start_matches(char::is_numeric);
        let rest = if unnumbered.starts_with(['(', '[']) { unnumbered } else { rest };
        let rest = if rest.starts_with('_') { rest.replace('_', " ") } else { rest.to_string() };
        let is_glued = rest.starts_with(char::is_alphabetic);

        let mut words = words(&rest)?;
        let is_acknowledged = verb != Verb::Read
            && (words.len() > 2
                || rest.contains('→')
                || !rest.ends_with(')') && rest.contains(')'));
        words.pop_if(|last| is_acknowledged && *last == "ok");
        if verb != Verb::Read && words.contains(&ASKED) {
            return None;
        }

        let (key, value) = match words[..] {
            [] => (None, None),
            [value] | [_, value @ (ASKED | "none")] if values == Values::Keyless => {
                (None, Some(value))
            }
            [word] if is_glued => split_glued(word, values)?,
            [value] if !is_key(value) || NOTHING.contains(&value) => (None, Some(value)),
            [key] => (Some(key), None),
            // `row=1` does not read the key "ow".
            [key, value] if is_key(key) && (!is_glued || key.chars().count() == 1) => {
                (Some(key), Some(value))
            }
            _ => return None,
        };
        Some(Access { verb, key: key.map(str::to_string), value: value.map(str::to_string) })
    }

    /// Reads `(x, 1, 2) → ok` or `(1, 2) → fail`.
    fn swap(text: &str) -> Option<Access> {
        let mut words = words(text).filter(|it| !it.contains(&ASKED))?;
        let result = words.pop_if(|last| SUCCESSES.contains(last) || FAILURES.contains(last));
        let (key, expected, value) = match words[..] {
            [key, expected, value] if is_key(key) => (Some(key), expected, value),
            // `cas(x, 1)` lacks a value.
            [expected, value] if !is_key(expected) || NOTHING.contains(&expected) => {
                (None, expected, value)
            }
            _ => return None,
        };

        let expected = (!NOTHING.contains(&expected)).then(|| expected.to_string());
        let verb = Verb::Swap { expected, succeeded: result.map(|it| SUCCESSES.contains(&it)) };
        Some(Access { verb, key: key.map(str::to_string), value: Some(value.to_string()) })
    }

    /// Reads `x=1` or `x←1`.
    pub fn assignment(text: &str) -> Option<Access> {
        let text = with_words_for_signs(text);
        let [key, value] = words(&text)?[..] else { return None };
        let is_assignment = is_key(key)
            && value != ASKED
            && text.contains(['=', '←'])
            && !text.contains("==")
            && !text.contains('(');
        is_assignment.then(|| Access {
            verb: Verb::Write,
            key: Some(key.into()),
            value: Some(value.into()),
        })
    }

    /// True for a read whose result is asked for, as in `Rx?`.
    pub fn is_asked(&self) -> bool {
        self.value.as_deref() == Some(ASKED)
    }

    /// True for a write, or for a read that asks nothing.
    pub fn is_plain(&self) -> bool {
        matches!(self.verb, Verb::Read | Verb::Write) && !self.is_asked()
    }

    /// True if the call may store this value.
    pub fn stores(&self, value: &str) -> bool {
        self.verb != Verb::Read && self.content() == Some(value)
    }

    /// The value that a read returns, or that a compare-and-set expects.
    pub fn compared(&self) -> Option<&str> {
        match &self.verb {
            Verb::Read if !self.is_asked() => self.content(),
            Verb::Swap { expected, .. } => expected.as_deref(),
            _ => None,
        }
    }

    pub fn key(&self) -> &str {
        self.key.as_deref().unwrap_or(ONLY_KEY)
    }

    /// The value, unless it is missing or says that the key has none.
    pub fn content(&self) -> Option<&str> {
        self.value.as_deref().filter(|value| !NOTHING.contains(value))
    }
}

/// A label in which an empty string and a question mark are words of their own.
fn with_words_for_signs(label: &str) -> String {
    let label = ["\"\"", "''", "“”", "‘’"]
        .iter()
        .fold(label.to_string(), |it, empty| it.replace(empty, " none"));
    label.replace('?', " ?")
}

fn is_key(word: &str) -> bool {
    word.starts_with(char::is_alphabetic)
}

/// The keys and values in a text, unless it has a sign that could change their meaning.
fn words(text: &str) -> Option<Vec<&str>> {
    let is_separator = |it: char| it.is_whitespace() || "()[],:=→⇒←\"'“”‘’".contains(it);
    let is_word = |word: &&str| {
        let mut parts = word.trim_prefix('-').split(['_', '.']);
        *word == ASKED
            || parts.all(|part| {
                !part.is_empty() && part.chars().all(|it| it.is_alphanumeric() || "⊥∅".contains(it))
            })
    };

    let words: Vec<&str> = text.split(is_separator).filter(|word| !word.is_empty()).collect();
    words.iter().all(is_word).then_some(words)
}

/// The key and the value in what follows the verb of `Wx1`, `Wxa`, `Rxnil` or `Rx`.
fn split_glued(word: &str, values: Values) -> Option<(Option<&str>, Option<&str>)> {
    let (key, value) = word.split_at(word.chars().next()?.len_utf8());
    let is_value = values != Values::Short
        || value.chars().count() == 1
        || value.chars().all(char::is_numeric)
        || NOTHING.contains(&value);
    is_value.then_some((Some(key), Some(value).filter(|it| !it.is_empty())))
}

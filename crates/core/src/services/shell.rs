//! Splits a line into words as a POSIX shell or zkCli does, and quotes words so that they are read back.

use quorarium_engine::translation::tr;

/// Precedes a character that a shell would interpret, such as `$` or `|`. No shell runs here, so the reader of a line
/// rejects a word with this mark unless it ignores that word anyway.
pub(crate) const SHELL_SYNTAX: char = '\0';

const OPERATORS: &str = "|&;<>()`";

/// The quote that a character opens, with the character that closes it. Phone keyboards insert typographic quotes, which
/// count only at the start of a word, so that they can also be part of a value.
fn opening(letter: char, starts_word: bool) -> Option<(char, char)> {
    match letter {
        '"' | '\'' => Some((letter, letter)),
        '“' if starts_word => Some(('"', '”')),
        '‘' if starts_word => Some(('\'', '’')),
        _ => None,
    }
}

fn unclosed() -> String {
    tr!("the closing quote is missing").to_string()
}

/// Removes a prompt that was pasted with a line, such as `$` or `[zk: localhost:2181(CONNECTED) 0]`.
pub fn without_prompt(line: &str) -> &str {
    let line = line.trim_start();
    match line.split_once(if line.starts_with("[zk") { ']' } else { ' ' }) {
        Some((prompt, rest)) if matches!(prompt, "$" | "%" | ">") || prompt.starts_with("[zk") => {
            rest
        }
        _ => line,
    }
}

/// Splits a line by a shell's rules for quotes, backslashes and comments.
pub(crate) fn as_shell(line: &str) -> Result<Vec<String>, String> {
    let (mut words, mut word, mut quote) = (Vec::new(), None::<String>, None);
    let mut letters = line.chars();
    while let Some(mut letter) = letters.next() {
        let (rest, kind) = (letters.as_str(), quote.map(|(kind, _)| kind));
        match (letter, kind) {
            _ if quote.is_some_and(|(_, closing)| closing == letter) => {
                quote = None;
                continue;
            }
            (_, Some('\'')) => {}
            // The prompt turns the line breaks of a pasted command into spaces.
            ('\\', None) if word.is_none() && is_continuation(rest) => continue,
            ('\\', _) if kind.is_none() || rest.starts_with(['$', '`', '"', '\\']) => {
                let unfinished =
                    || tr!("the line ends in a backslash: add the rest of the command");
                letter = letters.next().ok_or_else(unfinished)?;
            }
            ('$', _) if expands(rest, kind.is_some()) => {
                word.get_or_insert_default().push(SHELL_SYNTAX)
            }
            _ if letter == '`' || (kind.is_none() && OPERATORS.contains(letter)) => {
                word.get_or_insert_default().push(SHELL_SYNTAX);
            }
            (_, Some(_)) => {}
            ('#', _) if word.is_none() => break,
            // Phone keyboards also turn two hyphens into a dash.
            ('—', _) if word.is_none() && rest.starts_with(|it: char| it.is_ascii_lowercase()) => {
                (word, letter) = (Some("-".to_string()), '-');
            }
            _ if letter.is_whitespace() => {
                words.extend(word.take());
                continue;
            }
            _ => quote = opening(letter, word.is_none()),
        }
        let has_opened = kind.is_none() && quote.is_some();
        word.get_or_insert_default().extend((!has_opened).then_some(letter));
    }
    words.extend(word);
    if quote.is_some() { Err(unclosed()) } else { Ok(words) }
}

/// True if the text after a backslash looks like an indented line, or like a line that starts with a flag.
fn is_continuation(rest: &str) -> bool {
    rest.starts_with("  ") || rest.starts_with(" -") || rest.starts_with(" \t")
}

/// True if a `$` before this text starts an expansion.
fn expands(rest: &str, is_quoted: bool) -> bool {
    rest.starts_with(|it: char| it.is_ascii_alphanumeric() || "_{(@*#?$!-".contains(it))
        || (!is_quoted && rest.starts_with(['"', '\'']))
}

/// Splits a line as zkCli's prompt does. A quote counts only at the start of a word, and there are no escapes or comments.
pub(crate) fn as_zkcli(line: &str) -> Result<Vec<String>, String> {
    let (mut words, mut rest) = (Vec::new(), line.trim_start());
    while let Some(first) = rest.chars().next() {
        let (word, after) = match opening(first, true) {
            Some((_, closing)) => {
                rest[first.len_utf8()..].split_once(closing).ok_or_else(unclosed)?
            }
            None => rest.split_once(char::is_whitespace).unwrap_or((rest, "")),
        };
        words.push(word.to_string());
        rest = after.trim_start();
    }
    Ok(words)
}

/// Writes a word so that a shell reads it back.
pub fn quoted(word: &str) -> String {
    let is_special =
        |it: char| it.is_whitespace() || OPERATORS.contains(it) || "\"'#\\$*“‘—".contains(it);
    match word.is_empty() || word.contains(is_special) {
        true => format!("'{}'", word.replace('\'', "'\\''")),
        false => word.to_string(),
    }
}

/// Writes a word so that zkCli's prompt reads it back. That is impossible if it needs quotes and contains both kinds.
pub fn quoted_for_zkcli(word: &str) -> Option<String> {
    let is_bare = word.chars().next().is_some_and(|first| opening(first, true).is_none());
    if is_bare && !word.contains(char::is_whitespace) {
        return Some(word.to_string());
    }
    let quote = ['"', '\''].into_iter().find(|quote| !word.contains(*quote))?;
    Some(format!("{quote}{word}{quote}"))
}

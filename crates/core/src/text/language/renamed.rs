//! English sentences that have been reworded since a release. A language file is keyed by English sentences, so this map keeps
//! the files of earlier releases working.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Each old key, with the keys that have replaced it.
static RENAMED: LazyLock<BTreeMap<String, Vec<String>>> = LazyLock::new(|| {
    toml::from_str(include_str!(concat!(
        env!("QUORARIUM_FILES"),
        "/content/languages/renamed.toml"
    )))
    .expect("content/languages/renamed.toml maps each old key to a list of new keys")
});

/// The current keys of a sentence that has been reworded. There are several if it is now worded differently in different places.
/// They come with the placeholders that the English text has dropped, but that a translation can still use.
pub(super) fn new_keys(old: &str) -> (Vec<&'static String>, String) {
    let is_key = |it: &&String| it.split(['{', '}']).step_by(2).any(|words| !words.is_empty());
    let (keys, supplied): (_, Vec<_>) = RENAMED.get(old).into_iter().flatten().partition(is_key);
    (keys, supplied.into_iter().map(String::as_str).collect())
}

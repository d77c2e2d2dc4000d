//! Query strings: the part of an address after the `?`. Every page reads and writes its parameters through [`Query`].

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use std::fmt;

/// The parameters of an address, in order. Each one keeps its original spelling, so error messages can quote it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Query(Vec<Parameter>);

/// One `name=value` pair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parameter(String);

impl Parameter {
    /// The pair as it was written.
    pub fn text(&self) -> &str {
        &self.0
    }

    /// The part before the `=`.
    pub fn name(&self) -> &str {
        self.0.split_once('=').map_or(&self.0, |(name, _)| name)
    }

    /// The value as it was written, which is empty if the pair has no `=`.
    pub fn raw(&self) -> &str {
        self.0.split_once('=').map_or("", |(_, raw)| raw)
    }

    /// The decoded value, or `None` if it is not correctly URL-encoded.
    pub fn value(&self) -> Option<String> {
        percent_decode(self.raw())
    }
}

impl Query {
    /// Reads the part after the `?`. Empty pairs are ignored.
    pub fn parse(text: &str) -> Query {
        let pairs = pairs(text).filter(|pair| !pair.is_empty());
        Query(pairs.map(|pair| Parameter(pair.to_string())).collect())
    }

    /// Splits an address into its path and its query.
    pub fn split(address: &str) -> (&str, Query) {
        let (path, query) = address.split_once('?').unwrap_or((address, ""));
        (path, Query::parse(query))
    }

    /// The parameters, in order.
    pub fn parameters(&self) -> &[Parameter] {
        &self.0
    }

    /// The first parameter with this name.
    pub fn get(&self, name: &str) -> Option<&Parameter> {
        self.0.iter().find(|parameter| parameter.name() == name)
    }

    /// The decoded values of all parameters with this name.
    pub fn values(&self, name: &str) -> Vec<String> {
        self.0.iter().filter(|it| it.name() == name).filter_map(Parameter::value).collect()
    }

    /// The value of the first parameter with this name, if it is valid.
    pub fn parsed<T: std::str::FromStr>(&self, name: &str) -> Option<T> {
        self.get(name)?.value()?.parse().ok()
    }

    /// Removes the parameters that `is_taken` selects, and returns them.
    pub fn take(&mut self, is_taken: &dyn Fn(&Parameter) -> bool) -> Query {
        Query(self.0.extract_if(.., |parameter| is_taken(parameter)).collect())
    }

    /// Removes the first parameter with this name and returns its value, if `read` accepts that value. An invalid
    /// parameter stays, so that [`super::Link::parse`] reports it.
    pub fn take_value<T>(&mut self, name: &str, read: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        let index = self.0.iter().position(|parameter| parameter.name() == name)?;
        let value = read(&self.0[index].value()?)?;
        self.0.remove(index);
        Some(value)
    }

    /// Adds a parameter, and encodes its value.
    pub fn push(&mut self, name: &str, value: &str) {
        self.0.push(Parameter(format!("{name}={}", percent_encode(value))));
    }

    /// This query followed by another one.
    #[must_use]
    pub fn and(mut self, other: Query) -> Query {
        self.0.extend(other.0);
        self
    }

    /// A path followed by this query. The `?` is left out if the query is empty.
    pub fn address(&self, path: &str) -> String {
        if self.0.is_empty() { path.to_string() } else { format!("{path}?{self}") }
    }
}

impl fmt::Display for Query {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.iter().map(Parameter::text).collect::<Vec<_>>().join("&"))
    }
}

/// The pairs of a query string, including empty ones.
pub(super) fn pairs(text: &str) -> impl Iterator<Item = &str> {
    text.split('&')
}

/// Percent-encodes every byte except letters, digits and `-_.~/`.
pub(crate) fn percent_encode(text: &str) -> String {
    const ENCODED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~').remove(b'/');
    utf8_percent_encode(text, ENCODED).to_string()
}

/// Decodes a percent-encoded text. A `+` is a space, as in HTML forms.
pub(super) fn percent_decode(text: &str) -> Option<String> {
    // The library would keep a malformed escape as it is, which would hide that a link is damaged.
    let has_digits = |rest: &str| rest.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2;
    if !text.split('%').skip(1).all(has_digits) {
        return None;
    }

    let spaced = text.replace('+', " ");
    String::from_utf8(percent_decode_str(&spaced).collect()).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_keeps_the_spelling_of_its_parameters() {
        let query = Query::parse("&b=a%20b+c&flag&k=1=2&");
        assert_eq!(query.to_string(), "b=a%20b+c&flag&k=1=2");
        let value = |name| query.get(name).and_then(Parameter::value);
        assert_eq!(["b", "flag", "k"].map(value), ["a b c", "", "1=2"].map(|it| Some(it.into())));
        assert_eq!(Query::parse("b=%zz").get("b").map(Parameter::value), Some(None));
    }

    #[test]
    fn a_malformed_escape_is_rejected() {
        for text in ["%", "a%2", "%+1", "%%41", "%ä", "%FF", "%C3"] {
            assert_eq!(percent_decode(text), None, "{text}");
        }
        assert_eq!(percent_decode("%c3%A4+%2B%2541").unwrap(), "ä +%41");
    }

    #[test]
    fn only_a_valid_value_is_taken() {
        let mut query = Query::parse("k=x&guess=2&guess=3");
        assert_eq!(query.take_value("k", |it| it.parse::<u8>().ok()), None);
        assert_eq!(query.take_value("guess", |it| it.parse::<u8>().ok()), Some(2));
        assert_eq!(query.to_string(), "k=x&guess=3");
    }

    #[test]
    fn an_address_round_trips() {
        let mut query = Query::default();
        assert_eq!(query.address("#/lab/raft"), "#/lab/raft");
        query.push("from", "/find/raft?rule=a&guess=0");
        let address = query.address("#/lab/raft");
        assert_eq!(Query::split(&address), ("#/lab/raft", query));
    }
}

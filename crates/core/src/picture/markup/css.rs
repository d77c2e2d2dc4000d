//! Resolves a style sheet into SVG presentation attributes.
//!
//! The page styles its pictures with custom properties and `color-mix()`. Only browsers understand those, so a still
//! carries the resulting values on its elements instead. This is not a general CSS engine: it covers what the page's
//! picture styles use, and a test fails if they start to use more. A full engine would outweigh the page that loads it.

mod selector;
mod value;

pub(in crate::picture) use selector::Element;
use selector::Selector;

/// The media query under which a sheet gives its dark colors.
pub(in crate::picture) const DARK_QUERY: &str = "@media screen and (prefers-color-scheme:dark)";

/// The properties that SVG accepts as attributes. The others affect layout or interaction, which a still does not have.
const PRESENTATION: [&str; 20] = [
    "display",
    "fill",
    "fill-opacity",
    "font-family",
    "font-size",
    "font-style",
    "font-weight",
    "letter-spacing",
    "opacity",
    "paint-order",
    "stroke",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "stroke-opacity",
    "stroke-width",
    "text-anchor",
    "text-decoration",
    "visibility",
    "word-spacing",
];

/// Attributes, by name.
pub(in crate::picture) type Attributes = Vec<(&'static str, String)>;

/// Sets an attribute, replacing any earlier value.
pub(in crate::picture) fn set(attributes: &mut Attributes, name: &'static str, value: String) {
    attributes.retain(|(known, _)| *known != name);
    attributes.push((name, value));
}

/// The custom properties in scope at an element. A later entry shadows an earlier one.
#[derive(Clone, Default)]
pub(in crate::picture) struct Variables<'s>(Vec<(&'s str, String)>);

/// One property of one selector.
struct Declaration<'s> {
    selector: usize,
    property: &'s str,
    value: &'s str,
    is_important: bool,
    is_dark_only: bool,
}

/// A parsed style sheet.
#[derive(Default)]
pub(in crate::picture) struct ParsedSheet<'s> {
    selectors: Vec<Selector<'s>>,
    /// The declarations in cascade order, so that the last one that matches wins.
    declarations: Vec<Declaration<'s>>,
}

impl<'s> ParsedSheet<'s> {
    /// Parses a [`compact`] sheet. Rules outside the supported subset are skipped.
    pub fn parse(text: &'s str) -> ParsedSheet<'s> {
        let mut sheet = ParsedSheet::default();
        for (prelude, body, is_dark_only) in rules(text) {
            for selector in split(prelude, ',').filter_map(Selector::parse) {
                sheet.add(selector, body, is_dark_only);
            }
        }
        let ParsedSheet { selectors, declarations } = &mut sheet;
        declarations.sort_by_key(|it| (it.is_important, selectors[it.selector].specificity()));
        sheet
    }

    fn add(&mut self, selector: Selector<'s>, body: &'s str, is_dark_only: bool) {
        for (property, value) in split(body, ';').filter_map(|it| it.split_once(':')) {
            let plain = value.strip_suffix("!important");
            self.declarations.push(Declaration {
                selector: self.selectors.len(),
                property: property.trim(),
                value: plain.unwrap_or(value).trim(),
                is_important: plain.is_some(),
                is_dark_only,
            });
        }
        self.selectors.push(selector);
    }

    /// The attributes of the last element of `path`, which starts at the root. Also returns the custom properties for
    /// its children, if it declares any. Other values need no inheriting here, because SVG renderers inherit them.
    pub fn resolve(
        &self,
        path: &[Element],
        inherited: &Variables<'s>,
        is_dark: bool,
    ) -> (Attributes, Option<Variables<'s>>) {
        let matches: Vec<bool> = self.selectors.iter().map(|it| it.matches(path)).collect();
        let applies = |it: &&Declaration| matches[it.selector] && (is_dark || !it.is_dark_only);
        let (custom, ordinary): (Vec<_>, Vec<_>) =
            self.declarations.iter().filter(applies).partition(|it| it.property.starts_with("--"));
        let mut own = (!custom.is_empty()).then(|| inherited.clone());
        if let Some(own) = &mut own {
            for declaration in custom {
                let value = value::resolve(declaration.value, own);
                own.0.extend(value.map(|value| (declaration.property, value)));
            }
        }
        let (variables, mut attributes) = (own.as_ref().unwrap_or(inherited), Attributes::new());
        for declaration in ordinary {
            let value = value::resolve(declaration.value, variables);
            for (property, value) in value::longhands(declaration.property, value) {
                let Some(name) = PRESENTATION.iter().find(|it| **it == property) else { continue };
                match value {
                    Some(value) => set(&mut attributes, name, value),
                    // In CSS a value with an undefined variable still wins, and makes the property inherit.
                    None => attributes.retain(|(known, _)| known != name),
                }
            }
        }
        (attributes, own)
    }
}

/// A sheet without its comments and needless white space.
pub(in crate::picture) fn compact(sheet: &str) -> String {
    let mut all = String::with_capacity(sheet.len());
    for part in sheet.split("*/") {
        let rules = part.split("/*").next().unwrap_or_default();
        for word in rules.split_whitespace() {
            let opens = all.is_empty() || all.ends_with(['{', '}', ';', ',']);
            if !opens && !word.starts_with(['{', '}']) {
                all.push(' ');
            }
            all.push_str(word);
        }
    }
    all
}

/// The style rules of a sheet: the selectors, the declarations, and whether the rule is for dark colors only.
fn rules(mut text: &str) -> Vec<(&str, &str, bool)> {
    let mut all = Vec::new();
    while let Some((prelude, rest)) = text.split_once('{') {
        let Some((body, after)) = until_closed(rest, '{', '}') else { break };
        match prelude.trim() {
            DARK_QUERY => all.extend(rules(body).into_iter().map(|rule| (rule.0, rule.1, true))),
            other if other.starts_with('@') => {}
            selectors => all.push((selectors, body, false)),
        }
        text = after;
    }
    all
}

/// Splits the text after an opening bracket at the bracket that closes it.
fn until_closed(text: &str, open: char, close: char) -> Option<(&str, &str)> {
    let mut depth = 1;
    text.split_once(|letter| {
        depth += i32::from(letter == open) - i32::from(letter == close);
        depth == 0
    })
}

/// Splits at the separators that are outside parentheses, and drops empty pieces.
fn split(text: &str, separator: char) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    let pieces = text.split(move |letter| {
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        depth == 0 && letter == separator
    });
    pieces.map(str::trim).filter(|piece| !piece.is_empty())
}

#[cfg(test)]
mod tests;

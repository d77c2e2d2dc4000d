//! The choice made in the studio, and its addresses.

use crate::language::{ENGLISH, LANGUAGES};
use crate::link::{Query, quotable};
use crate::protocol::digest::Digest;
use crate::web::embed::options::{Options, Subject, is_lesson};

/// The size of an embed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// In whole pixels.
    pub width: u32,
    /// In whole pixels; none if it follows the content.
    pub height: Option<u32>,
}

/// The least and the most width.
pub const WIDTHS: (u32, u32) = (320, 1_200);
/// The least and the most height.
pub const HEIGHTS: (u32, u32) = (360, 700);

/// The sizes that are offered.
pub const SIZES: [Size; 4] = [
    Size { width: 320, height: Some(360) },
    Size { width: 480, height: Some(420) },
    Size { width: 720, height: Some(420) },
    Size { width: 1_200, height: Some(700) },
];

/// A choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spec {
    /// The name of the content: the part after `#/embed/`, up to the `?`.
    pub name: String,
    /// The parameters of the moment: `k`, `v`, `s` and the like.
    pub moment: Vec<(String, String)>,
    /// The options of the embed.
    pub options: Options,
    /// The size.
    pub size: Size,
    /// The tag of the embed's language. Without one, the studio uses its own.
    pub language: Option<&'static str>,
}

impl Spec {
    /// Reads the part after `#/studio/`, and the part after the `?`. Problems are listed in sentences.
    pub fn parse(name: &str, query: &str) -> (Spec, Vec<String>) {
        let name = if name.is_empty() { "raft/figure-8" } else { name };
        let (options, mut problems) = Options::parse(name, query);
        let own = Query::parse(&Options::own_pairs(query));
        let mut spec = Spec {
            name: name.to_string(),
            moment: Vec::new(),
            options,
            size: Size { width: 720, height: None },
            language: None,
        };
        for parameter in Query::parse(query).parameters() {
            let (key, value) = (parameter.name(), parameter.raw());
            match key {
                "size" => match size(value) {
                    Some(size) => spec.size = size,
                    None => problems.push(format!(
                        "The size must be between {}x{} and {}x{}. The height can also be \"auto\".",
                        WIDTHS.0, HEIGHTS.0, WIDTHS.1, HEIGHTS.1
                    )),
                },
                "lang" => match language(value) {
                    Some(tag) => spec.language = Some(tag),
                    None => problems
                        .push(format!("The language \"{}\" is not available.", quotable(value))),
                },
                key if own.get(key).is_some() => {}
                key => spec.moment.push((key.to_string(), value.to_string())),
            }
        }
        spec.options.fits_content = spec.size.height.is_none();
        (spec, problems)
    }

    /// The value of a parameter of the moment.
    pub fn parameter(&self, key: &str) -> Option<&str> {
        self.moment.iter().find(|(known, _)| known == key).map(|(_, value)| value.as_str())
    }

    /// Sets a parameter of the moment, or removes it.
    pub fn set_parameter(&mut self, key: &str, value: Option<String>) {
        self.moment.retain(|(known, _)| known != key);
        self.moment.extend(value.map(|value| (key.to_string(), value)));
    }

    /// Chooses other content, without a moment.
    pub fn choose(&mut self, name: &str) {
        self.name = name.to_string();
        self.moment.clear();
    }

    /// The step, if it is chosen.
    pub fn step(&self) -> Option<u64> {
        self.parameter("k")?.parse().ok()
    }

    /// True if it has a name of its own: a preset, or a lesson.
    pub fn is_named(&self) -> bool {
        self.name.contains('/') && self.parameter("s").is_none()
    }

    /// True if it is a lesson.
    pub fn is_lesson(&self) -> bool {
        is_lesson(&self.name)
    }

    /// The address of the embed, from its `#` on, without the defaults.
    pub fn frame(&self) -> String {
        let defaults = Query::parse(&Options::parse(&self.name, "").0.own(""));
        let mut own = Query::parse(&self.options.own(""));
        own.take(&|parameter| defaults.parameters().contains(parameter));
        self.moment_query().and(own).address(&format!("#/embed/{}", self.name))
    }

    fn moment_query(&self) -> Query {
        let parameters = self.moment.iter().map(|(key, raw)| Query::parse(&format!("{key}={raw}")));
        parameters.fold(Query::default(), Query::and)
    }

    /// The address of the same moment outside of a frame, from its `#` on.
    pub fn outside(&self) -> String {
        let (path, query) =
            match Options::parse(&self.name, &self.moment_query().to_string()).0.subject {
                Subject::Lab { protocol, query } => (format!("lab/{protocol}"), query),
                Subject::Lesson { query, .. } => (self.name.clone(), query),
                Subject::Page { path, query } => (path, query),
            };
        Query::parse(&query).address(&format!("#/{path}"))
    }

    /// The name of the file of its still.
    pub fn still(&self) -> String {
        let name: String =
            self.name.chars().map(|it| if it.is_ascii_alphanumeric() { it } else { '-' }).collect();
        // Two histories of one's own must not share a file.
        let own = self
            .parameter("s")
            .or(self.parameter("file"))
            .map(|it| format!("-{:04x}", Digest::of(it) as u16));
        let step = self.step().map(|step| format!("-{step}"));
        format!("{name}{}{}.svg", own.unwrap_or_default(), step.unwrap_or_default())
    }

    /// The address of the studio with this choice.
    pub fn address(&self) -> String {
        let Size { width, height } = self.size;
        let height = height.map_or_else(|| "auto".to_string(), |height| height.to_string());
        let frame = self.frame().replacen("#/embed/", "#/studio/", 1);
        let joint = if frame.contains('?') { '&' } else { '?' };
        let language = self.language.map(|tag| format!("&lang={tag}")).unwrap_or_default();
        format!("{frame}{joint}size={width}x{height}{language}")
    }

    /// The language that a snippet has to ask for. An embed is English by default.
    pub(super) fn foreign_language(&self) -> Option<&'static str> {
        self.language.filter(|tag| *tag != ENGLISH)
    }

    /// The address of a page, up to its `#`, in the chosen language.
    pub(super) fn localized(&self, page: &str) -> String {
        self.foreign_language().map_or(page.to_string(), |tag| format!("{page}?lang={tag}"))
    }
}

/// The tag of one of the page's languages.
pub(super) fn language(tag: &str) -> Option<&'static str> {
    LANGUAGES.iter().map(|(known, _)| *known).find(|known| *known == tag)
}

fn size(text: &str) -> Option<Size> {
    let (width, height) = text.split_once('x')?;
    let within = |text: &str, (least, most): (u32, u32)| {
        text.parse::<u32>().ok().filter(|number| (least..=most).contains(number))
    };
    let height = match height {
        "auto" => None,
        height => Some(within(height, HEIGHTS)?),
    };
    Some(Size { width: within(width, WIDTHS)?, height })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_chosen_stands_in_the_address() {
        for (name, query) in [
            ("raft/figure-8", "k=20&controls=step&size=480x420"),
            ("zab", "theme=dark&faults=off&panels=logs&size=1200xauto"),
            ("learn/raft-roles/2", "size=720x420&lang=de"),
            ("raft", "s=1abc&k=3&b=what%20if&size=320x360"),
        ] {
            let (spec, problems) = Spec::parse(name, query);
            assert_eq!(problems, [""; 0]);
            let address = spec.address();
            let (path, said) = address.split_once('?').unwrap();
            let again = Spec::parse(path.strip_prefix("#/studio/").unwrap(), said);
            assert_eq!(again, (spec, Vec::new()), "{address}");
        }
        let (spec, _) = Spec::parse("raft/figure-8", "k=20&controls=step&size=480x420");
        assert_eq!(spec.frame(), "#/embed/raft/figure-8?k=20&controls=step");
        let (fitting, _) = Spec::parse("zab", "size=720xauto");
        assert_eq!(fitting.frame(), "#/embed/zab?fit=content");
    }

    #[test]
    fn a_size_that_is_none_is_said() {
        for size in ["", "720", "0x0", "720x9000", "ax420", "autox420"] {
            let (spec, problems) = Spec::parse("raft", &format!("size={size}"));
            assert_eq!((problems.len(), spec.size.width), (1, 720), "{size}");
        }
    }
}

//! The options that a block can set for itself, and `book.toml` for all blocks.

use quorarium_core::link::Kind;
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::picture::stills::still;
use quorarium_core::scenario::word::unknown;
use quorarium_core::text::language::LANGUAGES;

/// The default width of a picture, which is that of mdBook's column of text.
const WIDTH: u32 = 750;

/// The options of one block, or the defaults of a book.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// The format of the still.
    pub still: Still,
    /// True if the live figure is downloaded only when the reader clicks its still.
    pub waits_for_click: bool,
    /// The width of a picture, in pixels.
    width: Option<u32>,
    /// The attributes that are passed to the element unchanged, in the order of [`ATTRIBUTES`].
    attributes: [Option<String>; ATTRIBUTES.len()],
}

/// The forms of a still.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Still {
    /// A picture.
    #[default]
    Svg,
    /// A sequence diagram, for a book that draws Mermaid.
    Mermaid,
    /// Plain text.
    Text,
}

/// The attributes that are passed to the element, each with its allowed values.
const ATTRIBUTES: [(&str, Values); 9] = [
    ("theme", Values::Word(&["auto", "light", "dark"])),
    ("controls", Values::Word(&["full", "step", "none"])),
    ("faults", Values::Word(&["on", "off"])),
    ("panels", Values::List(&["logs", "caption", "timeline", "console"])),
    ("layout", Values::Word(&["page", "slide"])),
    ("loading", Values::Word(&["lazy", "eager"])),
    ("view", Values::View),
    ("height", Values::Pixels),
    ("lang", Values::Language),
];

const STILLS: [(&str, Still); 3] =
    [("svg", Still::Svg), ("mermaid", Still::Mermaid), ("text", Still::Text)];

#[derive(Clone, Copy)]
enum Values {
    /// One of these.
    Word(&'static [&'static str]),
    /// A comma-separated subset of these, or `none`.
    List(&'static [&'static str]),
    /// A view of any kind of content.
    View,
    /// A number of pixels.
    Pixels,
    /// The tag of one of the page's languages.
    Language,
}

impl Settings {
    /// The names of all settings.
    pub fn names() -> Vec<&'static str> {
        let names = ATTRIBUTES.iter().map(|(name, _)| *name);
        ["still", "stills", "width"].into_iter().chain(names).collect()
    }

    /// Applies a setting, or returns false if there is no setting with this name. The error lists the allowed values.
    pub fn take(&mut self, name: &str, value: &str) -> Result<bool, String> {
        match name {
            "still" => {
                let names = STILLS.map(|(name, _)| name);
                let found = STILLS.iter().find(|(name, _)| *name == value);
                self.still = found.ok_or_else(|| unknown("still", value, &names))?.1;
            }
            "stills" => {
                let wrong = |_| format!("stills must be true or false, not \"{value}\"");
                self.waits_for_click = value.parse().map_err(wrong)?;
            }
            "width" => {
                let pixels = value.parse::<u32>().ok();
                let fits = |pixels: &u32| still::WIDTHS.contains(&i64::from(*pixels));
                self.width = Some(pixels.filter(fits).ok_or_else(|| {
                    let (from, to) = (still::WIDTHS.start(), still::WIDTHS.end());
                    format!("width must be a number of pixels from {from} to {to}, not \"{value}\"")
                })?);
            }
            _ => {
                let known = ATTRIBUTES.iter().position(|(known, _)| *known == name);
                let Some(place) = known else { return Ok(false) };
                ATTRIBUTES[place].1.check(name, value)?;
                self.attributes[place] = Some(value.to_string());
            }
        }
        Ok(true)
    }

    /// The attributes that were set.
    pub fn attributes(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let all = ATTRIBUTES.iter().zip(&self.attributes);
        all.filter_map(|((name, _), value)| Some((*name, value.as_deref()?)))
    }

    /// The value of an attribute, if it was set.
    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    /// The width of a picture, in pixels.
    pub fn width(&self) -> u32 {
        self.width.unwrap_or(WIDTH)
    }

    /// The style sheet of a picture, in the theme of the embed.
    pub fn style(&self) -> String {
        stylesheet(match self.attribute("theme") {
            Some("light") => Theme::Light,
            Some("dark") => Theme::Dark,
            _ => Theme::Auto,
        })
    }
}

impl Values {
    fn check(self, name: &str, value: &str) -> Result<(), String> {
        match self {
            Values::Word(words) if words.contains(&value) => Ok(()),
            Values::Word(words) => Err(unknown(&format!("{name} value"), value, words)),
            Values::List(_) if value == "none" => Ok(()),
            Values::List(words) => {
                let wrong = value.split(',').find(|word| !words.contains(word));
                let known = [words, &["none"]].concat();
                wrong.map_or(Ok(()), |word| Err(unknown(&format!("{name} value"), word, &known)))
            }
            Values::View => {
                let names = [Kind::Lab.views(), Kind::MultiRaft.views()].concat();
                if names.contains(&value) {
                    Ok(())
                } else {
                    Err(unknown("view value", value, &names))
                }
            }
            Values::Language => {
                let tags: Vec<&str> = LANGUAGES.iter().map(|(tag, _)| *tag).collect();
                if tags.contains(&value) { Ok(()) } else { Err(unknown("language", value, &tags)) }
            }
            Values::Pixels => match value.parse::<u32>() {
                Ok(120..=4_000) => Ok(()),
                _ => Err(format!(
                    "{name} must be a number of pixels from 120 to 4000, not \"{value}\""
                )),
            },
        }
    }
}

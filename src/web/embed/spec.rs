//! An author's choice of content, size and options for an embed, and its addresses.

use super::options::{Controls, EmbedContent, Options, Panel, is_lesson};
use quorarium_core::link::figure::RestingStop;
use quorarium_core::link::{Kind, Query, quotable};
use quorarium_core::text::language::{ENGLISH, LANGUAGES};
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::translation::tr;

/// The size of an embed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// In whole pixels.
    pub width: u32,
    /// In whole pixels, or `None` to fit the content.
    pub height: Option<u32>,
}

/// The smallest and the largest width.
pub const WIDTHS: (u32, u32) = (320, 1_200);
/// The smallest and the largest height.
pub(crate) const HEIGHTS: (u32, u32) = (360, 700);

/// The sizes that are offered.
pub const SIZES: [Size; 4] = [
    Size { width: 320, height: Some(360) },
    Size { width: 480, height: Some(420) },
    Size { width: 720, height: Some(420) },
    Size { width: 1_200, height: Some(700) },
];

/// The choices made in the form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spec {
    /// The name of the content: the part after `#/embed/`, up to the `?`.
    pub name: String,
    /// The parameters that select the run and the position in it: `k`, `v`, `s` and the like.
    pub moment: Vec<(String, String)>,
    /// The options of the embed.
    pub options: Options,
    pub size: Size,
    /// The tag of the embed's language. Without one, the studio uses its own.
    pub language: Option<&'static str>,
    /// True if the fallback is an image, which the author has to save, and not a link.
    pub has_image: bool,
}

impl Spec {
    /// Parses the path after `#/studio/` and the query. Also returns a sentence for each problem.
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
            has_image: false,
        };
        for parameter in Query::parse(query).parameters() {
            let (key, value) = (parameter.name(), parameter.raw());
            match key {
                "size" => match size(value) {
                    Some(size) => spec.size = size,
                    None => problems.push(tr!("The size must be between {min_width}x{min_height} and {max_width}x{max_height}. The height can also be \"auto\".", min_width = WIDTHS.0, min_height = HEIGHTS.0, max_width = WIDTHS.1, max_height = HEIGHTS.1)),
                },
                "lang" => match language(value) {
                    Some(tag) => spec.language = Some(tag),
                    None => problems
                        .push(tr!("The language \"{tag}\" is not available.", tag = quotable(value))),
                },
                "image" => spec.has_image = value != "off",
                key if own.get(key).is_some() => {}
                key => spec.moment.push((key.to_string(), value.to_string())),
            }
        }
        spec.options.fits_content = spec.size.height.is_none();
        (spec, problems)
    }

    /// The value of a parameter in `moment`.
    pub fn parameter(&self, key: &str) -> Option<&str> {
        self.moment.iter().find(|(known, _)| known == key).map(|(_, value)| value.as_str())
    }

    /// Sets or removes a parameter in `moment`.
    pub(crate) fn set_parameter(&mut self, key: &str, value: Option<String>) {
        self.moment.retain(|(known, _)| known != key);
        self.moment.extend(value.map(|value| (key.to_string(), value)));
    }

    /// Chooses other content by the part of its address after `#/embed/`. Options that it does not have are reset,
    /// because the form no longer shows them.
    pub fn choose(&mut self, address: &str) {
        let (name, query) = Query::split(address);
        self.name = name.to_string();
        self.moment = query
            .parameters()
            .iter()
            .map(|it| (it.name().to_string(), it.raw().to_string()))
            .collect();
        self.options.has_faults |= !self.takes_faults();
        if !self.has_logs() {
            self.options.put(Panel::Logs, true);
            self.options.put(Panel::Console, false);
        }
        if !self.has_playback() {
            self.options.controls = Controls::default();
            self.options.panels = Panel::DEFAULT.to_vec();
        }
    }

    /// The kind of the content.
    pub(crate) fn kind(&self) -> Kind {
        Kind::of(&self.name)
    }

    pub(crate) fn has_logs(&self) -> bool {
        matches!(self.kind(), Kind::Lab | Kind::Lesson)
    }

    pub(crate) fn has_playback(&self) -> bool {
        !matches!(self.kind(), Kind::Experiment | Kind::Practice | Kind::Exercise)
    }

    pub(crate) fn takes_faults(&self) -> bool {
        matches!(self.kind(), Kind::Lab | Kind::Lesson | Kind::MultiRaft)
    }

    /// The step, if it is chosen.
    pub fn step(&self) -> Option<u64> {
        self.parameter("k")?.parse().ok()
    }

    /// True if the content is built in, such as a preset or a lesson.
    pub fn is_named(&self) -> bool {
        self.name.contains('/') && self.parameter("s").is_none()
    }

    /// True if the content is a lesson.
    pub fn is_lesson(&self) -> bool {
        is_lesson(&self.name)
    }

    /// The embed's URL fragment, without the options that have default values.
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

    /// The URL fragment that shows the same content and position outside an embed.
    pub fn outside(&self) -> String {
        let (path, query) =
            match Options::parse(&self.name, &self.moment_query().to_string()).0.subject {
                EmbedContent::Lab { protocol, query } => (format!("lab/{protocol}"), query),
                EmbedContent::Lesson { query, .. } => (self.name.clone(), query),
                EmbedContent::Page { path, query } => (path, query),
            };
        Query::parse(&query).address(&format!("#/{path}"))
    }

    /// The file name of the still.
    pub fn still(&self) -> String {
        // A lab has one still for all of its views.
        let view = self.parameter("v").filter(|_| self.kind() != Kind::Lab);
        let parts: Vec<&str> =
            [Some(&*self.name), self.parameter("rule"), self.parameter("seed"), view]
                .into_iter()
                .flatten()
                .collect();
        let name: String = parts
            .join("-")
            .chars()
            .map(|it| if it.is_ascii_alphanumeric() { it } else { '-' })
            .collect();
        // Two custom runs must not share a file.
        let own = ["s", "file", "moves"]
            .into_iter()
            .find_map(|key| self.parameter(key))
            .map(|it| format!("-{:04x}", Digest::of(it) as u16));
        let step = self.step().map(|step| format!("-{step}"));
        let stop = self
            .parameter(RestingStop::PARAMETER)
            .filter(|stop| RestingStop::parse(stop).is_some());
        let position = step.or(stop.map(|stop| format!("-stop-{stop}")));
        format!("{name}{}{}.svg", own.unwrap_or_default(), position.unwrap_or_default())
    }

    /// The address of the studio with this choice.
    pub fn address(&self) -> String {
        let Size { width, height } = self.size;
        let height = height.map_or_else(|| "auto".to_string(), |height| height.to_string());
        let frame = self.frame().replacen("#/embed/", "#/studio/", 1);
        let joint = if frame.contains('?') { '&' } else { '?' };
        let language = self.language.map(|tag| format!("&lang={tag}")).unwrap_or_default();
        let image = if self.has_image { "&image=on" } else { "" };
        format!("{frame}{joint}size={width}x{height}{language}{image}")
    }

    /// The language that a snippet has to ask for. An embed is English by default.
    pub(crate) fn foreign_language(&self) -> Option<&'static str> {
        self.language.filter(|tag| *tag != ENGLISH)
    }

    /// The address of a page, up to its `#`, in the chosen language.
    pub(crate) fn localized(&self, page: &str) -> String {
        self.foreign_language().map_or(page.to_string(), |tag| format!("{page}?lang={tag}"))
    }
}

/// The form shows a time in milliseconds, while an address has it in microseconds.
#[cfg(any(test, target_arch = "wasm32"))]
impl Spec {
    /// A step or a time as the form shows it.
    pub(crate) fn position_text(&self, position: u64) -> String {
        if !self.kind().counts_time() {
            return position.to_string();
        }
        let text = format!("{}.{:03}", position / 1_000, position % 1_000);
        text.trim_end_matches('0').trim_end_matches('.').to_string()
    }

    /// Sets the step or the time from the text of the form. An invalid text changes nothing.
    pub(crate) fn enter_position(&mut self, text: &str) {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        let digits = if self.kind().counts_time() {
            format!("{whole}{fraction:0<3.3}")
        } else {
            text.to_string()
        };
        if let Ok(position) = digits.parse() {
            self.set_position(position);
        }
    }

    /// Sets the step or the time, and drops the fingerprint, which belonged to the earlier one.
    pub(crate) fn set_position(&mut self, position: u64) {
        self.set_parameter("f", None);
        self.set_parameter(RestingStop::PARAMETER, None);
        self.set_parameter("k", Some(position.to_string()));
    }

    /// Makes a story rest at a stop, given as in an address, instead of at a step.
    pub(crate) fn rest_at(&mut self, stop: &str) {
        self.moment.retain(|(key, _)| key != "k" && key != "f");
        self.set_parameter(RestingStop::PARAMETER, Some(stop.to_string()));
    }
}

/// The tag of one of the page's languages.
pub(crate) fn language(tag: &str) -> Option<&'static str> {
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
    fn a_choice_round_trips_through_its_address() {
        for (name, query) in [
            ("raft/figure-8", "k=20&controls=step&size=480x420"),
            ("zab", "theme=dark&faults=off&panels=logs&size=1200xauto"),
            ("learn/raft-roles/2", "size=720x420&lang=de&image=on"),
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
    fn choosing_other_content_resets_the_options_that_it_lacks() {
        let (mut spec, _) =
            Spec::parse("raft", "k=3&controls=step&faults=off&panels=caption&size=720x420");
        spec.choose("find/raft?rule=raft.majority&guess=1");
        assert_eq!(
            spec.frame(),
            "#/embed/find/raft?rule=raft.majority&guess=1&controls=step&panels=logs,caption"
        );
        assert_eq!(spec.outside(), "#/find/raft?rule=raft.majority&guess=1");
        assert_eq!(spec.still(), "find-raft-raft-majority.svg");
        spec.choose("speed/disk");
        assert_eq!(spec.frame(), "#/embed/speed/disk");
    }

    #[test]
    fn a_time_is_entered_in_milliseconds() {
        let (mut spec, _) = Spec::parse("compare/lost-leader", "");
        for (text, micros) in [("0", 0), ("250", 250_000), ("1.5", 1_500), ("0.007", 7)] {
            spec.enter_position(text);
            assert_eq!((spec.step(), &*spec.position_text(micros)), (Some(micros), text));
        }
        spec.enter_position("-1");
        assert_eq!(spec.step(), Some(7));
        spec.choose("raft");
        spec.enter_position("250");
        assert_eq!(spec.step(), Some(250));
    }

    #[test]
    fn a_step_and_a_stop_replace_each_other() {
        let (mut spec, _) = Spec::parse("raft/figure-8", "k=5&f=00&size=720x420");
        spec.rest_at("last");
        assert_eq!(spec.frame(), "#/embed/raft/figure-8?stop=last");
        assert_eq!(spec.still(), "raft-figure-8-stop-last.svg");

        spec.set_position(7);
        assert_eq!(spec.frame(), "#/embed/raft/figure-8?k=7");
    }

    #[test]
    fn an_invalid_size_is_reported() {
        for size in ["", "720", "0x0", "720x9000", "ax420", "autox420"] {
            let (spec, problems) = Spec::parse("raft", &format!("size={size}"));
            assert_eq!((problems.len(), spec.size.width), (1, 720), "{size}");
        }
    }
}

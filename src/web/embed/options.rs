//! The options of an embed, parsed from a URL such as `#/embed/raft/figure-8?k=20&controls=step`.

use quorarium_core::link::ready::ReadyLab;
use quorarium_core::link::route::Route;
use quorarium_core::link::{Link, Parameter, QUESTION_PARAMETERS, Query, few, quotable};
use quorarium_engine::translation::tr;

/// An optional part of the embed, shown next to the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    Logs,
    /// The headline, and what the last step did.
    Caption,
    /// The timeline slider.
    Timeline,
    /// The console of etcd, Kubernetes or ZooKeeper.
    Console,
}

impl Panel {
    /// Every panel, with its name in URLs.
    pub const ALL: [(Panel, &str); 4] = [
        (Panel::Logs, "logs"),
        (Panel::Caption, "caption"),
        (Panel::Timeline, "timeline"),
        (Panel::Console, "console"),
    ];

    /// The panels of an embed that does not list any.
    pub(crate) const DEFAULT: [Panel; 3] = [Panel::Logs, Panel::Caption, Panel::Timeline];
}

/// The playback buttons that an embed shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Controls {
    /// All buttons.
    #[default]
    Full,
    /// Only the buttons that step forward and back.
    Step,
    /// No buttons. The parent page controls playback.
    None,
}

impl Controls {
    /// Every choice, with its name in URLs.
    pub const ALL: [(Controls, &str); 3] =
        [(Controls::Full, "full"), (Controls::Step, "step"), (Controls::None, "none")];
}

/// The color theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Follows the reader's system setting.
    #[default]
    Auto,
    Light,
    Dark,
}

impl Theme {
    /// Every theme, with its name in URLs.
    pub const ALL: [(Theme, &str); 3] =
        [(Theme::Auto, "auto"), (Theme::Light, "light"), (Theme::Dark, "dark")];

    /// Finds a theme by name.
    pub fn parse(name: &str) -> Option<Theme> {
        named(&Theme::ALL, name)
    }

    /// Whether the theme is dark, or `None` if it follows the system setting.
    pub fn is_dark(self) -> Option<bool> {
        match self {
            Theme::Auto => None,
            Theme::Light => Some(false),
            Theme::Dark => Some(true),
        }
    }
}

/// The content of an embed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EmbedContent {
    /// A lab.
    Lab {
        /// The protocol's name, which has not been validated.
        protocol: String,
        /// The parameters that select the run and the step, as in a lab's URL.
        query: String,
    },
    /// A part of a lesson.
    Lesson {
        /// The lesson's name, and after a `/` the number of the part.
        lesson: String,
        /// The parameters that locate the lesson's file, if the lesson is not built in.
        query: String,
    },
    /// Multi-Raft, a comparison, an experiment, a counterexample, the adversary or a practice problem.
    Page {
        /// The path of the page without its leading `#/`, such as `compare/lost-leader`.
        path: String,
        /// The page's own parameters.
        query: String,
    },
}

impl EmbedContent {
    /// The page that shows the same content outside of an embed.
    pub fn route(&self) -> Route {
        match self.clone() {
            EmbedContent::Lab { protocol, query } => Route::Lab { protocol, query },
            EmbedContent::Lesson { lesson, query } => Route::Learn { lesson, query },
            EmbedContent::Page { .. } => Route::parse(&self.address()),
        }
    }

    /// The URL fragment of that page, including the `#`.
    pub fn address(&self) -> String {
        let (path, query) = match self {
            EmbedContent::Lab { protocol, query } => (format!("lab/{protocol}"), query),
            EmbedContent::Lesson { lesson, query } => (format!("{LESSONS}/{lesson}"), query),
            EmbedContent::Page { path, query } => (path.clone(), query),
        };
        Query::parse(query).address(&format!("#/{}", path.trim_end_matches('/')))
    }
}

/// All options of an embed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    pub subject: EmbedContent,
    /// The panels to show next to the stage.
    pub panels: Vec<Panel>,
    pub controls: Controls,
    /// Whether the reader may inject faults.
    pub has_faults: bool,
    pub theme: Theme,
    /// Whether the embed takes its height from its content rather than from the frame.
    pub fits_content: bool,
}

impl Options {
    /// Parses the path after `#/embed/` and the query. Also returns a sentence for each problem, which the embed displays.
    /// Unknown parameters are left for the lab or the lesson.
    pub fn parse(name: &str, query: &str) -> (Options, Vec<String>) {
        let mut problems = Vec::new();
        let mut options = Options {
            subject: EmbedContent::Lab { protocol: String::new(), query: String::new() },
            panels: Panel::DEFAULT.to_vec(),
            controls: Controls::default(),
            has_faults: true,
            theme: Theme::default(),
            fits_content: false,
        };
        let mut rest = Query::parse(query);
        let own = rest.take(&is_option);
        let mut seen: Vec<&str> = Vec::new();
        for parameter in own.parameters() {
            let (key, value) = (parameter.name(), parameter.value().unwrap_or_default());
            let said = match seen.contains(&key) {
                true => Err(tr!("only once").to_string()),
                false => options.take(key, &value),
            };
            seen.push(key);
            if let Err(should) = said {
                problems.push(tr!(
                    "Ignored the value \"{value}\" for {key}, which must be set {should}.",
                    value = quotable(&value),
                    key,
                    should
                ));
            }
        }
        options.subject = subject(name, rest);
        (options, few(problems))
    }

    fn take(&mut self, key: &str, value: &str) -> Result<(), String> {
        match key {
            "theme" => self.theme = Theme::parse(value).ok_or_else(|| one_of(&Theme::ALL))?,
            "controls" => {
                let controls = named(&Controls::ALL, value);
                self.controls = controls.ok_or_else(|| one_of(&Controls::ALL))?;
            }
            "faults" => self.has_faults = named(&SWITCH, value).ok_or_else(|| one_of(&SWITCH))?,
            "fit" => self.fits_content = named(&FIT, value).ok_or_else(|| one_of(&FIT))?,
            // The page reads this option from its address.
            "layout" => named(&LAYOUTS, value).ok_or_else(|| one_of(&LAYOUTS))?,
            _ if value == "none" => self.panels.clear(),
            _ => {
                let panels = value.split(',').map(|name| named(&Panel::ALL, name));
                let panels: Option<Vec<Panel>> = panels.collect();
                let list =
                    || tr!("to none or a list of {names}", names = names(&Panel::ALL, tr!("and")));
                self.panels = panels.ok_or_else(list)?;
            }
        }
        Ok(())
    }

    /// True if a service's console is open from the start.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn shows_console(&self) -> bool {
        self.has(Panel::Console) && self.has_faults
    }

    /// True if this part is shown.
    pub fn has(&self, panel: Panel) -> bool {
        self.panels.contains(&panel)
    }

    /// Shows or hides a part.
    pub fn put(&mut self, panel: Panel, is_there: bool) {
        let has = |known: Panel| if known == panel { is_there } else { self.has(known) };
        self.panels =
            Panel::ALL.map(|(known, _)| known).into_iter().filter(|it| has(*it)).collect();
    }

    /// The lab URL to open, or `None` if the content is not a lab or has no parameters.
    pub fn moment(&self) -> Option<String> {
        match &self.subject {
            EmbedContent::Lab { protocol, query } if !query.is_empty() => {
                Some(format!("#/lab/{protocol}?{query}"))
            }
            _ => None,
        }
    }

    /// True if the URL itself contains the compressed scenario.
    pub(crate) fn is_packed(&self) -> bool {
        matches!(&self.subject, EmbedContent::Lab { query, .. } if Query::parse(query).get("s").is_some())
    }

    /// The URL of an embed with the same options but other content. `name` is the path after `#/embed/`.
    pub fn elsewhere(&self, name: &str, query: &str) -> String {
        let mut own = Query::parse(&self.own(query));
        // Stating this default would add the action buttons to a story.
        own.take(&|parameter| parameter.name() == "faults" && self.has_faults);
        format!("#/embed/{name}?{}", Query::parse(query).and(own))
    }

    /// Extracts the embed's own parameters from a query, unchanged.
    pub(crate) fn own_pairs(query: &str) -> String {
        Query::parse(query).take(&is_option).to_string()
    }

    /// Formats the embed's options as parameters, omitting any that `query` already sets.
    pub fn own(&self, query: &str) -> String {
        let own = [
            ("theme", name_of(&Theme::ALL, self.theme)),
            ("controls", name_of(&Controls::ALL, self.controls)),
            ("faults", name_of(&SWITCH, self.has_faults)),
            ("fit", name_of(&FIT, self.fits_content)),
        ];
        let listed: Vec<&str> = self.panels.iter().map(|it| name_of(&Panel::ALL, *it)).collect();
        let panels = if listed.is_empty() { "none".to_string() } else { listed.join(",") };
        let own = own.map(|(key, value)| (key, value.to_string())).into_iter();
        let given = Query::parse(query);
        let own = own.chain([("panels", panels)]).filter(|(key, _)| given.get(key).is_none());
        own.map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join("&")
    }
}

/// The name and the parameters with which an embed shows the page at this address, or `None` if that page cannot be embedded.
pub(crate) fn content_of(address: &str) -> Option<(String, Query)> {
    let fragment = address.split_once("#/")?.1;
    let (route, (path, mut query)) = (Route::parse(fragment), Query::split(fragment));
    query.take(&|parameter| ["from", "present"].contains(&parameter.name()));
    let name = match &route {
        Route::Lab { protocol, query: with_lab } => {
            query.take(&|parameter| QUESTION_PARAMETERS.contains(&parameter.name()));

            // An address that names no run stands for the run that its lab opens with.
            let names_run = Link::parse(&query.to_string()).0.source.is_some();
            if let Some(lab) = ReadyLab::of_query(with_lab).filter(|_| !names_run) {
                query.take(&|parameter| parameter.name() == lab.name);
                query.push(lab.name, "1");
            }
            protocol
        }
        Route::Learn { .. } => path,
        _ if route.is_playable() => path,
        _ => return None,
    };
    let has_scenarios = matches!(route, Route::Lab { .. } | Route::MultiRaft { .. });
    let scenario = query.take_value("scenario", |it| has_scenarios.then(|| format!("/{it}")));
    Some((format!("{name}{}", scenario.unwrap_or_default()), query))
}

/// True for a parameter that configures the embed rather than its content.
fn is_option(parameter: &Parameter) -> bool {
    ["theme", "controls", "faults", "fit", "panels", "layout"].contains(&parameter.name())
}

const SWITCH: [(bool, &str); 2] = [(true, "on"), (false, "off")];
const LAYOUTS: [((), &str); 2] = [((), "page"), ((), "slide")];
const FIT: [(bool, &str); 2] = [(false, "frame"), (true, "content")];

/// True if a name refers to a lesson.
pub fn is_lesson(name: &str) -> bool {
    name.split('/').next() == Some(LESSONS)
}

fn subject(name: &str, rest: Query) -> EmbedContent {
    let (first, more) = name.split_once('/').unwrap_or((name, ""));
    let is_page = |path: &str| Route::parse(path).is_playable();
    if is_lesson(name) {
        return EmbedContent::Lesson { lesson: more.to_string(), query: rest.to_string() };
    }
    if is_page(name) {
        return EmbedContent::Page { path: name.to_string(), query: rest.to_string() };
    }
    // In a lab and in Multi-Raft, the rest of the name is a scenario.
    let scenario = if more.is_empty() { String::new() } else { format!("scenario={more}") };
    let (first, query) = (first.to_string(), Query::parse(&scenario).and(rest).to_string());
    match is_page(&first) {
        true => EmbedContent::Page { path: first, query },
        false if let Some(lab) = ReadyLab::named(&first) => EmbedContent::Lab {
            protocol: lab.service.to_string(),
            query: format!("{first}=1&{query}"),
        },
        false => EmbedContent::Lab { protocol: first, query },
    }
}

/// The first path segment of a lesson's URL.
pub const LESSONS: &str = "learn";

fn named<T: Copy>(all: &[(T, &str)], name: &str) -> Option<T> {
    all.iter().find(|(_, known)| *known == name).map(|(it, _)| *it)
}

fn name_of<T: Copy + PartialEq>(all: &[(T, &'static str)], it: T) -> &'static str {
    all.iter().find(|(known, _)| *known == it).map_or("", |(_, name)| name)
}

fn one_of<T>(all: &[(T, &str)]) -> String {
    tr!("to {names}", names = names(all, tr!("or")))
}

fn names<T>(all: &[(T, &str)], last: &str) -> String {
    let names: Vec<&str> = all.iter().map(|(_, name)| *name).collect();
    match names.split_last() {
        Some((end, first)) if !first.is_empty() => format!("{} {last} {end}", first.join(", ")),
        _ => names.concat(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lab(protocol: &str, query: &str) -> EmbedContent {
        EmbedContent::Lab { protocol: protocol.to_string(), query: query.to_string() }
    }

    #[test]
    fn an_address_says_what_is_shown() {
        let (options, problems) = Options::parse(
            "raft/figure-8",
            "k=20&controls=step&faults=off&theme=dark&fit=content&panels=caption,logs",
        );
        assert_eq!(problems, [""; 0]);
        assert_eq!(options.subject, lab("raft", "scenario=figure-8&k=20"));
        assert_eq!(options.moment().as_deref(), Some("#/lab/raft?scenario=figure-8&k=20"));
        assert_eq!((options.controls, options.theme), (Controls::Step, Theme::Dark));
        assert_eq!((options.has_faults, options.fits_content), (false, true));
        assert_eq!(options.panels, [Panel::Caption, Panel::Logs]);
        assert_eq!(Options::parse("kubernetes", "k=3").0.subject, lab("etcd", "kubernetes=1&k=3"));

        let (plain, problems) = Options::parse("zab", "");
        assert_eq!((plain.subject.clone(), problems.len()), (lab("zab", ""), 0));
        assert_eq!(plain.moment(), None);
        let (none, _) = Options::parse("zab", "panels=none");
        assert!(none.panels.is_empty());
        let (lesson, _) = Options::parse("learn/raft-roles/2", "controls=none");
        let about =
            EmbedContent::Lesson { lesson: "raft-roles/2".to_string(), query: String::new() };
        assert_eq!(lesson.subject, about);
    }

    #[test]
    fn every_page_can_be_the_subject() {
        for (name, path, query) in [
            ("multi-raft", "multi-raft", "k=3"),
            ("multi-raft/calm", "multi-raft", "scenario=calm&k=3"),
            ("compare/lost-leader", "compare/lost-leader", "k=3"),
            ("speed", "speed", "k=3"),
            ("practice/raft-election", "practice/raft-election", "k=3"),
            ("find/adversary", "find/adversary", "k=3"),
        ] {
            let page = EmbedContent::Page { path: path.into(), query: query.into() };
            assert_eq!(Options::parse(name, "faults=off&k=3").0.subject, page);
        }
    }

    #[test]
    fn the_address_of_a_page_gives_the_content_of_its_embed() {
        let content = |address| content_of(address).map(|(name, query)| query.address(&name));
        for (address, expected) in [
            ("#/lab/raft?scenario=figure-8&k=3&present=1&ask=x", "raft/figure-8?k=3"),
            ("https://example.org/#/lab/kubernetes?s=1abc&b=x", "etcd?s=1abc&b=x"),
            ("https://example.org/#/lab/zookeeper-3", "zookeeper?zookeeper-3=1"),
            ("#/multi-raft?v=ranges&scenario=calm", "multi-raft/calm?v=ranges"),
            ("#/learn/raft-roles/2", "learn/raft-roles/2"),
            ("#/compare/lost-leader?k=5", "compare/lost-leader?k=5"),
        ] {
            assert_eq!(content(address).as_deref(), Some(expected));
        }
        assert_eq!(
            [content("#/"), content("#/studio"), content("#/reference/raft")],
            [None, None, None]
        );
    }

    #[test]
    fn what_is_wrong_is_said() {
        for (query, problem) in [
            (
                "theme=red",
                "Ignored the value \"red\" for theme, which must be set to auto, light or dark.",
            ),
            (
                "controls=",
                "Ignored the value \"\" for controls, which must be set to full, step or none.",
            ),
            ("faults=1", "Ignored the value \"1\" for faults, which must be set to on or off."),
            (
                "fit=all",
                "Ignored the value \"all\" for fit, which must be set to frame or content.",
            ),
            (
                "panels=logs,x",
                "Ignored the value \"logs,x\" for panels, which must be set to none or a list of logs, caption, timeline and console.",
            ),
            (
                "fit=frame&fit=frame",
                "Ignored the value \"frame\" for fit, which must be set only once.",
            ),
        ] {
            assert_eq!(Options::parse("raft", query).1, [problem], "{query}");
        }
    }

    #[test]
    fn what_is_said_elsewhere_is_read_again() {
        for query in ["", "theme=dark&panels=none", "controls=none&faults=off&panels=timeline"] {
            let (options, _) = Options::parse("raft/pause", query);
            let address = options.elsewhere("raft/pause", "");
            let (_, said) = address.split_once('?').unwrap();
            assert_eq!(Options::parse("raft/pause", said), (options, Vec::new()));
        }
    }
}

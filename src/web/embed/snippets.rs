//! Generates the code that adds an embed to a page, for each supported publishing tool.

#[cfg(any(test, target_arch = "wasm32"))]
mod as_text;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod recipes;

use super::spec::{Size, Spec};
use quorarium_core::link::figure::RestingStop;
use quorarium_core::link::{Kind, Query};
use quorarium_core::text::escaped;
use quorarium_core::tools::find_bug::undecided::Undecided;
use quorarium_engine::translation::tr;

/// A publishing tool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    /// Any HTML page, using the custom element.
    Html,
    /// A page that does not allow scripts, using a plain iframe.
    Iframe,
    MdBook,
    Docusaurus,
    MkDocs,
    VitePress,
    Sphinx,
    Hugo,
    Jupyter,
    /// A reveal.js slide deck.
    Reveal,
    /// Markdown where no script runs, as on GitHub.
    Readme,
}

impl Tool {
    /// Every tool, with its display name.
    pub const ALL: [(Tool, &str); 11] = [
        (Tool::Html, "HTML"),
        (Tool::Iframe, "iframe"),
        (Tool::MdBook, "mdBook"),
        (Tool::Docusaurus, "Docusaurus"),
        (Tool::MkDocs, "MkDocs"),
        (Tool::VitePress, "VitePress"),
        (Tool::Sphinx, "Sphinx"),
        (Tool::Hugo, "Hugo"),
        (Tool::Jupyter, "Jupyter"),
        (Tool::Reveal, "reveal.js"),
        (Tool::Readme, "README"),
    ];
}

/// The code to copy, and any one-time setup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snippet {
    /// The instruction and code for the site's one-time setup.
    pub once: Option<(&'static str, String)>,
    /// The instruction that says where to paste the code.
    pub place: &'static str,
    pub lines: String,
}

/// The longest address that a fallback links to. With the element's own copy of it, the markup stays under 2 KB.
const LINKED_MAX: usize = 600;

/// The styles for a reveal.js deck. They make the embed as wide as the slide, and stack the slides if scripts are disabled.
const DECK: &str = "<style>.reveal quorarium-stage { display: block; margin: 0 }</style>\n\
    <noscript><style>.reveal .slides, .reveal .slides > section { display: block; position: static } .reveal { overflow: auto }</style></noscript>";

/// What a snippet says about its content.
#[derive(Clone, Copy, Debug, Default)]
pub struct Content<'a> {
    /// The title, for the link that stands in for the embed.
    pub title: &'a str,
    /// A sentence that describes the fallback image.
    pub caption: &'a str,
    /// True for a run with stops, which opens at the first one unless a step is named.
    pub is_story: bool,
}

impl Snippet {
    /// Generates the snippet for a tool. `page` is our page's URL up to the `#`. The code loads its own script wherever the
    /// tool allows that, so that it is the only thing to paste.
    pub fn new(tool: Tool, spec: &Spec, page: &str, content: Content) -> Snippet {
        let (fallback, script) = (Fallback::new(spec, page, content), script(page));
        let (tag, attributes) = (script_tag(page), written(spec, escaped));
        let in_html = element(spec, &fallback.html());
        let in_markdown = element(spec, &fallback.markdown());
        // A block always names a step, so it cannot open a story at its first stop.
        let is_block =
            spec.has_image && has_block(spec) && (spec.step().is_some() || !content.is_story);
        let (place, lines) = match tool {
            Tool::Html => {
                (tr!("Paste this where you want the embed to appear."), format!("{tag}\n{in_html}"))
            }
            Tool::Iframe => (
                tr!("Paste this where you want the embed to appear. No script is needed."),
                match spec.has_image {
                    true => {
                        format!("{}\n<noscript>{}</noscript>", iframe(spec, page), fallback.html())
                    }
                    false => iframe(spec, page),
                },
            ),
            // The preprocessor draws the images of built-in content itself.
            Tool::MdBook if is_block => (tr!("Paste this into a chapter."), block(spec)),
            Tool::MdBook => {
                (tr!("Paste this into a chapter."), format!("{tag}\n<div>{in_html}</div>"))
            }
            // React runs a script only if it is in the head.
            Tool::Docusaurus => (
                tr!("Paste this into a Markdown (MDX) page."),
                format!("<head>\n  {tag}\n</head>\n\n{in_markdown}"),
            ),
            Tool::MkDocs => (
                tr!("Paste this into a Markdown page, with a blank line before and after it."),
                format!("{tag}\n\n{in_markdown}"),
            ),
            // Vue drops a script tag and an unknown element, unless they are dynamic components.
            Tool::VitePress => (
                tr!("Paste this into a Markdown page."),
                format!(
                    "<component is=\"script\" src=\"{script}\" defer></component>\n\
                     <component is=\"quorarium-stage\"{attributes}>\n\n{}\n\n</component>",
                    fallback.markdown()
                ),
            ),
            Tool::Sphinx => (
                tr!("Paste this into a reStructuredText page."),
                format!(
                    ".. raw:: html\n\n   {tag}\n   {}",
                    element(spec, &fallback.in_raw_directive())
                ),
            ),
            Tool::Hugo => (tr!("Paste this into a Markdown page."), shortcode(spec, &fallback)),
            Tool::Jupyter => (tr!("Paste this into a code cell."), jupyter(spec, page)),
            Tool::Reveal => (
                deck_instruction(),
                format!(
                    "<section>\n{tag}\n{DECK}\n{}\n</section>",
                    on_slide(spec, &fallback.html())
                ),
            ),
            Tool::Readme => (
                tr!(
                    "Paste this into a Markdown page on a site that does not allow scripts. It links to the interactive page."
                ),
                Fallback { link: Some(link(spec, page)), ..fallback }.markdown(),
            ),
        };
        let once = match tool {
            Tool::MdBook if is_block => Some(book_setup(folder(page))),
            // Hugo drops the HTML in a Markdown page.
            Tool::Hugo => {
                Some((tr!("Save this once as layouts/shortcodes/quorarium.html:"), layout(&tag)))
            }
            _ => None,
        };
        Snippet { once, place, lines }
    }
}

/// The code of [`Tool::Html`]. Share calls this function, so that its chunk has none of the other tools.
pub(crate) fn html(spec: &Spec, page: &str, title: &str) -> String {
    let fallback = Fallback::new(spec, page, Content { title, ..Content::default() });
    format!("{}\n{}", script_tag(page), element(spec, &fallback.html()))
}

fn folder(page: &str) -> &str {
    page.rsplit_once('/').map_or("", |(folder, _)| folder)
}

fn script(page: &str) -> String {
    format!("{}/embed.js", folder(page))
}

fn script_tag(page: &str) -> String {
    format!("<script src=\"{}\" defer></script>", script(page))
}

fn element(spec: &Spec, inside: &str) -> String {
    format!("<quorarium-stage{}>{inside}</quorarium-stage>", written(spec, escaped))
}

fn deck_instruction() -> &'static str {
    tr!(
        "Paste this into your deck as a new slide. The deck's own keys go through a story's stops. For any other run, click the embed to give it the keys, and press Escape to return them."
    )
}

/// The choice for a slide of reveal.js, which is 700 pixels high by default.
fn for_slide(spec: &Spec) -> Spec {
    let mut spec =
        Spec { size: Size { height: spec.size.height.or(Some(660)), ..spec.size }, ..spec.clone() };
    // A deck goes through a story from its first stop.
    spec.set_parameter(RestingStop::PARAMETER, None);
    spec
}

fn on_slide(spec: &Spec, inside: &str) -> String {
    let attributes = written(&for_slide(spec), escaped);
    format!("<quorarium-stage{attributes} layout=\"slide\">{inside}</quorarium-stage>")
}

/// The URL of the same content outside an embed.
fn link(spec: &Spec, page: &str) -> String {
    spec.localized(page) + &spec.outside()
}

/// The one-time setup of mdBook's preprocessor, with its instruction.
fn book_setup(folder: &str) -> (&'static str, String) {
    (
        tr!(
            "Download mdbook-quorarium from a Quorarium release, put it on your PATH, and add this once to book.toml:"
        ),
        format!("[preprocessor.quorarium]\npage = \"{folder}/\"\nstills = true"),
    )
}

/// What readers see while the embed loads and without scripts: a link, or an image that is also printed.
struct Fallback {
    /// The file of the image.
    image: Option<String>,
    /// The description of the image, or else the text of the link.
    words: String,
    /// The link to the interactive page, unless the URL is too long.
    link: Option<String>,
}

impl Fallback {
    fn new(spec: &Spec, page: &str, Content { title, caption, .. }: Content) -> Fallback {
        let words = match spec.has_image {
            true => caption.to_string(),
            false => format!("Quorarium: {}", if title.is_empty() { &spec.name } else { title }),
        };
        Fallback {
            image: spec.has_image.then(|| spec.still()),
            words: words.chars().filter(|it| !it.is_control()).take(160).collect(),
            link: Some(link(spec, page)).filter(|it| it.len() <= LINKED_MAX),
        }
    }

    /// The words for HTML, Markdown and MDX. All three read a character reference as plain text, whatever the page's encoding is.
    fn encoded(&self) -> String {
        let sign = |sign: char| match "\"<>&[]{}*_`\\|".contains(sign) || !sign.is_ascii() {
            true => format!("&#{};", u32::from(sign)),
            false => sign.to_string(),
        };
        self.words.chars().map(sign).collect()
    }

    fn html(&self) -> String {
        let image = |alt, file| format!("<img src=\"{file}\" alt=\"{alt}\" width=\"100%\">");
        let shown = self.image.iter().fold(self.encoded(), image);
        self.link
            .iter()
            .fold(shown, |shown, link| format!("<a href=\"{}\">{shown}</a>", escaped(link)))
    }

    fn markdown(&self) -> String {
        let shown =
            self.image.iter().fold(self.encoded(), |alt, file| format!("![{alt}](./{file})"));
        self.link.iter().fold(shown, |shown, link| format!("[{shown}]({link})"))
    }

    /// The fallback inside a `raw` directive of reStructuredText. An image interrupts that directive with its own, so that
    /// Sphinx copies the file and includes it in PDF and EPUB output.
    fn in_raw_directive(&self) -> String {
        let Some(file) = &self.image else { return self.html() };
        let target: String = self.link.iter().map(|link| format!("\n   :target: {link}")).collect();
        format!("\n\n.. image:: {file}\n   :alt: {}{target}\n\n.. raw:: html\n\n   ", self.words)
    }
}

/// The attributes of the element, name and value.
fn attributes(spec: &Spec) -> Vec<(&'static str, String)> {
    let mut all = Vec::new();
    let frame = spec.frame();
    let (_, query) = Query::split(&frame);
    let mut rest: Vec<&str> = Vec::new();
    for parameter in query.parameters() {
        let (pair, key, value) = (parameter.text(), parameter.name(), parameter.raw());
        match key {
            "k" => all.push(("step", value.to_string())),
            RestingStop::PARAMETER => all.push(("stop", value.to_string())),
            "v" => all.push(("view", value.to_string())),
            "theme" => all.push(("theme", value.to_string())),
            "controls" => all.push(("controls", value.to_string())),
            "faults" => all.push(("faults", value.to_string())),
            "panels" => all.push(("panels", value.to_string())),
            // The element adjusts its own height.
            "fit" => {}
            _ => rest.push(pair),
        }
    }
    let more = if rest.is_empty() { String::new() } else { format!("?{}", rest.join("&")) };
    let subject = match spec.name.strip_prefix("learn/") {
        Some(lesson) => ("lesson", format!("{lesson}{more}")),
        None => ("scenario", format!("{}{more}", spec.name)),
    };
    all.insert(0, subject);
    all.extend(spec.size.height.map(|height| ("height", height.to_string())));
    all.extend(spec.foreign_language().map(|tag| ("lang", tag.to_string())));
    all
}

/// The attributes as text, each value escaped for the language that it is written in.
fn written(spec: &Spec, escape: fn(&str) -> String) -> String {
    let pairs = attributes(spec).into_iter();
    pairs.map(|(name, value)| format!(" {name}=\"{}\"", escape(&value))).collect()
}

fn shortcode(spec: &Spec, fallback: &Fallback) -> String {
    let still: String = fallback.image.iter().map(|file| format!(" still=\"{file}\"")).collect();
    format!(
        "{{{{< quorarium{}{still} alt=\"{}\" >}}}}",
        // A shortcode's parameter is a plain string. Hugo escapes it for HTML when it fills in the layout.
        written(spec, |value| value.replace('"', "%22")),
        // Hugo has no way to write a backslash next to an escaped quote.
        fallback.words.replace('\\', "∖").replace('"', "\\\"")
    )
}

/// Generates the Hugo layout that turns the shortcode into the element, passing on each attribute that is set.
fn layout(tag: &str) -> String {
    let given =
        |name: &&str| format!("{{{{ with .Get \"{name}\" }}}} {name}=\"{{{{ . }}}}\"{{{{ end }}}}");
    let all: String = NAMES.iter().map(given).collect();
    let fallback = "{{ if .Get \"still\" }}<img src=\"{{ .Get \"still\" }}\" alt=\"{{ .Get \"alt\" }}\" width=\"100%\">\
        {{ else }}{{ .Get \"alt\" }}{{ end }}";
    format!("{tag}\n<quorarium-stage{all}>{fallback}</quorarium-stage>")
}

/// The attributes of the element.
const NAMES: &[&str] = &[
    "scenario", "lesson", "step", "stop", "view", "theme", "controls", "faults", "panels",
    "height", "lang",
];

/// True if a block of mdbook-quorarium can name this content.
fn has_block(spec: &Spec) -> bool {
    let is_supported =
        |key: &str| ["k", "v", "rule", "guess", "moves", "range", "seed"].contains(&key);
    spec.is_named() && (spec.is_lesson() || spec.moment.iter().all(|(key, _)| is_supported(key)))
}

fn block(spec: &Spec) -> String {
    let mut spec = spec.clone();
    // Without a step, a block shows the end of these runs, while an address shows their start.
    let first = match spec.kind() {
        Kind::Lab | Kind::Comparison => Some(0),
        Kind::Adversary => Some(Undecided::FIRST),
        _ => None,
    };
    if spec.step().is_none() {
        spec.set_parameter("k", first.map(|step| step.to_string()));
    }
    let pairs = attributes(&spec).into_iter();
    let said: Vec<String> = pairs.map(|(name, value)| format!("{name}={value}")).collect();
    format!("```quorarium {}\n```", said.join(" "))
}

fn iframe(spec: &Spec, page: &str) -> String {
    let Size { width, height } = spec.size;
    // A plain iframe cannot resize to fit its content, so it needs a fixed height.
    let height = height.unwrap_or(DEFAULT_HEIGHT);
    let mut fixed = spec.clone();
    fixed.options.fits_content = false;
    let address = spec.localized(page) + &fixed.frame();
    format!(
        "<iframe src=\"{}\" width=\"{width}\" height=\"{height}\" title=\"Quorarium: {}\" loading=\"lazy\" allow=\"fullscreen; clipboard-write\" style=\"max-width: 100%; border: 0\"></iframe>",
        escaped(&address),
        escaped(&spec.name)
    )
}

/// Generates one output. The notebook shows its iframe, and a PDF export shows its image, if it has one.
fn jupyter(spec: &Spec, page: &str) -> String {
    let frame = iframe(spec, page).replace(['\\', '\''], "");
    let image = match spec.has_image {
        true => format!(
            ",\n         'image/svg+xml': open('{}', encoding='utf-8').read()",
            spec.still()
        ),
        false => String::new(),
    };
    format!("display({{'text/html': '{frame}'{image}}}, raw=True)")
}

/// The default height of an iframe, in pixels.
const DEFAULT_HEIGHT: u32 = 480;

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "https://example.org/q/";
    const TAG: &str = "<script src=\"https://example.org/q/embed.js\" defer></script>";
    const CONTENT: Content = Content { title: "x←1", caption: "S1 [leads].", is_story: false };

    fn lines(tool: Tool, name: &str, query: &str) -> String {
        Snippet::new(tool, &Spec::parse(name, query).0, PAGE, CONTENT).lines
    }

    #[test]
    fn a_snippet_is_one_paste_and_needs_no_file_by_default() {
        let (spec, _) = Spec::parse("raft/figure-8", "");
        assert_eq!(
            html(&spec, PAGE, CONTENT.title),
            format!(
                "{TAG}\n<quorarium-stage scenario=\"raft/figure-8\">\
                 <a href=\"https://example.org/q/#/lab/raft?scenario=figure-8\">Quorarium: x&#8592;1</a></quorarium-stage>"
            )
        );
        assert_eq!(lines(Tool::Html, "raft/figure-8", ""), html(&spec, PAGE, CONTENT.title));
        for (tool, name) in Tool::ALL {
            let Snippet { once, lines, .. } = Snippet::new(tool, &spec, PAGE, CONTENT);
            assert_eq!(once.is_some(), tool == Tool::Hugo, "{name}");
            assert!(!lines.contains(".svg") && !lines.contains("step="), "{name}: {lines}");
            let has_script = lines.contains("https://example.org/q/embed.js");
            assert_eq!(has_script, lines.contains("quorarium-stage"), "{name}: {lines}");
        }
        let long = format!("s=1{}", "a".repeat(LINKED_MAX));
        assert!(lines(Tool::Readme, "raft", &long).ends_with(&format!("#/lab/raft?{long})")));
    }

    #[test]
    fn a_story_gets_an_mdbook_block_only_with_a_step() {
        let of = |query| {
            let (spec, story) =
                (Spec::parse("raft/figure-8", query).0, Content { is_story: true, ..CONTENT });
            Snippet::new(Tool::MdBook, &spec, PAGE, story).lines
        };
        assert!(of("image=on").contains("<quorarium-stage scenario=\"raft/figure-8\">"));
        assert_eq!(of("image=on&k=5"), "```quorarium scenario=raft/figure-8 step=5\n```");
    }

    #[test]
    fn every_tool_gets_its_lines_with_a_still() {
        let of = |tool| lines(tool, "raft/figure-8", "k=20&controls=step&size=480x420&image=on");
        let open = "<quorarium-stage scenario=\"raft/figure-8\" step=\"20\" controls=\"step\" height=\"420\">";
        let link = "https://example.org/q/#/lab/raft?scenario=figure-8&k=20";
        let picture = format!("[![S1 &#91;leads&#93;.](./raft-figure-8-20.svg)]({link})");
        assert_eq!(of(Tool::Readme), picture);
        assert_eq!(of(Tool::MkDocs), format!("{TAG}\n\n{open}{picture}</quorarium-stage>"));
        assert_eq!(
            of(Tool::Html),
            format!(
                "{TAG}\n{open}<a href=\"{}\"><img src=\"raft-figure-8-20.svg\" alt=\"S1 &#91;leads&#93;.\" width=\"100%\"></a></quorarium-stage>",
                escaped(link)
            )
        );
        assert_eq!(
            of(Tool::MdBook),
            "```quorarium scenario=raft/figure-8 step=20 controls=step height=420\n```"
        );
        assert!(of(Tool::Iframe).starts_with("<iframe src=\"https://example.org/q/#/embed/raft/figure-8?k=20&amp;controls=step\" width=\"480\" height=\"420\""));
        for (tool, name) in Tool::ALL.into_iter().filter(|(tool, _)| *tool != Tool::MdBook) {
            assert!(of(tool).contains("raft-figure-8-20.svg"), "{name}");
            for length in [500, 1_400] {
                let long = lines(tool, "raft", &format!("s=1{}&k=3&image=on", "a".repeat(length)));
                assert!(long.len() <= 2_048, "{name}: {}", long.len());
            }
        }
    }

    #[test]
    fn only_built_in_content_gets_an_mdbook_block() {
        assert_eq!(
            lines(Tool::MdBook, "zab/truncate", "image=on"),
            "```quorarium scenario=zab/truncate step=0\n```"
        );
        assert_eq!(
            lines(Tool::MdBook, "learn/quorums/1", "image=on"),
            "```quorarium lesson=quorums/1\n```"
        );
        for (name, query, options) in [
            ("speed/disk", "", "speed/disk"),
            ("compare/lost-leader", "v=stage", "compare/lost-leader view=stage step=0"),
            ("multi-raft/calm", "k=5000", "multi-raft/calm step=5000"),
            ("find/zab", "rule=zab.fifo&guess=1", "find/zab?rule=zab.fifo&guess=1"),
        ] {
            assert_eq!(
                lines(Tool::MdBook, name, &format!("{query}&image=on")),
                format!("```quorarium scenario={options}\n```")
            );
        }
        for (name, query) in
            [("raft", ""), ("raft", "s=1abc"), ("speed", "s=1abc"), ("raft/pause", "b=x")]
        {
            let code = lines(Tool::MdBook, name, &format!("{query}&image=on"));
            assert!(code.contains("<quorarium-stage "));
        }
        let once =
            Snippet::new(Tool::Hugo, &Spec::parse("raft", "").0, PAGE, CONTENT).once.unwrap().1;
        assert!(once.contains("{{ with .Get \"step\" }} step=\"{{ . }}\"{{ end }}"), "{once}");
    }

    #[test]
    fn a_hugo_shortcode_is_not_escaped_for_html() {
        let shortcode = lines(Tool::Hugo, "raft", "s=1abc&k=3&f=d5a43fcceef36e17");
        let expected = "{{< quorarium scenario=\"raft?s=1abc&f=d5a43fcceef36e17\" step=\"3\" ";
        assert!(shortcode.starts_with(expected), "{shortcode}");
    }

    #[test]
    fn every_snippet_asks_for_the_chosen_language() {
        for (tool, name) in Tool::ALL {
            let german = lines(tool, "raft/figure-8", "lang=de");
            assert!(
                german.contains("lang=\"de\"") || german.contains("lang=de"),
                "{name}: {german}"
            );
            assert_eq!(lines(tool, "raft/figure-8", "lang=en"), lines(tool, "raft/figure-8", ""));
        }
        assert!(lines(Tool::Iframe, "raft", "lang=es").contains("/q/?lang=es#/embed/raft"));
    }

    #[test]
    fn special_characters_in_a_caption_are_escaped() {
        let still = Fallback {
            image: Some("a.svg".into()),
            words: "<b>T</b> & \"q_1\"".into(),
            link: None,
        };
        let alt = "&#60;b&#62;T&#60;/b&#62; &#38; &#34;q&#95;1&#34;";
        assert_eq!(still.html(), format!("<img src=\"a.svg\" alt=\"{alt}\" width=\"100%\">"));
        assert_eq!(still.markdown(), format!("![{alt}](./a.svg)"));
        assert!(still.in_raw_directive().contains(":alt: <b>T</b> & \"q_1\"\n"));
    }

    #[test]
    fn a_hostile_name_cannot_break_out_of_its_attribute() {
        let hostile = lines(Tool::Html, "raft/\"><script>alert(1)</script>", "");
        assert_eq!(hostile.matches('<').count(), 6, "{hostile}");
        let hostile = lines(Tool::Jupyter, "raft/'+import os", "image=on&b='");
        assert_eq!(hostile.matches('\'').count(), 10, "{hostile}");
        let lesson = lines(Tool::Html, "learn/raft-roles/2", "");
        assert!(lesson.contains("<quorarium-stage lesson=\"raft-roles/2\"><a href=\"https://example.org/q/#/learn/raft-roles/2\">"));
        let packed = lines(Tool::Html, "raft", "s=1abc&k=3&b=x");
        assert!(packed.contains("<quorarium-stage scenario=\"raft?s=1abc&amp;b=x\" step=\"3\">"));
    }
}

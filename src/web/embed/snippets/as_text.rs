//! The code for a figure as readable text, in the forms that the manual teaches.

use super::recipes::Recipe;
use super::{DECK, Snippet, Spec, Tool, attributes, book_setup, folder, for_slide, script_tag};
use quorarium_core::link::figure::{self, OPTION, RestingStop};
use quorarium_core::text::escaped;
use quorarium_engine::translation::tr;

/// The parameters that a figure can state, or does not need, once it has its text.
const EXPRESSIBLE: [&str; 5] = ["s", "f", "k", "v", RestingStop::PARAMETER];

const FENCE: &str = "```";

/// The attributes of the element, each with its name.
type Options = Vec<(&'static str, String)>;

impl Snippet {
    /// The snippet that contains the scenario `text`, or a built-in name, instead of an encoded address. A tool that has a
    /// [`Recipe`] needs that too. Returns `None` if the tool has no such form, or if only an address can say what was chosen.
    pub(crate) fn as_text(
        tool: Tool,
        spec: &Spec,
        page: &str,
        text: Option<&str>,
    ) -> Option<Snippet> {
        let spec = &if tool == Tool::Reveal { for_slide(spec) } else { spec.clone() };
        let mut options = attributes(spec);
        let (kind, name) = options.remove(0);
        let is_own = spec.parameter("s").is_some();
        let is_expressible = spec.moment.iter().all(|(key, _)| EXPRESSIBLE.contains(&key.as_str()));

        let body = match kind {
            _ if spec.has_image => return None,
            // The text may have come from a block, but the form's choices replace that block's options.
            _ if is_own => {
                let lines = text.filter(|_| is_expressible)?.lines();
                Vec::from_iter(lines.filter(|line| !line.trim_start().starts_with(OPTION)))
                    .join("\n")
            }
            "lesson" => format!("learn/{name}"),
            _ => figure::name(&name)?.to_string(),
        };

        let (place, lines) = match tool {
            Tool::Html if is_own => (
                tr!("Paste this where you want the embed to appear."),
                format!("{}\n{}", script_tag(page), element(&options, &body)),
            ),
            Tool::Reveal if is_own => {
                options.push(("layout", "slide".to_string()));
                let lines = format!(
                    "<section>\n{}\n{DECK}\n{}\n</section>",
                    script_tag(page),
                    element(&options, &body)
                );
                (super::deck_instruction(), lines)
            }
            Tool::Sphinx => (
                tr!("Paste this into a reStructuredText page."),
                format!(
                    ".. code-block:: quorarium\n\n   {}",
                    block(&options, &body).replace('\n', "\n   ")
                ),
            ),
            _ if body.contains(FENCE) => return None,
            Tool::MdBook if is_own => return in_book(options, page, &body),
            _ if Recipe::of(tool).is_some() => (
                tr!("Paste this into a Markdown page."),
                format!("{FENCE}quorarium\n{}\n{FENCE}", block(&options, &body)),
            ),
            _ => return None,
        };
        Some(Snippet { once: None, place, lines })
    }
}

fn block(options: &Options, body: &str) -> String {
    let lines = options.iter().map(|(name, value)| format!("{OPTION} {name}: {value}\n"));
    String::from_iter(lines) + body
}

fn element(options: &Options, text: &str) -> String {
    let attribute = |(name, value): &(&str, String)| format!(" {name}=\"{}\"", escaped(value));
    let attributes = String::from_iter(options.iter().map(attribute));

    // Quotes are common in a figure, and need no escaping between tags.
    let text = html_escape::encode_text_minimal(text);
    let markup = format!("<quorarium-stage{attributes}><pre>\n{text}\n</pre></quorarium-stage>");

    // A page that states no charset would garble any letter outside ASCII.
    let encoded = |sign: char| {
        if sign.is_ascii() { sign.to_string() } else { format!("&#{};", u32::from(sign)) }
    };
    markup.chars().map(encoded).collect()
}

/// The plugin knows no stops, but opens a block at its end.
fn in_book(mut options: Options, page: &str, text: &str) -> Option<Snippet> {
    options.retain(|(name, value)| (*name, value.as_str()) != ("stop", "last"));
    let is_unknown = |(name, value): &(&str, String)| *name == "stop" || value.contains("console");
    if options.iter().any(is_unknown) {
        return None;
    }

    let options = String::from_iter(options.iter().map(|(name, value)| format!(" {name}={value}")));
    Some(Snippet {
        once: Some(book_setup(folder(page))),
        place: tr!("Paste this into a chapter."),
        lines: format!("{FENCE}quorarium{options}\n{text}\n{FENCE}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "#| theme: dark\ncluster raft 3\nnote Is 1 < 2 & \"so\"?\n";

    fn written(tool: Tool, name: &str, query: &str, text: &str) -> Option<String> {
        Some(Snippet::as_text(tool, &Spec::parse(name, query).0, "/q/", Some(text))?.lines)
    }

    #[test]
    fn a_figure_is_written_as_the_manual_teaches_it() {
        let of = |tool| written(tool, "raft", "s=1abc&f=00&stop=last&controls=step", TEXT).unwrap();

        let text = "cluster raft 3\nnote Is 1 < 2 & \"so\"?";
        for tool in [Tool::MkDocs, Tool::VitePress, Tool::Docusaurus, Tool::Hugo] {
            assert_eq!(
                of(tool),
                format!("```quorarium\n#| stop: last\n#| controls: step\n{text}\n```")
            );
        }
        assert_eq!(of(Tool::MdBook), format!("```quorarium controls=step\n{text}\n```"));
        assert!(
            of(Tool::Sphinx).starts_with(".. code-block:: quorarium\n\n   #| stop: last\n   #| c")
        );
        assert!(of(Tool::Html).ends_with(
            "<quorarium-stage stop=\"last\" controls=\"step\"><pre>\ncluster raft 3\nnote Is 1 &lt; 2 &amp; \"so\"?\n</pre></quorarium-stage>"
        ));
        assert!(of(Tool::Reveal).contains(
            "<quorarium-stage controls=\"step\" height=\"660\" layout=\"slide\"><pre>\ncluster"
        ));
    }

    #[test]
    fn built_in_content_is_a_block_with_its_name() {
        for (name, query, body) in [
            ("raft/figure-8", "k=5", "#| step: 5\nraft/figure-8"),
            ("learn/quorums/2", "", "learn/quorums/2"),
            ("find/zab", "rule=zab.fifo&guess=1", "find/zab?rule=zab.fifo&guess=1"),
        ] {
            assert_eq!(
                written(Tool::VitePress, name, query, ""),
                Some(format!("```quorarium\n{body}\n```"))
            );
        }
    }

    #[test]
    fn what_a_block_cannot_say_keeps_its_address() {
        for query in ["", "s=1abc&b=other", "s=1abc&history=on", "s=1abc&image=on"] {
            assert_eq!(written(Tool::MkDocs, "raft", query, TEXT), None, "{query}");
        }
        assert_eq!(written(Tool::MkDocs, "raft", "s=1abc", "cluster raft 3\nnote ```"), None);
        assert_eq!(written(Tool::MdBook, "raft", "s=1abc&stop=1", TEXT), None);
    }
}

//! The code for an author's own figure as readable text, in the forms that the manual teaches.

use super::{Snippet, Spec, Tool, attributes, script, script_tag};
use quorarium_core::language::tr;
use quorarium_core::link::figure::{OPTION, RestingStop};
use quorarium_core::text::escaped;

/// The parameters that a figure can state, or does not need, once it has its text.
const EXPRESSIBLE: [&str; 5] = ["s", "f", "k", "v", RestingStop::PARAMETER];

const FENCE: &str = "```";

const MKDOCS_FENCES: &str = "markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - name: quorarium
          class: quorarium
          format: !!python/name:pymdownx.superfences.fence_code_format";

impl Snippet {
    /// The snippet that contains the scenario `text` instead of its encoded address. Returns `None` if the tool has no such
    /// form, or if the choice needs something that only an address can say.
    pub(crate) fn as_text(tool: Tool, spec: &Spec, page: &str, text: &str) -> Option<Snippet> {
        let is_expressible = spec.moment.iter().all(|(key, _)| EXPRESSIBLE.contains(&key.as_str()));
        if spec.parameter("s").is_none() || !is_expressible || spec.has_image {
            return None;
        }

        // The text may have come from a block, but the form's choices replace that block's options.
        let lines = text.lines().filter(|line| !line.trim_start().starts_with(OPTION));
        let text = Vec::from_iter(lines).join("\n");
        let mut options = attributes(spec);
        options.retain(|(name, _)| *name != "scenario");
        let option_lines =
            options.iter().map(|(name, value)| format!("{OPTION} {name}: {value}\n"));
        let block = String::from_iter(option_lines) + &text;

        match tool {
            Tool::Html => Some(in_html(&options, page, &text)),
            Tool::MkDocs if !text.contains(FENCE) => Some(in_mkdocs(&block, page)),
            Tool::Sphinx => Some(in_sphinx(&block, page)),
            _ => None,
        }
    }
}

fn in_html(options: &[(&str, String)], page: &str, text: &str) -> Snippet {
    let attribute = |(name, value): &(&str, String)| format!(" {name}=\"{}\"", escaped(value));
    let attributes = String::from_iter(options.iter().map(attribute));

    // Quotes are common in a figure, and need no escaping between tags.
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    Snippet {
        once: None,
        place: tr!("Paste this where you want the embed to appear."),
        lines: format!(
            "{}\n<quorarium-stage{attributes}><pre>\n{text}\n</pre></quorarium-stage>",
            script_tag(page)
        ),
    }
}

fn in_mkdocs(block: &str, page: &str) -> Snippet {
    let setup = format!("extra_javascript:\n  - {}?blocks\n{MKDOCS_FENCES}", script(page));
    Snippet {
        once: Some((tr!("Add this once to mkdocs.yml:"), setup)),
        place: tr!("Paste this into a Markdown page."),
        lines: format!("{FENCE}quorarium\n{block}\n{FENCE}"),
    }
}

fn in_sphinx(block: &str, page: &str) -> Snippet {
    // Sphinx looks for a script without a host in `_static`, so the site's own folder is named by a plain tag.
    let setup = format!(
        "from pygments.lexers import TextLexer\n\n\
         def setup(app):\n    \
         app.add_lexer(\"quorarium\", TextLexer)\n    \
         app.add_js_file(None, src=\"{}?blocks\", defer=\"defer\")",
        script(page)
    );
    Snippet {
        once: Some((tr!("Add this once to conf.py:"), setup)),
        place: tr!("Paste this into a reStructuredText page."),
        lines: format!(".. code-block:: quorarium\n\n   {}", block.replace('\n', "\n   ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "#| theme: dark\ncluster raft 3\nnote Is 1 < 2 & \"so\"?\n";

    fn written(tool: Tool, query: &str, text: &str) -> Option<Snippet> {
        Snippet::as_text(tool, &Spec::parse("raft", query).0, "/q/", text)
    }

    #[test]
    fn a_figure_is_written_as_the_manual_teaches_it() {
        let of = |tool| written(tool, "s=1abc&f=00&stop=last&controls=step", TEXT).unwrap();

        assert_eq!(
            of(Tool::MkDocs).lines,
            "```quorarium\n#| stop: last\n#| controls: step\ncluster raft 3\nnote Is 1 < 2 & \"so\"?\n```"
        );
        assert!(
            of(Tool::Sphinx)
                .lines
                .starts_with(".. code-block:: quorarium\n\n   #| stop: last\n   #| c")
        );
        assert!(of(Tool::Html).lines.ends_with(
            "<quorarium-stage stop=\"last\" controls=\"step\"><pre>\ncluster raft 3\nnote Is 1 &lt; 2 &amp; \"so\"?\n</pre></quorarium-stage>"
        ));

        let (_, setup) = of(Tool::MkDocs).once.unwrap();
        assert!(setup.starts_with("extra_javascript:\n  - /q/embed.js?blocks\n"));
        let manual = std::fs::read_to_string("docs/embedding.md").unwrap();
        assert!(manual.contains(&MKDOCS_FENCES.replace('\n', "\n    ")));
    }

    #[test]
    fn what_a_block_cannot_say_keeps_its_address() {
        for query in ["", "s=1abc&b=other", "s=1abc&history=on", "s=1abc&image=on"] {
            assert_eq!(written(Tool::MkDocs, query, TEXT), None, "{query}");
        }
        assert_eq!(written(Tool::MkDocs, "s=1abc", "cluster raft 3\nnote ```"), None);
    }
}

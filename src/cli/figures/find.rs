//! Finds the figures in Markdown, reStructuredText and HTML.
//!
//! A CommonMark parser would miss the blocks that MkDocs indents in tabs and notes, so this reads the page line by line.

const LANGUAGE: &str = "quorarium";

/// How the element begins in HTML, in Vue, and as the shortcode for Hugo.
const ELEMENTS: [&str; 3] =
    ["<quorarium-stage", "<component is=\"quorarium-stage\"", "{{< quorarium "];

/// A scenario, or the name of one.
#[derive(Debug, PartialEq, Eq)]
pub struct Figure {
    /// The line of the page on which the text begins, counted from 1.
    pub line: usize,
    pub text: String,
    /// True if the text is the value of a `scenario` attribute.
    pub is_name: bool,
    /// The tag of its element. A block has none, and sets its options in its text instead.
    pub tag: Option<String>,
}

impl Figure {
    /// `index` is the position of the first line in the page. Blank lines at the start are left out.
    fn written(index: usize, lines: &[&str]) -> Figure {
        let blank = lines.iter().position(|it| !it.trim().is_empty()).unwrap_or(0);
        let margin =
            lines.iter().filter(|it| !it.trim().is_empty()).map(|it| indent(it)).min().unwrap_or(0);
        let text =
            lines[blank..].iter().flat_map(|it| [it.get(margin..).unwrap_or_default(), "\n"]);
        Figure { line: index + blank + 1, text: text.collect(), is_name: false, tag: None }
    }

    /// The figure that a `scenario=` or `lesson=` in a tag or a fence names. A template's placeholder is not a name.
    fn named(index: usize, attributes: &str) -> Option<Figure> {
        let lesson = || attribute(attributes, "lesson").map(|id| format!("learn/{id}"));
        let text = attribute(attributes, "scenario").or_else(lesson)?;
        (!text.contains('{')).then_some(Figure { line: index + 1, text, is_name: true, tag: None })
    }

    /// The value of an option such as `stop`, as the page reads it.
    pub fn option(&self, name: &str) -> Option<String> {
        let written = || super::options::value(&self.text, name).map(str::to_string);
        self.tag.as_ref().and_then(|tag| attribute(tag, name)).or_else(written)
    }
}

/// The value of an attribute that has no spaces in it.
fn attribute(tag: &str, name: &str) -> Option<String> {
    let value =
        tag.split_whitespace().find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))?;
    Some(html_escape::decode_html_entities(value.trim_matches(['"', '\'', '/'])).into_owned())
}

/// The number of lines that a block takes, and its figures.
type Block = (usize, Vec<Figure>);

/// All figures of a page, except those that it only quotes in another block of code.
pub fn figures(page: &str) -> Vec<Figure> {
    let lines: Vec<&str> = page.lines().collect();
    let mut found = Vec::new();
    let mut index = 0;

    while index < lines.len() {
        let rest = &lines[index..];
        let block = [comment, fence, directive, elements].iter().find_map(|read| read(index, rest));
        let (length, inside) = block.unwrap_or((1, Vec::new()));
        found.extend(inside);
        index += length;
    }
    found
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start_matches([' ', '\t']).len()
}

/// A line without its indentation and the marks of a quotation.
fn unquoted(line: &str) -> &str {
    line.trim_start_matches([' ', '\t', '>'])
}

fn fence(index: usize, lines: &[&str]) -> Option<Block> {
    let is_list_mark = |sign: char| sign.is_ascii_digit() || "-*+.) ".contains(sign);
    let opening = unquoted(lines[0]).trim_start_matches(is_list_mark);
    let sign = opening.chars().next().filter(|it| matches!(it, '`' | '~'))?;
    let info = opening.trim_start_matches(sign);
    let marker = &opening[..opening.len() - info.len()];

    // In reStructuredText, a line of tildes underlines a heading.
    if marker.len() < 3 || info.contains('`') || (sign == '~' && info.trim().is_empty()) {
        return None;
    }

    let is_end = |line: &str| {
        unquoted(line)
            .strip_prefix(marker)
            .is_some_and(|it| it.trim_end().chars().all(|it| it == sign))
    };
    let is_quoted = lines[0].trim_start().starts_with('>');
    let body = lines[1..].iter().copied().take_while(|it| !is_end(it));
    let body: Vec<&str> = body.map(|it| if is_quoted { unquoted(it) } else { it }).collect();

    // Pandoc and Quarto write the language as a class.
    let attributes = info.trim().strip_prefix('{').unwrap_or_default();
    if attributes.split([' ', '}']).any(|it| it.strip_prefix('.') == Some(LANGUAGE)) {
        return Some((body.len() + 2, vec![Figure::written(index + 1, &body)]));
    }

    // MyST writes its directives as fences, and most of them hold further Markdown.
    let info = info.trim_start_matches("{code-block}").trim_start_matches("{code}");
    if info.starts_with('{') {
        let inner = figures(&body.join("\n")).into_iter();
        return Some((
            body.len() + 2,
            inner.map(|it| Figure { line: it.line + index + 1, ..it }).collect(),
        ));
    }

    // The mdBook plugin checks the files that it includes.
    let is_included = body.iter().any(|it| it.contains("{{#"));
    let is_figure = info.split_whitespace().next() == Some(LANGUAGE) && !is_included;
    let figure = is_figure
        .then(|| Figure::named(index, info).unwrap_or_else(|| Figure::written(index + 1, &body)));
    Some((body.len() + 2, Vec::from_iter(figure)))
}

/// A `code-block` of reStructuredText.
fn directive(index: usize, lines: &[&str]) -> Option<Block> {
    let (name, language) = lines[0].trim().strip_prefix(".. ")?.split_once("::")?;
    if !["code-block", "code", "sourcecode"].contains(&name) {
        return None;
    }

    let is_inside = |line: &&&str| line.trim().is_empty() || indent(line) > indent(lines[0]);
    let length = 1 + lines[1..].iter().take_while(is_inside).count();
    let start = 1 + lines[1..length].iter().take_while(|it| it.trim().starts_with(':')).count();

    let has_class =
        lines[1..start].iter().any(|it| it.contains(":class:") && it.contains(LANGUAGE));
    let is_figure = language.trim() == LANGUAGE || has_class;
    Some((
        length,
        Vec::from_iter(is_figure.then(|| Figure::written(index + start, &lines[start..length]))),
    ))
}

fn comment(_: usize, lines: &[&str]) -> Option<Block> {
    lines[0].trim_start().strip_prefix("<!--")?;
    Some((1 + lines.iter().position(|it| it.contains("-->"))?, Vec::new()))
}

/// The HTML elements that begin on the first line.
fn elements(index: usize, lines: &[&str]) -> Option<Block> {
    let starting_with = |tag: &'static str| {
        let starts = lines[0].match_indices(tag).filter(|(at, _)| !lines[0][..*at].ends_with('`'));
        starts.map(|(at, _)| lines.join("\n").split_off(at))
    };

    let stages =
        ELEMENTS.into_iter().flat_map(starting_with).filter_map(|rest| element(index, &rest));
    let frames = starting_with("<iframe").filter_map(|rest| frame(index, &rest));
    let blocks = starting_with("<pre").filter_map(|rest| preformatted(index, &rest, false));
    Some((1, stages.chain(frames).chain(blocks).collect()))
}

/// An iframe whose address carries a scenario.
fn frame(index: usize, rest_of_page: &str) -> Option<Figure> {
    let address = attribute(rest_of_page.split('>').next()?, "src")?;
    let (_, name) = address.split_once("#/embed/").filter(|(_, name)| name.contains("s=1"))?;

    // An iframe never waits for a click.
    let tag = Some("loading=eager".to_string());
    Some(Figure { line: index + 1, text: name.to_string(), is_name: true, tag })
}

/// A block of code in HTML. One that a highlighter has marked up is left out, because its source is another file.
fn preformatted(index: usize, rest_of_page: &str, is_in_element: bool) -> Option<Figure> {
    let (markup, _) = rest_of_page.split_once("</pre")?;
    let (_, content) = markup.split_once('>')?;
    let rest = match content.trim_start().strip_prefix("<code") {
        Some(tag) => tag.split_once('>')?.1,
        None => content,
    };
    let tags = markup.strip_suffix(rest)?;
    let text = rest.split("</code").next()?;

    // A block that has the class is found by itself, so its element must not count it again.
    let is_figure =
        is_in_element != classes(tags).any(|it| it.trim_start_matches("language-") == LANGUAGE);
    (is_figure && !text.contains("</")).then(|| {
        let text = html_escape::decode_html_entities(text);
        Figure::written(index + tags.matches('\n').count(), &Vec::from_iter(text.lines()))
    })
}

fn classes(tags: &str) -> impl Iterator<Item = &str> {
    let values =
        tags.split("class=").skip(1).filter_map(|rest| match rest.strip_prefix(['"', '\'']) {
            Some(quoted) => quoted.split(['"', '\'']).next(),
            None => rest.split([' ', '\n', '>']).next(),
        });
    values.flat_map(str::split_whitespace)
}

fn element(index: usize, rest_of_page: &str) -> Option<Figure> {
    let markup = rest_of_page.split("</quorarium-stage").next()?;
    let tag = markup.split('>').next()?;
    let figure = Figure::named(index, tag).or_else(|| {
        let Some((_, tag)) = markup.split_once("text/plain") else {
            let (before, block) = markup.split_at(markup.find("<pre")?);
            return preformatted(index + before.matches('\n').count(), block, true);
        };
        let (_, rest) = tag.split_once('>')?;
        let (text, _) = rest.split_once("</script")?;
        let above = markup[..markup.len() - rest.len()].matches('\n').count();
        Some(Figure::written(index + above, &Vec::from_iter(text.lines())))
    });
    Some(Figure { tag: Some(tag.to_string()), ..figure? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_figure_is_found_with_its_line_in_every_kind_of_page() {
        for page in [
            "# Raft\n\n``` {.quorarium .wide}\ncluster raft 3\n```\n",
            "\n<quorarium-stage>\n<pre>\ncluster raft 3\n</pre></quorarium-stage>",
            "# Raft\n\n```quorarium\ncluster raft 3\n```\n",
            "- ```sh\n  ```\n1. ```quorarium\n   cluster raft 3\n   ```\n",
            "````{note}\n\n```{code-block} quorarium\ncluster raft 3\n```\n````\n",
            "!!! note\n\n    ~~~ quorarium\n    cluster raft 3\n    ~~~\n",
            "Text\r\n\r\n> ```quorarium step=0\r\n> cluster raft 3\r\n> ```\r\n",
            "~~~~\n.. code-block:: quorarium\n\n   cluster raft 3\nText\n",
            ".. code-block:: text\n   :class: quorarium\n\n   cluster raft 3\n",
            "<quorarium-stage\n  step=0>\n<script type='text/plain'>\n  cluster raft 3\n</script></quorarium-stage>",
            "\n<pre>\n<code class=\"wide language-quorarium\">\ncluster raft 3\n</code></pre>",
            "\n\n\n<pre>ls</pre><pre class=quorarium>cluster&#32;raft 3</pre>",
        ] {
            let found =
                figures(page).into_iter().map(|figure| (figure.line, figure.text, figure.is_name));
            assert_eq!(
                Vec::from_iter(found),
                [(4, "cluster raft 3\n".to_string(), false)],
                "{page}"
            );
        }
    }

    #[test]
    fn a_quoted_figure_is_left_alone() {
        for page in [
            "````markdown\n```quorarium\nwrong\n```\n````\n",
            "```html\n<quorarium-stage scenario=\"wrong\"></quorarium-stage>\n```\n",
            "<!--\n```quorarium\nwrong\n```\n-->",
            "<pre id=quorarium><code class=language-sh>wrong</code></pre>",
            "<pre class=quorarium><span class=linenos>1</span>cluster raft 3</pre>",
            "Write `<quorarium-stage scenario=\"NAME\"></quorarium-stage>`.",
        ] {
            assert_eq!(figures(page), [], "{page}");
        }
    }
}

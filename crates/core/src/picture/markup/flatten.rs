//! Moves the styles of an SVG tree onto its elements, in forms that renderers outside a browser draw correctly.

use super::css::{self, Attributes, DARK_QUERY, Element, ParsedSheet, Variables};
use super::svg::Node;

/// Styles a tree in place. Returns the style sheet that overrides its colors on a dark screen, which is empty unless
/// `style` has dark colors of its own.
pub(in crate::picture) fn flatten(root: &mut Node, style: &str) -> String {
    let style = css::compact(style);
    let mut flattener = Flattener { sheet: ParsedSheet::parse(&style), dark_rules: Vec::new() };
    flattener.visit(root, &[], [&Variables::default(); 2]);
    match flattener.dark_rules.is_empty() {
        true => String::new(),
        false => format!("{DARK_QUERY}{{{}}}", flattener.dark_rules.concat()),
    }
}

struct Flattener<'s> {
    sheet: ParsedSheet<'s>,
    dark_rules: Vec<String>,
}

impl<'s> Flattener<'s> {
    /// Styles a node and its children. The inherited variables are those of the light and the dark color scheme.
    fn visit(&mut self, node: &mut Node, ancestors: &[Element], inherited: [&Variables<'s>; 2]) {
        let class = node.get("class").unwrap_or_default().to_string();
        let element =
            Element { tag: node.tag, class: &class, has_role: node.get("role").is_some() };
        let path = [ancestors, &[element]].concat();
        let (light, own_light) = self.sheet.resolve(&path, inherited[0], false);
        let (dark, own_dark) = self.sheet.resolve(&path, inherited[1], true);
        measure_dashes(node);
        self.add_dark_classes(node, dark.into_iter().filter(|it| !light.contains(it)).collect());
        light.into_iter().for_each(|(name, value)| css::set(&mut node.attributes, name, value));
        let scope =
            [own_light.as_ref().unwrap_or(inherited[0]), own_dark.as_ref().unwrap_or(inherited[1])];
        for mut child in std::mem::take(&mut node.children) {
            self.visit(&mut child, &path, scope);
            if child.get("display") != Some("none") {
                node.children.extend(split_off_halo(&mut child));
                node.children.push(child);
            }
        }
    }

    /// A class is named after its value, so two stills that are pasted into one page agree on what it means.
    fn add_dark_classes(&mut self, node: &mut Node, dark: Attributes) {
        for (property, value) in dark {
            let name =
                format!("dark-{property}-{}", value.replace(|it: char| !it.is_alphanumeric(), ""));
            let rule = format!(".{name}{{{property}:{value}}}");
            if !self.dark_rules.contains(&rule) {
                self.dark_rules.push(rule);
            }
            let classes = node.get("class").map_or(name.clone(), |own| format!("{own} {name}"));
            css::set(&mut node.attributes, "class", classes);
        }
    }
}

/// Rewrites the dashes of a circle in pixels, because most renderers ignore `pathLength`.
fn measure_dashes(node: &mut Node) {
    let tenths = |text: &str| {
        let (whole, tenth) = text.split_once('.').unwrap_or((text, "0"));
        format!("{whole}{tenth}").parse::<i64>().ok()
    };
    let Some((length, radius)) =
        node.get("pathLength").and_then(tenths).zip(node.get("r").and_then(tenths))
    else {
        return;
    };
    // The fraction 710/113 is 2π to six digits.
    let pixels =
        |dash: i64| crate::picture::Length((dash * radius * 710 / 113 / length) as i32).to_string();
    let dashes = node.get("stroke-dasharray").unwrap_or_default().split(' ').filter_map(tenths);
    let dashes = dashes.map(pixels).collect::<Vec<_>>().join(" ");
    node.attributes.retain(|(name, _)| *name != "pathLength");
    css::set(&mut node.attributes, "stroke-dasharray", dashes);
}

/// Returns a copy that draws the stroke underneath a node, because some renderers ignore `paint-order` and would paint
/// the halo of a label over its letters.
fn split_off_halo<'s>(node: &mut Node<'s>) -> Option<Node<'s>> {
    node.get("paint-order").filter(|order| *order == "stroke")?;
    node.attributes.retain(|(name, _)| *name != "paint-order");
    let mut halo = node.clone();
    halo.attributes.retain(|(name, _)| !["role", "aria-label", "tabindex"].contains(name));
    css::set(&mut halo.attributes, "aria-hidden", "true".to_string());
    css::set(&mut node.attributes, "stroke-width", "0".to_string());
    Some(halo)
}

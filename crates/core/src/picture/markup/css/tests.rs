//! Tests of the cascade, and that the page's picture styles stay within what it supports.

use super::*;
use crate::assets::live::style_sheets;
use crate::picture::charts::multi_raft;
use crate::picture::markup::stylesheet::{Theme, stylesheet};
use crate::picture::stills::still;

/// The attributes of the innermost element of a path such as `g.node.leader text.nm`, below the root.
fn attributes(sheet: &str, path: &str, is_dark: bool) -> String {
    let sheet = ParsedSheet::parse(sheet);
    let steps: Vec<_> = path.split(' ').map(|it| it.split_once('.').unwrap_or((it, ""))).collect();
    let classes: Vec<_> = steps.iter().map(|(_, class)| class.replace('.', " ")).collect();
    let mut elements = vec![Element { tag: "svg", class: "", has_role: false }];
    for ((tag, _), class) in steps.iter().zip(&classes) {
        elements.push(Element { tag, class, has_role: false });
    }
    let (mut variables, mut last) = (Variables::default(), Attributes::new());
    for depth in 1..=elements.len() {
        let (attributes, own) = sheet.resolve(&elements[..depth], &variables, is_dark);
        (variables, last) = (own.unwrap_or(variables), attributes);
    }
    last.sort();
    last.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
}

#[test]
fn importance_beats_specificity_which_beats_order() {
    let sheet = ".a .b{fill:red} .b{fill:blue;stroke:red} .c{stroke:blue} .d{fill:green!important}";
    assert_eq!(attributes(sheet, "g.a g rect.b.c", false), "fill=red stroke=blue");
    assert_eq!(attributes(sheet, "g.a rect.b.d", false), "fill=green stroke=red");
    assert_eq!(attributes(sheet, "rect.a.b", false), "fill=blue stroke=red");
}

#[test]
fn is_and_not_select_by_lists_and_nothing_is_hovered() {
    let sheet = ".a:is(.b,.c) text{fill:red} .a:not(.b,.d) text{stroke:red} text:hover{opacity:0}";
    assert_eq!(attributes(sheet, "g.a.c text", false), "fill=red stroke=red");
    assert_eq!(attributes(sheet, "g.a.b text", false), "fill=red");
    assert_eq!(attributes(sheet, "g.a.d text", false), "");
}

#[test]
fn variables_come_from_the_nearest_ancestor_and_follow_the_color_scheme() {
    let sheet = format!(
        ":root{{--one:#000000;--wash:.55}} {DARK_QUERY}{{:root{{--one:#FFFFFF}}}} .t{{--f:var(--one)}}\
         rect{{fill:red}} .x{{fill:var(--f);stroke:var(--none,blue);opacity:calc(1.6*var(--wash))}}\
         .mixed{{fill:color-mix(in srgb,var(--f) 25%,#FF0080)}}"
    );
    assert_eq!(attributes(&sheet, "g.t rect.x", false), "fill=#000000 opacity=0.880 stroke=blue");
    assert_eq!(attributes(&sheet, "g.t rect.x", true), "fill=#FFFFFF opacity=0.880 stroke=blue");
    assert_eq!(attributes(&sheet, "g rect.x", false), "opacity=0.880 stroke=blue");
    assert_eq!(attributes(&sheet, "g.t rect.mixed", false), "fill=#BF0060");
}

#[test]
fn the_font_shorthand_takes_part_in_the_cascade() {
    let sheet = ".a{font:650 28px/1 Inter,sans-serif;cursor:pointer} .a.b{font-size:12px}";
    assert_eq!(
        attributes(sheet, "text.a.b", false),
        "font-family=Inter,sans-serif font-size=12px font-weight=700"
    );
}

/// A rule that is skipped here would style the page and be missing from its stills.
#[test]
fn the_styles_of_pictures_stay_within_the_supported_subset() {
    let pages = style_sheets!(
        "compare-pictures.css",
        "find-pictures.css",
        "practice-pictures.css",
        "experiment-pictures.css",
        "space-time-pictures.css",
        "timeline-pictures.css"
    );
    let text =
        compact(&[&stylesheet(Theme::Auto), still::STYLE, multi_raft::STYLE, pages].concat());
    assert_eq!(text.matches('@').count(), 1, "the dark colors are the only at-rule");
    for (prelude, ..) in rules(&text) {
        for selector in split(prelude, ',') {
            assert!(Selector::parse(selector).is_some(), "unsupported selector: {selector}");
        }
    }
    let sheet = ParsedSheet::parse(&text);
    let root = [Element { tag: "svg", class: "t1 fleet is-committed", has_role: false }];
    let variables = sheet.resolve(&root, &Variables::default(), false).1.unwrap();
    for Declaration { property, value, .. } in &sheet.declarations {
        if PRESENTATION.contains(property) || *property == "font" {
            let literal = value::resolve(value, &variables);
            assert!(literal.is_some(), "unsupported value: {property}: {value}");
        }
    }
}

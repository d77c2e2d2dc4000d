//! The links between nodes can be clicked, so they need a contrast of 3:1 (WCAG 1.4.11).

const LIGHT: &str = include_str!("../../../static/tokens.css");
const DARK: &str = include_str!("../../../static/tokens-dark.css");
const PICTURE: &str = include_str!("../../../static/picture.css");

/// The text between two others.
fn between<'t>(text: &'t str, start: &str, end: &str) -> &'t str {
    text.split_once(start).unwrap().1.split_once(end).unwrap().0
}

/// The relative luminance of a token's color.
#[expect(clippy::disallowed_methods, reason = "WCAG defines it so, and no run depends on it")]
fn luminance(tokens: &str, name: &str) -> f64 {
    let digits = between(tokens, &format!("{name}: #"), ";");
    let channel = |at: usize| {
        let value = f64::from(u8::from_str_radix(&digits[at..at + 2], 16).unwrap()) / 255.0;
        if value <= 0.04045 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) }
    };
    0.2126 * channel(0) + 0.7152 * channel(2) + 0.0722 * channel(4)
}

#[test]
fn a_link_stands_out_from_the_stage_and_from_the_side_of_a_partition_in_both_themes() {
    let stroke = between(between(PICTURE, "\n.lk {", "}"), "stroke: var(", ")");
    for (theme, tokens) in [("light", LIGHT), ("dark", DARK)] {
        for background in ["--stage", "--sunk", "--paper"] {
            let [line, back] = [stroke, background].map(|name| luminance(tokens, name) + 0.05);
            let ratio = line.max(back) / line.min(back);
            assert!(ratio >= 3.0, "{ratio:.2} on {background} in the {theme} theme");
        }
    }
}

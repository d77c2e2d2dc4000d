//! Values as literals: `var()`, `color-mix()` of two colors, `calc()` of a product, and the `font` shorthand.

use super::{Variables, split, until_closed};

/// Replaces every function in a value by its result. Returns `None` if a variable is undefined or a function is not
/// supported.
pub(super) fn resolve(value: &str, variables: &Variables) -> Option<String> {
    let Some((head, rest)) = value.split_once('(') else { return Some(value.to_string()) };
    let (arguments, tail) = until_closed(rest, '(', ')')?;
    let before = head.trim_end_matches(|it: char| it.is_ascii_alphabetic() || it == '-');
    let result = match &head[before.len()..] {
        "var" => variable(arguments, variables)?,
        "color-mix" => mix(&resolve(arguments, variables)?)?,
        "calc" => product(&resolve(arguments, variables)?)?,
        name @ ("rgb" | "rgba") => format!("{name}({})", resolve(arguments, variables)?),
        _ => return None,
    };
    Some(format!("{before}{result}{}", resolve(tail, variables)?))
}

fn variable(arguments: &str, variables: &Variables) -> Option<String> {
    let mut parts = arguments.splitn(2, ',').map(str::trim);
    let name = parts.next()?;
    match variables.0.iter().rfind(|(known, _)| *known == name) {
        Some((_, value)) => Some(value.clone()),
        None => resolve(parts.next()?, variables),
    }
}

/// Mixes `in srgb, #RRGGBB 35%, #RRGGBB`.
fn mix(arguments: &str) -> Option<String> {
    let [_, first, second] = split(arguments, ',').collect::<Vec<_>>()[..] else { return None };
    let (first, percent) = first.split_once(' ')?;
    let percent: u32 = percent.strip_suffix('%')?.parse().ok().filter(|it| *it <= 100)?;
    let rgb = |color: &str| {
        u32::from_str_radix(color.strip_prefix('#').filter(|it| it.len() == 6)?, 16).ok()
    };
    let (first, second) = (rgb(first)?, rgb(second)?);
    let channel = |shift: u32| {
        let (first, second) = (first >> shift & 0xFF, second >> shift & 0xFF);
        ((first * percent + second * (100 - percent) + 50) / 100) << shift
    };
    Some(format!("#{:06X}", channel(16) | channel(8) | channel(0)))
}

/// Multiplies two plain numbers, to three decimal places.
fn product(arguments: &str) -> Option<String> {
    let thousandths = |number: &str| {
        let (whole, fraction) = number.trim().split_once('.').unwrap_or((number.trim(), ""));
        format!("{whole}{fraction:0<3.3}").parse::<u32>().ok().map(u64::from)
    };
    let (left, right) = arguments.split_once('*')?;
    let result = thousandths(left)? * thousandths(right)? / 1_000;
    Some(format!("{}.{:03}", result / 1_000, result % 1_000))
}

/// Expands a declaration into single properties, with values that SVG 1.1 renderers accept.
pub(super) fn longhands(property: &str, value: Option<String>) -> Vec<(&str, Option<String>)> {
    match property {
        "font" => {
            let mut parts = value.iter().flat_map(|it| it.splitn(3, ' '));
            let weight = parts.next().map(weight);
            let size = parts.next().and_then(|it| it.split('/').next()).map(str::to_string);
            let family = parts.next().map(str::to_string);
            vec![("font-weight", weight), ("font-size", size), ("font-family", family)]
        }
        "font-weight" => vec![(property, value.as_deref().map(weight))],
        _ if value.as_deref() == Some("transparent") => vec![(property, Some("none".to_string()))],
        // Stills spell every color in capitals, because the names of their dark classes contain it.
        _ => vec![(
            property,
            value.map(|it| if it.starts_with('#') { it.to_uppercase() } else { it }),
        )],
    }
}

/// Rounds a weight such as 650 up, because SVG 1.1 has only multiples of 100.
fn weight(value: &str) -> String {
    value
        .parse::<u16>()
        .map_or(value.to_string(), |it| u32::from(it).next_multiple_of(100).to_string())
}

//! Measures the texts of a picture with the page's own style sheets and fonts.

use crate::support::generated;
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::picture::markup::svg;
use quorarium_core::picture::parts::layout::Bounds;
use quorarium_core::picture::{Anchor, Form, Frame, Point, Shape};
use skrifa::instance::Size;
use skrifa::{FontRef, MetadataProvider};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs;
use std::sync::LazyLock;

/// The height of capitals and the depth of descenders in both fonts, in em.
const ASCENT: f32 = 0.73;
const DESCENT: f32 = 0.18;

/// The style sheets of a picture in a lab or a lesson.
pub fn sheet() -> &'static str {
    static SHEET: LazyLock<String> = LazyLock::new(|| {
        let read = |name| fs::read_to_string(format!("static/{name}-pictures.css")).unwrap();
        stylesheet(Theme::Light) + &read("lesson") + &read("diagram")
    });
    &SHEET
}

/// A text as a browser draws it.
pub struct Text {
    /// The key of the outermost shape that it is a part of.
    pub owner: String,
    pub text: String,
    /// The area of its letters.
    pub bounds: Bounds,
    /// Its font size, in pixels.
    pub size: f32,
}

/// The style of a text. Lengths are in pixels.
struct Style {
    is_mono: bool,
    size: f32,
    weight: f32,
    letter_spacing: f32,
    advances: BTreeMap<char, f32>,
}

pub struct Fonts {
    inter: Vec<u8>,
    mono: Vec<u8>,
    /// The style for each chain of classes from the stage to a text, or `None` if such a text is hidden.
    styles: RefCell<BTreeMap<String, Option<Style>>>,
}

fn read(name: &str) -> Vec<u8> {
    wuff::decompress_woff2(&fs::read(format!("static/fonts/{name}.woff2")).unwrap()).unwrap()
}

impl Fonts {
    pub fn new() -> Fonts {
        Fonts { inter: read("inter"), mono: read("jetbrains-mono"), styles: RefCell::default() }
    }

    /// The visible texts among shapes that are inside an element of this class.
    pub fn texts(&self, shapes: &[Shape], class: &str) -> Vec<Text> {
        let mut found = Vec::new();
        for shape in shapes {
            self.visit(shape, Point::default(), &shape.key, class, &mut found);
        }
        found
    }

    fn visit(&self, shape: &Shape, origin: Point, owner: &str, chain: &str, found: &mut Vec<Text>) {
        let at = Point::new(origin.x.0 + shape.at.x.0, origin.y.0 + shape.at.y.0);
        // Colors do not change a font, and would multiply the number of chains by nine.
        let is_hue = |class: &&str| matches!(class.as_bytes(), [b't', b'0'..=b'8']);
        let chain = || {
            let own = shape.class.split(' ').filter(|class| !is_hue(class));
            own.fold(format!("{chain}>"), |chain, class| chain + " " + class)
        };
        match &shape.form {
            Form::Group { parts } => {
                let chain = chain();
                parts.iter().for_each(|part| self.visit(part, at, owner, &chain, found));
            }
            Form::Text { text, anchor } if !text.trim().is_empty() => {
                let mut styles = self.styles.borrow_mut();
                let Some(style) = styles.entry(chain()).or_insert_with_key(|it| resolve(it)) else {
                    return;
                };
                let tenths = |pixels: f32| (pixels * 10.0) as i32;
                let width = tenths(text.chars().map(|it| self.advance(style, it)).sum());
                let left = match anchor {
                    Anchor::Start => at.x.0,
                    Anchor::Middle => at.x.0 - width / 2,
                    Anchor::End => at.x.0 - width,
                };
                let descends = text.contains(['g', 'j', 'p', 'q', 'y', '_', ',', '(', '/']);
                let bounds = Bounds {
                    left,
                    top: at.y.0 - tenths(style.size * ASCENT),
                    right: left + width,
                    bottom: at.y.0 + if descends { tenths(style.size * DESCENT) } else { 0 },
                };
                let (owner, text) = (owner.to_string(), text.clone());
                found.push(Text { owner, text, bounds, size: style.size });
            }
            _ => {}
        }
    }

    /// The width of a letter, without kerning.
    fn advance(&self, style: &mut Style, letter: char) -> f32 {
        let Style { is_mono, size, weight, letter_spacing, .. } = *style;
        *style.advances.entry(letter).or_insert_with(|| {
            let font = FontRef::new(if is_mono { &self.mono } else { &self.inter }).unwrap();
            let location = font.axes().location([("wght", weight), ("opsz", size)]);
            let metrics = font.glyph_metrics(Size::new(size), &location);
            let own = font.charmap().map(letter).and_then(|glyph| metrics.advance_width(glyph));

            // The page takes other letters from the system's fonts. Even in a wide font such as DejaVu Sans Bold, a small
            // Cyrillic letter is narrower than an arrow.
            let ems = match letter {
                _ if is_mono => 0.6,
                'а'..='я' => 0.75,
                _ => 0.9,
            };
            own.unwrap_or(size * ems) + letter_spacing
        })
    }
}

/// Styles a text inside groups with these classes, as a still does, and reads the values that it has or inherits.
fn resolve(chain: &str) -> Option<Style> {
    let mut classes = chain.rsplit('>');
    let text = Shape::text("text", classes.next()?, Point::default(), Anchor::Start, "x");
    let group = |inner, class| {
        Shape::new("group", class, Point::default(), Form::Group { parts: vec![inner] })
    };
    let styled =
        svg::styled(&[classes.fold(text, group)], Frame { width: 1, height: 1 }, "", sheet());
    styled.find("<text")?;
    let value = |name: &str| styled.rsplit_once(&format!(" {name}=\""))?.1.split('"').next();
    let number = |text: &str| text.trim_end_matches(['p', 'x', 'e', 'm']).parse::<f32>().unwrap();
    let size = number(value("font-size").unwrap_or_else(|| panic!("{chain} has no font size")));
    let spacing = |it: &str| number(it) * if it.ends_with("em") { size } else { 1.0 };
    Some(Style {
        is_mono: value("font-family").is_some_and(|it| it.contains("JetBrains")),
        size,
        weight: value("font-weight").map_or(400.0, number),
        letter_spacing: value("letter-spacing").map_or(0.0, spacing),
        advances: BTreeMap::new(),
    })
}

#[test]
fn texts_have_the_size_of_their_style_and_the_width_of_their_font() {
    let fonts = Fonts::new();
    let text = |class: &str, text: &str, around: &str| {
        fonts.texts(&[Shape::text("", class, Point::default(), Anchor::Start, text)], around).pop()
    };
    let width = |class, letters| text(class, letters, "stage").unwrap().bounds.right;
    // Every letter of JetBrains Mono is 0.6 em wide.
    assert!((719..=720).contains(&width("lab2 m", "iiiiiWWWWW")));
    assert!(width("lab2", "WWWWW") > 3 * width("lab2", "iiiii"));
    assert_eq!(text("lab2", "x", "stage").unwrap().size, 12.0);
    assert!(text("lab2 wait", "x", "stage no-waits").is_none());
}

#[test]
fn the_table_of_advances_has_the_widths_of_the_shipped_fonts() {
    const EM: f32 = 200.0;
    let advances = |name: &str| {
        let file = read(name);
        let font = FontRef::new(&file).unwrap();
        let at = |weight: f32, glyph| {
            let location = font.axes().location([("wght", weight), ("opsz", 14.0)]);
            font.glyph_metrics(Size::new(EM), &location).advance_width(glyph).unwrap().round()
                as u16
        };
        let letters = font.charmap().mappings();
        BTreeMap::from_iter(
            letters.map(|(code, glyph)| (code, [at(400.0, glyph), at(700.0, glyph)])),
        )
    };
    let mono = advances("jetbrains-mono")[&u32::from('0')][0];
    let mut inter = advances("inter-extended");
    inter.extend(advances("inter"));

    let mut runs = String::new();
    for run in Vec::from_iter(inter).chunk_by(|one, next| one.0 + 1 == next.0) {
        let widths = Vec::from_iter(run.iter().map(|(_, widths)| widths));
        runs += &format!("    ('\\u{{{:x}}}', &{widths:?}),\n", run[0].0);
    }
    let table = format!("//! The widths of the letters in `static/fonts/`. `UPDATE_GOLDEN=1 cargo test advances` writes this file.

/// The number of parts in an em, and the width of every letter of JetBrains Mono.
pub const EM: i64 = {EM};
pub const MONO: i64 = {mono};

/// Each run of letters in Inter, with their widths at the weights 400 and 700.
#[rustfmt::skip]
pub const INTER: &[(char, &[[u8; 2]])] = &[
{runs}];
");
    generated::check("crates/core/src/picture/parts/font/advances.rs", &table);
}

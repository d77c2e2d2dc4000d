//! Rasterizes a still with resvg.

use super::fonts::FONTS;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::fontdb::{Database, Stretch, Style, Weight};
use resvg::usvg::{
    Font, FontData, FontKey, FontResolver, FontdbResolver, Options, Resolvers, Tree,
};
use std::collections::BTreeSet;
use std::fmt::Display;
use std::sync::Mutex;

/// Encodes an SVG as a PNG with `scale` pixels for each pixel of the SVG. It fails if no font has one of its characters.
pub fn encode(svg: &str, scale: u8) -> Result<Vec<u8>, String> {
    let fonts = Fonts::new()?;
    let pixels = fonts.rasterize(svg, scale)?;
    fonts.check_complete()?;
    pixels.encode_png().map_err(failed)
}

pub(super) fn failed(error: impl Display) -> String {
    format!("could not render the image: {error}")
}

/// Our fonts followed by the system's, and the characters that none of them has.
pub(super) struct Fonts {
    resolver: FontdbResolver,
    missing: Mutex<BTreeSet<char>>,
}

impl Fonts {
    pub fn new() -> Result<Fonts, String> {
        let (mut fonts, mut system) = (Database::new(), Database::new());
        for (_, font) in FONTS {
            fonts.load_font_data(wuff::decompress_woff2(font).map_err(failed)?);
        }
        system.load_system_fonts();
        // resvg falls back to the first face that has a character, even if that face is italic or monospaced.
        let regular = (Style::Normal, Weight::NORMAL, Stretch::Normal);
        let mut faces: Vec<_> = system.faces().collect();
        faces.sort_by_key(|face| {
            let is_sans = face.post_script_name.contains("Sans") && !face.monospaced;
            ((face.style, face.weight, face.stretch) != regular, !is_sans, &face.post_script_name)
        });
        faces.into_iter().for_each(|face| _ = fonts.push_face_info(face.clone()));
        Ok(Fonts { resolver: FontdbResolver::new(|| fonts), missing: Mutex::default() })
    }

    pub fn rasterize(&self, svg: &str, scale: u8) -> Result<Pixmap, String> {
        let resolvers = Resolvers { font: self, ..Resolvers::default() };
        let tree = Tree::from_str(svg, &Options::default(), &resolvers).map_err(failed)?;

        let size = tree.size().to_int_size();
        let (width, height) = (size.width() * u32::from(scale), size.height() * u32::from(scale));
        let mut pixels =
            Pixmap::new(width, height).ok_or_else(|| failed("the image is too large"))?;
        resvg::render(
            &tree,
            Transform::from_scale(scale.into(), scale.into()),
            &mut pixels.as_mut(),
        );
        Ok(pixels)
    }

    /// Fails if some text is missing from what has been drawn.
    pub fn check_complete(&self) -> Result<(), String> {
        let missing: String = self.missing.lock().map(|it| it.iter().collect()).unwrap_or_default();
        if missing.is_empty() {
            return Ok(());
        }
        Err(format!(
            "no installed font has \"{missing}\", so some text would be missing: install a font that covers these characters, or render an SVG"
        ))
    }
}

impl FontResolver for Fonts {
    fn select_font(&self, font: &Font) -> Option<FontKey> {
        self.resolver.select_font(font)
    }

    fn select_fallback(&self, character: char, font: &Font, used: &[FontKey]) -> Option<FontKey> {
        let found = self.resolver.select_fallback(character, font, used);
        if let (None, Ok(mut missing)) = (found, self.missing.lock()) {
            missing.insert(character);
        }
        found
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        self.resolver.load(key)
    }
}

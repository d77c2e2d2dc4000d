//! Rasterizes a still with resvg.

use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::fontdb::Database;
use resvg::usvg::{FontdbResolver, Options, Resolvers, Tree};

/// The page's own fonts, so that a picture looks the same on every machine. A missing character comes from the first
/// font that has it.
const FONTS: [&[u8]; 4] = [
    include_bytes!("../../static/fonts/inter.woff2"),
    include_bytes!("../../static/fonts/jetbrains-mono.woff2"),
    include_bytes!("../../static/fonts/inter-extended.woff2"),
    include_bytes!("inter-symbols.woff2"),
];

/// Encodes an SVG as a PNG with `scale` pixels for each pixel of the SVG.
pub fn encode(svg: &str, scale: u8) -> Result<Vec<u8>, String> {
    let failed = |error: &dyn std::fmt::Display| format!("could not draw the PNG: {error}");
    let mut fonts = Database::new();
    for font in FONTS {
        fonts.load_font_data(wuff::decompress_woff2(font).map_err(|error| failed(&error))?);
    }
    // Our fonts cover only Latin. The system's fonts supply any other character.
    fonts.load_system_fonts();
    let fonts = FontdbResolver::new(|| fonts);
    let resolvers = Resolvers { font: &fonts, ..Resolvers::default() };
    let tree =
        Tree::from_str(svg, &Options::default(), &resolvers).map_err(|error| failed(&error))?;
    let size = tree.size().to_int_size();
    let (width, height) = (size.width() * u32::from(scale), size.height() * u32::from(scale));
    let mut pixels = Pixmap::new(width, height).ok_or_else(|| failed(&"it is too large"))?;
    resvg::render(&tree, Transform::from_scale(scale.into(), scale.into()), &mut pixels.as_mut());
    pixels.encode_png().map_err(|error| failed(&error))
}

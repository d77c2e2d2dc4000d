//! The page's own fonts, for which the pictures are laid out.

use base64::prelude::{BASE64_STANDARD, Engine};
use quorarium_core::assets::live::style_sheets;

/// The name and the contents of each file. In a PNG, a character that a font lacks comes from the first one that has it.
pub const FONTS: [(&str, &[u8]); 4] = [
    ("inter", include_bytes!("../../static/fonts/inter.woff2")),
    ("jetbrains-mono", include_bytes!("../../static/fonts/jetbrains-mono.woff2")),
    ("inter-extended", include_bytes!("../../static/fonts/inter-extended.woff2")),
    ("inter-symbols", include_bytes!("inter-symbols.woff2")),
];

/// The `@font-face` rules, with the fonts inside them.
pub fn style_sheet() -> String {
    FONTS.iter().fold(style_sheets!("fonts.css").to_string(), |sheet, (name, bytes)| {
        let data = format!("data:font/woff2;base64,{}", BASE64_STANDARD.encode(bytes));
        sheet.replace(&format!("./fonts/{name}.woff2"), &data)
    })
}

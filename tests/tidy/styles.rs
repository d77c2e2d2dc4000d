//! No page has to remember a picture's style sheet. Each is either part of every page, or comes with the only code that draws
//! its picture.

use super::source::sources;
use std::fs;

/// The pictures that a single chunk draws, with the file that declares that chunk.
const DRAWN_BY_ONE_CHUNK: [(&str, &str); 6] = [
    ("compare-pictures.css", "web/compare.rs"),
    ("experiment-pictures.css", "web/experiments.rs"),
    ("find-pictures.css", "web/find.rs"),
    ("fleet-pictures.css", "web/multi_raft.rs"),
    ("practice-pictures.css", "web/practice/page.rs"),
    ("subject-pictures.css", "web/browser/lazy.rs"),
];

#[test]
fn a_picture_has_its_styles_wherever_it_is_drawn() {
    let page = fs::read_to_string("index.html").unwrap();
    let files = fs::read_dir("static").unwrap().map(|file| file.unwrap().file_name());
    let sheets = files
        .filter_map(|name| name.into_string().ok())
        .filter(|name| name.ends_with("-pictures.css"));

    for sheet in sheets {
        let loads = |text: &str| text.contains(&format!("\"{sheet}\""));
        let mut loaders = Vec::new();
        for source in sources() {
            if source.path.starts_with("web") && loads(&source.text) {
                loaders.push(source.path.to_string());
            }
        }

        let owner =
            DRAWN_BY_ONE_CHUNK.iter().find(|(name, _)| *name == sheet).map(|(_, file)| *file);
        assert_eq!(loaders, owner.as_slice(), "{sheet} belongs in index.html");
        assert_eq!(
            page.contains(&format!("static/{sheet}")),
            owner.is_none(),
            "{sheet} in index.html"
        );
    }
}

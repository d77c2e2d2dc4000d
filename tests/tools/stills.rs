//! Stills look right outside a browser. resvg, which draws the PNGs, stands in for Inkscape and librsvg: like them, it
//! draws `var()` as black.

use quorarium_core::picture::markup::svg;
use quorarium_core::picture::stills::still;
use quorarium_core::picture::{Form, Frame, Point, Shape, px};
use quorarium_core::scenario::presets::PRESETS;
use quorarium_core::session::reporting::runner::end_of_scenario;
use resvg::tiny_skia::Pixmap;
use std::collections::BTreeMap;
use std::process::{Command, Output};

const FIGURE_8: &str = "content/scenarios/raft/figure-8.scenario";

// These colors are from `static/tokens.css`.
const WHITE: u32 = 0xFFFFFF;
const INK: u32 = 0x0E1320;
const DARK_STAGE: u32 = 0x0E121A;
const DARK_INK: u32 = 0xF0F3F8;
const QUIESCED_LEADER: u32 = 0x1F5FBF;
const QUIESCED_FOLLOWER: u32 = 0xE3EDFB;
const LEADERLESS: u32 = 0xFFE58A;
const TERM_4: u32 = 0xEE8FC0;

fn render(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_quorarium")).arg("render").args(arguments).output().unwrap()
}

fn png(arguments: &[&str]) -> Pixmap {
    let output = render(&[arguments, &["--format", "png"]].concat());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Pixmap::decode_png(&output.stdout).unwrap()
}

/// The number of pixels of each color in the first `rows` rows.
fn colors(picture: &Pixmap, rows: u32) -> BTreeMap<u32, u32> {
    let mut counts = BTreeMap::new();
    for pixel in picture.pixels().iter().take((rows * picture.width()) as usize) {
        let color = u32::from_be_bytes([0, pixel.red(), pixel.green(), pixel.blue()]);
        *counts.entry(color).or_default() += 1;
    }
    counts
}

fn background(picture: &Pixmap) -> u32 {
    colors(picture, picture.height()).into_iter().max_by_key(|(_, count)| *count).unwrap().0
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_svg_of_figure_8_has_its_colors_outside_a_browser() {
    for theme in ["light", "auto"] {
        let svg = render(&[FIGURE_8, "--at", "50", "--theme", theme]).stdout;
        let tree =
            resvg::usvg::Tree::from_data(&svg, &Default::default(), &Default::default()).unwrap();
        let size = tree.size().to_int_size();
        let mut picture = Pixmap::new(size.width(), size.height()).unwrap();
        resvg::render(&tree, Default::default(), &mut picture.as_mut());
        assert_eq!(background(&picture), WHITE, "{theme}");
        let leader = colors(&picture, picture.height()).get(&TERM_4).copied();
        assert!(leader > Some(1_000), "{theme}: the leader of term 4 has {leader:?} pixels");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_multi_raft_still_tells_leaders_from_followers() {
    let picture = png(&["content/scenarios/multi-raft/losing-a-store.scenario"]);
    let colors = colors(&picture, picture.height());
    for square in [QUIESCED_LEADER, QUIESCED_FOLLOWER, LEADERLESS] {
        assert!(colors.get(&square) > Some(&10_000), "{square:06X}: {:?}", colors.get(&square));
    }
}

#[test]
fn a_timer_shows_its_share_of_the_circle_in_pixels() {
    let quarter =
        Shape::new("timer", "", Point::default(), Form::Arc { radius: px(100), share: 250 });
    let svg = svg::styled(&[quarter], Frame { width: 200, height: 200 }, "", "");
    assert!(svg.contains("stroke-dasharray=\"157 1256.6\""), "{svg}");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn no_still_needs_css_that_only_browsers_have() {
    for preset in PRESETS {
        let mut session = end_of_scenario(preset.text, preset.name).ok().unwrap();
        for step in [session.last_step(), session.last_step() / 2] {
            session.seek(step);
            let svg = still::figure(&session);
            for css in ["var(--", "color-mix(", "calc(", ":is(", "pathLength", "paint-order"] {
                assert!(!svg.contains(css), "{} has {css} at step {step}", preset.name);
            }
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_png_has_its_headline_in_both_themes() {
    let multi_raft = "tests/data/fleet/scenarios/fl01-first-elections.scenario";
    for (file, theme, paper, ink) in [
        (FIGURE_8, "light", WHITE, INK),
        (FIGURE_8, "dark", DARK_STAGE, DARK_INK),
        (multi_raft, "auto", WHITE, INK),
    ] {
        let picture = png(&[file, "--theme", theme, "--width", "720"]);
        assert_eq!((picture.width(), background(&picture)), (720, paper), "{file}, {theme}");
        let headline = colors(&picture, 80).get(&ink).copied();
        assert!(headline > Some(300), "{file}, {theme}: the headline has {headline:?} pixels");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_png_is_not_written_if_no_font_has_a_character() {
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("title.scenario");
    // Unicode has not assigned U+0378, and XML forbids U+FFFE.
    for (title, fails) in [("Größe ≥ x←1 \u{FFFE}", false), ("x \u{378}", true)] {
        std::fs::write(&file, format!("title {title}\ncluster raft 3\n")).unwrap();
        let output = render(&[file.to_str().unwrap(), "--format", "png"]);
        let error = String::from_utf8_lossy(&output.stderr);
        assert_eq!([!output.status.success(), output.stdout.is_empty()], [fails; 2], "{error}");
        assert_eq!(error.contains("no installed font has"), fails, "{title}: {error}");
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn scale_multiplies_the_pixels_of_a_png_and_applies_to_nothing_else() {
    let (one, two) =
        (png(&[FIGURE_8, "--width", "320"]), png(&[FIGURE_8, "--width", "320", "--scale", "2"]));
    assert_eq!((two.width(), two.height()), (640, 2 * one.height()));
    assert_eq!(render(&[FIGURE_8, "--scale", "2"]).status.code(), Some(2));
    assert_eq!(render(&[FIGURE_8, "--format", "png", "--scale", "0"]).status.code(), Some(2));
}

#[test]
fn comparisons_and_experiments_are_rendered_only_as_a_whole() {
    for name in ["compare/one-command", "speed/slow-follower"] {
        let picture = png(&[name, "--theme", "dark", "--width", "720"]);
        assert_eq!((picture.width(), background(&picture)), (720, DARK_STAGE), "{name}");
        assert_eq!(render(&[name, "--at", "3"]).status.code(), Some(2), "{name}");
        assert_eq!(render(&[name, "--format", "mermaid"]).status.code(), Some(2), "{name}");
    }
}

//! Draws the first frame of each lab and each lesson as HTML, which the page shows until the program has arrived.
//!
//! A picture has the stage and the text, but no controls. Its markup repeats the part of the web
//! app's markup that decides where those are. The browser test `early_picture` compares the result
//! with the program's first frame.

mod frame;
mod stage;
mod story;

use super::Failure;
use super::first_screens::compiled_lesson;
use quorarium::web::lab::state::{LabState, SEED};
use quorarium_core::catalog::entries;
use quorarium_core::lesson::course::lessons;
use quorarium_core::lesson::player::{Pending, Player};
use quorarium_core::lesson::{Detail, Lesson};
use quorarium_core::link::ready::READY_LABS;
use quorarium_core::live::style_sheets;
use quorarium_core::protocols::ProtocolEntry;
use quorarium_core::render::diagram::Diagram;
use quorarium_core::render::layout::Beside;
use quorarium_core::render::svg;
use quorarium_core::session::Session;
use quorarium_core::session::open::open_scenario;
use serde_json::{Map, Value, json};
use stage::{Grid, View};
use std::path::Path;
use std::rc::Rc;

/// The ranges of window widths that have a file each. `early_fetch.js` has their media queries, and every list of grids has this
/// order.
const LAYOUTS: [&str; 4] = ["phone", "tablet", "laptop", "desktop"];

const LAB: [Grid; 4] = [
    Grid { widths: &[340, 430], heights: &[420, 460, 550, 630, 650, 720] },
    Grid { widths: &[690, 740, 820, 859, 860, 1099], heights: &[500, 790, 1000] },
    Grid { widths: &[1180, 1499], heights: &[330, 420, 440, 500, 540, 670, 790] },
    Grid { widths: &[1620, 2560], heights: &[480, 699, 700, 790, 1000] },
];

/// The console takes a part of a service's stage.
const SERVICE_LAB: [Grid; 4] = [
    Grid { widths: &[340, 430, 639], heights: &[360, 480] },
    Grid { widths: &[390, 639, 640, 882], heights: &[340, 600, 800] },
    Grid { widths: &[760, 883, 1069, 1322], heights: &[340, 440, 600, 800] },
    Grid { widths: &[1200, 1480, 2263], heights: &[440, 600, 800] },
];

const LESSON: [Grid; 4] = [
    Grid { widths: &[340, 375, 390, 403, 404, 430, 639], heights: &[276, 340, 472] },
    Grid { widths: &[440, 639, 640, 820, 999], heights: &[250, 336, 460, 600] },
    Grid { widths: &[700, 840, 920, 970, 1099], heights: &[380, 455, 540, 620, 705] },
    Grid { widths: &[1100, 1370, 1499, 1500, 1870, 2040], heights: &[530, 699, 700, 790, 900] },
];

/// The first frame of one address.
struct Picture {
    state: LabState,
    view: View,
    grids: &'static [Grid; 4],
    /// The page with an empty stage.
    html: String,
    /// The rules that the page's own style sheet lacks.
    style: &'static str,
    /// The lessons whose readers get a review question before the first part.
    recalls: Vec<String>,
}

/// A JSON object that maps each address without its `#/` to its picture in each layout. `page` is the folder of the web app,
/// which must already contain the compiled lessons.
pub fn list(page: &Path) -> Result<String, Failure> {
    let mut all = Map::new();
    for entry in entries() {
        let state = fresh_state(entry).map_err(Failure::invalid)?;
        all.insert(format!("lab/{}", entry.name), lab(entry.title, state).json());
    }
    for ready in &READY_LABS {
        let opened = open_scenario(ready.scenario).map_err(|it| Failure::invalid(it.message))?;
        let state = LabState::new(opened.session);
        all.insert(format!("lab/{}", ready.name), lab(ready.title, state).json());
    }
    for entry in lessons() {
        let lesson = compiled_lesson(entry.id, page).map_err(Failure::invalid)?;
        // Multi-Raft and the plain picture have layouts of their own, and keep the ordinary loading screen.
        if !lesson.has_fleet(0) && !lesson.is_plain(0) {
            let picture = first_part(Rc::new(lesson)).map_err(Failure::invalid)?;
            all.insert(format!("learn/{}", entry.id), picture.json());
        }
    }
    Ok(format!("{}\n", Value::Object(all)))
}

fn fresh_state(entry: &ProtocolEntry) -> Result<LabState, String> {
    let protocol = entry.protocol().ok_or_else(|| format!("{} has no code", entry.name))?;
    LabState::fresh(protocol, SEED, &[])
}

fn lab(title: &str, state: LabState) -> Picture {
    let has_console = state.run.shown.scene.service.is_some();
    let html = format!(
        "<div class=\"early app lab lab-page\">{}{}{}</div>",
        frame::lab_header(title),
        frame::stagebox(&state, has_console, None),
        frame::dock(true)
    );
    Picture {
        view: View { has_console, ..View::default() },
        grids: if has_console { &SERVICE_LAB } else { &LAB },
        style: style_sheets!("early-picture.css"),
        recalls: Vec::new(),
        state,
        html,
    }
}

fn first_part(lesson: Rc<Lesson>) -> Result<Picture, String> {
    let (player, session) = Player::enter(lesson.clone(), 0)
        .map_err(|wrong| format!("{}: {}", lesson.id, wrong.error.message))?;
    let (part, description) = (&lesson.parts[0], player.description(&session));
    let hides = |detail| part.hides.contains(&detail);
    let view = View {
        beside: if hides(Detail::Count) || description.emphasis.hides_count() {
            Beside::Logs
        } else {
            Beside::All
        },
        focus: player.focus(&session),
        quorums: if player.outlines_quorums() { session.quorums() } else { Vec::new() },
        has_console: false,
        description,
    };
    let mut class = session.protocol().to_string() + &player.classes();
    let is_asking = matches!(player.pending(), Pending::Question(_));
    class.extend(is_asking.then_some(" asking unanswered at-question"));
    let headline = player.headline(session.fingerprint());
    let [band, in_text] = figure(&player, &session);
    let mut state = LabState::new(session);
    state.asked_for = player.asked_for();
    state.view_options.shows_history = part.shows_history().then_some(true);
    let mut html = format!(
        "<div class=\"early app lab led {class}\">{}{}{}",
        frame::lesson_header(&lesson.title),
        story::story(&player, &in_text),
        frame::stagebox(&state, false, headline)
    );
    html += &band;
    if !hides(Detail::Clock) {
        html += &frame::dock(part.controls().is_some());
        html += &format!("<p class=\"dock-note\">{}</p>", frame::LOADING);
    }
    Ok(Picture {
        html: html + "</div>",
        grids: &LESSON,
        style: style_sheets!(
            "learn.css",
            "guide.css",
            "lesson-figure.css",
            "lesson-flow.css",
            "early-picture.css"
        ),
        recalls: lesson.recalls.clone(),
        state,
        view,
    })
}

/// The part's figure for the band below the stage, and for its text. The latency breakdown waits for the program.
fn figure(player: &Player, session: &Session) -> [String; 2] {
    let part = &player.lesson().parts[player.part()];
    let framed =
        |class, content: &str| format!("<div class=\"lesson-figure {class}\">{content}</div>");
    let Some(mut diagram) = part.diagram().and_then(Diagram::named) else {
        let band = part.shows_latency().then(|| framed("breakdown wide", ""));
        return [band.unwrap_or_default(), String::new()];
    };
    let sizes = diagram.chart(session, &session.scene()).draw();
    let [wide, narrow] = sizes.map(|(shapes, frame)| svg::document(&shapes, frame, ""));
    [
        framed("diagram wide", if player.shows_diagram() { &wide } else { "" }),
        framed("diagram narrow", &narrow),
    ]
}

impl Grid {
    /// The same sizes and a lower one, because the clients' history takes a part of the stage's height.
    fn above_history(&self) -> Grid {
        let lower = self.heights[0].checked_sub(160).filter(|height| *height >= 190);
        let heights: Vec<_> = lower.into_iter().chain(self.heights.iter().copied()).collect();
        Grid { widths: self.widths, heights: heights.leak() }
    }
}

impl Picture {
    /// For each layout, the `Picture` that `early_picture.js` reads.
    fn json(&self) -> Value {
        let file = |(layout, grid): (&str, &Grid)| {
            let grid = &if self.state.shows_history() { grid.above_history() } else { *grid };
            let picture = json!({
                "recalls": self.recalls,
                "style": self.style,
                "html": self.html,
                "widths": grid.widths,
                "heights": grid.heights,
                "stages": self.view.draw(&self.state, grid, layout == LAYOUTS[0]),
            });
            (layout.to_string(), picture)
        };
        Value::Object(LAYOUTS.into_iter().zip(self.grids).map(file).collect())
    }
}

//! What surrounds the stage of an early picture: the header, the headline and the dock. Elements of the class `space` only keep
//! the room that the program will fill.

use quorarium::render::{stage, timeline};
use quorarium::text::escaped;
use quorarium::web::icons;
use quorarium::web::lab::state::LabState;
use quorarium::web::lab::suggestions::{Suggestion, suggestions};
use quorarium::web::pace::{clock, in_words};

/// The page fills `.site` with the logo of its loading screen.
fn header(here: &str) -> String {
    format!(
        "<div class=\"top\"><div class=\"site\"></div><div class=\"prefs\"></div><div class=\"here\">{here}</div></div>"
    )
}

pub fn lab_header(title: &str) -> String {
    header(&format!(
        "<h1 class=\"crumb\"><b>{} lab</b></h1><span class=\"btn overflow space\"></span>",
        escaped(title)
    ))
}

pub fn lesson_header(title: &str) -> String {
    header(&format!("<p class=\"crumb\"><b>{}</b></p>", escaped(title)))
}

pub fn icon(data: &str) -> String {
    format!(
        "<svg class=\"{}\" width=\"18\" height=\"18\" viewBox=\"0 0 24 24\" aria-hidden=\"true\"><path d=\"{data}\"/></svg>",
        icons::class(data)
    )
}

/// A button whose click the page records. `content` is HTML.
pub fn button(class: &str, action: &str, content: &str) -> String {
    format!("<button class=\"{class}\" data-early=\"{}\">{content}</button>", escaped(action))
}

/// The headline, an empty stage and the caption.
pub fn stagebox(state: &LabState, has_console: bool) -> String {
    let (run, scene) = (&state.run, &state.run.shown.scene);
    let brief = match run.explanation_at(scene.step) {
        Some(told) => format!("<b>{}</b> {}", escaped(&told.says), escaped(&told.why)),
        None => escaped(&run.advice()),
    };
    let mut stage = format!(
        "<div class=\"stage\"><svg width=\"100%\" height=\"100%\" role=\"img\" aria-label=\"{}\"></svg></div>",
        escaped(&stage::title(scene, run.title()))
    );
    if has_console {
        stage = format!("<div class=\"workbench open\">{stage}<div class=\"console\"></div></div>");
    }
    let remark = run.caption().map(|it| format!("<p class=\"remark\">{}</p>", escaped(it)));
    format!(
        "<div class=\"stagebox\"><div class=\"claim\"><p class=\"{}\">{}</p><p class=\"brief\">{brief}</p></div>{stage}{}</div>",
        stage::headline_class(&scene.headline),
        escaped(&scene.headline),
        remark.unwrap_or_default()
    )
}

pub fn dock(state: &LabState, has_acts: bool, has_timeline: bool) -> String {
    let (run, playback) = (&state.run, &state.playback);
    let buttons = [
        ("ib", "seek 0", icons::FIRST, "Go to the start"),
        ("ib b", "back", icons::BACK, "Step back"),
        ("play", "play", icons::PLAY, "Play"),
        ("ib b", "step", icons::FORWARD, "Step forward"),
        ("ib", "end", icons::LAST, "Go to the last step"),
    ];
    let buttons = buttons.map(|(class, action, data, name)| {
        button(class, action, &format!("{}<span class=\"sr\">{name}</span>", icon(data)))
    });
    let steps = format!("<b>Step {}</b> of {}", run.step(), run.shown.last_step);
    format!(
        "<div class=\"dock\"><div class=\"transport\"><div class=\"buttons\">{}</div><b class=\"clock\">{}</b>\
         <span class=\"btn quiet speed space\"><span>{}</span></span>{}<span class=\"grow\"></span>{}\
         <ul class=\"inv space\"><li><span class=\"i\">{}{} invariants hold</span></li></ul></div>{}</div>",
        buttons.concat(),
        clock(playback.clock),
        in_words(playback.rate(run)),
        button("btn quiet steps", "panel steps", &steps),
        if has_acts { acts(state) } else { String::new() },
        icon(icons::TICK),
        run.shown.invariants.len(),
        if has_timeline { timeline_space(state) } else { String::new() },
    )
}

fn acts(state: &LabState) -> String {
    let act = |Suggestion { kind, label, action }| {
        let (class, data) = kind.look();
        let content = format!("{}<span>{}</span>", icon(data), escaped(&label));
        match action {
            Ok(action) => button(class, &action, &content),
            Err(_) => {
                format!("<button class=\"{class}\" aria-disabled=\"true\">{content}</button>")
            }
        }
    };
    let buttons: String = suggestions(state).into_iter().map(act).collect();
    format!("<div class=\"acts-now\">{buttons}</div>")
}

/// The timeline has one of three heights, and `early-picture.css` chooses between them.
fn timeline_space(state: &LabState) -> String {
    let (session, shown) = (state.run.session(), &state.run.shown);
    let wide = timeline::NARROW;
    let tracks = [("narrow", false, wide - 1), ("low", true, wide), ("tall", false, wide)];
    let tracks = tracks.map(|(class, is_low, width)| {
        let height = timeline::of(session, &shown.scene, &shown.branches, is_low, width).height;
        format!("<svg class=\"{class}\" height=\"{height}\"></svg>")
    });
    format!("<div class=\"timeline space\">{}<div class=\"below\"></div></div>", tracks.concat())
}

//! Opens the content of a block, and gives its addresses and its still.

use crate::block::{Block, Subject};
use crate::pages;
use crate::settings::{Settings, Still};
use miniz_oxide::deflate::compress_to_vec;
use quorarium_core::catalog;
use quorarium_core::catalog::find_protocol;
use quorarium_core::lesson::course;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::link::{
    Kind, LINK_MAX, Link, Source, View, figure, to_base64url, without_notes,
};
use quorarium_core::picture::layouts::space_time::Arrangement;
use quorarium_core::picture::stills::{mermaid, still};
use quorarium_core::scenario::presets;
use quorarium_core::scenario::word::unknown;
use quorarium_core::session::Session;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::session::reporting::runner;
use quorarium_core::site::figure_stills;
use quorarium_core::story::order::StoryStop;
use quorarium_engine::wording::plural;

/// The compression level of a scenario in a link, from 0 to 10.
const EFFORT: u8 = 10;

/// What a block shows.
pub struct Moment {
    /// The kind of content.
    pub kind: Kind,
    /// The attribute that names it, and its value.
    pub attribute: (&'static str, String),
    /// The step, or the time in microseconds. Lessons and plots have neither.
    pub step: Option<u64>,
    /// Its title.
    pub title: String,
    /// The URL fragment that opens it in the full page.
    pub address: String,
    /// The still that readers see without the embed.
    pub twin: Twin,
    /// The still that the element shows until its reader clicks, if the book asks for that.
    pub stand_in: Option<figure_stills::Still>,
    /// A problem that does not stop the build.
    pub warning: Option<String>,
}

/// A still of the step.
pub enum Twin {
    /// An SVG, and what it shows in words.
    Picture(String, String),
    /// A sequence diagram in Mermaid syntax.
    Diagram(String),
    /// Plain text.
    Text(String),
    /// No still, because a lesson has no single step to show.
    Nothing,
}

/// Opens the content of a block. Each problem is one line of the error, without a file position.
pub fn open(block: &Block) -> Result<Moment, String> {
    match &block.subject {
        Subject::Lesson(name) => {
            block.check_time(Kind::Lesson)?;
            block.view(Kind::Lesson)?;
            lesson(name)
        }
        Subject::Page(address) => pages::named(address, block),
        Subject::Named(protocol, name) => {
            let protocol = &protocol.to_ascii_lowercase();
            let titles: Vec<&str> = catalog::entries().map(|entry| entry.name).collect();
            find_protocol(protocol).ok_or_else(|| unknown("protocol", protocol, &titles))?;
            let Some(preset) = presets::named(protocol, name) else {
                let names: Vec<&str> = presets::of(protocol).map(|preset| preset.name).collect();
                return Err(unknown(&format!("{protocol} scenario"), name, &names));
            };
            let source = Source::Named(name.clone());
            scenario(preset.text, format!("{protocol}/{name}"), source, block)
        }
        Subject::Inline(text) => {
            if let Some(opened) = pages::inline(text, block) {
                return opened;
            }
            let bytes = compress_to_vec(without_notes(text).as_bytes(), EFFORT);
            let address = format!("?s=1{}", to_base64url(&bytes));
            scenario(text, address, Source::Packed(bytes), block)
        }
    }
}

fn scenario(text: &str, named: String, source: Source, block: &Block) -> Result<Moment, String> {
    block.check_time(Kind::Lab)?;
    figure::check_steps(text).map_err(|error| error.in_file("scenario"))?;
    let played = runner::play(text, None, None);
    let outcome = played.outcome("scenario");
    let mut session = played.session.filter(|_| outcome.code == 0).ok_or(outcome.complaint)?;

    let stop = block.stop.filter(|_| block.step.is_none());
    let is_at_stop = stop.map_or(Ok(false), |stop| go_to_stop(&mut session, stop))?;
    let last = session.last_step();
    let step = block.step.unwrap_or(if is_at_stop { session.position() } else { last });
    if step > last {
        return Err(format!("there is no step {step}: the run ends at step {last}"));
    }
    session.seek(step);
    let Settings { still, .. } = block.settings;
    let from = match block.from {
        Some(_) if still != Still::Mermaid => {
            return Err(
                "the option from applies only to a sequence diagram (still=mermaid)".to_string()
            );
        }
        Some(from) if from > step => {
            return Err(format!("from={from} is after the last step shown, step {step}"));
        }
        from => from.unwrap_or(1),
    };
    let link = Link {
        source: Some(source),
        branch: is_at_stop.then(|| Bookmark::of(&session).branch),
        step: Some(step),
        view: block.view(Kind::Lab)?.and_then(View::parse).filter(|it| *it != View::Stage),
        fingerprint: Some(session.fingerprint()),
        ..Link::default()
    };
    let query = link.print();
    check_length(&query)?;
    let protocol = session.protocol();
    // A compressed scenario does not say which protocol's lab should open it.
    let named = if named.starts_with('?') { format!("{protocol}{named}") } else { named };
    let twin = twin(&session, &block.settings, from, link.view);
    let warning = match &twin {
        Twin::Diagram(diagram) => mermaid::size_warning(&session, diagram, "from="),
        _ => None,
    };
    let title = still::heading(&session).to_string();
    let has_caption =
        block.settings.attribute("panels").is_none_or(|panels| panels.contains("caption"));
    let view = link.view.unwrap_or(View::Stage);
    let stand_in = match block.settings.waits_for_click {
        true => figure_stills::Still::of_lab(session, stop, view, has_caption),
        false => None,
    };
    Ok(Moment {
        kind: Kind::Lab,
        stand_in,
        attribute: ("scenario", named),
        step: Some(step),
        title,
        address: format!("#/lab/{protocol}?{query}"),
        twin,
        warning,
    })
}

/// Goes to a stop of the story. Returns false if the run has no stops, so that it ends where its `last` one would be.
fn go_to_stop(session: &mut Session, wanted: RestingStop) -> Result<bool, String> {
    let story = session.story(&Bookmark::of(session).branch);
    let place = match (wanted, story.last()) {
        (RestingStop::Last, None) => return Ok(false),
        (RestingStop::Last, Some(last)) => {
            let step = last.stop.answer.as_ref().map_or(last.stop.step, |answer| answer.step);
            Bookmark { step, ..last.place() }
        }
        (RestingStop::Numbered(number), _) => {
            story.get(number - 1).map(StoryStop::place).ok_or_else(|| {
                format!("there is no stop {number}: the story has {}", plural(story.len(), "stop"))
            })?
        }
    };

    session.perform(&place.statement()).map_err(|error| error.message)?;
    Ok(true)
}

/// Checks that a query fits in a URL.
pub fn check_length(query: &str) -> Result<(), String> {
    match query.len() {
        ..=LINK_MAX => Ok(()),
        length => Err(format!(
            "the scenario is too long for a URL: it takes {length} characters, and the limit is {LINK_MAX}"
        )),
    }
}

fn twin(session: &Session, settings: &Settings, from: u64, view: Option<View>) -> Twin {
    match settings.still {
        Still::Svg if view == Some(View::SpaceTime) => Twin::Picture(
            still::space_time(session, Arrangement::Rounds, settings.width(), &settings.style()),
            still::caption(session),
        ),
        Still::Svg => Twin::Picture(
            still::picture(session, settings.width(), &settings.style()),
            still::caption(session),
        ),
        Still::Mermaid => Twin::Diagram(mermaid::sequence(session, from)),
        Still::Text => Twin::Text(still::text(session)),
    }
}

fn lesson(name: &str) -> Result<Moment, String> {
    let (id, part) = name.split_once('/').unwrap_or((name, "1"));
    let Some(parts) = course::parts_of(id) else {
        let ids: Vec<&str> = course::lessons().map(|entry| entry.id).collect();
        return Err(unknown("lesson", id, &ids));
    };
    let entry = course::lessons().find(|entry| entry.id == id);
    let title = entry.map_or("Challenges", |entry| entry.title);
    if !part.parse::<usize>().is_ok_and(|part| (1..=parts).contains(&part)) {
        return Err(format!("\"{title}\" has no part {part}: its last part is {parts}"));
    }
    Ok(Moment {
        kind: Kind::Lesson,
        attribute: ("lesson", name.to_string()),
        step: None,
        title: title.to_string(),
        address: format!("#/learn/{name}"),
        twin: Twin::Nothing,
        stand_in: None,
        warning: None,
    })
}

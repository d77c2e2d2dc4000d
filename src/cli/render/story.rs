//! The part of `quorarium render` that knows stories: their stops as images, and their runs as animations.

use super::{Arguments, Format, is_cluster, session};
use crate::cli::input::{Input, Limits};
use crate::cli::output::{progress, save, say, warn_about_leftovers};
use crate::cli::{Failure, gif};
use quorarium_core::story::handout::animation::Animation;
use quorarium_core::story::handout::images::{Images, Look};
use quorarium_engine::wording::plural;
use std::fs;
use std::ops::Range;

/// The size of the largest GIF, by the estimate that is made before any frame is drawn.
const GIF_MEGABYTES_MAX: u64 = 50;

/// Google Slides is reported to reject a GIF with more frames.
const GIF_FRAMES_MAX: usize = 1_000;

/// A frame of a GIF takes about one byte for this many pixels, because little of it changes.
const PIXELS_PER_BYTE: u64 = 150;

#[derive(clap::Args)]
pub struct Options {
    /// Draw a stop of the story with only its caption: a number, N-answer for the answer to a question, a range such as 2-5, or all.
    #[arg(long, conflicts_with = "at", allow_negative_numbers = true)]
    stop: Option<String>,
    /// Play the story, or the stops of --stop, as an SVG that needs no script. A GIF is always animated.
    #[arg(long)]
    animate: bool,
    /// Give the image the shape of a slide, 16:9.
    #[arg(long)]
    slide: bool,
    /// Draw only the picture, without any text around it.
    #[arg(long)]
    no_caption: bool,
}

pub fn is_asked_for(arguments: &Arguments) -> bool {
    let story = &arguments.story;
    story.stop.is_some() || story.slide || story.no_caption || is_animated(arguments)
}

/// The width for which the picture is laid out. A slide is laid out for about a column's width, and then enlarged.
pub fn layout_width(arguments: &Arguments) -> u32 {
    match arguments.width {
        _ if !is_asked_for(arguments) => arguments.width(),
        Some(width) if !arguments.story.slide => width,
        _ => quorarium_core::picture::stills::still::COLUMN,
    }
}

fn is_animated(arguments: &Arguments) -> bool {
    arguments.story.animate || arguments.format() == Format::Gif
}

/// Why the options cannot be combined, if they cannot.
fn conflict(arguments: &Arguments, input: &Input) -> Option<&'static str> {
    Some(match arguments.format() {
        _ if !is_cluster(input) => "stops, slides and animations need a scenario of one cluster",
        Format::Mermaid | Format::Text => {
            "stops, slides and animations can be rendered only as svg, png or gif"
        }
        Format::Png if is_animated(arguments) => "a PNG cannot be animated: choose svg or gif",
        _ if is_animated(arguments) && arguments.at.is_some() => {
            "an animation goes from stop to stop: replace --at with a range, such as --stop 2-5"
        }
        _ if arguments.history || arguments.space_time.is_some() || arguments.from.is_some() => {
            "--history, --space-time and --from do not apply to stops, slides and animations: for a diagram, add `picture space-time` to the scenario"
        }
        _ => return None,
    })
}

pub fn render(arguments: &Arguments, input: &Input, limits: Limits) -> Result<(), Failure> {
    let invalid = |why: &str| Failure::invalid(format!("{}: {why}", input.name));
    if let Some(conflict) = conflict(arguments, input) {
        return Err(invalid(conflict));
    }

    let options = &arguments.story;
    let look = Look {
        has_caption: !options.no_caption,
        is_slide: options.slide,
        width: arguments.width,
        theme: arguments.theme.into(),
        ..Look::default()
    };

    let session = session(arguments, input, limits)?;
    if options.stop.is_none() && !is_animated(arguments) {
        return arguments.write(&arguments.encode(Images::of_step(session, look).svg(0))?);
    }

    // The story of the first branch has every stop, whichever branch the scenario ends on.
    let branch = session.history().branches()[0].name.clone();
    let Some(mut images) = Images::of_story(session, &branch, look) else {
        return Err(invalid("the run has no stops: add a `note` line for each"));
    };
    let wanted = options.stop.as_deref().unwrap_or("all");
    let stops = images.select(wanted).map_err(|why| invalid(&why))?;
    if is_animated(arguments) {
        if let Some(folder) = arguments.out.as_ref().and_then(|it| it.parent())
            && !folder.is_empty()
            && !folder.is_dir()
        {
            return Err(Failure::of_path(folder, "there is no such folder: create it first"));
        }
        if let Some(out) = arguments.out.as_ref().filter(|it| it.is_dir()) {
            return Err(Failure::of_path(out, "this is a folder: an animation is one file"));
        }
        arguments.write(&animation(arguments, &mut images, stops).map_err(|why| invalid(&why))?)
    } else if stops.len() == 1 && !wanted.eq_ignore_ascii_case("all") {
        arguments.write(&arguments.encode(images.svg(stops.start))?)
    } else {
        save_all(arguments, &mut images, stops)
    }
}

fn animation(
    arguments: &Arguments,
    images: &mut Images,
    stops: Range<usize>,
) -> Result<Vec<u8>, String> {
    let mut animation = Animation::new(images, stops.clone())?;
    let scale = arguments.scale.unwrap_or(1);
    let pixels =
        u64::from(animation.size().width * animation.size().height) * u64::from(scale).pow(2);
    let megabytes = animation.estimated_frames() * pixels / PIXELS_PER_BYTE / 1_000_000;
    if arguments.format() == Format::Gif && megabytes > GIF_MEGABYTES_MAX {
        return Err(format!(
            "the GIF would take about {megabytes} MB, and the limit is {GIF_MEGABYTES_MAX}: lower --width or --scale, or choose fewer stops, as in --stop 1-5"
        ));
    }

    let bar = progress(Some(stops.len() as u64), "stops");
    while animation.draw_next_stop() {
        bar.inc(1);
    }
    drop(bar);
    match arguments.format() {
        Format::Gif => {
            animation.thin_out(GIF_FRAMES_MAX);
            gif::encode(&animation, scale)
        }
        _ => Ok(animation.svg().into_bytes()),
    }
}

fn save_all(
    arguments: &Arguments,
    images: &mut Images,
    stops: Range<usize>,
) -> Result<(), Failure> {
    let Some(folder) = &arguments.out else {
        return Err(Failure::invalid(
            "several stops need a file each: add --out FOLDER, or --animate for one file",
        ));
    };
    fs::create_dir_all(folder).map_err(|error| Failure::of_path(folder, error))?;

    let extension = if arguments.format() == Format::Png { "png" } else { "svg" };
    let mut current = Vec::new();
    for index in progress(Some(stops.len() as u64), "images").wrap_iter(stops.clone()) {
        let path = folder.join(images.file_stem(index)).with_extension(extension);
        save(&path, arguments.encode(images.svg(index))?)?;

        // The same stop in the other format is no leftover, because a teacher may want both.
        current.extend(["svg", "png"].map(|format| path.with_extension(format)));
    }
    say(format!("wrote {} to {}", plural(stops.len(), "image"), folder.display()));
    warn_about_leftovers(folder, &current, |name| name.starts_with("stop-"));
    Ok(())
}

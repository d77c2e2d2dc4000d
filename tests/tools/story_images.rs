//! `quorarium render` draws a story's stops with their captions, and plays the story as one file.

use crate::support::generated;
use crate::support::program::{file, folder, quorarium};
use crate::support::scenarios::manual_figures;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::story::handout::animation::Animation;
use quorarium_core::story::handout::images::{Images, Look};
use std::fs;

const STORY: &str = "cluster raft 3
picture plain
note First <script>
timeout A
question Who wins?
about votes
settle
reveal A has won.
about votes
branch own at 0
detour
crash C
note What if?
";

fn render(arguments: &[&str]) -> String {
    let (code, out, errors) = quorarium(&[&["render"], arguments].concat());
    assert_eq!((code, &*errors), (Some(0), ""));
    out
}

#[test]
fn a_stop_has_its_own_caption_or_none() {
    let path = file("stop-captions.scenario", STORY);
    for (stop, caption) in [
        ("1", "First &lt;script&gt;"),
        ("2", "What if?"),
        ("3", "Who wins?"),
        ("3-answer", "A has won."),
    ] {
        let text = format!(">{caption}</text>");
        let slide = render(&[&path, "--stop", stop, "--slide"]);
        assert!(slide.contains(&text) && slide.contains("width=\"1280\" height=\"720\""), "{stop}");
        assert_eq!(
            slide.contains("visibility=\"hidden\""),
            stop == "3",
            "only a question hides its tally"
        );
        assert!(!render(&[&path, "--stop", stop, "--no-caption"]).contains(&text));
    }
    assert!(render(&[&path, "--full-picture"]).contains("Step 1 of 1"));
}

#[test]
fn all_stops_become_files_that_sort_in_their_order() {
    let out = folder("all-stops");
    render(&[&file("all-stops.scenario", STORY), "--stop", "all", "--out", out.to_str().unwrap()]);
    let mut names = Vec::from_iter(fs::read_dir(out).unwrap().map(|it| it.unwrap().file_name()));
    names.sort();
    assert_eq!(
        names,
        ["stop-01.svg", "stop-02.svg", "stop-03a-question.svg", "stop-03b-answer.svg"]
    );
}

#[test]
fn a_refused_export_gives_advice_and_leaves_no_file() {
    let out = folder("refused-export");
    let long = format!(
        "cluster raft 1\npicture plain\n{}",
        format!("note {}\n", "word ".repeat(100)).repeat(20)
    );
    for (text, options, advice) in [
        (STORY, "--stop 4", "from 1 to 3"),
        (STORY, "--stop 3-2", "from 1 to 3"),
        (STORY, "--stop 1-answer", "from 1 to 3"),
        (STORY, "--animate --format png", "svg or gif"),
        (STORY, "--format gif --slide --width 4000 --scale 4", "lower --width"),
        ("cluster raft 3", "--animate", "add a `note`"),
        ("cluster raft 3\ntimeout A\ndetour", "--stop 1", "branch NAME"),
        (&long, "--animate", "the limit is 300"),
    ] {
        let (path, target) = (file("refused-export.scenario", text), out.join("picture"));
        let mut arguments = vec!["render", &path, "--out", target.to_str().unwrap()];
        arguments.extend(options.split(' '));
        let (code, _, errors) = quorarium(&arguments);
        assert!(code == Some(2) && errors.contains(advice), "{options}: {errors}");
        assert_eq!(fs::read_dir(&out).unwrap().count(), 0);
    }
}

#[test]
fn a_story_with_one_stop_plays_its_run() {
    let frames = |text: &str| {
        let session = open_scenario(text).unwrap().session;
        let mut images = Images::of_story(session, "main", Look::default()).unwrap();
        let mut animation = Animation::new(&mut images, 0..1).unwrap();
        while animation.draw_next_stop() {}
        animation.frames().len()
    };

    let text = "cluster raft 3\npicture plain\ntimeout A\nsettle\nnote A leads.\n";
    assert!(frames(text) > 20);
    assert_eq!(frames(&format!("{text}crash A\nnote A is down.\n")), 1);
}

#[test]
fn the_zone_example_moves_and_is_a_small_file() {
    let session = open_scenario(&manual_figures()[0]).unwrap().session;
    let mut images = Images::of_story(session, "main", Look::default()).unwrap();
    let mut animation = Animation::new(&mut images, 0..3).unwrap();
    while animation.draw_next_stop() {}
    assert!(animation.frames().len() > 50);
    assert!(animation.svg().len() <= 300_000, "{}", animation.svg().len());
}

#[test]
#[cfg(feature = "png")]
fn the_holds_of_a_gif_are_the_stills_of_their_stops() {
    let path = file("gif.scenario", STORY);
    let target = folder("gif").join("picture");
    let bytes = |format, stops| {
        render(&[
            &path,
            "--width",
            "320",
            "--format",
            format,
            "--stop",
            stops,
            "--out",
            target.to_str().unwrap(),
        ]);
        fs::read(&target).unwrap()
    };

    let mut options = gif::DecodeOptions::new();
    options.set_color_output(gif::ColorOutput::RGBA);
    let decoder = options.read_info(std::io::Cursor::new(bytes("gif", "1-2"))).unwrap();
    let mut screen = vec![[0; 4]; 320 * usize::from(decoder.height())];
    let mut stops = ["1", "2"].into_iter();
    for frame in decoder.into_iter().map(Result::unwrap) {
        let [left, top, width] = [frame.left, frame.top, frame.width].map(usize::from);
        for (at, pixel) in
            frame.buffer.as_chunks::<4>().0.iter().enumerate().filter(|it| it.1[3] > 0)
        {
            screen[(top + at / width) * 320 + left + at % width] = *pixel;
        }
        if frame.delay > 100 {
            let still =
                resvg::tiny_skia::Pixmap::decode_png(&bytes("png", stops.next().unwrap())).unwrap();
            assert!(
                still
                    .data()
                    .iter()
                    .zip(screen.as_flattened())
                    .all(|(one, other)| one.abs_diff(*other) < 32)
            );
        }
    }
    assert_eq!(stops.next(), None);
}

#[test]
fn the_manual_shows_the_animation_of_its_story() {
    generated::check(
        "docs/partition.svg",
        &render(&["docs/partition.scenario", "--animate", "--theme", "auto"]),
    );
}

#[test]
#[cfg(feature = "png")]
fn the_extension_chooses_the_format_unless_one_is_stated() {
    let (path, out) = (file("story.scenario", STORY), folder("out"));
    for (name, options, start, warning) in [
        ("story.gif", "--stop 1-2 --animate", &b"GIF89a"[..], ""),
        ("third.PNG", "--stop 3 --slide --scale 2", b"\x89PNG", ""),
        ("steps.mmd", "", b"sequenceDiagram", ""),
        ("picture", "", b"<svg", ""),
        ("stated.png", "--format svg", b"<svg", "ends in .png, but --format has chosen"),
    ] {
        let target = out.join(name);
        let mut arguments =
            vec!["render", &path, "--width", "320", "--out", target.to_str().unwrap()];
        arguments.extend(options.split_whitespace());

        let (code, _, errors) = quorarium(&arguments);
        assert_eq!((code, errors.is_empty()), (Some(0), warning.is_empty()), "{name}: {errors}");
        assert!(errors.contains(warning), "{errors}");
        assert!(fs::read(&target).unwrap().starts_with(start), "{name}");
    }
}

#[test]
fn the_images_of_a_longer_story_get_a_warning_and_stay() {
    let (path, out) = (file("story.scenario", STORY), folder("out"));
    let export =
        |stops| quorarium(&["render", &path, "--stop", stops, "--out", out.to_str().unwrap()]).2;

    assert_eq!([export("all"), export("all")], ["", ""]);
    assert!(
        export("1-2").contains("2 files from an earlier export, such as stop-03a-question.svg")
    );
    assert_eq!(fs::read_dir(&out).unwrap().count(), 4);
}

#[test]
fn an_animation_with_fewer_frames_keeps_its_length_and_its_holds() {
    let session = open_scenario(STORY).unwrap().session;
    let mut images = Images::of_story(session, "main", Look::default()).unwrap();
    let mut animation = Animation::new(&mut images, 0..4).unwrap();
    while animation.draw_next_stop() {}

    let all = Vec::from_iter(animation.frames());
    animation.thin_out(all.len() / 3);
    let fewer = Vec::from_iter(animation.frames());

    let length = |frames: &[(String, u64)]| frames.iter().map(|(_, ms)| ms).sum::<u64>();
    assert!(fewer.len() <= all.len() / 3 && length(&fewer) == length(&all));
    assert!(all.iter().filter(|(_, ms)| *ms >= 1_000).all(|hold| fewer.contains(hold)));
}

//! The part `pipe` draws each uncommitted write once, and a slider's numbers are those of its run wherever they appear.

use super::fonts::Fonts;
use super::plain::{draw, words};
use super::subjects::{alternative, count, problems, with_classes};
use crate::content::lessons::COURSE;
use crate::content::lessons::reader::Reader;
use crate::support::generated;
use crate::support::scenarios::{open, open_inline};
use quorarium_core::lesson::passage::Kind;
use quorarium_core::lesson::prose::plain;
use quorarium_core::lesson::{Block, compile};
use quorarium_core::picture::Frame;
use quorarium_core::picture::markup::stylesheet::Theme;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::stills::still;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::story::handout::images::{Images, Look};
use quorarium_core::tools::experiment::strip::Strip;
use quorarium_engine::protocol::value::grouped;
use std::collections::BTreeSet;
use std::rc::Rc;

const LAPTOP: u32 = 846;
const PHONE: u32 = 366;

const CLUSTER: &str = "cluster raft 3; picture plain with pipe; set no-op off; set latency 0.5ms; set disk 1ms; set batch 20; \
    timers manual; timeout A; settle";

fn manual() -> String {
    let page = include_str!("../../../docs/pictures.md");
    let section = page.split("## Batches and throughput").nth(1).unwrap();
    let block = section.split("\n\n").find(|block| block.starts_with("    cluster"));
    block.unwrap().replace("    ", "")
}

/// The number of squares in each block of this class.
fn blocks(session: &Session, width: u32, class: &str) -> Vec<usize> {
    let (shapes, _) = draw(session, width);
    let blocks = with_classes(&shapes, &format!("writes {class}")).into_iter();
    blocks.map(|block| with_classes(std::slice::from_ref(block), "square").len()).collect()
}

#[test]
fn the_manual_shows_the_part() {
    let look = Look { width: Some(still::COLUMN), theme: Theme::Auto, ..Look::default() };
    let mut images = Images::of_story(open(&manual()), "main", look).unwrap();
    generated::check("docs/figure-pipe.svg", &images.svg(0));
}

#[test]
fn one_batch_travels_while_three_wait_unless_the_leader_pipelines() {
    let waiting = open(&manual());
    let pipelined = open_inline(&format!("{CLUSTER}; set pipeline on; set clients 80; run 4.25ms"));
    for width in [LAPTOP, PHONE] {
        assert_eq!(blocks(&waiting, width, "queued"), [20; 3]);
        assert_eq!(blocks(&waiting, width, "sent"), [20]);
        assert_eq!(blocks(&pipelined, width, "queued"), [0; 0]);
        assert_eq!(blocks(&pipelined, width, "sent"), [20; 4]);
    }

    let said = alternative(&waiting);
    let facts = ["10,000 writes per second", "8 ms for each write", "60 waiting", "20 in flight"];
    assert!(facts.iter().all(|fact| said.contains(fact)), "{said}");
}

#[test]
fn every_uncommitted_write_has_one_square_at_every_step() {
    for setting in ["set pipeline off", "set pipeline on", "set disk B 3ms", "crash B"] {
        let mut session = open_inline(&format!("{CLUSTER}; {setting}; set clients 50"));
        for _ in 0..150 {
            assert!(session.step());
            let leader = session.world().leader().unwrap();
            let log = session.world().node_view(leader).unwrap().log;
            let last = log.last().map_or(0, |cell| cell.index);
            let uncommitted = last - session.world().last_committed(leader).unwrap_or(0);

            let squares: usize = blocks(&session, LAPTOP, "t1").iter().sum();
            assert_eq!(squares as u64, uncommitted, "{setting}, step {}", session.position());
        }
    }
}

#[test]
fn a_square_stands_for_ten_writes_in_a_long_queue() {
    let session = open_inline(&format!("{CLUSTER}; set clients 400; run 5.25ms"));
    assert_eq!(words(&session, LAPTOP, "unit"), ["10 writes"]);
    assert_eq!(words(&session, LAPTOP, "queue"), ["380 waiting"]);
    assert_eq!(count(&session, "square"), 400 / 10 + 1);
}

#[test]
fn an_open_loop_shows_its_rate_and_a_question_hides_its_latency() {
    let text =
        format!("{CLUSTER}; set rate 8000/s; run 20ms; question How long does a write take?");
    let meters = words(&open_inline(&text), LAPTOP, "meters");
    assert_eq!(meters, ["8,000", "arrive per second", "?", "for each write"]);
}

#[test]
fn a_stalled_cluster_has_no_throughput() {
    let session = open(&format!("{}\ncrash B\ncrash C\nrun 100ms", manual()));
    assert_eq!(words(&session, LAPTOP, "meters")[0], "0");
}

#[test]
fn a_protocol_without_batches_cannot_have_the_part() {
    for protocol in ["paxos", "multi-paxos", "zab"] {
        let text = format!("cluster {protocol} 3\n\npicture plain with pipe");
        let error = open_scenario(&text).err().unwrap();
        assert_eq!(error.line, 3);
        assert!(error.message.starts_with("cannot draw pipe, because that part needs Raft"));
    }
}

#[test]
fn a_slider_with_two_resting_values_is_an_error_that_names_the_second() {
    let lesson = "+++\nformat = 1\nid = \"own\"\ntitle = \"Own\"\nminutes = 1\n+++\n## One\n```scenario\ncluster raft 3\n```\n\
        ```slider\nlabel = \"Size\"\nreading = \"Done.\"\nvalues = [\n[\"1\"],\n[\"2\"],\n]\n```\n";
    let errors = compile::read(lesson).err().unwrap();
    assert!(errors[0].message.starts_with("a slider rests at only one value"), "{errors:?}");
    assert_eq!(errors[0].line, 16);
}

/// Checks the picture, the headline and the reading against the meter, and returns the latency.
fn agreed_latency(Reader { reading, run, .. }: &Reader<Session>) -> String {
    let (player, meter) = (&reading.player, run.world().meter());
    let (latency, throughput) =
        (meter.latency().unwrap().in_millis(), grouped(meter.throughput().unwrap()));
    let has_latency = |text: &str| text.replace('\u{a0}', " ").contains(&format!(" {latency}"));

    let headline = player.headline(run.fingerprint()).unwrap();
    let text = plain(player.slid().unwrap().1);
    assert!(has_latency(headline) && has_latency(&text), "{latency}: {headline} {text}");

    if player.shows_latency() {
        let strip = Strip::of_last_write(run).unwrap();
        assert!(strip.words().ends_with(&format!("= {latency}")), "{}", strip.words());
        assert!(meter.latency().unwrap() <= player.longest_write());
    } else {
        let picture = player.picture_spec(run).assemble(run, run.scene());
        let frame = picture.frame_for(Frame { width: LAPTOP, height: 450 });
        let texts = Fonts::new().texts(&picture.shapes(frame, Beside::All, None), "stage");
        let meters = texts.iter().filter(|text| text.owner == "meters").step_by(2);
        assert_eq!(Vec::from_iter(meters.map(|text| &text.text)), [&throughput, &latency]);
        assert!(headline.starts_with(&format!("{throughput} writes")), "{headline}");
    }
    latency
}

#[test]
fn at_every_position_of_a_slider_the_picture_the_headline_and_the_text_agree_with_the_run() {
    let mut sliders = 0;
    for (_, source) in COURSE.lessons.iter().filter(|(path, _)| path.contains("7-speed")) {
        let lesson = Rc::new(source.lesson.clone());
        let is_slider = |block: &Block| matches!(block, Block::Slider(_));
        let has_slider = |part: &usize| lesson.parts[*part].blocks.iter().any(is_slider);
        for part in (0..lesson.own_parts()).filter(has_slider) {
            let mut reader = Reader::<Session>::open(&lesson, part);
            reader.go_until(|kind| kind == Kind::Slider);
            let (start, slider) = (reader.run.fingerprint(), reader.reading.player.slider());
            let (rest, values) = (slider.unwrap().1.rest(), slider.unwrap().1.values.len());

            let mut latencies = BTreeSet::new();
            for index in (0..values).chain((0..values).rev()) {
                reader.reading.player.slide(Some(index), &mut reader.run).unwrap();
                latencies.insert(agreed_latency(&reader));
                assert_eq!(reader.run.fingerprint() == start, Some(index) == rest);
            }
            assert!(latencies.len() >= 3, "{}/{}: {latencies:?}", lesson.id, part + 1);
            sliders += 1;
        }
    }
    assert_eq!(sliders, 3);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_frame_covers_a_text_even_with_long_names() {
    let names = "name A=raft-eu-west-1a B=raft-eu-west-1b C=\"Payment service 01\"";
    let named = CLUSTER.replace("set no-op", &format!("{names}; set no-op"));
    let stories = [
        (format!("{CLUSTER}; set clients 80; run 12ms"), false),
        (format!("{CLUSTER}; set pipeline on; set clients 2000; run 7ms"), false),
        (format!("{CLUSTER}; set rate 12000/s; run 10ms; isolate B; crash C; run 10ms"), false),
        (format!("{named}; set clients 80; run 6ms; cut A-B; run 6ms"), true),
        (format!("{}; set clients 80; run 6ms", named.replace("raft 3", "raft 7")), true),
    ];

    // The leader has a place of its own, so an election does move a node.
    let wrong = stories.map(|(text, allows_cuts)| {
        let mut found = problems(open_inline(&text), allows_cuts);
        found.retain(|problem| !problem.ends_with("moves"));
        found
    });
    assert!(wrong.iter().all(Vec::is_empty), "{wrong:#?}");
}

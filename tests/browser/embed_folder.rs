//! An author's site that has only the folder for embeds, and figures that are written as text.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::first_and;
use crate::harness::Browser;
use crate::page::Page;
use crate::site;

pub static SITE: LazyLock<PathBuf> = LazyLock::new(|| {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("authors-site");
    fs::create_dir_all(&root).unwrap();
    site::quorarium(&root, &["embed-folder", "q", "--page", site::built_page().to_str().unwrap()]);
    root
});

const STORY: &str = "cluster raft 3
note Is 1 < 2 & \"so\"?
timeout A
settle
question Who leads?
reveal A does.
";

/// Publishes a page with this body, and opens it.
fn on_page(name: &str, body: &str, test: impl AsyncFnOnce(&Page) -> WebDriverResult<()>) {
    let Some(browser) = Browser::open() else { return };
    let head = "<!doctype html><meta charset=utf-8><link rel=icon href=data:,><script src='q/embed.js?blocks'></script>";
    fs::write(SITE.join(name), format!("{head}<body>{body}")).unwrap();

    browser.run(async |page| {
        page.goto(site::served(SITE.clone(), "/docs/") + name).await?;
        test(page).await?;
        page.enter_default_frame().await?;
        page.assert_no_console_errors().await
    });
}

fn block(text: &str) -> String {
    format!("<pre><code class=language-quorarium>{}</code></pre>", text.replace('<', "&lt;"))
}

/// Scrolls to a figure, and enters its frame once that is visible.
async fn enter(page: &Page, index: usize) -> WebDriverResult<()> {
    page.enter_default_frame().await?;
    let stage = format!("document.querySelectorAll('quorarium-stage')[{index}]");
    let frame = format!("{stage}.shadowRoot.querySelector('.live iframe')");
    page.until("the figure", &format!("{stage} && ({stage}.scrollIntoView(), {frame})")).await?;
    page.evaluate(&format!("return {frame}")).await?.element()?.enter_frame().await
}

#[test]
fn the_folder_has_at_most_100_files_and_12_megabytes() {
    let Some(_browser) = Browser::open() else { return };
    let folder = SITE.join("q");
    let list = fs::read_to_string(folder.join("quorarium-files.txt")).unwrap();
    let bytes: u64 =
        list.lines().skip(1).map(|it| fs::metadata(folder.join(it)).unwrap().len()).sum();
    assert!(list.lines().count() <= 100 && bytes <= 12_000_000, "{bytes} bytes in {list}");
}

#[test]
fn a_block_of_each_protocol_shows_its_controls_and_is_explained() {
    let lectures = first_and(1, quorarium_core::scenario::presets::LECTURES);
    let body: String = lectures.iter().map(|it| block(it.text)).collect();
    on_page("lectures.html", &body, async |page| {
        for (index, lecture) in lectures.iter().enumerate() {
            enter(page, index).await?;
            page.sees(".headline", &lecture.about()).await?;
            page.act("read stop 4").await?;
            page.show_lab_controls().await?;
            page.press_button("Why?").await?;
            page.until("the answer", "document.querySelector('.panel')?.textContent").await?;
        }
        Ok(())
    });
}

#[test]
fn an_error_takes_the_place_of_its_figure_and_leaves_the_others_alone() {
    let body = [
        block("cluster raft 3\ncrsh A"),
        block("cluster raft 3\n\ncrash Z"),
        format!(
            "<quorarium-stage><script type=text/plain>\n{STORY}</script>Fallback</quorarium-stage>"
        ),
        block("raft/figure-8"),
        block("learn/quorums/1"),
    ];
    let expected = [
        (".apology code", "crsh A"),
        (".apology [role=alert]", "Line 3"),
        (".headline", "Is 1 < 2 & \"so\"?"),
        (".story-title", "Figure 8"),
        (".crumb", "Quorums"),
    ];
    on_page("errors.html", &body.concat(), async |page| {
        for (index, (selector, text)) in expected.into_iter().enumerate() {
            enter(page, index).await?;
            page.sees(selector, text).await?;
        }
        Ok(())
    });
}

#[test]
fn code_in_a_block_waits_for_the_readers_consent() {
    let code =
        fs::read_to_string(site::root().join("content/exercises/primary-backup.js")).unwrap();
    let text = format!("cluster custom 3\nrequest x=1 to A\nrun 50ms\ncode\n{code}");
    on_page("code.html", &block(&text), async |page| {
        enter(page, 0).await?;
        page.reach_control("button", "Run this code").await?;
        assert_eq!(page.step().await?, 0);

        page.press_button("Run this code").await?;
        page.until("the run", "document.querySelector('main').dataset.step > 0").await
    });
}

#[test]
fn a_remote_goes_through_the_stops_in_a_deck_without_a_click() {
    let library = site::root().join("tests/browser/node_modules/reveal.js/dist");
    let library = site::served(library, "/");
    let body = format!(
        "<link rel=stylesheet href={library}reveal.css><div class=reveal><div class=slides><section>Before</section>
        <section><quorarium-stage layout=slide height=660><script type=text/plain>{STORY}</script></quorarium-stage></section>
        <section>After</section></div></div><script src={library}reveal.js></script><script>Reveal.initialize()</script>"
    );
    let shown = "(it => it.querySelector('quorarium-stage')?.shadowRoot.querySelector('iframe').contentDocument
        .querySelector('.headline') ?? it)(Reveal.getCurrentSlide()).textContent";

    on_page("deck.html", &body, async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.until("the fragments", "document.querySelectorAll('.fragment').length === 2").await?;
        let forward = ["Is 1", "Who leads?", "A does.", "After"].map(|it| (Key::PageDown, it));
        let back = ["A does.", "Who leads?", "Is 1", "Before"].map(|it| (Key::PageUp, it));
        for (key, words) in forward.into_iter().chain(back) {
            page.keys(key + "").await?;
            page.until(words, &format!("{shown}.startsWith('{words}')")).await?;
        }
        Ok(())
    });
}

#[test]
fn a_remote_plays_a_story_that_has_only_one_stop() {
    let library = site::served(site::root().join("tests/browser/node_modules/reveal.js/dist"), "/");
    let figure = block("cluster raft 3\ntimeout A\nsettle\nnote A has won.");
    let body = format!(
        "<link rel=stylesheet href={library}reveal.css><div class=reveal><div class=slides><section>{figure}</section>
        <section>After</section></div></div><script src={library}reveal.js></script><script>Reveal.initialize()</script>"
    );
    let step = "document.querySelector('quorarium-stage').step";

    on_page("one-stop.html", &body, async |page| {
        page.until("the start", &format!("document.querySelector('.fragment') && {step} === 0"))
            .await?;
        page.keys(Key::PageDown + "").await?;
        page.until("the stop", &format!("{step} === 9 && Reveal.getIndices().h === 0")).await?;
        page.keys(Key::PageUp + "").await?;
        page.until("the start again", &format!("{step} === 0")).await
    });
}

#[test]
fn a_cue_does_not_wait_for_the_replay_of_the_previous_one() {
    let body =
        format!("<quorarium-stage><script type=text/plain>{STORY}</script></quorarium-stage>");
    let calls = "const stage = document.querySelector('quorarium-stage');
        Promise.all([stage.cue(1), stage.cue(2)]).then(all => window.steps = all.map(it => it.step))";

    on_page("cues.html", &body, async |page| {
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        page.evaluate(calls).await?;
        page.until("both replies", "window.steps").await?;

        // The question and its answer are at the same step.
        let [question, answer]: [u64; 2] = page.evaluate("return steps").await?.convert()?;
        assert!(question < answer, "the first replay ran to its end, at step {question}");
        Ok(())
    });
}

#[test]
fn a_plain_figure_takes_its_options_from_its_block_and_allows_free_play() {
    let text = "cluster raft 9\nname A=etcd-0\ngroup Dublin A\ntimeout A\nsettle\nnote It leads.";
    let fenced = block(&format!("#| label: Zones\n{text}"));
    let body = format!("{fenced}<quorarium-stage><pre>{text}</pre></quorarium-stage>");
    on_page("plain.html", &body, async |page| {
        page.viewport(720, 1_100).await?;
        page.until("the label", "document.querySelector('quorarium-stage')?.label === 'Zones'")
            .await?;
        for index in 0..2 {
            enter(page, index).await?;
            page.sees(".stage .role-label", "etcd-0").await?;
            let is_unscaled = "(it => it.viewBox.baseVal.height <= it.clientHeight)(document.querySelector('.stage svg'))";
            page.until("a stage as tall as its picture", is_unscaled).await?;
        }

        page.show_lab_controls().await?;
        page.press_labeled(".acts-now button", "Crash").await?;
        page.sees(".stage .groups", "down").await?;
        page.sees(".acts-now", "restart etcd-0").await
    });
}

#[test]
fn a_link_to_a_section_lands_on_it_while_the_figures_around_it_load() {
    let section =
        |number| format!("<h2 id=s{number}>Title</h2>{}", block("cluster raft 9\npicture plain"));
    on_page("sections.html", &String::from_iter((0..6).map(section)), async |page| {
        // Safari does not anchor the scroll position by itself.
        page.evaluate("document.body.style.overflowAnchor = 'none'; location.hash = 's3'").await?;
        page.until("the figure above to grow", "s3.previousSibling.clientHeight > 700").await?;
        assert!(page.is_true("Math.abs(s3.getBoundingClientRect().top) < 3").await?);
        Ok(())
    });
}

#[test]
fn a_figure_of_a_service_sends_its_request_again_and_partitions_a_group() {
    let text = "cluster etcd 3\ngroup Dublin C\ntimeout A\nsettle\nnote It leads.\nrequest put k v\nsettle\nnote Done.";
    on_page("service.html", &block(text), async |page| {
        page.viewport(720, 1_100).await?;
        enter(page, 0).await?;
        page.sees(".stage .groups", "Dublin").await?;
        page.show_lab_controls().await?;
        page.press_labeled(".acts-now button", "Send").await?;
        page.sees(".stage .client", "put k v").await?;

        page.press_labeled(".acts-now button", "Partition").await?;
        page.press_labeled(".offers button", "Dublin").await?;
        page.sees(".stage .groups", "No quorum").await
    });
}

#[test]
fn the_figures_of_the_manual_make_their_point_on_a_phone_and_on_paper() {
    let manual = include_str!("../../docs/embedding.md");
    let figures = Vec::from_iter(
        manual.split("```quorarium\n").skip(1).flat_map(|rest| rest.split("```").next()),
    );
    assert_eq!(figures.len(), 3);

    // The figures are too far down to load before the test scrolls to them.
    let blocks = String::from_iter(figures.iter().map(|text| block(text)));
    on_page("manual.html", &format!("<p style='height: 2000px'></p>{blocks}"), async |page| {
        let fits = "document.documentElement.scrollWidth <= 390";
        page.viewport(390, 664).await?;
        page.until("the fallbacks", "document.querySelectorAll('quorarium-stage').length === 3")
            .await?;
        assert!(page.is_true(fits).await?);

        for (index, text) in figures.iter().enumerate() {
            let (_, last_note) = text.rsplit_once("note ").unwrap();
            enter(page, index).await?;
            page.sees(".story-headline", last_note.lines().next().unwrap()).await?;
            page.sees(".go-on", "Replay").await?;
            let edge = |selector: &str, side: &str| {
                format!("document.querySelector('{selector}').getBoundingClientRect().{side}")
            };
            let span = format!("{} - {}", edge(".go-on", "bottom"), edge(".story-words", "top"));
            assert!(page.is_true(&format!("{span} < 250")).await?, "{text}");
        }

        page.enter_default_frame().await?;
        assert!(page.is_true(fits).await?);

        // A page is printed without a new frame, so the diagram's size must come from the styles alone.
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await?;
        enter(page, 2).await?;
        let is_scaled = "const diagram = document.querySelector('.weave > svg');
            diagram.setAttribute('width', 2000);
            return diagram.getBoundingClientRect().right <= innerWidth";
        assert!(page.evaluate(is_scaled).await?.convert::<bool>()?);
        page.enter_default_frame().await?;
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "" })).await
    });
}

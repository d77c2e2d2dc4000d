//! Building a story in the lab, and reading it as a link, in an embed and in a presentation.

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::lab_table::{Lab, in_labs};
use crate::page::Page;

const CAPTIONS: [&str; 5] =
    ["Five servers", "Leader #1", "A \"write\" {x}", "Лидер упал", "A new election"];

/// The index of the stop that is a question, and its answer.
const QUESTION: (usize, &str) = (2, "Not yet");

/// Anything of the reader's that does not fit its frame or its band.
const CLIPPED: &str = "
    const band = document.querySelector('.story-claim').getBoundingClientRect();
    return [...document.querySelectorAll('.story-words :is(p, h1), .story-controls > *, .slide-bar > *')].filter(it => {
        const box = it.getBoundingClientRect(), isWords = it.closest('.story-words');
        return box.right > innerWidth + 1 || box.bottom > (isWords ? band.bottom : innerHeight) + 1;
    }).map(it => it.textContent)";

#[test]
fn a_long_sentence_between_two_stops_is_whole_on_a_phone() {
    let Some(browser) = Browser::open() else { return };
    let is_whole = "const detail = document.querySelector('.story-detail');
        return detail.scrollHeight <= detail.clientHeight + 2";
    browser.run(async |page| {
        page.viewport(390, 844).await?;
        for address in ["#/lab/zab?scenario=truncate&k=20", "#/embed/zab/truncate?k=20"] {
            page.open(address).await?;
            page.sees(".story-detail", "none in its quorum is more recent.").await?;
            assert!(page.evaluate(is_whole).await?.convert::<bool>()?, "{address}");
        }
        Ok(())
    });
}

#[test]
fn a_story_of_five_stops_is_built_and_then_read_everywhere_by_next_alone() {
    in_labs(Lab::with_leaders().take(1), async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        let link = build(page, lab.name).await?;
        let address = link.strip_prefix(page.base()).expect("a link to this page");
        assert!(!address.contains("k="), "{address}");
        let next = async || page.press_labeled(".story-controls button", "Next").await;

        page.open(address).await?;
        read(page, next).await?;
        assert!(!page.is_true("document.querySelector('.notice, .branch-name')").await?);
        page.press_button("Open in lab").await?;
        page.press_labeled(".acts-now button", "Crash").await?;
        page.press_button("Back to the story").await?;
        page.sees(".headline", CAPTIONS[4]).await?;
        page.press_button("Replay").await?;

        page.press_labeled(".story-controls button", "Present").await?;
        page.until("a presentation", "document.querySelector('.presenting')").await?;
        read(page, async || page.keys(Key::PageDown + "").await).await?;

        for width in [688, 390] {
            page.elsewhere("element.html").await?;
            let scenario = address.strip_prefix("#/lab/").expect("a link to a lab");
            page.evaluate(&format!(
                "window.stage = document.createElement('quorarium-stage');
                stage.setAttribute('scenario', '{scenario}');
                stage.style.width = '{width}px';
                document.body.prepend(stage)"
            ))
            .await?;
            let root = page.find(By::Css("quorarium-stage")).await?.get_shadow_root().await?;
            root.find(By::Css("iframe")).await?.enter_frame().await?;
            read(page, next).await?;
            assert!(page.is_true(&format!("innerWidth === {width}")).await?);
            page.enter_default_frame().await?;
            let moves = "const done = arguments[0];
                stage.state().then(async first => done([first, await stage.back(), await stage.next()].map(it => first.step - it.step)))";
            let moved: [u64; 3] = page.execute_async(moves, Vec::new()).await?.convert()?;
            assert_eq!(moved, [0, 1, 0], "the methods move by one step");
        }
        Ok(())
    });
}

#[test]
fn a_new_stop_is_in_view_below_others_of_the_same_step() {
    in_labs(Lab::with_leaders().take(1), async |page, lab| {
        page.open(&format!("#/lab/{}", lab.name)).await?;
        page.press_in_menu("teach", "Story").await?;
        for number in 1..=6 {
            page.press(".story .add").await?;
            let field = format!("document.querySelector('.stops li:nth-child({number}) :focus')");
            page.until("the new caption's field", &field).await?;

            let is_in_view = format!(
                "{field}.getBoundingClientRect().bottom <= document.querySelector('.story .stops').getBoundingClientRect().bottom"
            );
            assert!(page.is_true(&is_in_view).await?, "stop {number} is out of view");
        }
        Ok(())
    });
}

#[test]
fn a_link_includes_the_edit_that_the_click_on_copy_ends() {
    in_labs(Lab::with_leaders().take(1), async |page, lab| {
        page.open(&format!("#/lab/{}", lab.name)).await?;
        page.press_in_menu("teach", "Story").await?;
        page.press_button("Add a stop here").await?;
        page.until("the address", "/[?&]s=/.test(location.hash)").await?;
        // On a busy machine, these events arrive before the page has handled the first. One script makes that certain.
        page.evaluate(
            "navigator.clipboard.writeText = async text => { window.copied = text };
            const field = document.querySelector('.stop-note');
            field.focus();
            field.value = 'The last words';
            field.dispatchEvent(new InputEvent('input', { bubbles: true }));
            field.blur();
            document.querySelector('.story [data-do$=\"copy link\"]').click()",
        )
        .await?;
        page.until("the link", "window.copied").await?;
        let link: String = page.evaluate("return window.copied").await?.convert()?;
        page.open(link.strip_prefix(page.base()).expect("a link to this page")).await?;
        page.sees(".story-words .headline", "The last words").await
    });
}

/// Reads the story from its first stop to its last.
async fn read(page: &Page, next: impl AsyncFn() -> WebDriverResult<()>) -> WebDriverResult<()> {
    for (stop, caption) in CAPTIONS.into_iter().enumerate() {
        if stop > 0 {
            next().await?;
        }
        page.sees(".story-words .headline", caption).await?;
        assert_eq!(page.text(".stop-count").await?, format!("{} of 5", stop + 1));
        let clipped: Vec<String> = page.evaluate(CLIPPED).await?.convert()?;
        assert!(clipped.is_empty(), "{clipped:?}");
        let label = if stop == QUESTION.0 { "Question" } else { "" };
        assert_eq!(page.text(".story-words").await?, format!("{label}{caption}"));
        if stop == QUESTION.0 {
            next().await?;
            page.sees(".story-words .headline", QUESTION.1).await?;
        }
    }
    Ok(())
}

/// Builds the story in a new lab, and returns its link.
async fn build(page: &Page, protocol: &str) -> WebDriverResult<String> {
    page.open(&format!("#/lab/{protocol}")).await?;
    page.press_in_menu("teach", "Story").await?;
    let has_focus = "document.activeElement.matches('.story .stop-note')";
    let caption = async |stop: usize| -> WebDriverResult<u64> {
        page.until(&format!("the caption of stop {}", stop + 1), has_focus).await?;
        page.keys(CAPTIONS[stop]).await?;
        page.step().await
    };
    let mut steps = [0; 5];
    page.press_button("Add a stop here").await?;
    page.until("the first caption", has_focus).await?;
    page.keys(Key::Enter + "").await?;
    let is_elected =
        |headline: String| ["wins term", " leads"].iter().any(|it| headline.contains(it));
    while !is_elected(page.text(".headline").await?) {
        assert!(page.step().await? < 100, "no leader was elected");
        page.keys(Key::PageDown + "").await?;
    }
    page.keys("n").await?;
    steps[1] = caption(1).await?;
    // A click on a button must save the caption that is still being typed.
    page.press_labeled(".acts-now button", "Write").await?;
    page.keys("n").await?;
    steps[2] = caption(2).await?;
    page.press_labeled(".acts-now button", "Crash").await?;
    page.keys(".....n").await?;
    steps[4] = caption(4).await?;
    page.keys(Key::Enter + ",,,,,n").await?;
    steps[3] = caption(3).await?;
    // Saving redraws the list, so it must happen before the pointer aims at the first stop.
    page.keys(Key::Enter + "").await?;
    page.press(".story li:first-child .stop-note").await?;
    page.action_chain()
        .key_down(Key::Control)
        .send_keys("a")
        .key_up(Key::Control)
        .perform()
        .await?;
    caption(0).await?;
    assert!(steps.is_sorted_by(|one, next| one < next), "{steps:?}");

    page.keys(Key::Enter + "").await?;
    let asked = format!(".story li:nth-child({})", QUESTION.0 + 1);
    page.press_labeled(&format!("{asked} button"), "Question").await?;
    page.press(&format!("{asked} .stop-answer")).await?;
    page.keys(QUESTION.1).await?;

    page.evaluate("navigator.clipboard.writeText = async text => { window.copied = text }").await?;
    page.press_labeled(".story button", "Copy link").await?;
    page.sees(".story-report", "Copied.").await?;
    page.evaluate("return window.copied").await?.convert()
}

//! A site that shows stills, and downloads a figure's program only when its reader asks for that.

use std::fs;

use base64::prelude::*;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::embed_folder::SITE;
use crate::harness::Browser;
use crate::page::Page;
use crate::site;

const STORY: &str = "#| stop: last\ncluster raft 3\npicture plain\nnote Über 1 &lt; 2.\ntimeout A\nsettle\nnote A has won.";

/// The most that a page with two figures may download from us before a click, even from a host that compresses nothing.
const BYTES_MAX: u64 = 25_000;

fn inside(index: usize, selector: &str) -> String {
    format!(
        "document.querySelectorAll('quorarium-stage')[{index}]?.shadowRoot.querySelector('{selector}')"
    )
}

/// Writes the stills of one body, and then opens a page with another.
fn on_page(
    name: &str,
    [drawn, shown]: [&str; 2],
    test: impl AsyncFnOnce(&Page) -> WebDriverResult<()>,
) {
    let Some(browser) = Browser::open() else { return };
    let (file, stills) = (format!("{name}.html"), format!("stills-{name}"));
    let head = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>Notes</title><link rel=icon href=data:,>\
        <script src='q/embed.js?stills=./{stills}'></script><body>\n"
    );
    fs::write(SITE.join(&file), format!("{head}{drawn}")).unwrap();
    site::quorarium(&SITE, &["stills", &file, "--out", &stills]);
    fs::write(SITE.join(&file), format!("{head}{shown}")).unwrap();

    browser.run(async |page| {
        page.goto(format!("{}{file}", site::served(SITE.clone(), "/docs/"))).await?;
        test(page).await
    });
}

#[test]
fn a_still_is_light_follows_the_theme_and_comes_alive_in_its_place() {
    let body = format!(
        "<pre class=quorarium>{STORY}</pre>\n<quorarium-stage scenario=raft/figure-8></quorarium-stage>"
    );
    on_page("two", [&body, &body], async |page| {
        let picture = inside(0, "svg");
        page.until(
            "both stills",
            &format!("{picture}?.ariaLabel === 'A has won.' && {}", inside(1, "svg")),
        )
        .await?;
        let sizes = "performance.getEntriesByType('resource').reduce((sum, it) => sum + it.decodedBodySize, 0)";
        let bytes: u64 = page.evaluate(&format!("return {sizes}")).await?.convert()?;
        assert!(bytes <= BYTES_MAX, "{bytes}");

        let paper = format!("getComputedStyle({}).fill", inside(0, ".paper"));
        assert!(page.is_true(&format!("{paper} === 'rgb(255, 255, 255)'")).await?);
        page.evaluate("document.body.style.color = 'white'").await?;
        page.until("the dark theme", &format!("{paper} !== 'rgb(255, 255, 255)'")).await?;
        page.viewport(390, 844).await?;
        page.until("the phone's picture", &format!("{picture}.viewBox.baseVal.width === 360"))
            .await?;

        let height = "return document.body.offsetHeight";
        let before: u64 = page.evaluate(height).await?.convert()?;
        page.keys(Key::Tab + Key::Enter).await?;
        let headline = format!(
            "{}?.contentDocument.querySelector('.headline')?.textContent",
            inside(0, ".live iframe")
        );
        page.until("the live figure", &format!("{headline} === 'A has won.'")).await?;
        page.keys(Key::Left + "").await?;
        page.until("the previous stop", &format!("{headline}.includes('1 < 2')")).await?;
        assert_eq!(page.evaluate(height).await?.convert::<u64>()?, before);

        assert!(page.is_true(&format!("!{}.src", inside(1, "iframe"))).await?);
        page.evaluate("document.querySelectorAll('quorarium-stage')[1].state()").await?;
        page.until("the figure that was asked", &inside(1, ".live")).await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_live_figure_has_the_room_of_its_still_on_paper_besides_its_bar() {
    let block = format!("<div style='width: 600px'><pre class=quorarium>{STORY}</pre></div>");
    on_page("paper", [&block, &block], async |page| {
        page.until("the still", &inside(0, "svg")).await?;
        page.evaluate(&format!("{}.click()", inside(0, "button"))).await?;
        page.until("the live figure", &inside(0, ".live")).await?;

        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await?;
        let (still, frame) = (inside(0, "svg"), inside(0, "iframe"));
        let bar = format!("{frame}.contentDocument.querySelector('.bar')");
        page.until("the bar", &bar).await?;
        let room = format!("{frame}.clientHeight - {bar}.offsetHeight");
        assert!(page.is_true(&format!("{room} >= {still}.clientHeight")).await?);
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "" })).await
    });
}

#[test]
fn an_edited_figure_is_live_instead_of_outdated() {
    let block = |text: &str| format!("<pre class=quorarium>{text}</pre>");
    on_page("edited", [&block(STORY), &block(&STORY.replace("has won", "leads"))], async |page| {
        let headline = format!(
            "{}?.contentDocument.querySelector('.headline')?.textContent",
            inside(0, ".live iframe")
        );
        page.until(
            "the new figure",
            &format!("{headline} === 'A leads.' && !{}", inside(0, "svg")),
        )
        .await?;
        assert!(page.console_errors().await?.iter().all(|error| error.contains(".still")));
        Ok(())
    });
}

#[test]
fn a_still_of_version_1_keeps_opening_and_a_damaged_one_is_ignored() {
    let frozen = BASE64_URL_SAFE_NO_PAD.encode(include_bytes!("../data/frozen/figure-1.still"));
    let released = include_bytes!("../data/frozen/figure-90e6035b.still");
    let released = BASE64_URL_SAFE_NO_PAD.encode(released);
    let elements = [&frozen[..40], &frozen, &released].map(|still| {
        format!("<quorarium-stage scenario=raft/figure-8 data-still={still}></quorarium-stage>")
    });

    on_page("frozen", ["", &elements.concat()], async |page| {
        page.until("the figure without a still", &inside(0, ".live")).await?;
        for (figure, caption) in [(1, "A has won."), (2, "The first client holds the lock.")] {
            let is_shown = format!("{}?.ariaLabel === '{caption}'", inside(figure, "svg"));
            page.until(caption, &is_shown).await?;
        }
        Ok(())
    });
}

#[test]
fn the_element_applies_the_option_lines_of_its_text_to_the_still_and_the_figure() {
    let story = "#| stop: last\n#| controls: none\ncluster raft 3\nnote One.\nstep 5\nnote Two.";
    let element =
        format!("<quorarium-stage controls=full><pre>\n{story}\n</pre></quorarium-stage>");
    on_page("option-lines", [&element, &element], async |page| {
        page.until("the still", &format!("{}?.ariaLabel === 'Two.'", inside(0, "svg"))).await?;
        page.evaluate("document.querySelector('quorarium-stage').state()").await?;
        let address = format!("{}?.src", inside(0, ".live iframe"));
        page.until("the figure", &format!("{address}?.includes('stop=last&controls=full')")).await
    });
}

#[test]
fn a_page_is_unchanged_until_its_framework_has_hydrated_it() {
    let mounted = "app.__vue_app__ = {}";
    let frameworks = [
        ("<script>__VP_HASH_MAP__ = {}</script>", mounted),
        (
            "<meta name=generator content='VitePress v1'><script type=text/plain src=/metadata.0.js></script>",
            mounted,
        ),
        (
            "<script>document.documentElement.dataset.hasHydrated = false</script>",
            "document.documentElement.dataset.hasHydrated = true",
        ),
    ];
    // Every short timer fires at once, and puts the page's clock forward by a minute.
    let clock = "<script>const later = setTimeout, rendered = app.innerHTML;
        window.minutes = 0;
        window.isUnchanged = () => app.innerHTML === rendered;
        window.setTimeout = (call, delay) => delay > 1000 ? later(call, delay) : later(() => { minutes++; call() });
        performance.now = () => minutes * 60000</script>";
    let block = format!("<div id=app><pre class=quorarium>{STORY}</pre></div>");

    for (index, (marker, hydrate)) in frameworks.into_iter().enumerate() {
        let body = format!("{marker}{block}{clock}");
        on_page(&format!("hydration-{index}"), [&block, &body], async |page| {
            page.until("a long wait", "minutes > 10 || !isUnchanged()").await?;
            assert!(page.is_true("isUnchanged()").await?, "{marker}");

            page.evaluate(hydrate).await?;
            page.until("the still", &inside(0, "svg")).await
        });
    }
}

#[test]
fn a_site_that_is_opened_from_disk_says_how_to_serve_it() {
    let block = format!("<pre class=quorarium>{STORY}</pre>");
    // No timer fires, so the message cannot be the result of a timeout.
    let body = format!("{block}<script>window.setTimeout = () => 0</script>");
    on_page("disk", [&block, &body], async |page| {
        page.goto(format!("file://{}", SITE.join("disk.html").display())).await?;
        let advice = format!("{}?.textContent.includes('http.server')", inside(0, "[role=alert]"));
        page.until("the advice", &advice).await?;
        let offers_nothing = format!("!{} && !{}.src", inside(0, "button"), inside(0, "iframe"));
        assert!(page.is_true(&offers_nothing).await?);

        let call =
            "document.querySelector('quorarium-stage').next().catch(it => window.why = it.message)";
        page.evaluate(call).await?;
        page.until("the call's error", "window.why?.includes('from disk')").await
    });
}

#[test]
fn a_slide_outside_a_deck_gets_no_children() {
    let element =
        "<quorarium-stage layout=slide height=660 scenario=raft/figure-8></quorarium-stage>";
    on_page("no-deck", ["", element], async |page| {
        let stage = "document.querySelector('quorarium-stage')";
        page.evaluate(&format!("return {stage}.cue(1)")).await?;
        assert!(page.is_true(&format!("!{stage}.firstChild")).await?);
        Ok(())
    });
}

#[test]
fn a_still_that_never_arrives_is_replaced_by_the_text_and_then_by_the_figure() {
    // The request hangs until the test ends its time limit.
    let body = format!(
        "<pre class=quorarium>{STORY}</pre><script>
        AbortSignal.timeout = () => (window.limit = new AbortController()).signal;
        window.fetch = (_, options) => new Promise((_, reject) => options.signal.onabort = reject)</script>"
    );
    on_page("hanging", ["", &body], async |page| {
        page.until("the request", "window.limit").await?;
        let slot = inside(0, ".asking slot");
        page.evaluate(&format!("{slot}.getAnimations().forEach(it => it.finish())")).await?;
        let text = "document.querySelector('quorarium-stage pre')";
        assert!(page.is_true(&format!("getComputedStyle({text}).visibility === 'visible'")).await?);

        page.evaluate("limit.abort()").await?;
        page.until("the live figure", &inside(0, ".live")).await
    });
}

#[test]
fn a_block_gets_its_still_and_its_figure_under_trusted_types() {
    let block = format!("<pre class=quorarium>{STORY}</pre>");
    let policy = "<script>document.head.append(Object.assign(document.createElement('meta'), {
        httpEquiv: 'Content-Security-Policy',
        content: `require-trusted-types-for 'script'; trusted-types quorarium`,
    }))</script>";
    on_page("trusted-types", [&block, &format!("{policy}{block}")], async |page| {
        page.until("the still", &inside(0, "svg")).await?;
        page.evaluate(&format!("{}.click()", inside(0, "button"))).await?;
        page.until("the live figure", &inside(0, ".live")).await?;
        page.assert_no_console_errors().await
    });
}

//! The criteria of WCAG 2.2 that axe cannot check. `docs/accessibility.md` has the full list.

use crate::harness::Browser;

const STORY: &str = "#/lab/raft?scenario=figure-8&k=56";

/// The spacing that criterion 1.4.12 lets a reader choose.
const WIDEN_SPACING: &str = "
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`p { margin-bottom: 2em !important }
        * { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important }`);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];";

const CAPTION_FITS: &str = "document.querySelector('.claim .headline')?.getBoundingClientRect().top
        >= document.querySelector('.claim')?.getBoundingClientRect().top
    && [...document.querySelectorAll('.claim, .claim :is(.brief, .story-headline, .story-detail)')]
        .every(it => it.scrollHeight <= it.clientHeight + 2)";

const HEADING_FITS: &str = "document.querySelector('.narrative .headline > span')?.offsetHeight
    <= document.querySelector('.narrative .headline')?.offsetHeight";

const BAR_COVERS_NOTHING: &str =
    "document.querySelector('.dock')?.getBoundingClientRect().top >= innerHeight";

const TEXT_HAS_ROOM: &str = "document.querySelector('.narrative')?.clientHeight > 100";

const PICTURE_HAS_ROOM: &str = "document.querySelector('.stage')?.clientHeight > 200";

const FIELDS_HAVE_CONTRAST: &str = "document.querySelector('input.field')
    && [...document.querySelectorAll('input.field')].every(it => {
        const luminance = color => [0.2126, 0.7152, 0.0722].reduce((sum, weight, at) =>
            sum + weight * ((color.match(/[0-9]+/g)[at] / 255 + 0.055) / 1.055) ** 2.4, 0.05);
        const style = getComputedStyle(it);
        const ratio = luminance(style.borderTopColor) / luminance(style.backgroundColor);
        return Math.max(ratio, 1 / ratio) >= 3;
    })";

#[test]
fn captions_fit_with_wider_text_spacing() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1280, 720).await?;
        for (address, fits) in [(STORY, CAPTION_FITS), ("#/learn/raft-snapshots/1", HEADING_FITS)] {
            page.open(address).await?;
            page.evaluate(WIDEN_SPACING).await?;
            page.until(address, fits).await?;
            page.until(address, PICTURE_HAS_ROOM).await?;
        }
        Ok(())
    });
}

#[test]
fn the_words_of_a_slide_fit_with_wider_text_spacing() {
    let Some(browser) = Browser::open() else { return };
    let words_fit = "document.querySelector('.show .words')
        && [...document.querySelectorAll('.show :is(.words, .story-headline, .story-detail)')]
            .every(it => it.scrollHeight <= it.clientHeight + 2)";

    browser.run(async |page| {
        page.viewport(1280, 720).await?;
        for address in [&format!("{STORY}&present=1"), "#/learn/raft-roles/3?present=1"] {
            page.open(address).await?;
            page.evaluate(WIDEN_SPACING).await?;
            page.until(address, words_fit).await?;
            page.until(address, PICTURE_HAS_ROOM).await?;
        }
        Ok(())
    });
}

#[test]
fn pages_are_readable_at_400_percent_zoom() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(320, 256).await?;
        for (address, condition) in [
            (STORY, CAPTION_FITS),
            ("#/embed/learn/raft-snapshots/1", TEXT_HAS_ROOM),
            ("#/embed/raft/figure-8?k=25", PICTURE_HAS_ROOM),
            ("#/compare/half-finished-write", BAR_COVERS_NOTHING),
        ] {
            page.open(address).await?;
            page.until(address, condition).await?;
        }
        Ok(())
    });
}

#[test]
fn text_fields_have_a_visible_border() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/teach/worksheets").await?;
        page.until("borders with a contrast of 3:1", FIELDS_HAVE_CONTRAST).await
    });
}

//! A short tour of the main pages. It uses only what every driver can do, so no browser skips it.

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

/// The headings and paragraphs that have more lines than fit into their box.
const OVERFLOWING: &str = "[...document.querySelectorAll('h1, h2, h3, p')].filter(it => {
        const { overflowY, fontSize } = getComputedStyle(it);
        return overflowY === 'visible' && it.clientHeight > 1 && it.scrollHeight > it.clientHeight + parseFloat(fontSize) / 2;
    }).map(it => it.textContent)";

async fn assert_is_intact(page: &Page, name: &str) -> WebDriverResult<()> {
    page.until("the fonts", "document.fonts.status === 'loaded'").await?;
    let overflowing: Vec<String> = page.when_drawn(OVERFLOWING).await?.convert()?;
    page.screenshot(&format!("tour-{name}")).await?;

    assert_eq!(overflowing, [""; 0], "{name}");
    page.assert_no_console_errors().await
}

#[test]
fn the_start_page_has_room_for_its_text() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("").await?;
        for width in [720, 1180, 1320, 1366] {
            page.viewport(width, 768).await?;
            assert_is_intact(page, &format!("start-{width}")).await?;
            let has_three_lines = "document.querySelector('h1').offsetHeight <= 3 * 62";
            assert!(page.is_true(has_three_lines).await?, "at {width} pixels");
        }

        // Another engine or font may need more lines.
        page.evaluate("document.querySelectorAll('h1, .brief').forEach(it => it.style.letterSpacing = '0.2em')").await?;
        assert_is_intact(page, "start-wide-letters").await
    });
}

#[test]
fn each_menu_opens_under_its_button_and_follows_it() {
    let is_under_button = "(() => {
        const box = selector => document.querySelector(selector)?.getBoundingClientRect();
        const [button, menu] = [box('.top [aria-expanded=true]'), box('.sheet.dropdown')];
        return button && menu && menu.left <= button.left + 1 && menu.right >= button.right - 1
            && menu.top >= button.bottom && menu.right <= innerWidth;
    })()";

    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        for menu in ["labs", "practice", "teach", "cluster", "view", "menu"] {
            page.press(&format!(".top [data-do='sheet {menu}']")).await?;
            page.until(menu, is_under_button).await?;
            for width in [1000, 1280] {
                page.viewport(width, 800).await?;
                page.until(&format!("{menu} at {width} pixels"), is_under_button).await?;
            }
            page.keys(Key::Escape + "").await?;
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_lab_is_used_and_presented_and_the_other_pages_open() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        let before = page.fingerprint().await?;
        page.press_node(0).await?;
        page.press_in_panel(".target button", "Crash").await?;
        page.changed(&before, "a crash").await?;
        assert_is_intact(page, "lab").await?;

        page.open("#/lab/raft?scenario=figure-8").await?;
        page.press_in_menu("teach", "Present").await?;
        page.until("a slide", "document.querySelector('.presenting .node')").await?;
        let before = page.fingerprint().await?;
        page.keys(Key::PageDown + "").await?;
        page.changed(&before, "the next slide").await?;
        assert_is_intact(page, "slide").await?;

        for (name, address, content) in [
            ("lesson", "#/learn/raft-roles/2", ".stage .node"),
            ("practice", "#/practice", ".curriculum"),
            ("embed", "#/embed/raft/figure-8", ".embed .node"),
        ] {
            page.open(address).await?;
            page.until(name, &format!("document.querySelector('{content}')")).await?;
            assert_is_intact(page, name).await?;
        }
        Ok(())
    });
}

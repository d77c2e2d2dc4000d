//! What all pages have in common: the header, Share, Present, Embed and pictures. Everything here is done with real clicks.

use std::fs;

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

/// A page, and how to recognize its content wherever it is shown.
struct Row {
    address: &'static str,
    /// A selector for something that only its figure contains.
    figure: &'static str,
    /// Words that its picture contains.
    words: &'static str,
    /// Whether it has playback controls.
    plays: bool,
}

const PAGES: [Row; 9] = [
    Row {
        address: "#/lab/raft?scenario=figure-8&k=20",
        figure: ".stage .node",
        words: "S5",
        plays: true,
    },
    Row { address: "#/learn/raft-retries/1", figure: ".stage .node", words: "Raft", plays: false },
    Row {
        address: "#/multi-raft?scenario=losing-a-store&k=9000000",
        figure: ".floor canvas",
        words: "s4",
        plays: true,
    },
    Row {
        address: "#/compare/half-finished-write",
        figure: ".runs .run",
        words: "Multi-Paxos",
        plays: true,
    },
    Row {
        address: "#/speed/slow-follower",
        figure: ".plot .run",
        words: "slow follower",
        plays: false,
    },
    Row {
        address: "#/find/raft?rule=raft.votes-of-this-term&guess=0&k=3",
        figure: ".on .parts",
        words: "Rule on",
        plays: true,
    },
    Row {
        address: "#/find/adversary?k=30",
        figure: ".chart .drawn svg",
        words: "proposals",
        plays: true,
    },
    Row {
        address: "#/practice/raft-election?seed=7",
        figure: ".part .entry",
        words: "Could it be elected?",
        plays: false,
    },
    Row {
        address: "#/write/fix-raft/3?k=3",
        figure: ".stage .node",
        words: "votedFor",
        plays: true,
    },
];

impl Page {
    async fn shows(&self, row: &Row, place: &str) -> WebDriverResult<()> {
        let is_drawn = format!(
            "document.querySelector('{place} {}')?.checkVisibility() && !document.querySelector('.running')",
            row.figure
        );
        self.until(&format!("{} in {place}", row.address), &is_drawn).await?;
        self.settle().await
    }

    /// The position in the run, as the playback controls show it.
    async fn position(&self) -> WebDriverResult<String> {
        self.show_lab_controls().await?;
        Ok([self.text(".dock .clock").await?, self.text(".dock .steps").await?].concat())
    }
}

/// Copies the link from the Share dialog, and saves both kinds of picture. Returns the link.
async fn share(page: &Page, row: &Row) -> WebDriverResult<String> {
    let downloads = page.downloads("every-page").await?;
    page.press_labeled(".top button", "Share").await?;
    let link = page.link_to_this_step().await?;
    page.press_labeled(".linkrow button", "Copy").await?;
    page.sees(".sheet", "Copied.").await?;
    page.share_as("Text").await?;
    page.reach_control(
        ".sheet .body .btn",
        if row.address.contains("write/") { "Save code" } else { "Copy" },
    )
    .await?;
    page.share_as("Image").await?;
    page.press_button("Save as SVG").await?;
    let picture = fs::read_to_string(downloads.with_extension("svg").await)?;
    assert!(
        picture.starts_with("<svg") && picture.contains(row.words),
        "{}: {picture:.400}",
        row.address
    );
    page.press_button("Save as PNG").await?;
    assert!(fs::read(downloads.with_extension("png").await)?.starts_with(b"\x89PNG"));
    Ok(link)
}

async fn embed(page: &Page, row: &Row) -> WebDriverResult<()> {
    page.share_as("Embed").await?;
    page.press_button("Preview and more options").await?;
    page.reach_control(".preview .still-buttons button", "Save as SVG").await?;
    let path =
        row.address.split('?').next().unwrap().trim_start_matches("#/").trim_start_matches("lab/");
    let code = page.text(".snippets pre").await?;
    assert!(code.contains(path), "{code}");
    page.find(By::Css(".preview iframe")).await?.enter_frame().await?;
    if path.starts_with("write/") {
        // The preview is narrow, so an exercise has its lab on a second tab.
        page.press_labeled(".panes button", "Lab").await?;
    }
    page.shows(row, "main").await?;
    assert_eq!(page.count(".top .site").await?, 0, "an embed has no navigation");
    if row.plays {
        // The frame takes its content's height a moment later, which moves the button.
        let fits = "innerHeight === Math.ceil(document.querySelector('.embed').getBoundingClientRect().height)";
        page.until("the frame's final height", fits).await?;
        page.show_lab_controls().await?;
        let before = page.text("main").await?;
        page.press_button("Step forward").await?;
        page.settle().await?;
        assert_ne!(page.text("main").await?, before, "{}", row.address);
    }
    page.enter_default_frame().await
}

async fn present(page: &Page, row: &Row) -> WebDriverResult<()> {
    page.press_in_menu("teach", "Present").await?;
    page.shows(row, ".presenting").await?;
    assert!(!page.text(".big").await?.is_empty() && page.count(".top").await? == 0);
    page.screenshot(&format!(
        "every-page-{}",
        row.address.replace(|c: char| !c.is_alphanumeric(), "")
    ))
    .await?;
    page.keys("q").await?;
    page.until("a QR code", "document.querySelector('.presenting .address .qr')").await?;
    page.keys(Key::Escape + "").await?;
    page.keys(Key::Escape + "").await?;
    page.until("the page again", "document.querySelector('.top .site')").await
}

#[test]
fn every_page_can_be_shared_presented_embedded_and_saved_as_a_picture() {
    let Some(browser) = Browser::open() else { return };
    for row in &PAGES {
        browser.run(async |page| {
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
            page.open(row.address).await?;
            page.shows(row, "main").await?;
            let opened_at = page.position().await?;
            if row.plays {
                page.press_button("Step forward").await?;
                assert_ne!(page.position().await?, opened_at, "{}", row.address);
            }
            let shared_at = page.position().await?;
            let link = share(page, row).await?;
            embed(page, row).await?;

            page.open(link.strip_prefix(page.base()).expect("a link to this site")).await?;
            page.shows(row, "main").await?;
            assert_eq!(page.position().await?, shared_at, "{link}");
            present(page, row).await?;
            page.assert_no_console_errors().await
        });
    }
}

#[test]
fn the_header_leads_from_any_page_to_any_other() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1366, 650).await?;
        page.open("").await?;
        for (menu, entry, title) in [
            ("labs", "Multi-Paxos", "Multi-Paxos"),
            ("labs", "Compare", "Compare"),
            ("labs", "Performance experiments", "Experiments"),
            ("labs", "Find a bug", "Find a bug"),
            ("practice", "Exam problems", "Practice"),
            ("teach", "Embed", "Embed"),
            ("practice", "Write a node", "Write a node"),
            ("teach", "Ready-made lectures", "Teach"),
        ] {
            page.press_in_menu(menu, entry).await?;
            let is_open = format!("document.title === '{title} | Quorarium' && !document.querySelector('.sheet')");
            page.until(title, &is_open).await?;
            for control in ["Learn", "Labs", "Practice", "Teach", "Search", "Menu"] {
                page.reach_control(".top a, .top button", control).await?;
            }
        }

        page.viewport(390, 844).await?;
        page.press(".brand").await?;
        page.sees("h1", "An interactive guide").await?;
        page.press_labeled(".top button", "Menu").await?;
        page.reach_control(".sheet button", "Toggle dark mode").await?;
        assert!(page.is_true("[...document.querySelectorAll('.sheet, .sheet .body')].every(it => it.scrollWidth <= it.clientWidth)").await?);
        page.press_labeled(".sheet button", "Labs").await?;
        page.press_labeled(".sheet .links b", "Raft").await?;
        page.press_labeled(".top button", "Raft, 5 nodes").await?;
        page.press(".sheet select").await?;
        page.keys("3\n").await?;
        page.sees(".top h1", "Raft, 3 nodes").await?;
        page.keys(Key::Escape + "").await?;
        page.press_in_menu("menu", "Labs").await?;
        page.press_labeled(".sheet .links b", "ZAB").await?;
        page.sees(".top h1", "ZAB").await?;
        page.assert_no_console_errors().await
    });
}

//! The plain picture on the page: the lab offers it, it fills a lesson's stage, and its names reach the headline and the inspector.

use quorarium_core::link::Link;

use crate::harness::Browser;

/// The width of the first node that is a circle.
const NODE_WIDTH: &str =
    "document.querySelector('.stage .node circle.body').getBoundingClientRect().width";

#[test]
fn a_lab_switches_to_the_plain_picture_and_keeps_it_after_a_reload() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.lab("").await?;
        page.press(".view-menu").await?;
        page.press_labeled(".items button", "Plain picture").await?;
        page.until("the plain picture", "document.querySelector('.plain-stage .emblem')").await?;
        page.until("its address", "location.hash.includes('picture=plain')").await?;

        page.refresh().await?;
        page.until("the plain picture", "document.querySelector('.plain-stage .emblem')").await?;
        page.press(".view-menu").await?;
        page.press_labeled(".items button", "Plain picture").await?;
        page.until("the full picture", "document.querySelector('.stage:not(.plain-stage) .node')")
            .await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_nodes_of_a_lesson_are_large_and_its_headline_has_their_shapes() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.viewport(1366, 650).await?;
        page.open("#/learn/raft-overview/3?stop=2").await?;
        page.sees(".headline .node-name.leader", "B").await?;
        page.until("three large nodes", &format!("{NODE_WIDTH} >= 90")).await?;

        page.viewport(390, 844).await?;
        page.open("#/learn/raft-overview/5").await?;
        page.until("five nodes", "document.querySelectorAll('.stage .node').length === 5").await?;
        page.until("five large nodes", &format!("{NODE_WIDTH} >= 50")).await
    });
}

#[test]
fn the_inspector_has_the_display_names() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let story = "cluster raft 3\nname A=etcd-0 B=etcd-1\ntimeout A\nsettle\n";
        page.open(&format!("#/lab/raft?{}", Link::packed(story).print())).await?;
        page.until("the plain picture", "document.querySelector('.plain-stage .node')").await?;
        page.press_node(1).await?;
        page.sees(".inspector .what", "etcd-1").await?;
        page.sees(".inspector .vars", "etcd-0").await
    });
}

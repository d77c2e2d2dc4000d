//! A lab's challenges are found, played in turns and marked as solved.

use crate::harness::Browser;

#[test]
fn a_lab_lists_its_challenges_and_downloads_only_the_one_that_is_opened() {
    const DOWNLOADED: &str =
        "performance.getEntriesByType('resource').some(it => it.name.includes('-challenges'))";
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        page.press(".top .challenges").await?;
        page.until("six challenges", "document.querySelectorAll('.ladder a').length === 6").await?;
        assert!(!page.is_true(DOWNLOADED).await?);

        page.press(".ladder a[href$='/4']").await?;
        page.until("the challenge", "document.querySelector('.led p.rule-off')").await
    });
}

#[test]
fn the_bar_crashes_the_selected_node_and_each_repair_has_its_turn() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/learn/raft-challenges/1").await?;
        for (place, name) in [(1, "B"), (2, "C")] {
            page.press(&format!(".stage [data-key=node-{place}] .body")).await?;
            page.press(&format!(".acts-now [data-do='do crash {name}']")).await?;
            page.until(name, &format!("document.querySelector('[data-key=node-{place}].down')"))
                .await?;
        }

        page.press_labeled(".acts-now button", "Heal").await?;
        page.press_labeled(".sheet button", "Everything").await?;
        page.sees(".turn", "You restarted").await?;
        page.press(".go-back").await?;
        page.until("only C down", "document.querySelectorAll('.node.down').length === 1").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_last_challenge_is_solved_at_its_ending() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/learn/zab-challenges/6").await?;
        for label in ["Restart", "Elect"] {
            page.press(".stage [data-key=node-2] .body").await?;
            page.press_labeled(".bubble button", label).await?;
        }
        page.sees(".headline", "It cannot be done").await?;

        page.press(".crumb a").await?;
        page.press(".top .challenges").await?;
        page.until("its mark", "document.querySelector('.ladder a[href$=\"/6\"] .solved')").await
    });
}

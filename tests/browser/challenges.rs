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

#[test]
fn show_me_earns_no_mark() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn/raft-challenges/4").await?;
        page.press(".show-me").await?;
        page.sees(".lead-on", "Next challenge").await?;

        page.press(".crumb a").await?;
        page.press(".top .challenges").await?;
        page.until("the list", "document.querySelector('.ladder a')").await?;
        assert_eq!(page.count(".ladder .solved").await?, 0);
        Ok(())
    });
}

#[test]
fn a_challenge_offers_only_its_own_moves_and_values() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn/zab-challenges/3").await?;
        page.press_node(0).await?;
        page.press_labeled(".bubble button", "All variables").await?;
        page.until("the inspector", "document.querySelector('.inspector')").await?;
        assert_eq!(page.count("[data-do^='do wipe'], [data-do^='do byzantine']").await?, 0);
        page.act("do wipe A").await?;
        page.sees("#app", "That move is not part of this challenge.").await?;

        page.open("#/learn/paxos-challenges/2").await?;
        page.press_node(2).await?;
        page.press_labeled(".bubble button", "Crash").await?;
        assert_eq!(page.count(".go-back[aria-disabled]").await?, 0);
        page.press_labeled(".acts-now button", "Propose").await?;
        page.sees(".sheet select[name=value]", "Ben").await?;
        page.press(".sheet [type=submit]").await?;
        page.sees(".lead-on", "Next challenge").await
    });
}

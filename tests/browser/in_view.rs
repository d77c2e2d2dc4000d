//! What the reader needs next is in view, and is not covered or cut.

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

impl Page {
    /// Checks that a selector has elements, and that a finger at the top and at the bottom of each would touch it.
    async fn assert_in_view(&self, selector: &str) -> WebDriverResult<()> {
        let hidden = format!(
            "const all = [...document.querySelectorAll('{selector}')];
            const isHidden = element => {{
                const box = element.getBoundingClientRect();
                const touched = [box.top + 4, box.bottom - 4].map(y => document.elementFromPoint(box.left + box.width / 2, y));
                return !touched.every(top => element.contains(top));
            }};
            return all.length ? all.filter(isHidden).map(element => element.textContent) : ['all']"
        );
        let hidden: Vec<String> = self.evaluate(&hidden).await?.convert()?;
        assert_eq!(hidden, [""; 0], "{selector}");
        Ok(())
    }

    async fn as_still_phone(&self) -> WebDriverResult<()> {
        self.viewport(390, 844).await?;
        self.emulate(&[("prefers-reduced-motion", "reduce")]).await
    }
}

#[test]
fn the_console_and_its_suggestions_are_not_covered() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.as_still_phone().await?;
        for part in ["etcd-kubernetes/5", "etcd-watches-leases/2"] {
            page.open(&format!("#/learn/{part}")).await?;
            page.continue_until(".acting").await?;
            page.press_labeled(".acts-now button", "Console").await?;
            page.until("the console", "document.querySelector('.console .next button')").await?;
            page.assert_in_view(".console form, .console .next").await?;
        }

        page.viewport(1366, 650).await?;
        for lab in ["etcd", "zookeeper"] {
            page.open_as_reader(&format!("#/lab/{lab}")).await?;
            page.until("the console", "document.querySelector('.console .next button')").await?;
            page.assert_in_view(".console form, .console .next button").await?;
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_proof_and_a_hint_keep_their_picture_on_a_phone() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.as_still_phone().await?;
        let has_picture =
            "(({ top, height }) => top >= 0 && height > 250)(document.querySelector('.scene .stage').getBoundingClientRect())";

        page.open("#/learn/paxos-keep-the-value/4").await?;
        page.continue_until("li.present:nth-child(2)").await?;
        for step in 3..=5 {
            // One press is enough for each step.
            page.press(".lead-on").await?;
            page.assert_in_view(&format!("li.present:nth-child({step})")).await?;
            assert!(page.is_true(has_picture).await?, "step {step}");
        }

        page.open("#/learn/raft-figure-8/5").await?;
        page.continue_until(".hint").await?;
        page.assert_in_view(".hint").await?;
        assert!(page.is_true(has_picture).await?);
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_long_invitation_fits_its_button_on_a_phone() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.as_still_phone().await?;
        for label in ["Split the network in half", &"Split the network in half, and wait. ".repeat(3)] {
            page.open("#/lab/raft").await?;
            let story = format!("cluster raft 5\nnote All is well.\ninvite \"{label}\"\npartition A B | C D E\nnote It is split.\n");
            page.open_file("label.scenario", story).await?;
            page.sees(".go-on", label.trim()).await?;

            page.assert_in_view(".go-on").await?;
            let button = "document.querySelector('.go-on')";
            assert!(page.is_true(&format!("{button}.scrollHeight <= {button}.clientHeight")).await?, "{label}");
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_chinese_lesson_ends_with_its_lab_and_announces_english() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.as_still_phone().await?;
        page.open("?lang=zh#/learn/raft-overview/5").await?;
        page.continue_until(".summing-up").await?;
        page.assert_in_view(".narrative a[href=\"#/lab/raft\"]").await?;

        page.press_labeled(".lead-on", "英文").await?;
        page.sees(".untranslated", "仅有英文版").await?;
        page.assert_in_view(".untranslated").await
    });
}

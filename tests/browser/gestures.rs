//! Gestures on the stage beside pressing buttons: a slider, a form, a stroke across links, a capsule that is dragged.

use thirtyfour::prelude::*;

use crate::fault_table::OF_MESSAGES;
use crate::lab_table::{in_raft_lab, in_two_labs, only_in_raft_lab};
use crate::page::Page;

const SLIDER: &str = "document.querySelector('.target .rate input')";
const RATE: &str = "document.querySelector('.target .rate output').textContent";

#[test]
fn a_clock_is_set_with_the_pointer_and_with_the_keyboard() {
    in_raft_lab(async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of(lab.name, &lab.ready.join("\n")).await?;
        let before = page.fingerprint().await?;
        page.act("open node-0").await?;
        page.press(".target summary").await?;
        // The pointer drags it to its right end, in several moves, and it stays in the hand.
        let ends = format!(
            "{SLIDER}.scrollIntoView();
            const box = {SLIDER}.getBoundingClientRect();
            return [box.left, box.right, (box.top + box.bottom) / 2].map(Math.round)"
        );
        let [left, right, y]: [i64; 3] = page.evaluate(&ends).await?.convert()?;
        let at = left + (right - left) * 9 / 29;
        let chain = page.action_chain().move_to(at, y).click_and_hold();
        let chain = chain.move_to(at + 30, y).move_to(at + 60, y).move_to(right - 2, y);
        chain.release().perform().await?;
        page.until("a fast clock", &format!("{RATE} === '3×'")).await?;
        page.changed(&before, "set clock").await?;
        // By keyboard alone.
        lab.begin_again(page).await?;
        page.go_to("node-0").await?;
        page.keys(Key::Enter + "").await?;
        page.until("a panel", "document.activeElement.closest('.panel')").await?;
        page.reveal_by_keys(".target .rate input").await?;
        for _ in 0..12 {
            if page.is_true("document.activeElement.type === 'range'").await? {
                break;
            }
            page.keys(Key::Tab + "").await?;
        }
        page.keys(Key::Right + Key::Right).await?;
        page.until("a faster clock", &format!("{RATE} === '1.2×'")).await?;
        page.keys(Key::Escape + "").await?;
        page.until("it is closed", "!document.querySelector('.panel')").await
    });
}

/// A request by the node's button, and by its letter with the keyboard alone.
#[test]
fn a_request_is_sent_to_a_node_by_button_and_by_key() {
    in_two_labs(async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of(lab.name, "").await?;
        let mut states = Vec::new();
        for is_by_key in [false, true] {
            lab.begin_again(page).await?;
            let before = page.fingerprint().await?;
            if is_by_key {
                page.go_to("node-1").await?;
                page.keys("c").await?;
            } else {
                let (x, y) = page.middle(".stage [data-key=node-1] .body").await?;
                page.pointer().move_to(x, y).click().perform().await?;
                page.press_in_panel(".target [data-do='ask 1']", "").await?;
            }
            let is_in = format!("document.activeElement.name === '{}'", lab.form.asked);
            page.until("the keyboard is in the sheet", &is_in).await?;
            let (field, holds) = lab.form.node;
            let is_node =
                format!("document.querySelector('.sheet [name={field}]').value === '{holds}'");
            assert!(page.is_true(&is_node).await?, "it is not node 1 that is asked");
            page.keys(Key::Enter + "").await?;
            page.changed(&before, "what was asked").await?;
            let told = page.told().await?;
            assert!(told.contains(lab.form.says), "{told}");
            states.push(page.fingerprint().await?);
            page.keys(Key::Escape + "").await?;
            page.until("it is closed", "!document.querySelector('.sheet')").await?;
        }
        assert_eq!(states[0], states[1]);
        Ok(())
    });
}

#[test]
fn a_held_message_stays_through_a_skip_until_it_is_released() {
    only_in_raft_lab(async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of(lab.name, "do timeout A").await?;
        page.press(".stage .msg.cap .bx").await?;
        page.press_labeled(".target button", "Hold").await?;

        page.press_labeled(".dock button", "Skip to the next key moment").await?;
        page.sees(".headline", "A wins term 1.").await?;
        assert_eq!(page.count(".stage .msg .held").await?, 1);

        page.press_labeled(".target button", "Release").await?;
        page.until("no held message", "!document.querySelector('.stage .msg .held')").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn drawing_a_line_around_nodes_partitions_them() {
    in_raft_lab(async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of(lab.name, &lab.ready.join("\n")).await?;
        let before = page.fingerprint().await?;
        let (place, name) = page.node_of(lab.role).await?;
        let (x, y) = page.middle(&format!(".stage [data-key=node-{place}] .body")).await?;

        // The line starts below the node, because the top node can be at the stage's edge.
        let mut chain = page.action_chain().move_to(x - 70, y + 52).click_and_hold();
        for (by_x, by_y) in [(-70, -48), (70, -48), (70, 52), (-70, 52)] {
            chain = chain.move_to(x + by_x, y + by_y);
        }
        chain.perform().await?;
        page.sees(".stroke-tag", &format!("Release to cut off {name}")).await?;
        page.action_chain().release().perform().await?;
        page.changed(&before, "a line").await?;
        assert!(page.is_true("getSelection().isCollapsed").await?);

        let told = page.told().await?;
        let mut others = page.names().await?;
        others.remove(place);
        let others = quorarium_engine::wording::and_list(others);
        assert!(told.contains(&format!("{name} can no longer reach {others}.")), "{told}");

        let on_wall = "const wall = document.querySelector('.stage .barrier');
            const at = wall.getPointAtLength(40).matrixTransform(wall.getScreenCTM());
            return [at.x, at.y + 6].map(Math.round)";
        let (x, y): (i64, i64) = page.evaluate(on_wall).await?.convert()?;
        page.action_chain().move_to(x, y).click().perform().await?;
        page.until("no wall", "!document.querySelector('.stage .barrier')").await
    });
}

#[test]
fn a_stroke_cuts_one_link_unless_it_is_canceled_and_a_click_heals_it() {
    only_in_raft_lab(async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of(lab.name, "open node-0").await?;
        let before = page.fingerprint().await?;
        let (x, y) = page.middle(".stage [data-key=link-2-3] .lk").await?;
        let cross = async || {
            let chain = page.action_chain().move_to(x, y + 20).click_and_hold();
            chain.move_to(x, y - 12).perform().await?;
            page.sees(".stroke-tag", "Release to cut the link between C and D").await
        };

        cross().await?;
        page.keys(Key::Escape + "").await?;
        page.until("no stroke", "!document.querySelector('.stroke')").await?;
        page.action_chain().release().perform().await?;
        page.settle().await?;
        assert_eq!(page.fingerprint().await?, before);
        assert_eq!(page.count(".panel").await?, 1, "Escape only cancels the stroke");

        cross().await?;
        page.action_chain().release().perform().await?;
        page.until("a cut", "document.querySelectorAll('.stage .hand').length === 1").await?;

        page.act("close").await?;
        let (x, y) = page.middle(".stage .hand").await?;
        page.action_chain().move_to(x, y).click().perform().await?;
        page.until("no cut", "!document.querySelector('.stage .hand')").await?;
        assert_eq!(page.count(".panel").await?, 0, "a click that heals opens no inspector");
        page.assert_no_console_errors().await
    });
}

impl Page {
    /// The names of all nodes, in the order of their places.
    pub async fn names(&self) -> WebDriverResult<Vec<String>> {
        let names = "return [...document.querySelectorAll('.stage .node')]
            .map(it => it.ariaLabel.split(', ')[0])";
        self.evaluate(names).await?.convert()
    }

    /// The distance on the screen, in pixels, for so much along the way of a message and so much aside.
    async fn way(&self, key: &str, along: i64, aside: i64) -> WebDriverResult<(i64, i64)> {
        let script = format!(
            "const cap = document.querySelector('.stage [data-key={key}]');
            const [, from, to] = cap.ariaLabel.match(/from (\\w+) to (\\w+)/);
            const nodes = [...document.querySelectorAll('.stage :is(.node, .client)')];
            const place = name => {{
                const node = nodes.find(it => it.ariaLabel.split(/[, ]/)[0] === name);
                const box = node.querySelector('.body').getBoundingClientRect();
                return [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
            }};
            const [[a, b], [c, d]] = [place(from), place(to)];
            const whole = Math.hypot(c - a, d - b);
            const [x, y] = [(c - a) / whole, (d - b) / whole];
            return [Math.round(x * {along} - y * {aside}), Math.round(y * {along} + x * {aside})]"
        );
        self.evaluate(&script).await?.convert()
    }
}

/// A message that is dragged off its way is dropped, along its way it is delayed, and at its end it arrives.
#[test]
fn a_message_can_be_dragged() {
    in_raft_lab(async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of(lab.name, "").await?;
        // The distance along its way, and the distance aside, in pixels.
        for (along, aside, words, is_gone) in
            [(0, 90, "is dropped", true), (-40, 0, "is delayed by", false), (60, 0, "", true)]
        {
            let scene = page.before(lab, &OF_MESSAGES[0]).await?;
            let key = format!("message-{}", scene.message);
            let (by_x, by_y) = page.way(&key, along, aside).await?;
            let (x, y) = page.middle(&format!(".stage [data-key={key}] .bx")).await?;
            let before = page.fingerprint().await?;
            let chain = page.action_chain().move_to(x, y).click_and_hold();
            let chain = chain.move_to(x + by_x / 2, y + by_y / 2).move_to(x + by_x, y + by_y);
            chain.release().perform().await?;
            page.changed(&before, "a drag").await?;
            let told = page.told().await?;
            assert!(told.contains(words), "{along} along, {aside} aside: {told}");
            let is_there = format!("document.querySelector('.stage [data-key={key}]')");
            assert_eq!(
                page.is_true(&is_there).await?,
                !is_gone,
                "{along} along, {aside} aside: {told}"
            );
            assert!(!page.is_true("document.querySelector('.panel')").await?, "a drag is no press");
        }
        Ok(())
    });
}

#[test]
fn pointing_at_a_moving_message_offers_to_drop_it() {
    in_raft_lab(async |page, _| {
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        // A delayed message waits on its link while the run plays, so the pointer cannot miss it.
        page.lab_of("raft", "").await?;
        for action in ["do timeout A", "do delay #2 by 1000s", "do step 1"] {
            page.act(action).await?;
        }
        page.press(".play").await?;
        let token = ".stage [data-key=message-2] .bx";
        for _ in 0..200 {
            let (x, y) = page.middle(token).await?;
            page.action_chain().move_to(x, y).move_to(x + 1, y).perform().await?;
            if page
                .is_true("document.querySelector('.drop-message [data-do$=\"#2\"]') !== null")
                .await?
            {
                break;
            }
        }
        page.press(".drop-message g").await?;
        page.until("it is gone", &format!("!document.querySelector('{token}')")).await?;
        page.assert_no_console_errors().await
    });
}

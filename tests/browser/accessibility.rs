//! The page for everybody: less motion, zoom, text that is read out, contrast and other colours.

use std::fs;

use serde_json::{Value, json};

use crate::lab_table::{LEADER, in_raft_lab, in_two_labs};
use crate::site;

/// The number of pictures on the stage in the second after a step, from the frame after the one that shows its
/// sentence.
const PICTURES: &str = "
    const done = arguments[arguments.length - 1];
    const seen = new Set();
    const stage = document.querySelector('.stage svg');
    const clock = document.querySelector('.steps b');
    const before = clock.textContent;
    document.querySelector('[data-do=step]').click();
    const wait = () => requestAnimationFrame(clock.textContent === before ? wait : begin);
    const begin = () => {
        const until = performance.now() + 700;
        const look = () => {
            seen.add(stage.innerHTML);
            if (performance.now() < until) requestAnimationFrame(look); else done(seen.size);
        };
        look();
    };
    wait();";

/// The steps that are shown within some seconds: number and time of each.
const STEPS: &str = "
    const done = arguments[arguments.length - 1];
    const clock = document.querySelector('.steps b');
    const seen = [];
    new MutationObserver(() => seen.push([Number(clock.textContent.slice(5)), performance.now()]))
        .observe(clock, { characterData: true, subtree: true, childList: true });
    document.querySelector('.play').click();
    setTimeout(() => { document.querySelector('.play').click(); done(seen) }, 3300);";

#[test]
fn reduced_motion_skips_the_animation_of_a_step() {
    in_raft_lab(async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        page.lab_of(lab.name, &lab.on_its_way()).await?;
        let pictures: u64 = page.execute_async(PICTURES, Vec::<Value>::new()).await?.convert()?;
        assert!(pictures > 2, "with motion a step is {pictures} pictures");
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of(lab.name, &lab.on_its_way()).await?;
        let pictures: u64 = page.execute_async(PICTURES, Vec::<Value>::new()).await?.convert()?;
        assert_eq!(pictures, 1, "a frame between two steps");
        let steps: Vec<(f64, f64)> =
            page.execute_async(STEPS, Vec::<Value>::new()).await?.convert()?;
        // Not faster than one in 900 ms; how much slower is the machine's affair.
        assert!((1..=4).contains(&steps.len()), "{steps:?}");
        for [one, next] in steps.array_windows() {
            // Steps that change nothing are passed over.
            let number = next.0 - one.0;
            assert!(number > 0.99, "{number} steps: {steps:?}");
        }
        Ok(())
    });
}

#[test]
fn zooming_to_200_percent_hides_no_content() {
    in_two_labs(async |page, lab| {
        let size = json!({ "width": 720, "height": 450, "deviceScaleFactor": 2, "mobile": false });
        page.devtools("Emulation.setDeviceMetricsOverride", size).await?;
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        lab.open_full(page).await?;
        page.act("open node-1").await?;
        page.press(".target summary").await?;
        let beside = "document.querySelector('.panel').getBoundingClientRect().left
            >= document.querySelector('.stage').getBoundingClientRect().right - 1";
        assert!(page.is_true(beside).await?, "the panel covers the picture");
        let wide: Vec<String> = page
            .evaluate(
                "return document.documentElement.scrollWidth <= 720 ? [] : [...document.querySelectorAll('body *')]
                    .filter(it => it.getBoundingClientRect().right > 720).map(it => it.outerHTML.slice(0, 90))",
            )
            .await?
            .convert()?;
        assert!(wide.is_empty(), "it scrolls sideways: {wide:#?}");
        page.screenshot(&format!("zoom-200-{}", lab.name)).await?;
        // Every control can be scrolled to and reached.
        let script = "
            const pressable = [...document.querySelectorAll('main button, main a, main select, main input, .stage .node')];
            return pressable.filter(it => it.getClientRects().length && !it.disabled).filter(it => {
                it.scrollIntoView({ block: 'center' });
                const box = it.getBoundingClientRect();
                const at = document.elementFromPoint((box.left + box.right) / 2, (box.top + box.bottom) / 2);
                return !at || !(it.contains(at) || at.contains(it));
            }).map(it => it.outerHTML.slice(0, 120))";
        let lost: Vec<String> = page.evaluate(script).await?.convert()?;
        assert!(lost.is_empty(), "{lost:#?}");
        Ok(())
    });
}

/// The texts that are read out while it plays, with the time of each.
const SPOKEN: &str = "
    const [seconds, done] = arguments;
    const region = document.querySelector('#narration');
    const said = [];
    new MutationObserver(() => said.push([region.textContent, performance.now()]))
        .observe(region, { characterData: true, subtree: true, childList: true });
    document.querySelector('.play').click();
    setTimeout(() => { document.querySelector('.play').click(); done(said) }, seconds * 1000);";

#[test]
fn steps_are_announced_to_screen_readers() {
    in_raft_lab(async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        lab.open(page).await?;
        let polite: u64 = page
            .evaluate(
                "return document.querySelectorAll('[role=status], [aria-live=polite]').length",
            )
            .await?
            .convert()?;
        assert_eq!(polite, 1, "regions that are spoken politely");
        let role = "document.querySelector('#narration').getAttribute('role') === 'status'";
        assert!(page.is_true(role).await?);
        // A step: the words above the picture.
        page.act("step").await?;
        let is_over = "document.querySelector('#narration').textContent
            .includes(document.querySelector('.brief').textContent.replace('Why?', '').trim())";
        page.until("the end of its transition", is_over).await?;
        let said = page.text("#narration").await?;
        let (headline, brief) = (page.text(".headline").await?, page.text(".brief").await?);
        assert!(!headline.is_empty() && !brief.is_empty());
        // The source is spoken in place of the button.
        let caption = brief.replace("Why?", "");
        let expected = format!("Step {}. {headline} {}", page.step().await?, caption.trim());
        assert!(said.trim().starts_with(&expected), "{said}");
        // A refusal is read out there too.
        page.act(&format!("do restart {}", page.names().await?[0])).await?;
        page.until("a refusal", "document.querySelector('.refusal').textContent").await?;
        assert_eq!(page.text("#narration").await?, page.text(".refusal").await?);
        // While it plays, from an election or the first request on: only elections, commits and interventions, one in
        // two seconds.
        page.act("seek 0").await?;
        if lab.goal == LEADER {
            page.act("do run until leader != none").await?;
            page.act("back").await?;
        }
        page.evaluate(
            "const select = document.querySelector('.speed select');
            select.value = '64'; select.dispatchEvent(new Event('change', { bubbles: true }))",
        )
        .await?;
        let said: Vec<(String, f64)> =
            page.execute_async(SPOKEN, vec![json!(6)]).await?.convert()?;
        let said: Vec<_> = said.into_iter().filter(|(text, _)| !text.is_empty()).collect();
        assert!((1..=4).contains(&said.len()), "{said:#?}");
        for [one, next] in said.array_windows() {
            assert!(next.1 - one.1 > 1_900.0, "{said:#?}");
        }
        for (text, _) in &said {
            assert!(lab.notable.iter().any(|word| text.contains(word)), "{text}");
        }
        Ok(())
    });
}

/// With a rule switched off, a scenario breaks an invariant.
#[test]
fn a_violation_is_announced_to_screen_readers_at_once() {
    in_two_labs(async |page, lab| {
        let file = format!("tests/data/scenarios/mutants/{}/{}.scenario", lab.name, lab.mutant);
        let scenario = fs::read_to_string(site::root().join(file))?;
        let after = |words| scenario.lines().find_map(|line: &str| line.strip_prefix(words));
        let broken = after("expect broken contains ").expect("something breaks").trim_matches('"');
        let cluster = after(&format!("cluster {} ", lab.name)).expect("a cluster");
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of(lab.name, &format!("set-up cluster {cluster}")).await?;
        let alarm = "document.querySelector('main [role=alert]#alarm')";
        let is_silent = format!("{alarm} && !{alarm}.textContent");
        let no_move = ["title ", "cluster ", "expect ", "#"];
        let is_move =
            |line: &&str| !line.is_empty() && !no_move.iter().any(|it| line.starts_with(it));
        let moves: Vec<&str> = scenario.lines().filter(is_move).collect();
        let is_whole = "!document.querySelector('.inv .bad')";
        for statement in &moves {
            page.change(&format!("do {statement}")).await?;
            let silence = format!("({is_whole}) === ({is_silent})");
            assert!(
                page.is_true(&silence).await?,
                "what is spoken and what is seen after {statement}"
            );
        }
        assert!(!page.is_true(is_whole).await?, "nothing broke");
        let said = page.text("#alarm").await?;
        assert!(said.contains(quorarium_engine::protocol::invariant::title(broken)), "{said}");
        page.act("seek 0").await?;
        page.until("silence", &is_silent).await
    });
}

/// The contrast of every outline and name on the stage with its background.
const CONTRASTS: &str = "
    const rgb = text => (text.match(/[\\d.]+/g) || []).map(Number);
    const light = text => {
        const [r, g, b] = rgb(text).map(it => it / 255).map(it => it <= .03928 ? it / 12.92 : ((it + .055) / 1.055) ** 2.4);
        return .2126 * r + .7152 * g + .0722 * b;
    };
    const ratio = (a, b) => {
        const [low, high] = [light(a), light(b)].sort((x, y) => x - y);
        return (high + .05) / (low + .05);
    };
    const behind = getComputedStyle(document.querySelector('.stagebox')).backgroundColor;
    const found = [];
    const look = (selector, property, least) => {
        const all = [...document.querySelectorAll(selector)];
        if (!all.length) found.push(`there is no ${selector}`);
        for (const it of all) {
            const value = getComputedStyle(it)[property];
            if (value === 'none' || rgb(value)[3] === 0) found.push(`${selector}: ${property} ${value}`);
            else if (ratio(value, behind) < least) found.push(`${selector}: ${value} on ${behind}`);
        }
    };
    look('.stage .node .body', 'stroke', 3);
    look('.stage .node.follower .nm', 'fill', 4.5);
    look('.stage .cap .bx', 'stroke', 3);
    for (const it of document.querySelectorAll('.stage .bdg text, .stage .nm, .stage .v')) {
        if (!it.textContent.trim()) found.push('a number is gone');
    }
    return found;";

#[test]
fn the_picture_is_readable_without_its_colors() {
    in_raft_lab(async |page, lab| {
        for scheme in ["light", "dark"] {
            for feature in [("prefers-contrast", "more"), ("forced-colors", "active")] {
                let features = [
                    ("prefers-color-scheme", scheme),
                    ("prefers-reduced-motion", "reduce"),
                    feature,
                ];
                page.emulate(&features).await?;
                lab.open_full(page).await?;
                let found: Vec<String> = page.evaluate(CONTRASTS).await?.convert()?;
                page.screenshot(&format!("{}-{scheme}-{}", feature.0, lab.name)).await?;
                assert!(found.is_empty(), "{scheme}, {feature:?}: {found:#?}");
            }
        }
        Ok(())
    });
}

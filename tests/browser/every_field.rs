//! Nothing that a reader has typed or done is lost by a reload, or by leaving and going back.
//!
//! The fields are not listed here. The test finds them by trying each kind of button on each page,
//! so a new field fails it until that field is saved, or is added to [`HOLDS_NO_WORK`].

use std::collections::{BTreeSet, VecDeque};

use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::{is_due, is_full, rotation};
use crate::harness::Browser;
use crate::page::Page;

/// The fields that may be empty after a reload.
const HOLDS_NO_WORK: [&str; 4] = [
    "[type=search]",
    "[aria-label='Key or range to find']",
    // The progress code is pasted from another browser.
    ".coderow #code",
    // A per-link setting moves to a field of its own.
    "[data-do='do set {}']",
];

/// The pages that the header's menus do not lead to directly, or only with a random seed.
const PAGES: [&str; 14] = [
    "#/lab/raft",
    "#/lab/register",
    "#/lab/two-phase-commit-raft",
    "#/lab/kubernetes",
    "#/find/adversary",
    "#/lab/raft?scenario=figure-8&story=1",
    "#/learn",
    "#/learn/raft-retries/1",
    "#/compare/one-command",
    "#/speed/slow-follower",
    "#/practice/raft-election?seed=7",
    "#/studio/raft",
    "#/teach/worksheets",
    "#/",
];

/// The actions that are not tried, because they only move a run, start a long job or leave the page.
const NOT_TRIED: &str = "^(do|lie|set-up|play|step|back|seek|end|theme|present|task|rules?|adversary\
    |refuse|close|spacing|(lab|practice) copy|compare lab|practice review\
    |story (present|save)|explore (ask|search)|guide (lab|next)|fleet (preset|open)\
    |write (test|run|replay|save|open)|worksheet print)\\b";

/// Lists the fields and the buttons, each as its kind and its selector. Those that differ only in
/// a number or an argument are of one kind.
const SURVEY: &str = r#"const [holdsNoWork, notTried] = arguments;
    const names = ['data-do', 'data-key', 'id', 'data-draft', 'name', 'aria-label'];
    const selector = it => {
        const name = names.find(name => it.hasAttribute(name));
        if (name) return `${it.localName}[${name}=${JSON.stringify(it.getAttribute(name)).replaceAll('\\n', '\\a ')}]`;
        const place = [...it.parentElement.children].indexOf(it) + 1;
        return it.matches('main') ? 'main' : `${selector(it.parentElement)}>:nth-child(${place})`;
    };
    const kind = it => (it.dataset.do?.split(' ', 2).join(' ') ?? selector(it)).replace(/(?<!child\()\d+/g, '');
    const all = wanted => [...(document.querySelector(':modal') ?? document).querySelectorAll(wanted)]
        .filter(it => !it.disabled && !it.readOnly && (it.checkVisibility() || it.closest('details')));
    const fields = all('input:not([type=range], [type=checkbox], [type=file], :checked), textarea, .rich, [contenteditable]')
        .filter(it => !it.matches(holdsNoWork + ', #guest-code'));
    const buttons = all('button[data-do], .stage .node[data-key]').filter(it => !new RegExp(notTried).test(it.dataset.do));
    return [fields, buttons].map(list => list.map(it => [kind(it), selector(it)]));"#;

/// A field, and the buttons that lead to it.
#[derive(Debug)]
struct Field {
    address: String,
    buttons: Vec<String>,
    selector: String,
}

#[derive(Clone, Copy, Debug)]
enum Return {
    Reload,
    Back,
}

impl Return {
    /// Both ways in a full run. Otherwise the cases take turns.
    fn for_case(index: usize) -> Vec<Return> {
        let both = [Return::Reload, Return::Back];
        if is_full() { both.to_vec() } else { vec![both[(index + rotation() as usize) % 2]] }
    }
}

impl Page {
    async fn wait_for_page(&self) -> WebDriverResult<()> {
        self.until("the page", "document.querySelector('main .top button')").await?;
        // The studio's form moves when its preview reports the last step.
        let is_ready = "!document.querySelector('.studio [type=number]:not([max])')";
        self.until("the preview", is_ready).await?;
        self.settle().await
    }

    async fn leave(&self) -> WebDriverResult<()> {
        self.evaluate("document.activeElement.blur()").await?;
        self.goto(format!("{}#/nowhere", self.base())).await?;
        self.until("another page", "!document.querySelector('main .top button')").await
    }

    /// Opens a page with nothing saved, without loading the program again.
    async fn start_over(&self, address: &str) -> WebDriverResult<()> {
        self.leave().await?;
        self.evaluate("localStorage.clear()").await?;
        self.goto(format!("{}{address}", self.base())).await?;
        self.wait_for_page().await
    }

    async fn come_back(&self, way: Return) -> WebDriverResult<()> {
        match way {
            Return::Reload => self.refresh().await?,
            Return::Back => {
                self.leave().await?;
                self.back().await?;
            }
        }
        self.wait_for_page().await
    }

    /// Clicks the buttons that lead to a field. It starts at the last one that is on the page,
    /// because a panel can still be open.
    async fn reveal(&self, buttons: &[String], field: &str) -> WebDriverResult<()> {
        let script = "const [buttons, field] = arguments;
            const find = it => document.querySelector(it);
            return (async () => {
                for (const button of buttons.slice(buttons.findLastIndex(find))) {
                    if (field && find(field)) break;
                    find(button)?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
                    await whenDrawn();
                }
                if (field) find(field)?.closest('details')?.setAttribute('open', '');
            })()";
        self.execute(script, vec![json!(buttons), json!(field)]).await.map(drop)
    }

    async fn content_of(&self, field: &str) -> WebDriverResult<String> {
        let read = "(it => String(it?.type === 'radio' ? it.checked : it?.value))";
        self.evaluate(&format!("return {read}(document.querySelector({field:?}))")).await?.convert()
    }
}

async fn addresses(page: &Page) -> WebDriverResult<Vec<String>> {
    let mut all = Vec::from(PAGES.map(String::from));
    page.open("#/learn").await?;

    for menu in ["labs", "practice", "teach"] {
        page.act(&format!("sheet {menu}")).await?;
        let links = "[...document.querySelectorAll('.sheet a[href^=\"#\"]')].map(it => it.hash)";
        all.extend(page.when_drawn(links).await?.convert::<Vec<String>>()?);
    }
    Ok(all)
}

/// Finds the fields of a page whose kinds are not `known` yet.
async fn discover(
    page: &Page,
    address: &str,
    known: &mut BTreeSet<String>,
) -> WebDriverResult<Vec<Field>> {
    let section = address.split(['/', '?']).nth(1).unwrap_or_default();
    let mut found = Vec::new();
    let mut paths = VecDeque::from([Vec::new()]);

    while let Some(path) = paths.pop_front() {
        page.start_over(address).await?;
        page.reveal(&path, "").await?;
        let arguments = vec![json!(HOLDS_NO_WORK.join(",")), json!(NOT_TRIED)];
        let [fields, buttons]: [Vec<(String, String)>; 2] =
            page.execute(SURVEY, arguments).await?.convert()?;

        for (kind, selector) in fields {
            if known.insert(format!("{section} field {kind}")) {
                found.push(Field { address: address.to_string(), buttons: path.clone(), selector });
            }
        }
        for (kind, selector) in buttons {
            // Most buttons open the same thing on every page.
            let owner = match &*kind {
                "sheet branches" => address,
                _ if is_due(section) || kind == "sheet editor" => section,
                _ => "",
            };
            if known.insert(format!("{owner} button {kind}")) {
                paths.push_back([path.clone(), vec![selector]].concat());
            }
        }
    }
    Ok(found)
}

/// The keys that change a text. A number is raised by one, so that a setting stays valid.
fn edit_of(text: &str) -> String {
    let last_digit =
        text.chars().rev().enumerate().find_map(|(at, it)| Some((at, it.to_digit(10)?)));
    let Some((after, digit)) = last_digit.filter(|_| !text.contains('\n')) else {
        return "7".to_string();
    };

    let left = String::from(Key::Left.value()).repeat(after);
    format!("{}{left}{}{}", Key::End.value(), Key::Backspace.value(), digit + 1)
}

/// Types into a field, and returns a complaint if the text is gone afterward.
async fn try_field(page: &Page, field: &Field, way: Return) -> WebDriverResult<Option<String>> {
    let Field { address, buttons, selector } = field;
    page.start_over(address).await?;
    page.reveal(buttons, selector).await?;
    let before = page.content_of(selector).await?;

    if page.count(&format!("{selector}[type=radio]")).await? > 0 {
        page.press(&format!("label:has({selector})")).await?;
        page.settle().await?;
    } else {
        page.press(selector).await?;
        // A story keeps only a subject that it can read.
        let is_subject = page.count(&format!("{selector}.stop-subject")).await? > 0;
        let keys =
            if is_subject && before.is_empty() { "up".to_string() } else { edit_of(&before) };
        page.keys(keys).await?;
    }
    let typed = page.content_of(selector).await?;
    if typed == before {
        return Ok(Some(format!("{field:?} does not change")));
    }

    // Outside a lab, a new setting starts work that a reload could overtake.
    let is_setting = format!("{selector}:is([data-do], [type=number])");
    if !address.starts_with("#/lab/") && page.count(&is_setting).await? > 0 {
        page.keys(Key::Tab + "").await?;
    }

    page.come_back(way).await?;
    page.reveal(buttons, selector).await?;
    let after = page.content_of(selector).await?;
    Ok((after != typed).then(|| format!("{way:?}: {field:?} has {after:?} instead of {typed:?}")))
}

/// Something that a reader does while a page plays.
struct Attempt {
    address: &'static str,
    /// The controls that the reader clicks.
    clicks: &'static [&'static str],
    /// The keys that follow.
    keys: &'static str,
    /// An expression that is true only once that has been done.
    trace: &'static str,
}

const PLAY: &str = ".transport .play";
const CRASH: &str = ".dock [data-do^='do crash']";
const IS_DOWN: &str = "document.querySelector('.node.down')";
const HAS_MOVED: &str = "(it => it.value !== it.min)(document.querySelector('.dock [type=range]'))";

const ATTEMPTS: [Attempt; 9] = [
    Attempt { address: "#/lab/raft", clicks: &[PLAY, CRASH], keys: "", trace: IS_DOWN },
    Attempt { address: "#/lab/zab", clicks: &[PLAY], keys: "", trace: HAS_MOVED },
    Attempt {
        address: "#/lab/etcd",
        clicks: &[PLAY, "#prompt"],
        keys: "put pear 7\n",
        trace: "document.querySelector('.console .log')?.textContent.includes('pear')",
    },
    Attempt { address: "#/compare/one-command?k=0", clicks: &[PLAY], keys: "", trace: HAS_MOVED },
    Attempt {
        address: "#/multi-raft",
        clicks: &[PLAY, "[name=line]"],
        keys: "crash s2\n",
        trace: "document.querySelector('.store .gone')",
    },
    Attempt { address: "#/find/adversary?k=0", clicks: &[PLAY], keys: "", trace: HAS_MOVED },
    Attempt {
        address: "#/learn/pbft-normal-case/4",
        clicks: &[".look[data-do*='->D']", ".lies button:enabled"],
        keys: "",
        trace: "document.querySelector('.cap.lie')",
    },
    Attempt { address: "#/write/fix-raft/1?k=0", clicks: &[PLAY, CRASH], keys: "", trace: IS_DOWN },
    Attempt {
        address: "#/lab/raft?ask=next-leader:C",
        clicks: &["[data-do^='explore replay']", CRASH],
        keys: "",
        trace: "document.querySelector('.node.down') && /= C/.test(document.querySelector('#condition')?.value)",
    },
];

async fn try_attempt(page: &Page, attempt: &Attempt, way: Return) -> WebDriverResult<()> {
    let Attempt { address, clicks, keys, trace } = attempt;
    page.start_over(address).await?;
    assert!(!page.is_true(trace).await?, "{address} begins with the trace");

    for control in *clicks {
        page.press(control).await?;
    }
    page.keys(*keys).await?;
    page.until(&format!("the action on {address}"), trace).await?;

    page.come_back(way).await?;
    page.until(&format!("the action on {address} after {way:?}"), trace).await?;
    page.until("an address that can be shared", "!location.hash.includes('saved=visit')").await
}

#[test]
fn every_field_and_every_run_survives_a_reload_and_the_back_button() {
    let Some(browser) = Browser::open() else { return };
    let mut pages = Vec::new();
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        addresses(page).await.map(|all| pages = all)
    });

    for (index, attempt) in ATTEMPTS.iter().enumerate() {
        for way in Return::for_case(index) {
            browser.run(async |page| try_attempt(page, attempt, way).await);
        }
    }

    let mut known = BTreeSet::new();
    let mut fields = Vec::new();
    for address in &pages {
        browser.run(async |page| {
            discover(page, address, &mut known).await.map(|it| fields.extend(it))
        });
    }

    let mut lost = Vec::new();
    for (index, field) in fields.iter().enumerate() {
        println!("{field:?}");
        for way in Return::for_case(index) {
            browser.run(async |page| try_field(page, field, way).await.map(|it| lost.extend(it)));
        }
    }
    assert!(lost.is_empty(), "{}", lost.join("\n"));

    for deep in ["state-0-entry-0", "Caption of stop", "prompt"] {
        assert!(fields.iter().any(|it| it.selector.contains(deep)), "the search missed {deep}");
    }
    browser.run(async |page| page.assert_no_console_errors().await);
}

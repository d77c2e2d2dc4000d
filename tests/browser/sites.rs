//! One figure in the sites of five tools, with the studio's code as the only paste: live, without scripts, and on paper.
//! The page `plain` of each site has the default code, which has no fallback image.
//! `cargo xtask test --only sites` runs it, and leaves pictures and PDFs in `target/shots/`.

use std::fs;
use std::path::Path;
use std::process::Command;

use base64::prelude::*;
use quorarium::web::embed::snippets::{Content, Snippet, Tool};
use quorarium::web::embed::spec::Spec;
use quorarium_core::picture::stills::still;
use quorarium_core::scenario::presets;
use quorarium_core::session::opening::open::open_scenario;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::shots;
use crate::site;

const TOOLS: [(Tool, &str); 5] = [
    (Tool::MkDocs, "mkdocs"),
    (Tool::VitePress, "vitepress"),
    (Tool::Docusaurus, "docusaurus"),
    (Tool::Sphinx, "sphinx"),
    (Tool::Reveal, "reveal"),
];

const FRAME: &str = "document.querySelector('quorarium-stage')?.shadowRoot";
const STILL: &str = "(it => it.naturalWidth > 0 && it.getBoundingClientRect().height > 300)(document.querySelector('quorarium-stage img'))";

#[test]
#[ignore = "it fetches the tools: cargo xtask test --only sites"]
fn a_figure_is_live_and_still_and_printed_in_every_tool() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("sites");
    fs::create_dir_all(&folder).unwrap();
    let (spec, _) = Spec::parse("raft/figure-8", "k=45");
    let spec = Spec { has_image: true, ..spec };
    let mut session =
        open_scenario(presets::named("raft", "figure-8").unwrap().text).unwrap().session;
    session.seek(45);
    fs::write(folder.join(spec.still()), still::figure(&session)).unwrap();
    for (tool, name) in TOOLS {
        let content =
            Content { title: "Figure 8", caption: "Figure 8 of the Raft paper", is_story: true };
        for (extension, has_image) in [("lines", true), ("plain", false)] {
            let made =
                Snippet::new(tool, &Spec { has_image, ..spec.clone() }, site::base(), content);
            assert_eq!(made.once, None, "{name}");
            fs::write(folder.join(format!("{name}.{extension}")), made.lines).unwrap();
        }
    }
    let built = Command::new("bash")
        .arg(site::root().join("tests/sites/build.sh"))
        .current_dir(&folder)
        .status();
    assert!(built.unwrap().success());
    let sites = site::served(folder.join("out"), "/");
    let Some(browser) = Browser::open() else { return };
    for (_, name) in TOOLS {
        browser.run(async |page| {
            let address = format!("{sites}{name}/");
            page.viewport(1280, 900).await?;
            let is_live = format!("{FRAME}?.querySelector('.live') && document.querySelector('quorarium-stage').step === 45");
            page.goto(format!("{address}plain/")).await?;
            page.until(name, &is_live).await?;
            page.goto(&address).await?;
            page.until(name, &is_live).await?;
            assert!(!page.is_true(STILL).await?, "{name}");
            page.save_screenshot(&format!("site-{name}-live")).await?;
            let errors = page.console_errors().await?;
            assert!(errors.iter().all(|it| it.contains("favicon")), "{name}: {errors:?}");
            if name == "reveal" {
                page.find(By::Css("quorarium-stage")).await?.click().await?;
                page.evaluate("return document.querySelector('quorarium-stage').cue(7)").await?;
                page.until("the last stop", "!document.querySelector('.fragment:not(.visible)')").await?;
                page.keys(Key::Right).await?;
                page.until("the next slide", "Reveal.getIndices().h === 1").await?;
                page.keys(Key::Left).await?;
                page.until("the deck has the keys", "Reveal.getIndices().h === 0").await?;
                page.goto(format!("{address}?print-pdf")).await?;
                page.until("the pages", "document.querySelector('.pdf-page')").await?;
            }
            page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await?;
            page.until("the still on paper", STILL).await?;
            page.devtools("Emulation.setEmulatedMedia", json!({ "media": "" })).await?;
            let pdf = page.cdp().send_raw("Page.printToPDF", json!({ "preferCSSPageSize": true })).await?;
            let pdf = BASE64_STANDARD.decode(pdf["data"].as_str().unwrap()).unwrap();
            fs::write(shots()?.join(format!("site-{name}.pdf")), pdf)?;

            page.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": true })).await?;
            page.goto(&address).await?;
            page.save_screenshot(&format!("site-{name}-no-script")).await?;
            assert!(page.is_true(&format!("!{FRAME} && {STILL}")).await?, "{name}");
            page.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": false })).await
        });
    }
}

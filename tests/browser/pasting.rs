//! What an author copies: an embed's code works alone in an empty file, and a link to a story starts at its first stop.

use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex};

use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::site::{self, files};

/// The requests that a server had no file for.
type Misses = Arc<Mutex<Vec<String>>>;

/// Serves a folder, and records the requests that fail. A browser asks every site for an icon.
fn watched(folder: &Path, misses: &Misses) -> String {
    let (folder, misses) = (folder.to_owned(), misses.clone());
    site::served_by("/", move |request, path| {
        if files::locate(&folder, path).is_none() && path != "favicon.ico" {
            misses.lock().unwrap().push(path.to_string());
        }
        files::respond(request, &folder, path, "Cache-Control: max-age=600\r\n")
    })
}

impl Page {
    /// Opens the Share sheet if necessary, and shows one of its tabs.
    pub async fn share_as(&self, tab: &str) -> WebDriverResult<()> {
        if self.find(By::Css(".sheet.share")).await.is_err() {
            self.press("[data-do='sheet share']").await?;
        }
        self.press_labeled(".sheet.share .seg button", tab).await
    }

    /// Returns the link to the current step from the open Share sheet. For a story, that takes a click on the checkbox.
    pub async fn link_to_this_step(&self) -> WebDriverResult<String> {
        let link = "document.querySelector('.linkrow input')?.value";
        self.until("a link", link).await?;
        if self.is_true("document.querySelector('.sheet.share [type=checkbox]')").await? {
            self.press_labeled(".sheet label", "Start at this step").await?;
            self.until("a link with a step", &format!("{link}.includes('&k=')")).await?;
        }
        self.evaluate(&format!("return {link}")).await?.convert()
    }

    /// Clicks a Copy button, and returns what is on the clipboard.
    pub async fn clipboard_after(&self, button: &str) -> WebDriverResult<String> {
        let permissions = ["clipboardReadWrite", "clipboardSanitizedWrite"];
        self.devtools("Browser.grantPermissions", json!({ "permissions": permissions })).await?;
        self.until(
            "no earlier outcome",
            "!document.querySelector('.done:not(svg *)')?.textContent",
        )
        .await?;
        self.press_labeled(button, "Copy").await?;
        self.sees(".done:not(svg *)", "Copied.").await?;
        self.evaluate("return navigator.clipboard.readText()").await?.convert()
    }
}

#[test]
fn the_copied_code_works_alone_in_an_empty_file() {
    let (misses, folder) =
        (Misses::default(), Path::new(env!("CARGO_TARGET_TMPDIR")).join("pasted"));
    fs::create_dir_all(&folder).unwrap();
    let host = watched(&folder, &misses);
    let Some(browser) = Browser::open_at(|| watched(&site::built_page(), &misses), &[]) else {
        return;
    };
    browser.run(async |page| {
        page.viewport(1366, 650).await?;
        page.open("#/lab/raft?scenario=figure-8&k=50").await?;
        page.share_as("Embed").await?;
        page.sees(".sheet", "running on localhost").await?;
        page.press_labeled(".sheet label", "Start at this step").await?;
        let from_share = page.clipboard_after(".linkrow button").await?;
        page.press_labeled(".sheet label", "Start at this step").await?;
        page.press_button("Preview and more options").await?;
        page.until("the last stop", "location.hash.includes('stop=last')").await?;
        page.find(By::XPath("//option[.='First stop']")).await?.click().await?;
        page.sees(".lines pre", "stop=\"1\"").await?;
        let from_studio = page.clipboard_after(".lines button").await?;
        assert!(page.is_true("scrollY === 0").await?, "Copy is below the fold");

        let disk = format!("file://{}/", folder.display());
        for (code, place, step) in [(from_share, &host, 50), (from_studio, &disk, 0)] {
            fs::write(folder.join("page.html"), &code)?;
            page.goto(format!("{place}page.html")).await?;
            let stage = "document.querySelector('quorarium-stage')";
            page.until(&code, &format!("{stage}?.shadowRoot?.querySelector('.live')")).await?;
            let state = page.evaluate(&format!("return {stage}.state()")).await?;
            let (title, at) = (state.json()["title"].to_string(), &state.json()["step"]);
            assert!(title.contains("Figure 8") && *at == step, "{title} at {at}: {code}");
            assert!(page.is_true("document.images.length === 0").await?, "{code}");
        }
        assert_eq!(*misses.lock().unwrap(), [""; 0]);
        let errors = page.console_errors().await?;
        assert!(errors.iter().all(|it| it.contains("favicon.ico")), "{errors:#?}");
        Ok(())
    });
}

#[test]
fn a_link_to_a_story_names_a_step_only_on_request() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft?scenario=figure-8&k=50").await?;
        page.share_as("Link").await?;
        let start = page.clipboard_after(".linkrow button").await?;
        assert_eq!(start, format!("{}#/lab/raft?scenario=figure-8&b=main", page.base()));
        assert!(page.is_true("location.hash.includes('&k=50&')").await?);
        page.press_labeled(".sheet label", "Start at this step").await?;
        let here = page.clipboard_after(".linkrow button").await?;
        assert!(here.contains("&k=50&") && here.contains("&f="), "{here}");

        page.open("#/lab/raft?k=3").await?;
        page.share_as("Link").await?;
        let plain = page.clipboard_after(".linkrow button").await?;
        assert!(plain.contains("&k=3&f="), "{plain}");
        assert!(!page.text(".sheet").await?.contains("Start at this step"));
        Ok(())
    });
}

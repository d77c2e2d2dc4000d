//! Report a problem. The text of a report and the link to a new issue have native tests.

use crate::harness::Browser;

#[test]
fn a_report_has_the_version_and_a_link_that_opens_the_same_run() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let has_link = "document.querySelector('.sheet.report textarea')?.value.includes('Link: ')";
        page.open("#/learn").await?;
        page.press_in_menu("menu", "Report a problem").await?;
        page.until("the link to a page without a run", has_link).await?;
        assert!(page.clipboard_after(".linkrow button").await?.ends_with("#/learn"));

        page.open("#/lab/raft").await?;
        page.press_button("Crash node A").await?;
        page.press_in_menu("menu", "Report a problem").await?;
        page.until("the link to the run", has_link).await?;
        let report = page.clipboard_after(".linkrow button").await?;
        let (version, link) = report.split_once("\nLink: ").expect("a link");
        assert_eq!(version, concat!("Version: Quorarium ", env!("CARGO_PKG_VERSION")));

        page.sees(".sheet.report", "send them to whoever runs this site").await?;

        // The page was built in the same environment as this test.
        if let Some(name) = option_env!("GITHUB_REPOSITORY").filter(|name| !name.is_empty()) {
            let selector = format!(".sheet a[href*='/{name}/issues/new?body=']");
            page.reach_control(&selector, "Open an issue").await?;
        }
        let requests = page.requests().await?;
        assert!(requests.iter().all(|it| it.starts_with(page.base())), "{requests:#?}");

        let reported = page.fingerprint().await?;
        page.open(link.strip_prefix(page.base()).expect("a link to this site")).await?;
        assert_eq!(page.fingerprint().await?, reported);
        page.assert_no_console_errors().await
    });
}
